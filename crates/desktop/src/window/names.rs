//! Disambiguates users whose names look alike. Avatars help, but identity digits are decisive.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_node::control::protocol::NOTE_TO_SELF_IDENTITY;
use tortalk_node::textnorm::Appearance;

use crate::i18n::Translator;
use crate::state::{PersonId, State};

/// Number of digits shown.
const DIGITS: usize = 4;

/// An index of identities by name, covering contacts and strangers.
#[derive(Default)]
pub struct NameIndex {
    /// The names and identities at the last update. Comparing thousands per frame is cheaper than
    /// folding and sorting them.
    seen: Vec<(String, String)>,
    /// The appearance of each name in `seen`, which is too slow to compute per frame.
    appearances: BTreeMap<String, Appearance>,
    /// The title of "Note to self", which anybody can take as a name.
    notes_title: String,
    /// The identities under each key of an appearance.
    by_key: BTreeMap<String, BTreeSet<String>>,
}

impl NameIndex {
    /// Updates the index for everyone who can appear in the sidebar.
    pub fn update(&mut self, state: &State) {
        let contacts = state.people.values().map(|person| (&person.name, person.id.as_str()));
        let near = state.nearby.values().map(|near| (&near.name, near.id.as_str()));
        let asking = state.requests.iter().map(|asks| (&asks.own_name, asks.identity.as_str()));
        let everybody = contacts.chain(near).chain(asking);
        if everybody.clone().eq(self.seen.iter().map(|(name, id)| (name, id.as_str()))) {
            return;
        }
        self.seen = everybody.map(|(name, id)| (name.clone(), id.to_owned())).collect();
        self.rebuild();
    }

    /// Like [`Self::update`], and marks users who are named like "Note to self".
    pub(super) fn update_for(&mut self, state: &State, words: &Translator) {
        let title = words.tr("chat-note-to-self");
        if self.notes_title != title {
            self.notes_title = title.into_owned();
            self.rebuild();
        }
        self.update(state);
    }

    fn rebuild(&mut self) {
        let mut known = std::mem::take(&mut self.appearances);
        self.by_key.clear();
        let notes = (self.notes_title.clone(), NOTE_TO_SELF_IDENTITY.to_owned());
        for (name, id) in self.seen.iter().chain([&notes]) {
            let appearance = self
                .appearances
                .entry(name.clone())
                .or_insert_with(|| known.remove(name).unwrap_or_else(|| Appearance::of(name)));
            for key in appearance.keys() {
                self.by_key.entry(key.to_owned()).or_default().insert(id.clone());
            }
        }
    }

    /// Returns a name, followed by digits if it is ambiguous. An empty name stays empty.
    pub(crate) fn disambiguate(&self, name: &str, who: &PersonId) -> String {
        match self.digits(name, who.as_str()).filter(|_| !name.is_empty()) {
            Some(digits) => format!("{name} {digits}"),
            None => name.to_owned(),
        }
    }

    /// Returns digits of an identity that no other user with a similar name has, or `None` if the
    /// name is unique. "Note to self" has none.
    pub fn digits<'b>(&self, name: &str, id: &'b str) -> Option<&'b str> {
        self.digits_among(name, id, |_| true)
    }

    /// Like [`Self::digits`], and compares only with the identities that are selected.
    pub(super) fn digits_among<'b>(
        &self,
        name: &str,
        id: &'b str,
        is_selected: impl Fn(&str) -> bool,
    ) -> Option<&'b str> {
        let cached = self.appearances.get(name).map(Cow::Borrowed);
        let appearance = cached.unwrap_or_else(|| Cow::Owned(Appearance::of(name)));
        let similar = appearance.keys().filter_map(|key| self.by_key.get(key)).flatten();
        let others: Vec<&String> =
            similar.filter(|other| *other != id && is_selected(other)).collect();
        if others.is_empty() || id == NOTE_TO_SELF_IDENTITY {
            return None;
        }
        // An attacker can generate keys with the same prefix, so take the digits where they differ.
        let differs = |at: &usize| {
            let part = *at..at + DIGITS;
            others.iter().all(|other| other.get(part.clone()) != id.get(part.clone()))
        };
        let at = (0..id.len()).step_by(DIGITS).find(differs);
        Some(at.and_then(|at| id.get(at..at + DIGITS)).unwrap_or(id))
    }
}
