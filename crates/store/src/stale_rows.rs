//! Erases the stale copies of deleted rows, in the tables whose rows hold their own nonce.
//!
//! SQLite zeroes a deleted row, but not the copies that it has left in the unused parts of pages
//! when it moved the row. Emptying a table zeroes all its pages, so a table is rewritten after it
//! has lost content: a small one in the same transaction, and a large one after the next hourly
//! expiry. That bounds the work that a peer can cause.

use rusqlite::types::Value;
use tortalk_sqlite::SqliteError;

use crate::error::StoreError;
use crate::rows;
use crate::store::{Store, meta, meta_aad};

/// The row of `meta` with the bits of the tables that wait for their rewrite.
pub(crate) const STALE: &str = "stale";
/// The most sealed bytes of a table that is rewritten at once.
const SMALL_TABLE_BYTES_MAX: i64 = 128 * 1024;

/// A table that is rewritten. No other table references its rows. The order is stored.
#[derive(Clone, Copy)]
pub(crate) enum StaleTable {
    Meta,
    Contact,
    Request,
    GroupRecord,
    Attachment,
    Unopened,
    DeviceRecord,
}

/// The names of [`StaleTable`], by bit.
const TABLES: [&str; 7] =
    ["meta", "contact", "request", "group_record", "attachment", "unopened", "device_record"];
const ALL: i64 = (1 << TABLES.len()) - 1;

impl Store {
    /// Records that the open transaction has removed content from a table, which neither its pages
    /// nor the write-ahead log may keep.
    pub(crate) const fn mark_erased(&mut self, table: StaleTable) {
        self.mark_stale(table);
        self.has_erased = true;
    }

    /// Like [`Self::mark_erased`], for content that has only moved into a message. Deleting that
    /// message truncates the log.
    pub(crate) const fn mark_stale(&mut self, table: StaleTable) {
        self.stale_tables |= 1 << table as u8;
    }

    /// Rewrites the small tables that the open transaction has marked, and records the large ones.
    pub(crate) fn rewrite_marked_tables(&mut self) -> Result<(), StoreError> {
        let mut large = 0;
        for (bit, table) in tables_in(core::mem::take(&mut self.stale_tables)) {
            if self.is_small(table).map_err(|error| self.fault(&error))? {
                self.rewrite(table).map_err(|error| self.fault(&error))?;
            } else {
                large |= bit;
            }
        }
        if large == 0 {
            return Ok(());
        }
        let waiting = self.waiting_tables()?;
        if waiting | large == waiting { Ok(()) } else { self.put_waiting_tables(waiting | large) }
    }

    /// Rewrites one large table, in its own transaction. Returns true if another one waits.
    pub(crate) fn rewrite_waiting_table(&mut self) -> Result<bool, StoreError> {
        let waiting = self.waiting_tables()?;
        let Some((bit, table)) = tables_in(waiting).next() else { return Ok(false) };
        self.in_own_transaction(|store| {
            store.has_erased = true;
            store.rewrite(table).map_err(|error| store.fault(&error))?;
            store.put_waiting_tables(waiting & !bit)
        })?;
        Ok(waiting != bit)
    }

    /// Without the row, the database is from a version that has rewritten no table.
    pub(crate) fn waiting_tables(&self) -> Result<i64, StoreError> {
        let open = |sealed: Vec<u8>| meta_aad(STALE).open(&self.db.key, &sealed, rows::read_row);
        Ok(meta(&self.db, STALE)?.map(open).and_then(Result::ok).unwrap_or(ALL) & ALL)
    }

    pub(crate) fn put_waiting_tables(&mut self, bits: i64) -> Result<(), StoreError> {
        self.put_meta(STALE, &rows::row(bits))
    }

    fn is_small(&self, table: &str) -> rusqlite::Result<bool> {
        // So many rows exceed the limit by their nonces and tags alone.
        let query = format!(
            "SELECT ifnull(sum(bytes), 0)
             FROM (SELECT length(sealed) AS bytes FROM {table} LIMIT 4096)"
        );
        let mut query = self.db.connection.prepare_cached(&query)?;
        Ok(query.query_row([], |row| row.get::<_, i64>(0))? <= SMALL_TABLE_BYTES_MAX)
    }

    /// Keeps every column, including the row number.
    fn rewrite(&self, table: &str) -> rusqlite::Result<()> {
        let connection = &self.db.connection;
        let mut select = connection.prepare_cached(&format!("SELECT * FROM {table}"))?;
        let columns = select.column_count();
        let kept = select
            .query_map([], |row| (0..columns).map(|column| row.get(column)).collect())?
            .collect::<rusqlite::Result<Vec<Vec<Value>>>>()?;
        connection.prepare_cached(&format!("DELETE FROM {table}"))?.execute([])?;
        let insert = format!("INSERT INTO {table} VALUES ({})", vec!["?"; columns].join(", "));
        let mut insert = connection.prepare_cached(&insert)?;
        kept.into_iter()
            .try_for_each(|row| insert.execute(rusqlite::params_from_iter(row)).map(drop))
    }

    fn fault(&self, error: &rusqlite::Error) -> StoreError {
        SqliteError::on(&self.db.connection, error).into()
    }
}

fn tables_in(bits: i64) -> impl Iterator<Item = (i64, &'static str)> {
    let all = TABLES.into_iter().enumerate().map(|(index, table)| (1 << index, table));
    all.filter(move |(bit, _)| bits & bit != 0)
}
