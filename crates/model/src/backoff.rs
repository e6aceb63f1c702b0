//! Exponential backoff. Callers add their own jitter.

use core::time::Duration;

/// A sequence of delays that doubles from a first delay up to a maximum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Backoff {
    first: Duration,
    max: Duration,
}

impl Backoff {
    /// The sequence `first`, `2 × first`, `4 × first` and so on, capped at `max`.
    pub const fn new(first: Duration, max: Duration) -> Self {
        Self { first, max }
    }

    /// The delay that follows `previous`, or the first delay if there was none.
    pub fn after(self, previous: Option<Duration>) -> Duration {
        previous.map_or(self.first, |previous| previous.saturating_mul(2).min(self.max))
    }

    /// The delay at position `index` of the sequence, counted from 0.
    pub fn nth(self, index: u32) -> Duration {
        // The smallest `Duration` saturates after fewer than 128 doublings.
        (0..index.min(128)).fold(self.first, |delay, _| self.after(Some(delay)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delays_double_up_to_the_maximum() {
        let backoff = Backoff::new(Duration::from_secs(5), Duration::from_secs(60));
        let mut previous = None;
        for (index, seconds) in (0..).zip([5, 10, 20, 40, 60, 60]) {
            previous = Some(backoff.after(previous));
            assert_eq!(previous, Some(Duration::from_secs(seconds)));
            assert_eq!(previous, Some(backoff.nth(index)));
        }
    }

    #[test]
    fn delays_saturate_instead_of_overflowing() {
        let backoff = Backoff::new(Duration::from_nanos(1), Duration::MAX);
        assert_eq!(backoff.nth(u32::MAX), Duration::MAX);
    }
}
