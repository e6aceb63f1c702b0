//! A PostgreSQL write transaction.
//!
//! Writes are buffered, and sent ahead of the next read or with the commit. Every write to an
//! envelope or card happens under its mailbox's row lock.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{Envelope, EnvelopeId, Epoch, MailboxKey, PurgeHash, UnixMillis};

use super::client::Client;
use super::rows::{self, MailboxRow, State, array, get, number, only};
use super::session::{Query, query};
use super::space::Space;
use super::sql;
use crate::rules::access::MAILBOXES_PER_USE;
use crate::rules::quota::{Class, Mailbox};
use crate::store::admin::EnvelopeRecord;
use crate::store::columns::{PURGE_HASH_OFFSET, prefix, signed};
use crate::store::{Group, MailboxId, Room, Row, StoreError, StoredCard, Sums, Totals, Wants};

mod prefetch;

use prefetch::Prefetched;

pub(super) struct PostgresGroup<'c> {
    transaction: Transaction<'c>,
    space: &'c mut Space,
    process: i32,
    /// The state at the start.
    state: State,
    totals: Totals,
    /// The locked mailboxes, including this group's changes.
    locked: BTreeMap<MailboxId, MailboxRow>,
    ids: BTreeMap<MailboxKey, Option<MailboxId>>,
    prefetched: Prefetched,
    unsent: Unsent,
    change: Change,
    /// The other processes to wake, each with a mailbox that it holds.
    wake: BTreeSet<(i32, MailboxId)>,
}

#[derive(Default)]
struct Unsent {
    envelopes: Vec<(MailboxId, EnvelopeRecord)>,
    mailboxes: BTreeSet<MailboxId>,
    /// These follow the writes above, which none of them has to precede.
    queries: Vec<Query>,
}

/// A group's change of `tally`.
#[derive(Default, PartialEq, Eq)]
struct Change {
    bytes: i64,
    mailboxes: i64,
    waiting: i64,
    ids: i64,
    card_bytes: i64,
    /// True if a sequence number was assigned, which is progress even if the rest cancels out.
    has_stored: bool,
}

/// Rolls back on drop.
struct Transaction<'c> {
    client: &'c mut Client,
    is_open: bool,
}

impl Drop for Transaction<'_> {
    fn drop(&mut self) {
        if self.is_open {
            // After a failure the connection is gone, or rolls back once the server responds.
            let _failed = self.client.run(vec![query!(sql::ROLLBACK)]);
        }
    }
}

impl<'c> PostgresGroup<'c> {
    pub(super) fn begin(
        client: &'c mut Client,
        space: &'c mut Space,
        wants: Wants,
    ) -> Result<Self, StoreError> {
        let process = client.connect()?;
        let seen = client.monitor.shared.witness().seen;
        let transaction = Transaction { client, is_open: true };
        let keys: Vec<_> = wants.mailboxes.iter().map(|key| key.as_bytes().to_vec()).collect();
        // The reads follow the lock as statements of their own, so they see the writes of the
        // group that held it.
        let first = [query!(sql::BEGIN), query!(sql::LOCK_BY_KEY, keys), query!(sql::STORE)];
        let queries = first.into_iter().chain(Prefetched::queries(&wants));
        let results = transaction.client.run(queries.collect())?;
        let [_, mailboxes, store, prefetched @ ..] = &results[..] else {
            unreachable!("each statement has a result")
        };
        let state = rows::state(store)?;
        state.check_not_restored(&seen)?;
        let mut group = Self {
            transaction,
            space,
            process,
            state,
            totals: state.totals,
            locked: BTreeMap::new(),
            ids: wants.mailboxes.iter().map(|key| (*key, None)).collect(),
            prefetched: Prefetched::default(),
            unsent: Unsent::default(),
            change: Change::default(),
            wake: BTreeSet::new(),
        };
        group.keep_locked(mailboxes)?;
        group.prefetched = Prefetched::new(&wants, prefetched, &group.locked)?;
        Ok(group)
    }

    /// Caches mailboxes that a statement has locked, and returns their ids.
    fn keep_locked(&mut self, rows: &[tokio_postgres::Row]) -> Result<Vec<MailboxId>, StoreError> {
        let keep = |row| {
            let row = rows::locked(row)?;
            self.ids.insert(row.key, Some(row.id));
            Ok(self.locked.entry(row.id).or_insert(row).id)
        };
        rows.iter().map(keep).collect()
    }

    fn lock(&mut self, query: Query) -> Result<Vec<MailboxId>, StoreError> {
        let rows = self.read(query)?;
        self.keep_locked(&rows)
    }

    /// Returns a mailbox, locking it if necessary. Another process may just have removed it.
    fn row(&mut self, id: MailboxId) -> Result<&mut MailboxRow, StoreError> {
        if !self.locked.contains_key(&id) {
            self.lock(query!(sql::LOCK_BY_ID, id.0))?;
        }
        self.locked.get_mut(&id).ok_or(StoreError::Conflict)
    }

    /// Runs a statement after the buffered writes.
    fn read(&mut self, query: Query) -> Result<Vec<tokio_postgres::Row>, StoreError> {
        let mut queries = self.take_writes();
        queries.push(query);
        self.transaction.client.run_for_last(queries)
    }

    fn read_envelopes(&mut self, query: Query) -> Result<Vec<Row>, StoreError> {
        self.read(query)?.iter().map(rows::envelope).collect()
    }

    fn take_writes(&mut self) -> Vec<Query> {
        let Unsent { envelopes, mailboxes, queries } = std::mem::take(&mut self.unsent);
        let saved: Vec<_> = mailboxes.iter().filter_map(|id| self.locked.get(id)).collect();
        let batches = [
            (!envelopes.is_empty()).then(|| rows::insert_envelopes(envelopes)),
            (!saved.is_empty()).then(|| rows::save_mailboxes(&saved)),
        ];
        batches.into_iter().flatten().chain(queries).collect()
    }

    /// Adds (`sign` 1) or subtracts (-1) a mailbox's part of the totals.
    fn count(&mut self, mailbox: &Mailbox, sign: i64) {
        self.change.bytes += sign * signed(mailbox.bytes());
        self.change.mailboxes += sign;
        self.change.waiting += sign * signed(mailbox.stamped.count + mailbox.strangers.count);
    }

    fn wake_holder(&mut self, holder: i32, id: MailboxId) {
        if holder != 0 && holder != self.process {
            self.wake.insert((holder, id));
        }
    }
}

impl Group for PostgresGroup<'_> {
    fn find(&mut self, key: &MailboxKey) -> Result<Option<(MailboxId, Mailbox)>, StoreError> {
        if !self.ids.contains_key(key) {
            self.ids.insert(*key, None);
            self.lock(query!(sql::LOCK_BY_KEY, vec![key.as_bytes().to_vec()]))?;
        }
        self.ids[key].map(|id| Ok((id, self.load(id)?))).transpose()
    }

    fn load(&mut self, id: MailboxId) -> Result<Mailbox, StoreError> {
        Ok(self.row(id)?.mailbox.clone())
    }

    fn create(&mut self, key: &MailboxKey, mailbox: &Mailbox) -> Result<MailboxId, StoreError> {
        let (next_seq, cursor) = (signed(mailbox.next_seq), signed(mailbox.cursor));
        let (bytes, first_seq) = (key.as_bytes().to_vec(), signed(self.totals.first_seq));
        let created = self.read(query!(sql::CREATE, bytes, next_seq, cursor, first_seq))?;
        let id = MailboxId(get(created.first().ok_or(StoreError::Conflict)?, 0)?);
        self.count(mailbox, 1);
        self.ids.insert(*key, Some(id));
        self.locked.insert(id, MailboxRow::new(id, *key, mailbox.clone()));
        self.unsent.mailboxes.insert(id);
        Ok(id)
    }

    fn save(&mut self, id: MailboxId, mailbox: &Mailbox) -> Result<(), StoreError> {
        let row = self.row(id)?;
        // The row lock is logged, so the commit of a mere duplicate waits for a standby too.
        if row.mailbox == *mailbox {
            return Ok(());
        }
        let (before, holder) = (std::mem::replace(&mut row.mailbox, mailbox.clone()), row.holder);
        self.count(&before, -1);
        self.count(mailbox, 1);
        self.wake_holder(holder, id);
        self.unsent.mailboxes.insert(id);
        Ok(())
    }

    fn remove(&mut self, id: MailboxId) -> Result<(), StoreError> {
        let row = self.row(id)?.clone();
        self.count(&row.mailbox, -1);
        self.locked.remove(&id);
        self.ids.insert(row.key, None);
        self.prefetched.forget_envelopes();
        let removed = self.read(query!(sql::REMOVE, id.0))?;
        self.change.ids -= get::<i64>(only(&removed)?, 0)?;
        self.change.card_bytes -= get::<i64>(only(&removed)?, 1)?;
        Ok(())
    }

    fn totals(&mut self) -> Result<Totals, StoreError> {
        Ok(self.totals)
    }

    /// The sums follow from the saved mailboxes, because other processes change them too.
    fn save_totals(&mut self, totals: &Totals) -> Result<(), StoreError> {
        if totals.first_seq > self.totals.first_seq {
            self.unsent.queries.push(query!(sql::RAISE_FIRST_SEQ, signed(totals.first_seq)));
        }
        self.totals = *totals;
        Ok(())
    }

    fn room(&mut self, total: u64) -> Result<Room, StoreError> {
        Ok(self.space.room(&self.state, total))
    }

    fn knows(&mut self, id: &EnvelopeId, purge: &PurgeHash) -> Result<bool, StoreError> {
        if let Some(is_known) = self.prefetched.knows(id) {
            return Ok(is_known);
        }
        let (purge, tag) = (vec![prefix(purge.as_bytes())], vec![prefix(id.as_bytes())]);
        let found = self.read(query!(sql::KNOWN, purge, tag))?;
        Ok(found.iter().any(|row| array(row, 0).as_ref() == Ok(id.as_bytes())))
    }

    fn insert(
        &mut self,
        mailbox: MailboxId,
        seq: u64,
        class: Class,
        cost: u64,
        envelope: &Envelope,
    ) -> Result<(), StoreError> {
        let record = EnvelopeRecord::new(seq, class, cost, envelope);
        self.prefetched.add(&record);
        self.change.ids += 1;
        self.change.has_stored = true;
        self.unsent.envelopes.push((mailbox, record));
        Ok(())
    }

    fn sums(&mut self, mailbox: MailboxId, after: u64, up_to: u64) -> Result<Sums, StoreError> {
        let rows = match self.prefetched.range(mailbox, after, up_to) {
            Some(rows) => rows,
            None => {
                self.read_envelopes(query!(sql::RANGE, mailbox.0, signed(after), signed(up_to)))?
            }
        };
        let mut sums = Sums::default();
        for row in rows {
            match row.class {
                Some(Class::Stamped) => sums.stamped.add(row.cost),
                Some(Class::Stranger) => sums.strangers.add(row.cost),
                None => sums.purged += 1,
            }
        }
        Ok(sums)
    }

    fn with_purge_hash(&mut self, hash: &PurgeHash, limit: usize) -> Result<Vec<Row>, StoreError> {
        let (start, hash) = (prefix(hash.as_bytes()), hash.as_bytes().to_vec());
        if self.prefetched.has_nothing_to_purge(start) {
            return Ok(Vec::new());
        }
        self.lock(query!(sql::LOCK_WITH_PURGE_HASH, start))?;
        let position = PURGE_HASH_OFFSET as i32 + 1;
        let mut rows = self.read_envelopes(query!(
            sql::WITH_PURGE_HASH,
            start,
            position,
            hash,
            signed(limit)
        ))?;
        // The others were stored after the lock, and count as later than the purge.
        rows.retain(|row| self.locked.contains_key(&row.mailbox));
        Ok(rows)
    }

    fn forget_content(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        self.prefetched.forget_range(mailbox);
        self.unsent.queries.push(query!(sql::FORGET_CONTENT, mailbox.0, signed(seq)));
        Ok(())
    }

    fn forget(&mut self, mailbox: MailboxId, seq: u64) -> Result<(), StoreError> {
        self.prefetched.forget_envelopes();
        self.change.ids -= 1;
        self.unsent.queries.push(query!(sql::FORGET, mailbox.0, signed(seq)));
        Ok(())
    }

    fn sweep_acknowledged(&mut self, remembered: u64, limit: usize) -> Result<usize, StoreError> {
        // Ids that this forgets may stay in the cache: remembering one for longer does no harm.
        let swept =
            self.read(query!(sql::SWEEP_ACKNOWLEDGED, signed(remembered), signed(limit)))?;
        self.change.ids -= get::<i64>(only(&swept)?, 1)?;
        Ok(number(only(&swept)?, 0)? as usize)
    }

    fn take_expired(&mut self, before: UnixMillis, limit: usize) -> Result<Vec<Row>, StoreError> {
        let (before, limit) = (signed(before.0), signed(limit));
        let locked = self.lock(query!(sql::LOCK_WITH_EXPIRED, before, limit))?;
        if locked.is_empty() {
            return Ok(Vec::new());
        }
        self.prefetched.forget_envelopes();
        let locked: Vec<i64> = locked.into_iter().map(|id| id.0).collect();
        let taken = self.read_envelopes(query!(sql::TAKE_EXPIRED, before, limit, locked))?;
        self.change.ids -= signed(taken.len());
        Ok(taken)
    }

    fn lapsed(&mut self, now: UnixMillis, limit: usize) -> Result<Vec<MailboxId>, StoreError> {
        self.lock(query!(sql::LOCK_LAPSED, signed(now.0), signed(limit)))
    }

    fn card(&mut self, mailbox: MailboxId) -> Result<Option<StoredCard>, StoreError> {
        self.read(query!(sql::CARD, mailbox.0))?.first().map(rows::card).transpose()
    }

    fn put_card(&mut self, mailbox: MailboxId, card: &StoredCard) -> Result<(), StoreError> {
        let growth = self.read(rows::put_card(mailbox, card))?;
        self.change.card_bytes += get::<i64>(only(&growth)?, 0)?;
        Ok(())
    }

    fn sweep_cards(&mut self, before: UnixMillis, limit: usize) -> Result<usize, StoreError> {
        let swept = self.read(query!(sql::SWEEP_CARDS, signed(before.0), signed(limit)))?;
        for row in &swept {
            self.change.card_bytes -= get::<i64>(row, 0)?;
        }
        Ok(swept.len())
    }

    fn use_invite(&mut self, hash: &[u8; 32]) -> Result<bool, StoreError> {
        let per_use = i64::from(MAILBOXES_PER_USE);
        Ok(!self.read(query!(sql::USE_INVITE, hash.to_vec(), per_use))?.is_empty())
    }

    fn claim(&mut self, mailbox: MailboxId) -> Result<u64, StoreError> {
        let (process, row) = (self.process, self.row(mailbox)?);
        let former = std::mem::replace(&mut row.holder, process);
        row.claim += 1;
        let claim = row.claim;
        self.wake_holder(former, mailbox);
        self.unsent.mailboxes.insert(mailbox);
        Ok(claim)
    }

    fn is_over_share(&self, mailbox: MailboxId) -> bool {
        self.locked.get(&mailbox).is_some_and(|row| row.is_closed && row.holder != self.process)
    }

    fn epoch(&self) -> Option<Epoch> {
        Some(self.state.epoch)
    }

    fn commit(mut self: Box<Self>) -> Result<(), StoreError> {
        let mut queries = self.take_writes();
        let (holders, ids): (Vec<i32>, Vec<i64>) =
            self.wake.iter().map(|(holder, id)| (*holder, id.0)).unzip();
        queries.extend((!ids.is_empty()).then(|| query!(sql::WAKE, holders.clone(), ids)));
        let has_changed = self.change != Change::default();
        if has_changed {
            let (process, Change { bytes, mailboxes, waiting, ids, card_bytes, .. }) =
                (self.process, &self.change);
            let (ids, cards) = (*ids, *card_bytes);
            queries.push(query!(sql::ADD_TALLY, process, *bytes, *mailboxes, *waiting, ids, cards));
        }
        // If a statement fails, `COMMIT` rolls back.
        self.transaction.is_open = false;
        self.transaction.client.commit(queries)?;
        let progress = self.state.progress + u64::from(has_changed);
        self.transaction.client.monitor.shared.witness().record(self.state.epoch, progress);
        if !holders.is_empty() {
            self.transaction.client.monitor.ring(holders);
        }
        Ok(())
    }
}
