//! One notice: a sentence, a link to its details, and one remedy as a button.

use eframe::egui::{Color32, Rect, Sense, Shape, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{Notice, NoticeTopic, Severity};

use super::controls::{BUTTON_HEIGHT, button_size, details_link, raised_button};
use super::{Remedy, ink, remedy};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, galley};
use crate::state::{Action, PersonId};
use crate::window::ViewContext;
use crate::window::setting_id::open_at;

const PADDING: f32 = 8.0;
const GAP: f32 = 10.0;
/// The distance of the first line from the top, which centres it on a button.
const TEXT_TOP: f32 = 16.0;
const LINE: f32 = 20.0;
/// With less room for the sentence, the button goes below it.
const TEXT_WIDTH_MIN: f32 = 200.0;

pub(super) fn show(
    ui: &mut Ui,
    notice: &Notice,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    let key = ui.scope_id().with("details");
    let mut is_open = ui.data(|data| data.get_temp(key)).unwrap_or(false);
    let remedies = notice.actions.iter().filter_map(|offer| {
        Some((words.text(&offer.label), remedy(offer.action, notice, who, scene)?))
    });
    let mut others = Vec::from_iter(remedies);
    let mut first = (!others.is_empty()).then(|| others.remove(0));
    others.retain(|(_, remedy)| !matches!(remedy, Remedy::ShowDetails));
    let is_danger = notice.severity == Severity::Danger;
    let has_link = !(is_danger
        || matches!(first, Some((_, Remedy::ShowDetails)))
        || notice.details.is_empty() && others.is_empty());

    let all =
        Rect::from_min_size(ui.available_rect_before_wrap().min, vec2(ui.available_width(), 52.0));
    let background = ui.painter().add(Shape::Noop);
    let start = if all.width() < 600.0 { 48.0 } else { 76.0 };
    icon(ui, side.start(all, start / 2.0 + 4.0), 20.0, symbol(notice), ink(t, notice.severity));
    let close_width = if notice.id.is_some() { 40.0 } else { 0.0 };
    let mut end = all.width() - 12.0 - close_width;
    let size = first.as_ref().map(|(label, _)| button_size(ui, label));
    let size = size.filter(|size| end - size.x - GAP - start >= TEXT_WIDTH_MIN);
    let beside = size.map(|size| side.between(all, end - size.x, end).shrink2(vec2(0.0, PADDING)));
    let text_end = end - size.map_or(0.0, |size| size.x + GAP);

    let column = |from: f32, to: f32, top: f32| {
        let place = side.between(all, from, to).with_min_y(top).with_max_y(top + LINE);
        UiBuilder::new().max_rect(place).layout(side.column())
    };
    let content = &mut ui.new_child(column(start, text_end, all.top() + TEXT_TOP));
    let sentence =
        widgets::label(content, Typography::Body, t.text, &words.text(&notice.text)).rect;
    let mut bottom = sentence.bottom();
    if has_link {
        let text = words.tr("side-safety-details");
        let width = galley(ui, Typography::Body, t.accent, &text, f32::INFINITY, 1).size().x;
        let fits =
            sentence.height() < 1.5 * LINE && sentence.width() + GAP + width <= text_end - start;
        bottom += if fits { 0.0 } else { LINE + 2.0 };
        let from = start + if fits { sentence.width() + GAP } else { 0.0 };
        let at = side.at(all, from, bottom - LINE / 2.0 - all.top());
        details_link(ui, at, key, &text, &mut is_open);
    }
    let mut chosen = None;
    if let Some(place) = beside
        && let Some((label, remedy)) = first.take()
        && raised_button(ui, place, &label, (&label, &label), t.text)
    {
        chosen = Some(remedy);
    }
    if let Some(id) = notice.id
        && widgets::icon_button(ui, side.end(all, 28.0), Icon::X, &words.tr("close")).clicked()
    {
        out.push(Action::DismissChatNotice(who.clone(), id));
    }

    end += close_width;
    let shows_details = is_open || is_danger;
    let content = &mut ui.new_child(column(start, end, bottom + PADDING));
    for detail in notice.details.iter().filter(|_| shows_details) {
        bottom =
            widgets::label(content, Typography::Small, t.text, &words.text(detail)).rect.bottom();
        content.add_space(4.0);
    }
    let mut from = end;
    for (label, remedy) in first.into_iter().chain(others.into_iter().filter(|_| shows_details)) {
        let width = button_size(ui, &label).x.min(end - start);
        if from + width > end {
            (from, bottom) = (start, bottom + PADDING + BUTTON_HEIGHT);
        }
        let place = side.between(all, from, from + width);
        let place = place.with_min_y(bottom - BUTTON_HEIGHT).with_max_y(bottom);
        if raised_button(ui, place, &label, (&label, &label), t.text) {
            chosen = Some(remedy);
        }
        from += width + PADDING;
    }
    let (bar, _) =
        ui.allocate_exact_size(vec2(all.width(), bottom + TEXT_TOP - all.top()), Sense::hover());
    ui.painter().set(background, Shape::rect_filled(bar, 0, fill(ui, notice.severity)));

    match chosen {
        Some(Remedy::Run(action, setting)) => {
            setting.into_iter().for_each(|setting| open_at(ui.ctx(), setting));
            out.push(*action);
        }
        Some(Remedy::ShowDetails) => {
            is_open = !is_open;
            ui.ctx().request_repaint();
        }
        None => {}
    }
    ui.data_mut(|data| data.insert_temp(key, is_open));
}

fn symbol(notice: &Notice) -> Icon {
    match (notice.topic, notice.severity) {
        (Some(NoticeTopic::Internet), _) => Icon::WifiOff,
        (Some(NoticeTopic::Relay), _) => Icon::CloudOff,
        (Some(NoticeTopic::Clock), _) => Icon::Clock,
        (_, Severity::Neutral | Severity::Good) => Icon::Info,
        _ => Icon::TriangleAlert,
    }
}

fn fill(ui: &Ui, severity: Severity) -> Color32 {
    let t = theme::of(ui);
    match severity {
        Severity::Neutral | Severity::Good => t.incoming,
        Severity::Danger => widgets::mix(t.page, t.bad, 0.15),
        _ if ui.visuals().dark_mode => Color32::from_rgb(0x37, 0x2E, 0x22),
        _ => Color32::from_rgb(0xFB, 0xF3, 0xE4),
    }
}
