//! Handling of relays' responses to deposits.

use core::time::Duration;

use tortalk_keys::Signature;
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_model::limits::relay::DEPOSIT_TIMEOUT;
use tortalk_model::{EnvelopeId, MessageId, RelayKey, UnixMillis};

use super::{Left, Relays};
use crate::clocks::offset_ms;
use crate::read::Read;
use crate::ready::Event;
use crate::relay::{DepositRefusal, RelayAction, RelayDown, StorageReceipt};
use crate::step::Step;
use crate::write::{HeldEnvelope, Purpose, Write};

/// Retry delay after a refusal that gives no hint.
const RETRY_AFTER_S: u32 = 60;
const RETRY_AFTER_S_MAX: u32 = 24 * 3600;

/// A relay's refusal of an envelope, with its retry hint and clock.
#[derive(Clone, Copy)]
pub(crate) struct Refusal {
    pub(crate) reason: DepositRefusal,
    pub(crate) retry_after_s: u32,
    pub(crate) now: UnixMillis,
}

impl Relays {
    /// Processes a storage receipt. Returns the messages it covers, each with the id of the stored
    /// envelope.
    pub(crate) fn take_storage_receipt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        word: &StorageReceipt,
    ) -> Vec<(MessageId, EnvelopeId)> {
        let claim = ReceiptClaim { time: word.time, store_until: word.store_until, ids: &word.ids };
        let signature = Signature::from_bytes(word.signature);
        // req: RLY-26
        if receipt::verify(&relay, &claim, &signature).is_err() {
            return Vec::new();
        }
        let mut messages = Vec::new();
        for id in &word.ids {
            // Ignore ids that we never deposited there.
            let now = step.now.mono;
            let left = self.up(&relay).and_then(|known| known.answered(id, now));
            let Some(left) = left else { continue };
            self.leaving.stored(&left.of, &relay);
            step.write(Write::LeftAtRelay(left.of));
            if let Purpose::Message(message_id) = left.purpose {
                messages.push((message_id, *id));
            }
        }
        messages
    }

    /// Processes a refusal. If the reason is the expiry, returns the deposit, which the caller must
    /// pass to [`Self::leave_resealed`].
    pub(crate) fn take_refusal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        id: EnvelopeId,
        refusal: Refusal,
    ) -> Option<Left> {
        let now = step.now.mono;
        let left = self.up(&relay).and_then(|known| known.answered(&id, now))?;
        match refusal.reason {
            // req: RLC-16
            DepositRefusal::Busy | DepositRefusal::NoRoom | DepositRefusal::Full => {
                let seconds = match refusal.retry_after_s {
                    0 => RETRY_AFTER_S,
                    hint => hint.min(RETRY_AFTER_S_MAX),
                };
                let from = now + Duration::from_secs(u64::from(seconds));
                self.leaving.put_off(&left.of, &relay, from, now);
                if refusal.reason != DepositRefusal::Busy {
                    self.leaving.no_room(&left.of, &relay, step.now.wall);
                }
            }
            DepositRefusal::Expiry => {
                let offset_ms = offset_ms(refusal.now, step.now.wall);
                step.ready.events.push(Event::RelayClockDiffers { relay, offset_ms });
                return Some(left);
            }
            // A retry would send the same bytes.
            DepositRefusal::Malformed => self.leaving.given_up(&left.of, &relay, now),
        }
        None
    }

    /// Handles a deposit timeout over Tor, which the driver measures because it knows when the
    /// envelope was sent. Only that mailbox's connection has closed.
    pub(crate) fn unanswered_by_relay<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        relay: RelayKey,
        id: &EnvelopeId,
    ) {
        let now = step.now.mono;
        let left = self.up(&relay).and_then(|known| known.answered(id, now));
        let Some(left) = left else { return };
        let from = now + Duration::from_secs(u64::from(RETRY_AFTER_S));
        self.leaving.put_off(&left.of, &relay, from, now);
    }

    /// Disconnects from relays with overdue deposits. Those are retried there later, and at the
    /// next relay immediately.
    // req: RLC-28
    pub(super) fn let_silent_relays_go<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        for relay in self.known.keys().copied().collect::<Vec<_>>() {
            let known = self.up(&relay).filter(|known| !known.through_tor);
            let Some(known) = known else { continue };
            let limit = |left: &Left| left.since + DEPOSIT_TIMEOUT;
            let overdue = known.unanswered.values().filter(|left| now >= limit(left));
            let overdue: Vec<EnvelopeId> = overdue.map(|left| left.of).collect();
            if overdue.is_empty() {
                if let Some(next) = known.unanswered.values().map(limit).min() {
                    self.wake(next);
                }
                continue;
            }
            known.disconnect(step, relay);
            let from = now + Duration::from_secs(u64::from(RETRY_AFTER_S));
            for id in overdue {
                self.leaving.put_off(&id, &relay, from, now);
            }
            self.leaving.lost(&relay);
            step.ready.events.push(Event::RelayDown { relay, why: RelayDown::Unreachable });
        }
    }

    /// Deposits a resealed envelope in place of a rejected one. If there is none, gives up on this
    /// relay for the envelope.
    pub(crate) fn leave_resealed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        left: Left,
        held: Option<HeldEnvelope>,
    ) {
        let Some(held) = held else {
            return self.leaving.given_up(&left.of, &relay, step.now.mono);
        };
        let Some(known) = self.up(&relay) else { return };
        let HeldEnvelope { envelope, stamp, .. } = held;
        let len = envelope.as_bytes().len();
        let since = step.now.mono;
        known.note_left(envelope.id(), Left { resealed: true, len, since, ..left });
        step.ready.relays.push(RelayAction::Deposit { relay, envelope, stamp });
    }
}
