//! Adding, renaming, blocking and verifying contacts, and accepting their cards.

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_keys::invite::Invite;
use tortalk_keys::name;
use tortalk_model::entropy;
use tortalk_model::limits::{FEATURE_KEY_CHAINS, RESEND_CONFIRMED_FOR};
use tortalk_model::{ChainId, IdentityKey, Now};
use tortalk_records::Placement;
use tortalk_wire::ByeReason;

use crate::contact_book::names::{UniqueName, is_blank, placeholder_name};
use crate::contact_book::{CardSource, ContactState};
use crate::delivery::RetryCause;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Event, Outcome};
use crate::records::Recovery;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Contact, ContactStatus, Write};

impl Mesh {
    pub(super) fn add_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        name: String,
        invite: Option<Vec<u8>>,
        card: Option<Card>,
    ) -> Result<CommandResult, R::Error> {
        if identity == self.me() {
            return Ok(Err(CommandError::Yourself));
        }
        if self.contact_book.retirement(&identity).is_some() {
            return Ok(Err(CommandError::GivenUp));
        }
        if let Err(error) = name::check(&name) {
            return Ok(Err(error.into()));
        }
        let (card, source) = match card {
            Some(card) => (Some(card), CardSource::ThirdParty),
            None => (self.links.contact_card_shown_by(&identity), CardSource::Owner),
        };
        if self.contact_book.get(&identity).is_some() {
            let card = card.map(|card| (card, source));
            return self.accept_again(step, identity, name, invite, card);
        }
        let free = self.name_for(&identity, &name, card.as_ref());
        let contact = Contact {
            card: card.map(|card| card.as_bytes().to_vec()),
            invite,
            ..self.new_contact(step, identity, free.name.clone(), ContactStatus::Accepted)
        };
        let intro_card = self.links.intro_card_shown_by(&identity);
        let mut known = ContactState::new(contact);
        known.intro_card = intro_card;
        self.contact_book.insert(identity, known);
        self.record_peer_clock(&identity, step.now);
        // If they still have us as a contact, no request is stored that would list it again.
        if step.store.conversation(&identity)?.placement == Placement::Deleted {
            step.write(Write::SetPlacement { contact: identity, placement: Placement::Listed });
        }
        // A contact who was removed a moment ago may still have a fetch schedule.
        self.relays.forget_card_fetch(&identity);
        self.contact_changed(step, &identity);
        self.introduce_ourselves(step, &identity);
        // If we had removed them, they hold a retired card, and the link may close before they
        // have the current one.
        if source == CardSource::Owner
            && self.can_seal(&identity, step.now)
            && !self.keyring.retired_mailboxes.is_empty()
        {
            self.send_card_to(step, &identity)?;
        }
        // Removing them may have cancelled a timer change.
        // req: ACT-19
        self.repeat_settings(step, &identity);
        if self.may_have_lost_texts(step.now) {
            self.request_catch_up(step, &identity, true);
        }
        Ok(Ok(free.outcome(step, identity)))
    }

    /// Returns true if a thief of our earlier identity may have confirmed texts to us, or if we may
    /// have lost some in a recent restore.
    // req: DLV-39
    fn may_have_lost_texts(&self, now: Now) -> bool {
        let is_restored = self
            .contact_flow
            .restored_at
            .is_some_and(|at| at.is_unset() || now.wall <= at.saturating_add(RESEND_CONFIRMED_FOR));
        is_restored || !self.keyring.recovery.earlier.is_empty()
    }

    pub(crate) fn new_contact<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        identity: IdentityKey,
        name: String,
        standing: ContactStatus,
    ) -> Contact {
        Contact {
            identity,
            name,
            standing,
            verified: false,
            card: None,
            invite: None,
            store_id: self.links.store_shown_by(&identity),
            // req: SEA-52
            chain_id: ChainId::from_bytes(entropy::array(&mut *self.entropy)),
            next_counter: 1,
            requested: None,
            their_chain: None,
            asking: None,
            recovery: Recovery::default(),
            added_at: step.now.wall,
        }
    }

    /// Re-adds an existing entry: unblocks it, renames it and takes the card.
    fn accept_again<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        name: String,
        invite: Option<Vec<u8>>,
        card: Option<(Card, CardSource)>,
    ) -> Result<CommandResult, R::Error> {
        let was = self.contact_book.status(&identity);
        let free = match was {
            // Until now they had a placeholder name.
            Some(ContactStatus::Unwanted) => {
                Some(self.name_for(&identity, &name, card.as_ref().map(|(card, _)| card)))
            }
            _ if is_blank(&name) => None,
            _ => Some(self.contact_book.unique_name(&identity, &name)),
        };
        let intro_card = self.links.intro_card_shown_by(&identity);
        let Some(known) = self.contact_book.get_mut(&identity) else {
            return Ok(Err(CommandError::NotAContact));
        };
        known.contact.standing = ContactStatus::Accepted;
        let is_fresh = invite.is_some() && invite != known.contact.invite;
        if is_fresh {
            known.contact.invite = invite;
            // The intro card that we hold may be for an invite that was withdrawn.
            if let Some(Invite::Full { intro_mailbox, .. }) = known.invite() {
                known.intro_card.take_if(|card| card.intro_mailbox() != intro_mailbox);
            }
        }
        known.intro_card = intro_card.or_else(|| known.intro_card.take());
        // req: REQ-48
        if is_fresh {
            self.relays.restart_card_fetch(identity);
            self.queue_resync(&identity, step.now);
        }
        if let Some(free) = &free {
            self.contact_book.set_name(&identity, &free.name);
        }
        self.contact_book.learn_name(step, &identity);
        self.contact_changed(step, &identity);
        if was != Some(ContactStatus::Accepted) {
            self.introduce_ourselves(step, &identity);
        }
        if let Some((card, source)) = card {
            self.handle_contact_card(step, &identity, card, source);
        }
        Ok(Ok(match free {
            Some(free) => free.outcome(step, identity),
            None => Outcome::Contact(identity),
        }))
    }

    /// Sends our contact-only mailbox proofs and card to a newly accepted contact that is linked.
    pub(super) fn introduce_ourselves<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) {
        let links = self.links.open_ids_for(identity);
        // We may have refused their links until now. A beacon makes them dial again.
        if links.is_empty() {
            self.links.request_beacon(step.now.mono);
        }
        for id in links {
            self.prove_mailboxes(step, id);
            self.send_own_card(step, id, 0);
        }
        // They can now carry for others, and others for them.
        self.carrying.rescan_offers();
        self.carrying.review_peer_offers();
    }

    pub(crate) fn import_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        bytes: &[u8],
        name: String,
    ) -> Result<CommandResult, R::Error> {
        let card = match Card::parse(bytes) {
            Ok(card) => card,
            Err(error) => return Ok(Err(CommandError::Card(error.to_string()))),
        };
        if card.contact().is_none() {
            let reason = "it is a card for strangers".to_owned();
            return Ok(Err(CommandError::Card(reason)));
        }
        let known = self.contact_book.get(&card.identity());
        let held = known.and_then(|known| known.card.as_ref());
        if held.is_some_and(|held| held.supersedes(&card)) {
            return Ok(Err(CommandError::CardOutdated));
        }
        let theirs = self.their_now(&card.identity(), step.now);
        let stands = |held: &Card| held.newest_sealing_key(theirs).is_some();
        if held.is_some_and(stands) && card.is_ahead_of(step.now.wall) {
            return Ok(Err(CommandError::CardAhead));
        }
        self.apply_card_statements(step, &card)?;
        let identity = card.identity();
        let added = self.add_contact(step, identity, name, None, Some(card))?;
        if added.is_ok() {
            self.answer_request(step, &identity);
        }
        Ok(added)
    }

    /// Stores a contact's card if it is the newest, and seals the messages waiting for it.
    // req: GSP-62
    pub(crate) fn handle_contact_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        card: Card,
        source: CardSource,
    ) {
        let theirs = self.their_now(identity, step.now);
        let Some(known) = self.contact_book.get_mut(identity) else { return };
        let has_learned = known.pin_recovery_hash(&card);
        if !known.accepts_card(&card, source, step.now, theirs) {
            if has_learned {
                self.contact_changed(step, identity);
            }
            return;
        }
        known.contact.card = Some(card.as_bytes().to_vec());
        (known.contact.recovery.ask_by, known.card_at) = (None, Some(step.now.wall));
        let relays = known.relays(MailboxKind::Contact);
        // An older program cannot open the capsules that are under way (KCH-19).
        if known.has_feature(FEATURE_KEY_CHAINS) && !card.has_feature(FEATURE_KEY_CHAINS) {
            self.messages.queue_review(identity, RetryCause::Downgraded);
        }
        let old = known.card.replace(card.clone());
        let first = old.is_none();
        let old = old.or_else(|| known.ask_by.take());
        // A contact who has restored a backup may have written to our earlier identity again.
        let may_have_written = old.as_ref().is_some_and(|old| !old.shares_key_with(&card));
        self.messages.key_chains.restored.extend(may_have_written.then_some(*identity));
        let is_new_contact = old.is_none();
        // They replace their mailbox when they remove somebody, whose picture they then erase.
        // req: AVT-07
        if old.as_ref().is_some_and(|old| old.contact_mailbox() != card.contact_mailbox()) {
            self.messages.avatars.repeat(*identity);
        }
        known.remember_former_card(step, old.clone(), &card);
        let kept = known.relays(MailboxKind::Contact);
        let has_left_relay = !first && relays.iter().any(|relay| !kept.contains(relay));
        let is_awaited = known.repair.unchecked;
        // The resend request that follows their restore may have overtaken this card.
        let has_restored = may_have_written && !known.resent_open_at.is_empty();
        let anew = core::mem::take(&mut known.store_is_new) || has_restored;
        self.contact_book.learn_name(step, identity);
        self.contact_changed(step, identity);
        self.compare_devices(step, old.as_ref(), &card);
        if first {
            self.links.clear_backoff_for(identity);
            // req: ACT-19
            self.repeat_settings(step, identity);
            self.send_deferred_cancellation(step, identity);
        } else {
            self.report_unshown_card(step, &card);
        }
        // The read that we are waiting for may be stuck at a relay that they have left.
        if is_awaited && relays != kept {
            self.relays.restart_card_fetch(*identity);
        }
        // req: REQ-50
        if has_left_relay {
            // Our receipts are stranded there too.
            step.write(Write::LeaveAgain { contact: *identity });
            self.queue_resync(identity, step.now);
        }
        if self.may_have_lost_texts(step.now) {
            if is_new_contact {
                // Texts that have overtaken this card say nothing about earlier chains.
                self.request_catch_up_from(step, identity, None, true);
            } else if may_have_written || anew {
                self.request_catch_up(step, identity, true);
            }
        }
        // Envelopes rejected for their key may now be accepted or resealed.
        self.links.rescan_backlog_for(identity);
        self.messages
            .queue_review(identity, if anew { RetryCause::NewStore } else { RetryCause::Change });
        self.send_deferred_text(step, identity);
    }

    pub(crate) fn contact_changed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) {
        if let Some(known) = self.contact_book.get(identity) {
            // Their standing, their features or their keys may have kept it from them.
            self.messages.avatars.review(*identity);
            step.write(Write::PutContact(Box::new(known.contact.clone())));
            step.ready.events.push(Event::ContactChanged(Box::new(known.contact.clone())));
            self.relays.mark_contact_changed(*identity);
            self.contact_flow.are_requests_examined = false;
            self.contact_book.devices.needs_review = true;
        }
    }

    pub(crate) fn rename<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        name: String,
    ) -> CommandResult {
        name::check(&name)?;
        if is_blank(&name) {
            return Err(CommandError::NameEmpty);
        }
        let free = self.contact_book.unique_name(&identity, &name);
        if self.contact_book.get(&identity).is_none() {
            return Err(CommandError::NotAContact);
        }
        self.contact_book.set_name(&identity, &free.name);
        self.contact_changed(step, &identity);
        Ok(free.outcome(step, identity))
    }

    pub(crate) fn set_blocked<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        blocked: bool,
    ) -> Result<CommandResult, R::Error> {
        if !blocked && self.contact_book.retirement(&identity).is_some() {
            return Ok(Err(CommandError::GivenUp));
        }
        let standing = match (self.contact_book.status(&identity), blocked) {
            (None | Some(ContactStatus::Unwanted), false) => {
                return Ok(self.unblock_stranger(step, &identity));
            }
            (None | Some(ContactStatus::Unwanted), true) => ContactStatus::Unwanted,
            (Some(_), true) => ContactStatus::Blocked,
            (Some(_), false) => ContactStatus::Accepted,
        };
        if identity == self.me() {
            return Ok(Err(CommandError::Yourself));
        }
        if blocked {
            self.start_parting(step, &identity)?;
        }
        if standing == ContactStatus::Unwanted && self.contact_book.get(&identity).is_none() {
            // Use a placeholder, since a self-chosen name could impersonate a contact.
            let contact = self.new_contact(step, identity, placeholder_name(&identity), standing);
            self.contact_book.insert(identity, ContactState::new(contact));
        }
        let Some(known) = self.contact_book.get_mut(&identity) else {
            return Ok(Err(CommandError::NotAContact));
        };
        known.contact.standing = standing;
        // The block now also applies to a successor.
        known.update_repair(step, |repair| repair.disowned = false);
        self.contact_book.learn_name(step, &identity);
        self.contact_changed(step, &identity);
        if blocked {
            self.messages.forget_receipts(&identity);
            self.discard_request(step, &identity);
            for id in self.links.open_ids_for(&identity) {
                self.links.close(step, id, ByeReason::Policy);
            }
        } else {
            // We have discarded their receipts, and only a new envelope brings another.
            // req: REQ-50
            self.messages.queue_review(&identity, RetryCause::Copied);
            self.introduce_ourselves(step, &identity);
            // We have discarded any card that they sent meanwhile.
            self.relays.fetch_card_soon(identity);
            // The card they have went out of use when they were blocked.
            // req: REQ-35
            self.send_card_to(step, &identity)?;
        }
        Ok(Ok(Outcome::Contact(identity)))
    }

    /// Unblocks a user who was never a contact, so that they can send requests again.
    fn unblock_stranger<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> CommandResult {
        self.contact_book.remove(identity).ok_or(CommandError::NotAContact)?;
        step.write(Write::DropContact(*identity));
        step.ready.events.push(Event::ContactRemoved { identity: *identity });
        Ok(Outcome::Done)
    }

    pub(crate) fn set_verified<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        verified: bool,
    ) -> CommandResult {
        if verified && self.contact_book.retirement(&identity).is_some() {
            return Err(CommandError::GivenUp);
        }
        let known = self.contact_book.get_mut(&identity).ok_or(CommandError::NotAContact)?;
        known.contact.verified = verified;
        self.contact_changed(step, &identity);
        Ok(Outcome::Contact(identity))
    }

    /// Chooses a contact's name: the user's choice, else their name in our groups or on their card,
    /// else a placeholder.
    fn name_for(&self, identity: &IdentityKey, wanted: &str, card: Option<&Card>) -> UniqueName {
        if !is_blank(wanted) {
            return self.contact_book.unique_name(identity, wanted);
        }
        let known = card.map(Card::display_name).filter(|name| !is_blank(name));
        let known = self.contact_book.members.name_of(identity).or(known);
        let known =
            known.or_else(|| self.links.name_shown_by(identity).filter(|name| !is_blank(name)));
        match known {
            Some(name) => self.contact_book.distinct_name(identity, name),
            None => UniqueName { name: placeholder_name(identity), wanted: None },
        }
    }

    /// Fills in names for contacts whose cards were stored before names were taken from cards.
    pub(crate) fn learn_names<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for identity in self.contact_book.ids().collect::<Vec<_>>() {
            if self.contact_book.learn_name(step, &identity) {
                self.contact_changed(step, &identity);
            }
        }
    }
}
