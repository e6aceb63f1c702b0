//! Beacon counters for diagnostics.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use super::SocketKey;

/// Maximum tracked sockets. More than a host has networks.
const COUNTED_MAX: usize = 256;

/// Beacon counters of one socket since the node started.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BeaconCount {
    /// The interface.
    pub interface: String,
    /// True for an IPv6 socket.
    pub over_ipv6: bool,
    /// Beacons that the OS accepted for sending.
    pub sent: u64,
    /// Sends that failed.
    pub failed: u64,
    /// Beacons received from other nodes.
    pub heard: u64,
    /// Time since the last beacon was received.
    pub heard_ago: Option<Duration>,
}

/// Beacon counters of all sockets.
#[derive(Debug, Default)]
pub(super) struct Counts(Mutex<BTreeMap<SocketKey, Count>>);

#[derive(Debug, Default, Clone, Copy)]
struct Count {
    sent: u64,
    failed: u64,
    heard: u64,
    last_heard: Option<Instant>,
}

impl Counts {
    pub(super) fn record_sent(&self, key: &SocketKey) {
        self.change(key, |count| count.sent += 1);
    }

    pub(super) fn record_failed(&self, key: &SocketKey) {
        self.change(key, |count| count.failed += 1);
    }

    pub(super) fn record_received(&self, key: &SocketKey) {
        self.change(key, |count| {
            count.heard += 1;
            count.last_heard = Some(Instant::now());
        });
    }

    pub(super) fn snapshot(&self, key: &SocketKey) -> BeaconCount {
        let count = self.lock().get(key).copied().unwrap_or_default();
        BeaconCount {
            interface: key.interface().to_owned(),
            over_ipv6: matches!(key, SocketKey::V6 { .. }),
            sent: count.sent,
            failed: count.failed,
            heard: count.heard,
            heard_ago: count.last_heard.map(|at| at.elapsed()),
        }
    }

    fn change(&self, key: &SocketKey, change: impl FnOnce(&mut Count)) {
        let mut counts = self.lock();
        if !counts.contains_key(key) && counts.len() >= COUNTED_MAX {
            // A laptop accumulates stale networks. Start over with the current ones.
            counts.clear();
        }
        change(counts.entry(key.clone()).or_default());
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<SocketKey, Count>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
