//! Daily keys: what they keep from an adversary, and that disappearing texts still arrive.

use tortalk_api::protocol::{ProtectionKind, Request, Response};
use tortalk_sim::group_secrecy;
use tortalk_sim::groups::Stage;
use tortalk_sim::plan::Incident;
use tortalk_sim::secrecy::Tally;

use super::*;

const TIMER_ON: [Step; 3] = [(0, Record, 0), (0, Timer(28 * 24 * 3600), 0), SETTLE];
const AWAITS_KEY: Act = Notice(Some("view-group-awaits-key"));

const fn wait(ms: u64) -> Step {
    (0, Wait(ms), 0)
}

fn timed_group(people: usize) -> History {
    let mut history = History::star(Relays, people, people);
    history.steps.extend(TIMER_ON);
    history
}

// req: GKY-01, GKY-02, GKY-08
#[test]
#[ignore = "slow: a long simulation"]
fn a_seized_member_opens_no_timed_text_four_days_on() {
    let mut tally = Tally::default();
    for seed in 1..=2 {
        let (outcome, _) = group_secrecy::history(seed).run(TraceRetention::Last);
        if let Some(violation) = outcome.violation {
            panic!("cargo xtask sim --group-secrecy --seed {seed} --trace\n  {violation}");
        }
        tally += outcome.secrecy;
    }
    assert!(tally.deleted > 0 && tally.opened > 0, "{tally}");
}

// req: GKY-08, GKY-09, GKY-10, GKY-16
#[test]
fn a_timed_text_waits_for_members_who_are_never_online_together() {
    play(
        timed_group(2),
        &[
            off(1, 3 * DAY + 2 * HOUR),
            wait(3 * DAY),
            (0, Write, 0),
            SETTLE,
            (0, AWAITS_KEY, 0),
            // The first answer is too old when the author returns.
            off(0, 4 * DAY),
            wait(4 * DAY - HOUR),
            (1, Counts(2, 0), 0),
            off(1, 2 * HOUR),
            wait(90 * MINUTE),
            off(0, 2 * HOUR),
            wait(HOUR),
            (1, Counts(2, 1), 0),
        ],
    );
}

// req: GKY-17
#[test]
fn another_member_passes_on_a_timed_text_whose_author_has_left_before_the_key_came() {
    play(
        timed_group(3),
        &[
            off(1, 3 * DAY + 2 * HOUR),
            wait(3 * DAY),
            (2, Write, 0),
            SETTLE,
            (2, AWAITS_KEY, 0),
            off(2, DAY),
            wait(2 * HOUR + 3 * MINUTE),
            (1, Counts(3, 1), 0),
        ],
    );
}

// req: GKY-03
#[test]
fn a_device_that_was_off_fetches_before_it_erases() {
    let steps = [off(1, 9 * DAY), (0, Write, 0), SETTLE, off(0, 10 * DAY), wait(9 * DAY)];
    play(timed_group(2), &[&steps[..], &[(1, Counts(2, 1), 0), SETTLE, (1, Seize, 0)]].concat());
}

// req: GKY-11, GKY-13
#[test]
#[ignore = "slow: a long simulation"]
fn a_packet_for_an_erased_key_is_sent_again() {
    for mut history in [timed_group(2), History::star(Relays, 2, 2)] {
        history.steps.extend([(1, Write, 0), SETTLE, (1, Unplug, 0), (0, Write, 0)]);
        play(history, &[wait(4 * DAY), (1, Move, 11), wait(10 * MINUTE), (1, Counts(2, 2), 0)]);
    }
}

// req: GKY-08
#[test]
fn no_relay_gets_the_packet_that_was_sealed_offline() {
    for restart in [wait(0), off(0, SECOND)] {
        let mut history = timed_group(2);
        history.steps.extend([(0, Unplug, 0), SETTLE, (0, Write, 0), SETTLE, (0, Write, 0)]);
        history.steps.extend([SETTLE, restart, (0, Move, 10), wait(10 * MINUTE)]);
        play(history, &[(1, Counts(2, 2), 0), wait(4 * DAY), (1, Seize, 0)]);
    }
}

#[test]
#[ignore = "slow: a long simulation"]
fn a_stick_needs_no_daily_key_while_the_relays_are_down() {
    // After two weeks without a packet, no key is fresh. The stick may leave before a relay fails.
    for (quiet_ms, stick_after_ms) in [(0, 0), (0, MINUTE), (14 * DAY, 0), (14 * DAY, MINUTE)] {
        let mut stage = Stage::after(&timed_group(2));
        stage.act(0, Wait(quiet_ms), 0);
        (0..2).for_each(|relay| stage.cause(Incident::Relay { relay, is_up: false }));
        stage.act(0, Write, 0);
        for (device, ms) in [(0, stick_after_ms), (1, 4 * DAY)] {
            stage.act(0, Wait(ms), 0);
            stage.cause(Incident::Stick { device });
        }
        stage.act(0, Wait(MINUTE), 0);
        stage.act(1, Counts(2, 1), 0);
        assert_eq!(last_protection(&mut stage), ProtectionKind::SealingKey);
    }
}

#[test]
#[ignore = "slow: a long simulation"]
fn timed_texts_arrive_although_a_clock_is_wrong() {
    for days in [-5, 5] {
        let mut history = timed_group(2);
        history.steps.extend([(1, Clock(days * DAY as i64), 0), wait(HOUR)]);
        for texts in [2, 4] {
            history.steps.extend([(0, Write, 0), (1, Write, 0), wait(10 * MINUTE)]);
            history.steps.extend([(0, Counts(2, texts), 0), (1, Counts(2, texts), 0)]);
            history.steps.extend([(0, Idle(2 * HOUR), 0), wait(DAY)]);
        }
        play(history, &[]);
    }
}

// req: GKY-12
#[test]
fn an_authors_timer_waits_three_days_for_a_key() {
    let steps = [(0, Timer(60), 0), SETTLE, off(2, 8 * DAY), wait(3 * DAY), (0, Write, 0)];
    let counts = [wait(71 * HOUR), (0, Counts(3, 1), 0), wait(2 * HOUR), (0, Counts(3, 0), 0)];
    play(History::star(Relays, 3, 3), &[&steps[..], &counts].concat());
}

// req: GKY-05, GKY-06, GKY-07
#[test]
#[ignore = "slow: a long simulation"]
fn a_timer_adds_no_envelope_to_a_daily_chat() {
    let deposits = [0, 3600].map(|seconds| {
        let mut history = History::star(Relays, 3, 3);
        history.steps.extend([(0, Timer(60), 0), SETTLE, (1, Write, 0), SETTLE]);
        history.steps.extend([(0, Timer(seconds), 0), SETTLE]);
        for author in [0, 1, 2, 0, 1] {
            history.steps.extend([(author, Write, 0), wait(23 * HOUR)]);
        }
        let (outcome, _) = history.run(TraceRetention::Last);
        assert!(outcome.violation.is_none(), "{}", outcome.last.join("\n"));
        outcome.figures.deposits
    });
    assert_eq!(deposits[1], deposits[0]);
}

// req: GKY-16
#[test]
fn the_details_name_daily_keys_only_for_a_timed_text() {
    let mut stage = Stage::after(&History::star(Relays, 2, 2));
    for (seconds, kind) in [(0, ProtectionKind::SealingKey), (3600, ProtectionKind::DailyKey)] {
        for act in [Timer(seconds), Wait(MINUTE), Write, Wait(MINUTE)] {
            stage.act(0, act, 0);
        }
        assert_eq!(last_protection(&mut stage), kind);
    }
}

// req: GKY-15
#[test]
fn the_author_is_told_when_a_member_fetches_a_text_again() {
    for network in [Local, Relays] {
        let written = [(1, BackUp, 0), SETTLE, (0, Write, 0), SETTLE, (0, Repeats(0), 0)];
        let restored = [(1, Restore, 0), wait(HOUR), (1, Counts(2, 1), 0), (0, Repeats(1), 0)];
        play(History::star(network, 2, 2), &[&written[..], &restored].concat());
    }
}

fn last_protection(stage: &mut Stage) -> ProtectionKind {
    let (with, limit) = (Some(stage.group()), Some(1));
    let request =
        Request::Timeline { with, before: None, below: None, after: None, limit, search: None };
    let Ok(Response::Timeline { items }) = stage.call(0, request) else { panic!("no timeline") };
    let request = Request::Item { id: items[0].message.message_id.clone() };
    let Ok(Response::Item { item }) = stage.call(0, request) else { panic!("no item") };
    item.protection.expect("the user has written it").kind
}
