//! Per-scenario report of how long messages stall while a route is available.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Instant;

use tortalk_sim::stories::Story;
use tortalk_sim::{Keep, Outcome, Waited};

use crate::{Arguments, again, each_seed, lock, report, table};

/// Returns the requested scenario, or else one chosen round-robin by the seed.
pub(crate) fn story(seed: u64, asked: Option<Story>) -> Story {
    let turn = usize::try_from(seed % Story::ALL.len() as u64).unwrap_or(0);
    asked.unwrap_or(Story::ALL[turn])
}

/// Accumulated results of one scenario.
#[derive(Default)]
struct Told {
    waited: Vec<Waited>,
    /// The longest stall, and its seed.
    longest: (Option<u64>, u64),
    /// The failure with the lowest seed.
    failed: Option<Outcome>,
}

impl Told {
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
pub(crate) fn many(arguments: &Arguments) -> bool {
    let started = Instant::now();
    let asked = arguments.waits.flatten();
    let all = Mutex::new(BTreeMap::<Story, Told>::new());
    each_seed(arguments, |seed| {
        let story = story(seed, asked);
        let outcome = tortalk_sim::run(&story.plan(seed), Keep::Last);
        let held = outcome.violation.is_none();
        lock(&all).entry(story).or_default().add(outcome);
        held
    });
    let all = lock(&all);
    println!("{}", table::still_head());
    for (story, told) in &*all {
        println!("{}", table::still(story.word(), &told.waited));
    }
    println!("{}", table::STILL_LEGEND);
    for (story, told) in &*all {
        println!("the longest: cargo xtask sim --waits {} --seed {}", story.word(), told.longest.1);
    }
    println!("{} seeds in {} s", arguments.seeds, started.elapsed().as_secs());
    let failed = all.values().filter_map(|told| told.failed.as_ref());
    let failed = failed.min_by_key(|outcome| outcome.seed);
    if let Some(outcome) = failed {
        report(outcome, &again(outcome.seed, arguments));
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
