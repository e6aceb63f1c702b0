//! Makes the withdrawal of an uploaded file outlast outages and restarts.
//!
//! The commit that ends a file also stores the token that deletes its blob. The service tries that
//! token until the relay confirms or the blob expires.

use std::sync::Arc;

use tortalk_files::{Contents, FileKey, ReportState, Role};
use tortalk_keys::card::Card;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, RelayKey};
use tortalk_records::{Attachment, NOTE_TO_SELF, StorageName};
use tortalk_store::{Change, StoreError, StoredFile, WithdrawnBlob};

use super::{FileJob, TransferUpdate};
use crate::batch::Batch;
use crate::{Driver, Engine};

/// Beyond this many, the blobs that were withdrawn first are left to expire.
const WITHDRAWN_BLOBS_MAX: usize = 4096;

impl FileJob {
    /// Returns a job that can only drop this blob, because the file's key is gone.
    pub(super) fn of_withdrawn(blob: &WithdrawnBlob) -> Self {
        let contents = Contents::with_inline(FileKey::from_bytes([0; 32]), Vec::new())
            .expect("an empty file fits into a manifest");
        Self {
            party: NOTE_TO_SELF,
            file_name: String::new(),
            record: Attachment::new(Role::Sender, contents.layout(), true, (blob.name, [0; 32])),
            contents,
            group: None,
            is_picture: false,
            withdrawn: Some(super::Withdrawn(Arc::new(blob.clone()))),
            devices: super::device_jobs::DeviceFile::default(),
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Returns the entry that the withdrawal of a pending file would leave, if it is at a relay.
    pub(super) fn blob_to_withdraw(&self, job: &FileJob) -> Option<WithdrawnBlob> {
        let FileJob { record, party, .. } = job;
        let Some(ReportState::AtRelay { relay: key, .. }) = record.our_state() else { return None };
        let before = self.transfers.uploaded(job.key()).map(|blob| blob.relay.clone());
        let relay = self.upload_relays(party).into_iter().chain(before).find(|it| it.key() == *key);
        Some(WithdrawnBlob::new(job.key(), relay?, job.drop_token(key), record.upload?.1))
    }

    /// Stores the blobs of the files that these changes withdraw.
    // req: ATT-39
    pub(crate) fn record_withdrawals(
        &mut self,
        batch: &mut Batch<D>,
        changes: &[Change],
    ) -> Result<(), StoreError> {
        let mut new = Vec::new();
        for change in changes {
            match change {
                Change::DeletedForEveryone(id) => new.extend(self.transfers.uploaded_with(id)),
                Change::File(name) => {
                    if let Some(blob) = self.transfers.uploaded(*name)
                        && self.is_withdrawn(*name, self.core.store.file(*name)?.as_ref())
                    {
                        new.push(blob.clone());
                    }
                }
                _ => {}
            }
        }
        self.store_withdrawals(batch, new)
    }

    pub(super) fn store_withdrawals(
        &mut self,
        batch: &mut Batch<D>,
        new: Vec<WithdrawnBlob>,
    ) -> Result<(), StoreError> {
        if new.is_empty() {
            return Ok(());
        }
        self.change_withdrawals(batch, |blobs| {
            for blob in new {
                if !blobs.contains(&blob) {
                    blobs.push(blob);
                }
            }
        })?;
        self.transfers.has_new_withdrawals = true;
        Ok(())
    }

    /// Like [`Self::record_withdrawals`], for changes that the store has committed by itself. After
    /// a failure, the service still drops the blobs while it runs.
    pub(crate) fn commit_withdrawals(&mut self, changes: &[Change]) {
        let mut batch = Batch::default();
        let recorded = self.record_withdrawals(&mut batch, changes);
        if batch.open
            && let Err(error) = recorded.and_then(|()| self.driver.commit(&mut self.core.store))
        {
            tracing::error!("{error}");
            let _rolled_back_already = self.core.store.rollback();
        }
    }

    /// Forgets a blob that its relay has deleted.
    pub(super) fn end_withdrawal(
        &mut self,
        batch: &mut Batch<D>,
        name: StorageName,
        relay: RelayKey,
    ) -> Result<(), StoreError> {
        self.change_withdrawals(batch, |blobs| {
            blobs.retain(|blob| (blob.name, blob.relay.key()) != (name, relay));
        })
    }

    /// Returns an update for each stored withdrawal.
    pub(super) fn withdrawal_updates(&self) -> Result<Vec<TransferUpdate>, StoreError> {
        let now = self.driver.now();
        let update = |blob: &WithdrawnBlob| {
            let left = core::time::Duration::from_millis(blob.expires.0.saturating_sub(now.wall.0));
            TransferUpdate::Unwanted(Arc::new(FileJob::of_withdrawn(blob)), now.mono + left)
        };
        Ok(self.core.store.withdrawn_blobs()?.iter().map(update).collect())
    }

    fn change_withdrawals(
        &mut self,
        batch: &mut Batch<D>,
        change: impl FnOnce(&mut Vec<WithdrawnBlob>),
    ) -> Result<(), StoreError> {
        let (mut blobs, now) = (self.core.store.withdrawn_blobs()?, self.driver.now().wall);
        change(&mut blobs);
        blobs.retain(|blob| now < blob.expires);
        blobs.drain(..blobs.len().saturating_sub(WITHDRAWN_BLOBS_MAX));
        self.begin(batch)?;
        self.core.store.put_withdrawn_blobs(&blobs)
    }

    fn is_withdrawn(&self, name: StorageName, file: Option<&StoredFile>) -> bool {
        let Some(StoredFile { record, is_cancelled, .. }) = file else {
            // The members of a group still fetch a file that its author deletes only here.
            return !self.transfers.is_in_group(name);
        };
        if record.is_in_group {
            return !matches!(record.our_state(), Some(ReportState::AtRelay { .. }));
        }
        // A recipient who has finished drops the blob.
        let is_finished =
            matches!(record.their_state(), Some(ReportState::Complete | ReportState::Declined));
        !is_finished && (*is_cancelled || !record.is_pending())
    }

    /// Returns the relays that take the blobs for a party, even for one who is blocked now.
    fn upload_relays(&self, party: &IdentityKey) -> Vec<RelayAddress> {
        let relays = super::jobs::route(&self.core, party).their_relays;
        if !relays.is_empty() {
            return relays;
        }
        let card = self.core.mesh.contact(party).and_then(|contact| contact.card.as_deref());
        let card = card.and_then(|card| Card::parse(card).ok());
        card.and_then(|card| Some(card.contact()?.relays.clone())).unwrap_or_default()
    }
}
