//! The newest release in a group that uses descriptions, pins, history, purges and an end.

use serde_json::Value;

use super::scenarios::released_user;
use super::{NEWEST, import_cards};
use crate::actions::refused;
use crate::common::{Home, Profile, wait_until};
use crate::group_incidents::link_of;
use crate::groups::{GROUP, join};
use crate::relay_program::RelayProcess;

fn items(user: &Profile<'_>, group: &str) -> Vec<Value> {
    user.json(&["history", group])
}

fn has_text(user: &Profile<'_>, group: &str, text: &str) -> bool {
    items(user, group).iter().any(|item| item["text"] == text)
}

/// Waits until these people know that they are the members, and lets each write to the others.
#[track_caller]
fn talk(group: &str, users: &[&Profile<'_>], topic: &str) {
    let mut expected = Vec::from_iter(users.iter().map(|user| user.identity()));
    expected.sort_unstable();
    for user in users {
        // The release loses what is written to a member whom it does not know yet.
        wait_until(&format!("the members before {topic}"), || {
            let shown = user.json(&["groups", "show", group]).remove(0);
            let all = shown["members"].as_array().unwrap().iter();
            let members = all.filter(|one| one["role"] != "invited");
            let mut found = Vec::from_iter(members.map(|one| one["identity"].as_str().unwrap()));
            found.sort_unstable();
            found == expected
        });
    }
    for (number, author) in users.iter().enumerate() {
        let text = format!("{topic} {number}");
        author.run(&["send", group, &text, "--wait", "0"]).ok();
        users.iter().for_each(|reader| wait_until(&text, || has_text(reader, group, &text)));
    }
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_released_member_keeps_reading_and_writing_until_the_group_is_closed() {
    let home = Home::new();
    let relay = RelayProcess::start(&home, &[]);
    let (alice, carol, mallory) =
        (home.profile("alice"), home.folder("carol"), home.profile("mallory"));
    let recovery = carol.json(&["init", "--name", "carol"]).remove(0);
    let [bob, dave] = ["bob", "dave"].map(|name| released_user(&home, NEWEST, name));
    for user in [&alice, &bob, &carol, &dave, &mallory] {
        user.run(&["relays", "add", &relay.url]).ok();
    }
    [&bob, &carol, &dave].into_iter().for_each(|member| import_cards(&alice, member));
    let [mut of_alice, _of_bob, mut of_carol, _of_dave, _of_mallory] =
        [&alice, &bob, &carol, &dave, &mallory].map(Profile::start);
    alice.run(&["groups", "create", "Hikers", "bob", "carol"]).ok();
    [&bob, &carol].into_iter().for_each(join);

    alice.run(&["groups", "describe", "Hikers", &"Sundays at nine. ".repeat(100)]).ok();
    alice.run(&["groups", "history", "Hikers", "on"]).ok();
    alice.run(&["groups", "pin", &alice.send(GROUP, "the rules")]).ok();
    talk(GROUP, &[&alice, &bob, &carol], "settings");

    alice.run(&["groups", "add", "Hikers", "dave"]).ok();
    join(&dave);
    talk(GROUP, &[&alice, &bob, &carol, &dave], "newcomer");
    wait_until("the history", || has_text(&dave, GROUP, "the rules"));
    assert!(!has_text(&dave, GROUP, "settings 1"), "Bob's program showed him no switch");

    mallory.run(&["groups", "join", &link_of(&alice)]).ok();
    wait_until("the admission", || mallory.json(&["groups"])[0]["role"] == "member");
    talk(GROUP, &[&mallory, &alice, &bob, &carol, &dave], "spam");
    alice.run(&["groups", "purge", "Hikers", "mallory", "--yes"]).ok();
    wait_until("the purge", || !has_text(&bob, GROUP, "spam 0"));
    talk(GROUP, &[&alice, &bob, &carol, &dave], "purge");

    let typo = carol.send(GROUP, "see you at nien");
    wait_until("the typo", || {
        [&alice, &bob].iter().all(|one| has_text(one, GROUP, "see you at nien"))
    });
    of_carol.stop();
    let code = recovery["recovery_code"].as_str().unwrap().as_bytes();
    carol.run_with_input(&["recovery", "stolen", "--json"], code).ok();
    let _of_carol = carol.start();
    talk(GROUP, &[&alice, &bob, &carol, &dave], "new key");
    carol.run(&["edit", &typo, "see you at nine", "--wait", "0"]).ok();
    wait_until("the edit", || has_text(&alice, GROUP, "see you at nine"));
    talk(GROUP, &[&carol, &alice, &bob, &dave], "edit");

    alice.run(&["groups", "promote", "Hikers", "carol"]).ok();
    wait_until("the promotion", || carol.json(&["groups"])[0]["role"] == "admin");
    of_alice.stop();
    let new = carol.json(&["groups", "continue", "Hikers", "--yes"]).remove(0);
    let new = format!("group:{}", new["identity"].as_str().unwrap());
    [&bob, &dave].into_iter().for_each(join);
    talk(&new, &[&carol, &bob, &dave], "continued");

    carol.run(&["groups", "close", &new, "--yes"]).ok();
    wait_until("the end", || bob.json(&["groups", "show", &new])[0]["can_write"] == false);
    assert!(bob.run(&["groups", "show", &new]).ok().stdout.contains("Only admins can write"));
    refused(&bob, &["send", &new, "hello?"], 65, "group_refused");
    assert!(has_text(&bob, &new, "continued 0"));
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn the_new_commands_say_that_a_running_released_node_is_too_old() {
    let home = Home::new();
    let released = released_user(&home, NEWEST, "alice");
    released.run(&["groups", "create", "Hikers", "--wait", "0"]).ok();
    let _node = released.start();
    let alice = Profile::of(&home, released.dir.clone());
    alice.run(&["send", GROUP, "hello", "--wait", "0"]).ok();
    let id = items(&alice, GROUP).pop().unwrap()["message_id"].as_str().unwrap().to_owned();
    for arguments in [
        &["describe", "Hikers", "Sundays"][..],
        &["pin", &id],
        &["unpin", &id],
        &["history", "Hikers", "on"],
        &["purge", "Hikers", "bob"],
        &["close", "Hikers"],
        &["continue", "Hikers"],
        &["leave", "Hikers", "--hand-over", "bob"],
        &["message", "Hikers", "bob"],
        &["block", "Hikers", "bob"],
    ] {
        let line = refused(&alice, &[&["groups"], arguments].concat(), 1, "failed");
        assert!(line.contains("an older torTalk runs this profile"), "{arguments:?}: {line}");
    }
    let shown = alice.run(&["groups", "set", "Hikers", "--name", "Walkers"]).ok().stdout;
    assert!(shown.starts_with("Walkers") && !shown.contains("History"), "{shown}");
}

// req: GRP-69
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn the_relay_of_a_link_serves_a_group_with_a_released_admin_and_member() {
    let home = Home::new();
    let relay = RelayProcess::start(&home, &[]);
    let [alice, bob] = ["alice", "bob"].map(|name| released_user(&home, NEWEST, name));
    let dave = home.profile("dave");
    alice.run(&["relays", "add", &relay.url]).ok();
    alice.run(&["groups", "create", "Hikers"]).ok();
    let [_of_alice, mut of_bob, _of_dave] = [&alice, &bob, &dave].map(Profile::start);
    for user in [&bob, &dave] {
        user.run(&["groups", "join", &link_of(&alice)]).ok();
        wait_until("the admission", || user.json(&["groups"])[0]["role"] == "member");
    }
    talk(GROUP, &[&alice, &bob, &dave], "guests");
    assert_eq!(dave.json(&["relays"])[0]["adopted"], false);

    // Bob's contacts may depend on the relay that his old program has adopted.
    of_bob.stop();
    let updated = Profile::of(&home, bob.dir.clone());
    updated.run(&["groups", "leave", "Hikers"]).ok();
    assert_eq!(updated.json(&["relays"])[0]["adopted"], true);
}
