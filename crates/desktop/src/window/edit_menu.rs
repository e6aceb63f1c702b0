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

/// Closes the popup on any key. Runs before the views, so that Esc does not also close a dialog.
pub(super) fn close_on_key(ui: &Ui) {
    if registry::popup(ui.ctx()).is_none() {
        return;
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
        Some(Popup::Menu { at, can_copy, .. }) => {
            widgets::menu(ui, "edit menu", Rect::from_min_max(at, at), |ui| {
                for (command, icon, label, keys) in ENTRIES {
                    let enabled =
                        can_copy || !matches!(command, EditCommand::Cut | EditCommand::Copy);
                    let label = words.tr(label);
                    let row = |ui: &mut Ui| menu_row(ui, MenuIcon::Icon(icon), &label, keys, false);
                    if ui.add_enabled_ui(enabled, row).inner.clicked() {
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
