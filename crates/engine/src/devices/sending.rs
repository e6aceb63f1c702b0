//! Packs the due marks into device messages or packets, and follows them until they are confirmed.

use core::time::Duration;

use tortalk_devices::{Carrier, Key, Parts};
use tortalk_groups::Event;
use tortalk_mesh::{DeviceCommand, DeviceRole, Read as _};
use tortalk_model::limits::FEATURE_DEVICES;
use tortalk_model::limits::devices::{DEVICE_ITEMS_BYTES_MAX, DEVICE_MESSAGE_COST};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, UnixMillis};
use tortalk_records::{Evidence, OutgoingMessage, Progress, Write};
use tortalk_seal::{Body, DeviceBody, stored_fields};
use tortalk_store::StoreError;

use super::Touch;
use super::building::Built;
use crate::{Batch, Driver, Engine};

/// The messages per commit, so that a first sync does not hold up other work.
const MESSAGES_PER_BATCH: usize = 16;
/// The marks that are looked at for one message.
const MARKS_PER_MESSAGE: usize = 1024;
/// The marks that wait for a contact's device. Its main device sends it the rest.
const FOREIGN_MARKS_MAX: usize = 4096;
/// A full window is packed into fewer messages at most this often.
const REPACK_EVERY: Duration = Duration::from_secs(600);
/// The cost below which a message is worth repacking.
const SMALL_COST: usize = 4 * DEVICE_MESSAGE_COST;

/// The marks for one message, and their items.
#[derive(Default)]
struct Load {
    keys: Vec<Key>,
    items: Vec<u8>,
    flags: u8,
}

impl<D: Driver> Engine<D> {
    pub(super) fn send_due(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let (state, now) = (&mut self.core.devices, self.driver.now().mono);
        state.awake.extend(state.stalled.iter().filter(|(_, it)| it.1 <= now).map(|(to, _)| *to));
        for _ in 0..MESSAGES_PER_BATCH {
            let Some(to) = self.core.devices.awake.pop_first() else { break };
            if self.core.devices.stored.outbox.due(&to).next().is_none() {
                self.core.devices.stalled.remove(&to);
            } else if self.send_next(batch, to)? {
                self.core.devices.awake.insert(to);
            }
        }
        Ok(())
    }

    /// Returns true if device messages can be sealed to this device, now or once it has a key.
    pub(super) fn takes_messages(&self, to: &IdentityKey) -> bool {
        let (mesh, is_own) = (&self.core.mesh, self.own_devices().contains(to));
        // Nobody else would accept a device without its certificate.
        let is_introduced =
            is_own || !matches!(self.core.devices.mesh_role(), DeviceRole::Linked(_, None));
        is_introduced
            && mesh.endpoint_card(to).is_some_and(|card| card.has_feature(FEATURE_DEVICES))
    }

    /// Sends a device one message or packet. Returns true if more may be due.
    fn send_next(&mut self, batch: &mut Batch<D>, to: IdentityKey) -> Result<bool, StoreError> {
        let is_own = self.own_devices().contains(&to);
        if !self.takes_messages(&to) {
            return self.send_next_packet(batch, to);
        }
        self.core.devices.stalled.remove(&to);
        if !self.core.devices.stored.outbox.has_room(&to) {
            return if is_own { self.repack(batch, to) } else { Ok(self.shed_marks(to)) };
        }
        let load = self.next_load(batch, to)?;
        if load.keys.is_empty() {
            return Ok(true);
        }
        let parts = match load.items.len() > DEVICE_ITEMS_BYTES_MAX {
            true => Parts::split(&load.items),
            false => vec![load.items],
        };
        let (cards, mut carriers) = (self.introduction(&to, &load.keys), Vec::new());
        for items in parts {
            let cost =
                DEVICE_MESSAGE_COST + items.len() + cards.iter().map(Vec::len).sum::<usize>();
            let body = DeviceBody::new(load.flags, cards.clone(), items);
            let sent = self.run_device_command(batch, DeviceCommand::Send(to, body))?;
            carriers.extend(sent.map(|id| Carrier::new(*id.as_bytes(), false, cost)));
        }
        for key in load.keys {
            if let Key::Confirmed(id) = key {
                self.core.devices.exchange.confirmations_sent.insert((to, id));
            }
            self.core.devices.stored.outbox.sent(to, key, &carriers);
        }
        Ok(true)
    }

    fn next_load(&mut self, batch: &mut Batch<D>, to: IdentityKey) -> Result<Load, StoreError> {
        let due = Vec::from_iter(self.core.devices.stored.outbox.due(&to).take(MARKS_PER_MESSAGE));
        // It travels alone and unchained, so that a device that has forgotten us can open it.
        if due.contains(&Key::Hello(())) {
            return Ok(Load { keys: vec![Key::Hello(())], ..Load::default() });
        }
        let mut load = Load::default();
        for key in due {
            let Built { items, flags, .. } = self.build(to, key)?;
            if items.is_empty() {
                self.core.devices.stored.outbox.sent(to, key, &[]);
                continue;
            }
            // req: DEV-25
            let is_alone = (load.flags | flags) & DeviceBody::TIMED != 0;
            let fits = load.items.len() + items.len() <= DEVICE_ITEMS_BYTES_MAX;
            if !load.keys.is_empty() && (is_alone || !fits) {
                break;
            }
            let is_news = self.ring_if_owed(batch, to, key)?;
            load.flags |= flags | (u8::from(is_news) * DeviceBody::NEWS);
            load.items.extend(items);
            load.keys.push(key);
        }
        Ok(load)
    }

    /// Returns the cards for a message, which are in each until the recipient has confirmed them.
    // req: DEV-06
    fn introduction(&self, to: &IdentityKey, keys: &[Key]) -> Vec<Vec<u8>> {
        let (mesh, hello) = (&self.core.mesh, Key::Hello(()));
        if self.core.devices.stored.outbox.get(to, hello).is_none() {
            return Vec::new();
        }
        let mut cards = Vec::from_iter(mesh.endpoint_card(&mesh.person()));
        cards.extend(mesh.own_contact_card());
        if keys == [hello] && !self.is_linked_device() {
            let others = self.own_devices().into_iter().filter(|device| device != to);
            cards.extend(
                others
                    .filter_map(|one| mesh.endpoint_card(&one))
                    .filter(|it| it.claimed_person().is_some()),
            );
        }
        cards.into_iter().map(|card| card.as_bytes().to_vec()).collect()
    }

    /// Replaces the many small messages that wait for a closed device with a few large ones.
    fn repack(&mut self, batch: &mut Batch<D>, to: IdentityKey) -> Result<bool, StoreError> {
        let (state, now) = (&mut self.core.devices, self.driver.now().mono);
        if state.repacked.get(&to).is_some_and(|at| now.since(*at) < REPACK_EVERY) {
            return Ok(false);
        }
        state.repacked.insert(to, now);
        let is_small = |one: &Carrier| !one.is_packet && (one.cost as usize) < SMALL_COST;
        let all = state.stored.outbox.carriers().into_iter();
        for (carrier, _) in all.filter(|(carrier, device)| *device == to && is_small(carrier)) {
            let message = self.core.store.outgoing(&MessageId::from_bytes(carrier.id))?;
            let body = message.and_then(|it| stored_fields(&it.signed)).map(|fields| fields.body);
            if !matches!(body, Some(Body::Device(body)) if body.has(DeviceBody::TIMED)) {
                self.withdraw_carrier(batch, carrier, true)?;
            }
        }
        Ok(self.core.devices.stored.outbox.has_room(&to))
    }

    /// Forgets the oldest marks of a contact's device that confirms nothing. Returns false.
    fn shed_marks(&mut self, to: IdentityKey) -> bool {
        let outbox = &mut self.core.devices.stored.outbox;
        let excess = outbox.count(&to).saturating_sub(FOREIGN_MARKS_MAX);
        for key in Vec::from_iter(outbox.due(&to).take(excess)) {
            outbox.sent(to, key, &[]);
        }
        false
    }

    /// Erases the unconfirmed messages that have a message's text, and makes their other things
    /// due again. An envelope that is not purged is opened, which erases its key.
    // req: DEV-24
    pub(super) fn recall(
        &mut self,
        batch: &mut Batch<D>,
        id: MessageId,
        purges: bool,
    ) -> Result<(), StoreError> {
        for (key, to) in self.core.devices.stored.outbox.with_content(id) {
            let mark = self.core.devices.stored.outbox.get(&to, key);
            for carrier in mark.map(|mark| mark.carriers().to_vec()).unwrap_or_default() {
                self.withdraw_carrier(batch, carrier, purges)?;
            }
        }
        Ok(())
    }

    /// Stops and erases a carrier, and makes its things due again.
    pub(super) fn withdraw_carrier(
        &mut self,
        batch: &mut Batch<D>,
        carrier: Carrier,
        purges: bool,
    ) -> Result<(), StoreError> {
        let state = &mut self.core.devices;
        state.awake.extend(state.stored.outbox.flight(&carrier.id).map(|(to, _)| to));
        state.stored.outbox.land(&carrier.id, |_| true);
        if carrier.is_packet {
            let (id, now) = (EnvelopeId::from_bytes(carrier.id), self.driver.now());
            let ready = self.core.mesh.withdraw_packet(id, now, &self.core.store)?;
            return self.absorb(batch, ready);
        }
        let command = if purges { DeviceCommand::Withdraw } else { DeviceCommand::Forget };
        self.run_device_command(batch, command(MessageId::from_bytes(carrier.id))).map(drop)
    }

    /// Forgets everything that a device lacks, and erases what is under way to it.
    pub(super) fn forget_device(
        &mut self,
        batch: &mut Batch<D>,
        to: &IdentityKey,
    ) -> Result<(), StoreError> {
        let state = &mut self.core.devices;
        state.stored.parts.forget(to);
        state.stored.heard.take(to);
        state.stalled.remove(to);
        state.repacked.remove(to);
        // What a device has sent before its own end may still arrive.
        let purges = state.role().is_none_or(|role| !role.has_ended && role.person != *to);
        for carrier in state.stored.outbox.forget(to) {
            self.withdraw_carrier(batch, carrier, purges)?;
        }
        Ok(())
    }

    /// Continues with the messages and packets of the last run.
    pub(super) fn resume_carriers(&mut self) {
        for (carrier, to) in self.core.devices.stored.outbox.carriers() {
            match (carrier.is_packet, EnvelopeId::from_bytes(carrier.id)) {
                (false, _) => self.touch([Touch::Carrier(MessageId::from_bytes(carrier.id))]),
                (true, id) if self.core.store.holds(&id) == Ok(true) => {
                    self.core.mesh.resume_packet(to, id);
                }
                (true, id) => self.on_packet_lost(&id),
            }
        }
    }

    /// Follows the state of an unconfirmed device message.
    pub(super) fn review_carrier(
        &mut self,
        batch: &mut Batch<D>,
        id: MessageId,
    ) -> Result<(), StoreError> {
        let outbox = &self.core.devices.stored.outbox;
        let Some((to, keys)) = outbox.flight(id.as_bytes()) else { return Ok(()) };
        let message = self.core.store.outgoing(&id)?;
        let progress = message.as_ref().map_or(Progress::GaveUp, Progress::of);
        let (is_own, is_confirmed) =
            (self.own_devices().contains(&to), progress >= Progress::Delivered);
        let says_something =
            is_confirmed || progress < Progress::GaveUp && progress != Progress::Handed(to);
        let is_whole =
            |key: &&Key| outbox.get(&to, **key).is_some_and(|it| it.carriers().len() == 1);
        let copies = keys.iter().filter(is_whole).filter_map(|key| match key {
            Key::Copy((_, copy)) if !is_own && says_something => Some(*copy),
            _ => None,
        });
        for copy in Vec::from_iter(copies) {
            self.record_copy_progress(batch, (copy, to), progress.min(Progress::Delivered))?;
        }
        if is_own {
            self.views.invalidate_all();
        }
        if progress < Progress::GaveUp {
            return Ok(());
        }
        let state = &mut self.core.devices;
        state.stored.outbox.land(id.as_bytes(), |key| match key {
            Key::Confirmed(id) if !state.exchange.confirmations_sent.contains(&(to, *id)) => true,
            _ => !is_confirmed && (is_own || *key == Key::Hello(())),
        });
        state.awake.insert(to);
        if is_own && is_confirmed {
            state.has_changed |= state.stored.outbox.count(&to) == 0;
            if let Some(sent_at) = message.as_ref().and_then(receipt_time) {
                self.record_heard(to, sent_at);
            }
        }
        self.run_device_command(batch, DeviceCommand::Forget(id)).map(drop)
    }

    fn record_copy_progress(
        &mut self,
        batch: &mut Batch<D>,
        (message_id, to): (MessageId, IdentityKey),
        progress: Progress,
    ) -> Result<(), StoreError> {
        if self.core.store.outgoing(&message_id)?.is_some() {
            return self
                .run_device_command(batch, DeviceCommand::Progress(message_id, progress))
                .map(drop);
        }
        self.report_group_delivery(message_id);
        let part = self.core.store.annotations(&message_id)?.group;
        let event = part.and_then(|part| Event::parse(&part.event).ok());
        if let Some((event, person)) = event.zip(self.core.mesh.person_of(&to))
            && progress == Progress::Delivered
        {
            self.with_groups(batch, |groups, host| groups.confirm_copy(host, &event, &person))?;
            self.follow_group_news(batch)?;
        }
        if self.may_start_group_timer(message_id)? {
            let at = self.driver.now().wall;
            self.write(batch, vec![Write::StartTimer { message_id, at }])?;
        }
        Ok(())
    }
}

/// Returns the time at which the recipient has signed the receipt for a message.
fn receipt_time(message: &OutgoingMessage) -> Option<UnixMillis> {
    message.evidence.iter().find_map(|evidence| {
        let Evidence::Receipt { proof, .. } = evidence else { return None };
        let (signed, _signature) = proof.split_last_chunk::<64>()?;
        Some(stored_fields(signed)?.sent_at)
    })
}
