//! Device messages, requests from devices, and the messages that arrive as copies or records
//! (spec/devices.md).

use tortalk_keys::card::Card;
use tortalk_model::IdentityKey;
use tortalk_records::{DeviceWrite, Original, Read, Replica};
use tortalk_seal::{Body, DeviceBody, OpenedMessage, SignedMessage, stored_fields};
use tortalk_wire::RefusalReason;

use super::receiving::OVER_QUOTA;
use crate::contact_book::{CardSource, DeviceNews};
use crate::step::Step;
use crate::verdict::Verdict;
use crate::{Event, Mesh};

/// Starts the text of a request to be linked. No typed text has this character.
pub const LINK_REQUEST_MARK: char = '\0';

impl Mesh {
    /// Takes the cards in a device message that are those of its sender's person and their devices.
    pub(super) fn learn_cards_in<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        sender: IdentityKey,
        body: &DeviceBody,
    ) -> Result<(), R::Error> {
        let cards = Vec::from_iter(body.cards.iter().filter_map(|card| Card::parse(card).ok()));
        let owner =
            |card: &Card| card.certificate().map_or_else(|| card.identity(), |it| it.person);
        let claimed = cards.iter().find(|card| card.identity() == sender).map(owner);
        let known = self.contact_book.get(&sender).map(|it| it.device_of.unwrap_or(sender));
        let Some(person) = known.or(claimed) else { return Ok(()) };
        for card in cards {
            let is_senders = card.identity() == sender;
            if is_senders || owner(&card) == person {
                let source = if is_senders { CardSource::Owner } else { CardSource::ThirdParty };
                self.learn_endpoint_card(step, card, source)?;
            }
        }
        Ok(())
    }

    /// Hands up the items of a new device message, and keeps only its id.
    pub(super) fn receive_device_message<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
        body: &DeviceBody,
    ) -> Result<Verdict, R::Error> {
        let sender = opened.sender();
        // req: DEV-15
        if !self.is_own_device(&sender) && !self.charge_storage_quota(step, opened) {
            return Ok(OVER_QUOTA);
        }
        self.learn_cards_in(step, sender, body)?;
        // req: DEV-07
        let Some(person) = self.person_of(&sender) else {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        };
        if !body.has(DeviceBody::ONCE) {
            step.write(DeviceWrite::Tombstone(opened.message_id()).into());
            self.messages.queue_receipt(opened);
        }
        let (items, sent_at) = (body.items.clone(), opened.sent_at());
        self.contact_book.devices.news.push(DeviceNews::Items { sender, person, items, sent_at });
        Ok(Verdict::STORED)
    }

    /// Returns the person who asks with this card, unless a device lacks their valid certificate.
    // req: DEV-31
    pub(super) fn requester<R: Read>(
        &self,
        step: &Step<'_, R>,
        card: &Card,
    ) -> Option<IdentityKey> {
        if !card.is_of_device() {
            return Some(card.identity());
        }
        let valid = card.certificate().filter(|certificate| step.now.wall < certificate.until);
        valid.map(|certificate| certificate.person).filter(|person| *person != self.person())
    }

    /// Stores the copy of a message or an action that a device of `person` has sent.
    // req: DEV-17, DEV-18
    pub(crate) fn receive_copy<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        person: IdentityKey,
        copy: &SignedMessage,
    ) -> Result<(), R::Error> {
        let fields = copy.fields();
        let is_for_us = (fields.sender, fields.audience) == (person, self.person());
        if !is_for_us || self.check_recipient(&person).is_err() {
            return Ok(());
        }
        self.record_position(step, person, &fields.body, (fields.chain_id, fields.counter))?;
        for id in self.earlier_ids(&person, &fields.nonce).into_iter().chain([copy.message_id()]) {
            if step.store.is_known(&id)? {
                return Ok(());
            }
        }
        if self.admit_action(step, copy)? {
            self.store_message(step, copy);
        }
        Ok(())
    }

    /// Stores a message from another device of the user, or what has happened to it there.
    // req: DEV-22
    pub(crate) fn merge_replica<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        replica: Replica,
        is_history: bool,
    ) -> Result<(), R::Error> {
        let (id, party) = (replica.message_id, replica.party);
        let is_new = !step.store.is_known(&id)?;
        let body = match &replica.original {
            _ if replica.annotations.group.is_some() => None,
            Original::Ours { signed, .. } => {
                if replica.annotations.deleted {
                    self.stop_deleted(step, &id)?;
                }
                stored_fields(signed).map(|fields| fields.body)
            }
            Original::Theirs(message) => {
                self.record_position(
                    step,
                    party,
                    &message.body,
                    (message.chain_id, message.counter),
                )?;
                let is_news = is_new && !is_history && !self.contact_book.is_blocked(&party);
                step.ready.events.extend(is_news.then(|| Event::Received(message.clone())));
                Some(message.body.clone())
            }
        };
        if let Some(Body::TimerChange(timer)) = body {
            self.messages.timers.merge(step, party, timer.capped(step.now.wall));
        }
        let write = if is_history { DeviceWrite::History } else { DeviceWrite::Merge };
        step.write(write(replica).into());
        Ok(())
    }
}
