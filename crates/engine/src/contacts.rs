//! In-memory cache of the contacts, because nearly every event and response needs their names.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_mesh::{Contact, Retirement};
use tortalk_model::IdentityKey;

use crate::render::is_tombstone;

/// Contacts, indexed by identity and by name.
#[derive(Default)]
pub(crate) struct ContactCache {
    /// In the order in which they were added.
    all: Vec<Contact>,
    positions: BTreeMap<IdentityKey, usize>,
    /// By their names as these are compared ([`tortalk_textnorm::name`]).
    by_name: BTreeMap<String, Vec<IdentityKey>>,
}

impl ContactCache {
    pub(crate) fn new(all: Vec<Contact>) -> Self {
        let mut contacts = Self::default();
        all.into_iter().for_each(|contact| contacts.put(contact));
        contacts
    }

    pub(crate) fn all(&self) -> &[Contact] {
        &self.all
    }

    pub(crate) fn get(&self, identity: &IdentityKey) -> Option<&Contact> {
        self.all.get(*self.positions.get(identity)?)
    }

    pub(crate) fn one_or_all(&self, only: Option<&IdentityKey>) -> &[Contact] {
        only.map_or(&self.all, |one| self.get(one).map_or(&[], core::slice::from_ref))
    }

    /// Returns the contacts with this normalised name.
    pub(crate) fn by_name(&self, alike: &str) -> &[IdentityKey] {
        self.by_name.get(alike).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn put(&mut self, contact: Contact) {
        let (identity, name) = (contact.identity, contact.name.clone());
        let place = self.positions.get(&identity).copied();
        let before = match place.and_then(|place| self.all.get_mut(place)) {
            Some(known) => Some(core::mem::replace(known, contact).name),
            None => {
                self.positions.insert(identity, self.all.len());
                self.all.push(contact);
                None
            }
        };
        if before.as_ref() == Some(&name) {
            return;
        }
        before.iter().for_each(|before| self.forget_name(&identity, before));
        self.by_name.entry(tortalk_textnorm::name(&name)).or_default().push(identity);
    }

    pub(crate) fn remove(&mut self, identity: &IdentityKey) {
        let Some(place) = self.positions.remove(identity) else { return };
        let gone = self.all.remove(place);
        self.forget_name(identity, &gone.name);
        for later in &self.all[place..] {
            if let Some(place) = self.positions.get_mut(&later.identity) {
                *place -= 1;
            }
        }
    }

    fn forget_name(&mut self, identity: &IdentityKey, name: &str) {
        let alike = tortalk_textnorm::name(name);
        let Some(called) = self.by_name.get_mut(&alike) else { return };
        called.retain(|other| other != identity);
        if called.is_empty() {
            self.by_name.remove(&alike);
        }
    }
}

/// Follows the tombstones of a contact's former identities to the present one.
pub(crate) fn current_contact<'a>(
    mut identity: IdentityKey,
    find: impl Fn(&IdentityKey) -> Option<&'a Contact>,
) -> Option<&'a Contact> {
    let mut seen = BTreeSet::new();
    while seen.insert(identity) {
        let contact = find(&identity)?;
        match contact.recovery.ended {
            _ if !is_tombstone(contact) => return Some(contact),
            Some(Retirement::Moved(next)) => identity = next,
            _ => break,
        }
    }
    None
}
