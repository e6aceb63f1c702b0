//! Runs the groups beside the state machine, in the same transaction.

mod appearances;
mod catching_up;
mod faces;
mod host;
mod items;
mod joining;
mod lines;
mod members;
mod mention_input;
mod mentions;
mod names;
mod offers;
mod pins;
mod requests;
mod room;
mod views;

use std::sync::Arc;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::MessageChange;
use tortalk_groups::Groups;
use tortalk_mesh::{Input, Keyring, PacketNews};
use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_records::Write;
use tortalk_seal::Body;
use tortalk_store::{Change, Store, StoreError};

use crate::devices::DeviceState;
use crate::{Batch, Driver, Engine};

pub(crate) use appearances::{Appearances, Look};
pub(crate) use catching_up::CatchingUp;
pub(crate) use faces::digits_among;
pub(crate) use joining::{describe_link, link_title};
pub(crate) use mentions::replace;
pub(crate) use requests::answer;

pub(crate) fn load(
    store: &Store,
    keyring: &Keyring,
    devices: &DeviceState,
) -> Result<Groups, StoreError> {
    let records = store.group_records()?;
    Ok(match devices.role() {
        Some(role) => Groups::load(role.person, &[], &records).into_replica(),
        None => Groups::load(keyring.identity.public(), &keyring.recovery.earlier, &records),
    })
}

impl<D: Driver> Engine<D> {
    /// Gives a new state machine the packets of the last one.
    pub(crate) fn resume_packets(&mut self) {
        self.transfers.forget_group_routes();
        for (to, id) in self.core.groups.held_packets() {
            self.core.mesh.resume_packet(to, id);
        }
        for id in self.core.groups.packets_for_carriers() {
            self.core.mesh.keep_from_relays(id);
        }
        // Contact requests to members may be due at once.
        self.supply_members();
    }

    pub(crate) fn groups_deadline(&self, now: MonoMillis) -> MonoMillis {
        // A new limit, or the clearing of a long chat, makes room outside a batch.
        let has_new_room = || self.groups_with_new_room().is_ok_and(|found| !found.is_empty());
        if self.core.mesh.has_packet_news() || has_new_room() {
            now
        } else {
            self.core.groups.deadline()
        }
    }

    pub(crate) fn queue_for_groups(&self, batch: &mut Batch<D>, writes: &[Write]) {
        if self.core.groups.iter().next().is_some() {
            let matters = |write: &&Write| match write {
                Write::DeleteMessage(_)
                | Write::ClearConversation(_)
                | Write::SetPlacement { .. }
                | Write::PutContact(_) => true,
                Write::PutIncoming(message) => matches!(message.body, Body::ResendRequest(_)),
                _ => false,
            };
            batch.for_groups.extend(writes.iter().filter(matters).cloned());
        }
    }

    /// Hands the groups the batch's packets and writes, and sends what they have to say.
    pub(crate) fn settle_groups(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let news = self.core.mesh.take_packet_news(self.driver.now());
        let news = self.without_device_packets(batch, news)?;
        let writes = core::mem::take(&mut batch.for_groups);
        self.with_groups(batch, |groups, host| {
            writes.iter().for_each(|write| groups.on_write(host, write));
            let mut sent_at = host.now().wall;
            for one in news {
                match one {
                    PacketNews::Dated(at) => sent_at = at,
                    PacketNews::Received(sender, packet) => {
                        groups.receive_dated(host, (sender, sent_at), &packet);
                    }
                    PacketNews::Delayed(to) => groups.on_delayed(&to),
                    PacketNews::Unopened => groups.on_unopened(),
                    PacketNews::Taken(to, id) => groups.on_taken(host, &to, id),
                    PacketNews::Lost(to, id) => groups.on_lost(host, &to, id),
                    PacketNews::Outdated(to, id) => groups.on_outdated(&to, id),
                    PacketNews::LinkChanged(person) => groups.on_link_changed(&person),
                    PacketNews::Card(card) => groups.learn_card(host, *card),
                    _ => {}
                }
            }
            groups.keep_up(host);
        })?;
        self.retry_early_packets(batch)?;
        self.use_new_room(batch)?;
        self.follow_file_news(batch)?;
        self.review_relay_loans(batch)?;
        if self.core.groups.needs_card() && self.check_linked().is_ok() {
            self.refresh_member_card(batch)?;
        }
        self.supply_members();
        self.with_groups(batch, |groups, host| groups.flush(host))
    }

    /// Handles the news that concerns linked devices, and returns the rest.
    fn without_device_packets(
        &mut self,
        batch: &mut Batch<D>,
        news: Vec<PacketNews>,
    ) -> Result<Vec<PacketNews>, StoreError> {
        let mut rest = Vec::new();
        for one in news {
            match &one {
                PacketNews::Received(sender, packet)
                    if self.receive_device_packet(batch, *sender, packet)? =>
                {
                    continue;
                }
                PacketNews::Card(card) if self.learn_device_card(card) => continue,
                PacketNews::Taken(_, id) => self.on_packet_taken(id),
                PacketNews::Lost(_, id) | PacketNews::Outdated(_, id) => self.on_packet_lost(id),
                PacketNews::LinkChanged(peer) => self.core.devices.wake(*peer),
                _ => {}
            }
            rest.push(one);
        }
        Ok(rest)
    }

    fn supply_members(&mut self) {
        let has_new_cards = self.core.devices.take_new_cards();
        let fellows = self.core.groups.take_fellows();
        if let Some(mut fellows) =
            fellows.or_else(|| has_new_cards.then(|| self.core.groups.fellows()))
        {
            let mut cards = self.core.groups.usable_cards();
            self.add_member_devices(&mut cards, &mut fellows);
            self.core.mesh.set_members(cards, fellows);
            self.core.mesh.set_join_links(self.core.groups.applications().map(|one| &one.link));
        }
    }

    pub(crate) fn emit_group_changes(&mut self) {
        let changes = self.core.groups.take_changes();
        self.emit_changes(changes.groups.into_iter().map(Change::Conversation).collect());
        for id in changes.messages.into_iter().chain(self.core.devices.take_relabelled()) {
            match self.item(&id) {
                Ok(Some(item)) => self.emit(NodeEvent::GroupItem {
                    change: MessageChange::Delivery,
                    item: Box::new(item),
                }),
                Ok(None) => {}
                Err(error) => self.on_read_error(error),
            }
        }
    }

    /// Renders a change of a group's conversation as an event that no older client knows.
    pub(crate) fn render_group_change(
        &mut self,
        id: &IdentityKey,
        change: Change,
    ) -> Result<NodeEvent, StoreError> {
        let identity = id.to_string();
        Ok(match change {
            Change::Deleted(_, message) => {
                NodeEvent::GroupItemDeleted { identity, message_id: Some(message.to_string()) }
            }
            Change::Cleared(_) => NodeEvent::GroupItemDeleted { identity, message_id: None },
            _ => NodeEvent::Group { identity, group: self.group_line(id)? },
        })
    }

    fn refresh_member_card(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let now = self.driver.now();
        // After a disk error the last key stays in use, and the other keys report the cause.
        if let Ok(tortalk_profile::sealing::Rotation::Rotated(_)) =
            self.driver.keys().rotate_member_key_if_due(now.wall, &mut *self.entropy)
        {
            self.reload_keyring();
            self.step(batch, Input::KeyringChanged(Arc::clone(&self.core.keyring)))?;
        }
        let (me, core) = (self.core.mesh.me(), &self.core);
        let of_device = core.devices.role().and_then(|_| core.devices.member_card(&me));
        let last =
            of_device.as_ref().or_else(|| self.core.groups.cards().get(&me).map(Arc::as_ref));
        let Some((card, ready)) = self.core.mesh.refresh_member_card(last, now, &self.core.store)
        else {
            return Ok(());
        };
        self.absorb(batch, ready)?;
        if self.is_linked_device() {
            self.set_own_device_card(&card);
            return Ok(());
        }
        self.with_groups(batch, |groups, host| groups.set_own_card(host, card))
    }
}
