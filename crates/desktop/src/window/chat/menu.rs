//! The context menu of a message.

use eframe::egui::Ui;

use super::ChatContext;
use super::list::{ChatEntry, MessageList};
use super::selection_input;
use super::steps::{self, MessageAction};
use super::view_state::MessageViewState;
use crate::design::icons::Icon;
use crate::design::widgets::{MenuIcon, menu, menu_row};
use crate::state::{Action, PlatformCommand};

/// Renders the open menu, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    list: &MessageList<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some((key, from)) = memory.menu else { return };
    let Some(entry) = list.get(list.find(key)) else {
        memory.menu = None;
        return;
    };
    let (tr, before) = (talk.scene.words, out.len());
    let marked = memory.selection.filter(|marked| !marked.is_empty());
    let mut card = false;
    let close = menu(ui, "talk message", from, |ui| {
        let mut row = |ui: &mut Ui, glyph, id: &str, action: Action| {
            let clicked = menu_row(ui, MenuIcon::Icon(glyph), &tr.tr(id), "", false).clicked();
            out.extend(clicked.then_some(action));
            clicked
        };
        let copy = |text| Action::Platform(PlatformCommand::Copy(text));
        if let Some(marked) = marked {
            let text = selection_input::clipboard_text(&marked, list, talk);
            row(ui, Icon::Copy, "talk-copy-marked", copy(text));
        }
        if !entry.text().is_empty() {
            row(ui, Icon::Copy, "talk-copy", copy(entry.text().to_owned()));
        }
        match entry {
            ChatEntry::Message(message) if entry.is_mine() => {
                let id = || message.message_id.clone();
                card = row(ui, Icon::MapPin, "talk-where-short", Action::ShowDeliveryDetails(id()));
                match steps::available_action(message) {
                    Some(MessageAction::Cancel) => {
                        row(ui, Icon::Ban, "talk-stop", Action::Cancel(id()));
                    }
                    Some(MessageAction::Resend) => {
                        let again = Action::Resend(talk.who.clone(), entry.text().to_owned());
                        row(ui, Icon::RotateCcw, "talk-again", again);
                    }
                    None => {}
                }
            }
            ChatEntry::Message(_) => {}
            ChatEntry::Unsent(unsent) => {
                let again = Action::RetryUnsent(unsent.clone(), unsent.text.clone());
                row(ui, Icon::RotateCcw, "talk-again", again);
                row(ui, Icon::Trash, "talk-forget", Action::DiscardUnsent(unsent.clone()));
            }
        }
    });
    if card {
        memory.open_details = Some((key, from));
    }
    if close || out.len() > before {
        memory.menu = None;
    }
}
