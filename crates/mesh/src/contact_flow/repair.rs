//! Regaining contact when the cards on either side are out of date (spec/contacts.md, section 8).

use core::time::Duration;

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_model::{IdentityKey, UnixMillis};

use crate::contact_book::CardSource;
use crate::delivery::{RetryCause, is_acknowledged};
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{ContactStatus, Write};

/// A contact who signs a card this long after we wrote a message had time to confirm it.
const CONFIRMED_WITHIN: Duration = Duration::from_secs(60);

impl Mesh {
    /// Sends a request to a contact whose card we hold, because the user has added them again. They
    /// may have removed us, changed their relays or restored a backup.
    // req: REQ-47
    pub(super) fn reintroduce<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> Result<(), R::Error> {
        let card = self.contact_book.get(identity).and_then(|known| known.card.as_ref());
        let mailbox = card.and_then(Card::contact_mailbox);
        // A linked peer proves this mailbox only to an accepted contact.
        if mailbox.is_some_and(|mailbox| self.links.has_proved(identity, &mailbox)) {
            return Ok(());
        }
        let open = self.open_request(step, identity)?;
        let Some(known) = self.contact_book.get_mut(identity) else { return Ok(()) };
        known.update_repair(step, |repair| repair.reintroducing = true);
        self.relays.restart_card_fetch(*identity);
        // If the ordinary route works, the receipt for this card shows it.
        self.send_card_to(step, identity)?;
        match open {
            Some(_) => self.queue_resync(identity, step.now),
            None => self.make_request(step, identity, String::new()),
        }
        Ok(())
    }

    /// After a restore, stops sealing to contacts who may have replaced a stolen key since the
    /// backup was made, until their drops are read. Their recovery code may be newer than the
    /// backup too.
    // req: REQ-51
    pub(super) fn doubt_all_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for known in self.contact_book.all_mut() {
            let identity = known.contact.identity;
            if known.contact.standing == ContactStatus::Accepted
                && known.card.is_some()
                && !known.relays(MailboxKind::Contact).is_empty()
                && self.links.open_ids_for(&identity).is_empty()
            {
                // The card counts as a former one, so that a missing receipt leads to their drop
                // even if no relay is reachable now (RLC-36).
                let card = known.contact.card.clone();
                known.update_repair(step, |repair| {
                    repair.unchecked = true;
                    if repair.former_cards.is_empty() {
                        repair.former_cards.extend(card);
                    }
                });
                self.relays.restart_card_fetch(identity);
            }
        }
    }

    /// Resumes sealing to a contact whose drop was read or is unreachable, or who is linked.
    pub(crate) fn mark_checked<R: Read>(&mut self, step: &mut Step<'_, R>, identity: &IdentityKey) {
        let known = self.contact_book.get_mut(identity);
        if known.is_some_and(|known| known.update_repair(step, |repair| repair.unchecked = false)) {
            self.messages.queue_review(identity, RetryCause::Copied);
        }
    }

    /// Handles a contact card from a drop.
    pub(crate) fn handle_fetched_contact_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
    ) -> Result<(), R::Error> {
        let identity = card.identity();
        let theirs = self.their_now(&identity, step.now);
        let Some(known) = self.contact_book.get_mut(&identity) else { return Ok(()) };
        // The drop does not show that they have accepted our new identity.
        if let Some(held) = &known.ask_by {
            if card.supersedes(held) && !card.is_ahead_of(step.now.wall) {
                let old = known.ask_by.replace(card.clone());
                known.remember_former_card(step, old, &card);
                known.contact.recovery.ask_by = Some(card.as_bytes().to_vec());
                if known.intro_card.as_ref().is_none_or(|intro| intro.contact().is_some()) {
                    known.intro_card = Some(card);
                }
                self.contact_changed(step, &identity);
                self.queue_resync(&identity, step.now);
            }
            return Ok(());
        }
        let is_newer = known.card.is_some()
            && known.accepts_card(&card, CardSource::ThirdParty, step.now, theirs);
        let is_rolled_back =
            known.former_cards().any(|old| old.contact_mailbox() == card.contact_mailbox());
        let keeps_a_key = known.card.as_ref().is_some_and(|held| held.shares_key_with(&card));
        let signed_at = UnixMillis(card.seq());
        self.handle_contact_card(step, &identity, card, CardSource::ThirdParty);
        // They have been running, but may have lost our messages or be answering to an old card.
        // req: REQ-50
        if is_newer && (is_rolled_back || self.was_ignored(step, &identity, signed_at)?) {
            self.send_card_to(step, &identity)?;
            self.queue_resync(&identity, step.now);
            if is_rolled_back {
                self.request_catch_up(step, &identity, true);
            }
        } else if is_newer && !keeps_a_key {
            // They may have restored a backup, which lacks the key that we used.
            self.messages.queue_review(&identity, RetryCause::NewStore);
            // The backup may also predate our identity.
            // req: RLC-38
            if !self.keyring.recovery.earlier.is_empty() {
                self.send_card_to(step, &identity)?;
            }
        }
        Ok(())
    }

    /// Handles an intro card from a drop.
    pub(crate) fn handle_fetched_intro_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
    ) -> Result<(), R::Error> {
        let identity = card.identity();
        let is_accepted = self.contact_book.is_accepted(&identity);
        if is_accepted && self.is_main_device(&identity) && card.contact().is_none() {
            self.ask_whether_linked(step, &card)?;
        }
        let Some(known) = self.contact_book.get_mut(&identity) else { return Ok(()) };
        if known.uses_invite() {
            self.handle_intro_card(step, &identity, card, CardSource::ThirdParty);
            return Ok(());
        }
        // They may have restored a backup with a contact mailbox that we have never known.
        // req: RLC-38
        if is_accepted
            && !self.keyring.recovery.earlier.is_empty()
            && known.has_card_older_than(&card)
            && !card.is_ahead_of(step.now.wall)
            && known.later_intro_card.as_ref().is_none_or(|held| card.supersedes(held))
        {
            known.later_intro_card = Some(card);
            self.send_card_to(step, &identity)?;
        }
        Ok(())
    }

    /// Returns true if the oldest pending message was stored for the contact well before `time`.
    fn was_ignored<R: Read>(
        &self,
        step: &Step<'_, R>,
        identity: &IdentityKey,
        time: UnixMillis,
    ) -> Result<bool, R::Error> {
        let Some(oldest) = step.store.oldest_unfinished(identity, 1)?.pop() else {
            return Ok(false);
        };
        Ok(step.outgoing(&oldest)?.is_some_and(|message| {
            is_acknowledged(&message) && message.written_at.saturating_add(CONFIRMED_WITHIN) < time
        }))
    }

    /// Records that the thief of a contact's key knows our contact secrets.
    pub(super) fn record_exposure<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let mailbox = self.keyring.contact_mailbox.public();
        self.contact_flow.exposed_mailbox = Some(mailbox);
        step.write(Write::MailboxExposed(mailbox));
    }

    /// Returns true if the thief of a contact's key knows our current contact secrets. The driver
    /// then rotates them.
    // req: REQ-46
    pub fn are_secrets_exposed(&self) -> bool {
        self.contact_flow.exposed_mailbox == Some(self.keyring.contact_mailbox.public())
            && !self.awaits_restored_card()
    }
}
