//! Reconnect backoff.

use std::time::Duration;

use tortalk_model::Backoff;
use tortalk_model::entropy::Entropy as _;
use tortalk_profile::entropy::OsEntropy;

use super::Times;

/// Exponential backoff with jitter. The delay doubles on each attempt and is scaled by a random
/// 50–100 %, so that clients do not all reconnect at once.
#[derive(Debug)]
pub(super) struct Waits {
    backoff: Backoff,
    steady: Duration,
    previous: Option<Duration>,
}

impl Waits {
    pub(super) const fn new(times: &Times) -> Self {
        let backoff = Backoff::new(times.wait_min, times.wait_max);
        Self { backoff, steady: times.steady, previous: None }
    }

    /// Returns the delay after a connection that was up for `up`. A stable connection resets the
    /// backoff.
    pub(super) fn after(&mut self, up: Duration) -> Duration {
        if up >= self.steady {
            self.previous = None;
        }
        self.draw()
    }

    /// Returns the next delay.
    pub(super) fn draw(&mut self) -> Duration {
        let wait = self.backoff.after(self.previous);
        self.previous = Some(wait);
        let random = f64::from(u32::from_be_bytes(OsEntropy.bytes())) / f64::from(u32::MAX);
        wait.mul_f64(0.5 + random / 2.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_double_up_to_the_longest_and_begin_anew_after_a_steady_time() {
        let mut waits = Waits::new(&Times::USUAL);
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] {
            let wait = waits.after(Duration::from_millis(4_999));
            let whole = Duration::from_secs(seconds);
            assert!(whole / 2 <= wait && wait <= whole, "{wait:?} of {whole:?}");
        }
        assert!(waits.after(Duration::from_secs(5)) <= Duration::from_secs(1));
    }

    #[test]
    fn waits_differ() {
        let times = Times { wait_min: Times::USUAL.wait_max, ..Times::USUAL };
        let drawn: Vec<Duration> = (0..8).map(|_| Waits::new(&times).draw()).collect();
        assert!(drawn.iter().any(|wait| *wait != drawn[0]));
    }
}
