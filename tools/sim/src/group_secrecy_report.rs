//! Runs histories of groups with an adversary, and reports those that fail.

use std::sync::Mutex;

use tortalk_sim::secrecy::Tally;
use tortalk_sim::{TraceRetention, group_secrecy};

use crate::{Arguments, in_parallel, lock};

/// `--secrecy` adds one history for this many seeds, because each lasts for days.
const SEEDS_PER_HISTORY: u64 = 10;

/// Returns true if all pass.
pub(crate) fn run(arguments: &Arguments) -> bool {
    let count = arguments.seeds.div_ceil(if arguments.secrecy { SEEDS_PER_HISTORY } else { 1 });
    let (first, count) = arguments.seed.map_or((arguments.from, count), |seed| (seed, 1));
    let keep = if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last };
    let totals = Mutex::new((0_u64, Tally::default()));
    in_parallel(first..first.saturating_add(count), arguments.jobs, |seed| {
        let (outcome, _) = group_secrecy::history(seed).run(keep);
        outcome.trace.iter().for_each(|line| println!("{line}"));
        let mut totals = lock(&totals);
        if let Some(violation) = &outcome.violation {
            println!("--group-secrecy --seed {seed}: {violation}");
            totals.0 += 1;
        }
        totals.1 += outcome.secrecy;
        true
    });
    let (failed, Tally { copies, deleted, opened, .. }) = *lock(&totals);
    println!(
        "{count} groups, {failed} failed: {copies} seizures opened none of {deleted} old packets \
         with timed content, and {opened} recent ones"
    );
    failed == 0
}
