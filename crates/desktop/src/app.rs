//! The application loop: processes backend events, executes the resulting effects and renders.

mod calls;
mod close_prompt;
mod closing;
mod erase_input;
mod focus;
mod held;
mod idle;
pub(crate) mod instance;
mod locking;
#[cfg(target_os = "linux")]
mod primary_selection;
mod sentinel;
mod visibility;

use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use eframe::egui::{self, Context, ThemePreference, Ui};

use crate::backend::{Backend, BackendConfig, EventSender};
use crate::design::theme::Motion;
use crate::design::{self, LayoutDirection};
use crate::i18n::{Translator, time_format};
use crate::input::{self, InputQueue};
use crate::notice_text::NoticeText;
pub use crate::options::{Options, Resume};
use crate::platform::{PlatformServices, Voice, prefs_file};
use crate::prefs::{Animations, Notifications, Prefs, PrefsFile, Theme};
use crate::state::{
    Action, BackendEvent, Dialog, Effect, Export, NoticeScope, Page, PersonId, PlatformCommand,
    ProfileStage, State,
};
use crate::system::sheet;
use crate::system::single_instance::InstanceGuard;
use crate::tr;
use crate::window::{self, ViewState};
use calls::CallSound;
use focus::Focus;
use held::HeldRequests;
use idle::Idle;
use locking::Locking;
use visibility::Visibility;
pub(crate) use visibility::{RaiseStrategy, WindowRequest};

/// Maximum delay between a change to a draft and saving it. Xlib ends the process without notice
/// when its server goes, as at logout.
const NOTES_SAVE_INTERVAL: Duration = Duration::from_millis(500);
/// The refresh interval of a page with counts or settings, which change without an event.
const STATUS_POLL_INTERVAL: Duration = Duration::from_secs(2);

/// The desktop application.
pub struct App {
    state: State,
    view_state: ViewState,
    words: Arc<Translator>,
    backend: Backend,
    platform: PlatformServices,
    voice: Voice,
    call_sound: CallSound,
    prefs_file: Option<PrefsFile>,
    events: mpsc::Receiver<BackendEvent>,
    notes_saved_at: Instant,
    status_polled_at: Instant,
    visibility: Visibility,
    held: HeldRequests,
    idle: Idle,
    locking: Locking,
    focus: Focus,
    #[cfg(target_os = "linux")]
    primary_selection: primary_selection::PrimarySelection,
    /// The context that background threads wake: the current window's, if there is one.
    wake_context: Arc<Mutex<Context>>,
    /// The app was started hidden or closed to the tray, and has not reported a closed profile.
    is_in_background: bool,
    /// True if the system requests reduced motion.
    reduced_motion: bool,
    /// Passes on the requests of later instances.
    sender: EventSender,
    /// The claim on a profile that the user has chosen from the list.
    chosen_profile: Option<InstanceGuard>,
}

impl App {
    /// Starts the backend and attaches a window. `channel` is both ends of the event channel, which
    /// the caller creates because senders may start before the window exists.
    pub fn new(
        ctx: &Context,
        options: Options,
        channel: (EventSender, mpsc::Receiver<BackendEvent>),
    ) -> Self {
        let mut app = Self::without_window(options, channel);
        app.attach(ctx, RaiseStrategy::InPlace);
        app
    }

    /// Starts the node and the desktop services; [`Self::attach`] adds a window.
    pub(crate) fn without_window(
        options: Options,
        channel: (EventSender, mpsc::Receiver<BackendEvent>),
    ) -> Self {
        let (sender, news) = channel;
        let awake = Arc::new(Mutex::new(Context::default()));
        let wake = Arc::clone(&awake);
        sender.set_waker(move || {
            let ctx = wake.lock().unwrap_or_else(PoisonError::into_inner).clone();
            ctx.request_repaint();
        });
        let state = State::new(now());
        let around = PlatformServices::new(&options, sender.clone());
        let (prefs_file, prefs) =
            prefs_file(options.folder.as_deref()).map(PrefsFile::open).unzip();
        let profile = options.profile.clone().or(options.implied_profile);
        let start = BackendConfig {
            profile,
            folder: options.folder.clone(),
            worker: options.worker.clone(),
            resume: options.resume,
        };
        let backend = Backend::start(start, sender.clone());
        if let Some(invite) = options.invite {
            sender.send(BackendEvent::Invite(invite));
        }
        let mut app = Self {
            state,
            view_state: ViewState::default(),
            words: Arc::new(Translator::for_language("")),
            backend,
            platform: around,
            call_sound: CallSound::new(options.worker.clone()),
            voice: Voice::new(options.worker),
            prefs_file,
            events: news,
            notes_saved_at: Instant::now(),
            status_polled_at: Instant::now(),
            visibility: Visibility::new(options.hidden),
            held: HeldRequests::default(),
            idle: Idle::new(),
            locking: Locking::default(),
            focus: Focus::default(),
            #[cfg(target_os = "linux")]
            primary_selection: Default::default(),
            wake_context: awake,
            is_in_background: options.hidden,
            reduced_motion: false,
            sender,
            chosen_profile: None,
        };
        app.state.prefs = prefs.unwrap_or_default();
        app
    }

    /// Continues in a new window.
    pub(crate) fn attach(&mut self, ctx: &Context, raising: RaiseStrategy) {
        design::theme::install(ctx);
        ctx.add_plugin(InputQueue::default());
        self.switch_context(ctx);
        self.visibility.opened(raising);
        self.idle = Idle::new();
        self.platform.window_opened();
    }

    /// Continues without a window; `ctx` only carries wake-ups.
    pub(crate) fn detach(&mut self, ctx: &Context) {
        // Widget state refers to the fonts and textures of the old window.
        self.view_state = ViewState::default();
        self.switch_context(ctx);
        self.visibility.closed();
        // A sheet is open only if a signal ends the app. The next start then reports it.
        if self.visibility.is_hidden() && !matches!(self.state.dialog, None | Some(Dialog::Sheet)) {
            // A dialog may have the camera on.
            self.dispatch(ctx, Action::CloseDialog);
        }
    }

    fn switch_context(&mut self, ctx: &Context) {
        *self.wake_context.lock().unwrap_or_else(PoisonError::into_inner) = ctx.clone();
        self.apply_prefs(ctx, self.state.prefs.clone());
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

    /// Stores preferences that differ only in the window's geometry.
    pub(crate) fn save_geometry(&mut self, prefs: Prefs) {
        if prefs == self.state.prefs {
            return;
        }
        // The user did not ask to save anything, so a failure is only logged.
        if let Some(Err(error)) = self.prefs_file.as_mut().map(|file| file.save(&prefs)) {
            tracing::warn!(%error, "could not save the window's geometry");
        }
        self.state.prefs = prefs;
    }

    fn save_prefs(&mut self, ctx: &Context, prefs: &Prefs) {
        let Some(file) = &mut self.prefs_file else { return };
        if let Err(error) = file.save(prefs) {
            let detail = format!("{}: {error}", file.path().display());
            let line = NoticeText::detailed("error-settings-save", detail);
            let orders = self.state.handle_event(BackendEvent::Failed(NoticeScope::Page, line));
            self.execute(ctx, orders);
        }
    }

    /// Returns the notification setting, which the app of another profile may have changed.
    fn refresh_notification_setting(&mut self) -> Notifications {
        if let Some(file) = &mut self.prefs_file {
            file.follow_notifications(&mut self.state.prefs);
        }
        self.state.prefs.notifications
    }

    /// Returns the application state, for tests.
    pub const fn state(&self) -> &State {
        &self.state
    }

    /// Applies the user's preferences to the whole window.
    fn apply_prefs(&mut self, ctx: &Context, prefs: Prefs) {
        // Used if the system reports no theme.
        ctx.options_mut(|options| options.fallback_theme = egui::Theme::Light);
        ctx.set_theme(match prefs.theme {
            Theme::System => ThemePreference::System,
            Theme::Light => ThemePreference::Light,
            Theme::Dark => ThemePreference::Dark,
        });
        ctx.set_zoom_factor(prefs.scale);
        let language = &prefs.language;
        let words = if language.is_empty() {
            Translator::for_system_language()
        } else {
            Translator::for_language(language)
        };
        self.words = Arc::new(words.with_time_locale(&time_format::system_locale(), prefs.clock));
        let side = if self.words.language.right_to_left {
            LayoutDirection::Rtl
        } else {
            LayoutDirection::Ltr
        };
        side.set(ctx);
        self.state.prefs = prefs;
        self.set_motion(ctx);
    }

    fn set_motion(&self, ctx: &Context) {
        let moves = match self.state.prefs.animations {
            Animations::System => !self.reduced_motion,
            Animations::On => true,
            Animations::Off => false,
        };
        design::theme::set_motion(ctx, if moves { Motion::Enabled } else { Motion::Disabled });
    }

    fn execute(&mut self, ctx: &Context, orders: Vec<Effect>) {
        for order in orders {
            match order {
                Effect::Platform(machine) => self.execute_platform_command(ctx, machine),
                Effect::Notify { who, name, text, message_id } => {
                    let name = self.sender_title(&who, &name);
                    let how = self.refresh_notification_setting();
                    let text = match self.notification_text(&who, &message_id, &text) {
                        text if text.is_empty() => self.words.tr("notify-new").into_owned(),
                        text => text,
                    };
                    self.platform.notify(&self.words, how, (&who, &message_id), &name, &text);
                }
                Effect::NotifyReaction { who, name, emoji, message_id } => {
                    let name = self.sender_title(&who, &name);
                    let text = match self.refresh_notification_setting() {
                        Notifications::All => tr!(self.words, "notify-reaction", emoji = &emoji),
                        Notifications::Names => self.words.tr("notify-reacted").into_owned(),
                        // "You have a new message" would be untrue.
                        Notifications::Hidden | Notifications::Off => continue,
                    };
                    self.platform.notify(
                        &self.words,
                        Notifications::All,
                        (&who, &message_id),
                        &name,
                        &text,
                    );
                }
                Effect::NotifyDirectRequest { who, name, id } => {
                    let name = self.sender_title(&who, &name);
                    let (title, text) = match self.refresh_notification_setting() {
                        Notifications::All | Notifications::Names => (&*name, "direct-asks"),
                        Notifications::Hidden => ("torTalk", "direct-asks-anonymous"),
                        Notifications::Off => continue,
                    };
                    let text = self.words.tr(text);
                    self.platform.notify(&self.words, Notifications::All, (&who, id), title, &text);
                }
                Effect::NotifyInvite { who, name, news, message_id } => {
                    self.notify_of_event((&who, &message_id), &name, news.text_id());
                }
                Effect::NotifyMissedCall { who, name, message_id } => {
                    self.notify_of_event((&who, &message_id), &name, "view-call-missed");
                }
                Effect::ReviseNotification { who, message_id, text } => {
                    let shows_text = self.refresh_notification_setting() == Notifications::All;
                    let text = text.map(|text| self.notification_text(&who, &message_id, &text));
                    if shows_text || text.is_none() {
                        self.platform.revise(&who, &message_id, text);
                    }
                }
                Effect::WithdrawNotification(who) => self.platform.withdraw(&who),
                Effect::Lock => self.lock(),
                Effect::Erase => self.erase(ctx),
                order => self.backend.submit(order),
            }
        }
    }

    /// Shows a notification whose text, which has the message id `id`, names nobody.
    fn notify_of_event(&mut self, subject: (&PersonId, &str), name: &str, id: &str) {
        self.refresh_notification_setting();
        if let Some(title) = self.event_title(subject.0, name) {
            let text = self.words.tr(id);
            self.platform.notify(&self.words, Notifications::All, subject, &title, &text);
        }
    }

    /// Returns the title that the notification setting allows, or `None` if they are off.
    fn event_title(&mut self, who: &PersonId, name: &str) -> Option<String> {
        match self.state.prefs.notifications {
            Notifications::All | Notifications::Names => Some(self.sender_title(who, name)),
            Notifications::Hidden => Some("torTalk".to_owned()),
            Notifications::Off => None,
        }
    }

    /// Adds digits to a name that looks like another one. A contact request stays nameless.
    fn sender_title(&mut self, who: &PersonId, name: &str) -> String {
        self.view_state.current_names(&self.state, &self.words).disambiguate(name, who)
    }

    fn notification_text(&self, who: &PersonId, id: &str, text: &str) -> String {
        let (item, is_in_group) = (self.state.find_item(who, id), self.state.group(who).is_some());
        item.and_then(|item| window::preview::of_notification(&self.words, item, is_in_group))
            .unwrap_or_else(|| window::file_text::plain(text))
    }

    fn sync_voice(&mut self, ctx: &Context) {
        let is_shown = self.visibility.is_open();
        if let Some(event) = self.voice.sync(&mut self.state, is_shown) {
            let effects = self.state.handle_event(BackendEvent::File(event));
            self.execute(ctx, effects);
            ctx.request_repaint();
        }
        if let Some(delay) = self.voice.next_poll() {
            ctx.request_repaint_after(delay);
        }
    }

    fn execute_platform_command(&mut self, ctx: &Context, machine: PlatformCommand) {
        match machine {
            PlatformCommand::Copy(text) => ctx.copy_text(text),
            PlatformCommand::ExportSheet(Export::Copy, sheet) => {
                ctx.copy_text(sheet::text(sheet.code.as_str(), &sheet.address).to_string());
                let copied = self.words.tr("machine-sheet-copied").into_owned();
                self.state.handle_event(BackendEvent::Succeeded(NoticeScope::Dialog, copied));
            }
            PlatformCommand::Prefs(prefs) => {
                self.save_prefs(ctx, &prefs);
                self.apply_prefs(ctx, *prefs);
            }
            PlatformCommand::Guard(guard) => self.set_guard(ctx, guard),
            PlatformCommand::Quit => self.request_quit(ctx),
            PlatformCommand::ExportSheet(Export::Print, sheet) => {
                let dir = self.state.profile.folder.as_deref();
                self.platform.print_sheet(&self.words, &sheet, dir);
            }
            other => self.platform.execute(&self.words, other),
        }
    }

    /// Determines whether the user is looking at the window.
    fn update_attention(&mut self, ctx: &Context) {
        self.focus.update(ctx, visibility::has_focus(ctx));
        let looking = self.visibility.question.is_none()
            && self.focus == Focus::Settled
            && self.visibility.is_on_screen(ctx)
            && !self.idle.is_idle();
        if looking != self.state.host.is_attended {
            self.refresh_notification_setting();
            let orders = self.state.handle_action(Action::SetAttended(looking));
            self.execute(ctx, orders);
        }
    }

    /// Keeps the window, the tray icon and the camera watch in step with the state.
    fn sync_platform(&mut self, ctx: &Context) {
        self.state.host.notifications_paused = self.platform.is_paused();
        self.state.host.tray_missing = !self.platform.has_tray();
        self.state.host.drop_unsupported = self.visibility.is_on_wayland();
        self.state.host.has_system_settings = crate::system::settings::is_available();
        let went_to_tray = self.handle_close_button(ctx);
        self.visibility.reopen_if_tray_is_missing(ctx, self.platform.has_tray());
        self.is_in_background =
            went_to_tray || self.is_in_background && !self.state.host.is_attended;
        let is_stopped = self.state.is_not_receiving() && !self.state.host.is_relaunching;
        if self.is_in_background && is_stopped {
            self.is_in_background = false;
            self.platform.notify_not_receiving(&self.words);
        }
        if self.state.stage == ProfileStage::Open {
            self.platform.withdraw_not_receiving();
        }
        self.platform.watch_cameras(self.state.dialog == Some(Dialog::Add));
        self.platform.probe_notifications(self.state.page == Page::Settings);
        self.platform.show_indicators(ctx, &self.words, &self.state);
    }

    fn poll_status_if_due(&mut self, ctx: &Context) {
        let requests = self.state.status_poll();
        if requests.is_empty() || !self.visibility.is_open() {
            return;
        }
        if self.status_polled_at.elapsed() >= STATUS_POLL_INTERVAL {
            self.status_polled_at = Instant::now();
            self.execute(ctx, requests);
            // The system's own settings can disable the entry.
            if self.state.page == Page::Settings {
                self.platform.report_autostart();
            }
        }
        ctx.request_repaint_after(STATUS_POLL_INTERVAL);
    }

    fn refresh_view_if_due(&mut self, ctx: &Context) {
        match self.state.view_expiry().map(|until| until.saturating_sub(now())) {
            Some(0) => {
                let request = self.state.request_view();
                self.execute(ctx, Vec::from_iter(request));
            }
            Some(left) => ctx.request_repaint_after(Duration::from_millis(left)),
            None => {}
        }
    }

    fn save_notes_if_due(&mut self, ctx: &Context) {
        if !self.state.notes.changed {
            return;
        }
        let due = self.notes_saved_at + NOTES_SAVE_INTERVAL;
        if Instant::now() < due {
            ctx.request_repaint_after(due - Instant::now());
            return;
        }
        self.notes_saved_at = Instant::now();
        if let Some(order) = self.state.write_notes() {
            self.backend.submit(order);
        }
    }
}

impl App {
    /// Processes the events that arrived since the last frame.
    pub fn process_events(&mut self, ctx: &Context) {
        // First, because it decides whether a new message notifies.
        self.update_attention(ctx);
        self.held.update(ctx, self.visibility.is_open());
        while let Some(news) = self.held.next_event(ctx, &self.events) {
            match news {
                BackendEvent::Raise(token) => {
                    // Not for every new window: without a tray, one opens minimised and unseen.
                    self.is_in_background = false;
                    self.platform.withdraw_not_receiving();
                    self.visibility.raise(ctx, token);
                }
                BackendEvent::ReducedMotion(less) => {
                    self.reduced_motion = less;
                    self.set_motion(ctx);
                }
                BackendEvent::Tray(event) => {
                    if self.platform.on_tray_event(event) {
                        self.request_quit(ctx);
                    }
                }
                BackendEvent::Quit => self.quit_for_good(ctx),
                news => {
                    let Some(news) = self.intercept(ctx, news) else { continue };
                    let orders = self.state.handle_event(news);
                    self.execute(ctx, orders);
                }
            }
        }
        self.sync_platform(ctx);
        #[cfg(target_os = "linux")]
        self.primary_selection.clear_if_outdated(&self.state);
        self.sync_voice(ctx);
        self.sync_call();
        self.save_notes_if_due(ctx);
        self.poll_status_if_due(ctx);
        self.refresh_view_if_due(ctx);
        self.sync_sentinel(ctx);
    }

    /// Renders the UI and applies the user's actions.
    pub fn paint(&mut self, ui: &mut Ui) {
        self.idle.record_input(ui.ctx());
        self.focus.record_input(ui.ctx());
        // Before the views, so that Esc reaches the question first.
        let was_asking = self.visibility.question.is_some();
        self.show_close_prompt(ui);
        let mut out = Vec::new();
        window::show(ui, &self.state, &self.words, now(), &mut self.view_state, &mut out);
        // After the views: the prompt still blocks the focus in the frame that answers it.
        if was_asking && self.visibility.question.is_none() {
            self.view_state.on_prompt_closed();
        }
        let ctx = ui.ctx().clone();
        #[cfg(target_os = "linux")]
        self.primary_selection.track(&ctx, &self.state);
        for action in out {
            self.dispatch(&ctx, action);
        }
        let would_edit = |who: &PersonId| self.state.notes.draft(who).is_empty();
        let chat = self.state.open_chat().filter(|who| would_edit(who));
        input::delay_up(&ctx, chat.is_some_and(|who| self.state.is_storing(who)));
        let orders = self.state.notify_of_unseen();
        self.execute(&ctx, orders);
    }

    /// Reports that the clipboard's owner has answered a paste, or has not.
    #[cfg(target_os = "linux")]
    pub(crate) fn report_paste(&mut self, is_answered: bool) {
        self.state.on_paste(is_answered);
    }

    /// Applies a user action.
    pub fn dispatch(&mut self, ctx: &Context, action: Action) {
        if let (Action::ChooseProfile(dir), ProfileStage::Choosing(_)) =
            (&action, &self.state.stage)
        {
            if !self.claim_profile(ctx, dir) {
                return;
            }
            self.platform.set_autostart_profile(dir);
        }
        let orders = self.state.handle_action(action);
        self.execute(ctx, orders);
        // Show the result immediately.
        ctx.request_repaint();
    }

    /// Saves unsaved notes and stops the embedded node.
    pub fn close(&mut self) {
        self.call_sound.stop();
        self.state.files.opened.clear();
        for order in self.state.devices.end_linking().into_iter().chain(self.state.write_notes()) {
            self.backend.submit(order);
        }
        self.backend.stop();
    }
}

impl Drop for App {
    /// Saves the notes after a panic too, as when the window system has lost its display.
    fn drop(&mut self) {
        self.close();
    }
}

impl eframe::App for App {
    fn raw_input_hook(&mut self, ctx: &Context, raw: &mut egui::RawInput) {
        self.watch_input(ctx, &raw.events);
        input::announce(ctx, &raw.events);
    }

    fn logic(&mut self, ctx: &Context, _: &mut eframe::Frame) {
        self.process_events(ctx);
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
