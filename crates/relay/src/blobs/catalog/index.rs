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
/// The same for a blob without pieces. It exceeds the idle timeout of a stream.
const EMPTY_IDLE_MAX: Duration = Duration::from_secs(5 * 60);
/// Maximum blobs without pieces, apart from those in use. No quota counts them.
const EMPTY_BLOBS_MAX: usize = 1_024;

#[derive(Default)]
pub(super) struct Index {
    pub(super) blobs: BTreeMap<BlobId, Arc<Blob>>,
    pub(super) by_drop_hash: BTreeSet<(DropHash, BlobId)>,
    pub(super) by_deadline: BTreeSet<(UnixMillis, BlobId)>,
    /// The entries of `by_deadline` for blobs without pieces.
    empty: BTreeSet<(UnixMillis, BlobId)>,
    charges: BTreeMap<BlobId, Charge>,
    pub(super) usage: Usage,
    /// The time at which a shared storage is next listed.
    pub(super) next_listing: MonoMillis,
}

/// A blob's share of the totals, as it was booked.
struct Charge {
    pieces: u32,
    deadline: UnixMillis,
}

impl Index {
    pub(super) fn insert(&mut self, blob: &Arc<Blob>, record: &BlobRecord) {
        self.blobs.insert(blob.id, Arc::clone(blob));
        self.by_drop_hash.insert((blob.drop_hash, blob.id));
        self.book(blob, record);
    }

    pub(super) fn remove(&mut self, blob: &Blob) {
        self.blobs.remove(&blob.id);
        self.by_drop_hash.remove(&(blob.drop_hash, blob.id));
        self.refund(blob);
    }

    /// Replaces a blob's charge and deadline with those of this record.
    pub(super) fn book(&mut self, blob: &Blob, record: &BlobRecord) {
        self.refund(blob);
        // req: BLB-28
        let charge = Charge { pieces: record.held.len(), deadline: deadline(record) };
        self.usage.charge(&blob.account, charge.pieces);
        self.by_deadline.insert((charge.deadline, blob.id));
        self.empty.extend((charge.pieces == 0).then_some((charge.deadline, blob.id)));
        self.charges.insert(blob.id, charge);
    }

    /// Returns the empty blob that must give way to a new one, if there are too many.
    pub(super) fn surplus(&self) -> Option<Arc<Blob>> {
        if self.empty.len() < EMPTY_BLOBS_MAX {
            return None;
        }
        let mut oldest_first = self.empty.iter().filter_map(|(_, id)| self.blobs.get(id));
        // An upload has a handle of its own.
        oldest_first.find(|blob| Arc::strong_count(blob) == 1).cloned()
    }

    pub(super) fn publish(&self, metrics: &Metrics) {
        set(&metrics.blobs, self.blobs.len() as u64);
        set(&metrics.blob_bytes, bytes_of(self.usage.total()));
    }

    fn refund(&mut self, blob: &Blob) {
        let Some(charge) = self.charges.remove(&blob.id) else { return };
        self.usage.refund(&blob.account, charge.pieces);
        self.by_deadline.remove(&(charge.deadline, blob.id));
        self.empty.remove(&(charge.deadline, blob.id));
    }
}

/// Returns the time at which a blob is deleted unless an upload continues.
pub(super) fn deadline(record: &BlobRecord) -> UnixMillis {
    let idle = if record.held.is_empty() { EMPTY_IDLE_MAX } else { BLOB_IDLE_MAX };
    let abandoned = record.unfinished_since.map(|since| since.saturating_add(idle));
    abandoned.map_or(record.expires, |abandoned| abandoned.min(record.expires))
}
