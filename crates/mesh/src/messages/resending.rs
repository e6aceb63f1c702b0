//! Answering a contact's resend requests (spec/history.md).

use core::ops::Range;

use tortalk_keys::Signature;
use tortalk_model::limits::{
    CANCELLED_COUNTERS_MAX, FEATURE_KEY_CHAINS, RESEAL_FOR, RESEND_ANSWERED_AGAIN_AFTER,
    RESEND_CONFIRMED_FOR, RESEND_MESSAGES_MAX, RESENDS_OPEN_MAX,
};
use tortalk_model::{ChainId, IdentityKey, MessageId, MonoMillis, Now, UnixMillis};
use tortalk_records::{Protection, ResentMessage};
use tortalk_seal::capsule::Payload;
use tortalk_seal::{BodyType, ReceiptEntry, ResendRequest, SignedMessage, stored_fields};

use super::Messages;
use super::resigning::{is_recently_confirmed, signed_of};
use crate::delivery::{DeliveryState, RetryCause};
use crate::mesh::Mesh;
use crate::ready::Event;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, OutgoingMessage, Purpose};

/// The number of counters that are examined in place of one whose message was deleted.
const PROBE_WIDTH: u64 = 16;

/// Returns when the message's first receipt arrived.
fn first_receipt(message: &OutgoingMessage) -> Option<UnixMillis> {
    message.evidence.iter().find_map(|evidence| match evidence {
        Evidence::Receipt { at, .. } => Some(*at),
        _ => None,
    })
}

/// Returns true if a message is recent enough to be resent on request. Without this limit, anyone
/// with the contact's key could extract old conversations from our device.
fn may_resend(now: Now, message: &OutgoingMessage) -> bool {
    let until = match first_receipt(message) {
        Some(at) => at.saturating_add(RESEND_CONFIRMED_FOR),
        None => message.written_at.saturating_add(RESEAL_FOR),
    };
    now.wall <= until
}

/// Returns true if a message is certainly too old to be resent. One that is still being delivered,
/// or that was confirmed while our clock was unset, only seems to be.
fn is_old(now: Now, message: &OutgoingMessage) -> bool {
    DeliveryState::of(message).is_final()
        && !first_receipt(message).unwrap_or(message.written_at).is_unset()
        && !may_resend(now, message)
}

/// Tells the user that `count` confirmed messages were resent, with one event for a whole answer.
// req: DLV-34
pub(super) fn report_resent<R: Read>(step: &mut Step<'_, R>, contact: &IdentityKey, count: u64) {
    let earlier = step.ready.events.iter_mut().find_map(|event| match event {
        Event::SentAgain { contact: to, count } if to == contact => Some(count),
        _ => None,
    });
    match earlier {
        Some(total) => *total += count,
        None if count > 0 => step.ready.events.push(Event::SentAgain { contact: *contact, count }),
        None => {}
    }
}

/// Returns the first counters in a range of our current chain whose messages were deleted.
// req: ACT-14
fn deleted_counters<R: Read>(
    step: &Step<'_, R>,
    contact: &IdentityKey,
    chain_id: ChainId,
    range: Range<u64>,
) -> Result<Vec<u64>, R::Error> {
    let mut deleted = Vec::new();
    for counter in (range.start.max(1)..range.end).take(CANCELLED_COUNTERS_MAX) {
        let mut is_stored = step.has_written(contact, counter);
        for id in step.store.written(contact, counter, counter)? {
            let fields = step.outgoing(&id)?.and_then(|message| stored_fields(&message.signed));
            is_stored |= fields.is_some_and(|fields| fields.chain_id == chain_id);
        }
        if !is_stored {
            deleted.push(counter);
        }
    }
    Ok(deleted)
}

impl Messages {
    /// Binary-searches from `from` for the first counter that may still be resent. Counters
    /// increase with time.
    fn first_resendable<R: Read>(
        &self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
        from: u64,
        next: u64,
    ) -> Result<u64, R::Error> {
        let (mut low, mut high) = (from, next.max(from));
        while low < high {
            let middle = low + (high - low) / 2;
            let mut ids = step.store.written(contact, middle, middle)?;
            if ids.is_empty() {
                ids = step.store.written(contact, middle, middle.saturating_add(PROBE_WIDTH))?;
            }
            // Deleted messages say nothing about the earlier ones.
            let mut is_late = ids.is_empty();
            for id in ids {
                let message = step.outgoing(&id)?;
                is_late |= message.is_some_and(|message| !is_old(step.now, &message));
            }
            if is_late { high = middle } else { low = middle + 1 }
        }
        Ok(low)
    }
}

impl Mesh {
    /// Answers a contact's resend request, or defers it until we have a key of theirs.
    pub(crate) fn handle_resend_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        request: ResendRequest,
    ) -> Result<(), R::Error> {
        let can_seal = self.can_seal(contact, step.now);
        let Some(known) = self.contact_book.get_mut(contact) else { return Ok(()) };
        if !can_seal {
            known.set_open_resend(step, Some(request), None);
            return Ok(());
        }
        // An open-ended request follows a restore from backup, and the first backup tried may have
        // been the wrong one.
        let (answered, most) = match request.to {
            u64::MAX => (&mut known.resent_open_at, RESENDS_OPEN_MAX),
            _ => (&mut known.resent_at, 1),
        };
        answered.retain(|at| step.now.mono < *at + RESEND_ANSWERED_AGAIN_AFTER);
        // req: DLV-19
        if answered.len() >= most {
            return Ok(());
        }
        answered.push(step.now.mono);
        let mut last = self.resend(step, contact, request)?;
        if request.to == u64::MAX {
            last = self.resend_across_chains(step, contact, request)?.or(last);
            last = self.resend_actions(step, contact)?.or(last);
            self.repeat_settings(step, contact);
            // Their restore may have lost the key of any unconfirmed message.
            // req: REQ-50
            self.queue_resync(contact, step.now);
            self.unchain_unconfirmed(step, contact)?;
        }
        if let Some(known) = self.contact_book.get_mut(contact) {
            known.set_open_resend(step, last.map(|_| request), last);
        }
        Ok(())
    }

    /// Answers a deferred request, or repeats an unconfirmed answer for the contact's new card.
    // req: DLV-40
    pub(super) fn review_open_resend<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        let Some(known) = self.contact_book.get(contact) else { return Ok(()) };
        let Some(request) = known.repair.open_resend else { return Ok(()) };
        let is_due = known.repair.last_resent.is_none_or(|last| {
            self.has_newer_destination(
                step.now,
                contact,
                (last.mailbox, last.key_id),
                BodyType::TEXT,
            )
        });
        if is_due && self.contact_book.is_accepted(contact) {
            self.handle_resend_request(step, contact, request)?;
        }
        Ok(())
    }

    /// Resends a message whose first receipt was overtaken by an open-ended resend request.
    // req: DLV-42
    pub(super) fn resend_if_receipt_is_stale<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
        made_at: UnixMillis,
    ) -> Result<(), R::Error> {
        let contact = &message.contact;
        let Some(known) = self.contact_book.get(contact) else { return Ok(()) };
        let is_recent = |at: &MonoMillis| step.now.mono < *at + RESEND_ANSWERED_AGAIN_AFTER;
        if known.catch_up_sent_at.is_some_and(|sent_at| made_at < sent_at)
            && known.resent_open_at.last().is_some_and(is_recent)
            && (message.counter > 0
                || step
                    .store
                    .latest_own_actions(contact, RESEND_MESSAGES_MAX)?
                    .contains(&message.message_id))
            && !self.disappears(step, message)?
            && let Some(signed) = signed_of(message)
            && let Some(last) =
                self.resend_confirmed(step, (contact, message.message_id), &signed)?
            && let Some(known) = self.contact_book.get_mut(contact)
        {
            // Their new card may be slower still, and then this copy is sealed to a lost key.
            // req: DLV-40
            let ResendRequest { chain_id, from, to } =
                known.repair.open_resend.unwrap_or(ResendRequest {
                    chain_id: known.contact.chain_id,
                    from: known.contact.next_counter,
                    to: u64::MAX,
                });
            let from = if message.counter > 0 { from.min(message.counter) } else { from };
            known.set_open_resend(step, Some(ResendRequest { chain_id, from, to }), Some(last));
        }
        Ok(())
    }

    /// Names the resent messages that the contact has confirmed again. They cannot open these a
    /// second time, and so cannot tell which gap they close.
    pub(super) fn close_confirmed_gaps<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        entries: &[ReceiptEntry],
    ) {
        let Some(known) = self.contact_book.get_mut(contact) else { return };
        let is_confirmed =
            |(id, _): &mut (MessageId, u64)| entries.iter().any(|entry| entry.message_id == *id);
        let confirmed = known.resent_chained.extract_if(.., is_confirmed);
        let counters = confirmed.map(|(_, counter)| counter).collect();
        self.send_cancellation(step, contact, counters);
    }

    /// Returns true if a stale notice brings a confirmed message again.
    pub(super) fn may_resend_unchained<R: Read>(
        &self,
        step: &Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<bool, R::Error> {
        let is_cancelled = message.evidence.iter().any(|e| matches!(e, Evidence::Cancelled { .. }));
        Ok(!is_cancelled
            && is_recently_confirmed(message, step.now.wall)
            && !self.disappears(step, message)?)
    }

    /// Resends a confirmed message whose key the contact has lost.
    // req: KCH-24
    pub(super) fn resend_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        if let Some(signed) = signed_of(message)
            && self
                .resend_confirmed(step, (&message.contact, message.message_id), &signed)?
                .is_some()
        {
            report_resent(step, &message.contact, 1);
        }
        Ok(())
    }

    /// Sends a message that already has a receipt, as `signed` and with the seal alone.
    pub(super) fn resend_confirmed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (contact, id): (&IdentityKey, MessageId),
        signed: &SignedMessage,
    ) -> Result<Option<ResentMessage>, R::Error> {
        let resent = self.send_again(step, (contact, signed), Payload::Plain(signed));
        if resent.is_some() && step.protection(&id)?.0 == Protection::Chain {
            self.store_unchained(step, (id, contact), &signed.fields().body, Protection::Seal);
        }
        Ok(resent)
    }

    /// No new receipt would end the retries of a confirmed message, so it is sent like a receipt:
    /// until it is taken or expires.
    fn send_again<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (contact, signed): (&IdentityKey, &SignedMessage),
        payload: Payload<'_>,
    ) -> Option<ResentMessage> {
        let held = self.seal_payload(step, contact, payload, Purpose::Receipt, None)?;
        self.contact_book.get_mut(contact)?.resent.push(held.envelope.id());
        let header = held.envelope.header();
        let resent = ResentMessage::new(signed.message_id(), header.mailbox, header.key_id);
        self.hold_and_dispatch(step, held);
        Some(resent)
    }

    /// Resends the requested messages. Returns the last one that already had a receipt.
    fn resend<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        request: ResendRequest,
    ) -> Result<Option<ResentMessage>, R::Error> {
        let ResendRequest { chain_id, from, to } = request;
        let Some(known) = self.contact_book.get_mut(contact) else { return Ok(None) };
        // req: DLV-32
        let chain_id =
            if chain_id == ChainId::from_bytes([0; 8]) { known.contact.chain_id } else { chain_id };
        let is_now = chain_id == known.contact.chain_id;
        let next = is_now.then_some(known.contact.next_counter);
        // This response replaces whatever is left of earlier ones, unless they are recent: the
        // request may not cover what is still under way.
        let answers = known.resent_at.iter().chain(&known.resent_open_at);
        let is_recent = |at: &&MonoMillis| step.now.mono < **at + RESEND_ANSWERED_AGAIN_AFTER;
        let kept = if answers.filter(is_recent).count() > 1 { RESEND_MESSAGES_MAX } else { 0 };
        known.resent_chained.clear();
        let excess = known.resent.len().saturating_sub(kept);
        for id in known.resent.drain(..excess).collect::<Vec<_>>() {
            if step.holds(&id)? {
                self.purge_own(step, id)?;
            }
        }
        let deleted = match next {
            Some(next) => {
                deleted_counters(step, contact, chain_id, from..next.min(to.saturating_add(1)))?
            }
            None => Vec::new(),
        };
        let from = match next {
            // Skip expired messages, which would otherwise fill the response.
            Some(next) if to == u64::MAX => {
                self.messages.first_resendable(step, contact, from, next)?
            }
            _ => from,
        };
        let (mut sent, mut had_come, mut cancelled, mut last) = (0, 0, Vec::new(), None);
        for message_id in step.store.written(contact, from, to)? {
            // req: DLV-17
            if sent >= RESEND_MESSAGES_MAX {
                break;
            }
            let Some(message) = step.outgoing(&message_id)? else { continue };
            let signature = Signature::from_bytes(message.signature);
            let signed = SignedMessage::from_stored(message.signed.clone(), signature);
            let Some(signed) = signed.ok().filter(|s| s.fields().chain_id == chain_id) else {
                continue;
            };
            // It may have been delivered after the user cancelled it.
            // req: DLV-17
            if message.evidence.iter().any(|e| matches!(e, Evidence::Cancelled { .. })) {
                cancelled.push(message.counter);
                continue;
            }
            // Otherwise anyone with the contact's backup could obtain what the backup leaves out.
            // req: ACT-24
            if DeliveryState::of(&message).is_final() && message.body_type == BodyType::TIMED {
                cancelled.push(message.counter);
                continue;
            }
            // req: DLV-33
            if !may_resend(step.now, &message) {
                continue;
            }
            sent += 1;
            had_come += u64::from(first_receipt(&message).is_some());
            last = self.resend_message(step, (&message, &signed), request)?.or(last);
        }
        if is_now {
            cancelled.extend(deleted);
            cancelled.sort_unstable();
            self.send_cancellation(step, contact, cancelled);
        }
        report_resent(step, contact, had_come);
        Ok(last)
    }

    fn resend_message<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (message, signed): (&OutgoingMessage, &SignedMessage),
        request: ResendRequest,
    ) -> Result<Option<ResentMessage>, R::Error> {
        let (id, contact) = (message.message_id, &message.contact);
        if !DeliveryState::of(message).is_final() {
            self.messages.queue_messages(vec![id], RetryCause::Time);
            return Ok(None);
        }
        // A relay can delay a message until its gap is reported, and the report until the message
        // is confirmed. That must not earn it a copy with the seal alone.
        // req: KCH-23
        if request.to != u64::MAX
            && first_receipt(message).is_some()
            && self.contact_book.get(contact).is_some_and(|it| it.has_feature(FEATURE_KEY_CHAINS))
            && let (_, Some(key)) = step.protection(&id)?
            && key.is_for(signed)
        {
            if let Some(known) = self.contact_book.get_mut(contact)
                && known.contact.chain_id == signed.fields().chain_id
            {
                known.resent_chained.push((id, message.counter));
            }
            return Ok(self.send_again(step, (contact, signed), Payload::Chained(signed, &key)));
        }
        self.resend_confirmed(step, (contact, id), signed)
    }
}
