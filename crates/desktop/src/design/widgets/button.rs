//! Buttons and switches.

use eframe::egui::response::Flags;
use eframe::egui::{
    Color32, Pos2, Rect, Response, Role, Sense, Stroke, Ui, WidgetInfo, lerp, pos2, vec2,
};

use super::{click_area, focus_ring, galley, hover, mix, paint, tooltip};
use crate::design::{
    direction::LayoutDirection,
    icons::{Icon, icon},
    theme::{self, R_CONTROL, Typography},
};

/// The visual emphasis of a button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ButtonKind {
    /// The primary action. At most one per view.
    Primary,
    /// Any other action.
    Secondary,
    /// An irreversible action.
    Danger,
    /// The irreversible action that a dialog asks about.
    Destructive,
    /// An action that is highlighted in a view that has a primary one elsewhere.
    Tonal,
    /// The alternative beside a highlighted action.
    Quiet,
}

/// Shows a 36 px button, sized to its text or to `width`. Disable it with `ui.add_enabled_ui`.
pub fn button(
    ui: &mut Ui,
    kind: ButtonKind,
    glyph: Option<Icon>,
    text: &str,
    width: Option<f32>,
) -> Response {
    let t = theme::of(ui);
    let (fill, over, ink) = match kind {
        ButtonKind::Primary => (t.accent_fill, t.accent_hover, t.on_accent),
        ButtonKind::Secondary => (t.field, mix(t.field, t.text, 0.07), t.text),
        ButtonKind::Danger => (t.field, mix(t.field, t.bad, 0.06), t.bad),
        ButtonKind::Destructive => (t.bad, mix(t.bad, t.text, 0.15), t.page),
        ButtonKind::Tonal => (t.selected, mix(t.selected, t.accent, 0.06), t.accent),
        ButtonKind::Quiet => (Color32::TRANSPARENT, t.field, t.soft),
    };
    let lead = if glyph.is_some() { 24.0 } else { 0.0 };
    let room = width.unwrap_or_else(|| ui.available_width().max(96.0));
    let words = galley(ui, Typography::Strong, ink, text, (room - lead - 16.0).max(0.0), 1);
    let cut = words.elided;
    let size = vec2(width.unwrap_or_else(|| words.size().x + lead + 32.0), 36.0);
    let (rect, mut response) = ui.allocate_exact_size(size, Sense::click());
    // The first click may have brought this button under the pointer.
    if !is_first_click(&response) {
        response.flags.remove(Flags::CLICKED);
    }
    response.widget_info(|| WidgetInfo::labeled(Role::Button, ui.is_enabled(), text));
    let h = hover(ui, &response);
    ui.painter().rect_filled(rect, R_CONTROL, mix(fill, over, h));
    let side = LayoutDirection::of(ui);
    let whole = words.size().x + lead;
    let inner = Rect::from_center_size(rect.center(), vec2(whole, 36.0));
    if let Some(glyph) = glyph {
        icon(ui, side.start(inner, 8.0), 16.0, glyph, ink);
    }
    let (_, place) = side.split(inner, lead);
    paint(ui, place.center() - words.size() / 2.0, words);
    focus_ring(ui, &response, rect.expand(3.0), R_CONTROL + 3);
    if cut { tooltip(response, text) } else { response }
}

/// True for a click that does not continue a double or triple click.
pub fn is_first_click(response: &Response) -> bool {
    response.clicked() && !response.double_clicked() && !response.triple_clicked()
}

/// Shows a 20 px icon in a 36 px square, with `name` as its tooltip.
pub fn icon_button(ui: &Ui, center: Pos2, glyph: Icon, name: &str) -> Response {
    let t = theme::of(ui);
    let rect = Rect::from_center_size(center, vec2(36.0, 36.0));
    let response = click_area(ui, rect, name, name);
    let h = hover(ui, &response);
    ui.painter().rect_filled(rect, R_CONTROL, t.field.gamma_multiply(h));
    icon(ui, center, 20.0, glyph, mix(t.soft, t.text, h));
    focus_ring(ui, &response, rect, R_CONTROL);
    tooltip(response, name)
}

/// Paints the round mark of something that can be selected.
pub fn check_mark(ui: &Ui, center: Pos2, on: bool) {
    let t = theme::of(ui);
    if on {
        ui.painter().circle_filled(center, 10.0, t.accent_fill);
        icon(ui, center, 14.0, Icon::Check, t.on_accent);
    } else {
        ui.painter().circle_stroke(center, 9.0, Stroke::new(1.5, t.soft));
    }
}

/// Shows an on/off switch. `busy` marks a change in progress. The caller toggles the value on
/// click.
pub fn switch(ui: &Ui, center: Pos2, on: bool, busy: bool, name: &str) -> Response {
    let t = theme::of(ui);
    let rect = Rect::from_center_size(center, vec2(40.0, 24.0));
    let response = ui.interact(rect, ui.scope_id().with(name), Sense::click());
    response.widget_info(|| WidgetInfo::selected(Role::Switch, ui.is_enabled(), on, name));
    let how = theme::animate(ui, response.id, on, 0.14);
    let off = mix(t.line, t.soft, 0.75); // 3:1 against every surface
    ui.painter().rect_filled(rect, 12, mix(off, t.accent_fill, how));
    let side = LayoutDirection::of(ui);
    let ends = side.start(rect, 12.0).x..=side.end(rect, 12.0).x;
    let knob = pos2(lerp(ends, how), rect.center().y);
    ui.painter().circle_filled(knob, 9.0, Color32::WHITE);
    if busy {
        ui.painter().circle_stroke(knob, 5.0, Stroke::new(2.0, t.accent_fill));
    }
    focus_ring(ui, &response, rect.expand(3.0), 15);
    response
}
