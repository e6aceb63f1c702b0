//! The outgoing message queue of one stream.
//!
//! The queue is short, so a client that reads nothing applies backpressure to its task. After a
//! timeout the task drops the queued messages, so that they no longer use any resources.
//!
//! It is not a tokio channel, because that allocates 32 slots even for an idle stream.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{self, Poll, Waker};

use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, timeout_at};
use tokio_stream::Stream;
use tonic::Status;
use tortalk_model::limits::relay::STALL_TIMEOUT;

/// Sending waits while more messages than this are queued.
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
    waiting: VecDeque<Item<T>>,
    /// True once either end has gone. Nothing is queued afterwards.
    is_closed: bool,
    end: Option<Box<Status>>,
    last_read: Instant,
    client: Option<Waker>,
    task: Option<Waker>,
    /// The queue length that the task is waiting for.
    awaited_len: Option<usize>,
}

impl<T> State<T> {
    fn close(&mut self) {
        self.is_closed = true;
        [self.client.take(), self.task.take()].into_iter().flatten().for_each(Waker::wake);
    }
}

/// The task's end.
pub(crate) struct Sender<T> {
    state: Arc<Mutex<State<T>>>,
}

/// Creates both ends.
pub(crate) fn outbox<T>(slots: impl Send + 'static) -> (Sender<T>, Outbox<T>) {
    let state = Arc::new(Mutex::new(State {
        waiting: VecDeque::new(),
        is_closed: false,
        end: None,
        last_read: Instant::now(),
        client: None,
        task: None,
        awaited_len: None,
    }));
    (Sender { state: Arc::clone(&state) }, Outbox { state, _slots: Box::new(slots) })
}

impl<T> Sender<T> {
    /// Queues a message, and then waits if the client is slow.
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
        self.send_all([(message, room)]).await
    }

    /// Like [`Self::send`], for several messages.
    pub(crate) async fn send_all(
        &self,
        messages: impl IntoIterator<Item = Item<T>>,
    ) -> Result<(), ClientGone> {
        let (client, is_short) = {
            let mut state = lock(&self.state);
            if state.is_closed {
                return Err(ClientGone);
            }
            state.waiting.extend(messages);
            (state.client.take(), state.waiting.len() <= WAITING_MAX)
        };
        client.into_iter().for_each(Waker::wake);
        // Boxed, because every task would otherwise hold the timer's memory for its whole life.
        if is_short { Ok(()) } else { Box::pin(self.wait_for_len(WAITING_MAX)).await }
    }

    /// Waits until the client has read all queued messages.
    ///
    /// # Errors
    ///
    /// As [`Sender::send`].
    pub(crate) async fn flush(&self) -> Result<(), ClientGone> {
        self.wait_for_len(0).await
    }

    /// Ends the stream with a status, after the queued messages.
    pub(crate) fn fail(self, status: Status) {
        lock(&self.state).end = Some(Box::new(status));
    }

    /// Completes when the client has dropped the stream.
    pub(crate) async fn closed(&self) {
        let _gone = poll_fn(|context| self.poll_len(context, None)).await;
    }

    async fn wait_for_len(&self, len: usize) -> Result<(), ClientGone> {
        let mut since = Instant::now();
        loop {
            let done = poll_fn(|context| self.poll_len(context, Some(len)));
            if let Ok(done) = timeout_at(since + STALL_TIMEOUT, done).await {
                return done;
            }
            let mut state = lock(&self.state);
            if state.last_read > since {
                since = state.last_read;
                continue;
            }
            // req: RLY-63
            state.waiting = VecDeque::new();
            let status = Status::deadline_exceeded("the client is not reading the stream");
            state.end = Some(Box::new(status));
            state.close();
            return Err(ClientGone);
        }
    }

    fn poll_len(
        &self,
        context: &task::Context<'_>,
        len: Option<usize>,
    ) -> Poll<Result<(), ClientGone>> {
        let mut state = lock(&self.state);
        if state.is_closed {
            return Poll::Ready(Err(ClientGone));
        }
        if len.is_some_and(|len| state.waiting.len() <= len) {
            return Poll::Ready(Ok(()));
        }
        (state.task, state.awaited_len) = (Some(context.waker().clone()), len);
        Poll::Pending
    }
}

impl<T> Drop for Sender<T> {
    fn drop(&mut self) {
        lock(&self.state).close();
    }
}

impl<T> Stream for Outbox<T> {
    type Item = Result<T, Status>;

    fn poll_next(
        self: Pin<&mut Self>,
        context: &mut task::Context<'_>,
    ) -> Poll<Option<Self::Item>> {
        let mut state = lock(&self.state);
        if let Some((message, _room)) = state.waiting.pop_front() {
            state.last_read = Instant::now();
            if state.awaited_len == Some(state.waiting.len()) {
                state.task.take().into_iter().for_each(Waker::wake);
            }
            return Poll::Ready(Some(Ok(message)));
        }
        // An idle stream holds no memory for messages.
        state.waiting = VecDeque::new();
        if state.is_closed {
            return Poll::Ready(state.end.take().map(|status| Err(*status)));
        }
        state.client = Some(context.waker().clone());
        Poll::Pending
    }
}

impl<T> Drop for Outbox<T> {
    fn drop(&mut self) {
        let mut state = lock(&self.state);
        state.waiting = VecDeque::new();
        state.close();
    }
}

fn lock<T>(state: &Mutex<State<T>>) -> MutexGuard<'_, State<T>> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;
