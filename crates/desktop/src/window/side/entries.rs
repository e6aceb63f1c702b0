//! The sidebar's entries, in order, and their heights.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{MessageLine, RequestedLine, Visible};

use super::find::{Fit, fit, fold};
use super::{Memory, Scene};
use crate::look::theme::{self, Type};
use crate::look::widgets;
use crate::state::{Action, Dialog, Near, Page, Person, PersonId};
use crate::window::safety::trust;

/// Number of contact requests shown while collapsed, so that many strangers cannot push contacts
/// out of view.
const ASKING: usize = 2;
/// Maximum number of people in search results. Typing more narrows them.
const FOUND: usize = 50;

/// An entry in the sidebar.
pub(super) enum Entry<'a> {
    /// A contact request.
    Asks(&'a RequestedLine),
    /// The number of further, collapsed requests.
    More(usize),
    /// A conversation.
    Chat(&'a Person),
    /// A nearby peer.
    Near(&'a Near),
    /// A message in the search results.
    Hit(&'a MessageLine),
    /// A section heading, by message id.
    Heading(&'static str),
    /// An informational text: its message id and height.
    Quiet(&'static str, f32),
    /// A link: its message id and action.
    Leads(&'static str, Action),
    /// A spacer.
    Gap,
}

impl Entry<'_> {
    pub(super) const fn height(&self) -> f32 {
        match self {
            Self::Chat(_) | Self::Hit(_) => 64.0,
            Self::Asks(_) => 56.0,
            Self::Near(_) | Self::More(_) => 48.0,
            Self::Heading(_) => 36.0,
            Self::Leads(..) => 32.0,
            Self::Quiet(_, height) => *height + 8.0,
            Self::Gap => 4.0,
        }
    }

    /// Returns a stable key, so that the focus follows a row that moves.
    pub(super) fn key(&self) -> (u8, &str) {
        match self {
            Self::Asks(line) => (0, &line.identity),
            Self::More(_) => (1, ""),
            Self::Chat(person) => (2, person.id.as_str()),
            Self::Near(near) => (3, near.id.as_str()),
            Self::Hit(line) => (4, &line.message_id),
            Self::Heading(id) | Self::Quiet(id, _) => (5, id),
            Self::Leads(id, _) => (6, id),
            Self::Gap => (7, ""),
        }
    }
}

/// Returns all entries with their offsets from the top.
pub(super) fn all<'a>(
    ui: &Ui,
    width: f32,
    scene: Scene<'a>,
    memory: &Memory,
) -> Vec<(f32, Entry<'a>)> {
    let quiet = |id: &'static str| {
        let words = scene.words.say(id);
        let soft = theme::of(ui).soft;
        let height = widgets::galley(ui, Type::Small, soft, &words, width - 32.0, 9).size().y;
        Entry::Quiet(id, height)
    };
    let typed = fold(&memory.typed);
    let entries = if typed.is_empty() {
        people(scene, memory, &quiet)
    } else {
        found(scene, memory, &typed, &quiet)
    };
    let mut top = 0.0;
    let place = |entry: Entry<'a>| {
        let at = top;
        top += entry.height();
        (at, entry)
    };
    entries.into_iter().map(place).collect()
}

fn people<'a>(
    scene: Scene<'a>,
    memory: &Memory,
    quiet: &dyn Fn(&'static str) -> Entry<'a>,
) -> Vec<Entry<'a>> {
    let state = scene.state;
    let mut all = Vec::with_capacity(state.people.len() + 16);
    // Newest request first.
    let fold_more = !memory.all_who_ask && state.requests.len() > ASKING + 1;
    let shown = if fold_more { ASKING } else { state.requests.len() };
    all.extend(state.requests.iter().rev().take(shown).map(Entry::Asks));
    if fold_more {
        all.push(Entry::More(state.requests.len() - shown));
    }
    if !all.is_empty() {
        all.push(Entry::Gap);
    }
    all.extend(state.chats().into_iter().map(Entry::Chat));
    let alone = all.is_empty();
    all.push(Entry::Heading("side-nearby"));
    let hidden =
        state.settings.as_ref().is_some_and(|settings| settings.visibility == Visible::Nobody);
    // Peers with a pending request are already listed above.
    let asks = |near: &&Near| state.requests.iter().any(|one| one.identity == near.id.as_str());
    let mut near: Vec<&Near> = state.nearby.values().filter(|near| !asks(near)).collect();
    if !near.is_empty() {
        near.sort_by_key(|near| &near.name);
        all.extend(near.into_iter().map(Entry::Near));
    } else if hidden {
        all.extend([quiet("side-hidden"), Entry::Leads("side-change", Action::Go(Page::Settings))]);
    } else if let Some(trust) = trust(&state.untrusted()) {
        all.extend([quiet("side-untrusted"), Entry::Leads("side-trust", trust)]);
    } else {
        let id = if alone { "side-looking" } else { "side-nobody-near" };
        all.extend([quiet(id), Entry::Leads("side-why-nobody", Action::Go(Page::Network))]);
        // In a wide window, the page next to the sidebar offers this.
        if alone && scene.narrow {
            all.push(Entry::Leads("side-add", Action::Ask(Dialog::Add)));
        }
    }
    all
}

fn found<'a>(
    scene: Scene<'a>,
    memory: &Memory,
    typed: &str,
    quiet: &dyn Fn(&'static str) -> Entry<'a>,
) -> Vec<Entry<'a>> {
    let state = scene.state;
    let mut people: Vec<(Fit, Entry<'a>)> = Vec::new();
    let mut note = |name: &str, entry: Entry<'a>| {
        if let Some(fit) = fit(&fold(name), typed) {
            people.push((fit, entry));
        }
    };
    state.chats().into_iter().for_each(|person| note(&person.name, Entry::Chat(person)));
    state.requests.iter().for_each(|line| note(&line.own_name, Entry::Asks(line)));
    state.nearby.values().for_each(|near| note(&near.name, Entry::Near(near)));
    people.sort_by_key(|(fit, _)| *fit);

    let mut all = vec![Entry::Heading("side-people")];
    if people.is_empty() {
        all.push(quiet("side-nobody-found"));
    }
    all.extend(people.into_iter().take(FOUND).map(|(_, entry)| entry));
    all.push(Entry::Heading("side-messages"));
    let ours = state.search.with.is_none() && state.search.words == memory.typed;
    match state.search.hits.as_ref().filter(|_| ours) {
        None => all.push(quiet("side-searching")),
        Some(hits) if hits.is_empty() => all.push(quiet("side-nothing-found")),
        Some(hits) => all.extend(hits.iter().map(Entry::Hit)),
    }
    all
}

/// Returns the action for Enter in the search field: opening the best result.
pub(super) fn first(scene: Scene<'_>, memory: &Memory) -> Option<Action> {
    let typed = fold(&memory.typed);
    if typed.is_empty() {
        return None;
    }
    let nothing = |id| Entry::Quiet(id, 0.0);
    found(scene, memory, &typed, &nothing).iter().find_map(chosen)
}

/// Returns the action for a click on an entry.
pub(super) fn chosen(entry: &Entry<'_>) -> Option<Action> {
    Some(match entry {
        Entry::Asks(line) => Action::Go(Page::Request(PersonId::new(&line.identity))),
        Entry::Chat(person) => Action::Go(Page::Chat(person.id.clone())),
        Entry::Near(near) => Action::Go(Page::Hello(near.id.clone())),
        Entry::Hit(line) => Action::Jump(PersonId::new(&line.identity), line.row),
        Entry::Leads(_, action) => action.clone(),
        Entry::More(_) | Entry::Heading(_) | Entry::Quiet(..) | Entry::Gap => return None,
    })
}
