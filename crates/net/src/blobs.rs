//! The client of a relay's blob service (spec/blobs.md).
//!
//! Every call opens its own connection, so a transfer never delays messages, and through Tor a
//! relay cannot link it to a mailbox's other connections. Dropping a call's future, an [`Uploader`]
//! or a [`Downloader`] closes the connection. A transfer times out only if it makes no progress,
//! and nothing is retried here.

mod download;
mod error;
mod upload;

use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use tortalk_keys::relay::RelayAddress;
pub use tortalk_rpc::blobs::{
    BlobId, BlobLimits, Bytes, DropHash, DropToken, PIECE_BYTES, PIECES_MAX, WriteToken,
};
use tortalk_rpc::blobs::{GetBlob, PieceSet};
use tortalk_rpc::v1;

use crate::relays::RelayContext;
use crate::relays::bulk::connect;
pub use download::Downloader;
pub use error::BlobError;
use error::within;
pub use upload::{Upload, Uploader};

/// A client for the blob service of any relay, from [`crate::relays::Relays::blobs`].
/// Its methods need a tokio runtime.
#[derive(Clone)]
pub struct Blobs {
    context: Arc<RelayContext>,
}

impl Blobs {
    pub(crate) const fn new(context: Arc<RelayContext>) -> Self {
        Self { context }
    }

    /// Returns a relay's limits, or `None` if it has no blob service.
    ///
    /// # Errors
    ///
    /// [`BlobError`] if the relay cannot be asked.
    pub async fn limits(&self, relay: &RelayAddress) -> Result<Option<BlobLimits>, BlobError> {
        let mut connection = connect(&self.context, relay).await?;
        let call = connection.client.get_blob_limits(v1::GetBlobLimitsRequest {});
        match within(connection.stall, call).await {
            Err(BlobError::NoService) => Ok(None),
            response => Ok(Some(response?.into_inner().into())),
        }
    }

    /// Creates a blob, or reopens the one with this write token to add pieces.
    ///
    /// # Errors
    ///
    /// [`BlobError`] if the relay cannot be reached or refuses the blob.
    pub async fn put(&self, relay: &RelayAddress, upload: Upload) -> Result<Uploader, BlobError> {
        let open = upload.stamp_for(&relay.key())?;
        Uploader::open(connect(&self.context, relay).await?, open).await
    }

    /// Downloads the pieces in `ranges` that the relay holds now, in ascending order.
    ///
    /// # Errors
    ///
    /// [`BlobError`] if the relay cannot be reached or does not serve the blob.
    pub async fn get(
        &self,
        relay: &RelayAddress,
        id: BlobId,
        ranges: Vec<Range<u32>>,
    ) -> Result<Downloader, BlobError> {
        let get = GetBlob::new(id, PieceSet::from_ranges(ranges));
        Downloader::open(connect(&self.context, relay).await?, get).await
    }

    /// Deletes a blob. Also succeeds if the relay does not have it.
    ///
    /// # Errors
    ///
    /// [`BlobError`] if the relay cannot be asked.
    pub async fn drop(&self, relay: &RelayAddress, token: &DropToken) -> Result<(), BlobError> {
        let mut connection = connect(&self.context, relay).await?;
        let call = connection.client.drop_blob(v1::DropBlobRequest::from(token));
        within(connection.stall, call).await.map(drop)
    }
}

impl fmt::Debug for Blobs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Blobs").finish_non_exhaustive()
    }
}
