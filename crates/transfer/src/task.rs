//! The connection between an attempt's task and the scheduler.

use std::sync::Arc;

use tortalk_engine::files::FileJob;
use tortalk_engine::files::scheduler::{Failure, Feedback, TransferId};
use tortalk_net::blobs::{BlobError, Blobs};

use crate::Transfers;
use crate::context::Context;
use crate::disk::DiskError;

#[derive(Clone)]
pub(crate) struct Task {
    pub(crate) service: Transfers,
    pub(crate) id: TransferId,
    /// The job as it was when the attempt began.
    pub(crate) job: Arc<FileJob>,
}

impl Task {
    pub(crate) fn context(&self) -> &Context {
        &self.service.context
    }

    pub(crate) fn blobs(&self) -> Result<&Blobs, Failure> {
        self.context().blobs.get().ok_or(Failure::Unreachable)
    }

    pub(crate) fn report(&self, feedback: Feedback) {
        self.service.report(self.id, feedback);
    }
}

impl From<DiskError> for Failure {
    fn from(error: DiskError) -> Self {
        tracing::debug!("a transfer has stopped: {error}");
        match error {
            DiskError::Full => Self::DiskFull,
            DiskError::Changed => Self::Changed,
            DiskError::BadPiece => Self::BadData,
            DiskError::Cancelled | DiskError::Io(_) => Self::DiskError,
        }
    }
}

pub(crate) fn relay_failure(error: BlobError) -> Failure {
    match error {
        BlobError::NoService => Failure::NoService,
        BlobError::TooLarge { pieces_max } => Failure::TooLarge(pieces_max),
        BlobError::QuotaFull => Failure::RelayFull,
        BlobError::NotFound => Failure::Incomplete,
        BlobError::NotAllowed | BlobError::Temporary => Failure::Unreachable,
        _ => Failure::Refused,
    }
}
