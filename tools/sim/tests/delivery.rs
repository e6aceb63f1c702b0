//! Runs of the delivery table that each depend on one rule.

use tortalk_sim::TraceRetention;
use tortalk_sim::delivery::Cell;

fn passes(name: &str, seeds: &[u64]) {
    let [cell] = Cell::matching(name)[..] else { panic!("{name} is not one cell") };
    for seed in seeds {
        let (_, failures) = cell.run(*seed, TraceRetention::Last);
        assert_eq!(failures, [], "--delivery {cell} --seed {seed}");
    }
}

#[test]
fn a_seed_determines_the_run_of_a_cell() {
    let cell = Cell::matching("group/friends/first-contact")[0];
    let hash = |seed| cell.run(seed, TraceRetention::Last).0.trace_hash;
    assert_eq!(hash(1), hash(1));
    assert_ne!(hash(1), hash(9));
}

// req: REQ-50
#[test]
fn a_receipt_discarded_during_a_block_comes_again() {
    passes("private/relay/block", &[2, 6, 11]);
}

// req: DLV-40, DLV-42
#[test]
fn a_restored_contact_gets_a_text_despite_reordered_wrappers() {
    passes("private/strangers/restore", &[4]);
}

// req: GRP-40
#[test]
fn a_member_whose_clock_is_ahead_reaches_relays_and_carriers() {
    passes("group/relay/wrong-clock", &[6]);
    passes("group/friends/wrong-clock", &[6, 7, 8]);
}
