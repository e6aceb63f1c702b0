//! Decides when to order a certificate, and for which names. Times are seconds since 1970.
//!
//! A *renewal* asks for the names that the certificate has, and an *extension* for all of
//! `--domain`. Each has its own backoff, so that a lapsed name never delays the others.

use std::time::Duration;

use tortalk_model::{Backoff, MonoMillis, Now, entropy};

use super::order::OrderError;
use super::renewal_info::{ASK_INTERVAL_MAX, Advice};
use super::state::{PlacedOrder, State};
use crate::env::OsEntropy;

/// Backoff while the CA cannot be reached, as when the network is not up yet.
const NOT_PLACED_BACKOFF: Backoff = Backoff::new(Duration::from_secs(2), Duration::from_mins(10));
/// Backoff after a failed order. Let's Encrypt allows five failed checks of a name per hour.
const FAILED_BACKOFF: Backoff = Backoff::new(Duration::from_mins(2), Duration::from_hours(4));
/// Let's Encrypt suspends a name that keeps failing more often than once a day.
const EXTENSION_BACKOFF: Backoff = Backoff::new(Duration::from_mins(2), Duration::from_hours(24));
/// Minimum time between two certificates, or a third of a shorter life. Without it, a clock that is
/// far ahead would use up the five certificates that Let's Encrypt issues for a name per week.
/// It is also the time for which an unfinished order is resumed.
const ORDER_INTERVAL_MIN: Duration = Duration::from_hours(2 * 24);
/// The longest limit of Let's Encrypt lasts a week.
const RETRY_AFTER_MAX: Duration = Duration::from_hours(7 * 24);

/// The certificate in use.
pub(super) struct Issued {
    pub(super) from: u64,
    pub(super) until: u64,
    /// Those of `--domain` that it is valid for, sorted.
    pub(super) names: Vec<String>,
}

pub(super) struct Schedule {
    pub(super) state: State,
    pub(super) issued: Option<Issued>,
    renewal: Retry,
    extension: Retry,
}

/// The relay's own backoff. A restart ends it, because an operator restarts after a repair.
#[derive(Default)]
struct Retry {
    /// Consecutive failures: of orders that were not placed, and of the others.
    failures: [u32; 2],
    not_before: MonoMillis,
}

impl Schedule {
    pub(super) fn new(names: &[String], stored: State) -> Self {
        let mut names = names.to_vec();
        names.sort();
        names.dedup();
        // A CA's limits are those of certain names, but its advice is for the certificate.
        let state = match stored.names == names {
            true => stored,
            false => {
                State { names, advice: stored.advice, order: stored.order, ..State::default() }
            }
        };
        Self { state, issued: None, renewal: Retry::default(), extension: Retry::default() }
    }

    pub(super) fn install(&mut self, issued: Issued, identifier: Option<String>) {
        let known = self.state.advice.take();
        let known = known.filter(|advice| Some(&advice.certificate) == identifier.as_ref());
        let new = || Some(Advice { certificate: identifier?, ..Advice::default() });
        (self.state.advice, self.issued) = (known.or_else(new), Some(issued));
    }

    pub(super) fn is_failing(&self) -> bool {
        self.renewal.failures != [0; 2] || self.extension.failures != [0; 2]
    }

    /// Returns the end of the CA's `Retry-After`, unless it is over.
    pub(super) fn retry_at(&self, now: u64) -> Option<u64> {
        Some(self.state.retry_at).filter(|time| is_ahead(*time, now, RETRY_AFTER_MAX))
    }

    /// Returns the advice if it is time to ask for it again.
    pub(super) fn outdated_advice(&mut self, now: u64) -> Option<&mut Advice> {
        let is_valid = self.issued.as_ref().is_some_and(|issued| now <= issued.until);
        let may_ask = is_valid && self.retry_at(now).is_none();
        self.state
            .advice
            .as_mut()
            .filter(|it| may_ask && !is_ahead(it.ask_at, now, ASK_INTERVAL_MAX))
    }

    /// Once the CA and this host's clock agree that a certificate is new, later advice is followed
    /// at once, as before a revocation.
    pub(super) fn weigh_advice(&mut self, now: u64) {
        let is_advised = self.state.advice.as_ref().is_some_and(|advice| advice.window.is_some());
        if is_advised && now < self.renewal_period().0 {
            self.state.fresh_until = 0;
        }
    }

    /// Returns the names to order now.
    pub(super) fn due(&self, now: Now) -> Option<Vec<String>> {
        let (all, covered, seconds) = (&self.state.names, self.covered(), now.wall.0 / 1_000);
        if self.retry_at(seconds).is_some() {
            return None;
        }
        if self.is_extension(all) && self.extension.not_before <= now.mono {
            return Some(all.clone());
        }
        let is_fresh = is_ahead(self.state.fresh_until, seconds, ORDER_INTERVAL_MIN);
        let is_due = covered.is_empty() || !is_fresh && self.renewal_period().0 <= seconds;
        let names = if covered.is_empty() { all } else { covered };
        (is_due && self.renewal.not_before <= now.mono).then(|| names.to_vec())
    }

    /// Returns the unfinished order, if it is recent and has none but these names.
    pub(super) fn resumable(&self, names: &[String], now: u64) -> Option<&PlacedOrder> {
        self.state.order.as_ref().filter(|order| {
            order.placed_at.abs_diff(now) < ORDER_INTERVAL_MIN.as_secs()
                && order.names.iter().all(|name| names.contains(name))
        })
    }

    /// Returns the other names of an order, if they should get a certificate without the refused
    /// ones. A name that still works is given until the end of the renewal period to recover.
    pub(super) fn without(
        &mut self,
        names: &[String],
        refused: &[String],
        now: Now,
    ) -> Option<Vec<String>> {
        let others = Vec::from_iter(names.iter().filter(|name| !refused.contains(name)).cloned());
        let gains_name = others.iter().any(|name| !self.covered().contains(name));
        let loses_name = refused.iter().any(|name| self.covered().contains(name));
        let is_late = self.renewal_period().1 <= now.wall.0 / 1_000;
        let is_needed = gains_name || loses_name && is_late;
        if others.is_empty() || others.len() == names.len() || !is_needed {
            return None;
        }
        self.extension.fail(true, EXTENSION_BACKOFF, Duration::MAX, now);
        Some(others)
    }

    /// Records that the installed certificate was obtained just now.
    pub(super) fn succeeded(&mut self, now: Now) {
        let life = self.issued.as_ref().map_or(0, |it| it.until.saturating_sub(it.from));
        let interval = ORDER_INTERVAL_MIN.min(Duration::from_secs(life / 3));
        self.state.fresh_until = now.wall.0 / 1_000 + interval.as_secs();
        // A certificate that lacks ordered names must not be ordered again at once.
        if self.covered().is_empty() {
            self.renewal.fail(true, FAILED_BACKOFF, Duration::MAX, now);
            return;
        }
        self.renewal = Retry::default();
        if self.covered() == self.state.names {
            self.extension = Retry::default();
        } else if self.extension.not_before <= now.mono {
            self.extension.fail(true, EXTENSION_BACKOFF, Duration::MAX, now);
        }
    }

    /// Records a failed order, and returns the time until it is tried again.
    pub(super) fn failed(&mut self, names: &[String], error: &OrderError, now: Now) -> Duration {
        let seconds = now.wall.0 / 1_000;
        let asked = error.retry_after.unwrap_or_default().min(RETRY_AFTER_MAX);
        self.state.retry_at = error.retry_after.map_or(0, |_| seconds + asked.as_secs());
        let wait = if self.is_extension(names) {
            self.extension.fail(error.is_counted, EXTENSION_BACKOFF, Duration::MAX, now)
        } else {
            let left = self.renewal_period().1.saturating_sub(seconds);
            let most = if left > 0 { Duration::from_secs(left) } else { Duration::MAX };
            self.renewal.fail(error.is_counted, FAILED_BACKOFF, most, now)
        };
        wait.max(asked)
    }

    /// Ends every wait that the CA has not demanded.
    pub(super) fn end_waits(&mut self) {
        (self.renewal.not_before, self.extension.not_before) = Default::default();
        self.state.fresh_until = 0;
        self.state.advice.iter_mut().for_each(|advice| advice.ask_at = 0);
    }

    fn covered(&self) -> &[String] {
        self.issued.as_ref().map_or(&[], |issued| &issued.names)
    }

    fn is_extension(&self, names: &[String]) -> bool {
        !self.covered().is_empty() && names.iter().any(|name| !self.covered().contains(name))
    }

    /// Returns the times at which to renew, and by which to have renewed. Without advice, a third
    /// and a sixth of the certificate's life are left then.
    pub(super) fn renewal_period(&self) -> (u64, u64) {
        let Some(Issued { from, until, .. }) = self.issued else { return (0, 0) };
        let before_end = |part| until - until.saturating_sub(from) / part;
        match self.state.advice {
            Some(Advice { renew_at: Some(time), window: Some((_, end)), .. }) => {
                (time.min(before_end(20)), end.min(before_end(20)))
            }
            _ => (before_end(3), before_end(6)),
        }
    }
}

impl Retry {
    /// Starts the next wait, of at most `most`, and returns it.
    fn fail(&mut self, is_counted: bool, backoff: Backoff, most: Duration, now: Now) -> Duration {
        let backoff = if is_counted { backoff } else { NOT_PLACED_BACKOFF };
        let failures = &mut self.failures[usize::from(is_counted)];
        let ([random], wait) = (entropy::array(&mut OsEntropy), backoff.nth(*failures));
        let wait = most.min(wait + wait * u32::from(random) / (4 * 255));
        (*failures, self.not_before) = (failures.saturating_add(1), now.mono + wait);
        wait
    }
}

/// A time more than twice `most` ahead was taken from a clock that has been corrected since.
fn is_ahead(time: u64, now: u64, most: Duration) -> bool {
    now < time && time - now <= 2 * most.as_secs()
}

#[cfg(test)]
mod tests;
