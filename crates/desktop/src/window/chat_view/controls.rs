//! The controls that stand on a tinted surface, such as a bubble or a notice.

use std::fmt::Debug;
use std::hash::Hash;

use eframe::egui::{Color32, CursorIcon, Id, Pos2, Rect, Ui, Vec2, vec2};

use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{
    Anchor, click_area, focus_ring, galley, hover, is_first_click, line, mix,
};

pub(in crate::window) const BUTTON_HEIGHT: f32 = 36.0;

/// Returns the size that a [`raised_button`] needs for its text.
pub(in crate::window) fn button_size(ui: &Ui, text: &str) -> Vec2 {
    let text = galley(ui, Typography::Strong, theme::of(ui).text, text, f32::INFINITY, 1);
    vec2(text.size().x.ceil() + 32.0, BUTTON_HEIGHT)
}

/// Shows a button with a text and an accessible name. Returns true if it was pressed.
pub(in crate::window) fn raised_button(
    ui: &Ui,
    rect: Rect,
    key: impl Hash + Debug,
    (text, name): (&str, &str),
    ink: Color32,
) -> bool {
    let (t, response) = (theme::of(ui), click_area(ui, rect, key, name));
    let fill = if ui.visuals().dark_mode { t.text.gamma_multiply(0.08) } else { t.page };
    ui.painter().rect_filled(rect, R_CONTROL, mix(fill, t.text, 0.04 * hover(ui, &response)));
    line(ui, rect.center(), Anchor::Middle, Typography::Strong, ink, text, rect.width() - 16.0);
    focus_ring(ui, &response, rect, R_CONTROL);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    is_first_click(&response)
}

/// Shows the link that opens and closes details. `at` is the middle of its start edge.
pub(in crate::window) fn details_link(ui: &Ui, at: Pos2, key: Id, text: &str, is_open: &mut bool) {
    let (ink, room) = (theme::of(ui).accent, f32::INFINITY);
    let place = line(ui, at, Anchor::Start, Typography::Body, ink, text, room).expand(4.0);
    let response = click_area(ui, place, key, text);
    focus_ring(ui, &response, place, 6);
    ui.ctx().accesskit_node_builder(response.id, |node| node.set_expanded(*is_open));
    if is_first_click(&response.on_hover_cursor(CursorIcon::PointingHand)) {
        *is_open = !*is_open;
        ui.ctx().request_repaint();
    }
}
