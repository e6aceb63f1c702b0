//! Key chains keep deleted messages from an adversary, and what they cost on slow routes.

use tortalk_sim::secrecy::{self, Tally};
use tortalk_sim::slow_routes::{Courier, History};
use tortalk_sim::{Outcome, Plan, TraceRetention};

#[track_caller]
fn run(options: &str, plan: &Plan) -> Outcome {
    let outcome = tortalk_sim::run(plan, TraceRetention::Last);
    if let Some(violation) = outcome.violation {
        panic!("cargo xtask sim {options} --trace\n  {violation}");
    }
    outcome
}

// req: KCH-09, KCH-12
#[test]
fn a_copy_opens_neither_deleted_nor_much_later_messages() {
    let mut tally = Tally::default();
    for seed in 1..=5 {
        tally += run(&format!("--secrecy --seed {seed}"), &secrecy::plan(seed)).secrecy;
    }
    assert!(tally.deleted > 0 && tally.later > 0 && tally.opened > 0, "{tally}");
}

// req: KCH-12, KCH-20, KCH-21
#[test]
fn a_copy_opens_no_deleted_text_without_a_timer() {
    let mut tally = Tally::default();
    for seed in 1..=5 {
        let options = format!("--secrecy --untimed --seed {seed}");
        tally += run(&options, &secrecy::untimed_plan(seed)).secrecy;
    }
    assert!(tally.ordinary > 0 && tally.later > 0 && tally.opened > 0, "{tally}");
}

#[test]
fn a_timer_ends_on_time_in_an_idle_node_whose_clock_is_set_back() {
    run("--secrecy --seed 368", &secrecy::plan(368));
}

#[test]
fn a_deletion_for_a_removed_contact_exposes_no_text() {
    run("--secrecy --seed 549374636", &secrecy::plan(549_374_636));
}

#[test]
fn views_are_invalidated_when_a_silent_link_is_closed() {
    run("--secrecy --seed 549375228", &secrecy::plan(549_375_228));
}

#[test]
fn views_are_invalidated_when_the_clock_is_set_forward() {
    run("--secrecy --seed 549375848", &secrecy::plan(549_375_848));
}

#[test]
fn a_request_is_resealed_for_a_restored_contact_after_a_restart() {
    run("--secrecy --seed 549375530", &secrecy::plan(549_375_530));
}

// req: DLV-40
#[test]
fn a_resend_request_is_answered_once_the_clock_is_corrected() {
    run("--secrecy --seed 681", &secrecy::plan(681));
}

// req: AVT-07
#[test]
fn a_picture_that_was_set_under_a_wrong_clock_is_sent_later() {
    let name = "link/alice:clock-1970:offline/alice:picture:offline";
    let plan = secrecy::timed(&name.parse().expect("a valid name"), None);
    run(&format!("--case {name} --timed"), &plan);
}

// req: KCH-15, KCH-16
#[test]
fn texts_arrive_after_a_restore_and_a_kill() {
    let name = "relay/bob:restore:offline";
    let plan = secrecy::timed(&name.parse().expect("a valid name"), Some(31));
    let outcome = run(&format!("--case {name} --timed --kill 31"), &plan);
    assert!(outcome.secrecy.stale > 0 && !outcome.has_unused_crash, "{}", outcome.secrecy);
}

/// This is why slow routes have key chains only with a timer (spec/rationale.md).
#[test]
fn only_a_rollback_costs_further_visits() {
    for courier in [Courier::Carrier, Courier::Stick] {
        for has_rollback in [false, true] {
            let delays = History { seed: 4, courier, has_rollback }.delays().expect("no violation");
            assert!(delays.len() > 5, "{delays:?}");
            assert_eq!(delays.iter().any(|days| *days != Some(0)), has_rollback, "{delays:?}");
        }
    }
}
