//! The context for handling one input: the time, the accumulated outputs, and a view of the store
//! that includes pending writes.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{EnvelopeId, IdentityKey, MessageId, Now, RelayKey};
use tortalk_records::{KeyChainWrite, Protection, WaitingActions};
use tortalk_seal::key_chain::MessageKey;

use crate::delivery::DeliveryState;
use crate::ready::{Event, Ready};
use crate::store_read::Read;
use crate::store_write::{Evidence, HeldEnvelope, IncomingMessage, OutgoingMessage, Write};

/// The context for handling one input.
///
/// A step's writes reach the store only after it ends. Messages and envelopes are therefore read
/// through the step, which overlays its pending writes, so that components need not know about each
/// other's changes. Use `store` directly only for lists, which reflect the state before the step,
/// and for data that a step never changes.
pub(crate) struct Step<'a, R: Read> {
    pub(crate) now: Now,
    pub(crate) store: &'a R,
    pub(crate) ready: Ready,
    /// The actions per contact that this step has left waiting for their targets.
    pub(crate) waiting: BTreeMap<IdentityKey, WaitingActions>,
    written: WriteIndex,
}

/// Index of a step's writes by message and envelope.
#[derive(Default)]
struct WriteIndex {
    messages: BTreeMap<MessageId, Vec<usize>>,
    envelopes: BTreeMap<EnvelopeId, Vec<usize>>,
    seen: BTreeSet<EnvelopeId>,
    opened: BTreeSet<MessageId>,
}

impl<'a, R: Read> Step<'a, R> {
    pub(crate) fn new(now: Now, store: &'a R) -> Self {
        let (waiting, written) = Default::default();
        Self { now, store, ready: Ready::default(), waiting, written }
    }

    /// Queues a write for the end of the step.
    pub(crate) fn write(&mut self, write: Write) {
        let at = self.ready.writes.len();
        match &write {
            Write::PutOutgoing(message) | Write::ReplaceOutgoing(message) => {
                self.written.message(message.message_id, at);
            }
            Write::PutIncoming(message) | Write::PutAction { action: message, .. } => {
                self.written.message(message.message_id, at);
            }
            Write::SealedIn { message_id, .. }
            | Write::NextTry { message_id, .. }
            | Write::AddEvidence { message_id, .. }
            | Write::NotAtRelay { message_id, .. }
            | Write::ReceiptMade { message_id, .. }
            | Write::DeleteMessage(message_id)
            | Write::MarkRead(message_id) => self.written.message(*message_id, at),
            Write::PutEnvelope(held) => self.written.envelope(held.envelope.id(), at),
            Write::SetTtl { envelope_id, .. } | Write::DropEnvelope(envelope_id) => {
                self.written.envelope(*envelope_id, at);
            }
            Write::Seen { envelope_id, .. } => {
                self.written.seen.insert(*envelope_id);
            }
            Write::KeyChain(write) => match **write {
                KeyChainWrite::Protect(id, ..) => self.written.message(id, at),
                KeyChainWrite::Opened(id) => self.written.opened.extend([id]),
                _ => {}
            },
            _ => {}
        }
        self.ready.writes.push(write);
    }

    /// Adds evidence to a message and emits an event if its state changes.
    pub(crate) fn add_evidence(&mut self, message: &mut OutgoingMessage, evidence: Evidence) {
        let (before, message_id) = (DeliveryState::of(message), message.message_id);
        message.evidence.push(evidence.clone());
        self.write(Write::AddEvidence { message_id, evidence });
        let state = DeliveryState::of(message);
        if state != before {
            self.state_changed(message_id, message.contact, state);
        }
    }

    /// Removes a message's storage receipts from the `stale` relays, and emits an event if its
    /// state changes. Returns true if there were any.
    // req: DLV-38
    pub(crate) fn withdraw_storage_receipts(
        &mut self,
        message: &mut OutgoingMessage,
        stale: impl Fn(&RelayKey) -> bool,
    ) -> bool {
        let (before, count) = (DeliveryState::of(message), message.evidence.len());
        let message_id = message.message_id;
        message.evidence.retain(|evidence| match evidence {
            Evidence::AtRelay { relay, .. } if stale(relay) => {
                self.write(Write::NotAtRelay { message_id, relay: *relay });
                false
            }
            _ => true,
        });
        let state = DeliveryState::of(message);
        if state != before {
            self.state_changed(message_id, message.contact, state);
        }
        message.evidence.len() < count
    }

    /// Emits a message's new delivery state.
    pub(crate) fn state_changed(
        &mut self,
        message_id: MessageId,
        contact: IdentityKey,
        state: DeliveryState,
    ) {
        let at = self.now.wall;
        self.ready.events.push(Event::StateChanged { message_id, contact, state, at });
    }

    /// Returns an outgoing message, with pending writes applied.
    pub(crate) fn outgoing(&self, id: &MessageId) -> Result<Option<OutgoingMessage>, R::Error> {
        let mut message = self.store.outgoing(id)?;
        for write in self.writes_at(self.written.messages.get(id)) {
            match (write, &mut message) {
                (Write::PutOutgoing(new), None) | (Write::ReplaceOutgoing(new), Some(_)) => {
                    message = Some((**new).clone());
                }
                (Write::SealedIn { envelope_id, .. }, Some(message)) => {
                    message.envelope_id = Some(*envelope_id);
                }
                (Write::NextTry { attempts, at, .. }, Some(message)) => {
                    (message.attempts, message.next_try) = (*attempts, *at);
                }
                (Write::AddEvidence { evidence, .. }, Some(message)) => {
                    message.evidence.push(evidence.clone());
                }
                (Write::NotAtRelay { relay, .. }, Some(message)) => {
                    message.evidence.retain(|evidence| !evidence.is_at_relay(relay));
                }
                (Write::DeleteMessage(_), _) => message = None,
                _ => {}
            }
        }
        Ok(message)
    }

    /// Returns an outgoing message's protection and key, with pending writes applied.
    pub(crate) fn protection(
        &self,
        id: &MessageId,
    ) -> Result<(Protection, Option<MessageKey>), R::Error> {
        let mut found = self.store.protection(id)?;
        for write in self.writes_at(self.written.messages.get(id)) {
            if let Write::KeyChain(write) = write
                && let KeyChainWrite::Protect(_, protection, key) = &**write
            {
                found = (*protection, key.clone());
            }
        }
        Ok(found)
    }

    /// Returns true if this is the id of a [`KeyChainWrite::Opened`].
    pub(crate) fn was_opened(&self, id: &MessageId) -> Result<bool, R::Error> {
        Ok(self.written.opened.contains(id) || self.store.is_known(id)?)
    }

    /// Returns true if this step has given a message to `contact` this counter.
    pub(crate) fn has_written(&self, contact: &IdentityKey, counter: u64) -> bool {
        self.ready.writes.iter().any(|write| {
            matches!(write, Write::PutOutgoing(message) | Write::ReplaceOutgoing(message)
                if (&message.contact, message.counter) == (contact, counter))
        })
    }

    /// Returns an incoming message, with pending writes applied.
    pub(crate) fn incoming(&self, id: &MessageId) -> Result<Option<IncomingMessage>, R::Error> {
        let mut message = self.store.incoming(id)?;
        for write in self.writes_at(self.written.messages.get(id)) {
            match (write, &mut message) {
                (Write::PutIncoming(new) | Write::PutAction { action: new, .. }, None) => {
                    message = Some((**new).clone());
                }
                (Write::ReceiptMade { at, .. }, Some(message)) => message.receipt_at = Some(*at),
                (Write::MarkRead(_), Some(message)) => message.read = true,
                _ => {}
            }
        }
        Ok(message)
    }

    /// Returns a held envelope, with pending writes applied.
    pub(crate) fn envelope(&self, id: &EnvelopeId) -> Result<Option<HeldEnvelope>, R::Error> {
        let Some(writes) = self.written.envelopes.get(id) else { return self.store.envelope(id) };
        let mut held = self.store.envelope(id)?;
        for write in self.writes_at(Some(writes)) {
            match (write, &mut held) {
                (Write::PutEnvelope(new), _) => held = Some((**new).clone()),
                (Write::DropEnvelope(_), _) => held = None,
                (Write::SetTtl { ttl, .. }, Some(held)) => held.ttl = *ttl,
                _ => {}
            }
        }
        Ok(held)
    }

    /// Returns true if the envelope is held.
    pub(crate) fn holds(&self, id: &EnvelopeId) -> Result<bool, R::Error> {
        let last = self.written.envelopes.get(id).and_then(|writes| writes.last());
        match last.and_then(|at| self.ready.writes.get(*at)) {
            Some(Write::PutEnvelope(_)) => Ok(true),
            Some(Write::DropEnvelope(_)) => Ok(false),
            _ => self.store.holds(id),
        }
    }

    /// Returns true if an envelope for us, or a former one of ours, has been processed.
    pub(crate) fn seen(&self, id: &EnvelopeId) -> Result<bool, R::Error> {
        Ok(self.written.seen.contains(id) || self.store.seen(id)?)
    }

    fn writes_at(&self, writes: Option<&Vec<usize>>) -> impl Iterator<Item = &Write> {
        writes.into_iter().flatten().filter_map(|at| self.ready.writes.get(*at))
    }
}

impl WriteIndex {
    fn message(&mut self, id: MessageId, at: usize) {
        self.messages.entry(id).or_default().push(at);
    }

    fn envelope(&mut self, id: EnvelopeId, at: usize) {
        self.envelopes.entry(id).or_default().push(at);
    }
}
