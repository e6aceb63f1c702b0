//! The widgets that the screens of groups share.

use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

use eframe::egui::{
    Color32, CursorIcon, Galley, Pos2, Rect, Response, Role, Sense, Shape, Ui, UiBuilder,
    WidgetInfo, pos2, vec2,
};

use super::portrait::{NameTag, Portrait};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, galley};
use crate::window::ViewContext;
pub(in crate::window) use crate::window::people::{allocate_row, disc, takes_focus};
use crate::window::people::{button_responses, notice};

pub(super) const ROW_HEIGHT: f32 = 48.0;
/// The distances of a row's icon and of its text from its start.
pub(super) const ICON_AT: f32 = 30.0;
pub(super) const TEXT_AT: f32 = 56.0;
const CARD_RADIUS: u8 = 12;

/// Returns the width of a button without an icon.
pub(in crate::window) fn button_width(ui: &Ui, text: &str) -> f32 {
    galley(ui, Typography::Strong, theme::of(ui).text, text, 160.0, 1).size().x + 32.0
}

/// Shows a button. `end` is the middle of its end edge, and `key` keeps a click from passing to a
/// button that takes its place.
pub(in crate::window) fn button_at_end(
    ui: &mut Ui,
    end: Pos2,
    key: impl Hash + Debug,
    (kind, glyph): (ButtonKind, Option<Icon>),
    text: &str,
) -> Response {
    let width = button_width(ui, text) + glyph.map_or(0.0, |_| 24.0);
    let place = Rect::from_center_size(
        end - LayoutDirection::of(ui).v(width / 2.0, 0.0),
        vec2(width, 36.0),
    );
    let place = UiBuilder::new().scope_id(ui.scope_id().with(key)).max_rect(place);
    widgets::button(&mut ui.new_child(place), kind, glyph, text, Some(width))
}

/// Shows rows on one surface, under a title.
pub(super) fn card(ui: &mut Ui, title: &str, rows: impl FnOnce(&mut Ui)) {
    let t = theme::of(ui);
    if !title.is_empty() {
        widgets::label(ui, Typography::Label, t.soft, title);
        ui.add_space(8.0);
    }
    let (back, top) = (ui.painter().add(Shape::Noop), ui.cursor().top());
    rows(ui);
    let rect = Rect::from_x_y_ranges(ui.max_rect().x_range(), top..=ui.cursor().top());
    ui.painter().set(back, Shape::rect_filled(rect, CARD_RADIUS, t.sidebar));
    ui.add_space(20.0);
}

/// Makes a row a button, or else a label, and paints its background.
pub(in crate::window) fn interact(
    ui: &Ui,
    rect: Rect,
    key: impl Hash + Debug,
    name: &str,
    is_button: bool,
) -> Response {
    let (sense, role) =
        if is_button { (Sense::click(), Role::Button) } else { (Sense::hover(), Role::Label) };
    let response = ui.interact(rect, ui.scope_id().with(key), sense);
    response.widget_info(|| WidgetInfo::labeled(role, true, name));
    if is_button {
        let fill = theme::of(ui).field.gamma_multiply(widgets::hover(ui, &response));
        ui.painter().rect_filled(rect, CARD_RADIUS, fill);
        widgets::focus_ring(ui, &response, rect, CARD_RADIUS);
    }
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    response
}

/// Paints a text at distances from the start and the top of `rect`.
pub(in crate::window) fn paint_at(ui: &Ui, rect: Rect, (x, y): (f32, f32), text: Arc<Galley>) {
    let left = LayoutDirection::of(ui).between(rect, x, x + text.size().x).left();
    widgets::paint(ui, pos2(left, rect.top() + y), text);
}

/// Shows a button that looks like a link. Returns true if it was clicked.
pub(super) fn text_button(ui: &mut Ui, text: &str, ink: Color32) -> bool {
    let words = galley(ui, Typography::Body, ink, text, ui.available_width(), 2);
    let (rect, _) = ui.allocate_exact_size(words.size() + vec2(0.0, 12.0), Sense::hover());
    widgets::paint(ui, rect.min + vec2(0.0, 6.0), words);
    let response = widgets::click_area(ui, rect, text, text);
    widgets::focus_ring(ui, &response, rect.expand2(vec2(4.0, 0.0)), R_CONTROL);
    widgets::is_first_click(&response.on_hover_cursor(CursorIcon::PointingHand))
}

/// Shows a person who can be chosen. `role` is `RadioButton` or `CheckBox`.
pub(super) fn choice_row(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    (person, note): (&Portrait, &str),
    role: Role,
    is_on: bool,
) -> bool {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let note_width = galley(ui, Typography::Small, t.soft, note, 96.0, 1).size().x;
    let name = NameTag::in_row(ui, person, ui.available_width() - 88.0 - note_width);
    let rect = allocate_row(ui, ROW_HEIGHT.max(name.size().y + 12.0));
    let response = interact(ui, rect, &person.id, "", true);
    response.widget_info(|| WidgetInfo::selected(role, true, is_on, person.label()));
    person.paint(ui, scene, side.start(rect, 20.0), 32.0, t.raised);
    name.paint_in(ui, rect, 48.0);
    widgets::line(ui, side.end(rect, 40.0), Anchor::End, Typography::Small, t.soft, note, 96.0);
    widgets::check_mark(ui, side.end(rect, 18.0), is_on);
    response.clicked()
}

/// Shows a dialog's error, and Cancel before its other buttons. Returns the index of the pressed
/// one, where Cancel is 0. Cancel takes the focus unless `has_focused`, which is then set.
pub(in crate::window) fn dialog_buttons(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    others: &[(ButtonKind, &str)],
    has_focused: &mut bool,
) -> Option<usize> {
    notice(ui, scene);
    let cancel = scene.words.tr("cancel");
    let all = [(ButtonKind::Secondary, &*cancel)].into_iter().chain(others.iter().copied());
    let responses =
        button_responses(ui, &Vec::from_iter(all.map(|(kind, text)| (kind, None, text))));
    if takes_focus(ui, has_focused) {
        responses[0].request_focus();
    }
    let pressed = responses.iter().position(Response::clicked);
    pressed.filter(|index| *index == 0 || !scene.state.is_group_dialog_busy())
}
