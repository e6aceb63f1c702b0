//! Outgoing contact requests and acceptances (spec/contacts.md).

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::invite::Invite;
use tortalk_model::limits::REQUEST_TEXT_BYTES_MAX;
use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::{Body, OpenedMessage, ReceiptKind};

use crate::contact_book::{CardSource, ContactState};
use crate::delivery::{DeliveryState, RetryCause, proof_of};
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, OutgoingMessage, Write};

impl Mesh {
    pub(super) const fn check_request_text(text: &str) -> Result<(), CommandError> {
        if text.len() > REQUEST_TEXT_BYTES_MAX {
            let (len, limit) = (text.len(), REQUEST_TEXT_BYTES_MAX);
            return Err(CommandError::RequestTooLong { len, limit });
        }
        Ok(())
    }

    /// Sends a contact request to a newly added user, unless they have already accepted us.
    ///
    /// A request without text is deferred until their intro card provides a key, since they may be
    /// about to show that they have accepted us.
    pub(super) fn request_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        text: String,
    ) -> Result<(), R::Error> {
        let Some(known) = self.contact_book.get(identity) else { return Ok(()) };
        // req: REQ-01
        if known.card.is_some() {
            if !text.is_empty() {
                self.send_or_keep_text(step, *identity, text);
                self.contact_changed(step, identity);
            }
            return Ok(());
        }
        let asks = known.contact.asking.is_some();
        let has_intro =
            known.intro_card.is_some() || self.contact_book.member_route(identity).is_some();
        let invite = known.contact.invite.as_deref().and_then(|bytes| Invite::parse(bytes).ok());
        if let Some(invite) = invite {
            self.adopt_relays(step, invite.relays());
        }
        self.fetch_member_route(identity, step.now);
        let open = self.open_request(step, identity)?;
        if text.is_empty() && !has_intro {
            // Let the intro card trigger a new request if the previous one has ended.
            if open.is_none()
                && let Some(known) = self.contact_book.get_mut(identity)
                && known.contact.requested.take().is_some()
            {
                self.contact_changed(step, identity);
            }
            return Ok(());
        }
        // req: REQ-02
        if text.is_empty() && (asks || open.is_some()) {
            return Ok(());
        }
        if let Some(message) = open {
            self.cancel_replaced_request(step, &message)?;
        }
        if text.is_empty() {
            self.request_when_answerable(step, identity, text);
            return Ok(());
        }
        // The user's text takes its place in the conversation now, even if sealing has to wait.
        if let Some(known) = self.contact_book.get_mut(identity) {
            known.contact.asking = None;
        }
        self.make_request(step, identity, text);
        Ok(())
    }

    /// Sends a text, as a new request if it would otherwise wait for the acceptance.
    // req: REQ-69
    pub(crate) fn greet<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        text: String,
    ) -> Result<CommandResult, R::Error> {
        let fits = !text.trim().is_empty() && Self::check_request_text(&text).is_ok();
        if !(fits && self.awaits_greeting(step, &to)?) {
            return Ok(self.send_text(step, to, text));
        }
        let before = self.request_to(&to);
        self.request_contact(step, &to, text.clone())?;
        if self.contact_book.is_linked_device() {
            return Ok(self.send_text(step, to, text));
        }
        Ok(match self.open_request(step, &to)?.filter(|one| Some(one.message_id) != before) {
            Some(request) => {
                let state = DeliveryState::of(&request);
                Ok(Outcome::Queued { message_id: request.message_id, state })
            }
            None => self.send_text(step, to, text),
        })
    }

    /// Returns true if nothing but a request without a text waits for a person to accept.
    fn awaits_greeting<R: Read>(
        &self,
        step: &Step<'_, R>,
        to: &IdentityKey,
    ) -> Result<bool, R::Error> {
        let is_new = |known: &ContactState| {
            known.card.is_none()
                && known.contact.recovery.before.is_none()
                && known.contact.asking.as_ref().is_none_or(String::is_empty)
        };
        // A request has no timer, and after a change of key its text announces that change.
        if !self.contact_book.is_accepted(to)
            || !self.keyring.recovery.earlier.is_empty()
            || !self.contact_book.get(to).is_some_and(is_new)
            || self.has_timer(to)
        {
            return Ok(false);
        }
        let message = self.request_to(to).map(|id| step.outgoing(&id)).transpose()?.flatten();
        if message.is_some_and(|message| !message.text.is_empty()) {
            return Ok(false);
        }
        // The greeting must not overtake anything that the user has written.
        for id in step.store.unfinished(Some(to))? {
            if step.outgoing(&id)?.is_some_and(|message| message.counter > 0) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Cancels an unanswered request that has left, and returns its text for a new one. If it was
    /// declined, every copy counts as a duplicate.
    // req: REQ-02
    pub(super) fn withdraw_sent_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
    ) -> Result<String, R::Error> {
        let has_card = self.contact_book.get(to).is_some_and(|known| known.card.is_some());
        match self.open_request(step, to)? {
            Some(request) if !has_card && !request.evidence.is_empty() => {
                self.cancel_replaced_request(step, &request)?;
                Ok(request.text)
            }
            _ => Ok(String::new()),
        }
    }

    /// Creates a request that is not in the conversation yet, once the answer can reach us.
    fn request_when_answerable<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        text: String,
    ) {
        let waits = self.lacks_answer_route(identity);
        let Some(known) = self.contact_book.get_mut(identity) else { return };
        if waits {
            known.contact.asking = Some(text);
            self.contact_changed(step, identity);
            return;
        }
        known.contact.asking = None;
        self.make_request(step, identity, text);
    }

    /// Sends the requests that were waiting for one of our relays.
    pub(crate) fn send_deferred_requests<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.update_unsealed_requests(step)?;
        let waiting = |known: &&ContactState| {
            let has_intro = known.intro_card.is_some();
            let asking = known.contact.asking.as_ref();
            known.card.is_none() && asking.is_some_and(|text| has_intro || !text.is_empty())
        };
        let waiting = self.contact_book.all().filter(waiting);
        for identity in waiting.map(|known| known.contact.identity).collect::<Vec<_>>() {
            self.send_deferred_request(step, &identity);
        }
        Ok(())
    }

    /// Puts our current card, which names the relay, into the requests that have waited for it.
    // req: REQ-30
    fn update_unsealed_requests<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let card = self.own_contact_card().map(|card| card.as_bytes().to_vec());
        let Some(card) = card.filter(|_| !self.waits_for_registration()) else { return Ok(()) };
        let asked = self.contact_book.all().filter(|known| known.card.is_none());
        for identity in asked.map(|known| known.contact.identity).collect::<Vec<_>>() {
            if let Some(request) = self.open_request(step, &identity)?
                && request.envelope_id.is_none()
            {
                // Its time stays, so that the recipient shows it above the texts written since.
                let written_at = request.written_at;
                self.refresh_request(step, request, &card, written_at)?;
            }
        }
        Ok(())
    }

    /// Sends the deferred request to one contact, for whom we have a key or a text.
    pub(super) fn send_deferred_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) {
        let Some(known) = self.contact_book.get_mut(identity) else { return };
        let text = known.contact.asking.take();
        if self.contact_book.is_accepted(identity)
            && (text.is_some() || self.request_to(identity).is_none())
        {
            self.request_when_answerable(step, identity, text.unwrap_or_default());
        }
    }

    pub(super) fn make_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        text: String,
    ) {
        let Some(card) = self.contact_book.own_card(CardKind::Contact) else { return };
        let body = Body::ContactRequest { card: card.as_bytes().to_vec(), text };
        let Some((message_id, _)) = self.compose(step, identity, body) else { return };
        if let Some(known) = self.contact_book.get_mut(identity) {
            known.contact.requested = Some(message_id);
        }
        self.links.invites.dial_again(identity);
        self.contact_changed(step, identity);
    }

    /// Returns our request to a contact if it is still unanswered.
    pub(crate) fn open_request<R: Read>(
        &self,
        step: &Step<'_, R>,
        identity: &IdentityKey,
    ) -> Result<Option<OutgoingMessage>, R::Error> {
        let Some(message_id) = self.request_to(identity) else { return Ok(None) };
        let message = step.outgoing(&message_id)?;
        Ok(message.filter(|message| !DeliveryState::of(message).is_final()))
    }

    fn request_to(&self, identity: &IdentityKey) -> Option<MessageId> {
        self.contact_book.get(identity).and_then(|known| known.contact.requested)
    }

    /// Handles a user's intro card, which provides the key for sealing a request.
    pub(crate) fn handle_intro_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        card: Card,
        source: CardSource,
    ) {
        if !self.contact_book.is_accepted(identity) {
            return;
        }
        let Some(known) = self.contact_book.get_mut(identity) else { return };
        if !known.uses_invite() || card.contact().is_some() || card.identity() != *identity {
            return;
        }
        let has_learned = known.pin_recovery_hash(&card);
        // A contact card here dates from when they knew us by an earlier identity.
        let newer = known.intro_card.as_ref().is_none_or(|held| {
            (card.supersedes(held) || held.contact().is_some())
                && (source == CardSource::Owner || !card.is_ahead_of(step.now.wall))
        });
        if newer {
            // They may have restored a backup, which lacks the key of a pending request. After a
            // restart we cannot tell, because intro cards are not stored.
            let is_kept = known.intro_card.as_ref().is_some_and(|held| held.shares_key_with(&card));
            let cause = if is_kept { RetryCause::Change } else { RetryCause::NewStore };
            known.intro_card = Some(card);
            self.contact_book.devices.needs_review = true;
            if self.contact_book.learn_name(step, identity) || has_learned {
                self.contact_changed(step, identity);
            }
            self.links.rescan_backlog_for(identity);
            self.messages.queue_review(identity, cause);
        }
        if self.contact_book.get(identity).is_some_and(|known| known.card.is_some()) {
            return;
        }
        // A linked peer can answer over the link.
        // req: REQ-01
        self.send_deferred_request(step, identity);
    }

    /// Lets a request go without waiting for our relay, because the answer has another route.
    pub(crate) fn record_answer_route(&mut self, identity: &IdentityKey) {
        if let Some(known) = self.contact_book.get_mut(identity) {
            known.can_answer_without_relay = true;
            self.messages.queue_review(identity, RetryCause::Change);
        }
    }

    /// Sends the text of a deferred request as an ordinary message, now that the contact card has
    /// arrived.
    pub(super) fn send_deferred_text<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) {
        let waiting = self.contact_book.get_mut(identity).and_then(|k| k.contact.asking.take());
        if let Some(text) = waiting {
            // No request is needed any more, but the text must still be delivered.
            if !text.is_empty() {
                self.send_or_keep_text(step, *identity, text);
            }
            self.contact_changed(step, identity);
        }
    }

    /// Sends the acceptance of `request`.
    pub(crate) fn send_accept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        request: MessageId,
    ) {
        let Some(card) = self.own_contact_card().map(|card| card.as_bytes().to_vec()) else {
            return;
        };
        self.compose(step, identity, Body::ContactAccept { request, card });
    }

    /// Handles a contact's acceptance, which answers only the request it names.
    pub(crate) fn handle_contact_accept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
        answered: &MessageId,
    ) -> Result<(), R::Error> {
        let sender = opened.sender();
        // A request that they have not seen stays in flight and gets an ordinary receipt.
        // req: REQ-33
        if self.request_to(&sender) != Some(*answered)
            || self.contact_book.is_between_devices(&sender)
        {
            return Ok(());
        }
        let message_id = *answered;
        let Some(mut message) = step.outgoing(&message_id)? else { return Ok(()) };
        if let Some(known) = self.contact_book.get_mut(&sender) {
            known.contact.requested = None;
        }
        self.contact_changed(step, &sender);
        let received = |evidence: &Evidence| matches!(evidence, Evidence::Receipt { .. });
        if message.evidence.iter().any(received) {
            return Ok(());
        }
        // req: REQ-33
        let (kind, at) = (ReceiptKind::Delivered, step.now.wall);
        let evidence = Evidence::Receipt { kind, at, proof: proof_of(opened) };
        message.evidence.push(evidence.clone());
        step.write(Write::AddEvidence { message_id, evidence });
        self.relays.queue_relay_purges(step, &message_id)?;
        self.stop_trying(step, &message)?;
        step.state_changed(message_id, sender, DeliveryState::of(&message));
        Ok(())
    }
}
