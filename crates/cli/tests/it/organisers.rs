//! The commands with which a group is run, with real processes.

use serde_json::{Value, json};

use crate::actions::refused;
use crate::chat::{Chat, Terminal};
use crate::common::{Home, Profile, RunningNode, wait_for_exit, wait_until};
use crate::group_incidents::{at_relay, found, has_line, link_of};
use crate::groups::{GROUP, join, wait_for_text};
use crate::relay_program::RelayProcess;
use crate::relays::TestRelay;
use crate::released_build::import_cards;

/// Returns the owner Alice and two members who are contacts only of hers, with their nodes.
fn three<'h>(home: &'h Home, relay: &TestRelay) -> ([Profile<'h>; 3], Vec<RunningNode>) {
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| at_relay(home, name, relay));
    let nodes = found(&alice, &[(&bob, "bob"), (&carol, "carol")]);
    ([alice, bob, carol], nodes)
}

fn details(user: &Profile<'_>) -> String {
    user.run(&["groups", "show", "Hikers"]).ok().stdout
}

fn group(user: &Profile<'_>) -> Value {
    user.json(&["groups", "show", "Hikers"]).remove(0)
}

/// Runs a command on a terminal, and answers its question.
fn answer(user: &Profile<'_>, arguments: &[&str], question: &str, answer: &str) {
    let (mut terminal, mut child) = Terminal::run(user.command(arguments));
    terminal.shows(question);
    terminal.types(format!("{answer}\n").as_bytes());
    assert_eq!(wait_for_exit(&mut child), Some(0));
}

#[test]
fn members_see_the_description_the_pins_and_their_own_marks() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob, _carol], _nodes) = three(&home, &relay);
    let id = alice.send(GROUP, "the code is 1234");
    alice.run_with_input(&["groups", "describe", "Hikers", "-"], b"Sundays\n\x1b[2Jat nine\n").ok();
    alice.run(&["groups", "pin", &id]).ok();
    let pin = format!("Pinned by alice: {id}  the code is 1234");
    wait_until("the pin", || details(&bob).contains(&pin));
    assert!(details(&bob).contains("  > Sundays\n  > \u{fffd}[2Jat nine\n"), "{}", details(&bob));
    assert!(group(&bob)["pins"][0].as_str().unwrap().starts_with(&id));
    refused(&bob, &["groups", "unpin", &id], 65, "group_refused");
    refused(&alice, &["groups", "describe", "Hikers", ""], 65, "text_empty");
    refused(&alice, &["groups", "pin", &alice.send("bob", "private")], 65, "not_allowed");

    alice.run(&["groups", "describe", "Hikers", "--remove"]).ok();
    alice.run(&["groups", "unpin", &id]).ok();
    wait_until("the unpinning", || !details(&bob).contains("Pinned"));
    assert!(!details(&bob).contains("Sundays"));
    bob.run(&["conversations", "pin", GROUP]).ok();
    bob.run(&["conversations", "mute", GROUP]).ok();
    assert!(bob.run(&["groups"]).ok().stdout.contains("  [pinned, muted]\n"));
    assert_eq!(group(&bob)["muted"], true);
}

#[test]
fn a_newcomer_gets_the_history_and_hears_of_the_timer_before_writing() {
    const TIMER: &str = "Messages in this group disappear 1 hour after they are read";
    let (home, relay) = (Home::new(), TestRelay::start());
    let [alice, bob, dave] = ["alice", "bob", "dave"].map(|name| at_relay(&home, name, &relay));
    import_cards(&alice, &bob);
    let _nodes = [&alice, &bob, &dave].map(Profile::start);
    alice.run(&["groups", "create", "Hikers"]).ok();
    let shown = alice.run(&["groups", "history", "Hikers", "on"]).ok().stdout;
    assert!(shown.contains("History for newcomers: on"), "{shown}");
    alice.run(&["send", GROUP, "welcome", "--wait", "0"]).ok();
    alice.run(&["timer", GROUP, "1h", "--wait", "0"]).ok();
    alice.run(&["groups", "add", "Hikers", "bob"]).ok();
    wait_until("the invitation", || bob.run(&["groups"]).ok().stdout.contains(TIMER));
    assert!(bob.run(&["groups", "accept", "Hikers"]).ok().stdout.contains(TIMER));
    wait_for_text(&bob, "welcome");
    let says_timer =
        || bob.run(&["send", GROUP, "hello", "--wait", "0"]).ok().stdout.contains(TIMER);
    assert_eq!([says_timer(), says_timer()], [true, false]);

    // The command returns without the group if the admission takes more than two seconds.
    let joined = dave.run(&["groups", "join", &link_of(&alice), "--wait", "100"]).ok().stdout;
    assert!(joined.contains(TIMER) || joined.contains("Request sent"), "{joined}");
    wait_until("the admission", || dave.json(&["groups"])[0]["role"] == "member");
    assert!(details(&dave).contains(TIMER));
    alice.run(&["groups", "history", "Hikers", "off"]).ok();
    wait_until("the switch", || details(&bob).contains("History for newcomers: off"));
}

#[test]
fn irreversible_changes_ask_first_and_released_ones_run_in_scripts() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob, carol], _nodes) = three(&home, &relay);
    let members = || group(&alice)["members"].as_array().unwrap().len();
    for (user, arguments, question) in [
        (&alice, &["groups", "remove", "Hikers", "bob"][..], "Remove bob?"),
        (&alice, &["groups", "handover", "Hikers", "bob"], "Make bob the owner?"),
        (&alice, &["groups", "purge", "Hikers", "bob"], "This cannot be undone."),
        (&alice, &["groups", "close", "Hikers"], "End “Hikers” for everybody?"),
        (&bob, &["groups", "leave", "Hikers"], "Leave “Hikers”?"),
    ] {
        let role = group(user)["role"].clone();
        answer(user, arguments, question, "");
        assert_eq!((&group(user)["role"], members()), (&role, 3));
    }
    for arguments in
        [&["purge", "Hikers", "bob"][..], &["close", "Hikers"], &["continue", "Hikers"]]
    {
        assert!(refused(&alice, &[&["groups"], arguments].concat(), 64, "usage").contains("--yes"));
    }

    answer(&alice, &["groups", "purge", "Hikers", "carol"], "as a spammer?", "y");
    wait_until("the purge", || !has_line(&bob, "hello 2"));
    wait_until("the removal", || group(&carol)["role"] == "out");
    bob.run(&["groups", "leave", "Hikers"]).ok();
    wait_until("the departure", || members() == 1);
}

#[test]
fn an_owner_is_guided_to_hand_over_or_close() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob, carol], mut nodes) = three(&home, &relay);
    let advice = refused(&alice, &["groups", "leave", "Hikers"], 65, "group_refused");
    assert!(advice.contains("--hand-over PERSON") && advice.contains("groups close"), "{advice}");
    nodes[0].stop();
    let owned = "left without an owner: “Hikers”";
    answer(&alice, &["delete-everything"], owned, "");
    assert!(alice.run(&["delete-everything"]).stderr.contains(owned));
    assert!(!bob.run(&["delete-everything"]).stderr.contains("owner"));

    alice.run(&["groups", "leave", "Hikers", "--hand-over", "bob", "--yes"]).ok();
    assert_eq!(group(&alice)["role"], "out");
    let _of_alice = alice.start();
    wait_until("the handover", || group(&bob)["role"] == "owner");
    bob.run(&["groups", "close", "Hikers", "--yes"]).ok();
    wait_until("the end", || carol.run(&["groups"]).ok().stdout.contains("[closed]"));
    refused(&carol, &["send", GROUP, "hello?"], 65, "group_refused");
    assert!(has_line(&carol, "hello 0"));
}

#[test]
fn an_admin_carries_the_group_on_and_the_old_one_points_to_it() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob, carol], mut nodes) = three(&home, &relay);
    alice.run(&["groups", "promote", "Hikers", "bob"]).ok();
    wait_until("the promotion", || group(&bob)["role"] == "admin");
    nodes[0].stop();
    let new = bob.json(&["groups", "continue", "Hikers", "--yes"]).remove(0);
    assert_eq!((&new["name"], &new["role"]), (&json!("Hikers"), &json!("owner")));
    let mark = format!("[continued in {:.8}]", new["identity"].as_str().unwrap());
    wait_until("the pointer", || carol.run(&["groups"]).ok().stdout.contains(&mark));
    assert!(carol.run(&["groups"]).ok().stdout.contains("Open it: `tortalk groups`"));
    wait_until("the membership", || group(&carol)["role"] == "member");
    carol.send(GROUP, "in the new one");
    wait_for_text(&bob, "in the new one");
}

#[test]
fn deleting_a_groups_chat_says_that_the_user_stays_and_how_to_leave() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([_alice, bob, _carol], _nodes) = three(&home, &relay);
    answer(&bob, &["conversations", "delete", GROUP], "You stay a member", "");
    let said = bob.run(&["conversations", "delete", GROUP, "--yes"]).ok().stdout;
    assert!(
        said.contains("You stay a member") && said.contains("`tortalk groups leave "),
        "{said}"
    );
}

#[test]
fn a_member_is_written_to_privately_and_blocked_by_name() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([_alice, bob, carol], _nodes) = three(&home, &relay);
    let said = bob.run(&["groups", "message", "Hikers", "carol"]).ok().stdout;
    assert!(said.starts_with("carol is a contact"), "{said}");
    let requests = || carol.run(&["requests"]).ok().stdout;
    wait_until("the request", || requests().contains("is in your group “Hikers”"));
    assert!(bob.run(&["groups", "message", "Hikers", "carol"]).ok().stdout.contains("already"));

    assert!(carol.run(&["groups", "block", "Hikers", "bob"]).ok().stdout.starts_with("Blocked"));
    assert_eq!(carol.run(&["contacts", "unblock", "bob"]).ok().stdout, "Unblocked\n");
    let said = carol.run(&["contacts", "block", "bob"]).ok().stdout;
    assert!(
        said.contains("bob is blocked") && said.contains("still read what you write"),
        "{said}"
    );
}

#[test]
fn add_promises_no_request_to_a_member_who_takes_none() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob, carol) =
        (at_relay(&home, "alice", &relay), at_relay(&home, "bob", &relay), home.profile("carol"));
    carol.settings("[groups]\nmember_requests = false\n");
    carol.run(&["relays", "add", &relay.url()]).ok();
    let _nodes = found(&alice, &[(&bob, "bob"), (&carol, "carol")]);
    let said = bob.run(&["add", &carol.identity()[..8]]).ok().stdout;
    assert!(
        said.contains("has not been sent.\nNote: ") && !said.contains("will be sent"),
        "{said}"
    );
}

#[test]
fn joins_are_folded_into_one_line() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let users = ["alice", "bob", "carol", "dave"].map(|name| at_relay(&home, name, &relay));
    let _nodes = users.each_ref().map(Profile::start);
    let [alice, others @ ..] = &users;
    alice.run(&["groups", "create", "Hikers"]).ok();
    for user in others {
        user.run(&["groups", "join", &link_of(alice)]).ok();
    }
    wait_until("the fold", || has_line(alice, " and 2 others joined)"));
    let unfolded = alice.run(&["history", GROUP, "--unfold"]).ok().stdout;
    assert_eq!(unfolded.matches("joined by link").count(), 3, "{unfolded}");
    Chat::start(alice.command(&["chat", GROUP])).shows(" and 2 others joined)");
}

#[test]
fn a_group_is_listed_once_while_rejoining() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let [alice, bob] = ["alice", "bob"].map(|name| at_relay(&home, name, &relay));
    let _nodes = found(&alice, &[(&bob, "bob")]);
    bob.run(&["groups", "leave", "Hikers"]).ok();
    let link = alice.json(&["groups", "link", "Hikers"]).remove(0);
    bob.run(&["groups", "join", link["address"].as_str().unwrap()]).ok();
    let list = bob.run(&["groups"]).ok().stdout;
    assert!(list.matches("Hikers").count() == 1 && list.contains("Request sent"), "{list}");
    let [listed] = &bob.json(&["groups"])[..] else { panic!("not listed once") };
    assert_eq!((&listed["role"], &listed["state"]), (&json!("out"), &json!("sent")));
}

#[test]
fn join_says_how_to_give_a_relay_its_invite_code() {
    let home = Home::new();
    let relay = RelayProcess::start(&home, &["--registration", "invite"]);
    let (alice, dave) = (home.profile("alice"), home.profile("dave"));
    alice.run(&["relays", "add", &format!("{}#{}", relay.url, relay.create_invite())]).ok();
    alice.run(&["groups", "create", "Hikers"]).ok();
    let said = dave.run(&["groups", "join", &link_of(&alice), "--wait", "5"]).stdout;
    assert!(said.contains("add the relay again as URL#CODE"), "{said}");
}

// req: GRP-65, GRP-66
#[test]
fn a_full_group_says_so_and_catches_up_when_the_setting_is_raised() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob) = (at_relay(&home, "alice", &relay), home.profile("bob"));
    bob.settings("[groups]\nstorage_mib = 1\n");
    bob.run(&["relays", "add", &relay.url()]).ok();
    import_cards(&alice, &bob);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(&bob);
    for text in std::iter::repeat_n("x".repeat(47_000), 13).chain(["last".to_owned()]) {
        assert!(
            of_alice.request(json!({"do": "send", "to": GROUP, "text": text}))["ok"].is_object()
        );
    }
    wait_until("the notice", || details(&bob).contains("reached its storage limit of 1"));
    wait_until("the sending", || group(&alice)["waiting"] == 0);
    assert!(!has_line(&bob, "last"));
    of_bob.request(json!({"do": "set", "key": "groups.storage_mib", "value": 2}));
    wait_for_text(&bob, "last");
    assert!(!details(&bob).contains("storage limit"));
}
