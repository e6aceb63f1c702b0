//! Contacts, indexed by identity and by name.

use core::ops::Deref;
use std::collections::BTreeMap;

use tortalk_model::IdentityKey;

use super::ContactState;

/// All contacts. Derefs to a map for reading. Insertions, removals and renames go through its
/// methods, which maintain the name index.
#[derive(Default)]
pub(super) struct ContactIndex {
    by_identity: BTreeMap<IdentityKey, ContactState>,
    /// Number of contacts per normalised name.
    name_counts: BTreeMap<String, usize>,
}

impl ContactIndex {
    /// Inserts or replaces a contact.
    pub(super) fn insert(&mut self, identity: IdentityKey, known: ContactState) {
        self.remove(&identity);
        *self.name_counts.entry(known.normalised_name.clone()).or_default() += 1;
        self.by_identity.insert(identity, known);
    }

    pub(super) fn remove(&mut self, identity: &IdentityKey) -> Option<ContactState> {
        let gone = self.by_identity.remove(identity)?;
        self.forget_name(&gone.normalised_name);
        Some(gone)
    }

    /// Returns a mutable entry. Must not be used to change the name.
    pub(super) fn get_mut(&mut self, identity: &IdentityKey) -> Option<&mut ContactState> {
        self.by_identity.get_mut(identity)
    }

    /// Returns all entries mutably. Must not be used to change names.
    pub(super) fn values_mut(&mut self) -> impl Iterator<Item = &mut ContactState> {
        self.by_identity.values_mut()
    }

    /// Sets a contact's name.
    pub(super) fn set_name(&mut self, identity: &IdentityKey, name: &str) {
        let Some(known) = self.by_identity.get_mut(identity) else { return };
        name.clone_into(&mut known.contact.name);
        let alike = tortalk_textnorm::name(name);
        let before = core::mem::replace(&mut known.normalised_name, alike.clone());
        *self.name_counts.entry(alike).or_default() += 1;
        self.forget_name(&before);
    }

    /// Returns true if a contact other than `identity` has the normalised name `alike`.
    pub(super) fn is_taken(&self, alike: &str, identity: &IdentityKey) -> bool {
        let own =
            self.by_identity.get(identity).is_some_and(|known| known.normalised_name == alike);
        self.name_counts.get(alike).is_some_and(|&count| count > usize::from(own))
    }

    fn forget_name(&mut self, alike: &str) {
        if let Some(count) = self.name_counts.get_mut(alike) {
            *count -= 1;
            if *count == 0 {
                self.name_counts.remove(alike);
            }
        }
    }
}

impl Deref for ContactIndex {
    type Target = BTreeMap<IdentityKey, ContactState>;

    fn deref(&self) -> &Self::Target {
        &self.by_identity
    }
}

impl FromIterator<(IdentityKey, ContactState)> for ContactIndex {
    fn from_iter<I: IntoIterator<Item = (IdentityKey, ContactState)>>(all: I) -> Self {
        let mut book = Self::default();
        all.into_iter().for_each(|(identity, known)| book.insert(identity, known));
        book
    }
}
