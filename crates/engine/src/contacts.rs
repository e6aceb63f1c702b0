//! In-memory cache of the contacts, because nearly every event and response needs their names.

use std::collections::BTreeMap;

use tortalk_mesh::Contact;
use tortalk_model::IdentityKey;

/// Contacts, indexed by identity and by name.
#[derive(Default)]
pub(crate) struct Contacts {
    /// In the order in which they were added.
    all: Vec<Contact>,
    places: BTreeMap<IdentityKey, usize>,
    /// By their names as these are compared ([`tortalk_textnorm::name`]).
    called: BTreeMap<String, Vec<IdentityKey>>,
}

impl Contacts {
    pub(crate) fn of(all: Vec<Contact>) -> Self {
        let mut contacts = Self::default();
        all.into_iter().for_each(|contact| contacts.put(contact));
        contacts
    }

    pub(crate) fn all(&self) -> &[Contact] {
        &self.all
    }

    pub(crate) fn get(&self, identity: &IdentityKey) -> Option<&Contact> {
        self.all.get(*self.places.get(identity)?)
    }

    /// Returns the contacts with this normalised name.
    pub(crate) fn called(&self, alike: &str) -> &[IdentityKey] {
        self.called.get(alike).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn put(&mut self, contact: Contact) {
        let (identity, name) = (contact.identity, contact.name.clone());
        let place = self.places.get(&identity).copied();
        let before = match place.and_then(|place| self.all.get_mut(place)) {
            Some(known) => Some(core::mem::replace(known, contact).name),
            None => {
                self.places.insert(identity, self.all.len());
                self.all.push(contact);
                None
            }
        };
        if before.as_ref() == Some(&name) {
            return;
        }
        before.iter().for_each(|before| self.forget_name(&identity, before));
        self.called.entry(tortalk_textnorm::name(&name)).or_default().push(identity);
    }

    pub(crate) fn remove(&mut self, identity: &IdentityKey) {
        let Some(place) = self.places.remove(identity) else { return };
        let gone = self.all.remove(place);
        self.forget_name(identity, &gone.name);
        for later in &self.all[place..] {
            if let Some(place) = self.places.get_mut(&later.identity) {
                *place -= 1;
            }
        }
    }

    fn forget_name(&mut self, identity: &IdentityKey, name: &str) {
        let alike = tortalk_textnorm::name(name);
        let Some(called) = self.called.get_mut(&alike) else { return };
        called.retain(|other| other != identity);
        if called.is_empty() {
            self.called.remove(&alike);
        }
    }
}
