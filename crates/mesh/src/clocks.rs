//! Tracking of wall clocks: our own, which can be changed at run time, and those of contacts.
//!
//! Timers use the monotonic clock and are unaffected. Stored times, such as the next retry or the
//! end of the 90 days, use the wall clock because they outlive the process. A clock jump must
//! neither stall them nor trigger them early.

use core::ops::Range;
use core::time::Duration;

use tortalk_mesh_io::keyring::Keyring;
use tortalk_model::{MonoMillis, Now, UnixMillis};
pub(crate) use tortalk_records::has_passed;

/// The most by which a card or a refusal can correct our idea of somebody's time.
pub(crate) const CLOCK_ERROR_MAX: Duration = Duration::from_secs(7 * 24 * 3600);

/// Drift between the wall and monotonic clocks that counts as a clock jump.
const JUMP_THRESHOLD_MS: u64 = 60_000;
/// A gap this long means that the host was suspended. The state machine is polled at least once a
/// minute.
const SUSPEND_THRESHOLD: Duration = Duration::from_secs(150);
/// How long the wall clock must run without a jump before it is trusted for long intervals.
const STEADY_FOR: Duration = Duration::from_secs(3600);

/// The time that suffices if the clock has also dated one of our keys a few days ago.
const STEADY_AGAIN_FOR: Duration = Duration::from_secs(5 * 60);
const EARLIER_VISIT: Range<Duration> =
    Duration::from_secs(26 * 3600)..Duration::from_secs(14 * 24 * 3600);

/// Detects jumps of the local wall clock and host suspension.
#[derive(Debug, Default)]
pub(crate) struct OwnClock {
    /// A reading since which the clock has not jumped.
    since: Option<Now>,
    last_poll: Option<MonoMillis>,
}

impl OwnClock {
    /// Returns true if the host has just resumed from suspend.
    pub(crate) fn has_woken(&mut self, now: MonoMillis) -> bool {
        self.last_poll.replace(now).is_some_and(|last| now.since(last) >= SUSPEND_THRESHOLD)
    }

    /// Returns the size in milliseconds of a clock jump, if there was one.
    pub(crate) fn detect_jump(&mut self, now: Now) -> Option<i64> {
        self.since.get_or_insert(now);
        self.pending_jump(now).inspect(|_| self.since = Some(now))
    }

    /// Returns the jump that [`Self::detect_jump`] would report.
    pub(crate) fn pending_jump(&self, now: Now) -> Option<i64> {
        let since = self.since?;
        let passed = i64::try_from(now.mono.since(since.mono).as_millis()).unwrap_or(i64::MAX);
        let set_by = offset_ms(now.wall, since.wall).saturating_sub(passed);
        (set_by.unsigned_abs() >= JUMP_THRESHOLD_MS).then_some(set_by)
    }

    /// Returns true if the clock has run long enough without a jump (GSP-37).
    pub(crate) fn is_steady(&self, now: Now, keyring: &Keyring) -> bool {
        self.since.is_some_and(|since| now.mono.since(since.mono) >= steady_after(now, keyring))
    }
}

/// Returns the running time after which the clock is trusted. A program that is opened for minutes
/// a day never runs for an hour, but its keys record the earlier visits.
pub(crate) fn steady_after(now: Now, keyring: &Keyring) -> Duration {
    let mut ages = keyring.sealing.iter().map(|key| now.wall.0.saturating_sub(key.not_before.0));
    let has_visited = ages.any(|age| EARLIER_VISIT.contains(&Duration::from_millis(age)));
    if has_visited { STEADY_AGAIN_FOR } else { STEADY_FOR }
}

/// A peer's reported time, and when it was received.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PeerClock {
    pub(crate) reported: UnixMillis,
    pub(crate) at: MonoMillis,
}

impl PeerClock {
    /// Extrapolates the peer's current time.
    pub(crate) fn now(self, now: Now) -> UnixMillis {
        self.reported.saturating_add(now.mono.since(self.at))
    }
}

/// `theirs` minus `ours`, in milliseconds.
pub(crate) fn offset_ms(theirs: UnixMillis, ours: UnixMillis) -> i64 {
    let difference = i128::from(theirs.0) - i128::from(ours.0);
    i64::try_from(difference).unwrap_or(if difference < 0 { i64::MIN + 1 } else { i64::MAX })
}
