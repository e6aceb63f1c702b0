//! Contacts are not cut off by life events: reported cases and a small sample of all pairs.

use tortalk_sim::life::{self, Case};
use tortalk_sim::{Plan, TraceRetention};

/// Sequences that once cut contacts off or sent their texts to a thief.
const REPORTED: [&str; 9] = [
    "relay/bob:new-invite:online/alice:stolen:online",
    "relay/alice:stolen-thief:online/bob:restore:online",
    "relay/alice:relay-gone:online",
    "relay/alice:relay-new-key:online",
    "relay/alice:new-invite:online/bob:add-old-invite:online",
    "relay/alice:new-code:online/alice:stolen-thief:online",
    "link/alice:visible-contacts:online/bob:visible-contacts:online/alice:stolen:online",
    "parted/bob:clock-1970:online",
    "relay/alice:unblock:online",
];
/// Distance between the sampled pairs. It is a prime, so that every part of a case varies.
const SAMPLE_STEP: usize = 211;

#[track_caller]
fn assert_pass(runs: impl IntoIterator<Item = (String, Plan)>) {
    let failures = runs.into_iter().filter_map(|(options, plan)| {
        let violation = tortalk_sim::run(&plan, TraceRetention::Last).violation?;
        Some(format!("cargo xtask sim {options} --trace\n  {violation}"))
    });
    let failures: Vec<String> = failures.collect();
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

fn of_case(case: &Case) -> (String, Plan) {
    (format!("--case {case}"), case.plan())
}

#[track_caller]
fn assert_cases_pass(names: &[&str]) {
    assert_pass(names.iter().map(|name| of_case(&name.parse().expect("a valid name"))));
}

#[test]
fn reported_cases_pass() {
    assert_cases_pass(&REPORTED);
}

// req: AVT-07
#[test]
fn a_picture_returns_to_a_contact_who_has_lost_it() {
    assert_cases_pass(&[
        "both/alice:picture:online/bob:add:online",
        "relay/alice:picture:online/bob:restore:online",
        "link/alice:picture:alone/alice:stolen:online",
    ]);
}

#[test]
fn a_sample_of_pairs_passes() {
    assert_pass(life::pairs().iter().step_by(SAMPLE_STEP).map(of_case));
}

// req: REQ-56
#[test]
fn a_contact_who_admits_only_contacts_follows_the_successor_of_a_lost_device() {
    let case: Case =
        "link/alice:visible-contacts:offline/bob:lost-thief:offline".parse().expect("valid");
    let outcome = tortalk_sim::run(&case.plan(), TraceRetention::Last);
    assert!(outcome.violation.is_none(), "{:?}", outcome.violation);
    assert!(!outcome.was_repaired, "no invites are needed");
}

// req: RLC-39
#[test]
fn two_contacts_who_replace_stolen_keys_at_once_find_each_other() {
    for route in ["relay", "relays"] {
        let name = format!("{route}/alice:stolen-thief:offline/bob:stolen-thief:offline");
        let outcome = tortalk_sim::run(&name.parse::<Case>().unwrap().plan(), TraceRetention::Last);
        assert!(outcome.violation.is_none(), "{name}: {:?}", outcome.violation);
        assert!(!outcome.was_repaired, "{name}: both write to the thieves");
    }
}

// req: DLV-39, DLV-42, REQ-50
#[test]
fn a_restore_catches_up_at_once() {
    assert_cases_pass(&[
        "relay/alice:lost-thief:online/bob:restore:alone",
        "relay/alice:add-old-invite:online/bob:restore:alone",
        "both/alice:new-invite:alone/bob:restore:alone",
        "relay/alice:clock-1970:online/bob:restore:alone",
        "relays/alice:restore:offline/bob:lost:alone",
        "both/alice:resend:alone/bob:restore:alone",
        "relays/bob:clock-1970:online/alice:clock-1970:online/bob:restore:alone",
        "relay/bob:clock-1970:online/alice:clock-1970:online/bob:restore:online",
    ]);
}

// req: DLV-40
#[test]
fn an_answer_that_went_to_an_outdated_card_is_repeated() {
    assert_cases_pass(&[
        "relays/alice:relay-new-key:online/alice:restore:offline",
        "relays/alice:clock-1970:online/alice:restore:online",
        "relays/alice:lost-thief:offline/bob:relay-new-key:alone",
    ]);
}

// req: GSP-54
#[test]
fn a_linked_contact_reports_the_card_of_another_copy() {
    assert_cases_pass(&["both/alice:move:alone/alice:restore:offline"]);
}

// req: DLV-41
#[test]
fn a_lost_receipt_is_sent_again() {
    assert_cases_pass(&[
        "parted/alice:relay-removed:alone/alice:clock-1970:alone",
        "both/alice:stolen:alone/alice:restore:online",
    ]);
}

#[test]
fn a_contact_who_is_added_again_is_reached_at_once() {
    assert_cases_pass(&[
        "link/alice:remove:offline/alice:visible-contacts:online",
        "relay/alice:add:offline/alice:add:offline",
        "relays/alice:add:alone/alice:remove:offline",
    ]);
}

#[test]
fn successors_are_followed_in_any_order_of_their_requests() {
    assert_cases_pass(&["both/alice:lost-thief:offline/alice:lost-wrong-code:alone"]);
}

// req: DLV-38
#[test]
fn a_deposit_that_crosses_a_change_of_relays_is_repeated() {
    assert_cases_pass(&["relay/alice:visible-everyone:online/bob:relay-removed:online"]);
}

/// Each of these seeds needs a rule that no pair of events needs.
#[test]
#[ignore = "slow: a long simulation"]
fn selected_seeds_pass() {
    let seeds =
        [43, 59, 83, 84, 121, 138, 167, 186, 191, 360, 378, 437, 444, 472, 642, 745, 944, 961];
    assert_pass(seeds.map(|seed| (format!("--life --seed {seed}"), life::plan(seed))));
}

/// Key changes run in a real directory and use the system's randomness for the database.
#[test]
fn a_case_has_one_trace() {
    let case: Case = "both/alice:stolen-thief:alone/bob:passphrase:online".parse().expect("valid");
    let trace = || tortalk_sim::run(&case.plan(), TraceRetention::Whole).trace;
    assert_eq!(trace(), trace());
}

// req: TOR-72
#[test]
fn a_new_key_reaches_contacts_over_tor_alone() {
    assert_cases_pass(&[
        "tor/alice:stolen:online",
        "tor/alice:stolen-thief:online",
        "tor/alice:stolen:alone/alice:stolen:offline",
        "tor/alice:stolen:online/bob:restore:alone",
    ]);
}

#[test]
#[ignore = "slow: a long simulation"]
fn a_sample_of_pairs_passes_over_tor() {
    assert_pass(life::pairs_over_tor().iter().step_by(23).map(of_case));
}

// req: RLC-34
#[test]
fn a_backup_from_before_a_block_does_not_write_to_the_thief() {
    let case = "relay/alice:block:online:carol/alice:stolen-thief:online/bob:restore:online";
    let outcome = tortalk_sim::run(&case.parse::<Case>().unwrap().plan(), TraceRetention::Whole);
    let trace = outcome.trace.unwrap();
    let (before, after) = trace.split_once("Life(Restore)").unwrap();
    assert!(before.contains("n3 is a thief") && before.contains("n3 stores t"));
    assert!(outcome.violation.is_none() && !outcome.was_repaired && !after.contains("n3 stores t"));
}

#[test]
fn a_reviewed_restore_cancels_some_texts_and_sends_the_others() {
    let name = "link/alice:passphrase:offline/alice:backup:offline/alice:restore:offline";
    let outcome = tortalk_sim::run(&name.parse::<Case>().unwrap().plan(), TraceRetention::Whole);
    assert!(outcome.violation.is_none(), "{:?}", outcome.violation);
    assert!(outcome.trace.unwrap().contains("in the review"));
}
