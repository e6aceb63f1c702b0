//! What a main device and its linked ones tell each other about the linking, and its end.

use tortalk_devices::{Item, Key, OwnRecord};
use tortalk_keys::card::Card;
use tortalk_keys::device::Certificate;
use tortalk_mesh::{DeviceCommand, Read as _};
use tortalk_model::IdentityKey;
use tortalk_model::hash::unlabelled;
use tortalk_model::limits::devices::CERTIFICATE_LIFE;
use tortalk_store::StoreError;

use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Tells the linked devices and the members of groups about the current list.
    pub(super) fn announce_linked(&mut self) {
        let state = &mut self.core.devices;
        for device in Vec::from_iter(state.stored.linked.keys().copied()) {
            state.stored.linked.edit(&device).into_iter().for_each(|linked| linked.revision += 1);
            state.mark(device, Key::Own(()));
        }
        state.has_changed = true;
        self.core.mesh.set_device_addresses(state.addresses());
    }

    /// Removes a linked device, whether or not it can be reached.
    // req: DEV-35
    pub(super) fn unlink(
        &mut self,
        batch: &mut Batch<D>,
        device: IdentityKey,
    ) -> Result<(), StoreError> {
        self.key_schedule.device_unlinked();
        self.forget_device(batch, &device)?;
        self.run_device_command(batch, DeviceCommand::Part(device, Item::Unlink(()).to_bytes()))?;
        self.review_linked(batch)
    }

    /// Forgets the linked devices that the state machine has removed.
    pub(super) fn review_linked(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let (listed, count) = (self.own_devices(), self.core.devices.stored.linked.len());
        for device in Vec::from_iter(self.core.devices.stored.linked.keys().copied()) {
            if !listed.contains(&device) {
                self.core.devices.stored.linked.take(&device);
                self.forget_device(batch, &device)?;
            }
        }
        let stored = &mut self.core.devices.stored;
        if listed.is_empty() {
            stored.choices.retain(|_, _| false);
            stored.digests.retain(|_, _| false);
        }
        if stored.linked.len() < count {
            self.announce_linked();
        }
        Ok(())
    }

    /// Unlinks everything after a restore, so that a backup cannot revive a stolen device.
    // req: DEV-37
    pub(crate) fn unlink_after_restore(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.core.devices.stored.offer.take(&());
        let linked = Vec::from_iter(self.core.devices.stored.linked.keys().copied());
        if !linked.is_empty() {
            linked.iter().try_for_each(|device| self.forget_device(batch, device))?;
            self.run_device_command(batch, DeviceCommand::PartAll(Item::Unlink(()).to_bytes()))?;
            self.review_linked(batch)?;
        }
        self.cancel_linking(batch)?;
        self.end_linking(batch)
    }

    pub(super) fn leave(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let (main, farewell) = (self.core.mesh.person(), Item::Unlink(()).to_bytes());
        self.run_device_command(batch, DeviceCommand::Part(main, farewell))?;
        self.end_linking(batch)
    }

    /// Makes a linked device read-only.
    pub(super) fn end_linking(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if self.core.devices.role().is_none_or(|role| role.has_ended) {
            return Ok(());
        }
        if let Some(role) = self.core.devices.stored.role.edit(&()) {
            (role.has_ended, role.digits, role.commands) = (true, None, Vec::new());
        }
        for device in self.core.devices.stored.outbox.devices() {
            self.forget_device(batch, &device)?;
        }
        self.apply_role(batch)
    }

    /// The first message from the main device is its answer.
    pub(super) fn on_own_device_heard(
        &mut self,
        batch: &mut Batch<D>,
        device: IdentityKey,
    ) -> Result<(), StoreError> {
        let role = self.core.devices.role();
        if role.is_some_and(|role| role.person == device && role.digits.is_some()) {
            self.reset_own_name(batch)?;
            self.core.devices.stored.role.edit(&()).into_iter().for_each(|role| role.digits = None);
            self.core.devices.has_changed = true;
        }
        Ok(())
    }

    pub(super) fn own_record(&self, to: &IdentityKey) -> Result<Option<OwnRecord>, StoreError> {
        let all = &self.core.devices.stored.linked;
        let Some(linked) = all.get(to) else { return Ok(None) };
        let (mut record, until) =
            (OwnRecord::default(), linked.certified_at.saturating_add(CERTIFICATE_LIFE));
        record.certificate = Certificate::sign(&self.core.keyring.identity, to, until).to_bytes();
        (record.revision, record.invite) = (linked.revision, self.own_invite()?.to_bytes());
        (record.applied, record.refusal) = (linked.applied, linked.refusal.clone());
        record.devices = all.values().map(|one| one.listed.clone()).collect();
        Ok(Some(record))
    }

    pub(super) fn receive_own_record(
        &mut self,
        batch: &mut Batch<D>,
        record: OwnRecord,
    ) -> Result<(), StoreError> {
        let (before, state) = (self.core.devices.mesh_role(), &mut self.core.devices);
        let Some(role) = state.stored.role.edit(&()).filter(|it| it.own.revision < record.revision)
        else {
            return Ok(());
        };
        role.commands.retain(|command| record.applied < command.number);
        (role.own, state.has_changed) = (record, true);
        if state.mesh_role() != before {
            // Those who have refused the last certificate get another introduction.
            for device in Vec::from_iter(state.stored.outbox.lacking(Key::Hello(())).map(|it| it.0))
            {
                state.mark(device, Key::Hello(()));
            }
            state.awake.extend(state.stored.outbox.devices());
            self.apply_role(batch)?;
        }
        self.follow_relays(batch)
    }

    /// Makes a linked device use the relays of its person.
    pub(super) fn follow_relays(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let card = self.core.mesh.endpoint_card(&self.core.mesh.person());
        let relays =
            card.and_then(Card::contact).map(|part| part.relays.clone()).unwrap_or_default();
        let (adopted, now) = (self.core.store.adopted_relays()?, self.driver.now());
        if relays.is_empty() || adopted == relays {
            return Ok(());
        }
        for old in adopted.iter().filter(|old| !relays.contains(old)) {
            let ready = self.core.mesh.give_up_relay(old.key(), now, &self.core.store);
            self.absorb(batch, ready)?;
        }
        let ready = self.core.mesh.adopt(&relays, now, &self.core.store);
        self.absorb(batch, ready)
    }

    /// Sends the linked devices the person's invite if it has changed.
    pub(super) fn review_own_invite(&mut self) -> Result<(), StoreError> {
        if !self.core.devices.stored.linked.is_empty() {
            let (me, digest) = (self.core.mesh.me(), unlabelled(&[&self.own_invite()?.to_bytes()]));
            if self.core.devices.stored.digests.get(&me) != Some(&digest) {
                self.core.devices.stored.digests.put(me, digest);
                self.announce_linked();
            }
        }
        Ok(())
    }
}
