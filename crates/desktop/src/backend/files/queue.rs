//! The queue of batches that are being sent, and what becomes of them when the profile closes.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::oneshot;
use tokio::task::JoinSet;
use tokio::time::timeout;
use tortalk_client::session::Session;
use tortalk_node::control::protocol::{Request, Response};

use super::{JobContext, outgoing};
use crate::backend::{EventSender, FLUSH_TIMEOUT, send_request};
use crate::notice_text::NoticeText;
use crate::state::files::{Batch, FileEvent, KeptFiles};
use crate::state::{BackendEvent, NOTES_KEY, Notes, RequestFailure};

/// The reason for closing a profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::backend) enum Closing {
    /// The UI keeps its state, and takes back what was not sent.
    Session,
    /// The UI has dropped its state, and nothing more should be sent.
    Lock,
    /// The UI is gone.
    Quit,
}

/// The batches of one session.
#[derive(Default)]
pub(in crate::backend) struct SendQueue {
    tasks: JoinSet<()>,
    /// Closes when the batch that was submitted last has ended.
    last: Option<oneshot::Receiver<()>>,
    rests: Rests,
    /// Set to stop all batches before their next message.
    is_closed: Arc<AtomicBool>,
}

/// `Some` once the queue is closing: the batches that have ended since, in order.
#[derive(Default, Clone)]
struct Rests(Arc<Mutex<Option<Vec<Batch>>>>);

impl Rests {
    fn lock(&self) -> MutexGuard<'_, Option<Vec<Batch>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A batch that reports its rest when it is dropped, so also when its task is aborted.
pub(super) struct Unsent {
    pub(super) batch: Batch,
    pub(super) error: Option<NoticeText>,
    sender: EventSender,
    rests: Rests,
    is_closed: Arc<AtomicBool>,
}

impl Unsent {
    pub(super) fn is_stopped(&self) -> bool {
        self.batch.is_cancelled.load(Ordering::Relaxed) || self.is_closed.load(Ordering::Relaxed)
    }
}

impl Drop for Unsent {
    fn drop(&mut self) {
        if let Some(rests) = self.rests.lock().as_mut().filter(|_| self.batch.remaining() > 0) {
            rests.push(self.batch.clone());
        }
        let event = FileEvent::BatchEnded(self.batch.clone(), self.error.take());
        self.sender.send(BackendEvent::File(event));
    }
}

impl SendQueue {
    /// Sends a batch after the one before it, so that they arrive in order.
    pub(super) fn push(&mut self, job: JobContext, batch: Batch) {
        while self.tasks.try_join_next().is_some() {}
        let (done, next) = oneshot::channel::<()>();
        let previous = self.last.replace(next);
        let (sender, rests) = (job.sender.clone(), self.rests.clone());
        let is_closed = Arc::clone(&self.is_closed);
        let unsent = Unsent { batch, error: None, sender, rests, is_closed };
        self.tasks.spawn(async move {
            if let Some(previous) = previous {
                let _closed = previous.await;
            }
            outgoing::send(&job, unsent).await;
            drop(done);
        });
    }

    /// Ends all batches and returns their rests; `None` if the UI gets them, or there were none.
    pub(in crate::backend) async fn close(mut self, why: Closing) -> Option<Vec<Batch>> {
        *self.rests.lock() = Some(Vec::new());
        if why != Closing::Lock {
            self.wait().await;
        }
        // An aborted request could leave a message that is both sent and returned.
        self.is_closed.store(true, Ordering::Relaxed);
        self.wait().await;
        self.tasks.shutdown().await;
        self.rests.lock().take().filter(|_| why != Closing::Session && self.last.is_some())
    }

    async fn wait(&mut self) {
        let all = async { while self.tasks.join_next().await.is_some() {} };
        let _unfinished = timeout(FLUSH_TIMEOUT, all).await;
    }
}

/// Corrects the unsent batches in the stored notes, from which the next session takes them back.
pub(in crate::backend) async fn keep_in_notes(
    session: &Session,
    batches: &[Batch],
) -> Result<(), RequestFailure> {
    let key = NOTES_KEY.to_owned();
    let mut notes = match send_request(session, Request::Kept { key: key.clone() }).await? {
        Response::Kept { text: Some(text) } => Notes::parse(&text),
        _ => Notes::default(),
    };
    let rests: Vec<_> = batches.iter().map(KeptFiles::of_batch).collect();
    if notes.sending != rests {
        notes.sending = rests;
        send_request(session, Request::Keep { key, text: notes.to_text() }).await?;
    }
    Ok(())
}
