//! The parts that a download's and an upload's task have in common.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::time::Instant;
use tortalk_api::protocol::FileWait;
use tortalk_engine::files::budget::AutoDownload;
use tortalk_engine::files::{FileJob, Progress, Route, TransferEvent};
use tortalk_keys::relay::RelayAddress;
use tortalk_model::Backoff;
use tortalk_net::blobs::{BlobError, DropToken};

use crate::context::Context;
use crate::link::Fetcher;

/// Files per contact and direction that are transferred at once, besides a small one.
const FILES_AT_ONCE: usize = 3;
/// The largest file that can take the place for small ones.
const SMALL_BYTES_MAX: u64 = 16 * 1024 * 1024;
/// The delays between attempts to drop a blob. After the last, the blob is left to expire.
const DROP_DELAYS: [Duration; 4] =
    [Duration::ZERO, Duration::from_secs(5), Duration::from_secs(60), Duration::from_secs(900)];

/// The current instructions for a task.
#[derive(Clone)]
pub(crate) struct Orders {
    pub(crate) job: Arc<FileJob>,
    pub(crate) peer: Arc<Peer>,
    pub(crate) auto: AutoDownload,
    /// Counts the user's requests to try again at once.
    pub(crate) retries: u32,
    pub(crate) end: Option<End>,
}

/// The other side of a transfer. It is replaced when anything in it changes.
pub(crate) struct Peer {
    pub(crate) route: Arc<Route>,
    pub(crate) link: Option<Arc<Fetcher>>,
    /// When the last link closed, or the node started.
    pub(crate) unlinked_at: Instant,
    pub(crate) downloads: Arc<Slots>,
    pub(crate) uploads: Arc<Slots>,
}

/// The reason that a task ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum End {
    Finished,
    Erased,
    /// Erased, but the download starts again in another place.
    Moved,
}

impl Orders {
    pub(crate) fn link(&self) -> Option<&Arc<Fetcher>> {
        self.peer.link.as_ref().filter(|link| !link.is_closed())
    }

    /// Returns true if an attempt that began under `earlier` has to be planned again.
    fn supersede(&self, earlier: &Self) -> bool {
        let (now, then) = (&self.job.record, &earlier.job.record);
        let link = |orders: &Self| orders.peer.link.as_ref().map(Arc::as_ptr);
        now.status != then.status
            || link(self) != link(earlier)
            || self.peer.route.support != earlier.peer.route.support
            || (now.theirs != then.theirs && self.is_stopped_by_peer())
    }

    fn is_stopped_by_peer(&self) -> bool {
        use tortalk_files::ReportState::{Cancelled, Gone};
        matches!(self.job.record.their_state(), Some(Cancelled | Gone))
    }
}

/// Limits the files that move at once, so that a large one cannot hold up all small ones.
pub(crate) struct Slots {
    any: Arc<Semaphore>,
    small: Arc<Semaphore>,
}

impl Default for Slots {
    fn default() -> Self {
        Self { any: Arc::new(Semaphore::new(FILES_AT_ONCE)), small: Arc::new(Semaphore::new(1)) }
    }
}

impl Slots {
    async fn acquire(&self, size: u64) -> OwnedSemaphorePermit {
        let slot = tokio::select! {
            biased;
            slot = Arc::clone(&self.small).acquire_owned(), if size <= SMALL_BYTES_MAX => slot,
            slot = Arc::clone(&self.any).acquire_owned() => slot,
        };
        slot.expect("the semaphores are never closed")
    }
}

/// Exponential backoff after failures on one route.
#[derive(Default)]
pub(crate) struct Retry {
    delay: Option<Duration>,
    /// When the route is tried again, and what is shown until then.
    waiting: Option<(Instant, Progress)>,
}

impl Retry {
    pub(crate) fn fail(&mut self, backoff: Backoff, shown: Progress) {
        let delay = backoff.after(self.delay);
        (self.delay, self.waiting) = (Some(delay), Some((Instant::now() + delay, shown)));
    }

    /// Returns the end of the delay and its reason, unless it has passed.
    pub(crate) fn pending(&self) -> Option<(Instant, Progress)> {
        self.waiting.filter(|(until, _)| Instant::now() < *until)
    }
}

/// A task's connection to the service and the engine.
pub(crate) struct Task {
    pub(crate) context: Arc<Context>,
    /// The orders as of the last call to [`Self::refresh`].
    pub(crate) orders: Orders,
    updates: watch::Receiver<Orders>,
    shown: Progress,
}

impl Task {
    pub(crate) fn new(context: Arc<Context>, updates: watch::Receiver<Orders>) -> Self {
        let orders = updates.borrow().clone();
        Self { context, orders, updates, shown: Progress::Waiting(FileWait::Turn) }
    }

    /// Takes the latest orders. Returns true if they make earlier failures irrelevant.
    pub(crate) fn refresh(&mut self) -> bool {
        let latest = self.updates.borrow_and_update().clone();
        let before = core::mem::replace(&mut self.orders, latest);
        self.orders.retries != before.retries
            || !Arc::ptr_eq(&self.orders.peer, &before.peer)
            || self.orders.job.record.theirs != before.job.record.theirs
    }

    /// Waits for new orders, or until the deadline.
    pub(crate) async fn wait(&mut self, deadline: Option<Instant>) {
        let due = tokio::time::sleep_until(deadline.unwrap_or_else(Instant::now));
        tokio::select! {
            Ok(()) = self.updates.changed() => {}
            () = due, if deadline.is_some() => {}
            else => std::future::pending().await,
        }
    }

    /// Resolves when the current attempt has to stop.
    pub(crate) fn superseded(&self) -> impl Future<Output = ()> + use<> {
        let (mut updates, current) = (self.updates.clone(), self.orders.clone());
        async move { drop(updates.wait_for(|latest| latest.supersede(&current)).await) }
    }

    /// Resolves when the job ends.
    pub(crate) fn ended(&self) -> impl Future<Output = End> + use<> {
        let mut updates = self.updates.clone();
        async move {
            let end = updates.wait_for(|latest| latest.end.is_some()).await.map(|last| last.end);
            end.ok().flatten().unwrap_or(End::Finished)
        }
    }

    /// Waits for this file's turn.
    pub(crate) async fn take_slot(&mut self, slots: Arc<Slots>) -> OwnedSemaphorePermit {
        let acquiring = slots.acquire(self.orders.job.record.layout.size());
        tokio::pin!(acquiring);
        tokio::select! {
            biased;
            slot = &mut acquiring => return slot,
            () = std::future::ready(()) => {}
        }
        self.show(Progress::Waiting(FileWait::Turn)).await;
        acquiring.await
    }

    pub(crate) async fn show(&mut self, progress: Progress) {
        if progress != self.shown {
            self.context.show(self.orders.job.record.name, progress).await;
            self.shown = progress;
        }
    }

    /// Returns true if the last state that was shown is this one.
    pub(crate) fn shows(&self, progress: Progress) -> bool {
        self.shown == progress
    }

    /// Stores an event. Orders that reflect it are available when this returns.
    pub(crate) async fn commit(&self, event: TransferEvent) {
        self.context.commit(self.orders.job.record.name, event).await;
    }

    /// Frees the file's space at a relay, as far as that can be reached while the node runs.
    pub(crate) async fn drop_blob(&self, relay: &RelayAddress) {
        let Some(blobs) = self.context.blobs.get() else { return };
        let token = DropToken::from_bytes(*self.orders.job.contents.key().drop_token(&relay.key()));
        for delay in DROP_DELAYS {
            tokio::time::sleep(delay).await;
            if blobs.drop(relay, &token).await != Err(BlobError::Temporary) {
                return;
            }
        }
    }
}
