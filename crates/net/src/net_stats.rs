//! Network statistics for diagnostics (`diagnose` on the control socket).
//!
//! They influence no decision. All tables are bounded, and eviction for lack of room is flagged,
//! because a missing entry then proves nothing.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use tortalk_api::protocol::DialOutcome;
use tortalk_discovery::beacon::{BeaconCount, BeaconSender};
use tortalk_model::InstanceId;

use crate::links::DialError;

/// Maximum instances tracked by their beacons.
const NEIGHBOURS_MAX: usize = 64;
/// Maximum addresses tracked per instance.
const ADDRESSES_MAX: usize = 4;
/// Maximum addresses whose last dial is tracked.
const DIALS_MAX: usize = 128;
/// Older entries are stale and are evicted first. Beacons arrive at least every 36 s.
const FRESH: Duration = Duration::from_secs(120);

/// A node's network statistics since startup.
#[derive(Debug, Default)]
pub struct NetStats {
    beacons: OnceLock<BeaconSender>,
    state: Mutex<NetStatsState>,
}

#[derive(Debug, Default)]
struct NetStatsState {
    neighbours: BTreeMap<InstanceId, Neighbour>,
    /// True if a recently seen neighbour was evicted.
    crowded: bool,
    dials: BTreeMap<SocketAddr, DialRecord>,
    accepted: u64,
}

/// A node whose beacons were received.
#[derive(Debug, Clone)]
pub struct Neighbour {
    /// The instance id in its beacons.
    pub instance_id: InstanceId,
    /// Source addresses, most recent last.
    pub addresses: Vec<SocketAddr>,
    /// The time of its last beacon.
    pub heard: Instant,
}

/// The result of the last dial to an address.
#[derive(Debug, Clone, Copy)]
pub struct DialRecord {
    /// The result of the dial.
    pub outcome: DialOutcome,
    /// The time at which the dial ended.
    pub at: Instant,
    /// Consecutive dials that did not produce a link.
    pub failed: u32,
}

/// A snapshot of the statistics.
#[derive(Debug)]
pub struct NetStatsSnapshot {
    /// The beacon counters of each socket.
    pub beacons: Vec<BeaconCount>,
    /// The instances whose beacons were received.
    pub neighbours: Vec<Neighbour>,
    /// True if a recent neighbour was evicted, so that `neighbours` is incomplete.
    pub crowded: bool,
    /// The last dial to each address.
    pub dials: BTreeMap<SocketAddr, DialRecord>,
    /// The number of inbound connections.
    pub accepted: u64,
}

impl NetStats {
    /// Registers the source of the beacon counters.
    pub fn set_beacon_source(&self, beacons: BeaconSender) {
        self.beacons.get_or_init(|| beacons);
    }

    /// Records a received beacon.
    pub fn record_beacon(&self, address: SocketAddr, instance_id: InstanceId) {
        let mut noted = self.lock();
        let now = Instant::now();
        if noted.neighbours.len() >= NEIGHBOURS_MAX && !noted.neighbours.contains_key(&instance_id)
        {
            let oldest = noted.neighbours.values().min_by_key(|neighbour| neighbour.heard);
            if let Some((instance_id, heard)) = oldest.map(|old| (old.instance_id, old.heard)) {
                noted.neighbours.remove(&instance_id);
                noted.crowded |= now.duration_since(heard) < FRESH;
            }
        }
        let neighbour = noted.neighbours.entry(instance_id).or_insert_with(|| Neighbour {
            instance_id,
            addresses: Vec::new(),
            heard: now,
        });
        neighbour.heard = now;
        neighbour.addresses.retain(|known| *known != address);
        if neighbour.addresses.len() >= ADDRESSES_MAX {
            neighbour.addresses.remove(0);
        }
        neighbour.addresses.push(address);
    }

    /// Records the result of a dial.
    pub(crate) fn record_dial<T>(&self, address: SocketAddr, result: &Result<T, DialError>) {
        let outcome = match result {
            Ok(_) => DialOutcome::Linked,
            Err(DialError::Stopping) => return,
            Err(error) => outcome_of(*error),
        };
        let mut noted = self.lock();
        let now = Instant::now();
        if noted.dials.len() >= DIALS_MAX && !noted.dials.contains_key(&address) {
            let oldest = noted.dials.iter().min_by_key(|(_, dialled)| dialled.at);
            if let Some(oldest) = oldest.map(|(address, _)| *address) {
                noted.dials.remove(&oldest);
            }
        }
        let dialled =
            noted.dials.entry(address).or_insert(DialRecord { outcome, at: now, failed: 0 });
        let failed = match outcome {
            DialOutcome::Linked => 0,
            _ => dialled.failed.saturating_add(1),
        };
        *dialled = DialRecord { outcome, at: now, failed };
    }

    /// Records a connection from another host.
    pub fn record_accept(&self) {
        self.lock().accepted += 1;
    }

    /// Returns a snapshot.
    pub fn snapshot(&self) -> NetStatsSnapshot {
        let beacons = self.beacons.get().map(BeaconSender::counts).unwrap_or_default();
        let noted = self.lock();
        NetStatsSnapshot {
            beacons,
            neighbours: noted.neighbours.values().cloned().collect(),
            crowded: noted.crowded,
            dials: noted.dials.clone(),
            accepted: noted.accepted,
        }
    }

    fn lock(&self) -> MutexGuard<'_, NetStatsState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

const fn outcome_of(error: DialError) -> DialOutcome {
    match error {
        DialError::NotReached(io::ErrorKind::TimedOut) => DialOutcome::TimedOut,
        DialError::NotReached(io::ErrorKind::ConnectionRefused) => DialOutcome::Refused,
        DialError::NotReached(
            io::ErrorKind::HostUnreachable | io::ErrorKind::NetworkUnreachable,
        ) => DialOutcome::NoRoute,
        DialError::NotReached(io::ErrorKind::PermissionDenied) => DialOutcome::Forbidden,
        DialError::TurnedAway
        | DialError::Unrecognised
        | DialError::Version
        | DialError::Yourself
        | DialError::NotANode => DialOutcome::Answered,
        _ => DialOutcome::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(last: u8) -> SocketAddr {
        SocketAddr::from(([192, 0, 2, last], 45_454))
    }

    #[test]
    fn tables_are_bounded_and_eviction_is_flagged() {
        let observed = NetStats::default();
        for number in 0..=u8::MAX {
            observed.record_beacon(address(number), InstanceId::from_bytes([number; 16]));
            observed.record_beacon(address(1), InstanceId::from_bytes([0xff; 16]));
            observed.record_beacon(address(number), InstanceId::from_bytes([0xff; 16]));
            observed.record_dial::<()>(address(number), &Err(DialError::TurnedAway));
            assert_eq!(observed.snapshot().crowded, usize::from(number) + 2 > NEIGHBOURS_MAX);
        }
        let seen = observed.snapshot();
        assert_eq!((seen.neighbours.len(), seen.dials.len()), (NEIGHBOURS_MAX, DIALS_MAX));
        assert!(seen.neighbours.iter().all(|known| known.addresses.len() <= ADDRESSES_MAX));
        // The most recent entries are kept.
        assert!(seen.dials.contains_key(&address(u8::MAX)));
    }

    #[test]
    fn failures_count_until_a_link_comes_about() {
        let observed = NetStats::default();
        let timed_out: Result<(), _> = Err(DialError::NotReached(io::ErrorKind::TimedOut));
        observed.record_dial(address(1), &timed_out);
        observed.record_dial(address(1), &timed_out);
        observed.record_dial::<()>(address(1), &Err(DialError::Stopping));
        let of = |observed: &NetStats| {
            let dialled = observed.snapshot().dials[&address(1)];
            (dialled.outcome, dialled.failed)
        };
        assert_eq!(of(&observed), (DialOutcome::TimedOut, 2));
        observed.record_dial(address(1), &Ok(()));
        assert_eq!(of(&observed), (DialOutcome::Linked, 0));
    }
}
