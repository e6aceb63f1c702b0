//! The application loop: processes backend events, executes the resulting effects and renders.

mod backlog;
mod close_prompt;
mod idle;
mod visibility;

use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use eframe::egui::{self, Context, ThemePreference, Ui};

use crate::backend::{Backend, Start, Tell};
use crate::input::InputQueue;
use crate::look::theme::Motion;
use crate::look::{self, Side};
use crate::machine::Surroundings;
pub use crate::options::Options;
use crate::prefs::{Animations, Prefs, Theme};
use crate::state::{About, Action, Dialog, Export, Machine, News, Order, Stage, State};
use crate::system::sheet;
use crate::window::{self, Memory};
use crate::words::{Words, when};
use backlog::Backlog;
use close_prompt::Answer;
use idle::Idle;
use visibility::Visibility;
pub(crate) use visibility::{Raising, WindowRequest};

/// Maximum delay between a change to a draft and saving it.
const NOTES_EVERY: Duration = Duration::from_secs(2);

/// The desktop application.
pub struct App {
    state: State,
    memory: Memory,
    words: Arc<Words>,
    backend: Backend,
    around: Surroundings,
    news: mpsc::Receiver<News>,
    written: Instant,
    visibility: Visibility,
    idle: Idle,
    backlog: Backlog,
    /// The context that background threads wake: the current window's, if there is one.
    awake: Arc<Mutex<Context>>,
    /// The app was started hidden and has not yet found out whether the profile opens.
    starting_hidden: bool,
    /// True if the system requests reduced motion.
    less_motion: bool,
}

impl App {
    /// Starts the backend and attaches a window. `told` is both ends of the event channel, which
    /// the caller creates because senders may start before the window exists.
    pub fn new(ctx: &Context, options: Options, told: (Tell, mpsc::Receiver<News>)) -> Self {
        let mut app = Self::without_window(options, told);
        app.attach(ctx, Raising::InPlace);
        app
    }

    /// Starts the node and the desktop services; [`Self::attach`] adds a window.
    pub(crate) fn without_window(options: Options, told: (Tell, mpsc::Receiver<News>)) -> Self {
        let (tell, news) = told;
        let awake = Arc::new(Mutex::new(Context::default()));
        let wake = Arc::clone(&awake);
        tell.wake_with(move || {
            let ctx = wake.lock().unwrap_or_else(PoisonError::into_inner).clone();
            ctx.request_repaint();
        });
        let backlog = Backlog::new(now());
        let around = Surroundings::new(&options, tell.clone());
        let prefs = around.prefs();
        let start = Start { profile: options.profile.clone(), folder: options.folder.clone() };
        let backend = Backend::start(start, tell.clone());
        if let Some(invite) = options.invite {
            tell.news(News::Invite(invite));
        }
        let mut app = Self {
            state: State::default(),
            memory: Memory::default(),
            words: Arc::new(Words::of("")),
            backend,
            around,
            news,
            written: Instant::now(),
            visibility: Visibility::new(options.hidden),
            idle: Idle::new(),
            backlog,
            awake,
            starting_hidden: options.hidden,
            less_motion: false,
        };
        app.state.prefs = prefs;
        app
    }

    /// Continues in a new window.
    pub(crate) fn attach(&mut self, ctx: &Context, raising: Raising) {
        look::theme::install(ctx);
        ctx.add_plugin(InputQueue::default());
        self.switch_context(ctx);
        self.visibility.opened(raising);
        self.idle = Idle::new();
        self.starting_hidden = false;
        self.around.window_opened();
    }

    /// Continues without a window; `ctx` only carries wake-ups.
    pub(crate) fn detach(&mut self, ctx: &Context) {
        // Widget state refers to the fonts and textures of the old window.
        self.memory = Memory::default();
        self.switch_context(ctx);
        self.visibility.closed();
        if self.visibility.is_hidden() && self.state.dialog.is_some() {
            // A dialog may have the camera on.
            self.act(ctx, Action::Close);
        }
    }

    fn switch_context(&mut self, ctx: &Context) {
        *self.awake.lock().unwrap_or_else(PoisonError::into_inner) = ctx.clone();
        self.like(ctx, self.state.prefs.clone());
    }

    pub(crate) const fn take_window_request(&mut self) -> Option<WindowRequest> {
        self.visibility.take_request()
    }

    /// True once the app has agreed to close its window.
    pub(crate) const fn is_closing(&self) -> bool {
        !self.visibility.is_open()
    }

    pub(crate) const fn is_quitting(&self) -> bool {
        self.visibility.is_quitting
    }

    /// Stores preferences whose change needs no repaint.
    pub(crate) fn save_prefs(&mut self, prefs: Prefs) {
        if prefs != self.state.prefs {
            self.around.save(&prefs);
            self.state.prefs = prefs;
        }
    }

    /// Returns the application state, for tests.
    pub const fn state(&self) -> &State {
        &self.state
    }

    /// Applies the user's preferences to the whole window.
    fn like(&mut self, ctx: &Context, prefs: Prefs) {
        // Used if the system reports no theme.
        ctx.options_mut(|options| options.fallback_theme = egui::Theme::Light);
        ctx.set_theme(match prefs.theme {
            Theme::System => ThemePreference::System,
            Theme::Light => ThemePreference::Light,
            Theme::Dark => ThemePreference::Dark,
        });
        ctx.set_zoom_factor(prefs.scale);
        let language = &prefs.language;
        let words = if language.is_empty() { Words::of_system() } else { Words::of(language) };
        self.words = Arc::new(words.with_time_locale(&when::system_locale(), prefs.clock));
        let side = if self.words.language.right_to_left { Side::Rtl } else { Side::Ltr };
        side.set(ctx);
        self.state.prefs = prefs;
        self.set_motion(ctx);
    }

    fn set_motion(&self, ctx: &Context) {
        let moves = match self.state.prefs.animations {
            Animations::System => !self.less_motion,
            Animations::On => true,
            Animations::Off => false,
        };
        look::theme::set_motion(ctx, if moves { Motion::Some } else { Motion::None });
    }

    fn carry_out(&mut self, ctx: &Context, orders: Vec<Order>) {
        for order in orders {
            match order {
                Order::Machine(machine) => self.let_machine(ctx, machine),
                Order::Notify { who, name, text } => {
                    let how = self.state.prefs.notifications;
                    self.around.notify(&self.words, how, &who, &name, &text);
                }
                Order::Withdraw(who) => self.around.withdraw(&who),
                order => self.backend.order(order),
            }
        }
    }

    fn let_machine(&mut self, ctx: &Context, machine: Machine) {
        match machine {
            Machine::Copy(text) => ctx.copy_text(text),
            Machine::ExportSheet(Export::Copy, sheet) => {
                ctx.copy_text(sheet::text(sheet.code.as_str(), &sheet.address).to_string());
                let copied = self.words.say("machine-sheet-copied").into_owned();
                self.state.hear(News::Succeeded(About::Dialog, copied));
            }
            Machine::Prefs(prefs) => {
                self.around.save(&prefs);
                self.like(ctx, *prefs);
            }
            Machine::Quit => self.visibility.quit(ctx),
            other => self.around.carry_out(&self.words, other),
        }
    }

    /// Determines whether the user is looking at the window.
    fn update_attention(&mut self, ctx: &Context) {
        let looking = self.visibility.is_open()
            && !self.visibility.is_asking
            && visibility::has_focus(ctx)
            && !self.idle.is_idle();
        if looking != self.state.looking {
            let orders = self.state.act(Action::Look(looking));
            self.carry_out(ctx, orders);
        }
    }

    /// Keeps the window, the tray icon and the camera watch in step with the state.
    fn watch(&mut self, ctx: &Context) {
        self.state.tray_missing = !self.around.has_tray();
        self.visibility.update(ctx, self.state.prefs.background, self.around.has_tray());
        if self.starting_hidden && !matches!(self.state.stage, Stage::Looking | Stage::Opening) {
            self.starting_hidden = false;
            if self.state.stage != Stage::Open {
                self.around.notify_not_receiving(&self.words);
            }
        }
        self.around.look_for_cameras(self.state.dialog == Some(Dialog::Add));
        self.around.show_unread(ctx, &self.words, self.state.unread());
    }

    fn write_notes(&mut self, ctx: &Context) {
        if !self.state.notes.changed {
            return;
        }
        let due = self.written + NOTES_EVERY;
        if Instant::now() < due {
            ctx.request_repaint_after(due - Instant::now());
            return;
        }
        self.written = Instant::now();
        if let Some(order) = self.state.write_notes() {
            self.backend.order(order);
        }
    }
}

impl App {
    /// Processes the events that arrived since the last frame.
    pub fn take_in(&mut self, ctx: &Context) {
        // First, because it decides whether a new message notifies.
        self.update_attention(ctx);
        while let Ok(news) = self.news.try_recv() {
            self.backlog.observe(&news, &self.state);
            match news {
                News::Raise(token) => self.visibility.raise(ctx, token),
                News::LessMotion(less) => {
                    self.less_motion = less;
                    self.set_motion(ctx);
                }
                News::Tray(event) => {
                    if self.around.at_tray(event) {
                        self.visibility.quit(ctx);
                    }
                }
                news => {
                    let orders = self.state.hear(news);
                    self.carry_out(ctx, orders);
                }
            }
        }
        let orders = self.backlog.take_ready(&self.state);
        self.carry_out(ctx, orders);
        self.watch(ctx);
        self.write_notes(ctx);
    }

    /// Renders the UI and applies the user's actions.
    pub fn paint(&mut self, ui: &mut Ui) {
        self.idle.record_input(ui.ctx());
        // Before the views, so that Esc reaches the question first.
        self.ask_about_closing(ui);
        let mut out = Vec::new();
        window::show(ui, &self.state, &self.words, now(), &mut self.memory, &mut out);
        let ctx = ui.ctx().clone();
        for action in out {
            self.act(&ctx, action);
        }
    }

    fn ask_about_closing(&mut self, ui: &Ui) {
        if !self.visibility.is_asking {
            return;
        }
        let Some(answer) = close_prompt::show(ui, &self.words) else { return };
        self.visibility.is_asking = false;
        match answer {
            Answer::KeepRunning => self.visibility.close(ui.ctx()),
            Answer::Quit => self.visibility.quit(ui.ctx()),
            Answer::Cancel => ui.ctx().request_repaint(),
        }
    }

    /// Applies a user action.
    pub fn act(&mut self, ctx: &Context, action: Action) {
        let orders = self.state.act(action);
        self.carry_out(ctx, orders);
        // Show the result immediately.
        ctx.request_repaint();
    }

    /// Saves unsaved notes and stops the embedded node.
    pub fn close(&mut self) {
        if let Some(order) = self.state.write_notes() {
            self.backend.order(order);
        }
        self.backend.stop();
    }
}

impl eframe::App for App {
    fn logic(&mut self, ctx: &Context, _: &mut eframe::Frame) {
        self.take_in(ctx);
    }

    fn ui(&mut self, ui: &mut Ui, _: &mut eframe::Frame) {
        self.paint(ui);
    }

    fn on_exit(&mut self, _: Option<&eframe::glow::Context>) {
        self.close();
    }

    fn persist_egui_memory(&self) -> bool {
        false
    }
}

/// Returns the Unix time in milliseconds, or 0 if the clock is before 1970.
fn now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
