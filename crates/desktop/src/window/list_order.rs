//! The people in the sidebar, in the order that the user has seen.
//!
//! After a stall, queued input is applied over many frames, and a message that it sends moves its
//! chat to the top. A later click or Ctrl+1 was still aimed at the list on the frozen screen, so
//! the order stays until all input is applied. Search results keep theirs until the search ends, so
//! that an incoming message does not change which one Enter opens.

use std::collections::BTreeMap;

use eframe::egui::Context;
use tortalk_node::control::protocol::RequestedLine;

use crate::input;
use crate::state::{NearbyPeer, Person, PersonId, State};

/// The identities in each part of the sidebar, from the top.
#[derive(Default, PartialEq, Eq)]
pub(super) struct ListOrder {
    requests: Vec<PersonId>,
    chats: Vec<PersonId>,
    archived: Vec<PersonId>,
    nearby: Vec<PersonId>,
    /// All conversations, as they were when the search began.
    searched: Vec<PersonId>,
}

impl ListOrder {
    /// Follows the state, unless input is being applied.
    pub(super) fn update(&mut self, ctx: &Context, state: &State, is_searching: bool) {
        let ids = |chats: Vec<&Person>| chats.iter().map(|person| person.id.clone()).collect();
        let mut nearby: Vec<&NearbyPeer> = state.nearby_without_request().collect();
        nearby.sort_by_key(|near| &near.name);
        let current = Self {
            requests: state.requests.iter().rev().map(|one| PersonId::new(&one.identity)).collect(),
            chats: ids(state.chats()),
            archived: ids(state.archived_chats()),
            nearby: nearby.iter().map(|near| near.id.clone()).collect(),
            searched: if is_searching { self.searched.clone() } else { ids(state.all_chats()) },
        };
        if !input::is_applying(ctx) {
            *self = current;
        } else if *self != current {
            ctx.request_repaint();
        }
    }

    /// Returns the contact requests, newest first.
    pub(super) fn requests<'a>(&self, state: &'a State) -> Vec<&'a RequestedLine> {
        let find = |id: &PersonId| state.requests.iter().find(|one| one.identity == id.as_str());
        self.requests.iter().filter_map(find).collect()
    }

    /// Returns the conversations of the main list.
    pub(super) fn chats<'a>(&self, state: &'a State) -> Vec<&'a Person> {
        self.chats.iter().filter_map(|id| state.person(id)).collect()
    }

    /// Returns the archived conversations.
    pub(super) fn archived<'a>(&self, state: &'a State) -> Vec<&'a Person> {
        self.archived.iter().filter_map(|id| state.person(id)).collect()
    }

    /// Returns all conversations for a search. Those that are newer than the search come last.
    pub(super) fn searched<'a>(&self, state: &'a State) -> Vec<&'a Person> {
        let ranks: BTreeMap<&PersonId, usize> = self.searched.iter().zip(0..).collect();
        let mut chats = state.all_chats();
        chats.sort_by_cached_key(|person| ranks.get(&person.id).copied().unwrap_or(usize::MAX));
        chats
    }

    /// Returns the nearby users who have sent no request, by name.
    pub(super) fn nearby<'a>(&self, state: &'a State) -> Vec<&'a NearbyPeer> {
        self.nearby.iter().filter_map(|id| state.nearby.get(id)).collect()
    }
}
