//! Keyboard focus in forms.

use eframe::egui::{Align, Response, Ui};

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
