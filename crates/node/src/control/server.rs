//! The socket in the profile's folder.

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

/// Clients at one time.
const CLIENTS_MAX: usize = 64;
/// Who has taken nothing of what is written to them for this long gives their place to
/// somebody who has none.
const STUCK_FOR: Duration = Duration::from_secs(1);
/// A client that does not read may hold up the end of the node for this long.
const FLUSH_MAX: Duration = Duration::from_secs(1);

/// Why there is no control socket.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ControlError {
    /// Something else bears the socket's name.
    #[error("{} is not a socket: move it away and start again", path.display())]
    NotASocket {
        /// The file.
        path: PathBuf,
    },
    /// The system does not let the socket be made.
    #[error(
        "{}: cannot create the control socket ({error}): check the folder's permissions",
        path.display()
    )]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
}

/// The listening socket, removed when it is dropped.
pub(crate) struct ControlSocket(Listener);

impl ControlSocket {
    /// Makes the socket in `dir`, for its owner alone. The caller holds the profile's lock.
    pub(crate) fn bind(dir: &Path) -> Result<Self, ControlError> {
        Listener::bind(dir).map(Self)
    }

    /// Serves clients until the node has stopped, and then what they still wait
    /// for.
    pub(crate) async fn serve(mut self, handle: Handle) {
        let mut clients = JoinSet::new();
        let mut places: Vec<Place> = Vec::new();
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
            if places.len() >= CLIENTS_MAX && !free_one(&mut places) {
                turn_away(&accepted);
                continue;
            }
            let (read, write) = socket::split(accepted);
            let stuck = Stuck::default();
            let write = Watched { writer: write, stuck: Arc::clone(&stuck) };
            let (read, from) = (BufReader::new(read), EventsFrom::Request);
            let served = lines::serve(handle.clone(), read, write, from, AtEnd::Close);
            let client = clients.spawn(async move {
                if let Err(error) = served.await {
                    tracing::debug!(%error, "a control client disconnected");
                }
            });
            places.push(Place { client, stuck });
        }
        let flushed = async { while clients.join_next().await.is_some() {} };
        let _slow_client = tokio::time::timeout(FLUSH_MAX, flushed).await;
    }

    async fn accept(&mut self) -> Stream {
        loop {
            match self.0.accept().await {
                Ok(stream) => return stream,
                Err(error) => {
                    // Too many open files, most likely: that ends by itself.
                    tracing::warn!(%error, "cannot accept on the control socket");
                    tokio::time::sleep(Duration::from_millis(100)).await;
                }
            }
        }
    }
}

/// Somebody who is served.
struct Place {
    client: AbortHandle,
    stuck: Stuck,
}

/// Since when somebody takes nothing of what is written to them, while they do not.
type Stuck = Arc<Mutex<Option<Instant>>>;

/// Ends the connection to whoever has been stuck longest, if that is long enough. A program
/// that was only asleep connects again and asks for what it has missed.
fn free_one(places: &mut Vec<Place>) -> bool {
    let since = |place: &Place| *place.stuck.lock().unwrap_or_else(PoisonError::into_inner);
    let stuck = places.iter().enumerate().filter_map(|(at, place)| Some((since(place)?, at)));
    let Some((since, at)) = stuck.min() else { return false };
    if since.elapsed() < STUCK_FOR {
        return false;
    }
    tracing::info!("disconnected a control client that was not reading, to make room for another");
    places.swap_remove(at).client.abort();
    true
}

/// Says why a connection is closed. Nothing was written to it, so there is room.
fn turn_away(stream: &Stream) {
    let message = format!(
        "too many clients are connected to torTalk on this profile (limit {CLIENTS_MAX}): close \
         one and try again"
    );
    let outcome = Err(RequestError::new(ErrorKind::Busy, message));
    let line = AnswerLine::<Response> { id: None, outcome }.to_line();
    if let Err(error) = socket::say_at_once(stream, &line) {
        tracing::debug!(%error, "cannot tell a control client why it was rejected");
    }
}

/// A writer that notes since when it is not taken from.
struct Watched<W> {
    writer: W,
    stuck: Stuck,
}

impl<W: AsyncWrite + Unpin> Watched<W> {
    fn note<T>(&self, poll: Poll<T>) -> Poll<T> {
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

impl<W: AsyncWrite + Unpin> AsyncWrite for Watched<W> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let poll = Pin::new(&mut self.writer).poll_write(context, bytes);
        self.note(poll)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let poll = Pin::new(&mut self.writer).poll_flush(context);
        self.note(poll)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.writer).poll_shutdown(context)
    }
}
