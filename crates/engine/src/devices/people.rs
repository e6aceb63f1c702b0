//! Keeps contacts, requests and the places of chats the same on the user's devices.

use tortalk_devices::{Choices, EndedKey, Item, Key, PendingRequest, PersonRecord, Standing};
use tortalk_keys::card::Card;
use tortalk_mesh::{Command, ContactRequest, DeviceCommand, Event, Read as _, RequestSource};
use tortalk_model::hash::unlabelled;
use tortalk_model::limits::devices::LINKED_DEVICES_MAX;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::{ContactStatus, NOTE_TO_SELF, Placement};
use tortalk_seal::TimerSetting;
use tortalk_store::{Rows, StoreError};

use crate::requests::PlanError;
use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns the choices as they are on this device, without revisions.
    fn local_choices(&self, party: &IdentityKey) -> Result<Choices, StoreError> {
        let (mesh, mut choices) = (&self.core.mesh, Choices::default());
        choices.placement.value = self.core.store.conversation(party)?.placement;
        if *party == NOTE_TO_SELF {
            mesh.own_name().clone_into(&mut choices.name.value);
        } else if let Some(contact) = mesh.contact(party) {
            (choices.name.value, choices.verified.value) = (contact.name.clone(), contact.verified);
            choices.standing.value = match contact.standing {
                ContactStatus::Accepted => Standing::Accepted,
                ContactStatus::Blocked => Standing::Blocked,
                ContactStatus::Unwanted => Standing::Unwanted,
            };
        } else if self.request_of(party).is_some() {
            choices.standing.value = Standing::Asking;
        }
        Ok(choices)
    }

    fn request_of(&self, party: &IdentityKey) -> Option<&ContactRequest> {
        self.core.mesh.requests().find(|request| request.identity == *party)
    }

    /// Returns true if a key has ended. Each device draws the consequences from the statement.
    fn has_ended(&self, party: &IdentityKey) -> bool {
        self.core.mesh.contact(party).is_some_and(|contact| contact.recovery.ended.is_some())
    }

    /// Drops a request that the user has declined on another device before it has arrived here.
    // req: DEV-33
    pub(super) fn decline_if_answered(
        &mut self,
        batch: &mut Batch<D>,
        identity: IdentityKey,
    ) -> Result<(), StoreError> {
        let choices = self.core.devices.stored.choices.get(&identity);
        let is_answered =
            choices.zip(self.request_of(&identity)).is_some_and(|(choices, request)| {
                let standing = &choices.0.standing;
                standing.value == Standing::Stranger && request.sent_at.0 < standing.revision
            });
        if !is_answered {
            return Ok(());
        }
        let is_its =
            |event: &Event| matches!(event, Event::ContactRequest(it) if it.identity == identity);
        batch.ready.events.retain(|event| !is_its(event));
        self.run_silently(batch, Command::DeclineRequest { identity })
    }

    /// Gives a new revision to each choice that has changed here, and marks what is new.
    // req: DEV-21
    pub(super) fn review_party(
        &mut self,
        party: IdentityKey,
        source: Option<IdentityKey>,
    ) -> Result<(), StoreError> {
        let mesh = &self.core.mesh;
        let party = if mesh.is_device(&party) { mesh.person_of(&party) } else { Some(party) };
        let Some(party) = party.filter(|party| *party != mesh.person()) else { return Ok(()) };
        if self.own_devices().is_empty() {
            return Ok(());
        }
        let (now, current) = (self.driver.now().wall, self.local_choices(&party)?);
        let stored = self.core.devices.stored.choices.get(&party);
        let (mut agreed, before) = stored.cloned().unwrap_or_default();
        if current != before {
            // A request that arrives late must not outrank the answer that it has had elsewhere.
            let asked_at = self.request_of(&party).map_or(now, |request| request.sent_at.min(now));
            let mut is_new = false;
            if !self.has_ended(&party) {
                is_new |= current.standing != before.standing
                    && agreed.standing.choose(current.standing.value, asked_at);
                is_new |= current.name != before.name
                    && agreed.name.choose(current.name.value.clone(), now);
                is_new |= current.verified != before.verified
                    && agreed.verified.choose(current.verified.value, now);
            }
            is_new |= current.placement != before.placement
                && agreed.placement.choose(current.placement.value, now);
            self.core.devices.stored.choices.put(party, (agreed, current));
            if is_new {
                self.mark_own(Key::Person(party), None);
            }
        }
        let mut rest = self.person_record(party)?;
        rest.iter_mut().for_each(|record| record.choices = Choices::default());
        let rest = self.person_items(party, rest);
        if rest.is_empty() {
            return Ok(());
        }
        let digest = unlabelled(&[&rest]);
        if self.core.devices.stored.digests.get(&party) != Some(&digest) {
            self.core.devices.stored.digests.put(party, digest);
            self.mark_own(Key::Person(party), source);
        }
        Ok(())
    }

    /// Encodes a party's record, after the end of their previous key and of this one.
    pub(super) fn person_items(&self, party: IdentityKey, record: Option<PersonRecord>) -> Vec<u8> {
        let before = self.core.mesh.contact(&party).and_then(|contact| contact.recovery.before);
        let ended = before.into_iter().chain([party]).filter_map(|key| self.ended_key(key));
        let items = ended.map(Item::Ended).chain(record.map(Item::Person));
        items.flat_map(|item| item.to_bytes()).collect()
    }

    // req: DEV-45
    fn ended_key(&self, key: IdentityKey) -> Option<EndedKey> {
        let contact = self.core.mesh.contact(&key).filter(|_| !self.is_linked_device())?;
        let (how, is_disowned) = (contact.recovery.ended?, self.core.mesh.is_disowned(&key));
        let mut ended = EndedKey::new(key, String::new(), how, is_disowned);
        match self.current_contact(&key) {
            Some(heir) if heir.identity != key => {
                let recovery = heir.recovery.hash.map(|hash| *hash.as_bytes());
                (ended.heir, ended.recovery) = (Some(heir.identity), recovery);
            }
            Some(_) => ended.name.clone_from(&contact.name),
            None => {}
        }
        Some(ended)
    }

    pub(super) fn person_record(
        &self,
        party: IdentityKey,
    ) -> Result<Option<PersonRecord>, StoreError> {
        let (mesh, stored) = (&self.core.mesh, &self.core.devices.stored);
        let choices = stored.choices.get(&party).map(|(agreed, _)| agreed.clone());
        let mut record = PersonRecord::new(party, choices.unwrap_or_default());
        // A device that does not know of the end would make the key a contact again.
        if self.has_ended(&party) {
            let placement = core::mem::take(&mut record.choices).placement;
            record.choices.placement = placement;
        }
        record.timer =
            self.core.store.conversation(&party)?.timer.map(|it| (it.revision, it.seconds));
        record.request = self.request_of(&party).map(PendingRequest::from);
        if let Some(contact) = mesh.contact(&party) {
            record.invite.clone_from(&contact.invite);
            record.cards.extend(contact.card.clone());
        }
        let devices = mesh.devices_of(&party);
        let cards = devices.iter().filter_map(|device| mesh.endpoint_card(device));
        record.cards.extend(cards.map(|card| card.as_bytes().to_vec()));
        record.cards.extend(self.request_cards(party).map(|(_, card)| card.to_vec()));
        Ok((record != PersonRecord::new(party, Choices::default())).then_some(record))
    }

    // req: DEV-21
    pub(super) fn merge_person(
        &mut self,
        batch: &mut Batch<D>,
        record: &PersonRecord,
    ) -> Result<(), StoreError> {
        let (party, source) = (record.party, self.core.devices.source);
        if party == self.core.mesh.person() || self.core.mesh.is_device(&party) {
            return Ok(());
        }
        let cards = Vec::from_iter(record.cards.iter().filter_map(|card| Card::parse(card).ok()));
        // A card can show that they are a contact with a new key.
        for card in cards.iter().filter(|card| card.identity() == party) {
            self.run_device_command(batch, DeviceCommand::Learn(Box::new(card.clone())))?;
        }
        let stored = self.core.devices.stored.choices.get(&party);
        let (mut agreed, theirs) =
            (stored.map(|it| it.0.clone()).unwrap_or_default(), &record.choices);
        let won = [
            agreed.standing.merge(&theirs.standing),
            agreed.name.merge(&theirs.name),
            agreed.verified.merge(&theirs.verified),
            agreed.placement.merge(&theirs.placement),
        ];
        let mut is_overruled = false;
        if won.contains(&true) {
            if !self.has_ended(&party) {
                is_overruled |= self.apply_standing(batch, record, &mut agreed, &cards)?;
                self.apply_name(batch, party, &agreed)?;
            }
            is_overruled |= won[3] && self.apply_placement(batch, party, &mut agreed)?;
            self.mark_own(Key::Person(party), source.filter(|_| !is_overruled));
        }
        for card in cards {
            self.keep_request_card(batch, party, card)?;
        }
        let timer = record.timer.map(|(revision, seconds)| TimerSetting::new(revision, seconds));
        if let Some(timer) = timer.filter(|timer| timer.is_valid()) {
            self.run_device_command(batch, DeviceCommand::MergeTimer(party, timer))?;
        }
        let both = (agreed, self.local_choices(&party)?);
        if self.core.devices.stored.choices.get(&party) != Some(&both) {
            self.core.devices.stored.choices.put(party, both);
        }
        Ok(())
    }

    /// Makes a person what the user has chosen. Returns true if the choice here prevails instead.
    fn apply_standing(
        &mut self,
        batch: &mut Batch<D>,
        record: &PersonRecord,
        agreed: &mut Choices,
        cards: &[Card],
    ) -> Result<bool, StoreError> {
        use Standing::{Accepted, Asking, Blocked, Stranger, Unwanted};
        let (identity, name) = (record.party, agreed.name.value.clone());
        let (current, card) = (
            self.local_choices(&identity)?.standing.value,
            cards.iter().find(|card| card.identity() == identity),
        );
        let command = match (current, agreed.standing.value) {
            (current, wanted) if current == wanted || identity == NOTE_TO_SELF => return Ok(false),
            (Stranger, Asking) => return self.put_request(batch, record).map(|()| false),
            (_, Asking) => return Ok(agreed.standing.choose(current, self.driver.now().wall)),
            (Blocked, Accepted) | (Unwanted, Stranger) => {
                Command::SetBlocked { identity, blocked: false }
            }
            (_, Accepted) => match card {
                Some(card) => Command::ImportCard { card: card.as_bytes().to_vec(), name },
                None => Command::AddContact {
                    identity,
                    name,
                    invite: record.invite.clone(),
                    text: String::new(),
                },
            },
            (Stranger | Asking, Blocked) => {
                let command =
                    DeviceCommand::PutBlocked(identity, name, card.cloned().map(Box::new));
                return self.run_device_command(batch, command).map(|_| false);
            }
            (Asking, Stranger) => Command::DeclineRequest { identity },
            (_, wanted) => {
                let planned = match wanted {
                    Stranger => self.plan_removal(identity),
                    _ => self.plan_block(identity),
                };
                return match planned.and_then(|planned| self.run_unawaited(batch, planned)) {
                    Err(PlanError::Store(error)) => Err(error),
                    _ => Ok(false),
                };
            }
        };
        let request = self.request_of(&identity).map(|request| request.message_id);
        self.run_silently(batch, command)?;
        // The device on which the user has accepted a request does not store it as a message.
        if let Some(id) = request.filter(|_| !self.is_linked_device()) {
            self.mark_own(Key::Record(id), None);
        }
        Ok(false)
    }

    fn put_request(
        &mut self,
        batch: &mut Batch<D>,
        record: &PersonRecord,
    ) -> Result<(), StoreError> {
        let Some(request) = record.request.clone() else { return Ok(()) };
        if self.core.store.declined(&request.message_id)?
            || self.core.store.is_known(&request.message_id)?
        {
            return Ok(());
        }
        let request = ContactRequest {
            identity: record.party,
            name: request.name,
            card: request.card,
            text: request.text,
            message_id: request.message_id,
            signed_hash: request.signed_hash,
            sent_at: request.sent_at,
            received_at: self.driver.now().wall,
            source: RequestSource::Invite,
        };
        self.run_device_command(batch, DeviceCommand::PutRequest(Box::new(request))).map(drop)
    }

    pub(super) fn apply_name(
        &mut self,
        batch: &mut Batch<D>,
        identity: IdentityKey,
        agreed: &Choices,
    ) -> Result<(), StoreError> {
        let (current, name) = (self.local_choices(&identity)?, agreed.name.value.clone());
        if identity == NOTE_TO_SELF && current.name.value != name {
            self.run_silently(batch, Command::SetOwnName { name })?;
            self.core.config.name = self.core.mesh.own_name().to_owned();
            if let Err(error) = self.driver.save_name(self.core.config.name.clone()) {
                tracing::warn!("{error}");
            }
        } else if self.core.mesh.contact(&identity).is_some() {
            if current.name.value != name && !name.is_empty() {
                self.run_silently(batch, Command::Rename { identity, name })?;
            }
            if current.verified.value != agreed.verified.value {
                self.run_silently(
                    batch,
                    Command::SetVerified { identity, verified: agreed.verified.value },
                )?;
                self.settle_claim(batch, &identity)?;
            }
        }
        Ok(())
    }

    /// Moves a chat. Returns true if it stays listed, for a message that the other device lacked.
    fn apply_placement(
        &mut self,
        batch: &mut Batch<D>,
        contact: IdentityKey,
        agreed: &mut Choices,
    ) -> Result<bool, StoreError> {
        let placement = agreed.placement.value;
        let newest = self.core.store.timeline(Some(&contact), Rows::ALL, 1)?;
        let is_newer = |at: UnixMillis| agreed.placement.revision < at.0;
        if placement == Placement::Deleted
            && newest.iter().any(|one| !one.message.read || is_newer(one.message.at))
        {
            return Ok(agreed.placement.choose(Placement::Listed, self.driver.now().wall));
        }
        self.run_silently(batch, Command::SetPlacement { contact, placement }).map(|()| false)
    }

    fn request_cards(&self, person: IdentityKey) -> impl Iterator<Item = (IdentityKey, &[u8])> {
        let all = self.core.devices.stored.request_cards.iter();
        all.filter(move |((of, _), _)| *of == person).map(|((_, device), card)| (*device, &**card))
    }

    /// Takes the card of a person's device, or keeps it until the user has accepted them.
    // req: DEV-33
    pub(super) fn keep_request_card(
        &mut self,
        batch: &mut Batch<D>,
        person: IdentityKey,
        card: Card,
    ) -> Result<(), StoreError> {
        if self.core.mesh.person_of(&person).is_some() {
            return self.run_device_command(batch, DeviceCommand::Learn(Box::new(card))).map(drop);
        }
        let (place, count) = ((person, card.identity()), self.request_cards(person).count());
        let is_new = self.core.devices.stored.request_cards.get(&place).is_none();
        if is_new && self.request_of(&person).is_some() && count < LINKED_DEVICES_MAX {
            self.core.devices.stored.request_cards.put(place, card.into_bytes());
            self.touch([super::Touch::Party(person)]);
        }
        Ok(())
    }

    /// Takes the kept cards of the people whose requests the user has answered.
    pub(super) fn use_request_cards(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let kept = self.core.devices.stored.request_cards.keys();
        for place in Vec::from_iter(kept.filter(|(of, _)| self.request_of(of).is_none()).copied()) {
            let bytes = self.core.devices.stored.request_cards.take(&place).unwrap_or_default();
            if let Ok(card) = Card::parse_trusted(&bytes) {
                self.keep_request_card(batch, place.0, card)?;
                // Their main device may not know yet that they were accepted.
                if self.core.mesh.person_of(&place.1).is_some() {
                    self.core.devices.mark(place.1, Key::Hello(()));
                }
            }
        }
        Ok(())
    }

    /// Returns every party about which the user can have made a choice.
    pub(super) fn all_parties(&mut self) -> Result<Vec<IdentityKey>, StoreError> {
        let mut parties = vec![NOTE_TO_SELF];
        parties.extend(self.core.contacts()?.all().iter().map(|contact| contact.identity));
        parties.extend(self.core.mesh.requests().map(|request| request.identity));
        parties.extend(self.core.store.conversations()?.into_iter().map(|(party, _)| party));
        parties.retain(|party| !self.core.mesh.is_device(party));
        Ok(parties)
    }

    /// Gives a new linked device the name that a person without one has.
    pub(super) fn reset_own_name(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.apply_name(batch, NOTE_TO_SELF, &Choices::default())?;
        let both = (Choices::default(), self.local_choices(&NOTE_TO_SELF)?);
        self.core.devices.stored.choices.put(NOTE_TO_SELF, both);
        Ok(())
    }
}
