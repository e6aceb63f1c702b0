//! Envelopes for us that cannot be opened yet. They are stored as received and retried.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::envelope::Envelope;
use tortalk_model::limits::relay::{UNOPENED_BYTES_MAX, UNOPENED_MAX};
use tortalk_model::{EnvelopeId, MailboxKey, MonoMillis, RelayKey};

use super::Relays;
use super::pull::PullOutcome;
use crate::delivery::remember_until;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Delay before retrying envelopes deferred by the rate limit for strangers.
const RATE_LIMIT_RETRY_AFTER: Duration = Duration::from_secs(1);

/// The unopened envelopes, oldest first.
#[derive(Default)]
pub(super) struct Unopened {
    entries: VecDeque<UnopenedEntry>,
    bytes: usize,
    /// Envelopes waiting only for the rate limit for strangers.
    rate_limited: VecDeque<EnvelopeId>,
    /// Contact requests waiting for a free request slot.
    awaiting_slot: VecDeque<EnvelopeId>,
}

struct UnopenedEntry {
    id: EnvelopeId,
    /// The size in bytes; 0 until the envelope has been read.
    len: usize,
    mailbox: Option<MailboxKey>,
    /// The relay it came from, if it arrived in this run.
    relay: Option<RelayKey>,
}

impl Unopened {
    pub(super) fn load(ids: Vec<EnvelopeId>) -> Self {
        let kept =
            ids.into_iter().map(|id| UnopenedEntry { id, len: 0, mailbox: None, relay: None });
        Self { entries: kept.collect(), ..Self::default() }
    }

    fn record(&mut self, envelope: &Envelope, relay: Option<RelayKey>) {
        let (id, len) = (envelope.id(), envelope.as_bytes().len());
        let mailbox = Some(envelope.header().mailbox);
        match self.entries.iter_mut().find(|kept| kept.id == id) {
            Some(kept) if kept.len > 0 => return,
            Some(kept) => (kept.len, kept.mailbox) = (len, mailbox),
            None => self.entries.push_back(UnopenedEntry { id, len, mailbox, relay }),
        }
        self.bytes += len;
    }

    /// Queues an envelope according to what it is waiting for.
    fn wait_for(&mut self, id: EnvelopeId, fate: PullOutcome) {
        let queue = match fate {
            PullOutcome::RateLimited => &mut self.rate_limited,
            PullOutcome::RequestsFull => &mut self.awaiting_slot,
            PullOutcome::NoKey | PullOutcome::Done => return,
        };
        if !queue.contains(&id) {
            queue.push_back(id);
        }
    }

    fn forget(&mut self, id: &EnvelopeId) {
        self.rate_limited.retain(|waiting| waiting != id);
        self.awaiting_slot.retain(|waiting| waiting != id);
        if let Some(index) = self.entries.iter().position(|kept| kept.id == *id) {
            let gone = self.entries.remove(index);
            self.bytes -= gone.map_or(0, |gone| gone.len);
        }
    }

    /// Returns the envelope to evict if a limit is exceeded. Evicts the oldest, preferring
    /// strangers' envelopes to contacts', and among those, undecryptable ones to waiting requests.
    fn eviction_candidate(&self, intro: &MailboxKey) -> Option<EnvelopeId> {
        if self.entries.len() <= UNOPENED_MAX && self.bytes <= UNOPENED_BYTES_MAX {
            return None;
        }
        let mut strangers = self.entries.iter().filter(|kept| kept.mailbox.as_ref() == Some(intro));
        let oldest = strangers.clone().next();
        let junk = strangers.find(|kept| !self.awaiting_slot.contains(&kept.id));
        junk.or(oldest).or_else(|| self.entries.front()).map(|kept| kept.id)
    }
}

impl Relays {
    /// Requeues the requests from relays that were waiting for the slot that a decision has freed.
    // req: RLC-10
    pub(crate) fn on_request_slot_freed(&mut self) {
        let Unopened { rate_limited: for_budget, awaiting_slot: for_place, .. } =
            &mut self.unopened;
        for_budget.append(for_place);
        self.changed = true;
    }

    pub(super) fn wake_for_rate_limit(&mut self, now: MonoMillis) {
        if !self.unopened.rate_limited.is_empty() {
            self.wake(now + RATE_LIMIT_RETRY_AFTER);
        }
    }

    /// Returns the ids of all unopened envelopes, oldest first.
    pub(crate) fn unopened_ids(&self) -> Vec<EnvelopeId> {
        self.unopened.entries.iter().map(|kept| kept.id).collect()
    }

    /// Returns the number of envelopes waiting only for the rate limit for strangers.
    pub(crate) fn rate_limited_count(&self) -> usize {
        self.unopened.rate_limited.len()
    }

    /// Pops the first envelope that is waiting for the rate limit.
    pub(crate) fn pop_rate_limited(&mut self) -> Option<EnvelopeId> {
        self.unopened.rate_limited.pop_front()
    }

    /// Records an unopened envelope read from the store and returns the relay to attribute it to.
    pub(crate) fn unopened_source(&mut self, envelope: &Envelope) -> RelayKey {
        self.unopened.record(envelope, None);
        // Its origin is unknown after a restart, so attribute it to any relay.
        let kept = self.unopened.entries.iter().find(|kept| kept.id == envelope.id());
        let relay = kept.and_then(|kept| kept.relay).or_else(|| self.own.first().copied());
        relay.unwrap_or(RelayKey::from_bytes([0; 32]))
    }

    /// Records the outcome of a retry.
    pub(crate) fn record_retry_outcome<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: EnvelopeId,
        fate: PullOutcome,
    ) {
        self.unopened.wait_for(id, fate);
        if fate == PullOutcome::Done {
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
        fate: PullOutcome,
    ) {
        if fate == PullOutcome::Done {
            return;
        }
        // It may be a packet for an erased daily key.
        self.contact_book.members.has_unopened |= fate == PullOutcome::NoKey
            && self.contact_book.members.own.is_some()
            && envelope.header().mailbox != self.keyring.intro_mailbox.public();
        let until = remember_until(envelope.header().expires_at, step.now.wall);
        let envelope_id = envelope.id();
        let envelope_kept = Box::new(envelope.clone());
        step.write(Write::PutUnopened { envelope: envelope_kept, until });
        let unopened = &mut self.relays.unopened;
        unopened.record(envelope, Some(relay));
        unopened.wait_for(envelope_id, fate);
        let intro = self.keyring.intro_mailbox.public();
        while let Some(id) = unopened.eviction_candidate(&intro) {
            unopened.forget(&id);
            step.write(Write::DropUnopened(id));
        }
    }
}
