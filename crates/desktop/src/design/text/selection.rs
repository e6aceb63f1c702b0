//! Reads and sets the selection of a text field.

use eframe::egui::{Id, Ui, text::CCursorRange, text_edit::TextEditState};

/// Returns a field's selection, or its caret as an empty range.
pub fn selection(ui: &Ui, field: Id) -> Option<CCursorRange> {
    TextEditState::load(ui.ctx(), field)?.cursor.char_range()
}

/// Focuses a field and, given a range, selects it.
pub fn select(ui: &Ui, field: Id, range: Option<CCursorRange>) {
    if !ui.memory(|memory| memory.has_focus(field)) {
        ui.memory_mut(|memory| memory.request_focus(field));
    }
    if range.is_some() {
        let mut state = TextEditState::load(ui.ctx(), field).unwrap_or_default();
        state.cursor.set_char_range(range);
        state.store(ui.ctx(), field);
    }
}
