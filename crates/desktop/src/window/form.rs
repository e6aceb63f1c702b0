//! Behaviour that forms share.

use eframe::egui::{Align, Response, Ui};
use zeroize::Zeroizing;

use crate::design::icons::Icon;
use crate::design::widgets::enter_pressed;

/// Focuses a field if `wanted`, and keeps the focus in it after Enter. Returns true for Enter.
pub(super) fn keep_focus(ui: &Ui, field: &Response, wanted: bool) -> bool {
    let enter = enter_pressed(ui, field);
    if ui.is_enabled() && (wanted || enter) {
        field.request_focus();
        field.scroll_to_me(wanted.then_some(Align::Center));
    }
    enter
}

/// The keyboard focus of a form's fields in one frame: Enter moves on to the next empty field.
pub(super) struct FieldSequence {
    /// True if Enter was pressed in one of the fields so far.
    pub(super) enter: bool,
    focuses_next: bool,
    has_moved: bool,
}

impl FieldSequence {
    /// `enter` is true if Enter was pressed in a field that precedes the sequence.
    pub(super) const fn new(focuses_first: bool, enter: bool) -> Self {
        Self { enter, focuses_next: focuses_first, has_moved: false }
    }

    /// Handles the focus of the next field.
    pub(super) fn add(&mut self, ui: &Ui, field: &Response, is_empty: bool) {
        let is_next = self.enter && is_empty && !std::mem::replace(&mut self.has_moved, true);
        self.enter |= keep_focus(ui, field, std::mem::take(&mut self.focuses_next) || is_next);
    }
}

/// The second entry of a new passphrase.
#[derive(Default)]
pub(super) struct Confirmation {
    pub(super) text: Zeroizing<String>,
    /// True from Enter or leaving the field until the next change.
    is_finished: bool,
}

impl Confirmation {
    /// True if the user should be told of a mismatch. A correct beginning is none while they type.
    pub(super) fn differs_from(&self, passphrase: &str) -> bool {
        let rest = passphrase.strip_prefix(self.text.as_str());
        !self.text.is_empty() && rest.is_none_or(|rest| self.is_finished && !rest.is_empty())
    }

    /// Records the field's input in this frame.
    pub(super) fn track(&mut self, ui: &Ui, field: &Response, is_submitted: bool) {
        // The message would move the button that is being clicked.
        let has_left = !field.has_focus() && !ui.input(|input| input.pointer.any_down());
        let is_finished = is_submitted || has_left || self.is_finished && !field.changed();
        if std::mem::replace(&mut self.is_finished, is_finished) != is_finished {
            ui.ctx().request_repaint();
        }
    }
}

/// Returns the icon and the message id of the button that shows or hides passphrases.
pub(super) const fn reveal_button(is_shown: bool) -> (Icon, &'static str) {
    if is_shown {
        (Icon::EyeOff, "settings-passphrase-hide")
    } else {
        (Icon::Eye, "settings-passphrase-show")
    }
}
