//! Groups across devices: the replica for the user's own, and copies for the members'.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use tortalk_devices::{Carrier, Item, Key, bell_key};
use tortalk_groups::{DeviceNews, Event, Group, Item as GroupItem, Packet, Payload, Reception};
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::envelope::Urgency;
use tortalk_model::limits::devices::{DEVICE_ITEMS_BYTES_MAX, DEVICE_MESSAGE_COST};
use tortalk_model::{EnvelopeId, IdentityKey, MailboxKey, MessageId, MonoMillis, SignedHash};
use tortalk_records::{PacketRoute, Replica};
use tortalk_seal::DeviceBody;
use tortalk_store::{Change, StoreError};

use super::DeviceState;
use super::building::Built;
use crate::{Batch, Driver, Engine};

/// The packets that wait for an event or a card, and their bytes.
const EARLY_MAX: (usize, usize) = (256, 1024 * 1024);
/// The time for which they wait, and for which a packet waits for a route. The main devices
/// deliver whatever is given up.
const PATIENCE: Duration = Duration::from_secs(600);
const ROUTE_RETRY: Duration = Duration::from_secs(5);
/// A device is asked for missing events, and answered, at most this often.
const ASK_EVERY: Duration = Duration::from_secs(10);
const NO_GROUP: IdentityKey = IdentityKey::from_bytes([0; 32]);

/// What this run knows about the exchange of copies.
#[derive(Default)]
pub(super) struct Exchange {
    early: VecDeque<(MonoMillis, IdentityKey, Packet)>,
    /// True if an event or a card has arrived since they were last tried.
    has_progress: bool,
    /// The devices that were sent the user's member card.
    greeted: BTreeSet<IdentityKey>,
    /// When each device was last asked (true) or answered (false) about a group.
    asked: BTreeMap<(IdentityKey, IdentityKey, bool), MonoMillis>,
    /// The user's messages whose label has changed.
    relabelled: BTreeSet<MessageId>,
    /// True if the state machine lacks a member card of a device.
    has_new_cards: bool,
}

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

    pub(crate) fn wake(&mut self, device: IdentityKey) {
        self.awake.extend((self.stored.outbox.count(&device) > 0).then_some(device));
    }

    pub(crate) fn take_relabelled(&mut self) -> BTreeSet<MessageId> {
        core::mem::take(&mut self.exchange.relabelled)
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

    /// Marks everything about the groups for a new linked device.
    pub(super) fn mark_groups_for(&mut self, device: IdentityKey) {
        for id in Vec::from_iter(self.core.groups.iter().map(Group::id)) {
            self.mark_group_state(device, id, &[], true);
        }
    }

    fn mark_group_state(
        &mut self,
        to: IdentityKey,
        id: IdentityKey,
        heads: &[SignedHash],
        is_own: bool,
    ) {
        let Some(group) = self.core.groups.get(&id) else { return };
        let controls = group.controls_after(heads).into_iter();
        let mut keys = Vec::from_iter(controls.map(|hash| Key::Control((id, *hash.as_bytes()))));
        if keys.is_empty() {
            return;
        }
        let people = group.people().copied().chain([self.core.mesh.person()]);
        let people = people.filter(|one| is_own || group.state().members.contains(one));
        keys.extend(people.map(|one| Key::Member((if is_own { NO_GROUP } else { id }, one))));
        keys.extend(is_own.then_some(Key::Picture(id)));
        keys.into_iter().for_each(|key| self.core.devices.mark(to, key));
    }

    /// Marks what has happened in the groups.
    pub(super) fn follow_group_news(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let is_main = !self.is_linked_device();
        for news in self.core.groups.take_device_news() {
            match news {
                DeviceNews::Written(event, shown) => {
                    self.mark_group_copies(batch, &event, shown)?
                }
                DeviceNews::Control(id, hash, is_own) if is_main => {
                    let key = Key::Control((id, *hash.as_bytes()));
                    self.mark_own(key, None);
                    let group = self.core.groups.get(&id).filter(|_| is_own);
                    let people = Vec::from_iter(group.into_iter().flat_map(Group::people).copied());
                    let people = people.iter().filter(|one| self.gets_control(one, &id, &hash));
                    for to in Vec::from_iter(people.flat_map(|one| self.member_endpoints(one))) {
                        self.core.devices.mark(to, key);
                    }
                }
                DeviceNews::Person(person) if is_main => {
                    self.mark_own(Key::Member((NO_GROUP, person)), None)
                }
                DeviceNews::Picture(id) if is_main => self.mark_own(Key::Picture(id), None),
                _ => {}
            }
        }
        Ok(())
    }

    /// Marks the groups that are gone, and rings for the messages whose authors cannot.
    pub(crate) fn follow_group_changes(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if self.is_linked_device() || self.own_devices().is_empty() {
            return Ok(());
        }
        let changes = self.core.groups.changes();
        let is_gone = |id: &&IdentityKey| !self.core.groups.iter().any(|group| group.id() == **id);
        let gone = Vec::from_iter(changes.groups.iter().filter(is_gone).copied());
        gone.into_iter().for_each(|id| self.mark_own(Key::Gone(id), None));
        for change in self.core.store.changes().to_vec() {
            let Change::Added(id) = change else { continue };
            let Some((replica, _)) = self.core.store.replica(&id)? else { continue };
            if let Some(part) = &replica.annotations.group
                && (part.event.is_empty()
                    || !self.gets_copies_from(&part.author, replica.is_timed()))
            {
                self.ring_own(batch, id)?;
            }
        }
        Ok(())
    }

    /// Returns true if copies pass between the devices of the user and those of a member.
    pub(super) fn gets_copies_from(&self, person: &IdentityKey, is_timed: bool) -> bool {
        let card = self.core.groups.cards().get(person);
        self.takes_messages(person)
            || !is_timed && card.is_some_and(|it| it.details.devices.is_some())
    }

    fn gets_control(&self, person: &IdentityKey, id: &IdentityKey, hash: &SignedHash) -> bool {
        self.core.groups.get(id).is_some_and(|group| {
            let is_removed = |event: &Event| {
                matches!(&event.payload, Payload::Control(tortalk_groups::Operation::Remove(one)) if one == person)
            };
            group.state().members.contains(person) || group.control(hash).is_some_and(is_removed)
        })
    }

    // req: DEV-28
    fn mark_group_copies(
        &mut self,
        batch: &mut Batch<D>,
        event: &Event,
        shown: MessageId,
    ) -> Result<(), StoreError> {
        let (id, key) = (event.stamp.group, Key::Copy((shown, event.id())));
        let members = self.core.groups.get(&id).map(|group| group.state().members.clone());
        let mut all = BTreeSet::from_iter(
            members.iter().flatten().flat_map(|one| self.member_endpoints(one)),
        );
        // A deletion leaves no event in its message, where the main device finds the others.
        all.extend(
            (event.is_deletion() && self.is_linked_device()).then(|| self.core.mesh.person()),
        );
        let kept = if event.is_deletion() { event.as_bytes().to_vec() } else { Vec::new() };
        for to in all {
            if !self.takes_messages(&to) && self.core.devices.exchange.greeted.insert(to) {
                self.core.devices.mark(to, Key::Member((id, self.core.mesh.person())));
            }
            self.core.devices.stored.outbox.mark(to, key, |mark| mark.event.clone_from(&kept));
            self.core.devices.awake.insert(to);
            let is_shared = self.core.store.replica(&shown)?.is_some_and(|(replica, _)| {
                self.build_group_copy(to, (shown, shown), Some(&replica)).is_some()
            });
            if shown == event.id() && is_shared {
                self.ring(batch, to, key)?;
            }
        }
        Ok(())
    }

    // req: DEV-28
    pub(super) fn build_group_copy(
        &self,
        to: IdentityKey,
        (shown, id): (MessageId, MessageId),
        target: Option<&Replica>,
    ) -> Option<Built> {
        let part = target.and_then(|replica| replica.annotations.group.as_ref());
        let original = part.and_then(|part| Event::parse(&part.event).ok());
        let kept =
            self.core.devices.stored.outbox.get(&to, Key::Copy((shown, id))).map(|it| &it.event);
        let actions = part.into_iter().flat_map(|part| &part.actions).map(|action| &action.event);
        let mut events =
            kept.into_iter().chain(actions).filter_map(|bytes| Event::parse(bytes).ok());
        let event =
            original.clone().filter(|_| shown == id).or_else(|| events.find(|it| it.id() == id))?;
        let group = self.core.groups.get(&event.stamp.group)?;
        let is_reader = |person: &IdentityKey| {
            *person == self.core.mesh.person()
                || self.member_endpoints(person).contains(&to)
                    && group.shares_with(person, &event, original.as_ref())
        };
        let built = packet_item(group.id(), vec![GroupItem::Event(event.as_bytes().to_vec())]);
        let target = target.filter(|_| !event.is_deletion());
        self.owners_of(&to)
            .iter()
            .any(is_reader)
            .then(|| target.into_iter().fold(built, Built::with_content))
    }

    pub(super) fn build_group_state(&self, to: IdentityKey, key: Key) -> Option<Built> {
        let (groups, owners) = (&self.core.groups, self.owners_of(&to));
        let is_own = owners.contains(&self.core.mesh.person());
        let is_member = |id| {
            groups
                .get(id)
                .is_some_and(|it| owners.iter().any(|one| it.state().members.contains(one)))
        };
        Some(match &key {
            Key::Member((id, person)) if is_own || is_member(id) => {
                packet_item(*id, groups.items_about(person))
            }
            Key::Control((id, hash)) => {
                let hash = SignedHash::from_bytes(*hash);
                let event = groups.get(id)?.control(&hash)?;
                let is_meant = is_own || owners.iter().any(|one| self.gets_control(one, id, &hash));
                packet_item(
                    *id,
                    vec![GroupItem::Event(is_meant.then(|| event.as_bytes().to_vec())?)],
                )
            }
            Key::Picture(id) => {
                packet_item(*id, vec![GroupItem::Avatar(groups.get(id)?.avatar()?.to_vec())])
            }
            Key::Heads(id) => {
                let heads = groups.get(id).map(Group::heads).unwrap_or_default();
                Built { group: Some(*id), ..Built::of(&Item::Heads((*id, heads))) }
            }
            Key::Gone(id) if !groups.iter().any(|group| group.id() == *id) => {
                Built::of(&Item::Gone(*id))
            }
            _ => return None,
        })
    }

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

fn packet_item(group: IdentityKey, items: Vec<GroupItem>) -> Built {
    if items.is_empty() {
        return Built::default();
    }
    Built { group: Some(group), ..Built::of(&Item::Group(Packet::new(group, items).to_bytes())) }
}
