//! Runs many plans with life events and compares their results with the list of known failures.

use std::sync::Mutex;
use std::time::Instant;

use tortalk_sim::life::{self, Case, KnownFailures};
use tortalk_sim::rng::SimRng;
use tortalk_sim::{Plan, TraceRetention, Violation};

use crate::{Arguments, in_parallel, lock};

/// A plan with life events.
pub(crate) enum Run {
    Case(Case),
    Seed(u64),
}

impl Run {
    pub(crate) fn plan(&self) -> Plan {
        match self {
            Self::Case(case) => case.plan(),
            Self::Seed(seed) => life::plan(*seed),
        }
    }

    /// Returns the options that select it.
    pub(crate) fn options(&self) -> String {
        match self {
            Self::Case(case) => format!("--case {case}"),
            Self::Seed(seed) => format!("--life --seed {seed}"),
        }
    }

    /// Returns its name in the list of known failures.
    fn name(&self) -> String {
        match self {
            Self::Case(case) => case.to_string(),
            Self::Seed(seed) => format!("seed-{seed}"),
        }
    }
}

#[derive(Default)]
struct Results {
    passed: usize,
    /// The runs that passed after the users were told to exchange invites.
    repaired: usize,
    known: usize,
    /// The runs that disagree with the list.
    unexpected: usize,
}

/// Runs the pairs or seeds. Returns true if exactly the known failures fail.
pub(crate) fn run_all(arguments: &Arguments) -> bool {
    let started = Instant::now();
    let list = match std::fs::read_to_string(KnownFailures::PATH) {
        Ok(list) => list,
        Err(error) => {
            eprintln!("cannot read {}: {error}", KnownFailures::PATH);
            return false;
        }
    };
    let (known, runs) = (KnownFailures::parse(&list), select(arguments));
    let results = Mutex::new(Results::default());
    in_parallel(0..runs.len() as u64, arguments.jobs, |index| {
        let index = usize::try_from(index).expect("it is below a length");
        let outcome = tortalk_sim::run(&runs[index].plan(), TraceRetention::Last);
        let mut results = lock(&results);
        if !known.expects(&runs[index].name(), &outcome) {
            // Print at once, because a whole run takes minutes.
            report(&runs[index], outcome.violation.as_ref());
            results.unexpected += 1;
        } else if outcome.violation.is_some() {
            results.known += 1;
        } else {
            results.passed += 1;
            results.repaired += usize::from(outcome.was_repaired);
        }
        true
    });
    let Results { passed, repaired, known, unexpected } = &*lock(&results);

    println!(
        "{} runs in {} s: {passed} passed ({repaired} after an exchange of invites), {known} known \
         failures, {unexpected} unexpected results",
        runs.len(),
        started.elapsed().as_secs()
    );
    *unexpected == 0
}

fn report(run: &Run, violation: Option<&Violation>) {
    let (name, options) = (run.name(), run.options());
    match violation {
        Some(violation) => {
            println!("{name}: {violation}\n  to reproduce: cargo xtask sim {options} --trace");
        }
        None => println!("{name} passes: remove it from tools/sim/known-failures.txt"),
    }
}

fn select(arguments: &Arguments) -> Vec<Run> {
    let mut runs: Vec<Run> = match &arguments.pairs {
        Some(filter) => {
            let filter = filter.as_deref().unwrap_or_default();
            let cases = life::pairs().into_iter();
            cases.filter(|case| case.to_string().contains(filter)).map(Run::Case).collect()
        }
        None => arguments.seed_range().map(Run::Seed).collect(),
    };
    if let Some(count) = arguments.sample {
        SimRng::new(arguments.sample_seed).shuffle(&mut runs);
        runs.truncate(count);
    }
    runs
}
