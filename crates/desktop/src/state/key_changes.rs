//! Moves what the app holds about a contact to their new identity.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_node::control::protocol::Request;

use super::{Dialog, Effect, PersonId, RequestTag, State};

/// The key changes that this session knows of.
#[derive(Debug, Default)]
pub(super) struct Successors {
    /// The later identity of each former one.
    known: BTreeMap<PersonId, PersonId>,
    /// The identities about which the node is being asked.
    pub(super) asked: BTreeSet<PersonId>,
}

impl State {
    /// True if `who` is a former identity of a contact.
    pub(super) fn has_successor(&self, who: &PersonId) -> bool {
        self.list.successors.known.contains_key(who)
    }

    /// True if the contact who had the identity `before` has changed it to `now`.
    pub(crate) fn is_succeeded_by(&self, before: &PersonId, now: &PersonId) -> bool {
        let mut latest = before.clone();
        self.follow_successor(&mut latest);
        latest == *now
    }

    /// Updates the identity in the result of a request, a file dialog or background work, during
    /// which the contact's key may have changed.
    pub(crate) fn follow_successor(&self, who: &mut PersonId) {
        let known = &self.list.successors.known;
        let later = std::iter::successors(known.get(who), |who| known.get(who));
        if let Some(latest) = later.take(known.len()).last() {
            who.clone_from(latest);
        }
    }

    /// Moves the notes of contacts whose key changed before the notes were loaded. A contact line
    /// names one former identity at most, so the node is asked about any that remain unknown.
    pub(super) fn follow_key_changes(&mut self) -> Vec<Effect> {
        for before in self.list.successors.known.clone().into_keys() {
            let mut now = before.clone();
            self.follow_successor(&mut now);
            self.follow_key_change(&before, &now);
        }
        let held = self.notes.identities().chain(self.files.outboxes.keys().cloned());
        let unknown: Vec<_> = held.filter(|who| self.person(who).is_none()).collect();
        let asked = &mut self.list.successors.asked;
        let is_new = |who: &PersonId| asked.insert(who.clone());
        let request = |who: PersonId| {
            Effect::Request(Request::Successor { who: who.selector() }, RequestTag::Successor(who))
        };
        unknown.into_iter().filter(is_new).map(request).collect()
    }

    /// Applies the node's answer about an identity. It is `None` for one that is not a contact's.
    pub(super) fn on_successor(&mut self, before: &PersonId, now: Option<PersonId>) {
        self.list.successors.asked.remove(before);
        match now {
            Some(now) => self.follow_key_change(before, &now),
            None if self.person(before).is_none() => drop(self.files.outboxes.remove(before)),
            None => {}
        }
    }

    /// True while a muted contact may turn out to have another identity.
    pub(super) fn is_following_muted(&self) -> bool {
        self.list.successors.asked.iter().any(|who| self.notes.is_muted(who))
    }

    /// Moves what only the app knows of a contact to their new identity.
    pub(super) fn follow_key_change(&mut self, before: &PersonId, now: &PersonId) {
        if before == now {
            return;
        }
        self.list.successors.known.insert(before.clone(), now.clone());
        self.notes.transfer(before, now);
        self.list.drafts.transfer(before, now);
        self.files.transfer_unsent(before, now);
        if let Some(composing) = self.composing.remove(before) {
            self.composing.insert(now.clone(), composing);
        }
        // These are about the conversation, which stays. A dialog about the key or person closes.
        let in_dialog = match &mut self.dialog {
            Some(
                Dialog::Clear(who)
                | Dialog::DeleteConversation(who)
                | Dialog::DeleteMessages(who, ..)
                | Dialog::Export(who)
                | Dialog::Picture(who, _)
                | Dialog::EditPicture(who, _)
                | Dialog::OpenFile(who, _)
                | Dialog::JumpToDate(who)
                | Dialog::RemoveFiles(who, _),
            ) => Some(who),
            _ => None,
        };
        let all = [in_dialog, self.profile.chat_before_lock.as_mut(), self.search.with.as_mut()];
        for who in all.into_iter().flatten().filter(|who| *who == before) {
            who.clone_from(now);
        }
    }
}
