//! Rows for lists, menus and settings.

use eframe::egui::{
    Color32, CornerRadius, Id, Pos2, Rect, Response, Role, Sense, Shape, Stroke, StrokeKind, Ui,
    WidgetInfo, epaint::RectShape, pos2, vec2,
};

use super::{
    Anchor, AvatarSeed, avatar, check_mark, click_area, focus_ring, galley, hover, label, line,
    mix, paint, switch,
};
use crate::design::{
    direction::LayoutDirection,
    icons::{Icon, icon},
    theme::{self, R_CONTROL, R_ROW, Typography},
};

/// Paints the background of a list row for the caller to fill. Returns its rectangle, its response
/// and the background colour for [`super::online_dot`]. `name` is the whole accessible name.
pub fn list_row(ui: &mut Ui, height: f32, name: &str, chosen: bool) -> (Rect, Response, Color32) {
    let t = theme::of(ui);
    let size = vec2(ui.available_width(), height);
    let (outer, response) = ui.allocate_exact_size(size, Sense::click());
    response
        .widget_info(|| WidgetInfo::selected(Role::ListBoxOption, ui.is_enabled(), chosen, name));
    let rect = outer.shrink2(vec2(8.0, 0.0));
    let fill = if chosen { t.selected } else { mix(t.sidebar, t.hover, hover(ui, &response)) };
    ui.painter().rect_filled(rect, R_ROW, fill);
    focus_ring(ui, &response, rect, R_ROW);
    (rect, response, fill)
}

/// Paints a count badge in the accent colour and returns its rectangle. `end` is the middle of its
/// end edge.
pub fn badge(ui: &Ui, end: Pos2, words: &str) -> Rect {
    let t = theme::of(ui);
    badge_in(ui, end, words, (t.accent_fill, t.on_accent))
}

/// Paints a [`badge`] with another background and text colour.
pub fn badge_in(ui: &Ui, end: Pos2, words: &str, (fill, ink): (Color32, Color32)) -> Rect {
    let words = galley(ui, Typography::Label, ink, words, 40.0, 1);
    let width = (words.size().x + 12.0).max(20.0);
    let middle = end - LayoutDirection::of(ui).v(width / 2.0, 0.0);
    let rect = Rect::from_center_size(middle, vec2(width, 20.0));
    ui.painter().rect_filled(rect, 10, fill);
    paint(ui, middle - words.size() / 2.0, words);
    rect
}

/// The leading element of a menu row.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum MenuIcon<'a> {
    /// An action's icon.
    Icon(Icon),
    /// An avatar.
    Avatar(AvatarSeed<'a>),
    /// An irreversible action, with icon and text in red.
    Danger(Icon),
}

/// Names a shortcut's modifiers as on this system's keyboards.
pub fn shortcut_label(keys: &str) -> String {
    if cfg!(target_os = "macos") {
        keys.replace("Ctrl", "Cmd").replace("Alt", "Option")
    } else {
        keys.to_owned()
    }
}

/// Shows a 36 px menu row: an icon or avatar, a label and its keyboard shortcut.
pub fn menu_row(
    ui: &mut Ui,
    lead: MenuIcon<'_>,
    words: &str,
    keys: &str,
    chosen: bool,
) -> Response {
    let t = theme::of(ui);
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), 36.0), Sense::click());
    response.widget_info(|| WidgetInfo::selected(Role::MenuItem, ui.is_enabled(), chosen, words));
    super::menu_keys::register(ui, &response);
    let fill = if chosen { t.selected } else { mix(t.raised, t.field, hover(ui, &response)) };
    ui.painter().rect_filled(rect, R_CONTROL, fill);
    let side = LayoutDirection::of(ui);
    let at = side.start(rect, 20.0);
    let ink = match lead {
        MenuIcon::Avatar(who) => {
            avatar(ui, at, 24.0, &who);
            t.text
        }
        MenuIcon::Icon(glyph) => {
            icon(ui, at, 18.0, glyph, t.soft);
            t.text
        }
        MenuIcon::Danger(glyph) => {
            icon(ui, at, 18.0, glyph, t.bad);
            t.bad
        }
    };
    let keys = line(
        ui,
        side.end(rect, 12.0),
        Anchor::End,
        Typography::Small,
        t.soft,
        &shortcut_label(keys),
        80.0,
    );
    let (around, whole) = (44.0 + 16.0 + keys.width(), f32::INFINITY);
    let text_width = galley(ui, Typography::Body, ink, words, whole, 1).size().x;
    super::surface::request_menu_width(ui, around + text_width + 1.0);
    let room = rect.width() - around;
    line(ui, side.start(rect, 44.0), Anchor::Start, Typography::Body, ink, words, room);
    focus_ring(ui, &response, rect, R_CONTROL);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    response
}

/// Shows the line between two groups of menu rows.
pub fn menu_separator(ui: &mut Ui) {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 9.0), Sense::hover());
    ui.painter().hline(rect.x_range(), rect.center().y, Stroke::new(1.0, theme::of(ui).line));
}

/// Shows an option in a dialog. `role` is `RadioButton` or `CheckBox`.
pub fn choice_row(ui: &mut Ui, role: Role, words: &str, on: bool) -> Response {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let text = galley(ui, Typography::Body, t.text, words, ui.available_width() - 52.0, 3);
    let size = vec2(ui.available_width(), text.size().y + 16.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    response.widget_info(|| WidgetInfo::selected(role, ui.is_enabled(), on, words));
    ui.painter().rect_filled(rect, R_CONTROL, mix(t.raised, t.field, hover(ui, &response)));
    check_mark(ui, side.start(rect, 20.0), on);
    let left = side.between(rect, 44.0, 44.0 + text.size().x).left();
    paint(ui, pos2(left, rect.top() + 8.0), text);
    focus_ring(ui, &response, rect, R_CONTROL);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    response
}

/// Shows related settings rows on one surface.
pub fn group(ui: &mut Ui, title: &str, rows: impl FnOnce(&mut Ui)) {
    let t = theme::of(ui);
    if !title.is_empty() {
        label(ui, Typography::Label, t.soft, title);
        ui.add_space(8.0);
    }
    let back = ui.painter().add(Shape::Noop);
    let (x, top) = (ui.max_rect().x_range(), ui.cursor().top());
    ui.data_mut(|data| data.insert_temp(first_row(), top));
    rows(ui);
    let rect = Rect::from_x_y_ranges(x, top..=ui.cursor().top());
    let edge = Stroke::new(1.0, t.line);
    let shape = RectShape::new(rect, CornerRadius::same(12), t.sidebar, edge, StrokeKind::Inside);
    ui.painter().set(back, shape);
    ui.add_space(24.0);
}

/// Returns the key that stores the top of the current group, whose first row has no divider.
fn first_row() -> Id {
    Id::unique("tortalk first row")
}

/// Shows a row of a [`group`]: a name, a description and `room` for a control at the end.
pub fn row(ui: &mut Ui, name: &str, means: &str, room: f32) -> Rect {
    row_with_sense(ui, name, means, room, Sense::hover()).0
}

/// Shows a navigation row, clickable as a whole.
pub fn row_button(ui: &mut Ui, name: &str, means: &str) -> Response {
    let t = theme::of(ui);
    let (rect, response) = row_with_sense(ui, name, means, 40.0, Sense::click());
    icon(ui, LayoutDirection::of(ui).end(rect, 28.0), 16.0, Icon::ChevronForward, t.soft);
    response
}

/// Shows a row with a switch. Returns true if it was toggled.
pub fn switch_row(ui: &mut Ui, name: &str, means: &str, on: &mut bool) -> bool {
    let rect = row(ui, name, means, 64.0);
    let turned = switch(ui, LayoutDirection::of(ui).end(rect, 36.0), *on, false, name).clicked();
    *on ^= turned;
    turned
}

fn row_with_sense(
    ui: &mut Ui,
    name: &str,
    means: &str,
    room: f32,
    sense: Sense,
) -> (Rect, Response) {
    let t = theme::of(ui);
    let width = ui.available_width();
    let words = width - 32.0 - room;
    let first = galley(ui, Typography::Body, t.text, name, words, 3);
    let second = (!means.is_empty())
        .then(|| galley(ui, Typography::Small, t.soft, means, words, usize::MAX));
    let high = first.size().y + second.as_ref().map_or(0.0, |g| g.size().y);
    let height = if second.is_some() { high + 24.0 } else { high + 28.0 };
    let (rect, response) = ui.allocate_exact_size(vec2(width, height), sense);
    let clicks = sense.senses_click();
    response.widget_info(|| {
        let said = if means.is_empty() { name.to_owned() } else { format!("{name}. {means}") };
        let role = if clicks { Role::Button } else { Role::Label };
        WidgetInfo::labeled(role, ui.is_enabled(), said)
    });
    let side = LayoutDirection::of(ui);
    if clicks {
        let over = t.hover.gamma_multiply(hover(ui, &response));
        ui.painter().rect_filled(rect.shrink(1.0), 11, over);
        focus_ring(ui, &response, rect, 12);
    }
    if ui.data(|data| data.get_temp::<f32>(first_row())) != Some(rect.top()) {
        let line = side.between(rect, 16.0, width - 1.0).x_range();
        ui.painter().hline(line, rect.top(), Stroke::new(1.0, t.line));
    }
    let mut top = rect.center().y - high / 2.0;
    for words in [Some(first), second].into_iter().flatten() {
        let x = side.start(rect, 16.0).x - if side.is_rtl() { words.size().x } else { 0.0 };
        top += paint(ui, pos2(x, top), words).height();
    }
    (rect, response)
}

/// Shows a segmented control and returns the clicked option. `end` is the middle of its end edge.
pub fn segmented_control(ui: &Ui, end: Pos2, options: &[&str], chosen: usize) -> Option<usize> {
    let t = theme::of(ui);
    let widths: Vec<f32> = options
        .iter()
        .map(|words| galley(ui, Typography::Label, t.text, words, 200.0, 1).size().x + 24.0)
        .collect();
    let size = vec2(widths.iter().sum::<f32>() + 4.0, 32.0);
    let side = LayoutDirection::of(ui);
    let all = Rect::from_center_size(end - side.v(size.x / 2.0, 0.0), size);
    ui.painter().rect_filled(all, 8, mix(t.field, t.text, 0.04));
    let (mut x, mut clicked) = (2.0, None);
    for (i, (words, width)) in options.iter().zip(&widths).enumerate() {
        let rect = side.between(all.shrink2(vec2(0.0, 2.0)), x, x + width);
        let response = click_area(ui, rect, (end.y.to_bits(), words), words);
        let on = chosen == i;
        response
            .widget_info(|| WidgetInfo::selected(Role::RadioButton, ui.is_enabled(), on, words));
        if on {
            let dark = ui.visuals().dark_mode;
            let fill = if dark { mix(t.field, t.text, 0.16) } else { t.page };
            ui.painter().rect_filled(rect, 6, fill);
        }
        let ink = if on { t.text } else { mix(t.soft, t.text, hover(ui, &response)) };
        line(ui, rect.center(), Anchor::Middle, Typography::Label, ink, words, 200.0);
        focus_ring(ui, &response, rect, 6);
        if response.clicked() {
            clicked = Some(i);
        }
        x += width;
    }
    clicked
}

/// Paints a progress bar for a value from 0 to 1.
pub fn progress(ui: &Ui, rect: Rect, share: f32, name: &str) {
    progress_of(ui, name, rect, share, name);
}

/// Like [`progress`], for one of several bars that may have the same name.
pub fn progress_of(ui: &Ui, key: &str, rect: Rect, share: f32, name: &str) {
    let t = theme::of(ui);
    let share = share.clamp(0.0, 1.0);
    let id = ui.scope_id().with(("progress", key));
    let response = ui.interact(rect, id, Sense::hover());
    response.widget_info(|| WidgetInfo {
        value: Some(f64::from(share * 100.0).round()),
        ..WidgetInfo::labeled(Role::ProgressIndicator, ui.is_enabled(), name)
    });
    let radius = (rect.height() / 2.0).min(8.0) as u8;
    ui.painter().rect_filled(rect, radius, t.line);
    let done = LayoutDirection::of(ui).between(rect, 0.0, rect.width() * share);
    ui.painter().rect_filled(done, radius, t.accent);
}
