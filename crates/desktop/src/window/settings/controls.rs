//! Settings controls: a segmented choice, a drop-down, and a text field with validation errors.

use eframe::egui::{Rect, Sense, Ui, UiBuilder, vec2};

use super::{SettingId, SettingsContext};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field, MenuIcon, menu_row, row};
use crate::window::form::keep_focus;

/// Minimum width of the label next to a control.
const LABEL_WIDTH_MIN: f32 = 160.0;
/// The room for the arrow of a drop-down button.
const ARROW_WIDTH: f32 = 30.0;
/// Minimum width of a drop-down button.
const DROPDOWN_WIDTH: f32 = 176.0;
/// Below this width a drop-down goes under its label.
const BESIDE_MIN: f32 = 400.0;

/// Renders an error inside a group.
pub(super) fn error_line(ui: &mut Ui, line: &str) {
    group_content(ui, |ui| {
        widgets::result_label(ui, Typography::Small, theme::of(ui).bad, line);
    });
}

/// Renders non-row content inside a group, with margins.
pub(super) fn group_content(ui: &mut Ui, content: impl FnOnce(&mut Ui)) {
    let all = ui.available_rect_before_wrap();
    let place = Rect::from_min_max(all.min + vec2(16.0, 0.0), all.max - vec2(16.0, 0.0));
    let column = UiBuilder::new().max_rect(place).layout(LayoutDirection::of(ui).column());
    ui.scope_builder(column, content);
    ui.add_space(12.0);
}

/// Renders a segmented control if there is room, otherwise a drop-down. Returns the new choice.
pub(super) fn choice_row(
    ui: &mut Ui,
    desk: &mut SettingsContext<'_, '_>,
    part: SettingId,
    means: &str,
    options: &[String],
    chosen: usize,
) -> Option<usize> {
    let ink = theme::of(ui).text;
    let width = |words: &String| {
        widgets::galley(ui, Typography::Label, ink, words, 200.0, 1).size().x + 24.0
    };
    let all = options.iter().map(width).sum::<f32>() + 16.0;
    if ui.available_width() - 32.0 - all < LABEL_WIDTH_MIN {
        return dropdown_row(ui, desk, part, means, options, chosen);
    }
    let title = desk.scene.words.tr(part.title());
    let place = row(ui, &title, means, all);
    let options: Vec<&str> = options.iter().map(String::as_str).collect();
    widgets::segmented_control(ui, LayoutDirection::of(ui).end(place, 12.0), &options, chosen)
        .filter(|now| *now != chosen)
}

/// Renders a drop-down. Returns the new choice.
pub(super) fn dropdown_row(
    ui: &mut Ui,
    desk: &mut SettingsContext<'_, '_>,
    part: SettingId,
    means: &str,
    options: &[String],
    chosen: usize,
) -> Option<usize> {
    let title = desk.scene.words.tr(part.title());
    let below = ui.available_width() < BESIDE_MIN;
    let now = options.get(chosen).map_or("", String::as_str);
    let ink = theme::of(ui).text;
    let text = widgets::galley(ui, Typography::Strong, ink, now, DROPDOWN_WIDTH, 1).size().x;
    // The label is centred, so the arrow needs its room on both sides.
    let beside = DROPDOWN_WIDTH.max(text + 2.0 * ARROW_WIDTH);
    let wide = if below { ui.available_width() - 32.0 } else { beside };
    let mut place = row(ui, &title, means, if below { 0.0 } else { wide + 8.0 });
    if below {
        let size = vec2(ui.available_width(), 48.0);
        place = ui.allocate_exact_size(size, Sense::hover()).0.translate(vec2(0.0, -6.0));
        place.max.x -= 4.0;
        place.min.x += 4.0;
    }
    let button = at_end(ui, place, wide, |ui| {
        let button = widgets::button(ui, ButtonKind::Secondary, None, now, Some(wide));
        let soft = theme::of(ui).soft;
        icon(ui, LayoutDirection::of(ui).end(button.rect, 16.0), 14.0, Icon::ChevronDown, soft);
        (button.rect, button.clicked())
    });
    if button.1 {
        let open = desk.memory.open_dropdown == Some(part);
        desk.memory.open_dropdown = (!open).then_some(part);
    }
    if desk.memory.open_dropdown != Some(part) {
        return None;
    }
    let mut picked = None;
    let close = widgets::popup(ui, &title, button.0, 272.0, |ui| {
        for (at, words) in options.iter().enumerate() {
            let lead = MenuIcon::Icon(if at == chosen { Icon::Check } else { Icon::Minus });
            if menu_row(ui, lead, words, "", at == chosen).clicked() {
                picked = Some(at);
            }
        }
    });
    if close || picked.is_some() {
        desk.memory.open_dropdown = None;
    }
    picked.filter(|now| *now != chosen)
}

/// Renders content at the end of a row, vertically centred.
pub(super) fn at_end<R>(
    ui: &mut Ui,
    row: Rect,
    width: f32,
    content: impl FnOnce(&mut Ui) -> R,
) -> R {
    let middle = LayoutDirection::of(ui).end(row, 12.0 + width / 2.0);
    let place = Rect::from_center_size(middle, vec2(width, 36.0));
    let place = UiBuilder::new().max_rect(place).layout(LayoutDirection::of(ui).column());
    content(&mut ui.new_child(place))
}

/// Renders a row with a button. Returns true if it was clicked.
pub(super) fn button_row(ui: &mut Ui, name: &str, means: &str, does: &str) -> bool {
    let ink = theme::of(ui).text;
    let wide = widgets::galley(ui, Typography::Strong, ink, does, 200.0, 1).size().x + 32.0;
    let place = row(ui, name, means, wide + 8.0);
    at_end(ui, place, wide, |ui| {
        widgets::button(ui, ButtonKind::Secondary, None, does, Some(wide)).clicked()
    })
}

/// The labels of a field with a button.
pub(super) struct FieldLabels<'a> {
    /// The field's accessible name.
    pub(super) name: &'a str,
    /// The placeholder.
    pub(super) hint: &'a str,
    /// The button's label.
    pub(super) button: &'a str,
    /// True if the field has just opened and should take the focus.
    pub(super) fresh: bool,
}

/// Renders a field with a submit button and any error below. Returns true if it was submitted.
/// `ready` validates the current text, because a last letter and Enter may arrive in one frame.
pub(super) fn field(
    ui: &mut Ui,
    text: &mut String,
    says: &FieldLabels<'_>,
    wrong: Option<&str>,
    ready: impl Fn(&str) -> bool,
) -> bool {
    let FieldLabels { name, hint, button: does, fresh } = says;
    let ink = theme::of(ui).text;
    let wide = widgets::galley(ui, Typography::Strong, ink, does, 200.0, 1).size().x + 32.0;
    let (place, _) = ui.allocate_exact_size(vec2(ui.available_width(), 40.0), Sense::hover());
    let side = LayoutDirection::of(ui);
    let (left, right) = side.split(place, place.width() - wide - 8.0);
    let mut inner = ui.new_child(UiBuilder::new().max_rect(left));
    let response = Field::new(text, name).hint(hint).error(wrong).show_in(&mut inner, left);
    if *fresh {
        widgets::select_all(ui, &response, text);
    }
    let ready = ready(text);
    let at = Rect::from_center_size(side.end(right, wide / 2.0), vec2(wide, 36.0));
    let mut inner = ui.new_child(UiBuilder::new().max_rect(at));
    let button =
        |ui: &mut Ui| widgets::button(ui, ButtonKind::Secondary, None, does, Some(wide)).clicked();
    let clicked = inner.add_enabled_ui(ready, button).inner;
    if let Some(wrong) = wrong {
        ui.add_space(4.0);
        widgets::label(ui, Typography::Small, theme::of(ui).bad, wrong);
    }
    let enter = keep_focus(ui, &response, false);
    clicked || (ready && enter)
}

/// True if the text is not blank.
pub(super) fn is_not_blank(text: &str) -> bool {
    !text.trim().is_empty()
}
