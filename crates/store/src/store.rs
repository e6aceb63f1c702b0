//! The open database: lifecycle and transactions.

use core::fmt;
use std::io::ErrorKind;
use std::path::Path;

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{StoreId, UnixMillis};

use crate::changes::Change;
use crate::db::Db;
use crate::error::StoreError;
use crate::history::PAGE;
use crate::messages::MessageRow;
use crate::positions::Conversations;
use crate::rows;
use crate::schema::SCHEMA;
use crate::sealed_column::{ColumnAad, Table};
use crate::search::{IndexEntry, SearchIndex};
use crate::upgrade::{self, KeyCheck};
use crate::vault::ProfileKey;

/// Number of messages indexed per batch for [`Store::search`].
const INDEX_BATCH: i64 = 256;

/// A profile's database.
///
/// Reads see every applied write, committed or not. Writes are durable once [`Store::commit`]
/// returns. The directory lock restricts a profile to one process, and within it one thread owns
/// the store.
pub struct Store {
    pub(crate) db: Db,
    pub(crate) entropy: Box<dyn Entropy + Send>,
    pub(crate) index: SearchIndex,
    pub(crate) conversations: Conversations,
    /// True if evidence from an earlier version may still have long inline proofs.
    has_long_proofs: bool,
    /// Cutoff for a pending cleanup: proofs received before this time may still be stored.
    pub(crate) old_proofs: Option<UnixMillis>,
    /// True if messages remain to be added to the search index.
    has_unindexed_texts: bool,
    /// True if a conversation may remain to be cleared.
    pub(crate) has_clearing: bool,
    /// True if the write-ahead log may hold deleted content.
    pub(crate) has_erased: bool,
    /// The bits of the tables from which the open transaction has removed content.
    pub(crate) stale_tables: i64,
    /// True if the large tables that have lost content are to be rewritten now.
    pub(crate) is_rewrite_due: bool,
    /// The changes of the open transaction, or else of the last one.
    pub(crate) changes: Vec<Change>,
    store_id: StoreId,
    transaction: Transaction,
}

/// State of the transaction opened by [`Store::begin`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Transaction {
    None,
    Open,
    /// A write failed, so a commit would persist a partial change.
    Failed,
}

impl Store {
    /// Creates the database for a new profile.
    ///
    /// `entropy` provides the store id and then a nonce for each sealed value.
    ///
    /// # Errors
    ///
    /// [`StoreError::AlreadyThere`] if a database exists. A file left by an interrupted `create` is
    /// completed instead.
    pub fn create(
        path: &Path,
        key: ProfileKey,
        mut entropy: Box<dyn Entropy + Send>,
    ) -> Result<Self, StoreError> {
        let db = Db::new(tortalk_sqlite::open(path, &SCHEMA)?, key);
        if meta(&db, STORE)?.is_some() {
            return Err(StoreError::AlreadyThere { path: path.to_owned() });
        }
        let store_id = StoreId::from_bytes(entropy::array(&mut *entropy));
        let mut store = Self::from_parts(db, entropy, store_id);
        store.begin()?;
        store.put_meta(STORE, &rows::store_id(&store_id))?;
        store.put_waiting_tables(0)?;
        store.commit()?;
        Ok(store)
    }

    /// Opens a profile's database and migrates its schema. Unless it is migrated, the time taken
    /// does not depend on the number of messages; they are indexed later by [`Store::work`].
    ///
    /// # Errors
    ///
    /// [`StoreError::NotThere`] if there is no database, [`StoreError::WrongKey`] if it belongs to
    /// another profile, and [`StoreError::Open`] otherwise.
    pub fn open(
        path: &Path,
        key: ProfileKey,
        entropy: Box<dyn Entropy + Send>,
    ) -> Result<Self, StoreError> {
        Self::open_with_progress(path, key, entropy, &mut |_, _| {})
    }

    /// Like [`Store::open`]. While the messages of an older version are converted, `progress` is
    /// called with their number so far and the total. Both are 0 at first, and equal again once it
    /// is done. An interrupted conversion is resumed.
    ///
    /// # Errors
    ///
    /// See [`Store::open`].
    pub fn open_with_progress(
        path: &Path,
        key: ProfileKey,
        mut entropy: Box<dyn Entropy + Send>,
        progress: &mut dyn FnMut(u64, u64),
    ) -> Result<Self, StoreError> {
        let not_there = || StoreError::NotThere { path: path.to_owned() };
        // Check first, since opening would create a missing file and initialise an empty one.
        match std::fs::metadata(path) {
            Ok(metadata) if metadata.len() == 0 => return Err(not_there()),
            Err(error) if error.kind() == ErrorKind::NotFound => return Err(not_there()),
            _ => {}
        }
        let mut converted = None;
        let mut report = |done, total| {
            converted = Some(total);
            progress(done, total);
        };
        let connection =
            upgrade::open(path, (&key, KeyCheck::Required), &mut *entropy, &mut report)?;
        if let Some(total) = converted {
            progress(total, total);
        }
        let mut db = Db::new(connection, key);
        let sealed = meta(&db, STORE)?.ok_or_else(not_there)?;
        let store_id = meta_aad(STORE)
            .open(&db.key, &sealed, rows::read_store_id)
            .map_err(|_| StoreError::WrongKey { path: path.to_owned() })?;
        db.load_id_key()?;
        let index = SearchIndex::beginning_at(db.next_message_row()?);
        let has_unindexed_texts = !index.is_complete();
        let clearing = "SELECT 1 FROM conversation WHERE clearing IS NOT NULL";
        let has_clearing = db.row(clearing, [], |_| Ok(()))?.is_some();
        let store = Self::from_parts(db, entropy, store_id);
        let mut store =
            Self { index, has_long_proofs: true, has_unindexed_texts, has_clearing, ..store };
        // The last run may have ended between a deletion and the truncation.
        store.has_erased = true;
        store.scrub_log();
        Ok(store)
    }

    /// Returns true if [`Store::work`] has anything to do.
    pub const fn has_work(&self) -> bool {
        self.has_clearing
            || self.is_rewrite_due
            || self.has_long_proofs
            || self.old_proofs.is_some()
            || self.has_unindexed_texts
    }

    /// Returns true while [`Store::work`] is still indexing messages. [`Store::search`] is slower
    /// until then.
    pub const fn is_reading_texts(&self) -> bool {
        self.has_unindexed_texts
    }

    /// Performs one step of background work: rewriting one table, some tens of milliseconds of
    /// clearing a conversation, or about a millisecond of indexing messages for [`Store::search`],
    /// deduplicating proofs stored by an earlier version, or deleting old proofs. Call it outside
    /// transactions. Interrupted work resumes after a restart.
    ///
    /// # Errors
    ///
    /// If the store cannot be read or written. The failed task is not retried, and everything else
    /// keeps working.
    pub fn work(&mut self) -> Result<(), StoreError> {
        self.changes.clear();
        if core::mem::take(&mut self.has_clearing) {
            self.has_clearing = self.continue_clearing()?;
        } else if core::mem::take(&mut self.is_rewrite_due) {
            self.is_rewrite_due = self.rewrite_waiting_table()?;
        } else if core::mem::take(&mut self.has_long_proofs) {
            self.has_long_proofs = self.share_long_proofs()?;
        } else if let Some(before) = self.old_proofs.take() {
            self.old_proofs = self.forget_old_proofs(before)?.then_some(before);
        } else if core::mem::take(&mut self.has_unindexed_texts) {
            self.has_unindexed_texts = self.index_next_batch()?;
        }
        Ok(())
    }

    /// Indexes the next batch of messages. Returns true if there may be more.
    fn index_next_batch(&mut self) -> Result<bool, StoreError> {
        let Some(below) = self.index.missing_below() else { return Ok(false) };
        let found = self.db.rows(PAGE, (below, INDEX_BATCH), MessageRow::from_row)?;
        for row in &found {
            let entry = IndexEntry { row: row.row, person: row.conversation };
            self.index.add_older(entry, &row.text(&self.db)?);
        }
        if found.is_empty() {
            self.index.complete();
        }
        Ok(!found.is_empty())
    }

    /// Returns the id of this database, which is generated with it and reported to contacts.
    pub const fn store_id(&self) -> StoreId {
        self.store_id
    }

    /// Assigns a new store id, for a database that is a copy of one that was in use.
    ///
    /// # Errors
    ///
    /// See [`Store::begin`] and [`Store::commit`]. The old id is then kept.
    pub fn renew_id(&mut self) -> Result<(), StoreError> {
        let store_id = StoreId::from_bytes(entropy::array(&mut *self.entropy));
        self.in_own_transaction(|store| store.put_meta(STORE, &rows::store_id(&store_id)))?;
        self.store_id = store_id;
        Ok(())
    }

    /// Returns the database's location as recorded by [`Store::put_location`].
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn location(&self) -> Result<Option<Vec<u8>>, StoreError> {
        let Some(sealed) = meta(&self.db, LOCATION)? else { return Ok(None) };
        meta_aad(LOCATION).open(&self.db.key, &sealed, rows::read_location).map(Some)
    }

    /// Records the database's location in the open transaction. The value is opaque to the store.
    ///
    /// # Errors
    ///
    /// See [`Store::apply`].
    pub fn put_location(&mut self, place: &[u8]) -> Result<(), StoreError> {
        self.change(|store| store.put_meta(LOCATION, &rows::location(place)))
    }

    /// Opens a transaction.
    ///
    /// # Errors
    ///
    /// [`StoreError::InTransaction`] if one is already open, [`StoreError::Fault`] if the database
    /// cannot be written.
    pub fn begin(&mut self) -> Result<(), StoreError> {
        if self.transaction != Transaction::None {
            return Err(StoreError::InTransaction);
        }
        self.db.execute("BEGIN IMMEDIATE", [])?;
        self.transaction = Transaction::Open;
        self.changes.clear();
        Ok(())
    }

    /// Commits everything since [`Store::begin`] durably.
    ///
    /// # Errors
    ///
    /// [`StoreError::NoTransaction`] if none is open, [`StoreError::Incomplete`] if a write failed
    /// earlier, [`StoreError::Fault`] on a disk error. In every case nothing is kept and no
    /// transaction remains open.
    pub fn commit(&mut self) -> Result<(), StoreError> {
        let outcome = match self.transaction {
            Transaction::None => return Err(StoreError::NoTransaction),
            Transaction::Failed => Err(StoreError::Incomplete),
            Transaction::Open => {
                self.rewrite_marked_tables().and_then(|()| self.db.execute("COMMIT", []))
            }
        };
        match outcome {
            Ok(_) => {
                self.transaction = Transaction::None;
                self.index.commit();
                self.conversations.commit();
                self.scrub_log();
                Ok(())
            }
            Err(error) => {
                // Report the original error, not the rollback's.
                let _rolled_back = self.rollback();
                Err(error)
            }
        }
    }

    /// Rolls back everything since [`Store::begin`].
    ///
    /// # Errors
    ///
    /// [`StoreError::NoTransaction`] if none is open, [`StoreError::Fault`] if the database is
    /// unusable.
    pub fn rollback(&mut self) -> Result<(), StoreError> {
        if self.transaction == Transaction::None {
            return Err(StoreError::NoTransaction);
        }
        self.transaction = Transaction::None;
        self.changes.clear();
        self.stale_tables = 0;
        self.index.rollback();
        self.has_unindexed_texts |= !self.index.is_complete();
        self.conversations.rollback();
        self.db.clear_caches();
        // SQLite rolls back automatically when the disk is full or fails.
        if !self.db.connection.is_autocommit() {
            self.db.execute("ROLLBACK", [])?;
        }
        Ok(())
    }

    /// Returns the changes that the open transaction has made so far.
    pub fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// Returns the changes to conversations that the last transaction has made, once.
    pub fn take_changes(&mut self) -> Vec<Change> {
        core::mem::take(&mut self.changes)
    }

    /// Truncates the write-ahead log if it may hold deleted content. The deletion is already
    /// durable, so a failure is not reported; the next commit tries again.
    fn scrub_log(&mut self) {
        if self.has_erased {
            self.has_erased = self.db.truncate_log().is_err();
        }
    }

    /// Runs `changes` in a new transaction and commits it.
    pub(crate) fn in_own_transaction(
        &mut self,
        changes: impl FnOnce(&mut Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        self.begin()?;
        let changed = self.change(changes);
        // After a failed change, this rolls everything back.
        let committed = self.commit();
        changed.and(committed)
    }

    /// Runs `changes` in the open transaction. An error poisons the transaction, so that it cannot
    /// be committed.
    pub(crate) fn change(
        &mut self,
        changes: impl FnOnce(&mut Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        match self.transaction {
            Transaction::None => return Err(StoreError::NoTransaction),
            Transaction::Failed => return Err(StoreError::Incomplete),
            Transaction::Open => {}
        }
        let outcome = changes(self);
        if outcome.is_err() {
            self.transaction = Transaction::Failed;
        }
        outcome
    }

    pub(crate) fn put_meta(&mut self, name: &str, plaintext: &[u8]) -> Result<(), StoreError> {
        let sealed = meta_aad(name).seal(&self.db.key, &mut *self.entropy, plaintext);
        self.db.execute(
            "INSERT INTO meta (name, sealed) VALUES (?1, ?2)
             ON CONFLICT (name) DO UPDATE SET sealed = excluded.sealed",
            (name, sealed),
        )?;
        Ok(())
    }

    pub(crate) fn from_parts(db: Db, entropy: Box<dyn Entropy + Send>, store_id: StoreId) -> Self {
        Self {
            db,
            entropy,
            index: SearchIndex::beginning_at(1),
            conversations: Conversations::default(),
            has_long_proofs: false,
            old_proofs: None,
            has_unindexed_texts: false,
            has_clearing: false,
            has_erased: false,
            stale_tables: 0,
            is_rewrite_due: false,
            changes: Vec::new(),
            store_id,
            transaction: Transaction::None,
        }
    }
}

impl fmt::Debug for Store {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Store").field("transaction", &self.transaction).finish_non_exhaustive()
    }
}

/// Keys of the `meta` table.
pub(crate) const STORE: &str = "store";
/// The key for hashes of ids, once the profile key has been changed.
pub(crate) const ID_KEY: &str = "id key";
const LOCATION: &str = "place";
pub(crate) const CARDS: &str = "cards";
pub(crate) const RELAYS: &str = "relays";
/// Relays adopted from an invite.
pub(crate) const ADOPTED: &str = "adopted";
/// Each relay's epoch as of its last connection.
pub(crate) const RELAY_EPOCHS: &str = "relay lives";
/// Cursor of the card broadcast.
pub(crate) const CARD_OWED: &str = "card owed";
/// The last evidence row whose proof was deleted.
pub(crate) const PROOFS_DELETED_UP_TO: &str = "bare";
/// Expiry of the newest key that our contacts could have learned.
pub(crate) const KNOWN_UNTIL: &str = "key known until";
/// The last contact mailbox of ours that the thief of a contact's key knows.
pub(crate) const EXPOSED: &str = "exposed";
/// The time at which the profile was last found to be a copy.
pub(crate) const RESTORED: &str = "restored";
/// The deletions that are under way to former contacts.
pub(crate) const PARTINGS: &str = "partings";
/// The open Tor invites.
pub(crate) const INVITES: &str = "invites";

pub(crate) fn meta(db: &Db, name: &str) -> Result<Option<Vec<u8>>, StoreError> {
    db.row("SELECT sealed FROM meta WHERE name = ?1", [name], |row| row.get(0))
}

pub(crate) fn meta_aad(name: &str) -> ColumnAad {
    ColumnAad::new(Table::Meta, 0).bytes(name.as_bytes())
}
