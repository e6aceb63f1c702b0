//! Comparison of stored times with a wall clock that may have been changed.

use core::time::Duration;

use tortalk_model::UnixMillis;

/// Returns true if `time` has elapsed since `since`, or if the clock was set back.
pub fn has_passed(since: UnixMillis, time: Duration, now: UnixMillis) -> bool {
    now >= since.saturating_add(time) || now < since
}
