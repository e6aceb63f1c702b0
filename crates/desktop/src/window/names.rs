//! Disambiguates users with the same name. Avatars help, but identity digits are decisive.

use std::collections::{BTreeMap, BTreeSet};

use super::matching::fold;
use crate::state::State;

/// Number of digits shown.
const DIGITS: usize = 4;

/// An index of identities by name, covering contacts and strangers.
#[derive(Default)]
pub struct NameIndex {
    /// The names and identities at the last update. Comparing thousands per frame is cheaper than
    /// folding and sorting them.
    seen: Vec<(String, String)>,
    /// The identities of each folded name.
    by_name: BTreeMap<String, BTreeSet<String>>,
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
        self.by_name.clear();
        for (name, id) in &self.seen {
            self.by_name.entry(fold(name)).or_default().insert(id.clone());
        }
    }

    /// Returns digits of an identity that no other user with this name has, or `None` if the name
    /// is unique.
    pub fn digits<'b>(&self, name: &str, id: &'b str) -> Option<&'b str> {
        let same = self.by_name.get(&fold(name))?;
        let others: Vec<&String> = same.iter().filter(|other| *other != id).collect();
        if others.is_empty() {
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
