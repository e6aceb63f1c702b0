//! The devices of fellow members, and the member cards that lead to them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_devices::Key;
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::{IdentityKey, MailboxKey};

use super::DeviceState;
use crate::{Driver, Engine};

impl DeviceState {
    /// Returns the linked devices as the user's member card lists them.
    pub(super) fn addresses(&self) -> Vec<DeviceAddress> {
        let none = |device| DeviceAddress::new(device, MailboxKey::from_bytes([0; 32]), [0; 32]);
        let all = self.stored.linked.iter();
        all.map(|(device, one)| one.address.map_or_else(|| none(*device), |(it, _)| it)).collect()
    }

    pub(crate) fn member_card(&self, device: &IdentityKey) -> Option<MemberCard> {
        MemberCard::parse_trusted(self.stored.member_cards.get(device)?).ok()
    }

    pub(crate) fn take_new_cards(&mut self) -> bool {
        core::mem::take(&mut self.exchange.has_new_cards)
    }
}

impl<D: Driver> Engine<D> {
    /// Returns a device's address in its person's member card, unless their contact card has
    /// stopped listing it.
    // req: DEV-07
    pub(super) fn address_in(
        &self,
        person: &IdentityKey,
        device: &IdentityKey,
    ) -> Option<DeviceAddress> {
        let listed = self.core.groups.cards().get(person)?.details.devices.as_ref()?;
        let is_denied =
            self.core.mesh.endpoint_card(person).is_some_and(|it| !it.devices().contains(device));
        listed.iter().find(|one| one.device == *device && !is_denied).copied()
    }

    /// Returns the people for whom an endpoint speaks. Member cards prove nothing about a device,
    /// so several can claim it.
    pub(super) fn owners_of(&self, endpoint: &IdentityKey) -> Vec<IdentityKey> {
        let groups = &self.core.groups;
        if let Some(person) = self.core.mesh.person_of(endpoint) {
            return vec![person];
        }
        if groups.iter().any(|group| group.names(endpoint)) {
            return vec![*endpoint];
        }
        let is_other = |person: &&IdentityKey| {
            **person != self.core.mesh.person() && !groups.is_retired(person)
        };
        let people = groups.cards().keys().filter(is_other);
        people.filter(|person| self.address_in(person, endpoint).is_some()).copied().collect()
    }

    /// Returns the devices of a member that get this device's copies.
    pub(crate) fn member_endpoints(&self, person: &IdentityKey) -> BTreeSet<IdentityKey> {
        let (mesh, groups) = (&self.core.mesh, &self.core.groups);
        let is_blocked = mesh.contact(person).is_some() && mesh.person_of(person).is_none();
        if *person == mesh.person() || is_blocked || groups.is_retired(person) {
            return BTreeSet::new();
        }
        let mut all = BTreeSet::from_iter(mesh.devices_of(person));
        let listed = groups.cards().get(person).and_then(|card| card.details.devices.as_ref());
        let devices = listed.into_iter().flatten().map(|address| address.device);
        all.extend(devices.filter(|device| self.owners_of(device).contains(person)));
        let has_main = self.is_linked_device() && (listed.is_some() || self.takes_messages(person));
        all.extend(has_main.then_some(*person));
        all
    }

    /// Adds the devices of the fellow members to what the state machine knows about them.
    pub(crate) fn add_member_devices(
        &mut self,
        cards: &mut BTreeMap<IdentityKey, Arc<MemberCard>>,
        fellows: &mut BTreeSet<IdentityKey>,
    ) {
        let mut known = BTreeSet::from([self.core.mesh.me()]);
        for person in fellows.clone().into_iter().filter(|one| *one != self.core.mesh.person()) {
            let listed = cards.get(&person).and_then(|card| card.details.devices.clone());
            for address in listed.into_iter().flatten() {
                let device = address.device;
                let card = self
                    .core
                    .devices
                    .member_card(&device)
                    .filter(|it| it.mailbox == address.mailbox);
                if self.address_in(&person, &device).is_some() && !cards.contains_key(&device) {
                    cards.extend(card.map(|card| (device, Arc::new(card))));
                    fellows.insert(device);
                    known.insert(device);
                }
            }
        }
        let state = &mut self.core.devices;
        state.stored.member_cards.retain(|device, _| known.contains(device));
        state.awake.extend(state.stalled.keys());
        state.exchange.has_progress = true;
    }

    /// Stores a member card and returns true, if it is that of a member's device.
    pub(crate) fn learn_device_card(&mut self, card: &MemberCard) -> bool {
        let device = card.identity;
        if self.core.groups.iter().any(|group| group.names(&device))
            || self.owners_of(&device).iter().all(|owner| *owner == device)
        {
            return false;
        }
        let state = &mut self.core.devices;
        if state
            .member_card(&device)
            .is_none_or(|old| old.seq < card.seq || old.mailbox != card.mailbox)
        {
            state.stored.member_cards.put(device, card.as_bytes().to_vec());
            state.exchange.has_new_cards = true;
        }
        true
    }

    /// Stores this linked device's own member card, and tells the main device where it is.
    pub(crate) fn set_own_device_card(&mut self, card: &MemberCard) {
        let before = self.own_address().map(|(address, _)| address);
        self.core.devices.stored.member_cards.put(card.identity, card.as_bytes().to_vec());
        if self.own_address().map(|(address, _)| address) != before {
            self.mark_for_main(Key::Address(()));
        }
    }

    /// A relay refuses packets for a mailbox that it has not registered, so that comes first.
    pub(super) fn own_address(&self) -> Option<(DeviceAddress, u64)> {
        let card = self.core.devices.member_card(&self.core.mesh.me())?;
        let address = DeviceAddress::new(card.identity, card.mailbox, card.details.read_key);
        (!card.details.relays.is_empty()).then_some((address, card.seq))
    }

    pub(super) fn receive_address(&mut self, device: IdentityKey, new: (DeviceAddress, u64)) {
        let state = &mut self.core.devices;
        if let Some(linked) = state.stored.linked.edit(&device).filter(|_| new.0.device == device)
            && linked.address.is_none_or(|(_, seq)| seq < new.1)
        {
            linked.address = Some(new);
            self.core.mesh.set_device_addresses(state.addresses());
        }
    }
}
