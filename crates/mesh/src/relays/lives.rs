//! Detection of relays that have lost their data.

use std::collections::VecDeque;

use tortalk_keys::relay::RelayAddress;
use tortalk_model::{Epoch, IdentityKey, RelayKey, UnixMillis};

use super::Relays;
use super::fetching::Stream;
use crate::clocks::{PeerClock, offset_ms};
use crate::delivery::DeliveryState;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::records::RelayLife;
use crate::step::Step;
use crate::write::Write;

/// Maximum relays tracked. The least recently connected is evicted first.
const REMEMBERED_MAX: usize = 256;
/// A relay whose clock jumped by more than this may have expired envelopes early.
const CLOCK_SET_MS: u64 = 3_600_000;

/// The epochs of all relays seen, most recently connected last.
#[derive(Default)]
pub(super) struct Lives(VecDeque<RelayLife>);

impl Lives {
    pub(super) fn load(stored: Vec<RelayLife>) -> Self {
        Self(stored.into())
    }

    /// Records a relay's epoch and clock offset, and compares them with the previous ones.
    fn note(&mut self, now: RelayLife) -> Noted {
        let known = self.0.iter().position(|life| life.relay == now.relay);
        let before = known.and_then(|index| self.0.remove(index));
        self.0.push_back(now);
        if self.0.len() > REMEMBERED_MAX {
            self.0.pop_front();
        }
        let Some(before) = before else { return Noted::First };
        let clock_set = before.offset_ms.abs_diff(now.offset_ms) > CLOCK_SET_MS;
        if before.epoch == now.epoch && !clock_set { Noted::Same } else { Noted::Another }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Noted {
    First,
    Same,
    Another,
}

impl Relays {
    fn forget_what_lies_at<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: &RelayKey,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        step.write(Write::LeaveAgain { contact: *contact });
        self.look_for_envelopes_for(*contact);
        for message_id in step.store.unfinished(Some(contact))? {
            let Some(mut message) = step.outgoing(&message_id)? else { continue };
            if !message.evidence.iter().any(|evidence| evidence.is_at_relay(relay)) {
                continue;
            }
            let before = DeliveryState::of(&message);
            message.evidence.retain(|evidence| !evidence.is_at_relay(relay));
            step.write(Write::NotAtRelay { message_id, relay: *relay });
            let state = DeliveryState::of(&message);
            if state != before {
                step.state_changed(message_id, *contact, state);
            }
        }
        Ok(())
    }
}

impl Mesh {
    /// Records the epoch of a relay that is up. If it has changed, or a clock jump may have expired
    /// envelopes, everything deposited there is deposited again.
    pub(super) fn note_life<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        epoch: Epoch,
        now: UnixMillis,
    ) -> Result<(), R::Error> {
        let offset_ms = offset_ms(now, step.now.wall);
        let noted = self.relays.lives.note(RelayLife { relay, epoch, offset_ms });
        if noted == Noted::Same {
            return Ok(());
        }
        let lives = self.relays.lives.0.iter().copied().collect();
        step.write(Write::PutRelayLives(lives));
        // req: RLC-29
        if noted == Noted::Another {
            self.relays.leaving.begin_again(&relay, step.now.mono);
            for contact in self.who_uses(&relay) {
                self.relays.forget_what_lies_at(step, &relay, &contact)?;
            }
            if let Some(known) = self.relays.known.get_mut(&relay) {
                known.begins_anew = known.own;
            }
        }
        Ok(())
    }

    /// Handles an epoch change of a relay that is up. Returns true if contacts should be notified
    /// now that our mailbox is registered again.
    pub(crate) fn relay_begins_anew<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        epoch: Epoch,
        now: UnixMillis,
    ) -> Result<bool, R::Error> {
        let Some(known) = self.relays.up(&relay) else { return Ok(false) };
        known.up = Some(PeerClock { said: now, at: step.now.mono });
        self.note_life(step, relay, epoch, now)?;
        // The mailbox may have been re-registered before the change was noticed.
        let mailbox = self.keyring.contact_mailbox.public();
        let Some(known) = self.relays.up(&relay) else { return Ok(false) };
        let stream = known.fetching.get(&mailbox).map(|fetching| fetching.stream);
        Ok(matches!(stream, Some(Stream::Open { .. })) && core::mem::take(&mut known.begins_anew))
    }

    /// Returns the contacts whose envelopes are deposited at this relay.
    fn who_uses(&self, relay: &RelayKey) -> Vec<IdentityKey> {
        let contacts = self.people.ids().filter(|contact| {
            self.relays_of(contact).iter().map(RelayAddress::key).any(|key| key == *relay)
        });
        contacts.collect()
    }
}
