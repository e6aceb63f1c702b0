//! The engine's chat list, and the drafts and mutes that the engine stores.
//!
//! The window edits its own copy of a draft, in the notes. A list replaces that copy only if the
//! user has not changed it, so that it never overwrites what is being typed.

use std::collections::BTreeMap;
use std::time::Duration;

use tortalk_node::control::protocol::{ChatStanding, ChatSummary, Draft, Request};

use super::{Effect, Notes, Person, PersonId, RequestTag, State};

/// A list is fetched this much later for each chat, so that a long one leaves the node time for
/// messages.
const DELAY_PER_CHAT: Duration = Duration::from_micros(500);

#[derive(Debug, Default)]
pub(super) struct ChatList {
    /// False for an older node, whose drafts and mutes stay in the notes.
    pub(super) is_supported: bool,
    /// The chats with their positions.
    chats: BTreeMap<PersonId, (usize, ChatSummary)>,
    stored: BTreeMap<PersonId, (Stored<Draft>, Stored<bool>)>,
    is_in_flight: bool,
    /// True if the list in flight has to be fetched again.
    is_outdated: bool,
    /// True if it may also predate a change that the window has applied.
    is_overtaken: bool,
}

/// The value that the node has, or was last sent.
#[derive(Debug, Default)]
struct Stored<T> {
    value: T,
    is_unconfirmed: bool,
}

impl<T: Clone + PartialEq> Stored<T> {
    /// Returns the window's value if it has to be written.
    fn write(&mut self, own: T) -> Option<T> {
        self.is_unconfirmed |= self.value != own;
        self.value = own;
        self.is_unconfirmed.then(|| self.value.clone())
    }

    /// Returns the node's value if it replaces the window's.
    fn read(&mut self, own: &T, theirs: T) -> Option<T> {
        if self.is_unconfirmed {
            return None;
        }
        let is_untouched = core::mem::replace(&mut self.value, theirs) == *own;
        (is_untouched && self.value != *own).then(|| self.value.clone())
    }
}

impl ChatList {
    /// Forgets the node. The stored values stay, to tell the user's changes from the next node's.
    pub(super) fn reset(&mut self) {
        *self = Self { stored: std::mem::take(&mut self.stored), ..Self::default() };
    }

    pub(super) fn position(&self, who: &PersonId) -> Option<usize> {
        self.chats.get(who).map(|(position, _)| *position)
    }

    pub(super) fn summary(&self, who: &PersonId) -> Option<&ChatSummary> {
        self.chats.get(who).map(|(_, chat)| chat)
    }

    pub(super) fn in_order(&self) -> Vec<(&PersonId, &ChatSummary)> {
        let mut all = Vec::from_iter(&self.chats);
        all.sort_by_key(|(_, (position, _))| *position);
        all.into_iter().map(|(who, (_, chat))| (who, chat)).collect()
    }

    /// Follows a contact to a new identity, or without one forgets them.
    pub(super) fn transfer(&mut self, from: &PersonId, to: Option<&PersonId>) {
        let stored = self.stored.remove(from);
        self.is_overtaken |= self.is_in_flight && stored.is_some();
        self.stored.extend(to.cloned().zip(stored));
    }

    /// Returns the requests that store the user's changes.
    pub(super) fn writes(&mut self, notes: &Notes) -> Vec<Request> {
        let mut requests = Vec::new();
        for (chat, (draft, muted)) in &mut self.stored {
            let (draft, muted) =
                (draft.write(notes.whole_draft(chat)), muted.write(notes.is_muted(chat)));
            requests.extend(draft.map(|draft| Request::SetDraft { who: chat.selector(), draft }));
            requests.extend(muted.map(|yes| Request::SetMuted { who: chat.selector(), yes }));
        }
        requests
    }

    pub(super) fn confirm_writes(&mut self) {
        for (draft, muted) in self.stored.values_mut() {
            self.is_overtaken |=
                self.is_in_flight && (draft.is_unconfirmed || muted.is_unconfirmed);
            (draft.is_unconfirmed, muted.is_unconfirmed) = (false, false);
        }
    }

    /// Copies the drafts and mutes that the engine stores from one set of notes to another.
    pub(super) fn copy_stored(&self, from: &Notes, to: &mut Notes) {
        for who in self.stored.keys() {
            to.put_draft(who, from.whole_draft(who));
            to.put_muted(who, from.is_muted(who));
        }
    }

    /// True if the node may lack one of these drafts or mutes.
    pub(super) fn differs_from(&self, notes: &Notes) -> bool {
        self.stored.iter().any(|(who, (draft, muted))| {
            let is_same =
                draft.value == notes.whole_draft(who) && muted.value == notes.is_muted(who);
            !is_same || draft.is_unconfirmed || muted.is_unconfirmed
        })
    }
}

impl State {
    /// True for a contact whose key is revoked. Their chat stays listed, so that its warning is
    /// seen, and they cannot be unblocked.
    pub fn is_revoked(&self, person: &Person) -> bool {
        person.is_blocked()
            && (self.standing(person) == Some(ChatStanding::Revoked)
                || self.problems.is_revoked(&person.id))
    }

    /// True for a contact whom the user has blocked and can unblock.
    pub fn is_blocked_by_user(&self, person: &Person) -> bool {
        person.is_blocked() && !self.is_revoked(person)
    }

    /// True unless messages wait for the contact to accept a request.
    pub fn has_accepted(&self, person: &Person) -> bool {
        let without_list = || self.problems.awaits_new_card(person);
        person.has_card
            || self.standing(person).map_or_else(without_list, |one| one == ChatStanding::Accepted)
    }

    /// True if the contact's key is verified and still valid.
    pub fn is_verified(&self, person: &Person) -> bool {
        person.verified && !self.is_revoked(person)
    }

    /// The backend fetches the first list together with the notes.
    pub(super) fn request_chat_list(&mut self) -> Option<Effect> {
        let list = Some(&mut self.list).filter(|list| list.is_supported)?;
        list.is_outdated = std::mem::replace(&mut list.is_in_flight, true);
        let tag = RequestTag::ChatList(DELAY_PER_CHAT * list.chats.len() as u32);
        (!list.is_outdated).then_some(Effect::Request(Request::ChatList, tag))
    }

    /// Takes the response, or `None` if the request has failed.
    pub(super) fn on_chat_list(&mut self, chats: Option<Vec<ChatSummary>>) -> Vec<Effect> {
        // An event may have overtaken the first list, and no other would follow it.
        let is_first = !std::mem::replace(&mut self.list.is_supported, true);
        let is_overtaken = std::mem::take(&mut self.list.is_overtaken);
        self.list.is_in_flight = false;
        let mut effects = chats
            .filter(|_| !is_overtaken)
            .map(|chats| self.replace_chats(chats))
            .unwrap_or_default();
        if is_first || is_overtaken || self.list.is_outdated {
            effects.extend(self.request_chat_list());
        }
        effects
    }

    fn replace_chats(&mut self, chats: Vec<ChatSummary>) -> Vec<Effect> {
        let known = std::mem::take(&mut self.list.chats).into_iter();
        let known: BTreeMap<_, _> = known.map(|(who, (_, chat))| (chat.id, who)).collect();
        let mut effects = self.follow_listed_groups(&chats);
        for (position, mut chat) in chats.into_iter().enumerate() {
            let who = PersonId::new(&chat.identity);
            if let Some(before) =
                known.get(&chat.id).filter(|before| **before != who && !self.has_successor(before))
            {
                effects.extend(self.on_contact_moved(before, &who));
            }
            effects.extend(self.read_stored(&who, &chat));
            // A second copy would outlast the deletion of the draft.
            chat.draft = None;
            self.list.chats.insert(who, (position, chat));
        }
        effects.extend(self.follow_avatars());
        // The chats whose removal or key change the window has missed.
        for (who, (draft, _)) in
            self.list.stored.extract_if(.., |who, _| !self.list.chats.contains_key(who))
        {
            self.notes.put_muted(&who, false);
            if !draft.is_unconfirmed && draft.value == self.notes.whole_draft(&who) {
                self.notes.put_draft(&who, Draft::default());
            }
        }
        self.notes.changed |= self.are_writes_answered()
            && self.drafts_unsaved.is_none()
            && self.list.differs_from(&self.notes);
        effects
    }

    fn read_stored(&mut self, who: &PersonId, chat: &ChatSummary) -> Option<Effect> {
        let (own, theirs) = (self.notes.whole_draft(who), chat.draft.clone().unwrap_or_default());
        // The user has typed before the stored draft was known.
        if !self.list.stored.contains_key(who)
            && !own.text.is_empty()
            && !own.text.contains(&theirs.text)
        {
            self.notes.prepend_to_draft(who, &theirs.text);
        }
        let (draft, muted) = self.list.stored.entry(who.clone()).or_default();
        if let Some(is_muted) = muted.read(&self.notes.is_muted(who), chat.muted) {
            self.notes.put_muted(who, is_muted);
        }
        let draft = draft.read(&own, theirs)?;
        self.notes.put_draft(who, draft.clone());
        if draft.reply_to == own.reply_to {
            return None;
        }
        self.composing.entry(who.clone()).or_default().reply = None;
        Some(self.resume_reply(who.clone(), draft.reply_to?))
    }

    fn standing(&self, person: &Person) -> Option<ChatStanding> {
        self.list.chats.get(&person.id).map(|(_, chat)| chat.standing)
    }
}
