//! A transaction, which becomes one frame of the journal. It only reads the database.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::{Arc, MutexGuard, RwLockReadGuard};

use rusqlite::{Connection, Transaction};
use tortalk_model::{Envelope, EnvelopeId, MailboxKey, PurgeHash, UnixMillis};
use tortalk_sqlite::SqliteError;

use super::changes::{Changes, EnvelopeRow, MailboxRow, RowKey};
use super::disk::Disk;
use super::frame::Draft;
use super::open_store::{OpenStore, Turn};
use super::segment_files::Extent;
use super::space::Space;
use super::state::State;
use super::values::number;
use super::view::{View, read_bytes, scan_by_expiry};
use super::{query_one, time};
use crate::engine::ACKNOWLEDGED_REMEMBERED;
use crate::rules::access::MAILBOXES_PER_USE;
use crate::rules::quota::{Class, Mailbox};
use crate::store::admin::EnvelopeRecord;
use crate::store::columns::{PURGE_HASH_OFFSET, prefix, signed};
use crate::store::{Group, MailboxId, Room, Row, StoreError, StoredCard, Sums, Totals};

mod reclaiming;

pub(super) use reclaiming::Cursors;

/// Maximum number of envelopes that a group deletes unasked, after acknowledging them.
const SWEPT_UNASKED_MAX: u64 = 8_192;

pub(super) struct SqliteGroup<'s> {
    store: &'s OpenStore,
    // The snapshot ends before the state can change, and that before the next group begins.
    snapshot: Transaction<'s>,
    state: RwLockReadGuard<'s, State>,
    turn: MutexGuard<'s, Turn>,
    disk: Disk,
    draft: Draft,
    /// The mailboxes that this group has created.
    created: BTreeMap<MailboxKey, MailboxId>,
    /// The number of envelopes that it has acknowledged.
    acknowledged: u64,
}

impl<'s> SqliteGroup<'s> {
    pub(super) fn begin(
        store: &'s OpenStore,
        connection: &'s mut Connection,
    ) -> Result<Self, StoreError> {
        store.limit_tail()?;
        let (turn, state) = (store.turn(), store.read());
        let disk = Disk::below(store.files.folder());
        let draft = Draft::new(Space::new(&state, disk, turn.quota).next_frame());
        let snapshot = connection.transaction().map_err(SqliteError::from)?;
        let created = BTreeMap::new();
        Ok(Self { store, snapshot, state, turn, disk, draft, created, acknowledged: 0 })
    }

    /// Stores an envelope or a tombstone from another store.
    pub(super) fn import(&mut self, mailbox: MailboxId, envelope: &EnvelopeRecord) {
        let EnvelopeRecord { seq, class, cost, expires_at, purge, id, .. } = *envelope;
        let extent = envelope.bytes.as_ref().map_or(Extent::NONE, |bytes| self.draft.push(bytes));
        let row = EnvelopeRow { class, cost, expires_at, purge, id, extent, is_deleted: false };
        self.draft.changes.set_envelope((mailbox, seq), row);
    }

    fn space(&self) -> Space<'_> {
        Space::new(&self.state, self.disk, self.turn.quota)
    }

    fn view(&self) -> View<'_, impl Iterator<Item = &Changes> + Clone> {
        let layers = [&self.draft.changes].into_iter().chain(self.state.unindexed());
        View { connection: &self.snapshot, layers }
    }

    fn mailbox(&self, id: MailboxId) -> Option<&Arc<MailboxRow>> {
        let changed = self.draft.changes.mailboxes.get(&id);
        changed.map_or_else(|| self.state.mailboxes.get(id), Option::as_ref)
    }

    fn existing(&self, id: MailboxId) -> Result<&MailboxRow, StoreError> {
        Ok(self.mailbox(id).ok_or(SqliteError::Damaged)?)
    }

    fn set_mailbox(&mut self, id: MailboxId, row: MailboxRow) {
        self.draft.changes.mailboxes.insert(id, Some(Arc::new(row)));
    }

    fn has_bytes(&self, (id, seq): RowKey, row: &EnvelopeRow) -> bool {
        self.mailbox(id).is_some_and(|mailbox| row.has_bytes(seq, mailbox.swept))
    }

    fn release(&mut self, key: RowKey, row: &EnvelopeRow) {
        if self.has_bytes(key, row) {
            self.draft.release(row.extent.span);
        }
    }

    fn delete(&mut self, key: RowKey, row: EnvelopeRow) {
        self.release(key, &row);
        self.draft.changes.set_envelope(key, EnvelopeRow { is_deleted: true, ..row });
    }

    /// Deletes the rows of a mailbox from `after` (exclusive) to `up_to`.
    fn delete_range(&mut self, id: MailboxId, after: u64, up_to: u64) -> Result<(), StoreError> {
        let rows = self.view().envelopes(id, after, up_to)?;
        rows.into_iter().for_each(|(seq, row)| self.delete((id, seq), row));
        Ok(())
    }

    /// Lists up to `limit` rows that expired before `before`.
    fn expired(&mut self, before: i64, limit: usize) -> Result<BTreeSet<RowKey>, StoreError> {
        let (mut keys, mut cursor) = (BTreeSet::new(), self.turn.cursors.expiry);
        let is_changed = |layer: &Changes, key| layer.envelopes().contains_key(&key);
        let _end = scan_by_expiry(&self.snapshot, cursor, |place @ (expires_at, _, key)| {
            if expires_at >= before || keys.len() == limit {
                return Ok(ControlFlow::Break(()));
            }
            // The rows that earlier sweeps have deleted stay in the database until the checkpoint.
            if !self.state.unindexed().any(|layer| is_changed(layer, key)) {
                keys.insert(key);
            } else if keys.is_empty() {
                cursor = place;
            }
            Ok(ControlFlow::Continue(()))
        })?;
        self.turn.cursors.expiry = cursor;
        let layers = self.view().layers;
        for (depth, layer) in layers.clone().enumerate() {
            let rows = layer.may_expire_before(before).then(|| layer.envelopes());
            let expired = rows.into_iter().flatten().filter(|(key, row)| {
                let is_newest = || !layers.clone().take(depth).any(|it| is_changed(it, **key));
                row.expires_at < before && !row.is_deleted && is_newest()
            });
            let left = limit - keys.len();
            keys.extend(expired.map(|(key, _)| *key).take(left));
        }
        Ok(keys)
    }
}

impl Group for SqliteGroup<'_> {
    fn find(&mut self, key: &MailboxKey) -> Result<Option<(MailboxId, Mailbox)>, StoreError> {
        let id = self.created.get(key).copied().or_else(|| self.state.mailboxes.id_of(key));
        Ok(id.and_then(|id| Some((id, self.mailbox(id)?.mailbox.clone()))))
    }

    fn load(&mut self, id: MailboxId) -> Result<Mailbox, StoreError> {
        Ok(self.existing(id)?.mailbox.clone())
    }

    fn create(&mut self, key: &MailboxKey, mailbox: &Mailbox) -> Result<MailboxId, StoreError> {
        let changed = self.draft.changes.mailboxes.last_key_value().map_or(0, |(id, _)| id.0);
        let id = changed.max(self.state.mailboxes.last_id).checked_add(1);
        let id = MailboxId(id.ok_or(SqliteError::Damaged)?);
        self.created.insert(*key, id);
        let row = MailboxRow { key: *key, mailbox: mailbox.clone(), swept: mailbox.cursor };
        self.set_mailbox(id, row);
        Ok(id)
    }

    fn save(&mut self, id: MailboxId, mailbox: &Mailbox) -> Result<(), StoreError> {
        let old = self.existing(id)?;
        if old.mailbox != *mailbox {
            let row = MailboxRow { key: old.key, mailbox: mailbox.clone(), swept: old.swept };
            let acknowledged = mailbox.cursor.saturating_sub(old.mailbox.cursor);
            self.acknowledged = self.acknowledged.saturating_add(acknowledged);
            self.set_mailbox(id, row);
        }
        Ok(())
    }

    fn remove(&mut self, id: MailboxId) -> Result<(), StoreError> {
        self.delete_range(id, 0, u64::MAX)?;
        if self.view().card(id)?.is_some() {
            self.draft.changes.cards.insert(id, None);
        }
        self.draft.changes.mailboxes.insert(id, None);
        Ok(())
    }

    fn totals(&mut self) -> Result<Totals, StoreError> {
        Ok(self.draft.changes.totals.unwrap_or(self.state.totals))
    }

    fn save_totals(&mut self, totals: &Totals) -> Result<(), StoreError> {
        self.draft.changes.totals = Some(*totals).filter(|totals| *totals != self.state.totals);
        Ok(())
    }

    fn room(&mut self, total: u64) -> Result<Room, StoreError> {
        self.turn.quota = total;
        Ok(self.space().room())
    }

    fn knows(&mut self, id: &EnvelopeId, purge: &PurgeHash) -> Result<bool, StoreError> {
        let tag = prefix(id.as_bytes());
        let found =
            self.view().search(&self.state, prefix(purge.as_bytes()), tag..=tag, |_, row| {
                Ok(if row.id == *id { ControlFlow::Break(()) } else { ControlFlow::Continue(()) })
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
        let row = EnvelopeRow {
            class: Some(class),
            cost,
            expires_at: signed(envelope.header().expires_at.0),
            purge: prefix(envelope.header().purge_hash.as_bytes()),
            id: envelope.id(),
            extent: self.draft.push(envelope.as_bytes()),
            is_deleted: false,
        };
        self.draft.changes.set_envelope((mailbox, seq), row);
        Ok(())
    }

    fn sums(&mut self, mailbox: MailboxId, after: u64, up_to: u64) -> Result<Sums, StoreError> {
        let mut sums = Sums::default();
        for (_, row) in self.view().envelopes(mailbox, after, up_to)? {
            match row.class {
                Some(Class::Stamped) => sums.stamped.add(row.cost),
                Some(Class::Stranger) => sums.strangers.add(row.cost),
                None => sums.purged += 1,
            }
        }
        Ok(sums)
    }

    fn with_purge_hash(&mut self, hash: &PurgeHash, limit: usize) -> Result<Vec<Row>, StoreError> {
        let (mut rows, mut reader) = (Vec::new(), self.store.files.reader());
        let visit = |key, row: EnvelopeRow| {
            if rows.len() == limit {
                return Ok(ControlFlow::Break(()));
            }
            if !self.has_bytes(key, &row) {
                return Ok(ControlFlow::Continue(()));
            }
            let bytes = match self.draft.get(row.extent.span) {
                Some(bytes) => Some(bytes.to_vec()),
                None => read_bytes(&self.snapshot, &mut reader, row.extent)?,
            };
            // The index has only the start of the hash.
            let stored = bytes.as_ref().and_then(|bytes| bytes.get(PURGE_HASH_OFFSET..));
            if stored.is_some_and(|stored| stored.starts_with(hash.as_bytes())) {
                rows.push(row_of(key, &row));
            }
            Ok(ControlFlow::Continue(()))
        };
        let _end =
            self.view().search(&self.state, prefix(hash.as_bytes()), i64::MIN..=i64::MAX, visit)?;
        Ok(rows)
    }

    fn forget_content(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        let found = self.view().envelope((mailbox, seq))?;
        if let Some(row) = found {
            self.release((mailbox, seq), &row);
            self.draft.changes.set_envelope((mailbox, seq), EnvelopeRow { class: None, ..row });
        }
        Ok(())
    }

    fn forget(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        self.delete_range(mailbox, seq.saturating_sub(1), seq)
    }

    fn sweep_acknowledged(&mut self, remembered: u64, limit: usize) -> Result<usize, StoreError> {
        let changed = self.draft.changes.mailboxes.keys();
        let is_unswept =
            |id: &&MailboxId| self.mailbox(**id).is_some_and(|row| row.swept < row.mailbox.cursor);
        let unswept = changed.chain(&self.state.mailboxes.unswept).filter(is_unswept);
        let mut left = limit as u64;
        for id in unswept.take(limit).copied().collect::<Vec<_>>() {
            let old = self.existing(id)?.clone();
            let swept = old.mailbox.cursor.min(old.swept.saturating_add(left));
            let rows = self.view().envelopes(id, old.swept, swept)?;
            rows.iter().for_each(|(seq, row)| self.release((id, *seq), row));
            left -= swept - old.swept;
            let [after, up_to] = [old.swept, swept].map(|seq| seq.saturating_sub(remembered));
            self.set_mailbox(id, MailboxRow { swept, ..old });
            self.delete_range(id, after, up_to)?;
            if left == 0 {
                break;
            }
        }
        Ok(limit - left as usize)
    }

    fn take_expired(&mut self, before: UnixMillis, limit: usize) -> Result<Vec<Row>, StoreError> {
        let mut rows = Vec::new();
        for key in self.expired(time(before), limit)? {
            let Some(row) = self.view().envelope(key)? else { continue };
            self.delete(key, row);
            // A database that was put back without its journal can have rows of no mailbox.
            rows.extend(self.mailbox(key.0).map(|_| row_of(key, &row)));
        }
        Ok(rows)
    }

    fn lapsed(&mut self, now: UnixMillis, limit: usize) -> Result<Vec<MailboxId>, StoreError> {
        let changes = &self.draft.changes.mailboxes;
        let unchanged = self.state.mailboxes.registered_until(now);
        let ids = unchanged.filter(|id| !changes.contains_key(id)).chain(changes.keys().copied());
        let is_lapsed =
            |row: &Arc<MailboxRow>| row.mailbox.is_empty() && !row.mailbox.is_registered(now);
        Ok(ids.filter(|id| self.mailbox(*id).is_some_and(is_lapsed)).take(limit).collect())
    }

    fn card(&mut self, mailbox: MailboxId) -> Result<Option<StoredCard>, StoreError> {
        self.view().card(mailbox)
    }

    fn put_card(&mut self, mailbox: MailboxId, stored: &StoredCard) -> Result<(), StoreError> {
        self.draft.changes.cards.insert(mailbox, Some(stored.clone()));
        Ok(())
    }

    fn sweep_cards(&mut self, before: UnixMillis, limit: usize) -> Result<usize, StoreError> {
        let old = self.view().old_cards(before, limit)?;
        self.draft.changes.cards.extend(old.iter().map(|id| (*id, None)));
        Ok(old.len())
    }

    fn use_invite(&mut self, hash: &[u8; 32]) -> Result<bool, StoreError> {
        let sql = "SELECT used, coalesce(uses_max * ?3, ?2) FROM invite
                   WHERE hash = ?1 AND NOT is_revoked";
        let read = |row: &rusqlite::Row<'_>| Ok((number(row, 0)?, number(row, 1)?));
        let found = query_one(&self.snapshot, sql, (&hash[..], i64::MAX, MAILBOXES_PER_USE), read)?;
        let Some((indexed, mailboxes_max)) = found else { return Ok(false) };
        let used = self.view().invite_uses(hash, indexed);
        if used < mailboxes_max {
            self.draft.changes.invites.insert(*hash, used + 1);
        }
        Ok(used < mailboxes_max)
    }

    fn commit(mut self: Box<Self>) -> Result<(), StoreError> {
        // Left to a later sweep, this would cost a sync of its own.
        let acknowledged = self.acknowledged.min(SWEPT_UNASKED_MAX) as usize;
        self.sweep_acknowledged(ACKNOWLEDGED_REMEMBERED, acknowledged)?;
        if self.draft.changes.is_empty() {
            return Ok(());
        }
        let Self { store, snapshot, state, mut turn, disk, draft, .. } = *self;
        drop((snapshot, state));
        store.commit(&mut turn, draft, disk)
    }
}

const fn row_of((mailbox, seq): RowKey, row: &EnvelopeRow) -> Row {
    Row { mailbox, seq, class: row.class, cost: row.cost }
}
