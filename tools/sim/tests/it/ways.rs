//! A message moves as soon as a route is available: within 2 s over a link and 10 s over a relay,
//! from the moment both ends are able to.
//!
//! The cases cover contacts who are offline for weeks, wrong clocks and restored relays. Alice
//! writes to Bob; unless a case says otherwise, they never share a network and have one relay.

use tortalk_mesh::DeliveryState;
use tortalk_sim::measured::quiet;
use tortalk_sim::plan::{Cards, CrashPoint, Friends, Incident, Person, RelayLoss};
use tortalk_sim::scenarios::Scenario;
use tortalk_sim::time::{DAY, HOUR, MINUTE, Moment, SECOND, START};
use tortalk_sim::{Outcome, Plan, TraceRetention};

const ALICE: usize = 0;
const BOB: usize = 1;

/// Deadlines for a message to move.
const OVER_LINK: u64 = 2 * SECOND;
const OVER_RELAY: u64 = 10 * SECOND;
/// Timeout for a link whose peer does not respond.
const SILENT_LINK: u64 = 60 * SECOND;
/// Time to rediscover a relay or a nearby peer that has come back.
const REDISCOVERY: u64 = 3 * SECOND;
/// Time for which a case waits for a message that should arrive immediately.
const OBSERVATION_TIME: u64 = 20 * MINUTE;

/// Wrong relay clocks.
const WRONG_CLOCKS: [(&str, i64); 2] =
    [("in 1970", -(START.0 as i64)), ("a year behind", -365 * DAY as i64)];

/// Returns a plan with Alice, Bob, their relay and the given incidents.
fn scenario(places: [usize; 2], mut incidents: Vec<(u64, Incident)>) -> Plan {
    let person = |place| Person { place: Some(place), relays: vec![0], ..Person::default() };
    let friends = vec![Friends { a: ALICE, b: BOB, cards: Cards::Exchanged }];
    incidents.sort_by_key(|(at, _)| *at);
    Plan {
        people: places.map(person).to_vec(),
        relays: 1,
        incidents: incidents.into_iter().map(|(at, what)| (Moment(at), what)).collect(),
        ..quiet(1, friends, 0)
    }
}

fn separate_networks(incidents: Vec<(u64, Incident)>) -> Plan {
    scenario([0, 1], incidents)
}

fn alice_writes(at: u64) -> (u64, Incident) {
    (at, Incident::Write { from: ALICE, to: BOB, len: 80 })
}

/// Returns an incident that switches Bob's device off for a period.
fn bob_is_away(from: u64, until: u64) -> (u64, Incident) {
    let (point, gone_ms) = (CrashPoint::Idle, until - from);
    (from, Incident::Crash { device: BOB, point, gone_ms })
}

fn run_until(mut plan: Plan, end: u64) -> Outcome {
    plan.heal_at = Moment(end);
    let outcome = tortalk_sim::run(&plan, TraceRetention::Last);
    assert_eq!(outcome.violation, None, "{:#?}", outcome.last);
    outcome
}

/// Checks that every message arrives within `bound` of `open`, the moment a route became available.
/// Returns a description of the failure, if any.
fn check_deadline(case: &str, plan: Plan, open: u64, bound: u64) -> Option<String> {
    let writes = plan.incidents.iter().filter(|(_, what)| matches!(what, Incident::Write { .. }));
    let count = writes.count();
    let outcome = run_until(plan, open + OBSERVATION_TIME);
    assert_eq!(outcome.messages.len(), count, "{case}: all texts are written");
    let mut late = Vec::new();
    for (number, message) in outcome.messages.iter().enumerate() {
        let since = open.max(message.written.0);
        match message.arrived {
            Some(at) if at.0 <= since + bound => {}
            Some(at) => {
                late.push(format!("text {number} came after {}", Moment(at.0 - since)));
            }
            None => {
                let (state, waited) = (message.state.word(), OBSERVATION_TIME / MINUTE);
                late.push(format!("text {number} had not come after {waited} min, {state:?}"));
            }
        }
    }
    let late = (!late.is_empty()).then(|| format!("{case}: {}", late.join("; ")));
    late.inspect(|late| println!("{late}"))
}

/// Asserts that no case was late.
fn assert_in_time(cases: impl IntoIterator<Item = Option<String>>) {
    let late: Vec<String> = cases.into_iter().flatten().collect();
    assert!(late.is_empty(), "\n{}", late.join("\n"));
}

#[test]
#[ignore = "slow: a long simulation"]
fn recipient_returns_after_forty_days() {
    let back = 40 * DAY;
    let case = |name, away: u64, texts: &[u64]| {
        let mut incidents = vec![bob_is_away(away, back)];
        incidents.extend(texts.iter().map(|at| alice_writes(*at)));
        check_deadline(name, separate_networks(incidents), back, OVER_RELAY)
    };
    assert_in_time([
        case("texts of days 0 and 30", HOUR, &[2 * HOUR, 30 * DAY]),
        case("a text of day 39", HOUR, &[39 * DAY]),
    ]);
}

#[test]
fn a_senders_clock_was_sixty_days_ahead() {
    let ahead = 60 * DAY as i64;
    let clock = |at, offset_ms| (at, Incident::Clock { device: ALICE, offset_ms });
    let back = 4 * HOUR;
    let case = |name, right_at| {
        let incidents = vec![
            bob_is_away(HOUR, back),
            clock(2 * HOUR, ahead),
            alice_writes(2 * HOUR + MINUTE),
            clock(right_at, 0),
        ];
        check_deadline(name, separate_networks(incidents), back, OVER_RELAY)
    };
    assert_in_time([
        case("put right at once", 2 * HOUR + 2 * MINUTE),
        case("put right after an hour", 3 * HOUR),
    ]);
}

#[test]
fn a_relay_gets_the_right_time() {
    let (wrong, right) = (HOUR, 2 * HOUR);
    let mut cases = Vec::new();
    for (clock, offset_ms) in WRONG_CLOCKS {
        for is_new in [true, false] {
            for restarts in [true, false] {
                let relay = 0;
                let mut incidents = vec![
                    (wrong, Incident::RelayClock { relay, offset_ms }),
                    alice_writes(wrong + MINUTE),
                    (right, Incident::RelayClock { relay, offset_ms: 0 }),
                    alice_writes(right + MINUTE),
                ];
                if is_new {
                    let what = RelayLoss::All;
                    incidents.push((wrong, Incident::RelayLoses { relay, what }));
                } else {
                    incidents.push((wrong, Incident::Relay { relay, is_up: false }));
                    incidents.push((wrong + SECOND, Incident::Relay { relay, is_up: true }));
                }
                if restarts {
                    incidents.push((right, Incident::Relay { relay, is_up: false }));
                    incidents.push((right + SECOND, Incident::Relay { relay, is_up: true }));
                }
                let age = if is_new { "a new relay" } else { "a relay" };
                let how = if restarts { "with a restart" } else { "as it runs" };
                let name = format!("{age} {clock}, put right {how}");
                let open = right + if restarts { SECOND + REDISCOVERY } else { 0 };
                cases.push(check_deadline(&name, separate_networks(incidents), open, OVER_RELAY));
            }
        }
    }
    assert_in_time(cases);
}

/// Returns a plan in which the relay is restored from an older database while messages wait there
/// for Bob.
fn relay_restored(back: u64, what: RelayLoss) -> Plan {
    let restored = 3 * HOUR;
    separate_networks(vec![
        bob_is_away(HOUR, back),
        alice_writes(HOUR + MINUTE),
        alice_writes(2 * HOUR + 20 * MINUTE),
        (restored, Incident::RelayLoses { relay: 0, what }),
    ])
}

/// A backup taken between the two messages, and an empty database.
const RESTORED: [(&str, RelayLoss); 2] =
    [("an older database", RelayLoss::Since(HOUR)), ("an empty database", RelayLoss::All)];

#[test]
fn messages_lost_by_a_restored_relay_still_arrive() {
    let back = 3 * HOUR + MINUTE;
    assert_in_time(
        RESTORED
            .map(|(name, what)| check_deadline(name, relay_restored(back, what), back, OVER_RELAY)),
    );
}

#[test]
fn lost_messages_are_not_reported_as_at_relay() {
    let looked = 3 * HOUR + REDISCOVERY + OVER_RELAY;
    let untrue = RESTORED.map(|(name, what)| {
        let outcome = run_until(relay_restored(looked + HOUR, what), looked);
        let untrue =
            outcome.messages.iter().enumerate().filter(|(_, message)| {
                message.state == DeliveryState::AtRelay && !message.at_relay
            });
        let untrue: Vec<usize> = untrue.map(|(number, _)| number).collect();
        let seen = format!("{name}: texts {untrue:?} are said to be at the relay, and are not");
        (!untrue.is_empty()).then_some(seen)
    });
    assert_in_time(untrue);
}

#[test]
fn profile_is_restored_from_a_backup() {
    let put_back = 3 * HOUR;
    let case = |name, places, goes_on, bound| {
        let mut incidents = vec![
            alice_writes(HOUR),
            (HOUR + MINUTE, Incident::Backup { device: BOB }),
            alice_writes(2 * HOUR),
            alice_writes(2 * HOUR + MINUTE),
            (put_back, Incident::Restore { device: BOB }),
        ];
        if goes_on {
            incidents.push(alice_writes(put_back + REDISCOVERY));
        }
        check_deadline(name, scenario(places, incidents), put_back + REDISCOVERY, bound)
    };
    assert_in_time([
        case("over a relay, Alice writes on", [0, 1], true, OVER_RELAY),
        case("over a relay, nothing is written", [0, 1], false, OVER_RELAY),
        case("over a link, Alice writes on", [0, 0], true, OVER_LINK),
        case("over a link, nothing is written", [0, 0], false, OVER_LINK),
    ]);
}

#[test]
#[ignore = "slow: a long simulation"]
fn key_rotates_during_a_suspend() {
    // Keys are rotated after seven days.
    let (asleep, ms) = (7 * DAY - 3 * HOUR, 9 * HOUR);
    let awake = asleep + ms;
    let case = |name: &str, sleepers: &[usize], bob_goes, counted| {
        let sleep = |device: &usize| (asleep, Incident::Sleep { device: *device, ms, counted });
        let mut incidents: Vec<(u64, Incident)> = sleepers.iter().map(sleep).collect();
        incidents.push(alice_writes(awake + MINUTE));
        if bob_goes {
            incidents.push((asleep + HOUR, Incident::Move { device: BOB, place: Some(1) }));
        }
        let bound = if bob_goes { OVER_RELAY } else { OVER_LINK };
        check_deadline(name, scenario([0, 0], incidents), awake + MINUTE, bound)
    };
    assert_in_time([true, false].into_iter().flat_map(|counted| {
        let named =
            |what: &str| format!("{what}, sleep {}counted", if counted { "" } else { "not " });
        [
            case(&named("Alice slept"), &[ALICE], false, counted),
            case(&named("Alice slept and Bob went away"), &[ALICE], true, counted),
            // Neither side timed out, so the previous evening's link is still up.
            case(&named("both slept"), &[ALICE, BOB], false, counted),
        ]
    }));
}

#[test]
fn a_link_takes_an_envelope_and_never_answers() {
    let swallow = |at, swallows| (at, Incident::DropEnvelopes { device: BOB, swallows });
    let written = HOUR + MINUTE;
    let by_relay = scenario([0, 0], vec![swallow(HOUR, true), alice_writes(written)]);
    // The dropped envelope is lost, but one sent on another link is not.
    let incidents =
        vec![swallow(HOUR, true), alice_writes(written), swallow(written + SECOND, false)];
    let mut by_link = scenario([0, 0], incidents);
    by_link.people.iter_mut().for_each(|person| person.relays.clear());
    assert_in_time([
        check_deadline("by the relay", by_relay, written, SILENT_LINK + OVER_RELAY),
        check_deadline("by another link", by_link, written, SILENT_LINK + REDISCOVERY + OVER_LINK),
    ]);
}

/// Returns the same plan with onion services instead of a relay.
fn over_tor(incidents: Vec<(u64, Incident)>) -> Plan {
    let mut plan = separate_networks(incidents);
    for person in &mut plan.people {
        (person.tor, person.relays) = (true, Vec::new());
    }
    plan
}

#[test]
fn people_in_different_networks_link_over_tor() {
    let moves = |at, device, place| (at, Incident::Move { device, place });
    let sleeps = |device| (HOUR, Incident::Sleep { device, ms: 9 * HOUR, counted: true });
    let cut = |at| (at, Incident::Cut { nth: 0, after: 0 });
    let back = 5 * HOUR;
    let no_network = |device| {
        over_tor(vec![
            moves(HOUR, device, None),
            alice_writes(2 * HOUR),
            moves(back, device, Some(3)),
        ])
    };
    let woken = 10 * HOUR + MINUTE;
    let slept = over_tor(vec![sleeps(ALICE), sleeps(BOB), alice_writes(woken)]);
    let broke = over_tor(vec![cut(HOUR), alice_writes(HOUR), alice_writes(HOUR + MINUTE)]);
    let again_and_again = (0..40).map(|n| cut(HOUR + n * 20 * SECOND));
    let breaks = over_tor(again_and_again.chain([alice_writes(HOUR)]).collect());
    let away = |until| over_tor(vec![bob_is_away(HOUR, until), alice_writes(2 * HOUR)]);
    assert_in_time([
        check_deadline("linked", over_tor(vec![alice_writes(HOUR)]), HOUR, OVER_LINK),
        check_deadline("Bob was away", away(back), back, REDISCOVERY),
        check_deadline("Bob was away for a month", away(30 * DAY), 30 * DAY, REDISCOVERY),
        check_deadline("Bob had no network", no_network(BOB), back, REDISCOVERY),
        check_deadline("Alice had no network", no_network(ALICE), back, REDISCOVERY),
        check_deadline("both slept", slept, woken, REDISCOVERY),
        check_deadline("their link broke", broke, HOUR, REDISCOVERY),
        check_deadline("their link breaks again and again", breaks, HOUR, 2 * MINUTE),
    ]);
}

#[test]
fn a_message_waits_through_storage_key_changes_and_a_restore() {
    let back = 3 * HOUR;
    let incidents = vec![
        (MINUTE, Incident::Backup { device: BOB }),
        (2 * MINUTE, Incident::ChangeStorageKey { device: BOB }),
        bob_is_away(HOUR, back),
        alice_writes(HOUR + MINUTE),
        (2 * HOUR, Incident::ChangeStorageKey { device: ALICE }),
        // The backup has the earlier key.
        (2 * HOUR + MINUTE, Incident::Restore { device: BOB }),
    ];
    assert_in_time([check_deadline(
        "over a relay",
        separate_networks(incidents),
        back + REDISCOVERY,
        OVER_RELAY,
    )]);
}

#[test]
fn a_recipients_clock_is_a_month_behind() {
    // Alice reads Bob's drop once his day key has expired. The card there has keys of last month.
    let (wrong, written) = (DAY, 3 * DAY);
    let plan = separate_networks(vec![
        (wrong, Incident::Clock { device: BOB, offset_ms: -32 * DAY as i64 }),
        alice_writes(written - 2 * HOUR),
        alice_writes(written),
    ]);
    assert_in_time([check_deadline("over a relay", plan, written, OVER_RELAY)]);
}

/// In these runs a clock that was hours behind or months ahead is corrected.
#[test]
fn no_message_stalls_after_a_clock_is_corrected() {
    for seed in [189, 621] {
        let plan = Scenario::Clocks.plan(seed);
        let outcome = tortalk_sim::run(&plan, TraceRetention::Last);
        assert!(outcome.violation.is_none(), "seed {seed}: {:?}", outcome.violation);
    }
}
