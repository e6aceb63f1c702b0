//! The chat view: header, messages, composer and delivery details.

use std::borrow::Cow;

use eframe::egui::{Key, Modifiers, Rect, Ui};

use super::{ViewContext, banners, presence};
use crate::state::{Action, ContactNotice, Notice, NoticeScope, Person, PersonId};
use crate::tr;
use list::ChatEntry;

mod bubble;
mod compose;
mod delivery_details;
mod emoji_picker;
mod empty_state;
mod find;
mod header;
mod links;
mod list;
mod menu;
mod scroll;
mod select;
mod selection_input;
pub(super) mod steps;
mod view;
mod view_state;
mod virtual_list;

#[cfg(test)]
mod tests;

/// Height of the header.
const HEAD: f32 = 64.0;

/// The chat view's state between frames.
#[derive(Default)]
pub struct ChatViewState {
    /// The contact that this state belongs to.
    who: Option<PersonId>,
    /// True if the header's menu is open.
    menu: bool,
    find: find::FindBarState,
    view: view_state::MessageViewState,
    compose: compose::ComposerState,
}

impl ChatViewState {
    /// Gives the composer the keyboard focus when it is next shown.
    pub const fn focus_composer(&mut self) {
        self.compose.focus = true;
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
        if entry.is_mine() {
            self.scene.words.tr("talk-you")
        } else {
            self.person.name.as_str().into()
        }
    }

    /// Returns the unsent draft.
    fn draft(&self) -> &'a str {
        self.scene.state.notes.draft(self.who)
    }

    /// Returns the error or contact notice to show in this conversation.
    fn notice(&self) -> Option<Cow<'a, str>> {
        let state = self.scene.state;
        let here =
            |notice: &&Notice| matches!(&notice.scope, NoticeScope::Chat(who) if who == self.who);
        if let Some(notice) = state.notice.as_ref().filter(here) {
            return Some(notice.line.localize(self.scene.words).into());
        }
        let remark = state.contact_notices.get(self.who)?;
        let (words, name) = (self.scene.words, &self.person.name);
        let line = match remark {
            ContactNotice::NameTaken(wanted) => {
                tr!(words, "talk-other-name", wanted = wanted, name = name)
            }
            ContactNotice::ResendRequested(count) => {
                tr!(words, "talk-asked-again", name = name, count = *count)
            }
            ContactNotice::Throttled => tr!(words, "talk-too-much", name = name),
            ContactNotice::Revoked => tr!(words, "talk-given-up", name = name),
        };
        Some(line.into())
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
    let Some(person) = scene.state.people.get(who) else { return };
    let talk = ChatContext { scene, who, person, short_name: scene.state.short_name(person) };
    if memory.who.as_ref() != Some(who) {
        *memory = ChatViewState { who: Some(who.clone()), ..ChatViewState::default() };
        memory.compose.focus = true;
    }
    let searching = memory.find.open;
    let search = |ui: &Ui| ui.input_mut(|input| input.consume_key(Modifiers::COMMAND, Key::F));
    if scene.state.dialog.is_none() && search(ui) {
        memory.find.toggle(&talk, out);
    }
    let (head, mut middle) = rect.split_top_bottom_at_y(rect.top() + HEAD);
    header::show(ui, head, &talk, memory, out);
    if let Some(why) = presence::explain_delay(scene, person) {
        middle = banners::warning_bar(ui, middle, &why).1;
    }
    if memory.find.open {
        let (bar, rest) = middle.split_top_bottom_at_y(middle.top() + find::HEIGHT);
        find::show(ui, bar, &talk, &mut memory.find, out);
        middle = rest;
    }
    memory.compose.focus |= searching && !memory.find.open;
    let foot = compose::height(ui, rect, &talk);
    let (messages, foot) = middle.split_top_bottom_at_y((middle.bottom() - foot).max(middle.top()));
    view::show(ui, messages, &talk, &mut memory.view, out);
    let sent = compose::show(ui, foot, &talk, &mut memory.compose, out);
    if sent == compose::Sent::Yes {
        memory.view.scroll_to_latest(&talk, out);
    }
    delivery_details::show(ui, &talk, &mut memory.view, &mut memory.compose, out);
}

/// Renders the placeholder shown while no conversation is selected.
pub fn show_empty_state(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    empty_state::show(ui, rect, scene, out);
}

/// Asks whether to open a link from a message in the browser.
pub fn confirm_link(ui: &Ui, url: &str, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    empty_state::confirm_link(ui, url, scene, out);
}
