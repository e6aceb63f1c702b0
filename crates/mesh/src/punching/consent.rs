//! The user's commands about direct links.

use core::time::Duration;

use tortalk_model::IdentityKey;
use tortalk_model::limits::nat::READY_LIFE;
use tortalk_records::Consent;
use tortalk_wire::ByeReason;

use super::Stage;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;

/// A repeated command leaves a signal this long to be answered before it sends a new request.
const REPEAT_AFTER: Duration = Duration::from_secs(10);

impl Mesh {
    pub(crate) fn set_consent<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        consent: Consent,
    ) -> CommandResult {
        let known = self.contact_book.get_mut(contact).ok_or(CommandError::NotAContact)?;
        let was_always = known.consent == Consent::Always;
        known.set_consent(step, consent);
        let peer = self.punching.peer(contact);
        peer.is_declined = false;
        if consent == Consent::Always {
            if let Some(demand) = &mut peer.demand {
                demand.due = Some(step.now.mono);
            }
            self.accept_if_asked(step, contact);
        } else if was_always || consent == Consent::Never {
            // req: NAT-01
            self.abandon_attempt(step, contact);
        }
        Ok(Outcome::Done)
    }

    /// Consents to one attempt, and starts it or answers the contact's request.
    pub(crate) fn connect<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> CommandResult {
        self.check_recipient(contact)?;
        let attempt = self.punching.attempt(contact);
        if attempt.is_none() && self.link_to(contact).is_some() {
            return Ok(Outcome::Done);
        }
        if let Some(obstacle) = self.direct_obstacle(contact) {
            return Err(obstacle.into());
        }
        let is_under_way = attempt.is_some_and(|attempt| {
            attempt.stage.is_running() || step.now.mono.since(attempt.since) < REPEAT_AFTER
        });
        if !self.accept_if_asked(step, contact) && !is_under_way {
            self.request_link(step, contact)?;
        }
        let peer = self.punching.peer(contact);
        peer.is_declined = false;
        if let Some(attempt) = &mut peer.attempt {
            attempt.is_automatic = false;
        }
        Ok(Outcome::Done)
    }

    /// Declines a request or suggestion, ends an attempt, and closes a punched link.
    pub(crate) fn disconnect<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> CommandResult {
        self.contact_book.get(contact).ok_or(CommandError::NotAContact)?;
        self.abandon_attempt(step, contact);
        self.close_punched_links(step, contact);
        let peer = self.punching.peer(contact);
        (peer.is_declined, peer.failure) = (true, None);
        if let Some(demand) = &mut peer.demand {
            (demand.due, demand.is_suggested) = (None, false);
        }
        Ok(Outcome::Done)
    }

    /// Returns true if an attempt with the contact needs no prompt.
    pub(super) fn has_standing_consent(&self, contact: &IdentityKey) -> bool {
        let is_declined = self.punching.peers.get(contact).is_some_and(|peer| peer.is_declined);
        self.consent(contact) == Consent::Always && !is_declined
    }

    pub(super) fn close_punched_links<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) {
        for id in self.links.open_ids_for(contact) {
            if self.links.get(&id).is_some_and(|link| link.is_punched()) {
                self.links.close(step, id, ByeReason::Policy);
            }
        }
    }

    /// Answers a request that waits for the user. Returns true if there was one.
    fn accept_if_asked<R: Read>(&mut self, step: &mut Step<'_, R>, contact: &IdentityKey) -> bool {
        let asked = self.punching.attempt(contact).filter(|attempt| attempt.stage == Stage::Asked);
        let Some(asked) = asked else { return false };
        self.send_ready(step, contact, asked, step.now.mono + READY_LIFE);
        true
    }
}
