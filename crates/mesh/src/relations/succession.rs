//! Succession and revocation of lost or stolen identities (spec/contacts.md, section 7). A contact
//! with a new identity remains the same contact, and the contacts of our earlier identity are asked
//! to accept the new one.

use tortalk_keys::card::Card;
use tortalk_keys::recovery::Heir;
use tortalk_model::{ChainId, IdentityKey, RecoveryHash, entropy};
use tortalk_seal::BodyType;
use tortalk_wire::ByeReason;

use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::people::names::short;
use crate::people::{CardSource, Known};
use crate::read::Read;
use crate::ready::Event;
use crate::records::{Ended, Recovery};
use crate::step::Step;
use crate::write::{Contact, Standing, Write};

impl Mesh {
    /// Applies the succession and revocation statements in a card. Called before the card's normal
    /// processing.
    pub(crate) fn follow<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
    ) -> Result<(), R::Error> {
        self.follow_heir(step, card)?;
        self.follow_end(step, card)
    }

    /// Checks whether the card's owner is the successor of an existing contact.
    fn follow_heir<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
    ) -> Result<(), R::Error> {
        let heir = card.identity();
        if heir == self.me() || self.people.is_blocked(&heir) {
            return Ok(());
        }
        // Newest first, to continue from the last succession that we followed.
        let statements = card.earlier();
        for (index, statement) in statements.iter().enumerate().rev() {
            let from = statement.identity;
            let Some(known) = self.people.get_mut(&from) else { continue };
            let ended = known.contact.recovery.ended;
            let followed = |heir: Heir| ended == Some(Ended::Moved(heir.identity));
            // A contact who missed a change was followed straight to a later successor.
            if statements[index..].iter().filter_map(|later| later.heir).any(followed) {
                continue;
            }
            let Some(hash) = known.contact.recovery.hash else { continue };
            let Some(recovery) = card.takes_place_of(&from, &hash) else { continue };
            let Some(ended) = ended else {
                if !known.identity_changes.take(step.now.mono) {
                    return Ok(());
                }
                return self.take_place(step, from, (heir, recovery), Some(card));
            };
            // Someone else also has the recovery code. The first claimant wins.
            let identity = if let Ended::Moved(heir) = ended { heir } else { from };
            // req: REQ-43
            if !core::mem::replace(&mut known.claimed_again, true) {
                step.ready.events.push(Event::PlaceClaimed { identity, by: heir });
            }
            return Ok(());
        }
        Ok(())
    }

    /// Applies the statements in pending requests that were stored by a version without succession
    /// support.
    pub(crate) fn follow_requests<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let cards = self.requests().filter_map(|request| Card::reread(&request.card).ok());
        for card in cards.filter(|card| !card.earlier().is_empty()).collect::<Vec<_>>() {
            self.follow(step, &card)?;
        }
        Ok(())
    }

    /// Applies a card's statement that retires its own identity.
    fn follow_end<R: Read>(&mut self, step: &mut Step<'_, R>, card: &Card) -> Result<(), R::Error> {
        let identity = card.identity();
        let known = self.people.get_mut(&identity);
        let Some(known) = known.filter(|known| known.contact.recovery.ended.is_none()) else {
            return Ok(());
        };
        let Some(hash) = known.contact.recovery.hash else { return Ok(()) };
        let Some(end) = card.end().filter(|end| end.holds(&hash)) else { return Ok(()) };
        if !known.identity_changes.take(step.now.mono) {
            return Ok(());
        }
        match end.heir.filter(|heir| !self.people.is_blocked(&heir.identity)) {
            Some(heir) if heir.identity == self.me() => Ok(()),
            Some(heir) => self.take_place(step, identity, (heir.identity, heir.recovery), None),
            None => {
                self.end_contact(step, identity, Ended::Revoked)?;
                Ok(())
            }
        }
    }

    /// Replaces the contact `from` with its successor.
    // req: REQ-40
    fn take_place<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        from: IdentityKey,
        (heir, recovery): (IdentityKey, RecoveryHash),
        card: Option<&Card>,
    ) -> Result<(), R::Error> {
        let talks = self.people.get(&heir).is_some_and(|known| known.card.is_some());
        if talks {
            // Both identities already have a conversation, so keep both.
            for text in self.end_contact(step, from, Ended::Moved(heir))? {
                let _queued = self.send_text(step, heir, text);
            }
            return Ok(());
        }
        let mut unsaid = self.take_back(step, &from)?;
        // The user may already have added the new identity and sent it a request.
        unsaid.extend(self.take_back(step, &heir)?);
        let Some(old) = self.people.remove(&from) else { return Ok(()) };
        let added = self.people.remove(&heir);
        let Contact { name, standing, added_at, .. } = old.contact;
        // The swap would leave the successor's pending request stored under the dead identity.
        if self.people.request_of(&heir).is_some() {
            step.write(Write::DropRequest(heir));
        }
        step.write(Write::TakePlace { heir, of: from });
        step.write(Write::ForgetHandedOver { peer: heir });

        let mut contact = self.new_contact(step, heir, name.clone(), standing);
        contact.added_at = added_at;
        (contact.recovery.hash, contact.recovery.before) = (Some(recovery), Some(from));
        let (invite, intro_card) =
            added.map_or((None, None), |added| (added.contact.invite, added.intro_card));
        contact.invite = invite;
        step.write(Write::PutContact(Box::new(contact.clone())));
        let mut known = Known::new(contact);
        (known.intro_card, known.identity_changes) = (intro_card, old.identity_changes);
        self.people.insert(heir, known);

        if standing == Standing::Accepted {
            self.introduce_ourselves(step, &heir);
            if let Some(card) = card.filter(|card| card.contact().is_some()) {
                self.take_contact_card(step, &heir, card.clone(), CardSource::Passed);
            }
            self.answer_request(step, &heir);
            // Messages signed for the old identity are invalid for the new one.
            // req: REQ-42
            for text in unsaid {
                let _queued = self.send_text(step, heir, text);
            }
        } else {
            self.forget_request(step, &heir);
        }
        // The resent texts have advanced the counter.
        self.contact_changed(step, &heir);
        step.ready.events.push(Event::ContactMoved { identity: heir, name, before: from });
        self.refuse_from_now_on(step, from, (old.contact.recovery.hash, Ended::Moved(heir)));
        Ok(())
    }

    /// Retires a contact's identity without a successor in the same conversation. Returns the
    /// undelivered texts.
    // req: REQ-44
    fn end_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        ended: Ended,
    ) -> Result<Vec<String>, R::Error> {
        let unsaid = self.take_back(step, &identity)?;
        self.messages.forget_receipts(&identity);
        let Some(known) = self.people.get_mut(&identity) else { return Ok(unsaid) };
        known.contact.recovery.ended = Some(ended);
        known.contact.verified = false;
        if known.contact.standing == Standing::Accepted {
            known.contact.standing = Standing::Blocked;
        }
        let name = known.contact.name.clone();
        self.contact_changed(step, &identity);
        self.close_links_with(step, &identity);
        step.ready.events.push(Event::ContactRevoked { identity, name });
        Ok(unsaid)
    }

    /// Stores a tombstone for a retired identity. Anyone who uses it is rejected and cannot even
    /// send requests.
    // req: REQ-41
    pub(super) fn refuse_from_now_on<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        (hash, ended): (Option<RecoveryHash>, Ended),
    ) {
        self.messages.forget_receipts(&identity);
        let mut contact = self.new_contact(step, identity, short(&identity), Standing::Unwanted);
        contact.recovery = Recovery { hash, ended: Some(ended), ..Recovery::default() };
        self.people.insert(identity, Known::new(contact));
        self.contact_changed(step, &identity);
        self.close_links_with(step, &identity);
    }

    fn close_links_with<R: Read>(&mut self, step: &mut Step<'_, R>, identity: &IdentityKey) {
        for id in self.links.with(identity) {
            self.links.close(step, id, ByeReason::Policy);
        }
    }

    /// Cancels the undelivered messages to `identity` and returns their texts in order.
    fn take_back<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> Result<Vec<String>, R::Error> {
        let mut said = Vec::new();
        for message_id in step.store.unfinished(Some(identity))? {
            let Some(message) = step.outgoing(&message_id)? else { continue };
            if DeliveryState::of(&message).is_final() {
                continue;
            }
            self.give_up(step, &message)?;
            if matches!(message.body_type, BodyType::TEXT | BodyType::CONTACT_REQUEST) {
                said.push(message.text);
            }
        }
        let known = self.people.get_mut(identity);
        said.extend(known.and_then(|known| known.contact.asking.take()));
        said.retain(|text| !text.is_empty());
        Ok(said)
    }

    /// Starts up as the successor of the identity that signed the stored cards. We are now a
    /// stranger to every contact and send each a request. The transition completes with this
    /// identity's first card, so it restarts after a crash.
    // req: REQ-45
    pub(crate) fn begin_as_heir<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        if !core::mem::take(&mut self.relations.is_heir) {
            return Ok(());
        }
        let greeting = self.keyring.recovery.greeting.clone();
        for identity in self.people.ids().collect::<Vec<_>>() {
            let unsaid = self.take_back(step, &identity)?;
            let chain_id = ChainId::from_bytes(entropy::array(&mut *self.entropy));
            let Some(known) = self.people.get_mut(&identity) else { continue };
            let contact = &mut known.contact;
            (contact.chain_id, contact.next_counter) = (chain_id, 1);
            (contact.requested, contact.their_chain, contact.verified) = (None, None, false);
            if contact.standing == Standing::Accepted {
                contact.asking = Some(greeting.clone());
                if let Some(card) = contact.card.take() {
                    contact.recovery.ask_by = Some(card);
                    known.intro_card = known.card.take();
                }
            }
            for text in unsaid {
                let _queued = self.send_text(step, identity, text);
            }
            self.contact_changed(step, &identity);
        }
        Ok(())
    }
}
