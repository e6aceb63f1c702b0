//! Copies a database under another profile key.
//!
//! The copy is a new file, so none of its pages ever held a value sealed under the old key.
//! Rows are streamed: memory use is bounded by SQLite's page caches.

use std::path::Path;

use rusqlite::types::{FromSql, ToSqlOutput};
use rusqlite::{Connection, Row};
use tortalk_model::EnvelopeId;
use tortalk_model::entropy::Entropy;
use tortalk_sqlite::SqliteError;
use zeroize::Zeroizing;

use crate::attachments::attachment_aad;
use crate::conversations::conversation_aad;
use crate::db::Db;
use crate::error::{StoreError, sql};
use crate::evidence::evidence_aad;
use crate::groups::{open_record, record_aad, record_tag};
use crate::key_chains::key_chain_aad;
use crate::messages::{EnvelopeColumns, delivery_aad, incoming_aad, seen_aad, unopened_aad};
use crate::rows;
use crate::schema::SCHEMA;
use crate::sealed_column::{ColumnAad, Table};
use crate::store::{ID_KEY, Store, meta_aad};
use crate::vault::ProfileKey;

/// Rows copied between two progress reports.
const ROWS_PER_REPORT: u64 = 1024;

impl Store {
    /// Writes a copy of this database to `target` in which every sealed value and every keyed
    /// hash uses `key`, except the hashes of ids. The store id and all row numbers are kept. This
    /// database is only read.
    ///
    /// On success the copy is a single file and durable. `progress` is called with the number
    /// of rows copied so far and the total, first with 0 and last with the total.
    ///
    /// # Errors
    /// [`StoreError::AlreadyThere`] if `target` exists, [`StoreError::InTransaction`] in a
    /// transaction, [`StoreError::Damaged`] for a row that does not open, and disk errors.
    /// The caller removes an incomplete copy.
    pub fn copy_with_key(
        &mut self,
        target: &Path,
        key: ProfileKey,
        progress: &mut dyn FnMut(u64, u64),
    ) -> Result<(), StoreError> {
        if !self.db.connection.is_autocommit() {
            return Err(StoreError::InTransaction);
        }
        if target.symlink_metadata().is_ok() {
            return Err(StoreError::AlreadyThere { path: target.to_owned() });
        }
        let tables = tables(&self.db)?;
        let total = tables.iter().map(|(_, rows)| rows).sum();
        progress(0, total);

        let new = Db::new(tortalk_sqlite::open(target, &SCHEMA)?, key);
        // An incomplete copy is discarded, so a write-ahead log would only double the disk
        // space needed. Tables are copied in any order, so references cannot be checked.
        set_journal_mode(&new.connection, "memory")?;
        new.connection.execute_batch("PRAGMA foreign_keys = OFF; BEGIN").map_err(sql)?;
        let mut copier = Copier { old: &self.db, new: &new, entropy: &mut *self.entropy };
        let mut done = 0;
        for (table, expected) in &tables {
            let before = done;
            copier.copy_table(table, &mut || {
                done += 1;
                if done % ROWS_PER_REPORT == 0 && done < total {
                    progress(done, total);
                }
            })?;
            // The count comes from an index, so it exposes a table that has lost pages.
            if done - before != *expected {
                return Err(SqliteError::Damaged.into());
            }
        }
        let id_key =
            meta_aad(ID_KEY).seal(&new.key, &mut *self.entropy, &rows::key(&self.db.ids.0));
        new.execute("REPLACE INTO meta (name, sealed) VALUES (?1, ?2)", (ID_KEY, id_key))?;
        new.execute("COMMIT", [])?;
        set_journal_mode(&new.connection, "wal")?;
        new.connection.close().map_err(|(_, error)| sql(error))?;
        progress(total, total);
        Ok(())
    }
}

/// Returns every table with its row count. Read from the schema, so that none is missed.
fn tables(db: &Db) -> Result<Vec<(String, u64)>, StoreError> {
    let names = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'";
    let with_count = |name: String| {
        let count = format!("SELECT count(*) FROM {}", quoted(&name));
        let rows: i64 = db.connection.query_row(&count, [], |row| row.get(0)).map_err(sql)?;
        Ok((name, rows.cast_unsigned()))
    };
    db.rows(names, [], |row| row.get(0))?.into_iter().map(with_count).collect()
}

fn set_journal_mode(connection: &Connection, mode: &str) -> Result<(), StoreError> {
    let set: String = connection
        .pragma_update_and_check(None, "journal_mode", mode, |row| row.get(0))
        .map_err(|error| SqliteError::on(connection, &error))?;
    if set == mode { Ok(()) } else { Err(SqliteError::Io.into()) }
}

fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// The columns of one row that depend on the key, with their new values.
type Changes = Vec<(&'static str, Vec<u8>)>;

struct Copier<'a> {
    old: &'a Db,
    new: &'a Db,
    entropy: &'a mut dyn Entropy,
}

impl Copier<'_> {
    fn copy_table(&mut self, table: &str, on_row: &mut dyn FnMut()) -> Result<(), StoreError> {
        let (old, new, name) = (self.old, self.new, quoted(table));
        let select = format!("SELECT * FROM {name} NOT INDEXED");
        let mut select = old.connection.prepare(&select).map_err(sql)?;
        let columns: Vec<String> = select.column_names().map(str::to_owned).collect();
        let marks = vec!["?"; columns.len()].join(", ");
        let insert = format!("INSERT INTO {name} VALUES ({marks})");
        let mut insert = new.connection.prepare(&insert).map_err(sql)?;
        let mut rows = select.query([]).map_err(sql)?;
        while let Some(row) = rows.next().map_err(sql)? {
            let changes = self.changes(table, row)?;
            for (index, column) in columns.iter().enumerate() {
                let value = match changes.iter().find(|(name, _)| name == column) {
                    Some((_, bytes)) => bytes.as_slice().into(),
                    None => ToSqlOutput::Borrowed(row.get_ref(index).map_err(sql)?),
                };
                insert.raw_bind_parameter(index + 1, value).map_err(sql)?;
            }
            insert.raw_execute().map_err(|error| SqliteError::on(&new.connection, &error))?;
            on_row();
        }
        Ok(())
    }

    fn changes(&mut self, table: &str, row: &Row<'_>) -> Result<Changes, StoreError> {
        let number = |name| column::<i64>(row, name);
        let maybe = |name| column::<Option<i64>>(row, name);
        let envelope_id = || column(row, "envelope_id").map(EnvelopeId::from_bytes);
        let place = match table {
            "declined" | "handed" | "owed" | "unread" | "message_id" | "nonce" | "relation"
            | "waiting_action" | "timer" | "pool" | "key_chain_nonce" => return Ok(Changes::new()),
            "seen" | "conversation" if column::<Option<Vec<u8>>>(row, "sealed")?.is_none() => {
                return Ok(Changes::new());
            }
            "person" => return self.person(row),
            "proof" => return self.proof(row),
            "evidence" => return self.evidence(row),
            "envelope" => return self.envelope(row, &envelope_id()?),
            "meta" => meta_aad(&column::<String>(row, "name")?),
            "contact" => ColumnAad::new(Table::Contact, number("id")?).number(number("person")?),
            "request" => ColumnAad::new(Table::Request, number("id")?).number(number("person")?),
            "message" => return self.message(number("id")?),
            "conversation" => conversation_aad(number("id")?),
            "delivery" => {
                delivery_aad(number("message")?, number("recipient")?, maybe("retry_at")?)
            }
            "attachment" => attachment_aad(number("message")?),
            "incoming" => incoming_aad(number("message")?, maybe("unread_from")?),
            "key_chain" => {
                let aad = key_chain_aad(number("id")?, number("person")?);
                return self.reseal_detached(&aad, &self.old.sealed_key_chains(number("id")?)?);
            }
            "group_record" => return self.group_record(row),
            "device_record" => return self.device_record(row),
            "seen" => seen_aad(&column(row, "tag")?),
            "unopened" => unopened_aad(number("id")?, &envelope_id()?, number("forget_at")?),
            // A table that a migration added has to be listed above.
            _ => return Err(SqliteError::Internal.into()),
        };
        Ok(vec![self.reseal(row, &place, &place)?])
    }

    fn message(&self, id: i64) -> Result<Changes, StoreError> {
        let row = self.old.message_at(id)?.ok_or_else(|| Table::Message.damaged(id))?;
        self.reseal_detached(&row.aad(), &row.sealed)
    }

    /// Keeps the nonce, which is in another table and is new under the new key.
    fn reseal_detached(&self, aad: &ColumnAad, sealed: &[u8]) -> Result<Changes, StoreError> {
        let sealed = aad.open(&self.old.key, sealed, |plaintext| {
            let nonce = sealed.first_chunk().ok_or(rows::MalformedRow)?;
            Ok(aad.seal_with_nonce(&self.new.key, *nonce, plaintext))
        })?;
        Ok(vec![("sealed", sealed)])
    }

    fn person(&mut self, row: &Row<'_>) -> Result<Changes, StoreError> {
        let id = column(row, "id")?;
        let tag = self.new.person_tag(&self.old.identity(id)?);
        self.retag(row, tag, |tag| ColumnAad::new(Table::Person, id).bytes(tag))
    }

    fn group_record(&mut self, row: &Row<'_>) -> Result<Changes, StoreError> {
        let sealed: Vec<u8> = column(row, "sealed")?;
        let (key, _) = open_record(&self.old.key, &column(row, "tag")?, &sealed)?;
        self.retag(row, record_tag(&self.new.key, &key), record_aad)
    }

    fn device_record(&mut self, row: &Row<'_>) -> Result<Changes, StoreError> {
        use crate::devices::{open_record, record_aad, record_tag};
        let sealed: Vec<u8> = column(row, "sealed")?;
        let (key, _) = open_record(&self.old.key, &column(row, "tag")?, &sealed)?;
        self.retag(row, record_tag(&self.new.key, &key), record_aad)
    }

    fn proof(&mut self, row: &Row<'_>) -> Result<Changes, StoreError> {
        let id = column(row, "id")?;
        let tag = self.new.proof_tag(&self.old.shared_proof(id)?);
        self.retag(row, tag, |tag| ColumnAad::new(Table::Proof, id).bytes(tag))
    }

    fn evidence(&mut self, row: &Row<'_>) -> Result<Changes, StoreError> {
        let (id, message) = (column(row, "id")?, column(row, "message")?);
        let proof = column(row, "proof")?;
        let place = |tag: &[u8; 16]| evidence_aad(id, message, tag, proof);
        let sealed: Vec<u8> = column(row, "sealed")?;
        let evidence =
            place(&column(row, "tag")?).open(&self.old.key, &sealed, rows::read_evidence)?;
        let of = self.old.message_at(message)?.ok_or_else(|| Table::Evidence.damaged(id))?;
        let message_id = of.id(self.old)?;
        self.retag(row, self.new.evidence_tag(&message_id, &evidence), place)
    }

    fn envelope(&mut self, row: &Row<'_>, id: &EnvelopeId) -> Result<Changes, StoreError> {
        let old = EnvelopeColumns {
            row: column(row, "id")?,
            person: column(row, "person")?,
            carried: column(row, "carried")?,
            spreads: column(row, "spreads")?,
            size: column(row, "size")?,
            mailbox: column(row, "mailbox")?,
            purge: column(row, "purge")?,
            forget_at: column(row, "forget_at")?,
        };
        let held = self.old.held(id)?.ok_or_else(|| Table::Envelope.damaged(old.row))?;
        let header = held.envelope.header();
        let mailbox = self.new.mailbox_tag(&header.mailbox);
        let purge = self.new.purge_tag(&header.purge_hash);
        let new = EnvelopeColumns { mailbox, purge, ..old };
        let sealed = self.reseal(row, &old.aad(id), &new.aad(id))?;
        Ok(vec![("mailbox", mailbox.into()), ("purge", purge.into()), sealed])
    }

    /// Replaces the `tag` column, which is part of the sealed value's associated data.
    fn retag(
        &mut self,
        row: &Row<'_>,
        tag: [u8; 16],
        place: impl Fn(&[u8; 16]) -> ColumnAad,
    ) -> Result<Changes, StoreError> {
        let sealed = self.reseal(row, &place(&column(row, "tag")?), &place(&tag))?;
        Ok(vec![("tag", tag.into()), sealed])
    }

    fn reseal(
        &mut self,
        row: &Row<'_>,
        from: &ColumnAad,
        to: &ColumnAad,
    ) -> Result<(&'static str, Vec<u8>), StoreError> {
        let sealed: Vec<u8> = column(row, "sealed")?;
        let plaintext =
            from.open(&self.old.key, &sealed, |bytes| Ok(Zeroizing::new(bytes.to_vec())))?;
        Ok(("sealed", to.seal(&self.new.key, self.entropy, &plaintext)))
    }
}

fn column<T: FromSql>(row: &Row<'_>, name: &str) -> Result<T, StoreError> {
    row.get(name).map_err(sql)
}
