//! Broadcast of our newest card to all contacts in sealed messages (spec/contacts.md, section 5).
//! Contacts that are not linked would otherwise keep using the old one.
//!
//! There may be thousands of contacts and each message is signed and sealed separately, so the
//! broadcast runs in small steps and its cursor is persisted.

use tortalk_keys::card::Card;
use tortalk_model::limits::FEATURE_KEY_CHAINS;
use tortalk_model::{IdentityKey, MonoMillis, UnixMillis};
use tortalk_seal::{Body, BodyType, stored_fields};

use super::ContactFlow;
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{CardOwed, Write};

/// With at most this many contacts the card is sent to all at once, otherwise one at a time.
const BROADCAST_AT_ONCE_MAX: usize = 8;

/// Progress of the card broadcast.
#[derive(Default)]
pub(super) struct CardBroadcast {
    /// Cursor over the contacts still to be sent the card.
    owed: Option<CardOwed>,
    /// The cursor as last persisted.
    stored: Option<CardOwed>,
    /// When the broadcast was requested.
    since: MonoMillis,
    /// True if the broadcast was requested and has not been processed since.
    is_new: bool,
}

impl CardBroadcast {
    pub(super) fn load(owed: Option<CardOwed>) -> Self {
        Self { owed, stored: owed, since: MonoMillis(0), is_new: owed.is_some() }
    }
}

impl ContactFlow {
    /// Starts broadcasting our newest card, now or once our relays have registered its mailbox.
    pub(crate) fn send_card_to_all<R: Read>(&mut self, step: &Step<'_, R>) {
        if self.broadcast.owed != Some(CardOwed::START) {
            self.broadcast.since = step.now.mono;
        }
        (self.broadcast.owed, self.broadcast.is_new) = (Some(CardOwed::START), true);
    }
}

impl Mesh {
    /// Returns when the next contact is due to be sent our card, if any.
    pub(crate) fn card_broadcast_deadline(&self, now: MonoMillis) -> Option<MonoMillis> {
        self.contact_flow.broadcast.owed?;
        self.own_contact_card()?;
        Some(
            self.registration_deadline(self.contact_flow.broadcast.since)
                .filter(|until| now < *until)
                .unwrap_or(now),
        )
    }

    /// Sends our card to the next contacts: immediately for a new broadcast, otherwise on a tick.
    pub(crate) fn run_card_broadcast<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        is_woken: bool,
    ) -> Result<(), R::Error> {
        let is_new = core::mem::take(&mut self.contact_flow.broadcast.is_new);
        let is_due =
            self.card_broadcast_deadline(step.now.mono).is_some_and(|at| step.now.mono >= at);
        if is_due && (is_new || is_woken) {
            let count = if self.contact_book.all().len() <= BROADCAST_AT_ONCE_MAX {
                BROADCAST_AT_ONCE_MAX
            } else {
                1
            };
            self.advance_card_broadcast(step, count)?;
        }
        if self.contact_flow.broadcast.owed != self.contact_flow.broadcast.stored {
            self.contact_flow.broadcast.stored = self.contact_flow.broadcast.owed;
            step.write(Write::CardOwed(self.contact_flow.broadcast.owed));
        }
        Ok(())
    }

    /// Sends our card to up to `count` of the remaining contacts.
    pub(super) fn advance_card_broadcast<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        count: usize,
    ) -> Result<(), R::Error> {
        let card = self.own_contact_card().map(|card| card.as_bytes().to_vec());
        let Some(card) = card else { return Ok(()) };
        for _ in 0..count {
            let Some(contact) = self.next_without_card() else { break };
            self.send_sealed_card(step, &contact, card.clone())?;
            self.contact_flow.broadcast.owed = Some(CardOwed { after: Some(contact) });
        }
        if self.next_without_card().is_none() {
            self.contact_flow.broadcast.owed = None;
        }
        Ok(())
    }

    fn next_without_card(&self) -> Option<IdentityKey> {
        self.contact_book.accepted_after(self.contact_flow.broadcast.owed?.after)
    }

    /// Sends our newest card to one contact.
    pub(crate) fn send_card_to<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        match self.own_contact_card().map(|card| card.as_bytes().to_vec()) {
            Some(card) => self.send_sealed_card(step, contact, card),
            None => Ok(()),
        }
    }

    /// Sends our card to the contacts for whose prekey a message waits. It tells them that we
    /// understand capsules, so that its receipt brings one.
    // req: KCH-10
    pub(crate) fn ask_for_prekeys<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let announces_chains = |signed: &[u8]| {
            matches!(stored_fields(signed).map(|fields| fields.body), Some(Body::Card { card })
                if Card::parse_trusted(&card).is_ok_and(|it| it.has_feature(FEATURE_KEY_CHAINS)))
        };
        for contact in core::mem::take(&mut self.messages.key_chains.lacking_prekey) {
            let mut is_asked = false;
            for id in step.store.unfinished(Some(&contact))? {
                is_asked =
                    is_asked || step.outgoing(&id)?.is_some_and(|it| announces_chains(&it.signed));
            }
            if !is_asked {
                self.send_card_to(step, &contact)?;
            }
        }
        Ok(())
    }

    // req: REQ-27
    fn send_sealed_card<R: Read>(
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
                self.cancel_delivery(step, &message)?;
            }
        }
        // The card of a user who has not accepted us can reach them only in the request.
        if let Some(request) = self.open_request(step, contact)? {
            let at = date_of_refresh(request.written_at, step.now.wall);
            self.refresh_request(step, request, &card, at)?;
        }
        self.compose(step, contact, Body::Card { card });
        Ok(())
    }
}

/// Dates a request that is signed again. The addressee shows this as the time of writing, so it
/// advances by only 1 ms per minute. It has to advance with the clock, so that a restored profile
/// outranks the versions that were signed after its backup (REQ-15).
// req: REQ-48
const fn date_of_refresh(written_at: UnixMillis, now: UnixMillis) -> UnixMillis {
    if written_at.is_unset() {
        return now;
    }
    UnixMillis(written_at.0.saturating_add(now.0.saturating_sub(written_at.0) / 60_000))
}
