//! The first texts of a new group, through a relay with a round trip of 300 ms.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tortalk_testkit::proxy::NetworkPath;

use crate::common::{Home, Profile, RunningNode, wait_until};
use crate::groups::GROUP;
use crate::relays::TestRelay;
use crate::released_build::import_cards;

const DEADLINE: Duration = Duration::from_secs(10);

#[test]
#[ignore = "slow: a network with latency"]
fn three_new_groups_deliver_their_first_text_promptly() {
    assert_prompt(3);
}

#[test]
#[ignore = "slow: a network with latency"]
fn twenty_new_groups_deliver_their_first_text_promptly() {
    assert_prompt(20);
}

#[test]
#[ignore = "slow: a network with latency"]
fn six_people_who_are_never_online_together_get_every_greeting() {
    let (home, relay) = (Home::new(), distant_relay());
    let names = ["ana", "ben", "cy", "dee", "eli", "fay"];
    let users = contacts_of_the_first(&home, &relay, names);
    users[0].run(&[&["groups", "create", "Hikers"], &names[1..]].concat()).ok();
    for (user, name) in users.iter().zip(names) {
        if name != names[0] {
            assert!(visit(user, |node| role_in(node) == "invited"), "{name} is not invited");
            user.run(&["groups", "accept", "Hikers"]).ok();
        }
        // Nobody is online to confirm it, which is not a failure.
        let sent = user.run(&["send", GROUP, name]);
        assert!(matches!(sent.code, Some(0 | 6)), "{sent:?}");
    }
    // Only the creator knows where the others are, so she is the first to come back.
    let has_all = |node: &mut RunningNode| names.iter().all(|name| has_text(node, name));
    let has_forwarded = |node: &mut RunningNode| {
        let group = ask(node, json!({"do": "group", "group": "Hikers"}));
        has_all(node) && group["sending"] == 0
    };
    assert!(visit(&users[0], has_forwarded), "the creator lacks a greeting");
    let lacking = users.iter().zip(names).skip(1).filter(|(user, _)| !visit(user, has_all));
    assert_eq!(Vec::from_iter(lacking.map(|(_, name)| name)), [""; 0], "they lack a greeting");
}

fn assert_prompt(rounds: usize) {
    let late = Vec::from_iter((0..rounds).filter(|round| !is_first_text_prompt(round % 3)));
    assert!(late.is_empty(), "of {rounds} rounds, these took too long: {late:?}");
}

/// Makes a group of three new users, of whom one writes as soon as their program lets them.
fn is_first_text_prompt(author: usize) -> bool {
    let (home, relay) = (Home::new(), distant_relay());
    let users = contacts_of_the_first(&home, &relay, ["ana", "ben", "cy"]);
    let mut nodes = users.each_ref().map(Profile::start);
    for node in &mut nodes {
        wait_until("the relay", || {
            ask(node, json!({"do": "status"}))["relays"][0]["state"] == "up"
        });
    }
    ask(&mut nodes[0], json!({"do": "group_create", "name": "Hikers", "people": ["ben", "cy"]}));
    for node in &mut nodes[1..] {
        wait_until("the invitation", || role_in(node) == "invited");
        ask(node, json!({"do": "group_change", "group": "Hikers", "action": "accept"}));
    }
    let written = Instant::now();
    ask(&mut nodes[author], json!({"do": "send", "to": GROUP, "text": "hello"}));
    let is_prompt = holds_within(DEADLINE, || nodes.iter_mut().all(|node| has_text(node, "hello")));
    println!("the text of member {author}: {:?}", written.elapsed());
    is_prompt
}

fn distant_relay() -> TestRelay {
    TestRelay::behind(NetworkPath::with_round_trip(Duration::from_millis(300)))
}

/// Returns new users of a relay. The first is everybody's contact, and the others are strangers.
fn contacts_of_the_first<'h, const N: usize>(
    home: &'h Home,
    relay: &TestRelay,
    names: [&str; N],
) -> [Profile<'h>; N] {
    let users = names.map(|name| home.profile(name));
    std::thread::scope(|scope| {
        for user in &users {
            scope.spawn(|| user.run(&["relays", "add", &relay.url()]).ok());
        }
    });
    users[1..].iter().for_each(|user| import_cards(&users[0], user));
    users
}

/// Runs a user's program until a condition holds, and returns false if it does not in time.
fn visit(user: &Profile<'_>, mut is_so: impl FnMut(&mut RunningNode) -> bool) -> bool {
    let mut node = user.start();
    // Other tests run beside this one, which is about completeness.
    let holds = holds_within(3 * DEADLINE, || is_so(&mut node));
    assert_eq!(node.stop(), Some(0));
    holds
}

fn holds_within(limit: Duration, mut is_so: impl FnMut() -> bool) -> bool {
    let (start, mut holds) = (Instant::now(), false);
    wait_until("the deadline", || {
        holds = is_so();
        holds || start.elapsed() > limit
    });
    holds && start.elapsed() <= limit
}

fn role_in(node: &mut RunningNode) -> Value {
    ask(node, json!({"do": "groups"}))["groups"][0]["role"].clone()
}

fn has_text(node: &mut RunningNode, text: &str) -> bool {
    let timeline = ask(node, json!({"do": "timeline", "with": GROUP}));
    timeline["items"].as_array().unwrap().iter().any(|item| item["message"]["text"] == text)
}

#[track_caller]
fn ask(node: &mut RunningNode, request: Value) -> Value {
    let mut answer = node.request(request);
    assert!(answer["error"].is_null(), "{answer}");
    answer["ok"].take()
}
