//! Copies in the packets of a group, and those that arrive before what they follow.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_devices::{Carrier, Item, Key, bell_key};
use tortalk_groups::{Confirmations, Event, Item as GroupItem, Packet, Reception};
use tortalk_model::envelope::Urgency;
use tortalk_model::limits::devices::{DEVICE_ITEMS_BYTES_MAX, DEVICE_MESSAGE_COST};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, MonoMillis};
use tortalk_records::PacketRoute;
use tortalk_seal::DeviceBody;
use tortalk_store::{Rows, StoreError};

use super::DeviceState;
use super::groups::NO_GROUP;
use crate::{Batch, Driver, Engine};

/// The packets that wait for an event or a card, and their bytes.
const EARLY_MAX: (usize, usize) = (256, 1024 * 1024);
/// The time for which they wait, and for which a packet waits for a route. The main devices
/// deliver whatever is given up.
const PATIENCE: Duration = Duration::from_secs(600);
const ROUTE_RETRY: Duration = Duration::from_secs(5);
/// A device is asked for missing events, and answered, at most this often.
const ASK_EVERY: Duration = Duration::from_secs(10);
/// The newest messages of a group whose new label is announced. Others get it when they are read.
const RELABELLED_MAX: usize = 200;

/// What this run knows about the exchange of copies.
#[derive(Default)]
pub(super) struct Exchange {
    early: VecDeque<(MonoMillis, IdentityKey, Packet)>,
    /// True if an event or a card has arrived since they were last tried.
    pub(super) has_progress: bool,
    /// The sequence of the user's member card that each device was last sent.
    pub(super) greeted: BTreeMap<IdentityKey, Option<u64>>,
    /// When each device was last asked (true) or answered (false) about a group.
    asked: BTreeMap<(IdentityKey, IdentityKey, bool), MonoMillis>,
    /// The user's messages whose label has changed.
    relabelled: BTreeSet<MessageId>,
    /// The own devices and the groups whose confirmations have not changed since they were sent.
    pub(super) confirmations_sent: BTreeSet<(IdentityKey, IdentityKey)>,
    /// True if the state machine lacks a member card of a device.
    pub(super) has_new_cards: bool,
}

impl DeviceState {
    pub(crate) fn wake(&mut self, device: IdentityKey) {
        self.awake.extend((self.stored.outbox.count(&device) > 0).then_some(device));
    }

    pub(crate) fn take_relabelled(&mut self) -> BTreeSet<MessageId> {
        core::mem::take(&mut self.exchange.relabelled)
    }
}

impl<D: Driver> Engine<D> {
    /// Sends one packet to an endpoint that takes no device messages. Returns true if more may be
    /// due.
    pub(super) fn send_next_packet(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
    ) -> Result<bool, StoreError> {
        let (mesh, now) = (&self.core.mesh, self.driver.now());
        // The card of a contact who has yet to accept, or our own certificate, is still to come.
        let may_wait = mesh.is_device(&to)
            || mesh.person_of(&to).is_some()
                && !mesh.lacks_devices(&to)
                && mesh.endpoint_card(&to).is_none_or(|_| self.is_linked_device());
        let since = self.core.devices.stalled.get(&to).map_or(now.mono, |(since, _)| *since);
        let is_given_up = now.mono.since(since) >= PATIENCE;
        let (mut group, mut keys, mut items) = (None, Vec::new(), Vec::new());
        for key in Vec::from_iter(self.core.devices.stored.outbox.due(&to)) {
            let built = self.build(to, key)?;
            let is_private =
                built.group.is_none() && (!built.items.is_empty() || key == Key::Hello(()));
            // A packet for a device has neither a key chain nor a daily key.
            // req: DEV-28
            let fits =
                built.flags & DeviceBody::TIMED == 0 && built.items.len() <= DEVICE_ITEMS_BYTES_MAX;
            if is_private && may_wait {
                continue;
            } else if built.group.is_none() || !fits || is_given_up {
                self.core.devices.stored.outbox.sent(to, key, &[]);
            } else if group.is_none_or(|id| Some(id) == built.group)
                && items.len() + built.items.len() <= DEVICE_ITEMS_BYTES_MAX
            {
                group = built.group;
                items.extend(built.items);
                keys.push(key);
            }
        }
        self.core.devices.stalled.remove(&to);
        let Some(group) = group else { return Ok(false) };
        if self.send_packet(batch, (to, group), &keys, items)? {
            return Ok(true);
        }
        self.core.devices.stalled.insert(to, (since, now.mono + ROUTE_RETRY));
        for person in self.owners_of(&to) {
            let relays =
                self.core.groups.cards().get(&person).map(|card| card.details.relays_for([]));
            match self.address_in(&person, &to).zip(relays) {
                Some((address, _)) if address.read_key == [0; 32] => {}
                Some((address, relays)) => self.core.mesh.fetch_device_card(address, &relays, now),
                None => self.core.mesh.fetch_member_card(&to, now),
            }
        }
        Ok(false)
    }

    fn send_packet(
        &mut self,
        batch: &mut Batch<D>,
        (to, group): (IdentityKey, IdentityKey),
        keys: &[Key],
        items: Vec<u8>,
    ) -> Result<bool, StoreError> {
        let (now, cost) = (self.driver.now(), DEVICE_MESSAGE_COST + items.len());
        if self.core.mesh.packet_route(&to, now) == PacketRoute::Missing
            || !self.core.devices.stored.outbox.has_room(&to)
        {
            return Ok(false);
        }
        let mut urgency = Urgency::Quiet;
        for key in keys {
            if self.ring_if_owed(batch, to, *key)? {
                urgency = Urgency::Normal;
            }
        }
        let packet = Packet::new(group, vec![GroupItem::Device(items)]).to_bytes();
        let Some((id, ready)) =
            self.core.mesh.send_packet(to, packet, urgency, 0, now, &self.core.store)
        else {
            return Ok(false);
        };
        let carriers = [Carrier::new(*id.as_bytes(), true, cost)];
        keys.iter().for_each(|key| self.core.devices.stored.outbox.sent(to, *key, &carriers));
        self.absorb(batch, ready).map(|()| true)
    }

    pub(super) fn send_bell_packet(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
        id: MessageId,
    ) -> Result<(), StoreError> {
        let has_push = self.core.devices.member_card(&to).is_some_and(|card| card.details.has_push);
        let packet = Packet::new(NO_GROUP, vec![GroupItem::Device(Vec::new())]).to_bytes();
        let (bell, now) = ((packet, bell_key(&id, &to)), self.driver.now());
        let sent =
            has_push.then(|| self.core.mesh.send_bell_packet(to, bell, now, &self.core.store));
        sent.flatten().map_or(Ok(()), |(_, ready)| self.absorb(batch, ready))
    }

    /// Ends a packet that its recipient or their relay has taken, if it is one for a device.
    pub(crate) fn on_packet_taken(&mut self, id: &EnvelopeId) {
        let state = &mut self.core.devices;
        let Some((to, keys)) = state.stored.outbox.flight(id.as_bytes()) else { return };
        state.exchange.relabelled.extend(keys.iter().filter_map(Key::content_of));
        state.awake.insert(to);
        state.stored.outbox.land(id.as_bytes(), |_| false);
    }

    /// Sends the contents of a packet again after a pause, if it is one for a device.
    pub(crate) fn on_packet_lost(&mut self, id: &EnvelopeId) {
        let (state, now) = (&mut self.core.devices, self.driver.now().mono);
        if let Some((to, _)) = state.stored.outbox.flight(id.as_bytes()) {
            state.stored.outbox.land(id.as_bytes(), |_| true);
            state.stalled.entry(to).or_insert((now, now)).1 = now + ROUTE_RETRY;
        }
    }

    pub(super) fn report_group_delivery(&mut self, message: MessageId) {
        self.core.devices.exchange.relabelled.insert(message);
    }

    /// Takes a group's confirmations from the main device, and shows the labels that they change.
    pub(super) fn merge_confirmations(
        &mut self,
        batch: &mut Batch<D>,
        id: IdentityKey,
        all: &[Confirmations],
    ) -> Result<(), StoreError> {
        let mut own = Vec::new();
        for entry in self.core.store.timeline(Some(&id), Rows::ALL, RELABELLED_MAX)? {
            let part = entry.annotations.group.filter(|part| part.is_own);
            own.extend(part.and_then(|part| Event::parse(&part.event).ok()));
        }
        let progress = |engine: &Self| {
            let group = engine.core.groups.get(&id);
            Vec::from_iter(own.iter().map(|event| group.map(|group| group.progress(event))))
        };
        let before = progress(self);
        self.with_groups(batch, |groups, host| groups.merge_confirmations(host, &id, all))?;
        let changed = own.iter().zip(before).zip(progress(self)).filter(|((_, a), b)| a != b);
        self.core.devices.exchange.relabelled.extend(changed.map(|((event, _), _)| event.id()));
        self.views.invalidate_all();
        Ok(())
    }

    /// Handles a packet and returns true, if it is one from or for a linked device.
    pub(crate) fn receive_device_packet(
        &mut self,
        batch: &mut Batch<D>,
        sender: IdentityKey,
        bytes: &[u8],
    ) -> Result<bool, StoreError> {
        let Some(items) = Packet::device_items(bytes) else { return Ok(self.is_linked_device()) };
        // The user's own devices have a better route, which a stolen one loses at once.
        if self.check_linked().is_ok() && !self.own_devices().contains(&sender) {
            for item in Item::parse_all(items).into_iter().flatten() {
                self.receive_group_item(batch, sender, item)?;
            }
        }
        Ok(true)
    }

    // req: DEV-29
    pub(super) fn receive_group_item(
        &mut self,
        batch: &mut Batch<D>,
        sender: IdentityKey,
        item: Item,
    ) -> Result<(), StoreError> {
        match item {
            Item::Group(bytes) => {
                let Ok(packet) = Packet::parse(&bytes) else { return Ok(()) };
                if self.apply_packet(batch, sender, &packet)? == Reception::Early {
                    self.keep_early(sender, packet);
                }
            }
            Item::Heads((id, heads)) => {
                let owners = self.owners_of(&sender);
                let is_own = owners.contains(&self.core.mesh.person());
                let members = self.core.groups.get(&id).map(|group| &group.state().members);
                let is_member =
                    members.is_some_and(|all| owners.iter().any(|one| all.contains(one)));
                if (is_own || is_member) && self.may_ask_again((sender, id, false)) {
                    self.mark_group_state(sender, id, &heads, is_own);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn apply_packet(
        &mut self,
        batch: &mut Batch<D>,
        sender: IdentityKey,
        packet: &Packet,
    ) -> Result<Reception, StoreError> {
        let mut owners = Vec::from_iter(self.owners_of(&sender).into_iter().map(Some));
        owners.extend(owners.is_empty().then_some(None));
        let (revision, mut result) = (self.core.groups.revision(), Reception::Done);
        for owner in owners {
            if self.with_groups(batch, |groups, host| groups.receive_copies(host, owner, packet))?
                == Reception::Early
            {
                result = Reception::Early;
            }
        }
        self.core.devices.exchange.has_progress |= self.core.groups.revision() != revision;
        Ok(result)
    }

    fn may_ask_again(&mut self, about: (IdentityKey, IdentityKey, bool)) -> bool {
        let (asked, now) = (&mut self.core.devices.exchange.asked, self.driver.now().mono);
        asked.retain(|_, at| now.since(*at) < ASK_EVERY);
        let is_due = !asked.contains_key(&about) && asked.len() < EARLY_MAX.0;
        asked.extend(is_due.then_some((about, now)));
        is_due
    }

    fn keep_early(&mut self, sender: IdentityKey, packet: Packet) {
        let (id, owners) = (packet.group, self.owners_of(&sender));
        let is_known = self.core.groups.get(&id).is_some() && !owners.is_empty();
        if (is_known || owners == [self.core.mesh.person()])
            && self.may_ask_again((sender, id, true))
        {
            self.core.devices.mark(sender, Key::Heads(id));
        }
        let early = &mut self.core.devices.exchange.early;
        early.push_back((self.driver.now().mono, sender, packet));
        while early.len() > EARLY_MAX.0
            || early.iter().map(|it| it.2.to_bytes().len()).sum::<usize>() > EARLY_MAX.1
        {
            early.pop_front();
        }
    }

    /// Tries the waiting packets again until none succeeds.
    pub(crate) fn retry_early_packets(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let (exchange, now) = (&mut self.core.devices.exchange, self.driver.now().mono);
        exchange.early.retain(|(at, ..)| now.since(*at) < PATIENCE);
        // An action may wait for a message, which changes no revision.
        exchange.has_progress |= !self.core.store.changes().is_empty();
        while core::mem::take(&mut self.core.devices.exchange.has_progress) {
            for (at, sender, packet) in core::mem::take(&mut self.core.devices.exchange.early) {
                if self.apply_packet(batch, sender, &packet)? == Reception::Early {
                    self.core.devices.exchange.early.push_back((at, sender, packet));
                }
            }
        }
        Ok(())
    }
}
