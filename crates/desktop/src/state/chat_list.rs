//! The engine's chat list, and the consequences of the differences between two of them.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::{ChatStanding, ChatSummary, ErrorKind, Request};

use super::avatars::Avatars;
use super::drafts::StoredDrafts;
use super::key_changes::Successors;
use super::views::Refresh;
use super::{Action, Dialog, Effect, Page, Person, PersonId, RequestFailure, RequestTag, State};

/// The state of the chat list, apart from the contacts and groups in [`State::people`].
#[derive(Debug)]
pub(super) struct ChatList {
    pub(super) note_to_self: Person,
    pub(super) drafts: StoredDrafts,
    pub(super) avatars: Avatars,
    pub(super) successors: Successors,
    pub(super) refresh: Refresh,
    /// True once the current node has sent a list.
    is_loaded: bool,
    /// True once the notes were requested from that node.
    are_notes_requested: bool,
    /// The chats that the user has added, which open when a list has them.
    added: Vec<PersonId>,
}

impl Default for ChatList {
    fn default() -> Self {
        let id = PersonId::note_to_self();
        Self {
            note_to_self: Person { id, has_card: true, hidden: true, ..Person::default() },
            drafts: StoredDrafts::default(),
            avatars: Avatars::default(),
            successors: Successors::default(),
            refresh: Refresh::Idle,
            is_loaded: false,
            are_notes_requested: false,
            added: Vec::new(),
        }
    }
}

impl ChatList {
    /// Forgets the node. The stored drafts stay, to tell the user's changes from the next node's.
    pub(super) fn reset(&mut self) {
        let Self { note_to_self, drafts, mut successors, .. } = std::mem::take(self);
        successors.asked.clear();
        *self = Self { note_to_self, drafts, successors, ..Self::default() };
    }
}

impl State {
    /// True for a contact whose key is revoked. Their chat stays listed, so that its warning is
    /// seen, and they cannot be unblocked.
    pub fn is_revoked(&self, person: &Person) -> bool {
        person.standing == ChatStanding::Revoked
    }

    /// True for a contact whom the user has blocked and can unblock.
    pub fn is_blocked_by_user(&self, person: &Person) -> bool {
        person.is_blocked() && !self.is_revoked(person)
    }

    /// True unless messages wait for the contact to accept a request.
    pub fn has_accepted(&self, person: &Person) -> bool {
        person.has_card || person.standing == ChatStanding::Accepted
    }

    /// True if the contact's key is verified and still valid.
    pub fn is_verified(&self, person: &Person) -> bool {
        person.verified && !self.is_revoked(person)
    }

    pub(super) fn request_chat_list(&mut self) -> Option<Effect> {
        let is_due = self.list.refresh.start();
        self.list.drafts.is_overtaken &= !is_due;
        is_due.then_some(Effect::Request(Request::ChatList, RequestTag::ChatList))
    }

    pub(super) fn on_chat_list(
        &mut self,
        outcome: Result<Vec<ChatSummary>, RequestFailure>,
    ) -> Vec<Effect> {
        let mut is_outdated = self.list.refresh.finish();
        let mut effects = Vec::new();
        match outcome {
            Ok(chats) => {
                is_outdated |= self.list.drafts.is_overtaken;
                effects = self.replace_chats(chats);
            }
            // The node has not seen the request, and would announce no further change.
            Err(refusal) => is_outdated |= refusal.kind == ErrorKind::Busy,
        }
        for who in std::mem::take(&mut self.list.added) {
            if self.people.contains_key(&who) {
                effects.extend(self.open_new_chat(who));
            } else if is_outdated {
                self.list.added.push(who);
            }
        }
        // The notes are merged with the drafts and mutes of a list.
        if !std::mem::replace(&mut self.list.are_notes_requested, true) {
            effects.push(super::notes_storage::request_notes());
        }
        effects.extend(is_outdated.then(|| self.request_chat_list()).flatten());
        effects.extend(self.refresh_after_list());
        effects.extend(self.continue_loading());
        effects
    }

    /// Opens a chat that the user has added or joined, as soon as the list has it.
    pub(super) fn open_new_chat(&mut self, who: PersonId) -> Vec<Effect> {
        if !self.people.contains_key(&who) {
            self.list.added.push(who);
            return Vec::from_iter(self.request_chat_list());
        }
        let mut effects = Vec::new();
        if self.group(&who).is_none() {
            // If several invites were dropped, the dialog moves on to the next one.
            if self.dialog == Some(Dialog::Add) && self.next_dropped_invite() {
                return effects;
            }
            self.dialog = None;
            effects = self.reset_scan();
        }
        effects.extend(self.handle_action(Action::Navigate(Page::Chat(who))));
        effects
    }

    fn replace_chats(&mut self, chats: Vec<ChatSummary>) -> Vec<Effect> {
        let is_first = !std::mem::replace(&mut self.list.is_loaded, true);
        let was_open = self.open_chat().cloned();
        let formers = self.follow_listed_key_changes(&chats, is_first);
        self.read_drafts(&chats);

        let (mut before, mut effects) = (std::mem::take(&mut self.people), Vec::new());
        let mut greeted = None;
        for (position, chat) in chats.into_iter().enumerate() {
            let mut person = Person::from_summary(position, chat);
            let who = person.id.clone();
            if who.is_note_to_self() {
                // Views supply its translated name.
                person.name.clear();
                self.list.note_to_self = person;
                continue;
            }
            let known = before.remove(&who);
            if known.is_none() {
                effects.extend(self.forget_stranger(&who));
                // Another client can add the stranger whose page is open.
                if self.page == Page::Hello(who.clone()) {
                    greeted =
                        Some(if person.blocked { Page::Empty } else { Page::Chat(who.clone()) });
                }
            }
            let known = known.as_ref().or_else(|| before.get(formers.get(&who)?));
            effects.extend(self.follow_notification(known, &person));
            effects.extend(known.and_then(|known| self.follow_acceptance(known, &person)));
            if self.is_blocked_by_user(&person) && known.is_some_and(|known| !known.blocked) {
                effects.push(Effect::WithdrawNotification(who.clone()));
            }
            self.people.insert(who, person);
        }

        let moved = formers.into_iter().find(|(_, former)| Some(former) == was_open.as_ref());
        let page = greeted.or_else(|| moved.map(|(who, _)| Page::Chat(who)));
        effects.extend(page.into_iter().flat_map(|page| self.navigate(page)));
        for who in before.into_keys() {
            // A chat that a new node lacks may have had key changes, which its notes still follow.
            if !is_first || self.has_successor(&who) {
                self.release_chat(&who);
            }
            effects.push(Effect::WithdrawNotification(who));
        }
        if is_first {
            effects.extend(self.follow_key_changes());
            effects.extend(self.reopen_chat_after_unlock());
        }
        effects.extend(self.follow_avatars());
        effects
    }

    /// Moves what the app holds to the new identities in a list. Returns their former ones.
    fn follow_listed_key_changes(
        &mut self,
        chats: &[ChatSummary],
        is_first: bool,
    ) -> BTreeMap<PersonId, PersonId> {
        // After a restore, the same number can belong to another chat.
        let known = self.people.values().filter(|_| !is_first);
        let by_id = BTreeMap::from_iter(known.filter_map(|one| Some((one.chat_id?, &one.id))));
        let changes = chats.iter().filter_map(|chat| {
            let listed = chat.id.and_then(|id| by_id.get(&id)).map(|who| who.as_str());
            let named = || chat.contact.as_ref()?.identity_before.as_deref();
            let former = listed.filter(|former| *former != chat.identity).or_else(named)?;
            Some((PersonId::new(&chat.identity), PersonId::new(former)))
        });
        let changes = BTreeMap::from_iter(changes);
        changes.iter().for_each(|(now, former)| self.follow_key_change(former, now));
        changes
    }
}
