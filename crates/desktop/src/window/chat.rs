//! The chat view: header, messages, composer and delivery details.

use std::borrow::Cow;

use eframe::egui::{Rect, Ui};

use tortalk_node::control::protocol::{
    Author, ContentKind, MessageAction as Offered, MessageLine, Quote, Text, TimelineItem,
};

use super::{ViewContext, chat_view};
use crate::state::files::{FileAction, VoiceAction};
use crate::state::{
    Action, Dialog, Edit, LoadState, MessageAction, Notice, NoticeScope, Person, PersonId, State,
};
use crate::window::commands::Command;
use list::ChatEntry;

mod attachment;
mod bubble;
mod compose;
mod compose_bar;
mod compose_extras;
mod content;
mod delivery_details;
pub(super) mod dialogs;
mod direct_link_prompt;
mod emoji_completion;
mod emoji_picker;
mod empty_state;
mod find;
pub(super) mod gallery;
mod group_bars;
mod header;
mod hover_buttons;
mod invitation;
mod links;
mod list;
mod mention_picker;
mod menu;
mod multi_select;
mod outbox;
mod quote;
mod reaction_picker;
mod recorder;
mod scroll;
mod select;
mod selection_input;
pub(super) mod steps;
mod view;
mod view_state;
mod virtual_list;
mod waiting;

#[cfg(test)]
mod tests;

/// Height of the header.
const HEAD: f32 = 64.0;

/// The chat view's state between frames.
#[derive(Default)]
pub struct ChatViewState {
    /// The contact that this state belongs to.
    who: Option<PersonId>,
    /// The contact's identity when the chat was opened.
    opened_as: PersonId,
    /// True if the header's menu is open.
    menu: bool,
    /// The number of clicks on the bar of pinned messages, each of which shows the next.
    pin_clicks: usize,
    find: find::FindBarState,
    view: view_state::MessageViewState,
    compose: compose::ComposerState,
}

impl ChatViewState {
    /// Returns the identity that scopes a chat's widget ids. It outlasts a key change, so that the
    /// field in use keeps its focus and caret and loses no keystroke.
    pub(super) fn id_scope(&self, who: &PersonId, state: &State) -> PersonId {
        if self.belongs_to(who, state) { &self.opened_as } else { who }.clone()
    }

    fn belongs_to(&self, who: &PersonId, state: &State) -> bool {
        self.who.as_ref().is_some_and(|own| own == who || state.is_succeeded_by(own, who))
    }

    /// Gives the composer the keyboard focus when it is next shown.
    pub const fn focus_composer(&mut self) {
        self.compose.focus = true;
    }

    /// Returns the focus to the composer after a dialog. During a search it does not, because Enter
    /// would send the draft instead of going to the next result.
    pub const fn restore_focus(&mut self) {
        self.compose.focus |= !self.find.open;
    }
}

/// The inputs for rendering an open conversation.
#[derive(Clone, Copy)]
struct ChatContext<'a> {
    scene: ViewContext<'a>,
    who: &'a PersonId,
    person: &'a Person,
    /// The name to use in sentences.
    short_name: &'a str,
}

impl<'a> ChatContext<'a> {
    /// Returns the name of a message's author.
    fn author(&self, entry: &ChatEntry<'_>) -> Cow<'a, str> {
        entry.item().map_or_else(
            || self.scene.words.tr("talk-you"),
            |item| self.name_of(&item.view().author),
        )
    }

    fn name_of(&self, author: &Author) -> Cow<'a, str> {
        if author.is_me { self.scene.words.tr("talk-you") } else { author.name.clone().into() }
    }

    /// Translates a text of a view, with the contact's short name.
    fn text(&self, text: &Text) -> String {
        match text.args.get("name") {
            Some(name) if *name == *self.person.name => {
                self.scene.words.text(&text.clone().with("name", self.short_name))
            }
            _ => self.scene.words.text(text),
        }
    }

    /// Returns `None` if an action does not apply, and the reason if it is disabled.
    fn offer(&self, item: &TimelineItem, action: Offered) -> Option<Result<(), String>> {
        Some(
            item.view()
                .offer(action, self.scene.now)?
                .disabled
                .as_ref()
                .map_or(Ok(()), |why| Err(self.text(why))),
        )
    }

    fn permits(&self, item: &TimelineItem, action: Offered) -> bool {
        item.view().permits(action, self.scene.now)
    }

    /// Returns the composer's text: that of the edit in progress, or else the draft.
    fn draft(&self) -> &'a str {
        self.edit().map_or_else(|| self.scene.state.notes.draft(self.who), |edit| &edit.text)
    }

    /// Returns the edit in progress.
    fn edit(&self) -> Option<&'a Edit> {
        self.scene.state.composing.get(self.who)?.edit.as_ref()
    }

    /// Returns the message that the draft replies to.
    fn reply(&self) -> Option<&'a Quote> {
        self.scene.state.composing.get(self.who)?.reply.as_ref()
    }

    /// Addresses a message action to this conversation.
    fn action(&self, action: MessageAction) -> Action {
        Action::Message(self.who.clone(), action)
    }

    /// Addresses a file action to this conversation.
    fn file_action(&self, action: FileAction) -> Action {
        Action::File(self.who.clone(), action)
    }

    /// Returns the action that sends a message's text or file again, if that is still here.
    fn resend(&self, message: &MessageLine) -> Option<Action> {
        let (who, id) = (self.who.clone(), &message.message_id);
        let item = self.scene.state.find_item(self.who, id);
        match item.and_then(|item| item.file.as_ref()) {
            Some(file) => file
                .readable
                .then(|| self.action(MessageAction::Forward(vec![id.clone()], vec![who]))),
            // An ordinary text would wait for an acceptance that nothing asks for.
            None if message.request && !self.person.has_card => {
                let (invite, text) = (who.as_str().to_owned(), message.text.clone()?);
                self.person.is_unasked().then_some(Action::Reconnect { invite, text })
            }
            None => {
                let text = message.text.clone().filter(|text| !text.is_empty())?;
                let quote = item.and_then(|item| item.reply_to.as_ref());
                let quote = quote.filter(|quote| quote.text.is_some() || quote.file_name.is_some());
                Some(Action::Resend(who, text, quote.map(|quote| quote.message_id.clone())))
            }
        }
    }

    /// True if a message that is sent again would get a longer timer than it had, or none.
    fn resend_lasts_longer(&self, message: &MessageLine) -> bool {
        let item = self.scene.state.find_item(self.who, &message.message_id);
        let now = self.person.chat.timer_s;
        item.and_then(|item| item.timer_s).is_some_and(|then| now == 0 || now > then)
    }

    /// True if no change of the timer follows this one.
    fn is_latest_timer_change(&self, item: &TimelineItem) -> bool {
        let thread = self.scene.state.thread_of(self.who).map(|thread| thread.in_view().0);
        let mut all = thread
            .filter(|thread| thread.newer == LoadState::Complete)
            .into_iter()
            .flat_map(|thread| &thread.messages);
        all.rfind(|one| one.kind == ContentKind::Timer)
            .is_some_and(|latest| latest.message.row == item.message.row)
    }

    /// Returns the error to show in this conversation.
    fn error(&self) -> Option<String> {
        let here =
            |notice: &&Notice| matches!(&notice.scope, NoticeScope::Chat(who) if who == self.who);
        Some(self.scene.state.notice.as_ref().filter(here)?.line.localize(self.scene.words))
    }
}

impl ViewContext<'_> {
    /// Returns the digits that tell a chat from another one with a similar title. A stranger who
    /// takes a contact's name gets the mark, and the contact does not.
    pub(super) fn chat_digits<'b>(&self, title: &str, who: &'b PersonId) -> Option<&'b str> {
        let is_chat = |other: &str| {
            let other = PersonId::new(other);
            other.is_note_to_self() || self.state.people.contains_key(&other)
        };
        self.names.digits_among(title, who.as_str(), is_chat)
    }
}

/// Renders the conversation with a contact.
pub fn show(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut ChatViewState,
    out: &mut Vec<Action>,
) {
    let Some(person) = scene.state.person(who) else { return };
    let title = scene.title_of(who);
    let short_name = if who.is_note_to_self() { &title } else { scene.state.short_name(person) };
    let talk = ChatContext { scene, who, person, short_name };
    if memory.who.as_ref() != Some(who) {
        let mut before = std::mem::take(memory);
        (memory.who, memory.opened_as) = (Some(who.clone()), before.id_scope(who, scene.state));
        if before.belongs_to(who, scene.state) {
            if before.compose.close_picker() || before.view.reaction_picker.is_some() {
                out.push(Action::OpenDialog(Dialog::Interrupted("chat-interrupted-key")));
            }
            (memory.find, memory.compose) = (before.find, before.compose);
        } else {
            memory.focus_composer();
        }
    }
    let searching = memory.find.open;
    if Command::Find.take(ui, scene.state) {
        memory.find.start();
    }
    let (head, mut middle) = rect.split_top_bottom_at_y(rect.top() + HEAD);
    header::show(ui, head, &talk, memory, out);
    middle = group_bars::pins(ui, middle, &talk, &mut memory.pin_clicks, out);
    middle = group_bars::requests(ui, middle, &talk, out)
        .unwrap_or_else(|| chat_view::notice_bars(ui, middle, who, scene, out));
    middle = direct_link_prompt::show(ui, middle, &talk, out);
    if memory.find.open {
        let (bar, rest) = middle.split_top_bottom_at_y(middle.top() + find::HEIGHT);
        find::show(ui, bar, &talk, &mut memory.find, out);
        middle = rest;
    }
    memory.compose.focus |= searching && !memory.find.open;
    let selection = scene.state.selection.as_ref();
    let is_read_only = scene.state.devices.is_read_only();
    let foot = match selection {
        Some(_) => multi_select::BAR_HEIGHT,
        None if is_read_only => 0.0,
        None => compose::height(ui, rect, &talk),
    };
    let (messages, foot) = middle.split_top_bottom_at_y((middle.bottom() - foot).max(middle.top()));
    let messages = waiting::show(ui, messages, &talk);
    view::show(ui, messages, &talk, &mut memory.view, out);
    memory.compose.focus |= std::mem::take(&mut memory.view.focus_composer);
    if let Some(selection) = selection {
        multi_select::bar(ui, foot, &talk, selection, out);
        // The composer takes the focus when it returns.
        memory.compose.focus = true;
    } else if !is_read_only
        && compose::show(ui, foot, &talk, &mut memory.compose, out) == compose::Sent::Yes
    {
        (memory.view.selection, memory.view.reaction_picker) = (None, None);
        memory.view.scroll_to_latest(&talk, out);
    }
    delivery_details::show(ui, &talk, &mut memory.view, &mut memory.compose, out);
    handle_escape(ui, &talk, memory, out);
}

/// Ends one thing on Esc, and unsent input last. Menus and popups have taken the key before.
fn handle_escape(
    ui: &Ui,
    talk: &ChatContext<'_>,
    memory: &mut ChatViewState,
    out: &mut Vec<Action>,
) {
    let state = talk.scene.state;
    let is_recording = state.files.recording.as_ref().is_some_and(|one| one.who == *talk.who);
    let cancel = if state.selection.is_some() {
        Some(talk.action(MessageAction::EndSelection))
    } else if is_recording {
        Some(talk.file_action(FileAction::Voice(VoiceAction::Discard)))
    } else {
        let is_composing = talk.edit().is_some() || talk.reply().is_some();
        is_composing.then(|| talk.action(MessageAction::CancelComposing))
    };
    if memory.find.open && Command::Cancel.take(ui, state) {
        memory.find.close(talk, out);
        memory.compose.focus = true;
    }
    out.extend(cancel.filter(|_| Command::Cancel.take(ui, state)));
}

/// Renders the placeholder shown while no conversation is selected.
pub fn show_empty_state(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    empty_state::show(ui, rect, scene, out);
}

/// Asks whether to open a link from a message in the browser.
pub fn confirm_link(ui: &Ui, url: &str, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    empty_state::confirm_link(ui, url, scene, out);
}
