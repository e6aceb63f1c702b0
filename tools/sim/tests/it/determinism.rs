//! The same seed produces the same trace, byte for byte.

use tortalk_sim::{TraceRetention, swarm};

#[test]
fn a_seed_has_one_trace() {
    std::thread::scope(|scope| {
        for seed in [1, 4, 22] {
            scope.spawn(move || has_one_trace(seed));
        }
    });
}

fn has_one_trace(seed: u64) {
    let plan = swarm::plan(seed);
    let first = tortalk_sim::run(&plan, TraceRetention::Whole);
    let second = tortalk_sim::run(&plan, TraceRetention::Whole);
    assert_eq!(first.violation, None);
    assert!(first.lines > 50, "something happens in seed {seed}");
    assert_eq!(first.trace, second.trace, "seed {seed}");
    assert_eq!(first.trace_hash, second.trace_hash);
    let last = tortalk_sim::run(&plan, TraceRetention::Last);
    assert_eq!(last.trace_hash, first.trace_hash, "keeping a trace changes nothing");
}

#[test]
fn seeds_differ() {
    let trace = |seed| tortalk_sim::run(&swarm::plan(seed), TraceRetention::Last).trace_hash;
    assert_ne!(trace(4), trace(22));
}
