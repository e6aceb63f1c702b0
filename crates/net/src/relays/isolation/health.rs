//! Derives a relay's availability and database epoch from its isolated connections.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::Epoch;

use super::stream::StreamKey;

/// After this many consecutive failures the relay is considered down, even if other lanes are still
/// trying.
const FAILURES_MAX: u32 = 3;

/// The state of each stream key's connection.
#[derive(Debug, Default)]
pub(super) struct RelayHealth {
    /// The connected lanes and the epoch reported to each.
    up: BTreeMap<StreamKey, Epoch>,
    trying: BTreeSet<StreamKey>,
    /// Failed or immediately lost connections since the last healthy one.
    failures: u32,
}

impl RelayHealth {
    pub(super) fn on_connecting(&mut self, key: StreamKey) {
        self.trying.insert(key);
    }

    pub(super) fn on_up(&mut self, key: StreamKey, epoch: Epoch) {
        self.trying.remove(&key);
        self.up.insert(key, epoch);
    }

    pub(super) fn is_connected(&self) -> bool {
        !self.up.is_empty()
    }

    /// Records a lost connection. Returns true if the relay is down, which a single loss does not
    /// prove.
    pub(super) fn on_lost(&mut self, key: StreamKey, did_well: bool) -> bool {
        self.up.remove(&key);
        self.failures = if did_well { 0 } else { self.failures + 1 };
        self.up.is_empty() && self.failures >= FAILURES_MAX
    }

    /// Records a failed attempt. Returns true if the relay is down: no lane is connected or about
    /// to be.
    // req: TOR-56
    pub(super) fn on_failed(&mut self, key: StreamKey) -> bool {
        self.trying.remove(&key);
        self.failures += 1;
        self.up.is_empty() && (self.trying.is_empty() || self.failures >= FAILURES_MAX)
    }

    /// Records that a lane has closed a healthy connection.
    pub(super) fn on_finished(&mut self, key: StreamKey) {
        self.on_idle(key);
        self.failures = 0;
    }

    /// Records that a lane is idle.
    pub(super) fn on_idle(&mut self, key: StreamKey) {
        self.trying.remove(&key);
        self.up.remove(&key);
    }

    /// Returns a new epoch if it was reported to all connected lanes.
    pub(super) fn new_epoch(&self, known: Epoch) -> Option<Epoch> {
        let mut told = self.up.values().copied();
        let first = told.next().filter(|epoch| *epoch != known)?;
        told.all(|epoch| epoch == first).then_some(first)
    }
}

#[cfg(test)]
mod tests {
    use tortalk_model::MailboxKey;

    use super::super::stream::Purpose;
    use super::*;

    fn key(n: u8) -> StreamKey {
        StreamKey { purpose: Purpose::Own, mailbox: MailboxKey::from_bytes([n; 32]) }
    }

    fn epoch(n: u8) -> Epoch {
        Epoch::from_bytes([n; 16])
    }

    // req: TOR-56
    #[test]
    fn a_relay_is_down_when_no_lane_is_connected_or_connecting() {
        let mut standing = RelayHealth::default();
        standing.on_up(key(1), epoch(1));
        standing.on_up(key(2), epoch(1));
        for _ in 0..9 {
            assert!(!standing.on_lost(key(1), false), "the other one is there");
            standing.on_connecting(key(1));
            assert!(!standing.on_failed(key(1)));
        }
        assert!(!standing.on_lost(key(2), true), "a loss alone says nothing");
        standing.on_connecting(key(1));
        standing.on_connecting(key(2));
        assert!(!standing.on_failed(key(1)), "the other one may still come about");
        assert!(standing.on_failed(key(2)));
    }

    #[test]
    fn repeated_immediate_losses_mark_the_relay_down() {
        let mut standing = RelayHealth::default();
        for round in 1..=3 {
            standing.on_up(key(1), epoch(1));
            assert_eq!(standing.on_lost(key(1), false), round == 3);
        }
        // A lane that keeps trying does not mask the failures.
        let mut standing = RelayHealth::default();
        standing.on_connecting(key(9));
        for round in 1..=3 {
            standing.on_connecting(key(1));
            assert_eq!(standing.on_failed(key(1)), round == 3);
        }
    }

    #[test]
    fn failures_between_healthy_connections_do_not_add_up() {
        let mut health = RelayHealth::default();
        health.on_connecting(key(9));
        for _ in 0..2 * FAILURES_MAX {
            health.on_connecting(key(1));
            assert!(!health.on_failed(key(1)));
            health.on_up(key(1), epoch(1));
            health.on_finished(key(1));
        }
    }

    #[test]
    fn a_new_epoch_must_be_reported_to_all_lanes() {
        let mut standing = RelayHealth::default();
        assert_eq!(standing.new_epoch(epoch(1)), None);
        standing.on_up(key(1), epoch(1));
        standing.on_up(key(2), epoch(2));
        assert_eq!(standing.new_epoch(epoch(1)), None);
        standing.on_lost(key(1), true);
        assert_eq!(standing.new_epoch(epoch(1)), Some(epoch(2)));
        assert_eq!(standing.new_epoch(epoch(2)), None);
        standing.on_up(key(1), epoch(3));
        assert_eq!(standing.new_epoch(epoch(1)), None);
    }
}
