//! Sending batched receipts and processing received ones.

use core::time::Duration;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{RECEIPT_IDS_MAX, RESEND_MESSAGES_MAX};
use tortalk_model::{
    ChainId, EnvelopeId, IdentityKey, MessageId, MonoMillis, Nonce, SignedHash, UnixMillis, entropy,
};
use tortalk_seal::capsule::Payload;
use tortalk_seal::{
    Body, BodyType, Draft, OpenedMessage, ReceiptEntry, ReceiptKind, SignedMessage,
};

use super::Messages;
use crate::delivery::{DeliveryState, proof_of};
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, HeldEnvelope, Purpose, Write};

/// Maximum receipts queued while waiting for a contact's key. Dropped ones are regenerated when a
/// duplicate arrives.
const WAITING_MAX: usize = 4096;
/// How many of those are also stored, to outlast a restart.
const STORED_MAX: usize = 255;
/// The sealed receipts whose entries are remembered, in case a relay refuses their expiry.
const SEALED_MAX: usize = 256;
/// Polling interval for key validity. Keys become valid by their owner's clock, which no event
/// signals.
const KEY_POLL_INTERVAL: Duration = Duration::from_secs(10);

/// Returns the time under which a receipt is stored. One of 1970 would later seem too old for a
/// resend (DLV-33). If both clocks are unset, the last dated message to that contact gives a lower
/// bound, which cannot lengthen the time for resends.
fn date_of_receipt<R: Read>(
    step: &Step<'_, R>,
    opened: &OpenedMessage,
) -> Result<UnixMillis, R::Error> {
    if let Some(at) = [step.now.wall, opened.sent_at()].into_iter().find(|at| !at.is_unset()) {
        return Ok(at);
    }
    for id in step.store.latest_written(&opened.sender(), RESEND_MESSAGES_MAX)? {
        if let Some(message) = step.outgoing(&id)?
            && !message.written_at.is_unset()
        {
            return Ok(message.written_at);
        }
    }
    Ok(opened.sent_at())
}

/// Pending receipts by recipient.
#[derive(Default)]
pub(crate) struct Receipts {
    due: BTreeMap<IdentityKey, Vec<ReceiptEntry>>,
    /// Recipients whose receipts may now be sealable. The others are waiting for a key.
    changed: BTreeSet<IdentityKey>,
    /// Time of the next check of all recipients.
    next_full_check: MonoMillis,
    /// The entries of the latest envelopes, oldest first.
    sealed: VecDeque<(EnvelopeId, Vec<ReceiptEntry>)>,
}

impl Receipts {
    /// Drops the pending receipts for a recipient.
    pub(crate) fn forget(&mut self, to: &IdentityKey) {
        self.due.remove(to);
    }

    /// Schedules a recheck of a recipient whose key or clock may have changed.
    pub(crate) fn mark_changed(&mut self, to: &IdentityKey) {
        if self.due.contains_key(to) {
            self.changed.insert(*to);
        }
    }

    /// Schedules a recheck of all recipients.
    pub(super) const fn mark_all_changed(&mut self) {
        self.next_full_check = MonoMillis(0);
    }

    fn take_changed(&mut self, now: MonoMillis) -> BTreeSet<IdentityKey> {
        if now >= self.next_full_check {
            self.next_full_check = now + KEY_POLL_INTERVAL;
            self.changed.extend(self.due.keys());
        }
        core::mem::take(&mut self.changed)
    }

    pub(crate) fn add(&mut self, to: IdentityKey, entry: ReceiptEntry) {
        let entries = self.due.entry(to).or_default();
        if entries.len() < WAITING_MAX && !entries.contains(&entry) {
            entries.push(entry);
        }
        self.changed.insert(to);
    }
}

impl Messages {
    /// Queues a receipt for the sender if the body requires one. Receipts are created at the end of
    /// the batch.
    pub(crate) fn queue_receipt(&mut self, opened: &OpenedMessage) {
        // req: DLV-11, SEA-37
        if !needs_receipt(opened.body()) {
            return;
        }
        self.confirm(opened.sender(), opened.message_id(), opened.signed_hash());
    }

    /// Queues a delivery receipt.
    pub(crate) fn confirm(
        &mut self,
        to: IdentityKey,
        message_id: MessageId,
        signed_hash: SignedHash,
    ) {
        self.receipts
            .add(to, ReceiptEntry { message_id, signed_hash, kind: ReceiptKind::Delivered });
    }
}

impl Mesh {
    /// Seals all pending receipts, batched per contact.
    pub(crate) fn make_receipts<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for contact in self.messages.receipts.take_changed(step.now.mono) {
            // req: DLV-07
            if !self.contact_book.is_accepted(&contact) {
                self.messages.receipts.forget(&contact);
            }
            // Leave them queued until there is a key, instead of signing them for nothing.
            if self.can_seal(&contact, step.now) {
                let entries = self.messages.receipts.due.remove(&contact).unwrap_or_default();
                for chunk in entries.chunks(RECEIPT_IDS_MAX) {
                    self.make_receipt(step, &contact, chunk);
                }
            }
            self.store_owed_receipts(step, &contact);
        }
    }

    /// Stores which messages still lack their delivery receipt. A sender whose message is at a
    /// relay has no reason to send a duplicate soon.
    fn store_owed_receipts<R: Read>(&mut self, step: &mut Step<'_, R>, contact: &IdentityKey) {
        let due = self.messages.receipts.due.get(contact).into_iter().flatten();
        let delivered = due.filter(|entry| entry.kind == ReceiptKind::Delivered);
        let owed = Vec::from_iter(delivered.map(|entry| entry.message_id).take(STORED_MAX));
        if let Some(known) = self.contact_book.get_mut(contact)
            && known.repair.owed_receipts != owed
        {
            known.update_repair(step, |repair| repair.owed_receipts = owed);
        }
    }

    /// Queues the receipts that were owed when the node stopped.
    pub(crate) fn resume_owed_receipts<R: Read>(
        &mut self,
        step: &Step<'_, R>,
    ) -> Result<(), R::Error> {
        for contact in self.contact_book.ids() {
            let Some(known) = self.contact_book.get(&contact) else { continue };
            for &message_id in &known.repair.owed_receipts {
                // A backup or a repair may have left the message out.
                let Some(message) = step.incoming(&message_id)? else { continue };
                self.messages.confirm(contact, message_id, message.signed_hash);
            }
        }
        Ok(())
    }

    /// Sends a delivery receipt for a contact request.
    pub(crate) fn confirm_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: &Card,
        entry: ReceiptEntry,
    ) {
        let Some(signed) = self.sign_receipt(step, &card.identity(), &[entry]) else { return };
        if let Some(held) =
            self.seal_to_stranger(step, (card, MailboxKind::Contact), &signed, Purpose::Receipt)
        {
            self.hold_and_dispatch(step, held);
        }
    }

    fn make_receipt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        entries: &[ReceiptEntry],
    ) {
        // If this fails, the next duplicate triggers the receipt again.
        let Some(signed) = self.sign_receipt(step, contact, entries) else { return };
        let Some(held) = self.seal_to_contact(step, contact, &signed, Purpose::Receipt) else {
            return;
        };
        let at = step.now.wall;
        for &ReceiptEntry { message_id, kind, .. } in entries {
            step.write(Write::ReceiptMade { message_id, kind, at });
        }
        let sealed = &mut self.messages.receipts.sealed;
        if sealed.len() >= SEALED_MAX {
            sealed.pop_front();
        }
        sealed.push_back((held.envelope.id(), entries.to_vec()));
        self.hold_and_dispatch(step, held);
    }

    /// Makes a new receipt with the entries of this envelope, and an expiry by a relay's clock.
    pub(super) fn repeat_receipt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (contact, id): (&IdentityKey, &EnvelopeId),
        relay_now: UnixMillis,
    ) -> Option<HeldEnvelope> {
        let (_, entries) = self.messages.receipts.sealed.iter().find(|(it, _)| it == id)?;
        let entries = self.contact_book.is_accepted(contact).then(|| entries.clone())?;
        let signed = self.sign_receipt(step, contact, &entries)?;
        self.seal_payload(step, contact, Payload::Plain(&signed), Purpose::Receipt, Some(relay_now))
    }

    fn sign_receipt<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        to: &IdentityKey,
        entries: &[ReceiptEntry],
    ) -> Option<SignedMessage> {
        let draft = Draft {
            audience: *to,
            device_id: self.keyring.device_id,
            // req: SEA-09
            nonce: Nonce::from_bytes(entropy::array(&mut *self.entropy)),
            sent_at: step.now.wall,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body: Body::Receipt(entries.to_vec()),
        };
        SignedMessage::sign(&self.keyring.identity, draft).ok()
    }

    pub(crate) fn handle_receipts<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        opened: &OpenedMessage,
        entries: &[ReceiptEntry],
    ) -> Result<(), R::Error> {
        let proof = proof_of(opened);
        let at = date_of_receipt(step, opened)?;
        // req: DLV-40
        if let Some(known) = self.contact_book.get_mut(&opened.sender())
            && let Some(last) = known.repair.last_resent
            && entries.iter().any(|entry| entry.message_id == last.message_id)
        {
            known.set_open_resend(step, None, None);
        }
        self.close_confirmed_gaps(step, &opened.sender(), entries);
        // Later entries must see the evidence added by earlier ones.
        let mut messages = BTreeMap::new();
        for entry in &self.with_local_ids(step, &opened.sender(), entries)? {
            if let Entry::Vacant(place) = messages.entry(entry.message_id)
                && let Some(message) = step.outgoing(&entry.message_id)?
            {
                place.insert((DeliveryState::of(&message), message));
            }
            let Some((_, message)) = messages.get_mut(&entry.message_id) else { continue };
            let hash = hash::labelled(label::SIGNED_HASH, &[&message.signed]);
            // A receipt counts only if it comes from the recipient and matches the content.
            // req: DLV-05
            if message.contact != opened.sender() {
                continue;
            }
            // req: DLV-06
            if hash != *entry.signed_hash.as_bytes() {
                continue;
            }
            let said = |evidence: &Evidence| match evidence {
                Evidence::Receipt { kind, .. } => *kind == entry.kind,
                _ => false,
            };
            if message.evidence.iter().any(said) {
                continue;
            }
            // req: DLV-13
            let proof = Arc::clone(&proof);
            let evidence = Evidence::Receipt { kind: entry.kind, at, proof };
            message.evidence.push(evidence.clone());
            let message_id = entry.message_id;
            step.write(Write::AddEvidence { message_id, evidence });
            self.relays.queue_relay_purges(step, &message_id)?;
        }
        let counters = messages.values().map(|(_, message)| message.counter);
        if let Some(first) = counters.filter(|counter| *counter > 1).min() {
            self.messages.retry_overtaken(step, &opened.sender(), first)?;
        }
        for (message_id, (before, message)) in messages {
            let state = DeliveryState::of(&message);
            if state != before {
                self.stop_trying(step, &message)?;
                // The contact accepts us and both routes work.
                if message.body_type == BodyType::CARD && !before.is_final() {
                    self.end_reintroduction(step, &message.contact);
                }
                step.state_changed(message_id, message.contact, state);
                if !before.is_final() {
                    self.resend_if_receipt_is_stale(step, &message, opened.sent_at())?;
                }
            }
        }
        Ok(())
    }

    pub(crate) fn mark_read<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: MessageId,
    ) -> Result<CommandResult, R::Error> {
        let Some(message) = step.incoming(&message_id)? else {
            return Ok(Err(CommandError::NoSuchMessage));
        };
        if message.read {
            return Ok(Ok(Outcome::Done));
        }
        step.write(Write::MarkRead(message_id));
        // req: ACT-18
        if message.body.lifetime().is_some() {
            step.write(Write::StartTimer { message_id, at: step.now.wall });
        }
        // req: DLV-10
        if self.config.read_receipts
            && needs_receipt(&message.body)
            && !self.contact_book.is_linked_device()
        {
            let kind = ReceiptKind::Read;
            let signed_hash = message.signed_hash;
            self.messages
                .receipts
                .add(message.contact, ReceiptEntry { message_id, signed_hash, kind });
        }
        Ok(Ok(Outcome::Done))
    }
}

/// Returns true if a contact gets a receipt for this body. That includes a request from an existing
/// contact, for which no acceptance acts as the receipt.
fn needs_receipt(body: &Body) -> bool {
    body.wants_receipt() || matches!(body, Body::ContactRequest { .. })
}
