//! The drafts and mutes that the engine stores.
//!
//! The window edits its own copy of a draft, in the notes. A list replaces that copy only if the
//! user has not changed it, so that it never overwrites what is being typed.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::{ChatSummary, Draft, Request};

use super::{Notes, PersonId, State};

#[derive(Debug, Default)]
pub(super) struct StoredDrafts {
    stored: BTreeMap<PersonId, (Stored<Draft>, Stored<bool>)>,
    /// True if the list in flight may predate a write that the node has confirmed.
    pub(super) is_overtaken: bool,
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

impl StoredDrafts {
    /// Follows a contact to a new identity.
    pub(super) fn transfer(&mut self, from: &PersonId, to: &PersonId) {
        let stored = self.stored.remove(from);
        self.stored.extend(stored.map(|stored| (to.clone(), stored)));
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
            self.is_overtaken |= draft.is_unconfirmed || muted.is_unconfirmed;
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
    /// Takes the drafts and mutes of a new list.
    pub(super) fn read_drafts(&mut self, chats: &[ChatSummary]) {
        if self.list.drafts.is_overtaken {
            return;
        }
        let chats = if self.node.lacks_chat_state { &[] } else { chats };
        let listed =
            BTreeMap::from_iter(chats.iter().map(|one| (PersonId::new(&one.identity), one)));
        listed.iter().for_each(|(who, chat)| self.read_stored(who, chat));
        let stored = &mut self.list.drafts.stored;
        for (who, (draft, _)) in stored.extract_if(.., |who, _| !listed.contains_key(who)) {
            self.notes.put_muted(&who, false);
            if !draft.is_unconfirmed && draft.value == self.notes.whole_draft(&who) {
                self.notes.put_draft(&who, Draft::default());
            }
        }
        self.notes.changed |= self.are_writes_answered()
            && self.notes_storage.error.is_none()
            && self.list.drafts.differs_from(&self.notes);
    }

    fn read_stored(&mut self, who: &PersonId, chat: &ChatSummary) {
        let (own, theirs) = (self.notes.whole_draft(who), chat.draft.clone().unwrap_or_default());
        // The user has typed before the stored draft was known.
        if !self.list.drafts.stored.contains_key(who)
            && !own.text.is_empty()
            && !own.text.contains(&theirs.text)
        {
            self.notes.prepend_to_draft(who, &theirs.text);
        }
        let (draft, muted) = self.list.drafts.stored.entry(who.clone()).or_default();
        if let Some(is_muted) = muted.read(&self.notes.is_muted(who), chat.muted) {
            self.notes.put_muted(who, is_muted);
        }
        let Some(draft) = draft.read(&own, theirs) else { return };
        self.notes.put_draft(who, draft.clone());
        if draft.reply_to != own.reply_to {
            self.composing.entry(who.clone()).or_default().reply_to_id(draft.reply_to);
        }
    }
}
