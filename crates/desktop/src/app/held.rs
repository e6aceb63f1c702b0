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
        if self.is_holding {
            ctx.request_repaint();
            if ctx.input(|input| input.viewport().visible() == Some(false)) {
                ctx.send_viewport_cmd(ViewportCommand::RequestPaintWhileHidden);
            }
        }
    }

    /// Returns the next event that may be handled now.
    pub(super) fn next_event(&mut self, source: &Receiver<BackendEvent>) -> Option<BackendEvent> {
        if !self.is_holding {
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
}
