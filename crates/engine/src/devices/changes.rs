//! From the store's changes to the marks of the devices that lack them.

use tortalk_devices::Key;
use tortalk_mesh::{Event, Read as _};
use tortalk_model::limits::FEATURE_DEVICES;
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{DeviceWrite, Evidence, GroupWrite, NOTE_TO_SELF, Write};
use tortalk_seal::{Body, BodyType};
use tortalk_store::{Change, StoreError};

use crate::{Batch, Driver, Engine};

/// Something that has happened in the open transaction.
#[derive(Clone, Copy)]
pub(crate) enum Touch {
    /// A message is new or has changed.
    Message(MessageId),
    /// The user has written this message or action to this party. The second id is that of the
    /// message that is shown. True if it is news.
    Written(IdentityKey, (MessageId, MessageId), bool),
    /// A message from this contact was stored.
    Arrived(IdentityKey, MessageId),
    /// The user has read a message.
    Read(MessageId),
    /// One of the user's messages or actions has new evidence.
    Evidence(MessageId),
    /// A message was cancelled or deleted for everyone.
    Recalled(MessageId),
    /// A message was deleted here.
    Erased(MessageId),
    /// A conversation was cleared.
    Cleared(IdentityKey),
    /// A contact, a request or a conversation has changed.
    Party(IdentityKey),
    /// A party has a new picture.
    Avatar(IdentityKey),
    /// Our cards or relays have changed.
    Invite,
    /// An unconfirmed device message has a new state.
    Carrier(MessageId),
}

impl<D: Driver> Engine<D> {
    /// Notes what these writes are about to erase. Returns the number of the store's changes.
    pub(crate) fn before_writes(&mut self, writes: &[Write]) -> Result<usize, StoreError> {
        for write in writes {
            if let Write::ClearConversation(party) = write
                && self.core.mesh.has_device_peers()
            {
                let ids = self.core.store.ids_below(party, u64::MAX)?.into_iter();
                self.touch(ids.map(Touch::Erased).chain([Touch::Cleared(*party)]));
            }
        }
        Ok(self.core.store.changes().len())
    }

    /// Notes the effects of applied writes, which have caused the store's changes from `first` on.
    pub(crate) fn after_writes(&mut self, writes: &[Write], events: &[Event], first: usize) {
        // A linking code names the relays that have registered us.
        self.core.devices.has_changed |= !self.core.devices.stored.offer.is_empty()
            && writes.iter().any(|write| matches!(write, Write::PutOwnRelays(_)));
        if !self.core.mesh.has_device_peers() {
            return;
        }
        let mut touches = Vec::new();
        for write in writes {
            touches_of(write, writes, &mut touches);
        }
        for change in self.core.store.changes().iter().skip(first) {
            match *change {
                Change::Added(id)
                | Change::Edited(id)
                | Change::Reacted(id, _)
                | Change::Confirmed(id)
                | Change::TimerStarted(id) => touches.push(Touch::Message(id)),
                Change::Read(id) => touches.extend([Touch::Message(id), Touch::Read(id)]),
                Change::DeletedForEveryone(id) => {
                    touches.extend([Touch::Recalled(id), Touch::Message(id)]);
                }
                Change::Deleted(_, id) => touches.push(Touch::Erased(id)),
                Change::Conversation(party) => touches.push(Touch::Party(party)),
                _ => {}
            }
        }
        for event in events {
            if let Event::StateChanged { message_id, .. } = event
                && self.core.devices.stored.outbox.flight(message_id.as_bytes()).is_some()
            {
                touches.push(Touch::Carrier(*message_id));
            }
        }
        self.touch(touches);
    }

    pub(crate) fn touch(&mut self, touches: impl IntoIterator<Item = Touch>) {
        let state = &mut self.core.devices;
        state.touched.extend(touches.into_iter().map(|touch| (touch, state.source)));
    }

    /// Marks a thing for the user's devices that do not have it from its source.
    // req: DEV-13
    pub(super) fn mark_own(&mut self, key: Key, source: Option<IdentityKey>) {
        if source.is_none() || !self.is_linked_device() {
            for device in self.own_devices().into_iter().filter(|one| Some(*one) != source) {
                self.core.devices.mark(device, key);
            }
        } else if source != Some(self.core.mesh.person()) {
            // The main device refuses the source once it has unlinked it, which we learn later.
            self.mark_for_main(key);
        }
    }

    pub(super) fn follow_changes(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        while !self.core.devices.touched.is_empty() {
            for (touch, source) in core::mem::take(&mut self.core.devices.touched) {
                self.follow(batch, touch, source)?;
            }
        }
        Ok(())
    }

    fn follow(
        &mut self,
        batch: &mut Batch<D>,
        touch: Touch,
        source: Option<IdentityKey>,
    ) -> Result<(), StoreError> {
        match touch {
            Touch::Message(id) if self.core.store.has_replica(&id)? => {
                self.mark_own(Key::Record(id), source);
            }
            Touch::Written(party, ids, is_news) if source.is_none() && party != NOTE_TO_SELF => {
                self.mark_copies(batch, party, ids, is_news)?;
            }
            Touch::Arrived(from, id) if source.is_none() => {
                let card = self.core.mesh.endpoint_card(&from);
                if card.is_none_or(|card| !card.has_feature(FEATURE_DEVICES)) {
                    self.ring_own(batch, id)?;
                }
            }
            Touch::Read(id) if source.is_none() => {
                self.core.devices.silences.add(id, self.driver.now().mono);
                self.mark_seen(id)?;
            }
            Touch::Evidence(id) => self.follow_evidence(id, source)?,
            Touch::Recalled(id) => self.recall(batch, id, true)?,
            // req: DEV-23
            Touch::Erased(id) => {
                self.recall(batch, id, false)?;
                self.mark_own(Key::Erased(id), source);
            }
            Touch::Cleared(party) if source.is_none() && self.is_linked_device() => {
                self.mark_for_main(Key::Cleared(party));
            }
            Touch::Party(party) => {
                self.decline_if_answered(batch, party)?;
                self.review_party(party, source)?;
            }
            Touch::Avatar(party) => self.mark_own(Key::Avatar(party), source),
            Touch::Invite => self.review_own_invite()?,
            Touch::Carrier(id) => self.review_carrier(batch, id)?,
            _ => {}
        }
        Ok(())
    }

    pub(super) fn mark_for_main(&mut self, key: Key) {
        let person = self.core.mesh.person();
        if self.own_devices().contains(&person) {
            self.core.devices.mark(person, key);
        }
    }

    // req: DEV-16
    fn mark_copies(
        &mut self,
        batch: &mut Batch<D>,
        party: IdentityKey,
        (id, shown): (MessageId, MessageId),
        is_news: bool,
    ) -> Result<(), StoreError> {
        let key = Key::Copy((shown, id));
        for device in self.copy_recipients(&party) {
            self.core.devices.mark(device, key);
            if is_news {
                self.ring(batch, device, key)?;
            }
        }
        // The record of a message is enough for the main device to sign it.
        if id != shown {
            self.mark_for_main(key);
        }
        Ok(())
    }

    fn follow_evidence(
        &mut self,
        id: MessageId,
        source: Option<IdentityKey>,
    ) -> Result<(), StoreError> {
        if self.own_devices().is_empty() {
            return Ok(());
        }
        if self.core.store.has_replica(&id)? {
            self.mark_own(Key::Record(id), source);
        } else if !self.is_linked_device()
            && let Some(action) = self.core.store.outgoing(&id)?
            && action.body_type.properties().modifies
        {
            self.mark_own(Key::Progress(id), None);
        }
        Ok(())
    }

    /// Marks the read receipt for the devices that the state machine's own does not reach.
    // req: DEV-38
    fn mark_seen(&mut self, id: MessageId) -> Result<(), StoreError> {
        let message = self.core.store.incoming(&id)?.filter(|_| self.core.config.read_receipts);
        let Some(contact) = message.map(|message| message.contact) else { return Ok(()) };
        let mut devices = self.copy_recipients(&contact);
        match (self.is_linked_device(), devices.is_empty()) {
            (true, true) if self.core.mesh.contact(&contact).is_some() => {
                self.mark_for_main(Key::Seen(id));
            }
            // A copy has not the hash that their main device expects in a receipt.
            (false, false) => devices.push(contact),
            _ => {}
        }
        devices.into_iter().for_each(|device| self.core.devices.mark(device, Key::Seen(id)));
        Ok(())
    }
}

fn touches_of(write: &Write, all: &[Write], touches: &mut Vec<Touch>) {
    match write {
        Write::PutOutgoing(message) if message.body_type.properties().shown => {
            let (id, is_news) = (message.message_id, message.body_type != BodyType::TIMER_CHANGE);
            touches
                .extend([Touch::Message(id), Touch::Written(message.contact, (id, id), is_news)]);
        }
        Write::ApplyOwnAction { action, target } => {
            touches.extend(all.iter().find_map(|other| match other {
                Write::PutOutgoing(message) if message.message_id == *action => {
                    Some(Touch::Written(message.contact, (*action, *target), false))
                }
                _ => None,
            }));
        }
        Write::PutIncoming(message) if matches!(message.body, Body::Avatar(_)) => {
            touches.push(Touch::Avatar(message.contact));
        }
        Write::PutIncoming(message) if message.body.body_type().properties().shown => {
            let id = message.message_id;
            touches.extend([Touch::Message(id), Touch::Arrived(message.contact, id)]);
        }
        Write::AddEvidence { message_id, evidence } => {
            let is_cancelled = matches!(evidence, Evidence::Cancelled { .. });
            touches.extend(is_cancelled.then_some(Touch::Recalled(*message_id)));
            touches.push(Touch::Evidence(*message_id));
        }
        Write::Group(write) => match &**write {
            GroupWrite::Annotate(id, ..) => touches.push(Touch::Message(*id)),
            GroupWrite::Tombstone(id) => touches.push(Touch::Erased(*id)),
            _ => {}
        },
        Write::Device(write) if let DeviceWrite::Avatar(party, _) = &**write => {
            touches.push(Touch::Avatar(*party));
        }
        Write::PutContact(contact) => touches.push(Touch::Party(contact.identity)),
        Write::PutRequest(request) => touches.push(Touch::Party(request.identity)),
        Write::DropContact(party) | Write::DropRequest(party) => touches.push(Touch::Party(*party)),
        Write::PutOwnAvatar(_) => touches.push(Touch::Avatar(NOTE_TO_SELF)),
        Write::PutOwnCards(_) | Write::PutOwnRelays(_) | Write::PutAdoptedRelays(_) => {
            touches.extend([Touch::Party(NOTE_TO_SELF), Touch::Invite]);
        }
        _ => {}
    }
}
