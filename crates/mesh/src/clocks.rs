//! Wall clocks: our own, which may be set while we run, and those of contacts.
//!
//! Timers use the monotonic clock and do not care. What is stored has times of
//! the wall clock, because it has to outlive the process: when to try again, when
//! 90 days are over. A clock that is set must neither stop that nor end it early.

use core::time::Duration;

use tortalk_model::{MonoMillis, Now, UnixMillis};

/// The wall clock was set when it moved this much more, or less, than time did.
const SET_BY_MS: u64 = 60_000;
/// The machine is looked at once a minute at least. After so much more it was asleep.
const ASLEEP_FOR: Duration = Duration::from_secs(150);
/// What the wall clock says about days gone by is believed after this time.
pub(crate) const STEADY_FOR: Duration = Duration::from_secs(3600);

/// Our wall clock as we have seen it run.
#[derive(Debug, Default)]
pub(crate) struct OwnClock {
    /// A moment since which it has not been set.
    since: Option<Now>,
    last_look: Option<MonoMillis>,
}

impl OwnClock {
    /// Whether the computer was asleep until now.
    pub(crate) fn has_woken(&mut self, now: MonoMillis) -> bool {
        self.last_look.replace(now).is_some_and(|last| now.since(last) >= ASLEEP_FOR)
    }

    /// Looks at the clock; by how many milliseconds it was set, if it was.
    pub(crate) fn look(&mut self, now: Now) -> Option<i64> {
        let since = *self.since.get_or_insert(now);
        let passed = i64::try_from(now.mono.since(since.mono).as_millis()).unwrap_or(i64::MAX);
        let set_by = offset_ms(now.wall, since.wall).saturating_sub(passed);
        if set_by.unsigned_abs() < SET_BY_MS {
            return None;
        }
        self.since = Some(now);
        Some(set_by)
    }

    /// Whether it has run for an hour without being set (GSP-37).
    pub(crate) fn is_steady(&self, now: Now) -> bool {
        self.since.is_some_and(|since| now.mono.since(since.mono) >= STEADY_FOR)
    }
}

/// What somebody's clock said, and when that was.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PeerClock {
    pub(crate) said: UnixMillis,
    pub(crate) at: MonoMillis,
}

impl PeerClock {
    /// What it says now: it has gone on since.
    pub(crate) fn now(self, now: Now) -> UnixMillis {
        self.said.saturating_add(now.mono.since(self.at))
    }
}

/// Whether this time has gone by; by a clock that was set back it has.
pub(crate) fn has_passed(since: UnixMillis, time: Duration, now: UnixMillis) -> bool {
    now >= since.saturating_add(time) || now < since
}

/// `theirs` minus `ours`, in milliseconds.
pub(crate) fn offset_ms(theirs: UnixMillis, ours: UnixMillis) -> i64 {
    let difference = i128::from(theirs.0) - i128::from(ours.0);
    i64::try_from(difference).unwrap_or(if difference < 0 { i64::MIN + 1 } else { i64::MAX })
}
