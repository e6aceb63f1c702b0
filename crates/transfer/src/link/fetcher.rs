//! Requests pieces on a link. All downloads from the peer share one window.

use core::ops::Range;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio::time::Instant;
use tortalk_model::FileId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_wire::{FileFrame, FileStopReason, FileWant, PieceBytes};

use super::LinkScope;
use super::window::{WINDOW_MIN, WindowEstimator};
use crate::context::lock;

/// A request takes this share of the window. Its pieces change threads together, which costs less
/// than one at a time.
const REQUESTS_PER_WINDOW: u32 = 8;

/// The answer to one request.
pub(crate) struct Answer {
    /// The pieces, with their indices.
    pub(crate) pieces: Vec<(u32, Vec<u8>)>,
    /// The reason that some are missing, if the peer gave one.
    pub(crate) stop: Option<FileStopReason>,
    /// The request's part of the window, which is free again once the pieces are written.
    pub(crate) room: OwnedSemaphorePermit,
}

pub(crate) struct Fetcher {
    scope: LinkScope,
    /// One permit for each piece that may be requested. Closed with the link.
    room: Arc<Semaphore>,
    /// The number of permits that exist.
    size: watch::Sender<u32>,
    /// False while the next request would only wait in the path's queue.
    is_due: watch::Sender<bool>,
    requests: mpsc::UnboundedSender<FileFrame>,
    state: Mutex<State>,
}

struct State {
    /// The link has checked that answers come in this order.
    unanswered: VecDeque<Request>,
    /// The bytes that have arrived of the next piece.
    partial_bytes: usize,
    estimator: WindowEstimator,
}

struct Request {
    at: Instant,
    count: usize,
    answer: Answer,
    to: mpsc::UnboundedSender<Answer>,
}

impl Request {
    fn finish(self) {
        // The download may have been paused or cancelled since.
        let _ended = self.to.send(self.answer);
    }
}

impl Fetcher {
    pub(super) fn new(scope: LinkScope, requests: mpsc::UnboundedSender<FileFrame>) -> Self {
        let estimator = WindowEstimator::new(Instant::now());
        Self {
            scope,
            room: Arc::new(Semaphore::new(WINDOW_MIN as usize)),
            size: watch::Sender::new(WINDOW_MIN),
            is_due: watch::Sender::new(true),
            requests,
            state: Mutex::new(State { unanswered: VecDeque::new(), partial_bytes: 0, estimator }),
        }
    }

    pub(crate) const fn scope(&self) -> LinkScope {
        self.scope
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.room.is_closed()
    }

    /// Waits for room for 1 to `most` pieces. Returns `None` once the link has closed. Cancel safe.
    pub(crate) async fn reserve(&self, most: u32) -> Option<OwnedSemaphorePermit> {
        let room = self.acquire(most).await?;
        self.is_due.subscribe().wait_for(|&is_due| is_due).await.ok()?;
        Some(room)
    }

    async fn acquire(&self, most: u32) -> Option<OwnedSemaphorePermit> {
        let mut size = self.size.subscribe();
        loop {
            let count = (*size.borrow() / REQUESTS_PER_WINDOW).clamp(1, most);
            tokio::select! {
                biased;
                room = Arc::clone(&self.room).acquire_many_owned(count) => return room.ok(),
                _ = size.wait_for(|&size| size < count) => {}
            }
        }
    }

    /// Requests as many pieces as `room` has permits. Exactly one answer follows on `to`, at the
    /// latest when the link closes.
    pub(crate) fn request(
        &self,
        (file_id, pieces, held): (FileId, Range<u32>, u32),
        room: OwnedSemaphorePermit,
        to: mpsc::UnboundedSender<Answer>,
    ) {
        let (at, count) = (Instant::now(), pieces.len());
        let answer = Answer { pieces: Vec::with_capacity(count), stop: None, room };
        let request = Request { at, count, answer, to };
        let want = FileWant::new(file_id, pieces, held).expect("the window is within the limit");
        let mut state = lock(&self.state);
        if self.is_closed() {
            return request.finish();
        }
        if state.unanswered.is_empty() {
            state.estimator.resume(at);
        }
        state.unanswered.push_back(request);
        self.pace(&state);
        // If the link has just ended, `close` answers the request.
        let _closed = self.requests.send(FileFrame::Want(want));
    }

    pub(super) fn on_piece(&self, index: u32, data: PieceBytes) {
        let State { unanswered, estimator, .. } = &mut *lock(&self.state);
        let Some(request) = unanswered.front_mut() else { return };
        request.answer.pieces.push((index, data.into_vec()));
        let window = estimator.on_piece(request.at, Instant::now());
        if let Some(mut request) =
            unanswered.pop_front_if(|request| request.answer.pieces.len() == request.count)
        {
            self.resize(window, &mut request.answer.room);
            request.finish();
        }
    }

    /// Records how much of the next piece has arrived. It follows every piece and stop.
    pub(super) fn on_partial_piece(&self, bytes: usize) {
        let mut state = lock(&self.state);
        state.partial_bytes = bytes;
        if let Some(requested_at) = state.unanswered.front().map(|request| request.at)
            && bytes > 0
        {
            state.estimator.on_partial_piece(requested_at, Instant::now());
        }
        self.pace(&state);
    }

    fn pace(&self, state: &State) {
        let missing = |request: &Request| request.count - request.answer.pieces.len();
        let is_due = state.estimator.lead_bytes().is_none_or(|lead| {
            let pieces: usize = state.unanswered.iter().map(missing).sum();
            (pieces * PIECE_BYTES).saturating_sub(state.partial_bytes) <= lead
        });
        self.is_due.send_if_modified(|known| core::mem::replace(known, is_due) != is_due);
    }

    pub(super) fn on_stop(&self, reason: FileStopReason) {
        if let Some(mut request) = lock(&self.state).unanswered.pop_front() {
            request.answer.stop = Some(reason);
            request.finish();
        }
    }

    pub(super) fn close(&self) {
        let mut state = lock(&self.state);
        self.room.close();
        state.unanswered.drain(..).for_each(Request::finish);
        self.pace(&state);
    }

    /// Moves the number of permits towards `window`. Only unused and answered ones can be removed.
    fn resize(&self, window: u32, answered: &mut OwnedSemaphorePermit) {
        let (mut size, window) = (*self.size.borrow() as usize, window as usize);
        if window >= size {
            self.room.add_permits(window - size);
            size = window;
        } else {
            size -= self.room.forget_permits(size - window);
            let surplus = (size - window).min(answered.num_permits());
            answered.split(surplus).into_iter().for_each(OwnedSemaphorePermit::forget);
            size -= surplus;
        }
        self.size.send_if_modified(|known| core::mem::replace(known, size as u32) != size as u32);
    }
}
