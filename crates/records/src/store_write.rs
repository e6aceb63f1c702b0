//! The store's write interface and record types.

use core::fmt;
use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::relay::RelayAddress;
use tortalk_model::envelope::Envelope;
use tortalk_model::{
    ChainId, EnvelopeId, IdentityKey, MailboxKey, MessageId, PurgeKey, RelayKey, SignedHash,
    StoreId, UnixMillis,
};
use tortalk_seal::{Body, BodyType, ReceiptKind, TimerSetting};

use crate::{Consent, ContactRequest, PeerChain, Placement, Recovery, RelayEpoch, RepairState};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Standing;

/// A change to the store. The writes of one step are applied in order.
#[derive(Debug, Clone)]
pub enum Write {
    /// Inserts or replaces a contact, keyed by identity.
    PutContact(Box<Contact>),
    /// Deletes a contact but keeps the conversation.
    DropContact(IdentityKey),
    /// Swaps two identities in all stored data, so that a conversation follows a contact to their
    /// new identity.
    TakePlace {
        /// The new identity.
        heir: IdentityKey,
        /// The previous identity.
        of: IdentityKey,
    },
    /// Inserts or replaces a user's pending request.
    PutRequest(Box<ContactRequest>),
    /// Deletes a user's pending request.
    DropRequest(IdentityKey),
    /// Records a declined request until a [`Write::Expire`] passes `until`.
    Declined {
        /// The request.
        message_id: MessageId,
        /// Expiry, by our clock.
        until: UnixMillis,
    },
    /// Replaces our own signed cards.
    PutOwnCards(OwnCardBytes),
    /// Inserts an outgoing message.
    PutOutgoing(Box<OutgoingMessage>),
    /// Inserts a held envelope.
    PutEnvelope(Box<HeldEnvelope>),
    /// Assigns an outgoing message's current envelope. Any previous envelope is dropped by a
    /// separate write.
    SealedIn {
        /// The message.
        message_id: MessageId,
        /// The new envelope, which must be held.
        envelope_id: EnvelopeId,
    },
    /// Sets a held envelope's remaining copy allowance.
    SetTtl {
        /// The envelope.
        envelope_id: EnvelopeId,
        /// log₂ of the copies.
        ttl: u8,
    },
    /// Deletes a held envelope that is no longer needed.
    DropEnvelope(EnvelopeId),
    /// Records that a peer has stored this envelope, so that it is not handed over again.
    HandedOver {
        /// The peer.
        peer: IdentityKey,
        /// The envelope.
        envelope_id: EnvelopeId,
    },
    /// Records that one of the recipient's relays has stored this envelope.
    LeftAtRelay(EnvelopeId),
    /// Clears the records that relays have stored this contact's envelopes.
    LeaveAgain {
        /// The recipient.
        contact: IdentityKey,
    },
    /// Clears the records of what this peer has stored, because it has a new store.
    ForgetHandedOver {
        /// The peer.
        peer: IdentityKey,
    },
    /// Clears the record that this peer has this envelope, so that it is handed over again.
    HandOverAgain {
        /// The peer.
        peer: IdentityKey,
        /// The envelope.
        envelope_id: EnvelopeId,
    },
    /// Adds evidence to an outgoing message. Idempotent.
    AddEvidence {
        /// The message.
        message_id: MessageId,
        /// The evidence.
        evidence: Evidence,
    },
    /// Removes the evidence that a relay stored a message, because the relay has lost it.
    NotAtRelay {
        /// The message.
        message_id: MessageId,
        /// The relay.
        relay: RelayKey,
    },
    /// Schedules or cancels an outgoing message's next retry.
    NextTry {
        /// The message.
        message_id: MessageId,
        /// Attempts so far.
        attempts: u32,
        /// Time of the next attempt by our clock, or `None` to stop.
        at: Option<UnixMillis>,
    },
    /// Inserts an incoming message, unless it was deleted, and applies its waiting actions.
    PutIncoming(Box<IncomingMessage>),
    /// Records when we created a receipt for an incoming message.
    ReceiptMade {
        /// The incoming message.
        message_id: MessageId,
        /// The kind of receipt.
        kind: ReceiptKind,
        /// The time, by our clock.
        at: UnixMillis,
    },
    /// Records an envelope as processed until a [`Write::Expire`] passes `until`.
    Seen {
        /// The envelope.
        envelope_id: EnvelopeId,
        /// Expiry, by our clock.
        until: UnixMillis,
        /// The purge key, if it is known and may be disclosed.
        purge_key: Option<PurgeKey>,
    },
    /// Records that an unlinked contact is owed the purge key of this seen envelope.
    OwePurge {
        /// The peer.
        peer: IdentityKey,
        /// The envelope.
        envelope_id: EnvelopeId,
    },
    /// Records that an owed purge key was sent.
    PurgeTold {
        /// The peer.
        peer: IdentityKey,
        /// The envelope.
        envelope_id: EnvelopeId,
    },
    /// Marks an incoming message as read.
    MarkRead(MessageId),
    /// Deletes expired seen envelopes, declined requests, held receipts, carried envelopes,
    /// unopened envelopes and waiting actions. An envelope with one of our messages is kept until
    /// the message is resealed or finished.
    Expire {
        /// The cutoff by our clock, with the tolerance already subtracted.
        before: UnixMillis,
    },
    /// Replaces all registrations of our mailboxes.
    PutOwnRelays(Vec<RegisteredMailbox>),
    /// Replaces all recorded relay epochs.
    PutRelayLives(Vec<RelayEpoch>),
    /// Sets the expiry of the newest key that our contacts could have learned.
    KeyKnownUntil(UnixMillis),
    /// Sets the cursor of the card broadcast; `None` once all contacts have been sent the card.
    CardOwed(Option<CardOwed>),
    /// Replaces the relays adopted from an invite because the user configured none.
    PutAdoptedRelays(Vec<RelayAddress>),
    /// Stores an envelope for us that cannot be opened yet. Does nothing if it is already stored.
    PutUnopened {
        /// The envelope.
        envelope: Box<Envelope>,
        /// Expiry by our clock, enforced by [`Write::Expire`].
        until: UnixMillis,
    },
    /// Deletes an unopened envelope that was opened or evicted.
    DropUnopened(EnvelopeId),
    /// Replaces the signed bytes, counter, state and evidence of an outgoing message that was
    /// signed again. It keeps its id, conversation and position.
    ReplaceOutgoing(Box<OutgoingMessage>),
    /// Sets a contact's repair state. [`Write::DropContact`] resets it.
    PutRepairState {
        /// The contact.
        contact: IdentityKey,
        /// The new state.
        state: RepairState,
    },
    /// Records that the thief of a contact's key knows this contact mailbox of ours.
    MailboxExposed(MailboxKey),
    /// Records when this profile was found to be a restored or moved copy.
    RestoredAt(UnixMillis),
    /// Applies an incoming action and keeps only its id. If its target has not arrived, the action
    /// is stored until it does, or for [`tortalk_model::limits::ACTION_WAITS_FOR`].
    PutAction {
        /// The action.
        action: Box<IncomingMessage>,
        /// The ids that the target can have. The action waits for the first.
        targets: Vec<MessageId>,
    },
    /// Applies the actions that wait for an incoming message under the ids of earlier identities.
    AdoptActions {
        /// The message.
        message_id: MessageId,
        /// Its other ids.
        earlier_ids: Vec<MessageId>,
    },
    /// Records an id that a visible message has had on the wire, so that replies and reactions
    /// which name it find the message. An id that is already known keeps its meaning.
    PutAlias {
        /// The id under which the message is stored.
        message_id: MessageId,
        /// Its id under other identities.
        alias: MessageId,
    },
    /// Applies one of our stored outgoing actions to its target.
    ApplyOwnAction {
        /// The action.
        action: MessageId,
        /// Its target.
        target: MessageId,
    },
    /// Deletes a message with its evidence, its envelope and our reactions and edits to it. Only
    /// its id is kept.
    DeleteMessage(MessageId),
    /// Deletes the visible messages of a conversation, except those that are still being delivered.
    /// A large conversation is finished as the store's background work.
    ClearConversation(IdentityKey),
    /// Sets a conversation's place in the list.
    SetPlacement {
        /// The other party.
        contact: IdentityKey,
        /// The new place.
        placement: Placement,
    },
    /// Sets a conversation's timer, unless the stored setting is greater.
    MergeTimer {
        /// The other party.
        contact: IdentityKey,
        /// The setting.
        timer: TimerSetting,
    },
    /// Replaces the user's picture.
    PutOwnAvatar(tortalk_seal::Avatar),
    /// Records the last message with the user's picture to a contact. [`Write::DropContact`]
    /// resets it.
    PutSentAvatar(IdentityKey, crate::SentAvatar),
    /// Starts the timer of a disappearing message, unless it is running.
    StartTimer {
        /// The message.
        message_id: MessageId,
        /// The time, by our clock.
        at: UnixMillis,
    },
    /// Shortens running timers after our clock was or may have been set back.
    CorrectTimers {
        /// The size of the jump, if it is known.
        by: Duration,
        /// The time, by our clock. No timer ends later than if it started now.
        now: UnixMillis,
    },
    /// Sets the consent to direct links with a contact. [`Write::DropContact`] resets it.
    PutConsent {
        /// The contact.
        contact: IdentityKey,
        /// The new setting.
        consent: Consent,
    },
    /// Sets a contact's state for delivery without a relay. [`Write::DropContact`] resets it.
    PutOffGridState {
        /// The contact.
        contact: IdentityKey,
        /// The new state.
        state: crate::OffGridState,
    },
    /// Replaces the list of open Tor invites.
    PutOpenInvites(Vec<crate::OpenInvite>),
    /// Replaces the deletions that are under way to former contacts.
    PutPartings(Vec<crate::Parting>),
    /// Changes a group or its messages.
    Group(Box<crate::GroupWrite>),
    /// Changes the pool.
    Pool(Box<crate::PoolWrite>),
    /// Changes key chains.
    KeyChain(Box<crate::KeyChainWrite>),
    /// Changes the state of linked devices, or stores what one of them has sent.
    Device(Box<crate::DeviceWrite>),
}

/// Our own signed cards, encoded.
///
/// `Debug` prints only their lengths, because the contact card holds contact-only secrets.
#[derive(Clone, PartialEq, Eq)]
pub struct OwnCardBytes {
    /// The intro card.
    pub intro: Vec<u8>,
    /// The contact card.
    pub contact: Vec<u8>,
}

impl fmt::Debug for OwnCardBytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (intro, contact) = (self.intro.len(), self.contact.len());
        write!(f, "OwnCardBytes(intro {intro} bytes, contact {contact} bytes)")
    }
}

/// Cursor over the contacts that have yet to be sent our newest card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CardOwed {
    /// The last contact served, in identity order, or `None` if none has been.
    pub after: Option<IdentityKey>,
}

impl CardOwed {
    /// The cursor at the start of a broadcast.
    pub const START: Self = Self { after: None };
}

/// One of our mailboxes that is registered at a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RegisteredMailbox {
    /// The relay.
    pub relay: RelayKey,
    /// The mailbox.
    pub mailbox: MailboxKey,
}

/// The status of a contact entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ContactStatus {
    /// An accepted contact. Messages flow both ways once they have accepted us too.
    Accepted,
    /// A blocked contact. Nothing is received or sent.
    Blocked,
    /// A blocked non-contact, who cannot even send requests.
    Unwanted,
}

/// A contact or blocked user.
#[derive(Clone, PartialEq, Eq)]
pub struct Contact {
    /// Their identity.
    pub identity: IdentityKey,
    /// Their local name; never empty.
    pub name: String,
    /// Their status.
    pub standing: ContactStatus,
    /// True if the user has compared the safety number.
    pub verified: bool,
    /// Their newest contact card, already verified.
    pub card: Option<Vec<u8>>,
    /// The encoded full invite by which they were added, if any. Used to reach them until their
    /// contact card arrives.
    pub invite: Option<Vec<u8>>,
    /// The store id that they last reported.
    pub store_id: Option<StoreId>,
    /// Our chain of numbered messages to them.
    pub chain_id: ChainId,
    /// The counter for the next message in our chain.
    pub next_counter: u64,
    /// Our last contact request to them, if any.
    pub requested: Option<MessageId>,
    /// Their chain of numbered messages to us, once one has arrived.
    pub their_chain: Option<PeerChain>,
    /// The text of a request that is deferred until we have a relay for the answer. May be empty.
    pub asking: Option<String>,
    /// State for recovery from a lost key.
    pub recovery: Recovery,
    /// When they were added, by our clock.
    pub added_at: UnixMillis,
}

impl fmt::Debug for Contact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Omit the card and invite, which hold contact-only secrets.
        f.debug_struct("Contact")
            .field("identity", &self.identity)
            .field("standing", &self.standing)
            .field("card", &self.card.as_ref().map(Vec::len))
            .field("invite", &self.invite.as_ref().map(Vec::len))
            .finish_non_exhaustive()
    }
}

/// An outgoing message.
#[derive(Clone, PartialEq, Eq)]
pub struct OutgoingMessage {
    /// The message id. After an identity change, the signed bytes have a different one.
    pub message_id: MessageId,
    /// The recipient.
    pub contact: IdentityKey,
    /// The signed bytes, kept so that the message can be sealed again.
    pub signed: Vec<u8>,
    /// The signature over them.
    pub signature: [u8; 64],
    /// The type of the body.
    pub body_type: BodyType,
    /// Its counter in our chain to the recipient; 0 if it has none.
    pub counter: u64,
    /// The text, for display and search.
    pub text: String,
    /// Time of writing by our clock; for a text, equal to `sent_at` in the signed bytes.
    pub written_at: UnixMillis,
    /// Its current envelope, or `None` while it waits for a key.
    pub envelope_id: Option<EnvelopeId>,
    /// Attempts so far.
    pub attempts: u32,
    /// Time of the next retry, by our clock.
    pub next_try: Option<UnixMillis>,
    /// The evidence of its delivery progress, oldest first.
    pub evidence: Vec<Evidence>,
}

impl fmt::Debug for OutgoingMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OutgoingMessage")
            .field("message_id", &self.message_id)
            .field("contact", &self.contact)
            .field("body_type", &self.body_type)
            .field("envelope_id", &self.envelope_id)
            .field("next_try", &self.next_try)
            .finish_non_exhaustive()
    }
}

/// A piece of evidence about an outgoing message's delivery.
///
/// `Debug` prints only a proof's length, because the proof of an acceptance contains a card.
#[derive(Clone, PartialEq, Eq)]
pub enum Evidence {
    /// A peer acknowledged that it has stored the envelope.
    Handed {
        /// The peer.
        peer: IdentityKey,
        /// The time, by our clock.
        at: UnixMillis,
    },
    /// The recipient's sealed and signed receipt.
    Receipt {
        /// The kind of receipt.
        kind: ReceiptKind,
        /// Arrival time, by our clock.
        at: UnixMillis,
        /// The receipt's signed bytes and signature, kept as proof. Shared by all messages that the
        /// receipt covers.
        proof: Arc<[u8]>,
    },
    /// The user cancelled the message.
    Cancelled {
        /// The time, by our clock.
        at: UnixMillis,
    },
    /// Delivery was attempted until the time limit.
    GaveUp {
        /// The time, by our clock.
        at: UnixMillis,
    },
    /// One of the recipient's relays signed that it stored an envelope with the message.
    AtRelay {
        /// The relay.
        relay: RelayKey,
        /// Arrival time of the storage receipt, by our clock.
        at: UnixMillis,
        /// Latest time until which the relay keeps the envelope, by its clock.
        store_until: UnixMillis,
        /// The encoded `StorageProof`, with the complete signed receipt.
        proof: Arc<[u8]>,
    },
}

impl Evidence {
    /// Returns true if this is evidence that the relay `wanted` stored the message.
    pub fn is_at_relay(&self, wanted: &RelayKey) -> bool {
        matches!(self, Self::AtRelay { relay, .. } if relay == wanted)
    }
}

impl fmt::Debug for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Handed { peer, at } => {
                f.debug_struct("Handed").field("peer", peer).field("at", at).finish()
            }
            Self::Receipt { kind, at, proof } => f
                .debug_struct("Receipt")
                .field("kind", kind)
                .field("at", at)
                .field("proof_len", &proof.len())
                .finish(),
            Self::Cancelled { at } => f.debug_struct("Cancelled").field("at", at).finish(),
            Self::GaveUp { at } => f.debug_struct("GaveUp").field("at", at).finish(),
            Self::AtRelay { relay, at, store_until, proof } => f
                .debug_struct("AtRelay")
                .field("relay", relay)
                .field("at", at)
                .field("store_until", store_until)
                .field("proof_len", &proof.len())
                .finish(),
        }
    }
}

/// The reason an envelope is held.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// It contains one of our messages.
    Message(MessageId),
    /// It contains our receipts.
    Receipt,
    /// It is carried for others.
    Carried,
}

/// An envelope held for delivery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HeldEnvelope {
    /// The immutable bytes with their id.
    pub envelope: Envelope,
    /// The recipient or, for a carried envelope, the peer that handed it over.
    pub contact: IdentityKey,
    /// The reason it is held.
    pub purpose: Purpose,
    /// log₂ of the copies that may still be made.
    pub ttl: u8,
    /// The stamp that proves to a relay that a contact sent it; 16 bytes, or empty.
    pub stamp: Vec<u8>,
    /// The key that lets holders delete it. Carriers do not have it.
    pub purge_key: Option<PurgeKey>,
}

impl HeldEnvelope {
    /// Returns true if the envelope is for an intro mailbox. Such envelopes have `ttl` 0.
    pub const fn is_for_stranger(&self) -> bool {
        // Envelopes for contact mailboxes have a stamp. Carried ones are kept as received.
        self.stamp.is_empty() && !matches!(self.purpose, Purpose::Carried)
    }
}

/// An incoming message.
#[derive(Debug, Clone, PartialEq)]
pub struct IncomingMessage {
    /// The message id.
    pub message_id: MessageId,
    /// The sender, authenticated by signature.
    pub contact: IdentityKey,
    /// The hash that receipts for it carry.
    pub signed_hash: SignedHash,
    /// When it was written, by the sender's clock.
    pub sent_at: UnixMillis,
    /// When it was stored here, by our clock.
    pub received_at: UnixMillis,
    /// The sender's chain.
    pub chain_id: ChainId,
    /// Its counter in that chain.
    pub counter: u64,
    /// The content.
    pub body: Body,
    /// When we last created a receipt for it.
    pub receipt_at: Option<UnixMillis>,
    /// True if the user has read it.
    pub read: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cards_and_proofs_are_shown_by_their_lengths() {
        let cards = OwnCardBytes { intro: vec![0xab; 3], contact: vec![0xab; 5] };
        let shown = format!("{:?}", Write::PutOwnCards(cards));
        assert_eq!(shown, "PutOwnCards(OwnCardBytes(intro 3 bytes, contact 5 bytes))");
        let (kind, at) = (ReceiptKind::Delivered, UnixMillis(1));
        let receipt = Evidence::Receipt { kind, at, proof: [0xab; 7].into() };
        let relay = RelayKey::from_bytes([1; 32]);
        let stored = Evidence::AtRelay { relay, at, store_until: at, proof: [0xab; 7].into() };
        for evidence in [receipt, stored] {
            let message_id = MessageId::from_bytes([2; 32]);
            let shown = format!("{:?}", Write::AddEvidence { message_id, evidence });
            assert!(shown.contains("proof_len: 7") && !shown.contains("171"), "{shown}");
        }
    }
}
