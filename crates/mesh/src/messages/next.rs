//! What is done next for a message of ours.
//!
//! [`next`] is the one place that decides, and all that it looks at is in [`Facts`]. It is
//! asked again for every message that waits for a contact whenever one of these facts has
//! changed ([`Messages::consider`]), so that nothing waits for a timer that an event could have
//! told; timers ([`Cause::Time`]) are for what no event tells. Ways are found by whoever
//! knows them: `handover` for links, `carrying` for copies, `relays` for what is left there.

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

/// Messages that are considered before one commit.
const PER_STEP: usize = 256;
/// Clocks of others that moved by this much may have made a key valid.
const CLOCKS_MOVED_MS: u64 = 60_000;

/// What is known about a message at one moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Facts {
    pub(crate) efforts: Efforts,
    /// A key is known to which it can be sealed now, by its recipient's clock.
    pub(crate) has_key: bool,
    /// The envelope that holds it, if one does.
    pub(crate) sealed: Option<Sealed>,
    pub(crate) cause: Cause,
}

/// How much is to be done for a message at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Efforts {
    /// All that can be.
    Full,
    /// Its recipient is blocked: nothing goes out, and nothing is forgotten.
    Paused,
    /// It was in vain for 90 days.
    Over,
    /// There is a receipt, or the user gave it up.
    Ended,
}

/// What is known about the envelope that holds a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Sealed {
    /// It is for the newest key and mailbox that are known of its recipient.
    pub(crate) newest: bool,
    /// It has had its time before, and no receipt came; or it asks somebody who has accepted.
    pub(crate) tried: bool,
    /// Less than a day is left of its life.
    pub(crate) ends: bool,
}

/// What is to be done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Next {
    /// Nothing, until something changes.
    Wait,
    /// Put it into a new envelope, which goes all ways from the beginning.
    Seal,
    /// Let its envelope go all ways once more.
    GoRound,
    /// Say that it was not confirmed, and forget its envelope.
    GiveUp,
    /// Forget its envelope.
    End,
}

/// What is done next for a message of which these facts are known (gossip.md, section 5).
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
    // It may have been too late for a try: while this node was off, or had no key.
    // req: GSP-32
    if sealed.ends {
        return in_new_envelope;
    }
    if facts.cause != Cause::Time {
        return Next::Wait;
    }
    if older { in_new_envelope } else { Next::GoRound }
}

/// Messages that are to be considered because something has changed.
#[derive(Default)]
pub(crate) struct Considering {
    /// Those of these contacts.
    contacts: BTreeMap<IdentityKey, Cause>,
    /// All of them.
    everybody: bool,
    /// In the order in which they were written.
    queue: VecDeque<MessageId>,
    causes: BTreeMap<MessageId, Cause>,
    /// What the clocks of others said when all were considered last.
    offset_ms: i64,
}

impl Considering {
    /// Whether nothing is left to be considered.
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
    /// Something has changed about a contact: what waits for them is looked at before the next
    /// commit.
    pub(crate) fn consider(&mut self, contact: &IdentityKey, cause: Cause) {
        let known = self.considering.contacts.entry(*contact).or_insert(cause);
        *known = cause.max(*known);
        self.receipts.look_at(contact);
    }
}

impl Mesh {
    /// As [`Messages::consider`], for all contacts: a clock was set, or this node has started.
    pub(crate) fn consider_everybody(&mut self) {
        self.messages.considering.everybody = true;
        self.messages.receipts.look_at_all();
        self.look_for_newer_cards();
    }

    /// Takes the next step for everything whose time has come or about which something has
    /// changed.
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

    /// As [`Mesh::take_next_step`], for the message of this name if there is one.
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

    /// Takes the next step for one message.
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
        // A clock that is wrong for a moment must not end anything.
        // req: GSP-37
        if is_over(now, message) && self.clock.is_steady(now) {
            return Efforts::Over;
        }
        if !self.people.is_accepted(&message.contact) {
            return Efforts::Paused;
        }
        Efforts::Full
    }

    /// Where a contact's own clock is not known, that of all who are connected counts: keys
    /// may be valid by it that were not.
    pub(crate) fn notice_clocks_of_others(&mut self, now: Now) {
        let offset_ms = self.median_offset_ms(now);
        if offset_ms.abs_diff(self.messages.considering.offset_ms) >= CLOCKS_MOVED_MS {
            self.messages.considering.offset_ms = offset_ms;
            self.consider_everybody();
        }
    }
}

/// Whether the 90 days of a message have gone by, as our clock says now. Those of our card never
/// do: who comes back after longer knows no other way to us, and a newer one takes its place.
pub(crate) fn is_over(now: Now, message: &OutgoingMessage) -> bool {
    // req: REQ-36
    if message.body_type == BodyType::CARD {
        return false;
    }
    now.wall > message.written_at.saturating_add(RESEAL_FOR)
}

#[cfg(test)]
mod tests;
