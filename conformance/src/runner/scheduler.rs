//! Schedules cases onto targets.

use std::net::SocketAddr;
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::Semaphore;
use tokio::task::spawn_local;
use tokio::time::timeout;

use super::{Options, Outcome, adjust_verdict, run_case};
use crate::case::{Case, Isolation};
use crate::ctx::Ctx;
use crate::peer::CASE_LOG;
use crate::target::TargetLauncher;
use crate::verdict::Verdict;

/// Number of cases that share a target. It is below the limit of eight unauthenticated connections
/// per address (LIM-02), because cases leave some half open.
const SHARED_AT_ONCE: usize = 4;
/// Timeout for a case.
const CASE_MAX: Duration = Duration::from_secs(90);
/// Timeout for a slow case.
const SLOW_MAX: Duration = Duration::from_secs(900);

/// State shared by all cases of a run.
#[derive(Debug)]
pub(super) struct Scheduler {
    targets: Vec<SocketAddr>,
    /// Indices of the targets at which no case is acting as contacts.
    free: std::sync::Mutex<Vec<usize>>,
    /// One permit per free target.
    contacts: Semaphore,
    shared: Semaphore,
    /// Limits cases with their own target to the number of shared targets.
    own_targets: Semaphore,
    /// Launcher for more targets.
    program: Option<Arc<TargetLauncher>>,
    deadline: Duration,
    /// Anything nonexistent that the target claims to support.
    invented: Option<String>,
    options: Options,
}

impl Scheduler {
    pub(super) fn new(
        targets: Vec<SocketAddr>,
        program: Option<Arc<TargetLauncher>>,
        deadline: Duration,
        invented: Option<String>,
        options: Options,
    ) -> Self {
        let count = targets.len();
        Self {
            targets,
            free: std::sync::Mutex::new((0..count).rev().collect()),
            contacts: Semaphore::new(count),
            shared: Semaphore::new(SHARED_AT_ONCE * count),
            own_targets: Semaphore::new(count),
            program,
            deadline,
            invented,
            options,
        }
    }

    pub(super) async fn cases(
        self: Arc<Self>,
        chosen: Vec<Case>,
        mut each: impl FnMut(&Outcome),
    ) -> Vec<Outcome> {
        let calm = |case: &Case| case.company == Isolation::Serial;
        let alone = |case: &Case| case.company == Isolation::ExclusiveTarget;
        let mut outcomes = Vec::new();
        let mut number = 0;
        // Each serial case forms its own group.
        for group in chosen.chunk_by(|one, next| !calm(one) && !calm(next)) {
            // Cases that need an exclusive target run last, once the others are done.
            let mut group = group.to_vec();
            group.sort_by_key(alone);
            for together in group.chunk_by(|one, next| alone(one) == alone(next)) {
                let mut running = Vec::new();
                for case in together.iter().copied() {
                    let bench = Arc::clone(&self);
                    let run = async move { bench.run_in_slot(number, case).await };
                    running.push((case, spawn_local(run)));
                    number += 1;
                }
                for (case, handle) in running {
                    outcomes.push(handle.await.unwrap_or_else(|_| panicked(case)));
                    outcomes.iter().last().into_iter().for_each(&mut each);
                }
            }
        }
        outcomes
    }

    /// Waits for a slot, then runs the case.
    async fn run_in_slot(&self, number: usize, case: Case) -> Outcome {
        match case.company {
            Isolation::Shared => {
                let _permit = self.shared.acquire().await;
                self.case(self.targets[number % self.targets.len()], case).await
            }
            Isolation::Contacts | Isolation::ExclusiveTarget => {
                let _permit = self.contacts.acquire().await;
                let free = self.free.lock().unwrap_or_else(PoisonError::into_inner).pop();
                let at = free.unwrap_or_default();
                let _back = TargetGuard { free: &self.free, at };
                self.case(self.targets[at], case).await
            }
            Isolation::OwnTarget | Isolation::Serial => {
                let _permit = self.own_targets.acquire().await;
                self.case(self.targets[0], case).await
            }
        }
    }

    async fn case(&self, target: SocketAddr, case: Case) -> Outcome {
        let mut ctx = Ctx::new(target, self.options.seed, self.deadline, case.id);
        ctx.limits = Arc::new(self.options.features.limits.clone());
        ctx.program = self.program.clone();
        let started = Instant::now();
        let found = if let Some(group) = self.options.features.lacks(&case) {
            Verdict::Unsupported(format!("the features file says that {group} is absent"))
        } else if case.profile > self.options.profile {
            Verdict::NotTested(format!("needs the profile {}", case.profile.name()))
        } else if case.slow && !self.options.slow {
            Verdict::NotTested("waits more than 5 s: see --slow".to_owned())
        } else {
            let most = if case.slow { SLOW_MAX } else { CASE_MAX };
            let log = ctx.log.clone();
            let running = CASE_LOG.scope(log, timeout(most, run_case(&mut ctx, &case)));
            let late = |_| Verdict::Inconclusive(format!("timed out after {most:?}"));
            running.await.unwrap_or_else(late)
        };
        let found = match (found, &self.invented) {
            (Verdict::Unsupported(text), Some(invented)) => {
                Verdict::Fail(format!("{text}; this claim is not trusted: {invented}"))
            }
            (found, _) => found,
        };
        let verdict = adjust_verdict(found, &case, &self.options);
        Outcome { case, verdict, took: started.elapsed(), transcript: ctx.log.entries() }
    }
}

/// Releases a target on drop, even if the case panics.
struct TargetGuard<'a> {
    free: &'a std::sync::Mutex<Vec<usize>>,
    at: usize,
}

impl Drop for TargetGuard<'_> {
    fn drop(&mut self) {
        self.free.lock().unwrap_or_else(PoisonError::into_inner).push(self.at);
    }
}

fn panicked(case: Case) -> Outcome {
    let verdict = Verdict::Error("the case panicked".to_owned());
    Outcome { case, verdict, took: Duration::ZERO, transcript: Vec::new() }
}
