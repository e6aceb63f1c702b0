//! Contacts, indexed by identity and by name.

use core::ops::Deref;
use std::collections::BTreeMap;

use tortalk_model::IdentityKey;

use super::Known;

/// All contacts. Derefs to a map for reading. Insertions, removals and renames go through its
/// methods, which maintain the name index.
#[derive(Default)]
pub(super) struct Book {
    known: BTreeMap<IdentityKey, Known>,
    /// Number of contacts per normalised name.
    called: BTreeMap<String, usize>,
}

impl Book {
    /// Inserts or replaces a contact.
    pub(super) fn insert(&mut self, identity: IdentityKey, known: Known) {
        self.remove(&identity);
        *self.called.entry(known.alike.clone()).or_default() += 1;
        self.known.insert(identity, known);
    }

    pub(super) fn remove(&mut self, identity: &IdentityKey) -> Option<Known> {
        let gone = self.known.remove(identity)?;
        self.forget_name(&gone.alike);
        Some(gone)
    }

    /// Returns a mutable entry. Must not be used to change the name.
    pub(super) fn get_mut(&mut self, identity: &IdentityKey) -> Option<&mut Known> {
        self.known.get_mut(identity)
    }

    /// Returns all entries mutably. Must not be used to change names.
    pub(super) fn values_mut(&mut self) -> impl Iterator<Item = &mut Known> {
        self.known.values_mut()
    }

    /// Sets a contact's name.
    pub(super) fn call(&mut self, identity: &IdentityKey, name: &str) {
        let Some(known) = self.known.get_mut(identity) else { return };
        name.clone_into(&mut known.contact.name);
        let alike = tortalk_textnorm::name(name);
        let before = core::mem::replace(&mut known.alike, alike.clone());
        *self.called.entry(alike).or_default() += 1;
        self.forget_name(&before);
    }

    /// Returns true if a contact other than `identity` has the normalised name `alike`.
    pub(super) fn is_taken(&self, alike: &str, identity: &IdentityKey) -> bool {
        let own = self.known.get(identity).is_some_and(|known| known.alike == alike);
        self.called.get(alike).is_some_and(|&count| count > usize::from(own))
    }

    fn forget_name(&mut self, alike: &str) {
        if let Some(count) = self.called.get_mut(alike) {
            *count -= 1;
            if *count == 0 {
                self.called.remove(alike);
            }
        }
    }
}

impl Deref for Book {
    type Target = BTreeMap<IdentityKey, Known>;

    fn deref(&self) -> &Self::Target {
        &self.known
    }
}

impl FromIterator<(IdentityKey, Known)> for Book {
    fn from_iter<I: IntoIterator<Item = (IdentityKey, Known)>>(all: I) -> Self {
        let mut book = Self::default();
        all.into_iter().for_each(|(identity, known)| book.insert(identity, known));
        book
    }
}
