//! Deduplicated logging of store problems: one line when a problem starts, however often it recurs,
//! and one when it ends.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tortalk_model::MonoMillis;

/// A problem is over once it has not recurred for this long. Long enough that a relay at its limit
/// does not log again after every fetched message.
const OVER_AFTER: Duration = Duration::from_secs(60);

/// The active problems, each with the time it last occurred. Bounded by the number of distinct
/// messages in the code.
#[derive(Debug, Default)]
pub(crate) struct ProblemLog(Mutex<BTreeMap<String, MonoMillis>>);

impl ProblemLog {
    /// Logs a store failure.
    pub(crate) fn failed(&self, error: &impl std::fmt::Display, now: MonoMillis) {
        let line = format!("storage error: {error}");
        if self.is_new(&line, now) {
            tracing::error!("{line}");
        }
    }

    /// Logs a resource shortage that makes the relay accept less.
    pub(crate) fn shortage(&self, line: &str, now: MonoMillis) {
        if self.is_new(line, now) {
            tracing::warn!("{line}");
        }
    }

    /// Records a successful operation, and logs if all problems are over.
    pub(crate) fn succeeded(&self, now: MonoMillis) {
        if self.is_over(now) {
            tracing::info!("storage has recovered and is accepting messages again");
        }
    }

    fn is_new(&self, line: &str, now: MonoMillis) -> bool {
        self.lock().insert(line.to_owned(), now).is_none()
    }

    /// Forgets the problems that have stopped recurring. Returns true if that was the last one.
    pub(crate) fn is_over(&self, now: MonoMillis) -> bool {
        let mut wrong = self.lock();
        let before = wrong.len();
        wrong.retain(|_, seen| now.since(*seen) < OVER_AFTER);
        before > 0 && wrong.is_empty()
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, MonoMillis>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ongoing_problem_and_its_end_are_logged_once() {
        let notices = ProblemLog::default();
        let at = |seconds: u64| MonoMillis(seconds * 1_000);
        assert!(!notices.is_over(at(0)), "nothing was wrong");
        assert!(notices.is_new("full", at(0)));
        for second in 1..500 {
            // Some operations keep succeeding in between.
            assert!(!notices.is_over(at(second)) && !notices.is_new("full", at(second)));
        }
        assert!(notices.is_new("damaged", at(500)));
        assert!(!notices.is_over(at(559)));
        assert!(notices.is_over(at(560)) && !notices.is_over(at(561)));
        assert!(notices.is_new("full", at(562)));
    }
}
