//! The start of a process that replaces one which has locked or erased the profile.

use tortalk_node::profile;

use super::BackendLoop;
use crate::notice_text::NoticeText;
use crate::options::Resume;
use crate::state::{BackendEvent, ProfileStage};

impl BackendLoop {
    pub(super) async fn resume(&mut self, resume: Resume) {
        self.sender.send(BackendEvent::Opening(self.dir.clone()));
        match resume {
            // Only the profile's own state leads to an erasure, never the arguments alone.
            Resume::Erased { is_key_linked } if self.is_deleted_elsewhere() => {
                let warning = NoticeText::Message("settings-erase-linked");
                self.erase_with_warning(is_key_linked.then_some(warning)).await;
            }
            // Opening would ask the key store, or use another process's node.
            _ if matches!(profile::needs_passphrase(&self.dir), Ok(true)) => {
                self.send_stage(ProfileStage::Locked { busy: false, wrong: false });
                self.watch_locked_profile().await;
            }
            _ => self.open().await,
        }
    }
}
