//! The operator's access to the SQLite store.

use std::fs;
use std::io;
use std::path::Path;

use rusqlite::{Connection, params};
use tortalk_model::{EnvelopeId, MailboxKey};
use tortalk_sqlite::SqliteError;

use super::segment_files::SegmentFiles;
use super::values::{Location, array, card, class, location, mailbox, number};
use super::{
    STORE_FILE, SqliteBackend, SqliteWriter, execute, io_fault, query_all, query_one, totals,
};
use crate::env::OsEntropy;
use crate::store::admin::{Admin, EnvelopeRecord, Invite, MailboxRecord, Sink, Summary};
use crate::store::columns::signed;
use crate::store::{Backend as _, Group as _, StoreError, Totals};

/// The subdirectory in which an import builds the new store.
const IMPORT_FOLDER: &str = "import";
/// Approximate bytes per transaction of an import.
const IMPORT_BATCH_BYTES: u64 = 8 * 1024 * 1024;
/// The weight of a mailbox or a tombstone in that batch.
const IMPORT_ROW_BYTES: u64 = 256;

impl Admin for SqliteBackend {
    fn invites(&self) -> Result<Vec<Invite>, StoreError> {
        invites(&self.connect()?)
    }

    fn add_invite(&self, invite: &Invite) -> Result<(), StoreError> {
        add_invite(&self.connect()?, invite)
    }

    fn revoke_invite(&self, hash: &[u8; 32]) -> Result<(), StoreError> {
        let sql = "UPDATE invite SET is_revoked = 1 WHERE hash = ?1";
        execute(&self.connect()?, sql, [&hash[..]]).map(drop)
    }

    fn export(&self, sink: &mut dyn Sink) -> Result<(), StoreError> {
        let files = SegmentFiles::beside(&self.path);
        let _lock = files.lock_for_export();
        let connection = self.connect()?;
        execute(&connection, "BEGIN", [])?;
        sink.start(totals(&connection)?.first_seq, invites(&connection)?)?;
        let mut last = 0;
        while let Some((id, record)) = next_mailbox(&connection, &files, last)? {
            sink.mailbox(record)?;
            last = id;
        }
        Ok(())
    }

    fn import(&self, source: &dyn Admin) -> Result<Summary, StoreError> {
        let folder = self.path.with_file_name(IMPORT_FOLDER);
        let imported = import_into(&folder, source).and_then(|summary| {
            self.replace_with(&folder).map_err(io_fault)?;
            Ok(summary)
        });
        // Once the old store is gone, the new one is the only copy.
        if imported.is_ok() || self.path.exists() {
            let _missing = fs::remove_dir_all(&folder);
        }
        imported
    }

    fn check_integrity(&self) -> Result<(), StoreError> {
        let (connection, sql) = (self.connect()?, "PRAGMA integrity_check(1)");
        let verdict = query_one(&connection, sql, [], |row| row.get::<_, String>(0))?;
        if verdict.as_deref() == Some("ok") { Ok(()) } else { Err(SqliteError::Damaged.into()) }
    }
}

impl SqliteBackend {
    /// Replaces this store's files with those in `folder`. The database goes first and comes last,
    /// so it never refers to the other store's segments.
    fn replace_with(&self, folder: &Path) -> io::Result<()> {
        let database = folder.join(STORE_FILE);
        let (old, new) = (SegmentFiles::beside(&self.path), SegmentFiles::beside(&database));
        for suffix in ["", "-wal", "-shm"] {
            match fs::remove_file(self.path.with_file_name(format!("{STORE_FILE}{suffix}"))) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        old.sync_folder()?;
        old.list()?.into_iter().try_for_each(|segment| old.remove(segment))?;
        for segment in new.list()? {
            fs::rename(new.path(segment), old.path(segment))?;
        }
        old.sync_folder()?;
        fs::rename(database, &self.path)?;
        old.sync_folder()
    }
}

fn import_into(folder: &Path, source: &dyn Admin) -> Result<Summary, StoreError> {
    let _missing = fs::remove_dir_all(folder);
    crate::key_file::make_folder(folder).map_err(io_fault)?;
    let writer = SqliteBackend::open(folder, &mut OsEntropy)?.writer()?;
    let (summary, batch) = (Summary::default(), Vec::new());
    let mut import = Import { writer, summary, first_seq: 1, batch, batch_bytes: 0 };
    source.export(&mut import)?;
    import.commit()?;
    // Only the database file is moved, so nothing may remain in its log.
    let sql = "PRAGMA wal_checkpoint(TRUNCATE)";
    match query_one(&import.writer.connection, sql, [], |row| number(row, 0))? {
        Some(0) => Ok(import.summary),
        _ => Err(SqliteError::Busy.into()),
    }
}

struct Import {
    writer: SqliteWriter,
    summary: Summary,
    first_seq: u64,
    batch: Vec<MailboxRecord>,
    batch_bytes: u64,
}

impl Import {
    fn commit(&mut self) -> Result<(), StoreError> {
        let mut group = Box::new(self.writer.begin()?);
        for record in self.batch.drain(..) {
            let id = group.create(&record.key, &record.mailbox)?;
            record.card.iter().try_for_each(|card| group.put_card(id, card))?;
            record.envelopes.into_iter().for_each(|envelope| group.buffer(id, envelope));
        }
        let Summary { bytes, mailboxes, .. } = self.summary;
        group.save_totals(&Totals { bytes, mailboxes, first_seq: self.first_seq })?;
        self.batch_bytes = 0;
        group.commit()
    }
}

impl Sink for Import {
    fn start(&mut self, first_seq: u64, invites: Vec<Invite>) -> Result<(), StoreError> {
        self.first_seq = first_seq;
        invites.iter().try_for_each(|invite| add_invite(&self.writer.connection, invite))
    }

    fn mailbox(&mut self, mut record: MailboxRecord) -> Result<(), StoreError> {
        self.summary.add_repaired(&mut record);
        let rows = 1 + record.envelopes.len() as u64;
        self.batch_bytes += record.mailbox.bytes() + rows * IMPORT_ROW_BYTES;
        self.batch.push(record);
        if self.batch_bytes < IMPORT_BATCH_BYTES { Ok(()) } else { self.commit() }
    }
}

/// Reads the mailbox with the next higher id.
fn next_mailbox(
    connection: &Connection,
    files: &SegmentFiles,
    after: i64,
) -> Result<Option<(i64, MailboxRecord)>, StoreError> {
    let found = query_one(
        connection,
        "SELECT registered_until, deposit_key, next_seq, cursor, stamped_count, stamped_bytes,
             stranger_count, stranger_bytes, purged, first_day, id, key
         FROM mailbox WHERE id > ?1 ORDER BY id LIMIT 1",
        [after],
        |row| Ok((mailbox(row)?, row.get(10)?, MailboxKey::from_bytes(array(row, 11)?))),
    )?;
    let Some((mailbox, id, key)) = found else { return Ok(None) };
    let sql = "SELECT seq, blob, signature, put_at FROM card WHERE mailbox = ?1";
    let card = query_one(connection, sql, [id], card)?;
    let rows = query_all(
        connection,
        "SELECT seq, class, cost, expires_at, purge, id, bytes, segment, envelope.row, len, checksum
         FROM envelope LEFT JOIN content ON segment = 0 AND content.row = envelope.row
         WHERE mailbox = ?1 ORDER BY seq",
        [id],
        |row| {
            let envelope = EnvelopeRecord {
                seq: number(row, 0)?,
                class: class(row, 1)?,
                cost: number(row, 2)?,
                expires_at: row.get(3)?,
                purge: row.get(4)?,
                id: EnvelopeId::from_bytes(array(row, 5)?),
                bytes: row.get(6)?,
            };
            Ok((envelope, location(row, 7)?))
        },
    )?;
    let (mut envelopes, mut reader) = (Vec::with_capacity(rows.len()), files.reader());
    for (mut envelope, location) in rows {
        if envelope.seq <= mailbox.cursor || envelope.class.is_none() {
            envelope.bytes = None;
        } else if let Location::Extent(extent) = location {
            envelope.bytes = reader.read(extent).map_err(io_fault)?;
        }
        envelopes.push(envelope);
    }
    Ok(Some((id, MailboxRecord { key, mailbox, card, envelopes })))
}

fn invites(connection: &Connection) -> Result<Vec<Invite>, StoreError> {
    let sql = "SELECT hash, label, used, uses_max, is_revoked FROM invite ORDER BY label, hash";
    query_all(connection, sql, [], |row| {
        Ok(Invite {
            hash: array(row, 0)?,
            label: row.get(1)?,
            used: number(row, 2)?,
            uses_max: row.get::<_, Option<i64>>(3)?.map(i64::unsigned_abs),
            is_revoked: row.get(4)?,
        })
    })
}

fn add_invite(connection: &Connection, invite: &Invite) -> Result<(), StoreError> {
    let Invite { hash, label, used, uses_max, is_revoked } = invite;
    execute(
        connection,
        "INSERT INTO invite (hash, label, used, uses_max, is_revoked) VALUES (?1, ?2, ?3, ?4, ?5)",
        params![&hash[..], label, signed(*used), uses_max.map(signed), is_revoked],
    )
    .map(drop)
}
