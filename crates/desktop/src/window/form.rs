//! Behaviour that forms share.

use eframe::egui::{Align, Key, Modifiers, Response, Ui};

use crate::design::icons::Icon;
use crate::design::widgets::enter_pressed;
use crate::state::State;

/// Focuses a field if `wanted`, and keeps the focus in it after Enter. Returns true for Enter.
pub(super) fn keep_focus(ui: &Ui, field: &Response, wanted: bool) -> bool {
    let enter = enter_pressed(ui, field);
    if ui.is_enabled() && (wanted || enter) {
        field.request_focus();
        field.scroll_to_me(wanted.then_some(Align::Center));
    }
    enter
}

/// Returns true, and consumes the key, if Esc should end something outside a dialog.
pub(super) fn escape_pressed(ui: &Ui, state: &State) -> bool {
    state.dialog.is_none() && ui.input_mut(|input| input.consume_key(Modifiers::NONE, Key::Escape))
}

/// Returns the icon and the message id of the button that shows or hides passphrases.
pub(super) const fn reveal_button(is_shown: bool) -> (Icon, &'static str) {
    if is_shown {
        (Icon::EyeOff, "settings-passphrase-hide")
    } else {
        (Icon::Eye, "settings-passphrase-show")
    }
}
