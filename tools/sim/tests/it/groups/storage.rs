//! The limits of storage. A long text takes 40 KiB, and a file of two chunks 128 KiB.

use tortalk_api::protocol::FileState::{Available, Complete};

use super::*;

const AMPLE: u64 = 1 << 20;
const FULL: Act = Notice(Some("view-group-storage-full"));
const FILES_FULL: Act = Notice(Some("view-group-files-full"));

/// Lets person 1 write four long texts, of which person 2 accepts three.
fn fill(limits: Act) -> Vec<Step> {
    let mut steps = vec![(2, limits, 0), (2, Notice(None), 0)];
    steps.extend([[(1, WriteLong, 0), SETTLE]; 4].concat());
    steps.extend([(0, Counts(3, 4), 0), (2, Counts(3, 3), 0), (1, Delivered(1, 2), 0)]);
    steps
}

// req: GRP-65, GRP-66
#[test]
fn refused_messages_stay_unconfirmed_and_arrive_when_the_limit_is_raised() {
    for network in [Local, Relays] {
        for (limits, notice) in [
            (Limits(120, AMPLE), FULL),
            (Limits(AMPLE, 120), Notice(Some("view-group-storage-total"))),
        ] {
            let then = [
                (2, notice, 0),
                (2, Write, 0),
                SETTLE,
                (2, Delivered(2, 2), 0),
                (2, Limits(AMPLE, AMPLE), 0),
                SETTLE,
                (2, Notice(None), 0),
                (2, Counts(3, 5), 0),
                (1, Delivered(2, 2), 0),
            ];
            play(History::star(network, 3, 3), &[&fill(limits), &then[..]].concat());
        }
    }
}

// req: GRP-66
#[test]
fn the_notice_and_the_refusal_survive_a_restart() {
    let then = [
        (0, Wait(2 * HOUR), 0),
        off(2, SECOND),
        SETTLE,
        (2, FULL, 0),
        off(2, MINUTE),
        (2, Limits(AMPLE, AMPLE), 0),
        SETTLE,
        (2, Counts(3, 4), 0),
    ];
    play(History::star(Relays, 3, 3), &[&fill(Limits(120, AMPLE)), &then[..]].concat());
}

// req: GRP-66
#[test]
fn deleting_clearing_and_expiry_make_room() {
    for (timer, action, texts) in [
        (0, (2, DeleteHere, 0), 3),
        (0, (0, Delete, 0), 3),
        (0, (2, Clear, 0), 1),
        (60, (2, Read, 0), 3),
    ] {
        let mut steps = vec![(2, Limits(120, AMPLE), 0), (0, Timer(timer), 0), (0, WriteLong, 0)];
        steps.extend([(0, Timer(0), 0), SETTLE]);
        steps.extend([[(1, WriteLong, 0), SETTLE]; 3].concat());
        steps.extend([(2, FULL, 0), (1, Delivered(1, 2), 0), action, SETTLE]);
        steps.extend([(2, Counts(3, texts), 0), (1, Delivered(2, 2), 0)]);
        play(History::star(Local, 3, 3), &steps);
    }
}

// req: GRP-66
#[test]
fn removing_a_spammer_makes_room() {
    let then = [
        (0, Write, 0),
        SETTLE,
        (0, Delivered(1, 2), 0),
        (0, Change(tortalk_api::protocol::GroupAction::Purge), 1),
        SETTLE,
        (2, Notice(None), 0),
        (2, Counts(2, 1), 0),
        (0, Delivered(1, 1), 0),
    ];
    play(History::star(Relays, 3, 3), &[&fill(Limits(120, AMPLE)), &then[..]].concat());
}

#[test]
fn a_full_group_follows_its_changes_and_asks_for_nothing() {
    let then = [
        (0, Change(Remove), 1),
        SETTLE,
        (2, Counts(2, 3), 0),
        (0, Idle(12 * HOUR), 0),
        (2, Limits(AMPLE, AMPLE), 0),
        SETTLE,
        (2, Counts(2, 4), 0),
    ];
    play(History::star(Local, 3, 3), &[&fill(Limits(120, AMPLE)), &then[..]].concat());
}

// req: GRP-67
#[test]
fn files_of_all_strangers_share_one_limit_that_time_does_not_renew() {
    for limits in [Limits(300, AMPLE), Limits(AMPLE, 300)] {
        play(
            History::star(Relays, 4, 4),
            &[
                (2, limits, 0),
                (1, Attach(2), 0),
                SETTLE,
                (2, Sees(Complete), 1),
                (2, Notice(None), 0),
                (1, Attach(2), 0),
                SETTLE,
                (1, Attach(2), 0),
                SETTLE,
                (2, Sees(Available), 1),
                (2, FILES_FULL, 0),
                (0, Wait(2 * DAY), 0),
                off(2, SECOND),
                (3, Attach(2), 0),
                SETTLE,
                (2, Sees(Available), 3),
                (2, FILES_FULL, 0),
                (2, Fetch, 3),
                (0, Attach(2), 0),
                (1, Write, 0),
                SETTLE,
                (2, Sees(Complete), 3),
                (2, Sees(Complete), 0),
                (2, Counts(4, 1), 0),
                (2, Clear, 0),
                (1, Attach(2), 0),
                SETTLE,
                (2, Sees(Complete), 1),
                (2, Notice(None), 0),
            ],
        );
    }
}

// req: GRP-67
#[test]
fn files_that_arrive_together_do_not_share_the_last_room() {
    play(
        History::star(Local, 3, 3),
        &[
            (2, Limits(200, AMPLE), 0),
            (2, Move, 1),
            SETTLE,
            (1, Attach(2), 0),
            (1, Attach(2), 0),
            SETTLE,
            (2, Move, 0),
            SETTLE,
            // Either file may start first, and the notice shows that the other one waits.
            (2, FILES_FULL, 0),
        ],
    );
}
