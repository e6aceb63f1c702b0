//! The bars under a group's header: its pinned messages, and the requests to join.

use eframe::egui::{CursorIcon, Rect, Stroke, Ui, pos2};
use tortalk_node::control::protocol::{MemberLine, Notice, Severity};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind};
use crate::state::{Action, MessageAction, Page};
use crate::tr;
use crate::window::file_text;
use crate::window::groups::parts::button_at_end;
use crate::window::groups::requests::RequestRow;

const HEIGHT: f32 = 48.0;

/// Renders one pinned message at the top of `all`, and returns the rest. A click scrolls to it,
/// and shows the next one.
pub(super) fn pins(
    ui: &Ui,
    all: Rect,
    talk: &ChatContext<'_>,
    clicks: &mut usize,
    out: &mut Vec<Action>,
) -> Rect {
    let pins = talk.scene.state.view_of(talk.who).map_or(&[][..], |view| &view.pins);
    let Some(shown) = clicks.checked_rem(pins.len()) else { return all };
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let (bar, rest) = all.split_top_bottom_at_y(all.top() + HEIGHT);
    let (item, label) = (&pins[shown].item, words.text(&pins[shown].label));
    let text = file_text::description(words, item)
        .unwrap_or_else(|| file_text::plain(item.message.text.as_deref().unwrap_or_default()));
    let text = Vec::from_iter(text.split_whitespace()).join(" ");
    let response = widgets::click_area(ui, bar, "pin", &format!("{label}: {text}"));
    ui.painter().rect_filled(bar, 0, t.sidebar.gamma_multiply(widgets::hover(ui, &response)));
    ui.painter().hline(bar.x_range(), bar.bottom() - 0.5, Stroke::new(1.0, t.line));
    let start = margin(bar);
    icon(ui, side.start(bar, start + 20.0), 16.0, Icon::Pin, t.accent);
    let room = bar.width() - start - 52.0 - 16.0;
    let at = |y| side.at(bar, start + 52.0, y);
    widgets::line(ui, at(14.0), Anchor::Start, Typography::Label, t.accent, &label, room);
    widgets::line(ui, at(32.0), Anchor::Start, Typography::Body, t.text, &text, room);
    let each = (HEIGHT - 14.0) / pins.len() as f32;
    for index in (0..pins.len()).filter(|_| pins.len() > 1) {
        let (x, top) = (side.start(bar, start + 43.0).x, bar.top() + 8.0 + each * index as f32);
        let ink = if index == shown { t.accent } else { widgets::mix(t.page, t.accent, 0.3) };
        ui.painter().line_segment([pos2(x, top), pos2(x, top + each - 2.0)], Stroke::new(2.0, ink));
    }
    widgets::focus_ring(ui, &response, bar, 0);
    if response.on_hover_cursor(CursorIcon::PointingHand).clicked() {
        out.push(talk.action(MessageAction::ShowQuoted(item.message.message_id.clone())));
        *clicks = shown + 1;
    }
    rest
}

/// Renders the requests to join at the top of `all`, and returns the rest. Returns `None` if there
/// are none, or if a warning needs the place.
pub(super) fn requests(
    ui: &mut Ui,
    all: Rect,
    talk: &ChatContext<'_>,
    out: &mut Vec<Action>,
) -> Option<Rect> {
    let (scene, t, side) = (talk.scene, theme::of(ui), LayoutDirection::of(ui));
    let group = scene.state.group(talk.who).filter(|group| !group.requests.is_empty())?;
    let warns = |notice: &Notice| matches!(notice.severity, Severity::Warning | Severity::Danger);
    if scene.state.view_of(talk.who).is_some_and(|view| view.notices.iter().any(warns)) {
        return None;
    }
    let (start, requests): (_, &[MemberLine]) = (margin(all), &group.requests);
    let inside = side.between(all, start, all.width() - 4.0);
    let row =
        (requests.len() == 1).then(|| RequestRow::in_bar(ui, scene, &requests[0], inside.width()));
    let (bar, rest) =
        all.split_top_bottom_at_y(all.top() + row.as_ref().map_or(HEIGHT, RequestRow::height));
    ui.painter().rect_filled(bar, 0, t.sidebar);
    let inside = inside.with_max_y(bar.bottom());
    if let Some(row) = row {
        row.show(ui, inside, scene, group, out);
        return Some(rest);
    }
    let label = scene.words.tr("view-group-review");
    let review =
        button_at_end(ui, side.end(inside, 12.0), "review", (ButtonKind::Tonal, None), &label);
    out.extend(review.clicked().then(|| Action::Navigate(Page::Contact(talk.who.clone()))));
    icon(ui, side.start(inside, 20.0), 18.0, Icon::UserRoundPlus, t.soft);
    let count = tr!(scene.words, "view-group-ask-count", count = requests.len());
    let room = inside.width() - 72.0 - review.rect.width();
    widgets::line_label(
        ui,
        side.start(inside, 52.0),
        Anchor::Start,
        Typography::Body,
        t.text,
        &count,
        room,
    );
    Some(rest)
}

/// Returns the margin of the header above.
fn margin(bar: Rect) -> f32 {
    if bar.width() < 560.0 { 4.0 } else { 24.0 }
}
