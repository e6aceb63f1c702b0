//! The node's wall clock and monotonic clock. No other module reads the time.

mod system;

use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use tokio::sync::watch;
use tortalk_model::{MonoMillis, Now, UnixMillis};

/// The wall clock and the monotonic clock. Clones share their state.
///
/// Production binaries never shift them. Conformance targets do (spec/annex-targets.md, section 5),
/// so that tests need not wait for weeks.
#[derive(Debug, Clone)]
pub struct Clock {
    /// The start time on the system clock that keeps running during suspend.
    start: Duration,
    shift: Arc<watch::Sender<ClockOffset>>,
}

/// Offsets from the system clocks, in milliseconds.
#[derive(Debug, Clone, Copy, Default)]
pub struct ClockOffset {
    wall: i64,
    mono: u64,
}

impl Default for Clock {
    fn default() -> Self {
        Self::system()
    }
}

impl Clock {
    /// Returns the system clocks. The monotonic clock starts at 0.
    pub fn system() -> Self {
        Self { start: system::uptime(), shift: Arc::new(watch::Sender::default()) }
    }

    /// Sets the wall clock. The monotonic clock is unaffected.
    pub fn set_wall(&self, wall: UnixMillis) {
        let wall = i64::try_from(wall.0).unwrap_or(i64::MAX);
        let system = i64::try_from(unix_now()).unwrap_or(i64::MAX);
        self.shift.send_modify(|shift| shift.wall = wall.saturating_sub(system));
    }

    /// Advances both clocks by `ms` milliseconds.
    pub fn advance(&self, ms: u64) {
        self.shift.send_modify(|shift| {
            shift.wall = shift.wall.saturating_add_unsigned(ms);
            shift.mono = shift.mono.saturating_add(ms);
        });
    }

    /// Reads both clocks.
    pub fn now(&self) -> Now {
        Now { wall: self.wall(), mono: self.mono() }
    }

    /// Returns the wall-clock time, as shown to the user.
    pub fn wall(&self) -> UnixMillis {
        UnixMillis(unix_now().saturating_add_signed(self.shift.borrow().wall))
    }

    /// The monotonic time, which includes time spent suspended.
    pub fn mono(&self) -> MonoMillis {
        let elapsed = u64::try_from(self.elapsed().as_millis()).unwrap_or(u64::MAX);
        MonoMillis(elapsed.saturating_add(self.shift.borrow().mono))
    }

    /// Returns the earliest instant at which `mono` is reached, capped at a day from now.
    pub fn instant(&self, mono: MonoMillis) -> Instant {
        const FAR: Duration = Duration::from_secs(24 * 3600);
        let mono = mono.0.saturating_sub(self.shift.borrow().mono);
        let wait = Duration::from_millis(mono).saturating_sub(self.elapsed());
        Instant::now() + wait.min(FAR)
    }

    fn elapsed(&self) -> Duration {
        system::uptime().saturating_sub(self.start)
    }

    /// While polled, notifies [`Clock::subscribe_jumps`] when the system clock is set or the host
    /// resumes from suspend. Stays pending on systems that report neither.
    pub async fn watch_system(&self) {
        system::watch_jumps(|| self.shift.send_modify(|_| {})).await;
    }

    /// Subscribes to clock jumps. Deadlines computed before a jump must be recomputed.
    pub fn subscribe_jumps(&self) -> watch::Receiver<ClockOffset> {
        self.shift.subscribe()
    }
}

/// Returns Unix time in milliseconds, or 0 if the clock is before 1970.
pub fn unix_now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or(Duration::ZERO);
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn set_wall_leaves_the_monotonic_clock_unchanged() {
        let clock = Clock::system();
        let before = clock.mono();
        clock.set_wall(UnixMillis(1_900_000_000_000));
        let now = clock.now();
        assert!((1_900_000_000_000..1_900_000_060_000).contains(&now.wall.0));
        assert!(now.mono.since(before) < Duration::from_secs(60));
    }

    #[tokio::test]
    async fn advance_notifies_and_expires_deadlines() {
        const DAY_MS: u64 = 24 * 3600 * 1000;
        let clock = Clock::system();
        let mut moves = clock.subscribe_jumps();
        let (then, wall) = (MonoMillis(clock.mono().0 + DAY_MS), clock.wall());
        assert!(clock.instant(then) > Instant::now() + Duration::from_secs(23 * 3600));
        clock.clone().advance(DAY_MS);
        moves.changed().await.unwrap();
        assert!(clock.instant(then) <= Instant::now());
        assert!(clock.mono() >= then && clock.wall().0 >= wall.0 + DAY_MS);
    }
}
