//! The event loop: runs the app with a window or without one.
//!
//! Wayland lets a client neither hide its window nor raise it later, so on every platform
//! "hidden" means that there is no window. The app and its node outlive each window.

mod clipboard;
#[cfg(target_os = "linux")]
mod key_filter;
mod moves;
#[cfg(target_os = "linux")]
mod paste;
mod placement;

use std::cell::OnceCell;
use std::time::{Duration, Instant};

use eframe::UserEvent;
use eframe::egui::{self, Context, RawInput, Ui, ViewportBuilder, ViewportCommand};
use winit::application::ApplicationHandler;
use winit::error::EventLoopError;
use winit::event::WindowEvent;
use winit::event_loop::{ActiveEventLoop, ControlFlow, EventLoop};
use winit::platform::run_on_demand::EventLoopExtRunOnDemand as _;
use winit::window::WindowId;

use crate::app::{App, RaiseStrategy, WindowRequest};
#[cfg(target_os = "linux")]
use crate::design::text::paste_request;
use crate::platform;
use crate::system::{APP_ID, APP_NAME};
use clipboard::CopiedText;
use placement::{Monitor, Placement};

/// The geometry is saved once it has been unchanged for this long. A session can end without
/// closing the window.
const GEOMETRY_SAVE_DELAY: Duration = Duration::from_secs(1);

/// An error that prevents the app from showing a window.
#[derive(Debug)]
pub(crate) enum ShellError {
    /// The display server cannot be reached, or its client libraries are missing.
    Display(EventLoopError),
    /// No OpenGL context could be created.
    NoOpenGl,
    /// Painting failed in a window that had worked.
    WindowLost,
}

/// The connection to the display server.
pub(crate) struct Shell {
    event_loop: EventLoop<UserEvent>,
    raising: RaiseStrategy,
    /// On X11 copied text is served by this process, and only while a clipboard handle exists.
    _clipboard: Option<arboard::Clipboard>,
}

impl Shell {
    pub(crate) fn connect() -> Result<Self, ShellError> {
        let event_loop = EventLoop::with_user_event().build().map_err(ShellError::Display)?;
        let raising = os::raising(&event_loop);
        let clipboard = (raising == RaiseStrategy::InPlace).then(arboard::Clipboard::new);
        Ok(Self { event_loop, raising, _clipboard: clipboard.and_then(Result::ok) })
    }

    /// Runs `app` until it quits.
    pub(crate) fn run(&mut self, app: &mut App) -> Result<(), ShellError> {
        while let Some((request, monitors)) = self.run_without_window(app)? {
            self.run_with_window(app, request, &monitors)?;
        }
        Ok(())
    }

    /// Returns when the app wants a window, or with `None` when it quits.
    fn run_without_window(
        &mut self,
        app: &mut App,
    ) -> Result<Option<(WindowRequest, Vec<Monitor>)>, ShellError> {
        let ctx = Context::default();
        let proxy = std::sync::Mutex::new(self.event_loop.create_proxy());
        ctx.set_request_repaint_callback(move |info| {
            let event = UserEvent::RequestRepaint {
                viewport_id: info.viewport_id,
                when: Instant::now() + info.delay,
                cumulative_pass_nr: info.current_cumulative_pass_nr,
            };
            let _loop_ended = proxy.lock().map(|proxy| proxy.send_event(event));
        });
        app.detach(&ctx);
        let mut handler = Windowless { app, ctx, due: Some(Instant::now()), next: None };
        self.event_loop.run_app_on_demand(&mut handler).map_err(ShellError::Display)?;
        Ok(handler.next)
    }

    /// Returns when the window has closed.
    fn run_with_window(
        &mut self,
        app: &mut App,
        request: WindowRequest,
        monitors: &[Monitor],
    ) -> Result<(), ShellError> {
        let mut placement = Placement::restore(&app.state().prefs, monitors);
        let viewport = ViewportBuilder::default()
            .with_title(APP_NAME)
            .with_app_id(APP_ID)
            .with_icon(platform::window_icon(0));
        let options = eframe::NativeOptions {
            viewport: placement.apply(viewport),
            ..eframe::NativeOptions::default()
        };
        if let Some(token) = request.activation_token {
            os::use_activation_token(token);
        }
        let (raising, created) = (self.raising, &OnceCell::new());
        let (lent_app, lent_placement) = (&mut *app, &mut placement);
        #[cfg(target_os = "linux")]
        let pasted = &paste::PasteQueue::default();
        let create: eframe::AppCreator<'_> = Box::new(move |cc| {
            created.get_or_init(|| cc.egui_ctx.clone());
            lent_app.attach(&cc.egui_ctx, os::raising_of(cc).unwrap_or(raising));
            // X11 window managers ignore these requests until the window is mapped, which
            // happens after the first frame.
            if lent_placement.is_maximized() {
                cc.egui_ctx.send_viewport_cmd(ViewportCommand::Maximized(true));
            }
            if request.minimized {
                cc.egui_ctx.send_viewport_cmd(ViewportCommand::Minimized(true));
            }
            let copied = (raising == RaiseStrategy::ByReopening).then(CopiedText::default);
            Ok(Box::new(Windowed {
                app: lent_app,
                placement: lent_placement,
                save_at: None,
                copied,
                #[cfg(target_os = "linux")]
                pasted,
            }))
        });
        let handler = eframe::create_native(APP_NAME, options, create, &self.event_loop);
        #[cfg(target_os = "linux")]
        let handler = key_filter::KeyFilter::new(handler, pasted);
        let mut handler = moves::MoveWatcher { inner: handler, ctx: created };
        let ended = self.event_loop.run_app_on_demand(&mut handler);
        drop(handler);
        ended.map_err(ShellError::Display)?;
        // eframe does not return its errors to the owner of an event loop. Before it creates
        // the app, all it does is open a window with an OpenGL context.
        if created.get().is_none() {
            return Err(ShellError::NoOpenGl);
        }
        app.save_geometry(placement.stored_in(&app.state().prefs));
        if app.is_closing() { Ok(()) } else { Err(ShellError::WindowLost) }
    }
}

/// The app while it has no window. The event loop keeps running, because a display server
/// disconnects or buffers for a client that does not read its events.
struct Windowless<'a> {
    app: &'a mut App,
    ctx: Context,
    due: Option<Instant>,
    next: Option<(WindowRequest, Vec<Monitor>)>,
}

impl ApplicationHandler<UserEvent> for Windowless<'_> {
    fn resumed(&mut self, _: &ActiveEventLoop) {}

    fn window_event(&mut self, _: &ActiveEventLoop, _: WindowId, _: WindowEvent) {}

    fn user_event(&mut self, _: &ActiveEventLoop, event: UserEvent) {
        if let UserEvent::RequestRepaint { when, .. } = event {
            self.due = Some(self.due.map_or(when, |due| due.min(when)));
        }
    }

    fn about_to_wait(&mut self, event_loop: &ActiveEventLoop) {
        if !event_loop.exiting() && self.due.take_if(|due| *due <= Instant::now()).is_some() {
            // Without a window there is nothing to apply the output to.
            let _output =
                self.ctx.run_logic(&RawInput::default(), |ctx| self.app.process_events(ctx));
            if self.app.is_quitting() {
                event_loop.exit();
            } else if let Some(request) = self.app.take_window_request() {
                self.next = Some((request, placement::monitors(event_loop)));
                event_loop.exit();
            }
        }
        event_loop.set_control_flow(self.due.map_or(ControlFlow::Wait, ControlFlow::WaitUntil));
    }
}

/// The app while it has a window. It does not pass on `on_exit`, which would stop the node.
struct Windowed<'a> {
    app: &'a mut App,
    placement: &'a mut Placement,
    /// The time at which a changed placement is saved.
    save_at: Option<Instant>,
    /// Present where the clipboard's content ends with the window.
    copied: Option<CopiedText>,
    #[cfg(target_os = "linux")]
    pasted: &'a paste::PasteQueue,
}

impl eframe::App for Windowed<'_> {
    fn raw_input_hook(&mut self, ctx: &Context, input: &mut egui::RawInput) {
        #[cfg(target_os = "linux")]
        if let Some(is_answered) = self.pasted.fill_in(&mut input.events) {
            self.app.report_paste(is_answered);
        }
        if cfg!(windows) {
            // There Ctrl+Alt stands for AltGr, but egui ignores Alt when it matches a shortcut.
            input.events.retain(|event| {
                !matches!(event, egui::Event::Key { pressed: true, modifiers, .. }
                    if modifiers.ctrl && modifiers.alt)
            });
        }
        self.app.raw_input_hook(ctx, input);
    }

    fn logic(&mut self, ctx: &Context, frame: &mut eframe::Frame) {
        self.app.logic(ctx, frame);
        match self.save_at.map(|due| due.checked_duration_since(Instant::now())) {
            Some(Some(left)) => ctx.request_repaint_after(left),
            Some(None) => {
                self.save_at = None;
                self.app.save_geometry(self.placement.stored_in(&self.app.state().prefs));
            }
            None => {}
        }
    }

    fn ui(&mut self, ui: &mut Ui, frame: &mut eframe::Frame) {
        if let Some(window) = frame.winit_window() {
            let before = *self.placement;
            self.placement.track(window);
            if *self.placement != before {
                self.save_at = Some(Instant::now() + GEOMETRY_SAVE_DELAY);
                ui.ctx().request_repaint_after(GEOMETRY_SAVE_DELAY);
            }
        }
        self.app.ui(ui, frame);
        #[cfg(target_os = "linux")]
        if paste_request::take(ui.ctx()) {
            self.pasted.serve_request(ui.ctx(), self.copied.is_none());
        }
        if let Some(copied) = &mut self.copied {
            copied.track(ui.ctx());
        }
    }

    fn on_exit(&mut self, _: Option<&eframe::glow::Context>) {
        if let Some(Err(error)) = self.copied.as_ref().map(CopiedText::hand_over) {
            tracing::debug!("the clipboard is not kept: {error}");
        }
    }

    fn persist_egui_memory(&self) -> bool {
        self.app.persist_egui_memory()
    }
}

#[cfg(target_os = "linux")]
mod os {
    use winit::platform::startup_notify::set_activation_token_env;
    use winit::platform::wayland::EventLoopExtWayland as _;
    use winit::raw_window_handle::{HasWindowHandle as _, RawWindowHandle};
    use winit::window::ActivationToken;

    use super::{EventLoop, RaiseStrategy, UserEvent};

    pub(super) fn raising(event_loop: &EventLoop<UserEvent>) -> RaiseStrategy {
        if event_loop.is_wayland() { RaiseStrategy::ByReopening } else { RaiseStrategy::InPlace }
    }

    /// Returns the strategy for a window that needs its own.
    pub(super) fn raising_of(window: &eframe::CreationContext<'_>) -> Option<RaiseStrategy> {
        let id = match window.window_handle().ok()?.as_raw() {
            RawWindowHandle::Xlib(handle) => u32::try_from(handle.window).ok()?,
            RawWindowHandle::Xcb(handle) => handle.window.get(),
            _ => return None,
        };
        Some(RaiseStrategy::X11(id))
    }

    /// The environment is the only way to pass a token to eframe, which takes it from there
    /// for the next window.
    pub(super) fn use_activation_token(token: String) {
        // Setting a variable panics on NUL.
        if !token.contains('\0') {
            set_activation_token_env(ActivationToken::from_raw(token));
        }
    }
}

#[cfg(not(target_os = "linux"))]
mod os {
    use super::{EventLoop, RaiseStrategy, UserEvent};

    pub(super) const fn raising(_: &EventLoop<UserEvent>) -> RaiseStrategy {
        RaiseStrategy::InPlace
    }

    pub(super) const fn raising_of(_: &eframe::CreationContext<'_>) -> Option<RaiseStrategy> {
        None
    }

    pub(super) fn use_activation_token(_: String) {}
}
