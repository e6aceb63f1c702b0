//! Gap detection in a contact's numbered messages, requests to fill the gaps, and cancellation
//! notices (spec/history.md).

use tortalk_keys::Signature;
use tortalk_keys::card::Card;
use tortalk_model::ChainId;
use tortalk_model::IdentityKey;
use tortalk_model::limits::{
    CANCELLED_COUNTERS_MAX, CHAIN_GAP_SHOWN_AFTER, FEATURE_CANCELLATION, RESEND_ASKED_AGAIN_AFTER,
};
use tortalk_seal::{Body, OpenedMessage, SignedMessage};

use crate::clocks::has_passed;
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::ready::Event;
use crate::records::PeerChain;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{OutgoingMessage, Write};

impl Mesh {
    /// Records a message, new or duplicate, in its sender's chain. For a cancellation notice or a
    /// deletion, it records the messages that it names.
    pub(crate) fn record_in_chain<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
    ) -> Result<(), R::Error> {
        let position = (opened.chain_id(), opened.counter());
        self.record_position(step, opened.sender(), opened.body(), position)
    }

    /// Like [`Self::record_in_chain`], for a message that another device may have brought.
    pub(crate) fn record_position<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        sender: IdentityKey,
        body: &Body,
        (own_chain, own_counter): (ChainId, u64),
    ) -> Result<(), R::Error> {
        let own_counter = [own_counter];
        let (chain_id, counters) = match body {
            // Only a main device can ask for what is missing.
            _ if self.contact_book.is_linked_device() => return Ok(()),
            // req: DLV-37
            Body::Cancellation { chain_id, counters } => (*chain_id, counters.as_slice()),
            // req: ACT-11
            Body::Delete { chain_id, counter, .. } => (*chain_id, core::slice::from_ref(counter)),
            body if body.is_user_visible() => (own_chain, own_counter.as_slice()),
            _ => return Ok(()),
        };
        // Counter 0 is not part of a chain.
        let mut counters = counters.iter().copied().filter(|counter| *counter != 0);
        let Some(counter) = counters.next() else { return Ok(()) };
        let Some(known) = self.contact_book.get_mut(&sender) else { return Ok(()) };
        let now = step.now.wall;
        let before = known.contact.their_chain.clone();
        // req: DLV-23
        if before.as_ref().is_some_and(|chain| chain.earlier.contains(&chain_id)) {
            return Ok(());
        }
        let mut chain = match before.clone() {
            Some(mut chain) if chain.chain_id == chain_id => {
                chain.record(counter, now);
                chain
            }
            other => {
                let earlier = other.map(PeerChain::into_history).unwrap_or_default();
                let mut chain = PeerChain::new(chain_id, earlier, counter, now);
                // A re-added contact's earlier messages are still in the store.
                if !chain.missing.is_empty() {
                    let heard = step.store.heard(&sender, &chain_id)?;
                    heard.into_iter().for_each(|counter| chain.record(counter, now));
                }
                chain
            }
        };
        counters.for_each(|counter| chain.record(counter, now));
        if before.as_ref() == Some(&chain) {
            return Ok(());
        }
        if !chain.missing.is_empty() {
            self.messages.with_gaps.insert(sender);
        }
        known.contact.their_chain = Some(chain);
        step.write(Write::PutContact(Box::new(known.contact.clone())));
        if known.gap_shown > 0 {
            self.emit_gap(step, &sender);
        }
        Ok(())
    }

    /// Returns the number of a contact's missing messages that the last [`Event::Gap`] reported.
    pub fn reported_gap(&self, contact: &IdentityKey) -> u64 {
        self.contact_book.get(contact).map_or(0, |known| known.gap_shown)
    }

    /// Emits the number of messages missing from a contact's chain, if it has changed.
    fn emit_gap<R: Read>(&mut self, step: &mut Step<'_, R>, contact: &IdentityKey) {
        let Some(known) = self.contact_book.get_mut(contact) else { return };
        let chain = known.contact.their_chain.as_ref();
        // req: DLV-21
        let missing =
            chain.map_or(0, |chain| chain.missing_for(CHAIN_GAP_SHOWN_AFTER, step.now.wall));
        if missing != known.gap_shown {
            known.gap_shown = missing;
            step.ready.events.push(Event::Gap { contact: *contact, missing });
        }
    }

    /// Reports gaps that are old enough and requests the missing messages.
    pub(crate) fn check_chains<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let contacts = &self.contact_book;
        self.messages.with_gaps.retain(|contact| {
            let chain = contacts.get(contact).and_then(|known| known.contact.their_chain.as_ref());
            chain.is_some_and(|chain| !chain.missing.is_empty())
        });
        for contact in self.messages.with_gaps.iter().copied().collect::<Vec<_>>() {
            self.emit_gap(step, &contact);
            self.request_resend(step, &contact)?;
        }
        Ok(())
    }

    fn request_resend<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        let now = step.now.wall;
        let chain =
            self.contact_book.get(contact).and_then(|known| known.contact.their_chain.clone());
        let Some(mut chain) = chain else { return Ok(()) };
        let Some(request) = chain.due_resend_request(now) else { return Ok(()) };
        let waits = |at| !has_passed(at, RESEND_ASKED_AGAIN_AFTER, now);
        // req: DLV-22
        if chain.asked_at.is_some_and(waits) {
            return Ok(());
        }
        if !self.contact_book.is_accepted(contact) || !self.can_seal(contact, step.now) {
            return Ok(());
        }
        // A request that is still in flight already covers the gap.
        if let Some(asked) = chain.asked
            && let Some(message) = step.outgoing(&asked)?
            && !DeliveryState::of(&message).is_final()
        {
            return Ok(());
        }
        let Some((asked, _)) = self.compose(step, contact, Body::ResendRequest(request)) else {
            return Ok(());
        };
        (chain.asked, chain.asked_at) = (Some(asked), Some(now));
        if let Some(known) = self.contact_book.get_mut(contact) {
            known.contact.their_chain = Some(chain);
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        Ok(())
    }

    /// Tells the recipient of a message that its user has just cancelled not to wait for it.
    pub(super) fn announce_cancellation<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: OutgoingMessage,
    ) {
        let signature = Signature::from_bytes(message.signature);
        let Ok(signed) = SignedMessage::from_stored(message.signed, signature) else { return };
        // The recipient tracks gaps in our newest chain only. Other bodies are in no chain.
        let current = self.contact_book.get(&message.contact).map(|known| known.contact.chain_id);
        if message.counter != 0 && current == Some(signed.fields().chain_id) {
            self.send_cancellation(step, &message.contact, vec![message.counter]);
        }
    }

    /// Sends the notice that had to wait for the contact's first card.
    pub(crate) fn send_deferred_cancellation<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) {
        let Some(known) = self.contact_book.get_mut(contact) else { return };
        let mut counters = core::mem::take(&mut known.unannounced);
        counters.sort_unstable();
        counters.dedup();
        self.send_cancellation(step, contact, counters);
    }

    /// Sends a notice for these counters of our current chain.
    // req: DLV-36
    pub(super) fn send_cancellation<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        mut counters: Vec<u64>,
    ) {
        let Some(known) = self.contact_book.get_mut(contact) else { return };
        if known.card.is_none() {
            known.unannounced.append(&mut counters);
            known.unannounced.truncate(CANCELLED_COUNTERS_MAX);
        }
        // A released version would show the notice as content that it cannot display.
        let understands = |card: &Card| card.has_feature(FEATURE_CANCELLATION);
        if counters.is_empty() || !known.card.as_ref().is_some_and(understands) {
            return;
        }
        counters.truncate(CANCELLED_COUNTERS_MAX);
        let chain_id = known.contact.chain_id;
        self.compose(step, contact, Body::Cancellation { chain_id, counters });
    }
}
