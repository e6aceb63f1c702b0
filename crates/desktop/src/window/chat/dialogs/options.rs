//! The dialogs that choose the timer for disappearing messages and the format of an export.

use eframe::egui::{Role, Ui};
use tortalk_node::control::protocol::ActionSupport;

use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, choice_row, close_button, dialog, dialog_title, label};
use crate::i18n::units::{DAY, HOUR, MINUTE, WEEK, duration};
use crate::state::{Action, ConversationAction, ExportFormat, PersonId};
use crate::window::ViewContext;
use crate::window::conversation::unavailable_reason;
use crate::window::people::{buttons, icon_list, paragraph};

/// The timers on offer, in seconds.
const TIMERS: [u32; 8] = [0, 30, 5 * MINUTE, HOUR, 8 * HOUR, DAY, WEEK, 4 * WEEK];

pub(super) fn timer(ui: &Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let Some(person) = scene.state.person(who) else { return out.push(Action::CloseDialog) };
    let (words, current) = (scene.words, person.chat.timer_s);
    let mut timers = TIMERS.to_vec();
    if let Err(index) = timers.binary_search(&current) {
        timers.insert(index, current);
    }
    let reason = unavailable_reason(scene, person);
    let title = words.tr("chat-timer");
    let is_outdated =
        scene.state.person(who).is_some_and(|one| one.chat.actions == ActionSupport::OldVersion);
    let close = dialog(ui, &title, 420.0, |ui| {
        dialog_title(ui, &title, 4.0);
        paragraph(ui, Typography::Strong, false, &scene.distinct_title_of(who), 4.0);
        let means =
            if who.is_note_to_self() { "chat-timer-means-notes" } else { "chat-timer-means" };
        paragraph(ui, Typography::Body, true, &words.tr(means), 12.0);
        if let Some(reason) = &reason {
            label(ui, Typography::Body, theme::of(ui).warn, reason);
            ui.add_space(12.0);
        }
        for seconds in timers {
            let name = match seconds {
                0 => words.tr("chat-timer-off").into_owned(),
                _ => duration(words, seconds),
            };
            // A timer that the contact does not support blocks sending until it is turned off.
            let is_enabled = reason.is_none() || seconds == 0 && is_outdated;
            let row = |ui: &mut Ui| choice_row(ui, Role::RadioButton, &name, seconds == current);
            if ui.add_enabled_ui(is_enabled, row).inner.clicked() {
                let set = Action::Conversation(who.clone(), ConversationAction::SetTimer(seconds));
                out.push(if seconds == current { Action::CloseDialog } else { set });
            }
        }
        if close_button(ui, &words.tr("close")) {
            out.push(Action::CloseDialog);
        }
    });
    if close {
        out.push(Action::CloseDialog);
    }
}

pub(super) fn export(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    chosen: &mut ExportFormat,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let title = tr("chat-export-title");
    let mut pressed = None;
    let close = dialog(ui, &title, 420.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 4.0);
        paragraph(ui, Typography::Strong, false, &scene.distinct_title_of(who), 12.0);
        for (format, id) in [
            (ExportFormat::Html, "chat-export-html"),
            (ExportFormat::Text, "chat-export-text"),
            (ExportFormat::Json, "chat-export-json"),
        ] {
            if choice_row(ui, Role::RadioButton, &tr(id), *chosen == format).clicked() {
                *chosen = format;
            }
        }
        ui.add_space(12.0);
        let says = [(Icon::LockOpen, "chat-export-plain"), (Icon::Timer, "chat-export-timed")];
        icon_list(ui, &says.map(|(glyph, id)| (glyph, tr(id).into_owned())));
        ui.add_space(20.0);
        let (cancel, go) = (tr("cancel"), tr("chat-export-go"));
        pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &go)],
        );
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() {
        out.push(Action::Conversation(who.clone(), ConversationAction::Export(*chosen)));
    }
}
