//! The download of one blob.

use std::fmt;

use tokio::time::Instant;
use tonic::Streaming;
use tortalk_rpc::blobs::{Bytes, GetAnswer, GetBlob, PieceSet};
use tortalk_rpc::v1;

use super::error::{BlobError, within};
use crate::relays::bulk::BlobConnection;

/// A running download. Dropping it closes its connection.
pub struct Downloader {
    /// The stream, or the result of every further call once it has ended.
    stream: Result<Stream, Option<BlobError>>,
    wanted: PieceSet,
    count: u32,
    /// The number of pieces that the relay has announced and not yet sent.
    remaining: u32,
    /// The lowest index that may come next.
    next_index: u32,
    /// The time at which the wait for the next piece began. It is kept here, so that a caller who
    /// keeps cancelling the wait still sees a timeout.
    waiting_since: Option<Instant>,
}

struct Stream {
    connection: BlobConnection,
    responses: Streaming<v1::GetBlobResponse>,
}

impl Downloader {
    pub(super) async fn open(
        mut connection: BlobConnection,
        get: GetBlob,
    ) -> Result<Self, BlobError> {
        let (wanted, stall) = (get.wanted.clone(), connection.stall);
        let call = connection.client.get_blob(v1::GetBlobRequest::from(get));
        let mut responses = within(stall, call).await?.into_inner();
        let first = within(stall, responses.message()).await?.ok_or(BlobError::Temporary)?;
        let Ok(GetAnswer::Found { count, sending }) = first.try_into() else {
            return Err(BlobError::Protocol);
        };
        let stream = if sending > 0 { Ok(Stream { connection, responses }) } else { Err(None) };
        Ok(Self { stream, wanted, count, remaining: sending, next_index: 0, waiting_since: None })
    }

    /// Returns the number of pieces in the whole blob, as the relay reports it.
    pub const fn count(&self) -> u32 {
        self.count
    }

    /// Returns the next piece and its index, or `None` once the relay has sent all that it holds.
    /// Cancelling the call loses nothing.
    ///
    /// # Errors
    ///
    /// [`BlobError`] if the download has failed, in this and every later call.
    pub async fn next(&mut self) -> Result<Option<(u32, Bytes)>, BlobError> {
        let stream = match &mut self.stream {
            Ok(stream) => stream,
            Err(end) => return end.map_or(Ok(None), Err),
        };
        let waited = self.waiting_since.get_or_insert_with(Instant::now).elapsed();
        let limit = stream.connection.stall.saturating_sub(waited);
        let response = within(limit, stream.responses.message()).await;
        self.waiting_since = None;
        let piece = response.and_then(|response| self.accept(response));
        if piece.is_err() || self.remaining == 0 {
            self.stream = Err(piece.as_ref().err().copied());
        }
        piece.map(Some)
    }

    fn accept(&mut self, response: Option<v1::GetBlobResponse>) -> Result<(u32, Bytes), BlobError> {
        let Ok(GetAnswer::Piece(piece)) = response.ok_or(BlobError::Temporary)?.try_into() else {
            return Err(BlobError::Protocol);
        };
        let index = piece.index();
        // req: BLB-26
        if index < self.next_index || index >= self.count || !self.wanted.contains(index) {
            return Err(BlobError::Protocol);
        }
        (self.next_index, self.remaining) = (index + 1, self.remaining - 1);
        Ok((index, piece.into_data()))
    }
}

impl fmt::Debug for Downloader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Downloader").field("remaining", &self.remaining).finish_non_exhaustive()
    }
}
