//! Detection of relays that have lost their data.

use std::collections::VecDeque;

use tortalk_model::{Epoch, IdentityKey, RelayKey, UnixMillis};

use super::Relays;
use super::pull::StreamState;
use crate::clocks::{PeerClock, offset_ms};
use crate::mesh::Mesh;
use crate::records::RelayEpoch;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Maximum relays tracked. The least recently connected is evicted first.
const REMEMBERED_MAX: usize = 256;
/// A relay whose clock jumped by more than this may have expired envelopes early.
const CLOCK_JUMP_MS: u64 = 3_600_000;

/// The epochs of all relays seen, most recently connected last.
#[derive(Default)]
pub(super) struct RelayEpochs(VecDeque<RelayEpoch>);

impl RelayEpochs {
    pub(super) fn load(stored: Vec<RelayEpoch>) -> Self {
        Self(stored.into())
    }

    /// Records a relay's epoch and clock offset, and compares them with the previous ones.
    fn record(&mut self, now: RelayEpoch) -> EpochChange {
        let known = self.0.iter().position(|life| life.relay == now.relay);
        let before = known.and_then(|index| self.0.remove(index));
        self.0.push_back(now);
        if self.0.len() > REMEMBERED_MAX {
            self.0.pop_front();
        }
        let Some(before) = before else { return EpochChange::First };
        let clock_set = before.offset_ms.abs_diff(now.offset_ms) > CLOCK_JUMP_MS;
        if before.epoch == now.epoch && !clock_set {
            EpochChange::Same
        } else {
            EpochChange::Changed
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum EpochChange {
    First,
    Same,
    Changed,
}

impl Relays {
    fn invalidate_deposits<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: &RelayKey,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        step.write(Write::LeaveAgain { contact: *contact });
        self.queue_store_scan(*contact);
        for message_id in step.store.unfinished(Some(contact))? {
            let Some(mut message) = step.outgoing(&message_id)? else { continue };
            step.withdraw_storage_receipts(&mut message, |other| other == relay);
        }
        Ok(())
    }
}

impl Mesh {
    /// Records the epoch of a relay that is up. If it has changed, or a clock jump may have expired
    /// envelopes, everything deposited there is deposited again.
    pub(super) fn record_relay_epoch<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        epoch: Epoch,
        now: UnixMillis,
    ) -> Result<(), R::Error> {
        let offset_ms = offset_ms(now, step.now.wall);
        let noted = self.relays.epochs.record(RelayEpoch { relay, epoch, offset_ms });
        if noted == EpochChange::Same {
            return Ok(());
        }
        let lives = self.relays.epochs.0.iter().copied().collect();
        step.write(Write::PutRelayLives(lives));
        // req: RLC-29
        if noted == EpochChange::Changed {
            self.relays.deposits.requeue_for_relay(&relay, step.now.mono);
            for contact in self.contacts_using_relay(&relay) {
                self.relays.invalidate_deposits(step, &relay, &contact)?;
            }
            if let Some(known) = self.relays.known.get_mut(&relay) {
                known.epoch_changed = known.own;
            }
        }
        Ok(())
    }

    /// Handles an epoch change of a relay that is up. Returns true if contacts should be notified
    /// now that our mailbox is registered again.
    pub(crate) fn on_relay_epoch_changed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        epoch: Epoch,
        now: UnixMillis,
    ) -> Result<bool, R::Error> {
        let Some(known) = self.relays.up(&relay) else { return Ok(false) };
        known.up = Some(PeerClock { reported: now, at: step.now.mono });
        self.record_relay_epoch(step, relay, epoch, now)?;
        // The mailbox may have been re-registered before the change was noticed.
        let mailbox = self.main_mailbox(&relay);
        let Some(known) = self.relays.up(&relay) else { return Ok(false) };
        let stream = known.pulls.get(&mailbox).map(|fetching| fetching.stream);
        Ok(matches!(stream, Some(StreamState::Open { .. }))
            && core::mem::take(&mut known.epoch_changed))
    }

    /// Handles a server that has another key than the relay's. Recipients will not fetch from it.
    // req: DLV-38
    pub(crate) fn on_relay_replaced<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
    ) -> Result<(), R::Error> {
        let Some(known) = self.relays.known.get_mut(&relay) else { return Ok(()) };
        if !core::mem::replace(&mut known.has_other_key, true) {
            for contact in self.contacts_using_relay(&relay) {
                self.relays.invalidate_deposits(step, &relay, &contact)?;
            }
        }
        Ok(())
    }

    /// Returns the contacts whose envelopes are deposited at this relay.
    fn contacts_using_relay(&self, relay: &RelayKey) -> Vec<IdentityKey> {
        let contacts =
            self.contact_book.ids().filter(|one| self.relay_keys_of(one).contains(relay));
        contacts.collect()
    }
}
