//! Per-scenario report of how long messages stall while a route is available.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Instant;

use tortalk_sim::scenarios::Scenario;
use tortalk_sim::{Outcome, StallTimes, TraceRetention};

use crate::{Arguments, for_each_seed, lock, report, repro_options, table};

/// Returns the requested scenario, or else one chosen round-robin by the seed.
pub(crate) fn scenario_for(seed: u64, asked: Option<Scenario>) -> Scenario {
    let turn = usize::try_from(seed % Scenario::ALL.len() as u64).unwrap_or(0);
    asked.unwrap_or(Scenario::ALL[turn])
}

/// Accumulated results of one scenario.
#[derive(Default)]
struct ScenarioResults {
    waited: Vec<StallTimes>,
    /// The longest stall, and its seed.
    longest: (Option<u64>, u64),
    /// The failure with the lowest seed.
    failed: Option<Outcome>,
}

impl ScenarioResults {
    fn add(&mut self, outcome: Outcome) {
        let waited = outcome.messages.iter().map(|message| message.waited);
        self.waited.extend(waited.clone());
        let longest = waited.filter_map(|waited| waited.by_any).max();
        self.longest = self.longest.max((longest, outcome.seed));
        let first = self.failed.as_ref().is_none_or(|failed| outcome.seed < failed.seed);
        if outcome.violation.is_some() && first {
            self.failed = Some(outcome);
        }
    }
}

/// Runs the scenarios of many seeds and prints a table. Returns true if no invariant was violated.
pub(crate) fn run_scenarios(arguments: &Arguments) -> bool {
    let started = Instant::now();
    let asked = arguments.waits.flatten();
    let all = Mutex::new(BTreeMap::<Scenario, ScenarioResults>::new());
    for_each_seed(arguments, |seed| {
        let story = scenario_for(seed, asked);
        let outcome = tortalk_sim::run(&story.plan(seed), TraceRetention::Last);
        let held = outcome.violation.is_none();
        lock(&all).entry(story).or_default().add(outcome);
        held
    });
    let all = lock(&all);
    println!("{}", table::stall_header());
    for (story, told) in &*all {
        println!("{}", table::stall_row(story.name(), &told.waited));
    }
    println!("{}", table::STALL_LEGEND);
    for (story, told) in &*all {
        println!("the longest: cargo xtask sim --waits {} --seed {}", story.name(), told.longest.1);
    }
    println!("{} seeds in {} s", arguments.seeds, started.elapsed().as_secs());
    let failed = all.values().filter_map(|told| told.failed.as_ref());
    let failed = failed.min_by_key(|outcome| outcome.seed);
    if let Some(outcome) = failed {
        report(outcome, &repro_options(outcome.seed, arguments));
    }
    failed.is_none()
}

/// Prints the messages that stalled too long.
pub(crate) fn print_late(outcome: &Outcome) {
    for (number, message) in outcome.messages.iter().enumerate() {
        if !message.waited.is_in_time() {
            println!(
                "m{number} of {} from n{} to n{} stalled: {}; its sender sees: {}",
                message.written,
                message.from,
                message.to,
                message.waited,
                message.state.word()
            );
        }
    }
}
