//! Handling of relays' responses to deposits.

use core::time::Duration;

use tortalk_keys::Signature;
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_model::limits::relay::DEPOSIT_TIMEOUT;
use tortalk_model::{Backoff, EnvelopeId, RelayKey, UnixMillis};

use super::{InFlightDeposit, Relays};
use crate::clocks::offset_ms;
use crate::ready::Event;
use crate::relay_io::{DepositRefusal, RelayAction, RelayDown, StorageReceipt};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Write};

/// Retry delay after a refusal that gives no hint.
const RETRY_AFTER_S: u32 = 60;
const RETRY_AFTER_S_MAX: u32 = 24 * 3600;
/// The first delay after `NO_ROOM`, which often means that the mailbox is about to be registered.
const NO_ROOM_WAIT_MIN: Duration = Duration::from_secs(2);

/// A relay's refusal of an envelope, with its retry hint and clock.
#[derive(Clone, Copy)]
pub(crate) struct RelayRefusal {
    pub(crate) reason: DepositRefusal,
    pub(crate) retry_after_s: u32,
    pub(crate) now: UnixMillis,
}

impl Relays {
    /// Processes a storage receipt. Returns the deposits that it covers, each with the id of the
    /// stored envelope.
    pub(crate) fn handle_storage_receipt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        word: &StorageReceipt,
    ) -> Vec<(InFlightDeposit, EnvelopeId)> {
        let claim = ReceiptClaim { time: word.time, store_until: word.store_until, ids: &word.ids };
        let signature = Signature::from_bytes(word.signature);
        // req: RLY-26
        if receipt::verify(&relay, &claim, &signature).is_err() {
            return Vec::new();
        }
        let mut stored = Vec::new();
        for id in &word.ids {
            // Ignore ids that we never deposited there.
            let now = step.now.mono;
            let left = self.up(&relay).and_then(|known| known.remove_answered(id, now));
            let Some(left) = left else { continue };
            self.deposits.record_stored(&left.held_id, &relay);
            step.write(Write::LeftAtRelay(left.held_id));
            stored.push((left, *id));
        }
        stored
    }

    /// Processes a refusal. If the reason is the expiry, returns the deposit, which the caller must
    /// pass to [`Self::deposit_resealed`].
    pub(crate) fn handle_refusal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        id: EnvelopeId,
        refusal: RelayRefusal,
    ) -> Option<InFlightDeposit> {
        let now = step.now.mono;
        let left = self.up(&relay).and_then(|known| known.remove_answered(&id, now))?;
        let earlier = self.deposits.record_refusal(&left.held_id, &relay, refusal.reason);
        match refusal.reason {
            // req: RLC-16
            DepositRefusal::Busy | DepositRefusal::NoRoom | DepositRefusal::Full => {
                let seconds = match refusal.retry_after_s {
                    0 => RETRY_AFTER_S,
                    hint => hint.min(RETRY_AFTER_S_MAX),
                };
                let mut wait = Duration::from_secs(u64::from(seconds));
                if refusal.reason == DepositRefusal::NoRoom {
                    wait = wait.min(Backoff::new(NO_ROOM_WAIT_MIN, wait).nth(earlier));
                    self.expect_receipt(left.contact, now);
                }
                self.deposits.defer(&left.held_id, &relay, now + wait, now);
                if refusal.reason != DepositRefusal::Busy {
                    self.deposits.record_no_room(&left.held_id, &relay, step.now.wall);
                }
            }
            DepositRefusal::Expiry => {
                let offset_ms = offset_ms(refusal.now, step.now.wall);
                step.ready.events.push(Event::RelayClockDiffers { relay, offset_ms });
                return Some(left);
            }
            // A retry would send the same bytes.
            DepositRefusal::Malformed => self.deposits.give_up(&left.held_id, &relay, now),
        }
        None
    }

    /// Handles a deposit timeout over Tor, which the driver measures because it knows when the
    /// envelope was sent. Only that mailbox's connection has closed.
    pub(crate) fn on_deposit_timeout<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        relay: RelayKey,
        id: &EnvelopeId,
    ) {
        let now = step.now.mono;
        let left = self.up(&relay).and_then(|known| known.remove_answered(id, now));
        let Some(left) = left else { return };
        let from = now + Duration::from_secs(u64::from(RETRY_AFTER_S));
        self.deposits.defer(&left.held_id, &relay, from, now);
    }

    /// Disconnects from relays with overdue deposits. Those are retried there later, and at the
    /// next relay immediately.
    // req: RLC-28
    pub(super) fn disconnect_unresponsive<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        for relay in self.known.keys().copied().collect::<Vec<_>>() {
            let known = self.up(&relay).filter(|known| !known.through_tor);
            let Some(known) = known else { continue };
            let limit = |left: &InFlightDeposit| left.since + DEPOSIT_TIMEOUT;
            let overdue = known.unanswered.values().filter(|left| now >= limit(left));
            let overdue: Vec<EnvelopeId> = overdue.map(|left| left.held_id).collect();
            if overdue.is_empty() {
                if let Some(next) = known.unanswered.values().map(limit).min() {
                    self.wake(next);
                }
                continue;
            }
            known.disconnect(step, relay);
            let from = now + Duration::from_secs(u64::from(RETRY_AFTER_S));
            for id in overdue {
                self.deposits.defer(&id, &relay, from, now);
            }
            self.deposits.requeue_in_flight(&relay);
            step.ready.events.push(Event::RelayDown { relay, why: RelayDown::Unreachable });
        }
    }

    /// Deposits a resealed envelope in place of a rejected one. If there is none, gives up on this
    /// relay for the envelope.
    pub(crate) fn deposit_resealed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        left: InFlightDeposit,
        held: Option<HeldEnvelope>,
    ) {
        let Some(held) = held else {
            return self.deposits.give_up(&left.held_id, &relay, step.now.mono);
        };
        let Some(known) = self.up(&relay) else { return };
        let HeldEnvelope { envelope, stamp, .. } = held;
        let len = envelope.as_bytes().len();
        let since = step.now.mono;
        known.record_deposit(envelope.id(), InFlightDeposit { resealed: true, len, since, ..left });
        step.ready.relays.push(RelayAction::Deposit { relay, envelope, stamp });
    }
}
