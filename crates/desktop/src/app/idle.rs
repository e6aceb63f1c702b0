//! Detects that the user has left a window that still has the focus.

use std::time::{Duration, SystemTime};

use eframe::egui::{Context, Event};

/// After this long without input, new messages stay unread and notify.
const IDLE_AFTER: Duration = Duration::from_secs(60);

/// Wall-clock time of the last input. `Instant` is unsuitable because it stops during suspend.
pub(super) struct Idle {
    last_input: SystemTime,
}

impl Idle {
    pub(super) fn new() -> Self {
        Self { last_input: SystemTime::now() }
    }

    /// A clock that was set back counts as idle, which the next input corrects.
    pub(super) fn is_idle(&self) -> bool {
        !self.last_input.elapsed().is_ok_and(|elapsed| elapsed < IDLE_AFTER)
    }

    /// Records the input of the current frame.
    pub(super) fn record_input(&mut self, ctx: &Context) {
        if ctx.input(|input| input.raw.events.iter().any(is_user_input)) {
            if self.is_idle() {
                // The next frame marks the visible messages as read.
                ctx.request_repaint();
            }
            self.last_input = SystemTime::now();
        }
    }
}

/// Excludes events that the desktop also causes by itself, such as the pointer leaving when the
/// screen locks.
pub(super) const fn is_user_input(event: &Event) -> bool {
    !matches!(event, Event::PointerGone | Event::WindowFocused(false) | Event::Ime(_))
}
