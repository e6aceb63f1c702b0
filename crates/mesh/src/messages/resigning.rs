//! Messages across an identity change (spec/recovery.md, section 4).
//!
//! A signature names the sender and the recipient, so a text has to be signed again when either has
//! a new identity. It keeps its nonce. The recipient can therefore compute the id that it had
//! before and show it once. The sender keeps the original row and id, and so shows it once too.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::Signature;
use tortalk_keys::card::Card;
use tortalk_keys::recovery::Statement;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{EARLIER_MAX, RESEND_CONFIRMED_FOR, RESEND_MESSAGES_MAX};
use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, IdentityKey, MessageId, Nonce, SignedHash, UnixMillis};
use tortalk_records::ResentMessage;
use tortalk_seal::{
    Body, Content, Draft, OpenedMessage, ReceiptEntry, ResendRequest, SignedMessage, stored_fields,
};

use super::resending::report_resent;
use crate::contact_book::ActionSupport;
use crate::delivery::{DeliveryState, RetryCause};
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, OutgoingMessage, Write};

/// Maximum messages of a conversation that are examined for one receipt or resend request.
pub(super) const EXAMINED_MAX: usize = 1024;
const NO_CHAIN: ChainId = ChainId::from_bytes([0; 8]);

impl Mesh {
    /// Signs an undelivered message, or the text of a request, for the current identities, and
    /// starts its delivery again.
    // req: REQ-42
    pub(crate) fn resign_text<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: OutgoingMessage,
        to: &IdentityKey,
    ) -> Result<(), R::Error> {
        let Some(known) = self.contact_book.get_mut(to) else { return Ok(()) };
        let body = body_for_successor(&message);
        let mut position = (NO_CHAIN, 0);
        if body.is_user_visible() {
            position = (known.contact.chain_id, known.contact.next_counter);
            known.contact.next_counter += 1;
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        let signed = self.sign_again(&message, to, position, message.written_at, body);
        self.replace_signed(step, OutgoingMessage { evidence: Vec::new(), ..message }, signed)
    }

    /// Puts our current card into a pending request, so that the answer can reach us. It is dated
    /// `at`, or just after its previous version if that is later.
    // req: REQ-48
    pub(crate) fn refresh_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        mut request: OutgoingMessage,
        card: &[u8],
        at: UnixMillis,
    ) -> Result<(), R::Error> {
        let Some(before) = signed_of(&request) else { return Ok(()) };
        let body = Body::ContactRequest { card: card.to_vec(), text: request.text.clone() };
        if before.fields().body == body {
            return Ok(());
        }
        // Only a later request replaces a pending one (REQ-15).
        let sent_at = at.max(UnixMillis(before.fields().sent_at.0.saturating_add(1)));
        let signed = self.sign_again(&request, &request.contact, (NO_CHAIN, 0), sent_at, body);
        // The recipient keeps the earlier version, and may refuse this one for a minute (REQ-32).
        let to = request.contact;
        request.evidence.retain(|one| matches!(one, Evidence::Handed { peer, .. } if *peer == to));
        self.replace_signed(step, request, signed)
    }

    /// Cancels a request, so that the next one can replace it.
    pub(crate) fn cancel_replaced_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        request: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        if let Some(known) = self.contact_book.get_mut(&request.contact) {
            known.replaced_request_at = signed_of(request).map(|signed| signed.fields().sent_at);
        }
        self.cancel_delivery(step, request)
    }

    fn sign_again(
        &self,
        message: &OutgoingMessage,
        to: &IdentityKey,
        (chain_id, counter): (ChainId, u64),
        sent_at: UnixMillis,
        body: Body,
    ) -> Option<SignedMessage> {
        let (nonce, device_id) = (signed_of(message)?.fields().nonce, self.keyring.device_id);
        let draft = Draft { audience: *to, device_id, nonce, sent_at, chain_id, counter, body };
        SignedMessage::sign(&self.keyring.identity, draft).ok()
    }

    fn replace_signed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: OutgoingMessage,
        signed: Option<SignedMessage>,
    ) -> Result<(), R::Error> {
        // The stored bytes are damaged, which the store's integrity checks report.
        let Some(signed) = signed else { return self.cancel_delivery(step, &message) };
        // Take back the old envelope, which a thief may not have fetched yet.
        self.relays.queue_relay_purges(step, &message.message_id)?;
        if let Some(envelope_id) = message.envelope_id {
            self.purge_own(step, envelope_id)?;
        }
        let fields = signed.fields();
        let mut message = OutgoingMessage {
            contact: fields.audience,
            signed: signed.bytes().to_vec(),
            signature: *signed.signature().as_bytes(),
            body_type: fields.body.body_type(),
            counter: fields.counter,
            envelope_id: None,
            attempts: 0,
            ..message
        };
        message.next_try = Some(self.next_check_at(step.now, &message, None));
        self.messages.record_due(message.next_try);
        step.write(Write::ReplaceOutgoing(Box::new(message.clone())));
        step.state_changed(message.message_id, message.contact, DeliveryState::of(&message));
        self.advance_message(step, message, RetryCause::Change)
    }

    /// Returns the receipt entries with the ids under which the messages are stored. These differ
    /// from the ids on the wire for texts that were signed again.
    pub(super) fn with_local_ids<R: Read>(
        &self,
        step: &Step<'_, R>,
        sender: &IdentityKey,
        entries: &[ReceiptEntry],
    ) -> Result<Vec<ReceiptEntry>, R::Error> {
        let mut entries = entries.to_vec();
        let known = self.contact_book.get(sender);
        let has_moved = known.is_some_and(|known| known.contact.recovery.before.is_some());
        if !has_moved && self.keyring.recovery.earlier.is_empty() {
            return Ok(entries);
        }
        let mut unknown = BTreeMap::<SignedHash, Vec<&mut ReceiptEntry>>::new();
        for entry in &mut entries {
            if step.outgoing(&entry.message_id)?.is_none() {
                unknown.entry(entry.signed_hash).or_default().push(entry);
            }
        }
        if !unknown.is_empty() {
            // Delivery receipts are for the oldest pending texts, read receipts for recent ones.
            let pending = step.store.oldest_unfinished(sender, EXAMINED_MAX)?.into_iter();
            for id in pending.chain(step.store.latest_written(sender, EXAMINED_MAX)?) {
                let Some(message) = step.outgoing(&id)? else { continue };
                let hash = hash::labelled(label::SIGNED_HASH, &[&message.signed]);
                for entry in unknown.remove(&SignedHash::from_bytes(hash)).into_iter().flatten() {
                    entry.message_id = id;
                }
                if unknown.is_empty() {
                    break;
                }
            }
        }
        Ok(entries)
    }

    /// Returns the id under which this text is stored or was deleted, if it has arrived before an
    /// identity change of either side.
    // req: REQ-54
    pub(crate) fn find_resigned_original<R: Read>(
        &self,
        step: &Step<'_, R>,
        opened: &OpenedMessage,
    ) -> Result<Option<MessageId>, R::Error> {
        let (sender, body) = (opened.sender(), opened.body());
        if !body.is_user_visible() {
            return Ok(None);
        }
        for id in self.earlier_ids(&sender, &opened.message().fields().nonce) {
            // req: ACT-13
            if step.store.is_deleted(&id)? {
                return Ok(Some(id));
            }
            // A thief knows the nonces of pending texts, and could have used one for another.
            // A successor without a proof has the text in the conversation with their old identity.
            if let Some(stored) = step.incoming(&id)?
                && (is_same_content(&stored.body, body) || step.store.annotations(&id)?.deleted)
            {
                return Ok(Some(id));
            }
        }
        Ok(None)
    }

    /// Returns the ids that a contact's message with this nonce had under the earlier identities of
    /// either side. Usually there are none.
    pub(crate) fn earlier_ids(&self, sender: &IdentityKey, nonce: &Nonce) -> Vec<MessageId> {
        let Some(known) = self.contact_book.get(sender) else { return Vec::new() };
        let theirs = known.any_card().into_iter().flat_map(Card::predecessors);
        let theirs =
            theirs.map(|statement| statement.identity).chain(known.contact.recovery.before);
        let senders: BTreeSet<_> = theirs.chain([*sender]).collect();
        // A linked device finds the earlier identities in its person's card.
        let (me, mut ours) = (self.person(), self.keyring.recovery.earlier.clone());
        ours.extend(self.endpoint_card(&me).into_iter().flat_map(Card::predecessors));
        let ours = ours.into_iter().map(|statement| statement.identity);
        let pairs = ours.chain([me]).flat_map(|to| senders.iter().map(move |from| (*from, to)));
        let earlier = pairs.filter(|pair| *pair != (*sender, me));
        earlier.map(|(from, to)| message_id(&from, &to, nonce)).collect()
    }

    /// Completes the answer to an open-ended resend request with the confirmed texts that DLV-17
    /// misses: those of later chains, and those signed for an earlier identity, which a thief may
    /// have confirmed. Returns the last of them.
    // req: DLV-39
    pub(super) fn resend_across_chains<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        request: ResendRequest,
    ) -> Result<Option<ResentMessage>, R::Error> {
        let Some(known) = self.contact_book.get(contact) else { return Ok(None) };
        let current = known.contact.chain_id;
        let requested = if request.chain_id == NO_CHAIN { current } else { request.chain_id };
        let theirs = known.any_card().map(Card::predecessors).unwrap_or_default();
        // req: DLV-43
        let is_unrecognisable = |signed: &SignedMessage| {
            let fields = signed.fields();
            is_forgotten(&fields.sender, &self.me(), &self.keyring.recovery.earlier)
                || is_forgotten(&fields.audience, contact, &theirs)
        };
        let mut later = Vec::new();
        for id in step.store.latest_written(contact, EXAMINED_MAX)? {
            let Some(message) = step.outgoing(&id)? else { continue };
            let Some(signed) = signed_of(&message).filter(|_| message.counter > 0) else {
                continue;
            };
            if signed.fields().chain_id == requested && message.counter < request.from {
                break;
            }
            if is_recently_confirmed(&message, step.now.wall)
                && !self.disappears(step, &message)?
                && !is_unrecognisable(&signed)
            {
                later.push((message, signed));
            }
        }
        let (mut count, mut last) = (0, None);
        for (message, signed) in later.into_iter().take(RESEND_MESSAGES_MAX).rev() {
            let (fields, body) = (signed.fields(), signed.fields().body.clone());
            let is_stale = (fields.sender, fields.audience) != (self.me(), *contact);
            let chain_id = fields.chain_id;
            if !is_stale && chain_id == requested {
                continue;
            }
            // An earlier chain would replace the current one at the recipient.
            let signed = if chain_id == current && !is_stale {
                Some(signed)
            } else {
                self.sign_again(&message, contact, (NO_CHAIN, 0), message.written_at, body)
            };
            let Some(signed) = signed else { continue };
            // req: ACT-23
            if is_stale {
                let (message_id, alias) = (message.message_id, signed.message_id());
                step.write(Write::PutAlias { message_id, alias });
            }
            last = self.resend_confirmed(step, (contact, message.message_id), &signed)?.or(last);
            // The answer of DLV-17 has reported those of the requested chain.
            count += u64::from(chain_id != requested);
        }
        report_resent(step, contact, count);
        Ok(last)
    }

    /// Resends our recently confirmed actions, which a restored backup may lack. Returns the last.
    // req: ACT-15
    pub(super) fn resend_actions<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<Option<ResentMessage>, R::Error> {
        let mut last = None;
        if self.action_support(contact) != ActionSupport::Available {
            return Ok(last);
        }
        for id in step.store.latest_own_actions(contact, RESEND_MESSAGES_MAX)?.iter().rev() {
            let Some(message) = step.outgoing(id)? else { continue };
            if is_recently_confirmed(&message, step.now.wall)
                && !self.disappears(step, &message)?
                && let body = body_for_successor(&message)
                && let Some(signed) =
                    self.sign_again(&message, contact, (NO_CHAIN, 0), message.written_at, body)
            {
                last =
                    self.resend_confirmed(step, (contact, message.message_id), &signed)?.or(last);
            }
        }
        Ok(last)
    }
}

/// Returns the body with which a message is signed again. A request becomes a text, and a deletion
/// loses its position, because the chain may have ended.
pub(crate) fn body_for_successor(message: &OutgoingMessage) -> Body {
    match stored_fields(&message.signed).map(|fields| fields.body) {
        Some(Body::Delete { nonce, .. }) => Body::Delete { nonce, chain_id: NO_CHAIN, counter: 0 },
        Some(Body::ContactRequest { .. }) | None => Body::Text(message.text.clone()),
        Some(body) => body,
    }
}

/// Returns true if `identity` is older than all predecessors for which a card has room.
fn is_forgotten(identity: &IdentityKey, present: &IdentityKey, earlier: &[Statement]) -> bool {
    identity != present
        && earlier.len() >= EARLIER_MAX
        && earlier.iter().all(|statement| statement.identity != *identity)
}

/// Returns true if `new` is `stored`, or the text into which that request was turned.
fn is_same_content(stored: &Body, new: &Body) -> bool {
    match (stored.content(), new) {
        (Some(Content::Request(one)), Body::Text(other)) => one == *other,
        _ => stored == new,
    }
}

pub(super) fn signed_of(message: &OutgoingMessage) -> Option<SignedMessage> {
    SignedMessage::from_stored(message.signed.clone(), Signature::from_bytes(message.signature))
        .ok()
}

/// Returns true if the first receipt is recent enough for a resend (DLV-33), and the user has not
/// cancelled the message.
pub(super) fn is_recently_confirmed(message: &OutgoingMessage, now: UnixMillis) -> bool {
    let first = message.evidence.iter().find_map(|evidence| match evidence {
        Evidence::Receipt { at, .. } => Some(Some(*at)),
        Evidence::Cancelled { .. } => Some(None),
        _ => None,
    });
    first.flatten().is_some_and(|at| now <= at.saturating_add(RESEND_CONFIRMED_FOR))
}
