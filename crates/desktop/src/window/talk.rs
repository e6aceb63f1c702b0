//! The chat view: header, messages, composer and delivery details.

use std::borrow::Cow;

use eframe::egui::{Key, Modifiers, Rect, Ui};

use super::{Scene, banners, presence};
use crate::say;
use crate::state::{About, Action, Notice, Person, PersonId, Remark};
use list::Entry;

mod apart;
mod bubble;
mod card;
mod compose;
mod emoji_picker;
mod find;
mod head;
mod links;
mod list;
mod mark;
mod menu;
mod roll;
mod scroll;
mod select;
pub(super) mod steps;
mod view;
mod view_state;

#[cfg(test)]
mod tests;

/// Height of the header.
const HEAD: f32 = 64.0;

/// The chat view's state between frames.
#[derive(Default)]
pub struct Memory {
    /// The contact that this state belongs to.
    who: Option<PersonId>,
    /// True if the header's menu is open.
    menu: bool,
    find: find::Memory,
    view: view_state::Memory,
    compose: compose::Memory,
}

impl Memory {
    /// Gives the composer the keyboard focus when it is next shown.
    pub const fn focus_composer(&mut self) {
        self.compose.focus = true;
    }
}

/// The inputs for rendering an open conversation.
#[derive(Clone, Copy)]
struct Talk<'a> {
    scene: Scene<'a>,
    who: &'a PersonId,
    person: &'a Person,
    /// The name to use in sentences.
    short_name: &'a str,
}

impl<'a> Talk<'a> {
    /// Returns the name of a message's author.
    fn writer(&self, entry: &Entry<'_>) -> Cow<'a, str> {
        if entry.is_mine() {
            self.scene.words.say("talk-you")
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
        let here = |notice: &&Notice| matches!(&notice.about, About::Chat(who) if who == self.who);
        if let Some(notice) = state.notice.as_ref().filter(here) {
            return Some(notice.line.localize(self.scene.words).into());
        }
        let remark = state.remarks.get(self.who)?;
        let (words, name) = (self.scene.words, &self.person.name);
        let line = match remark {
            Remark::OtherName(wanted) => {
                say!(words, "talk-other-name", wanted = wanted, name = name)
            }
            Remark::AskedAgain(count) => {
                say!(words, "talk-asked-again", name = name, count = *count)
            }
            Remark::TooMuch => say!(words, "talk-too-much", name = name),
            Remark::GivenUp => say!(words, "talk-given-up", name = name),
        };
        Some(line.into())
    }
}

/// Renders the conversation with a contact.
pub fn show(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let Some(person) = scene.state.people.get(who) else { return };
    let talk = Talk { scene, who, person, short_name: scene.state.short_name(person) };
    if memory.who.as_ref() != Some(who) {
        *memory = Memory { who: Some(who.clone()), ..Memory::default() };
        memory.compose.focus = true;
    }
    let searching = memory.find.open;
    let search = |ui: &Ui| ui.input_mut(|input| input.consume_key(Modifiers::COMMAND, Key::F));
    if scene.state.dialog.is_none() && search(ui) {
        memory.find.turn(&talk, out);
    }
    let (head, mut middle) = rect.split_top_bottom_at_y(rect.top() + HEAD);
    head::show(ui, head, &talk, memory, out);
    if let Some(why) = presence::why_waiting(scene, person) {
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
        memory.view.go_down(&talk, out);
    }
    card::show(ui, &talk, &mut memory.view, &mut memory.compose, out);
}

/// Renders the placeholder shown while no conversation is selected.
pub fn nobody(ui: &mut Ui, rect: Rect, scene: Scene<'_>, out: &mut Vec<Action>) {
    apart::nobody(ui, rect, scene, out);
}

/// Asks whether to open a link from a message in the browser.
pub fn link(ui: &Ui, url: &str, scene: Scene<'_>, out: &mut Vec<Action>) {
    apart::link(ui, url, scene, out);
}
