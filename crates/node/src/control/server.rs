//! The IPC server on the control socket in the profile directory.

use std::io;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use tokio::io::{AsyncWrite, BufReader};
use tokio::task::{AbortHandle, JoinSet};

use super::lines::{self, AtEnd, EventsFrom};
use super::protocol::{AnswerLine, ErrorKind, RequestError, Response};
use super::socket::{self, Listener, Stream};
use crate::handle::Handle;

/// Maximum concurrent clients.
const CLIENTS_MAX: usize = 64;
/// A client that has not read for this long can be evicted to make room for a new one.
const STALL_TIMEOUT: Duration = Duration::from_secs(1);
/// Maximum time a client that does not read can delay shutdown.
const FLUSH_MAX: Duration = Duration::from_secs(1);

/// An error creating the control socket.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ControlError {
    /// The path exists and is not a socket.
    #[error("{} is not a socket: move it away and start again", path.display())]
    NotASocket {
        /// The file.
        path: PathBuf,
    },
    /// The OS failed to create the socket.
    #[error(
        "{}: cannot create the control socket ({error}): check the folder's permissions",
        path.display()
    )]
    Io {
        /// The file.
        path: PathBuf,
        /// The OS error.
        error: io::Error,
    },
}

/// The listening socket, removed when it is dropped.
pub(crate) struct ControlSocket(Listener);

impl ControlSocket {
    /// Creates the socket in `dir`, accessible only to its owner. The caller holds the profile
    /// lock.
    pub(crate) fn bind(dir: &Path) -> Result<Self, ControlError> {
        Listener::bind(dir).map(Self)
    }

    /// Serves clients until the node stops, then flushes their pending output.
    pub(crate) async fn serve(mut self, handle: Handle) {
        let mut clients = JoinSet::new();
        let mut places: Vec<ClientSlot> = Vec::new();
        loop {
            let accepted = tokio::select! {
                accepted = self.accept() => accepted,
                () = handle.stopped() => break,
            };
            if !socket::is_owner(&accepted) {
                tracing::warn!("another user tried to open the control socket");
                continue;
            }
            while clients.try_join_next().is_some() {}
            places.retain(|place| !place.client.is_finished());
            if places.len() >= CLIENTS_MAX && !evict_stalled_client(&mut places) {
                reject_busy(&accepted);
                continue;
            }
            let (read, write) = socket::split(accepted);
            let stuck = StalledSince::default();
            let write = StallTrackingWriter { writer: write, stuck: Arc::clone(&stuck) };
            let (read, from) = (BufReader::new(read), EventsFrom::Request);
            let served = lines::serve(handle.clone(), read, write, from, AtEnd::Close);
            let client = clients.spawn(async move {
                if let Err(error) = served.await {
                    tracing::debug!(%error, "a control client disconnected");
                }
            });
            places.push(ClientSlot { client, stuck });
        }
        let flushed = async { while clients.join_next().await.is_some() {} };
        let _slow_client = tokio::time::timeout(FLUSH_MAX, flushed).await;
    }

    async fn accept(&mut self) -> Stream {
        loop {
            match self.0.accept().await {
                Ok(stream) => return stream,
                Err(error) => {
                    // Most likely descriptor exhaustion, which is transient.
                    tracing::warn!(%error, "cannot accept on the control socket");
                    tokio::time::sleep(Duration::from_millis(100)).await;
                }
            }
        }
    }
}

/// A connected client.
struct ClientSlot {
    client: AbortHandle,
    stuck: StalledSince,
}

/// The time since which writes to a client have been blocked, if they are.
type StalledSince = Arc<Mutex<Option<Instant>>>;

/// Evicts the client that has been stalled longest, if for long enough. A client that was merely
/// suspended can reconnect and query what it missed.
fn evict_stalled_client(places: &mut Vec<ClientSlot>) -> bool {
    let since = |place: &ClientSlot| *place.stuck.lock().unwrap_or_else(PoisonError::into_inner);
    let stuck = places.iter().enumerate().filter_map(|(at, place)| Some((since(place)?, at)));
    let Some((since, at)) = stuck.min() else { return false };
    if since.elapsed() < STALL_TIMEOUT {
        return false;
    }
    tracing::info!("disconnected a control client that was not reading, to make room for another");
    places.swap_remove(at).client.abort();
    true
}

/// Rejects a connection with a busy error. The send buffer is still empty, so this cannot block.
fn reject_busy(stream: &Stream) {
    let message = format!(
        "too many clients are connected to torTalk on this profile (limit {CLIENTS_MAX}): close \
         one and try again"
    );
    let outcome = Err(RequestError::new(ErrorKind::Busy, message));
    let line = AnswerLine::<Response> { id: None, outcome }.to_line();
    if let Err(error) = socket::send_nonblocking(stream, &line) {
        tracing::debug!(%error, "cannot tell a control client why it was rejected");
    }
}

/// A writer that records since when it has been blocked.
struct StallTrackingWriter<W> {
    writer: W,
    stuck: StalledSince,
}

impl<W: AsyncWrite + Unpin> StallTrackingWriter<W> {
    fn record_poll<T>(&self, poll: Poll<T>) -> Poll<T> {
        let mut stuck = self.stuck.lock().unwrap_or_else(PoisonError::into_inner);
        match poll {
            Poll::Ready(_) => *stuck = None,
            Poll::Pending => {
                stuck.get_or_insert_with(Instant::now);
            }
        }
        drop(stuck);
        poll
    }
}

impl<W: AsyncWrite + Unpin> AsyncWrite for StallTrackingWriter<W> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let poll = Pin::new(&mut self.writer).poll_write(context, bytes);
        self.record_poll(poll)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let poll = Pin::new(&mut self.writer).poll_flush(context);
        self.record_poll(poll)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.writer).poll_shutdown(context)
    }
}
