//! Processing of messages from non-contacts: the contact request checks of spec/contacts.md, in
//! order.

use core::net::IpAddr;

use tortalk_keys::card::Card;
use tortalk_model::envelope::Envelope;
use tortalk_model::limits::{
    FEATURE_WEB, REQUEST_AGAIN_AFTER, REQUEST_RECEIPTS_MAX, REQUEST_RETRY_AFTER_S, REQUESTS_MAX,
    WEB_REQUESTS_MAX,
};
use tortalk_model::{IdentityKey, RelayKey};
use tortalk_seal::{Body, OpenedMessage, ReceiptEntry, ReceiptKind};
use tortalk_wire::RefusalReason;

use super::LINK_REQUEST_MARK;
use crate::clocks::has_passed;
use crate::contact_book::{CardSource, DeviceNews};
use crate::delivery::remember_until;
use crate::devices::FORWARDED_REQUEST;
use crate::mesh::Mesh;
use crate::ready::Event;
use crate::records::{ContactRequest, RequestSource};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;
use crate::verdict::Verdict;

/// The source from which an envelope was received.
#[derive(Debug, Clone, Copy)]
pub(super) enum EnvelopeSource {
    /// The peer of a link.
    Peer { identity: IdentityKey, address: IpAddr },
    /// A relay's queue.
    Relay(RelayKey),
    /// Its sender, at the service of a Tor invite.
    Invite,
    /// A pool or a bundle.
    Wrapper,
}

impl Mesh {
    /// Handles a message from a sender who is not an accepted contact. Only contact requests are
    /// accepted.
    pub(super) fn handle_contact_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        bringer: EnvelopeSource,
        envelope: &Envelope,
        opened: &OpenedMessage,
    ) -> Result<Verdict, R::Error> {
        let sender = opened.sender();
        // req: REQ-09
        if self.contact_book.is_blocked(&sender) {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        // A successor may know none of our mailboxes but the one for contacts.
        // req: REQ-49
        if let Body::Card { card } = opened.body()
            && let Ok(card) = Card::parse(card)
            && card.identity() == sender
        {
            self.apply_card_statements(step, &card)?;
            if self.contact_book.is_accepted(&sender) {
                return self.deliver_and_mark_seen(step, envelope, opened);
            }
        }
        // The cards that introduce a device are in its first messages.
        // req: DEV-06
        if let Body::Device(body) = opened.body() {
            self.learn_cards_in(step, sender, body)?;
            if self.contact_book.is_accepted(&sender) {
                return self.deliver_and_mark_seen(step, envelope, opened);
            }
            self.tell_former_device(step, sender, body)?;
        }
        let mailbox = envelope.header().mailbox;
        let is_through_group = self.is_member_mailbox(&mailbox);
        // req: REQ-10
        if mailbox != self.keyring.intro_mailbox.public() && !is_through_group {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        let Body::ContactRequest { card, text } = opened.body() else {
            // req: REQ-11
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        };
        // req: REQ-64
        if is_through_group && self.contact_book.members.refuses_requests {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        // req: REQ-65
        if is_through_group && !self.contact_book.members.fellows.contains(&sender) {
            self.early_requests.keep(sender, bringer, envelope);
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        let source = match bringer {
            // req: CAR-46
            EnvelopeSource::Peer { identity, .. } if self.contact_book.is_accepted(&identity) => {
                RequestSource::Carrier(identity)
            }
            EnvelopeSource::Invite => RequestSource::Invite,
            // req: WRP-05
            EnvelopeSource::Wrapper => RequestSource::Wrapper,
            EnvelopeSource::Peer { identity, address } => {
                // req: REQ-12
                if identity != sender {
                    return Ok(Verdict::refused(RefusalReason::NotForMe));
                }
                RequestSource::Address(address.to_canonical())
            }
            EnvelopeSource::Relay(relay) => RequestSource::Relay(relay),
        };
        let card = Card::parse(card).ok().filter(|card| card.identity() == sender);
        // req: REQ-13
        let Some(card) = card.filter(|card| card.contact().is_some()) else {
            return Ok(Verdict::refused(RefusalReason::Malformed));
        };
        let message_id = opened.message_id();
        // req: DEV-11
        if text.starts_with(LINK_REQUEST_MARK) {
            let news = DeviceNews::LinkRequest(Box::new(card), message_id, text.clone());
            self.contact_book.devices.news.push(news);
            return Ok(Verdict::STORED);
        }
        // The sender may be an existing contact with a new identity or device, who needs no
        // request.
        // req: REQ-40
        self.learn_endpoint_card(step, card.clone(), CardSource::Owner)?;
        if self.contact_book.is_accepted(&sender) {
            return self.deliver_and_mark_seen(step, envelope, opened);
        }
        let is_stranger = |person: &IdentityKey| {
            !self.contact_book.is_blocked(person) && !self.contact_book.is_accepted(person)
        };
        // req: REQ-09
        let Some(sender) = self.requester(step, &card).filter(is_stranger) else {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        };
        let known = step.incoming(&message_id)?.is_some();
        // req: REQ-14
        if known || step.store.declined(&message_id)? {
            return Ok(Verdict::DUPLICATE);
        }
        let before = self.contact_book.request_of(&sender).cloned();
        let before = before.as_ref();
        // Each device of the requester needs the answer, but the user decides once.
        // req: DEV-33
        if let Some(other) = before.and_then(|before| Card::parse_trusted(&before.card).ok())
            && other.identity() != card.identity()
        {
            let is_kept = card.is_of_device() || text.is_empty();
            let further = Box::new(if is_kept { card.clone() } else { other });
            self.contact_book.devices.news.push(DeviceNews::RequestCard(sender, further));
            if is_kept {
                return Ok(Verdict::STORED);
            }
        }
        let earlier = before.filter(|before| before.signed_hash != FORWARDED_REQUEST);
        // req: REQ-15
        if earlier.is_some_and(|before| opened.sent_at() <= before.sent_at) {
            return Ok(Verdict::DUPLICATE);
        }
        let lately = earlier.is_some_and(|before| {
            let adds_text = before.text.is_empty() && !text.is_empty();
            !adds_text && !has_passed(before.received_at, REQUEST_AGAIN_AFTER, step.now.wall)
        });
        // Each request leaves an id that is stored for two weeks.
        // req: REQ-32
        if lately {
            let seconds = u32::try_from(REQUEST_AGAIN_AFTER.as_secs()).unwrap_or(u32::MAX);
            return Ok(Verdict::refused_for(RefusalReason::Quota, seconds));
        }
        // req: REQ-16, REQ-17, REQ-18, REQ-57
        if before.is_none() && self.lacks_request_slot(source, &card) {
            return Ok(Verdict::refused_for(RefusalReason::Quota, REQUEST_RETRY_AFTER_S));
        }
        let name =
            self.contact_book.members.name_of(&sender).unwrap_or_else(|| card.display_name());
        let request = ContactRequest {
            identity: sender,
            name: name.to_owned(),
            card: card.as_bytes().to_vec(),
            text: text.clone(),
            message_id,
            signed_hash: opened.signed_hash(),
            sent_at: opened.sent_at(),
            received_at: step.now.wall,
            // A replacement must not free a slot of the original request's source.
            source: before.map_or(source, |before| before.source),
        };
        step.write(Write::PutRequest(Box::new(request.clone())));
        let until = remember_until(envelope.header().expires_at, step.now.wall);
        // Send no purge until the user has decided.
        let envelope_id = envelope.id();
        step.write(Write::Seen { envelope_id, until, purge_key: None });
        step.ready.events.push(Event::ContactRequest(Box::new(request.clone())));
        // Stop creating receipts for a sender that does not collect them.
        let receipts = step.store.pending_for(&sender, None, REQUEST_RECEIPTS_MAX)?.len();
        // req: REQ-19
        if self.config.request_receipts && receipts < REQUEST_RECEIPTS_MAX {
            let kind = ReceiptKind::Delivered;
            let signed_hash = opened.signed_hash();
            self.confirm_request(step, &card, ReceiptEntry { message_id, signed_hash, kind });
        }
        self.contact_book.put_request(request);
        Ok(Verdict::STORED)
    }

    /// The pages behind a gateway share its address, so they have slots of their own.
    fn lacks_request_slot(&self, source: RequestSource, card: &Card) -> bool {
        let is_page = |source, card: &Card| {
            matches!(source, RequestSource::Address(_)) && card.has_feature(FEATURE_WEB)
        };
        let (pages, others): (Vec<_>, Vec<_>) = self.contact_book.requests().partition(|request| {
            Card::parse_trusted(&request.card).is_ok_and(|card| is_page(request.source, &card))
        });
        if is_page(source, card) {
            return pages.len() >= WEB_REQUESTS_MAX;
        }
        let from_there = others.iter().filter(|request| request.source == source).count();
        others.len() >= REQUESTS_MAX || from_there >= source.limit()
    }
}
