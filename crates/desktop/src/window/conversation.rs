//! The menu rows and descriptions that the chat view and the sidebar share.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{ActionSupport, TimelineItem};

use super::ViewContext;
use super::group_offers as offers;
use crate::design::icons::Icon;
use crate::design::widgets::{MenuIcon, menu_row, menu_separator};
use crate::i18n::Translator;
use crate::i18n::units::duration;
use crate::state::{Action, ConversationAction, Dialog, Page, Person, PersonId};
use crate::tr;

/// Renders a chat's menu, and returns the chosen action. The contact page has the actions on the
/// person.
pub(super) fn menu_rows(ui: &mut Ui, person: &Person, scene: ViewContext<'_>) -> Option<Action> {
    let (words, who) = (scene.words, || person.id.clone());
    let finders = [
        ((Icon::Images, "files-media"), Action::Navigate(Page::Media(who()))),
        ((Icon::Calendar, "files-jump-date"), Action::OpenDialog(Dialog::JumpToDate(who()))),
    ];
    let mut chosen = Vec::from_iter(show_rows(ui, words, MenuIcon::Icon, finders));
    if !person.id.is_note_to_self() {
        let is_muted = scene.state.notes.is_muted(&person.id);
        let mute =
            if is_muted { (Icon::Bell, "side-unmute") } else { (Icon::BellOff, "side-mute") };
        let rows = [
            (
                (Icon::UserRound, details_id(scene, &person.id)),
                Action::Navigate(Page::Contact(who())),
            ),
            (mute, Action::Mute(who(), !is_muted)),
        ];
        chosen.extend(show_rows(ui, words, MenuIcon::Icon, rows));
        chosen.extend(mark_read_row(ui, person, words));
    }
    let group = scene.state.group(&person.id);
    menu_separator(ui);
    if group.is_none_or(offers::can_manage) {
        let timer = ((Icon::Timer, "chat-timer-menu"), Action::OpenDialog(Dialog::Timer(who())));
        chosen.extend(show_rows(ui, words, MenuIcon::Icon, [timer]));
    }
    chosen.extend(organize_rows(ui, person, words));
    menu_separator(ui);
    let leave = group.and_then(offers::leave);
    let leave = leave.map(|action| ((Icon::LogOut, "view-group-action-leave"), action));
    chosen.extend(show_rows(ui, words, MenuIcon::Danger, leave));
    chosen.extend(delete_rows(ui, person, words));
    chosen.pop()
}

/// Returns the id of the title of a chat's page of details.
pub(super) fn details_id(scene: ViewContext<'_>, who: &PersonId) -> &'static str {
    if scene.state.group(who).is_some() { "view-group-details" } else { "contact-title" }
}

/// Renders "Mark as read". It is disabled rather than left out, so that a new message does not move
/// the other rows under the pointer.
fn mark_read_row(ui: &mut Ui, person: &Person, words: &Translator) -> Option<Action> {
    let label = words.tr("talk-mark-read");
    let row = |ui: &mut Ui| menu_row(ui, MenuIcon::Icon(Icon::Check), &label, "", false);
    let is_clicked = ui.add_enabled_ui(person.unread > 0, row).inner.clicked();
    is_clicked.then(|| Action::MarkAllRead(person.id.clone()))
}

/// Renders the menu rows that organise a conversation. Returns the chosen action.
fn organize_rows(ui: &mut Ui, person: &Person, words: &Translator) -> Option<Action> {
    let (who, chat) = (|| person.id.clone(), &person.chat);
    let pin = if chat.pinned { (Icon::PinOff, "chat-unpin") } else { (Icon::Pin, "chat-pin") };
    let archive = if chat.archived {
        (Icon::ArchiveRestore, "chat-unarchive")
    } else {
        (Icon::Archive, "chat-archive")
    };
    let rows = [
        (pin, Action::Conversation(who(), ConversationAction::Pin(!chat.pinned))),
        (archive, Action::Conversation(who(), ConversationAction::Archive(!chat.archived))),
        ((Icon::Download, "chat-export-menu"), Action::OpenDialog(Dialog::Export(who()))),
    ];
    show_rows(ui, words, MenuIcon::Icon, rows)
}

/// Renders the menu rows that clear or delete a conversation. Returns the chosen action.
fn delete_rows(ui: &mut Ui, person: &Person, words: &Translator) -> Option<Action> {
    let who = || person.id.clone();
    let rows = [
        ((Icon::Eraser, "chat-clear-menu"), Action::OpenDialog(Dialog::Clear(who()))),
        ((Icon::Trash, "chat-delete-menu"), Action::OpenDialog(Dialog::DeleteConversation(who()))),
    ];
    show_rows(ui, words, MenuIcon::Danger, rows)
}

/// Explains why reactions, edits, deletion for everyone and timers are not available, if so.
pub(super) fn unavailable_reason(scene: ViewContext<'_>, person: &Person) -> Option<String> {
    let (words, name) = (scene.words, || scene.state.short_name(person));
    Some(match person.chat.actions {
        ActionSupport::Available => return None,
        ActionSupport::OldVersion => tr!(words, "view-needs-update", name = name()),
        ActionSupport::NotAccepted => tr!(words, "view-needs-accept", name = name()),
        ActionSupport::NotAContact => words.tr("view-needs-contact").into_owned(),
        _ => words.tr("chat-needs-node").into_owned(),
    })
}

/// Describes a change of the timer. `name` is the other party. For the latest change, `current` is
/// the timer in effect. It differs if a later change was lost with a restore, or two have crossed.
pub(super) fn timer_change(
    words: &Translator,
    item: &TimelineItem,
    name: &str,
    current: Option<u32>,
) -> String {
    let describe = |seconds: u32| (seconds > 0).then(|| duration(words, seconds));
    let seconds = item.timer_s.unwrap_or(0);
    let text = item.view().placeholder.clone().unwrap_or_default();
    let change = words.text(&text.with("name", name));
    let Some(current) = current.filter(|current| *current != seconds) else { return change };
    let time = describe(current).unwrap_or_else(|| words.tr("chat-timer-off").into_owned());
    tr!(words, "chat-timer-now", change = &change, time = &time)
}

fn show_rows(
    ui: &mut Ui,
    words: &Translator,
    lead: fn(Icon) -> MenuIcon<'static>,
    rows: impl IntoIterator<Item = ((Icon, &'static str), Action)>,
) -> Option<Action> {
    let mut chosen = None;
    for ((glyph, id), action) in rows {
        if menu_row(ui, lead(glyph), &words.tr(id), "", false).clicked() {
            chosen = Some(action);
        }
    }
    chosen
}
