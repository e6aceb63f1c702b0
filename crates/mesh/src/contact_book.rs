//! The contact book: contacts, their names, pending requests and our own cards. The flows that
//! change it are in `contact_flow`.

mod contact_state;
mod devices;
mod features;
mod index;
mod members;
pub(crate) mod names;
pub(crate) mod partings;
mod routes;

use core::ops::Bound;
use std::collections::BTreeMap;

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::IdentityKey;

use crate::mesh::Mesh;
use crate::records::{ContactRequest, Retirement};
use crate::store_read::Read;
use crate::store_write::{Contact, ContactStatus};
pub(crate) use contact_state::{CardSource, ContactState};
pub use devices::{DeviceNews, DeviceRole};
pub use features::ActionSupport;
use index::ContactIndex;
pub(crate) use routes::DropAddress;

/// The kinds of our own cards, in storage order.
pub(crate) const KINDS: [CardKind; 2] = [CardKind::Intro, CardKind::Contact];

/// Returns the index of `kind` in [`KINDS`].
pub(crate) const fn kind_index(kind: CardKind) -> usize {
    kind.to_byte() as usize
}

/// All known users, and our own cards.
pub(crate) struct ContactBook {
    contacts: ContactIndex,
    /// Pending contact requests, mirroring the store.
    requests: BTreeMap<IdentityKey, ContactRequest>,
    /// Our newest cards, in the order of [`KINDS`].
    own_cards: Option<[Card; 2]>,
    /// Our own earlier identities, which only a thief would still use.
    pub(crate) former_selves: Vec<IdentityKey>,
    pub(crate) partings: BTreeMap<IdentityKey, partings::PartingState>,
    pub(crate) members: members::Members,
    pub(crate) devices: devices::DeviceBook,
    /// This node's key.
    pub(crate) me: Option<IdentityKey>,
}

impl ContactBook {
    /// Loads the contact book from the store.
    pub(crate) fn load<R: Read>(store: &R) -> Result<Self, R::Error> {
        let parse = |bytes: Vec<u8>| Card::parse(&bytes).ok();
        let both = |(intro, contact)| Some([parse(intro)?, parse(contact)?]);
        let by_identity = |request: ContactRequest| (request.identity, request);
        let mut book = Self {
            own_cards: store.own_cards()?.and_then(both),
            contacts: store.contacts()?.into_iter().map(ContactState::load).collect(),
            requests: store.requests()?.into_iter().map(by_identity).collect(),
            former_selves: Vec::new(),
            partings: BTreeMap::new(),
            members: members::Members::default(),
            devices: devices::DeviceBook::default(),
            me: None,
        };
        for peer in store.device_peers()? {
            let (identity, known) = ContactState::load(peer.into_record());
            book.insert(identity, known);
        }
        for (identity, repair) in store.repair_states()? {
            if let Some(known) = book.get_mut(&identity) {
                known.repair = repair;
            }
        }
        for parting in store.partings()? {
            if let Some(card) = parse(parting.card) {
                book.insert_parting(card, parting.envelopes);
            }
        }
        for (identity, consent) in store.consents()? {
            if let Some(known) = book.get_mut(&identity) {
                known.consent = consent;
            }
        }
        for (identity, state) in store.off_grid_states()? {
            if let Some(known) = book.get_mut(&identity) {
                known.off_grid = state;
            }
        }
        for (identity, chains) in store.key_chains()? {
            if let Some(known) = book.get_mut(&identity) {
                known.key_chains = chains;
            }
        }
        Ok(book)
    }

    /// Returns a contact or blocked user.
    pub(crate) fn get(&self, identity: &IdentityKey) -> Option<&ContactState> {
        self.contacts.get(identity)
    }

    /// Returns a mutable entry. Must not be used to change the name.
    pub(crate) fn get_mut(&mut self, identity: &IdentityKey) -> Option<&mut ContactState> {
        self.contacts.get_mut(identity)
    }

    /// Returns all entries, ordered by identity.
    pub(crate) fn all(&self) -> impl ExactSizeIterator<Item = &ContactState> {
        self.contacts.values()
    }

    pub(crate) fn one_or_all(
        &self,
        only: Option<&IdentityKey>,
    ) -> impl Iterator<Item = &ContactState> {
        let all = only.is_none().then(|| self.all()).into_iter().flatten();
        all.chain(only.and_then(|identity| self.get(identity)))
    }

    pub(crate) fn all_mut(&mut self) -> impl Iterator<Item = &mut ContactState> {
        self.contacts.values_mut()
    }

    /// Returns the identities of all entries.
    pub(crate) fn ids(&self) -> impl Iterator<Item = IdentityKey> {
        self.contacts.keys().copied()
    }

    /// Returns the next accepted contact after `after` in identity order, or the first one.
    pub(crate) fn accepted_after(&self, after: Option<IdentityKey>) -> Option<IdentityKey> {
        let from = after.map_or(Bound::Unbounded, Bound::Excluded);
        let mut rest = self.contacts.range((from, Bound::Unbounded)).map(|(identity, _)| *identity);
        rest.find(|identity| self.is_accepted(identity))
    }

    /// Inserts or replaces an entry.
    pub(crate) fn insert(&mut self, identity: IdentityKey, known: ContactState) {
        if known.device_of.is_some() {
            self.devices.peers.insert(identity);
        } else if self.devices.peers.remove(&identity) {
            self.devices.removed.insert(identity);
        }
        self.contacts.insert(identity, known);
    }

    pub(crate) fn remove(&mut self, identity: &IdentityKey) -> Option<ContactState> {
        self.devices.removed.extend(self.devices.peers.take(identity));
        self.devices.needs_review = true;
        self.contacts.remove(identity)
    }

    /// Sets a contact's name.
    pub(crate) fn set_name(&mut self, identity: &IdentityKey, name: &str) {
        self.contacts.set_name(identity, name);
    }

    /// Returns an accepted contact.
    pub(crate) fn accepted(&self, identity: &IdentityKey) -> Option<&ContactState> {
        self.get(identity).filter(|_| self.is_accepted(identity))
    }

    pub(crate) fn is_accepted(&self, identity: &IdentityKey) -> bool {
        self.status(identity) == Some(ContactStatus::Accepted)
    }

    pub(crate) fn is_blocked(&self, identity: &IdentityKey) -> bool {
        match self.status(identity) {
            Some(status) => matches!(status, ContactStatus::Blocked | ContactStatus::Unwanted),
            // req: REQ-41
            None => self.former_selves.contains(identity),
        }
    }

    pub(crate) fn status(&self, identity: &IdentityKey) -> Option<ContactStatus> {
        self.get(identity).map(|known| known.contact.standing)
    }

    /// Returns why the identity was retired, if it was.
    pub(crate) fn retirement(&self, identity: &IdentityKey) -> Option<Retirement> {
        self.get(identity)?.contact.recovery.ended
    }

    /// Returns the pending contact request from `identity`.
    pub(crate) fn request_of(&self, identity: &IdentityKey) -> Option<&ContactRequest> {
        self.requests.get(identity)
    }

    pub(crate) fn requests(&self) -> impl ExactSizeIterator<Item = &ContactRequest> {
        self.requests.values()
    }

    /// Inserts a request, replacing any earlier one from the same identity.
    pub(crate) fn put_request(&mut self, request: ContactRequest) {
        self.requests.insert(request.identity, request);
    }

    pub(crate) fn remove_request(&mut self, identity: &IdentityKey) -> Option<ContactRequest> {
        self.requests.remove(identity)
    }

    /// Returns our current card of this kind.
    pub(crate) fn own_card(&self, kind: CardKind) -> Option<&Card> {
        self.own_cards.as_ref().map(|cards| &cards[kind_index(kind)])
    }

    /// Returns the sequence of our card of this kind, or 0 if there is none.
    pub(crate) fn own_seq(&self, kind: CardKind) -> u64 {
        self.own_card(kind).map_or(0, Card::seq)
    }

    /// Replaces our cards and returns the previous ones.
    pub(crate) const fn replace_own_cards(
        &mut self,
        cards: Option<[Card; 2]>,
    ) -> Option<[Card; 2]> {
        core::mem::replace(&mut self.own_cards, cards)
    }
}

impl Mesh {
    /// Returns this node's key. See also [`Self::person`].
    pub fn me(&self) -> IdentityKey {
        self.keyring.identity.public()
    }

    /// Returns the current in-memory state of a contact, and never that of a device.
    pub fn contact(&self, identity: &IdentityKey) -> Option<&Contact> {
        let known = self.contact_book.get(identity);
        known.filter(|known| known.device_of.is_none()).map(|known| &known.contact)
    }

    /// Returns all pending contact requests.
    pub fn requests(&self) -> impl Iterator<Item = &ContactRequest> {
        self.contact_book.requests()
    }

    /// Returns our contact card, available once [`crate::Input::Started`] has been handled.
    pub fn own_contact_card(&self) -> Option<&Card> {
        self.contact_book.own_card(CardKind::Contact)
    }
}
