//! The page with a chat's grid of pictures and videos, and its lists of files and links.

use std::collections::BTreeSet;

use eframe::egui::{CursorIcon, Rect, ScrollArea, Sense, Stroke, Ui, UiBuilder, Vec2, pos2, vec2};
use tortalk_node::control::protocol::{MediaSection, TimelineItem};

use super::attachment::{FileMessage, controls, name_galley, plain_button};
use super::list::ChatEntry;
use super::{ChatContext, HEAD};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    Anchor, click_area, focus_ring, galley, hover, icon_button, is_first_click, line, line_label,
    paint, segmented_control, tooltip,
};
use crate::i18n::time_format;
use crate::state::files::{FileAction, Gallery};
use crate::state::{Action, Dialog, PersonId};
use crate::window::{ViewContext, file_text};

const SECTIONS: [(MediaSection, &str); 3] = [
    (MediaSection::Pictures, "files-media-pictures"),
    (MediaSection::Files, "files-media-files"),
    (MediaSection::Links, "files-media-links"),
];
const TABS_HEIGHT: f32 = 48.0;
/// It bounds the tiles in view to a part of what the cache holds.
const COLUMN_MAX: f32 = 880.0;
const TILE_SIDE: f32 = 160.0;
const GAP: f32 = 4.0;
const ROW_HEIGHT: f32 = 60.0;

/// Renders the page.
pub(in crate::window) fn show(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let Some(person) = scene.state.person(who) else { return };
    let talk = ChatContext { scene, who, person, short_name: scene.state.short_name(person) };
    let (head, rest) = rect.split_top_bottom_at_y(rect.top() + HEAD);
    header(ui, head, &talk, out);
    let Some(gallery) = scene.state.gallery_of(who) else {
        return out.push(talk.file_action(FileAction::ListMedia(MediaSection::Pictures)));
    };
    let margin = ((rest.width() - COLUMN_MAX) / 2.0).max(12.0);
    let (tabs, body) = rest.split_top_bottom_at_y(rest.top() + TABS_HEIGHT);
    let (tabs, side) = (tabs.shrink2(vec2(margin, 0.0)), LayoutDirection::of(ui));
    let names = SECTIONS.map(|(_, id)| scene.words.tr(id));
    let chosen = SECTIONS.iter().position(|(section, _)| *section == gallery.section).unwrap_or(0);
    let clicked =
        segmented_control(ui, side.end(tabs, 0.0), &names.each_ref().map(|name| &**name), chosen);

    let mut body_ui = ui.new_child(UiBuilder::new().id_salt(chosen).max_rect(body));
    body_ui.spacing_mut().item_spacing = Vec2::ZERO;
    let (first, last) = items(&mut body_ui, margin, &talk, gallery, out);
    let soft = theme::of(ui).soft;
    if let Some(item) = gallery.items.get(first) {
        let day = time_format::day(scene.words, item.time(), scene.now);
        line_label(
            ui,
            side.start(tabs, 0.0),
            Anchor::Start,
            Typography::Label,
            soft,
            &day,
            tabs.width() - 220.0,
        );
    } else if !gallery.is_loading() {
        let text = scene.words.tr("files-media-empty");
        line_label(ui, body.center(), Anchor::Middle, Typography::Body, soft, &text, body.width());
    }
    let wanted = match clicked.filter(|clicked| *clicked != chosen) {
        Some(other) => Some(SECTIONS[other].0),
        None => gallery.wants_page(last).then_some(gallery.section),
    };
    // The viewer chooses the list while it is open.
    let wanted = wanted.filter(|_| scene.state.dialog.is_none());
    out.extend(wanted.map(|section| talk.file_action(FileAction::ListMedia(section))));
}

fn header(ui: &Ui, rect: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    ui.painter().hline(rect.x_range(), rect.bottom() - 0.5, Stroke::new(1.0, t.line));
    let margin = if talk.scene.narrow { 26.0 } else { 36.0 };
    if icon_button(ui, side.start(rect, margin), Icon::ArrowBack, &words.tr("back")).clicked() {
        out.push(Action::Back);
    }
    let (at, title) = (side.start(rect, margin + 28.0), talk.scene.distinct_title_of(talk.who));
    line_label(
        ui,
        at,
        Anchor::Start,
        Typography::Heading,
        t.text,
        &title,
        rect.width() - margin - 90.0,
    );
    if icon_button(ui, side.end(rect, 34.0), Icon::Calendar, &words.tr("files-jump-date")).clicked()
    {
        out.push(Action::OpenDialog(Dialog::JumpToDate(talk.who.clone())));
    }
}

/// Lays out only the rows in view. Returns the indices of their first and last item.
fn items(
    ui: &mut Ui,
    margin: f32,
    talk: &ChatContext<'_>,
    gallery: &Gallery,
    out: &mut Vec<Action>,
) -> (usize, usize) {
    let (side, all, width) =
        (LayoutDirection::of(ui), ui.available_width(), ui.available_width() - 2.0 * margin);
    let is_grid = gallery.section == MediaSection::Pictures;
    let columns = if is_grid { ((width / TILE_SIDE).round() as usize).max(3) } else { 1 };
    let step = (width + GAP) / columns as f32;
    let height = if is_grid { step.round() } else { ROW_HEIGHT };
    let cells = cells(gallery);
    // While the viewer covers the tiles, its picture has the decoders to itself.
    let is_covered = matches!(talk.scene.state.dialog, Some(Dialog::Picture(..)));
    let area = ScrollArea::vertical().auto_shrink(false);
    let shown = area.show_rows(ui, height, cells.len().div_ceil(columns), |ui, rows| {
        let visible =
            &cells[(rows.start * columns).min(cells.len())..(rows.end * columns).min(cells.len())];
        for row in visible.chunks(columns).filter(|_| !is_covered) {
            let (strip, _) = ui.allocate_exact_size(vec2(all, height), Sense::hover());
            for (column, (index, link)) in row.iter().enumerate() {
                let (item, start) = (&gallery.items[*index], margin + column as f32 * step);
                let place =
                    side.between(strip, start, start + step - GAP).with_max_y(strip.bottom() - GAP);
                match (FileMessage::of(item), link) {
                    (_, Some(url)) => link_row(ui, place, talk, (item, url), out),
                    (Some(message), _) if is_grid => tile(ui, place, talk, message, out),
                    (Some(message), _) => file_row(ui, place, talk, message, out),
                    (None, None) => {}
                }
            }
        }
        let index = |cell: Option<&(usize, _)>| cell.map_or(0, |(index, _)| *index);
        (index(visible.first()), index(visible.last()))
    });
    shown.inner
}

/// Returns the index of each cell's item, with its link in the list of links.
fn cells(gallery: &Gallery) -> Vec<(usize, Option<&str>)> {
    let all = gallery.items.iter().enumerate();
    if gallery.section != MediaSection::Links {
        return all.map(|(index, _)| (index, None)).collect();
    }
    let links = all.flat_map(|(index, item)| {
        let spans = item.view.iter().flat_map(|view| &view.spans);
        let mut seen = BTreeSet::new();
        let urls =
            spans.filter_map(|span| span.link.as_deref()).filter(move |url| seen.insert(*url));
        urls.map(move |url| (index, Some(url)))
    });
    links.collect()
}

/// Returns the author and the time of a message.
fn origin(talk: &ChatContext<'_>, item: &TimelineItem) -> String {
    let time = time_format::full(talk.scene.words, item.time(), talk.scene.now);
    format!("{} · {time}", talk.author(&ChatEntry::Message(item)))
}

/// Makes a cell a button. Returns true if it was clicked.
fn cell_button(ui: &Ui, rect: Rect, key: (&str, &str), name: &str) -> bool {
    let response = click_area(ui, rect, key, name).on_hover_cursor(CursorIcon::PointingHand);
    ui.painter().rect_filled(
        rect,
        6,
        theme::of(ui).text.gamma_multiply(0.06 * hover(ui, &response)),
    );
    focus_ring(ui, &response, rect, 6);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    is_first_click(&tooltip(response, name))
}

fn tile(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
    out: &mut Vec<Action>,
) {
    message.thumbnail().paint(ui, talk.scene, rect, out);
    let summary = file_text::summary(talk.scene.words, message.item).unwrap_or_default();
    if cell_button(
        ui,
        rect,
        (message.id(), ""),
        &format!("{summary}, {}", origin(talk, message.item)),
    ) {
        let is_video_away = !message.is_picture() && !message.file.readable;
        // The chat shows the state of the download.
        out.extend(is_video_away.then(|| Action::Jump(talk.who.clone(), message.item.message.row)));
        out.extend(controls::on_click(talk, message));
    }
}

fn file_row(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
    out: &mut Vec<Action>,
) {
    let (side, words, file) = (LayoutDirection::of(ui), talk.scene.words, message.file);
    let state = file_text::status(words, message.item, talk.short_name).filter(|_| !file.readable);
    let detail = format!(
        "{} · {}",
        file_text::amount(words, file),
        state.unwrap_or_else(|| origin(talk, message.item))
    );
    let title = file_text::title(words, file);
    if cell_button(ui, rect, (message.id(), ""), &format!("{title}, {detail}")) {
        out.extend(controls::on_click(talk, message));
    }
    let place = Rect::from_center_size(side.start(rect, 28.0), Vec2::splat(44.0));
    message.thumbnail().paint(ui, talk.scene, place, out);
    let name = name_galley(ui, Typography::Body, &title, rect.width() - 104.0);
    paint(ui, pos2(side.between(rect, 60.0, 60.0 + name.size().x).left(), rect.top() + 9.0), name);
    row_end(ui, rect, talk, (message.item, ""), &detail, out);
}

fn link_row(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    (item, url): (&TimelineItem, &str),
    out: &mut Vec<Action>,
) {
    let (t, side, detail) = (theme::of(ui), LayoutDirection::of(ui), origin(talk, item));
    if cell_button(ui, rect, (&item.message.message_id, url), &format!("{url}, {detail}")) {
        out.push(Action::OpenDialog(Dialog::Link(url.to_owned())));
    }
    icon(ui, side.start(rect, 28.0), 22.0, Icon::Link, t.soft);
    let name = galley(ui, Typography::Body, t.accent, url, rect.width() - 104.0, 1);
    paint(ui, pos2(side.between(rect, 60.0, 60.0 + name.size().x).left(), rect.top() + 9.0), name);
    row_end(ui, rect, talk, (item, url), &detail, out);
}

/// Paints a row's second line, and its button that leads to the message.
fn row_end(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    (item, key): (&TimelineItem, &str),
    detail: &str,
    out: &mut Vec<Action>,
) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    line(
        ui,
        side.at(rect, 60.0, 38.0),
        Anchor::Start,
        Typography::Small,
        t.soft,
        detail,
        rect.width() - 104.0,
    );
    let (key, name) =
        (format!("{} {key}", item.message.row), talk.scene.words.tr("files-show-in-chat"));
    if plain_button(ui, side.end(rect, 22.0), &key, Icon::MessageSquare, &name).clicked() {
        out.push(Action::Jump(talk.who.clone(), item.message.row));
    }
}
