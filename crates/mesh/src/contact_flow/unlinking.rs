//! Telling a device that it is unlinked, also if it has missed the first notice (spec/devices.md,
//! section 9).

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_model::hash::unlabelled;
use tortalk_model::limits::ENVELOPE_LIFE_MAX;
use tortalk_model::{ChainId, IdentityKey, MessageId, UnixMillis};
use tortalk_records::{DeviceWrite, HeldEnvelope, Purpose, Read};
use tortalk_seal::{Body, DeviceBody, SignedMessage};

use crate::Mesh;
use crate::contact_book::DeviceNews;
use crate::step::Step;

/// The item that ends a linking: its code, and the length of its empty value.
const UNLINK_ITEM: [u8; 5] = [98, 0, 0, 0, 0];
const NO_POSITION: (ChainId, u64) = (ChainId::from_bytes([0; 8]), 0);
/// A notice counts for its own period and the next, and so never outlasts its envelope.
const NOTICE_PERIOD_MS: u64 = ENVELOPE_LIFE_MAX.as_secs() * 1000 / 2;

impl Mesh {
    /// Removes a device, after sealing these last items to it.
    // req: DEV-35
    pub(crate) fn part_with_device<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        device: IdentityKey,
        items: Vec<u8>,
    ) -> Result<(), R::Error> {
        if let Some(card) = self.endpoint_card(&device).cloned()
            && let Some(signed) = self.sign_new(step, device, NO_POSITION, once(Vec::new(), items))
            && let Some(held) = self.seal_to_contact(step, &device, &signed, Purpose::Receipt)
        {
            self.send_notice(step, card, held);
        }
        self.remove_peer(step, device)?;
        if !self.contact_book.is_linked_device() {
            self.record_exposure(step);
        }
        self.refresh_own_cards(step);
        Ok(())
    }

    fn send_notice<R: Read>(&mut self, step: &mut Step<'_, R>, card: Card, held: HeldEnvelope) {
        step.write(DeviceWrite::Tombstone(notice_id(&card.identity(), step.now.wall)).into());
        self.contact_book.insert_parting(card, vec![held.envelope.id()]);
        step.write(self.contact_book.partings_write());
        self.hold_and_dispatch(step, held);
    }

    /// Removes the devices of our earlier identities, which must not get the new card. Each is told
    /// with the earlier key, because it knows no other.
    // req: DEV-37
    pub(crate) fn start_devices<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for earlier in Vec::from_iter(self.predecessors.iter().map(|it| it.identity.clone())) {
            let devices = self.contact_book.peers_of(earlier.public());
            for card in Vec::from_iter(devices.filter_map(|known| known.card.clone())) {
                let body = once(Vec::new(), UNLINK_ITEM.to_vec());
                let draft = self.draft(step, card.identity(), NO_POSITION, body);
                if let Ok(signed) = SignedMessage::sign(&earlier, draft)
                    && let Some(held) = self.seal_unchained(step, &card, &signed)
                {
                    self.send_notice(step, card, held);
                }
            }
        }
        self.contact_book.devices.needs_review = true;
        self.review_devices(step)
    }

    /// Returns true while the drop has a card whose keys a restore has lost. A contact who misses
    /// our new card could never write again if the drop were given up in that state.
    // req: DEV-37
    pub(super) fn awaits_restored_card(&self) -> bool {
        let (book, card) = (&self.contact_book, self.own_contact_card().and_then(Card::contact));
        !book.devices.is_card_stored
            && card.is_some_and(|card| !card.relays.is_empty())
            && (book.devices.is_restored || book.all().any(|known| known.repair.unchecked))
    }

    /// Lets a rotation go that has waited for our card to reach its drop.
    pub(crate) fn on_card_stored(&mut self) {
        let was_due = self.are_secrets_exposed();
        self.contact_book.devices.is_card_stored = true;
        if !was_due && self.are_secrets_exposed() {
            self.contact_book.devices.news.push(DeviceNews::Exposed);
        }
    }

    /// Shows our certificate at the main device's intro mailbox, once for each of its intro cards.
    /// No other mailbox that we know outlasts an unlinking.
    // req: DEV-39
    pub(super) fn ask_whether_linked<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        intro: &Card,
    ) -> Result<(), R::Error> {
        let asked = MessageId::from_bytes(unlabelled(&[intro.as_bytes()]));
        let cards = Vec::from_iter(self.own_contact_card().map(|card| card.as_bytes().to_vec()));
        if !step.store.is_known(&asked)?
            && let Some(signed) =
                self.sign_new(step, intro.identity(), NO_POSITION, once(cards, Vec::new()))
            && let Some(held) = self.seal_unchained(step, intro, &signed)
        {
            step.write(DeviceWrite::Tombstone(asked).into());
            self.hold_and_dispatch(step, HeldEnvelope { ttl: 0, ..held });
        }
        Ok(())
    }

    /// Answers a stranger who shows a certificate of ours, unless a notice can still reach it.
    // req: DEV-39
    pub(crate) fn tell_former_device<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        device: IdentityKey,
        body: &DeviceBody,
    ) -> Result<(), R::Error> {
        let is_ours = |card: &Card| {
            card.identity() == device && card.certificate().is_some_and(|it| it.person == self.me())
        };
        let Some(card) = body.cards.iter().filter_map(|it| Card::parse(it).ok()).find(is_ours)
        else {
            return Ok(());
        };
        for at in [step.now.wall, UnixMillis(step.now.wall.0.saturating_sub(NOTICE_PERIOD_MS))] {
            if step.store.is_known(&notice_id(&device, at))? {
                return Ok(());
            }
        }
        let body = once(Vec::new(), UNLINK_ITEM.to_vec());
        if let Some(signed) = self.sign_new(step, device, NO_POSITION, body)
            && let Some(held) = self.seal_unchained(step, &card, &signed)
        {
            self.send_notice(step, card, held);
        }
        Ok(())
    }

    fn seal_unchained<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        card: &Card,
        signed: &SignedMessage,
    ) -> Option<HeldEnvelope> {
        let kind = if card.contact().is_some() { MailboxKind::Contact } else { MailboxKind::Intro };
        self.seal_to_stranger(step, (card, kind), signed, Purpose::Receipt)
    }
}

fn once(cards: Vec<Vec<u8>>, items: Vec<u8>) -> Body {
    Body::Device(DeviceBody::new(DeviceBody::ONCE, cards, items))
}

/// Returns the id whose tombstone records that a device was told in this period.
fn notice_id(device: &IdentityKey, at: UnixMillis) -> MessageId {
    MessageId::from_bytes(unlabelled(&[
        device.as_bytes(),
        &(at.0 / NOTICE_PERIOD_MS).to_be_bytes(),
    ]))
}
