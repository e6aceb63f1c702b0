//! The catalog's lookup tables, and what each blob is charged.

use crate::metrics::{Metrics, set};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::{Blob, bytes_of};
use crate::blobs::BlobRecord;
use crate::blobs::quota::Usage;
use tortalk_model::{MonoMillis, UnixMillis};
use tortalk_rpc::blobs::{BlobId, DropHash};

/// An unfinished blob is deleted after this long without an upload.
const BLOB_IDLE_MAX: Duration = Duration::from_secs(24 * 3_600);
/// Room for its missing pieces is kept this long, which exceeds the idle timeout of a stream.
const RESERVED_FOR: Duration = Duration::from_secs(5 * 60);

#[derive(Default)]
pub(super) struct Index {
    pub(super) blobs: BTreeMap<BlobId, Arc<Blob>>,
    pub(super) by_drop_hash: BTreeSet<(DropHash, BlobId)>,
    pub(super) by_deadline: BTreeSet<(UnixMillis, BlobId)>,
    by_reservation_end: BTreeSet<(UnixMillis, BlobId)>,
    charges: BTreeMap<BlobId, Charge>,
    pub(super) usage: Usage,
    /// Pieces that running uploads have yet to send, and for which disk space is kept.
    pub(super) reserved: u64,
    /// The time at which a shared storage is next listed.
    pub(super) next_listing: MonoMillis,
}

/// A blob's share of the totals, as it was booked.
struct Charge {
    pieces: u32,
    /// Those of `pieces` that are not held.
    reserved: u32,
    reserved_until: Option<UnixMillis>,
    deadline: UnixMillis,
}

impl Charge {
    fn of(record: &BlobRecord, now: UnixMillis) -> Self {
        let until = record.unfinished_since.map(|since| since.saturating_add(RESERVED_FOR));
        let (reserved_until, held) = (until.filter(|until| now < *until), record.held.len());
        let reserved = reserved_until.map_or(0, |_| record.count.saturating_sub(held));
        Self {
            pieces: (held + reserved).max(1),
            reserved,
            reserved_until,
            deadline: deadline(record),
        }
    }
}

impl Index {
    pub(super) fn insert(&mut self, blob: &Arc<Blob>, record: &BlobRecord, now: UnixMillis) {
        self.blobs.insert(blob.id, Arc::clone(blob));
        self.by_drop_hash.insert((blob.drop_hash, blob.id));
        self.book(blob, record, now);
    }

    pub(super) fn remove(&mut self, blob: &Blob) {
        self.blobs.remove(&blob.id);
        self.by_drop_hash.remove(&(blob.drop_hash, blob.id));
        self.refund(blob);
    }

    /// Returns the pieces that booking this record would add to its blob's charge.
    pub(super) fn growth(&self, record: &BlobRecord, now: UnixMillis) -> u32 {
        let booked = self.charges.get(&record.id).map_or(0, |charge| charge.pieces);
        Charge::of(record, now).pieces.saturating_sub(booked)
    }

    /// Replaces a blob's charge and deadlines with those of this record.
    pub(super) fn book(&mut self, blob: &Blob, record: &BlobRecord, now: UnixMillis) {
        self.refund(blob);
        let charge = Charge::of(record, now);
        self.usage.charge(&blob.account, charge.pieces);
        self.reserved += u64::from(charge.reserved);
        self.by_deadline.insert((charge.deadline, blob.id));
        self.by_reservation_end.extend(charge.reserved_until.map(|until| (until, blob.id)));
        self.charges.insert(blob.id, charge);
    }

    /// Returns the blobs that are still charged for a reservation that has ended.
    pub(super) fn lapsed(&self, now: UnixMillis) -> Vec<Arc<Blob>> {
        let due = self.by_reservation_end.iter().take_while(|(until, _)| *until <= now);
        due.filter_map(|(_, id)| self.blobs.get(id).cloned()).take(super::SWEPT_BLOBS_MAX).collect()
    }

    pub(super) fn publish(&self, metrics: &Metrics) {
        set(&metrics.blobs, self.blobs.len() as u64);
        set(&metrics.blob_bytes, bytes_of(self.usage.total()));
    }

    fn refund(&mut self, blob: &Blob) {
        let Some(charge) = self.charges.remove(&blob.id) else { return };
        self.usage.refund(&blob.account, charge.pieces);
        self.reserved -= u64::from(charge.reserved);
        self.by_deadline.remove(&(charge.deadline, blob.id));
        if let Some(until) = charge.reserved_until {
            self.by_reservation_end.remove(&(until, blob.id));
        }
    }
}

/// Returns the time at which a blob is deleted unless an upload continues.
pub(super) fn deadline(record: &BlobRecord) -> UnixMillis {
    let idle = if record.held.is_empty() { RESERVED_FOR } else { BLOB_IDLE_MAX };
    let abandoned = record.unfinished_since.map(|since| since.saturating_add(idle));
    abandoned.map_or(record.expires, |abandoned| abandoned.min(record.expires))
}
