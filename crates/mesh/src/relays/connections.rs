//! Selection of the relays to connect to.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_model::limits::relay::{OTHER_RELAYS_MAX, RELAY_IDLE_AFTER};
use tortalk_model::{MonoMillis, RelayKey};

use super::{RelayState, Relays};
use crate::relay_io::RelayAction;
use crate::step::Step;
use crate::store_read::Read;

/// How long an unreachable address is tried before switching to another.
const NEXT_ADDRESS_AFTER: Duration = Duration::from_secs(10);

impl Relays {
    /// Connects to our own relays and to as many `wanted` ones as the limit allows. Disconnects
    /// from idle ones.
    pub(super) fn connect_relays<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &BTreeSet<RelayKey>,
    ) {
        let now = step.now.mono;
        let mut waiting = Vec::new();
        let mut places = OTHER_RELAYS_MAX;
        let mut wake = MonoMillis(u64::MAX);
        for (key, relay) in &mut self.known {
            wake = wake.min(relay.try_next_address(step, *key).unwrap_or(wake));
            if relay.own {
                if relay.connect_requested_at.is_none() {
                    relay.connect(step);
                }
                continue;
            }
            if wanted.contains(key) || !relay.unanswered.is_empty() {
                relay.needed_at = now;
                if relay.connect_requested_at.is_none() {
                    waiting.push(*key);
                }
            }
            if relay.connect_requested_at.is_none() {
                continue;
            }
            let until = relay.needed_at + RELAY_IDLE_AFTER;
            if now >= until {
                relay.disconnect(step, *key);
            } else {
                wake = wake.min(until);
                places = places.saturating_sub(1);
            }
        }
        // req: RLC-21
        if waiting.len() > places {
            let missing = waiting.len() - places;
            places += self.free_slots(step, missing, &mut wake);
        }
        // Serve the longest-waiting relay first.
        waiting.sort_by_key(|key| self.known.get(key).map(|relay| relay.got_slot_at));
        for key in waiting.iter().take(places) {
            if let Some(relay) = self.known.get_mut(key) {
                relay.connect(step);
                wake = wake.min(now + RELAY_IDLE_AFTER);
            }
        }
        let leaving = &self.deposits;
        self.known.retain(|key, relay| {
            relay.own
                || relay.connect_requested_at.is_some()
                || wanted.contains(key)
                || leaving.targets_relay(key)
        });
        self.wake(wake);
    }

    /// Frees connection slots held by relays that are idle or have been down for a while. Returns
    /// the number freed.
    fn free_slots<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        missing: usize,
        wake: &mut MonoMillis,
    ) -> usize {
        let now = step.now.mono;
        let mut room = 0;
        for (key, relay) in &mut self.known {
            let Some(asked) = relay.connect_requested_at.filter(|_| !relay.own && room < missing)
            else {
                continue;
            };
            let idle = relay.up.is_some() && relay.needed_at < now;
            let late = asked + RELAY_IDLE_AFTER;
            if idle || (relay.up.is_none() && now >= late) {
                relay.disconnect(step, *key);
                room += 1;
            } else if relay.up.is_none() {
                *wake = (*wake).min(late);
            }
        }
        room
    }
}

impl RelayState {
    fn connect<R: Read>(&mut self, step: &mut Step<'_, R>) {
        self.connect_requested_at = Some(step.now.mono);
        self.got_slot_at = step.now.mono;
        self.failed = false;
        let (address, own) = (self.address.clone(), self.own);
        step.ready.relays.push(RelayAction::Connect { address, own });
    }

    /// Periodically rotates to the next known address. One contact might list a wrong address to
    /// cut us off from another's relay, and an address of our own may work only on one network.
    /// Returns the time of the next rotation, since the driver reports a lasting failure only once.
    fn try_next_address<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        key: RelayKey,
    ) -> Option<MonoMillis> {
        let is_stuck = self.failed && !self.alternative_addresses.is_empty();
        let due = self.connect_requested_at.filter(|_| is_stuck)? + NEXT_ADDRESS_AFTER;
        if step.now.mono < due {
            return Some(due);
        }
        let next = self.alternative_addresses.pop_front()?;
        self.alternative_addresses.push_back(core::mem::replace(&mut self.address, next));
        self.disconnect(step, key);
        None
    }

    pub(super) fn disconnect<R: Read>(&mut self, step: &mut Step<'_, R>, key: RelayKey) {
        self.connect_requested_at = None;
        self.reset_connection_state();
        step.ready.relays.push(RelayAction::Disconnect(key));
    }
}
