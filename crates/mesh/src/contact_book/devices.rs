//! Which entries are devices, and what may be exchanged with them (spec/devices.md, section 3).

use std::collections::BTreeSet;

use tortalk_keys::card::Card;
use tortalk_keys::device::Certificate;
use tortalk_model::limits::FEATURE_DEVICES;
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_seal::{BodyKind, BodyType};

use super::{ContactBook, ContactState};
use crate::Mesh;

/// This node's place among the devices of its user.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum DeviceRole {
    /// It holds the user's identity key.
    #[default]
    Main,
    /// It acts for this person, and has their certificate once the main device has sent it.
    Linked(IdentityKey, Option<Certificate>),
    /// It was this person's device, and sends nothing.
    Unlinked(IdentityKey),
}

/// An event for the driver's rules of linked devices.
#[non_exhaustive]
pub enum DeviceNews {
    /// An endpoint has sent these items for its person.
    Items {
        /// The main or linked device.
        sender: IdentityKey,
        /// Its person.
        person: IdentityKey,
        /// The items, not yet parsed.
        items: Vec<u8>,
        /// When it has sent them, by its clock.
        sent_at: UnixMillis,
    },
    /// A stranger with this card has sent this request to be linked, with this text.
    LinkRequest(Box<Card>, MessageId, String),
    /// A further device of a person whose request is pending has asked with this card.
    RequestCard(IdentityKey, Box<Card>),
    /// This endpoint is new, has a new route or may have lost what it knew about us.
    Changed(IdentityKey),
    /// This device is no peer any more.
    Removed(IdentityKey),
    /// The contact secrets that an unlinked device knows can be replaced now.
    Exposed,
    /// The user's card has stopped listing this device, or their key has ended.
    Unlinked,
}

#[derive(Default)]
pub(crate) struct DeviceBook {
    pub(crate) role: DeviceRole,
    pub(crate) news: Vec<DeviceNews>,
    /// The devices that have an entry.
    pub(crate) peers: BTreeSet<IdentityKey>,
    /// Those that have lost it in this input, and must not appear in its events either.
    pub(crate) removed: BTreeSet<IdentityKey>,
    /// The endpoints whose card has answered a request that is not shown.
    pub(crate) answered: BTreeSet<IdentityKey>,
    /// True if a peer may have lost its person or its place in their card.
    pub(crate) needs_review: bool,
    /// True if a restore has unlinked devices in this run.
    pub(crate) is_restored: bool,
    /// True once a relay has stored our contact card in this run.
    pub(crate) is_card_stored: bool,
}

impl ContactBook {
    pub(crate) fn is_linked_device(&self) -> bool {
        self.devices.role != DeviceRole::Main
    }

    pub(crate) fn is_device(&self, identity: &IdentityKey) -> bool {
        self.devices.peers.contains(identity)
    }

    /// Returns true unless this node and the other are both main devices.
    pub(crate) fn is_between_devices(&self, other: &IdentityKey) -> bool {
        self.is_linked_device() || self.is_device(other)
    }

    /// Returns the entries of a person's linked devices.
    pub(crate) fn peers_of(&self, person: IdentityKey) -> impl Iterator<Item = &ContactState> {
        let peers = self.devices.peers.iter().filter(move |device| **device != person);
        peers.filter_map(|one| self.get(one)).filter(move |one| one.device_of == Some(person))
    }

    /// Returns the person for whom an endpoint may speak now.
    // req: DEV-07
    pub(crate) fn person_of(&self, endpoint: &IdentityKey) -> Option<IdentityKey> {
        let known = self.accepted(endpoint)?;
        let Some(person) = known.device_of else { return Some(*endpoint) };
        let is_valid = match self.accepted(&person).map(|theirs| &theirs.card) {
            _ if person == *endpoint => {
                matches!(self.devices.role, DeviceRole::Linked(of, _) if of == person)
            }
            // A card can list any key, so the device has to confirm it.
            Some(Some(card)) => {
                card.devices().contains(endpoint)
                    && known.any_card()?.claimed_person() == Some(person)
            }
            Some(None) => known.any_card()?.certificate()?.person == person,
            None => Some(person) == self.me,
        };
        is_valid.then_some(person)
    }

    /// Returns true if a body of this type is not exchanged with this entry at all.
    // req: DEV-08
    pub(crate) fn bars_type(&self, other: &IdentityKey, body_type: BodyType) -> bool {
        use BodyKind::{Card, ContactAccept, ContactRequest, Device, Receipt};
        matches!(self.devices.role, DeviceRole::Unlinked(_))
            || self.is_between_devices(other)
                && !matches!(
                    body_type.kind(),
                    Card | ContactAccept | ContactRequest | Device | Receipt
                )
    }

    /// Returns true if a linked device has to leave this person to the main device.
    // req: DEV-01
    pub(crate) fn lacks_devices(&self, other: &IdentityKey) -> bool {
        let Some(known) = self.get(other).filter(|_| self.is_linked_device()) else { return false };
        match known.any_card() {
            Some(card) => !card.has_feature(FEATURE_DEVICES),
            None => self.member_route(other).is_some_and(|card| card.details.devices.is_none()),
        }
    }

    /// Returns false while nothing may be sealed to this entry.
    pub(crate) fn may_seal_to(&self, other: &IdentityKey) -> bool {
        !matches!(self.devices.role, DeviceRole::Unlinked(_))
            && !self.lacks_devices(other)
            && (!self.is_device(other) || self.person_of(other).is_some())
    }
}

impl Mesh {
    /// Returns the user's identity, which on a linked device is not [`Self::me`].
    pub fn person(&self) -> IdentityKey {
        match self.contact_book.devices.role {
            DeviceRole::Main => self.me(),
            DeviceRole::Linked(person, _) | DeviceRole::Unlinked(person) => person,
        }
    }

    /// Returns true for a device of the user or of a contact, apart from a contact's main device.
    pub fn is_device(&self, identity: &IdentityKey) -> bool {
        self.contact_book.is_device(identity)
    }

    /// Returns true if the user or a contact has a linked device that is known here.
    pub fn has_device_peers(&self) -> bool {
        !self.contact_book.devices.peers.is_empty()
    }

    /// Returns true if this is a linked device, and a contact's program does not know those.
    pub fn lacks_devices(&self, contact: &IdentityKey) -> bool {
        self.contact_book.lacks_devices(contact)
    }

    /// Returns the user's name in our cards.
    pub fn own_name(&self) -> &str {
        &self.config.name
    }

    /// Returns the person of a main or linked device, if that is the user or an accepted contact.
    pub fn person_of(&self, endpoint: &IdentityKey) -> Option<IdentityKey> {
        self.contact_book.person_of(endpoint)
    }

    /// Returns the linked devices of the user or a contact that are known here.
    pub fn devices_of(&self, person: &IdentityKey) -> Vec<IdentityKey> {
        let peers = self.contact_book.peers_of(*person).map(|known| known.contact.identity);
        peers.filter(|device| self.person_of(device).is_some()).collect()
    }

    /// Returns the contact card of a main or linked device that may be written to.
    pub fn endpoint_card(&self, endpoint: &IdentityKey) -> Option<&Card> {
        self.person_of(endpoint).and(self.contact_book.get(endpoint)?.card.as_ref())
    }

    /// Returns the events since the last call. The driver handles them before it commits, because
    /// the commit acknowledges the items.
    pub fn take_device_news(&mut self) -> Vec<DeviceNews> {
        core::mem::take(&mut self.contact_book.devices.news)
    }

    /// Returns true if [`Self::take_device_news`] has something.
    pub const fn has_device_news(&self) -> bool {
        !self.contact_book.devices.news.is_empty()
    }

    /// Returns true if this is a linked device, and `identity` is its person.
    pub(crate) fn is_main_device(&self, identity: &IdentityKey) -> bool {
        matches!(self.contact_book.devices.role, DeviceRole::Linked(of, Some(_)) if of == *identity)
    }

    pub(crate) fn is_own_device(&self, endpoint: &IdentityKey) -> bool {
        self.is_device(endpoint) && self.person_of(endpoint) == Some(self.person())
    }
}
