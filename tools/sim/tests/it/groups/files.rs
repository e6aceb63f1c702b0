//! Files. A piece takes 250 ms, and files of up to 40 chunks are fetched automatically.

use tortalk_api::protocol::FileState::{AtRelay, Available, Cancelled, Complete, Shared, Waiting};

use super::*;

#[test]
fn a_file_is_uploaded_once_and_stays_until_it_is_deleted_for_everyone() {
    play(
        History::star(Relays, 4, 4),
        &[
            off(3, 5 * MINUTE),
            (1, Attach(2), 0),
            SETTLE,
            (1, Sees(AtRelay), 1),
            (2, Sees(Complete), 1),
            (2, DeleteHere, 1),
            off(1, 5 * MINUTE),
            SETTLE,
            (3, Sees(Complete), 1),
            (0, Blobs(1, 3), 0),
            (0, Delete, 1),
            SETTLE,
            (0, Blobs(0, 3), 0),
        ],
    );
}

#[test]
fn an_expired_blob_is_uploaded_again() {
    play(
        History::star(Relays, 2, 2),
        &[
            (0, Attach(42), 0),
            SETTLE,
            off(0, 15 * DAY),
            off(1, 15 * DAY),
            (0, Wait(15 * DAY), 0),
            SETTLE,
            (0, Sees(Waiting), 0),
            (1, Fetch, 0),
            SETTLE,
            (1, Sees(Complete), 0),
        ],
    );
}

#[test]
fn a_common_contact_fetches_a_file_for_a_member_who_has_no_other_route() {
    play(
        History::star(Tor, 4, 4),
        &[
            (1, Attach(42), 0),
            SETTLE,
            (0, Sees(Available), 1),
            (1, Sees(Waiting), 1),
            (2, Fetch, 1),
            (0, Wait(40 * SECOND), 0),
            (2, Sees(Complete), 1),
            (1, Sees(Shared), 1),
            (3, Sees(Available), 1),
        ],
    );
}

// req: GRP-20
#[test]
fn a_member_serves_a_file_after_a_restart_but_not_to_a_removed_person() {
    play(
        History::star(Local, 4, 4),
        &[
            (1, Attach(42), 0),
            SETTLE,
            (0, Fetch, 1),
            SETTLE,
            (1, Move, 1),
            off(0, SECOND),
            SETTLE,
            (2, Fetch, 1),
            (3, Fetch, 1),
            (0, Wait(2 * SECOND), 0),
            (0, Change(Remove), 3),
            SETTLE,
            (2, Sees(Complete), 1),
            (3, Sees(Waiting), 1),
        ],
    );
}

// req: GRP-21
#[test]
fn only_its_author_withdraws_a_file() {
    play(
        History::star(Relays, 3, 3),
        &[
            (0, Attach(42), 0),
            SETTLE,
            (2, CancelFile, 0),
            SETTLE,
            (1, Sees(Available), 0),
            (0, CancelFile, 0),
            SETTLE,
            (1, Sees(Cancelled), 0),
            (0, Blobs(0, 43), 0),
            (0, Fetch, 0),
            SETTLE,
            (1, Fetch, 0),
            SETTLE,
            (1, Sees(Complete), 0),
        ],
    );
}

#[test]
fn a_timed_file_outlasts_the_timer_of_its_author() {
    for network in [Local, Relays] {
        play(
            History::star(network, 2, 2),
            &[
                (0, Timer(30), 0),
                (0, Attach(200), 0),
                SETTLE,
                (1, Fetch, 0),
                SETTLE,
                (1, Sees(Complete), 0),
            ],
        );
    }
}

#[test]
fn a_member_serves_a_file_after_changing_their_key() {
    play(
        History::star(Local, 3, 3),
        &[
            (1, Attach(42), 0),
            SETTLE,
            (0, Fetch, 1),
            SETTLE,
            (0, NewKey, 0),
            SETTLE,
            (1, Move, 1),
            SETTLE,
            (2, Fetch, 1),
            SETTLE,
            (2, Sees(Complete), 1),
        ],
    );
}
