//! Virtual time and device clocks.

use core::fmt;
use core::ops::Add;
use core::time::Duration;

use tortalk_model::{MonoMillis, Now, UnixMillis};

/// True wall-clock time at the start of a simulation.
pub const START: UnixMillis = UnixMillis(1_800_000_000_000);
/// Initial value of monotonic clocks. Non-zero, as on any running host.
const MONO_START_MS: u64 = 1_000;

/// One second, minute, hour and day in milliseconds.
pub const SECOND: u64 = 1_000;
/// See [`SECOND`].
pub const MINUTE: u64 = 60 * SECOND;
/// See [`SECOND`].
pub const HOUR: u64 = 60 * MINUTE;
/// See [`SECOND`].
pub const DAY: u64 = 24 * HOUR;

/// Milliseconds of virtual time since the start of the simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct Moment(pub u64);

impl Moment {
    /// Returns the true wall-clock time.
    pub const fn wall(self) -> UnixMillis {
        UnixMillis(START.0 + self.0)
    }

    /// Returns the reading of a monotonic clock that has never paused during a suspend.
    pub const fn mono(self) -> MonoMillis {
        MonoMillis(MONO_START_MS + self.0)
    }

    /// Inverse of `mono`. A deadline that never comes maps to the far future.
    pub const fn of_mono(mono: MonoMillis) -> Self {
        Self(mono.0.saturating_sub(MONO_START_MS))
    }

    /// Returns the milliseconds since an earlier moment.
    pub const fn since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

impl Add<u64> for Moment {
    type Output = Self;

    fn add(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }
}

impl Add<Duration> for Moment {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        self + u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
    }
}

impl fmt::Display for Moment {
    /// Formats as days, hours, minutes, seconds and milliseconds.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = self.0;
        write!(
            f,
            "{}d{:02}:{:02}:{:02}.{:03}",
            ms / DAY,
            ms / HOUR % 24,
            ms / MINUTE % 60,
            ms / SECOND % 60,
            ms % SECOND
        )
    }
}

/// A device's clocks: the wall clock's offset and drift, and the time its monotonic clock has
/// skipped.
#[derive(Debug, Clone, Copy, Default)]
pub struct Clock {
    offset_ms: i64,
    /// Drift, in parts per million.
    drift: i64,
    since: Moment,
    /// Milliseconds of suspend that the monotonic clock did not count.
    skipped_ms: u64,
}

impl Clock {
    /// Returns the readings of both clocks.
    pub fn now(&self, at: Moment) -> Now {
        let wall = UnixMillis(at.wall().0.saturating_add_signed(self.offset_at(at)));
        Now { wall, mono: MonoMillis(at.mono().0.saturating_sub(self.skipped_ms)) }
    }

    /// Returns the moment at which the monotonic clock reaches `mono`, assuming no further pauses.
    pub const fn moment_of(&self, mono: MonoMillis) -> Moment {
        Moment::of_mono(MonoMillis(mono.0.saturating_add(self.skipped_ms)))
    }

    /// Pauses the monotonic clock for `ms`, as some systems do during a suspend.
    pub const fn skip(&mut self, ms: u64) {
        self.skipped_ms = self.skipped_ms.saturating_add(ms);
    }

    /// Sets the wall clock's offset from true time.
    pub const fn set(&mut self, at: Moment, offset_ms: i64) {
        self.offset_ms = offset_ms;
        self.since = at;
    }

    /// Sets the drift, in parts per million.
    pub fn drift(&mut self, at: Moment, drift: i64) {
        self.offset_ms = self.offset_at(at);
        self.since = at;
        self.drift = drift;
    }

    /// Returns the offset from true time, in milliseconds.
    pub fn offset_at(&self, at: Moment) -> i64 {
        let gone = i64::try_from(at.since(self.since)).unwrap_or(i64::MAX);
        self.offset_ms.saturating_add(gone.saturating_mul(self.drift) / 1_000_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_off_and_drifts() {
        let mut clock = Clock::default();
        clock.set(Moment(0), -5_000);
        clock.drift(Moment(0), 100);
        assert_eq!(clock.offset_at(Moment(DAY)), -5_000 + 8_640);
        clock.drift(Moment(DAY), 0);
        assert_eq!(clock.offset_at(Moment(2 * DAY)), 3_640);
        assert_eq!(clock.now(Moment(DAY)).mono, Moment(DAY).mono());
    }

    #[test]
    fn monotonic_clock_may_skip_a_suspend() {
        let mut clock = Clock::default();
        clock.skip(HOUR);
        let now = clock.now(Moment(3 * HOUR));
        assert_eq!(now.mono, Moment(2 * HOUR).mono());
        assert_eq!(now.wall, Moment(3 * HOUR).wall());
        assert_eq!(clock.moment_of(now.mono), Moment(3 * HOUR));
        assert_eq!(clock.moment_of(MonoMillis(u64::MAX)), Moment::of_mono(MonoMillis(u64::MAX)));
    }

    #[test]
    fn moments_read_well() {
        assert_eq!(
            Moment(DAY + 2 * HOUR + 3 * MINUTE + 4 * SECOND + 5).to_string(),
            "1d02:03:04.005"
        );
    }
}
