//! A field's side of its context menu: opening it, keeping the selection, executing the choice.

use eframe::egui::text::CCursorRange;
use eframe::egui::{Event, Id, PointerButton, Rect, Ui};

use super::registry::{self, EditCommand, Popup};
use super::selection::{select, selection};
use crate::design::keys::is_menu_key_pressed;

/// The menu state of one field during one frame.
pub(super) struct ContextMenu {
    field: Id,
    /// The selection before `TextEdit` handles this frame's input.
    selection: Option<CCursorRange>,
    is_open: bool,
}

impl ContextMenu {
    /// Call before the `TextEdit`: executes the entry that was chosen in the last frame.
    pub(super) fn before_edit(ui: &Ui, field: Id, text: &str) -> Self {
        let popup = registry::register(ui.ctx(), field);
        let mut selection = selection(ui, field);
        if let Some((Popup::Menu { selection: saved, .. }, _)) = popup {
            selection = saved;
        }
        if let Some((_, Some(command))) = popup {
            if command == EditCommand::SelectAll {
                selection = Some(CCursorRange::select_all_str(text));
            }
            select(ui, field, selection);
            match command {
                EditCommand::Cut => ui.input_mut(|input| input.events.push(Event::Cut)),
                EditCommand::Copy => ui.input_mut(|input| input.events.push(Event::Copy)),
                EditCommand::Paste => super::paste_request::send(ui.ctx()),
                EditCommand::SelectAll | EditCommand::Dismiss => {}
            }
            ui.ctx().request_repaint();
        }
        Self { field, selection, is_open: matches!(popup, Some((Popup::Menu { .. }, None))) }
    }

    /// Call after the `TextEdit`, which collapses the selection on any button press and gives up
    /// the focus on a click on the menu.
    pub(super) fn after_edit(self, ui: &Ui, frame: Rect, is_masked: bool) {
        let (any_pressed, held, clicked, position) = ui.input(|input| {
            let pointer = &input.pointer;
            let clicked = pointer.button_clicked(PointerButton::Secondary);
            (pointer.any_pressed(), pointer.secondary_down(), clicked, pointer.interact_pos())
        });
        let is_aimed_at = (held || clicked) && ui.is_enabled() && ui.rect_contains_pointer(frame);
        let selected = self.selection.filter(|range| !range.is_empty());
        if is_aimed_at {
            select(ui, self.field, selected);
        } else if self.is_open && !any_pressed {
            select(ui, self.field, self.selection);
        }
        let by_key =
            ui.memory(|memory| memory.has_focus(self.field)) && is_menu_key_pressed(ui.ctx());
        let click = position.filter(|_| is_aimed_at && clicked);
        if let Some(at) = click.or_else(|| by_key.then(|| frame.left_center())) {
            let can_copy = selected.is_some() && !is_masked;
            let selection = selection(ui, self.field);
            let menu = Popup::Menu { at, selection, can_copy, highlighted: None };
            registry::open_popup(ui.ctx(), self.field, menu);
        }
    }
}
