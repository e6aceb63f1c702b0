//! Bells: the envelopes that ring a closed phone, unless the user reads elsewhere first.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_devices::{Key, bell_key};
use tortalk_mesh::{DeviceCommand, Read as _};
use tortalk_model::limits::FEATURE_PUSH;
use tortalk_model::{IdentityKey, MessageId, MonoMillis};
use tortalk_store::StoreError;

use crate::{Batch, Driver, Engine};

/// A message that came on a link can be read before its bell is at the relay, so the purge is
/// repeated before the relay pushes.
const AGAIN_AFTER: Duration = Duration::from_secs(3);
/// Of more messages that are read at once, the newest are silenced.
const SILENCES_MAX: usize = 256;

/// The messages whose bells have to be purged.
#[derive(Default)]
pub(super) struct Silences {
    first: VecDeque<(MonoMillis, MessageId)>,
    second: VecDeque<(MonoMillis, MessageId)>,
}

impl Silences {
    pub(super) fn add(&mut self, message: MessageId, now: MonoMillis) {
        for (queue, at) in [(&mut self.first, now), (&mut self.second, now + AGAIN_AFTER)] {
            queue.drain(..queue.len().saturating_sub(SILENCES_MAX - 1));
            queue.push_back((at, message));
        }
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        self.first.front().or_else(|| self.second.front()).map(|(at, _)| *at)
    }

    fn take_due(&mut self, now: MonoMillis) -> Vec<MessageId> {
        let due = self.second.iter().take_while(|(at, _)| *at <= now).count();
        self.first.drain(..).chain(self.second.drain(..due)).map(|(_, id)| id).collect()
    }
}

impl<D: Driver> Engine<D> {
    fn has_push(&self, device: &IdentityKey) -> bool {
        self.core.mesh.endpoint_card(device).is_some_and(|card| card.has_feature(FEATURE_PUSH))
    }

    /// Rings a device for a marked copy, now or when the copy is sent.
    // req: DEV-26
    pub(super) fn ring(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
        key: Key,
    ) -> Result<(), StoreError> {
        match key.content_of().filter(|_| self.core.mesh.is_device(&to) && self.takes_messages(&to))
        {
            Some(id) => self.send_bell(batch, to, id),
            None => {
                self.core.devices.stored.outbox.mark(to, key, |mark| mark.rings = true);
                Ok(())
            }
        }
    }

    /// Sends the bell that waits for a mark. Returns true if the mark's own envelope has to ring,
    /// because a main device that is a page has nobody who could silence it.
    pub(super) fn ring_if_owed(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
        key: Key,
    ) -> Result<bool, StoreError> {
        let outbox = &mut self.core.devices.stored.outbox;
        let Some(id) = key.content_of().filter(|_| outbox.get(&to, key).is_some_and(|it| it.rings))
        else {
            return Ok(false);
        };
        outbox.mark(to, key, |mark| mark.rings = false);
        if self.owners_of(&to).contains(&to) {
            return Ok(true);
        }
        match self.takes_messages(&to) {
            true => self.send_bell(batch, to, id)?,
            false => self.send_bell_packet(batch, to, id)?,
        }
        Ok(false)
    }

    /// Rings the user's devices for a message whose author cannot.
    pub(super) fn ring_own(
        &mut self,
        batch: &mut Batch<D>,
        id: MessageId,
    ) -> Result<(), StoreError> {
        if !self.is_linked_device() && self.core.store.incoming(&id)?.is_some_and(|it| !it.read) {
            for device in self.own_devices() {
                self.send_bell(batch, device, id)?;
            }
        }
        Ok(())
    }

    fn send_bell(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
        id: MessageId,
    ) -> Result<(), StoreError> {
        if self.has_push(&to) {
            self.run_device_command(batch, DeviceCommand::Ring(to, bell_key(&id, &to)))?;
        }
        Ok(())
    }

    // req: DEV-26
    pub(super) fn send_silences(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let read = self.core.devices.silences.take_due(self.driver.now().mono);
        if read.is_empty() {
            return Ok(());
        }
        for device in self.own_devices() {
            let contact = self.core.mesh.endpoint_card(&device).and_then(|it| it.contact_mailbox());
            let member = self.address_in(&self.core.mesh.person(), &device).map(|it| it.mailbox);
            let keys = contact
                .into_iter()
                .chain(member)
                .flat_map(|mailbox| read.iter().map(move |id| (mailbox, bell_key(id, &device))));
            if self.has_push(&device) {
                self.run_device_command(batch, DeviceCommand::Silence(device, keys.collect()))?;
            }
        }
        Ok(())
    }
}
