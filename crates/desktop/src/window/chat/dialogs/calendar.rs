//! The choice of a day to jump to.

use eframe::egui::{Rect, Sense, Ui, vec2};

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    Anchor, click_area, dialog, focus_ring, hover, icon_button, line, line_label,
};
use crate::i18n::time_format::{self, Month};
use crate::state::files::FileAction;
use crate::state::{Action, PersonId};
use crate::window::ViewContext;

const ROW_HEIGHT: f32 = 36.0;
const DAY_MS: i64 = 24 * 3600 * 1000;

#[derive(Default)]
pub(super) struct CalendarState {
    /// A time in the month that is shown, once the user has left the present one.
    shown: Option<u64>,
}

pub(super) fn show(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut CalendarState,
    out: &mut Vec<Action>,
) {
    let Some(month) = time_format::month(scene.words, memory.shown.unwrap_or(scene.now)) else {
        return out.push(Action::CloseDialog);
    };
    let mut chosen = None;
    let dismissed = dialog(ui, &scene.words.tr("files-jump-date"), 360.0, |ui| {
        // Always six weeks, so that the buttons stay under the pointer.
        let (rect, _) =
            ui.allocate_exact_size(vec2(ui.available_width(), 8.0 * ROW_HEIGHT), Sense::hover());
        let (head, grid) = rect.split_top_bottom_at_y(rect.top() + ROW_HEIGHT);
        memory.shown = header(ui, head, scene, &month).or(memory.shown);
        chosen = days(ui, grid, scene, &month);
    });
    out.extend(chosen.map(|at| Action::File(who.clone(), FileAction::JumpTo(at))));
    out.extend(dismissed.then_some(Action::CloseDialog));
}

/// Returns a time in the month that the user has stepped to.
fn header(ui: &Ui, rect: Rect, scene: ViewContext<'_>, month: &Month) -> Option<u64> {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    line_label(
        ui,
        rect.center(),
        Anchor::Middle,
        Typography::Strong,
        t.text,
        &month.title,
        rect.width() - 140.0,
    );
    let (middle, mut chosen) = (month.days.get(14)?.0, None);
    for (center, glyph, name, days) in [
        (side.start(rect, 16.0), Icon::ArrowBack, "files-year-previous", -365),
        (side.start(rect, 50.0), Icon::ChevronBack, "files-month-previous", -30),
        (side.end(rect, 50.0), Icon::ChevronForward, "files-month-next", 30),
        (side.end(rect, 16.0), Icon::ArrowForward, "files-year-next", 365),
    ] {
        if icon_button(ui, center, glyph, &scene.words.tr(name)).clicked() {
            chosen = middle.checked_add_signed(days * DAY_MS).map(|at| at.min(scene.now));
        }
    }
    chosen
}

/// Returns the start of the day that was clicked.
fn days(ui: &Ui, rect: Rect, scene: ViewContext<'_>, month: &Month) -> Option<u64> {
    let (t, side, size) =
        (theme::of(ui), LayoutDirection::of(ui), vec2(rect.width() / 7.0, ROW_HEIGHT));
    let cell = |at: usize| {
        let (column, row) = ((at % 7) as f32 + 0.5, (at / 7) as f32 + 0.5);
        Rect::from_center_size(side.at(rect, column * size.x, row * size.y), size)
    };
    for (at, name) in month.weekdays.iter().enumerate() {
        line(ui, cell(at).center(), Anchor::Middle, Typography::Label, t.soft, name, size.x);
    }
    let mut chosen = None;
    for (index, (start, name)) in month.days.iter().enumerate() {
        let (place, mut ink) = (cell(7 + month.offset + index), t.soft);
        if *start <= scene.now {
            let response = click_area(ui, place, start, name);
            ui.painter().rect_filled(place, 8, t.hover.gamma_multiply(hover(ui, &response)));
            focus_ring(ui, &response, place, 8);
            if response.clicked() {
                chosen = Some(*start);
            }
            ink = if time_format::same_day(*start, scene.now) { t.accent } else { t.text };
        }
        line(
            ui,
            place.center(),
            Anchor::Middle,
            Typography::Body,
            ink,
            &(index + 1).to_string(),
            size.x,
        );
    }
    chosen
}
