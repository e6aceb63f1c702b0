//! The user's decisions on incoming contact requests (spec/contacts.md).

use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::name;
use tortalk_model::limits::REQUEST_KEPT;
use tortalk_model::{ChainId, IdentityKey};
use tortalk_seal::Body;

use crate::contact_book::DeviceNews;
use crate::devices::FORWARDED_REQUEST;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::records::ContactRequest;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{IncomingMessage, Write};

impl Mesh {
    /// Adds a user: accepts their pending request if there is one, and otherwise sends ours.
    pub(crate) fn add_or_accept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        name: String,
        invite: Option<Vec<u8>>,
        mut text: String,
    ) -> Result<CommandResult, R::Error> {
        if let Err(error) = Self::check_request_text(&text) {
            return Ok(Err(error));
        }
        let had_card = self.contact_book.get(&identity).is_some_and(|known| known.card.is_some());
        let is_known = self.contact_book.get(&identity).is_some();
        let earlier =
            self.contact_book.get(&identity).and_then(|known| known.contact.invite.as_ref());
        let is_fresh = invite.is_some() && invite.as_ref() != earlier;
        let parsed = invite.as_deref().and_then(|bytes| Invite::parse(bytes).ok());
        let added = match self.contact_book.request_of(&identity).cloned() {
            Some(request) => self.accept(step, request, name, invite)?,
            None => self.add_contact(step, identity, name, invite, None)?,
        };
        if added.is_ok() {
            if let Some(invite) = parsed.filter(|_| is_known) {
                self.adopt_more_relays(step, invite.relays());
            }
            if had_card && self.contact_book.is_linked_device() {
                self.repeat_settings(step, &identity);
            } else if had_card {
                self.reintroduce(step, &identity)?;
            } else if is_fresh && text.is_empty() {
                text = self.withdraw_sent_request(step, &identity)?;
            }
            // The text of a linked device's request is only a preview.
            if self.contact_book.is_linked_device()
                && !text.is_empty()
                && self.endpoint_card(&identity).is_none()
            {
                self.send_or_keep_text(step, identity, text.clone());
            }
            self.request_contact(step, &identity, text)?;
        }
        Ok(added)
    }

    pub(crate) fn accept_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
        name: String,
    ) -> Result<CommandResult, R::Error> {
        match self.contact_book.request_of(&identity).cloned() {
            Some(request) => self.accept(step, request, name, None),
            None => Ok(Err(CommandError::NoSuchRequest)),
        }
    }

    /// Adds a requester as a contact and sends the acceptance.
    fn accept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        request: ContactRequest,
        name: String,
        invite: Option<Vec<u8>>,
    ) -> Result<CommandResult, R::Error> {
        let identity = request.identity;
        if let Err(error) = name::check(&name) {
            return Ok(Err(error.into()));
        }
        // They may have presented a newer card on a link since.
        let shown = self.links.contact_card_shown_by(&identity);
        let asked = Card::parse(&request.card).ok().filter(|card| card.identity() == identity);
        let card = match (shown, asked) {
            (Some(shown), Some(asked)) if asked.supersedes(&shown) => Some(asked),
            (shown, asked) => shown.or(asked),
        };
        let added = self.add_contact(step, identity, name, invite, card)?;
        if added.is_err() {
            return Ok(added);
        }
        self.answer_request(step, &identity);
        Ok(added)
    }

    /// Accepts the pending request, if any, of a user who has just become a contact.
    pub(super) fn answer_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) {
        let Some(request) = self.contact_book.remove_request(identity) else { return };
        self.relays.on_request_slot_freed();
        step.write(Write::DropRequest(*identity));
        let message_id = request.message_id;
        // A device's greeting follows as a text, and a linked device gets the request as a record.
        // req: DEV-32
        if let Some(card) = Card::parse_trusted(&request.card).ok().filter(Card::is_of_device) {
            let news = DeviceNews::RequestCard(*identity, Box::new(card));
            return self.contact_book.devices.news.push(news);
        }
        if !self.contact_book.is_linked_device() && request.signed_hash != FORWARDED_REQUEST {
            step.write(Write::PutIncoming(Box::new(as_message(request))));
        }
        // req: REQ-20
        self.send_accept(step, identity, message_id);
    }

    pub(crate) fn decline_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
    ) -> CommandResult {
        if self.discard_request(step, &identity) {
            Ok(Outcome::Done)
        } else {
            Err(CommandError::NoSuchRequest)
        }
    }

    /// Deletes a request, keeping only its id. Returns true if there was one.
    pub(crate) fn discard_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> bool {
        let Some(request) = self.contact_book.remove_request(identity) else { return false };
        self.relays.on_request_slot_freed();
        let until = step.now.wall.saturating_add(REQUEST_KEPT);
        // req: REQ-22
        step.write(Write::Declined { message_id: request.message_id, until });
        step.write(Write::DropRequest(*identity));
        true
    }

    /// Deletes requests that have been pending for as long as their senders would retry.
    pub(crate) fn drop_old_requests<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.wall;
        if !self.clock.is_steady(step.now, &self.keyring) {
            return;
        }
        let open = self.contact_book.requests();
        let old = open.filter(|request| request.received_at.saturating_add(REQUEST_KEPT) < now);
        // req: REQ-23
        for identity in old.map(|request| request.identity).collect::<Vec<_>>() {
            self.discard_request(step, &identity);
        }
    }
}

/// Converts a request into the conversation's first message.
fn as_message(request: ContactRequest) -> IncomingMessage {
    IncomingMessage {
        message_id: request.message_id,
        contact: request.identity,
        signed_hash: request.signed_hash,
        sent_at: request.sent_at,
        received_at: request.received_at,
        chain_id: ChainId::from_bytes([0; 8]),
        counter: 0,
        body: Body::ContactRequest { card: request.card, text: request.text },
        receipt_at: None,
        read: true,
    }
}
