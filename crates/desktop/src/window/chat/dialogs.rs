//! The dialogs for a conversation and its messages.

use eframe::egui::Ui;

use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, dialog};
use crate::state::files::FileAction;
use crate::state::{Action, Dialog, ExportFormat, PersonId};
use crate::window::ViewContext;
use crate::window::people::{buttons, paragraph};

mod calendar;
mod delete;
mod editor;
mod forward;
mod options;
mod viewer;
mod zoom;

/// The input of the open dialog.
#[derive(Default)]
pub(in crate::window) struct DialogState {
    forward: forward::ForwardState,
    delete: delete::DeleteState,
    export_format: ExportFormat,
    viewer: viewer::ViewerState,
    editor: editor::EditorState,
    calendar: calendar::CalendarState,
}

/// Renders the open dialog, if it is one of this module's.
pub(in crate::window) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut DialogState,
    out: &mut Vec<Action>,
) {
    match &scene.state.dialog {
        Some(Dialog::Forward(ids)) => forward::show(ui, ids, scene, &mut memory.forward, out),
        Some(Dialog::DeleteMessages(who, ids, scope)) => {
            delete::messages(ui, (who, ids, *scope), scene, &mut memory.delete, out)
        }
        Some(Dialog::Picture(who, id)) => {
            viewer::show(ui, (who, id), scene, &mut memory.viewer, out)
        }
        Some(Dialog::EditPicture(who, key)) => {
            editor::show(ui, (who, *key), scene, &mut memory.editor, out)
        }
        Some(Dialog::JumpToDate(who)) => calendar::show(ui, who, scene, &mut memory.calendar, out),
        Some(Dialog::OpenFile(who, id)) => confirm_opening(ui, (who, id), scene, out),
        Some(Dialog::RemoveFiles(who, removal)) => delete::files(ui, who, removal, scene, out),
        Some(Dialog::Clear(who)) => delete::clear(ui, who, scene, &mut memory.delete, out),
        Some(Dialog::DeleteConversation(who)) => {
            delete::conversation(ui, who, scene, &mut memory.delete, out)
        }
        Some(Dialog::Timer(who)) => options::timer(ui, who, scene, out),
        Some(Dialog::Export(who)) => {
            options::export(ui, who, scene, &mut memory.export_format, out)
        }
        Some(Dialog::Interrupted(reason)) => {
            *memory = DialogState::default();
            interrupted(ui, reason, scene, out);
        }
        _ => *memory = DialogState::default(),
    }
}

fn confirm_opening(
    ui: &Ui,
    (who, id): (&PersonId, &str),
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let [title, text, cancel, open] =
        ["files-open-title", "files-open-safety", "cancel", "files-open"]
            .map(|id| scene.words.tr(id));
    let mut pressed = None;
    let dismissed = dialog(ui, &title, 440.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 12.0);
        paragraph(ui, Typography::Body, false, &text, 20.0);
        pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &open)],
        );
    });
    if pressed == Some(1) {
        out.push(Action::File(who.clone(), FileAction::Open(id.to_owned())));
    } else if dismissed || pressed.is_some() {
        out.push(Action::CloseDialog);
    }
}

/// Its button does not take the focus, so that a pending Enter or Space does not close it.
fn interrupted(ui: &Ui, reason: &str, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (text, close) = (scene.words.tr(reason), scene.words.tr("close"));
    let mut pressed = None;
    let dismissed = dialog(ui, &text, 420.0, |ui| {
        paragraph(ui, Typography::Body, false, &text, 20.0);
        pressed = buttons(ui, &[(ButtonKind::Secondary, None, &close)]);
    });
    out.extend((dismissed || pressed.is_some()).then_some(Action::CloseDialog));
}
