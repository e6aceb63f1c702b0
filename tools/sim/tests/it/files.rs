//! File transfers end in true and matching states: a few seeds, and each action on either side.

use clap::ValueEnum as _;
use tortalk_sim::files::{self, FileAction};
use tortalk_sim::life::Case;
use tortalk_sim::{Plan, TraceRetention};

/// Returns the trace of a run that passes.
#[track_caller]
fn assert_passes(options: &str, plan: &Plan) -> String {
    let outcome = tortalk_sim::run(plan, TraceRetention::Whole);
    if let Some(violation) = outcome.violation {
        panic!("cargo xtask sim {options} --trace\n  {violation}");
    }
    outcome.trace.expect("the whole trace is kept")
}

#[track_caller]
fn assert_seed_passes(seed: u64) -> String {
    assert_passes(&format!("--files --seed {seed}"), &files::plan(seed))
}

#[track_caller]
fn assert_case_passes(name: &str) -> String {
    let case: Case = name.parse().expect("a valid name");
    assert_passes(&format!("--case {name}"), &case.plan())
}

#[test]
fn the_first_seeds_pass() {
    for seed in 1..=5 {
        assert_seed_passes(seed);
    }
}

/// The oldest pending message was written in 1970, and the later ones are a day old.
// req: REQ-55
#[test]
fn a_message_of_unknown_age_does_not_hide_that_a_contact_is_silent() {
    assert_seed_passes(142);
}

/// The contact changes their key twice, and the request of the identity in between is pending.
// req: REQ-55
#[test]
fn declining_an_unproved_successor_ends_the_warning_about_a_revoked_key() {
    assert_seed_passes(24);
}

/// The message arrives although it was cancelled.
// req: ATT-25
#[test]
fn the_file_of_a_cancelled_message_can_be_offered_again() {
    assert_seed_passes(32);
}

// req: ATT-13, ATT-14
#[test]
fn a_file_arrives_on_a_link_without_an_upload_and_otherwise_through_the_relay() {
    for (route, is_uploaded) in [("both", false), ("relay", true)] {
        let trace = assert_case_passes(&format!("{route}/alice:send-file:online"));
        assert!(trace.contains("is complete"), "{route}");
        assert_eq!(trace.contains("is uploaded"), is_uploaded, "{route}");
    }
}

#[test]
#[ignore = "slow: a long simulation"]
fn each_action_on_either_side_meets_a_file_at_the_relay() {
    for action in FileAction::value_variants() {
        let name = action.to_possible_value().expect("no variant is skipped");
        for actor in ["alice", "bob"] {
            let step = format!("{actor}:{}:online", name.get_name());
            assert_case_passes(&format!("relay/alice:send-large:online/{step}"));
        }
    }
}

// req: ATT-09
#[test]
fn deleting_a_message_erases_its_pieces() {
    for step in ["alice:delete-own", "alice:retract", "bob:delete-theirs", "bob:clear"] {
        assert_case_passes(&format!("link/alice:send-file:online/{step}:online"));
    }
}

#[test]
fn a_seed_has_one_trace() {
    assert_eq!(assert_seed_passes(1), assert_seed_passes(1));
}
