//! Writing to a fellow member privately. Ann and Bob are contacts only of the owner.

use tortalk_api::protocol::{ChatView, ContactLine, GroupAction, Request, Response, Visible};
use tortalk_sim::groups::{Network, Stage};
use tortalk_sim::plan::Incident;

use super::*;

const OWNER: usize = 0;
const ANN: usize = 1;
const BOB: usize = 2;

fn run(network: Network, script: fn(&mut Stage)) {
    script(&mut Stage::after(&History::star(network, 4, 3)));
}

fn act(stage: &mut Stage, steps: &[Step]) {
    steps.iter().for_each(|&(user, act, other)| stage.act(user, act, other));
}

/// Returns true if the request is accepted.
fn choose(stage: &mut Stage, user: usize, action: GroupAction, who: &str) -> bool {
    let request = Request::GroupChange { group: stage.group(), action, who: Some(who.to_owned()) };
    stage.call(user, request).is_ok()
}

fn add(stage: &mut Stage, user: usize, address: String) -> bool {
    let request = Request::Add { address, name: String::new(), text: String::new() };
    stage.call(user, request).is_ok()
}

/// Ann chooses "Message" in Bob's menu, and writes to him.
fn write_to_bob(stage: &mut Stage) {
    assert!(choose(stage, ANN, GroupAction::Message, "n2"));
    let request = Request::Send { to: stage.identity(BOB), text: "hello".to_owned() };
    assert!(stage.call(ANN, request).is_ok());
}

fn accept_ann(stage: &mut Stage) {
    assert_eq!(requests(stage, BOB), ["n1"]);
    let request = Request::Accept { who: stage.identity(ANN), name: String::new() };
    assert!(stage.call(BOB, request).is_ok());
}

/// Returns the names of the people who ask.
fn requests(stage: &mut Stage, user: usize) -> Vec<String> {
    match stage.call(user, Request::Requests) {
        Ok(Response::Requests { requests }) => {
            requests.into_iter().map(|one| one.own_name).collect()
        }
        other => panic!("{other:?}"),
    }
}

fn contact(stage: &mut Stage, user: usize, other: usize) -> Option<ContactLine> {
    match stage.call(user, Request::Contact { who: stage.identity(other) }) {
        Ok(Response::Contact { contact }) => Some(contact),
        _ => None,
    }
}

fn view(stage: &mut Stage, user: usize, other: usize) -> ChatView {
    match stage.call(user, Request::ChatView { who: stage.identity(other) }) {
        Ok(Response::ChatView(view)) => *view,
        other => panic!("{other:?}"),
    }
}

/// Returns the ids of the status and the notices in Ann's chat with Bob.
fn shown_to_ann(stage: &mut Stage) -> Vec<String> {
    let view = view(stage, ANN, BOB);
    let notices = view.notices.into_iter().map(|notice| notice.text.id);
    [view.status.text.id].into_iter().chain(notices).collect()
}

fn has_text(stage: &mut Stage, user: usize, other: usize) -> bool {
    let (with, search) = (Some(stage.identity(other)), None);
    let (before, below, after, limit) = (None, None, None, None);
    match stage.call(user, Request::History { with, before, below, after, limit, search }) {
        Ok(Response::History { messages }) => {
            messages.iter().any(|one| one.text.as_deref() == Some("hello"))
        }
        _ => false,
    }
}

/// Checks that both are contacts under the group's names, and that Ann's text has arrived.
fn check_contacts(stage: &mut Stage) {
    for (user, other) in [(ANN, BOB), (BOB, ANN)] {
        let line = contact(stage, user, other).expect("a contact");
        assert_eq!((line.name, line.has_card), (format!("n{other}"), true));
        assert!(requests(stage, user).is_empty());
    }
    assert!(has_text(stage, BOB, ANN));
}

fn accept_and_check(stage: &mut Stage) {
    accept_ann(stage);
    act(stage, &[SETTLE]);
    check_contacts(stage);
}

// req: REQ-60, REQ-66, REQ-68
#[test]
fn one_tap_reaches_a_member_on_every_network() {
    for network in [Local, Relays, Tor] {
        run(network, |stage| {
            write_to_bob(stage);
            // The group sends nothing because of it.
            act(stage, &[(0, Idle(3 * MINUTE), 0)]);
            assert_eq!(shown_to_ann(stage), ["view-request-sent"]);
            assert!(!has_text(stage, BOB, ANN));
            assert!(requests(stage, OWNER).is_empty());
            let notices = view(stage, BOB, ANN).notices;
            let [notice] = &notices[..] else { panic!("{notices:?}") };
            assert_eq!(notice.text.id, "view-group-request-via");
            assert_eq!(notice.text.args["title"], "group");
            accept_and_check(stage);
        });
    }
}

#[test]
fn adding_a_number_or_a_name_sends_the_request() {
    run(Relays, |stage| {
        assert!(!add(stage, ANN, "n3".to_owned()), "n3 is in no group of hers");
        assert!(add(stage, ANN, stage.identity(BOB)[..8].to_owned()));
        act(stage, &[SETTLE]);
        assert_eq!(requests(stage, BOB), ["n1"]);
        assert!(add(stage, BOB, "N1".to_owned()));
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        check_contacts(stage);
    });
}

#[test]
fn the_two_never_have_to_be_online_together() {
    run(Relays, |stage| {
        act(stage, &[off(BOB, 2 * DAY)]);
        write_to_bob(stage);
        act(stage, &[SETTLE, off(ANN, 3 * DAY), (0, Wait(2 * DAY), 0)]);
        accept_ann(stage);
        act(stage, &[SETTLE, off(BOB, 2 * DAY), (0, Wait(DAY + HOUR), 0), off(ANN, DAY)]);
        act(stage, &[(0, Wait(DAY), 0), SETTLE]);
        check_contacts(stage);
    });
}

#[test]
fn a_mutual_contact_carries_the_request_and_the_acceptance() {
    run(Local, |stage| {
        act(stage, &[(BOB, Move, 1), SETTLE]);
        write_to_bob(stage);
        act(stage, &[SETTLE, (OWNER, Move, 1), SETTLE]);
        accept_ann(stage);
        act(stage, &[SETTLE, (OWNER, Move, 0), SETTLE, (OWNER, Move, 1), SETTLE]);
        check_contacts(stage);
    });
}

#[test]
fn a_stick_carries_the_request_and_the_acceptance() {
    fn pass(stage: &mut Stage, from: usize, to: usize) {
        act(stage, &[SETTLE]);
        [from, to].into_iter().for_each(|device| stage.cause(Incident::Stick { device }));
        act(stage, &[SETTLE]);
    }
    run(Local, |stage| {
        act(stage, &[(ANN, Move, 1), (BOB, Move, 2), SETTLE]);
        write_to_bob(stage);
        assert_eq!(shown_to_ann(stage), ["view-request-pending"]);
        act(stage, &[SETTLE]);
        assert_eq!(shown_to_ann(stage), ["view-request-pending", "view-route-no-relay"]);
        pass(stage, ANN, BOB);
        accept_ann(stage);
        pass(stage, BOB, ANN);
        pass(stage, ANN, BOB);
        check_contacts(stage);
    });
}

// req: REQ-60
#[test]
fn a_request_that_misses_the_link_takes_another_route() {
    run(Local, |stage| {
        act(stage, &[(BOB, Move, 1)]);
        write_to_bob(stage);
        act(stage, &[SETTLE, (OWNER, Move, 1), SETTLE]);
        assert_eq!(requests(stage, BOB), ["n1"]);
    });
}

// req: REQ-67
#[test]
fn a_newcomer_reaches_a_member_who_was_away_when_they_joined() {
    run(Relays, |stage| {
        act(stage, &[off(BOB, 20 * MINUTE), (OWNER, Change(Add), 3), SETTLE]);
        act(stage, &[(3, Change(Accept), 0), SETTLE, (3, Change(GroupAction::Message), BOB)]);
        act(stage, &[(0, Wait(16 * MINUTE), 0)]);
        assert_eq!(requests(stage, BOB), ["n3"]);
    });
}

// req: REQ-59, REQ-61, REQ-63
#[test]
fn a_member_who_refuses_requests_gets_none_and_the_sender_is_told() {
    for network in [Local, Relays] {
        run(network, |stage| {
            stage.set_member_requests(BOB, false);
            act(stage, &[SETTLE]);
            write_to_bob(stage);
            act(stage, &[SETTLE]);
            assert_eq!(shown_to_ann(stage), ["view-unreachable", "view-member-request-refused"]);
            act(stage, &[(0, Wait(2 * HOUR), 0)]);
            assert!(requests(stage, BOB).is_empty());

            stage.set_member_requests(BOB, true);
            act(stage, &[(0, Wait(DAY), 0)]);
            accept_and_check(stage);
        });
    }
}

#[test]
fn an_invite_reaches_a_member_who_refuses_requests_through_groups() {
    for network in [Local, Relays] {
        run(network, |stage| {
            stage.set_member_requests(BOB, false);
            act(stage, &[SETTLE]);
            write_to_bob(stage);
            act(stage, &[SETTLE]);
            let Ok(Response::Address(invite)) = stage.call(BOB, Request::Address) else {
                panic!("no invite");
            };
            assert!(add(stage, ANN, invite.address));
            act(stage, &[SETTLE]);
            accept_and_check(stage);
        });
    }
}

#[test]
fn a_member_who_refuses_requests_can_send_one() {
    run(Relays, |stage| {
        stage.set_member_requests(ANN, false);
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        accept_and_check(stage);
    });
}

#[test]
fn a_hidden_member_gets_the_request_at_their_relay() {
    run(Relays, |stage| {
        assert!(stage.call(BOB, Request::Visibility { value: Visible::Nobody }).is_ok());
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        accept_and_check(stage);
    });
}

// req: REQ-62
#[test]
fn a_request_follows_a_replaced_invite() {
    run(Relays, |stage| {
        act(stage, &[(BOB, NewInvite, 0)]);
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        accept_and_check(stage);
    });
}

// req: REQ-14
#[test]
fn a_declined_request_does_not_return() {
    run(Relays, |stage| {
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        assert!(stage.call(BOB, Request::Decline { who: stage.identity(ANN) }).is_ok());
        write_to_bob(stage);
        act(stage, &[(0, Wait(8 * HOUR), 0)]);
        assert!(requests(stage, BOB).is_empty());
        assert_eq!(shown_to_ann(stage), ["view-request-sent"]);
    });
}

// req: REQ-63, REQ-65, REQ-68
#[test]
fn a_removed_member_gets_no_request_through() {
    run(Relays, |stage| {
        // Ann learns of her removal only after she has written.
        stage.cause(Incident::Move { device: ANN, place: None });
        act(stage, &[(OWNER, Change(Remove), ANN), SETTLE]);
        write_to_bob(stage);
        act(stage, &[(ANN, Move, 11), (0, Wait(2 * HOUR), 0)]);
        assert!(requests(stage, BOB).is_empty());
        assert!(view(stage, BOB, ANN).notices.is_empty());
        assert_eq!(shown_to_ann(stage), ["view-unreachable", "view-member-request-no-group"]);
    });
}

#[test]
fn only_another_member_can_be_written_to() {
    run(Relays, |stage| {
        act(stage, &[(OWNER, Change(Add), 3), (BOB, Change(Leave), 0), SETTLE]);
        for other in [ANN, BOB, 3] {
            assert!(!choose(stage, ANN, GroupAction::Message, &stage.identity(other)), "{other}");
        }
        assert!(!choose(stage, 3, GroupAction::Message, &stage.identity(ANN)));
        let before = contact(stage, ANN, OWNER);
        assert!(choose(stage, ANN, GroupAction::Message, "n0"));
        assert_eq!(contact(stage, ANN, OWNER), before);
    });
}

// req: REQ-09
#[test]
fn a_member_is_blocked_and_unblocked_by_name() {
    run(Relays, |stage| {
        assert!(choose(stage, BOB, GroupAction::Block, "n1"));
        assert!(!choose(stage, BOB, GroupAction::Message, &stage.identity(ANN)));
        write_to_bob(stage);
        act(stage, &[SETTLE]);
        assert!(requests(stage, BOB).is_empty());
        assert_eq!(shown_to_ann(stage), ["view-request-sent"]);

        let who = || "n1".to_owned();
        assert!(stage.call(BOB, Request::Unblock { who: who() }).is_ok());
        assert!(stage.call(BOB, Request::Block { who: who() }).is_ok());
        assert_eq!(contact(stage, BOB, ANN).expect("blocked").standing, "blocked");
        assert!(stage.call(BOB, Request::Unblock { who: who() }).is_ok());
        act(stage, &[(0, Wait(2 * HOUR), 0)]);
        accept_and_check(stage);
    });
}

// req: REQ-26
#[test]
fn blocking_a_contact_in_the_group_replaces_the_secrets_that_they_know() {
    run(Relays, |stage| {
        let before = stage.contact_mailbox(ANN);
        assert!(choose(stage, ANN, GroupAction::Block, "n0"));
        assert_eq!(contact(stage, ANN, OWNER).expect("blocked").standing, "blocked");
        assert_ne!(stage.contact_mailbox(ANN), before);
    });
}

#[test]
fn a_name_that_two_members_have_selects_neither() {
    run(Relays, |stage| {
        act(stage, &[(OWNER, Change(Add), 3), SETTLE, (3, Change(Accept), 0), SETTLE]);
        assert!(stage.call(3, Request::SetName { name: "n2".to_owned() }).is_ok());
        act(stage, &[SETTLE]);
        assert!(!add(stage, ANN, "n2".to_owned()));
        assert!(stage.call(ANN, Request::Block { who: "n2".to_owned() }).is_err());
    });
}
