//! Runs the scenes and the histories of linked devices and of calls, and prints their results.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use tortalk_sim::linked::Scene;
use tortalk_sim::{Outcome, TraceRetention};

use crate::{Arguments, in_parallel, lock};

/// Plays the scenes that `option` has selected. Returns true if there are any, and all pass.
pub(crate) fn run_scenes(arguments: &Arguments, option: &str, scenes: &[Scene]) -> bool {
    let failed = AtomicU64::new(0);
    for scene in scenes {
        let longest = Mutex::new(BTreeMap::new());
        in_parallel(seeds(arguments, scene.variants), arguments.jobs, |seed| {
            let (outcome, timings) = scene.run(seed, retention(arguments));
            let mut longest = lock(&longest);
            for timing in timings {
                let most = longest.entry(timing.what).or_insert((0, 0));
                *most = (timing.took_ms, timing.limit_ms).max(*most);
            }
            let has_failed = report(&outcome, &format!("{option} {} --seed {seed}", scene.name));
            failed.fetch_add(has_failed.into(), Ordering::Relaxed);
            true
        });
        for (what, (took_ms, limit_ms)) in &*lock(&longest) {
            let (took, limit) = (*took_ms as f64 / 1e3, limit_ms / 1_000);
            println!("{:<22}{what:<44}{took:>5.1} s of {limit}", scene.name);
        }
    }
    let failed = failed.into_inner();
    println!("{} scenes: {failed} runs failed", scenes.len());
    failed == 0 && !scenes.is_empty()
}

/// Runs the histories of the seeds. Returns true if all pass.
pub(crate) fn run_histories(
    arguments: &Arguments,
    option: &str,
    run_history: fn(u64, TraceRetention) -> Outcome,
) -> bool {
    let (seeds, failed) = (seeds(arguments, 1), AtomicU64::new(0));
    in_parallel(seeds.clone(), arguments.jobs, |seed| {
        let outcome = run_history(seed, retention(arguments));
        let has_failed = report(&outcome, &format!("{option} --seed {seed}"));
        failed.fetch_add(has_failed.into(), Ordering::Relaxed);
        true
    });
    let failed = failed.into_inner();
    println!("{} histories: {failed} failed", seeds.end - seeds.start);
    failed == 0
}

/// Returns the requested seeds, or as many as the variants need.
fn seeds(arguments: &Arguments, variants: u64) -> Range<u64> {
    let all = arguments.from..arguments.from.saturating_add(arguments.seeds.max(variants));
    arguments.seed.map_or(all, |seed| seed..seed + 1)
}

const fn retention(arguments: &Arguments) -> TraceRetention {
    if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last }
}

/// Prints a run's trace and its violation. Returns true if it has one.
fn report(outcome: &Outcome, options: &str) -> bool {
    if let Some(trace) = &outcome.trace {
        // The reader may have closed the pipe.
        let _closed = std::io::stdout().write_all(trace.as_bytes());
    }
    let Some(violation) = &outcome.violation else { return false };
    println!("{violation}\n  to reproduce: cargo xtask sim {options} --trace");
    true
}
