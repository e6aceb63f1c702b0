//! A SQLite write transaction.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use rusqlite::{Transaction, params};
use tortalk_model::{Envelope, EnvelopeId, MailboxKey, PurgeHash, UnixMillis};
use tortalk_sqlite::SqliteError;

use super::disk::Disk;
use super::id_index::IdIndex;
use super::payloads::{self, Payload, Payloads};
use super::values::{Location, card, class, location, mailbox, number};
use super::{execute, io_fault, query_all, query_one, time, totals};
use crate::rules::quota::{Class, Held, Mailbox};
use crate::store::admin::EnvelopeRecord;
use crate::store::columns::{PURGE_HASH_OFFSET, PURGED, class_number, prefix, signed};
use crate::store::{Group, MailboxId, Room, Row, StoreError, StoredCard, Sums, Totals};

/// Size allowed beyond the total quota, for drops, tombstones and partly filled pages.
const FILE_OVERHEAD_BYTES: u64 = 64 * 1024 * 1024;

pub(super) struct SqliteGroup<'c> {
    transaction: Transaction<'c>,
    disk: Disk,
    payloads: Payloads<'c>,
    ids: &'c mut IdIndex,
    /// Envelopes that are not written yet, so that their total size can decide where they go.
    buffered: Vec<(MailboxId, EnvelopeRecord)>,
    buffered_ids: BTreeSet<EnvelopeId>,
    /// Tells the writer's maintenance that space is short.
    is_nearly_full: &'c mut bool,
}

impl<'c> SqliteGroup<'c> {
    pub(super) fn new(
        transaction: Transaction<'c>,
        disk: Disk,
        payloads: Payloads<'c>,
        ids: &'c mut IdIndex,
        is_nearly_full: &'c mut bool,
    ) -> Self {
        let (buffered, buffered_ids) = (Vec::new(), BTreeSet::new());
        Self { transaction, disk, payloads, ids, buffered, buffered_ids, is_nearly_full }
    }

    pub(super) fn buffer(&mut self, mailbox: MailboxId, envelope: EnvelopeRecord) {
        self.buffered_ids.insert(envelope.id);
        self.buffered.push((mailbox, envelope));
    }

    /// Writes the buffered envelopes. Every statement that could touch one needs this first.
    fn flush(&mut self) -> Result<(), StoreError> {
        if self.buffered.is_empty() {
            return Ok(());
        }
        let mut buffered = std::mem::take(&mut self.buffered);
        self.buffered_ids.clear();
        // A mailbox's envelopes are then adjacent, and are later erased as one range.
        buffered.sort_unstable_by_key(|(mailbox, envelope)| (*mailbox, envelope.seq));
        let with_bytes = buffered.iter().filter_map(|(mailbox, envelope)| {
            Some(((mailbox.0, signed(envelope.seq)), envelope.bytes.as_deref()?))
        });
        let with_bytes: Vec<Payload<'_>> = with_bytes.collect();
        let mut locations = self.payloads.write(&self.transaction, &with_bytes)?.into_iter();
        let insert = self.transaction.prepare_cached(
            "INSERT INTO envelope (mailbox, seq, class, cost, expires_at, purge, tag, id,
                 segment, row, len, checksum)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)",
        );
        let mut insert = insert.map_err(SqliteError::from)?;
        for (mailbox, envelope) in &buffered {
            let location = envelope.bytes.as_ref().and_then(|_| locations.next());
            let [segment, row, len, checksum] = location.unwrap_or(Location::Row(0)).columns();
            let tag = prefix(envelope.id.as_bytes());
            self.ids.insert([envelope.purge, tag, mailbox.0, signed(envelope.seq)]);
            let inserted = insert.execute(params![
                mailbox.0,
                signed(envelope.seq),
                class_number(envelope.class),
                signed(envelope.cost),
                envelope.expires_at,
                envelope.purge,
                tag,
                &envelope.id.as_bytes()[..],
                segment,
                row,
                len,
                checksum,
            ]);
            inserted.map_err(|error| SqliteError::on(&self.transaction, &error))?;
        }
        Ok(())
    }

    /// Deletes the content of a mailbox's envelopes from `after` (exclusive) to `up_to`
    /// (inclusive).
    fn delete_content(&mut self, id: i64, after: i64, up_to: i64) -> Result<(), StoreError> {
        self.flush_if(|mailbox, envelope| mailbox.0 == id && signed(envelope.seq) <= up_to)?;
        payloads::delete(&self.transaction, id, after, up_to)
    }

    /// Deletes the rows of a mailbox's envelopes from `after` (exclusive) to `up_to` (inclusive).
    fn delete_rows(&mut self, id: i64, after: i64, up_to: i64) -> Result<(), StoreError> {
        let entries = query_all(
            &self.transaction,
            "SELECT purge, tag, seq FROM envelope WHERE mailbox = ?1 AND seq > ?2 AND seq <= ?3",
            [id, after, up_to],
            |row| Ok([row.get(0)?, row.get(1)?, id, row.get(2)?]),
        )?;
        if entries.is_empty() {
            return Ok(());
        }
        entries.into_iter().for_each(|entry| self.ids.remove(entry));
        let sql = "DELETE FROM envelope WHERE mailbox = ?1 AND seq > ?2 AND seq <= ?3";
        execute(&self.transaction, sql, [id, after, up_to]).map(drop)
    }

    fn flush_if(
        &mut self,
        is_needed: impl Fn(MailboxId, &EnvelopeRecord) -> bool,
    ) -> Result<(), StoreError> {
        let is_needed = self.buffered.iter().any(|(id, envelope)| is_needed(*id, envelope));
        if is_needed { self.flush() } else { Ok(()) }
    }
}

impl Group for SqliteGroup<'_> {
    fn find(&mut self, key: &MailboxKey) -> Result<Option<(MailboxId, Mailbox)>, StoreError> {
        query_one(
            &self.transaction,
            "SELECT registered_until, deposit_key, next_seq, cursor, stamped_count,
                 stamped_bytes, stranger_count, stranger_bytes, purged, first_day, id
             FROM mailbox WHERE key = ?1",
            [&key.as_bytes()[..]],
            |row| Ok((MailboxId(row.get(10)?), mailbox(row)?)),
        )
    }

    fn load(&mut self, id: MailboxId) -> Result<Mailbox, StoreError> {
        let row = query_one(
            &self.transaction,
            "SELECT registered_until, deposit_key, next_seq, cursor, stamped_count,
                 stamped_bytes, stranger_count, stranger_bytes, purged, first_day
             FROM mailbox WHERE id = ?1",
            [id.0],
            mailbox,
        )?;
        Ok(row.ok_or(SqliteError::Damaged)?)
    }

    fn create(&mut self, key: &MailboxKey, mailbox: &Mailbox) -> Result<MailboxId, StoreError> {
        execute(
            &self.transaction,
            "INSERT INTO mailbox (key, registered_until, next_seq, cursor, swept, stamped_count,
                 stamped_bytes, stranger_count, stranger_bytes, purged)
             VALUES (?1, 0, ?2, ?3, ?3, 0, 0, 0, 0, 0)",
            params![&key.as_bytes()[..], signed(mailbox.next_seq), signed(mailbox.cursor)],
        )?;
        let id = MailboxId(self.transaction.last_insert_rowid());
        self.save(id, mailbox)?;
        Ok(id)
    }

    fn save(&mut self, id: MailboxId, mailbox: &Mailbox) -> Result<(), StoreError> {
        execute(
            &self.transaction,
            "UPDATE mailbox SET registered_until = ?2, deposit_key = ?3, next_seq = ?4,
                 cursor = ?5, stamped_count = ?6, stamped_bytes = ?7, stranger_count = ?8,
                 stranger_bytes = ?9, purged = ?10, first_day = ?11
             WHERE id = ?1",
            params![
                id.0,
                time(mailbox.registered_until),
                mailbox.deposit_key.as_ref().map(|key| &key.as_bytes()[..]),
                signed(mailbox.next_seq),
                signed(mailbox.cursor),
                signed(mailbox.stamped.count),
                signed(mailbox.stamped.bytes),
                signed(mailbox.strangers.count),
                signed(mailbox.strangers.bytes),
                signed(mailbox.purged),
                signed(mailbox.first_day),
            ],
        )?;
        Ok(())
    }

    fn remove(&mut self, id: MailboxId) -> Result<(), StoreError> {
        self.delete_content(id.0, 0, i64::MAX)?;
        self.delete_rows(id.0, 0, i64::MAX)?;
        for sql in ["DELETE FROM card WHERE mailbox = ?1", "DELETE FROM mailbox WHERE id = ?1"] {
            execute(&self.transaction, sql, [id.0])?;
        }
        Ok(())
    }

    fn totals(&mut self) -> Result<Totals, StoreError> {
        totals(&self.transaction)
    }

    fn save_totals(&mut self, totals: &Totals) -> Result<(), StoreError> {
        execute(
            &self.transaction,
            "UPDATE relay SET bytes = ?1, mailboxes = ?2, first_seq = ?3",
            [signed(totals.bytes), signed(totals.mailboxes), signed(totals.first_seq)],
        )?;
        Ok(())
    }

    fn room(&mut self, total: u64) -> Result<Room, StoreError> {
        let ask = |pragma| query_one(&self.transaction, pragma, [], |row| number(row, 0));
        let page = ask("PRAGMA page_size")?.unwrap_or(0);
        let free = ask("PRAGMA freelist_count")?.unwrap_or(0).saturating_mul(page);
        let file = ask("PRAGMA page_count")?.unwrap_or(0).saturating_mul(page);
        let used = file.saturating_sub(free) + ask("SELECT segment_bytes FROM relay")?.unwrap_or(0);
        let allowed = total.saturating_add(FILE_OVERHEAD_BYTES).saturating_sub(used);
        let on_disk = self.disk.above_reserve(free);
        *self.is_nearly_full = allowed.min(on_disk) < FILE_OVERHEAD_BYTES / 2;
        Ok(Room { allowed, on_disk })
    }

    fn knows(&mut self, id: &EnvelopeId, purge: &PurgeHash) -> Result<bool, StoreError> {
        if self.buffered_ids.contains(id) {
            return Ok(true);
        }
        let (purge, tag) = (prefix(purge.as_bytes()), prefix(id.as_bytes()));
        let found = self.ids.search(&self.transaction, purge, tag..=tag, |mailbox, seq| {
            let sql = "SELECT 1 FROM envelope WHERE mailbox = ?1 AND seq = ?2 AND id = ?3";
            let params = params![mailbox, seq, &id.as_bytes()[..]];
            let found = query_one(&self.transaction, sql, params, |_| Ok(()))?;
            Ok(found.map_or(ControlFlow::Continue(()), ControlFlow::Break))
        })?;
        Ok(found.is_break())
    }

    fn insert(
        &mut self,
        mailbox: MailboxId,
        seq: u64,
        class: Class,
        cost: u64,
        envelope: &Envelope,
    ) -> Result<(), StoreError> {
        self.buffer(mailbox, EnvelopeRecord::new(seq, class, cost, envelope));
        Ok(())
    }

    fn sums(&mut self, mailbox: MailboxId, after: u64, up_to: u64) -> Result<Sums, StoreError> {
        self.flush_if(|id, envelope| id == mailbox && envelope.seq <= up_to)?;
        let rows = query_all(
            &self.transaction,
            "SELECT class, count(*), sum(cost) FROM envelope
             WHERE mailbox = ?1 AND seq > ?2 AND seq <= ?3 GROUP BY class",
            [mailbox.0, signed(after), signed(up_to)],
            |row| {
                let held = Held { count: number(row, 1)?, bytes: number(row, 2)? };
                Ok((class(row, 0)?, held))
            },
        )?;
        let mut sums = Sums::default();
        for (class, held) in rows {
            match class {
                Some(Class::Stamped) => sums.stamped = held,
                Some(Class::Stranger) => sums.strangers = held,
                None => sums.purged = held.count,
            }
        }
        Ok(sums)
    }

    fn with_purge_hash(&mut self, hash: &PurgeHash, limit: usize) -> Result<Vec<Row>, StoreError> {
        let start = prefix(hash.as_bytes());
        self.flush_if(|_, envelope| envelope.purge == start)?;
        let (mut rows, mut reader) = (Vec::new(), self.payloads.files.reader());
        let visit = |mailbox, seq| {
            if rows.len() == limit {
                return Ok(ControlFlow::Break(()));
            }
            let candidate = query_one(
                &self.transaction,
                "SELECT mailbox, seq, class, cost, segment, envelope.row, len, checksum,
                     substr(content.bytes, ?3, 32)
                 FROM envelope JOIN mailbox ON mailbox.id = mailbox AND seq > swept
                 LEFT JOIN content ON segment = 0 AND content.row = envelope.row
                 WHERE mailbox = ?1 AND seq = ?2 AND class < 2",
                [mailbox, seq, signed(PURGE_HASH_OFFSET + 1)],
                |row| Ok((row_of(row)?, location(row, 4)?, row.get::<_, Option<Vec<u8>>>(8)?)),
            )?;
            let Some((row, location, mut stored)) = candidate else {
                return Ok(ControlFlow::Continue(()));
            };
            if let Location::Extent(extent) = location {
                let bytes = reader.read(extent).map_err(io_fault)?;
                stored = bytes.and_then(|bytes| Some(bytes.get(PURGE_HASH_OFFSET..)?.to_vec()));
            }
            // The index has only the start of the hash.
            if stored.is_some_and(|stored| stored.starts_with(hash.as_bytes())) {
                rows.push(row);
            }
            Ok(ControlFlow::Continue(()))
        };
        self.ids.search(&self.transaction, start, i64::MIN..=i64::MAX, visit).map(|_| rows)
    }

    fn forget_content(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        self.delete_content(mailbox.0, signed(seq) - 1, signed(seq))?;
        execute(
            &self.transaction,
            "UPDATE envelope SET class = ?3 WHERE mailbox = ?1 AND seq = ?2",
            [mailbox.0, signed(seq), PURGED],
        )?;
        Ok(())
    }

    fn forget(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        self.delete_content(mailbox.0, signed(seq) - 1, signed(seq))?;
        self.delete_rows(mailbox.0, signed(seq) - 1, signed(seq))
    }

    fn sweep_acknowledged(&mut self, remembered: u64, limit: usize) -> Result<usize, StoreError> {
        // The segment's sync then overlaps with this work too.
        self.flush()?;
        let mut done = 0;
        while done < limit {
            let next = query_one(
                &self.transaction,
                "SELECT id, swept, cursor FROM mailbox WHERE swept < cursor LIMIT 1",
                [],
                |row| Ok((row.get::<_, i64>(0)?, row.get::<_, i64>(1)?, row.get::<_, i64>(2)?)),
            )?;
            let Some((id, swept, cursor)) = next else { break };
            let left = signed(limit - done);
            let up_to = cursor.min(swept.saturating_add(left));
            self.delete_content(id, swept, up_to)?;
            self.delete_rows(id, 0, up_to.saturating_sub(signed(remembered)))?;
            execute(&self.transaction, "UPDATE mailbox SET swept = ?2 WHERE id = ?1", [id, up_to])?;
            done += usize::try_from(up_to - swept).unwrap_or(usize::MAX).max(1);
        }
        Ok(done)
    }

    fn take_expired(&mut self, before: UnixMillis, limit: usize) -> Result<Vec<Row>, StoreError> {
        self.flush()?;
        let limit = signed(limit);
        let rows = query_all(
            &self.transaction,
            "SELECT mailbox, seq, class, cost FROM envelope WHERE expires_at < ?1
             ORDER BY expires_at LIMIT ?2",
            [time(before), limit],
            row_of,
        )?;
        for row in &rows {
            self.forget(row.mailbox, row.seq)?;
        }
        Ok(rows)
    }

    fn lapsed(&mut self, now: UnixMillis, limit: usize) -> Result<Vec<MailboxId>, StoreError> {
        let limit = signed(limit);
        query_all(
            &self.transaction,
            "SELECT id FROM mailbox
             WHERE stamped_count = 0 AND stranger_count = 0 AND registered_until <= ?1
             ORDER BY registered_until LIMIT ?2",
            [time(now), limit],
            |row| row.get(0).map(MailboxId),
        )
    }

    fn card(&mut self, mailbox: MailboxId) -> Result<Option<StoredCard>, StoreError> {
        query_one(
            &self.transaction,
            "SELECT seq, blob, signature, put_at FROM card WHERE mailbox = ?1",
            [mailbox.0],
            card,
        )
    }

    fn put_card(&mut self, mailbox: MailboxId, stored: &StoredCard) -> Result<(), StoreError> {
        execute(
            &self.transaction,
            "INSERT OR REPLACE INTO card (mailbox, seq, blob, signature, put_at)
             VALUES (?1, ?2, ?3, ?4, ?5)",
            params![
                mailbox.0,
                stored.card.seq.cast_signed(),
                &stored.card.blob[..],
                &stored.card.signature[..],
                time(stored.put_at),
            ],
        )?;
        Ok(())
    }

    fn sweep_cards(&mut self, before: UnixMillis, limit: usize) -> Result<usize, StoreError> {
        let limit = signed(limit);
        execute(
            &self.transaction,
            "DELETE FROM card WHERE mailbox IN (
                 SELECT mailbox FROM card WHERE put_at < ?1 LIMIT ?2)",
            [time(before), limit],
        )
    }

    fn use_invite(&mut self, hash: &[u8; 32]) -> Result<bool, StoreError> {
        let sql = "UPDATE invite SET used = used + 1
                   WHERE hash = ?1 AND NOT is_revoked AND (uses_max IS NULL OR used < uses_max)";
        Ok(execute(&self.transaction, sql, [&hash[..]])? > 0)
    }

    fn commit(mut self: Box<Self>) -> Result<(), StoreError> {
        self.flush()?;
        self.ids.flush(&self.transaction)?;
        self.payloads.sync()?;
        // If this fails, dropping the transaction rolls it back.
        execute(&self.transaction, "COMMIT", [])?;
        self.ids.confirm();
        Ok(())
    }
}

fn row_of(row: &rusqlite::Row<'_>) -> rusqlite::Result<Row> {
    Ok(Row {
        mailbox: MailboxId(row.get(0)?),
        seq: number(row, 1)?,
        class: class(row, 2)?,
        cost: number(row, 3)?,
    })
}
