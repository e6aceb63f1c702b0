//! The confirmations for deleting messages, and for clearing or deleting a conversation.

use eframe::egui::Ui;

use crate::design::icons::Icon;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, dialog};
use crate::state::files::{FileAction, Removal};
use crate::state::{Action, ConversationAction, DeleteScope, MessageAction, PersonId};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::{buttons, confirm_dialog, icon_list, paragraph};

pub(super) fn messages(
    ui: &Ui,
    who: &PersonId,
    ids: &[String],
    scope: DeleteScope,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let (words, name) = (scene.words, scene.state.name_of(who));
    let title = tr!(words, "chat-delete-title", count = ids.len());
    let (mut says, mut choices) = (Vec::new(), Vec::new());
    if scope != DeleteScope::Everyone {
        says.push((Icon::Laptop, words.tr("chat-delete-me-means").into_owned()));
        let may_be_outgoing =
            |id: &String| scene.state.find_item(who, id).is_none_or(|item| item.is_mine());
        if !who.is_note_to_self() && ids.iter().any(may_be_outgoing) {
            says.push((Icon::Clock, words.tr("chat-delete-undelivered").into_owned()));
            if scene.state.group(who).is_none() && scene.state.with_files(ids).any(may_be_outgoing)
            {
                says.push((Icon::File, tr!(words, "chat-delete-files", name = name)));
            }
        }
        choices.push((words.tr("chat-delete-me"), MessageAction::Delete(ids.to_vec())));
    }
    if scope != DeleteScope::Me {
        says.push((
            Icon::Users,
            match scene.state.group(who) {
                Some(_) => words.tr("group-delete-everyone-means").into_owned(),
                None => tr!(words, "chat-delete-everyone-means", name = name),
            },
        ));
        says.push((Icon::TriangleAlert, words.tr("chat-delete-copies").into_owned()));
        choices.push((
            words.tr("chat-delete-everyone"),
            MessageAction::DeleteForEveryone(ids.to_vec()),
        ));
    }
    if scene.state.with_files(ids).next().is_some() {
        says.push((Icon::Folder, words.tr("chat-delete-saved-files").into_owned()));
    }
    let cancel = words.tr("cancel");
    let mut all = vec![(ButtonKind::Secondary, None, &*cancel)];
    all.extend(choices.iter().map(|(name, _)| (ButtonKind::Danger, Some(Icon::Trash), &**name)));
    let mut pressed = None;
    let close = dialog(ui, &title, 464.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 12.0);
        icon_list(ui, &says);
        ui.add_space(20.0);
        pressed = buttons(ui, &all);
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if let Some((_, action)) = pressed.and_then(|index| choices.get(index - 1)) {
        out.push(Action::Message(who.clone(), action.clone()));
    }
}

pub(super) fn files(
    ui: &Ui,
    who: &PersonId,
    removal: &Removal,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id).into_owned();
    let title =
        tr(if *removal == Removal::All { "files-remove-all-title" } else { "files-remove-title" });
    let says = [
        (Icon::MessageSquare, tr("files-remove-keeps")),
        (Icon::TriangleAlert, tr("files-remove-loses")),
    ];
    if confirm_dialog(ui, &title, &says, (Icon::Eraser, &tr("files-remove")), scene, out) {
        out.push(Action::File(who.clone(), FileAction::Remove(removal.clone())));
    }
}

pub(super) fn clear(ui: &Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let title = tr!(scene.words, "chat-clear-title", name = &*scene.distinct_title_of(who));
    let go = scene.words.tr("chat-clear-go");
    if confirm_dialog(ui, &title, &consequences(who, scene), (Icon::Eraser, &go), scene, out) {
        out.push(Action::Conversation(who.clone(), ConversationAction::Clear));
    }
}

pub(super) fn conversation(ui: &Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let words = scene.words;
    let title = tr!(words, "chat-delete-chat-title", name = &*scene.distinct_title_of(who));
    let mut says = consequences(who, scene);
    if scene.state.has_draft(who) {
        says.push((Icon::MessageSquare, words.tr("people-remove-draft").into_owned()));
    }
    if !who.is_note_to_self() {
        says.push((Icon::Search, words.tr("chat-delete-chat-means").into_owned()));
    }
    if confirm_dialog(
        ui,
        &title,
        &says,
        (Icon::Trash, &words.tr("chat-delete-chat-go")),
        scene,
        out,
    ) {
        out.push(Action::Conversation(who.clone(), ConversationAction::Delete));
    }
}

/// Returns the consequences of deleting all messages of a conversation.
fn consequences(who: &PersonId, scene: ViewContext<'_>) -> Vec<(Icon, String)> {
    let words = scene.words;
    let mut says = vec![(Icon::Laptop, words.tr("chat-clear-means").into_owned())];
    if !who.is_note_to_self() && scene.state.group(who).is_none() {
        says.push((Icon::Users, tr!(words, "chat-clear-kept", name = scene.state.name_of(who))));
        says.push((Icon::Clock, words.tr("chat-delete-undelivered").into_owned()));
        says.push((Icon::Hand, words.tr("chat-clear-still-sent").into_owned()));
        says.push((Icon::File, tr!(words, "chat-delete-files", name = scene.state.name_of(who))));
    }
    says.push((Icon::Folder, words.tr("chat-delete-saved-files").into_owned()));
    says
}
