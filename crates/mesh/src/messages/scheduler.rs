//! Scheduling of the next action for an outgoing message.
//!
//! [`next_action`] makes every decision, based only on [`MessageFacts`]. It is re-run for each
//! message pending for a contact whenever one of those facts changes ([`Messages::queue_review`]).
//! Timers ([`RetryCause::Time`]) cover only what no event signals. Routing is left to `handover`
//! for links, `carrying` for copies and `relays` for deposits.

use std::collections::{BTreeMap, VecDeque};

use tortalk_model::limits::RESEAL_FOR;
use tortalk_model::{IdentityKey, MessageId, Now};
use tortalk_seal::BodyType;

use super::Messages;
use crate::delivery::{DeliveryState, RetryCause};
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, HeldEnvelope, OutgoingMessage};

/// Maximum messages re-evaluated per step.
const PER_STEP: usize = 256;
/// A shift of this size in other nodes' clocks may have made a key valid.
const CLOCKS_MOVED_MS: u64 = 60_000;

/// The inputs to a scheduling decision for one message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct MessageFacts {
    pub(crate) efforts: DeliveryEffort,
    /// True if a key is known that is currently valid by the recipient's clock.
    pub(crate) has_key: bool,
    /// The message's current envelope, if any.
    pub(crate) sealed: Option<EnvelopeFacts>,
    pub(crate) cause: RetryCause,
}

/// The extent to which delivery of a message is still attempted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeliveryEffort {
    /// All routes are tried.
    Full,
    /// The recipient is blocked. Nothing is sent or deleted.
    Paused,
    /// Delivery has failed for 90 days.
    Expired,
    /// A receipt arrived, or the user cancelled.
    Ended,
}

/// Facts about a message's current envelope.
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct EnvelopeFacts {
    /// True if it uses the recipient's newest known key and mailbox.
    pub(crate) newest: bool,
    /// True if an earlier attempt brought no receipt, or if it is for another mailbox than the
    /// recipient's current one.
    pub(crate) tried: bool,
    /// True if a relay or carrier has stored it.
    pub(crate) forwarded: bool,
    /// True if it expires in less than a day.
    pub(crate) expires_soon: bool,
}

/// The next action for a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NextAction {
    /// Do nothing until something changes.
    Wait,
    /// Seal it into a new envelope, which starts over on all routes.
    Seal,
    /// Resend the existing envelope on all routes.
    Resend,
    /// Mark it as not confirmed and delete its envelope.
    GiveUp,
    /// Delete its envelope.
    End,
}

/// Decides the next action for a message (the table in spec/rationale.md).
pub(crate) fn next_action(facts: MessageFacts) -> NextAction {
    match facts.efforts {
        DeliveryEffort::Full => {}
        DeliveryEffort::Paused => return NextAction::Wait,
        DeliveryEffort::Expired => return NextAction::GiveUp,
        DeliveryEffort::Ended => return NextAction::End,
    }
    let in_new_envelope = if facts.has_key { NextAction::Seal } else { NextAction::Wait };
    let Some(sealed) = facts.sealed else { return in_new_envelope };
    let older = !sealed.newest;
    // req: GSP-30
    if older && facts.cause == RetryCause::Refused {
        return in_new_envelope;
    }
    // req: GSP-39
    if older && facts.cause == RetryCause::Unproved {
        return in_new_envelope;
    }
    // req: DLV-20, REQ-06
    if older && (sealed.tried || facts.cause == RetryCause::NewStore) {
        return in_new_envelope;
    }
    // A relay would not deliver the same envelope twice.
    // req: REQ-50
    let is_resync = facts.cause == RetryCause::Resync && (older || sealed.forwarded);
    if is_resync || matches!(facts.cause, RetryCause::Copied | RetryCause::Downgraded) {
        return in_new_envelope;
    }
    // A retry may have been missed while this node was offline or had no key.
    // req: GSP-32
    if sealed.expires_soon {
        return in_new_envelope;
    }
    if facts.cause != RetryCause::Time {
        return NextAction::Wait;
    }
    if older { in_new_envelope } else { NextAction::Resend }
}

/// Queue of messages to re-evaluate after a change.
#[derive(Default)]
pub(crate) struct ReviewQueue {
    /// Contacts whose messages are to be re-evaluated.
    contacts: BTreeMap<IdentityKey, RetryCause>,
    /// True if all messages are to be re-evaluated.
    everybody: bool,
    /// Messages in the order they were written.
    queue: VecDeque<MessageId>,
    causes: BTreeMap<MessageId, RetryCause>,
    /// Offset of other nodes' clocks at the last full re-evaluation.
    offset_ms: i64,
}

impl ReviewQueue {
    /// Returns true if nothing is left to re-evaluate.
    pub(super) fn is_empty(&self) -> bool {
        self.contacts.is_empty() && !self.everybody && self.queue.is_empty()
    }

    fn add(&mut self, messages: Vec<MessageId>, cause: RetryCause) {
        for id in messages {
            let known = self.causes.entry(id).or_insert_with(|| {
                self.queue.push_back(id);
                cause
            });
            *known = cause.max(*known);
        }
    }

    fn pop(&mut self) -> Option<(MessageId, RetryCause)> {
        let id = self.queue.pop_front()?;
        Some((id, self.causes.remove(&id)?))
    }
}

impl Messages {
    /// Schedules a contact's pending messages for re-evaluation before the next commit.
    pub(crate) fn queue_review(&mut self, contact: &IdentityKey, cause: RetryCause) {
        let known = self.review_queue.contacts.entry(*contact).or_insert(cause);
        *known = cause.max(*known);
        self.receipts.mark_changed(contact);
    }

    /// Schedules single messages for re-evaluation before the next commit.
    pub(crate) fn queue_messages(&mut self, messages: Vec<MessageId>, cause: RetryCause) {
        self.review_queue.add(messages, cause);
    }
}

impl Mesh {
    /// Schedules a contact's unconfirmed messages to be sent again in new envelopes.
    pub(crate) fn queue_resync(&mut self, contact: &IdentityKey, now: Now) {
        let known = self.contact_book.get_mut(contact);
        let is_allowed = known.is_some_and(|known| known.resyncs.take(now.mono));
        let cause = if is_allowed { RetryCause::Resync } else { RetryCause::Change };
        self.messages.queue_review(contact, cause);
    }

    /// Like [`Messages::queue_review`], but for all contacts. Called after a clock jump and at
    /// startup.
    pub(crate) fn queue_review_of_all(&mut self) {
        self.messages.review_queue.everybody = true;
        self.messages.receipts.mark_all_changed();
        self.recheck_all_cards();
    }

    /// Advances every message that is due or affected by a change.
    pub(crate) fn advance_messages<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for contact in core::mem::take(&mut self.messages.key_chains.restored) {
            self.unchain_unconfirmed(step, &contact)?;
            self.reseal_accept(step, &contact)?;
        }
        self.run_due_retries(step)?;
        let ReviewQueue { contacts, everybody, .. } = &mut self.messages.review_queue;
        let (contacts, everybody) = (core::mem::take(contacts), core::mem::take(everybody));
        for (contact, cause) in contacts {
            self.messages.avatars.retry(contact);
            self.review_open_resend(step, &contact)?;
            let mut unfinished = step.store.unfinished(Some(&contact))?;
            // Our new card goes first. It lets the contact confirm a duplicate (DLV-41).
            if cause == RetryCause::Copied {
                let mut cards = Vec::new();
                for id in &unfinished {
                    let message = step.outgoing(id)?;
                    cards.extend(message.filter(|m| m.body_type == BodyType::CARD).map(|_| *id));
                }
                unfinished.splice(..0, cards);
            }
            self.messages.review_queue.add(unfinished, cause);
        }
        if everybody {
            self.messages.avatars.retry_all();
            // A corrected clock can make the key valid for which an answer has waited.
            let asking = self.contact_book.all().filter(|it| it.repair.open_resend.is_some());
            for contact in Vec::from_iter(asking.map(|known| known.contact.identity)) {
                self.review_open_resend(step, &contact)?;
            }
            self.messages.review_queue.add(step.store.unfinished(None)?, RetryCause::Change);
        }
        for _ in 0..PER_STEP {
            let Some((id, cause)) = self.messages.review_queue.pop() else { break };
            self.review_message(step, &id, cause)?;
        }
        Ok(())
    }

    /// Like [`Mesh::advance_message`], but looks the message up by id.
    pub(super) fn review_message<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: &MessageId,
        cause: RetryCause,
    ) -> Result<(), R::Error> {
        match step.outgoing(message_id)? {
            Some(message) => self.advance_message(step, message, cause),
            None => Ok(()),
        }
    }

    /// Decides and performs the next action for one message.
    pub(super) fn advance_message<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        mut message: OutgoingMessage,
        cause: RetryCause,
    ) -> Result<(), R::Error> {
        let held = self.messages.held_for(step, &message)?;
        let facts = self.facts(step.now, &message, held.as_ref(), cause);
        let is_member_request = message.body_type == BodyType::CONTACT_REQUEST
            && self.contact_book.member_route(&message.contact).is_some();
        if is_member_request && (cause == RetryCause::Time || !facts.has_key) {
            self.fetch_member_route(&message.contact, step.now);
        }
        let next = match next_action(facts) {
            // The recipient has discarded it if they did not know yet that we are in their group.
            // req: REQ-62
            NextAction::Resend if facts.has_key && is_member_request => NextAction::Seal,
            // A relay would not deliver the same envelope again, so no receipt would follow.
            // req: REQ-50
            NextAction::Resend if facts.has_key && self.was_fetched(&message) => NextAction::Seal,
            NextAction::Resend if facts.has_key && self.needs_new_errand(&message) => {
                NextAction::Seal
            }
            next => next,
        };
        match next {
            NextAction::End => return self.stop_trying(step, &message),
            NextAction::GiveUp => return self.mark_not_confirmed(step, &message),
            NextAction::Wait | NextAction::Seal | NextAction::Resend => {}
        }
        // req: DLV-38
        let is_stranded = matches!(cause, RetryCause::Resync | RetryCause::Downgraded)
            || held.as_ref().is_some_and(|held| {
                held.envelope.header().expires_at <= self.their_now(&held.contact, step.now)
                    || self.is_misaddressed(held, message.body_type)
            });
        if is_stranded && facts.efforts == DeliveryEffort::Full {
            step.withdraw_storage_receipts(&mut message, |_| true);
        }
        if cause == RetryCause::Time {
            return self.run_retry(step, message, held, next);
        }
        if next == NextAction::Seal {
            self.reseal(step, message)?;
        } else if !facts.has_key {
            self.retry_with_first_key(step, &message);
        }
        Ok(())
    }

    fn facts(
        &self,
        now: Now,
        message: &OutgoingMessage,
        held: Option<&HeldEnvelope>,
        cause: RetryCause,
    ) -> MessageFacts {
        let forwarded = message.evidence.iter().any(|evidence| match evidence {
            Evidence::Handed { peer, .. } => *peer != message.contact,
            other => matches!(other, Evidence::AtRelay { .. }),
        });
        let sealed = held.map(|held| EnvelopeFacts {
            newest: !self.is_outdated(now, held, message.body_type),
            // A pending request is misaddressed once the contact card has arrived.
            // req: REQ-06
            tried: message.attempts > 0 || self.is_misaddressed(held, message.body_type),
            forwarded,
            expires_soon: now.wall >= self.replace_at(now, held),
        });
        let has_key = self.can_seal_body(&message.contact, message.body_type, now);
        MessageFacts { efforts: self.efforts(now, message), has_key, sealed, cause }
    }

    /// Returns true if the recipient has been active since a relay stored the message. Either the
    /// message or its receipt was then lost.
    fn was_fetched(&self, message: &OutgoingMessage) -> bool {
        let heard_at = self.contact_book.get(&message.contact).and_then(|known| known.heard_at);
        message.evidence.iter().any(
            |evidence| matches!(evidence, Evidence::AtRelay { at, .. } if Some(*at) < heard_at),
        )
    }

    /// Returns true for the third retry, and then for one a week, while sending through neighbours
    /// is switched on. The pool answers any other with the storage receipt that it still holds,
    /// although the recipient's receipt may be lost. Retries run at the start, before a relay can
    /// have failed, so its state is not considered.
    const fn needs_new_errand(&self, message: &OutgoingMessage) -> bool {
        self.relays.uses_neighbours && message.attempts % 7 == 2
    }

    fn efforts(&self, now: Now, message: &OutgoingMessage) -> DeliveryEffort {
        if DeliveryState::of(message).is_final() {
            return DeliveryEffort::Ended;
        }
        // A briefly wrong clock must not make us give up.
        // req: GSP-37
        if is_past_delivery_deadline(now, message) && self.clock.is_steady(now, &self.keyring) {
            return DeliveryEffort::Expired;
        }
        if !self.contact_book.is_accepted(&message.contact) {
            return DeliveryEffort::Paused;
        }
        DeliveryEffort::Full
    }

    /// Re-evaluates all messages if the median clock of connected nodes has shifted. That clock is
    /// used for contacts whose own is unknown, so keys may have become valid.
    pub(crate) fn check_peer_clocks(&mut self, now: Now) {
        let offset_ms = self.median_offset_ms(now);
        if offset_ms.abs_diff(self.messages.review_queue.offset_ms) >= CLOCKS_MOVED_MS {
            self.messages.review_queue.offset_ms = offset_ms;
            self.queue_review_of_all();
        }
    }
}

/// Returns true if the message is more than 90 days old by our clock. Card updates never expire: a
/// contact who returns later has no other way to reach us, and a newer card replaces them anyway.
pub(crate) fn is_past_delivery_deadline(now: Now, message: &OutgoingMessage) -> bool {
    // req: REQ-36
    if message.body_type == BodyType::CARD {
        return false;
    }
    // The age of a message that was written in 1970 is unknown. Retries are daily.
    if message.written_at.is_unset() && !now.wall.is_unset() {
        return u64::from(message.attempts) * 24 * 3600 > RESEAL_FOR.as_secs();
    }
    now.wall > message.written_at.saturating_add(RESEAL_FOR)
}

#[cfg(test)]
mod tests;
