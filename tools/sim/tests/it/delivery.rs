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

#[test]
fn a_packet_lost_with_a_duplicate_link_follows_at_once() {
    passes("group/tor/established", &[17]);
}

#[test]
fn a_packet_that_overtakes_its_senders_admission_at_an_uplink_is_not_lost() {
    passes("group/uplink/first-contact", &[8, 12]);
    passes("group/uplink/key-change", &[6]);
}

// req: WRP-41, WRP-43
#[test]
fn a_stick_with_pools_joins_two_neighbourhoods() {
    passes("private/courier/first-contact", &[4]);
}

// req: CAR-44
#[test]
fn a_friend_outside_the_group_carries_a_request_to_join() {
    passes("group/friends/first-contact", &[1, 2]);
}

// req: GRP-42
#[test]
fn a_restored_member_writes_and_catches_up_at_once() {
    passes("group/relay/restore", &[2]);
    passes("group/friends/restore", &[3]);
    passes("group/strangers/restore", &[1]);
}

#[test]
fn a_packet_for_a_failed_relay_holds_no_text_back() {
    passes("group/friends/relay-loss", &[2]);
    passes("group/relay/relay-loss", &[7, 10]);
}

// req: GRP-14, GRP-41
#[test]
fn counts_stay_true_through_a_key_change() {
    passes("group/relay/key-change", &[1, 2, 3, 4]);
    passes("group/stick/key-change", &[1, 6]);
}
