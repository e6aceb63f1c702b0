//! Requests pieces on a link. All downloads from the peer share one window, and take turns.

use core::ops::Range;
use std::sync::{Arc, Mutex};

use tokio::sync::{Notify, mpsc};
use tokio::time::Instant;
use tortalk_engine::files::window::Window;
use tortalk_model::FileId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_wire::{FileFrame, FileStopReason, FileWant, PieceBytes};

use crate::context::lock;

/// The answer to one request. Its pieces count towards the window until it is dropped.
pub(crate) struct Answer {
    /// The pieces, with their indices.
    pub(crate) pieces: Vec<(u32, Vec<u8>)>,
    /// The reason that some are missing, if the peer gave one.
    pub(crate) stop: Option<FileStopReason>,
    count: u32,
    fetcher: Arc<Fetcher>,
}

impl Drop for Answer {
    fn drop(&mut self) {
        self.fetcher.change(|state| state.unwritten -= self.count);
    }
}

pub(crate) struct Fetcher {
    epoch: Instant,
    requests: mpsc::UnboundedSender<FileFrame>,
    state: Mutex<State>,
    /// A fair lock, whose holder makes the next request.
    turn: tokio::sync::Mutex<()>,
    has_room: Notify,
}

#[derive(Default)]
struct State {
    window: Window<Request>,
    unwritten: u32,
    /// The pieces that have arrived on this link, and the bytes of the next.
    received: (u64, usize),
    is_closed: bool,
}

struct Request {
    pieces: Vec<(u32, Vec<u8>)>,
    to: mpsc::UnboundedSender<Answer>,
}

impl Fetcher {
    pub(super) fn new(requests: mpsc::UnboundedSender<FileFrame>) -> Self {
        let (state, turn, has_room) = Default::default();
        Self { epoch: Instant::now(), requests, state, turn, has_room }
    }

    /// Waits for room, requests the first of `pieces` and returns their end, or `None` once the
    /// link has closed. Exactly one answer follows on `to`. Cancel safe.
    pub(crate) async fn request(
        &self,
        (file_id, pieces, held): (FileId, Range<u32>, u32),
        to: &mpsc::UnboundedSender<Answer>,
    ) -> Option<u32> {
        let _turn = self.turn.lock().await;
        loop {
            {
                let mut state = Some(lock(&self.state)).filter(|state| !state.is_closed)?;
                let end = pieces.end.min(pieces.start + state.window.room(state.unwritten));
                if let Some(want) = FileWant::new(file_id, pieces.start..end, held) {
                    let request = Request { pieces: Vec::new(), to: to.clone() };
                    state.window.on_request(self.epoch.elapsed(), end - pieces.start, request);
                    // If the link has just ended, `close` answers the request.
                    let _closed = self.requests.send(FileFrame::Want(want));
                    return Some(end);
                }
            }
            self.has_room.notified().await;
        }
    }

    pub(super) fn on_piece(self: &Arc<Self>, index: u32, data: PieceBytes) {
        let answered = self.change(|state| {
            state.window.front()?.pieces.push((index, data.into_vec()));
            state.unwritten += 1;
            state.received = (state.received.0 + 1, 0);
            state.window.on_piece(self.epoch.elapsed())
        });
        answered.into_iter().for_each(|request| self.answer(request, None));
    }

    /// Records how much of the next piece has arrived. It follows every piece and stop.
    pub(super) fn on_partial_piece(&self, bytes: usize) {
        self.change(|state| {
            state.received.1 = bytes;
            state.window.on_partial_piece(self.epoch.elapsed(), bytes);
        });
    }

    /// Returns the bytes of all pieces that have arrived, whole or in part.
    pub(crate) fn received_bytes(&self) -> u64 {
        let (pieces, partial_bytes) = lock(&self.state).received;
        pieces * PIECE_BYTES as u64 + partial_bytes as u64
    }

    pub(super) fn on_stop(self: &Arc<Self>, reason: FileStopReason) {
        if let Some(request) = self.change(|state| state.window.on_stop()) {
            self.answer(request, Some(reason));
        }
    }

    pub(super) fn close(self: &Arc<Self>) {
        self.change(|state| state.is_closed = true);
        while let Some(request) = self.change(|state| state.window.on_stop()) {
            self.answer(request, None);
        }
    }

    fn answer(self: &Arc<Self>, Request { pieces, to }: Request, stop: Option<FileStopReason>) {
        let (count, fetcher) = (pieces.len() as u32, Arc::clone(self));
        // The download may have been paused or cancelled since.
        let _ended = to.send(Answer { pieces, stop, count, fetcher });
    }

    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let mut state = lock(&self.state);
        let result = change(&mut state);
        if state.is_closed || state.window.room(state.unwritten) > 0 {
            self.has_room.notify_one();
        }
        result
    }
}
