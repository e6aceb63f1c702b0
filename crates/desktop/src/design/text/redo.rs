//! Keeps undone edits until the text changes.
//!
//! egui counts the caret as a part of an undo step, so moving it discards the steps that redo would
//! bring back, and with them the text.

use eframe::egui::text::CCursorRange;
use eframe::egui::text_edit::TextEditState;
use eframe::egui::{Event, Id, Key, Response, Ui};

/// The selection of a field's current undo step, while there may be something to redo.
#[derive(Clone, Copy, Default)]
struct Anchor(Option<CCursorRange>);

/// Runs `show`, which displays the `TextEdit` with the id `field`.
pub(super) fn preserve(
    ui: &mut Ui,
    field: Id,
    text: &mut String,
    show: impl FnOnce(&mut Ui, &mut String) -> Response,
) -> Response {
    let is_history_key = |event: &Event| {
        matches!(event, Event::Key { key: Key::Z | Key::Y, pressed: true, modifiers, .. }
            if modifiers.command)
    };
    let uses_history = ui.memory(|memory| memory.has_focus(field))
        && ui.input(|input| input.events.iter().any(is_history_key));
    let anchor = ui.data_mut(|data| data.remove_temp::<Anchor>(field)).unwrap_or_default();
    let before = anchor.0.and_then(|range| {
        let mut state = TextEditState::load(ui.ctx(), field)?;
        let (undoer, step) = (state.undoer(), (range, text.clone()));
        if !undoer.has_redo(&step) {
            return None;
        }
        if uses_history {
            state.cursor.set_char_range(Some(range));
            state.store(ui.ctx(), field);
        }
        Some((undoer, step))
    });

    let response = show(ui, text);

    let Some(mut state) = TextEditState::load(ui.ctx(), field) else { return response };
    let range = match before {
        _ if uses_history => state.cursor.char_range(),
        Some((undoer, (range, unchanged))) if unchanged == *text => {
            state.set_undoer(undoer);
            Some(range)
        }
        _ => return response,
    };
    ui.data_mut(|data| data.insert_temp(field, Anchor(range)));
    response
}
