//! The table of keyboard commands. The resolver, the palette, the menus and the list of shortcuts
//! all read it.

use eframe::egui::{Key, KeyboardShortcut, Modifiers};

/// Something that a key does, other than editing text or moving the focus.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Command {
    Palette,
    New,
    Settings,
    Find,
    Emoji,
    Attach,
    Call,
    Answer,
    HangUp,
    Mute,
    Lock,
    CloseWindow,
    Quit,
    PreviousChat,
    NextChat,
    ChatByNumber,
    EditLast,
    Cancel,
    Shortcuts,
    Help,
    SelectAll,
    PageUp,
    PageDown,
    NextRow,
    PreviousRow,
    RunRow,
    PictureLeft,
    PictureRight,
    ZoomIn,
    ZoomOut,
    Undo,
    Redo,
}

/// The layers in which a command works.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Everywhere,
    /// The page, and the dialogs that hold no input. Any other dialog acts on the page behind it.
    Navigation,
    /// The page, unless a dialog covers it.
    Page,
    Palette,
    /// The viewer and the editor of pictures.
    Viewer,
}

pub(super) struct Binding {
    pub(super) command: Command,
    pub(super) scope: Scope,
    modifiers: Modifiers,
    keys: &'static [Key],
    /// The message id of its line in the list of shortcuts, if it has one.
    pub(super) description: Option<&'static str>,
}

const CTRL: Modifiers = Modifiers::COMMAND;
const CTRL_SHIFT: Modifiers = CTRL.plus(Modifiers::SHIFT);
const PLAIN: Modifiers = Modifiers::NONE;
const DIGITS: &[Key] = &[
    Key::Num1,
    Key::Num2,
    Key::Num3,
    Key::Num4,
    Key::Num5,
    Key::Num6,
    Key::Num7,
    Key::Num8,
    Key::Num9,
];

pub(super) const BINDINGS: &[Binding] = {
    use Scope::{Everywhere, Navigation, Page, Palette, Viewer};
    &[
        bind(Command::Palette, Navigation, CTRL, &[Key::K]).listed("side-keys-find"),
        bind(Command::New, Navigation, CTRL, &[Key::N]).listed("side-new"),
        bind(Command::Settings, Navigation, CTRL, &[Key::Comma]).listed("settings"),
        bind(Command::Find, Page, CTRL, &[Key::F]).listed("side-keys-search"),
        bind(Command::Emoji, Page, CTRL, &[Key::E]).listed("talk-emoji"),
        bind(Command::Attach, Page, CTRL, &[Key::O]).listed("files-attach"),
        bind(Command::Call, Page, CTRL_SHIFT, &[Key::Y]).listed("call-start"),
        bind(Command::Answer, Everywhere, CTRL_SHIFT, &[Key::S]).listed("call-keys-answer"),
        bind(Command::HangUp, Everywhere, CTRL_SHIFT, &[Key::H]).listed("call-keys-end"),
        bind(Command::Mute, Everywhere, CTRL_SHIFT, &[Key::M]).listed("call-keys-mute"),
        bind(Command::Lock, Everywhere, CTRL, &[Key::L]).listed("settings-lock-now"),
        bind(Command::CloseWindow, Everywhere, CTRL, &[Key::W]).listed("side-keys-close-window"),
        bind(Command::Quit, Everywhere, CTRL, &[Key::Q]).listed("side-palette-quit"),
        bind(Command::PreviousChat, Navigation, Modifiers::ALT, &[Key::ArrowUp])
            .listed("side-keys-next"),
        bind(Command::NextChat, Navigation, Modifiers::ALT, &[Key::ArrowDown])
            .listed("side-keys-next"),
        bind(Command::ChatByNumber, Navigation, CTRL, DIGITS).listed("side-keys-first"),
        bind(Command::Shortcuts, Navigation, CTRL, &[Key::Slash]).listed("side-keys-this"),
        bind(Command::Help, Navigation, PLAIN, &[Key::F1]).listed("settings-help"),
        bind(Command::Cancel, Page, PLAIN, &[Key::Escape]).listed("side-keys-close"),
        bind(Command::EditLast, Page, PLAIN, &[Key::ArrowUp]).listed("side-keys-again"),
        bind(Command::SelectAll, Page, CTRL, &[Key::A]),
        bind(Command::PageUp, Page, PLAIN, &[Key::PageUp]),
        bind(Command::PageDown, Page, PLAIN, &[Key::PageDown]),
        bind(Command::PreviousRow, Palette, PLAIN, &[Key::ArrowUp]),
        bind(Command::NextRow, Palette, PLAIN, &[Key::ArrowDown]),
        bind(Command::RunRow, Palette, PLAIN, &[Key::Enter]),
        bind(Command::PictureLeft, Viewer, PLAIN, &[Key::ArrowLeft]),
        bind(Command::PictureRight, Viewer, PLAIN, &[Key::ArrowRight]),
        bind(Command::ZoomIn, Viewer, PLAIN, &[Key::Plus, Key::Equals]),
        bind(Command::ZoomOut, Viewer, PLAIN, &[Key::Minus]),
        bind(Command::Undo, Viewer, CTRL, &[Key::Z]),
        bind(Command::Redo, Viewer, CTRL_SHIFT, &[Key::Z]),
    ]
};

/// The keys that text fields and egui handle, with their lines in the list of shortcuts.
pub(super) const WIDGET_KEYS: [(&str, &str); 4] = [
    ("Enter", "side-keys-send"),
    ("Shift Enter", "side-keys-line"),
    ("Tab  Shift Tab", "side-keys-through"),
    ("Ctrl +  Ctrl −  Ctrl 0", "side-keys-size"),
];

impl Command {
    pub(super) fn binding(self) -> &'static Binding {
        BINDINGS.iter().find(|binding| binding.command == self).expect("every command is bound")
    }

    /// Returns its keys as menus show them, such as `Ctrl K`.
    pub(super) fn keys(self) -> String {
        let Binding { modifiers, keys, .. } = self.binding();
        let key = match keys {
            [Key::Num1, ..] => "1 – 9",
            [Key::ArrowUp] => "↑",
            [Key::ArrowDown] => "↓",
            [Key::Escape] => "Esc",
            _ => keys[0].symbol_or_name(),
        };
        let held =
            [(modifiers.command, "Ctrl "), (modifiers.alt, "Alt "), (modifiers.shift, "Shift ")];
        held.into_iter()
            .filter_map(|(is_held, name)| is_held.then_some(name))
            .chain([key])
            .collect()
    }
}

impl Binding {
    pub(super) fn shortcuts(&self) -> impl Iterator<Item = KeyboardShortcut> {
        self.keys.iter().map(|key| KeyboardShortcut::new(self.modifiers, *key))
    }

    const fn listed(self, description: &'static str) -> Self {
        Self { description: Some(description), ..self }
    }
}

const fn bind(
    command: Command,
    scope: Scope,
    modifiers: Modifiers,
    keys: &'static [Key],
) -> Binding {
    Binding { command, scope, modifiers, keys, description: None }
}
