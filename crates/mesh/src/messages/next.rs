//! Scheduling of the next action for an outgoing message.
//!
//! [`next`] makes every decision, based only on [`Facts`]. It is re-run for each message pending
//! for a contact whenever one of those facts changes ([`Messages::consider`]). Timers
//! ([`Cause::Time`]) cover only what no event signals. Routing is left to `handover` for links,
//! `carrying` for copies and `relays` for deposits.

use std::collections::{BTreeMap, VecDeque};

use tortalk_model::limits::RESEAL_FOR;
use tortalk_model::{IdentityKey, MessageId, Now};
use tortalk_seal::BodyType;

use super::Messages;
use crate::delivery::{Cause, DeliveryState};
use crate::mesh::Mesh;
use crate::read::Read;
use crate::step::Step;
use crate::write::{HeldEnvelope, OutgoingMessage};

/// Maximum messages re-evaluated per step.
const PER_STEP: usize = 256;
/// A shift of this size in other nodes' clocks may have made a key valid.
const CLOCKS_MOVED_MS: u64 = 60_000;

/// The inputs to a scheduling decision for one message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Facts {
    pub(crate) efforts: Efforts,
    /// True if a key is known that is currently valid by the recipient's clock.
    pub(crate) has_key: bool,
    /// The message's current envelope, if any.
    pub(crate) sealed: Option<Sealed>,
    pub(crate) cause: Cause,
}

/// The extent to which delivery of a message is still attempted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Efforts {
    /// All routes are tried.
    Full,
    /// The recipient is blocked. Nothing is sent or deleted.
    Paused,
    /// Delivery has failed for 90 days.
    Over,
    /// A receipt arrived, or the user cancelled.
    Ended,
}

/// Facts about a message's current envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Sealed {
    /// True if it uses the recipient's newest known key and mailbox.
    pub(crate) newest: bool,
    /// True if an earlier attempt brought no receipt, or if it is a request to a user who has since
    /// accepted.
    pub(crate) tried: bool,
    /// True if it expires in less than a day.
    pub(crate) ends: bool,
}

/// The next action for a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Next {
    /// Do nothing until something changes.
    Wait,
    /// Seal it into a new envelope, which starts over on all routes.
    Seal,
    /// Resend the existing envelope on all routes.
    GoRound,
    /// Mark it as not confirmed and delete its envelope.
    GiveUp,
    /// Delete its envelope.
    End,
}

/// Decides the next action for a message (gossip.md, section 5).
pub(crate) fn next(facts: Facts) -> Next {
    match facts.efforts {
        Efforts::Full => {}
        Efforts::Paused => return Next::Wait,
        Efforts::Over => return Next::GiveUp,
        Efforts::Ended => return Next::End,
    }
    let in_new_envelope = if facts.has_key { Next::Seal } else { Next::Wait };
    let Some(sealed) = facts.sealed else { return in_new_envelope };
    let older = !sealed.newest;
    // req: GSP-30
    if older && facts.cause == Cause::Refused {
        return in_new_envelope;
    }
    // req: GSP-39
    if older && facts.cause == Cause::Unproved {
        return in_new_envelope;
    }
    // req: DLV-20, REQ-06
    if older && (sealed.tried || facts.cause == Cause::NewStore) {
        return in_new_envelope;
    }
    // A retry may have been missed while this node was offline or had no key.
    // req: GSP-32
    if sealed.ends {
        return in_new_envelope;
    }
    if facts.cause != Cause::Time {
        return Next::Wait;
    }
    if older { in_new_envelope } else { Next::GoRound }
}

/// Queue of messages to re-evaluate after a change.
#[derive(Default)]
pub(crate) struct Considering {
    /// Contacts whose messages are to be re-evaluated.
    contacts: BTreeMap<IdentityKey, Cause>,
    /// True if all messages are to be re-evaluated.
    everybody: bool,
    /// Messages in the order they were written.
    queue: VecDeque<MessageId>,
    causes: BTreeMap<MessageId, Cause>,
    /// Offset of other nodes' clocks at the last full re-evaluation.
    offset_ms: i64,
}

impl Considering {
    /// Returns true if nothing is left to re-evaluate.
    pub(super) fn is_over(&self) -> bool {
        self.contacts.is_empty() && !self.everybody && self.queue.is_empty()
    }

    fn add(&mut self, messages: Vec<MessageId>, cause: Cause) {
        for id in messages {
            let known = self.causes.entry(id).or_insert_with(|| {
                self.queue.push_back(id);
                cause
            });
            *known = cause.max(*known);
        }
    }

    fn pop(&mut self) -> Option<(MessageId, Cause)> {
        let id = self.queue.pop_front()?;
        Some((id, self.causes.remove(&id)?))
    }
}

impl Messages {
    /// Schedules a contact's pending messages for re-evaluation before the next commit.
    pub(crate) fn consider(&mut self, contact: &IdentityKey, cause: Cause) {
        let known = self.considering.contacts.entry(*contact).or_insert(cause);
        *known = cause.max(*known);
        self.receipts.look_at(contact);
    }
}

impl Mesh {
    /// Like [`Messages::consider`], but for all contacts. Called after a clock jump and at startup.
    pub(crate) fn consider_everybody(&mut self) {
        self.messages.considering.everybody = true;
        self.messages.receipts.look_at_all();
        self.look_for_newer_cards();
    }

    /// Advances every message that is due or affected by a change.
    pub(crate) fn take_next_steps<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.try_again(step)?;
        let Considering { contacts, everybody, .. } = &mut self.messages.considering;
        let (contacts, everybody) = (core::mem::take(contacts), core::mem::take(everybody));
        for (contact, cause) in contacts {
            let unfinished = step.store.unfinished(Some(&contact))?;
            self.messages.considering.add(unfinished, cause);
        }
        if everybody {
            self.messages.considering.add(step.store.unfinished(None)?, Cause::Change);
        }
        for _ in 0..PER_STEP {
            let Some((id, cause)) = self.messages.considering.pop() else { break };
            self.consider_one(step, &id, cause)?;
        }
        Ok(())
    }

    /// Like [`Mesh::take_next_step`], but looks the message up by id.
    pub(super) fn consider_one<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: &MessageId,
        cause: Cause,
    ) -> Result<(), R::Error> {
        match step.outgoing(message_id)? {
            Some(message) => self.take_next_step(step, message, cause),
            None => Ok(()),
        }
    }

    /// Decides and performs the next action for one message.
    pub(super) fn take_next_step<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: OutgoingMessage,
        cause: Cause,
    ) -> Result<(), R::Error> {
        let held = self.messages.held_for(step, &message)?;
        let next = next(self.facts(step.now, &message, held.as_ref(), cause));
        match next {
            Next::End => return self.stop_trying(step, &message),
            Next::GiveUp => return self.not_confirmed(step, &message),
            Next::Wait | Next::Seal | Next::GoRound => {}
        }
        if cause == Cause::Time {
            return self.spend_try(step, message, held, next);
        }
        if next == Next::Seal {
            self.seal_again(step, message);
        }
        Ok(())
    }

    fn facts(
        &self,
        now: Now,
        message: &OutgoingMessage,
        held: Option<&HeldEnvelope>,
        cause: Cause,
    ) -> Facts {
        let known = self.people.get(&message.contact);
        let is_request = message.body_type == BodyType::CONTACT_REQUEST;
        let answers = known.is_some_and(|known| {
            known.card.is_some() && known.contact.requested == Some(message.message_id)
        });
        let tried = answers || message.attempts > 0;
        let sealed = held.map(|held| Sealed {
            newest: !self.is_outdated(now, held),
            tried,
            ends: now.wall >= self.replace_at(now, held),
        });
        let has_key = self.can_seal(&message.contact, now)
            || (is_request && self.can_ask(&message.contact, now));
        Facts { efforts: self.efforts(now, message), has_key, sealed, cause }
    }

    fn efforts(&self, now: Now, message: &OutgoingMessage) -> Efforts {
        if DeliveryState::of(message).is_final() {
            return Efforts::Ended;
        }
        // A briefly wrong clock must not make us give up.
        // req: GSP-37
        if is_over(now, message) && self.clock.is_steady(now) {
            return Efforts::Over;
        }
        if !self.people.is_accepted(&message.contact) {
            return Efforts::Paused;
        }
        Efforts::Full
    }

    /// Re-evaluates all messages if the median clock of connected nodes has shifted. That clock is
    /// used for contacts whose own is unknown, so keys may have become valid.
    pub(crate) fn notice_clocks_of_others(&mut self, now: Now) {
        let offset_ms = self.median_offset_ms(now);
        if offset_ms.abs_diff(self.messages.considering.offset_ms) >= CLOCKS_MOVED_MS {
            self.messages.considering.offset_ms = offset_ms;
            self.consider_everybody();
        }
    }
}

/// Returns true if the message is more than 90 days old by our clock. Card updates never expire: a
/// contact who returns later has no other way to reach us, and a newer card replaces them anyway.
pub(crate) fn is_over(now: Now, message: &OutgoingMessage) -> bool {
    // req: REQ-36
    if message.body_type == BodyType::CARD {
        return false;
    }
    now.wall > message.written_at.saturating_add(RESEAL_FOR)
}

#[cfg(test)]
mod tests;
