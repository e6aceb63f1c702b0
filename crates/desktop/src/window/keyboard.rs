//! The resolver: it knows the active layer, and so decides who gets a command or stray typing.

use eframe::egui::{Event, Id, Key, Ui};

use super::commands::{Command, Scope};
use crate::design::widgets::is_menu_open;
use crate::state::{Dialog, State};

/// The topmost part of the window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layer {
    Page,
    Palette,
    Shortcuts,
    Viewer,
    Dialog,
}

impl Layer {
    /// Reads the state, because egui blocks input only from the frame after a dialog has opened.
    const fn active(state: &State) -> Self {
        match state.dialog {
            None => Self::Page,
            Some(Dialog::Palette) => Self::Palette,
            Some(Dialog::Shortcuts) => Self::Shortcuts,
            Some(Dialog::Picture(..) | Dialog::EditPicture(..)) => Self::Viewer,
            Some(_) => Self::Dialog,
        }
    }

    const fn allows(self, scope: Scope) -> bool {
        matches!(
            (scope, self),
            (Scope::Everywhere, _)
                | (Scope::Navigation, Self::Page | Self::Palette | Self::Shortcuts)
                | (Scope::Page, Self::Page)
                | (Scope::Palette, Self::Palette)
                | (Scope::Viewer, Self::Viewer)
        )
    }
}

impl Command {
    /// Consumes this command's key, and returns true if it was pressed in a layer that allows it.
    pub(super) fn take(self, ui: &Ui, state: &State) -> bool {
        !self.take_all(ui, state).is_empty()
    }

    /// Like [`Self::take`], and returns the position of each pressed key in the binding.
    pub(super) fn take_all(self, ui: &Ui, state: &State) -> Vec<usize> {
        let binding = self.binding();
        let is_allowed = Layer::active(state).allows(binding.scope);
        let mut presses = Vec::new();
        // A blocked `Ctrl K` is consumed too: in a dialog's field it would delete the rest of the
        // line.
        if is_allowed || binding.scope == Scope::Navigation {
            for (index, keys) in binding.shortcuts().enumerate() {
                let count = ui.input_mut(|input| {
                    input.count_and_consume_key(keys.modifiers, keys.logical_key)
                });
                presses.extend(std::iter::repeat_n(index, if is_allowed { count } else { 0 }));
            }
        }
        presses
    }
}

/// A field that takes what is typed while no field has the focus.
#[derive(Clone, Copy)]
pub(super) enum TypingTarget {
    /// A search that the user has begun.
    Search,
    Composer {
        has_draft: bool,
    },
}

/// Focuses `field` if text is typed that no dialog, menu or other field is waiting for. Searches
/// are drawn before the composer, and so come first.
pub(super) fn route_typing(ui: &Ui, state: &State, field: Option<Id>, target: TypingTarget) {
    let is_free =
        Layer::active(state) == Layer::Page && !is_menu_open(ui) && !ui.ctx().text_edit_focused();
    let Some(field) = field.filter(|_| is_free) else { return };
    let (is_search, is_begun) = match target {
        TypingTarget::Search => (true, true),
        TypingTarget::Composer { has_draft } => (false, has_draft),
    };
    // Space activates the focused button instead.
    let continues = is_begun && ui.memory(|memory| memory.focused().is_none());
    // Not Enter: it may just have ended another field, and would send the draft.
    let writes = |event: &Event| match event {
        Event::Text(text) => text != " " || continues,
        Event::Key { key: Key::Backspace, pressed: true, .. } => is_search || continues,
        Event::Key { key: Key::A, pressed: true, modifiers, .. } => {
            modifiers.command && continues && !is_search
        }
        Event::Paste(_) => true,
        Event::PasteImage(_) => !is_search,
        _ => false,
    };
    if ui.input(|input| input.events.iter().any(writes)) {
        ui.memory_mut(|memory| memory.request_focus(field));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::window::commands::BINDINGS;

    #[test]
    fn no_key_has_two_commands_in_one_layer() {
        for layer in [Layer::Page, Layer::Palette, Layer::Shortcuts, Layer::Viewer, Layer::Dialog] {
            let mut taken = Vec::new();
            for binding in BINDINGS.iter().filter(|binding| layer.allows(binding.scope)) {
                assert!(
                    binding.shortcuts().all(|keys| !taken.contains(&keys)),
                    "{:?} in {layer:?}",
                    binding.command
                );
                taken.extend(binding.shortcuts());
            }
        }
    }

    #[test]
    fn keys_are_named_as_on_the_keyboard() {
        let commands = [Command::Settings, Command::Shortcuts, Command::NextChat, Command::Cancel];
        assert_eq!(commands.map(Command::keys), ["Ctrl ,", "Ctrl /", "Alt ↓", "Esc"]);
    }
}
