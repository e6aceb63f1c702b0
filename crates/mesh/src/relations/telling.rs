//! Giving every contact our newest card, sealed (spec/contacts.md, section 5): those who are
//! not linked would go on by the old one.
//!
//! There may be thousands of them, and each card is signed and sealed by itself. So it goes
//! to a few at a time, and who is still to get it is in the store.

use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_seal::{Body, BodyType};

use super::Relations;
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::step::Step;
use crate::write::{CardOwed, Write};

/// Whoever has no more contacts than this tells all at once, others one after the other.
const FEW: usize = 8;

/// How far our newest card has come among the contacts.
#[derive(Default)]
pub(super) struct Telling {
    /// Who is still to get it.
    owed: Option<CardOwed>,
    /// What the store says of that.
    stored: Option<CardOwed>,
    /// Since when it is to go to all.
    since: MonoMillis,
    /// It was not looked at since it is.
    is_new: bool,
}

impl Telling {
    pub(super) fn load(owed: Option<CardOwed>) -> Self {
        Self { owed, stored: owed, since: MonoMillis(0), is_new: owed.is_some() }
    }
}

impl Relations {
    /// Has our newest card given to every contact, from now on, or as soon as our relays
    /// have the mailbox that it names.
    pub(crate) fn send_card_to_all<R: Read>(&mut self, step: &Step<'_, R>) {
        if self.telling.owed != Some(CardOwed::BEGIN) {
            self.telling.since = step.now.mono;
        }
        (self.telling.owed, self.telling.is_new) = (Some(CardOwed::BEGIN), true);
    }
}

impl Mesh {
    /// When the next contact gets our card, if one is to.
    pub(crate) fn telling_deadline(&self, now: MonoMillis) -> Option<MonoMillis> {
        self.relations.telling.owed?;
        self.own_contact_card()?;
        Some(
            self.registered_by(self.relations.telling.since)
                .filter(|until| now < *until)
                .unwrap_or(now),
        )
    }

    /// Gives our card to the next contacts: at once when it has just become new, otherwise
    /// when the machine is woken for it.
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

    /// Gives our card to so many of those who are still to get it.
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

    /// Gives our newest card to one contact.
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
        // An older one that has not come there is of no use any more.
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
