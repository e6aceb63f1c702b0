//! Applies what other devices have sent.

use tortalk_devices::{EndedKey, Item, Key};
use tortalk_groups::Event;
use tortalk_keys::card::Card;
use tortalk_mesh::{Command, DeviceCommand, DeviceNews, Read as _};
use tortalk_model::{IdentityKey, MessageId, RecoveryHash, UnixMillis};
use tortalk_records::{Annotations, DeviceWrite, NOTE_TO_SELF, Original, Progress, Replica, Write};
use tortalk_seal::{Avatar, parse_copy};
use tortalk_store::StoreError;

use super::Touch;
use crate::{Batch, Driver, Engine};

/// The latest messages that a contact's new device gets copies of, if they are under way.
const CAUGHT_UP_MAX: usize = 64;
const MINUTE_MS: u64 = 60_000;

impl<D: Driver> Engine<D> {
    /// Handles the state machine's news about devices.
    pub(crate) fn receive_from_devices(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.use_request_cards(batch)?;
        while self.core.mesh.has_device_news() {
            for news in self.core.mesh.take_device_news() {
                self.follow_news(batch, news)?;
            }
        }
        Ok(())
    }

    fn follow_news(&mut self, batch: &mut Batch<D>, news: DeviceNews) -> Result<(), StoreError> {
        match news {
            // Earlier news may have unlinked it.
            DeviceNews::Items { sender, person, items, sent_at }
                if self.core.mesh.person_of(&sender) == Some(person) =>
            {
                if person == self.core.mesh.person() {
                    self.record_heard(sender, sent_at);
                    self.on_own_device_heard(batch, sender)?;
                }
                self.receive_items(batch, (sender, person), &items, true)?;
            }
            DeviceNews::LinkRequest(card, request, text) => {
                self.add_candidate(&card, request, &text)
            }
            DeviceNews::RequestCard(person, card) => {
                self.keep_request_card(batch, person, *card)?
            }
            DeviceNews::Changed(endpoint) => self.introduce_to(batch, endpoint)?,
            DeviceNews::Removed(device) => {
                self.key_schedule.secrets_exposed();
                self.forget_device(batch, &device)?;
                self.review_linked(batch)?;
            }
            DeviceNews::Exposed => self.key_schedule.secrets_exposed(),
            DeviceNews::Unlinked => self.end_linking(batch)?,
            _ => {}
        }
        Ok(())
    }

    /// Sends our cards, and the copies of what is under way, to an endpoint that may lack them.
    fn introduce_to(&mut self, batch: &mut Batch<D>, to: IdentityKey) -> Result<(), StoreError> {
        let mesh = &self.core.mesh;
        let Some(person) = mesh.person_of(&to).filter(|_| mesh.has_device_peers()) else {
            return Ok(());
        };
        let is_certified = mesh.endpoint_card(&to).and_then(Card::claimed_person).is_some();
        if mesh.is_device(&to) || !self.own_devices().is_empty() {
            self.core.devices.mark(to, Key::Hello(()));
        }
        if person == self.core.mesh.person() {
            // The contacts must know a device while it is closed, so that they can ring it.
            if is_certified && !self.is_linked_device() {
                self.greet_everybody()?;
            }
            return self.follow_relays(batch);
        }
        self.touch([Touch::Party(person)]);
        if !self.copy_recipients(&person).contains(&to) {
            return Ok(());
        }
        for id in self.core.store.latest_written(&person, CAUGHT_UP_MAX)?.into_iter().rev() {
            let key = Key::Copy((id, id));
            if self.core.devices.stored.outbox.get(&to, key).is_none()
                && self
                    .core
                    .store
                    .outgoing(&id)?
                    .is_some_and(|it| Progress::of(&it) < Progress::GaveUp)
            {
                self.core.devices.mark(to, key);
                self.ring(batch, to, key)?;
            }
        }
        Ok(())
    }

    fn greet_everybody(&mut self) -> Result<(), StoreError> {
        let people = Vec::from_iter(self.core.contacts()?.all().iter().map(|one| one.identity));
        let mut all = self.own_devices();
        for person in people {
            all.extend([person].into_iter().chain(self.core.mesh.devices_of(&person)));
        }
        all.retain(|endpoint| self.takes_messages(endpoint));
        all.into_iter().for_each(|endpoint| self.core.devices.mark(endpoint, Key::Hello(())));
        Ok(())
    }

    /// Takes the time at which a device has written, or a lost one would seem to be in use when its
    /// old messages are fetched.
    pub(super) fn record_heard(&mut self, device: IdentityKey, sent_at: UnixMillis) {
        let (state, now) = (&mut self.core.devices, self.driver.now().wall);
        let minute = UnixMillis(sent_at.min(now).0 / MINUTE_MS * MINUTE_MS);
        if state.stored.heard.get(&device).is_none_or(|last| *last < minute || now < *last) {
            state.stored.heard.put(device, minute);
            state.has_changed = true;
        }
    }

    fn receive_items(
        &mut self,
        batch: &mut Batch<D>,
        (sender, person): (IdentityKey, IdentityKey),
        bytes: &[u8],
        may_have_parts: bool,
    ) -> Result<(), StoreError> {
        let is_own = person == self.core.mesh.person();
        for item in Item::parse_all(bytes) {
            match item {
                None => self.core.devices.needs_update |= is_own,
                Some(Item::Part(part)) if may_have_parts => {
                    let now = self.driver.now().wall;
                    if let Some(whole) = self.core.devices.stored.parts.add(sender, part, now) {
                        self.receive_items(batch, (sender, person), &whole, false)?;
                    }
                }
                Some(Item::File(note)) => self.receive_file_note(sender, note)?,
                Some(item) if !is_own => {
                    self.receive_from_contact(batch, (sender, person), item)?
                }
                Some(item) if self.own_devices().contains(&sender) => {
                    // The user's own changes must not be taken for the sender's.
                    self.follow_changes(batch)?;
                    self.core.devices.source = Some(sender);
                    let result = self.receive_from_own(batch, sender, item);
                    self.core.devices.source = None;
                    result?;
                }
                Some(_) => {}
            }
        }
        Ok(())
    }

    fn receive_from_contact(
        &mut self,
        batch: &mut Batch<D>,
        (sender, person): (IdentityKey, IdentityKey),
        item: Item,
    ) -> Result<(), StoreError> {
        let command = match item {
            Item::Copy(signed) => {
                parse_copy(&signed).map(|copy| DeviceCommand::ReceiveCopy(person, Box::new(copy)))
            }
            // req: DEV-38
            Item::Seen(id) => (self.core.store.outgoing(&id)?)
                .filter(|message| message.contact == person)
                .map(|_| DeviceCommand::Progress(id, Progress::Read)),
            item => return self.receive_group_item(batch, sender, item),
        };
        command.map_or(Ok(()), |command| self.run_device_command(batch, command).map(drop))
    }

    fn receive_from_own(
        &mut self,
        batch: &mut Batch<D>,
        sender: IdentityKey,
        item: Item,
    ) -> Result<(), StoreError> {
        let (is_main, is_from_main) = (!self.is_linked_device(), sender == self.core.mesh.person());
        let command = match item {
            Item::Own(record) if is_from_main => return self.receive_own_record(batch, record),
            Item::Address(address) if is_main => {
                self.receive_address(sender, address);
                None
            }
            Item::Unlink(()) if is_from_main => return self.end_linking(batch),
            Item::Unlink(()) if is_main => return self.unlink(batch, sender),
            Item::Commands(commands) if is_main => {
                return self.run_commands(batch, sender, &commands);
            }
            Item::Person(record) => return self.merge_person(batch, &record),
            Item::Ended(key) if is_from_main => self.ending_of(key),
            Item::Avatar((party, (revision, picture))) => {
                return self.merge_avatar(batch, party, Avatar::new(revision, picture));
            }
            Item::Record(replica) => return self.merge_record(batch, replica, false),
            Item::History(replica) => return self.merge_record(batch, replica, true),
            Item::Erased(id) => return self.erase_message(batch, id),
            Item::Cleared(party) if is_main => return self.clear_history(batch, sender, &party),
            Item::Copy(signed) if is_main => {
                parse_copy(&signed).map(|copy| DeviceCommand::SignAction(Box::new(copy)))
            }
            Item::Progress((id, progress)) if is_from_main => {
                Some(DeviceCommand::Progress(id, progress))
            }
            Item::Seen(id) if is_main => Some(DeviceCommand::ConfirmReading(id)),
            Item::Confirmed((id, all)) if is_from_main => {
                return self.merge_confirmations(batch, id, &all);
            }
            Item::Gone(group) if is_from_main => {
                return self.with_groups(batch, |groups, host| groups.erase_replica(host, &group));
            }
            item => return self.receive_group_item(batch, sender, item),
        };
        command.map_or(Ok(()), |command| self.run_device_command(batch, command).map(drop))
    }

    fn ending_of(&self, key: EndedKey) -> Option<DeviceCommand> {
        let mesh = &self.core.mesh;
        let is_other = |party: &IdentityKey| {
            ![NOTE_TO_SELF, mesh.person(), mesh.me()].contains(party) && !mesh.is_device(party)
        };
        let is_valid =
            is_other(&key.party) && key.heir.is_none_or(|it| it != key.party && is_other(&it));
        let (how, recovery) = (key.retirement(), key.recovery.map(RecoveryHash::from_bytes));
        let EndedKey { party, name, is_disowned, .. } = key;
        is_valid.then_some(DeviceCommand::EndKey { party, name, how, recovery, is_disowned })
    }

    fn merge_avatar(
        &mut self,
        batch: &mut Batch<D>,
        party: IdentityKey,
        avatar: Avatar,
    ) -> Result<(), StoreError> {
        let body = tortalk_seal::Body::Avatar(avatar.clone());
        if body.to_bytes().is_err() {
            return Ok(());
        }
        self.views.invalidate_all();
        if party == NOTE_TO_SELF {
            return self.run_device_command(batch, DeviceCommand::MergeAvatar(avatar)).map(drop);
        }
        let is_new = self.core.store.avatar(&party)?.is_none_or(|held| held != avatar);
        if is_new && self.core.mesh.contact(&party).is_some() {
            self.write(batch, vec![DeviceWrite::Avatar(party, avatar).into()])?;
        }
        Ok(())
    }

    // req: DEV-22
    fn merge_record(
        &mut self,
        batch: &mut Batch<D>,
        mut replica: Box<Replica>,
        is_history: bool,
    ) -> Result<(), StoreError> {
        let (id, now, is_main) =
            (replica.message_id, self.driver.now().wall, !self.is_linked_device());
        // req: DEV-24
        if replica.expires_at.is_some_and(|at| at <= now) {
            return self.erase_message(batch, id);
        }
        let latest = replica.lifetime().map(|lifetime| now.saturating_add(lifetime));
        replica.expires_at =
            replica.expires_at.map(|at| latest.map_or(at, |latest| at.min(latest)));
        let is_in_group = replica.annotations.group.is_some();
        let stored = self.core.store.replica(&id)?.map(|(stored, _)| stored);
        if let Some(mut annotations) = stored.as_ref().map(|stored| stored.annotations.clone()) {
            let before = event_of(&annotations).filter(Event::is_copy);
            tortalk_groups::merge_annotations(&mut annotations, &replica.annotations);
            if let Some((copy, event)) = before.zip(event_of(&annotations)) {
                self.with_groups(batch, |groups, host| {
                    groups.inherit_confirmations(host, &copy, &event)
                })?;
            }
            replica.annotations = annotations;
        } else if is_in_group
            && is_main
            && !self.core.groups.iter().any(|one| one.id() == replica.party)
        {
            return Ok(());
        } else if let Some(contact) = self.current_contact(&replica.party).filter(|_| !is_in_group)
        {
            // The sender may not know yet that the contact has a new key.
            replica.party = contact.identity;
        }
        let progress = match replica.original {
            Original::Ours { progress, .. } => Some(progress),
            Original::Theirs(_) => None,
        };
        self.run_device_command(batch, DeviceCommand::Merge(replica, is_history))?;
        if let Some(progress) = progress {
            if is_main && stored.is_none() {
                self.run_device_command(batch, DeviceCommand::Sign(id, progress))?;
            }
            let shown = batch.ready.events.len();
            self.run_device_command(batch, DeviceCommand::Progress(id, progress))?;
            // No client has seen it in an earlier state.
            if is_history && stored.is_none() {
                batch.ready.events.truncate(shown);
            }
        } else if is_in_group && is_main {
            self.with_groups(batch, |groups, host| groups.sign_copies(host, &id))?;
        }
        self.views.invalidate_all();
        Ok(())
    }

    // req: DEV-23
    fn erase_message(
        &mut self,
        batch: &mut Batch<D>,
        message_id: MessageId,
    ) -> Result<(), StoreError> {
        if self.core.store.has_replica(&message_id)? {
            return self.run_silently(batch, Command::Delete { message_id });
        }
        if !self.core.store.is_known(&message_id)? {
            self.write(batch, vec![DeviceWrite::Tombstone(message_id).into()])?;
            self.touch([Touch::Erased(message_id)]);
        }
        Ok(())
    }

    /// Deletes the part of a conversation that is older than the device that has cleared it.
    // req: DEV-23
    fn clear_history(
        &mut self,
        batch: &mut Batch<D>,
        device: IdentityKey,
        party: &IdentityKey,
    ) -> Result<(), StoreError> {
        let Some(linked) = self.core.devices.stored.linked.get(&device) else { return Ok(()) };
        let ids = self.core.store.ids_below(party, linked.news_from)?;
        // The device itself may still be getting some of them.
        self.core.devices.source = None;
        self.write(batch, ids.into_iter().map(Write::DeleteMessage).collect())
    }
}

fn event_of(annotations: &Annotations) -> Option<Event> {
    Event::parse(&annotations.group.as_ref()?.event).ok()
}
