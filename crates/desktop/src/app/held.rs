//! Requests from outside the window, which wait for the input that was queued before them.
//!
//! After a stall they would otherwise close the window or open another chat first, and the queued
//! text would be lost or go to the wrong person.

use std::collections::VecDeque;
use std::sync::mpsc::Receiver;

use crate::state::BackendEvent;

#[derive(Default)]
pub(super) struct HeldRequests {
    events: VecDeque<BackendEvent>,
    /// The user has used the window's close button.
    pub(super) close: bool,
}

impl HeldRequests {
    /// Returns the next event that may be handled now.
    pub(super) fn next_event(
        &mut self,
        source: &Receiver<BackendEvent>,
        has_input: bool,
    ) -> Option<BackendEvent> {
        if !has_input {
            return self.events.pop_front().or_else(|| source.try_recv().ok());
        }
        for event in source.try_iter() {
            match event {
                BackendEvent::Quit
                | BackendEvent::Tray(_)
                | BackendEvent::Raise(_)
                | BackendEvent::ShowChat(_)
                | BackendEvent::Invite(_) => self.events.push_back(event),
                event => return Some(event),
            }
        }
        None
    }

    pub(super) fn is_empty(&self) -> bool {
        self.events.is_empty() && !self.close
    }
}
