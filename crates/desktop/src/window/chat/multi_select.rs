//! Selection mode: a mark beside each message, and a bar that replaces the composer.

use std::collections::BTreeSet;

use eframe::egui::{Event, Rect, Role, Sense, Shape, Stroke, Ui, WidgetInfo, vec2};
use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::{ContentKind, TimelineItem};

use super::ChatContext;
use super::list::{ChatEntry, MessageList};
use super::selection_input::{VisibleText, clipboard_prefix};
use super::view_state::{MessageViewState, column};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{Anchor, check_mark, focus_ring, icon_button, line_label};
use crate::state::files::FileAction;
use crate::state::{Action, DeleteScope, Dialog, MessageAction, PlatformCommand};
use crate::tr;
use crate::window::file_text;

/// Height of the bar, the same as that of an empty composer.
pub(super) const BAR_HEIGHT: f32 = 68.0;
/// Width of the column of marks.
const MARKS_WIDTH: f32 = 36.0;

/// Returns the part of the column that is left for messages.
pub(super) fn message_column(ui: &Ui, column: Rect, talk: &ChatContext<'_>) -> Rect {
    match talk.scene.state.selection {
        Some(_) => LayoutDirection::of(ui).split(column, MARKS_WIDTH).1,
        None => column,
    }
}

/// Turns each visible message into a check box. Shift selects a range. Returns the highlights of
/// the selected rows, which belong behind the bubbles.
pub(super) fn rows(
    ui: &Ui,
    talk: &ChatContext<'_>,
    list: &MessageList<'_>,
    visible: &[VisibleText],
    selected: &BTreeSet<String>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) -> Vec<Shape> {
    let mut highlights = Vec::new();
    let (t, side, column) = (theme::of(ui), LayoutDirection::of(ui), column(ui.max_rect()));
    let ids_at = |index| list.items(index).map(|item| item.message.message_id.clone());
    for text in visible {
        let index = list.find(text.key);
        let Some(first) = list.items(index).next() else { continue };
        let row =
            Rect::from_x_y_ranges(column.x_range(), text.rect.y_range()).expand2(vec2(4.0, 2.0));
        let is_on = ids_at(index).all(|id| selected.contains(&id));
        // Above the bubble, so that its links and buttons do not take the click.
        let response = ui.interact(row, ui.scope_id().with((text.key, "select")), Sense::click());
        response.widget_info(|| {
            let words = talk.scene.words;
            let summary = match text.tiles.len() {
                0 => file_text::description(words, first),
                count => Some(tr!(words, "files-album", count = count)),
            };
            let name = summary.as_deref().unwrap_or_else(|| text.galley.text());
            WidgetInfo::selected(Role::CheckBox, true, is_on, name)
        });
        if is_on {
            highlights.push(Shape::rect_filled(row, R_CONTROL, t.accent.gamma_multiply(0.16)));
        }
        check_mark(ui, side.start(row, 18.0), is_on);
        focus_ring(ui, &response, row, R_CONTROL);
        tiles(ui, talk, list.items(index).zip(&text.tiles), selected, out);
        if !response.clicked() {
            continue;
        }
        let from = memory
            .last_toggled
            .replace(text.key)
            .filter(|_| ui.input(|input| input.modifiers.shift));
        match from.map(|key| list.find(key)) {
            None if is_on => {
                out.extend(ids_at(index).map(|id| talk.action(MessageAction::ToggleSelected(id))));
            }
            from => {
                let from = from.unwrap_or(index);
                let ids = (from.min(index)..=from.max(index)).flat_map(ids_at);
                out.push(talk.action(MessageAction::Select(ids.collect())));
            }
        }
    }
    highlights
}

/// Turns each picture of an album into a check box of its own.
fn tiles<'a>(
    ui: &Ui,
    talk: &ChatContext<'_>,
    tiles: impl Iterator<Item = (&'a TimelineItem, &'a (u64, Rect))>,
    selected: &BTreeSet<String>,
    out: &mut Vec<Action>,
) {
    let tiles = Vec::from_iter(tiles);
    for (index, (item, (row, tile))) in tiles.iter().enumerate() {
        let (id, words) = (&item.message.message_id, talk.scene.words);
        let is_on = selected.contains(id);
        let response = ui.interact(*tile, ui.scope_id().with((row, "select tile")), Sense::click());
        response.widget_info(|| {
            let name = file_text::tile(words, item, (index, tiles.len()));
            WidgetInfo::selected(Role::CheckBox, true, is_on, name)
        });
        let center = LayoutDirection::of(ui).at_end(*tile, 18.0, 18.0);
        ui.painter().circle_filled(center, 12.0, theme::of(ui).page);
        check_mark(ui, center, is_on);
        focus_ring(ui, &response, *tile, 6);
        if response.clicked() {
            out.push(talk.action(MessageAction::ToggleSelected(id.clone())));
        }
    }
}

/// Renders the number of selected messages and the actions on them.
pub(super) fn bar(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    selected: &BTreeSet<String>,
    out: &mut Vec<Action>,
) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let thread = talk.scene.state.thread_of(talk.who).map(|thread| thread.in_view().0);
    // In the order shown, so that a forwarded album has nothing between its pictures.
    let list = thread.map(|all| MessageList::new(all, std::iter::empty(), 0, true).with_albums());
    let loaded = list.iter().flat_map(|list| list.items_before(list.len()));
    let items: Vec<_> = loaded.filter(|item| selected.contains(&item.message.message_id)).collect();
    let ids = || items.iter().map(|item| item.message.message_id.clone()).collect();
    let all = |test: &dyn Fn(&TimelineItem) -> bool| {
        !items.is_empty() && items.iter().all(|item| test(item))
    };

    ui.painter().hline(rect.x_range(), rect.top() + 0.5, Stroke::new(1.0, t.line));
    let row = column(rect);
    if icon_button(ui, side.start(row, 14.0), Icon::X, &words.tr("chat-select-end")).clicked() {
        out.push(talk.action(MessageAction::EndSelection));
    }
    let count = tr!(words, "chat-selected", count = items.len());
    let (at, room) = (side.start(row, 44.0), row.width() - 44.0 - 164.0);
    line_label(ui, at, Anchor::Start, Typography::Strong, t.text, &count, room);

    let has_text = items.iter().any(|item| !ChatEntry::Message(item).text().is_empty());
    let pressed_copy = talk.scene.state.dialog.is_none()
        && ui.input(|input| input.events.iter().any(|event| matches!(event, Event::Copy)));
    let mut button = |from_end, glyph, id, is_enabled| {
        let show = |ui: &mut Ui| icon_button(ui, side.end(row, from_end), glyph, &words.tr(id));
        ui.add_enabled_ui(is_enabled, show).inner.clicked()
    };
    let files = items.iter().filter(|item| item.file.is_some());
    let files = Vec::from_iter(files.map(|item| item.message.message_id.clone()));
    if button(138.0, Icon::Save, "files-save-all", !files.is_empty()) {
        out.push(talk.file_action(FileAction::SaveAll(files)));
        out.push(talk.action(MessageAction::EndSelection));
    }
    if button(98.0, Icon::Copy, "talk-copy", has_text) || pressed_copy && has_text {
        out.push(Action::Platform(PlatformCommand::Copy(clipboard_text(&items, talk))));
        out.push(talk.action(MessageAction::EndSelection));
    }
    // A range also covers notices and deleted messages. A file that is not here still blocks, so
    // that it is not left out unnoticed.
    let contents =
        items.iter().filter(|item| matches!(item.kind, ContentKind::Text | ContentKind::File));
    let is_forwardable = contents.clone().next().is_some()
        && contents.clone().all(|item| talk.permits(item, Offered::Forward));
    if button(58.0, Icon::Forward, "chat-forward", is_forwardable) {
        let ids = contents.map(|item| item.message.message_id.clone());
        out.push(Action::OpenDialog(Dialog::Forward(ids.collect())));
    }
    if button(18.0, Icon::Trash, "talk-forget", !items.is_empty()) {
        let for_everyone = all(&|item| talk.permits(item, Offered::DeleteForEveryone));
        let scope = if for_everyone { DeleteScope::Either } else { DeleteScope::Me };
        out.push(Action::OpenDialog(Dialog::DeleteMessages(talk.who.clone(), ids(), scope)));
    }
}

/// Returns the text of one message, or those of several with their authors and times.
fn clipboard_text(items: &[&TimelineItem], talk: &ChatContext<'_>) -> String {
    let entries = items.iter().map(|item| ChatEntry::Message(item));
    let entries: Vec<_> = entries.filter(|entry| !entry.text().is_empty()).collect();
    if let [only] = &entries[..] {
        return only.text().to_owned();
    }
    let line = |entry| format!("{}: {}", clipboard_prefix(entry, talk), ChatEntry::text(entry));
    entries.iter().map(line).collect::<Vec<_>>().join("\n")
}
