//! Jumping to another part of a conversation: a search result or the newest message.

use super::{End, Thread};

impl Thread {
    /// Switches to another range. The old one stays in view until the first page of the new one
    /// arrives.
    pub(super) fn turn_to(&mut self, part: Self) {
        let mut left = std::mem::replace(self, part);
        self.parts = left.parts + 1;
        self.part = self.parts;
        let before = left.before.take();
        self.before = before.or_else(|| (!left.messages.is_empty()).then(|| Box::new(left)));
    }

    /// Drops the old range once the new one has arrived.
    pub(super) fn arrive(&mut self) {
        self.before = None;
    }

    /// Restores the old range after the new one failed to load.
    pub(super) fn turn_back(&mut self) {
        let Some(before) = self.before.take() else { return };
        let parts = self.parts;
        *self = *before;
        self.parts = parts;
        // Responses that were in flight for it have been discarded.
        for end in [&mut self.older, &mut self.newer, &mut self.since] {
            if *end == End::Asked {
                *end = End::Open;
            }
        }
    }

    /// Returns the range in view, and true if another one is loading to replace it.
    pub fn in_view(&self) -> (&Self, bool) {
        self.before.as_deref().map_or((self, false), |before| (before, true))
    }
}
