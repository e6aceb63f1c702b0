//! The answers about envelopes that a group fetches together with its locks.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{EnvelopeId, MailboxKey};

use crate::store::admin::EnvelopeRecord;
use crate::store::columns::{prefix, signed};
use crate::store::postgres::rows::{self, MailboxRow, array, get};
use crate::store::postgres::session::{Query, query};
use crate::store::postgres::sql;
use crate::store::{MailboxId, Row, StoreError, Wants};

/// Each answer is dropped when the group's own writes make it invalid.
#[derive(Default)]
pub(super) struct Prefetched {
    known: BTreeMap<EnvelopeId, bool>,
    /// A mailbox's envelopes above its cursor, and the sequence number up to which they are all.
    ranges: BTreeMap<MailboxId, (u64, Vec<Row>)>,
    /// The starts of purge hashes that no waiting envelope has.
    unmatched: BTreeSet<i64>,
}

impl Prefetched {
    /// Returns the statements whose results [`Self::new`] takes.
    pub(super) fn queries(wants: &Wants) -> impl Iterator<Item = Query> {
        let envelopes = wants.envelopes.iter();
        let (purges, tags): (Vec<i64>, Vec<i64>) =
            envelopes.map(|(id, purge)| (prefix(purge.as_bytes()), prefix(id.as_bytes()))).unzip();
        let acknowledged = highest_acknowledgements(wants).into_iter();
        let (keys, up_to): (Vec<Vec<u8>>, Vec<i64>) =
            acknowledged.map(|(key, up_to)| (key.as_bytes().to_vec(), signed(up_to))).unzip();
        let hashes: Vec<i64> = purge_starts(wants).collect();
        let queries = [
            (!tags.is_empty()).then(|| query!(sql::KNOWN, purges, tags)),
            (!keys.is_empty()).then(|| query!(sql::ACKNOWLEDGED, keys, up_to)),
            (!hashes.is_empty()).then(|| query!(sql::PURGEABLE, hashes)),
        ];
        queries.into_iter().flatten()
    }

    pub(super) fn new(
        wants: &Wants,
        results: &[Vec<tokio_postgres::Row>],
        locked: &BTreeMap<MailboxId, MailboxRow>,
    ) -> Result<Self, StoreError> {
        let mut results = results.iter();
        let mut next_unless = |is_empty: bool| {
            let rows = if is_empty { None } else { results.next() };
            rows.into_iter().flatten()
        };
        let mut known: BTreeMap<_, _> =
            wants.envelopes.iter().map(|(id, _)| (*id, false)).collect();
        for row in next_unless(wants.envelopes.is_empty()) {
            known.insert(EnvelopeId::from_bytes(array(row, 0)?), true);
        }
        let highest = highest_acknowledgements(wants);
        let range = |row: &MailboxRow| {
            // Later sequence numbers are assigned by this group.
            let up_to =
                highest.get(&row.key)?.min(&row.mailbox.next_seq.saturating_sub(1)).to_owned();
            Some((row.id, (up_to, Vec::new())))
        };
        let mut ranges: BTreeMap<_, _> = locked.values().filter_map(range).collect();
        for row in next_unless(highest.is_empty()) {
            let row = rows::envelope(row)?;
            ranges.entry(row.mailbox).and_modify(|(_, rows)| rows.push(row));
        }
        let mut unmatched: BTreeSet<i64> = purge_starts(wants).collect();
        for row in next_unless(wants.purge_hashes.is_empty()) {
            unmatched.remove(&get(row, 0)?);
        }
        Ok(Self { known, ranges, unmatched })
    }

    pub(super) fn knows(&self, id: &EnvelopeId) -> Option<bool> {
        self.known.get(id).copied()
    }

    /// Returns the envelopes of a range that starts at or above the mailbox's cursor.
    pub(super) fn range(&self, mailbox: MailboxId, after: u64, up_to: u64) -> Option<Vec<Row>> {
        let (_, rows) = self.ranges.get(&mailbox).filter(|(end, _)| up_to <= *end)?;
        Some(rows.iter().filter(|row| row.seq > after && row.seq <= up_to).copied().collect())
    }

    pub(super) fn has_nothing_to_purge(&self, start: i64) -> bool {
        self.unmatched.contains(&start)
    }

    /// Records an envelope that the group has stored.
    pub(super) fn add(&mut self, envelope: &EnvelopeRecord) {
        self.known.insert(envelope.id, true);
        self.unmatched.remove(&envelope.purge);
    }

    /// Records that an envelope of this mailbox has changed.
    pub(super) fn forget_range(&mut self, mailbox: MailboxId) {
        self.ranges.remove(&mailbox);
    }

    /// Records that some envelopes were deleted.
    pub(super) fn forget_envelopes(&mut self) {
        self.known.retain(|_, is_known| !*is_known);
        self.ranges.clear();
    }
}

fn highest_acknowledgements(wants: &Wants) -> BTreeMap<MailboxKey, u64> {
    let mut highest = BTreeMap::new();
    for (key, up_to) in &wants.acknowledgements {
        let entry = highest.entry(*key).or_insert(0);
        *entry = (*entry).max(*up_to);
    }
    highest
}

fn purge_starts(wants: &Wants) -> impl Iterator<Item = i64> {
    wants.purge_hashes.iter().map(|hash| prefix(hash.as_bytes()))
}
