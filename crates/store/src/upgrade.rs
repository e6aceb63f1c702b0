//! Moves the rows of schema 4 into the tables of migration 5, which needs the profile key.
//!
//! Each batch is one transaction that also deletes what it has moved. An interrupted upgrade
//! therefore resumes at the next start, and needs little additional disk space. A row that does not
//! decrypt is moved as it is, so that `tortalk repair` still finds and counts it.

use std::path::Path;

use rusqlite::{Connection, OptionalExtension as _, Params, Row};
use tortalk_model::entropy::Entropy;
use tortalk_model::{EnvelopeId, MessageId};
use tortalk_records::Annotations;
use tortalk_seal::BodyType;
use tortalk_sqlite::SqliteError;
use zeroize::Zeroizing;

use crate::error::{StoreError, sql};
use crate::ids::IdKey;
use crate::messages::{Direction, delivery_aad, message_aad, seen_aad};
use crate::schema::{CONVERSION_PRECEDES, SCHEMA};
use crate::sealed_column::{ColumnAad, Table};
use crate::store::{STORE, meta_aad};
use crate::vault::{NONCE_BYTES, ProfileKey};
use crate::{conversations, rows, timers};

/// Rows moved per transaction.
const BATCH_ROWS: i64 = 4_096;
/// The ids are sorted in this many parts, which bounds the memory for sorting.
const ID_PARTS: u8 = 16;

/// The check of the key before any row is moved.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyCheck {
    /// With another profile's key, every row would be moved as a damaged one.
    Required,
    /// The database is a salvaged copy, whose first row may be lost.
    Skipped,
}

/// Opens a profile's database and brings it to the current schema. While rows are moved, `progress`
/// is called with the number of messages so far and the total; first with zeros.
pub(crate) fn open(
    path: &Path,
    (key, check): (&ProfileKey, KeyCheck),
    entropy: &mut dyn Entropy,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<Connection, StoreError> {
    let mut has_started = false;
    tortalk_sqlite::open_converting(path, &SCHEMA, |connection, next| {
        if check == KeyCheck::Required && next > 1 && !has_key(connection, key)? {
            return Err(StoreError::WrongKey { path: path.to_owned() });
        }
        // Earlier migrations and building the indexes take time too.
        if next > 1 && !has_started {
            has_started = true;
            progress(0, 0);
        }
        if next != CONVERSION_PRECEDES {
            return Ok(());
        }
        Upgrade { connection, key, ids: IdKey::derive(key), entropy }.run(progress)
    })
}

/// Returns false if the database was written with another key.
fn has_key(connection: &Connection, key: &ProfileKey) -> Result<bool, StoreError> {
    let query = "SELECT sealed FROM meta WHERE name = ?1";
    let sealed: Option<Vec<u8>> =
        connection.query_row(query, [STORE], |row| row.get(0)).optional().map_err(sql)?;
    match sealed {
        Some(sealed) => Ok(meta_aad(STORE).open(key, &sealed, |_| Ok(())).is_ok()),
        // An interrupted `create` leaves no rows at all.
        None => connection
            .query_row("SELECT NOT EXISTS (SELECT 1 FROM person)", [], |row| row.get(0))
            .map_err(sql),
    }
}

struct Upgrade<'a> {
    connection: &'a Connection,
    key: &'a ProfileKey,
    ids: IdKey,
    entropy: &'a mut dyn Entropy,
}

/// A row of the old `message` table, with its row of `outgoing`.
struct OldMessage {
    row: i64,
    person: i64,
    direction: Direction,
    shown: i64,
    id: MessageId,
    number: Option<i64>,
    place: Option<i64>,
    sealed: Vec<u8>,
    waiting_for: Option<i64>,
    retry_at: Option<i64>,
    state: Option<Vec<u8>>,
}

impl Upgrade<'_> {
    fn run(mut self, progress: &mut dyn FnMut(u64, u64)) -> Result<(), StoreError> {
        // No message was ever deleted under the old schema, so row ids count them.
        let last = "SELECT coalesce(
            (SELECT max(id) FROM message), (SELECT max(id) FROM message_new), 0)";
        let total = self.rows(last, [], |row| row.get::<_, i64>(0))?;
        let total = total.first().map_or(0, |last| last.cast_unsigned());
        while let Some(done) = self.in_transaction(Self::move_messages)? {
            // The indexes remain to be built after the last batch.
            progress(done.cast_unsigned().min(total.saturating_sub(1)), total);
        }
        for part in 0..ID_PARTS {
            self.in_transaction(|upgrade| upgrade.sort_ids(part))?;
            progress(total.saturating_sub(1), total);
        }
        while self.in_transaction(Self::move_seen)? {}
        self.in_transaction(Self::move_declined)
    }

    /// Moves the next batch of messages and returns the last row, or `None` if none was left.
    fn move_messages(&mut self) -> Result<Option<i64>, StoreError> {
        let query =
            "SELECT id, person, direction, shown, message_id, number, place, message.sealed,
                waiting_for, retry_at, outgoing.sealed
            FROM message LEFT JOIN outgoing ON outgoing.message = id ORDER BY id LIMIT ?1";
        let batch = self.rows(query, [BATCH_ROWS], |row| {
            Ok(OldMessage {
                row: row.get(0)?,
                person: row.get(1)?,
                direction: Direction::of_column(row.get(2)?)?,
                shown: row.get(3)?,
                id: MessageId::from_bytes(id_bytes(row, 4)?),
                number: row.get(5)?,
                place: row.get(6)?,
                sealed: row.get(7)?,
                waiting_for: row.get(8)?,
                retry_at: row.get(9)?,
                state: row.get(10)?,
            })
        })?;
        let Some(last) = batch.last().map(|message| message.row) else { return Ok(None) };
        // Deleting first frees the pages for the new rows.
        self.execute("DELETE FROM message WHERE id <= ?1", [last])?;
        self.execute("DELETE FROM outgoing WHERE message <= ?1", [last])?;
        batch.into_iter().try_for_each(|message| self.move_message(message))?;
        Ok(Some(last))
    }

    fn move_message(&mut self, old: OldMessage) -> Result<(), StoreError> {
        let OldMessage { row, person, direction, shown, id, number, place, .. } = old;
        let old_aad = ColumnAad::new(Table::Message, row).number(person).number(direction as i64);
        let old_aad = old_aad.number(shown).bytes(id.as_bytes()).nullable(number);
        let (nonce, sealed) = match self.plaintext(&old_aad, &old.sealed) {
            Some(fixed) => {
                if direction == Direction::Incoming {
                    self.add_timer(row, &fixed)?;
                }
                let plaintext = rows::message(&id, &Annotations::default(), &fixed);
                let aad = message_aad(row, person, direction, shown, number);
                aad.seal_detached(self.key, self.entropy, &plaintext)
            }
            None => ([u8::MAX; NONCE_BYTES], old.sealed),
        };
        self.execute(conversations::INSERT, [person])?;
        self.execute(
            "INSERT INTO message_new (id, conversation, direction, shown, number, place, sealed)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            (row, person, direction as i64, shown, number, place, sealed),
        )?;
        self.execute("INSERT INTO nonce (message, bytes) VALUES (?1, ?2)", (row, nonce))?;
        self.execute(
            "INSERT INTO unsorted_id (message, tag, kind) VALUES (?1, ?2, ?3)",
            (row, self.ids.message(&id), direction as i64),
        )?;
        let Some(state) = old.state else { return Ok(()) };
        let old_aad = ColumnAad::new(Table::Outgoing, row).nullable(old.waiting_for);
        let aad = delivery_aad(row, person, old.retry_at);
        let state = self.reseal(&old_aad.nullable(old.retry_at), &aad, state);
        self.execute(
            "INSERT INTO delivery (message, recipient, retry_at, sealed) VALUES (?1, ?2, ?3, ?4)",
            (row, person, old.retry_at, state),
        )
    }

    /// Gives a timer to a disappearing message that the old version stored as unknown content. If
    /// it is marked as read, the correction of timers at the next start sets its end.
    // req: VER-03
    fn add_timer(&self, row: i64, fixed: &[u8]) -> Result<(), StoreError> {
        if rows::incoming_type(fixed) != Some(BodyType::TIMED) {
            return Ok(());
        }
        let seconds = rows::read_incoming(fixed).ok().and_then(|fixed| fixed.body.lifetime());
        let Some(seconds) = seconds else { return Ok(()) };
        let read = "SELECT 1 FROM incoming WHERE message = ?1 AND unread_from IS NULL";
        let expires_at = self.rows(read, [row], |_| Ok(i64::MAX))?.pop();
        self.execute(timers::INSERT, (row, seconds, expires_at))
    }

    fn sort_ids(&self, part: u8) -> Result<(), StoreError> {
        let width = u8::MAX / ID_PARTS;
        let (low, mut high) = ([part * (width + 1)], [u8::MAX; 16]);
        high[0] = low[0] + width;
        self.execute(
            "INSERT INTO message_id (tag, kind, message)
             SELECT tag, kind, message FROM unsorted_id WHERE tag >= ?1 AND tag <= ?2 ORDER BY tag
             ON CONFLICT DO NOTHING",
            (low, high),
        )?;
        if part + 1 == ID_PARTS {
            self.execute("DELETE FROM unsorted_id", [])?;
        }
        Ok(())
    }

    /// Moves the next batch of seen envelopes. Returns true if there may be more.
    fn move_seen(&mut self) -> Result<bool, StoreError> {
        let query = "SELECT envelope_id, until, sealed FROM seen LIMIT ?1";
        let batch = self.rows(query, [BATCH_ROWS], |row| {
            let sealed: Option<Vec<u8>> = row.get(2)?;
            Ok((row.get::<_, Vec<u8>>(0)?, row.get::<_, i64>(1)?, sealed))
        })?;
        let has_rows = !batch.is_empty();
        for (bytes, until, sealed) in batch {
            self.execute("DELETE FROM seen WHERE envelope_id = ?1", [&bytes])?;
            let Ok(id) = EnvelopeId::try_from(&bytes[..]) else { continue };
            let tag = self.ids.envelope(&id);
            let old_aad = ColumnAad::new(Table::Seen, 0).bytes(&bytes);
            let sealed = sealed.map(|sealed| self.reseal(&old_aad, &seen_aad(&tag), sealed));
            let insert = "INSERT INTO seen_new (tag, until, sealed) VALUES (?1, ?2, ?3)";
            self.execute(insert, (tag, until, sealed))?;
            self.execute(
                "INSERT INTO owed_new (peer, envelope_id, seen)
                 SELECT peer, envelope_id, ?2 FROM owed WHERE envelope_id = ?1",
                (&bytes, tag),
            )?;
        }
        Ok(has_rows)
    }

    fn move_declined(&mut self) -> Result<(), StoreError> {
        let found = self.rows("SELECT message_id, until FROM declined", [], |row| {
            Ok((MessageId::from_bytes(id_bytes(row, 0)?), row.get::<_, i64>(1)?))
        })?;
        for (id, until) in found {
            let insert = "INSERT OR IGNORE INTO declined_new (tag, until) VALUES (?1, ?2)";
            self.execute(insert, (self.ids.message(&id), until))?;
        }
        self.execute("DELETE FROM declined", [])
    }

    fn plaintext(&self, aad: &ColumnAad, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        aad.open(self.key, sealed, |bytes| Ok(Zeroizing::new(bytes.to_vec()))).ok()
    }

    fn reseal(&mut self, from: &ColumnAad, to: &ColumnAad, sealed: Vec<u8>) -> Vec<u8> {
        match self.plaintext(from, &sealed) {
            Some(plaintext) => to.seal(self.key, self.entropy, &plaintext),
            None => sealed,
        }
    }

    /// After an error the caller closes the connection, which rolls the transaction back.
    fn in_transaction<T>(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        self.execute("BEGIN IMMEDIATE", [])?;
        let result = work(self)?;
        self.execute("COMMIT", [])?;
        Ok(result)
    }

    fn execute(&self, statement: &str, params: impl Params) -> Result<(), StoreError> {
        let prepared = self.connection.prepare_cached(statement);
        let changed = prepared.and_then(|mut prepared| prepared.execute(params));
        changed.map(drop).map_err(|error| SqliteError::on(self.connection, &error).into())
    }

    fn rows<T>(
        &self,
        query: &str,
        params: impl Params,
        read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Result<Vec<T>, StoreError> {
        self.connection
            .prepare_cached(query)
            .and_then(|mut prepared| prepared.query_map(params, read)?.collect())
            .map_err(|error| SqliteError::on(self.connection, &error).into())
    }
}

/// Reads an id. One of the wrong length is damage, and becomes an id with which the row fails to
/// decrypt.
fn id_bytes(row: &Row<'_>, column: usize) -> rusqlite::Result<[u8; MessageId::LEN]> {
    Ok(row.get_ref(column)?.as_blob()?.try_into().unwrap_or_default())
}
