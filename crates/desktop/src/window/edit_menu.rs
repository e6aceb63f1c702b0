//! The popups of text fields: the context menu, and the refusal of text that is too long.

use eframe::egui::{Event, Key, Modifiers, Rect, Ui};

use crate::design::icons::Icon;
use crate::design::text::paste_request;
use crate::design::text::registry::{self, EditCommand, Popup};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, MenuIcon, menu_row};
use crate::i18n::Translator;
use crate::tr;

const ENTRIES: [(EditCommand, Icon, &str, &str); 4] = [
    (EditCommand::Cut, Icon::Scissors, "edit-cut", "Ctrl X"),
    (EditCommand::Copy, Icon::Copy, "edit-copy", "Ctrl C"),
    (EditCommand::Paste, Icon::ClipboardPaste, "edit-paste", "Ctrl V"),
    (EditCommand::SelectAll, Icon::Type, "edit-select-all", "Ctrl A"),
];

/// Operates the menu, and closes the popup on any other key. Runs before the views, so that Esc
/// does not also close a dialog, and Enter sends nothing.
pub(super) fn handle_keys(ui: &Ui) {
    match registry::popup(ui.ctx()) {
        None => return,
        Some(Popup::Menu { can_copy, highlighted, .. }) => navigate(ui, can_copy, highlighted),
        Some(Popup::TooLong { .. }) => {}
    }
    let is_key =
        |event: &Event| matches!(event, Event::Key { pressed: true, .. } | Event::Paste(_));
    if ui.input_mut(|input| input.consume_key(Modifiers::NONE, Key::Escape)) {
        registry::close_popup(ui.ctx(), Some(EditCommand::Dismiss));
    } else if ui.input(|input| input.events.iter().any(is_key)) {
        registry::close_popup(ui.ctx(), None);
    }
}

/// Handles Ctrl+Insert and Shift+Insert, which egui translates only on Windows. Runs before the
/// views.
pub(super) fn translate_insert_keys(ui: &Ui) {
    if ui.input_mut(|input| input.consume_key(Modifiers::COMMAND, Key::Insert)) {
        ui.input_mut(|input| input.events.push(Event::Copy));
    }
    if ui.input_mut(|input| input.consume_key(Modifiers::SHIFT, Key::Insert)) {
        paste_request::send(ui.ctx());
    }
}

/// Paints the popup, if a field has requested one.
pub(super) fn show(ui: &Ui, words: &Translator) {
    let mut chosen = None;
    let close = match registry::popup(ui.ctx()) {
        None => return,
        Some(Popup::Menu { at, can_copy, highlighted, .. }) => {
            widgets::menu(ui, "edit menu", Rect::from_min_max(at, at), |ui| {
                for (command, icon, label, keys) in ENTRIES {
                    let (label, is_current) = (words.tr(label), highlighted == Some(command));
                    let row =
                        |ui: &mut Ui| menu_row(ui, MenuIcon::Icon(icon), &label, keys, is_current);
                    if ui.add_enabled_ui(is_enabled(command, can_copy), row).inner.clicked() {
                        chosen = Some(command);
                    }
                }
            })
        }
        Some(Popup::TooLong { field, limit }) => {
            let text = tr!(words, "edit-too-long", limit = limit / 1024);
            widgets::popup(ui, "edit refused", field, 336.0, |ui| {
                widgets::label(ui, Typography::Body, theme::of(ui).bad, &text);
            })
        }
    };
    if close || chosen.is_some() {
        registry::close_popup(ui.ctx(), chosen);
    }
}

/// Moves the highlight on the arrow keys, and executes its entry on Enter.
fn navigate(ui: &Ui, can_copy: bool, highlighted: Option<EditCommand>) {
    let pressed = |key| ui.input_mut(|input| input.consume_key(Modifiers::NONE, key));
    if pressed(Key::Enter) {
        return registry::close_popup(ui.ctx(), highlighted.or(Some(EditCommand::Dismiss)));
    }
    let mut order = ENTRIES.map(|(command, ..)| command);
    if pressed(Key::ArrowUp) {
        order.reverse();
    } else if !pressed(Key::ArrowDown) {
        return;
    }
    let later = order.into_iter().skip_while(|command| Some(*command) != highlighted).skip(1);
    registry::highlight(
        ui.ctx(),
        later.chain(order).find(|command| is_enabled(*command, can_copy)),
    );
}

const fn is_enabled(command: EditCommand, can_copy: bool) -> bool {
    can_copy || !matches!(command, EditCommand::Cut | EditCommand::Copy)
}
