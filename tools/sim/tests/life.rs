//! Contacts are not cut off by life events: reported cases and a small sample of all pairs.

use tortalk_sim::TraceRetention;
use tortalk_sim::life::{self, Case, KnownFailures};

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

#[test]
fn reported_cases_pass() {
    let failures = REPORTED.into_iter().filter_map(|name| {
        let plan = name.parse::<Case>().expect("a valid name").plan();
        let violation = tortalk_sim::run(&plan, TraceRetention::Last).violation?;
        Some(format!("cargo xtask sim --case {name} --trace\n  {violation}"))
    });
    let failures: Vec<String> = failures.collect();
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

#[test]
fn a_sample_of_pairs_fails_only_as_listed() {
    let known = KnownFailures::parse(include_str!("../known-failures.txt"));
    for case in life::pairs().into_iter().step_by(SAMPLE_STEP) {
        let outcome = tortalk_sim::run(&case.plan(), TraceRetention::Last);
        let is_expected = known.expects(&case.to_string(), &outcome);
        assert!(is_expected, "cargo xtask sim --case {case} --trace\n  {:?}", outcome.violation);
    }
}

/// Key changes run in a real directory and use the system's randomness for the database.
#[test]
fn a_case_has_one_trace() {
    let case: Case = "both/alice:stolen-thief:alone/bob:passphrase:online".parse().expect("valid");
    let trace = || tortalk_sim::run(&case.plan(), TraceRetention::Whole).trace;
    assert_eq!(trace(), trace());
}
