//! Time types. Protocol code never reads a clock; the caller passes the time in.

use core::fmt;
use core::ops::Add;
use core::time::Duration;

/// Wall-clock time in milliseconds since 1970-01-01T00:00:00Z.
///
/// Wall clocks can be wrong, can jump, and are controlled by their owner. Timers use
/// [`MonoMillis`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct UnixMillis(pub u64);

impl UnixMillis {
    /// Adds `duration`, saturating at the maximum.
    #[must_use]
    pub const fn saturating_add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(duration.as_millis() as u64))
    }

    /// Subtracts `duration`, saturating at the Unix epoch.
    #[must_use]
    pub const fn saturating_sub(self, duration: Duration) -> Self {
        Self(self.0.saturating_sub(duration.as_millis() as u64))
    }

    /// Returns true for a time before 2020, which comes from a clock that has lost its setting.
    pub const fn is_unset(self) -> bool {
        self.0 < 1_577_836_800_000
    }

    /// Rounds up to a whole hour, as required for expiries (ENV-04).
    #[must_use]
    pub const fn ceil_to_hour(self) -> Self {
        const HOUR: u64 = 3_600_000;
        match self.0.checked_next_multiple_of(HOUR) {
            Some(hour) => Self(hour),
            None => Self(u64::MAX - u64::MAX % HOUR),
        }
    }
}

impl fmt::Display for UnixMillis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ms", self.0)
    }
}

/// Monotonic time in milliseconds from an arbitrary origin.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct MonoMillis(pub u64);

impl MonoMillis {
    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later.
    #[must_use]
    pub const fn since(self, earlier: Self) -> Duration {
        Duration::from_millis(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for MonoMillis {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(duration.as_millis() as u64))
    }
}

/// A simultaneous reading of both clocks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Now {
    /// Wall-clock time, for timestamps visible to users and other nodes.
    pub wall: UnixMillis,
    /// Monotonic time, for all timers.
    pub mono: MonoMillis,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_rounds_up_to_hours_and_saturates() {
        assert_eq!(UnixMillis(1).ceil_to_hour(), UnixMillis(3_600_000));
        assert_eq!(UnixMillis(3_600_000).ceil_to_hour(), UnixMillis(3_600_000));
        assert_eq!(UnixMillis(u64::MAX).ceil_to_hour().0 % 3_600_000, 0);
        assert_eq!(UnixMillis(5).saturating_sub(Duration::from_secs(1)), UnixMillis(0));
        assert_eq!(MonoMillis(5).since(MonoMillis(9)), Duration::ZERO);
    }
}
