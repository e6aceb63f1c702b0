//! Broadcast of our newest card to all contacts in sealed messages (spec/contacts.md, section 5).
//! Contacts that are not linked would otherwise keep using the old one.
//!
//! There may be thousands of contacts and each message is signed and sealed separately, so the
//! broadcast runs in small steps and its cursor is persisted.

use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_seal::{Body, BodyType};

use super::Relations;
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::step::Step;
use crate::write::{CardOwed, Write};

/// With at most this many contacts the card is sent to all at once, otherwise one at a time.
const FEW: usize = 8;

/// Progress of the card broadcast.
#[derive(Default)]
pub(super) struct Telling {
    /// Cursor over the contacts still to be sent the card.
    owed: Option<CardOwed>,
    /// The cursor as last persisted.
    stored: Option<CardOwed>,
    /// When the broadcast was requested.
    since: MonoMillis,
    /// True if the broadcast was requested and has not been processed since.
    is_new: bool,
}

impl Telling {
    pub(super) fn load(owed: Option<CardOwed>) -> Self {
        Self { owed, stored: owed, since: MonoMillis(0), is_new: owed.is_some() }
    }
}

impl Relations {
    /// Starts broadcasting our newest card, now or once our relays have registered its mailbox.
    pub(crate) fn send_card_to_all<R: Read>(&mut self, step: &Step<'_, R>) {
        if self.telling.owed != Some(CardOwed::BEGIN) {
            self.telling.since = step.now.mono;
        }
        (self.telling.owed, self.telling.is_new) = (Some(CardOwed::BEGIN), true);
    }
}

impl Mesh {
    /// Returns when the next contact is due to be sent our card, if any.
    pub(crate) fn telling_deadline(&self, now: MonoMillis) -> Option<MonoMillis> {
        self.relations.telling.owed?;
        self.own_contact_card()?;
        Some(
            self.registered_by(self.relations.telling.since)
                .filter(|until| now < *until)
                .unwrap_or(now),
        )
    }

    /// Sends our card to the next contacts: immediately for a new broadcast, otherwise on a tick.
    pub(crate) fn give_cards<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        is_woken: bool,
    ) -> Result<(), R::Error> {
        let is_new = core::mem::take(&mut self.relations.telling.is_new);
        let is_due = self.telling_deadline(step.now.mono).is_some_and(|at| step.now.mono >= at);
        if is_due && (is_new || is_woken) {
            let count = if self.people.all().len() <= FEW { FEW } else { 1 };
            self.give_cards_to(step, count)?;
        }
        if self.relations.telling.owed != self.relations.telling.stored {
            self.relations.telling.stored = self.relations.telling.owed;
            step.write(Write::CardOwed(self.relations.telling.owed));
        }
        Ok(())
    }

    /// Sends our card to up to `count` of the remaining contacts.
    pub(super) fn give_cards_to<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        count: usize,
    ) -> Result<(), R::Error> {
        let card = self.own_contact_card().map(|card| card.as_bytes().to_vec());
        let Some(card) = card else { return Ok(()) };
        for _ in 0..count {
            let Some(contact) = self.next_without_card() else { break };
            self.give_card(step, &contact, card.clone())?;
            self.relations.telling.owed = Some(CardOwed { after: Some(contact) });
        }
        if self.next_without_card().is_none() {
            self.relations.telling.owed = None;
        }
        Ok(())
    }

    fn next_without_card(&self) -> Option<IdentityKey> {
        self.people.accepted_after(self.relations.telling.owed?.after)
    }

    /// Sends our newest card to one contact.
    pub(super) fn send_card_to<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        match self.own_contact_card().map(|card| card.as_bytes().to_vec()) {
            Some(card) => self.give_card(step, contact, card),
            None => Ok(()),
        }
    }

    // req: REQ-27
    fn give_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        card: Vec<u8>,
    ) -> Result<(), R::Error> {
        // Cancel older cards that are still undelivered.
        for message_id in step.store.unfinished(Some(contact))? {
            if let Some(message) = step.outgoing(&message_id)?
                && message.body_type == BodyType::CARD
                && !DeliveryState::of(&message).is_final()
            {
                self.give_up(step, &message)?;
            }
        }
        self.compose(step, contact, Body::Card { card });
        Ok(())
    }
}
