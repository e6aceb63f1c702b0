//! Runs many plans with life events or actions, and reports those that fail.

use std::sync::Mutex;
use std::time::Instant;

use tortalk_sim::direct::{self, Coverage};
use tortalk_sim::life::{self, Case};
use tortalk_sim::rng::SimRng;
use tortalk_sim::{Plan, TraceRetention, actions, files, secrecy};

use crate::{Arguments, in_parallel, lock};

/// A plan with life events or actions.
pub(crate) enum Run {
    Case(Case),
    Seed(u64),
    ActionSeed(u64),
    FileSeed(u64),
    DirectSeed(u64),
    SecrecySeed(u64),
    /// The same without a timer.
    UntimedSeed(u64),
    /// A case in a chat with a timer, and the number of a kill.
    Timed(Case, Option<u64>),
}

impl Run {
    pub(crate) fn plan(&self) -> Plan {
        match self {
            Self::Case(case) => case.plan(),
            Self::Seed(seed) => life::plan(*seed),
            Self::ActionSeed(seed) => actions::plan(*seed),
            Self::FileSeed(seed) => files::plan(*seed),
            Self::DirectSeed(seed) => direct::plan(*seed),
            Self::SecrecySeed(seed) => secrecy::plan(*seed),
            Self::UntimedSeed(seed) => secrecy::untimed_plan(*seed),
            Self::Timed(case, kill) => secrecy::timed(case, *kill),
        }
    }

    /// Returns the options that select it.
    pub(crate) fn options(&self) -> String {
        match self {
            Self::Case(case) => format!("--case {case}"),
            Self::Seed(seed) => format!("--life --seed {seed}"),
            Self::ActionSeed(seed) => format!("--actions --seed {seed}"),
            Self::FileSeed(seed) => format!("--files --seed {seed}"),
            Self::DirectSeed(seed) => format!("--direct --seed {seed}"),
            Self::SecrecySeed(seed) => format!("--secrecy --seed {seed}"),
            Self::UntimedSeed(seed) => format!("--secrecy --untimed --seed {seed}"),
            Self::Timed(case, None) => format!("--case {case} --timed"),
            Self::Timed(case, Some(kill)) => format!("--case {case} --timed --kill {kill}"),
        }
    }
}

#[derive(Default)]
struct Results {
    passed: usize,
    /// The runs that passed after the users were told to exchange invites.
    repaired: usize,
    failed: usize,
    direct: Coverage,
    secrecy: secrecy::Tally,
}

/// Runs the pairs or seeds. Returns true if all pass.
pub(crate) fn run_all(arguments: &Arguments) -> bool {
    let (started, runs) = (Instant::now(), select(arguments));
    let results = Mutex::new(Results::default());
    // Returns false if the run has ended before its kill.
    let execute = |run: &Run| {
        let outcome = tortalk_sim::run(&run.plan(), TraceRetention::Last);
        let mut results = lock(&results);
        results.direct += outcome.direct;
        results.secrecy += outcome.secrecy;
        if let Some(violation) = &outcome.violation {
            // Print at once, because a whole run takes minutes.
            println!("{violation}\n  to reproduce: cargo xtask sim {} --trace", run.options());
            results.failed += 1;
        } else {
            results.passed += 1;
            results.repaired += usize::from(outcome.was_repaired);
        }
        !outcome.has_unused_crash
    };
    in_parallel(0..runs.len() as u64, arguments.jobs, |index| {
        match (&runs[usize::try_from(index).expect("it is below a length")], arguments.kills) {
            (Run::Timed(case, _), Some(stride)) => {
                let mut kill = SimRng::branch(arguments.sample_seed, index).below(stride.get());
                while execute(&Run::Timed(case.clone(), Some(kill))) {
                    kill += stride.get();
                }
            }
            (run, _) => _ = execute(run),
        }
        true
    });
    let Results { passed, repaired, failed, direct, secrecy } = &*lock(&results);
    if arguments.direct {
        println!("{direct}");
    }
    if secrecy.copies > 0 {
        println!("{secrecy}");
    }
    println!(
        "{} runs in {} s: {failed} failed, {passed} passed ({repaired} after exchanging invites)",
        passed + failed,
        started.elapsed().as_secs()
    );
    *failed == 0
}

fn select(arguments: &Arguments) -> Vec<Run> {
    let mut runs: Vec<Run> = match &arguments.pairs {
        Some(filter) => {
            let filter = filter.as_deref().unwrap_or_default();
            let cases = if arguments.actions {
                actions::pairs()
            } else if arguments.triples {
                life::triples()
            } else {
                life::pairs()
            }
            .into_iter();
            cases
                .filter(|case| case.to_string().contains(filter))
                .map(|case| arguments.run_of_case(case))
                .collect()
        }
        None => arguments.seed_range().map(|seed| arguments.run_of(seed)).collect(),
    };
    if arguments.secrecy && !arguments.untimed {
        runs.extend(arguments.seed_range().map(Run::UntimedSeed));
    }
    if let Some(count) = arguments.sample {
        SimRng::new(arguments.sample_seed).shuffle(&mut runs);
        runs.truncate(count);
    }
    runs
}
