//! "Delete everything": stops the node and erases the profile.

use tortalk_client::profiles::{self, Deleted};

use super::BackendLoop;
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, ProfileStage};

impl BackendLoop {
    pub(super) async fn erase(&mut self) {
        self.send_stage(ProfileStage::Erasing);
        self.close_or_log().await;
        (self.passphrase, self.pending) = (None, None);
        match profiles::delete_everything(&self.dir).await {
            Ok(deleted) => self.sender.send(BackendEvent::Erased(remains(&deleted))),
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
