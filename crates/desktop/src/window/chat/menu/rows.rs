//! The rows of a message's menu. Each acts on exactly the messages that the menu is about.

use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::{ContentKind, Request, TimelineItem};

use crate::design::icons::Icon;
use crate::design::widgets::MenuIcon;
use crate::state::files::FileAction;
use crate::state::{Action, DeleteScope, Dialog, MessageAction, PlatformCommand};
use crate::window::chat::ChatContext;
use crate::window::chat::attachment::{FileMessage, controls};
use crate::window::chat::list::ChatEntry;

/// The rows that stay in the main menu of a file. The others are rare.
const COMMON: [&str; 12] = [
    "chat-reply",
    "chat-react",
    "chat-forward",
    "chat-select",
    "talk-copy-marked",
    "files-select-album",
    "files-save",
    "files-save-all",
    "files-download",
    "files-resume",
    "files-retry",
    "talk-again",
];

pub(super) struct Row {
    pub(super) icon: MenuIcon<'static>,
    /// The message id of its label.
    pub(super) name: &'static str,
    /// The error is the reason that it is disabled.
    pub(super) offer: Result<(), String>,
    pub(super) choice: Choice,
    pub(super) place: Place,
}

pub(super) enum Choice {
    /// Opens the choice of reactions.
    React,
    /// Opens the delivery details.
    Delivery,
    Actions(Vec<Action>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Main,
    Submenu,
    /// Below the row that opens the submenu.
    End,
}

/// Returns the rows for `items`, of which `entry` is the first. `album` has the pictures of their
/// bubble if there are several, and `marked` is the selected text.
pub(super) fn all(
    talk: &ChatContext<'_>,
    entry: ChatEntry<'_>,
    items: &[&TimelineItem],
    album: &[&TimelineItem],
    marked: Option<String>,
) -> Vec<Row> {
    let mut rows = Rows { talk, items, all: Vec::new() };
    if let Some(first) = entry.item() {
        rows.respond(first);
    }
    rows.copy(entry, marked);
    match entry {
        ChatEntry::Message(_) => {
            rows.files();
            if items.len() < album.len() {
                let select = talk.action(MessageAction::Select(ids(album)));
                rows.add(Icon::Images, "files-select-album", [select]);
            }
            rows.delivery();
            rows.delete();
        }
        ChatEntry::Unsent(unsent) => {
            let again = Action::RetryUnsent(unsent.clone(), unsent.text.clone());
            rows.add(Icon::RotateCcw, "talk-again", [again]);
            rows.add(Icon::Trash, "talk-forget", [Action::DiscardUnsent(unsent.clone())]);
        }
    }
    if items.iter().any(|item| item.file.is_some()) {
        let is_rare = |row: &&mut Row| row.place == Place::Main && !COMMON.contains(&row.name);
        rows.all.iter_mut().filter(is_rare).for_each(|row| row.place = Place::Submenu);
    }
    rows.all
}

struct Rows<'a, 'b> {
    talk: &'b ChatContext<'a>,
    items: &'b [&'b TimelineItem],
    all: Vec<Row>,
}

impl Rows<'_, '_> {
    /// A reply, a reaction and a pin name one message, and an album's is its first.
    fn respond(&mut self, first: &TimelineItem) {
        let (talk, id) = (self.talk, || first.message.message_id.clone());
        let one = |action| Choice::Actions(vec![action]);
        let offer = |action| talk.offer(first, action);
        let reply = talk.action(MessageAction::StartReply(id()));
        self.push(Icon::Reply, "chat-reply", offer(Offered::Reply), one(reply));
        self.push(Icon::Smile, "chat-react", offer(Offered::React), Choice::React);
        let can_edit =
            offer(Offered::Edit).filter(|_| !talk.scene.state.has_changed_edit(talk.who));
        let edit = talk.action(MessageAction::StartEdit(id()));
        self.push(Icon::Pencil, "chat-edit", can_edit, one(edit));
        let is_partial = self.items.iter().any(|item| talk.permits(item, Offered::Forward));
        let partial = || is_partial.then(|| Err(talk.scene.words.tr("files-album-partial").into()));
        let forward = Action::OpenDialog(Dialog::Forward(ids(self.items)));
        let can_forward = self.common_offer(Offered::Forward).or_else(partial);
        self.push(Icon::Forward, "chat-forward", can_forward, one(forward));
        for (action, glyph, name) in [
            (Offered::Pin, Icon::Pin, "view-group-pin"),
            (Offered::Unpin, Icon::PinOff, "view-group-unpin"),
        ] {
            let request = Request::GroupPin { message_id: id(), pinned: action == Offered::Pin };
            self.push(glyph, name, offer(action), one(Action::Group(request)));
        }
        let select = talk.action(MessageAction::Select(ids(self.items)));
        self.add(Icon::CircleCheck, "chat-select", [select]);
    }

    fn copy(&mut self, entry: ChatEntry<'_>, marked: Option<String>) {
        let copy = |text: String| Action::Platform(PlatformCommand::Copy(text));
        self.add(Icon::Copy, "talk-copy-marked", marked.map(copy));
        let others = self.items.iter().skip(1).map(|item| ChatEntry::Message(item).text());
        let texts = [entry.text()].into_iter().chain(others).filter(|text| !text.is_empty());
        let text = Vec::from_iter(texts).join("\n");
        let styled = tortalk_markup::Styled::parse(&text);
        self.add(Icon::Copy, "talk-copy", (!text.is_empty()).then(|| copy(text)));
        // With several links, the row could not say which one it copies.
        if let [link] = &styled.links[..] {
            let link = styled.text[link.range.clone()].to_owned();
            self.add(Icon::Copy, "talk-copy-link", [copy(link)]);
        }
    }

    fn files(&mut self) {
        let talk = self.talk;
        let files = self.items.iter().filter_map(|item| FileMessage::of(item));
        let controls: Vec<_> = if self.items.len() > 1 {
            let save = talk.file_action(FileAction::SaveAll(ids(self.items)));
            self.add(Icon::Save, "files-save-all", [save]);
            let both = |file| [controls::transfer(talk, file), controls::cancel(talk, file)];
            files.flat_map(both).flatten().collect()
        } else {
            files.flat_map(|file| controls::menu(talk, file)).collect()
        };
        for control in controls {
            match self.all.iter_mut().find(|row| row.name == control.name) {
                Some(Row { choice: Choice::Actions(all), .. }) => all.push(control.action),
                _ => self.add(control.icon, control.name, [control.action]),
            }
        }
    }

    fn delivery(&mut self) {
        let (talk, items) = (self.talk, self.items);
        if items.iter().any(|one| one.view().delivery.is_none() || one.kind == ContentKind::Timer) {
            return;
        }
        self.push(Icon::MapPin, "talk-where-short", Some(Ok(())), Choice::Delivery);
        let with = |action| items.iter().filter(move |item| talk.permits(item, action));
        let stop =
            with(Offered::Cancel).map(|item| Action::Cancel(item.message.message_id.clone()));
        self.add(Icon::Ban, "talk-stop", stop);
        // The delivery details have room for the warning about the timer.
        if !with(Offered::Resend).any(|item| talk.resend_lasts_longer(&item.message)) {
            let again = with(Offered::Resend).filter_map(|item| talk.resend(&item.message));
            self.add(Icon::RotateCcw, "talk-again", again);
        }
    }

    fn delete(&mut self) {
        for (name, scope, offer) in [
            (
                "chat-delete-me",
                DeleteScope::Me,
                self.common_offer(Offered::Delete).or(Some(Ok(()))),
            ),
            (
                "chat-delete-everyone",
                DeleteScope::Everyone,
                self.common_offer(Offered::DeleteForEveryone),
            ),
        ] {
            let dialog = Dialog::DeleteMessages(self.talk.who.clone(), ids(self.items), scope);
            let choice = Choice::Actions(vec![Action::OpenDialog(dialog)]);
            let (icon, place) = (MenuIcon::Danger(Icon::Trash), Place::End);
            self.all.extend(offer.map(|offer| Row { icon, name, offer, choice, place }));
        }
    }

    /// Returns `None` unless an action applies to all messages, and the first reason against it.
    fn common_offer(&self, action: Offered) -> Option<Result<(), String>> {
        self.items.iter().map(|item| self.talk.offer(item, action)).collect()
    }

    /// Adds a row, unless it would do nothing.
    fn add(&mut self, glyph: Icon, name: &'static str, actions: impl IntoIterator<Item = Action>) {
        let actions = Vec::from_iter(actions);
        self.push(glyph, name, (!actions.is_empty()).then_some(Ok(())), Choice::Actions(actions));
    }

    fn push(
        &mut self,
        glyph: Icon,
        name: &'static str,
        offer: Option<Result<(), String>>,
        choice: Choice,
    ) {
        let (icon, place) = (MenuIcon::Icon(glyph), Place::Main);
        self.all.extend(offer.map(|offer| Row { icon, name, offer, choice, place }));
    }
}

fn ids(items: &[&TimelineItem]) -> Vec<String> {
    items.iter().map(|item| item.message.message_id.clone()).collect()
}
