//! Keeps the catalog up to date with a storage that other processes change too.
//!
//! A blob is looked up whenever a client names it. The quotas learn of the others once a minute.

use std::collections::BTreeSet;
use std::time::Duration;

use tortalk_model::MonoMillis;
use tortalk_rpc::blobs::{BlobId, DropHash};

use super::{Account, Blob, BlobRecord, Catalog, CatalogError, lock};

const LISTING_INTERVAL: Duration = Duration::from_secs(60);

impl Catalog {
    /// Replaces the catalog's record of a blob with the stored one.
    pub(super) fn refresh(&self, id: &BlobId) -> Result<(), CatalogError> {
        if !self.storage.is_shared() {
            return Ok(());
        }
        let known = self.find(id);
        // The lock keeps this process's own uploads from overtaking the result.
        let mut state = known.as_ref().map(|blob| (blob, lock(&blob.state)));
        let stored = self.storage.find(id).map_err(|error| self.failed(&error))?;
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
        let mut index = lock(&self.index);
        if let Some(record) = stored.filter(|_| !index.blobs.contains_key(id)) {
            let account = Account { mailbox: record.mailbox, origin: None };
            index.insert(&Blob::new(&record, account), &record, self.clock.now().wall);
            index.publish(&self.metrics);
        }
        Ok(())
    }

    /// Learns of the blobs with this drop hash.
    pub(super) fn refresh_by_drop_hash(&self, hash: &DropHash) -> Result<(), CatalogError> {
        let ids = self.storage.with_drop_hash(hash).map_err(|error| self.failed(&error))?;
        ids.iter().try_for_each(|id| self.refresh(id))
    }

    /// Learns of the blobs that other processes have created or deleted, if that is due.
    pub(super) fn refresh_all(&self, now: MonoMillis) -> Result<(), CatalogError> {
        if !self.storage.is_shared() || now < lock(&self.index).next_listing {
            return Ok(());
        }
        lock(&self.index).next_listing = now + LISTING_INTERVAL;
        let stored = self.storage.list().map_err(|error| self.failed(&error))?;
        let known: BTreeSet<BlobId> = lock(&self.index).blobs.keys().copied().collect();
        known
            .symmetric_difference(&stored.into_iter().collect())
            .try_for_each(|id| self.refresh(id))
    }
}
