//! Delivery to people who are invited while others write, or who return after a long time.

use super::*;

/// Everybody is a contact only of person 0, and nobody is invited yet.
fn nobody_invited(people: usize) -> History {
    History::star(Relays, people, 1)
}

// req: GRP-39
#[test]
fn the_first_text_of_a_first_group_arrives_promptly() {
    for seed in 1..=6 {
        play(
            History { seed, ..nobody_invited(3) },
            &[
                (0, Change(Add), 1),
                (0, Change(Add), 2),
                (0, Wait(5 * SECOND), 0),
                (1, Change(Accept), 0),
                (2, Change(Accept), 0),
                (2, Write, 0),
                (0, Wait(10 * SECOND), 0),
                (0, Counts(3, 1), 0),
                (1, Counts(3, 1), 0),
            ],
        );
    }
}

// req: GRP-07, GRP-36
#[test]
fn the_inviter_passes_on_greetings_whose_authors_stay_offline() {
    let mut steps = Vec::new();
    for guest in 1..4 {
        steps.extend([off(guest, guest as u64 * 10 * MINUTE), (0, Change(Add), guest)]);
        steps.push((0, Wait(10 * SECOND), 0));
    }
    // Each guest is online alone with the inviter, and only the first returns.
    for (guest, away) in [(1, HOUR), (2, DAY), (3, DAY)] {
        steps.extend([(0, Wait(10 * MINUTE + 5 * SECOND), 0), (guest, Change(Accept), 0)]);
        steps.extend([
            off(0, MINUTE),
            (guest, Write, 0),
            (0, Wait(5 * SECOND), 0),
            off(guest, away),
        ]);
    }
    steps.extend([(0, Wait(41 * MINUTE), 0), (1, Counts(4, 3), 0)]);
    play(nobody_invited(4), &steps);
}

// req: GRP-14
#[test]
fn the_count_includes_an_invitee_of_whom_the_author_did_not_know() {
    play(
        History::star(Local, 3, 2),
        &[
            (1, Move, 1),
            SETTLE,
            (0, Change(Add), 2),
            SETTLE,
            (1, Write, 0),
            (1, Move, 0),
            SETTLE,
            (1, Delivered(1, 2), 0),
            (2, Change(Accept), 0),
            SETTLE,
            (1, Delivered(2, 2), 0),
        ],
    );
}

// req: GRP-07, GRP-29
#[test]
fn no_clock_gives_an_invitee_what_the_inviter_had_seen() {
    for (who, offset) in [(0, 0), (0, -2), (1, 2)] {
        play(
            History::star(Local, 3, 2),
            &[
                (who, Clock(offset * DAY as i64), 0),
                (1, Write, 0),
                SETTLE,
                (0, Clear, 0),
                (0, Change(Add), 2),
                SETTLE,
                (2, Change(Accept), 0),
                SETTLE,
                (2, Counts(3, 0), 0),
            ],
        );
    }
}

#[test]
fn a_file_reaches_an_invitee_of_whom_its_author_did_not_know() {
    play(
        History::star(Local, 3, 2),
        &[
            (1, Move, 1),
            SETTLE,
            (0, Change(Add), 2),
            SETTLE,
            (2, Change(Accept), 0),
            (1, Attach(2), 0),
            (1, Move, 0),
            SETTLE,
            (2, Fetch, 1),
            SETTLE,
            (2, Sees(tortalk_api::protocol::FileState::Complete), 1),
        ],
    );
}

// req: GRP-33, GRP-34, GRP-35
#[test]
#[ignore = "slow: a long simulation"]
fn one_line_marks_what_has_lapsed_during_an_absence() {
    for (days, texts, gaps) in [(35, 1, 1), (29, 3, 0)] {
        play(
            History::star(Relays, 3, 3),
            &[
                // The keys in the cards then end before the last retry.
                (0, Wait(2 * DAY), 0),
                off(2, days * DAY - HOUR),
                (0, Wait(HOUR), 0),
                (0, Write, 0),
                (1, Write, 0),
                (0, Wait(28 * DAY + 2 * HOUR), 0),
                (0, Write, 0),
                (0, Wait((days - 28) * DAY - 2 * HOUR + MINUTE), 0),
                (2, Counts(3, texts), 0),
                (2, Gaps(gaps), 0),
                (0, Wait(3 * DAY), 0),
                (2, Gaps(gaps), 0),
                (0, Clear, 0),
                (1, Clear, 0),
            ],
        );
    }
}
