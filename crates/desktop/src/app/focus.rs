//! Waits for the click that gives the window the focus.
//!
//! The focus arrives before the button's press, and a row reacts only to its release. If the user
//! counted as present in between, a click on another chat would mark the open one as read and start
//! the timers of its disappearing messages.

use std::time::{Duration, Instant};

use eframe::egui::{Context, Event};

use crate::input;

/// The time in which a press belongs to the change of focus.
const PRESS_DELAY_MAX: Duration = Duration::from_millis(300);

/// The window's focus, as far as it shows that the user is looking at the open page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Focus {
    Elsewhere,
    /// The focus returned at this time, perhaps by a click that has not ended.
    Returning(Instant),
    #[default]
    Settled,
}

impl Focus {
    /// Follows the window's focus. Call it before the frame is painted.
    pub(super) fn update(&mut self, ctx: &Context, has_focus: bool) {
        if !has_focus {
            *self = Self::Elsewhere;
        } else if *self == Self::Elsewhere {
            *self = Self::Returning(Instant::now());
        }
        let Self::Returning(since) = *self else { return };
        if since.elapsed() < PRESS_DELAY_MAX || input::is_applying(ctx) {
            ctx.request_repaint_after(PRESS_DELAY_MAX);
        } else if !ctx.input(|input| input.pointer.any_down()) {
            *self = Self::Settled;
        }
    }

    /// Ends the wait if the current frame applies a click or text.
    pub(super) fn record_input(&mut self, ctx: &Context) {
        let is_complete = |event: &Event| {
            matches!(event, Event::PointerButton { pressed: false, .. } | Event::Text(_))
        };
        if matches!(self, Self::Returning(_))
            && ctx.input(|input| input.raw.events.iter().any(is_complete))
        {
            *self = Self::Settled;
            ctx.request_repaint();
        }
    }
}
