//! The parts that every view is made of. Each says its role and name to screen readers, shows
//! where the pointer and the keyboard are, and mirrors itself where people read from right to left.

mod button;
mod field;
mod person;
mod rows;
mod surface;
mod words;

pub use button::{Kind, button, icon_button, switch};
pub use field::{Field, entered, select_all};
pub use person::{Face, avatar, here_dot};
pub use rows::{Lead, badge, choice, group, list_row, menu_row, on_off, progress, row, row_button};
pub use surface::{card, close_button, dialog, menu, popup};
pub use words::{Anchor, flow, galley, label, line, paint, tip, words};

use eframe::egui::{
    Color32, CornerRadius, Rect, Response, Role, Sense, Stroke, StrokeKind, Ui, WidgetInfo,
};

use super::theme;

/// Something to click that the caller paints. `id` tells it apart from its neighbours in `ui`.
pub fn hit(
    ui: &Ui,
    rect: Rect,
    id: impl std::hash::Hash + std::fmt::Debug,
    name: &str,
) -> Response {
    let response = ui.interact(rect, ui.scope_id().with(id), Sense::click());
    response.widget_info(|| WidgetInfo::labeled(Role::Button, ui.is_enabled(), name));
    response
}

/// Two pixels of accent around what has the keyboard.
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

/// 0 to 1 while the pointer is on it.
pub fn hover(ui: &Ui, response: &Response) -> f32 {
    theme::animate(ui, response.id.with("hover"), response.hovered(), 0.1)
}

/// A colour between two others.
pub fn mix(a: Color32, b: Color32, share: f32) -> Color32 {
    a.lerp_to_gamma(b, share)
}

#[cfg(test)]
mod tests;
