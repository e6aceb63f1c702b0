//! The menu rows and descriptions that the chat view and the sidebar share.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{ActionSupport, TimelineItem};

use super::ViewContext;
use crate::design::icons::Icon;
use crate::design::widgets::{MenuIcon, menu_row, menu_separator};
use crate::i18n::Translator;
use crate::state::{Action, ConversationAction, Dialog, Page, Person};
use crate::tr;

pub(super) const MINUTE: u32 = 60;
pub(super) const HOUR: u32 = 60 * MINUTE;
pub(super) const DAY: u32 = 24 * HOUR;
pub(super) const WEEK: u32 = 7 * DAY;

/// Renders a chat's menu, and returns the chosen action. The contact page has the actions on the
/// person.
pub(super) fn menu_rows(ui: &mut Ui, person: &Person, scene: ViewContext<'_>) -> Option<Action> {
    let (words, who) = (scene.words, || person.id.clone());
    let mut chosen = Vec::new();
    if !person.id.is_note_to_self() {
        let is_muted = scene.state.notes.is_muted(&person.id);
        let mute =
            if is_muted { (Icon::Bell, "side-unmute") } else { (Icon::BellOff, "side-mute") };
        let rows = [
            ((Icon::UserRound, "contact-title"), Action::Navigate(Page::Contact(who()))),
            (mute, Action::Mute(who(), !is_muted)),
        ];
        chosen.extend(show_rows(ui, words, MenuIcon::Icon, rows));
        chosen.extend(mark_read_row(ui, person, words));
    }
    for rows in [organize_rows, delete_rows] {
        menu_separator(ui);
        chosen.extend(rows(ui, person, words));
    }
    chosen.pop()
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
        ((Icon::Timer, "chat-timer-menu"), Action::OpenDialog(Dialog::Timer(who()))),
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
        ActionSupport::OldVersion => tr!(words, "chat-needs-update", name = name()),
        ActionSupport::NotAccepted => tr!(words, "chat-needs-accept", name = name()),
        ActionSupport::NotAContact => words.tr("chat-needs-contact").into_owned(),
        _ => words.tr("chat-needs-node").into_owned(),
    })
}

/// Formats a timer exactly, as in "1 hour 30 minutes". Other clients can set any number of seconds.
pub(super) fn duration(words: &Translator, seconds: u32) -> String {
    const UNITS: [(u32, &str); 5] = [
        (WEEK, "chat-weeks"),
        (DAY, "chat-days"),
        (HOUR, "chat-hours"),
        (MINUTE, "chat-minutes"),
        (1, "chat-seconds"),
    ];
    let mut rest = seconds;
    let parts = UNITS.into_iter().filter_map(|(unit, id)| {
        let count = u64::from(rest / unit);
        rest %= unit;
        (count > 0).then(|| words.format(id, &[("count", count.into())]))
    });
    parts.collect::<Vec<_>>().join(" ")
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
    let change = match (item.message.direction == "in", describe(seconds)) {
        (true, Some(time)) => tr!(words, "chat-timer-set", name = name, time = &time),
        (true, None) => tr!(words, "chat-timer-unset", name = name),
        (false, Some(time)) => tr!(words, "chat-timer-you-set", time = &time),
        (false, None) => words.tr("chat-timer-you-unset").into_owned(),
    };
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_timer_is_described_exactly() {
        let words = Translator::for_language("en");
        for (seconds, expected) in [
            (30, "30 seconds"),
            (HOUR, "1 hour"),
            (90 * MINUTE, "1 hour 30 minutes"),
            (4 * WEEK, "4 weeks"),
            (WEEK + 2 * DAY + 1, "1 week 2 days 1 second"),
        ] {
            assert_eq!(duration(&words, seconds).replace(['\u{2068}', '\u{2069}'], ""), expected);
        }
    }
}
