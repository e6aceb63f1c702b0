//! The context menu of a message.

use eframe::egui::Ui;

use super::Talk;
use super::list::{Entry, List};
use super::mark;
use super::steps::{self, Remedy};
use super::view_state::Memory;
use crate::look::icons::Icon;
use crate::look::widgets::{Lead, menu, menu_row};
use crate::state::{Action, Machine};

/// Renders the open menu, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &Talk<'_>,
    list: &List<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let Some((key, from)) = memory.menu else { return };
    let Some(entry) = list.get(list.find(key)) else {
        memory.menu = None;
        return;
    };
    let (say, before) = (talk.scene.words, out.len());
    let marked = memory.selection.filter(|marked| !marked.is_empty());
    let mut card = false;
    let close = menu(ui, "talk message", from, |ui| {
        let mut row = |ui: &mut Ui, glyph, id: &str, action: Action| {
            let clicked = menu_row(ui, Lead::Icon(glyph), &say.say(id), "", false).clicked();
            out.extend(clicked.then_some(action));
            clicked
        };
        let copy = |text| Action::Machine(Machine::Copy(text));
        if let Some(marked) = marked {
            let text = mark::copied(&marked, list, talk);
            row(ui, Icon::Copy, "talk-copy-marked", copy(text));
        }
        if !entry.text().is_empty() {
            row(ui, Icon::Copy, "talk-copy", copy(entry.text().to_owned()));
        }
        match entry {
            Entry::Message(message) if entry.is_mine() => {
                let id = || message.message_id.clone();
                card = row(ui, Icon::MapPin, "talk-where-short", Action::Where(id()));
                match steps::remedy(message) {
                    Some(Remedy::Stop) => {
                        row(ui, Icon::Ban, "talk-stop", Action::Cancel(id()));
                    }
                    Some(Remedy::Again) => {
                        let again = Action::Resend(talk.who.clone(), entry.text().to_owned());
                        row(ui, Icon::RotateCcw, "talk-again", again);
                    }
                    None => {}
                }
            }
            Entry::Message(_) => {}
            Entry::Unsent(unsent) => {
                let again = Action::Again(unsent.clone(), unsent.text.clone());
                row(ui, Icon::RotateCcw, "talk-again", again);
                row(ui, Icon::Trash, "talk-forget", Action::Forget(unsent.clone()));
            }
        }
    });
    if card {
        memory.card = Some((key, from));
    }
    if close || out.len() > before {
        memory.menu = None;
    }
}
