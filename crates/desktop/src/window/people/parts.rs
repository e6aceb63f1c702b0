//! Widgets shared by these views.

use eframe::egui::{
    Align, CursorIcon, Layout, Pos2, Rect, Response, Role, ScrollArea, Sense, Stroke, Ui,
    UiBuilder, WidgetInfo, pos2, vec2,
};

use crate::design::{
    LayoutDirection,
    icons::{Icon, icon},
    theme::{self, Typography},
    widgets::{
        Anchor, ButtonKind, button, click_area, focus_ring, galley, icon_button, is_first_click,
        label, line_label, mix, paint, reveal,
    },
};
use crate::state::{Action, NoticeKind, Page, PersonId};
use crate::window::ViewContext;

/// Height of a page header.
const HEADER: f32 = 64.0;
/// Gap between adjacent buttons.
const GAP: f32 = 8.0;

/// Renders a scrollable column of centred content in the middle of `rect`, `top` below its upper
/// edge.
pub(super) fn column(ui: &mut Ui, rect: Rect, width: f32, top: f32, content: impl FnOnce(&mut Ui)) {
    let scroll = |ui: &mut Ui| {
        ScrollArea::vertical().auto_shrink(false).show(ui, |ui| {
            ui.add_space(top);
            let width = width.min(rect.width() - 32.0).max(0.0);
            let left = rect.center().x - width / 2.0;
            let place = Rect::from_min_size(pos2(left, ui.cursor().top()), vec2(width, 0.0));
            let centred = Layout::top_down(Align::Center);
            ui.scope_builder(UiBuilder::new().max_rect(place).layout(centred), |ui| {
                content(ui);
                ui.add_space(24.0);
            });
        });
    };
    ui.scope_builder(UiBuilder::new().max_rect(rect), scroll);
}

/// Renders a page header, with a back button in the one-column layout. Returns the area below it.
pub(super) fn header(
    ui: &mut Ui,
    rect: Rect,
    title: &str,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> Rect {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let (head, below) = rect.split_top_bottom_at_y(rect.top() + HEADER);
    ui.painter().hline(rect.x_range(), head.bottom() - 0.5, Stroke::new(1.0, t.line));
    let mut from = 24.0;
    if scene.narrow {
        let back =
            icon_button(ui, side.start(head, 28.0), Icon::ArrowBack, &scene.words.tr("back"));
        if back.clicked() {
            out.push(Action::Navigate(Page::Empty));
        }
        from = 56.0;
    }
    let room = (rect.width() - from - 16.0).max(0.0);
    line_label(ui, side.start(head, from), Anchor::Start, Typography::Heading, t.text, title, room);
    below
}

/// Renders buttons side by side if all labels fit, otherwise stacked. Returns the index of the
/// pressed one.
pub(in crate::window) fn buttons(
    ui: &mut Ui,
    all: &[(ButtonKind, Option<Icon>, &str)],
) -> Option<usize> {
    button_responses(ui, all).iter().position(Response::clicked)
}

/// Like [`buttons`], and returns the response of each.
pub(in crate::window) fn button_responses(
    ui: &mut Ui,
    all: &[(ButtonKind, Option<Icon>, &str)],
) -> Vec<Response> {
    let width = ui.available_width();
    let color = theme::of(ui).text;
    let needs = |&(_, glyph, words): &(ButtonKind, Option<Icon>, &str)| {
        let lead = if glyph.is_some() { 24.0 } else { 0.0 };
        galley(ui, Typography::Strong, color, words, f32::INFINITY, 1).size().x + lead + 24.0
    };
    let widest = all.iter().map(needs).fold(0.0, f32::max);
    let each = (width - GAP * (all.len() - 1) as f32) / all.len() as f32;
    let mut responses = Vec::new();
    let mut one = |ui: &mut Ui, at: usize, width| {
        let (kind, glyph, words) = all[at];
        responses.push(button(ui, kind, glyph, words, Some(width)));
    };
    if widest <= each {
        ui.allocate_ui_with_layout(vec2(width, 36.0), LayoutDirection::of(ui).row(), |ui| {
            for at in 0..all.len() {
                if at > 0 {
                    ui.add_space(GAP);
                }
                one(ui, at, each);
            }
        });
    } else {
        for at in 0..all.len() {
            if at > 0 {
                ui.add_space(GAP);
            }
            one(ui, at, width);
        }
    }
    responses
}

/// Renders links side by side, on as many rows as they need. Returns the index of the clicked one.
pub(super) fn links(ui: &mut Ui, style: Typography, all: &[&str]) -> Option<usize> {
    let (side, width) = (LayoutDirection::of(ui), ui.available_width());
    let (mut row, mut x, mut clicked) = (Rect::NOTHING, f32::INFINITY, None);
    for (index, text) in all.iter().enumerate() {
        let needed = galley(ui, style, theme::of(ui).accent, text, width, 1).size().x;
        if x + needed > width {
            let size = vec2(width, style.line_height() + 12.0);
            (row, x) = (ui.allocate_exact_size(size, Sense::hover()).0, 0.0);
        }
        if link(ui, side.between(row, x, x + needed), style, text) {
            clicked = Some(index);
        }
        x += needed + 20.0;
    }
    clicked
}

/// Renders a button that looks like a link in the middle of `rect`. Returns true if it was clicked.
pub(super) fn link(ui: &Ui, rect: Rect, style: Typography, text: &str) -> bool {
    let words = galley(ui, style, theme::of(ui).accent, text, rect.width() + 1.0, 1);
    paint(ui, rect.center() - words.size() / 2.0, words);
    let response = click_area(ui, rect, text, text);
    focus_ring(ui, &response, rect.expand2(vec2(4.0, 0.0)), theme::R_CONTROL);
    is_first_click(&response.on_hover_cursor(CursorIcon::PointingHand))
}

pub(in crate::window) fn allocate_row(ui: &mut Ui, height: f32) -> Rect {
    ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover()).0
}

/// Paints an icon on a disc, in the place of a face.
pub(in crate::window) fn disc(ui: &Ui, center: Pos2, size: f32, glyph: Icon) {
    let t = theme::of(ui);
    ui.painter().circle_filled(center, size / 2.0, t.selected);
    icon(ui, center, (size / 2.0).min(20.0), glyph, t.accent);
}

/// Returns true once. A dialog is measured invisibly first, and cannot take the focus then.
pub(in crate::window) fn takes_focus(ui: &Ui, has_focused: &mut bool) -> bool {
    ui.is_visible() && !std::mem::replace(has_focused, true)
}

/// Renders a list of statements, each with an icon.
pub(in crate::window) fn icon_list(ui: &mut Ui, all: &[(Icon, String)]) {
    let t = theme::of(ui);
    let width = ui.available_width();
    for (glyph, text) in all {
        let said = galley(ui, Typography::Body, t.text, text, width - 32.0, usize::MAX);
        let size = vec2(width, said.size().y + 12.0);
        let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
        response.widget_info(|| WidgetInfo::labeled(Role::Label, true, text));
        let side = LayoutDirection::of(ui);
        icon(ui, side.at(rect, 8.0, 16.0), 16.0, *glyph, t.soft);
        let x = side.start(rect, 32.0).x - if side.is_rtl() { said.size().x } else { 0.0 };
        paint(ui, pos2(x, rect.top() + 6.0), said);
    }
}

/// Renders an inline success or error message.
pub(in crate::window) fn inline_notice(ui: &mut Ui, tone: NoticeKind, text: &str) {
    let t = theme::of(ui);
    let (ink, glyph, role) = match tone {
        NoticeKind::Problem => (t.warn, Icon::Info, Role::Alert),
        NoticeKind::Success => (t.good, Icon::CircleCheck, Role::Status),
        NoticeKind::Info => (t.accent, Icon::Info, Role::Status),
    };
    let width = ui.available_width();
    let said = galley(ui, Typography::Body, t.text, text, width - 48.0, usize::MAX);
    let size = vec2(width, said.size().y + 20.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(role, true, text));
    reveal(ui, &response, text);
    ui.painter().rect_filled(rect, theme::R_CONTROL, mix(t.page, ink, 0.1));
    let side = LayoutDirection::of(ui);
    icon(ui, side.at(rect, 20.0, 20.0), 16.0, glyph, ink);
    let x = side.start(rect, 36.0).x - if side.is_rtl() { said.size().x } else { 0.0 };
    paint(ui, pos2(x, rect.top() + 10.0), said);
}

/// Renders wrapped text with space below it.
pub(in crate::window) fn paragraph(
    ui: &mut Ui,
    ty: Typography,
    soft: bool,
    text: &str,
    below: f32,
) {
    let t = theme::of(ui);
    label(ui, ty, if soft { t.soft } else { t.text }, text);
    ui.add_space(below);
}

/// Returns the first digits of an identity, in groups, to distinguish users with the same name.
pub(in crate::window) fn digits(who: &PersonId) -> String {
    let start: Vec<char> = who.as_str().chars().take(8).collect();
    let groups: Vec<String> = start.chunks(4).map(|group| group.iter().collect()).collect();
    groups.join(" ")
}

/// Validates a name. Returns the message id of the error, if any.
pub(super) fn name_error_id(name: &str) -> Option<&'static str> {
    use tortalk_node::name::{NameError, check};
    match check(name.trim()) {
        Ok(()) => None,
        Err(NameError::TooLong(_)) => Some("people-name-long"),
        Err(_) => Some("people-name-unseen"),
    }
}
