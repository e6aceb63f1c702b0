//! The open database: its life and its transactions.

use core::fmt;
use std::io::ErrorKind;
use std::path::Path;

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{StoreId, UnixMillis};

use crate::cell::{Place, Table};
use crate::db::Db;
use crate::error::StoreError;
use crate::history::PAGE;
use crate::messages::MessageRow;
use crate::places::Conversations;
use crate::rows;
use crate::schema::SCHEMA;
use crate::search::{Entry, SearchIndex};
use crate::vault::ProfileKey;

/// Messages that are opened at a time for [`Store::search`].
const READ_AT_ONCE: i64 = 256;

/// A profile's database.
///
/// Reads see every write that was applied, committed or not. What
/// [`Store::commit`] returned from is durable. One process holds a profile (the
/// lock of its folder sees to that), and in it one thread holds the store.
pub struct Store {
    pub(crate) db: Db,
    pub(crate) entropy: Box<dyn Entropy + Send>,
    pub(crate) index: SearchIndex,
    pub(crate) conversations: Conversations,
    /// Evidence of an earlier version may have long proofs of its own.
    has_long_proofs: bool,
    /// Proofs that came before this moment may be left.
    pub(crate) old_proofs: Option<UnixMillis>,
    /// Messages are still to be opened for the index.
    has_unread_texts: bool,
    store_id: StoreId,
    transaction: Transaction,
}

/// What [`Store::begin`] was followed by so far.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Transaction {
    None,
    Open,
    /// A write failed, so a commit would keep half of what belongs together.
    Failed,
}

impl Store {
    /// Makes the database of a new profile.
    ///
    /// `entropy` gives the store id, and then a nonce for every value sealed.
    ///
    /// # Errors
    /// [`StoreError::AlreadyThere`] when one is there; a file that an
    /// interrupted `create` left is completed.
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
        let mut store = Self::around(db, entropy, store_id);
        store.begin()?;
        store.put_meta(STORE, &rows::store_id(&store_id))?;
        store.commit()?;
        Ok(store)
    }

    /// Opens a profile's database and brings its tables up to date. It takes as long for a
    /// million messages as for one; what they say is found out by [`Store::work`].
    ///
    /// # Errors
    /// [`StoreError::NotThere`] without a database, [`StoreError::WrongKey`] when
    /// it is another profile's, [`StoreError::Open`] for all else.
    pub fn open(
        path: &Path,
        key: ProfileKey,
        entropy: Box<dyn Entropy + Send>,
    ) -> Result<Self, StoreError> {
        let not_there = || StoreError::NotThere { path: path.to_owned() };
        // SQLite makes what is missing, and fills what is empty with tables.
        match std::fs::metadata(path) {
            Ok(metadata) if metadata.len() == 0 => return Err(not_there()),
            Err(error) if error.kind() == ErrorKind::NotFound => return Err(not_there()),
            _ => {}
        }
        let db = Db::new(tortalk_sqlite::open(path, &SCHEMA)?, key);
        let sealed = meta(&db, STORE)?.ok_or_else(not_there)?;
        let store_id = meta_place(STORE)
            .open(&db.key, &sealed, rows::read_store_id)
            .map_err(|_| StoreError::WrongKey { path: path.to_owned() })?;
        let next = db.next_id("SELECT ifnull(max(id), 0) + 1 FROM message")?;
        let index = SearchIndex::beginning_at(next);
        let (has_long_proofs, has_unread_texts) = (true, !index.is_whole());
        let store = Self::around(db, entropy, store_id);
        Ok(Self { index, has_long_proofs, has_unread_texts, ..store })
    }

    /// Whether there is something that [`Store::work`] would do.
    pub const fn has_work(&self) -> bool {
        self.has_long_proofs || self.old_proofs.is_some() || self.has_unread_texts
    }

    /// Whether [`Store::work`] is still opening messages for [`Store::search`], which takes
    /// longer until then.
    pub const fn is_reading_texts(&self) -> bool {
        self.has_unread_texts
    }

    /// Does a little, about a millisecond, of what makes later things fast and need not be
    /// done before them: opens messages for [`Store::search`], and puts down what an earlier
    /// version has put down several times. Outside of transactions; where it was cut off it
    /// goes on after a start.
    ///
    /// # Errors
    /// When the store cannot be read or written. It does not try the same again then, and all
    /// else works as before.
    pub fn work(&mut self) -> Result<(), StoreError> {
        if core::mem::take(&mut self.has_long_proofs) {
            self.has_long_proofs = self.share_long_proofs()?;
        } else if let Some(before) = self.old_proofs.take() {
            self.old_proofs = self.forget_old_proofs(before)?.then_some(before);
        } else if core::mem::take(&mut self.has_unread_texts) {
            self.has_unread_texts = self.read_texts()?;
        }
        Ok(())
    }

    /// Opens some more messages for the index; whether there may be others.
    fn read_texts(&mut self) -> Result<bool, StoreError> {
        let Some(below) = self.index.missing_below() else { return Ok(false) };
        let found = self.db.rows(PAGE, (below, READ_AT_ONCE), MessageRow::of)?;
        for row in &found {
            let entry = Entry { row: row.row, person: row.person };
            self.index.add_older(entry, &row.text(&self.db)?);
        }
        if found.is_empty() {
            self.index.complete();
        }
        Ok(!found.is_empty())
    }

    /// The life of this database: made with it, shown to contacts.
    pub const fn store_id(&self) -> StoreId {
        self.store_id
    }

    /// Begins another life, for a database that is a copy of one that was at work.
    ///
    /// # Errors
    /// As [`Store::begin`] and [`Store::commit`]. It has its old id then.
    pub fn renew_id(&mut self) -> Result<(), StoreError> {
        let store_id = StoreId::from_bytes(entropy::array(&mut *self.entropy));
        self.begin()?;
        let put = self.change(|store| store.put_meta(STORE, &rows::store_id(&store_id)));
        let committed = self.commit();
        put.and(committed)?;
        self.store_id = store_id;
        Ok(())
    }

    /// Where the database was when [`Store::put_place`] noted it.
    ///
    /// # Errors
    /// When the store cannot be read.
    pub fn place(&self) -> Result<Option<Vec<u8>>, StoreError> {
        let Some(sealed) = meta(&self.db, PLACE)? else { return Ok(None) };
        meta_place(PLACE).open(&self.db.key, &sealed, rows::read_place).map(Some)
    }

    /// Notes in the open transaction where the database is; what that means is the
    /// caller's business.
    ///
    /// # Errors
    /// As [`Store::apply`].
    pub fn put_place(&mut self, place: &[u8]) -> Result<(), StoreError> {
        self.change(|store| store.put_meta(PLACE, &rows::place(place)))
    }

    /// Opens a transaction.
    ///
    /// # Errors
    /// [`StoreError::InTransaction`] when one is open, [`StoreError::Fault`] when
    /// the database cannot be written.
    pub fn begin(&mut self) -> Result<(), StoreError> {
        if self.transaction != Transaction::None {
            return Err(StoreError::InTransaction);
        }
        self.db.execute("BEGIN IMMEDIATE", [])?;
        self.transaction = Transaction::Open;
        Ok(())
    }

    /// Makes everything since [`Store::begin`] durable.
    ///
    /// # Errors
    /// Whatever the error, nothing of it was kept and no transaction is open:
    /// [`StoreError::NoTransaction`], [`StoreError::Incomplete`] when a write
    /// failed before, [`StoreError::Fault`] when the disk does not take it.
    pub fn commit(&mut self) -> Result<(), StoreError> {
        let outcome = match self.transaction {
            Transaction::None => return Err(StoreError::NoTransaction),
            Transaction::Failed => Err(StoreError::Incomplete),
            Transaction::Open => self.db.execute("COMMIT", []),
        };
        match outcome {
            Ok(_) => {
                self.transaction = Transaction::None;
                self.index.commit();
                self.conversations.commit();
                Ok(())
            }
            Err(error) => {
                // The error that says why is this one, not the rollback's.
                let _rolled_back = self.rollback();
                Err(error)
            }
        }
    }

    /// Takes back everything since [`Store::begin`].
    ///
    /// # Errors
    /// [`StoreError::NoTransaction`] without one, [`StoreError::Fault`] when the
    /// database is beyond use.
    pub fn rollback(&mut self) -> Result<(), StoreError> {
        if self.transaction == Transaction::None {
            return Err(StoreError::NoTransaction);
        }
        self.transaction = Transaction::None;
        self.index.rollback();
        self.conversations.rollback();
        self.db.forget_numbers();
        // SQLite rolls back by itself when the disk is full or fails.
        if !self.db.connection.is_autocommit() {
            self.db.execute("ROLLBACK", [])?;
        }
        Ok(())
    }

    /// Runs changes inside the open transaction; after an error it cannot be
    /// committed any more.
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

    pub(crate) fn put_meta(
        &mut self,
        name: &'static str,
        plaintext: &[u8],
    ) -> Result<(), StoreError> {
        let sealed = meta_place(name).seal(&self.db.key, &mut *self.entropy, plaintext);
        self.db.execute(
            "INSERT INTO meta (name, sealed) VALUES (?1, ?2)
             ON CONFLICT (name) DO UPDATE SET sealed = excluded.sealed",
            (name, sealed),
        )?;
        Ok(())
    }

    pub(crate) fn around(db: Db, entropy: Box<dyn Entropy + Send>, store_id: StoreId) -> Self {
        Self {
            db,
            entropy,
            index: SearchIndex::beginning_at(1),
            conversations: Conversations::default(),
            has_long_proofs: false,
            old_proofs: None,
            has_unread_texts: false,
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

/// The names in the table `meta`.
pub(crate) const STORE: &str = "store";
const PLACE: &str = "place";
pub(crate) const CARDS: &str = "cards";
pub(crate) const RELAYS: &str = "relays";
/// Relays of an invite that are ours.
pub(crate) const ADOPTED: &str = "adopted";
/// Which databases relays had when they were up last.
pub(crate) const LIVES: &str = "relay lives";
/// Which contacts are still to get our newest card.
pub(crate) const CARD_OWED: &str = "card owed";
/// The last piece of evidence whose proof is forgotten.
pub(crate) const BARE: &str = "bare";
/// The end of the newest key that contacts could know of us.
pub(crate) const KNOWN_UNTIL: &str = "key known until";

pub(crate) fn meta(db: &Db, name: &'static str) -> Result<Option<Vec<u8>>, StoreError> {
    db.row("SELECT sealed FROM meta WHERE name = ?1", [name], |row| row.get(0))
}

pub(crate) fn meta_place(name: &str) -> Place {
    Place::new(Table::Meta, 0).bytes(name.as_bytes())
}
