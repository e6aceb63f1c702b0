//! Who is known, what they are called, who asks to be, and how they know us. What leads to a
//! change of it is in `relations`.

mod book;
mod known;
pub(crate) mod names;

use core::ops::Bound;
use std::collections::BTreeMap;

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::IdentityKey;

use crate::mesh::Mesh;
use crate::read::Read;
use crate::records::{ContactRequest, Ended};
use crate::write::{Contact, Standing};
use book::Book;
pub(crate) use known::{CardSource, Known};

/// Of each we have one card, in this order.
pub(crate) const KINDS: [CardKind; 2] = [CardKind::Intro, CardKind::Contact];

/// Where a kind stands among [`KINDS`].
pub(crate) const fn place(kind: CardKind) -> usize {
    kind.to_byte() as usize
}

/// Everybody who is known, and ourselves as they know us.
pub(crate) struct People {
    contacts: Book,
    /// Those that wait for the user, as the store has them.
    requests: BTreeMap<IdentityKey, ContactRequest>,
    /// The newest, in the order of [`KINDS`].
    own_cards: Option<[Card; 2]>,
}

impl People {
    /// As the store has them.
    pub(crate) fn load<R: Read>(store: &R) -> Result<Self, R::Error> {
        let parse = |bytes: Vec<u8>| Card::parse(&bytes).ok();
        let both = |(intro, contact)| Some([parse(intro)?, parse(contact)?]);
        let by_identity = |request: ContactRequest| (request.identity, request);
        Ok(Self {
            own_cards: store.own_cards()?.and_then(both),
            contacts: store.contacts()?.into_iter().map(Known::load).collect(),
            requests: store.requests()?.into_iter().map(by_identity).collect(),
        })
    }

    /// Somebody who is a contact, or was turned away.
    pub(crate) fn get(&self, identity: &IdentityKey) -> Option<&Known> {
        self.contacts.get(identity)
    }

    /// The same, for everything but their name.
    pub(crate) fn get_mut(&mut self, identity: &IdentityKey) -> Option<&mut Known> {
        self.contacts.get_mut(identity)
    }

    /// All of them, in the order of their identities.
    pub(crate) fn all(&self) -> impl ExactSizeIterator<Item = &Known> {
        self.contacts.values()
    }

    pub(crate) fn all_mut(&mut self) -> impl Iterator<Item = &mut Known> {
        self.contacts.values_mut()
    }

    /// Who they are.
    pub(crate) fn ids(&self) -> impl Iterator<Item = IdentityKey> {
        self.contacts.keys().copied()
    }

    /// The accepted contact who follows this one in that order, or the first.
    pub(crate) fn accepted_after(&self, after: Option<IdentityKey>) -> Option<IdentityKey> {
        let from = after.map_or(Bound::Unbounded, Bound::Excluded);
        let mut rest = self.contacts.range((from, Bound::Unbounded)).map(|(identity, _)| *identity);
        rest.find(|identity| self.is_accepted(identity))
    }

    /// Somebody is known from now on, or another one under the same key.
    pub(crate) fn insert(&mut self, identity: IdentityKey, known: Known) {
        self.contacts.insert(identity, known);
    }

    pub(crate) fn remove(&mut self, identity: &IdentityKey) -> Option<Known> {
        self.contacts.remove(identity)
    }

    /// They are called so from now on.
    pub(crate) fn call(&mut self, identity: &IdentityKey, name: &str) {
        self.contacts.call(identity, name);
    }

    pub(crate) fn is_accepted(&self, identity: &IdentityKey) -> bool {
        self.standing(identity) == Some(Standing::Accepted)
    }

    pub(crate) fn is_blocked(&self, identity: &IdentityKey) -> bool {
        matches!(self.standing(identity), Some(Standing::Blocked | Standing::Unwanted))
    }

    pub(crate) fn standing(&self, identity: &IdentityKey) -> Option<Standing> {
        self.get(identity).map(|known| known.contact.standing)
    }

    /// What has become of somebody's identity, if it is nobody's any more.
    pub(crate) fn ended(&self, identity: &IdentityKey) -> Option<Ended> {
        self.get(identity)?.contact.recovery.ended
    }

    /// That of somebody who waits for the user to decide about them.
    pub(crate) fn request_of(&self, identity: &IdentityKey) -> Option<&ContactRequest> {
        self.requests.get(identity)
    }

    pub(crate) fn requests(&self) -> impl ExactSizeIterator<Item = &ContactRequest> {
        self.requests.values()
    }

    /// It takes the place of an earlier one of theirs.
    pub(crate) fn put_request(&mut self, request: ContactRequest) {
        self.requests.insert(request.identity, request);
    }

    pub(crate) fn remove_request(&mut self, identity: &IdentityKey) -> Option<ContactRequest> {
        self.requests.remove(identity)
    }

    /// Our card of this kind, as others are shown it.
    pub(crate) fn own_card(&self, kind: CardKind) -> Option<&Card> {
        self.own_cards.as_ref().map(|cards| &cards[place(kind)])
    }

    /// Its sequence, 0 without one.
    pub(crate) fn own_seq(&self, kind: CardKind) -> u64 {
        self.own_card(kind).map_or(0, Card::seq)
    }

    /// These are ours from now on; those that were.
    pub(crate) const fn replace_own_cards(
        &mut self,
        cards: Option<[Card; 2]>,
    ) -> Option<[Card; 2]> {
        core::mem::replace(&mut self.own_cards, cards)
    }
}

impl Mesh {
    /// The own identity.
    pub fn me(&self) -> IdentityKey {
        self.keyring.identity.public()
    }

    /// A contact as the machine sees it now.
    pub fn contact(&self, identity: &IdentityKey) -> Option<&Contact> {
        self.people.get(identity).map(|known| &known.contact)
    }

    /// Everybody who asks to be a contact.
    pub fn requests(&self) -> impl Iterator<Item = &ContactRequest> {
        self.people.requests()
    }

    /// Our card for contacts, once [`crate::Input::Started`] was handled.
    pub fn own_contact_card(&self) -> Option<&Card> {
        self.people.own_card(CardKind::Contact)
    }
}
