//! Views for meeting people: first start, adding a contact, contact requests and safety numbers.

use std::path::PathBuf;

use eframe::egui::{Area, Id, Order, Rect, Ui};

use super::Scene;
use crate::look::{
    theme::{self, Type},
    widgets::{Anchor, words},
};
use crate::state::{Action, Dialog, Machine, PersonId};

mod add;
mod before;
mod code;
mod contact;
mod dropped;
mod parts;
mod paste;
mod recovery_sheet;
mod stranger;

#[cfg(test)]
mod tests;

pub(super) use parts::digits;

/// State of these views that persists between frames.
#[derive(Default)]
pub struct Memory {
    before: before::Memory,
    hello: stranger::Memory,
    /// The dialog that the next two fields belong to. Opening another dialog resets them.
    dialog: Option<Dialog>,
    add: add::Memory,
    contact: contact::Memory,
}

impl Memory {
    /// Records that the hello page is not open.
    pub const fn leave(&mut self) {
        self.hello.leave();
    }

    /// Keeps only what the start and lock screens need.
    #[must_use]
    pub fn locked(self) -> Self {
        Self { before: self.before, ..Self::default() }
    }

    /// Wipes what was typed on the start and lock screens.
    pub fn opened(&mut self) {
        self.before = before::Memory::default();
    }

    /// Discards the input of the last dialog once none is open.
    pub fn closed(&mut self) {
        if self.dialog.take().is_some() {
            (self.add, self.contact) = Default::default();
        }
    }
}

/// Renders the screens shown until a profile is open.
pub fn before(
    ui: &mut Ui,
    rect: Rect,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    before::show(ui, rect, scene, &mut memory.before, out);
}

/// Renders an incoming contact request.
pub fn request(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: Scene<'_>,
    _memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    stranger::request(ui, rect, who, scene, out);
}

/// Renders the page for saying hello to a nearby user.
pub fn hello(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    stranger::hello(ui, rect, who, scene, &mut memory.hello, out);
}

/// Renders the open dialog.
pub fn dialog(
    ui: &mut Ui,
    dialog: &Dialog,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    if memory.dialog.as_ref() != Some(dialog) {
        memory.closed();
        memory.dialog = Some(dialog.clone());
    }
    match dialog {
        Dialog::Add => add::show(ui, scene, &mut memory.add, out),
        Dialog::Verify(who) => contact::verify(ui, who, scene, &mut memory.contact, out),
        Dialog::Rename(who) => contact::rename(ui, who, scene, &mut memory.contact, out),
        Dialog::Remove(who) => contact::remove(ui, who, scene, out),
        Dialog::Block(who) => contact::block(ui, who, scene, out),
        Dialog::Palette | Dialog::Keys | Dialog::Link(_) | Dialog::Sheet => {}
    }
}

/// Paints the dialog with a recovery sheet that is not confirmed yet.
pub fn recovery_sheet(ui: &Ui, scene: Scene<'_>, out: &mut Vec<Action>) {
    recovery_sheet::show(ui, scene, out);
}

/// Accepts images dropped anywhere on the window, to scan them for invites.
pub fn dropped(ui: &Ui, scene: Scene<'_>, out: &mut Vec<Action>) {
    let (held, files) = ui.input(|input| {
        let files = input.raw.dropped_files.iter().map(|file| file.path().to_owned());
        (!input.raw.hovered_files.is_empty(), files.collect::<Vec<PathBuf>>())
    });
    if held {
        let (t, all) = (theme::of(ui), ui.ctx().content_rect());
        let says = scene.words.say("people-drop");
        let over = Area::new(Id::unique("drop")).order(Order::Tooltip).interactable(false);
        over.fixed_pos(all.min).show(ui.ctx(), |ui| {
            ui.painter().rect_filled(all, 0, t.page.gamma_multiply(0.92));
            let room = all.width() - 32.0;
            words(ui, all.center(), Anchor::Middle, Type::Title, t.text, &says, room);
        });
    }
    if !files.is_empty() {
        if scene.state.dialog != Some(Dialog::Add) {
            out.push(Action::Ask(Dialog::Add));
        }
        out.push(Action::Machine(Machine::ReadPictures(files)));
    }
}
