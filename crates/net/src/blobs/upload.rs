//! The upload of one blob.
//!
//! A task reads the relay's acknowledgements and owns the connection, so that progress and failures
//! are seen while the caller is busy or blocked.

use std::fmt;
use std::ops::Range;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;
use tortalk_model::{MailboxKey, RelayKey, UnixMillis};
use tortalk_rpc::blobs::{
    BlobOpen, Bytes, DropHash, Piece, PieceSet, PutAnswer, PutStep, WriteToken,
};
use tortalk_rpc::v1;
use zeroize::Zeroizing;

use super::error::{BlobError, within};
use crate::relays::bulk::BlobConnection;

/// Maximum pieces queued for the connection.
const QUEUED_PIECES_MAX: usize = 4;
/// The time to wait for a relay's reason after it has stopped reading.
const REASON_TIMEOUT: Duration = Duration::from_secs(5);

/// The description of a blob to upload, with the key that permits it.
#[derive(Clone)]
pub struct Upload {
    open: BlobOpen,
    deposit_key: Zeroizing<[u8; 32]>,
}

impl Upload {
    /// Describes a blob of `count` pieces that is charged to `mailbox`.
    pub fn new(
        mailbox: MailboxKey,
        deposit_key: &[u8; 32],
        write_token: WriteToken,
        drop_hash: DropHash,
        count: u32,
        expires: UnixMillis,
    ) -> Self {
        let open = BlobOpen::new(mailbox, write_token, drop_hash, count, expires);
        Self { open, deposit_key: Zeroizing::new(*deposit_key) }
    }

    pub(super) fn stamp_for(self, relay: &RelayKey) -> Result<BlobOpen, BlobError> {
        let mut open = self.open;
        open.stamp = open.compute_stamp(relay, &self.deposit_key);
        if open.count == 0 { Err(BlobError::InvalidPiece) } else { Ok(open) }
    }
}

impl fmt::Debug for Upload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Upload").field("count", &self.open.count).finish_non_exhaustive()
    }
}

/// A running upload. Dropping it closes its connection, and the relay keeps the pieces that have
/// arrived.
pub struct Uploader {
    requests: mpsc::Sender<v1::PutBlobRequest>,
    shared: Arc<Shared>,
    /// Closed once the task has set [`Shared::result`].
    durable: watch::Receiver<u32>,
    task: JoinHandle<()>,
    held: PieceSet,
    expires: UnixMillis,
    count: u32,
}

/// The state that an uploader shares with its task.
#[derive(Default)]
struct Shared {
    /// The number of pieces passed to the connection.
    sent: AtomicU32,
    /// Set before the last message is passed to the connection.
    finishing: OnceLock<()>,
    result: OnceLock<Result<(), BlobError>>,
}

impl Uploader {
    pub(super) async fn open(
        mut connection: BlobConnection,
        open: BlobOpen,
    ) -> Result<Self, BlobError> {
        let (count, stall) = (open.count, connection.stall);
        let (requests, queue) = mpsc::channel(QUEUED_PIECES_MAX);
        requests.try_send(PutStep::Open(open).into()).map_err(|_| BlobError::Temporary)?;
        let call = connection.client.put_blob(ReceiverStream::new(queue));
        let mut responses = within(stall, call).await?.into_inner();
        let (held, expires) = match parse(within(stall, responses.message()).await?)? {
            PutAnswer::Opened { held, expires } if held.end() <= count => (held, expires),
            _ => return Err(BlobError::Protocol),
        };
        let (shared, (progress, durable)) = (Arc::<Shared>::default(), watch::channel(0));
        let (state, queue) = (Arc::clone(&shared), requests.downgrade());
        let task = tokio::spawn(async move {
            let result =
                read_acknowledgements(connection, responses, queue, &state, &progress).await;
            state.result.get_or_init(|| result);
        });
        Ok(Self { requests, shared, durable, task, held, expires, count })
    }

    /// Returns the pieces that were durable when the upload opened, as ascending ranges.
    pub fn held(&self) -> Vec<Range<u32>> {
        self.held.ranges()
    }

    /// Returns the expiry that the relay has granted.
    pub const fn expires(&self) -> UnixMillis {
        self.expires
    }

    /// Returns `n` if the first `n` pieces passed to [`Uploader::send`] are durable.
    pub fn durable(&self) -> u32 {
        *self.durable.borrow()
    }

    /// Subscribes to [`Uploader::durable`]. The channel closes when the upload ends.
    pub fn progress(&self) -> watch::Receiver<u32> {
        self.durable.clone()
    }

    /// Queues a piece, waiting while the relay is behind. If the call is cancelled, the piece is
    /// not sent.
    ///
    /// # Errors
    ///
    /// [`BlobError::InvalidPiece`] for a wrong index or length, or for more pieces than the blob
    /// has. Otherwise the error that has ended the upload.
    pub async fn send(&mut self, index: u32, piece: Bytes) -> Result<(), BlobError> {
        let piece = Piece::new(index, piece).map_err(|_| BlobError::InvalidPiece)?;
        if index >= self.count || self.shared.sent.load(Ordering::SeqCst) >= self.count {
            return Err(BlobError::InvalidPiece);
        }
        let permit = self.reserve().await?;
        self.shared.sent.fetch_add(1, Ordering::SeqCst);
        permit.send(PutStep::Piece(piece).into());
        Ok(())
    }

    /// Marks the blob as finished, so that it is kept until it expires even if pieces are missing.
    /// Returns once that mark and all sent pieces are durable.
    ///
    /// # Errors
    ///
    /// The error that has ended the upload.
    pub async fn finish(self) -> Result<(), BlobError> {
        let permit = self.reserve().await?;
        self.shared.finishing.get_or_init(|| ());
        permit.send(PutStep::Finish.into());
        self.ended().await
    }

    /// Waits for room in the queue.
    async fn reserve(&self) -> Result<mpsc::Permit<'_, v1::PutBlobRequest>, BlobError> {
        tokio::select! {
            biased;
            ended = self.ended() => Err(ended.err().unwrap_or(BlobError::Protocol)),
            Ok(permit) = self.requests.reserve() => Ok(permit),
            () = self.closed_without_reason() => Err(BlobError::Temporary),
        }
    }

    /// Completes if the relay has stopped reading, and its reason does not follow.
    async fn closed_without_reason(&self) {
        self.requests.closed().await;
        tokio::time::sleep(REASON_TIMEOUT).await;
    }

    /// Waits for the task's result.
    async fn ended(&self) -> Result<(), BlobError> {
        let mut durable = self.durable.clone();
        while durable.changed().await.is_ok() {}
        self.shared.result.get().copied().unwrap_or(Err(BlobError::Temporary))
    }
}

impl Drop for Uploader {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl fmt::Debug for Uploader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Uploader").field("durable", &self.durable()).finish_non_exhaustive()
    }
}

/// Publishes acknowledgements until the upload has finished or failed.
async fn read_acknowledgements(
    connection: BlobConnection,
    mut responses: Streaming<v1::PutBlobResponse>,
    queue: mpsc::WeakSender<v1::PutBlobRequest>,
    shared: &Shared,
    progress: &watch::Sender<u32>,
) -> Result<(), BlobError> {
    let (sent, is_finishing) =
        (|| shared.sent.load(Ordering::SeqCst), || shared.finishing.get().is_some());
    loop {
        let durable = *progress.borrow();
        // A caller that sends nothing is not a stalled relay. The queue counts too, because a relay
        // could acknowledge pieces without reading them.
        let is_queued = queue.upgrade().is_some_and(|queue| queue.capacity() < QUEUED_PIECES_MAX);
        let is_answer_due = sent() > durable || is_queued || is_finishing();
        let response = match timeout(connection.stall, responses.message()).await {
            Ok(response) => response.map_err(|status| BlobError::from_status(&status))?,
            Err(_) if is_answer_due => return Err(BlobError::Temporary),
            Err(_) => continue,
        };
        // req: BLB-26
        match parse(response)? {
            PutAnswer::Stored(pieces) if durable < pieces && pieces <= sent() => {
                progress.send_replace(pieces);
            }
            PutAnswer::Finished(pieces) if is_finishing() && pieces == sent() => {
                progress.send_replace(pieces);
                return Ok(());
            }
            _ => return Err(BlobError::Protocol),
        }
    }
}

/// Converts a response. A refusal and the end of the stream are errors.
fn parse(response: Option<v1::PutBlobResponse>) -> Result<PutAnswer, BlobError> {
    match response.ok_or(BlobError::Temporary)?.try_into() {
        Ok(PutAnswer::Refused(refusal)) => Err(BlobError::from_refusal(refusal)),
        Ok(answer) => Ok(answer),
        Err(_) => Err(BlobError::Protocol),
    }
}
