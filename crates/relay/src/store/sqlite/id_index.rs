//! The index that finds envelopes by purge hash and id.
//!
//! Its keys are random, so updating a B-tree in each commit would write one page per envelope.
//! Instead a commit appends its changes to `known_log` and keeps them in memory. They are later
//! merged into `known` in key order, which writes each page once for many changes.

use std::collections::BTreeMap;
use std::ops::{ControlFlow, RangeInclusive};

use rusqlite::Connection;
use tortalk_sqlite::SqliteError;

use super::{execute, query_all, query_one};
use crate::store::StoreError;

/// Maximum number of changes in memory, which take about 8 MiB. Commits merge the excess.
const BUFFERED_MAX: usize = 128 * 1024;
/// Number of changes that one round of maintenance merges, while clients wait.
const MERGE_STEP: usize = 1_024;
/// Size of a change in the log: an entry, then 1 for an insertion or 0 for a deletion.
const CHANGE_BYTES: usize = 4 * 8 + 1;

/// The columns `purge, tag, mailbox, seq`.
pub(super) type Entry = [i64; 4];

/// The last change of each entry; true for an insertion.
type Changes = BTreeMap<Entry, bool>;

/// The writer's copy of the log.
#[derive(Default)]
pub(super) struct IdIndex {
    /// The changes that are being merged, without those that are done.
    merging: Changes,
    /// The last row of the log that `merging` came from.
    merging_up_to: i64,
    /// All later changes.
    recent: Changes,
    unlogged: Vec<u8>,
    /// SQLite's `data_version` when the log was read. It changes when another connection commits.
    version: Option<i64>,
    /// True if the copy has changes that may have been rolled back.
    is_uncommitted: bool,
}

impl std::fmt::Debug for IdIndex {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("IdIndex").finish_non_exhaustive()
    }
}

impl IdIndex {
    /// Reads the log again if the copy may differ from it. Call it when a transaction begins.
    pub(super) fn refresh(&mut self, connection: &Connection) -> Result<(), StoreError> {
        let version = query_one(connection, "PRAGMA data_version", [], |row| row.get(0))?;
        if version == self.version && !self.is_uncommitted {
            return Ok(());
        }
        *self = Self::default();
        let sql = "SELECT id, changes FROM known_log ORDER BY id";
        let read = |row: &rusqlite::Row<'_>| Ok((row.get(0)?, row.get::<_, Vec<u8>>(1)?));
        for (id, changes) in query_all(connection, sql, [], read)? {
            let (changes, []) = changes.as_chunks() else {
                return Err(SqliteError::Damaged.into());
            };
            // Some may be merged already, and repeating them has no effect.
            self.merging.extend(changes.iter().map(decode));
            self.merging_up_to = id;
        }
        self.version = version;
        Ok(())
    }

    pub(super) fn insert(&mut self, entry: Entry) {
        self.record(entry, true);
    }

    pub(super) fn remove(&mut self, entry: Entry) {
        self.record(entry, false);
    }

    /// Calls `visit` with the mailbox and sequence number of each match, until it breaks.
    pub(super) fn search(
        &self,
        connection: &Connection,
        purge: i64,
        tags: RangeInclusive<i64>,
        mut visit: impl FnMut(i64, i64) -> Result<ControlFlow<()>, StoreError>,
    ) -> Result<ControlFlow<()>, StoreError> {
        let (first, last) = tags.into_inner();
        let range = || [purge, first, i64::MIN, i64::MIN]..=[purge, last, i64::MAX, i64::MAX];
        let older = self.merging.range(range());
        let older = older.filter(|(entry, _)| !self.recent.contains_key(*entry));
        for (&[.., mailbox, seq], &is_present) in older.chain(self.recent.range(range())) {
            if is_present && visit(mailbox, seq)?.is_break() {
                return Ok(ControlFlow::Break(()));
            }
        }
        let sql = "SELECT tag, mailbox, seq FROM known WHERE purge = ?1 AND tag BETWEEN ?2 AND ?3";
        let mut statement = connection.prepare_cached(sql).map_err(SqliteError::from)?;
        let read = |row: &rusqlite::Row<'_>| Ok([purge, row.get(0)?, row.get(1)?, row.get(2)?]);
        for entry in statement.query_map([purge, first, last], read).map_err(SqliteError::from)? {
            let entry @ [.., mailbox, seq] = entry.map_err(SqliteError::from)?;
            let is_changed = self.recent.contains_key(&entry) || self.merging.contains_key(&entry);
            if !is_changed && visit(mailbox, seq)?.is_break() {
                return Ok(ControlFlow::Break(()));
            }
        }
        Ok(ControlFlow::Continue(()))
    }

    /// Writes this transaction's changes. Call it before the commit.
    pub(super) fn flush(&mut self, connection: &Connection) -> Result<(), StoreError> {
        if !self.unlogged.is_empty() {
            let changes = std::mem::take(&mut self.unlogged);
            execute(connection, "INSERT INTO known_log (changes) VALUES (?1)", [changes])?;
        }
        self.merge(
            connection,
            (self.merging.len() + self.recent.len()).saturating_sub(BUFFERED_MAX),
        )
    }

    /// Merges some changes, so that the log of a quiet relay becomes empty.
    pub(super) fn maintain(&mut self, connection: &Connection) -> Result<(), StoreError> {
        self.merge(connection, MERGE_STEP)
    }

    /// Records that the transaction has committed.
    pub(super) const fn confirm(&mut self) {
        self.is_uncommitted = false;
    }

    fn record(&mut self, entry: Entry, is_present: bool) {
        self.is_uncommitted = true;
        self.recent.insert(entry, is_present);
        self.unlogged.extend(entry.map(i64::to_be_bytes).as_flattened());
        self.unlogged.push(is_present.into());
    }

    /// Merges up to `count` changes. All changes must be in the log.
    fn merge(&mut self, connection: &Connection, mut count: usize) -> Result<(), StoreError> {
        while count > 0 && !(self.merging.is_empty() && self.recent.is_empty()) {
            self.is_uncommitted = true;
            if self.merging.is_empty() {
                let sql = "SELECT max(id) FROM known_log";
                let last = query_one(connection, sql, [], |row| row.get(0))?;
                self.merging_up_to = last.ok_or(SqliteError::Damaged)?;
                self.merging = std::mem::take(&mut self.recent);
            }
            let prepare = |sql| connection.prepare_cached(sql).map_err(SqliteError::from);
            let mut insert = prepare("INSERT OR IGNORE INTO known VALUES (?1, ?2, ?3, ?4)")?;
            let mut delete =
                prepare("DELETE FROM known WHERE (purge, tag, mailbox, seq) = (?1, ?2, ?3, ?4)")?;
            while count > 0
                && let Some((entry, is_present)) = self.merging.pop_first()
            {
                let statement = if is_present { &mut insert } else { &mut delete };
                statement.execute(entry).map_err(|error| SqliteError::on(connection, &error))?;
                count -= 1;
            }
            if self.merging.is_empty() {
                execute(connection, "DELETE FROM known_log WHERE id <= ?1", [self.merging_up_to])?;
            }
        }
        Ok(())
    }
}

fn decode([entry @ .., is_present]: &[u8; CHANGE_BYTES]) -> (Entry, bool) {
    let columns = entry.as_chunks().0;
    (std::array::from_fn(|column| i64::from_be_bytes(columns[column])), *is_present != 0)
}

#[cfg(test)]
mod tests;
