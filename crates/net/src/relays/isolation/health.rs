//! Derives a relay's availability and database epoch from its isolated connections.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::Epoch;

use super::stream::StreamKey;

/// After this many consecutive failures the relay is considered down, even if other lanes are still
/// trying.
const FAILURES_MAX: u32 = 3;

/// The state of each stream key's connection.
#[derive(Debug, Default)]
pub(super) struct Standing {
    /// The connected lanes and the epoch reported to each.
    up: BTreeMap<StreamKey, Epoch>,
    trying: BTreeSet<StreamKey>,
    /// Failed or immediately lost connections since the last healthy one.
    failures: u32,
}

impl Standing {
    pub(super) fn tries(&mut self, key: StreamKey) {
        self.trying.insert(key);
    }

    pub(super) fn is_up(&mut self, key: StreamKey, epoch: Epoch) {
        self.trying.remove(&key);
        self.up.insert(key, epoch);
    }

    /// Records a lost connection. Returns true if the relay is down, which a single loss does not
    /// prove.
    pub(super) fn lost(&mut self, key: StreamKey, did_well: bool) -> bool {
        self.up.remove(&key);
        self.failures = if did_well { 0 } else { self.failures + 1 };
        self.up.is_empty() && self.failures >= FAILURES_MAX
    }

    /// Records a failed attempt. Returns true if the relay is down: no lane is connected or about
    /// to be.
    // req: TOR-56
    pub(super) fn failed(&mut self, key: StreamKey) -> bool {
        self.trying.remove(&key);
        self.failures += 1;
        self.up.is_empty() && (self.trying.is_empty() || self.failures >= FAILURES_MAX)
    }

    /// Records that a lane is idle.
    pub(super) fn rests(&mut self, key: StreamKey) {
        self.trying.remove(&key);
        self.up.remove(&key);
    }

    /// Returns a new epoch if it was reported to all connected lanes.
    pub(super) fn another_life(&self, known: Epoch) -> Option<Epoch> {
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
    fn a_relay_is_away_when_nobody_is_connected_and_nobody_can_be() {
        let mut standing = Standing::default();
        standing.is_up(key(1), epoch(1));
        standing.is_up(key(2), epoch(1));
        for _ in 0..9 {
            assert!(!standing.lost(key(1), false), "the other one is there");
            standing.tries(key(1));
            assert!(!standing.failed(key(1)));
        }
        assert!(!standing.lost(key(2), true), "a loss alone says nothing");
        standing.tries(key(1));
        standing.tries(key(2));
        assert!(!standing.failed(key(1)), "the other one may still come about");
        assert!(standing.failed(key(2)));
    }

    #[test]
    fn it_is_away_too_when_all_are_lost_at_once_again_and_again() {
        let mut standing = Standing::default();
        for round in 1..=3 {
            standing.is_up(key(1), epoch(1));
            assert_eq!(standing.lost(key(1), false), round == 3);
        }
        // A lane that keeps trying does not mask the failures.
        let mut standing = Standing::default();
        standing.tries(key(9));
        for round in 1..=3 {
            standing.tries(key(1));
            assert_eq!(standing.failed(key(1)), round == 3);
        }
    }

    #[test]
    fn another_life_is_one_that_all_are_told_of() {
        let mut standing = Standing::default();
        assert_eq!(standing.another_life(epoch(1)), None);
        standing.is_up(key(1), epoch(1));
        standing.is_up(key(2), epoch(2));
        assert_eq!(standing.another_life(epoch(1)), None);
        standing.lost(key(1), true);
        assert_eq!(standing.another_life(epoch(1)), Some(epoch(2)));
        assert_eq!(standing.another_life(epoch(2)), None);
        standing.is_up(key(1), epoch(3));
        assert_eq!(standing.another_life(epoch(1)), None);
    }
}
