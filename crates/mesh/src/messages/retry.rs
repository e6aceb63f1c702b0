//! Timed retries of messages without a receipt, and giving up.

use core::time::Duration;

use tortalk_model::limits::pool::WRAPPER_LIFE;
use tortalk_model::limits::reach::TTL_OFF_GRID;
use tortalk_model::limits::{ENVELOPE_LIFE_MAX, RECEIPT_AGAIN_AFTER, TTL_AGAIN};
use tortalk_model::{IdentityKey, MessageId, Now, UnixMillis};
use tortalk_seal::BodyType;

use super::Messages;
use crate::clocks::steady_after;
use crate::delivery::{DeliveryState, RetryCause, is_acknowledged};
use crate::mesh::{CommandResult, Mesh};
use crate::messages::scheduler::{NextAction, is_past_delivery_deadline};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, HeldEnvelope, OutgoingMessage, Write};

/// Maximum messages retried per step.
const TRIES_PER_STEP: usize = 256;
/// Delay before polling the store again for due retries, and the minimum delay between checks of a
/// message.
const RETRY_POLL_INTERVAL: Duration = Duration::from_secs(60);
/// An envelope is replaced when its remaining lifetime falls below this.
const LIFE_LEFT_MIN: Duration = Duration::from_secs(24 * 3600);
/// Maximum interval between retries, and the polling interval for a waiting message.
const DAILY: Duration = Duration::from_secs(24 * 3600);

/// Returns the backoff after an attempt that brought no receipt (GSP-19).
const fn retry_backoff(attempts: u32) -> Duration {
    const HOUR: u64 = 3600;
    match attempts {
        0 => Duration::from_secs(HOUR),
        1 => Duration::from_secs(6 * HOUR),
        _ => DAILY,
    }
}

impl Messages {
    pub(super) fn held_for<R: Read>(
        &self,
        step: &Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        match message.envelope_id {
            Some(id) => step.envelope(&id),
            None => Ok(None),
        }
    }

    /// Starts the retry schedule once a peer has stored the message.
    pub(super) fn schedule_retry_after_ack<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) {
        let (message_id, attempts) = (message.message_id, message.attempts);
        // A later acknowledgement, for example from a carrier, does not postpone the retry.
        // req: GSP-19
        let at = step.now.wall.saturating_add(retry_backoff(attempts));
        let at = message.next_try.map_or(at, |before| at.min(before));
        self.record_due(Some(at));
        step.write(Write::NextTry { message_id, attempts, at: Some(at) });
    }

    /// Brings forward the retries of unconfirmed messages at a relay that directly precede the
    /// confirmed message with this counter. They or their receipts were probably lost.
    // req: REQ-50
    pub(super) fn retry_overtaken<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        counter: u64,
    ) -> Result<(), R::Error> {
        // An earlier duplicate would get no receipt (DLV-09).
        let at = Some(step.now.wall.saturating_add(RECEIPT_AGAIN_AFTER + RETRY_POLL_INTERVAL));
        for earlier in (1..counter).rev().take(TRIES_PER_STEP) {
            let mut is_overtaken = false;
            for message_id in step.store.written(contact, earlier, earlier)? {
                let Some(message) = step.outgoing(&message_id)? else { continue };
                if DeliveryState::of(&message) == DeliveryState::AtRelay && at < message.next_try {
                    step.write(Write::NextTry { message_id, attempts: message.attempts, at });
                    self.record_due(at);
                    is_overtaken = true;
                }
            }
            if !is_overtaken {
                break;
            }
        }
        Ok(())
    }

    pub(super) fn record_due(&mut self, at: Option<UnixMillis>) {
        self.next_due = [self.next_due, at].into_iter().flatten().min();
    }
}

impl Mesh {
    /// Retries the messages that are due because no receipt has arrived (GSP-19).
    pub(super) fn run_due_retries<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let now = step.now.wall;
        if self.messages.next_due.is_none_or(|due| now < due) {
            return Ok(());
        }
        let due = step.store.due(now, TRIES_PER_STEP)?;
        for message_id in &due {
            self.review_message(step, message_id, RetryCause::Time)?;
        }
        self.messages.next_due = if due.len() == TRIES_PER_STEP {
            Some(now)
        } else {
            // Times written in this step are picked up by the next poll.
            let next = step.store.next_due()?.filter(|due| *due > now);
            next.or_else(|| Some(now.saturating_add(RETRY_POLL_INTERVAL)))
        };
        Ok(())
    }

    /// Performs a due retry and schedules the following one.
    pub(super) fn run_retry<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        mut message: OutgoingMessage,
        held: Option<HeldEnvelope>,
        next: NextAction,
    ) -> Result<(), R::Error> {
        let now = step.now.wall;
        let (message_id, contact) = (message.message_id, message.contact);
        let acknowledged = next != NextAction::Wait && is_acknowledged(&message);
        let over = is_past_delivery_deadline(step.now, &message);
        message.attempts = message.attempts.saturating_add(u32::from(acknowledged));
        let attempts = message.attempts;
        // Neighbours bring the recipient's receipt in days, and the relay stays out of reach.
        let is_recent = |evidence: &Evidence| match evidence {
            Evidence::AtRelay { at, .. } => now < at.saturating_add(WRAPPER_LIFE),
            _ => false,
        };
        let is_patient = self.relays.uses_neighbours && message.evidence.iter().any(is_recent);
        let is_stale = |relay: &_| !is_patient && self.relays.has_failed(relay);
        // req: DLV-38
        if step.withdraw_storage_receipts(&mut message, is_stale) {
            step.write(Write::LeaveAgain { contact });
        }
        let held = match (next, held) {
            (NextAction::Seal, _) => self.reseal(step, message.clone())?,
            (NextAction::Resend, Some(held)) => {
                let envelope_id = held.envelope.id();
                step.write(Write::HandOverAgain { peer: contact, envelope_id });
                self.links.rescan_backlog_for(&contact);
                self.spread_again(step, &held);
                self.deposit_at_all_relays(&held, step.now.mono);
                Some(held)
            }
            _ => None,
        };
        let mut at = if acknowledged {
            now.saturating_add(retry_backoff(attempts))
        } else {
            self.next_check_at(step.now, &message, held.as_ref())
        };
        if over {
            at = at.min(now.saturating_add(steady_after(step.now, &self.keyring)));
        }
        self.messages.record_due(Some(at));
        step.write(Write::NextTry { message_id, attempts, at: Some(at) });
        Ok(())
    }

    /// Gives up on a message after 90 days of attempts.
    pub(super) fn mark_not_confirmed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        let evidence = Evidence::GaveUp { at: step.now.wall };
        self.end_delivery(step, message, evidence, DeliveryState::NotConfirmed)
    }

    /// Returns when, by our clock, to check an unacknowledged message: when its envelope is due for
    /// replacement, or daily if it has none, but no later than when it can first be sealed.
    pub(crate) fn next_check_at(
        &self,
        now: Now,
        message: &OutgoingMessage,
        held: Option<&HeldEnvelope>,
    ) -> UnixMillis {
        let at = match held {
            Some(held) => {
                self.replace_at(now, held).max(now.wall.saturating_add(RETRY_POLL_INTERVAL))
            }
            None => now.wall.saturating_add(DAILY),
        };
        // req: GSP-55
        self.first_key_at(now, message).map_or(at, |valid| valid.min(at))
    }

    /// Brings a waiting message's retry forward to the time when it can first be sealed.
    pub(super) fn retry_with_first_key<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) {
        let at = self.first_key_at(step.now, message);
        // req: GSP-55
        if at.is_some() && at < message.next_try {
            let (message_id, attempts) = (message.message_id, message.attempts);
            step.write(Write::NextTry { message_id, attempts, at });
            self.messages.record_due(at);
        }
    }

    /// Returns the retry time for a resealed message. If it was acknowledged, the retry is no later
    /// than previously scheduled.
    // req: GSP-19
    pub(super) fn retry_at_after_reseal(
        &self,
        now: Now,
        message: &OutgoingMessage,
        held: &HeldEnvelope,
    ) -> UnixMillis {
        if !is_acknowledged(message) {
            return self.next_check_at(now, message, Some(held));
        }
        let at = now.wall.saturating_add(retry_backoff(message.attempts));
        message.next_try.map_or(at, |before| at.min(before))
    }

    /// Returns when, by our clock, an unconfirmed envelope must be replaced. Its expiry is by the
    /// contact's clock.
    pub(super) fn replace_at(&self, now: Now, held: &HeldEnvelope) -> UnixMillis {
        let theirs = held.envelope.header().expires_at.saturating_sub(LIFE_LEFT_MIN);
        let offset_ms = self.their_offset_ms(&held.contact, now);
        let ours = UnixMillis(theirs.0.saturating_add_signed(offset_ms.saturating_neg()));
        ours.min(now.wall.saturating_add(ENVELOPE_LIFE_MAX))
    }

    /// At startup, reschedules retries that are further away than an envelope's lifetime. Those
    /// were recorded with a wrong clock.
    pub(crate) fn clamp_retries_at_start<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.clamp_retries(step, ENVELOPE_LIFE_MAX)
    }

    /// Reschedules retries after our clock jumped back, which would otherwise delay them.
    pub(crate) fn clamp_retries_after_clock_jump<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.clamp_retries(step, DAILY)
    }

    /// Reschedules every retry that is due more than `longest` from now.
    // req: GSP-41
    fn clamp_retries<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        longest: Duration,
    ) -> Result<(), R::Error> {
        let now = step.now.wall;
        let in_time = step.store.due(now.saturating_add(longest), usize::MAX)?.len();
        let all = step.store.due(UnixMillis(u64::MAX), usize::MAX)?;
        for message_id in all.iter().skip(in_time) {
            let Some(message) = step.outgoing(message_id)? else { continue };
            let held = self.messages.held_for(step, &message)?;
            let at = if is_acknowledged(&message) {
                now.saturating_add(retry_backoff(message.attempts))
            } else {
                self.next_check_at(step.now, &message, held.as_ref())
            };
            let (message_id, attempts) = (message.message_id, message.attempts);
            step.write(Write::NextTry { message_id, attempts, at: Some(at) });
            self.messages.record_due(Some(at));
        }
        Ok(())
    }

    pub(crate) fn cancel<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: MessageId,
    ) -> Result<CommandResult, R::Error> {
        let Some(message) = step.outgoing(&message_id)? else {
            return Ok(Err(CommandError::NoSuchMessage));
        };
        if DeliveryState::of(&message).is_final() {
            return Ok(Ok(Outcome::Done));
        }
        self.take_back(step, &message)?;
        self.cancel_actions(step, &message_id)?;
        self.announce_cancellation(step, message);
        Ok(Ok(Outcome::Done))
    }

    /// Stops delivery of a message at the user's request.
    pub(crate) fn cancel_delivery<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        let evidence = Evidence::Cancelled { at: step.now.wall };
        self.end_delivery(step, message, evidence, DeliveryState::Cancelled)
    }

    /// Records why delivery of a message ends, and stops it.
    fn end_delivery<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
        evidence: Evidence,
        state: DeliveryState,
    ) -> Result<(), R::Error> {
        let message_id = message.message_id;
        step.write(Write::AddEvidence { message_id, evidence });
        self.stop_trying(step, message)?;
        step.state_changed(message_id, message.contact, state);
        Ok(())
    }

    /// Cancels a message's retries and purges its envelope.
    pub(crate) fn stop_trying<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        m: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        let message_id = m.message_id;
        step.write(Write::NextTry { message_id, attempts: m.attempts, at: None });
        // req: ACT-18
        if m.body_type == BodyType::TIMED {
            step.write(Write::StartTimer { message_id, at: step.now.wall });
        }
        if m.body_type == BodyType::CONTACT_REQUEST {
            self.end_reintroduction(step, &m.contact);
        }
        match m.envelope_id {
            Some(envelope_id) => self.purge_own(step, envelope_id),
            None => Ok(()),
        }
    }

    /// Lets a pending request to a contact whose card we hold take the ordinary route.
    pub(super) fn end_reintroduction<R: Read>(&mut self, step: &mut Step<'_, R>, to: &IdentityKey) {
        let known = self.contact_book.get_mut(to);
        if known
            .is_some_and(|known| known.update_repair(step, |repair| repair.reintroducing = false))
        {
            self.messages.queue_review(to, RetryCause::Change);
            self.relays.mark_contact_changed(*to);
        }
    }

    /// On a timed retry, reoffers the envelope to contacts who do not have it yet.
    fn spread_again<R: Read>(&mut self, step: &mut Step<'_, R>, held: &HeldEnvelope) {
        let envelope_id = held.envelope.id();
        // req: REQ-05
        if held.is_for_stranger() {
            return;
        }
        let ttl = if self.has_working_relay(&held.contact) { TTL_AGAIN } else { TTL_OFF_GRID };
        // req: CAR-17
        if held.ttl < ttl {
            step.write(Write::SetTtl { envelope_id, ttl });
        }
        self.carrying.reoffer(envelope_id);
    }
}
