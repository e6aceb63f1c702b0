//! The relay's storage interface. It is a trait so that operators who outgrow one host can use
//! another database, and so that one test suite covers all implementations (`tests/contract`).
//!
//! A [`Writer`] opens [`Group`]s, each of which is one transaction. A group's changes are durable
//! when [`Group::commit`] succeeds. If it fails, they took effect either entirely or not at all. A
//! group locks every mailbox that it reads until it ends, and other groups wait for it. So a
//! mailbox's sequence numbers are always committed in order (RLY-35).

use tortalk_keys::Signature;
use tortalk_model::{Envelope, EnvelopeId, Epoch, MailboxKey, PurgeHash, UnixMillis};
use tortalk_rpc::{CardDrop, EnvelopeBytes};

use crate::engine::Sweep;
use crate::rules::quota::{Class, Held, Mailbox};

pub(crate) mod admin;
mod cluster;
mod columns;
pub mod postgres;
pub mod sqlite;

pub use cluster::{Event, EventSink, Wants};

/// A storage error.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StoreError {
    /// The disk or the database failed.
    #[error("{}", describe_fault(.0))]
    Fault(#[from] tortalk_sqlite::SqliteError),
    /// The store could not be opened.
    #[error("{0}")]
    Open(#[from] tortalk_sqlite::OpenError),
    /// The group collided with another one and had no effect. Repeating it can succeed.
    #[error("transactions of several relay processes keep colliding")]
    Conflict,
    /// No database server is usable, for this reason.
    #[error("the database is unavailable: {0}")]
    Unreachable(String),
    /// The commit was not confirmed as replicated. It may have taken effect, and may yet be lost.
    #[error("the database did not confirm a commit: check its synchronous standbys")]
    Unconfirmed,
    /// The database server refused a statement, or does not fit this relay.
    #[error("{0}")]
    Refused(String),
}

/// The general advice for a damaged database, to move it away, would cost a relay every mailbox.
fn describe_fault(fault: &tortalk_sqlite::SqliteError) -> String {
    let damaged = "the database or the journal is damaged: stop the relay and run \
                   `tortalk-relay restored`, or restore a backup";
    if *fault == tortalk_sqlite::SqliteError::Damaged {
        damaged.to_owned()
    } else {
        fault.to_string()
    }
}

/// A mailbox's id within one store. Not used outside it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MailboxId(pub i64);

/// A store, which creates its writers and readers.
pub trait Backend: Send + Sync + 'static {
    /// The writer type.
    type Writer: Writer;
    /// The reader type.
    type Reader: Reader;

    /// Opens a writer. A process has one; tests have two.
    ///
    /// # Errors
    ///
    /// If the store cannot be opened.
    fn writer(&self) -> Result<Self::Writer, StoreError>;

    /// Opens a reader.
    ///
    /// # Errors
    ///
    /// If the store cannot be opened.
    fn reader(&self) -> Result<Self::Reader, StoreError>;

    /// Reports changes by other processes to `sink`. Call it once. A local store has none.
    fn subscribe(&self, _sink: EventSink) {}
}

/// Opens transactions.
pub trait Writer: Send + 'static {
    /// Starts a write transaction. May wait for another one to end.
    ///
    /// # Errors
    ///
    /// If the store cannot start one.
    fn group(&mut self) -> Result<Box<dyn Group + '_>, StoreError>;

    /// Like [`Self::group`], for a caller that knows what it will read.
    ///
    /// # Errors
    ///
    /// If the store cannot start one.
    fn group_for(&mut self, _wants: &dyn Fn() -> Wants) -> Result<Box<dyn Group + '_>, StoreError> {
        self.group()
    }

    /// Does a bounded amount of housekeeping outside any group. Call it about once a second, and at
    /// once again while it reports more. `over_share` lists the mailboxes whose share of the
    /// storage is full (RLY-79), for other processes to refuse.
    ///
    /// # Errors
    ///
    /// If the store fails.
    fn maintain(&mut self, _over_share: &dyn Fn() -> Vec<MailboxId>) -> Result<Sweep, StoreError> {
        Ok(Sweep::Done)
    }

    /// Returns the envelopes that this store keeps in memory after their commit, if it does.
    fn recent(&self) -> Option<sqlite::RecentEnvelopes> {
        None
    }
}

/// Totals over all mailboxes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Totals {
    /// The cost of all stored envelopes, in bytes.
    pub bytes: u64,
    /// The number of mailboxes.
    pub mailboxes: u64,
    /// Greater than every sequence number of any removed mailbox (RLY-36).
    pub first_seq: u64,
}

/// The remaining storage capacity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Room {
    /// Bytes until the relay reaches its configured size on disk.
    pub allowed: u64,
    /// Bytes until only the disk's reserve is free. Deleting acknowledged envelopes needs some free
    /// space.
    pub on_disk: u64,
}

impl Room {
    /// Unlimited capacity.
    pub const ENDLESS: Self = Self { allowed: u64::MAX, on_disk: u64::MAX };
    /// No capacity for new data.
    pub const NONE: Self = Self { allowed: 0, on_disk: 0 };

    /// True if this many bytes fit.
    pub const fn has(&self, bytes: u64) -> bool {
        bytes <= self.allowed && bytes <= self.on_disk
    }

    /// Subtracts this many bytes.
    pub const fn take(&mut self, bytes: u64) {
        self.allowed = self.allowed.saturating_sub(bytes);
        self.on_disk = self.on_disk.saturating_sub(bytes);
    }
}

/// An envelope's metadata, without its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Row {
    /// Its mailbox.
    pub mailbox: MailboxId,
    /// Its sequence number.
    pub seq: u64,
    /// Its sender's class; `None` for the tombstone of a purged envelope.
    pub class: Option<Class>,
    /// Its cost in bytes.
    pub cost: u64,
}

/// Sums over a range of a mailbox's sequence numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Sums {
    /// Stamped envelopes.
    pub stamped: Held,
    /// Unstamped envelopes.
    pub strangers: Held,
    /// Tombstones of purged envelopes.
    pub purged: u64,
}

/// The contents of a mailbox's card drop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredCard {
    /// The drop as it was submitted.
    pub card: CardDrop,
    /// The time at which it was stored.
    pub put_at: UnixMillis,
}

impl StoredCard {
    /// Returns the signature as the keys crate's type.
    pub const fn signature(&self) -> Signature {
        Signature::from_bytes(self.card.signature)
    }
}

/// A transaction.
///
/// # Errors
///
/// Every method can fail with a [`StoreError`]. The group must then be dropped, and none of it
/// takes effect.
#[allow(clippy::missing_errors_doc)]
pub trait Group {
    /// Looks up a mailbox and its id, and locks it for this group. Returns `None` if it does not
    /// exist.
    fn find(&mut self, key: &MailboxKey) -> Result<Option<(MailboxId, Mailbox)>, StoreError>;

    /// Loads a mailbox by an id that this store issued.
    fn load(&mut self, id: MailboxId) -> Result<Mailbox, StoreError>;

    /// Creates a mailbox that does not exist yet.
    fn create(&mut self, key: &MailboxKey, mailbox: &Mailbox) -> Result<MailboxId, StoreError>;

    /// Writes a mailbox's state.
    fn save(&mut self, id: MailboxId, mailbox: &Mailbox) -> Result<(), StoreError>;

    /// Removes a mailbox with its drop and all of its tombstones.
    fn remove(&mut self, id: MailboxId) -> Result<(), StoreError>;

    /// Returns the totals over all mailboxes.
    fn totals(&mut self) -> Result<Totals, StoreError>;

    /// Writes the totals.
    fn save_totals(&mut self, totals: &Totals) -> Result<(), StoreError>;

    /// Returns the remaining capacity, given a limit of `total` bytes for all mailboxes. Everything
    /// on disk counts, including data awaiting deletion.
    fn room(&mut self, total: u64) -> Result<Room, StoreError>;

    /// True if this envelope is stored or has a tombstone.
    fn knows(&mut self, id: &EnvelopeId, purge: &PurgeHash) -> Result<bool, StoreError>;

    /// Stores an envelope.
    fn insert(
        &mut self,
        mailbox: MailboxId,
        seq: u64,
        class: Class,
        cost: u64,
        envelope: &Envelope,
    ) -> Result<(), StoreError>;

    /// Sums the envelopes with sequence numbers from `after` (exclusive) to `up_to` (inclusive).
    fn sums(&mut self, mailbox: MailboxId, after: u64, up_to: u64) -> Result<Sums, StoreError>;

    /// Returns up to `limit` unpurged envelopes with this purge hash.
    fn with_purge_hash(&mut self, hash: &PurgeHash, limit: usize) -> Result<Vec<Row>, StoreError>;

    /// Deletes an envelope's content and leaves a tombstone with its id.
    fn forget_content(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError>;

    /// Deletes an envelope entirely.
    fn forget(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError>;

    /// Deletes the content of acknowledged envelopes, and the tombstones of all but the newest
    /// `remembered` per mailbox. Processes about `limit` envelopes and returns the count.
    fn sweep_acknowledged(&mut self, remembered: u64, limit: usize) -> Result<usize, StoreError>;

    /// Entirely deletes up to `limit` envelopes that expired before `before`, and returns them.
    fn take_expired(&mut self, before: UnixMillis, limit: usize) -> Result<Vec<Row>, StoreError>;

    /// Returns empty mailboxes whose registration had expired by `now`.
    fn lapsed(&mut self, now: UnixMillis, limit: usize) -> Result<Vec<MailboxId>, StoreError>;

    /// Returns the contents of a drop.
    fn card(&mut self, mailbox: MailboxId) -> Result<Option<StoredCard>, StoreError>;

    /// Stores a card in a drop.
    fn put_card(&mut self, mailbox: MailboxId, card: &StoredCard) -> Result<(), StoreError>;

    /// Empties drops that were filled before `before`.
    fn sweep_cards(&mut self, before: UnixMillis, limit: usize) -> Result<usize, StoreError>;

    /// Counts a mailbox for the invite code with this hash. Returns false if it is unknown,
    /// revoked or used up.
    fn use_invite(&mut self, _hash: &[u8; 32]) -> Result<bool, StoreError> {
        Ok(false)
    }

    /// Records that a locked mailbox's owner has authenticated at this process. Returns a number
    /// that orders such proofs across processes, or 0 in a local store.
    fn claim(&mut self, _mailbox: MailboxId) -> Result<u64, StoreError> {
        Ok(0)
    }

    /// True if another process has reported that a locked mailbox's share is full.
    fn is_over_share(&self, _mailbox: MailboxId) -> bool {
        false
    }

    /// Returns the epoch, if it can change while the relay runs.
    fn epoch(&self) -> Option<Epoch> {
        None
    }

    /// Makes the transaction durable.
    fn commit(self: Box<Self>) -> Result<(), StoreError>;
}

/// An envelope queued for its owner.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Queued {
    /// Its sequence number.
    pub seq: u64,
    /// Its bytes.
    pub envelope: EnvelopeBytes,
}

/// Reads committed data.
#[allow(clippy::missing_errors_doc)]
pub trait Reader: Send + 'static {
    /// Returns the store's epoch.
    fn epoch(&mut self) -> Result<Epoch, StoreError>;

    /// Returns the stored envelopes above both `after` and the mailbox's cursor, in ascending
    /// order. They number at most `count` and total at most `bytes`, but include at least one if it
    /// fits in `bytes`.
    fn queued(
        &mut self,
        mailbox: &MailboxKey,
        after: u64,
        count: usize,
        bytes: usize,
    ) -> Result<Vec<Queued>, StoreError>;

    /// Returns the contents of a mailbox's drop.
    fn card(&mut self, mailbox: &MailboxKey) -> Result<Option<StoredCard>, StoreError>;

    /// Returns the totals over all mailboxes.
    fn totals(&mut self) -> Result<Totals, StoreError>;

    /// Returns the number of envelopes waiting for their owners.
    fn waiting(&mut self) -> Result<u64, StoreError>;

    /// Returns the bytes that count against [`Room::allowed`], if the store limits them.
    fn used_bytes(&mut self) -> Result<Option<u64>, StoreError> {
        Ok(None)
    }

    /// Returns the number of a mailbox's latest [`Group::claim`].
    fn claim(&mut self, _mailbox: &MailboxKey) -> Result<u64, StoreError> {
        Ok(0)
    }

    /// Returns the earliest expiry among the envelopes at the head of each mailbox. It reads every
    /// mailbox.
    fn oldest_expiry(&mut self) -> Result<Option<UnixMillis>, StoreError> {
        Ok(None)
    }
}
