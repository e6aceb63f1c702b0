//! Reconnect backoff.

use std::time::Duration;

use tortalk_model::Backoff;
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::relay::{PROMPT_RECONNECTS, RECONNECT_WAIT_MAX};
use tortalk_profile::entropy::OsEntropy;

use super::Timeouts;

/// Exponential backoff with jitter. The delay doubles on each attempt and is scaled by a random
/// 50–100 %, so that clients do not all reconnect at once.
#[derive(Debug)]
pub(super) struct ReconnectBackoff {
    backoff: Backoff,
    /// The backoff of the first attempts.
    prompt: Backoff,
    stable_after: Duration,
    previous: Option<Duration>,
    attempts: u32,
}

impl ReconnectBackoff {
    pub(super) const fn new(times: &Timeouts) -> Self {
        let backoff = Backoff::new(times.backoff_min, times.backoff_max);
        Self {
            backoff,
            prompt: backoff,
            stable_after: times.stable_after,
            previous: None,
            attempts: 0,
        }
    }

    /// Creates the backoff of a whole connection.
    // req: RLC-41
    pub(super) fn for_connection(times: &Timeouts, through_tor: bool) -> Self {
        let limit = if through_tor { times.backoff_max } else { RECONNECT_WAIT_MAX };
        let limit = limit.min(times.backoff_max).max(times.backoff_min);
        Self { prompt: Backoff::new(times.backoff_min, limit), ..Self::new(times) }
    }

    /// Returns the delay after a connection that was up for `up`. A stable connection resets the
    /// backoff.
    pub(super) fn delay_after(&mut self, up: Duration) -> Duration {
        if up >= self.stable_after {
            self.reset();
        }
        self.next_delay()
    }

    /// Makes the next delay the shortest.
    pub(super) const fn reset(&mut self) {
        (self.previous, self.attempts) = (None, 0);
    }

    /// Returns the next delay.
    pub(super) fn next_delay(&mut self) -> Duration {
        let backoff = if self.attempts < PROMPT_RECONNECTS { self.prompt } else { self.backoff };
        let wait = backoff.after(self.previous);
        (self.previous, self.attempts) = (Some(wait), self.attempts.saturating_add(1));
        let random = f64::from(u32::from_be_bytes(OsEntropy.bytes())) / f64::from(u32::MAX);
        wait.mul_f64(0.5 + random / 2.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delay_doubles_up_to_the_maximum_and_resets_after_a_stable_connection() {
        let mut waits = ReconnectBackoff::new(&Timeouts::DIRECT);
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] {
            let wait = waits.delay_after(Duration::from_millis(4_999));
            let whole = Duration::from_secs(seconds);
            assert!(whole / 2 <= wait && wait <= whole, "{wait:?} of {whole:?}");
        }
        assert!(waits.delay_after(Duration::from_secs(5)) <= Duration::from_secs(1));
    }

    // req: RLC-41
    #[test]
    fn only_a_long_outage_or_tor_makes_a_connection_wait_long() {
        let longest = |waits: &mut ReconnectBackoff, count| {
            (0..count).map(|_| waits.next_delay()).max().unwrap()
        };
        let mut direct = ReconnectBackoff::for_connection(&Timeouts::DIRECT, false);
        assert!(longest(&mut direct, PROMPT_RECONNECTS) <= RECONNECT_WAIT_MAX);
        assert!(longest(&mut direct, 3) >= Duration::from_secs(30));
        let mut through_tor = ReconnectBackoff::for_connection(&Timeouts::THROUGH_TOR, true);
        assert!(longest(&mut through_tor, 7) >= Duration::from_secs(30));
    }

    #[test]
    fn delays_are_jittered() {
        let times = Timeouts { backoff_min: Timeouts::DIRECT.backoff_max, ..Timeouts::DIRECT };
        let drawn: Vec<Duration> =
            (0..8).map(|_| ReconnectBackoff::new(&times).next_delay()).collect();
        assert!(drawn.iter().any(|wait| *wait != drawn[0]));
    }
}
