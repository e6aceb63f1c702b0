//! How the machine stands to the store: it runs, or is broken until when and why.

use std::time::Duration;

use tortalk_model::{Backoff, MonoMillis};

/// The first pause after a failure; each further one is twice as long.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// What the engine may ask of its machine now.
#[derive(Debug)]
pub(crate) struct State {
    machine: Machine,
    /// The store's last fault, as long as it has taken nothing since.
    fault: Option<Fault>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Machine {
    /// It knows of things that were never committed: to be built anew.
    Stale,
    /// It was built and not yet told that it runs.
    Fresh,
    /// It knows what the store knows.
    Running,
}

#[derive(Debug, Clone)]
struct Fault {
    /// One line: what is wrong and what to do.
    line: String,
    /// Until then links are turned away and nothing is tried unasked.
    until: MonoMillis,
    pause: Duration,
}

impl State {
    /// With a machine that was just built.
    pub(crate) const fn begin() -> Self {
        Self { machine: Machine::Fresh, fault: None }
    }

    /// Whether nothing is tried unasked, because the store has just failed.
    pub(crate) fn is_broken(&self, now: MonoMillis) -> bool {
        self.fault.as_ref().is_some_and(|fault| now < fault.until)
    }

    /// What is wrong with the store, as far as is known.
    pub(crate) fn fault(&self) -> Option<&str> {
        self.fault.as_ref().map(|fault| fault.line.as_str())
    }

    /// When the engine is to try again; `None` while the machine says when it is due.
    pub(crate) fn next_try(&self, now: MonoMillis) -> Option<MonoMillis> {
        match &self.fault {
            Some(fault) if self.is_broken(now) => Some(fault.until),
            _ => (self.machine != Machine::Running).then_some(now),
        }
    }

    pub(crate) fn is_stale(&self) -> bool {
        self.machine == Machine::Stale
    }

    pub(crate) fn is_fresh(&self) -> bool {
        self.machine == Machine::Fresh
    }

    /// What the machine knows does not count any more.
    pub(crate) const fn lose_machine(&mut self) {
        self.machine = Machine::Stale;
    }

    /// There is a machine that knows what the store knows.
    pub(crate) const fn built(&mut self) {
        self.machine = Machine::Fresh;
    }

    /// The first batch of a machine is committed.
    pub(crate) fn settled(&mut self) {
        if self.is_fresh() {
            self.machine = Machine::Running;
        }
    }

    /// The store did not take what it was given. Whether that is news.
    pub(crate) fn store_failed(&mut self, line: &str, now: MonoMillis) -> bool {
        let before = self.fault.take();
        let is_news = before.as_ref().is_none_or(|before| before.line != line);
        let pause = Backoff::new(PAUSE_MIN, PAUSE_MAX).after(before.map(|before| before.pause));
        self.fault = Some(Fault { line: line.to_owned(), until: now + pause, pause });
        is_news
    }

    /// The store has taken something. Whether that is news.
    pub(crate) fn store_works(&mut self) -> bool {
        self.fault.take().is_some()
    }
}
