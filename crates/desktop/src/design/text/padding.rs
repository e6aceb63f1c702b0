//! Clicks in a field's padding and on its icon, which egui does not count as the field. Otherwise
//! the text that the user types next would go to the composer.

use eframe::egui::{Event, Id, Rect, Sense, Ui};

/// Focuses `field` after a click in its `frame`, and turns a middle click outside its `editor` into
/// a paste. Call it before the editor and any buttons are added, so that those are on top.
pub(super) fn take_clicks(ui: &Ui, field: Id, frame: Rect, editor: Rect) {
    let id = field.with("padding");
    let area = ui.interact(frame, id, Sense::CLICK | Sense::DRAG);
    let mut is_clicked = area.clicked() || area.middle_clicked() || area.drag_started();
    if ui.is_enabled() && area.contains_pointer() {
        ui.input_mut(|input| {
            for event in &mut input.events {
                if let Event::MiddleClickPaste { pos, text } = event
                    && !editor.contains(*pos)
                {
                    (*event, is_clicked) = (Event::Paste(std::mem::take(text)), true);
                }
            }
        });
    }
    // egui takes the focus away again in the frame of the click, so it is also given in the next.
    let was_clicked = ui.data_mut(|data| data.remove_temp::<bool>(id)).is_some();
    if is_clicked {
        ui.data_mut(|data| data.insert_temp(id, true));
        ui.ctx().request_repaint();
    }
    if is_clicked || was_clicked {
        ui.memory_mut(|memory| memory.request_focus(field));
    }
}
