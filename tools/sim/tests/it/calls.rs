//! The scenes of calls. Each runs in one or two layouts here, and in all with `--call-scenes`.

use tortalk_sim::TraceRetention;
use tortalk_sim::calls::{run_history, scenes_matching};

const LAN: u64 = 6;
const RELAY: u64 = 1;
const RELAYS: u64 = 2;
const BOTH: u64 = 3;
const TOR: u64 = 4;
const SAFETY: u64 = 5;

fn passes(name: &str, seeds: &[u64]) {
    let [scene] = scenes_matching(name)[..] else { panic!("no single scene is named {name}") };
    for seed in seeds {
        let (outcome, _) = scene.run(*seed, TraceRetention::Last);
        assert_eq!(outcome.violation, None, "--call-scenes {name} --seed {seed}");
    }
}

#[test]
fn a_seed_determines_a_history() {
    let hash = |seed| run_history(seed, TraceRetention::Last).trace_hash;
    assert_eq!(hash(1), hash(1));
}

// req: CAL-09
#[test]
fn an_old_or_cancelled_offer_never_rings() {
    passes("stale-offer", &[LAN, RELAY]);
}

#[test]
fn clocks_may_differ_by_minutes_or_days() {
    passes("wrong-clocks", &[RELAY]);
}

// req: CAL-12
#[test]
fn two_who_call_at_once_have_one_conversation() {
    passes("both-at-once", &[LAN, RELAYS]);
}

// req: CAL-15, CAL-16
#[test]
fn a_call_survives_changes_of_the_network() {
    passes("network-change", &[BOTH, TOR]);
}

// req: CAL-07, CAL-08
#[test]
fn muting_stops_the_sound_but_not_the_packets() {
    passes("muting", &[RELAY, SAFETY]);
}

// req: CAL-14
#[test]
fn an_unanswered_call_reveals_no_address() {
    passes("ringing-hides", &[RELAYS, SAFETY]);
}

// req: CAL-01
#[test]
fn a_call_that_cannot_ring_ends_with_its_reason() {
    passes("reasons", &[RELAYS]);
}

// req: CAL-03, CAL-13
#[test]
fn blocking_ends_a_call_and_silences_the_next() {
    passes("block", &[LAN, RELAY]);
}

#[test]
fn rows_disappear_with_the_timer_of_the_chat() {
    passes("timer", &[RELAY]);
}

// req: CAL-10, CAL-11
#[test]
fn every_device_rings_and_the_first_answer_wins() {
    passes("every-device", &[RELAY]);
}

#[test]
fn a_declined_call_does_not_become_a_missed_one() {
    passes("declined-elsewhere", &[RELAY]);
}

#[test]
fn a_linked_device_calls_with_the_main_one_off() {
    passes("main-device-off", &[RELAY]);
}
