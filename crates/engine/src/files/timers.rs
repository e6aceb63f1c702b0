//! The timers of disappearing messages whose files are still arriving (spec/actions.md, section 5).
//!
//! Reading a message starts its timer, but its file may need further trips of a drive.

use core::time::Duration;

use tortalk_files::{ReportState, Role};
use tortalk_mesh::Read as _;
use tortalk_model::{MessageId, UnixMillis};
use tortalk_records::FileStatus;
use tortalk_store::{StoreError, StoredFile};

use crate::{Batch, Driver, Engine};

/// How long after its arrival a message's timer can start again. Its sender offers the file for as
/// long (ATT-24).
const RESTARTED_FOR: Duration = Duration::from_secs(14 * 24 * 3600);
/// At least as many as the state machine deletes in one tick.
const EXPIRED_PER_READ: usize = 256;

impl<D: Driver> Engine<D> {
    /// Starts those ended timers again whose files are still arriving. It precedes each tick, in
    /// which the state machine deletes the other messages.
    // req: ACT-18
    pub(crate) fn spare_arriving_files(
        &mut self,
        batch: &mut Batch<D>,
        now: UnixMillis,
    ) -> Result<(), StoreError> {
        loop {
            let mut has_restarted = false;
            for id in self.core.store.expired(now, EXPIRED_PER_READ)? {
                if let Some(file) = self.file_of_message(&id)?.filter(is_arriving)
                    && self.restart_timer(batch, &file, now)?
                {
                    batch.progressed.push(id);
                    has_restarted = true;
                }
            }
            // Each restart makes room for another message among those that the tick deletes.
            if !has_restarted {
                return Ok(());
            }
        }
    }

    /// Starts the running timer of a file's message again. Returns false if it is too late for
    /// that, so that a sender who gives out pieces slowly cannot keep the message here.
    pub(super) fn restart_timer(
        &mut self,
        batch: &mut Batch<D>,
        file: &StoredFile,
        now: UnixMillis,
    ) -> Result<bool, StoreError> {
        let Some(entry) = self.core.store.timeline_entry(&file.message_id)? else {
            return Ok(false);
        };
        // The clock may have been set back since the arrival.
        let age = Duration::from_millis(now.0.abs_diff(entry.message.at.0));
        if age >= RESTARTED_FOR || entry.timer.is_none_or(|timer| timer.seconds == 0) {
            return Ok(false);
        }
        self.begin(batch)?;
        self.core.store.restart_timer(&file.message_id, now)?;
        Ok(true)
    }

    fn file_of_message(&self, id: &MessageId) -> Result<Option<StoredFile>, StoreError> {
        match self.core.store.timeline_entry(id)?.and_then(|entry| entry.attachment) {
            Some(record) => {
                Ok(self.core.store.file(record.name)?.filter(|it| it.message_id == *id))
            }
            None => Ok(None),
        }
    }
}

/// Until a piece has arrived, a caption or preview is all that the user has seen of the message,
/// and has to disappear in time.
fn is_arriving(file: &StoredFile) -> bool {
    let (record, manifest) = (&file.record, &file.manifest);
    !file.is_own
        && (record.role, record.status) == (Role::Recipient, FileStatus::Active)
        && !matches!(record.their_state(), Some(ReportState::Cancelled | ReportState::Gone))
        && (record.held > 0 || manifest.caption.is_empty() && manifest.preview.is_empty())
}
