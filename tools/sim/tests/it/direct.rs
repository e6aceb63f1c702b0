//! Direct links through NATs need consent and leave no address behind: a few seeds, and each
//! failure of an attempt.

use tortalk_sim::direct::{self, Coverage};
use tortalk_sim::life::Case;
use tortalk_sim::{Outcome, Plan, TraceRetention};

#[track_caller]
fn assert_passes(options: &str, plan: &Plan) -> Outcome {
    let outcome = tortalk_sim::run(plan, TraceRetention::Last);
    if let Some(violation) = outcome.violation {
        panic!("cargo xtask sim {options} --trace\n  {violation}");
    }
    outcome
}

#[track_caller]
fn assert_seed_passes(seed: u64) -> Outcome {
    assert_passes(&format!("--direct --seed {seed}"), &direct::plan(seed))
}

/// Returns what a case with these steps reaches when everyone is online.
#[track_caller]
fn coverage_of(steps: &[&str]) -> Coverage {
    let name = steps.iter().fold("relay".to_owned(), |name, step| format!("{name}/{step}:online"));
    let case: Case = name.parse().expect("a valid name");
    assert_passes(&format!("--case {name}"), &case.plan()).direct
}

#[test]
fn the_first_seeds_pass_and_reach_links_crossings_and_stale_signals() {
    let mut total = Coverage::default();
    for seed in 1..=8 {
        total += assert_seed_passes(seed).direct;
    }
    assert!(total.links > 0 && total.crossings > 0 && total.stale > 0, "{total}");
}

#[test]
fn a_seed_has_one_trace() {
    assert_eq!(assert_seed_passes(1).trace_hash, assert_seed_passes(1).trace_hash);
}

// req: NAT-01, NAT-02
#[test]
fn a_link_needs_the_consent_of_both() {
    assert_eq!(coverage_of(&["alice:connect"]).links, 0);
    assert_eq!(coverage_of(&["bob:always", "bob:safety", "alice:connect"]).links, 0);
    assert_eq!(coverage_of(&["bob:always", "alice:connect"]).links, 1);
}

// req: NAT-09
#[test]
fn crossing_requests_make_one_link() {
    let coverage = coverage_of(&["alice:connect-both"]);
    assert_eq!((coverage.crossings, coverage.links), (1, 1));
}

// req: NAT-08, NAT-12
#[test]
fn a_repeated_signal_or_private_candidates_do_not_prevent_the_link() {
    let repeated = coverage_of(&["alice:repeat-signal"]);
    assert_eq!((repeated.replayed, repeated.links), (1, 1));
    let private = coverage_of(&["alice:offer-private"]);
    assert_eq!((private.private, private.links), (1, 1));
}

#[test]
fn a_failed_attempt_ends() {
    for step in ["alice:gathering-fails", "alice:driver-hangs", "alice:no-path"] {
        assert_eq!(coverage_of(&[step]).links, 0, "{step}");
    }
}

#[test]
fn a_large_file_starts_an_attempt_only_under_a_standing_consent() {
    assert_eq!(coverage_of(&["bob:always", "alice:send-huge"]).signals, 0);
    let coverage = coverage_of(&["alice:always", "bob:always", "alice:send-huge"]);
    assert!(coverage.automatic > 0 && coverage.links == 1, "{coverage}");
}
