//! Tracks if the state machine is in sync with the store, and the backoff after store failures.

use std::time::Duration;

use tortalk_model::{Backoff, MonoMillis};

/// The initial backoff after a failure. It doubles with each further failure.
const BACKOFF_MIN: Duration = Duration::from_secs(1);
const BACKOFF_MAX: Duration = Duration::from_secs(60);

/// The health of the state machine and the store.
#[derive(Debug)]
pub(crate) struct EngineHealth {
    machine: MeshState,
    /// The last store failure, if no write has succeeded since.
    failure: Option<StoreFailure>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MeshState {
    /// It contains uncommitted state and must be rebuilt.
    Stale,
    /// It has been built but not yet started.
    Fresh,
    /// It is in sync with the store.
    Running,
}

#[derive(Debug, Clone)]
struct StoreFailure {
    /// One line with the cause and the remedy.
    line: String,
    /// The end of the backoff. Until then links are rejected and only requests are attempted.
    until: MonoMillis,
    backoff: Duration,
}

impl EngineHealth {
    /// Returns the state for a newly built state machine.
    pub(crate) const fn new() -> Self {
        Self { machine: MeshState::Fresh, failure: None }
    }

    /// Returns true during the backoff after a store failure.
    pub(crate) fn is_broken(&self, now: MonoMillis) -> bool {
        self.failure.as_ref().is_some_and(|fault| now < fault.until)
    }

    /// Returns the store's current error, if any.
    pub(crate) fn failure(&self) -> Option<&str> {
        self.failure.as_ref().map(|fault| fault.line.as_str())
    }

    /// Returns the time of the next retry, or `None` if the state machine's own deadline applies.
    pub(crate) fn next_try(&self, now: MonoMillis) -> Option<MonoMillis> {
        match &self.failure {
            Some(fault) if self.is_broken(now) => Some(fault.until),
            _ => (self.machine != MeshState::Running).then_some(now),
        }
    }

    pub(crate) fn is_stale(&self) -> bool {
        self.machine == MeshState::Stale
    }

    pub(crate) fn is_fresh(&self) -> bool {
        self.machine == MeshState::Fresh
    }

    /// Marks the state machine as stale.
    pub(crate) const fn mark_stale(&mut self) {
        self.machine = MeshState::Stale;
    }

    /// Records that the state machine was rebuilt from the store.
    pub(crate) const fn mark_rebuilt(&mut self) {
        self.machine = MeshState::Fresh;
    }

    /// Records that the state machine's first batch is committed.
    pub(crate) fn mark_running(&mut self) {
        if self.is_fresh() {
            self.machine = MeshState::Running;
        }
    }

    /// Records a store failure. Returns true if the error is new.
    pub(crate) fn store_failed(&mut self, line: &str, now: MonoMillis) -> bool {
        let before = self.failure.take();
        let is_news = before.as_ref().is_none_or(|before| before.line != line);
        let pause =
            Backoff::new(BACKOFF_MIN, BACKOFF_MAX).after(before.map(|before| before.backoff));
        self.failure =
            Some(StoreFailure { line: line.to_owned(), until: now + pause, backoff: pause });
        is_news
    }

    /// Records a successful write. Returns true if the store had been failing.
    pub(crate) fn store_works(&mut self) -> bool {
        self.failure.take().is_some()
    }
}
