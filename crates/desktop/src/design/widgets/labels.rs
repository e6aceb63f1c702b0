//! Text labels, painted at a position or flowing in a layout. All go through [`bidi::layout`].

use std::sync::Arc;

use eframe::egui::{
    Align, Align2, Color32, Galley, Id, Pos2, Rect, Response, Role, Sense, Ui, UiBuilder,
    WidgetInfo,
};

use crate::design::{
    direction::LayoutDirection,
    text::bidi::{self, RtlAlign},
    theme::{self, Typography},
};

/// The horizontal anchor of a line. Vertically, a line is always centred on the given position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    /// The start edge: left in English.
    Start,
    /// The centre.
    Middle,
    /// The end edge: right in English.
    End,
}

impl Anchor {
    fn align(self, side: LayoutDirection) -> Align2 {
        match (self, side) {
            (Self::Middle, _) => Align2::CENTER_CENTER,
            (Self::Start, LayoutDirection::Ltr) | (Self::End, LayoutDirection::Rtl) => {
                Align2::LEFT_CENTER
            }
            (Self::Start, LayoutDirection::Rtl) | (Self::End, LayoutDirection::Ltr) => {
                Align2::RIGHT_CENTER
            }
        }
    }
}

/// Lays out text in at most `rows` lines of `width`, truncated with "…". Paints nothing.
pub fn galley(
    ui: &Ui,
    ty: Typography,
    color: Color32,
    text: &str,
    width: f32,
    rows: usize,
) -> Arc<Galley> {
    bidi::layout(ui, ty.job(text, color, width, rows), RtlAlign::Fit)
}

/// Paints the result of [`galley`] with its top left corner at `at`.
pub fn paint(ui: &Ui, at: Pos2, galley: Arc<Galley>) -> Rect {
    let rect = Rect::from_min_size(at, galley.size());
    ui.painter().galley(at, galley, theme::of(ui).text);
    rect
}

/// Paints one line of text, truncated with "…" at `width`. It is hidden from screen readers, for
/// use in a row or button with its own accessible name. Otherwise use [`line_label`].
pub fn line(
    ui: &Ui,
    at: Pos2,
    anchor: Anchor,
    ty: Typography,
    color: Color32,
    text: &str,
    width: f32,
) -> Rect {
    let galley = galley(ui, ty, color, text, width, 1);
    let rect = anchor.align(LayoutDirection::of(ui)).anchor_size(at, galley.size());
    paint(ui, rect.min, galley)
}

/// Like [`line()`], but visible to screen readers, and with the full text as a tooltip if
/// truncated.
pub fn line_label(
    ui: &Ui,
    at: Pos2,
    anchor: Anchor,
    ty: Typography,
    color: Color32,
    text: &str,
    width: f32,
) -> Response {
    let galley = galley(ui, ty, color, text, width, 1);
    let cut = galley.elided;
    let rect = anchor.align(LayoutDirection::of(ui)).anchor_size(at, galley.size());
    paint(ui, rect.min, galley);
    let id = ui.scope_id().with(("words", text, at.x.to_bits(), at.y.to_bits()));
    let response = ui.interact(rect, id, Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(Role::Label, ui.is_enabled(), text));
    if cut { tooltip(response, text) } else { response }
}

/// Shows wrapped text in the layout of `ui`.
pub fn label(ui: &mut Ui, ty: Typography, color: Color32, text: &str) -> Response {
    label_within(ui, ty, color, text, ui.available_width())
}

/// Shows a [`label`] that wraps at `width`.
pub(super) fn label_within(
    ui: &mut Ui,
    ty: Typography,
    color: Color32,
    text: &str,
    width: f32,
) -> Response {
    let galley = galley(ui, ty, color, text, width, usize::MAX);
    let centred = ui.layout().horizontal_placement() == Align::Center;
    let galley = if centred { bidi::centred(&galley) } else { galley };
    let (rect, response) = ui.allocate_exact_size(galley.size(), Sense::hover());
    paint(ui, rect.min, galley);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, ui.is_enabled(), text));
    response
}

/// Scrolls the result of an action into view, in the frame in which it appears with this text.
pub fn reveal(ui: &Ui, response: &Response, text: &str) {
    // A widget's id changes with the rows above it, so results are recognised by their text.
    let (shown, now) = (Id::unique(text), ui.ctx().cumulative_pass_nr());
    let is_new = ui.data_mut(|data| {
        let recent = data.get_temp_mut_or_default::<Vec<(Id, u64)>>(Id::unique("revealed"));
        recent.retain(|(_, pass)| now <= pass + 1);
        let is_new = recent.iter().all(|(known, _)| *known != shown);
        recent.push((shown, now));
        is_new
    });
    if is_new {
        response.scroll_to_me(None);
    }
}

/// Adds a [`label`] with the result of an action, and scrolls it into view when it appears.
pub fn result_label(ui: &mut Ui, ty: Typography, color: Color32, text: &str) {
    let response = label(ui, ty, color, text);
    reveal(ui, &response, text);
}

/// Adds a tooltip to a widget.
pub fn tooltip(response: Response, text: &str) -> Response {
    response.on_hover_ui(|ui| {
        let t = theme::of(ui);
        label(ui, Typography::Small, t.text, text);
    })
}

/// Renders wrapped text from the top of `rect`, without affecting the layout of `ui`.
pub fn wrapped_label(ui: &mut Ui, rect: Rect, step: Typography, ink: Color32, text: &str) {
    let place = UiBuilder::new().max_rect(rect).layout(LayoutDirection::of(ui).column());
    label(&mut ui.new_child(place), step, ink, text);
}
