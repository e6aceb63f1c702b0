//! Disappearing messages (spec/actions.md, section 5).

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_model::{IdentityKey, MonoMillis, Now, UnixMillis};
use tortalk_records::NOTE_TO_SELF;
use tortalk_seal::{Body, TimerSetting};

use super::actions::next_revision;
use super::chaining::Chaining;
use crate::contact_book::ActionSupport;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Maximum messages deleted per step.
const EXPIRED_PER_STEP: usize = 256;

/// The timers of all conversations.
pub(crate) struct Timers {
    settings: BTreeMap<IdentityKey, TimerSetting>,
    /// The earliest end of a running timer, as of the last batch.
    next_expiry: Option<UnixMillis>,
    /// The time by which running timers still have to be shortened. The clock may have been set
    /// back while the node was stopped, so a correction is due at every start.
    correction: Option<Duration>,
}

impl Timers {
    pub(crate) fn load<R: Read>(store: &R) -> Result<Self, R::Error> {
        Ok(Self {
            settings: store
                .timers()?
                .into_iter()
                .map(|(party, timer)| (party, timer.unlocked()))
                .collect(),
            next_expiry: store.next_expiry()?,
            correction: Some(Duration::ZERO),
        })
    }

    /// Returns the lifetime of new messages to this party, if they disappear.
    pub(super) fn lifetime(&self, contact: &IdentityKey) -> Option<u32> {
        self.settings.get(contact).map(|timer| timer.seconds).filter(|seconds| *seconds != 0)
    }

    /// Returns true if the conversation has or has had a timer.
    pub(super) fn was_ever_set(&self, contact: &IdentityKey) -> bool {
        self.settings.contains_key(contact)
    }

    /// Adopts a timer if it outranks the current one. Returns true if it does.
    // req: ACT-16
    pub(crate) fn merge<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: IdentityKey,
        timer: TimerSetting,
    ) -> bool {
        if self.settings.get(&contact) < Some(&timer) {
            self.settings.insert(contact, timer);
            step.write(Write::MergeTimer { contact, timer });
            return true;
        }
        false
    }

    /// Gives a successor the timer of its predecessor, unless its own is newer.
    pub(crate) fn inherit<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        successor: IdentityKey,
        from: &IdentityKey,
    ) {
        let timer = self.settings.get(from).max(self.settings.get(&successor)).copied();
        if let Some(timer) = timer {
            // Written in any case, because the store may have swapped the two conversations.
            self.settings.insert(successor, timer);
            step.write(Write::MergeTimer { contact: successor, timer });
        }
    }

    /// Reads the next expiry, which any write of the batch may have changed.
    pub(crate) fn refresh<R: Read>(&mut self, store: &R) -> Result<(), R::Error> {
        self.next_expiry = store.next_expiry()?;
        Ok(())
    }

    pub(crate) fn deadline(&self, now: Now) -> MonoMillis {
        let until = self.next_expiry.map_or(u64::MAX, |at| at.0.saturating_sub(now.wall.0));
        MonoMillis(now.mono.0.saturating_add(until))
    }

    /// Records that the wall clock was set back, so that running time still counts.
    pub(crate) fn on_clock_set_back(&mut self, by: Duration, now: Now) {
        // A clock that says 1970 will probably be corrected, which would end every timer.
        self.correction = Some(if now.wall.is_unset() { Duration::ZERO } else { by });
    }
}

impl Mesh {
    pub(crate) fn set_timer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: IdentityKey,
        seconds: u32,
    ) -> CommandResult {
        let before = self.messages.timers.settings.get(&contact).copied();
        let revision = next_revision(before.map(|timer| timer.revision), step.now.wall);
        let timer = TimerSetting::new(revision, seconds);
        if !timer.is_valid() {
            return Err(CommandError::BadTimer);
        }
        let support = self.check_support(&contact);
        // A contact who has gone back to an older program cannot be told, and has no timer anyway.
        // req: ACT-21
        if seconds != 0 || support != Err(CommandError::OldVersion) {
            support.clone()?;
        }
        if before.map_or(0, |timer| timer.seconds) == seconds {
            return Ok(Outcome::Done);
        }

        self.messages.timers.merge(step, contact, timer);
        if support.is_ok() {
            self.compose_or_save(step, &contact, Body::TimerChange(timer), Chaining::Never);
        }
        Ok(Outcome::Done)
    }

    /// Repeats the timer and the user's picture for a contact who may have lost them.
    pub(crate) fn repeat_settings<R: Read>(&mut self, step: &mut Step<'_, R>, to: &IdentityKey) {
        self.send_timer_state(step, to);
        self.messages.avatars.repeat(*to);
        self.contact_book.devices.news.push(crate::contact_book::DeviceNews::Changed(*to));
    }

    /// Repeats the conversation's timer for a contact who may have lost it.
    // req: ACT-19
    pub(crate) fn send_timer_state<R: Read>(&mut self, step: &mut Step<'_, R>, to: &IdentityKey) {
        if let Some(timer) = self.messages.timers.settings.get(to).copied()
            && *to != NOTE_TO_SELF
            && self.action_support(to) == ActionSupport::Available
        {
            self.compose(step, to, Body::TimerState(timer));
        }
    }

    /// Applies a pending correction of the running timers.
    pub(crate) fn correct_timers<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let is_trusted = !step.now.wall.is_unset() || self.clock.is_steady(step.now, &self.keyring);
        let timers = &mut self.messages.timers;
        if let Some(by) = timers.correction.take_if(|_| is_trusted)
            && timers.next_expiry.is_some()
        {
            step.write(Write::CorrectTimers { by, now: step.now.wall });
        }
    }

    /// Deletes the messages whose time has ended.
    // req: ACT-18
    pub(crate) fn expire_messages<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let now = step.now.wall;
        if self.messages.timers.next_expiry.take_if(|at| *at <= now).is_some() {
            for id in step.store.expired(now, EXPIRED_PER_STEP)? {
                // Only a file that has outlived its message expires without being a timed message.
                if let Some(offer) = step
                    .outgoing(&id)?
                    .filter(|message| message.body_type == tortalk_seal::BodyType::FILE)
                {
                    self.withdraw_file(step, &offer, tortalk_files::ReportState::Gone);
                }
                self.erase(step, id)?;
            }
        }
        Ok(())
    }
}
