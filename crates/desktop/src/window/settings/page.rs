//! The page frame: a header and a scrollable column.

use eframe::egui::{Align, Color32, Rect, ScrollArea, Sense, Stroke, Ui, UiBuilder, pos2, vec2};

use super::SettingsContext;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind};
use crate::state::{Action, NoticeScope, Page};

/// Maximum width of the column.
const COLUMN: f32 = 560.0;
const HEAD: f32 = 64.0;
/// A longer summary is set as a heading instead of a title.
const TITLE_MAX: usize = 56;

/// Renders a page with its title and back button.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    title: &str,
    desk: &mut SettingsContext<'_, '_>,
    content: impl FnOnce(&mut Ui, &mut SettingsContext<'_, '_>),
) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let head = rect.with_max_y(rect.top() + HEAD);
    ui.painter().hline(rect.x_range(), head.bottom() - 0.5, Stroke::new(1.0, t.line));
    let margin = if desk.scene.narrow { 26.0 } else { 36.0 };
    let back = desk.scene.words.tr("back");
    if widgets::icon_button(ui, side.start(head, margin), Icon::ArrowBack, &back).clicked() {
        desk.out.push(Action::Back);
    }
    let room = rect.width() - margin - 44.0;
    let at = side.start(head, margin + 28.0);
    widgets::line_label(ui, at, Anchor::Start, Typography::Heading, t.text, title, room);

    let mut body = rect.with_min_y(head.bottom());
    let width = COLUMN.min(rect.width() - 32.0);
    if desk.scene.state.page == Page::Settings && !desk.scene.narrow {
        body = super::sections::bar(ui, body, width, desk);
    }
    let edge = (body.width() - width) / 2.0;
    // Not the title, which changes with the language. The enclosing id already names the page.
    let place = UiBuilder::new().id_salt("body").max_rect(body);
    ui.scope_builder(place, |ui| {
        ui.set_clip_rect(body);
        let mut area = ScrollArea::vertical().auto_shrink(false);
        // The other pages begin with a status. The settings stay where a subpage was entered.
        if is_newly_shown(ui) && desk.scene.state.page != Page::Settings {
            area = area.vertical_scroll_offset(0.0);
        }
        area.show(ui, |ui| {
            let top = ui.cursor().top();
            let column = Rect::from_min_size(pos2(body.left() + edge, top), vec2(width, 0.0));
            let column = column.with_max_y(f32::INFINITY);
            let place = UiBuilder::new().max_rect(column).layout(side.column());
            ui.scope_builder(place, |ui| {
                ui.set_width(width);
                ui.add_space(24.0);
                content(ui, desk);
                // The last request wins, and results further down ask to be in view too.
                if let Some(setting) = desk.memory.scroll_to.take() {
                    ui.scroll_to_rect(setting, Some(Align::Center));
                }
                ui.add_space(24.0);
            });
        });
    });
}

/// Renders a page's summary and advice.
pub(super) fn summary(ui: &mut Ui, ink: Color32, glyph: Icon, title: &str, more: &str) {
    let t = theme::of(ui);
    let (place, _) = ui.allocate_exact_size(vec2(ui.available_width(), 40.0), Sense::hover());
    let at = LayoutDirection::of(ui).start(place, 20.0);
    ui.painter().circle_filled(at, 20.0, widgets::mix(t.page, ink, 0.15));
    icon(ui, at, 20.0, glyph, ink);
    ui.add_space(12.0);
    let step =
        if title.chars().count() > TITLE_MAX { Typography::Heading } else { Typography::Title };
    widgets::label(ui, step, t.text, title);
    if !more.is_empty() {
        ui.add_space(4.0);
        widgets::label(ui, Typography::Body, t.soft, more);
    }
    ui.add_space(16.0);
}

/// Renders a bar with a restart button if a change needs a restart. Returns the remaining area.
pub(super) fn restart_bar(ui: &mut Ui, rect: Rect, desk: &mut SettingsContext<'_, '_>) -> Rect {
    let state = desk.scene.state;
    if !state.settings.as_ref().is_some_and(|settings| settings.restart) {
        return rect;
    }
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let shared = state.node.is_shared;
    let id = if shared { "settings-restart-other" } else { "settings-restart" };
    let words = desk.scene.words.tr(id);
    let room = rect.width() - 56.0 - 24.0;
    let high = widgets::galley(ui, Typography::Body, t.text, &words, room, 5).size().y;
    let button = if shared { 0.0 } else { 44.0 };
    let bar = rect.with_max_y(rect.top() + high + 24.0 + button);
    ui.painter().rect_filled(bar, 0, widgets::mix(t.page, t.accent, 0.1));
    icon(ui, side.at(bar, 32.0, 22.0), 18.0, Icon::RotateCcw, t.accent);
    let place = side.between(bar, 56.0, 56.0 + room);
    let inside = UiBuilder::new().max_rect(place.shrink2(vec2(0.0, 12.0))).layout(side.column());
    ui.scope_builder(inside, |ui| {
        widgets::label(ui, Typography::Body, t.text, &words);
        if !shared {
            ui.add_space(8.0);
            let again = desk.scene.words.tr("settings-restart-now");
            let button = |ui: &mut Ui| widgets::button(ui, ButtonKind::Primary, None, &again, None);
            if ui.add_enabled_ui(!desk.scene.state.is_reopening(), button).inner.clicked() {
                desk.act(Action::Restart);
            }
        }
    });
    rect.with_min_y(bar.bottom())
}

/// Renders a page error that belongs to no particular setting.
pub(super) fn notice(ui: &mut Ui, desk: &SettingsContext<'_, '_>) {
    let notice = desk.scene.state.notice.as_ref();
    let lost =
        notice.filter(|notice| notice.scope == NoticeScope::Page && desk.memory.changed.is_none());
    if let Some(notice) = lost {
        widgets::result_label(
            ui,
            Typography::Body,
            theme::of(ui).bad,
            &notice.line.localize(desk.scene.words),
        );
        ui.add_space(16.0);
    }
}

/// True if the previous frame has not shown `ui`.
fn is_newly_shown(ui: &Ui) -> bool {
    let (key, now) = (ui.scope_id().with("shown in"), ui.ctx().cumulative_frame_nr());
    let last = ui.data_mut(|data| std::mem::replace(data.get_temp_mut_or_default::<u64>(key), now));
    last + 1 < now
}
