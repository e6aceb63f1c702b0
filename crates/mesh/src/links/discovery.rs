//! When to send beacons and whom to dial (spec/discovery.md).
//!
//! Both are small machines of their own: [`Beacons`] knows nothing of dials and
//! [`Dials`] nothing of beacons. A beacon is an untrusted hint; all that it can
//! cause is one bounded dial to the address that it came from.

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

/// Beacons after an address became usable, counted from that moment.
const QUICK: [Duration; 3] =
    [Duration::ZERO, Duration::from_millis(250), Duration::from_millis(1000)];
/// The interval in a neighbourhood that has just changed.
const INTERVAL_MIN: Duration = Duration::from_secs(5);
/// The interval in a neighbourhood that has been stable.
const INTERVAL_MAX: Duration = Duration::from_secs(30);
/// No two beacons that were not due by schedule are closer than this.
const EXTRA_INTERVAL: Duration = Duration::from_secs(1);
/// Addresses whose last dial is remembered.
const REMEMBERED_MAX: usize = 1024;
/// A link that was lost this long ago may still seem good to its other end.
const LOST_FOR: Duration = Duration::from_secs(60);

/// Strangers dial us for each beacon, and we them: one more because of the same address comes no
/// sooner than this.
const HEARD_AGAIN_AFTER: Duration = Duration::from_secs(60);

/// The schedule of our own beacons.
#[derive(Debug)]
pub(crate) struct Beacons {
    quick_from: Option<MonoMillis>,
    quick_sent: usize,
    interval: Duration,
    next: MonoMillis,
    last: Option<MonoMillis>,
}

impl Default for Beacons {
    fn default() -> Self {
        Self {
            quick_from: None,
            quick_sent: 0,
            interval: INTERVAL_MIN,
            next: MonoMillis(u64::MAX),
            last: None,
        }
    }
}

impl Beacons {
    /// An address of ours has become usable: three quick beacons.
    pub(crate) fn address_up(&mut self, now: MonoMillis) {
        self.quick_from = Some(now);
        self.quick_sent = 0;
        self.interval = INTERVAL_MIN;
        self.next = now;
    }

    /// Somebody came or went: back to the short interval.
    pub(super) fn neighbourhood_changed(&mut self, now: MonoMillis) {
        self.interval = INTERVAL_MIN;
        self.next = self.next.min(now + INTERVAL_MIN);
    }

    /// The last link with a peer has ended: they may be starting again, and hear
    /// this beacon before they may be dialled again (DSC-36).
    pub(super) fn peer_gone(&mut self, now: MonoMillis) {
        self.neighbourhood_changed(now);
        self.extra(now + EXTRA_INTERVAL);
    }

    /// Whether an address of ours has become usable within the last seconds.
    pub(super) fn is_address_new(&self, now: MonoMillis) -> bool {
        self.quick_from.is_some_and(|from| now < from + INTERVAL_MIN)
    }

    /// Asks for one beacon beside the schedule, at most one in a second.
    pub(super) fn extra(&mut self, now: MonoMillis) {
        let earliest = self.last.map_or(now, |last| last + EXTRA_INTERVAL);
        self.next = self.next.min(earliest.max(now));
    }

    /// When the next beacon is due; the end of time before the first address.
    pub(crate) const fn deadline(&self) -> MonoMillis {
        self.next
    }

    /// Whether a beacon is to be sent now; notes that it was.
    pub(crate) fn due(&mut self, now: MonoMillis, entropy: &mut dyn Entropy) -> bool {
        if now < self.next {
            return false;
        }
        self.last = Some(now);
        self.next = match self.quick_from {
            Some(from) if self.quick_sent + 1 < QUICK.len() => {
                self.quick_sent += 1;
                from + QUICK[self.quick_sent]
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

/// `interval` ± 20 %, so that neighbours do not fall into step.
fn jittered(interval: Duration, entropy: &mut dyn Entropy) -> Duration {
    let [random] = entropy::array::<1>(entropy);
    interval * (8 * 255 + 4 * u32::from(random)) / (10 * 255)
}

/// Whom to dial and when.
#[derive(Debug, Default)]
pub(crate) struct Dials {
    last: BTreeMap<SocketAddr, MonoMillis>,
    in_flight: BTreeSet<SocketAddr>,
    answered: BTreeMap<SocketAddr, InstanceId>,
    /// Where those who are linked can be dialled, as far as that is known.
    homes: BTreeMap<InstanceId, SocketAddr>,
    /// Whose last link has ended lately, where they were, and when that was.
    lost: Vec<(InstanceId, SocketAddr, MonoMillis)>,
    faults: BTreeMap<SocketAddr, Fault>,
    /// Where nobody was recognised, and when we last had a beacon sent because of it.
    unrecognised: BTreeMap<SocketAddr, MonoMillis>,
}

/// The last link with an address that ended for a fault of the protocol.
#[derive(Debug)]
struct Fault {
    at: MonoMillis,
    /// How long the address is let alone.
    wait: Duration,
}

impl Dials {
    /// A dial to `address`, if the limits allow one now. So many are in progress over Tor
    /// besides.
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
        let at_fault = self.faults.get(&address).is_some_and(|last| now < last.at + last.wait);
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

    /// Dials in progress, those over Tor left out.
    pub(super) fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    /// A dial has ended, in a link or in nothing.
    pub(crate) fn ended(&mut self, address: SocketAddr) {
        self.in_flight.remove(&address);
    }

    /// A dial to `address` was answered by this instance.
    pub(crate) fn answered(&mut self, address: SocketAddr, instance_id: InstanceId) {
        if self.answered.len() >= REMEMBERED_MAX {
            self.answered.clear();
        }
        self.answered.insert(address, instance_id);
        self.lives_at(instance_id, address);
    }

    /// Somebody who is linked can be dialled there.
    pub(super) fn lives_at(&mut self, instance_id: InstanceId, address: SocketAddr) {
        if self.homes.len() < REMEMBERED_MAX || self.homes.contains_key(&instance_id) {
            self.homes.insert(instance_id, address);
        }
    }

    /// The last link with this instance has ended.
    pub(crate) fn lost(&mut self, instance_id: InstanceId, now: MonoMillis) {
        self.lost.retain(|&(_, _, at)| now < at + LOST_FOR);
        if let Some(address) = self.homes.remove(&instance_id) {
            self.lost.push((instance_id, address, now));
        }
    }

    /// Whom to look for where they were, because our own address is another one or was away
    /// for a while: each once.
    pub(super) fn take_lost(&mut self, now: MonoMillis) -> Vec<(InstanceId, SocketAddr)> {
        let lost = core::mem::take(&mut self.lost).into_iter();
        lost.filter(|&(_, _, at)| now < at + LOST_FOR)
            .map(|(who, address, _)| (who, address))
            .collect()
    }

    /// A link that was dialled at `address` and up since `up_at` ends for a fault of
    /// the protocol.
    pub(super) fn fault(&mut self, address: SocketAddr, up_at: MonoMillis, now: MonoMillis) {
        // A link that was good for a while is a new beginning.
        let lasted = now >= up_at + FAULT_FORGIVEN_AFTER;
        let before = self.faults.get(&address).filter(|_| !lasted);
        let wait = Backoff::new(FAULT_WAIT, FAULT_WAIT_MAX).after(before.map(|last| last.wait));
        if self.faults.len() >= REMEMBERED_MAX {
            self.faults.retain(|_, last| now < last.at + last.wait);
        }
        if self.faults.len() < REMEMBERED_MAX || self.faults.contains_key(&address) {
            self.faults.insert(address, Fault { at: now, wait });
        }
    }

    /// Nobody whom we know has answered at `address`. Returns whether to have them hear us: they
    /// may know us, and dial.
    pub(crate) fn unrecognised(&mut self, address: SocketAddr, now: MonoMillis) -> bool {
        self.unrecognised.retain(|_, &mut at| now < at + HEARD_AGAIN_AFTER);
        if self.unrecognised.len() >= REMEMBERED_MAX || self.unrecognised.contains_key(&address) {
            return false;
        }
        self.unrecognised.insert(address, now);
        true
    }

    /// The instance that answered at `address` last time.
    pub(super) fn who_answered(&self, address: &SocketAddr) -> Option<InstanceId> {
        self.answered.get(address).copied()
    }
}

#[cfg(test)]
mod tests;
