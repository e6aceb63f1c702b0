//! The SQLite store: one database with its segment files, one writer at a time, and concurrent
//! readers.
//!
//! An acknowledgement only advances a cursor. The acknowledged content is deleted later, in ranges,
//! while no client is waiting.

use std::path::{Path, PathBuf};
use std::time::Duration;

use rusqlite::{Connection, OptionalExtension as _, TransactionBehavior, params};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{Epoch, UnixMillis};
use tortalk_sqlite::{Erasure, Migration, Schema, SqliteError};

use super::{Backend, Group, MailboxId, StoreError, Writer};
use crate::engine::Sweep;

mod admin;
pub(crate) mod disk;
mod group;
mod id_index;
mod maintenance;
mod payloads;
mod reader;
mod segment_files;
mod values;
mod witness;

use disk::Disk;
use group::SqliteGroup;
use id_index::IdIndex;
use payloads::Payloads;
pub use reader::SqliteReader;
use segment_files::SegmentFiles;
pub(crate) use witness::Witness;

/// Name of the database file in a relay's directory.
pub const STORE_FILE: &str = "relay.sqlite";

/// WAL size in pages that triggers a checkpoint. From then on the file is overwritten, which syncs
/// faster than appending.
const CHECKPOINT_PAGES: i64 = 1_024;
/// A longer WAL is checkpointed and restarted before the next transaction. It grows this long if
/// there is always an active reader, because SQLite only restarts it when there is none.
const LOG_BYTES_MAX: u64 = 64 * 1024 * 1024;
/// A WAL up to this size is not truncated on a nearly full disk, so that owners can still
/// acknowledge after other processes have filled it.
const LOG_BYTES_KEPT: u64 = 16 * 1024 * 1024;
/// Time that the writer waits for readers of an older snapshot before continuing with the WAL as it
/// is.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_millis(50);
/// WAL growth before a blocked checkpoint is retried.
const CHECKPOINT_RETRY_BYTES: u64 = 4 * 1024 * 1024;
/// The writer's page cache in KiB, enough for the indexes of a few hundred thousand envelopes.
const CACHE_KIB: i64 = 16 * 1024;

const SCHEMA: Schema = Schema::new(
    "relay store",
    APPLICATION_ID,
    Erasure::Cells,
    &[
        Migration { number: 1, sql: include_str!("../../migrations/0001.sql") },
        Migration { number: 2, sql: include_str!("../../migrations/0002.sql") },
        Migration { number: 3, sql: include_str!("../../migrations/0003.sql") },
    ],
);
/// The file's application id: "toRl".
const APPLICATION_ID: u32 = 0x746f_526c;

/// A relay's database file.
#[derive(Debug, Clone)]
pub struct SqliteBackend {
    path: PathBuf,
}

impl SqliteBackend {
    /// Opens the database in `folder`, creating it with a new epoch if it is missing.
    ///
    /// # Errors
    ///
    /// [`StoreError`] if it cannot be opened.
    pub fn open(folder: &Path, entropy: &mut dyn Entropy) -> Result<Self, StoreError> {
        let backend = Self { path: folder.join(STORE_FILE) };
        let connection = backend.connect()?;
        let epoch: [u8; 16] = entropy::array(entropy);
        connection
            .execute(
                "INSERT OR IGNORE INTO relay (one, epoch, bytes, mailboxes, first_seq, next_row)
                 VALUES (1, ?1, 0, 0, 1, 1)",
                [&epoch[..]],
            )
            .map_err(SqliteError::from)?;
        Ok(backend)
    }

    /// Returns the database in `folder` for reading alongside a running relay, or `None` if it does
    /// not exist yet.
    pub fn existing(folder: &Path) -> Option<Self> {
        let path = folder.join(STORE_FILE);
        path.exists().then_some(Self { path })
    }

    /// Returns the store in `folder` without opening it, for replacing one that may be damaged.
    pub(crate) fn unopened(folder: &Path) -> Self {
        Self { path: folder.join(STORE_FILE) }
    }

    /// Gives the database a new epoch, as needed after restoring a backup.
    ///
    /// # Errors
    ///
    /// [`StoreError`] if it cannot be opened or written.
    pub fn renew_epoch(&self, entropy: &mut dyn Entropy) -> Result<Epoch, StoreError> {
        let epoch = Epoch::from_bytes(entropy::array(entropy));
        self.connect()?
            .execute("UPDATE relay SET epoch = ?1", [&epoch.as_bytes()[..]])
            .map_err(SqliteError::from)?;
        Ok(epoch)
    }

    fn connect(&self) -> Result<Connection, StoreError> {
        Ok(tortalk_sqlite::open(&self.path, &SCHEMA)?)
    }
}

impl Backend for SqliteBackend {
    type Writer = SqliteWriter;
    type Reader = SqliteReader;

    fn writer(&self) -> Result<SqliteWriter, StoreError> {
        let connection = self.connect()?;
        let tune = |pragma, value: i64| {
            connection.pragma_update_and_check(None, pragma, value, |_| Ok(()))
        };
        tune("wal_autocheckpoint", CHECKPOINT_PAGES).map_err(SqliteError::from)?;
        connection.pragma_update(None, "cache_size", -CACHE_KIB).map_err(SqliteError::from)?;
        Ok(SqliteWriter {
            connection,
            path: self.path.clone(),
            files: SegmentFiles::beside(&self.path),
            ids: IdIndex::default(),
            log_tried: 0,
            is_nearly_full: false,
            may_have_leftovers: true,
        })
    }

    fn reader(&self) -> Result<SqliteReader, StoreError> {
        Ok(SqliteReader::new(self.connect()?, SegmentFiles::beside(&self.path)))
    }
}

/// Writes to the database.
#[derive(Debug)]
pub struct SqliteWriter {
    connection: Connection,
    path: PathBuf,
    /// The WAL's size when readers last prevented its restart.
    log_tried: u64,
    files: SegmentFiles,
    ids: IdIndex,
    is_nearly_full: bool,
    /// True until maintenance has looked for what an earlier process left in the segment files.
    may_have_leftovers: bool,
}

impl SqliteWriter {
    fn begin(&mut self) -> Result<SqliteGroup<'_>, StoreError> {
        let disk = Disk::below(&self.path);
        self.truncate_wal(disk);
        let transaction = begin(&mut self.connection)?;
        self.ids.refresh(&transaction)?;
        let payloads = Payloads::new(&self.files, disk);
        Ok(SqliteGroup::new(transaction, disk, payloads, &mut self.ids, &mut self.is_nearly_full))
    }

    /// Checkpoints and restarts the WAL if it is too long. A checkpoint needs as much space as the
    /// WAL, so the WAL is kept short on a nearly full disk.
    fn truncate_wal(&mut self, disk: Disk) {
        let mut log = self.path.clone().into_os_string();
        log.push("-wal");
        let bytes = std::fs::metadata(log).map_or(0, |log| log.len());
        if bytes <= LOG_BYTES_MAX.min(disk.above_reserve(0) / 4) {
            self.log_tried = 0;
            return;
        }
        if self.log_tried > 0 && bytes < self.log_tried + CHECKPOINT_RETRY_BYTES {
            return;
        }
        let way = if bytes > LOG_BYTES_KEPT { "TRUNCATE" } else { "RESTART" };
        let busy = self.connection.busy_timeout(CHECKPOINT_TIMEOUT).and_then(|()| {
            let sql = format!("PRAGMA wal_checkpoint({way})");
            self.connection.query_row(&sql, [], |row| row.get::<_, i64>(0))
        });
        self.log_tried = if busy == Ok(0) { 0 } else { bytes };
        // The timeout is only a value in memory, so setting it cannot fail.
        let _set = self.connection.busy_timeout(tortalk_sqlite::BUSY_TIMEOUT);
    }
}

impl Writer for SqliteWriter {
    fn group(&mut self) -> Result<Box<dyn Group + '_>, StoreError> {
        Ok(Box::new(self.begin()?))
    }

    fn maintain(&mut self, _: &dyn Fn() -> Vec<MailboxId>) -> Result<Sweep, StoreError> {
        let transaction = begin(&mut self.connection)?;
        if self.may_have_leftovers {
            maintenance::remove_leftovers(&transaction, &self.files)?;
            self.may_have_leftovers = false;
        }
        let erased = maintenance::erase(&transaction, &self.files)?;
        transaction.commit().map_err(SqliteError::from)?;
        if erased == Sweep::More {
            return Ok(erased);
        }
        let transaction = begin(&mut self.connection)?;
        let mut payloads = Payloads::new(&self.files, Disk::below(&self.path));
        let compacted = maintenance::compact(&transaction, &mut payloads, self.is_nearly_full)?;
        self.ids.refresh(&transaction)?;
        self.ids.maintain(&transaction)?;
        payloads.sync()?;
        transaction.commit().map_err(SqliteError::from)?;
        self.ids.confirm();
        Ok(compacted)
    }
}

fn begin(connection: &mut Connection) -> Result<rusqlite::Transaction<'_>, SqliteError> {
    Ok(connection.transaction_with_behavior(TransactionBehavior::Immediate)?)
}

fn io_fault(error: std::io::Error) -> StoreError {
    SqliteError::of_io(&error).into()
}

/// Converts a time to its column value, saturating at the maximum.
fn time(value: UnixMillis) -> i64 {
    i64::try_from(value.0).unwrap_or(i64::MAX)
}

/// Returns the first row of a query, if any.
fn query_one<T>(
    connection: &Connection,
    sql: &str,
    params: impl rusqlite::Params,
    read: impl FnOnce(&rusqlite::Row<'_>) -> rusqlite::Result<T>,
) -> Result<Option<T>, StoreError> {
    let row = connection
        .prepare_cached(sql)
        .and_then(|mut statement| statement.query_row(params, read).optional());
    Ok(row.map_err(SqliteError::from)?)
}

/// Returns all rows of a query.
fn query_all<T>(
    connection: &Connection,
    sql: &str,
    params: impl rusqlite::Params,
    read: impl FnMut(&rusqlite::Row<'_>) -> rusqlite::Result<T>,
) -> Result<Vec<T>, StoreError> {
    let rows = connection
        .prepare_cached(sql)
        .and_then(|mut statement| statement.query_map(params, read)?.collect());
    Ok(rows.map_err(SqliteError::from)?)
}

/// Executes a statement and returns the number of changed rows.
fn execute(
    connection: &Connection,
    sql: &str,
    params: impl rusqlite::Params,
) -> Result<usize, StoreError> {
    let changed =
        connection.prepare_cached(sql).and_then(|mut statement| statement.execute(params));
    Ok(changed.map_err(|error| SqliteError::on(connection, &error))?)
}

fn totals(connection: &Connection) -> Result<super::Totals, StoreError> {
    let row =
        query_one(connection, "SELECT bytes, mailboxes, first_seq FROM relay", params![], |row| {
            Ok(super::Totals {
                bytes: values::number(row, 0)?,
                mailboxes: values::number(row, 1)?,
                first_seq: values::number(row, 2)?,
            })
        })?;
    Ok(row.ok_or(SqliteError::Damaged)?)
}
