//! Edits that replace or delete a field's selection.

use eframe::egui::text_edit::TextEditState;
use eframe::egui::{Event, Id, ImeEvent, Key, Modifiers, Ui};

/// Makes Shift+Delete cut, which egui does only on Windows. Call it if text is selected.
pub(super) fn translate_cut_key(ui: &Ui) {
    ui.input_mut(|input| {
        for event in &mut input.events {
            if let Event::Key { key: Key::Delete, pressed: true, modifiers, .. } = event
                && modifiers.matches_exact(Modifiers::SHIFT)
            {
                *event = Event::Cut;
            }
        }
    });
}

/// Adds an undo step if this frame's input replaces the selection. egui adds one only after a
/// pause, so text that is replaced during steady typing would be lost. Call it if text is selected.
pub(super) fn add_undo_step(ui: &Ui, field: Id, text: &str) {
    let edits = |event: &Event| match event {
        Event::Text(_) | Event::Paste(_) | Event::Cut => true,
        Event::Ime(ime) => matches!(ime, ImeEvent::Preedit { .. } | ImeEvent::Commit(_)),
        Event::Key { key, pressed: true, .. } => {
            matches!(key, Key::Backspace | Key::Delete | Key::Enter)
        }
        _ => false,
    };
    if ui.input(|input| input.events.iter().any(edits))
        && let Some(mut state) = TextEditState::load(ui.ctx(), field)
        && let Some(range) = state.cursor.char_range()
    {
        let mut undoer = state.undoer();
        undoer.add_undo(&(range, text.to_owned()));
        state.set_undoer(undoer);
        state.store(ui.ctx(), field);
    }
}
