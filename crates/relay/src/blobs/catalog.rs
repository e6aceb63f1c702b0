//! The stored blobs, and every operation on them. All methods may block on storage.
//!
//! Each blob has a lock that is held across its storage calls. The index has a short one, which is
//! never held while waiting for a blob's lock or for a write. Reads from S3 hold neither.
//!
//! No room is reserved, because announcing a size costs a stranger nothing. Instead, an upload
//! proceeds only while all of its missing pieces fit. The one that wrote last can therefore finish,
//! and concurrent uploads never fill a quota with halves that wait for each other.

use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tortalk_rpc::blobs::{BlobId, BlobOpen, BlobRefusal, DropHash, PIECE_BYTES, Piece, PieceSet};

use self::index::{Index, deadline};
use super::quota::{Account, BlobQuotas};
use super::scan::Scan;
use super::{BlobBackend, BlobRecord};
use crate::env::Clock;
use crate::metrics::{Metrics, add, set};
use crate::notices::ProblemLog;
use crate::rules::limit::Limit;

mod index;
mod shared;

/// Maximum blobs deleted in one sweep, so that shutdown need not wait long.
const SWEPT_BLOBS_MAX: usize = 256;

/// The reason an operation on a blob failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CatalogError {
    Refused(BlobRefusal),
    /// The blob is unknown, dropped or expired.
    NotFound,
    /// The blob has been downloaded too often.
    DownloadLimit,
    /// Storage failed, or the operation raced with another one.
    Unavailable,
}

/// One blob. A handle outlives the blob's deletion, and never refers to a later blob with its id.
pub(crate) struct Blob {
    id: BlobId,
    drop_hash: DropHash,
    count: u32,
    account: Account,
    state: Mutex<State>,
}

struct State {
    /// `None` if the blob is deleted, or could not be created.
    record: Option<BlobRecord>,
    /// Pieces downloaded since the relay started.
    downloaded: u64,
    /// The age of the mailbox in days, when the blob was last opened.
    days: u64,
}

/// All blobs of a relay.
pub(crate) struct Catalog {
    storage: BlobBackend,
    quotas: BlobQuotas,
    clock: Clock,
    metrics: Arc<Metrics>,
    problems: ProblemLog,
    index: Mutex<Index>,
}

impl Catalog {
    /// Loads the stored blobs.
    pub(crate) fn load(
        storage: BlobBackend,
        quotas: BlobQuotas,
        clock: Clock,
        metrics: Arc<Metrics>,
    ) -> io::Result<Self> {
        let mut index = Index::default();
        // The first sweep lists a shared storage, so the relay starts even if that is down.
        let scan = if storage.is_shared() { Scan::default() } else { storage.recover()? };
        set(&metrics.blobs_unreadable, scan.unreadable.len() as u64);
        set(&metrics.blob_bytes_max, quotas.total_pieces.saturating_mul(PIECE_BYTES as u64));
        for record in scan.records {
            let account = Account { mailbox: record.mailbox, origin: None };
            index.insert(&Blob::new(&record, account), &record);
        }
        index.publish(&metrics);
        let (problems, index) = (ProblemLog::default(), Mutex::new(index));
        Ok(Self { storage, quotas, clock, metrics, problems, index })
    }

    pub(crate) const fn quotas(&self) -> &BlobQuotas {
        &self.quotas
    }

    /// Returns the number of calls of [`Catalog::read`] that one download may have in flight.
    pub(crate) const fn concurrent_reads(&self) -> usize {
        self.storage.concurrent_reads()
    }

    /// Creates or reopens a blob whose stamp the caller has verified. `days` is the mailbox's age.
    pub(crate) fn open(
        &self,
        open: &BlobOpen,
        account: Account,
        days: u64,
    ) -> Result<(Arc<Blob>, BlobRecord), CatalogError> {
        let (id, now) = (open.write_token.blob_id(), self.clock.now().wall);
        self.refresh(&id)?;
        if let Some(blob) = self.find(&id) {
            match self.reopen(&blob, open, days) {
                Err(CatalogError::NotFound) => {}
                reopened => return reopened.map(|record| (blob, record)),
            }
        }
        let largest = self.quotas.largest_blob();
        // req: BLB-04
        if open.count > largest {
            self.hit(Limit::BlobBytes);
            return Err(CatalogError::Refused(BlobRefusal::TooLarge(largest)));
        }
        // req: BLB-05
        if open.expires <= now {
            return Err(CatalogError::Refused(BlobRefusal::Expiry));
        }
        // req: BLB-13
        let expires = open.expires.min(now.saturating_add(self.quotas.lifetime));
        let mut record = BlobRecord::new(id, open.mailbox, open.drop_hash, open.count, expires);
        record.unfinished_since = Some(now);
        let blob = Blob::new(&record, account);
        self.check_disk(blob.count)?;
        self.evict_empty_blob()?;
        // Lock it before others can find it, so that they wait for its creation.
        let mut state = lock(&blob.state);
        state.days = days;
        self.admit(&blob, &record, days)?;
        if let Err(error) = self.storage.create(&record) {
            // If this fails too, the next start deletes the remains.
            drop(self.storage.remove(&id));
            self.forget(&blob, &mut state);
            return Err(self.failed(&error));
        }
        drop(state);
        add(&self.metrics.blobs_created, 1);
        Ok((blob, record))
    }

    /// Durably stores pieces whose indexes are below the blob's count, and marks the blob as
    /// finished if `is_last`.
    pub(crate) fn write(
        &self,
        blob: &Blob,
        mut pieces: Vec<Piece>,
        is_last: bool,
    ) -> Result<(), CatalogError> {
        let mut state = lock(&blob.state);
        let mut next = self.live(blob, &mut state)?.clone();
        // req: BLB-11
        pieces.retain(|piece| next.held.insert(piece.index()));
        // An empty blob stays unfinished, so that it is soon deleted.
        if is_last && !next.held.is_empty() || next.held.len() == next.count {
            next.unfinished_since = None;
        }
        let needed = if pieces.is_empty() { 0 } else { pieces.len() as u32 + missing(&next) };
        self.check_disk(needed)?;
        self.save(blob, &mut state, next, &pieces, needed)?;
        add(&self.metrics.blob_bytes_uploaded, bytes_of(pieces.len() as u64));
        Ok(())
    }

    /// Returns a blob and those of the wanted pieces that it holds.
    pub(crate) fn select(
        &self,
        id: &BlobId,
        wanted: &PieceSet,
    ) -> Result<(Arc<Blob>, PieceSet), CatalogError> {
        self.refresh(id)?;
        let blob = self.find(id).ok_or(CatalogError::NotFound)?;
        let mut state = lock(&blob.state);
        // req: BLB-16
        let held = self.live(&blob, &mut state)?.held.intersection(wanted);
        self.check_download_limit(&blob, state.downloaded + u64::from(held.len()))?;
        drop(state);
        Ok((blob, held))
    }

    /// Reads pieces that [`Catalog::select`] has returned.
    pub(crate) fn read(&self, blob: &Blob, indexes: &[u32]) -> Result<Vec<Piece>, CatalogError> {
        let mut state = lock(&blob.state);
        let downloaded = state.downloaded + indexes.len() as u64;
        let record = self.live(blob, &mut state)?.clone();
        self.check_download_limit(blob, downloaded)?;
        // Counted before the read, so that concurrent ones cannot exceed the limit together.
        state.downloaded = downloaded;
        let held = (self.concurrent_reads() == 1).then_some(state);
        let pieces = self.storage.read(&record, indexes).map_err(|error| {
            let mut state = held.unwrap_or_else(|| lock(&blob.state));
            state.downloaded -= indexes.len() as u64;
            self.failed_on(blob, &mut state, &error)
        })?;
        add(&self.metrics.blob_bytes_downloaded, bytes_of(indexes.len() as u64));
        Ok(pieces)
    }

    /// Deletes every blob with this drop hash.
    // req: BLB-19
    pub(crate) fn drop_blobs(&self, hash: &DropHash) -> Result<(), CatalogError> {
        let refreshed = self.refresh_by_drop_hash(hash);
        let index = lock(&self.index);
        let named = index.by_drop_hash.range((*hash, BlobId::from_bytes([0; 32]))..);
        let named = named.take_while(|(found, _)| found == hash);
        let blobs: Vec<_> = named.filter_map(|(_, id)| index.blobs.get(id).cloned()).collect();
        drop(index);
        for blob in blobs {
            let mut state = lock(&blob.state);
            if state.record.is_some() {
                self.remove(&blob, &mut state)?;
                add(&self.metrics.blobs_dropped, 1);
            }
        }
        refreshed
    }

    /// Deletes blobs that are expired or abandoned. Returns true if more may be due.
    pub(crate) fn sweep(&self) -> bool {
        let now = self.clock.now();
        let _logged = self.refresh_all(now.mono);
        let index = lock(&self.index);
        let due = index.by_deadline.iter().take_while(|(deadline, _)| *deadline <= now.wall);
        let due = due.filter_map(|(_, id)| index.blobs.get(id).cloned());
        let due: Vec<_> = due.take(SWEPT_BLOBS_MAX).collect();
        drop(index);
        let is_deleted = |blob: &&Arc<Blob>| {
            // Another process may have continued the upload.
            self.refresh(&blob.id).is_ok()
                && self.live(blob, &mut lock(&blob.state)).err() == Some(CatalogError::NotFound)
        };
        let deleted = due.iter().filter(is_deleted).count();
        if self.problems.is_over(now.mono) {
            tracing::info!("blob storage has had no problem for a minute");
        }
        deleted == SWEPT_BLOBS_MAX
    }

    /// Deletes the oldest blob without pieces if there are too many, so that none is refused.
    // req: BLB-30
    fn evict_empty_blob(&self) -> Result<(), CatalogError> {
        let Some(blob) = lock(&self.index).surplus() else { return Ok(()) };
        // Another process may have continued the upload.
        self.refresh(&blob.id)?;
        let mut state = lock(&blob.state);
        if state.record.as_ref().is_some_and(|record| record.held.is_empty()) {
            self.remove(&blob, &mut state)?;
            add(&self.metrics.blobs_expired, 1);
        }
        Ok(())
    }

    fn book(&self, blob: &Blob, record: &BlobRecord) {
        let mut index = lock(&self.index);
        index.book(blob, record);
        index.publish(&self.metrics);
    }

    fn find(&self, id: &BlobId) -> Option<Arc<Blob>> {
        lock(&self.index).blobs.get(id).cloned()
    }

    fn reopen(&self, blob: &Blob, open: &BlobOpen, days: u64) -> Result<BlobRecord, CatalogError> {
        let mut state = lock(&blob.state);
        state.days = days;
        let record = self.live(blob, &mut state)?.clone();
        // req: BLB-06
        if (record.count, record.drop_hash) != (open.count, open.drop_hash) {
            return Err(CatalogError::Refused(BlobRefusal::Conflict));
        }
        // A killed process may have written the record without syncing it.
        self.save(blob, &mut state, record.clone(), &[], missing(&record))?;
        Ok(record)
    }

    /// Adds a new blob to the index, if it would fit its quotas.
    fn admit(&self, blob: &Arc<Blob>, record: &BlobRecord, days: u64) -> Result<(), CatalogError> {
        let mut index = lock(&self.index);
        if index.blobs.contains_key(&blob.id) {
            return Err(CatalogError::Unavailable);
        }
        self.check_room(&index, blob, days, blob.count)?;
        index.insert(blob, record);
        index.publish(&self.metrics);
        Ok(())
    }

    fn check_disk(&self, pieces: u32) -> Result<(), CatalogError> {
        // req: BLB-08
        if pieces > 0 && bytes_of(pieces.into()) > self.storage.free_bytes() {
            return Err(self.disk_is_full());
        }
        Ok(())
    }

    fn check_room(
        &self,
        index: &Index,
        blob: &Blob,
        days: u64,
        pieces: u32,
    ) -> Result<(), CatalogError> {
        // req: BLB-07
        if pieces > 0 && !index.usage.has_room(&blob.account, days, pieces, &self.quotas) {
            if index.usage.total() + u64::from(pieces) > self.quotas.total_pieces {
                let line = "the --blob-total-mib limit is reached: refusing attachments until \
                            some are fetched or expire";
                self.problems.shortage(line, self.clock.now().mono);
            }
            self.hit(Limit::BlobQuota);
            return Err(CatalogError::Refused(BlobRefusal::Full));
        }
        Ok(())
    }

    /// Returns a blob's record, or deletes the blob if its time is over.
    fn live<'s>(&self, blob: &Blob, state: &'s mut State) -> Result<&'s BlobRecord, CatalogError> {
        let now = self.clock.now().wall;
        // req: BLB-14, BLB-15
        if state.record.as_ref().is_some_and(|record| deadline(record) <= now) {
            self.remove(blob, state)?;
            add(&self.metrics.blobs_expired, 1);
        }
        state.record.as_ref().ok_or(CatalogError::NotFound)
    }

    /// Stores pieces and the next record of a live blob, if the quotas have room for `needed` more.
    fn save(
        &self,
        blob: &Blob,
        state: &mut State,
        mut next: BlobRecord,
        pieces: &[Piece],
        needed: u32,
    ) -> Result<(), CatalogError> {
        let now = self.clock.now().wall;
        next.unfinished_since = next.unfinished_since.map(|_| now);
        // Charged before the write, so that concurrent uploads cannot exceed a quota together.
        let mut index = lock(&self.index);
        self.check_room(&index, blob, state.days, needed)?;
        index.book(blob, &next);
        index.publish(&self.metrics);
        drop(index);
        if let Err(error) = self.storage.write(&next, pieces) {
            state.record.iter().for_each(|before| self.book(blob, before));
            return Err(self.failed_on(blob, state, &error));
        }
        state.record = Some(next);
        Ok(())
    }

    fn remove(&self, blob: &Blob, state: &mut State) -> Result<(), CatalogError> {
        self.storage.remove(&blob.id).map_err(|error| self.failed(&error))?;
        self.forget(blob, state);
        Ok(())
    }

    fn forget(&self, blob: &Blob, state: &mut State) {
        if state.record.take().is_none() {
            return;
        }
        let mut index = lock(&self.index);
        index.remove(blob);
        index.publish(&self.metrics);
    }

    fn check_download_limit(&self, blob: &Blob, pieces: u64) -> Result<(), CatalogError> {
        // req: BLB-18
        if pieces > u64::from(blob.count) * u64::from(self.quotas.download_factor) {
            self.hit(Limit::BlobDownloads);
            return Err(CatalogError::DownloadLimit);
        }
        Ok(())
    }

    fn hit(&self, limit: Limit) {
        self.metrics.hit(limit, self.clock.now().mono);
    }

    fn disk_is_full(&self) -> CatalogError {
        let line = "the disk is nearly full: refusing attachments until space is freed";
        self.problems.shortage(line, self.clock.now().mono);
        CatalogError::Refused(BlobRefusal::Full)
    }

    fn failed(&self, error: &io::Error) -> CatalogError {
        if matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded) {
            return self.disk_is_full();
        }
        add(&self.metrics.blob_errors, 1);
        self.problems.failed(&format_args!("blobs: {error}"), self.clock.now().mono);
        CatalogError::Unavailable
    }

    /// Like [`Catalog::failed`], but forgets a blob that the operator has deleted, so that its
    /// sender can upload it again.
    fn failed_on(&self, blob: &Blob, state: &mut State, error: &io::Error) -> CatalogError {
        if error.kind() != ErrorKind::NotFound {
            return self.failed(error);
        }
        self.forget(blob, state);
        CatalogError::NotFound
    }
}

impl Blob {
    fn new(record: &BlobRecord, account: Account) -> Arc<Self> {
        let state = Mutex::new(State { record: Some(record.clone()), downloaded: 0, days: 0 });
        let BlobRecord { id, drop_hash, count, .. } = *record;
        Arc::new(Self { id, drop_hash, count, account, state })
    }

    /// Returns the declared number of pieces.
    pub(crate) const fn count(&self) -> u32 {
        self.count
    }
}

/// Returns the pieces that an upload has yet to send.
fn missing(record: &BlobRecord) -> u32 {
    record.unfinished_since.map_or(0, |_| record.count.saturating_sub(record.held.len()))
}

const fn bytes_of(pieces: u64) -> u64 {
    pieces * PIECE_BYTES as u64
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
