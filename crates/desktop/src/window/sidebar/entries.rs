//! The sidebar's entries, in order, and their heights.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{RequestedLine, TimelineItem, Visible};

use super::{SidebarState, ViewContext};
use crate::design::theme::{self, Typography};
use crate::design::widgets;
use crate::state::{Action, Dialog, NearbyPeer, Page, Person, PersonId};
use crate::window::matching::{MatchQuality, fold, match_quality};
use crate::window::safety::trust_action;
use crate::window::settings::SettingId;

/// Number of contact requests shown while collapsed, so that many strangers cannot push contacts
/// out of view.
const COLLAPSED_REQUESTS: usize = 2;
/// Maximum number of people in search results. Typing more narrows them.
const PEOPLE_RESULTS_MAX: usize = 50;

/// An entry in the sidebar.
pub(super) enum SidebarEntry<'a> {
    /// A contact request.
    Request(&'a RequestedLine),
    /// The number of further, collapsed requests.
    MoreRequests(usize),
    /// A conversation.
    Chat(&'a Person),
    /// The way to "Note to self" while it is not among the conversations.
    NoteToSelf,
    /// The way into the archive, with the number of its conversations.
    Archive(usize),
    /// The way back from the archive.
    LeaveArchive,
    /// A nearby peer.
    Nearby(&'a NearbyPeer),
    /// A message in the search results.
    Hit(&'a TimelineItem),
    /// A section heading, by message id.
    Heading(&'static str),
    /// An informational text: its message id and height.
    Info(&'static str, f32),
    /// A link: its message id and action.
    Link(&'static str, Action),
    /// A link to a setting: its message id and target.
    SettingLink(&'static str, SettingId),
    /// A spacer.
    Gap,
}

impl SidebarEntry<'_> {
    pub(super) const fn height(&self) -> f32 {
        match self {
            Self::Chat(_) | Self::Hit(_) => 64.0,
            Self::Request(_) => 56.0,
            Self::Nearby(_) | Self::MoreRequests(_) => 48.0,
            Self::NoteToSelf | Self::Archive(_) | Self::LeaveArchive => 40.0,
            Self::Heading(_) => 36.0,
            Self::Link(..) | Self::SettingLink(..) => 32.0,
            Self::Info(_, height) => *height + 8.0,
            Self::Gap => 4.0,
        }
    }

    /// Returns a stable key, so that the focus follows a row that moves.
    pub(super) fn key(&self) -> (u8, &str) {
        match self {
            Self::Request(line) => (0, &line.identity),
            Self::MoreRequests(_) => (1, ""),
            Self::Chat(person) => (2, person.id.as_str()),
            Self::Nearby(near) => (3, near.id.as_str()),
            Self::Hit(item) => (4, &item.message.message_id),
            Self::Heading(id) | Self::Info(id, _) => (5, id),
            Self::Link(id, _) | Self::SettingLink(id, _) => (6, id),
            Self::Gap => (7, ""),
            Self::NoteToSelf => (8, ""),
            // One key, so that the focus stays on the row that switches between the lists.
            Self::Archive(_) | Self::LeaveArchive => (9, ""),
        }
    }
}

/// Returns all entries with their offsets from the top.
pub(super) fn all<'a>(
    ui: &Ui,
    width: f32,
    scene: ViewContext<'a>,
    memory: &SidebarState,
) -> Vec<(f32, SidebarEntry<'a>)> {
    let quiet = |id: &'static str| {
        let words = scene.words.tr(id);
        let soft = theme::of(ui).soft;
        let height = widgets::galley(ui, Typography::Small, soft, &words, width - 32.0, 9).size().y;
        SidebarEntry::Info(id, height)
    };
    let typed = fold(&memory.typed);
    let entries = if typed.is_empty() && memory.shows_archive {
        let chats = memory.order.archived(scene.state).into_iter().map(SidebarEntry::Chat);
        [SidebarEntry::LeaveArchive].into_iter().chain(chats).collect()
    } else if typed.is_empty() {
        people(scene, memory, &quiet)
    } else {
        search_results(scene, memory, &typed, &quiet)
    };
    let mut top = 0.0;
    let place = |entry: SidebarEntry<'a>| {
        let at = top;
        top += entry.height();
        (at, entry)
    };
    entries.into_iter().map(place).collect()
}

fn people<'a>(
    scene: ViewContext<'a>,
    memory: &SidebarState,
    quiet: &dyn Fn(&'static str) -> SidebarEntry<'a>,
) -> Vec<SidebarEntry<'a>> {
    let state = scene.state;
    let mut all = Vec::with_capacity(state.people.len() + 16);
    let requests = memory.order.requests(state);
    let fold_more = !memory.requests_expanded && requests.len() > COLLAPSED_REQUESTS + 1;
    let shown = if fold_more { COLLAPSED_REQUESTS } else { requests.len() };
    all.extend(requests.iter().copied().take(shown).map(SidebarEntry::Request));
    if fold_more {
        all.push(SidebarEntry::MoreRequests(requests.len() - shown));
    }
    if !all.is_empty() {
        all.push(SidebarEntry::Gap);
    }
    let (chats, archived) = (memory.order.chats(state), memory.order.archived(state).len());
    let has_notes = chats.iter().any(|person| person.id.is_note_to_self());
    let alone = all.is_empty() && state.people.values().all(Person::is_blocked);
    all.extend(chats.into_iter().map(SidebarEntry::Chat));
    all.extend((!has_notes).then_some(SidebarEntry::NoteToSelf));
    all.extend((archived > 0).then_some(SidebarEntry::Archive(archived)));
    all.push(SidebarEntry::Heading("side-nearby"));
    let hidden = state.settings.as_ref().and_then(|settings| match settings.visibility {
        Visible::Nobody => Some("side-hidden"),
        Visible::Contacts => Some("side-contacts-only"),
        Visible::Everyone => None,
    });
    // Peers with a pending request are already listed above.
    let near = memory.order.nearby(state);
    if !near.is_empty() {
        all.extend(near.into_iter().map(SidebarEntry::Nearby));
    } else if let Some(why) = hidden {
        all.extend([quiet(why), SidebarEntry::SettingLink("side-change", SettingId::Visible)]);
    } else if state.is_discovery_off() {
        let diagnostics = SidebarEntry::Link("side-why-nobody", Action::Navigate(Page::Network));
        all.extend([quiet("side-no-discovery"), diagnostics]);
    } else if let Some(trust) = trust_action(&state.untrusted()) {
        all.extend([quiet("side-untrusted"), SidebarEntry::Link("side-trust", trust)]);
    } else {
        let id = if alone { "side-looking" } else { "side-nobody-near" };
        all.extend([
            quiet(id),
            SidebarEntry::Link("side-why-nobody", Action::Navigate(Page::Network)),
        ]);
        // In a wide window, the page next to the sidebar offers this.
        if alone && scene.narrow {
            all.push(SidebarEntry::Link("side-add", Action::OpenDialog(Dialog::Add)));
        }
    }

    if !state.join_requests().is_empty() {
        all.push(SidebarEntry::Link(
            "view-group-join-requests",
            Action::Navigate(Page::JoinRequests),
        ));
    }
    // Last, so that no row moves when it comes and goes.
    if state.routes.line.nearby_incomplete {
        all.push(quiet("routes-crowded"));
    }
    if state.are_relays_down() {
        all.extend([
            quiet("side-relays-down"),
            SidebarEntry::SettingLink("side-safety-details", SettingId::Relays),
        ]);
    }
    all
}

fn search_results<'a>(
    scene: ViewContext<'a>,
    memory: &SidebarState,
    typed: &str,
    quiet: &dyn Fn(&'static str) -> SidebarEntry<'a>,
) -> Vec<SidebarEntry<'a>> {
    let state = scene.state;
    let mut people: Vec<(MatchQuality, SidebarEntry<'a>)> = Vec::new();
    let mut note = |name: &str, entry: SidebarEntry<'a>| {
        if let Some(fit) = match_quality(&fold(name), typed) {
            people.push((fit, entry));
        }
    };
    // A blocked contact is not in the list, but their history can still be read.
    let blocked = state.people.values().filter(|person| state.is_blocked_by_user(person));
    for person in memory.order.searched(state).into_iter().chain(blocked) {
        note(&scene.title_of(&person.id), SidebarEntry::Chat(person));
    }
    for line in &state.requests {
        note(state.name_of(&PersonId::new(&line.identity)), SidebarEntry::Request(line));
    }
    state.nearby_without_request().for_each(|near| note(&near.name, SidebarEntry::Nearby(near)));
    people.sort_by_key(|(fit, _)| *fit);

    let mut all = vec![SidebarEntry::Heading("side-people")];
    if people.is_empty() {
        all.push(quiet("side-nobody-found"));
    }
    all.extend(people.into_iter().take(PEOPLE_RESULTS_MAX).map(|(_, entry)| entry));
    all.push(SidebarEntry::Heading("side-messages"));
    let ours = state.search.with.is_none() && state.search.query == memory.typed;
    let Some(hits) = state.search.hits.as_ref().filter(|_| ours) else {
        all.push(quiet("side-searching"));
        return all;
    };
    // The history of a removed contact cannot be opened until they are added again.
    let can_open =
        |hit: &&TimelineItem| state.person(&PersonId::new(&hit.message.identity)).is_some();
    all.extend(hits.iter().filter(can_open).map(SidebarEntry::Hit));
    if hits.is_empty() {
        let has_word = memory.typed.chars().any(char::is_alphanumeric);
        all.push(quiet(if has_word { "side-nothing-found" } else { "side-words-only" }));
    } else if !hits.iter().all(|hit| can_open(&hit)) {
        all.push(quiet("side-removed-found"));
    }
    if state.search.is_truncated {
        all.push(quiet("side-more-found"));
    }
    all
}

/// Returns the action for Enter in the search field: opening the best result.
pub(super) fn best_result_action(scene: ViewContext<'_>, memory: &SidebarState) -> Option<Action> {
    let typed = fold(&memory.typed);
    if typed.is_empty() {
        return None;
    }
    let nothing = |id| SidebarEntry::Info(id, 0.0);
    search_results(scene, memory, &typed, &nothing).iter().find_map(click_action)
}

/// Returns the action for a click on an entry.
pub(super) fn click_action(entry: &SidebarEntry<'_>) -> Option<Action> {
    Some(match entry {
        SidebarEntry::Request(line) => {
            Action::Navigate(Page::Request(PersonId::new(&line.identity)))
        }
        SidebarEntry::Chat(person) => Action::Navigate(Page::Chat(person.id.clone())),
        SidebarEntry::Nearby(near) => Action::Navigate(Page::Hello(near.id.clone())),
        SidebarEntry::Hit(TimelineItem { message, .. }) => {
            Action::Jump(PersonId::new(&message.identity), message.row)
        }
        SidebarEntry::Link(_, action) => action.clone(),
        SidebarEntry::SettingLink(_, setting) => Action::Navigate(setting.page()),
        SidebarEntry::NoteToSelf => Action::Navigate(Page::Chat(PersonId::note_to_self())),
        SidebarEntry::MoreRequests(_)
        | SidebarEntry::Archive(_)
        | SidebarEntry::LeaveArchive
        | SidebarEntry::Heading(_)
        | SidebarEntry::Info(..)
        | SidebarEntry::Gap => return None,
    })
}
