//! Frame payloads, as types that enforce their length limits.

use core::num::NonZeroU16;

use tortalk_model::limits::{
    CARD_BYTES_MAX, ENVELOPE_BYTES_MAX, FEATURES_BYTES_MAX, MAILBOX_PROOFS_MAX, SPREAD_ENTRIES_MAX,
    STAMP_BYTES_MAX,
};
use tortalk_model::{
    DeviceId, Envelope, EnvelopeId, IdentityKey, InstanceId, MailboxKey, PurgeKey, StoreId,
    UnixMillis,
};

use crate::bounded::{BoundedBytes, LengthError};

/// An encoded card of 1..=8,128 bytes. Only the length is validated.
pub type CardBytes = BoundedBytes<1, CARD_BYTES_MAX>;
/// A join or a packet of a voice call.
pub type CallBytes = BoundedBytes<1, { tortalk_model::limits::calls::CALL_DATA_BYTES_MAX }>;
/// An encoded envelope of 1..=67,017 bytes. Only the length is validated.
pub type EnvelopeBytes = BoundedBytes<1, ENVELOPE_BYTES_MAX>;
/// A stamp, 0..=64 bytes; empty when there is none.
pub type StampBytes = BoundedBytes<0, STAMP_BYTES_MAX>;
/// Feature bits, 0..=256 bytes, the lowest bit of the first byte first.
pub type FeatureBytes = BoundedBytes<0, FEATURES_BYTES_MAX>;

impl From<&Envelope> for EnvelopeBytes {
    fn from(envelope: &Envelope) -> Self {
        Self::try_from(envelope.as_bytes()).expect("an envelope is within its own limit")
    }
}

impl From<[u8; 16]> for StampBytes {
    fn from(stamp: [u8; 16]) -> Self {
        Self::try_from(&stamp[..]).expect("16 bytes are within the limit of stamps")
    }
}

/// Authenticates the sender. The first frame in each direction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Auth {
    /// The sender's claimed identity.
    pub identity: IdentityKey,
    /// The sender's device.
    pub device_id: DeviceId,
    /// The sending node's current run.
    pub instance_id: InstanceId,
    /// The protocol version in use.
    pub version: u16,
    /// Signature by `identity` over the transcript of the link.
    pub signature: [u8; 64],
}

/// Proof that the sender owns a mailbox, valid only on this link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailboxProof {
    /// The mailbox.
    pub mailbox: MailboxKey,
    /// Signature by the mailbox key.
    pub signature: [u8; 64],
}

/// 1..=16 proofs of mailboxes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mailboxes(Vec<MailboxProof>);

impl Mailboxes {
    /// Wraps the proofs.
    ///
    /// # Errors
    ///
    /// [`LengthError`], counting proofs instead of bytes, if there are none or more than 16.
    pub fn new(proofs: Vec<MailboxProof>) -> Result<Self, LengthError> {
        let found = proofs.len();
        // req: LNK-39
        if found == 0 || found > MAILBOX_PROOFS_MAX {
            return Err(LengthError { found, min: 1, max: MAILBOX_PROOFS_MAX });
        }
        Ok(Self(proofs))
    }

    /// Returns the proofs.
    pub fn proofs(&self) -> &[MailboxProof] {
        &self.0
    }
}

/// The sender's features, stored state and clock.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hello {
    /// Feature bits.
    pub features: FeatureBytes,
    /// Id of the sender's database.
    pub store_id: StoreId,
    /// The sender's clock.
    pub now: UnixMillis,
    /// Highest sequence of the receiver's cards that the sender has; 0 if none.
    pub your_card_seq: u64,
    /// Sequence of the sender's newest card; 0 if none.
    pub my_card_seq: u64,
    /// Maximum unacknowledged envelopes that the sender accepts.
    pub unacked_max: NonZeroU16,
}

/// Closes the link. The sender sends nothing after it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Bye {
    /// The reason for closing.
    pub reason: ByeReason,
}

/// The reason for closing a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ByeReason {
    /// None given, or one that this version does not know.
    Unspecified,
    /// The node is shutting down.
    Shutdown,
    /// Another link with the same peer is kept.
    Duplicate,
    /// The node no longer wants this peer.
    Policy,
    /// The link is 24 hours old; the peer should reconnect.
    Age,
    /// The receiver violated the protocol.
    Protocol,
}

/// Asks for a [`Pong`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ping {
    /// Any number.
    pub nonce: u64,
}

/// Answers a [`Ping`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pong {
    /// The nonce of the ping.
    pub nonce: u64,
}

/// A card of the sender.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Card {
    /// The encoded card, not yet verified.
    pub card: CardBytes,
}

/// Starts the response to a pull.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Push {
    /// Upper bound on the number of envelopes in the response.
    pub count: u32,
}

/// An envelope with its forwarding metadata.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Msg {
    /// Base-2 logarithm of the number of copies that the receiver may spread. Not yet clamped.
    pub ttl: u8,
    /// A contact's stamp.
    pub stamp: StampBytes,
    /// The envelope's bytes, not yet parsed.
    pub envelope: EnvelopeBytes,
}

/// 1..=256 entries of one kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entries<T>(Vec<T>);

/// 1..=256 ids of envelopes.
pub type EnvelopeIds = Entries<EnvelopeId>;
/// 1..=256 purge keys.
pub type PurgeKeys = Entries<PurgeKey>;

impl<T> Entries<T> {
    /// Wraps the entries.
    ///
    /// # Errors
    ///
    /// [`LengthError`], counting entries instead of bytes, if there are none or more than 256.
    pub fn new(entries: Vec<T>) -> Result<Self, LengthError> {
        let found = entries.len();
        // req: LNK-39
        if found == 0 || found > SPREAD_ENTRIES_MAX {
            return Err(LengthError { found, min: 1, max: SPREAD_ENTRIES_MAX });
        }
        Ok(Self(entries))
    }

    /// Returns the entries.
    pub fn as_slice(&self) -> &[T] {
        &self.0
    }
}

/// Acknowledges or rejects one envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ack {
    /// The envelope's recomputed id.
    pub id: EnvelopeId,
    /// The outcome.
    pub result: AckResult,
    /// Seconds to wait before offering the envelope again; 0 means no hint.
    pub retry_after_s: u32,
    /// The clock of the acknowledging node.
    pub now: UnixMillis,
}

/// The outcome of handing over an envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AckResult {
    /// The receiver has stored it durably.
    Stored,
    /// The receiver had already stored it durably.
    Duplicate,
    /// The receiver rejected it.
    Refused(RefusalReason),
}

/// The reason an envelope was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefusalReason {
    /// None given, or one that this version does not know.
    Unspecified,
    /// Expired by the receiver's clock.
    Expired,
    /// Not addressed to the receiver or to anyone it carries for.
    NotForMe,
    /// The per-peer or total quota is exhausted.
    Quota,
    /// The bytes are not a valid envelope.
    Malformed,
    /// The receiver is overloaded.
    Busy,
    /// Sealed to a key that the receiver does not have, or no longer has.
    UnknownKey,
}
