//! Envelopes for us that cannot be opened yet. They are stored as received and retried.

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

/// Delay before retrying envelopes deferred by the rate limit for strangers.
const BUDGET_AFTER: Duration = Duration::from_secs(1);

/// The unopened envelopes, oldest first.
#[derive(Default)]
pub(super) struct Unopened {
    kept: VecDeque<Kept>,
    bytes: usize,
    /// Envelopes waiting only for the rate limit for strangers.
    for_budget: VecDeque<EnvelopeId>,
    /// Contact requests waiting for a free request slot.
    for_place: VecDeque<EnvelopeId>,
}

struct Kept {
    id: EnvelopeId,
    /// The size in bytes; 0 until the envelope has been read.
    len: usize,
    mailbox: Option<MailboxKey>,
    /// The relay it came from, if it arrived in this run.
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

    /// Queues an envelope according to what it is waiting for.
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

    /// Returns the envelope to evict if a limit is exceeded. Evicts the oldest, preferring
    /// strangers' envelopes to contacts', and among those, undecryptable ones to waiting requests.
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
    /// Requeues the requests from relays that were waiting for the slot that a decision has freed.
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

    /// Returns the ids of all unopened envelopes, oldest first.
    pub(crate) fn all_kept(&self) -> Vec<EnvelopeId> {
        self.unopened.kept.iter().map(|kept| kept.id).collect()
    }

    /// Returns the number of envelopes waiting only for the rate limit for strangers.
    pub(crate) fn waiting_for_budget(&self) -> usize {
        self.unopened.for_budget.len()
    }

    /// Pops the first envelope that is waiting for the rate limit.
    pub(crate) fn next_for_budget(&mut self) -> Option<EnvelopeId> {
        self.unopened.for_budget.pop_front()
    }

    /// Records an unopened envelope read from the store and returns the relay to attribute it to.
    pub(crate) fn kept_from(&mut self, envelope: &Envelope) -> RelayKey {
        self.unopened.note(envelope, None);
        // Its origin is unknown after a restart, so attribute it to any relay.
        let kept = self.unopened.kept.iter().find(|kept| kept.id == envelope.id());
        let relay = kept.and_then(|kept| kept.relay).or_else(|| self.own.first().copied());
        relay.unwrap_or(RelayKey::from_bytes([0; 32]))
    }

    /// Records the outcome of a retry.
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
    /// Stores an envelope that could not be opened, evicting others if a limit is exceeded.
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
