//! The widgets that views are built from. Each reports its role and name to screen readers, shows
//! hover and keyboard focus, and mirrors in right-to-left layouts.

mod avatar;
mod button;
mod field;
mod labels;
mod menu_keys;
mod rows;
mod surface;

pub use avatar::{AvatarSeed, avatar, name_color, online_dot};
pub use button::{ButtonKind, button, check_mark, icon_button, is_first_click, switch};
pub use field::{Field, enter_pressed, select_all};
pub use labels::{
    Anchor, galley, label, line, line_label, paint, result_label, reveal, tooltip, wrapped_label,
};
pub use rows::{
    MenuIcon, badge, badge_in, choice_row, group, list_row, menu_row, menu_separator, progress,
    progress_of, row, row_button, segmented_control, shortcut_label, switch_row,
};
pub use surface::{card, close_button, dialog, is_stray_click, menu, popup, toolbar};
pub(crate) use surface::{dialog_title, is_menu_open};

use eframe::egui::{
    Color32, CornerRadius, Id, Rect, Response, Role, Sense, Stroke, StrokeKind, Ui, WidgetInfo,
};

use super::theme;

/// Adds a clickable area that the caller paints. `id` distinguishes it from its siblings in `ui`.
pub fn click_area(
    ui: &Ui,
    rect: Rect,
    id: impl std::hash::Hash + std::fmt::Debug,
    name: &str,
) -> Response {
    let response = ui.interact(rect, ui.scope_id().with(id), Sense::click());
    response.widget_info(|| WidgetInfo::labeled(Role::Button, ui.is_enabled(), name));
    response
}

/// Focuses the widget if nothing has the focus. Behind a dialog it does nothing, because it would
/// take the focus from the dialog in every frame.
pub(crate) fn focus_by_default(response: &Response) {
    let is_free = response.ctx.memory(|memory| {
        memory.focused().is_none() && memory.is_above_modal_layer(response.layer_id)
    });
    if is_free {
        response.request_focus();
    }
}

/// Paints a 2 px accent ring if the widget has keyboard focus.
pub fn focus_ring(ui: &Ui, response: &Response, rect: Rect, radius: u8) {
    if response.has_focus() {
        ui.painter().rect_stroke(
            rect,
            CornerRadius::same(radius),
            Stroke::new(2.0, theme::of(ui).accent),
            StrokeKind::Inside,
        );
    }
}

/// Returns the hover animation's progress, from 0 to 1.
pub fn hover(ui: &Ui, response: &Response) -> f32 {
    theme::animate(ui, response.id.with("hover"), response.hovered(), 0.1)
}

/// Returns the time for which this has been called in every pass.
pub(crate) fn seconds_shown(ui: &Ui, id: Id) -> f64 {
    let (now, pass) = (ui.input(|input| input.time), ui.ctx().cumulative_pass_nr());
    ui.data_mut(|data| {
        let shown = data.get_temp::<(f64, u64)>(id).filter(|(_, last)| last + 1 >= pass);
        let since = shown.map_or(now, |(since, _)| since);
        data.insert_temp(id, (since, pass));
        now - since
    })
}

/// Interpolates between two colours.
pub fn mix(a: Color32, b: Color32, share: f32) -> Color32 {
    a.lerp_to_gamma(b, share)
}

#[cfg(test)]
mod tests;
