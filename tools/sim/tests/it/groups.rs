//! Fixed histories of a group. Each also ends with the checks of the random ones.

mod daily_keys;
mod files;
mod guests;
mod joining;
mod newcomers;
mod organising;
mod private;
mod storage;

use tortalk_api::protocol::GroupAction::{
    Accept, Add, Decline, Demote, Handover, Leave, Promote, Remove,
};
use tortalk_sim::TraceRetention;
use tortalk_sim::groups::Act::{self, *};
use tortalk_sim::groups::History;
use tortalk_sim::groups::Network::{Local, Relays, Tor};
use tortalk_sim::plan::CrashPoint;
use tortalk_sim::time::{DAY, HOUR, MINUTE, SECOND};

type Step = (usize, Act, usize);

const SETTLE: Step = (0, Wait(3 * MINUTE), 0);

const fn off(who: usize, ms: u64) -> Step {
    (who, Crash(CrashPoint::Idle, ms), 0)
}

#[track_caller]
fn play(mut history: History, steps: &[Step]) {
    history.steps.extend(steps);
    let (outcome, _) = history.run(TraceRetention::Last);
    if let Some(violation) = outcome.violation {
        panic!("{violation}\n{}", outcome.last.join("\n"));
    }
}

// req: GRP-14
#[test]
fn a_text_reaches_everybody_and_is_confirmed_on_every_network() {
    for network in [Local, Relays, Tor] {
        play(
            History::star(network, 5, 5),
            &[
                (1, Write, 0),
                (1, Confirmed(0), 0),
                (0, Wait(if network == Tor { 30 * SECOND } else { 2 * SECOND }), 0),
                (4, Counts(5, 1), 0),
                (0, Agree, 0),
                SETTLE,
                (1, Confirmed(4), 0),
                (0, Idle(12 * HOUR), 0),
            ],
        );
    }
}

// req: GRP-07, GRP-13
#[test]
fn both_halves_change_the_members_and_agree_afterwards() {
    play(
        History::star(Local, 6, 5),
        &[
            (0, Change(Promote), 1),
            (0, Write, 0),
            SETTLE,
            (1, Move, 1),
            (2, Move, 1),
            SETTLE,
            (1, Change(Remove), 3),
            (1, Write, 0),
            SETTLE,
            (0, Change(Add), 5),
            SETTLE,
            (5, Change(Accept), 0),
            (2, Write, 0),
            (4, Write, 0),
            SETTLE,
            (1, Move, 0),
            (2, Move, 0),
            SETTLE,
            (0, Counts(5, 4), 0),
            (2, Counts(5, 4), 0),
            (5, Counts(5, 2), 0),
        ],
    );
}

// req: GRP-08
#[test]
fn a_member_who_knows_of_a_removal_forwards_nothing_to_that_person() {
    play(
        History::star(Local, 3, 3),
        &[
            (2, Move, 1),
            SETTLE,
            (0, Write, 0),
            (0, Change(Remove), 2),
            SETTLE,
            (1, Move, 1),
            SETTLE,
            (2, Counts(2, 0), 0),
        ],
    );
}

// req: AVT-08
#[test]
fn an_invitee_who_asks_does_not_get_the_picture() {
    play(
        History::star(Local, 3, 2),
        &[(0, Picture, 0), (0, Change(Add), 2), SETTLE, (2, Pry, 0), SETTLE],
    );
}

// req: GRP-09
#[test]
fn a_removed_member_cannot_write_on_an_old_past() {
    play(
        History::star(Local, 3, 3),
        &[
            (2, Move, 1),
            SETTLE,
            (0, Change(Remove), 2),
            (2, Write, 0),
            SETTLE,
            (2, Move, 0),
            SETTLE,
            (1, Counts(2, 0), 0),
        ],
    );
}

#[test]
fn a_demotion_undoes_a_concurrent_removal() {
    play(
        History::star(Local, 3, 3),
        &[
            (0, Change(Promote), 1),
            SETTLE,
            (0, Move, 1),
            SETTLE,
            (0, Change(Demote), 1),
            (1, Change(Remove), 2),
            SETTLE,
            (2, Counts(2, 0), 0),
            (0, Move, 0),
            SETTLE,
            (2, Counts(3, 0), 0),
        ],
    );
}

#[test]
fn last_words_arrive_before_the_departure() {
    play(
        History::star(Local, 2, 2),
        &[
            (1, Move, 1),
            SETTLE,
            (1, Write, 0),
            (1, Change(Leave), 0),
            (1, Move, 0),
            SETTLE,
            (0, Counts(1, 1), 0),
            (1, Discard, 0),
            SETTLE,
            (1, Counts(0, 0), 0),
        ],
    );
}

// req: GRP-11
#[test]
fn an_invitee_is_silent_and_keeps_nothing_after_declining() {
    play(
        History::star(Relays, 2, 1),
        &[
            (0, Change(Add), 1),
            (0, Idle(30 * MINUTE), 0),
            (1, Counts(1, 0), 0),
            (1, Change(Decline), 0),
            SETTLE,
            (1, Counts(0, 0), 0),
            (0, Idle(2 * HOUR), 0),
        ],
    );
}

// req: GRP-10
#[test]
fn a_former_contact_cannot_invite() {
    play(
        History::star(Relays, 2, 1),
        &[(1, RemoveContact, 0), SETTLE, (0, Change(Add), 1), SETTLE, (1, Counts(0, 0), 0)],
    );
}

// req: GRP-15
#[test]
fn an_erased_text_is_neither_sent_nor_fetched_again() {
    play(
        History::star(Local, 3, 3),
        &[
            (2, Move, 1),
            SETTLE,
            (0, Write, 0),
            (1, Write, 0),
            SETTLE,
            (0, Delete, 1),
            (1, DeleteHere, 0),
            (0, DeleteHere, 0),
            SETTLE,
            (2, Move, 0),
            SETTLE,
            (1, Counts(3, 0), 0),
            (2, Counts(3, 0), 0),
        ],
    );
}

// req: GRP-17, GRP-18
#[test]
fn a_restore_brings_back_texts_but_none_that_could_have_disappeared() {
    for network in [Local, Relays] {
        play(
            History::star(network, 3, 3),
            &[
                (1, Write, 0),
                (1, BackUp, 0),
                SETTLE,
                (1, Write, 0),
                (2, Write, 0),
                (0, Timer(60), 0),
                (0, Write, 0),
                (0, Timer(0), 0),
                SETTLE,
                (1, Counts(3, 4), 0),
                (1, Restore, 0),
                (0, Wait(1100), 0),
                (1, Write, 0),
                (0, Wait(HOUR), 0),
                (1, Counts(3, 4), 0),
                (2, Counts(3, 5), 0),
            ],
        );
    }
}

// req: GRP-28
#[test]
fn a_backup_from_before_the_invitation_gets_the_group_back() {
    for network in [Local, Relays] {
        play(
            History::star(network, 2, 1),
            &[
                (1, BackUp, 0),
                SETTLE,
                (0, Change(Add), 1),
                SETTLE,
                (1, Change(Accept), 0),
                (1, Write, 0),
                SETTLE,
                (1, Restore, 0),
                SETTLE,
                (1, Counts(2, 1), 0),
                (0, Write, 0),
                SETTLE,
                (1, Counts(2, 2), 0),
            ],
        );
    }
}

#[test]
fn timers_start_with_delivery_and_reading() {
    play(
        History::star(Local, 2, 2),
        &[
            (1, Move, 1),
            (0, Timer(60), 0),
            (0, Write, 0),
            SETTLE,
            (0, Counts(2, 1), 0),
            (1, Move, 0),
            SETTLE,
            (0, Counts(2, 0), 0),
            (1, Counts(2, 1), 0),
            (1, Read, 0),
            SETTLE,
            (1, Counts(2, 0), 0),
        ],
    );
}

// req: GRP-16
#[test]
fn a_new_key_takes_the_place_and_rank_of_the_old_one() {
    for (network, who) in [(Local, 1), (Relays, 1), (Relays, 2)] {
        play(
            History::star(network, 4, 4),
            &[
                (0, Change(Promote), 2),
                (0, Change(Handover), 1),
                SETTLE,
                (who, NewKey, 0),
                SETTLE,
                (who, Write, 0),
                SETTLE,
                (3, Counts(4, 1), 0),
                (who, Change(Remove), 3),
                SETTLE,
                (0, Counts(3, 1), 0),
            ],
        );
    }
}

#[test]
fn a_new_key_keeps_the_texts_of_a_group_that_was_left() {
    play(
        History::star(Relays, 2, 2),
        &[
            (0, Write, 0),
            SETTLE,
            (1, Change(Leave), 0),
            SETTLE,
            (1, NewKey, 0),
            SETTLE,
            (1, Counts(1, 1), 0),
        ],
    );
}

#[test]
fn a_new_key_accepts_no_invitation() {
    for [first, second] in
        [[(0, Change(Add), 1), (1, NewKey, 0)], [(1, NewKey, 0), (0, Change(Add), 1)]]
    {
        play(
            History::star(Relays, 2, 2),
            &[
                (0, Change(Remove), 1),
                SETTLE,
                first,
                SETTLE,
                second,
                SETTLE,
                (0, Counts(1, 0), 0),
                (1, Change(Accept), 0),
                SETTLE,
                (0, Counts(2, 0), 0),
            ],
        );
    }
}

#[test]
fn a_text_that_has_crossed_a_restriction_arrives_when_that_ends() {
    play(
        History::star(Relays, 2, 2),
        &[
            (0, Announce(true), 0),
            (1, Write, 0),
            SETTLE,
            off(0, SECOND),
            SETTLE,
            (0, Counts(2, 0), 0),
            (0, Announce(false), 0),
            (0, Wait(10 * SECOND), 0),
            (0, Counts(2, 1), 0),
        ],
    );
}

#[test]
fn a_second_invitation_arrives_at_once() {
    play(
        History::star(Relays, 2, 1),
        &[
            (0, Change(Add), 1),
            SETTLE,
            (1, Change(Decline), 0),
            SETTLE,
            (0, Change(Add), 1),
            (0, Wait(10 * SECOND), 0),
            (1, Counts(1, 0), 0),
        ],
    );
}

// req: GRP-78, GRP-93
#[test]
fn strangers_find_new_keys_after_six_silent_weeks() {
    play(
        History::star(Relays, 3, 3),
        &[
            off(0, 50 * DAY),
            off(1, 42 * DAY),
            off(2, 42 * DAY - MINUTE),
            (0, Wait(42 * DAY + MINUTE), 0),
            (1, Write, 0),
            SETTLE,
            (2, Counts(3, 1), 0),
        ],
    );
}

#[test]
#[ignore = "slow: a long simulation"]
fn an_idle_group_sends_nothing_when_keys_rotate() {
    play(History::star(Relays, 2, 2), &[(0, Wait(8 * DAY), 0), (0, Idle(8 * DAY), 0)]);
}

#[test]
fn a_backup_does_not_hide_a_removal() {
    play(
        History::star(Relays, 3, 3),
        &[
            (1, BackUp, 0),
            (0, Change(Remove), 1),
            SETTLE,
            (1, Restore, 0),
            (0, Wait(10 * MINUTE), 0),
            (1, Counts(2, 0), 0),
        ],
    );
}

#[test]
fn twenty_people_join_at_once() {
    for network in [Local, Relays] {
        play(
            History::star(network, 20, 20),
            &[
                (1, Write, 0),
                (0, Wait(2 * SECOND), 0),
                (19, Counts(20, 1), 0),
                SETTLE,
                (1, Confirmed(19), 0),
            ],
        );
    }
}
