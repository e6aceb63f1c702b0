//! Joining by link.

use tortalk_api::protocol::GroupAction::{Approve, Link, OpenLink, Reject, RevokeLink, Withdraw};

use super::*;

/// Person 2 is not in the group, and is nobody's contact.
fn with_stranger(network: tortalk_sim::groups::Network) -> History {
    History { contacts: vec![(0, 1)], ..History::star(network, 3, 2) }
}

#[test]
fn a_stranger_joins_after_approval() {
    for network in [Local, Relays] {
        play(
            with_stranger(network),
            &[
                (0, Change(Link), 0),
                (2, Ask, 0),
                off(2, SECOND),
                SETTLE,
                off(0, SECOND),
                SETTLE,
                (0, Requests(1), 0),
                (2, Counts(0, 0), 0),
                (0, Change(Approve), 2),
                SETTLE,
                (2, Write, 0),
                SETTLE,
                (1, Counts(3, 1), 0),
                (0, Requests(0), 0),
            ],
        );
    }
}

#[test]
fn a_request_and_its_answer_cross_two_members() {
    let history = History { contacts: vec![(0, 1), (0, 2), (2, 3)], ..History::star(Tor, 4, 3) };
    play(
        history,
        &[
            (0, Change(Promote), 1),
            SETTLE,
            (1, Change(OpenLink), 0),
            (3, Ask, 1),
            (0, Wait(MINUTE), 0),
            (3, Write, 0),
            (0, Wait(30 * SECOND), 0),
            (1, Counts(4, 1), 0),
        ],
    );
}

// req: GRP-37, INV-05
#[test]
fn a_stranger_joins_with_only_tor() {
    for (link, approvals) in [(Link, 1), (OpenLink, 0)] {
        play(
            with_stranger(Tor),
            &[
                (0, Change(link), 0),
                SETTLE,
                (2, Ask, 0),
                (0, Wait(MINUTE), 0),
                (0, Requests(approvals), 0),
                (0, Change(Approve), 2),
                (0, Wait(MINUTE), 0),
                (0, Change(RevokeLink), 0),
                (2, Write, 0),
                (0, Wait(30 * SECOND), 0),
                (1, Counts(3, 1), 0),
            ],
        );
    }
}

// req: GRP-26
#[test]
fn a_link_ends() {
    for end in [
        &[(0, Change(RevokeLink), 0)][..],
        &[(0, NewInvite, 0)],
        &[(0, BackUp, 0), (0, Restore, 0)],
        &[(0, Change(Handover), 1), SETTLE, (1, Change(Promote), 0)],
        &[(2, Clock(-2 * DAY as i64), 0), off(1, 7 * DAY), off(2, 7 * DAY), (0, Wait(7 * DAY), 0)],
    ] {
        play(
            with_stranger(Local),
            &[
                &[(0, Change(Link), 0)],
                end,
                &[
                    SETTLE,
                    (2, Ask, 0),
                    SETTLE,
                    (0, Requests(0), 0),
                    (0, Change(Link), 0),
                    (2, Ask, 0),
                    SETTLE,
                    (0, Requests(1), 0),
                ],
            ]
            .concat(),
        );
    }
}

// req: GRP-26
#[test]
fn a_declined_request_does_not_return_and_a_withdrawn_one_joins_nothing() {
    play(
        with_stranger(Relays),
        &[
            (0, Change(Link), 0),
            (2, Ask, 0),
            SETTLE,
            (0, Change(Reject), 2),
            (0, Wait(2 * HOUR), 0),
            (0, Requests(0), 0),
            (2, Ask, 0),
            SETTLE,
            (0, Requests(1), 0),
            (2, Change(Withdraw), 0),
            (0, Change(Approve), 2),
            SETTLE,
            (2, Counts(0, 0), 0),
            (2, Ask, 0),
            SETTLE,
            (2, Counts(3, 0), 0),
        ],
    );
}

// req: GRP-27
#[test]
fn an_open_link_does_not_bring_back_a_removed_person() {
    for network in [Local, Relays] {
        play(
            with_stranger(network),
            &[
                (0, Change(OpenLink), 0),
                (2, Ask, 0),
                SETTLE,
                (1, Counts(3, 0), 0),
                (0, Change(Remove), 2),
                SETTLE,
                (2, Ask, 0),
                SETTLE,
                (1, Counts(2, 0), 0),
                (0, Change(Approve), 2),
                SETTLE,
                (1, Counts(3, 0), 0),
            ],
        );
    }
}

#[test]
fn a_link_brings_back_a_group_that_a_backup_lacks() {
    for network in [Local, Relays] {
        play(
            with_stranger(network),
            &[
                (2, BackUp, 0),
                SETTLE,
                (0, Change(OpenLink), 0),
                (2, Ask, 0),
                SETTLE,
                (2, Write, 0),
                SETTLE,
                (2, Restore, 0),
                SETTLE,
                (2, Ask, 0),
                SETTLE,
                (2, Counts(3, 1), 0),
            ],
        );
    }
}

#[test]
#[ignore = "slow: a long simulation"]
fn thirty_people_join_with_few_envelopes() {
    for (gap, envelopes, bytes) in [(0, 1100, 7_500_000), (3 * MINUTE, 1450, 8_000_000)] {
        let (outcome, _) = History::crowd(30, gap).run(TraceRetention::Last);
        assert_eq!(outcome.violation, None);
        let cost = (outcome.figures.deposits, outcome.figures.deposited_bytes);
        assert!(cost.0 <= envelopes && cost.1 <= bytes, "{cost:?} with {gap} ms between joins");
    }
}

// req: GRP-39
#[test]
fn newcomers_and_members_meet_although_the_inviter_vanishes() {
    for (newcomers, delay) in [(1, 200), (3, 200), (3, 2 * SECOND), (10, 500)] {
        let people = 3 + newcomers;
        let mut steps = vec![(0, Change(OpenLink), 0), SETTLE];
        steps.extend((3..people).map(|one| (one, Ask, 0)));
        steps.extend([(0, Wait(delay), 0), off(0, HOUR), (0, Wait(10 * SECOND), 0)]);
        steps.extend((1..people).map(|one| (one, Write, 0)));
        steps.push((0, Wait(10 * SECOND), 0));
        steps.extend((1..people).map(|one| (one, Counts(people, people - 1), 0)));
        steps.push((0, Wait(HOUR), 0));
        play(
            History { contacts: vec![(0, 1), (0, 2)], ..History::star(Relays, people, 3) },
            &steps,
        );
    }
}

#[test]
fn members_hear_of_a_newcomer_who_vanishes_after_asking() {
    play(
        with_stranger(Relays),
        &[
            (0, Change(Link), 0),
            (2, Ask, 0),
            SETTLE,
            off(2, 10 * MINUTE),
            (0, Wait(SECOND), 0),
            (0, Change(Approve), 2),
            (0, Wait(5 * SECOND), 0),
            (1, Write, 0),
            SETTLE,
            (1, Delivered(1, 2), 0),
            (0, Wait(10 * MINUTE), 0),
            (2, Counts(3, 1), 0),
        ],
    );
}
