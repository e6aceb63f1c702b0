//! Decides when the app has a window: closing, hiding in the tray and raising.

use std::time::{Duration, Instant};

use eframe::egui::{Context, ViewportCommand};

use crate::relaunch::Presence;

/// A hidden app waits this long for a tray, which starts late at login and may restart.
const TRAY_GRACE: Duration = Duration::from_secs(5);

/// Strategy for bringing an existing window to the front.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RaiseStrategy {
    /// By a request to the window manager.
    InPlace,
    /// The same, after moving this X11 window to the current workspace.
    #[cfg(target_os = "linux")]
    X11(u32),
    /// By replacing the window: on Wayland winit can activate only a new one.
    ByReopening,
}

/// A request to open a window.
#[derive(Default)]
pub(crate) struct WindowRequest {
    /// Lets the window take the focus (xdg-activation, X11 startup notification).
    pub(crate) activation_token: Option<String>,
    pub(crate) minimized: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum WindowState {
    Open(RaiseStrategy),
    Closing,
    Absent,
}

/// A question for the user before the window closes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Question {
    /// Whether to keep running on a desktop without a tray.
    KeepRunning,
    /// Whether to quit although text is not saved.
    QuitUnsaved,
}

/// Window state that outlives any single window.
pub(super) struct Visibility {
    window: WindowState,
    #[cfg(target_os = "linux")]
    shading: Option<crate::system::shading::Shading>,
    request: Option<WindowRequest>,
    /// The app was hidden on the assumption that a tray icon shows it is running.
    relies_on_tray: bool,
    tray_missing_since: Option<Instant>,
    pub(super) question: Option<Question>,
    pub(super) is_quitting: bool,
}

impl Visibility {
    pub(super) fn new(hidden: bool) -> Self {
        Self {
            window: WindowState::Absent,
            #[cfg(target_os = "linux")]
            shading: None,
            request: (!hidden).then(WindowRequest::default),
            relies_on_tray: hidden,
            tray_missing_since: None,
            question: None,
            is_quitting: false,
        }
    }

    /// Puts the window where that of the replaced process was.
    pub(super) fn resume(&mut self, presence: Presence) {
        let minimized = presence == Presence::Minimized;
        let has_window = minimized || presence == Presence::Shown;
        self.request = has_window.then_some(WindowRequest { activation_token: None, minimized });
        self.relies_on_tray = presence == Presence::InTray;
    }

    pub(super) fn presence(&self, ctx: &Context) -> Presence {
        let is_minimized = match &self.request {
            Some(request) => request.minimized,
            None if self.is_open() => ctx.input(|input| input.viewport().minimized == Some(true)),
            None if self.relies_on_tray => return Presence::InTray,
            None => return Presence::Closed,
        };
        if is_minimized { Presence::Minimized } else { Presence::Shown }
    }

    pub(super) fn opened(&mut self, raising: RaiseStrategy) {
        self.window = WindowState::Open(raising);
        #[cfg(target_os = "linux")]
        if let RaiseStrategy::X11(window) = raising {
            self.shading = crate::system::shading::Shading::of(window).ok();
        }
        self.request = None;
        self.relies_on_tray = false;
    }

    pub(super) const fn closed(&mut self) {
        self.window = WindowState::Absent;
    }

    pub(super) const fn is_open(&self) -> bool {
        matches!(self.window, WindowState::Open(_))
    }

    /// False if the window is minimised, rolled up or covered, which it can be with the focus.
    pub(super) fn is_on_screen(&self, ctx: &Context) -> bool {
        #[cfg(target_os = "linux")]
        if self.shading.as_ref().is_some_and(|shading| shading.is_shaded()) {
            return false;
        }
        self.is_open() && ctx.input(|input| input.viewport().visible().unwrap_or(true))
    }

    /// True if there is no window and none is about to open.
    pub(super) fn is_hidden(&self) -> bool {
        self.window == WindowState::Absent && self.request.is_none()
    }

    pub(super) const fn take_request(&mut self) -> Option<WindowRequest> {
        self.request.take()
    }

    /// Shows the window and gives it the focus.
    pub(super) fn raise(&mut self, ctx: &Context, activation_token: Option<String>) {
        let activate = || {
            ctx.send_viewport_cmd(ViewportCommand::Minimized(false));
            ctx.send_viewport_cmd(ViewportCommand::Focus);
        };
        match self.window {
            WindowState::Open(RaiseStrategy::InPlace) => activate(),
            #[cfg(target_os = "linux")]
            WindowState::Open(RaiseStrategy::X11(window)) => {
                if let Err(error) = crate::system::workspace::bring_here(window) {
                    tracing::warn!("cannot move the window to this workspace: {error}");
                }
                activate();
            }
            WindowState::Open(RaiseStrategy::ByReopening) if has_focus(ctx) => {}
            _ => {
                self.request = Some(WindowRequest { activation_token, minimized: false });
                self.close(ctx);
            }
        }
    }

    pub(super) const fn is_on_wayland(&self) -> bool {
        matches!(self.window, WindowState::Open(RaiseStrategy::ByReopening))
    }

    /// Closes the window and keeps running.
    pub(super) fn close(&mut self, ctx: &Context) {
        if self.is_open() {
            self.window = WindowState::Closing;
            ctx.send_viewport_cmd(ViewportCommand::Close);
        }
    }

    pub(super) fn quit(&mut self, ctx: &Context) {
        self.is_quitting = true;
        self.close(ctx);
    }

    /// True if the user has used the window's close button.
    pub(super) fn is_close_requested(&self, ctx: &Context) -> bool {
        self.is_open() && ctx.input(|input| input.viewport().close_requested())
    }

    /// Shows the window to a user who has tried to close it or to quit.
    pub(super) fn keep_open(&mut self, ctx: &Context, question: Option<Question>) {
        self.question = question;
        if self.is_close_requested(ctx) {
            ctx.send_viewport_cmd(ViewportCommand::CancelClose);
        }
        // It may have been closed from the taskbar while minimised, or be in the tray.
        self.raise(ctx, None);
    }

    /// Minimises the window instead of closing it.
    pub(super) fn minimize(&mut self, ctx: &Context) {
        self.question = None;
        ctx.send_viewport_cmd(ViewportCommand::CancelClose);
        ctx.send_viewport_cmd(ViewportCommand::Minimized(true));
    }

    /// Gives a hidden app a place in the taskbar, without showing what is in its window.
    pub(super) fn open_minimized(&mut self) {
        if self.is_hidden() {
            self.request = Some(WindowRequest { activation_token: None, minimized: true });
        }
    }

    pub(super) fn hide_in_tray(&mut self, ctx: &Context) {
        (self.question, self.relies_on_tray) = (None, true);
        self.close(ctx);
    }

    pub(super) fn reopen_if_tray_is_missing(&mut self, ctx: &Context, has_tray: bool) {
        if has_tray || !self.relies_on_tray || !self.is_hidden() {
            self.tray_missing_since = None;
            return;
        }
        let missing_for = self.tray_missing_since.get_or_insert_with(Instant::now).elapsed();
        match TRAY_GRACE.checked_sub(missing_for) {
            Some(left) => ctx.request_repaint_after(left),
            None => self.open_minimized(),
        }
    }
}

pub(super) fn has_focus(ctx: &Context) -> bool {
    ctx.input(|input| input.viewport().focused.unwrap_or(true))
}
