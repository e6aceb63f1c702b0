//! Control requests about attachments (spec/attachments.md).

use data_encoding::BASE64;
use serde_json::json;
use tortalk_node::control::protocol::{FILE_PART_BYTES_MAX, FileState, Request, Response};

use super::NodeTarget;
use crate::protocol::{ControlError, ControlResult};

impl NodeTarget {
    pub(super) async fn send_file(&self, to: String, size: usize) -> ControlResult {
        let mut stage = None;
        for start in (0..size.max(1)).step_by(FILE_PART_BYTES_MAX) {
            let part = (start..size.min(start + FILE_PART_BYTES_MAX)).map(|at| (at % 251) as u8);
            let data = BASE64.encode(&Vec::from_iter(part));
            stage = match self.request(Request::StageFile { stage, data }).await? {
                Response::Staged { stage } => Some(stage),
                _ => return Err(ControlError::Unsupported),
            };
        }
        let (name, caption) = (Some("pattern.bin".to_owned()), String::new());
        let (path, reply_to, media) = (None, None, None);
        self.queue(Request::SendFile { to, path, stage, name, caption, reply_to, media }).await
    }

    pub(super) async fn file(&self, id: String) -> ControlResult {
        let Response::Item { item } = self.request(Request::Item { id }).await? else {
            return Err(ControlError::Unsupported);
        };
        let state = match item.file.map(|file| file.state) {
            Some(FileState::Complete) => "complete",
            Some(FileState::Cancelled) => "cancelled",
            _ => "other",
        };
        Ok(json!({"state": state}))
    }
}
