//! Measurement of stalls: time in which a message could move but does not.

use core::fmt;

use crate::time::{Moment, SECOND};

/// Maximum stall while a link to the recipient is open.
pub const BY_LINK_MAX_MS: u64 = 2 * SECOND;
/// Maximum stall while any route is available.
pub const BY_ANY_MAX_MS: u64 = 10 * SECOND;

/// A message's longest stalls, in milliseconds; `None` if no such route was ever available.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct StallTimes {
    /// While a link to the recipient was open.
    pub by_link: Option<u64>,
    /// While any route was available.
    pub by_any: Option<u64>,
}

impl StallTimes {
    /// Returns true if both stalls are within their limits.
    pub fn is_in_time(self) -> bool {
        self.by_link.is_none_or(|ms| ms <= BY_LINK_MAX_MS)
            && self.by_any.is_none_or(|ms| ms <= BY_ANY_MAX_MS)
    }
}

impl fmt::Display for StallTimes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time =
            |ms: Option<u64>| ms.map_or_else(|| "never".to_owned(), |ms| Moment(ms).to_string());
        write!(f, "{} with a link open, {} with any path", time(self.by_link), time(self.by_any))
    }
}

/// The routes available to a message at one moment.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct OpenRoutes {
    pub(crate) link: bool,
    /// Any route other than a link.
    pub(crate) other: bool,
}

/// Stall tracker for a message that has not reached its recipient.
#[derive(Debug, Default)]
pub(crate) struct StallTracker {
    /// The relay that holds it, if any.
    at: Option<usize>,
    by_link: IntervalTracker,
    by_any: IntervalTracker,
}

impl StallTracker {
    /// Records the message's location and the routes available from now on.
    pub(crate) fn observe(&mut self, at: Option<usize>, open: OpenRoutes, now: Moment) {
        if core::mem::replace(&mut self.at, at) != at {
            self.moved(now);
        }
        self.by_link.observe(open.link, now);
        self.by_any.observe(open.link || open.other, now);
    }

    /// Ends the current stall, because the message has moved or is no longer awaited.
    pub(crate) fn moved(&mut self, now: Moment) {
        self.by_link.observe(false, now);
        self.by_any.observe(false, now);
    }

    pub(crate) fn waited(&self, now: Moment) -> StallTimes {
        StallTimes { by_link: self.by_link.longest(now), by_any: self.by_any.longest(now) }
    }
}

/// Tracks the longest uninterrupted interval in which a route was available.
#[derive(Debug, Default)]
struct IntervalTracker {
    since: Option<Moment>,
    longest: Option<u64>,
}

impl IntervalTracker {
    fn observe(&mut self, is_open: bool, now: Moment) {
        match self.since {
            None if is_open => self.since = Some(now),
            Some(_) if !is_open => {
                self.longest = self.longest(now);
                self.since = None;
            }
            _ => {}
        }
    }

    fn longest(&self, now: Moment) -> Option<u64> {
        self.longest.max(self.since.map(|since| now.since(since)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINK: OpenRoutes = OpenRoutes { link: true, other: false };
    const OTHER: OpenRoutes = OpenRoutes { link: false, other: true };
    const NONE: OpenRoutes = OpenRoutes { link: false, other: false };

    #[test]
    fn the_longest_time_without_a_break_counts() {
        let mut still = StallTracker::default();
        assert_eq!(still.waited(Moment(5)), StallTimes::default());
        still.observe(None, OTHER, Moment(10));
        still.observe(None, LINK, Moment(14));
        still.observe(None, OTHER, Moment(15));
        let waited = still.waited(Moment(19));
        assert_eq!(waited, StallTimes { by_link: Some(1), by_any: Some(9) });
        still.observe(None, NONE, Moment(20));
        still.observe(None, LINK, Moment(100));
        still.observe(None, NONE, Moment(103));
        let waited = still.waited(Moment(500));
        assert_eq!(waited, StallTimes { by_link: Some(3), by_any: Some(10) });
    }

    #[test]
    fn stall_restarts_when_message_reaches_a_relay() {
        let mut still = StallTracker::default();
        still.observe(None, OTHER, Moment(0));
        still.observe(Some(0), OTHER, Moment(8));
        still.moved(Moment(15));
        assert_eq!(still.waited(Moment(99)).by_any, Some(8));
    }

    #[test]
    fn each_route_has_its_limit() {
        let in_time = |by_link, by_any| StallTimes { by_link, by_any }.is_in_time();
        assert!(in_time(None, None) && in_time(Some(2_000), Some(10_000)));
        assert!(!in_time(Some(2_001), Some(2_001)) && !in_time(None, Some(10_001)));
    }
}
