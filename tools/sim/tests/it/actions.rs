//! Message actions agree with the model: a few seeds, and each action before a restore.

use clap::ValueEnum as _;
use tortalk_sim::actions::{self, Action};
use tortalk_sim::life::Case;
use tortalk_sim::{Plan, TraceRetention};

#[track_caller]
fn assert_passes(options: &str, plan: &Plan) {
    if let Some(violation) = tortalk_sim::run(plan, TraceRetention::Last).violation {
        panic!("cargo xtask sim {options} --trace\n  {violation}");
    }
}

#[track_caller]
fn assert_seeds_pass(seeds: impl IntoIterator<Item = u64>) {
    for seed in seeds {
        assert_passes(&format!("--actions --seed {seed}"), &actions::plan(seed));
    }
}

#[track_caller]
fn assert_case_passes(name: &str) {
    let case: Case = name.parse().expect("a valid name");
    assert_passes(&format!("--case {name}"), &case.plan());
}

#[test]
fn the_first_seeds_pass() {
    assert_seeds_pass(1..=5);
}

// req: ACT-15
#[test]
#[ignore = "slow: a long simulation"]
fn each_action_survives_a_restore_by_the_contact() {
    for action in Action::value_variants() {
        let name = action.to_possible_value().expect("no variant is skipped");
        assert_case_passes(&format!("relay/alice:{}:online/bob:restore:online", name.get_name()));
    }
}

/// Removing the contact has cancelled a timer change, and no request reaches its author later.
// req: ACT-19
#[test]
fn a_contact_who_is_added_again_learns_the_timer() {
    assert_seeds_pass([36, 144]);
}

/// A carrier delivers a timer change after its author has lost it with a restore.
// req: ACT-19
#[test]
fn a_restored_contact_learns_their_own_late_timer_change() {
    assert_seeds_pass([746]);
}

/// The receipt for a deletion comes from the store that the contact has since replaced.
// req: DLV-42
#[test]
fn an_action_with_an_overtaken_receipt_is_sent_again() {
    assert_seeds_pass([165]);
}

/// The contact's card does not name the identity to which the edited text was written.
// req: ACT-15, ACT-24
#[test]
fn an_edit_of_a_lasting_text_follows_two_key_changes() {
    assert_seeds_pass([72]);
}

// req: ACT-14
#[test]
fn a_gap_of_deleted_messages_closes_if_their_notice_was_lost() {
    assert_seeds_pass([71, 126]);
}

// req: DLV-17
#[test]
fn texts_from_1970_do_not_hide_earlier_ones_from_a_restored_contact() {
    assert_seeds_pass([549_375_065]);
}

#[test]
fn a_seed_has_one_trace() {
    let trace = || tortalk_sim::run(&actions::plan(1), TraceRetention::Whole).trace;
    assert_eq!(trace(), trace());
}
