//! Runs linked devices beside the state machine, in the same transaction (spec/devices.md).
//!
//! ```text
//! writes ─ changes ─► marks in the outbox ─ building ─► items ─ sending ─► messages, packets
//! messages, packets ─► items ─ receiving ─► writes, which mark the user's other devices
//! ```

mod bells;
mod building;
mod changes;
mod commands;
mod groups;
mod linked;
mod linking;
mod members;
mod packets;
mod people;
mod receiving;
mod sending;
mod views;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::event::NodeEvent;
use tortalk_devices::{Devices, Key, Role};
use tortalk_keys::device::Certificate;
use tortalk_mesh::{Command, DeviceCommand, DeviceRole, Input, Mesh, Ready};
use tortalk_model::{IdentityKey, MessageId, MonoMillis};
use tortalk_records::{DeviceWrite, Write};
use tortalk_store::{Store, StoreError};

use crate::{Batch, Driver, Engine};

pub(crate) use changes::Touch;
pub(crate) use commands::main_only;

/// The stored state of linked devices, and the work that is lost with the process.
pub(crate) struct DeviceState {
    pub(crate) stored: Devices,
    /// False until the unconfirmed messages were compared with the store.
    is_resumed: bool,
    /// The changes that have yet to become marks, each with the own device that has caused it.
    touched: Vec<(Touch, Option<IdentityKey>)>,
    /// The own device whose item is being applied.
    source: Option<IdentityKey>,
    /// The devices to which something may be ready to leave.
    awake: BTreeSet<IdentityKey>,
    /// The devices whose packets have no route, with the time of the first and the next attempt.
    stalled: BTreeMap<IdentityKey, (MonoMillis, MonoMillis)>,
    /// When each device's unconfirmed messages were last packed into fewer.
    repacked: BTreeMap<IdentityKey, MonoMillis>,
    silences: bells::Silences,
    exchange: packets::Exchange,
    /// True if an own device has sent an item that this version cannot read.
    needs_update: bool,
    /// True if the response to `devices` has changed since the last event.
    has_changed: bool,
}

impl DeviceState {
    pub(crate) fn load(store: &Store, me: IdentityKey) -> Result<Self, StoreError> {
        let mut stored = Devices::load(&store.device_records()?);
        // The profile has recovered the person's identity, and is their main device now.
        stored.role.retain(|(), role| role.device == me);
        Ok(Self {
            awake: stored.outbox.devices().into_iter().collect(),
            stored,
            is_resumed: false,
            touched: Vec::new(),
            source: None,
            stalled: BTreeMap::new(),
            repacked: BTreeMap::new(),
            silences: bells::Silences::default(),
            exchange: packets::Exchange::default(),
            needs_update: false,
            has_changed: false,
        })
    }

    /// Returns the state of this device unless it is a main one.
    pub(crate) fn role(&self) -> Option<&Role> {
        self.stored.role.get(&())
    }

    /// Tells a new state machine what it has to know before its first input.
    pub(crate) fn supply(&self, mesh: &mut Mesh) {
        mesh.set_device_role(self.mesh_role());
        mesh.set_device_addresses(self.addresses());
    }

    fn mesh_role(&self) -> DeviceRole {
        match self.role() {
            None => DeviceRole::Main,
            Some(role) if role.has_ended => DeviceRole::Unlinked(role.person),
            Some(role) => {
                let certificate = Certificate::parse(&role.own.certificate, &role.device);
                DeviceRole::Linked(role.person, certificate.filter(|it| it.person == role.person))
            }
        }
    }

    /// Notes that a device lacks a thing.
    pub(crate) fn mark(&mut self, to: IdentityKey, key: Key) {
        self.stored.outbox.mark(to, key, |_| {});
        self.awake.insert(to);
    }
}

impl<D: Driver> Engine<D> {
    /// Returns true unless this device holds the user's identity key.
    pub(crate) fn is_linked_device(&self) -> bool {
        self.core.devices.role().is_some()
    }

    /// Returns the user's other devices that can be written to.
    pub(crate) fn own_devices(&self) -> Vec<IdentityKey> {
        let (mesh, person) = (&self.core.mesh, self.core.mesh.person());
        match self.core.devices.role() {
            Some(role) if role.has_ended || role.digits.is_some() => Vec::new(),
            Some(_) => [person].into_iter().chain(mesh.devices_of(&person)).collect(),
            None => mesh.devices_of(&person),
        }
    }

    /// Returns the devices of a contact that get copies from this one.
    pub(crate) fn copy_recipients(&self, contact: &IdentityKey) -> Vec<IdentityKey> {
        let mesh = &self.core.mesh;
        let main = self.is_linked_device() && !mesh.lacks_devices(contact);
        let main = mesh.person_of(contact).filter(|_| main && mesh.contact(contact).is_some());
        main.into_iter().chain(mesh.devices_of(contact)).collect()
    }

    pub(crate) fn run_device_command(
        &mut self,
        batch: &mut Batch<D>,
        command: DeviceCommand,
    ) -> Result<Option<MessageId>, StoreError> {
        let now = self.driver.now();
        let (sent, ready) = self.core.mesh.run_for_devices(command, now, &self.core.store)?;
        self.absorb(batch, ready).map(|()| sent)
    }

    /// Runs a command for which nobody waits, such as that of another device.
    pub(crate) fn run_silently(
        &mut self,
        batch: &mut Batch<D>,
        command: Command,
    ) -> Result<(), StoreError> {
        let id = self.next_request_id();
        self.step(batch, Input::Command(id, command))
    }

    fn write(&mut self, batch: &mut Batch<D>, writes: Vec<Write>) -> Result<(), StoreError> {
        self.absorb(batch, Ready { writes, ..Ready::default() })
    }

    /// Turns the batch's changes into marks, sends what is due, and stores the state.
    pub(crate) fn settle_devices(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if !core::mem::replace(&mut self.core.devices.is_resumed, true) {
            self.resume_carriers();
            self.review_linked(batch)?;
        }
        self.follow_group_news(batch)?;
        self.follow_device_files(batch)?;
        self.follow_changes(batch)?;
        self.keep_linking_up();
        self.send_silences(batch)?;
        self.send_due(batch)?;
        self.save_devices(batch)
    }

    fn save_devices(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let records = self.core.devices.stored.take_changes().into_iter();
        let writes =
            Vec::from_iter(records.map(|(key, value)| DeviceWrite::Record(key, value).into()));
        if writes.is_empty() { Ok(()) } else { self.write(batch, writes) }
    }

    pub(crate) fn devices_deadline(&self, now: MonoMillis) -> MonoMillis {
        let state = &self.core.devices;
        if self.core.mesh.has_device_news() || !state.touched.is_empty() || !state.awake.is_empty()
        {
            return now;
        }
        let retries = state.stalled.values().map(|(_, next)| *next);
        let all = retries.chain(state.silences.deadline()).chain(self.linking_deadline());
        all.min().unwrap_or(MonoMillis(u64::MAX))
    }

    pub(crate) fn emit_device_changes(&mut self) {
        if core::mem::take(&mut self.core.devices.has_changed) {
            self.views.invalidate_all();
            self.emit(NodeEvent::Devices {});
        }
    }
}
