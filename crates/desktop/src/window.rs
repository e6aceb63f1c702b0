//! The window's layout. Views render [`State`] and return the user's actions. View-local state,
//! such as an open menu or text being typed, is in each view's own state type.

use std::borrow::Cow;
use std::fmt::Debug;
use std::hash::Hash;
use std::time::Duration;

use eframe::egui::{Rect, Ui, UiBuilder, ViewportCommand};

use self::commands::Command;
use self::people::avatar_position;
use crate::design::text::registry;
use crate::design::widgets::AvatarSeed;
use crate::design::{LayoutDirection, textures, theme};
use crate::i18n::{Translator, time_format};
use crate::prefs::Prefs;
use crate::state::{Action, Dialog, Page, PersonId, PlatformCommand, ProfileStage, State};

mod backup;
mod banners;
mod call;
pub mod chat;
mod chat_view;
mod commands;
mod conversation;
mod devices;
mod edit_menu;
mod file_input;
pub(crate) mod file_text;
mod finding_text;
mod form;
mod group_offers;
mod groups;
mod keyboard;
mod list_order;
mod matching;
pub mod names;
mod new;
pub mod people;
mod playback;
pub(crate) mod preview;
pub mod quick;
mod relay_status;
mod route_text;
mod safety;
mod setting_id;
pub mod settings;
pub mod sidebar;
mod thumbnail;

#[cfg(test)]
pub(crate) mod accessibility;

/// Below this width the window has one column: the sidebar or the selected page.
const ONE_COLUMN: f32 = 720.0;
/// The width of the sidebar.
const SIDEBAR_WIDTH: f32 = 320.0;

/// The read-only inputs of a view.
#[derive(Clone, Copy)]
pub struct ViewContext<'a> {
    /// The application state.
    pub state: &'a State,
    /// The UI strings in the user's language.
    pub words: &'a Translator,
    /// The names that look alike.
    names: &'a names::NameIndex,
    /// Unix time in milliseconds.
    pub now: u64,
    /// True if the window has one column.
    pub narrow: bool,
}

impl<'a> ViewContext<'a> {
    /// Returns the title of a conversation: the other party's name, or "Note to self".
    pub fn title_of(&self, who: &PersonId) -> Cow<'a, str> {
        if who.is_note_to_self() {
            self.words.tr("chat-note-to-self")
        } else {
            self.state.name_of(who).into()
        }
    }

    /// Returns the inputs of somebody's avatar.
    fn face(&self, who: &'a PersonId, name: &'a str) -> AvatarSeed<'a> {
        let own = PersonId::note_to_self();
        let (hue, picture) =
            self.state.avatar_of(if *who == self.state.me.id { &own } else { who });
        AvatarSeed { key: who.as_str().as_bytes(), name, hue, picture }
    }

    /// Returns the title of a conversation, followed by digits if it looks like another one.
    fn distinct_title_of(&self, who: &PersonId) -> String {
        self.names.disambiguate(&self.title_of(who), who)
    }
}

/// View state that persists between frames.
#[derive(Default)]
pub struct ViewState {
    names: names::NameIndex,
    sidebar: sidebar::SidebarState,
    call_bar: call::BarState,
    chat: chat::ChatViewState,
    chat_dialogs: chat::dialogs::DialogState,
    people: people::PeopleViewState,
    groups: groups::GroupViewState,
    devices: devices::DeviceDialogState,
    position: avatar_position::Position,
    new: new::NewDialogState,
    settings: settings::SettingsViewState,
    quick: quick::QuickViewState,
    file_input: file_input::FileInput,
    notice_expiry: banners::Expiry,
    /// True if a text field had the focus in the last frame.
    typing: bool,
    /// True if a dialog was open in the last frame.
    had_dialog: bool,
}

impl ViewState {
    /// Returns the index of names for text outside the window, which may not be painting.
    pub(crate) fn current_names(&mut self, state: &State, words: &Translator) -> &names::NameIndex {
        self.names.update_for(state, words);
        &self.names
    }

    /// Returns the focus to the composer after a prompt that the app has shown above the views.
    pub(crate) const fn on_prompt_closed(&mut self) {
        self.had_dialog = true;
    }
}

/// Renders the window and appends the user's actions to `out`.
pub fn show(
    ui: &mut Ui,
    state: &State,
    words: &Translator,
    now: u64,
    memory: &mut ViewState,
    out: &mut Vec<Action>,
) {
    let all = ui.ctx().content_rect();
    let mut names = std::mem::take(&mut memory.names);
    names.update_for(state, words);
    let scene = ViewContext { state, words, names: &names, now, narrow: all.width() < ONE_COLUMN };
    ui.painter().rect_filled(all, 0, theme::of(ui).page);
    registry::forget_closed_fields(ui.ctx());
    edit_menu::handle_keys(ui);
    edit_menu::translate_insert_keys(ui);
    // Consumed, because egui would close the window on this shortcut.
    if Command::Quit.take(ui, state) {
        out.push(Action::Platform(PlatformCommand::Quit));
    }
    if Command::CloseWindow.take(ui, state) {
        ui.ctx().send_viewport_cmd(ViewportCommand::Close);
    }
    let is_linking = state.stage == ProfileStage::Open && state.devices.covers_chats();
    if state.stage == ProfileStage::Open && !state.profile.lock_is_pending && !is_linking {
        show_profile(ui, all, scene, memory, out);
        // "Today" must change in an idle window too. egui wakes slightly early.
        if let Some(left) = time_format::until_tomorrow(now) {
            ui.ctx().request_repaint_after(left + Duration::from_secs(1));
        }
    } else {
        // Nothing that was typed or selected survives locking.
        *memory = ViewState {
            people: std::mem::take(&mut memory.people).locked(),
            ..ViewState::default()
        };
        // These screens can lead to the chats with the passphrase that was entered before.
        let holds_passphrase = matches!(
            state.stage,
            ProfileStage::Closed
                | ProfileStage::Broken(_)
                | ProfileStage::Damaged { busy: false, .. }
        );
        if (holds_passphrase || is_linking)
            && state.can_lock()
            && !state.backup.is_running()
            && Command::Lock.take(ui, state)
        {
            out.push(Action::Lock);
        }
        people::show_startup(ui, all, scene, &mut memory.people, out);
        if state.dialog == Some(Dialog::Sheet) {
            people::recovery_sheet(ui, scene, out);
        }
        if matches!(state.stage, ProfileStage::Locked { .. }) && state.dialog == Some(Dialog::Erase)
        {
            settings::confirm_erase(ui, scene, out);
        }
    }
    memory.names = names;
    edit_menu::show(ui, words);
    textures::free_unused(ui.ctx());
}

/// Renders the window for an open profile.
fn show_profile(
    ui: &mut Ui,
    all: Rect,
    scene: ViewContext<'_>,
    memory: &mut ViewState,
    out: &mut Vec<Action>,
) {
    let ViewContext { state, narrow, .. } = scene;
    memory.people.opened();
    memory.file_input.note_paste(ui);
    memory.sidebar.update_order(ui.ctx(), state);
    if std::mem::replace(&mut memory.had_dialog, state.dialog.is_some()) && state.dialog.is_none() {
        memory.chat.restore_focus();
    }
    handle_shortcuts(ui, scene, &memory.sidebar, out);
    call::handle_keys(ui, scene, out);
    if !matches!(state.page, Page::Hello(_)) {
        memory.people.leave();
    }
    if state.page != Page::Settings {
        memory.settings.leave();
    }
    let all = banners::notices(ui, all, scene, &mut memory.notice_expiry, out);
    let all = playback::bar(ui, all, scene, out);
    let list_only = narrow && state.page == Page::Empty;
    let (side, page) = columns(ui, all, narrow);
    let page = call::bar(ui, page, scene, &mut memory.call_bar, out);
    let side = if narrow { page } else { side };
    if !narrow || list_only {
        within(ui, "side", side, |ui| sidebar::show(ui, side, scene, &mut memory.sidebar, out));
    }
    if !narrow || !list_only {
        // Widget state, such as undo history, is keyed by page and so by conversation.
        let scope = match &state.page {
            Page::Chat(who) => Page::Chat(memory.chat.id_scope(who, state)),
            other => other.clone(),
        };
        within(ui, scope, page, |ui| match &state.page {
            Page::Empty => chat::show_empty_state(ui, page, scene, out),
            Page::Chat(who) => chat::show(ui, page, who, scene, &mut memory.chat, out),
            Page::Contact(who) if state.group(who).is_some() => {
                groups::details(ui, page, who, scene, &mut memory.groups, out)
            }
            Page::Media(who) => chat::gallery::show(ui, page, who, scene, out),
            Page::JoinRequests => {
                settings::join_requests_page(ui, page, scene, &mut memory.settings, out)
            }

            Page::Contact(who) => settings::contact(ui, page, who, scene, out),
            Page::Request(who) => {
                people::request(ui, page, who, scene, &mut memory.people, out);
            }
            Page::Hello(who) => people::hello(ui, page, who, scene, &mut memory.people, out),
            Page::Settings => settings::show(ui, page, scene, &mut memory.settings, out),
            Page::Network => settings::network(ui, page, scene, &mut memory.settings, out),
            Page::Safety => settings::safety(ui, page, scene, &mut memory.settings, out),
            Page::Phones => settings::phones(ui, page, scene, &mut memory.settings, out),
            Page::OffGrid => settings::off_grid(ui, page, scene, &mut memory.settings, out),
            Page::Devices => settings::devices(ui, page, scene, out),
            Page::Storage => settings::storage(ui, page, scene, out),
            Page::Credits => settings::credits(ui, page, scene, out),
        });
    }
    // Shortcuts close and replace dialogs too, so each is reset whenever it is not on screen.
    if state.dialog != Some(Dialog::Palette) {
        memory.quick = quick::QuickViewState::default();
    }
    if matches!(state.dialog, None | Some(Dialog::Palette | Dialog::Shortcuts)) {
        memory.people.closed();
    }
    chat::dialogs::show(ui, scene, &mut memory.chat_dialogs, out);
    if let Some(picture) = state.picture_to_position() {
        avatar_position::show(ui, picture, scene, &mut memory.position, out);
    } else {
        memory.position = avatar_position::Position::default();
        groups::dialog(ui, scene, &mut memory.groups, out);
    }
    devices::show_dialog(ui, scene, &mut memory.devices, out);
    new::show(ui, scene, &mut memory.new, out);
    match &state.dialog {
        None => {}
        Some(Dialog::Palette | Dialog::Shortcuts) => quick::show(ui, scene, &mut memory.quick, out),
        Some(Dialog::Link(url)) => chat::confirm_link(ui, url, scene, out),
        Some(Dialog::RenewInvite) => settings::confirm_new_invite(ui, scene, out),
        Some(Dialog::ShareInternet) => settings::confirm_sharing(ui, scene, out),
        Some(Dialog::DialAnyRelay) => settings::confirm_any_relay(ui, scene, out),
        Some(Dialog::ArmErase) => settings::confirm_arming(ui, scene, out),
        Some(Dialog::Erase) => settings::confirm_erase(ui, scene, out),
        Some(Dialog::Sheet) => people::recovery_sheet(ui, scene, out),
        Some(dialog) => people::dialog(ui, dialog, scene, &mut memory.people, out),
    }
    call::card(ui, scene, out);
    if file_input::target(scene).is_none() {
        people::handle_dropped_files(ui, scene, out);
    }
    if file_input::handle(ui, scene, &mut memory.file_input, out) {
        memory.chat.focus_composer();
    }
    let navigates = |action: &Action| matches!(action, Action::Navigate(_));
    if state.open_chat().is_none() || out.iter().any(navigates) {
        memory.chat.focus_composer();
    }
    handle_escape(ui, scene, memory, out);
    persist_zoom(ui, scene, out);
}

/// Persists a zoom level that was changed with the keyboard.
fn persist_zoom(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (prefs, scale) = (&scene.state.prefs, ui.ctx().zoom_factor());
    if (scale - prefs.scale).abs() > 0.001 {
        let prefs = Prefs { scale, ..prefs.clone() };
        out.push(Action::Platform(PlatformCommand::Prefs(Box::new(prefs))));
    }
}

/// Splits the window into sidebar and page. The sidebar is at the start of the reading direction.
fn columns(ui: &Ui, all: Rect, narrow: bool) -> (Rect, Rect) {
    if narrow { (all, all) } else { LayoutDirection::of(ui).split(all, SIDEBAR_WIDTH) }
}

/// Renders `content` clipped to `rect`, in its own id scope.
pub fn within(ui: &mut Ui, name: impl Hash + Debug, rect: Rect, content: impl FnOnce(&mut Ui)) {
    ui.scope_builder(UiBuilder::new().id_salt(name).max_rect(rect), |ui| {
        ui.set_clip_rect(rect);
        content(ui);
    });
}

/// Handles the global keyboard shortcuts.
fn handle_shortcuts(
    ui: &Ui,
    scene: ViewContext<'_>,
    sidebar: &sidebar::SidebarState,
    out: &mut Vec<Action>,
) {
    let pressed = |command: Command| command.take(ui, scene.state);
    for (command, dialog) in [
        (Command::Palette, Dialog::Palette),
        (Command::New, Dialog::New),
        (Command::Shortcuts, Dialog::Shortcuts),
    ] {
        if pressed(command) {
            let is_open = scene.state.dialog.as_ref() == Some(&dialog);
            out.push(if is_open { Action::CloseDialog } else { Action::OpenDialog(dialog) });
        }
    }
    let navigate = |page, out: &mut Vec<Action>| {
        out.extend(scene.state.dialog.is_some().then_some(Action::CloseDialog));
        out.push(Action::Navigate(page));
    };
    if pressed(Command::Settings) {
        navigate(Page::Settings, out);
    }
    if pressed(Command::Help) {
        out.push(Action::Platform(PlatformCommand::OpenManual));
    }
    if pressed(Command::Lock) {
        // The first passphrase may be about to take effect.
        if scene.state.can_lock() || scene.state.profile.passphrase.is_changing {
            out.push(Action::Lock);
        } else if scene.state.dialog != Some(Dialog::Sheet) {
            // Staying in the chat could send a passphrase that is typed next as a message.
            settings::open_at(ui.ctx(), settings::SettingId::Passphrase);
            out.extend([Action::CloseDialog, Action::Navigate(Page::Settings)]);
        }
    }
    let (order, is_in_archive) = (&sidebar.order, sidebar.shows_archive);
    let chats = if is_in_archive { order.archived(scene.state) } else { order.chats(scene.state) };
    let chosen = chats.iter().position(|person| Some(&person.id) == scene.state.open_chat());
    let step = if pressed(Command::NextChat) {
        Some(chosen.map_or(0, |at| at + 1))
    } else if pressed(Command::PreviousChat) {
        chosen.map_or(Some(0), |at| at.checked_sub(1))
    } else {
        Command::ChatByNumber.take_all(ui, scene.state).pop()
    };
    // An empty "Note to self" is the row after the last chat.
    let is_listed = is_in_archive || chats.iter().any(|person| person.id.is_note_to_self());
    let notes = (!is_listed).then(PersonId::note_to_self);
    let mut rows = chats.iter().map(|person| person.id.clone()).chain(notes);
    if let Some(who) = step.and_then(|at| rows.nth(at)) {
        navigate(Page::Chat(who), out);
    }
}

/// Navigates back on Esc, unless a view consumed the key or it only left a settings field.
fn handle_escape(ui: &Ui, scene: ViewContext<'_>, memory: &mut ViewState, out: &mut Vec<Action>) {
    let was_typing = std::mem::replace(&mut memory.typing, ui.ctx().text_edit_focused());
    let to = match &scene.state.page {
        page if page.can_go_back() && !was_typing => Action::Back,
        Page::Chat(_) | Page::Request(_) | Page::Hello(_) if scene.narrow => {
            Action::Navigate(Page::Empty)
        }
        _ => return,
    };
    if Command::Cancel.take(ui, scene.state) {
        out.push(to);
    }
}

/// Leaves a dialog for the list of relays.
fn open_relay_settings(ui: &Ui, out: &mut Vec<Action>) {
    settings::open_at(ui.ctx(), settings::SettingId::Relays);
    out.extend([Action::CloseDialog, Action::Navigate(Page::Settings)]);
}
