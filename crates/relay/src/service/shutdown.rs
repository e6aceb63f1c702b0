//! Signals that end all streams at once: shutdown, a jump of the wall clock, or the loss of a
//! shared store.

use std::sync::atomic::{AtomicI64, Ordering};

use tokio::sync::watch;
use tortalk_model::Now;

/// A larger shift of the wall clock against the monotonic clock counts as a jump.
const CLOCK_JUMP_MS: u64 = 3_600_000;

/// Tells all streams when to end.
pub(crate) struct ShutdownSignal {
    state: watch::Sender<State>,
    /// The wall clock minus the monotonic clock, in milliseconds.
    offset_ms: AtomicI64,
}

#[derive(Debug, Clone, Copy, Default)]
struct State {
    is_stopping: bool,
    /// Number of times that all open streams were ended.
    resets: u64,
}

/// One stream's receiver for the signal.
#[derive(Clone)]
pub(crate) struct ShutdownListener {
    state: watch::Receiver<State>,
    resets: u64,
}

impl ShutdownSignal {
    pub(crate) fn new(now: Now) -> Self {
        Self { state: watch::Sender::default(), offset_ms: AtomicI64::new(offset_ms(now)) }
    }

    /// Ends all streams for shutdown, including future ones.
    pub(crate) fn stop(&self) {
        self.state.send_modify(|state| state.is_stopping = true);
    }

    /// Ends the current streams if the clock has jumped. Anything registered, stored or deleted
    /// under the wrong time may be invalid, so clients reconnect, learn the relay's time and redo
    /// what is needed.
    // req: RLY-71
    pub(crate) fn detect_clock_jump(&self, now: Now) {
        let (before, offset_ms) = (self.offset_ms.load(Ordering::Relaxed), offset_ms(now));
        if offset_ms.abs_diff(before) > CLOCK_JUMP_MS {
            self.offset_ms.store(offset_ms, Ordering::Relaxed);
            self.end_open_streams();
        }
    }

    /// Ends the current streams, but not future ones.
    pub(crate) fn end_open_streams(&self) {
        self.state.send_modify(|state| state.resets += 1);
    }

    /// Subscribes a new stream.
    pub(crate) fn subscribe(&self) -> ShutdownListener {
        let state = self.state.subscribe();
        let resets = state.borrow().resets;
        ShutdownListener { state, resets }
    }
}

impl ShutdownListener {
    /// Returns true if the open streams have been ended since this one began.
    pub(crate) fn is_reset(&self) -> bool {
        self.state.borrow().resets != self.resets
    }

    /// Completes when the relay stops, for a stream that needs neither the store nor the time.
    pub(crate) async fn wait_for_stop(&mut self) {
        drop(self.state.wait_for(|state| state.is_stopping).await);
    }

    /// Completes when the stream should end.
    pub(crate) async fn wait(&mut self) {
        let resets = self.resets;
        let is_over = |state: &State| state.is_stopping || state.resets != resets;
        // The sender lives as long as the relay, which the stream keeps alive.
        drop(self.state.wait_for(is_over).await);
    }
}

fn offset_ms(now: Now) -> i64 {
    now.wall.0.cast_signed().wrapping_sub(now.mono.0.cast_signed())
}
