//! Adding and removing the devices of the user and of contacts (spec/devices.md).

use tortalk_keys::card::{Card, CardKind, Items};
use tortalk_model::bytes::Writer;
use tortalk_model::limits::devices::LINKED_DEVICES_MAX;
use tortalk_model::limits::{CARD_EXT_BYTES_MAX, CARD_EXT_DEVICE_OF, FEATURE_WEB};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{Contact, ContactStatus, DevicePeer, Read};

use crate::contact_book::{CardSource, ContactState, DeviceNews, DeviceRole};
use crate::step::Step;
use crate::{Event, Mesh};

impl Mesh {
    /// Takes a contact card that is a known endpoint's, or that of a device which its person lists.
    // req: DEV-06
    pub(crate) fn learn_endpoint_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
        source: CardSource,
    ) -> Result<(), R::Error> {
        let identity = card.identity();
        if card.contact().is_none() || identity == self.me() {
            return Ok(());
        }
        self.apply_card_statements(step, &card)?;
        if self.contact_book.is_accepted(&identity) {
            self.handle_contact_card(step, &identity, card, source);
        } else if let Some(certificate) = card.certificate()
            && step.now.wall < certificate.until
            && self.contact_book.get(&identity).is_none()
            && self.may_add_device(certificate.person, &identity)
        {
            self.insert_peer(step, identity, certificate.person, None);
            self.handle_contact_card(step, &identity, card, source);
            self.introduce_ourselves(step, &identity);
        }
        Ok(())
    }

    fn may_add_device(&self, person: IdentityKey, device: &IdentityKey) -> bool {
        match self.contact_book.accepted(&person).map(|known| &known.card) {
            Some(Some(card)) => card.devices().contains(device),
            Some(None) => self.contact_book.peers_of(person).count() < LINKED_DEVICES_MAX,
            None => false,
        }
    }

    fn insert_peer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        device: IdentityKey,
        person: IdentityKey,
        invite: Option<Vec<u8>>,
    ) {
        let name = DevicePeer::name_for(&person);
        let record = self.new_contact(step, device, name, ContactStatus::Accepted);
        let mut known = ContactState::new(Contact { invite, ..record });
        known.intro_card = self.links.intro_card_shown_by(&device);
        self.contact_book.insert(device, known);
        self.record_peer_clock(&device, step.now);
        self.relays.forget_card_fetch(&device);
        self.contact_changed(step, &device);
    }

    /// Sends a contact request to the device that an invite names, for its person.
    pub(crate) fn ask_device<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (device, person): (IdentityKey, IdentityKey),
        invite: Vec<u8>,
        text: String,
    ) -> Result<(), R::Error> {
        let is_new = self.contact_book.get(&device).is_none() && device != self.me();
        if is_new && (device == person || self.may_add_device(person, &device)) {
            self.refresh_own_cards(step);
            self.insert_peer(step, device, person, Some(invite));
            self.introduce_ourselves(step, &device);
            self.request_contact(step, &device, text)?;
        }
        Ok(())
    }

    /// Lists a device in our cards, and accepts its request.
    pub(crate) fn admit_device<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
        request: MessageId,
    ) {
        let device = card.identity();
        self.insert_peer(step, device, self.me(), None);
        // It may have registered at a relay since it asked.
        let shown = self.links.contact_card_shown_by(&device);
        for card in [card].into_iter().chain(shown) {
            self.handle_contact_card(step, &device, card, CardSource::Owner);
        }
        self.refresh_own_cards(step);
        self.introduce_ourselves(step, &device);
        self.send_accept(step, &device, request);
    }

    pub(crate) fn remove_peer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        device: IdentityKey,
    ) -> Result<(), R::Error> {
        if !self.contact_book.is_device(&device) {
            return Ok(());
        }
        let request = self.contact_book.get(&device).and_then(|known| known.contact.requested);
        // What a device has sent before its own end may still arrive.
        let has_ended = matches!(self.contact_book.devices.role, DeviceRole::Unlinked(_));
        let purges = !has_ended && !self.is_main_device(&device);
        for id in step.store.unfinished(Some(&device))?.into_iter().chain(request) {
            self.withdraw_hidden(step, id, purges)?;
        }
        let _is_known = self.remove_contact(step, device)?;
        self.contact_book.devices.news.push(DeviceNews::Removed(device));
        Ok(())
    }

    /// Removes the devices that have lost their place, and the requests that have an answer.
    // req: DEV-36
    pub(crate) fn review_devices<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for endpoint in core::mem::take(&mut self.contact_book.devices.answered) {
            let known = self.contact_book.get_mut(&endpoint);
            if let Some(request) = known.and_then(|known| known.contact.requested.take()) {
                self.withdraw_hidden(step, request, false)?;
                self.contact_changed(step, &endpoint);
            }
        }
        if !core::mem::take(&mut self.contact_book.devices.needs_review) {
            return Ok(());
        }
        let role = self.contact_book.devices.role;
        if matches!(role, DeviceRole::Linked(person, _) if !self.contact_book.is_accepted(&person))
        {
            self.contact_book.devices.news.push(DeviceNews::Unlinked);
        }
        for device in self.contact_book.devices.peers.clone() {
            // Only its card can show whether the device in an invite is genuine.
            let is_asked = self.contact_book.get(&device).is_some_and(|known| {
                let person = known.device_of.and_then(|one| self.contact_book.accepted(&one));
                known.any_card().is_none() && person.is_some_and(|one| one.card.is_none())
            });
            if matches!(role, DeviceRole::Unlinked(_))
                || !is_asked && self.person_of(&device).is_none()
            {
                self.remove_peer(step, device)?;
            }
        }
        Ok(())
    }

    /// Follows the parts of a new contact card that concern devices.
    pub(super) fn compare_devices<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        old: Option<&Card>,
        new: &Card,
    ) {
        let identity = new.identity();
        let route = |card: &Card| {
            let relays = card.contact().map(|part| part.relays.clone());
            (card.contact_mailbox(), relays, card.features().to_vec(), card.claimed_person())
        };
        if old.is_none_or(|old| route(old) != route(new) || !old.shares_key_with(new)) {
            self.contact_book.devices.news.push(DeviceNews::Changed(identity));
        }
        if self.contact_book.is_between_devices(&identity) {
            self.contact_book.devices.answered.insert(identity);
        }
        let Some(before) = old.map(Card::devices) else { return };
        let (after, is_contact) = (new.devices(), !self.contact_book.is_device(&identity));
        if is_contact && after.iter().any(|device| !before.contains(device)) {
            step.ready.events.push(Event::DeviceLinked { contact: identity });
        }
        // req: DEV-36
        if before.iter().any(|device| !after.contains(device)) {
            step.ready
                .events
                .extend(is_contact.then_some(Event::DeviceUnlinked { contact: identity }));
            self.record_exposure(step);
        }
        if identity == self.person() && before.contains(&self.me()) && !after.contains(&self.me()) {
            self.contact_book.devices.news.push(DeviceNews::Unlinked);
        }
    }

    /// Returns the devices that our cards list.
    pub(crate) fn listed_devices(&self) -> Vec<IdentityKey> {
        self.contact_book.peers_of(self.me()).map(|known| known.contact.identity).collect()
    }

    // req: WEB-14
    pub(super) fn lists_web_page(&self) -> bool {
        self.contact_book.peers_of(self.me()).any(|known| known.has_feature(FEATURE_WEB))
    }

    /// Adds the items about devices to the `ext` of one of our cards.
    // req: DEV-02
    fn with_device_items(&self, kind: CardKind, ext: &[u8]) -> Vec<u8> {
        let mut items = Items::of(ext);
        match self.contact_book.devices.role {
            DeviceRole::Linked(_, Some(certificate)) => items = items.device_of(&certificate),
            // Without a certificate it must not be offered to anybody as a person either.
            DeviceRole::Linked(_, None) | DeviceRole::Unlinked(_) => {
                items = Items::of(
                    Writer::new().raw(ext).u16(CARD_EXT_DEVICE_OF).bytes16(&[]).as_slice(),
                );
            }
            DeviceRole::Main if kind == CardKind::Contact => {
                items = items.devices(&self.listed_devices());
            }
            DeviceRole::Main => {}
        }
        items.to_ext()
    }

    /// Returns the `ext` of one of our cards with these further items, if everything fits.
    pub(super) fn ext_with(&self, kind: CardKind, further: &[u8]) -> Option<Vec<u8>> {
        let ext = self.with_device_items(kind, &self.keyring.recovery.added_to(further));
        (ext.len() <= CARD_EXT_BYTES_MAX).then_some(ext)
    }

    /// Returns the `ext` of one of our cards without the oldest statement of succession.
    pub(super) fn shortened_ext(&self, kind: CardKind) -> Vec<u8> {
        let earlier = &self.keyring.recovery.earlier;
        let kept = earlier.len().min(tortalk_model::limits::EARLIER_MAX).saturating_sub(1);
        let ext = self.with_device_items(kind, &self.keyring.recovery.added_to(&[]));
        Items::of(&ext).earlier(&earlier[earlier.len() - kept..]).to_ext()
    }
}
