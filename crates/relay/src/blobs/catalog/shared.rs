//! Keeps the catalog up to date with a storage that other processes change too.
//!
//! A blob is looked up whenever a client names it. The quotas learn of the others once a minute.
//! A blob whose record is damaged counts as missing, so that its sender can upload it again.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tortalk_model::{MonoMillis, UnixMillis};
use tortalk_rpc::blobs::{BlobId, DropHash};

use super::{Account, Blob, BlobRecord, Catalog, CatalogError, lock};
use crate::blobs::scan::{Scan, Unreadable, is_damage, log_skipped};

const LISTING_INTERVAL: Duration = Duration::from_secs(60);

impl Catalog {
    /// Replaces the catalog's record of a blob with the stored one.
    pub(super) fn refresh(&self, id: &BlobId) -> Result<(), CatalogError> {
        self.refresh_with(id, || Ok(()))
    }

    /// Learns of the blobs with this drop hash, and deletes those whose record is damaged. One
    /// failure does not keep it from the others.
    pub(super) fn refresh_by_drop_hash(&self, hash: &DropHash) -> Result<(), CatalogError> {
        let ids = self.storage.with_drop_hash(hash).map_err(|error| self.failed(&error))?;
        let mut result = Ok(());
        for id in &ids {
            let remove = || self.storage.remove(id).map_err(|error| self.failed(&error));
            let refreshed = self.refresh_with(id, remove);
            result = result.and(refreshed);
        }
        result
    }

    /// Learns of the blobs that other processes have created or deleted, if that is due.
    pub(super) fn refresh_all(&self, now: MonoMillis) -> Result<(), CatalogError> {
        if !self.storage.is_shared() || now < lock(&self.index).next_listing {
            return Ok(());
        }
        lock(&self.index).next_listing = now + LISTING_INTERVAL;
        let known: BTreeSet<BlobId> = lock(&self.index).blobs.keys().copied().collect();
        let Scan { records, mut unreadable, gone } =
            self.storage.scan(&known).map_err(|error| self.failed(&error))?;
        // These may be out of date, but every use of a blob refreshes it first.
        records.iter().for_each(|record| self.adopt(record));
        unreadable.retain(|blob| !self.remove_if_expired(blob));
        let count = unreadable.len() as u64;
        if self.metrics.blobs_unreadable.swap(count, Ordering::Relaxed) != count {
            log_skipped(&unreadable);
        }
        gone.iter().try_for_each(|id| self.refresh(id))
    }

    fn refresh_with(
        &self,
        id: &BlobId,
        on_damage: impl FnOnce() -> Result<(), CatalogError>,
    ) -> Result<(), CatalogError> {
        if !self.storage.is_shared() {
            return Ok(());
        }
        let known = self.find(id);
        // The lock keeps this process's own uploads from overtaking the result.
        let mut state = known.as_ref().map(|blob| (blob, lock(&blob.state)));
        let stored = match self.storage.find(id) {
            Err(error) if is_damage(&error) => on_damage().map(|()| None)?,
            stored => stored.map_err(|error| self.failed(&error))?,
        };
        if let Some((blob, state)) = &mut state {
            let is_same = |stored: &&BlobRecord| {
                (stored.count, stored.drop_hash) == (blob.count, blob.drop_hash)
            };
            if let (Some(record), Some(stored)) =
                (&mut state.record, stored.as_ref().filter(is_same))
            {
                self.book(blob, stored);
                record.clone_from(stored);
                return Ok(());
            }
            self.forget(blob, state);
        }
        stored.iter().for_each(|record| self.adopt(record));
        Ok(())
    }

    /// Adds another process's blob to the index, unless it is there.
    fn adopt(&self, record: &BlobRecord) {
        let mut index = lock(&self.index);
        if !index.blobs.contains_key(&record.id) {
            let account = Account { mailbox: record.mailbox, origin: None };
            index.insert(&Blob::new(record, account), record);
            index.publish(&self.metrics);
        }
    }

    /// Deletes a blob whose damaged record is older than any blob gets. Returns true if it did.
    // req: BLB-14
    fn remove_if_expired(&self, blob: &Unreadable) -> bool {
        let now = self.clock.now().wall;
        let is_old = |modified: UnixMillis| modified.saturating_add(self.quotas.lifetime) <= now;
        // A long scan leaves time for a sender to replace the record.
        let is_damaged = || self.storage.find(&blob.id).is_err_and(|error| is_damage(&error));
        blob.modified.is_some_and(is_old)
            && is_damaged()
            && self.storage.remove(&blob.id).map_err(|error| self.failed(&error)).is_ok()
    }
}
