//! Files that are dropped on the window or pasted into a conversation.

use std::path::{Path, PathBuf};

use eframe::egui::{Area, Event, Id, Key, Order, Ui};

use super::ViewContext;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, line_label};
use crate::picture::Shared;
use crate::state::files::{FileAction, FileCommand, OutboxAction};
use crate::state::{Action, Dialog, PersonId};
use crate::tr;

/// The input state between frames.
#[derive(Default)]
pub(super) struct FileInput {
    /// True if the press of the V key that is down has produced an event.
    has_seen_press: bool,
}

impl FileInput {
    /// Records a paste before a field can refuse and remove it, which would look like an empty one.
    pub(super) fn note_paste(&mut self, ui: &Ui) {
        let is_paste = |event: &Event| matches!(event, Event::Paste(_));
        self.has_seen_press |= ui.input(|input| input.events.iter().any(is_paste));
    }
}

/// True if a pasted text may stand for copied files: it is empty, or each line is a path.
pub(super) fn may_be_files(text: &str) -> bool {
    text.lines().all(|line| line.starts_with("file://") || Path::new(line).is_absolute())
}

/// Attaches dropped and pasted files to the open conversation. Returns true if the composer should
/// take the focus.
pub(super) fn handle(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut FileInput,
    out: &mut Vec<Action>,
) -> bool {
    let pasted = read_paste(ui, memory);
    let Some(who) = target(scene) else {
        return false;
    };
    let (is_hovering, dropped) = ui.input(|input| {
        let dropped = input.raw.dropped_files.iter().map(|file| file.path().to_owned());
        (!input.raw.hovered_files.is_empty(), dropped.collect::<Vec<PathBuf>>())
    });
    if is_hovering {
        drop_hint(ui, &tr!(scene.words, "files-drop", name = &*scene.distinct_title_of(who)));
    }
    let add = |action| Action::File(who.clone(), FileAction::Outbox(action));
    if !dropped.is_empty() {
        out.extend([Action::CloseDialog, add(OutboxAction::Add(dropped))]);
        return true;
    }
    if scene.state.dialog.is_none() {
        out.extend(pasted.map(|pasted| match pasted {
            Pasted::Picture(action) => add(action),
            Pasted::MaybeFiles(text) => FileCommand::Paste(who.clone(), text).into(),
        }));
    }
    false
}

enum Pasted {
    Picture(OutboxAction),
    /// The text that was pasted. Only the clipboard can tell copied files from copied paths.
    MaybeFiles(String),
}

/// Returns the conversation that takes files now.
pub(super) fn target<'a>(scene: ViewContext<'a>) -> Option<&'a PersonId> {
    let state = scene.state;
    let who =
        state.open_chat().filter(|who| state.person(who).is_some_and(|one| !one.is_blocked()));
    who.filter(|_| {
        !state.devices.is_read_only() && !matches!(state.dialog, Some(Dialog::Add | Dialog::Sheet))
    })
}

fn read_paste(ui: &Ui, memory: &mut FileInput) -> Option<Pasted> {
    let mut pasted = None;
    ui.input(|input| {
        for event in &input.events {
            match event {
                Event::PasteImage(pixels) => {
                    memory.has_seen_press = true;
                    pasted = Some(Pasted::Picture(OutboxAction::Paste(Shared(pixels.clone()))));
                }
                Event::Paste(text) => {
                    memory.has_seen_press = true;
                    pasted = may_be_files(text).then(|| Pasted::MaybeFiles(text.clone()));
                }
                Event::Key { key: Key::V, pressed: true, .. } => memory.has_seen_press = true,
                // egui swallows the press of Ctrl+V if the clipboard has no text or picture.
                Event::Key { key: Key::V, .. } if !std::mem::take(&mut memory.has_seen_press) => {
                    pasted = Some(Pasted::MaybeFiles(String::new()));
                }
                _ => {}
            }
        }
    });
    pasted
}

/// Covers the window with the result of dropping files on it.
pub(super) fn drop_hint(ui: &Ui, says: &str) {
    let (t, all) = (theme::of(ui), ui.ctx().content_rect());
    let over = Area::new(Id::unique("drop")).order(Order::Tooltip).interactable(false);
    over.fixed_pos(all.min).show(ui.ctx(), |ui| {
        ui.painter().rect_filled(all, 0, t.page.gamma_multiply(0.92));
        let room = all.width() - 32.0;
        line_label(ui, all.center(), Anchor::Middle, Typography::Title, t.text, says, room);
    });
}
