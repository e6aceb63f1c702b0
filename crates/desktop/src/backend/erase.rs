//! "Delete everything": stops the node and erases the profile.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use tortalk_client::profiles::{self, DeleteError, Deleted};
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::profile;

use super::BackendLoop;
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, ProfileStage};

/// After this time, the app finishes another program's deletion itself.
const OTHER_DELETION_TIMEOUT: Duration = Duration::from_secs(20);
/// A node that takes longer to answer is running, but busy or suspended.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

impl BackendLoop {
    /// Returns true if another program is deleting the profile, or has done so.
    pub(super) fn is_deleted_elsewhere(&self) -> bool {
        profile::is_being_deleted(&self.dir) || !profile::can_be_deleted(&self.dir)
    }

    /// Reports what other programs do with a profile that is locked here. One that is gone may only
    /// have been moved, so the app does not say that it was erased. The next screen has no text
    /// field, because a passphrase that is typed into the welcome screen would become the user's
    /// public name.
    pub(super) async fn watch_locked_profile(&mut self) {
        // A restore from the lock screen moves the profile's folder away for a moment.
        if self.open.is_some() || !self.is_locked.load(Ordering::Relaxed) || self.backups.is_busy()
        {
            return;
        }
        if !profile::is_being_deleted(&self.dir) && self.is_deleted_elsewhere() {
            self.is_locked.store(false, Ordering::Relaxed);
            return self.sender.send(BackendEvent::ProfileGone);
        }
        let connected = tokio::time::timeout(CONNECT_TIMEOUT, Client::connect(&self.dir)).await;
        let is_open = !matches!(connected, Ok(Err(ClientError::NotRunning)));
        // Each event wakes the window.
        if std::mem::replace(&mut self.was_open_elsewhere, is_open) || is_open {
            self.sender.send(BackendEvent::OpenElsewhere(is_open));
        }
    }

    /// Forgets the profile at once, and leaves its files to the program that is deleting it.
    pub(super) async fn follow_deletion(&mut self) {
        self.send_stage(ProfileStage::Erasing);
        let deadline = Instant::now() + OTHER_DELETION_TIMEOUT;
        while profile::is_being_deleted(&self.dir) && Instant::now() < deadline {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        if self.is_deleted_elsewhere() {
            self.erase().await;
        } else {
            // The deletion was withdrawn.
            self.open().await;
        }
    }

    pub(super) async fn erase(&mut self) {
        self.erase_with_warning(None).await;
    }

    /// `warning` is about the part that an earlier process has erased.
    pub(super) async fn erase_with_warning(&mut self, warning: Option<NoticeText>) {
        self.send_stage(ProfileStage::Erasing);
        self.close_or_log(super::Closing::Lock).await;
        (self.passphrase, self.pending) = (None, None);
        match profiles::delete_everything(&self.dir).await {
            Err(DeleteError::NotThere { .. }) => self.sender.send(BackendEvent::Erased(warning)),
            Ok(deleted) => {
                let key =
                    deleted.is_in_key_store.then_some(NoticeText::Message("protect-key-remains"));
                let all = warning.or_else(|| remains(&deleted)).into_iter().chain(key);
                let all = all.reduce(|files, key| NoticeText::Several(vec![files, key]));
                self.sender.send(BackendEvent::Erased(all));
            }
            // Trying again opens the profile if it is intact, and otherwise continues erasing.
            Err(error) => {
                self.send_stage(ProfileStage::Broken(NoticeText::detailed("error-erase", error)))
            }
        }
    }
}

/// Names the files that were left, or whose content survives under another name.
fn remains(deleted: &Deleted) -> Option<NoticeText> {
    let (id, files) = match (&deleted.hard_linked[..], &deleted.foreign[..]) {
        ([], []) => return None,
        ([], foreign) => ("settings-erase-foreign", foreign),
        (linked, _) => ("settings-erase-linked", linked),
    };
    let files: Vec<_> = files.iter().map(|file| file.display().to_string()).collect();
    Some(NoticeText::detailed(id, files.join(", ")))
}
