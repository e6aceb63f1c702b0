//! Groups after a loss, a block or a flood, and on routes without a relay.

use std::fs;

use serde_json::{Value, json};

use crate::actions::refused;
use crate::common::{Home, Profile, RunningNode, wait_until};
use crate::groups::{GROUP, join, wait_for_text};
use crate::off_grid::bundle;
use crate::relays::TestRelay;
use crate::released_build::import_cards;

pub(crate) fn at_relay<'h>(home: &'h Home, name: &str, relay: &TestRelay) -> Profile<'h> {
    let user = home.profile(name);
    user.run(&["relays", "add", &relay.url()]).ok();
    user
}

/// Starts a group whose members are contacts only of its owner, and returns everybody's node.
pub(crate) fn found(owner: &Profile<'_>, members: &[(&Profile<'_>, &str)]) -> Vec<RunningNode> {
    members.iter().for_each(|(member, _)| import_cards(owner, member));
    let everybody = || [owner].into_iter().chain(members.iter().map(|(member, _)| *member));
    let nodes = everybody().map(Profile::start).collect();
    let names = Vec::from_iter(members.iter().map(|(_, name)| *name));
    owner.run(&[&["groups", "create", "Hikers"], &names[..]].concat()).ok();
    members.iter().for_each(|(member, _)| join(member));
    for (number, author) in everybody().enumerate() {
        let text = format!("hello {number}");
        author.send(GROUP, &text);
        everybody().for_each(|reader| wait_for_text(reader, &text));
    }
    nodes
}

pub(crate) fn has_line(user: &Profile<'_>, words: &str) -> bool {
    user.run(&["history", GROUP]).ok().stdout.contains(words)
}

pub(crate) fn link_of(admin: &Profile<'_>) -> String {
    let link = admin.json(&["groups", "link", "Hikers", "--open"]).remove(0);
    link["address"].as_str().unwrap().to_owned()
}

// req: GRP-31
#[test]
fn every_member_learns_at_once_that_the_owners_key_is_lost() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, successor) = (home.folder("alice"), home.folder("successor"));
    let created = alice.json(&["init", "--name", "alice"]).remove(0);
    alice.run(&["relays", "add", &relay.url()]).ok();
    let (bob, carol) = (at_relay(&home, "bob", &relay), at_relay(&home, "carol", &relay));
    let _nodes = found(&alice, &[(&bob, "bob"), (&carol, "carol")]);
    alice.run(&["groups", "promote", "Hikers", "bob"]).ok();
    wait_until("the promotion", || bob.json(&["groups"])[0]["role"] == "admin");

    let code = created["recovery_code"].as_str().unwrap().as_bytes();
    successor.run_with_input(&["init", "--name", "alice", "--lost", &alice.address()], code).ok();
    successor.run(&["relays", "add", &relay.url()]).ok();
    let _of_successor = successor.start();
    successor.add(&bob, "bob");
    wait_until("the warning", || has_line(&carol, "alice has a new key"));

    carol.send(GROUP, "not for the thief");
    wait_until("the successor's group", || !successor.json(&["groups"]).is_empty());
    wait_for_text(&successor, "not for the thief");
    assert!(!has_line(&alice, "not for the thief"));
}

// req: GRP-38
#[test]
fn a_fresh_link_reconnects_a_member_after_the_relay_is_gone() {
    let (home, old, new) = (Home::new(), TestRelay::start(), TestRelay::with_secret([9; 32]));
    let alice = at_relay(&home, "alice", &old);
    // Dave has chosen his relay, and Erin has taken the link's.
    let (dave, erin) = (at_relay(&home, "dave", &old), home.profile("erin"));
    alice.run(&["groups", "create", "Hikers"]).ok();
    let nodes = [&alice, &dave, &erin].map(Profile::start);
    for user in [&dave, &erin] {
        user.run(&["groups", "join", &link_of(&alice)]).ok();
        wait_until("the admission", || user.json(&["groups"])[0]["role"] == "member");
    }
    erin.send(GROUP, "before");
    wait_for_text(&dave, "before");
    let url = old.url();
    drop((nodes, old));

    for user in [&alice, &dave] {
        user.run(&["relays", "remove", &url]).ok();
        user.run(&["relays", "add", &new.url()]).ok();
    }
    let _nodes = [&alice, &dave, &erin].map(Profile::start);
    dave.run(&["send", GROUP, "anybody there?", "--wait", "0"]).ok();
    for user in [&dave, &erin] {
        user.run(&["groups", "join", &link_of(&alice)]).ok();
    }
    wait_for_text(&erin, "anybody there?");
    erin.send(GROUP, "back");
    [&alice, &dave].iter().for_each(|user| wait_for_text(user, "back"));
    assert_eq!(dave.json(&["groups"]).len(), 1, "the request has ended");
}

// req: GRP-43
#[test]
fn what_waits_for_a_dead_relay_follows_an_exchange_of_invites() {
    let (home, old, new) = (Home::new(), TestRelay::start(), TestRelay::with_secret([9; 32]));
    let (alice, dave) = (at_relay(&home, "alice", &old), at_relay(&home, "dave", &old));
    alice.run(&["groups", "create", "Hikers"]).ok();
    let _nodes = [&alice, &dave].map(Profile::start);
    dave.run(&["groups", "join", &link_of(&alice)]).ok();
    wait_until("the admission", || dave.json(&["groups"])[0]["role"] == "member");
    dave.send(GROUP, "before");
    // A receipt that is still due would replace the stranded packet by itself.
    wait_until("the receipt", || has_line(&dave, "On 1 of 1"));
    let url = old.url();
    drop(old);

    for user in [&alice, &dave] {
        user.run(&["relays", "add", &new.url()]).ok();
        user.run(&["relays", "remove", &url]).ok();
    }
    for user in [&alice, &dave] {
        let text = format!("from {}", user.identity());
        let advice = user.run(&["send", GROUP, &text, "--wait", "6"]).stderr;
        assert!(advice.contains("Exchange invites"), "{advice}");
    }
    alice.add(&dave, "dave");
    dave.add(&alice, "alice");
    wait_for_text(&alice, &format!("from {}", dave.identity()));
    wait_for_text(&dave, &format!("from {}", alice.identity()));
}

#[test]
fn the_members_are_told_if_nobody_can_admit_the_owners_new_key() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, successor) = (home.folder("alice"), home.folder("successor"));
    let created = alice.json(&["init", "--name", "alice"]).remove(0);
    alice.run(&["relays", "add", &relay.url()]).ok();
    let bob = at_relay(&home, "bob", &relay);
    let _nodes = found(&alice, &[(&bob, "bob")]);
    let code = created["recovery_code"].as_str().unwrap().as_bytes();
    successor.run_with_input(&["init", "--name", "alice", "--lost", &alice.address()], code).ok();
    successor.run(&["relays", "add", &relay.url()]).ok();
    let _of_successor = successor.start();
    successor.add(&bob, "bob");
    wait_until("the advice", || bob.run(&["status"]).stdout.contains("Create a new group"));
    wait_until("her card", || bob.json(&["contacts"]).iter().all(|one| one["has_card"] == true));
    bob.run(&["groups", "create", "Walkers", "--from", "Hikers"]).ok();
    wait_until("the invitation", || !successor.json(&["groups"]).is_empty());
}

#[test]
fn send_says_why_a_group_has_no_reader() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob) = (at_relay(&home, "alice", &relay), at_relay(&home, "bob", &relay));
    import_cards(&alice, &bob);
    alice.run(&["groups", "create", "Hikers"]).ok();
    let cause = || alice.run(&["send", GROUP, "hello", "--wait", "1"]).stderr;
    assert!(cause().contains("nobody else is in this group"));
    alice.run(&["groups", "add", "Hikers", "bob"]).ok();
    assert!(cause().contains("Nobody has joined yet"));
}

// req: GRP-19
#[test]
fn one_member_cannot_use_up_the_invitations() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let [alice, bob, mallory] =
        ["alice", "bob", "mallory"].map(|name| at_relay(&home, name, &relay));
    let mut nodes = found(&alice, &[(&bob, "bob"), (&mallory, "mallory")]);
    let invitations = || {
        let groups = bob.json(&["groups"]).into_iter().filter(|group| group["role"] == "invited");
        Vec::from_iter(groups.map(|group| group["name"].as_str().unwrap().to_owned()))
    };
    for number in 0..32 {
        let (name, people) = (format!("Spam {number}"), [bob.identity()]);
        let created =
            nodes[2].request(json!({"do": "group_create", "name": name, "people": people}));
        assert!(created["ok"].is_object(), "{created}");
    }
    wait_until("the flood", || invitations().len() == 32);
    alice.run(&["groups", "create", "Family", "bob"]).ok();
    wait_until("the contact's invitation", || invitations().contains(&"Family".to_owned()));
    assert_eq!(invitations().len(), 32);

    let blocked = nodes[1].request(json!({"do": "block", "who": mallory.identity()}));
    assert!(blocked["ok"].is_object(), "{blocked}");
    assert_eq!(invitations(), ["Family"]);
}

// req: GRP-32
#[test]
fn the_timer_of_a_blocked_admin_applies() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| at_relay(&home, name, &relay));
    let _nodes = found(&alice, &[(&bob, "bob"), (&carol, "carol")]);
    bob.run(&["contacts", "block", "alice"]).ok();
    alice.run(&["send", GROUP, "unwanted", "--wait", "0"]).ok();
    alice.run(&["timer", GROUP, "1h"]).ok();
    wait_until("the timer", || bob.json(&["groups"])[0]["conversation"]["timer_s"] == 3600);
    bob.send(GROUP, "fleeting");
    wait_for_text(&carol, "fleeting");
    let is_timed = |item: &Value| item["text"] == "fleeting" && item["timer_s"] == 3600;
    assert!(carol.json(&["history", GROUP]).iter().any(is_timed));
    assert!(!has_line(&bob, "unwanted"));
    assert!(bob.run(&["send", GROUP, "more"]).ok().stdout.contains("You have blocked alice"));
}

// req: GRP-19
#[test]
fn an_author_is_told_of_the_daily_limit_also_after_a_restart() {
    let home = Home::new();
    let bot = home.profile("bot");
    bot.run(&["groups", "create", "Hikers"]).ok();
    let (mut node, text) = (bot.start(), "x".repeat(47_000));
    let mut send = || node.request(json!({"do": "send", "to": GROUP, "text": text}));
    let accepted = (0..400).take_while(|_| send()["ok"].is_object()).count();
    // Readers accept 16 MiB, of which each message takes its size and 1 KiB.
    assert!((300..348).contains(&accepted), "{accepted}");
    assert!(
        node.request(json!({"do": "chat_view", "who": GROUP})).to_string().contains("daily-limit")
    );
    node.stop();
    assert!(
        refused(&bot, &["send", GROUP, "one more"], 65, "group_refused").contains("daily limit")
    );
}

#[test]
fn a_stranger_joins_by_link_with_only_a_stick() {
    let home = Home::new();
    let (alice, dave, stick) =
        (home.profile("alice"), home.profile("dave"), home.path().join("stick"));
    fs::create_dir(&stick).unwrap();
    alice.run(&["groups", "create", "Hikers"]).ok();
    dave.run(&["groups", "join", &link_of(&alice), "--wait", "0"]).ok();
    for user in [&alice, &dave, &alice, &dave] {
        bundle(user, &stick);
    }
    assert_eq!(dave.json(&["groups"])[0]["role"], "member");
    dave.run(&["send", GROUP, "by stick", "--wait", "0"]).ok();
    for user in [&dave, &alice] {
        bundle(user, &stick);
    }
    assert!(has_line(&alice, "by stick"));
}
