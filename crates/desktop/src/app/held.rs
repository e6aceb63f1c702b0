//! Requests from outside the window, which wait for the input that was queued before them.
//!
//! After a stall they would otherwise close the window or open another chat first, and the queued
//! text would be lost or go to the wrong person.

use std::collections::VecDeque;
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};

use eframe::egui::{Context, ViewportCommand};

use crate::input;
use crate::state::BackendEvent;

/// The longest wait for a frame. Wayland gives none to a window that is out of view.
const FRAME_WAIT_MAX: Duration = Duration::from_secs(2);

#[derive(Default)]
pub(super) struct HeldRequests {
    events: VecDeque<BackendEvent>,
    /// The number of `events` that may be handled now.
    released: usize,
    has_window: bool,
    /// The user has used the window's close button.
    pub(super) close: bool,
    /// While input is queued: the latest frame's number, and when it was first seen.
    progress: Option<(u64, Instant)>,
    /// True while requests have to wait.
    pub(super) is_holding: bool,
}

impl HeldRequests {
    /// Determines whether requests have to wait, and keeps the queued input moving.
    pub(super) fn update(&mut self, ctx: &Context, has_window: bool) {
        let frame = (has_window && input::is_applying(ctx)).then(|| ctx.cumulative_pass_nr());
        let earlier = self.progress.filter(|(seen, _)| Some(*seen) == frame);
        self.progress = frame.map(|frame| earlier.unwrap_or_else(|| (frame, Instant::now())));
        self.is_holding = self.progress.is_some_and(|(_, at)| at.elapsed() < FRAME_WAIT_MAX);
        // A later pass of the same frame has no newer input.
        let has_all_input = !self.is_holding && ctx.current_pass_index() == 0;
        self.released = if has_all_input || !has_window { self.events.len() } else { 0 };
        self.has_window = has_window;
        if self.is_holding {
            ctx.request_repaint();
            if ctx.input(|input| input.viewport().visible() == Some(false)) {
                ctx.send_viewport_cmd(ViewportCommand::RequestPaintWhileHidden);
            }
        }
    }

    /// Returns the next event that may be handled now. A request waits for the next frame at least,
    /// because a stall may have begun after this frame's input was read.
    pub(super) fn next_event(
        &mut self,
        ctx: &Context,
        source: &Receiver<BackendEvent>,
    ) -> Option<BackendEvent> {
        if self.released > 0 {
            self.released -= 1;
            return self.events.pop_front();
        }
        for event in source.try_iter() {
            if !(self.has_window && is_request(&event)) {
                return Some(event);
            }
            self.events.push_back(event);
        }
        if !self.events.is_empty() {
            ctx.request_repaint();
        }
        None
    }
}

const fn is_request(event: &BackendEvent) -> bool {
    matches!(
        event,
        BackendEvent::Quit
            | BackendEvent::Tray(_)
            | BackendEvent::Raise(_)
            | BackendEvent::ShowChat(_)
            | BackendEvent::Invite(_)
    )
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use eframe::egui::{Event, RawInput};

    use super::*;
    use crate::input::InputQueue;
    use crate::state::PersonId;

    #[test]
    fn a_request_waits_for_input_that_its_frame_has_not_read() {
        let (ctx, mut held) = (Context::default(), HeldRequests::default());
        ctx.add_plugin(InputQueue::default());
        let (sender, source) = mpsc::channel();
        sender.send(BackendEvent::ShowChat(PersonId::new("carol"))).expect("a receiver");
        let is_handled = [vec![], vec![Event::Text("for Bob".into())], vec![]].map(|events| {
            let mut is_handled = false;
            let mut output = ctx.run_ui(RawInput { events, ..RawInput::default() }, |ui| {
                held.update(ui.ctx(), true);
                is_handled |= held.next_event(ui.ctx(), &source).is_some();
                ui.ctx().request_discard("a second pass");
            });
            output.textures_delta.clear();
            is_handled
        });
        assert_eq!(is_handled, [false, false, true]);
    }
}
