//! Keys that have the same meaning in every widget.

use eframe::egui::{Context, Event, Key};

/// True if the key that opens the focused widget's context menu was pressed.
pub(crate) fn is_menu_key_pressed(ctx: &Context) -> bool {
    ctx.input(|input| {
        input.events.iter().any(|event| match event {
            Event::Key { key, pressed: true, modifiers, .. } => {
                *key == Key::Menu || *key == Key::F10 && modifiers.shift
            }
            _ => false,
        })
    })
}
