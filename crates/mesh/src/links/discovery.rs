//! Beacon scheduling and dial limits (spec/discovery.md).
//!
//! [`Beacons`] and [`Dials`] are independent state machines. A beacon is an untrusted hint: it can
//! cause at most one rate-limited dial to its source address.

use core::net::SocketAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::{
    DIAL_INTERVAL, DIALS_IN_FLIGHT_MAX, FAULT_FORGIVEN_AFTER, FAULT_WAIT, FAULT_WAIT_MAX,
};
use tortalk_model::{Backoff, InstanceId, MonoMillis};

use crate::ready::{Audience, Dial};

mod instances;

pub use instances::Instances;

/// Offsets of the beacon burst after an address becomes usable.
const BURST_OFFSETS: [Duration; 3] =
    [Duration::ZERO, Duration::from_millis(250), Duration::from_millis(1000)];
/// Beacon interval right after the set of neighbours has changed.
const INTERVAL_MIN: Duration = Duration::from_secs(5);
/// Beacon interval once the set of neighbours is stable.
const INTERVAL_MAX: Duration = Duration::from_secs(30);
/// Minimum spacing of unscheduled beacons.
const EXTRA_INTERVAL: Duration = Duration::from_secs(1);
/// Capacity of the per-address dial tables.
const REMEMBERED_MAX: usize = 1024;
/// How long the peer of a lost link may still consider it up.
const LOST_PEER_RETENTION: Duration = Duration::from_secs(60);

/// Minimum interval between extra beacons triggered by one unrecognised address. Strangers dial us
/// for each beacon, and we dial them.
const UNRECOGNISED_BEACON_INTERVAL: Duration = Duration::from_secs(60);

/// The schedule of our own beacons.
#[derive(Debug)]
pub(crate) struct Beacons {
    burst_start: Option<MonoMillis>,
    burst_sent: usize,
    interval: Duration,
    next: MonoMillis,
    last: Option<MonoMillis>,
}

impl Default for Beacons {
    fn default() -> Self {
        Self {
            burst_start: None,
            burst_sent: 0,
            interval: INTERVAL_MIN,
            next: MonoMillis(u64::MAX),
            last: None,
        }
    }
}

impl Beacons {
    /// Starts a burst of three beacons because a local address became usable.
    pub(crate) fn address_up(&mut self, now: MonoMillis) {
        self.burst_start = Some(now);
        self.burst_sent = 0;
        self.interval = INTERVAL_MIN;
        self.next = now;
    }

    /// Resets to the short interval because a peer came or went.
    pub(super) fn neighbourhood_changed(&mut self, now: MonoMillis) {
        self.interval = INTERVAL_MIN;
        self.next = self.next.min(now + INTERVAL_MIN);
    }

    /// Schedules an extra beacon after the last link to a peer closed. If the peer is restarting,
    /// it receives the beacon before we may redial it (DSC-36).
    pub(super) fn peer_gone(&mut self, now: MonoMillis) {
        self.neighbourhood_changed(now);
        self.request_extra(now + EXTRA_INTERVAL);
    }

    /// Returns true if a beacon of the burst is still to be sent.
    pub(super) fn is_in_burst(&self) -> bool {
        let last = BURST_OFFSETS[BURST_OFFSETS.len() - 1];
        self.burst_start.is_some_and(|from| self.next <= from + last)
    }

    /// Returns true if a local address became usable in the last few seconds.
    pub(super) fn is_address_new(&self, now: MonoMillis) -> bool {
        self.burst_start.is_some_and(|from| now < from + INTERVAL_MIN)
    }

    /// Requests an unscheduled beacon, at most one per second.
    pub(super) fn request_extra(&mut self, now: MonoMillis) {
        let earliest = self.last.map_or(now, |last| last + EXTRA_INTERVAL);
        self.next = self.next.min(earliest.max(now));
    }

    /// Returns when the next beacon is due, or the maximum time if there is no address yet.
    pub(crate) const fn deadline(&self) -> MonoMillis {
        self.next
    }

    /// Returns true if a beacon is due, and schedules the next one.
    pub(crate) fn due(&mut self, now: MonoMillis, entropy: &mut dyn Entropy) -> bool {
        if now < self.next {
            return false;
        }
        self.last = Some(now);
        self.next = match self.burst_start {
            Some(from) if self.burst_sent + 1 < BURST_OFFSETS.len() => {
                self.burst_sent += 1;
                from + BURST_OFFSETS[self.burst_sent]
            }
            _ => {
                let wait = jittered(self.interval, entropy);
                self.interval = (self.interval * 3 / 2).min(INTERVAL_MAX);
                now + wait
            }
        };
        true
    }
}

/// Applies ±20 % jitter so that neighbours do not synchronise.
fn jittered(interval: Duration, entropy: &mut dyn Entropy) -> Duration {
    let [random] = entropy::array::<1>(entropy);
    interval * (8 * 255 + 4 * u32::from(random)) / (10 * 255)
}

/// Dial rate limiting, backoff and known peer addresses.
#[derive(Debug, Default)]
pub(crate) struct Dials {
    last: BTreeMap<SocketAddr, MonoMillis>,
    in_flight: BTreeSet<SocketAddr>,
    answered: BTreeMap<SocketAddr, InstanceId>,
    /// The instance in the last beacon from each address.
    heard: BTreeMap<SocketAddr, InstanceId>,
    /// Known listening addresses of linked peers.
    peer_addresses: BTreeMap<InstanceId, SocketAddr>,
    /// Recently lost peers, with their address and the time of loss.
    lost: Vec<(InstanceId, SocketAddr, MonoMillis)>,
    backoffs: BTreeMap<SocketAddr, DialBackoff>,
    /// Addresses whose responder was unrecognised, and when that last triggered a beacon.
    unrecognised: BTreeMap<SocketAddr, MonoMillis>,
}

/// Backoff state of an address whose last link closed with a protocol error.
#[derive(Debug)]
struct DialBackoff {
    at: MonoMillis,
    /// Delay before the address may be redialled.
    wait: Duration,
}

impl Dials {
    /// Returns a dial to `address` if the limits allow one. `over_tor` is the number of onion dials
    /// in flight.
    pub(super) fn request(
        &mut self,
        address: SocketAddr,
        over_tor: usize,
        now: MonoMillis,
    ) -> Option<Dial> {
        // req: DSC-20
        if self.in_flight.len() + over_tor >= DIALS_IN_FLIGHT_MAX {
            return None;
        }
        let tried_lately = self.last.get(&address).is_some_and(|&at| now < at + DIAL_INTERVAL);
        // req: DSC-19
        if self.in_flight.contains(&address) || tried_lately {
            return None;
        }
        let at_fault = self.backoffs.get(&address).is_some_and(|last| now < last.at + last.wait);
        // req: DSC-37
        if at_fault {
            return None;
        }
        if self.last.len() >= REMEMBERED_MAX {
            self.last.retain(|_, &mut at| now < at + DIAL_INTERVAL);
        }
        if self.last.len() >= REMEMBERED_MAX {
            return None;
        }
        self.last.insert(address, now);
        self.in_flight.insert(address);
        Some(Dial { address, audience: Audience::Anyone })
    }

    /// Returns the number of dials in flight, excluding onion dials.
    pub(super) fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    /// Records that a dial has finished, successfully or not.
    pub(crate) fn ended(&mut self, address: SocketAddr) {
        self.in_flight.remove(&address);
    }

    /// Records the instance that answered a dial to `address`.
    pub(crate) fn answered(&mut self, address: SocketAddr, instance_id: InstanceId) {
        if self.answered.len() >= REMEMBERED_MAX {
            self.answered.clear();
        }
        self.answered.insert(address, instance_id);
        self.record_peer_address(instance_id, address);
    }

    /// Records the listening address of a linked peer.
    pub(super) fn record_peer_address(&mut self, instance_id: InstanceId, address: SocketAddr) {
        if self.peer_addresses.len() < REMEMBERED_MAX
            || self.peer_addresses.contains_key(&instance_id)
        {
            self.peer_addresses.insert(instance_id, address);
        }
    }

    /// Records that the last link to this instance has closed.
    pub(crate) fn lost(&mut self, instance_id: InstanceId, now: MonoMillis) {
        self.lost.retain(|&(who, _, at)| who != instance_id && now < at + LOST_PEER_RETENTION);
        // A peer that has dialled us may have sent its last beacon before the link was up.
        let heard = || self.heard.iter().find(|(_, it)| **it == instance_id).map(|(at, _)| *at);
        if let Some(address) = self.peer_addresses.remove(&instance_id).or_else(heard) {
            self.lost.push((instance_id, address, now));
        }
    }

    /// Returns the recently lost peers and their addresses. They stay listed, because the network
    /// may be gone again when they are redialled.
    pub(super) fn recently_lost(&self, now: MonoMillis) -> Vec<(InstanceId, SocketAddr)> {
        let lost = self.lost.iter().filter(|&&(_, _, at)| now < at + LOST_PEER_RETENTION);
        lost.map(|&(who, address, _)| (who, address)).collect()
    }

    /// Backs off from `address` after its link, up since `up_at`, closed with a protocol error.
    pub(super) fn back_off(&mut self, address: SocketAddr, up_at: MonoMillis, now: MonoMillis) {
        // A link that stayed up long enough resets the backoff.
        let lasted = now >= up_at + FAULT_FORGIVEN_AFTER;
        let before = self.backoffs.get(&address).filter(|_| !lasted);
        let wait = Backoff::new(FAULT_WAIT, FAULT_WAIT_MAX).after(before.map(|last| last.wait));
        if self.backoffs.len() >= REMEMBERED_MAX {
            self.backoffs.retain(|_, last| now < last.at + last.wait);
        }
        if self.backoffs.len() < REMEMBERED_MAX || self.backoffs.contains_key(&address) {
            self.backoffs.insert(address, DialBackoff { at: now, wait });
        }
    }

    /// Records that the responder at `address` was unrecognised. Returns true if we should send a
    /// beacon, since the peer may know us and dial.
    pub(crate) fn unrecognised(&mut self, address: SocketAddr, now: MonoMillis) -> bool {
        self.unrecognised.retain(|_, &mut at| now < at + UNRECOGNISED_BEACON_INTERVAL);
        if self.unrecognised.len() >= REMEMBERED_MAX || self.unrecognised.contains_key(&address) {
            return false;
        }
        self.unrecognised.insert(address, now);
        true
    }

    /// Records the instance in a beacon.
    pub(super) fn heard(&mut self, address: SocketAddr, instance_id: InstanceId) {
        if self.heard.len() >= REMEMBERED_MAX {
            self.heard.clear();
        }
        self.heard.insert(address, instance_id);
    }

    /// Returns the instance in the last beacon from `address`.
    pub(super) fn last_heard(&self, address: &SocketAddr) -> Option<InstanceId> {
        self.heard.get(address).copied()
    }

    /// Returns the instance that last answered at `address`.
    pub(super) fn last_responder(&self, address: &SocketAddr) -> Option<InstanceId> {
        self.answered.get(address).copied()
    }
}

#[cfg(test)]
mod tests;
