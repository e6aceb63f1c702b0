//! The interface between the state machine and the relay driver.
//!
//! A relay is another kind of peer (spec/relay.md). The state machine emits [`RelayAction`]s, which
//! take effect after the commit like all other outputs. The driver connects, verifies the relay's
//! key, moves bytes and reports back with [`RelayInput`]s. The state machine itself creates and
//! verifies everything that serves as proof or is stored, such as pull proofs and storage receipts,
//! so the gRPC driver and the simulator differ only in transport.
//!
//! Relays are identified by their key; only [`RelayAction::Connect`] carries the address. The
//! driver drops actions for a relay that is not up, and the state machine repeats unanswered
//! requests after the next [`RelayInput::Up`]. A driver that rebuilds the state machine closes all
//! relay connections, as it does all links, and the new state machine requests the ones it needs.
//!
//! Over Tor, a relay is reached through isolated connections, one per mailbox and purpose
//! (spec/tor.md, section 4). The state machine still sees a single relay that is up or down;
//! recovering a lost connection is the driver's job.

use core::fmt;

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_model::envelope::Envelope;
use tortalk_model::{EnvelopeId, Epoch, MailboxKey, PurgeKey, RelayKey, UnixMillis};

/// The most pull streams on one connection. Its other calls are for deposits and cards.
pub const PULLS_MAX: usize = tortalk_model::limits::relay::CALLS_PER_CONNECTION_MAX as usize - 4;

/// An action on a relay, performed in order after the commit.
#[derive(Debug, Clone)]
pub enum RelayAction {
    /// Keeps a connection to this relay until [`RelayAction::Disconnect`], reconnecting with the
    /// driver's own backoff. The relay's key is verified first on each connection (RLY-08).
    Connect {
        /// The relay's address.
        address: RelayAddress,
        /// True for one of our own relays. Connections to others are limited (TOR-19).
        own: bool,
    },
    /// Closes the relay's streams and connection.
    Disconnect(RelayKey),
    /// Deposits an envelope (RLY-10 and after). At most 256 envelopes or 4 MiB are unanswered per
    /// relay, or over Tor per contact at that relay.
    Deposit {
        /// The relay.
        relay: RelayKey,
        /// The envelope.
        envelope: Envelope,
        /// A contact's stamp, 16 bytes, or empty.
        stamp: Vec<u8>,
    },
    /// Opens a stream for one of our mailboxes. [`RelayInput::Challenged`] follows.
    Pull {
        /// The relay.
        relay: RelayKey,
        /// The mailbox to pull.
        mailbox: MailboxKey,
    },
    /// Answers the challenge on a mailbox's stream.
    Prove {
        /// The relay.
        relay: RelayKey,
        /// The proof of the mailbox key.
        proof: PullProof,
    },
    /// Acknowledges that everything up to this sequence is stored durably (RLY-40).
    Ack {
        /// The relay.
        relay: RelayKey,
        /// The stream's mailbox.
        mailbox: MailboxKey,
        /// The highest sequence acknowledged.
        up_to: u64,
    },
    /// Closes the stream of a mailbox that we no longer use.
    StopPull {
        /// The relay.
        relay: RelayKey,
        /// The stream's mailbox.
        mailbox: MailboxKey,
    },
    /// Uploads a sealed card (RLY-46 and after).
    PutCard {
        /// The relay.
        relay: RelayKey,
        /// The drop's mailbox.
        mailbox: MailboxKey,
        /// The sealed card.
        drop: CardDrop,
    },
    /// Fetches a mailbox's sealed card (RLY-51).
    GetCard {
        /// The relay.
        relay: RelayKey,
        /// The drop's mailbox.
        mailbox: MailboxKey,
    },
    /// Deletes envelopes by 1 to 256 purge keys (RLY-43).
    Purge {
        /// The relay.
        relay: RelayKey,
        /// The keys, each with its envelope's mailbox. Over Tor, the relay must not see keys for
        /// several mailboxes together (TOR-18).
        keys: Vec<(MailboxKey, PurgeKey)>,
    },
}

/// The owner's answer to a relay's challenge, signed by the mailbox key.
#[derive(Clone, PartialEq, Eq)]
pub struct PullProof {
    /// The mailbox to pull.
    pub mailbox: MailboxKey,
    /// Our nonce.
    pub client_nonce: [u8; 32],
    /// The device that pulls; zeros in version 1.
    pub consumer: [u8; 8],
    /// The stamp key to register with the mailbox.
    pub deposit_key: Option<[u8; 32]>,
    /// Signature over the specified proof layout (RLY-03).
    pub signature: [u8; 64],
}

impl fmt::Debug for PullProof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { mailbox, deposit_key, .. } = self;
        f.debug_struct("PullProof")
            .field("mailbox", mailbox)
            .field("registers", &deposit_key.is_some())
            .finish_non_exhaustive()
    }
}

/// A sealed card as stored at a relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CardDrop {
    /// The sequence of the card inside.
    pub seq: u64,
    /// The sealed card, 1 to 8,192 bytes.
    pub blob: Vec<u8>,
    /// Signature of the mailbox key (RLY-04).
    pub signature: [u8; 64],
}

/// A relay response or connection state change.
#[derive(Debug, Clone)]
pub enum RelayInput {
    /// The relay is connected and has proved the pinned key for the dialled address.
    Up {
        /// The relay.
        relay: RelayKey,
        /// The relay's clock.
        now: UnixMillis,
        /// The epoch of its database.
        epoch: Epoch,
        /// True if the relay is reached over Tor, where calls take seconds and deposits for
        /// different mailboxes use separate connections.
        through_tor: bool,
    },
    /// A relay that is up now reports a different epoch to all clients.
    Anew {
        /// The relay.
        relay: RelayKey,
        /// The relay's clock.
        now: UnixMillis,
        /// The epoch of its database.
        epoch: Epoch,
    },
    /// The connection was lost or could not be established. The driver retries, and drops all
    /// unanswered requests.
    Down {
        /// The relay.
        relay: RelayKey,
        /// The reason.
        why: RelayDown,
    },
    /// A [`RelayAction::Pull`] stream is open and needs a proof within 30 s.
    Challenged {
        /// The relay.
        relay: RelayKey,
        /// The drop's mailbox.
        mailbox: MailboxKey,
        /// The single-use challenge to sign.
        challenge: [u8; 32],
        /// The address dialled for this connection, which the proof includes (TOR-39).
        authority: Authority,
    },
    /// The relay accepted the proof. The mailbox is registered and envelopes follow.
    PullOpened {
        /// The relay.
        relay: RelayKey,
        /// The mailbox.
        mailbox: MailboxKey,
        /// Expiry of the registration, by the relay's clock.
        registered_until: UnixMillis,
    },
    /// An envelope arrived on a stream.
    Pulled {
        /// The relay.
        relay: RelayKey,
        /// The stream's mailbox.
        mailbox: MailboxKey,
        /// The envelope's sequence number, ascending within a stream.
        seq: u64,
        /// The envelope's bytes, not yet validated.
        envelope: Vec<u8>,
    },
    /// A stream has ended. The connection may still be up.
    PullEnded {
        /// The relay.
        relay: RelayKey,
        /// The stream's mailbox.
        mailbox: MailboxKey,
        /// The reason.
        why: PullEnd,
    },
    /// A storage receipt, not verified.
    Stored {
        /// The relay.
        relay: RelayKey,
        /// The receipt.
        receipt: StorageReceipt,
    },
    /// The relay rejected an envelope.
    Refused {
        /// The relay.
        relay: RelayKey,
        /// The rejected envelope.
        envelope_id: EnvelopeId,
        /// The reason.
        reason: DepositRefusal,
        /// Suggested retry delay in seconds; 0 means no hint.
        retry_after_s: u32,
        /// The relay's clock.
        now: UnixMillis,
    },
    /// Tor only: a deposit timed out or had no connection. Treated as a `BUSY` refusal (RLC-28).
    Unanswered {
        /// The relay.
        relay: RelayKey,
        /// The rejected envelope.
        envelope_id: EnvelopeId,
    },
    /// The answer to [`RelayAction::PutCard`].
    CardPut {
        /// The relay.
        relay: RelayKey,
        /// The drop's mailbox.
        mailbox: MailboxKey,
        /// The result of the upload.
        result: CardPutResult,
    },
    /// The answer to [`RelayAction::GetCard`].
    CardFound {
        /// The relay.
        relay: RelayKey,
        /// The drop's mailbox.
        mailbox: MailboxKey,
        /// The unverified drop, or `None` if there is none.
        drop: Option<CardDrop>,
    },
}

/// The reason a relay is unavailable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RelayDown {
    /// The relay does not answer, or the connection broke.
    Unreachable,
    /// The server does not have the pinned key.
    OtherKey,
    /// The relay does not support this version, or violates the protocol.
    Protocol,
    /// The connection has no TLS and the user has not allowed that (RLY-09).
    NotPrivate,
    /// The relay is reachable only over Tor, and Tor is unavailable.
    NoTor,
    /// The user has allowed a connection without verified TLS, but Safety overrides that (TOR-05).
    Safety,
}

/// The reason a mailbox stream ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PullEnd {
    /// Another stream for the same mailbox replaced it.
    Superseded,
    /// The relay accepts no more mailboxes.
    NoPlace,
    /// The stream expired, the relay is stopping or the connection broke. Open a new one.
    Again,
    /// The relay wants an invite code, which the driver presents with the next stream.
    CodeWanted,
}

/// The result of uploading a card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardPutResult {
    /// The relay has stored it durably.
    Stored,
    /// The relay has a newer card.
    Old {
        /// The sequence of the relay's card.
        seq: u64,
    },
    /// The mailbox is not registered there.
    Unregistered,
}

/// The reason a relay rejected an envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DepositRefusal {
    /// The bytes are not a valid envelope.
    Malformed,
    /// The expiry is in the past by the relay's clock, or too far in the future.
    Expiry,
    /// A temporary lack of capacity or an internal error.
    Busy,
    /// The mailbox is unknown, or its quota for strangers is exhausted.
    NoRoom,
    /// The mailbox's quota for contacts is exhausted.
    Full,
}

/// A relay's storage receipt, as received.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StorageReceipt {
    /// The relay's clock at the commit.
    pub time: UnixMillis,
    /// Each envelope is kept until the earlier of this and its own expiry.
    pub store_until: UnixMillis,
    /// The 1 to 256 ids, in signed order.
    pub ids: Vec<EnvelopeId>,
    /// Signature of the relay key (RLY-02).
    pub signature: [u8; 64],
}
