//! Words: painted at a place, or flowing in a layout. All of them go through [`bidi::layout`].

use std::sync::Arc;

use eframe::egui::{
    Align, Align2, Color32, Galley, Pos2, Rect, Response, Role, Sense, Ui, UiBuilder, WidgetInfo,
};

use crate::look::{
    side::Side,
    text::bidi::{self, Width},
    theme::{self, Type},
};

/// Which part of a line stands at the given place; the middle of its height always does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    /// The start: its left in English.
    Start,
    /// The middle of its width.
    Middle,
    /// The end: its right in English.
    End,
}

impl Anchor {
    fn align(self, side: Side) -> Align2 {
        match (self, side) {
            (Self::Middle, _) => Align2::CENTER_CENTER,
            (Self::Start, Side::Ltr) | (Self::End, Side::Rtl) => Align2::LEFT_CENTER,
            (Self::Start, Side::Rtl) | (Self::End, Side::Ltr) => Align2::RIGHT_CENTER,
        }
    }
}

/// Lays out text in at most `rows` lines of `width`, with "…" where it was cut. Paints nothing.
pub fn galley(
    ui: &Ui,
    ty: Type,
    color: Color32,
    text: &str,
    width: f32,
    rows: usize,
) -> Arc<Galley> {
    bidi::layout(ui, ty.job(text, color, width, rows), Width::Fit)
}

/// Paints what [`galley`] laid out; `at` is its left upper corner.
pub fn paint(ui: &Ui, at: Pos2, galley: Arc<Galley>) -> Rect {
    let rect = Rect::from_min_size(at, galley.size());
    ui.painter().galley(at, galley, theme::of(ui).text);
    rect
}

/// Paints one line of text, cut with "…" where it is longer than `width`. Screen readers do not
/// see it: it belongs to a row or button that says the words itself. Else take [`words`].
pub fn line(
    ui: &Ui,
    at: Pos2,
    anchor: Anchor,
    ty: Type,
    color: Color32,
    text: &str,
    width: f32,
) -> Rect {
    let galley = galley(ui, ty, color, text, width, 1);
    let rect = anchor.align(Side::of(ui)).anchor_size(at, galley.size());
    paint(ui, rect.min, galley)
}

/// One line as [`line()`] paints it, which screen readers read and which is whole under the
/// pointer.
pub fn words(
    ui: &Ui,
    at: Pos2,
    anchor: Anchor,
    ty: Type,
    color: Color32,
    text: &str,
    width: f32,
) -> Response {
    let galley = galley(ui, ty, color, text, width, 1);
    let cut = galley.elided;
    let rect = anchor.align(Side::of(ui)).anchor_size(at, galley.size());
    paint(ui, rect.min, galley);
    let id = ui.scope_id().with(("words", text, at.x.to_bits(), at.y.to_bits()));
    let response = ui.interact(rect, id, Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(Role::Label, ui.is_enabled(), text));
    if cut { tip(response, text) } else { response }
}

/// Text that flows in the layout of `ui`, over as many lines as it needs.
pub fn label(ui: &mut Ui, ty: Type, color: Color32, text: &str) -> Response {
    let galley = galley(ui, ty, color, text, ui.available_width(), usize::MAX);
    let centred = ui.layout().horizontal_placement() == Align::Center;
    let galley = if centred { bidi::centred(&galley) } else { galley };
    let (rect, response) = ui.allocate_exact_size(galley.size(), Sense::hover());
    paint(ui, rect.min, galley);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, ui.is_enabled(), text));
    response
}

/// Words that appear when the pointer rests on something.
pub fn tip(response: Response, text: &str) -> Response {
    response.on_hover_ui(|ui| {
        let t = theme::of(ui);
        label(ui, Type::Small, t.text, text);
    })
}

/// Words in as many lines as they need, from the top of a place on. The layout of `ui`
/// does not notice them.
pub fn flow(ui: &mut Ui, rect: Rect, step: Type, ink: Color32, text: &str) {
    let place = UiBuilder::new().max_rect(rect).layout(Side::of(ui).column());
    label(&mut ui.new_child(place), step, ink, text);
}
