//! Jumping to another part of a conversation: a search result or the newest message.

use super::{LoadState, Thread};

impl Thread {
    /// Switches to another range. The old one stays in view until the first page of the new one
    /// arrives.
    pub(super) fn start_jump(&mut self, part: Self) {
        let mut left = std::mem::replace(self, part);
        self.last_generation = left.last_generation + 1;
        self.generation = self.last_generation;
        let before = left.previous.take();
        self.previous = before.or_else(|| (!left.messages.is_empty()).then(|| Box::new(left)));
    }

    /// Drops the old range once the new one has arrived.
    pub(super) fn finish_jump(&mut self) {
        self.previous = None;
    }

    /// Restores the old range after the new one failed to load.
    pub(super) fn cancel_jump(&mut self) {
        let Some(before) = self.previous.take() else { return };
        let parts = self.last_generation;
        *self = *before;
        self.last_generation = parts;
        // Responses that were in flight for it have been discarded.
        for end in [&mut self.older, &mut self.newer, &mut self.since] {
            if *end == LoadState::Loading {
                *end = LoadState::MayHaveMore;
            }
        }
    }

    /// Returns the range in view, and true if another one is loading to replace it.
    pub fn in_view(&self) -> (&Self, bool) {
        self.previous.as_deref().map_or((self, false), |before| (before, true))
    }
}
