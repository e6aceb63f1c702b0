//! Keyboard navigation within a menu.
//!
//! egui moves the focus with the arrow keys only once a widget has it, and then to any widget in
//! that direction, even one behind the menu.

use eframe::egui::{FocusDirection, Id, Key, Modifiers, Response, Ui};

/// The enabled rows of the menu that is being laid out.
#[derive(Clone, Default)]
struct Rows(Vec<Id>);

/// Shows a menu's `content`, and moves the focus among its rows.
pub(super) fn navigate<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> R {
    ui.data_mut(|data| data.insert_temp(Id::NULL, Rows::default()));
    let result = content(ui);
    let Rows(rows) = ui.data_mut(|data| data.remove_temp(Id::NULL)).unwrap_or_default();
    let Some(last) = rows.len().checked_sub(1) else { return result };
    let focused = ui.memory(|memory| memory.focused());
    let at = rows.iter().position(|row| Some(*row) == focused);
    let targets = [
        (Key::ArrowDown, at.filter(|at| *at < last).map_or(0, |at| at + 1)),
        (Key::ArrowUp, at.and_then(|at| at.checked_sub(1)).unwrap_or(last)),
        (Key::Home, 0),
        (Key::End, last),
    ];
    for (key, target) in targets {
        if ui.input_mut(|input| input.consume_key(Modifiers::NONE, key)) {
            ui.memory_mut(|memory| {
                memory.request_focus(rows[target]);
                memory.move_focus(FocusDirection::None);
            });
            if let Some(row) = ui.ctx().read_response(rows[target]) {
                row.scroll_to_me(None);
            }
            ui.ctx().request_repaint();
        }
    }
    result
}

/// Adds a row to the menu that is being laid out, if there is one.
pub(super) fn register(ui: &Ui, row: &Response) {
    let Some(mut rows) = ui.data(|data| data.get_temp::<Rows>(Id::NULL)) else { return };
    rows.0.extend(ui.is_enabled().then_some(row.id));
    ui.data_mut(|data| data.insert_temp(Id::NULL, rows));
}
