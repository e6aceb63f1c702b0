//! The errors of blob transfers.

use std::time::Duration;

use tonic::{Code, Status};
use tortalk_rpc::blobs::BlobRefusal;

/// The reason a blob operation failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BlobError {
    /// The relay is too old, or its operator has turned the service off.
    #[error("the relay does not store attachments")]
    NoService,
    /// The blob has more pieces than the relay allows.
    #[error("the attachment is larger than the relay allows")]
    TooLarge {
        /// The relay's limit.
        pieces_max: u32,
    },
    /// The mailbox's quota, the relay's quota or its disk is full.
    #[error("the relay has no room for the attachment")]
    QuotaFull,
    /// The blob is unknown, dropped or expired.
    #[error("the relay does not have the attachment")]
    NotFound,
    /// The stamp, mailbox or expiry is not valid, the blob exists with another description, or it
    /// has been downloaded too often.
    #[error("the relay refused the request")]
    Refused,
    /// Safety or the TLS policy forbids the connection, or the server lacks the pinned key.
    #[error("no permitted connection to the relay is possible")]
    NotAllowed,
    /// The relay is unreachable or busy, the transfer stalled, or the route changed.
    #[error("the connection to the relay failed")]
    Temporary,
    /// The relay violated the protocol.
    #[error("the relay sent an invalid response")]
    Protocol,
    /// The caller declared no pieces, or passed one that does not belong to the blob.
    #[error("internal error: not a piece of this blob")]
    InvalidPiece,
}

impl BlobError {
    pub(super) const fn from_refusal(refusal: BlobRefusal) -> Self {
        match refusal {
            BlobRefusal::TooLarge(pieces_max) => Self::TooLarge { pieces_max },
            BlobRefusal::Full => Self::QuotaFull,
            BlobRefusal::Stamp | BlobRefusal::Expiry | BlobRefusal::Conflict => Self::Refused,
            _ => Self::Temporary,
        }
    }

    pub(super) fn from_status(status: &Status) -> Self {
        match status.code() {
            Code::Unimplemented => Self::NoService,
            Code::NotFound => Self::NotFound,
            Code::PermissionDenied | Code::Unauthenticated => Self::Refused,
            Code::InvalidArgument | Code::OutOfRange => Self::Protocol,
            _ => Self::Temporary,
        }
    }
}

/// Waits up to `limit` for one response.
pub(super) async fn within<T>(
    limit: Duration,
    response: impl Future<Output = Result<T, Status>>,
) -> Result<T, BlobError> {
    let response = tokio::time::timeout(limit, response).await.map_err(|_| BlobError::Temporary)?;
    response.map_err(|status| BlobError::from_status(&status))
}
