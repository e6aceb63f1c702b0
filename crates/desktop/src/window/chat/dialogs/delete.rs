//! The confirmations for deleting messages, and for clearing or deleting a conversation. Each names
//! at most three consequences, and the others on request.

use eframe::egui::{Id, Response, Ui};
use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupRole, Text, TimelineItem};

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, dialog};
use crate::state::files::{FileAction, Removal};
use crate::state::{Action, ConversationAction, DeleteScope, MessageAction, PersonId};
use crate::tr;
use crate::window::chat_view::controls::details_link;
use crate::window::groups::parts::{allocate_row, takes_focus};
use crate::window::people::{button_responses, confirm_dialog, icon_list, notice, paragraph};
use crate::window::{ViewContext, group_offers as offers};

const LINES_MAX: usize = 3;

/// The input of the open confirmation.
#[derive(Default)]
pub(super) struct DeleteState {
    has_focused: bool,
    shows_details: bool,
}

/// A confirmation.
#[derive(Default)]
struct Question {
    title: String,
    /// The consequences, the most important first. Those that do not fit become details.
    lines: Vec<(Icon, String)>,
    details: Vec<(Icon, String)>,
    /// The last one is the filled button.
    answers: Vec<(String, Action)>,
}

pub(super) fn messages(
    ui: &Ui,
    (who, ids, scope): (&PersonId, &[String], DeleteScope),
    scene: ViewContext<'_>,
    memory: &mut DeleteState,
    out: &mut Vec<Action>,
) {
    let (words, name) = (scene.words, scene.state.name_of(who));
    let (tr, is_group) = (|id| words.tr(id).into_owned(), scene.state.group(who).is_some());
    let title = tr!(words, "chat-delete-title", count = ids.len());
    let mut ask = Question { title, ..Question::default() };
    let mut answer =
        |label, action| ask.answers.push((label, Action::Message(who.clone(), action)));
    if scope != DeleteScope::Everyone {
        ask.lines
            .push((Icon::Laptop, tr(scene.state.devices.deletion_text("chat-delete-me-means"))));
        let may_be_outgoing =
            |id: &String| scene.state.find_item(who, id).is_none_or(|item| item.is_mine());
        let may_be_undelivered = |id: &String| {
            let item = scene.state.find_item(who, id);
            let delivery = |item: &TimelineItem| item.view().delivery.clone();
            item.is_none_or(|item| delivery(item).is_some_and(|one| one.confirmed < one.recipients))
        };
        if !who.is_note_to_self() && ids.iter().any(may_be_outgoing) {
            let matters = ids.iter().any(may_be_undelivered);
            let place = if matters { &mut ask.lines } else { &mut ask.details };
            place.push((Icon::Clock, tr("chat-delete-undelivered")));
            if !is_group && scene.state.with_files(ids).any(may_be_outgoing) {
                ask.details.push((Icon::File, tr!(words, "chat-delete-files", name = name)));
            }
        }
        if scope == DeleteScope::Me && !is_group && !who.is_note_to_self() {
            ask.lines.push((Icon::Users, tr!(words, "chat-clear-kept", name = name)));
        }
        answer(tr("chat-delete-me"), MessageAction::Delete(ids.to_vec()));
    }
    if scope != DeleteScope::Me {
        let means = match is_group {
            true => tr("group-delete-everyone-means"),
            false => tr!(words, "chat-delete-everyone-means", name = name),
        };
        ask.lines.extend([(Icon::Users, means), (Icon::TriangleAlert, tr("chat-delete-copies"))]);
        answer(tr("chat-delete-everyone"), MessageAction::DeleteForEveryone(ids.to_vec()));
    }
    if scene.state.with_files(ids).next().is_some() {
        ask.details.push((Icon::Folder, tr("chat-delete-saved-files")));
    }
    ask.show(ui, scene, memory, out);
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

pub(super) fn clear(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut DeleteState,
    out: &mut Vec<Action>,
) {
    let ids = ("chat-clear-title", "chat-clear-go");
    Question::of_chat(who, scene, ids, ConversationAction::Clear).show(ui, scene, memory, out);
}

pub(super) fn conversation(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut DeleteState,
    out: &mut Vec<Action>,
) {
    let (words, ids) = (scene.words, ("chat-delete-chat-title", "chat-delete-chat-go"));
    let mut ask = Question::of_chat(who, scene, ids, ConversationAction::Delete);
    if let Some(group) = scene.state.group(who) {
        ask.add_group(who, group, scene);
    } else if !who.is_note_to_self() {
        ask.lines.push((Icon::MessageCircle, words.tr("chat-delete-chat-means").into_owned()));
    }
    if scene.state.has_draft(who) {
        // The user loses something by this, and nothing by the others' copies.
        if ask.lines.len() >= LINES_MAX {
            ask.details.insert(0, ask.lines.remove(1));
        }
        ask.lines.insert(1, (Icon::Pencil, words.tr("people-remove-draft").into_owned()));
    }
    ask.show(ui, scene, memory, out);
}

impl Question {
    /// Asks about deleting all messages of a chat. The ids are those of the title and the button.
    fn of_chat(
        who: &PersonId,
        scene: ViewContext<'_>,
        (title, button): (&str, &str),
        action: ConversationAction,
    ) -> Self {
        let (words, name) = (scene.words, scene.state.name_of(who));
        let tr = |id| words.tr(id).into_owned();
        let mut lines =
            vec![(Icon::Laptop, tr(scene.state.devices.deletion_text("chat-erased-here")))];
        let mut details = vec![(Icon::Folder, tr("chat-kept-in-backups"))];
        if scene.state.group(who).is_some() {
            lines.push((Icon::Users, tr("chat-kept-by-members")));
        } else if !who.is_note_to_self() {
            lines.push((Icon::Users, tr!(words, "chat-kept-by-contact", name = name)));
            details.extend([
                (Icon::Clock, tr("chat-delete-undelivered")),
                (Icon::File, tr!(words, "chat-delete-files", name = name)),
            ]);
            let is_asking =
                scene.state.person(who).is_some_and(|one| !scene.state.has_accepted(one));
            let place = if is_asking { &mut lines } else { &mut details };
            place.push((Icon::Hand, tr("chat-clear-still-sent")));
        }
        let title = words.text(&Text::new(title).with("name", scene.distinct_title_of(who)));
        let answers = vec![(tr(button), Action::Conversation(who.clone(), action))];
        Self { title, lines, details, answers }
    }

    /// Says what becomes of the membership, and offers to end it.
    fn add_group(&mut self, who: &PersonId, group: &GroupLine, scene: ViewContext<'_>) {
        let tr = |id| scene.words.tr(id).into_owned();
        let has_ended =
            group.deletion.as_ref().is_some_and(|one| one.id == "view-group-delete-ended");
        self.lines.extend(match group.role {
            GroupRole::Out => Some((Icon::LogOut, tr("chat-group-forgotten"))),
            _ if has_ended => None,
            GroupRole::Invited => Some((Icon::Mail, tr("view-group-delete-invited"))),
            _ => Some((Icon::MessageCircle, tr("chat-stays-member"))),
        });
        let leaving = offers::of_group(group).into_iter().filter_map(|offer| {
            let leave = Action::Conversation(who.clone(), ConversationAction::LeaveAndDelete);
            match offer.action {
                GroupAction::Leave => Some((tr("view-group-delete-and-leave"), leave)),
                GroupAction::HandOverAndLeave => {
                    Some((tr("view-group-action-leave"), offers::choose(group, None, &offer)))
                }
                _ => None,
            }
        });
        self.answers.splice(..0, leaving);
    }

    fn show(
        mut self,
        ui: &Ui,
        scene: ViewContext<'_>,
        memory: &mut DeleteState,
        out: &mut Vec<Action>,
    ) {
        let surplus = self.lines.split_off(LINES_MAX.min(self.lines.len()));
        let (details, cancel) = ([surplus, self.details].concat(), scene.words.tr("cancel"));
        let mut buttons = vec![(ButtonKind::Secondary, None, &*cancel)];
        buttons.extend(self.answers.iter().map(|(label, _)| (ButtonKind::Danger, None, &**label)));
        buttons.last_mut().into_iter().for_each(|last| last.0 = ButtonKind::Destructive);
        let mut pressed = None;
        let close = dialog(ui, &self.title, 464.0, |ui| {
            paragraph(ui, Typography::Title, false, &self.title, 12.0);
            icon_list(ui, &self.lines);
            if !details.is_empty() {
                let at = LayoutDirection::of(ui).start(allocate_row(ui, 36.0), 0.0);
                let text = scene.words.tr("side-safety-details");
                details_link(ui, at, Id::unique("details"), &text, &mut memory.shows_details);
            }
            // The buttons keep their ids, and so the focus, when the details open.
            ui.push_id("details", |ui| {
                icon_list(ui, if memory.shows_details { &details } else { &[] });
            });
            ui.add_space(12.0);
            notice(ui, scene);
            let responses = button_responses(ui, &buttons);
            if takes_focus(ui, &mut memory.has_focused) {
                responses[0].request_focus();
            }
            pressed = responses.iter().position(Response::clicked);
        });
        match pressed.or_else(|| close.then_some(0)) {
            Some(0) => out.push(Action::CloseDialog),
            Some(index) => out.push(self.answers.swap_remove(index - 1).1),
            None => {}
        }
    }
}
