//! Ground truth: a global record of every message and envelope in a simulation.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_mesh::{DeliveryState, IncomingMessage, NOTE_TO_SELF, OutgoingMessage, Purpose, Write};
use tortalk_model::limits::TTL_MAX;
use tortalk_model::{EnvelopeId, MessageId, UnixMillis};
use tortalk_seal::{BodyType, Content, stored_fields};

use crate::actions::unedited;
use crate::stalls::StallTracker;
use crate::time::Moment;
use crate::violation::{CheckFailure, CheckResult, Invariant};

/// Record of everything that was written, sealed, forwarded and displayed.
#[derive(Debug, Default)]
pub(crate) struct Ledger {
    pub(crate) messages: BTreeMap<MessageId, MessageRecord>,
    /// Message ids, in the order written.
    pub(crate) order: Vec<MessageId>,
    pub(crate) envelopes: BTreeMap<EnvelopeId, EnvelopeRecord>,
    /// The highest TTL with which each device received an envelope addressed to another.
    granted: BTreeMap<(EnvelopeId, usize), u8>,
    /// The device that sealed each envelope.
    origins: BTreeMap<EnvelopeId, usize>,
    /// Displayed messages other than texts, with the device that displayed them.
    shown_non_texts: BTreeSet<(usize, MessageId)>,
    /// True once a user has a new identity. A text that is signed again has a new id on the wire.
    pub(crate) has_successors: bool,
}

/// The history of one user message.
#[derive(Debug)]
pub(crate) struct MessageRecord {
    pub(crate) number: usize,
    pub(crate) from: usize,
    pub(crate) to: usize,
    pub(crate) text: String,
    pub(crate) written: Moment,
    /// True once the user was told that it is queued.
    pub(crate) accepted: bool,
    /// Time at which the recipient stored it.
    pub(crate) stored: Option<Moment>,
    /// True if the recipient stored it and then restored an older store.
    pub(crate) lost: bool,
    /// True if a thief of the recipient's keys stored it.
    pub(crate) stolen: bool,
    /// Envelopes the sender has sealed it in.
    pub(crate) sealed: BTreeSet<EnvelopeId>,
    /// Tracks how long it stalled.
    pub(crate) stalls: StallTracker,
    /// Number of times it was displayed to the recipient.
    pub(crate) shown: u32,
    /// Its latest state at the sender.
    pub(crate) state: DeliveryState,
    /// Devices other than the sender that committed an envelope containing it.
    pub(crate) holders: BTreeSet<usize>,
    /// Number of times an envelope with it, or with its receipt, was sent on a link.
    pub(crate) copies: u64,
    /// Total size of those copies.
    pub(crate) bytes: u64,
}

/// The history of one envelope.
#[derive(Debug)]
pub(crate) struct EnvelopeRecord {
    pub(crate) number: usize,
    /// The message it contains, if any.
    pub(crate) message: Option<MessageId>,
    /// The latest expiry seen, by the sealing device's clock.
    pub(crate) expires_at: UnixMillis,
    /// Devices that committed a write for it, by storing or processing it.
    pub(crate) committed: BTreeSet<usize>,
}

impl Ledger {
    /// Returns a message's short name for traces.
    pub(crate) fn message_name(&self, id: &MessageId) -> String {
        self.messages.get(id).map_or_else(|| "m?".to_owned(), |fate| format!("m{}", fate.number))
    }

    /// Returns an envelope's short name for traces.
    pub(crate) fn envelope_name(&self, id: &EnvelopeId) -> String {
        self.envelopes.get(id).map_or_else(|| "e?".to_owned(), |fate| format!("e{}", fate.number))
    }

    /// Returns the id under which the sender knows a text that reached `to` with the id `id`.
    fn sender_id(&self, id: MessageId, text: &str, to: usize) -> MessageId {
        if !self.has_successors || self.messages.contains_key(&id) {
            return id;
        }
        let has_text =
            |id: &&MessageId| self.messages.get(*id).is_some_and(|fate| fate.is(text, to));
        self.order.iter().rev().find(has_text).copied().unwrap_or(id)
    }

    fn record_of(&mut self, message: &IncomingMessage, to: usize) -> Option<&mut MessageRecord> {
        let content = message.body.content();
        let content =
            content.filter(|one| matches!(one, Content::Text { .. } | Content::File(_)))?;
        let id = self.sender_id(message.message_id, content.text()?, to);
        self.messages.get_mut(&id)
    }

    /// Records writes that a device committed.
    pub(crate) fn record_commit(
        &mut self,
        device: usize,
        at: Moment,
        writes: &[Write],
        whose: impl Fn(&OutgoingMessage) -> usize,
    ) {
        for write in writes {
            match write {
                Write::PutOutgoing(message) => {
                    self.record_written(device, whose(message), at, message);
                }
                Write::PutEnvelope(held) => {
                    let message = match held.purpose {
                        Purpose::Message(id) => Some(id),
                        _ => None,
                    };
                    if let Some(fate) = message.and_then(|id| self.messages.get_mut(&id)) {
                        fate.sealed.insert(held.envelope.id());
                    }
                    if held.purpose != Purpose::Carried {
                        self.origins.insert(held.envelope.id(), device);
                    }
                    let expires_at = held.envelope.header().expires_at;
                    self.commit_envelope(device, held.envelope.id(), message, expires_at);
                }
                Write::Seen { envelope_id, .. } => {
                    self.commit_envelope(device, *envelope_id, None, UnixMillis(0));
                }
                Write::PutIncoming(message) => {
                    if let Some(fate) = self.record_of(message, device)
                        && fate.to == device
                    {
                        fate.stored.get_or_insert(at);
                        fate.stalls.moved(at);
                    }
                }
                _ => {}
            }
        }
    }

    /// Records writes that a thief committed with the keys of `user`.
    pub(crate) fn record_commit_by_thief(
        &mut self,
        user: usize,
        at: Moment,
        writes: &[Write],
        whose: impl Fn(&OutgoingMessage) -> usize,
    ) {
        for write in writes {
            if let Write::PutIncoming(message) = write {
                if let Some(fate) = self.record_of(message, user) {
                    fate.stolen = true;
                }
            } else {
                self.record_commit(user, at, core::slice::from_ref(write), &whose);
            }
        }
    }

    fn record_written(&mut self, from: usize, to: usize, at: Moment, message: &OutgoingMessage) {
        let is_text = matches!(
            message.body_type,
            BodyType::TEXT | BodyType::REPLY | BodyType::TIMED | BodyType::FILE
        );
        let is_timed_call = message.body_type == BodyType::TIMED
            && stored_fields(&message.signed).is_some_and(|it| it.body.call_offer().is_some());
        if !is_text || is_timed_call || message.contact == NOTE_TO_SELF {
            return;
        }
        let fate = MessageRecord {
            number: self.order.len(),
            from,
            to,
            text: message.text.clone(),
            written: at,
            accepted: false,
            stored: None,
            lost: false,
            stolen: false,
            sealed: BTreeSet::new(),
            stalls: StallTracker::default(),
            shown: 0,
            state: DeliveryState::of(message),
            holders: BTreeSet::new(),
            copies: 0,
            bytes: 0,
        };
        if self.messages.insert(message.message_id, fate).is_none() {
            self.order.push(message.message_id);
        }
    }

    fn commit_envelope(
        &mut self,
        device: usize,
        id: EnvelopeId,
        message: Option<MessageId>,
        expires_at: UnixMillis,
    ) {
        let number = self.envelopes.len();
        let fate = self.envelopes.entry(id).or_insert_with(|| EnvelopeRecord {
            number,
            message,
            expires_at,
            committed: BTreeSet::new(),
        });
        fate.committed.insert(device);
        fate.expires_at = fate.expires_at.max(expires_at);
        if let Some(fate) = fate.message.and_then(|id| self.messages.get_mut(&id))
            && fate.from != device
        {
            fate.holders.insert(device);
        }
    }

    /// Records that a message was displayed to its recipient.
    pub(crate) fn record_shown(
        &mut self,
        device: usize,
        id: MessageId,
        text: Option<&str>,
    ) -> CheckResult {
        // The text attached to a request is not part of a conversation.
        let Some(text) = text else {
            let first = self.shown_non_texts.insert((device, id));
            let twice = CheckFailure::new(Invariant::OnceOnly, "a request was shown twice");
            return if first { Ok(()) } else { Err(twice) };
        };
        let local_id = self.sender_id(id, text, device);
        let Some(fate) = self.messages.get_mut(&local_id) else {
            return Err(CheckFailure::new(
                Invariant::Authentic,
                "a message was shown that was never sent",
            ));
        };
        if !fate.is(text, device) {
            let seen = "a message was shown with the wrong sender, recipient or text";
            return Err(CheckFailure::new(Invariant::Authentic, seen));
        }
        // A text that was signed again is another message, perhaps in another conversation.
        fate.shown += u32::from(local_id == id);
        if fate.shown > 1 {
            return Err(CheckFailure::new(Invariant::OnceOnly, "a message was shown twice"));
        }
        Ok(())
    }

    /// Records that a message's state was displayed to its sender.
    pub(crate) fn record_state_shown(
        &mut self,
        id: &MessageId,
        state: DeliveryState,
    ) -> CheckResult {
        let Some(fate) = self.messages.get_mut(id) else { return Ok(()) };
        fate.state = state;
        let confirmed = matches!(state, DeliveryState::Delivered | DeliveryState::Read);
        if confirmed && fate.stored.is_none() && !fate.lost && !fate.stolen {
            let seen = "a message is shown as delivered, but its recipient does not have it";
            return Err(CheckFailure::new(Invariant::Evidence, seen));
        }
        Ok(())
    }

    /// Records that a device restored an older store. Messages received since the backup are lost,
    /// and count as new if they arrive again.
    pub(crate) fn record_restore(&mut self, device: usize, has: impl Fn(&MessageId) -> bool) {
        for (id, fate) in &mut self.messages {
            if fate.to == device && fate.stored.is_some() && !has(id) {
                (fate.stored, fate.shown, fate.lost) = (None, 0, true);
            }
        }
        self.shown_non_texts.retain(|(shown_to, _)| *shown_to != device);
    }

    /// Checks a device's record that a peer has stored an envelope. A request that the peer already
    /// has is acknowledged without storing its new envelope.
    pub(crate) fn check_peer_stored(&self, peer: usize, id: &EnvelopeId) -> CheckResult {
        let has = |record: &EnvelopeRecord| record.committed.contains(&peer);
        let record = self.envelopes.get(id);
        let not_text = record.and_then(|record| record.message);
        let not_text = not_text.filter(|message| !self.messages.contains_key(message));
        let is_same = |other: &&EnvelopeRecord| not_text.is_some() && other.message == not_text;
        if record.is_some_and(has) || self.envelopes.values().filter(is_same).any(has) {
            return Ok(());
        }
        let seen = format!(
            "n{peer} is recorded as having {}, but does not have it",
            self.envelope_name(id)
        );
        Err(CheckFailure::new(Invariant::Evidence, seen))
    }

    /// Checks an envelope forwarded to a peer other than its recipient: it must be sent with a
    /// lower TTL than it was received with.
    // req: CAR-03, CAR-04
    pub(crate) fn check_forward(
        &mut self,
        from: Forwarder,
        to: usize,
        id: &EnvelopeId,
        ttl: u8,
    ) -> CheckResult {
        let granted = self.granted.get(&(*id, from.device)).copied();
        let known = self.granted.entry((*id, to)).or_default();
        *known = (*known).max(ttl.min(TTL_MAX));
        match granted {
            // Some peers send an envelope back to its origin.
            _ if self.origins.get(id) == Some(&from.device) => Ok(()),
            Some(granted) if from.honest && ttl >= granted => {
                let name = self.envelope_name(id);
                let seen = format!("{name} arrived with ttl {granted} but is spread with {ttl}");
                Err(CheckFailure::new(Invariant::NoSpreadAtZero, seen))
            }
            _ => Ok(()),
        }
    }

    /// Records that an envelope of `bytes` bytes was sent on a link.
    pub(crate) fn record_sent(&mut self, id: &EnvelopeId, bytes: usize) {
        let message = self.envelopes.get(id).and_then(|fate| fate.message);
        if let Some(fate) = message.and_then(|id| self.messages.get_mut(&id)) {
            fate.copies += 1;
            fate.bytes += bytes as u64;
        }
    }

    /// Returns the messages that the recipient has not stored and the sender has not given up.
    pub(crate) fn waiting(&self) -> Vec<MessageId> {
        let waiting = self.order.iter().filter(|id| {
            let fate = self.messages.get(id);
            fate.is_some_and(|fate| fate.stored.is_none() && !fate.is_given_up())
        });
        waiting.copied().collect()
    }

    /// Returns the messages that are neither delivered nor given up.
    pub(crate) fn undelivered(&self) -> impl Iterator<Item = (&MessageId, &MessageRecord)> {
        self.order.iter().filter_map(|id| Some((id, self.messages.get(id)?))).filter(|(_, fate)| {
            !(fate.state.is_final() && (fate.stored.is_some() || fate.is_given_up()))
        })
    }
}

/// A device that forwards an envelope.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Forwarder {
    pub(crate) device: usize,
    pub(crate) honest: bool,
}

impl MessageRecord {
    /// Returns true if it has this recipient and, apart from edits, this text.
    fn is(&self, text: &str, to: usize) -> bool {
        self.to == to && unedited(&self.text) == unedited(text)
    }

    /// Returns true if the sender knows that it may not have arrived.
    pub(crate) const fn is_given_up(&self) -> bool {
        matches!(self.state, DeliveryState::Cancelled | DeliveryState::NotConfirmed)
    }
}
