//! Groups across devices: the replica for the user's own, and copies for the members'.

use std::collections::BTreeSet;

use tortalk_devices::{Item, Key};
use tortalk_groups::{DeviceNews, Event, Group, Item as GroupItem, Operation, Packet, Payload};
use tortalk_model::{IdentityKey, MessageId, SignedHash};
use tortalk_records::Replica;
use tortalk_store::{Change, StoreError};

use super::building::Built;
use crate::{Batch, Driver, Engine};

pub(super) const NO_GROUP: IdentityKey = IdentityKey::from_bytes([0; 32]);

impl<D: Driver> Engine<D> {
    /// Marks everything about the groups for a new linked device.
    pub(super) fn mark_groups_for(&mut self, device: IdentityKey) {
        for id in Vec::from_iter(self.core.groups.iter().map(Group::id)) {
            self.mark_group_state(device, id, &[], true);
        }
    }

    pub(super) fn mark_group_state(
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
        keys.extend([Key::Picture(id), Key::Confirmed(id)].into_iter().filter(|_| is_own));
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
                DeviceNews::Confirmed(id) if is_main => self.mark_confirmed(id),
                _ => {}
            }
        }
        Ok(())
    }

    /// Keeps one item under way at most, or a large group would fill a closed phone's window.
    // req: DEV-46
    fn mark_confirmed(&mut self, id: IdentityKey) {
        for device in self.own_devices() {
            let state = &mut self.core.devices;
            state.exchange.confirmations_sent.remove(&(device, id));
            if state.stored.outbox.get(&device, Key::Confirmed(id)).is_none() {
                state.mark(device, Key::Confirmed(id));
            }
        }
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
                matches!(&event.payload, Payload::Control(Operation::Remove(one)) if one == person)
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
        let me = self.core.mesh.person();
        let seq = self.core.groups.cards().get(&me).map(|card| card.seq);
        for to in all {
            // The main devices may not have exchanged the card, which names a file's relay.
            if to != me && self.core.devices.exchange.greeted.insert(to, seq) != Some(seq) {
                self.core.devices.mark(to, Key::Member((id, me)));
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
            Key::Confirmed(id) if is_own => {
                let all = Some(groups.get(id)?.own_confirmations()).filter(|it| !it.is_empty())?;
                Built::of(&Item::Confirmed((*id, all)))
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
}

fn packet_item(group: IdentityKey, items: Vec<GroupItem>) -> Built {
    if items.is_empty() {
        return Built::default();
    }
    Built { group: Some(group), ..Built::of(&Item::Group(Packet::new(group, items).to_bytes())) }
}
