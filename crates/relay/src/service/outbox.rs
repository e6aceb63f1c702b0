//! The outgoing message queue of one stream.
//!
//! The queue is short, so a client that reads nothing applies backpressure to its task. After a
//! timeout the task drops the queued messages, so that they no longer use any resources.

use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{self, Poll};

use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio_stream::Stream;
use tonic::Status;
use tortalk_model::limits::relay::STALL_TIMEOUT;

/// Maximum number of queued messages.
const WAITING_MAX: usize = 16;

/// The client has disconnected or stopped reading (RLY-63).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ClientGone;

/// The client's end: a stream of messages, followed by a status if the stream failed.
pub struct Outbox<T> {
    state: Arc<Mutex<State<T>>>,
    /// The slots that the stream holds until the client drops it.
    _slots: Box<dyn Send>,
}

/// A message and the permit that it holds until it is sent.
type Item<T> = (T, Option<OwnedSemaphorePermit>);

struct State<T> {
    waiting: Option<mpsc::Receiver<Item<T>>>,
    end: Option<Status>,
}

/// The task's end.
pub(crate) struct Sender<T> {
    channel: mpsc::Sender<Item<T>>,
    state: Arc<Mutex<State<T>>>,
}

/// Creates both ends.
pub(crate) fn outbox<T>(places: impl Send + 'static) -> (Sender<T>, Outbox<T>) {
    let (channel, receiver) = mpsc::channel(WAITING_MAX);
    let state = Arc::new(Mutex::new(State { waiting: Some(receiver), end: None }));
    let places = Box::new(places);
    (Sender { channel, state: Arc::clone(&state) }, Outbox { state, _slots: places })
}

impl<T> Sender<T> {
    /// Sends a message, waiting if the client is slow.
    ///
    /// # Errors
    ///
    /// [`ClientGone`] if the client has disconnected or has read nothing for 60 s. The task should
    /// then end.
    pub(crate) async fn send(
        &self,
        message: T,
        room: Option<OwnedSemaphorePermit>,
    ) -> Result<(), ClientGone> {
        self.with_stall_timeout(self.channel.send((message, room))).await
    }

    /// Waits until the client has read all queued messages.
    ///
    /// # Errors
    ///
    /// As [`Sender::send`].
    pub(crate) async fn flush(&self) -> Result<(), ClientGone> {
        self.with_stall_timeout(self.channel.reserve_many(WAITING_MAX)).await.map(drop)
    }

    async fn with_stall_timeout<R, E>(
        &self,
        done: impl Future<Output = Result<R, E>>,
    ) -> Result<R, ClientGone> {
        if let Ok(done) = tokio::time::timeout(STALL_TIMEOUT, done).await {
            return done.map_err(|_| ClientGone);
        }
        // req: RLY-63
        let mut state = lock(&self.state);
        state.waiting = None;
        state.end = Some(Status::deadline_exceeded("the client is not reading the stream"));
        Err(ClientGone)
    }

    /// Ends the stream with a status, after the queued messages.
    pub(crate) fn fail(self, status: Status) {
        lock(&self.state).end = Some(status);
    }

    /// Completes when the client has dropped the stream.
    pub(crate) async fn closed(&self) {
        self.channel.closed().await;
    }
}

impl<T> Stream for Outbox<T> {
    type Item = Result<T, Status>;

    fn poll_next(
        self: Pin<&mut Self>,
        context: &mut task::Context<'_>,
    ) -> Poll<Option<Self::Item>> {
        let mut state = lock(&self.state);
        if let Some(waiting) = &mut state.waiting
            && let Some((message, _room)) = task::ready!(waiting.poll_recv(context))
        {
            return Poll::Ready(Some(Ok(message)));
        }
        state.waiting = None;
        Poll::Ready(state.end.take().map(Err))
    }
}

fn lock<T>(state: &Mutex<State<T>>) -> MutexGuard<'_, State<T>> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;
