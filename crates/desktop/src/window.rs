//! The window's layout. Views render [`State`] and return the user's actions. View-local state,
//! such as an open menu or text being typed, is in each view's own state type.

use std::fmt::Debug;
use std::hash::Hash;

use eframe::egui::{Key, KeyboardShortcut, Modifiers, Rect, Ui, UiBuilder};

use crate::look::text::registry;
use crate::look::{Side, theme};
use crate::prefs::Prefs;
use crate::state::{Action, Dialog, Machine, Page, Stage, State};
use crate::words::Words;

mod banners;
mod edit_menu;
mod finding_text;
pub mod people;
mod presence;
pub mod quick;
mod relay_status;
mod safety;
pub mod settings;
pub mod side;
pub mod talk;

#[cfg(test)]
pub(crate) mod access;

/// Below this width the window has one column: the sidebar or the selected page.
const ONE_COLUMN: f32 = 720.0;
/// The width of the sidebar.
const SIDE: f32 = 320.0;

/// The read-only inputs of a view.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    /// The application state.
    pub state: &'a State,
    /// The UI strings in the user's language.
    pub words: &'a Words,
    /// Unix time in milliseconds.
    pub now: u64,
    /// True if the window has one column.
    pub narrow: bool,
}

/// View state that persists between frames.
#[derive(Default)]
pub struct Memory {
    side: side::Memory,
    talk: talk::Memory,
    people: people::Memory,
    settings: settings::Memory,
    quick: quick::Memory,
    /// True if a text field had the focus in the last frame.
    typing: bool,
}

/// Renders the window and appends the user's actions to `out`.
pub fn show(
    ui: &mut Ui,
    state: &State,
    words: &Words,
    now: u64,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let all = ui.ctx().content_rect();
    let scene = Scene { state, words, now, narrow: all.width() < ONE_COLUMN };
    ui.painter().rect_filled(all, 0, theme::of(ui).page);
    registry::forget_closed_fields(ui.ctx());
    edit_menu::close_on_key(ui);
    if state.stage == Stage::Open {
        show_profile(ui, all, scene, memory, out);
    } else {
        // Nothing that was typed or selected survives locking.
        *memory =
            Memory { people: std::mem::take(&mut memory.people).locked(), ..Memory::default() };
        people::before(ui, all, scene, &mut memory.people, out);
    }
    edit_menu::show(ui, words);
}

/// Renders the window for an open profile.
fn show_profile(
    ui: &mut Ui,
    all: Rect,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let Scene { state, narrow, .. } = scene;
    memory.people.opened();
    // An unconfirmed recovery sheet must not be replaced by another dialog.
    if state.dialog != Some(Dialog::Sheet) {
        keys(ui, scene, out);
    } else if state.can_lock() && ui.input_mut(|input| input.consume_shortcut(&LOCK)) {
        out.push(Action::Lock);
    }
    if !matches!(state.page, Page::Hello(_)) {
        memory.people.leave();
    }
    if state.page != Page::Settings {
        memory.settings.leave();
    }
    let all = banners::notices(ui, all, scene, out);
    let list_only = narrow && state.page == Page::Nobody;
    let (side, page) = columns(ui, all, narrow);
    if !narrow || list_only {
        within(ui, "side", side, |ui| side::show(ui, side, scene, &mut memory.side, out));
    }
    if !narrow || !list_only {
        // Widget state, such as undo history, is keyed by page and so by conversation.
        within(ui, &state.page, page, |ui| match &state.page {
            Page::Nobody => talk::nobody(ui, page, scene, out),
            Page::Chat(who) => talk::show(ui, page, who, scene, &mut memory.talk, out),
            Page::Contact(who) => settings::contact(ui, page, who, scene, out),
            Page::Request(who) => {
                people::request(ui, page, who, scene, &mut memory.people, out);
            }
            Page::Hello(who) => people::hello(ui, page, who, scene, &mut memory.people, out),
            Page::Settings => settings::show(ui, page, scene, &mut memory.settings, out),
            Page::Network => settings::network(ui, page, scene, &mut memory.settings, out),
            Page::Safety => settings::safety(ui, page, scene, &mut memory.settings, out),
            Page::Credits => settings::credits(ui, page, scene, out),
        });
    }
    match &state.dialog {
        None => memory.people.closed(),
        Some(Dialog::Palette | Dialog::Keys) => quick::show(ui, scene, &mut memory.quick, out),
        Some(Dialog::Link(url)) => talk::link(ui, url, scene, out),
        Some(Dialog::Sheet) => people::recovery_sheet(ui, scene, out),
        Some(dialog) => people::dialog(ui, dialog, scene, &mut memory.people, out),
    }
    people::dropped(ui, scene, out);
    if state.open_chat().is_none() || out.iter().any(|action| matches!(action, Action::Go(_))) {
        memory.talk.focus_composer();
    }
    back(ui, scene, memory, out);
    keep_size(ui, scene, out);
}

/// Persists a zoom level that was changed with the keyboard.
fn keep_size(ui: &Ui, scene: Scene<'_>, out: &mut Vec<Action>) {
    let (prefs, scale) = (&scene.state.prefs, ui.ctx().zoom_factor());
    if (scale - prefs.scale).abs() > 0.001 {
        let prefs = Prefs { scale, ..prefs.clone() };
        out.push(Action::Machine(Machine::Prefs(Box::new(prefs))));
    }
}

/// Splits the window into sidebar and page. The sidebar is at the start of the reading direction.
fn columns(ui: &Ui, all: Rect, narrow: bool) -> (Rect, Rect) {
    if narrow { (all, all) } else { Side::of(ui).split(all, SIDE) }
}

/// Renders `content` clipped to `rect`, in its own id scope.
pub fn within(ui: &mut Ui, name: impl Hash + Debug, rect: Rect, content: impl FnOnce(&mut Ui)) {
    ui.scope_builder(UiBuilder::new().id_salt(name).max_rect(rect), |ui| {
        ui.set_clip_rect(rect);
        content(ui);
    });
}

/// Shortcut for "Lock now". It also works while the recovery sheet is open.
const LOCK: KeyboardShortcut = KeyboardShortcut::new(Modifiers::COMMAND, Key::L);

/// Handles the global keyboard shortcuts.
fn keys(ui: &Ui, scene: Scene<'_>, out: &mut Vec<Action>) {
    let pressed = |modifiers, key| {
        ui.input_mut(|input| input.consume_shortcut(&KeyboardShortcut::new(modifiers, key)))
    };
    let dialogs = [(Key::K, Dialog::Palette), (Key::N, Dialog::Add), (Key::Slash, Dialog::Keys)];
    for (key, dialog) in dialogs {
        if pressed(Modifiers::COMMAND, key) {
            let open = scene.state.dialog.as_ref() == Some(&dialog);
            out.push(if open { Action::Close } else { Action::Ask(dialog) });
        }
    }
    if pressed(Modifiers::COMMAND, Key::Comma) {
        out.push(Action::Go(Page::Settings));
    }
    if pressed(LOCK.modifiers, LOCK.logical_key) {
        if scene.state.can_lock() {
            out.push(Action::Lock);
        } else {
            // Staying in the chat could send a passphrase that is typed next as a message.
            settings::open_at(ui.ctx(), settings::Part::Passphrase);
            out.extend([Action::Close, Action::Go(Page::Settings)]);
        }
    }
    let chats = scene.state.chats();
    let chosen = chats.iter().position(|person| Some(&person.id) == scene.state.open_chat());
    let step = if pressed(Modifiers::ALT, Key::ArrowDown) {
        Some(chosen.map_or(0, |at| at + 1))
    } else if pressed(Modifiers::ALT, Key::ArrowUp) {
        chosen.map_or(Some(0), |at| at.checked_sub(1))
    } else {
        let digits = [
            Key::Num1,
            Key::Num2,
            Key::Num3,
            Key::Num4,
            Key::Num5,
            Key::Num6,
            Key::Num7,
            Key::Num8,
            Key::Num9,
        ];
        digits.into_iter().position(|key| pressed(Modifiers::COMMAND, key))
    };
    if let Some(person) = step.and_then(|at| chats.get(at)) {
        out.push(Action::Go(Page::Chat(person.id.clone())));
    }
}

/// Navigates back on Esc, unless a view consumed the key or it only left a settings field.
fn back(ui: &Ui, scene: Scene<'_>, memory: &mut Memory, out: &mut Vec<Action>) {
    let was_typing = std::mem::replace(&mut memory.typing, ui.ctx().text_edit_focused());
    let to = match &scene.state.page {
        page if page.has_way_back() && !was_typing => Action::Back,
        Page::Chat(_) | Page::Request(_) | Page::Hello(_) if scene.narrow => {
            Action::Go(Page::Nobody)
        }
        _ => return,
    };
    let pressed = || ui.input_mut(|input| input.consume_key(Modifiers::NONE, Key::Escape));
    if scene.state.dialog.is_none() && pressed() {
        out.push(to);
    }
}
