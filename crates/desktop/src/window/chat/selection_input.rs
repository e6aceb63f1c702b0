//! Mouse and keyboard input for text selection.

use std::sync::Arc;

use eframe::egui::text_edit::TextEditState;
use eframe::egui::{CursorIcon, Event, Galley, ImeEvent, OutputCommand, Pos2, Rect, Response, Ui};

use super::ChatContext;
use super::list::{BubbleKey, ChatEntry, MessageList};
use super::select::{Point, Selection, word};
use super::view_state::MessageViewState;
use crate::design::text::hit_test;
use crate::i18n::time_format;
use crate::state::{Action, PlatformCommand};
use crate::window::commands::Command;

/// A visible message text.
pub(super) struct VisibleText {
    /// The message's key.
    pub(super) key: BubbleKey,
    /// Its bubble's rectangle.
    pub(super) rect: Rect,
    /// The origin of the text.
    pub(super) at: Pos2,
    /// The text.
    pub(super) galley: Arc<Galley>,
    /// The row and the place of each picture, in an album.
    pub(super) tiles: Vec<(u64, Rect)>,
    /// The number of consecutive clicks on it.
    pub(super) clicks: u32,
}

/// Updates the selection from drags and clicks, and copies it on request.
pub(super) fn select(
    ui: &Ui,
    area: &Response,
    list: &MessageList<'_>,
    texts: &[VisibleText],
    talk: &ChatContext<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let (pressed, shift, pointer) = ui.input(|input| {
        let pointer = &input.pointer;
        (pointer.primary_pressed(), input.modifiers.shift, pointer.interact_pos())
    });
    let point = pointer.and_then(|at| point_at(texts, at));
    let held = area.is_pointer_button_down_on() && ui.input(|input| input.pointer.primary_down());
    if held && let (Some(pointer), Some(point)) = (pointer, point) {
        match &mut memory.selection {
            Some(marked) if !pressed || shift => marked.to = point,
            marked => *marked = Some(Selection::at(point)),
        }
        // Auto-scroll when dragging beyond the edge.
        let (above, below) = (area.rect.top() - pointer.y, pointer.y - area.rect.bottom());
        if !pressed && above.max(below) > 0.0 {
            memory.pending_scroll = 0.4 * (above.clamp(0.0, 60.0) - below.clamp(0.0, 60.0));
            ui.ctx().request_repaint();
        }
    }
    let clicks = texts.iter().map(|text| text.clicks).max().unwrap_or(0);
    if clicks > 1
        && !shift
        && let Some(point) = point
    {
        memory.selection = Some(expand_selection(list, point, clicks));
    }
    let over = |text: &VisibleText| pointer.is_some_and(|at| text.rect.contains(at));
    if area.hovered() && texts.iter().any(over) {
        ui.ctx().set_cursor_icon(CursorIcon::Text);
    }
    // Selected text is the primary selection, which a middle click pastes.
    if (area.drag_stopped() || clicks > 1)
        && let Some(marked) = memory.selection.filter(|marked| !marked.is_empty())
    {
        ui.ctx().send_cmd(OutputCommand::TextSelectionSettled(clipboard_text(&marked, list, talk)));
    }
    keys(ui, list, talk, memory, out);
}

/// Selects the word on a double click and the message on a triple click.
fn expand_selection(list: &MessageList<'_>, point: Point, clicks: u32) -> Selection {
    let text = list.content(list.find(point.key)).map(|all| all.styled.text).unwrap_or_default();
    let range = if clicks == 2 { word(&text, point.at) } else { 0..text.chars().count() };
    Selection::of(point.key, &range)
}

/// Handles Esc, and Ctrl A and Ctrl C unless they belong to a field.
fn keys(
    ui: &Ui,
    list: &MessageList<'_>,
    talk: &ChatContext<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    if talk.scene.state.dialog.is_some() {
        return;
    }
    let focused = ui.memory(|memory| memory.focused());
    let field = focused.and_then(|id| TextEditState::load(ui.ctx(), id));
    // Not `read_response`: in the frame of a click, it takes the focus from the field that the
    // click has just opened.
    let layer = ui.ctx().viewport(|view| Some(view.prev_pass.widgets.get(focused?)?.layer_id));
    let is_in_popup = layer.is_some_and(|layer| layer != ui.layer_id());
    let free = field.is_none()
        || !is_in_popup && talk.draft().is_empty() && talk.scene.state.search.query.is_empty();
    if free && Command::SelectAll.take(ui, talk.scene.state) {
        memory.selection = Selection::all(list);
        ui.ctx().request_repaint();
    }
    let is_typing = |event: &Event| {
        matches!(event, Event::Text(_) | Event::Paste(_) | Event::Ime(ImeEvent::Commit(_)))
    };
    if ui.input(|input| input.events.iter().any(is_typing)) {
        memory.selection = None;
    }
    let marked = memory.selection.filter(|marked| !marked.is_empty());
    if marked.is_some() && memory.menu.is_none() && Command::Cancel.take(ui, talk.scene.state) {
        memory.selection = None;
    }
    let own =
        field.and_then(|field| field.cursor.char_range()).is_some_and(|range| !range.is_empty());
    let copies = ui.input(|input| input.events.iter().any(|event| matches!(event, Event::Copy)));
    if let Some(marked) = marked
        && copies
        && !own
    {
        out.push(Action::Platform(PlatformCommand::Copy(clipboard_text(&marked, list, talk))));
    }
}

/// Returns the clipboard text for a selection.
pub(super) fn clipboard_text(
    marked: &Selection,
    list: &MessageList<'_>,
    talk: &ChatContext<'_>,
) -> String {
    marked.text(list, |entry| clipboard_prefix(entry, talk))
}

/// Returns the time and author that precede each of several copied messages.
pub(super) fn clipboard_prefix(entry: &ChatEntry<'_>, talk: &ChatContext<'_>) -> String {
    let time = time_format::full(talk.scene.words, entry.time(), talk.scene.now);
    format!("[{time}] {}", talk.author(entry))
}

/// Returns the message and character nearest to a position.
fn point_at(texts: &[VisibleText], at: Pos2) -> Option<Point> {
    let text = texts.iter().find(|text| at.y < text.rect.bottom()).or_else(|| texts.last())?;
    let chars = text.galley.text().chars().count();
    let inside = at - text.at;
    let at = if inside.y < 0.0 {
        0
    } else if inside.y >= text.galley.size().y {
        chars
    } else {
        hit_test::caret_at(&text.galley, inside)
    };
    Some(Point { key: text.key, at })
}
