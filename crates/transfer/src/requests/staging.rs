//! Content that a client hands over in parts, so that it need not write a temporary file.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;
use tortalk_api::protocol::{ErrorKind, RequestError, STAGED_BYTES_MAX};
use zeroize::Zeroizing;

/// Content is discarded this long after its last part.
const STAGE_LIFETIME: Duration = Duration::from_secs(60);
/// Maximum stages at once.
const STAGES_MAX: usize = 64;

#[derive(Default)]
pub(super) struct Staging {
    stages: BTreeMap<u64, (Instant, Zeroizing<Vec<u8>>)>,
    last_id: u64,
}

impl Staging {
    /// Appends to a stage, or starts one, and returns its id. An error discards the stage.
    pub(super) fn append(&mut self, id: Option<u64>, part: &[u8]) -> Result<u64, RequestError> {
        let mut bytes = id.map(|id| self.take(id)).transpose()?.unwrap_or_default();
        let others: usize = self.stages.values().map(|(_, bytes)| bytes.len()).sum();
        if bytes.len() + part.len() > STAGED_BYTES_MAX {
            let message = "staged content is limited to 128 MiB: send a larger file by its path";
            return Err(RequestError::new(ErrorKind::FileTooLarge, message));
        }
        if others > STAGED_BYTES_MAX || self.stages.len() >= STAGES_MAX {
            let message = "too much content is staged: send it first";
            return Err(RequestError::new(ErrorKind::Busy, message));
        }
        bytes.extend_from_slice(part);
        let id = id.unwrap_or_else(|| {
            self.last_id += 1;
            self.last_id
        });
        self.stages.insert(id, (Instant::now() + STAGE_LIFETIME, bytes));
        Ok(id)
    }

    pub(super) fn take(&mut self, id: u64) -> Result<Zeroizing<Vec<u8>>, RequestError> {
        let message = "no such stage: it was sent already, or has expired";
        let stage = self.stages.remove(&id);
        stage.map(|(_, bytes)| bytes).ok_or_else(|| RequestError::new(ErrorKind::NoFile, message))
    }

    /// Discards a stage that has expired. Returns its expiry if it is still there.
    pub(super) fn expire(&mut self, id: u64) -> Option<Instant> {
        self.stages.retain(|_, (expiry, _)| Instant::now() < *expiry);
        self.stages.get(&id).map(|(expiry, _)| *expiry)
    }
}
