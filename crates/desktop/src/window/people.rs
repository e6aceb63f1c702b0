//! Views for meeting people: first start, adding a contact, contact requests and safety numbers.

use std::path::PathBuf;

use eframe::egui::{Rect, Ui};

use super::ViewContext;
use super::file_input::drop_hint;
use crate::state::{Action, Dialog, PersonId, PlatformCommand};

mod add;
pub(super) mod avatar_position;
mod confirmation;
mod contact;
mod dropped;
mod enter_invite;
mod key_store;
mod linking;
mod own_invite;
mod parts;
mod paste;
pub(super) mod portrait;
mod protection;
mod qr_view;
mod recovery_sheet;
mod restore;
mod startup;
mod stranger;
mod tor_consent;

#[cfg(test)]
mod tests;

pub(super) use contact::{confirm_dialog, notice};
pub(super) use parts::{
    allocate_row, button_responses, buttons, digits, disc, icon_list, inline_notice, paragraph,
    takes_focus,
};
pub(super) use paste::invite_error_id;
pub(super) use qr_view::QrView;

/// State of these views that persists between frames.
#[derive(Default)]
pub struct PeopleViewState {
    startup: startup::StartupState,
    hello: stranger::HelloState,
    /// The dialog that the next fields belong to. Opening another dialog resets them.
    dialog: Option<Dialog>,
    add: add::AddDialogState,
    protection: protection::ProtectionForm,
    contact: contact::ContactDialogState,
}

impl PeopleViewState {
    /// Records that the hello page is not open.
    pub const fn leave(&mut self) {
        self.hello.leave();
    }

    /// Keeps only what the start and lock screens need.
    #[must_use]
    pub fn locked(self) -> Self {
        Self { startup: self.startup, ..Self::default() }
    }

    /// Wipes what was typed on the start and lock screens.
    pub fn opened(&mut self) {
        self.startup = startup::StartupState::default();
    }

    /// Discards the input of the last dialog once none is open.
    pub fn closed(&mut self) {
        if self.dialog.take().is_some() {
            (self.add, self.protection, self.contact) = Default::default();
        }
    }
}

/// Renders the screens shown until a profile is open.
pub fn show_startup(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut PeopleViewState,
    out: &mut Vec<Action>,
) {
    startup::show(ui, rect, scene, &mut memory.startup, out);
}

/// Renders an incoming contact request.
pub fn request(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    _memory: &mut PeopleViewState,
    out: &mut Vec<Action>,
) {
    stranger::request(ui, rect, who, scene, out);
}

/// Renders the page for saying hello to a nearby user.
pub fn hello(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut PeopleViewState,
    out: &mut Vec<Action>,
) {
    stranger::hello(ui, rect, who, scene, &mut memory.hello, out);
}

/// Renders the open dialog.
pub fn dialog(
    ui: &mut Ui,
    dialog: &Dialog,
    scene: ViewContext<'_>,
    memory: &mut PeopleViewState,
    out: &mut Vec<Action>,
) {
    if memory.dialog.as_ref() != Some(dialog) {
        memory.closed();
        memory.dialog = Some(dialog.clone());
    }
    match dialog {
        Dialog::Add => add::show(ui, scene, &mut memory.add, out),
        Dialog::Protect => protection::dialog(ui, scene, &mut memory.protection, out),
        Dialog::Verify(who) => contact::verify(ui, who, scene, &mut memory.contact, out),
        Dialog::Rename(who) => contact::rename(ui, who, scene, &mut memory.contact, out),
        Dialog::Remove(who) => contact::remove(ui, who, scene, &mut memory.contact, out),
        Dialog::Block(who) if !scene.state.people.contains_key(who) => {
            stranger::block(ui, who, scene, out)
        }
        Dialog::Block(who) => contact::block(ui, who, scene, out),
        // Other modules render the rest.
        _ => {}
    }
}

/// Paints the dialog with a recovery sheet that is not confirmed yet.
pub fn recovery_sheet(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    recovery_sheet::show(ui, scene, out);
}

/// Accepts images dropped anywhere on the window, to scan them for invites.
pub fn handle_dropped_files(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (held, files) = ui.input(|input| {
        let files = input.raw.dropped_files.iter().map(|file| file.path().to_owned());
        (!input.raw.hovered_files.is_empty(), files.collect::<Vec<PathBuf>>())
    });
    if held {
        drop_hint(ui, &scene.words.tr("people-drop"));
    }
    if !files.is_empty() {
        if scene.state.dialog != Some(Dialog::Add) {
            out.push(Action::OpenDialog(Dialog::Add));
        }
        out.push(Action::Platform(PlatformCommand::ReadPictures(files)));
    }
}
