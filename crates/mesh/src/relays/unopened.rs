//! Envelopes for us that cannot be opened yet: kept raw, and tried again.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::envelope::Envelope;
use tortalk_model::limits::relay::{UNOPENED_BYTES_MAX, UNOPENED_MAX};
use tortalk_model::{EnvelopeId, MailboxKey, MonoMillis, RelayKey};

use super::Relays;
use super::fetching::Fate;
use crate::delivery::remember_until;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::step::Step;
use crate::write::Write;

/// When openings for strangers are possible again.
const BUDGET_AFTER: Duration = Duration::from_secs(1);

/// What is kept, oldest first.
#[derive(Default)]
pub(super) struct Unopened {
    kept: VecDeque<Kept>,
    bytes: usize,
    /// Those that wait for nothing but the budget for strangers.
    for_budget: VecDeque<EnvelopeId>,
    /// Requests for which there was no place.
    for_place: VecDeque<EnvelopeId>,
}

struct Kept {
    id: EnvelopeId,
    /// 0 until it was read.
    len: usize,
    mailbox: Option<MailboxKey>,
    /// From where it came, if that was in this run.
    relay: Option<RelayKey>,
}

impl Unopened {
    pub(super) fn load(ids: Vec<EnvelopeId>) -> Self {
        let kept = ids.into_iter().map(|id| Kept { id, len: 0, mailbox: None, relay: None });
        Self { kept: kept.collect(), ..Self::default() }
    }

    fn note(&mut self, envelope: &Envelope, relay: Option<RelayKey>) {
        let (id, len) = (envelope.id(), envelope.as_bytes().len());
        let mailbox = Some(envelope.header().mailbox);
        match self.kept.iter_mut().find(|kept| kept.id == id) {
            Some(kept) if kept.len > 0 => return,
            Some(kept) => (kept.len, kept.mailbox) = (len, mailbox),
            None => self.kept.push_back(Kept { id, len, mailbox, relay }),
        }
        self.bytes += len;
    }

    /// Notes for what it waits.
    fn wait_for(&mut self, id: EnvelopeId, fate: Fate) {
        let queue = match fate {
            Fate::NoBudget => &mut self.for_budget,
            Fate::NoPlace => &mut self.for_place,
            Fate::NoKey | Fate::Done => return,
        };
        if !queue.contains(&id) {
            queue.push_back(id);
        }
    }

    fn forget(&mut self, id: &EnvelopeId) {
        self.for_budget.retain(|waiting| waiting != id);
        self.for_place.retain(|waiting| waiting != id);
        if let Some(index) = self.kept.iter().position(|kept| kept.id == *id) {
            let gone = self.kept.remove(index);
            self.bytes -= gone.map_or(0, |gone| gone.len);
        }
    }

    /// The one that goes when there is no room: the oldest, those of strangers before those of
    /// contacts, and of strangers what does not open before requests that wait for a place.
    fn surplus(&self, intro: &MailboxKey) -> Option<EnvelopeId> {
        if self.kept.len() <= UNOPENED_MAX && self.bytes <= UNOPENED_BYTES_MAX {
            return None;
        }
        let mut strangers = self.kept.iter().filter(|kept| kept.mailbox.as_ref() == Some(intro));
        let oldest = strangers.clone().next();
        let junk = strangers.find(|kept| !self.for_place.contains(&kept.id));
        junk.or(oldest).or_else(|| self.kept.front()).map(|kept| kept.id)
    }
}

impl Relays {
    /// A request has been decided on: another that came through a relay may have
    /// its place.
    // req: RLC-10
    pub(crate) fn place_was_freed(&mut self) {
        let Unopened { for_budget, for_place, .. } = &mut self.unopened;
        for_budget.append(for_place);
        self.changed = true;
    }

    pub(super) fn wake_for_budget(&mut self, now: MonoMillis) {
        if !self.unopened.for_budget.is_empty() {
            self.wake(now + BUDGET_AFTER);
        }
    }

    /// All that is kept, the oldest first.
    pub(crate) fn all_kept(&self) -> Vec<EnvelopeId> {
        self.unopened.kept.iter().map(|kept| kept.id).collect()
    }

    /// How many wait for nothing but the budget for strangers.
    pub(crate) fn waiting_for_budget(&self) -> usize {
        self.unopened.for_budget.len()
    }

    /// Takes the first of them out of the queue.
    pub(crate) fn next_for_budget(&mut self) -> Option<EnvelopeId> {
        self.unopened.for_budget.pop_front()
    }

    /// An envelope that is kept was read from the store: the relay that it counts under.
    pub(crate) fn kept_from(&mut self, envelope: &Envelope) -> RelayKey {
        self.unopened.note(envelope, None);
        // After a start nobody knows from where it came; one relay is as good as
        // another to count it under.
        let kept = self.unopened.kept.iter().find(|kept| kept.id == envelope.id());
        let relay = kept.and_then(|kept| kept.relay).or_else(|| self.own.first().copied());
        relay.unwrap_or(RelayKey::from_bytes([0; 32]))
    }

    /// It was tried again, and this came of it.
    pub(crate) fn kept_was_tried<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: EnvelopeId,
        fate: Fate,
    ) {
        self.unopened.wait_for(id, fate);
        if fate == Fate::Done {
            self.unopened.forget(&id);
            step.write(Write::DropUnopened(id));
        }
    }
}

impl Mesh {
    /// Keeps what could not be opened, within bounds.
    // req: RLC-10
    pub(crate) fn keep_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        envelope: &Envelope,
        fate: Fate,
    ) {
        if fate == Fate::Done {
            return;
        }
        let until = remember_until(envelope.header().expires_at, step.now.wall);
        let envelope_id = envelope.id();
        let envelope_kept = Box::new(envelope.clone());
        step.write(Write::PutUnopened { envelope: envelope_kept, until });
        let unopened = &mut self.relays.unopened;
        unopened.note(envelope, Some(relay));
        unopened.wait_for(envelope_id, fate);
        let intro = self.keyring.intro_mailbox.public();
        while let Some(id) = unopened.surplus(&intro) {
            unopened.forget(&id);
            step.write(Write::DropUnopened(id));
        }
    }
}
