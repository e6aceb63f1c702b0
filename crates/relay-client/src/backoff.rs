//! Timeouts and backoff.

use core::time::Duration;

use tortalk_model::Backoff;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::relay::{PROMPT_RECONNECTS, RECONNECT_WAIT_MAX};

/// The timeouts and delays of a client, which depend on the path to the relay.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Timing {
    /// The timeout for a call, or for a stream's response to one of our messages.
    pub call: Duration,
    /// The time in which the relay must end a stream that we have half-closed.
    pub close: Duration,
    /// The initial backoff. It doubles on each attempt.
    pub backoff_min: Duration,
    /// The maximum backoff.
    pub backoff_max: Duration,
    /// A connection or stream that lasted this long resets the backoff.
    pub stable_after: Duration,
}

impl Timing {
    /// The values for a direct connection.
    pub const DEFAULT: Self = Self {
        call: Duration::from_secs(30),
        close: Duration::from_secs(1),
        backoff_min: Duration::from_secs(1),
        backoff_max: Duration::from_secs(60),
        stable_after: Duration::from_secs(5),
    };
}

/// Exponential backoff with jitter. The delay doubles on each attempt and is scaled by a random
/// 50–100 %, so that clients do not all reconnect at once.
#[derive(Debug, Clone)]
pub struct ReconnectBackoff {
    backoff: Backoff,
    /// The backoff of the first attempts.
    prompt: Backoff,
    stable_after: Duration,
    previous: Option<Duration>,
    attempts: u32,
}

impl ReconnectBackoff {
    /// Creates a backoff that starts at its shortest delay.
    pub const fn new(times: &Timing) -> Self {
        let backoff = Backoff::new(times.backoff_min, times.backoff_max);
        Self {
            backoff,
            prompt: backoff,
            stable_after: times.stable_after,
            previous: None,
            attempts: 0,
        }
    }

    /// Creates the backoff of a connection without Tor, whose first attempts are prompt.
    // req: RLC-41
    pub fn for_direct_connection(times: &Timing) -> Self {
        let limit = RECONNECT_WAIT_MAX.min(times.backoff_max).max(times.backoff_min);
        Self { prompt: Backoff::new(times.backoff_min, limit), ..Self::new(times) }
    }

    /// Returns the delay after a connection that was up for `up`. A stable connection resets the
    /// backoff.
    pub fn delay_after(&mut self, up: Duration, entropy: &mut dyn Entropy) -> Duration {
        if up >= self.stable_after {
            self.reset();
        }
        self.next_delay(entropy)
    }

    /// Makes the next delay the shortest.
    pub const fn reset(&mut self) {
        (self.previous, self.attempts) = (None, 0);
    }

    /// Returns the next delay.
    pub fn next_delay(&mut self, entropy: &mut dyn Entropy) -> Duration {
        let backoff = if self.attempts < PROMPT_RECONNECTS { self.prompt } else { self.backoff };
        let wait = backoff.after(self.previous);
        (self.previous, self.attempts) = (Some(wait), self.attempts.saturating_add(1));
        let random = u32::from(u16::from_be_bytes(entropy::array(entropy)));
        wait.saturating_mul(0x1_0000 + random) / 0x2_0000
    }
}

#[cfg(test)]
mod tests {
    use tortalk_testkit::Seeded;

    use super::*;

    #[test]
    fn delay_doubles_up_to_the_maximum_and_resets_after_a_stable_connection() {
        let (mut waits, entropy) = (ReconnectBackoff::new(&Timing::DEFAULT), &mut Seeded::new(1));
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] {
            let wait = waits.delay_after(Duration::from_millis(4_999), entropy);
            let whole = Duration::from_secs(seconds);
            assert!(whole / 2 <= wait && wait <= whole, "{wait:?} of {whole:?}");
        }
        assert!(waits.delay_after(Duration::from_secs(5), entropy) <= Duration::from_secs(1));
    }

    // req: RLC-41
    #[test]
    fn only_a_long_outage_or_tor_makes_a_connection_wait_long() {
        let entropy = &mut Seeded::new(1);
        let mut longest = |waits: &mut ReconnectBackoff, count| {
            (0..count).map(|_| waits.next_delay(entropy)).max().unwrap()
        };
        let mut direct = ReconnectBackoff::for_direct_connection(&Timing::DEFAULT);
        assert!(longest(&mut direct, PROMPT_RECONNECTS) <= RECONNECT_WAIT_MAX);
        assert!(longest(&mut direct, 3) >= Duration::from_secs(30));
        let mut through_tor = ReconnectBackoff::new(&Timing::DEFAULT);
        assert!(longest(&mut through_tor, 7) >= Duration::from_secs(30));
    }

    #[test]
    fn delays_are_jittered() {
        let times = Timing { backoff_min: Timing::DEFAULT.backoff_max, ..Timing::DEFAULT };
        let entropy = &mut Seeded::new(1);
        let drawn: Vec<Duration> =
            (0..8).map(|_| ReconnectBackoff::new(&times).next_delay(entropy)).collect();
        assert!(drawn.iter().any(|wait| *wait != drawn[0]));
    }
}
