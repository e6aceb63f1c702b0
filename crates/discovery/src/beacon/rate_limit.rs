//! Per-source and global rate limits for incoming beacons.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::{Duration, Instant};

/// Beacons accepted per second from one source address.
const PER_SOURCE_LIMIT: u32 = 10;
/// Beacons accepted per second in total.
const GLOBAL_LIMIT: u32 = 256;
/// Maximum tracked sources.
const SOURCES_MAX: usize = 256;
/// The length of the rate-limit window.
const WINDOW: Duration = Duration::from_secs(1);

/// A fixed-window rate limiter with one-second windows.
#[derive(Debug, Default)]
pub(super) struct BeaconRateLimiter {
    sources: BTreeMap<IpAddr, WindowCounter>,
    all: WindowCounter,
}

/// The number of beacons in the current window.
#[derive(Debug, Default, Clone, Copy)]
struct WindowCounter {
    since: Option<Instant>,
    number: u32,
}

impl WindowCounter {
    fn has_room(&self, limit: u32, now: Instant) -> bool {
        self.is_expired(now) || self.number < limit
    }

    fn add(&mut self, now: Instant) {
        if self.is_expired(now) {
            *self = Self { since: Some(now), number: 0 };
        }
        self.number += 1;
    }

    fn is_expired(&self, now: Instant) -> bool {
        self.since.is_none_or(|since| now.saturating_duration_since(since) >= WINDOW)
    }
}

impl BeaconRateLimiter {
    /// Returns true if another datagram from `source` is within the limits.
    ///
    /// If the table is full of active sources, new ones are rejected, because evicting an active
    /// source would reset its limit.
    pub(super) fn admit(&mut self, source: IpAddr, now: Instant) -> bool {
        // req: DSC-21
        if !self.all.has_room(GLOBAL_LIMIT, now) {
            return false;
        }
        if !self.sources.contains_key(&source) && self.sources.len() >= SOURCES_MAX {
            self.sources.retain(|_, count| !count.is_expired(now));
            // req: DSC-24
            if self.sources.len() >= SOURCES_MAX {
                return false;
            }
        }
        let count = self.sources.entry(source).or_default();
        // req: DSC-21
        if !count.has_room(PER_SOURCE_LIMIT, now) {
            return false;
        }
        count.add(now);
        self.all.add(now);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn source(number: u32) -> IpAddr {
        IpAddr::V4((0x0a00_0000 + number).into())
    }

    // req: DSC-21
    #[test]
    fn each_source_is_limited_to_ten_per_second() {
        let mut budget = BeaconRateLimiter::default();
        let start = Instant::now();
        assert_eq!((0..100).filter(|_| budget.admit(source(1), start)).count(), 10);
        assert!(budget.admit(source(2), start));
        assert!(!budget.admit(source(1), start + Duration::from_millis(999)));
        assert!(budget.admit(source(1), start + Duration::from_secs(1)));
    }

    // req: DSC-21
    #[test]
    fn all_sources_together_have_a_bound() {
        let mut budget = BeaconRateLimiter::default();
        let start = Instant::now();
        let admitted =
            (0..1000).filter(|&number| budget.admit(source(number % 100), start)).count();
        assert_eq!(admitted, 256);
    }

    // req: DSC-24
    #[test]
    fn sources_from_two_windows_do_not_overfill_the_table() {
        let (mut budget, start) = (BeaconRateLimiter::default(), Instant::now());
        for (ms, numbers) in [(0, 0..1), (999, 1..GLOBAL_LIMIT), (1000, 1000..2000)] {
            for number in numbers {
                budget.admit(source(number), start + Duration::from_millis(ms));
            }
        }
        assert_eq!(budget.sources.len(), SOURCES_MAX);
    }

    // req: DSC-24
    #[test]
    fn the_table_is_bounded_and_forgets_quiet_sources() {
        let mut budget = BeaconRateLimiter::default();
        let start = Instant::now();
        for second in 0..20 {
            let now = start + Duration::from_secs(second);
            for number in 0..2000 {
                budget.admit(source(second as u32 * 2000 + number), now);
            }
            assert!(budget.sources.len() <= SOURCES_MAX);
        }
        assert!(budget.admit(source(1_000_000), start + Duration::from_secs(21)));
    }
}
