//! Succession and revocation of lost or stolen identities (spec/recovery.md, section 4). A contact
//! with a new identity remains the same contact, and the contacts of our earlier identity are asked
//! to accept the new one.

use tortalk_keys::card::Card;
use tortalk_keys::recovery::{Statement, Successor};
use tortalk_model::{ChainId, IdentityKey, RecoveryHash, entropy};
use tortalk_records::Consent;
use tortalk_seal::{Body, BodyType};
use tortalk_wire::ByeReason;

use crate::contact_book::names::placeholder_name;
use crate::contact_book::{CardSource, ContactState};
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::messages::body_for_successor;
use crate::ready::Event;
use crate::records::{PeerChain, Recovery, RepairState, Retirement};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Contact, ContactStatus, OutgoingMessage, Write};

impl Mesh {
    /// Applies the succession and revocation statements in a card. Called before the card's normal
    /// processing.
    pub(crate) fn apply_card_statements<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
    ) -> Result<(), R::Error> {
        self.apply_succession(step, card.identity(), &card.predecessors(), Some(card))?;
        self.apply_self_revocation(step, card)?;
        self.apply_retirement(step, card)
    }

    /// Checks whether `heir` is the successor of an existing contact. The statements come from
    /// `card`, or else from an `Auth` frame.
    pub(crate) fn apply_succession<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        heir: IdentityKey,
        statements: &[Statement],
        card: Option<&Card>,
    ) -> Result<(), R::Error> {
        if heir == self.me() || self.contact_book.is_blocked(&heir) {
            return Ok(());
        }
        // Newest first, to continue from the last succession that we followed.
        for (index, statement) in statements.iter().enumerate().rev() {
            let from = statement.identity;
            let Some(known) = self.contact_book.get_mut(&from) else { continue };
            // A thief can make a key revoke itself, which must not shut out the rightful successor.
            let ended = known.contact.recovery.ended.filter(|_| !known.repair.disowned);
            let followed = |heir: Successor| ended == Some(Retirement::Moved(heir.identity));
            // A contact who missed a change was followed straight to a later successor.
            if statements[index..].iter().filter_map(|later| later.heir).any(followed) {
                continue;
            }
            let Some(hash) = known.contact.recovery.hash else { continue };
            let Some(recovery) = Statement::verify_chain(&statements[index..], &hash) else {
                continue;
            };
            let Some(ended) = ended else {
                if !known.identity_changes.take(step.now.mono) {
                    return Ok(());
                }
                self.replace_with_successor(step, from, (heir, recovery), card)?;
                // The identities that we missed were given up too. Their cards may still arrive.
                for skipped in &statements[index + 1..] {
                    if skipped.identity != heir
                        && self.contact_book.get(&skipped.identity).is_none()
                    {
                        self.tombstone(step, skipped.identity, (None, Retirement::Moved(heir)));
                    }
                }
                return Ok(());
            };
            // Someone else also has the recovery code. The first claimant wins.
            let identity = if let Retirement::Moved(heir) = ended { heir } else { from };
            // req: REQ-43
            if known.add_claimant(heir) {
                step.ready.events.push(Event::PlaceClaimed { identity, by: heir });
            }
            return Ok(());
        }
        Ok(())
    }

    /// Stops using a contact's key that has revoked itself, if its successor has no valid proof.
    // req: REQ-52
    fn apply_self_revocation<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
    ) -> Result<(), R::Error> {
        match card.predecessor_revocation() {
            // The signature is checked last, because anyone can send a card.
            Some(statement)
                if self.contact_book.is_accepted(&statement.identity)
                    && statement.is_self_signed() =>
            {
                self.disown(step, statement.identity, card)
            }
            _ => Ok(()),
        }
    }

    /// Revokes an accepted contact's identity on the word of one of its own keys, unless `card`
    /// proves a successor.
    pub(crate) fn disown<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        card: &Card,
    ) -> Result<(), R::Error> {
        let known = self.contact_book.get(&identity);
        let Some(known) = known.filter(|_| self.contact_book.is_accepted(&identity)) else {
            return Ok(());
        };
        // A valid succession is only waiting for the rate limit.
        let hash = known.contact.recovery.hash;
        if hash.is_some_and(|hash| card.verify_succession(&identity, &hash).is_some()) {
            return Ok(());
        }
        self.retire_contact(step, identity, Retirement::Revoked)?;
        if let Some(known) = self.contact_book.get_mut(&identity) {
            known.update_repair(step, |repair| repair.disowned = true);
        }
        Ok(())
    }

    /// Applies the statements in pending requests, at startup and after a contact has changed. A
    /// request can arrive before we know the identity or the recovery hash that it refers to.
    pub(crate) fn apply_request_statements<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        if !self.has_unexamined_requests() {
            return Ok(());
        }
        self.contact_flow.are_requests_examined = true;
        let cards = self.requests().filter_map(|request| Card::parse_trusted(&request.card).ok());
        for card in cards.filter(|card| !card.predecessors().is_empty()).collect::<Vec<_>>() {
            self.apply_card_statements(step, &card)?;
            // A second change would look for the contact's messages before this one is stored.
            if !self.contact_flow.are_requests_examined {
                break;
            }
        }
        Ok(())
    }

    /// Returns true if [`Self::apply_request_statements`] has work to do in the next step.
    pub(crate) fn has_unexamined_requests(&self) -> bool {
        !self.contact_flow.are_requests_examined && self.requests().next().is_some()
    }

    /// Applies a card's statement that retires its own identity.
    fn apply_retirement<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
    ) -> Result<(), R::Error> {
        let identity = card.identity();
        let known = self.contact_book.get_mut(&identity);
        let Some(known) = known.filter(|known| known.contact.recovery.ended.is_none()) else {
            return Ok(());
        };
        let Some(hash) = known.contact.recovery.hash else { return Ok(()) };
        let Some(end) = card.retirement_statement().filter(|end| end.is_signed_by(&hash)) else {
            return Ok(());
        };
        if !known.identity_changes.take(step.now.mono) {
            return Ok(());
        }
        match end.heir.filter(|heir| !self.contact_book.is_blocked(&heir.identity)) {
            Some(heir) if heir.identity == self.me() => Ok(()),
            Some(heir) => {
                self.replace_with_successor(step, identity, (heir.identity, heir.recovery), None)
            }
            None => {
                self.retire_contact(step, identity, Retirement::Revoked)?;
                Ok(())
            }
        }
    }

    /// Replaces the contact `from` with its successor.
    // req: REQ-40
    fn replace_with_successor<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        from: IdentityKey,
        (heir, recovery): (IdentityKey, RecoveryHash),
        card: Option<&Card>,
    ) -> Result<(), R::Error> {
        let talks = self.contact_book.get(&heir).is_some_and(|known| known.card.is_some());
        if talks {
            // Both identities already have a conversation, so keep both.
            self.messages.timers.inherit(step, heir, &from);
            // req: ACT-19
            self.repeat_settings(step, &heir);
            for body in self.retire_contact(step, from, Retirement::Moved(heir))? {
                self.send_as_new(step, heir, body);
            }
            return Ok(());
        }
        let (texts, deferred) = self.take_undelivered(step, &from)?;
        let mut unsaid = Vec::from_iter(deferred.map(Body::Text));
        // The user may already have added the new identity and sent it a request.
        unsaid.extend(self.cancel_undelivered(step, &heir)?);
        let Some(old) = self.contact_book.remove(&from) else { return Ok(()) };
        let added = self.contact_book.remove(&heir);
        let is_never = added.iter().chain([&old]).any(|known| known.consent == Consent::Never);
        let Contact { name, standing, added_at, their_chain, .. } = old.contact;
        let standing = if old.repair.disowned { ContactStatus::Accepted } else { standing };
        // The swap would leave the successor's pending request stored under the dead identity.
        if self.contact_book.request_of(&heir).is_some() {
            step.write(Write::DropRequest(heir));
        }
        step.write(Write::TakePlace { heir, of: from });
        step.write(Write::ForgetHandedOver { peer: heir });
        self.messages.timers.inherit(step, heir, &from);

        let mut contact = self.new_contact(step, heir, name.clone(), standing);
        (contact.added_at, contact.their_chain) = (added_at, their_chain.map(without_gaps));
        (contact.recovery.hash, contact.recovery.before) = (Some(recovery), Some(from));
        let (invite, intro_card) =
            added.map_or((None, None), |added| (added.contact.invite, added.intro_card));
        contact.invite = invite;
        step.write(Write::PutContact(Box::new(contact.clone())));
        // The drops and the address may be those of a thief.
        step.write(Write::PutOffGridState { contact: heir, state: Default::default() });
        let mut known = ContactState::new(contact);
        (known.intro_card, known.identity_changes) = (intro_card, old.identity_changes);
        // Until their own card arrives, the old drop is where the successor can be found.
        let cards = old.card.or(old.ask_by).map(Card::into_bytes);
        known.repair.former_cards =
            cards.into_iter().chain(old.repair.former_cards).take(1).collect();
        step.write(Write::PutRepairState { contact: heir, state: known.repair.clone() });
        // The successor is unverified, so a standing consent does not pass to it.
        // req: NAT-19
        known.set_consent(step, if is_never { Consent::Never } else { Consent::Ask });
        self.contact_book.insert(heir, known);
        self.record_exposure(step);

        if standing == ContactStatus::Accepted {
            self.introduce_ourselves(step, &heir);
            if let Some(card) = card.filter(|card| card.contact().is_some()) {
                self.handle_contact_card(step, &heir, card.clone(), CardSource::ThirdParty);
            }
            self.answer_request(step, &heir);
            self.send_card_to(step, &heir)?;
            // After a restore we may lack texts that they sent under the new identity.
            self.request_catch_up(step, &heir, true);
        } else {
            self.discard_request(step, &heir);
            // The link was admitted while the new identity was still a stranger.
            self.close_links_with(step, &heir);
        }
        // Messages signed for the old identity are invalid for the new one.
        // req: REQ-42
        for text in texts {
            self.resign_text(step, text, &heir)?;
        }
        for body in unsaid {
            self.send_as_new(step, heir, body);
        }
        // The resent texts have advanced the counter.
        self.contact_changed(step, &heir);
        step.ready.events.push(Event::ContactMoved { identity: heir, name, before: from });
        self.tombstone(step, from, (old.contact.recovery.hash, Retirement::Moved(heir)));
        Ok(())
    }

    /// Retires a contact's identity without a successor in the same conversation. Returns the
    /// bodies of the undelivered messages.
    // req: REQ-44
    fn retire_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        ended: Retirement,
    ) -> Result<Vec<Body>, R::Error> {
        let unsaid = self.cancel_undelivered(step, &identity)?;
        self.messages.forget_receipts(&identity);
        let Some(known) = self.contact_book.get_mut(&identity) else { return Ok(unsaid) };
        known.contact.recovery.ended = Some(ended);
        known.erase_key_chains(step);
        known.contact.verified = false;
        known.update_repair(step, |repair| *repair = RepairState::default());
        if known.contact.standing == ContactStatus::Accepted {
            known.contact.standing = ContactStatus::Blocked;
        }
        let name = known.contact.name.clone();
        self.record_exposure(step);
        self.contact_changed(step, &identity);
        self.close_links_with(step, &identity);
        step.ready.events.push(Event::ContactRevoked { identity, name });
        Ok(unsaid)
    }

    /// Ends a key on the word of our main device, whose statement we may never see.
    // req: DEV-45
    pub(crate) fn adopt_retirement<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (identity, name): (IdentityKey, &str),
        (ended, recovery): (Retirement, Option<RecoveryHash>),
        is_disowned: bool,
    ) -> Result<(), R::Error> {
        match self.contact_book.get(&identity) {
            None if name.is_empty() => self.tombstone(step, identity, (None, ended)),
            None => {
                let name = self.contact_book.unique_name(&identity, name).name;
                let mut contact = self.new_contact(step, identity, name, ContactStatus::Blocked);
                contact.recovery.ended = Some(ended);
                self.contact_book.insert(identity, ContactState::new(contact));
                self.contact_changed(step, &identity);
            }
            Some(known) if known.contact.recovery.ended.is_some() && !known.repair.disowned => {
                return Ok(());
            }
            Some(_) if let (Retirement::Moved(heir), Some(recovery)) = (ended, recovery) => {
                return self.replace_with_successor(step, identity, (heir, recovery), None);
            }
            Some(known) if known.contact.recovery.ended == Some(ended) => {}
            Some(_) => drop(self.retire_contact(step, identity, ended)?),
        }
        self.discard_request(step, &identity);
        if let Some(known) = self.contact_book.get_mut(&identity) {
            known.update_repair(step, |repair| repair.disowned = is_disowned);
        }
        Ok(())
    }

    /// Stores a tombstone for a retired identity. Anyone who uses it is rejected and cannot even
    /// send requests.
    // req: REQ-41
    pub(super) fn tombstone<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        (hash, ended): (Option<RecoveryHash>, Retirement),
    ) {
        self.messages.forget_receipts(&identity);
        let mut contact =
            self.new_contact(step, identity, placeholder_name(&identity), ContactStatus::Unwanted);
        contact.recovery = Recovery { hash, ended: Some(ended), ..Recovery::default() };
        self.contact_book.insert(identity, ContactState::new(contact));
        self.contact_changed(step, &identity);
        step.write(Write::PutRepairState { contact: identity, state: RepairState::default() });
        self.close_links_with(step, &identity);
    }

    fn close_links_with<R: Read>(&mut self, step: &mut Step<'_, R>, identity: &IdentityKey) {
        for id in self.links.open_ids_for(identity) {
            self.links.close(step, id, ByeReason::Policy);
        }
    }

    /// Cancels the undelivered messages to `identity` and returns their bodies in order.
    fn cancel_undelivered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> Result<Vec<Body>, R::Error> {
        let (messages, deferred) = self.take_undelivered(step, identity)?;
        for message in &messages {
            self.cancel_delivery(step, message)?;
        }
        let mut bodies = Vec::new();
        for message in &messages {
            // The new message has another nonce, so an edit of the old one would not apply to it.
            let edit = step.store.annotations(&message.message_id)?.edit;
            bodies.push(
                edit.map(|edit| edit.text).into_iter().fold(body_for_successor(message), with_text),
            );
        }
        bodies.extend(deferred.map(Body::Text));
        Ok(bodies)
    }

    /// Sends the body of a cancelled message to the successor of its recipient.
    fn send_as_new<R: Read>(&mut self, step: &mut Step<'_, R>, to: IdentityKey, body: Body) {
        match body {
            Body::Text(text) => drop(self.send_text(step, to, text)),
            body if self.contact_book.is_accepted(&to) => drop(self.compose(step, &to, body)),
            _ => {}
        }
    }

    /// Returns the user's undelivered messages and actions to `identity` in order, and the text of
    /// a deferred request. Cancels all other messages.
    fn take_undelivered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> Result<(Vec<OutgoingMessage>, Option<String>), R::Error> {
        // The greeting of an unanswered identity change is sent again as a request, if at all.
        let is_greeted =
            self.contact_book.get(identity).is_some_and(|known| known.ask_by.is_some());
        let keep_request = !is_greeted;
        let mut texts = Vec::new();
        for message_id in step.store.unfinished(Some(identity))? {
            let Some(message) = step.outgoing(&message_id)? else { continue };
            if DeliveryState::of(&message).is_final() {
                continue;
            }
            let properties = message.body_type.properties();
            let is_kept = match message.body_type {
                BodyType::CONTACT_REQUEST => keep_request && !message.text.is_empty(),
                BodyType::FILE_REPORT => true,
                _ => properties.shown || properties.modifies,
            };
            if is_kept {
                texts.push(message);
            } else {
                self.cancel_delivery(step, &message)?;
            }
        }
        let known = self.contact_book.get_mut(identity);
        let deferred = known.and_then(|known| known.contact.asking.take());
        Ok((texts, deferred.filter(|text| keep_request && !text.is_empty())))
    }

    /// Starts up as the successor of the identity that signed the stored cards. We are now a
    /// stranger to every contact and send each a request. The transition completes with this
    /// identity's first card, so it restarts after a crash.
    // req: REQ-45
    pub(crate) fn start_as_successor<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        if !core::mem::take(&mut self.contact_flow.is_successor) {
            return Ok(());
        }
        let greeting = self.keyring.recovery.greeting.clone();
        for identity in self.contact_book.ids().collect::<Vec<_>>() {
            let (texts, deferred) = self.take_undelivered(step, &identity)?;
            let chain_id = ChainId::from_bytes(entropy::array(&mut *self.entropy));
            let Some(known) = self.contact_book.get_mut(&identity) else { continue };
            known.erase_key_chains(step);
            let contact = &mut known.contact;
            (contact.chain_id, contact.next_counter) = (chain_id, 1);
            (contact.requested, contact.verified) = (None, false);
            contact.their_chain = contact.their_chain.take().map(without_gaps);
            if contact.standing == ContactStatus::Accepted {
                contact.asking = Some(greeting.clone());
                if let Some(card) = contact.card.take() {
                    contact.recovery.ask_by = Some(card);
                    // The card is newer than the invite, which may have been withdrawn.
                    contact.invite = None;
                    known.ask_by = known.card.take();
                    known.intro_card.clone_from(&known.ask_by);
                }
            }
            known.update_repair(step, |repair| repair.reintroducing = false);
            for text in texts {
                self.resign_text(step, text, &identity)?;
            }
            if let Some(text) = deferred {
                self.send_or_keep_text(step, identity, text);
            }
            // The thief may have confirmed texts that never reached us.
            // req: DLV-39
            self.request_catch_up(step, &identity, true);
            self.contact_changed(step, &identity);
        }
        // req: REQ-49
        self.contact_flow.send_card_to_all(step);
        Ok(())
    }
}

/// Rewinds a chain that an identity change ends to its first gap. Only an open-ended resend request
/// can still fill the gaps.
fn without_gaps(mut chain: PeerChain) -> PeerChain {
    chain.next = chain.first_absent();
    chain.missing.clear();
    chain
}

/// Returns a body with an edit's text in place of its text or caption.
fn with_text(body: Body, text: String) -> Body {
    match body {
        Body::Timed { seconds, inner } => {
            Body::Timed { seconds, inner: Box::new(with_text(*inner, text)) }
        }
        Body::File(mut manifest) => {
            std::sync::Arc::make_mut(&mut manifest).caption = text;
            Body::File(manifest)
        }
        _ => Body::Text(text),
    }
}

#[cfg(test)]
mod tests {
    use tortalk_files::{Contents, FileKey, Manifest};

    use super::*;

    #[test]
    fn a_file_with_an_edited_caption_stays_a_file() {
        let timed_file = |caption: &str| {
            let contents =
                Contents::with_pages(FileKey::from_bytes([4; 32]), 100_000, vec![[5; 32]]);
            let mut manifest = Manifest::new("map.pdf".to_owned(), contents.expect("one page"));
            manifest.caption = caption.to_owned();
            Body::Timed { seconds: 30, inner: Box::new(Body::File(manifest.into())) }
        };
        assert_eq!(with_text(timed_file("old"), "new".to_owned()), timed_file("new"));
    }
}
