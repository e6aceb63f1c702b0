//! Processing of envelopes from links: the checks of spec/gossip.md section 6, in order.

use tortalk_keys::card::Card;
use tortalk_model::envelope::Envelope;
use tortalk_model::limits::RECEIPT_AGAIN_AFTER;
use tortalk_model::{EnvelopeId, IdentityKey, Now, PurgeKey, UnixMillis};
use tortalk_records::DeviceWrite;
use tortalk_seal::capsule::ReceivedCapsule;
use tortalk_seal::{Body, OpenError, OpenedMessage, Unsealed, unseal};
use tortalk_wire::{Ack, AckResult, Frame, Msg, RefusalReason};

use super::requests::EnvelopeSource;
use crate::carrying::ForwardingMeta;
use crate::contact_book::CardSource;
use crate::delivery::remember_until;
use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{IncomingMessage, Write};
use crate::verdict::Verdict;

/// Malformed envelopes allowed on a link before it is closed.
const MALFORMED_MAX: u32 = 8;
/// Retry delay for a peer that has hit the rate limit for opening envelopes.
const BUSY_RETRY_AFTER_S: u32 = 1;
/// The answer to a contact that has exceeded its storage quota.
pub(super) const OVER_QUOTA: Verdict = Verdict::refused_for(RefusalReason::Quota, 3600);

impl Mesh {
    /// Handles an envelope received on a link. The acknowledgement is queued in the same step as
    /// the writes it confirms.
    // req: GSP-61
    pub(super) fn receive<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        msg: Msg,
    ) -> Result<(), R::Error> {
        let beside = ForwardingMeta::of(&msg);
        let bytes = msg.envelope.into_vec();
        let envelope_id = Envelope::id_of(&bytes);
        self.carrying.on_envelope_arrived(&envelope_id);
        let verdict = match Envelope::parse(bytes) {
            Ok(envelope) => self.process_envelope(step, id, &envelope, &beside)?,
            // req: GSP-23
            Err(_) => self.reject_malformed(step, id),
        };
        if self.links.get(&id).is_none_or(Link::is_closing) {
            return Ok(()); // No replies after a Bye.
        }
        let ack = Ack {
            id: envelope_id,
            result: verdict.result,
            retry_after_s: verdict.retry_after_s,
            now: step.now.wall,
        };
        step.ready.links.push(LinkAction::Send(id, Frame::Ack(ack)));
        Ok(())
    }

    fn reject_malformed<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId) -> Verdict {
        if let Some(link) = self.links.get_mut(&id) {
            link.malformed += 1;
            // req: LIM-08
            if link.malformed > MALFORMED_MAX {
                self.close_for_protocol_error(step, id);
            }
        }
        Verdict::refused(RefusalReason::Malformed)
    }

    fn process_envelope<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        envelope: &Envelope,
        beside: &ForwardingMeta,
    ) -> Result<Verdict, R::Error> {
        let Some((peer, address)) =
            self.links.get(&id).map(|link| (link.peer.identity, link.transport.ip()))
        else {
            return Ok(Verdict::refused(RefusalReason::Busy));
        };
        let accepted = self.contact_book.is_accepted(&peer);
        let mailbox = envelope.header().mailbox;
        let proved = mailbox == self.keyring.intro_mailbox.public()
            || (accepted && self.contact_mailboxes(step.now).any(|ours| ours.public() == mailbox))
            || (accepted && self.is_member_mailbox(&mailbox));
        // Treat a mailbox that we have not proved to a stranger as foreign, or they could probe who
        // owns it.
        // req: GSP-24, CAR-01
        if !proved && !accepted {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        if !proved {
            return self.carry(step, id, peer, envelope, beside);
        }
        let seen = step.seen(&envelope.id())?;
        // req: GSP-36
        if seen && !accepted {
            return Ok(Verdict::DUPLICATE);
        }
        // req: GSP-25
        if seen {
            // The sender may be retrying because it lacks the receipt.
            match self.open(envelope) {
                Ok(Unsealed::Message(opened))
                    if self.contact_book.is_accepted(&opened.sender()) =>
                {
                    self.deliver(step, &opened)?;
                    self.send_purge_to_carrier(
                        id,
                        envelope.id(),
                        opened.sender(),
                        opened.purge_key(),
                    );
                }
                Ok(Unsealed::Capsule(capsule)) => {
                    self.receive_capsule_on_link(step, id, envelope, &capsule)?;
                }
                _ => {}
            }
            return Ok(Verdict::DUPLICATE);
        }
        // req: LIM-09
        if !accepted && !self.may_open_for(id, step) {
            return Ok(Verdict::refused_for(RefusalReason::Busy, BUSY_RETRY_AFTER_S));
        }
        let opened = match self.open(envelope) {
            Ok(Unsealed::Message(opened)) => opened,
            Ok(Unsealed::Capsule(capsule)) => {
                return self.receive_capsule_on_link(step, id, envelope, &capsule);
            }
            // req: GSP-29
            Err(OpenError::UnknownSuite(_) | OpenError::OtherKey) => {
                return Ok(Verdict::refused(RefusalReason::UnknownKey));
            }
            // The contact may only be carrying the envelope and cannot validate it. Do not drop an
            // honest carrier's link over an attacker's envelope.
            // req: LIM-08
            Err(_) if accepted => return Ok(Verdict::refused(RefusalReason::Malformed)),
            Err(_) => return Ok(self.reject_malformed(step, id)),
        };
        if matches!(opened.body(), Body::Group(_)) {
            self.send_purge_to_carrier(id, envelope.id(), opened.sender(), opened.purge_key());
            self.receive_packet(step, envelope, &opened);
            return Ok(Verdict::STORED);
        }
        // The message's sender, not the peer that delivered it, must be a contact. Strangers and
        // blocked users get the same response as for an unknown mailbox, except that strangers may
        // send a contact request.
        // req: GSP-26
        if !self.contact_book.is_accepted(&opened.sender()) {
            let bringer = EnvelopeSource::Peer { identity: peer, address };
            let verdict = self.handle_contact_request(step, bringer, envelope, &opened)?;
            // This answer would make a carrier hold back its own messages to us as well.
            // req: CAR-46
            if accepted && verdict.result == AckResult::Refused(RefusalReason::Quota) {
                return Ok(Verdict::refused(RefusalReason::NotForMe));
            }
            return Ok(verdict);
        }
        let verdict = self.deliver_and_mark_seen(step, envelope, &opened)?;
        if !verdict.is_refusal() {
            self.send_purge_to_carrier(id, envelope.id(), opened.sender(), opened.purge_key());
        }
        Ok(verdict)
    }

    fn receive_capsule_on_link<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        envelope: &Envelope,
        capsule: &ReceivedCapsule,
    ) -> Result<Verdict, R::Error> {
        let verdict = self.receive_capsule(step, envelope, capsule)?;
        if !verdict.is_refusal() {
            self.send_purge_to_carrier(id, envelope.id(), capsule.sender, &capsule.purge_key);
        }
        Ok(verdict)
    }

    /// Delivers an opened message and, unless it is rejected, records its envelope as seen.
    pub(super) fn deliver_and_mark_seen<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        envelope: &Envelope,
        opened: &OpenedMessage,
    ) -> Result<Verdict, R::Error> {
        if let Some(prekey) = opened.prekey()
            && !step.seen(&envelope.id())?
        {
            let sender = opened.sender();
            self.on_prekey(step, &sender, prekey, &[]);
            // They run from an older copy of their profile, which lacks the key of our chain.
            if matches!(opened.body(), Body::ResendRequest(request) if request.to == u64::MAX)
                && let Some(known) = self.contact_book.get(&sender)
                && known.key_chains.sending.is_ahead_of(prekey)
            {
                self.abandon_chain(step, &sender);
            }
        }
        let verdict = self.deliver(step, opened)?;
        // A replay has no effect, not even on the quota.
        if let Body::Signal(signal) = opened.body()
            && !verdict.is_refusal()
            && !step.seen(&envelope.id())?
        {
            if !self.charge_storage_quota(step, opened) {
                return Ok(OVER_QUOTA);
            }
            self.on_signal(step, &opened.sender(), signal, opened.sent_at());
        }
        if !verdict.is_refusal() {
            mark_seen(step, envelope, opened.purge_key());
        }
        Ok(verdict)
    }

    /// Sends the purge key to the peer if it carried the envelope. The sender gets a receipt
    /// instead.
    // req: CAR-25, CAR-26
    fn send_purge_to_carrier(
        &mut self,
        id: LinkId,
        envelope_id: EnvelopeId,
        sender: IdentityKey,
        purge_key: &PurgeKey,
    ) {
        let peer = self.links.get(&id).map(|link| link.peer.identity);
        if peer.is_some_and(|peer| peer != sender) {
            self.queue_purge(id, envelope_id, purge_key.clone());
        }
    }

    pub(super) fn open(&self, envelope: &Envelope) -> Result<Unsealed, OpenError> {
        let secret = self.keyring.sealing_secret(envelope.header().key_id);
        unseal(envelope, secret.ok_or(OpenError::OtherKey)?, &self.me())
    }

    fn may_open_for<R: Read>(&mut self, id: LinkId, step: &Step<'_, R>) -> bool {
        let (now, fellows) = (step.now.mono, &self.contact_book.members.fellows);
        if let Some(link) =
            self.links.get_mut(&id).filter(|link| fellows.contains(&link.peer.identity))
        {
            return link.member_open_limit.take(now);
        }
        let link_allows = self.links.get_mut(&id).is_some_and(|link| link.open_limit.take(now));
        link_allows && self.strangers_opens.take(now)
    }

    pub(super) fn record_activity(&mut self, contact: &IdentityKey, now: Now) {
        self.relays.on_contact_active(contact, now.mono);
        if let Some(known) = self.contact_book.get_mut(contact) {
            known.heard_at = Some(now.wall);
        }
    }

    pub(super) fn deliver<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
    ) -> Result<Verdict, R::Error> {
        // req: DEV-08
        if self.contact_book.bars_type(&opened.sender(), opened.body().body_type()) {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        self.record_activity(&opened.sender(), step.now);
        if let Body::Receipt(entries) = opened.body() {
            self.handle_receipts(step, opened, entries)?;
            return Ok(Verdict::STORED);
        }
        // Only the id of its envelope is stored.
        // req: NAT-10
        if matches!(opened.body(), Body::Signal(_) | Body::Group(_)) {
            return Ok(Verdict::STORED);
        }
        // req: GSP-27
        if let Some(known) = step.incoming(&opened.message_id())? {
            let waited = self.may_confirm_again(step.now.wall, &known);
            // req: DLV-41
            let same = known.signed_hash == opened.signed_hash()
                || has_same_content(&known.body, opened.body());
            self.record_in_chain(step, opened)?;
            if let Body::ContactRequest { card, .. } = opened.body() {
                self.handle_refreshed_request(step, opened, card)?;
            }
            // req: DLV-09
            if waited && same {
                self.messages.queue_receipt(opened);
            }
            if known.body == *opened.body() {
                self.apply_body(step, opened.message());
            }
            return Ok(Verdict::DUPLICATE);
        }
        // req: ACT-13
        if step.store.is_deleted(&opened.message_id())? {
            return self.confirm_deleted(step, opened);
        }
        if let Body::Device(body) = opened.body() {
            return self.receive_device_message(step, opened, body);
        }
        // req: REQ-54
        if let Some(message_id) = self.find_resigned_original(step, opened)? {
            // req: ACT-23
            let alias = opened.message_id();
            step.write(Write::PutAlias { message_id, alias });
            step.write(Write::AdoptActions { message_id, earlier_ids: vec![alias] });
            self.record_in_chain(step, opened)?;
            self.messages.queue_receipt(opened);
            return Ok(Verdict::DUPLICATE);
        }
        if !self.admit_action(step, opened.message())? {
            return Ok(OVER_QUOTA);
        }
        // req: GSP-52
        if !self.charge_storage_quota(step, opened) {
            return Ok(OVER_QUOTA);
        }
        if let Body::ContactAccept { request, .. } = opened.body() {
            self.handle_contact_accept(step, opened, request)?;
        }
        if let Body::Card { card }
        | Body::ContactAccept { card, .. }
        | Body::ContactRequest { card, .. } = opened.body()
        {
            self.handle_sealed_card(step, &opened.sender(), card)?;
        }
        // Its card has not confirmed the invite that has named it as a device.
        // req: DEV-07
        if self.is_device(&opened.sender()) && self.person_of(&opened.sender()).is_none() {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        // req: DEV-32
        if self.contact_book.is_between_devices(&opened.sender()) {
            step.write(DeviceWrite::Tombstone(opened.message_id()).into());
        } else {
            self.store_message(step, opened.message());
        }
        self.record_in_chain(step, opened)?;
        self.messages.queue_receipt(opened);
        // A requester lacks our card, even if they had it before.
        // req: REQ-24
        if matches!(opened.body(), Body::ContactRequest { .. }) {
            self.send_accept(step, &opened.sender(), opened.message_id());
        }
        if let Body::ResendRequest(request) = opened.body() {
            if let Some(known) = self.contact_book.get_mut(&opened.sender())
                && request.to == u64::MAX
            {
                known.catch_up_sent_at = Some(opened.sent_at());
            }
            self.handle_resend_request(step, &opened.sender(), *request)?;
        }
        // They have discarded whatever we sent while we were not their contact.
        // req: REQ-50
        if matches!(opened.body(), Body::ContactRequest { .. } | Body::ContactAccept { .. }) {
            self.queue_resync(&opened.sender(), step.now);
            self.repeat_settings(step, &opened.sender());
        }
        Ok(Verdict::STORED)
    }

    /// Answers a duplicate of which only the id is left. The time of its last receipt is not known,
    /// so the storage quota limits the receipts.
    fn confirm_deleted<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
    ) -> Result<Verdict, R::Error> {
        self.record_in_chain(step, opened)?;
        if let Body::ContactRequest { card, .. } = opened.body() {
            self.handle_refreshed_request(step, opened, card)?;
        }
        if self.is_own_device(&opened.sender()) || self.charge_storage_quota(step, opened) {
            self.messages.queue_receipt(opened);
        }
        Ok(Verdict::DUPLICATE)
    }

    /// Returns true if a message's last receipt is old, or went to an earlier card of the sender.
    // req: DLV-41
    pub(super) fn may_confirm_again(&self, now: UnixMillis, message: &IncomingMessage) -> bool {
        let card_at = self.contact_book.get(&message.contact).and_then(|known| known.card_at);
        message.receipt_at.is_none_or(|at| {
            now >= at.saturating_add(RECEIPT_AGAIN_AFTER) || now < at || Some(at) < card_at
        })
    }

    /// Answers a known request again if it now has a newer card. The first answer may have gone to
    /// a relay that the requester has left.
    // req: REQ-48
    fn handle_refreshed_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
        card: &[u8],
    ) -> Result<(), R::Error> {
        let sender = opened.sender();
        let seq = |mesh: &Self| Some(mesh.contact_book.get(&sender)?.card.as_ref()?.seq());
        let before = seq(self);
        self.handle_sealed_card(step, &sender, card)?;
        if seq(self) != before && self.charge_storage_quota(step, opened) {
            self.send_accept(step, &sender, opened.message_id());
        }
        Ok(())
    }

    /// Charges the message to its sender's storage quota and returns true if it fits. The sender's
    /// device retries rejected messages.
    pub(super) fn charge_storage_quota<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
    ) -> bool {
        let known = self.contact_book.get_mut(&opened.sender());
        known.is_none_or(|known| known.charge_quota(step, opened.bytes().len()))
    }

    /// Accepts the card in a contact's message if it is valid. The message itself is accepted
    /// either way.
    // req: GSP-51
    fn handle_sealed_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        sender: &IdentityKey,
        card: &[u8],
    ) -> Result<(), R::Error> {
        let card = Card::parse(card).ok().filter(|card| card.identity() == *sender);
        if let Some(card) = card.filter(|card| card.contact().is_some()) {
            self.apply_card_statements(step, &card)?;
            self.handle_contact_card(step, sender, card, CardSource::Owner);
        }
        Ok(())
    }
}

/// Records an envelope for us as processed.
pub(super) fn mark_seen<R: Read>(step: &mut Step<'_, R>, envelope: &Envelope, key: &PurgeKey) {
    let until = remember_until(envelope.header().expires_at, step.now.wall);
    step.write(Write::Seen { envelope_id: envelope.id(), until, purge_key: Some(key.clone()) });
}

/// Returns true for equal bodies, two requests with the same text, and two deletions of one
/// message. A sender who signs a message again changes only a position in a chain, or its card.
fn has_same_content(one: &Body, other: &Body) -> bool {
    match (one, other) {
        (Body::ContactRequest { text: one, .. }, Body::ContactRequest { text: other, .. }) => {
            one == other
        }
        (Body::Delete { nonce: one, .. }, Body::Delete { nonce: other, .. }) => one == other,
        _ => one == other,
    }
}
