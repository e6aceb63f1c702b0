//! The relays of other people's links and invites. Ann and Bob have none of their own.
#![allow(clippy::unwrap_used, reason = "helpers of tests")]

use serde_json::{Value, json};
use tortalk_api::protocol::GroupAction::{Approve, Close, Message, Reject, Withdraw};
use tortalk_sim::groups::Stage;

use super::*;

const OWNER: usize = 0;
const ANN: usize = 1;
const BOB: usize = 2;
/// Ann's contact, who never sees the link.
const CYR: usize = 3;

const JOIN: [Step; 4] = [(ANN, Ask, 0), SETTLE, (OWNER, Change(Approve), ANN), SETTLE];
/// Cyr writes from afar, where only a relay could take it.
const FROM_AFAR: [Step; 4] = [(CYR, Move, 7), SETTLE, (CYR, Tell, ANN), SETTLE];

/// Returns the world in which everybody has gone home again.
fn stage() -> Stage {
    let mut stage = Stage::after(&History::guests());
    (0..5).for_each(|user| stage.act(user, Move, if user == CYR { 21 } else { 20 + user }));
    act(&mut stage, &[SETTLE]);
    stage
}

fn act(stage: &mut Stage, steps: &[Step]) {
    steps.iter().for_each(|&(user, act, other)| stage.act(user, act, other));
}

#[track_caller]
fn ask(stage: &mut Stage, user: usize, request: Value) -> Value {
    json!(stage.call(user, serde_json::from_value(request).unwrap()).unwrap())
}

/// Returns the number of relays in the user's invite.
fn own_relays(stage: &mut Stage, user: usize) -> usize {
    let address = ask(stage, user, json!({ "do": "address" }));
    address["relays"].as_array().map_or(0, Vec::len)
}

fn has_text(stage: &mut Stage, user: usize, with: &str, text: &str) -> bool {
    let history = ask(stage, user, json!({ "do": "history", "with": with }));
    history["messages"].as_array().unwrap().iter().any(|one| one["text"] == text)
}

fn add_owner(stage: &mut Stage, user: usize) {
    let address = ask(stage, OWNER, json!({ "do": "address" }))["address"].clone();
    ask(stage, user, json!({ "do": "add", "address": address, "name": "", "text": "hi" }));
    act(stage, &[SETTLE]);
    assert_eq!(own_relays(stage, user), 1);
}

// req: GRP-68, GRP-71, GRP-73
#[test]
#[ignore = "slow: a long simulation"]
fn the_relay_of_a_link_ends_with_the_request_or_the_group() {
    let asked = [(ANN, Ask, 0), SETTLE, (OWNER, Change(Reject), ANN), SETTLE];
    for (start, end) in [
        (asked, (ANN, Change(Withdraw), 0)),
        (asked, (0, Wait(31 * DAY), 0)),
        (JOIN, (ANN, Change(Leave), 0)),
        (JOIN, (OWNER, Change(Remove), ANN)),
        (JOIN, (OWNER, Change(Close), 0)),
    ] {
        let restart = [off(ANN, SECOND), SETTLE, (ANN, AtRelay(true), 0)];
        let gone = [end, SETTLE, (ANN, AtRelay(false), 0), off(ANN, SECOND), SETTLE, SETTLE];
        // A retry after an hour would connect again.
        let last = [[(ANN, AtRelay(false), 0), (0, Wait(30 * SECOND), 0)]; 130].concat();
        play(History::guests(), &[&start[..], &FROM_AFAR, &restart, &gone, &last].concat());
    }
}

// req: GRP-69, GRP-70
#[test]
fn a_contact_in_another_group_does_not_use_it() {
    let aside = [(ANN, OtherGroup, CYR), SETTLE, (CYR, Move, 7), SETTLE];
    let mut stage = stage();
    act(&mut stage, &[&JOIN[..], &aside].concat());
    ask(&mut stage, CYR, json!({ "do": "send", "to": "group:other", "text": "from afar" }));
    act(&mut stage, &[(OWNER, Write, 0), (0, Wait(5 * SECOND), 0), (ANN, Counts(2, 1), 0)]);
    act(&mut stage, &[(0, Wait(2 * HOUR), 0), (CYR, AtRelay(false), 0), (CYR, Move, 21), SETTLE]);
    assert!(has_text(&mut stage, ANN, "group:other", "from afar"));
}

// req: GRP-71
#[test]
fn it_stays_while_another_group_of_its_owner_needs_it() {
    let mut stage = stage();
    act(&mut stage, &[&JOIN[..], &[(OWNER, OtherGroup, ANN), SETTLE]].concat());
    act(&mut stage, &[(OWNER, Change(Close), 0), SETTLE]);
    ask(&mut stage, OWNER, json!({ "do": "send", "to": "group:other", "text": "moved" }));
    act(&mut stage, &[(0, Wait(5 * SECOND), 0)]);
    assert!(has_text(&mut stage, ANN, "group:other", "moved"));
    ask(&mut stage, ANN, json!({ "do": "group_change", "group": "other", "action": "leave" }));
    act(&mut stage, &[SETTLE, (ANN, AtRelay(false), 0)]);
}

// req: GRP-71
#[test]
fn it_stays_across_a_change_of_key() {
    let change = [(ANN, NewKey, 0), SETTLE, SETTLE, (OWNER, Write, 0), SETTLE];
    play(History::guests(), &[&JOIN[..], &change, &[(ANN, Counts(2, 1), 0)]].concat());
}

// req: GRP-72
#[test]
fn a_private_chat_offers_the_relay_and_works_once_it_is_kept() {
    let mut stage = stage();
    let bob_joins = [(BOB, Ask, 0), SETTLE, (OWNER, Change(Approve), BOB), SETTLE];
    act(&mut stage, &[&JOIN[..], &bob_joins, &[(ANN, Change(Message), BOB), SETTLE]].concat());
    let who = [OWNER, ANN, BOB].map(|user| stage.identity(user));
    ask(&mut stage, BOB, json!({ "do": "accept", "who": who[ANN], "name": "" }));
    act(&mut stage, &[(ANN, Tell, BOB), (BOB, Tell, ANN), SETTLE]);
    let offer = |stage: &mut Stage, user, other: usize| {
        let view = ask(stage, user, json!({ "do": "chat_view", "who": who[other] }));
        view["notices"][0]["actions"][0]["action"] == "keep_relay"
    };
    for (user, other) in [(ANN, BOB), (BOB, ANN)] {
        assert!(offer(&mut stage, user, other));
        assert_eq!(own_relays(&mut stage, user), 0);
    }
    act(&mut stage, &[(ANN, KeepRelay, 0), SETTLE, (BOB, KeepRelay, 0), SETTLE]);
    for (user, other) in [(ANN, BOB), (BOB, ANN)] {
        assert!(has_text(&mut stage, user, &who[other], "private"), "n{user}");
        assert!(!offer(&mut stage, user, other));
    }
    act(&mut stage, &[(ANN, Change(Leave), 0), SETTLE]);
    assert_eq!(own_relays(&mut stage, ANN), 1);
}

// req: INV-18
#[test]
fn the_relay_of_an_invite_stays_only_if_the_request_is_accepted() {
    for end in ["remove", "block", "decline", "accept"] {
        let mut stage = stage();
        add_owner(&mut stage, ANN);
        act(&mut stage, &[off(ANN, SECOND), SETTLE]);
        let (user, other) =
            if matches!(end, "remove" | "block") { (ANN, OWNER) } else { (OWNER, ANN) };
        let who = stage.identity(other);
        ask(&mut stage, user, json!({ "do": end, "who": who }));
        act(&mut stage, &[SETTLE]);
        if user == OWNER {
            assert_eq!(own_relays(&mut stage, ANN), 1, "{end}");
            act(&mut stage, &[0, 1, 2, 3, 4].map(|user| off(user, 181 * DAY)));
            act(&mut stage, &[(0, Wait(181 * DAY + HOUR), 0)]);
        }
        let stays = end == "accept";
        assert_eq!(own_relays(&mut stage, ANN), usize::from(stays), "{end}");
        let who = stage.identity(ANN);
        let known = ask(&mut stage, CYR, json!({ "do": "contact", "who": who }));
        assert_eq!(known["contact"]["relays"], usize::from(stays), "{end}");
    }
}

// req: INV-18
#[test]
fn the_relay_of_an_invite_stays_for_somebody_who_has_come_through_it() {
    let mut stage = stage();
    add_owner(&mut stage, ANN);
    let (address, who) = (ask(&mut stage, ANN, json!({ "do": "address" })), stage.identity(BOB));
    ask(&mut stage, BOB, json!({ "do": "add", "address": address["address"], "text": "hi" }));
    act(&mut stage, &[SETTLE]);
    ask(&mut stage, ANN, json!({ "do": "accept", "who": who }));
    let owner = stage.identity(OWNER);
    ask(&mut stage, ANN, json!({ "do": "remove", "who": owner }));
    act(&mut stage, &[SETTLE, (BOB, Tell, ANN), SETTLE]);
    assert!(has_text(&mut stage, ANN, &who, "private"));
}

#[test]
fn random_guests_show_the_relay_nobody_else() {
    (0..8).for_each(|seed| play(History::random_guests(seed), &[]));
}
