//! This build talks to the programs of the released commits, which `.ci/step released_programs`
//! builds. The tests in this file use `b7452f4`, which has neither actions nor files.

mod before_groups;
mod devices;
mod newest;
mod organisers;
mod scenarios;

use std::path::PathBuf;

use serde_json::json;

use crate::actions::refused;
use crate::chat::Chat;
use crate::common::{Home, Profile, wait_until};
use crate::files::{create, send_queued, state_of};
use crate::key_change::copy;
use crate::relays::TestRelay;

/// The newest release, which is the only one whose programs the gate builds.
pub(crate) const NEWEST: &str = "5a8ccff2";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Route {
    Link,
    ReleasedCarrier,
    NewCarrier,
    Relay,
}

// req: ATT-14, ATT-21
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn over_a_link() {
    talk_and_upgrade(Route::Link);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_released_carrier() {
    talk_and_upgrade(Route::ReleasedCarrier);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_new_carrier() {
    talk_and_upgrade(Route::NewCarrier);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_relay() {
    talk_and_upgrade(Route::Relay);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn commands_use_a_node_that_was_started_before_the_upgrade() {
    let released = released_program("b7452f4", "tortalk");
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.folder("bob").run_by(&released));
    bob.run(&["init"]).ok();
    import_cards(&alice, &bob);
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    let bob = Profile::of(&home, bob.dir);
    let id = bob.send("alice", "hello");
    assert_eq!(bob.texts(), ["hello"]);
    let chat = Chat::start(bob.command(&["chat", "alice"]));
    alice.send("bob", "hello yourself");
    chat.shows("alice: hello yourself");
    assert!(refused(&bob, &["react", &id, "👍"], 1, "failed").contains("different version"));
    create(&home, "map.pdf", 1);
    for command in [&["files"][..], &["send", "alice", "--file", "map.pdf"]] {
        assert!(refused(&bob, command, 1, "failed").contains("different version"));
    }
    bob.run(&["contacts", "remove", "alice"]).ok();
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_contact_who_returns_to_the_released_build_gets_no_text_without_its_timer() {
    let released = released_program("b7452f4", "tortalk");
    let home = Home::new();
    let (alice, old_bob) = (home.profile("alice"), home.folder("bob").run_by(&released));
    old_bob.run(&["init"]).ok();
    import_cards(&alice, &old_bob);
    let of_alice = alice.start();
    old_bob.dials(&of_alice);
    let mut of_bob = old_bob.start();
    let own = alice.send("bob", "regret");
    assert_eq!(of_bob.stop(), Some(0));
    let saved = copy(&home, &old_bob, "saved");
    let wait_for_support = |support: &str| {
        wait_until(support, || alice.json(&["conversations"])[0]["actions"] == support);
    };

    let mut of_bob = Profile::at(&home, "bob").start();
    wait_for_support("available");
    alice.run(&["timer", "bob", "1h", "--wait", "100"]).ok();
    assert_eq!(of_bob.stop(), Some(0));
    // These two are queued while Alice still has the card of the new build.
    alice.run(&["send", "bob", "fleeting", "--wait", "0"]).ok();
    alice.run(&["delete", &own, "--for-everyone", "--yes", "--wait", "0"]).ok();

    let old_bob = saved.run_by(&released);
    let _of_bob = old_bob.start();
    wait_for_support("old_version");
    assert!(refused(&alice, &["send", "bob", "too"], 1, "unsupported").contains("timer off"));
    alice.run(&["timer", "bob", "off", "--wait", "0"]).ok();
    alice.send("bob", "lasting");
    let texts = old_bob.texts();
    assert!(texts.contains(&"lasting".to_owned()), "{texts:?}");
    assert!(!texts.iter().any(|text| text == "fleeting" || text == "too"), "{texts:?}");
    let history = alice.json(&["history"]);
    let find = |key: &str, value: &str| history.iter().find(|line| line[key] == value).unwrap();
    assert_ne!(find("text", "fleeting")["state"], "delivered");
    assert!(find("kind", "deleted")["action_state"].is_string(), "{history:?}");
}

fn talk_and_upgrade(route: Route) {
    let released = released_program("b7452f4", "tortalk");
    let home = Home::new();
    let alice = home.profile("alice");
    let bob = home.folder("bob").run_by(&released);
    bob.run(&["init"]).ok();
    let relay = (route == Route::Relay).then(|| TestRelay::with_blobs(64));
    for side in [&alice, &bob] {
        relay.iter().for_each(|relay| drop(side.json(&["relays", "add", &relay.url()])));
    }
    import_cards(&alice, &bob);
    let of_carol = matches!(route, Route::ReleasedCarrier | Route::NewCarrier).then(|| {
        let carol = home.folder("carol");
        let carol = if route == Route::ReleasedCarrier { carol.run_by(&released) } else { carol };
        carol.run(&["init"]).ok();
        [&alice, &bob].into_iter().for_each(|side| import_cards(side, &carol));
        let node = carol.start();
        [&alice, &bob].into_iter().for_each(|side| side.dials(&node));
        node
    });
    let of_alice = alice.start();
    if route == Route::Link {
        bob.dials(&of_alice);
    }
    let mut of_bob = bob.start();

    let (theirs, own) = (bob.send("alice", "from old"), alice.send("bob", "from new"));
    let replied =
        alice.run(&["send", "bob", "--reply-to", &theirs, "a reply", "--wait", "100"]).ok();
    assert!(replied.stdout.contains("older version of torTalk, so this goes as a plain text"));
    for action in [
        &["react", &theirs, "👍"][..],
        &["edit", &own, "changed"],
        &["delete", &own, "--for-everyone", "--yes"],
        &["timer", "bob", "1h"],
    ] {
        assert!(refused(&alice, action, 1, "unsupported").contains("older"), "{action:?}");
    }
    let texts = ["from old", "from new", "a reply"];
    assert_eq!(bob.json(&["history"]).len(), texts.len());
    assert!(alice.texts() == texts && bob.texts() == texts);

    // The released build confirms and keeps both manifests, and gets nothing else.
    let files = [("inline.bin", 100), ("pieces.bin", 200_000)].map(|(name, size)| {
        let content = create(&home, name, size);
        let (id, warning) = send_queued(&alice, "bob", name);
        assert!(warning.contains("bob uses an older version"), "{warning}");
        wait_until("the receipt", || {
            alice.json(&["history", "--limit", "1"])[0]["state"] == "delivered"
        });
        let file = &alice.json(&["files", "list", "--limit", "1"])[0]["file"];
        assert_eq!(
            (&file["state"], &file["waiting_for"]),
            (&json!("waiting"), &json!("old_version"))
        );
        (id, name, content)
    });
    assert_eq!(bob.run(&["history"]).ok().stdout.matches("needs a newer version").count(), 2);

    // Bob's only step is to start the new program on the same profile.
    assert_eq!(of_bob.stop(), Some(0));
    let bob = Profile::of(&home, bob.dir);
    let _of_bob = bob.start();
    wait_until("the new card", || alice.json(&["conversations"])[0]["actions"] == "available");
    // Carriers take only the file that is inside its message.
    for (id, name, content) in &files[..if of_carol.is_some() { 1 } else { 2 }] {
        bob.run(&["files", "save", id, "--to", "saved", "--wait", "100"]).ok();
        assert!(std::fs::read(home.path().join("saved").join(name)).unwrap() == *content);
        wait_until("the confirmation", || state_of(&alice, id) == "complete");
    }
    for (side, action) in [
        (&alice, &["react", &theirs, "👍"][..]),
        (&alice, &["edit", &own, "changed"]),
        (&bob, &["react", &own, "🎉"]),
        (&bob, &["delete", &theirs, "--for-everyone", "--yes"]),
        (&alice, &["timer", "bob", "1h"]),
    ] {
        side.run(&[action, &["--wait", "100"]].concat()).ok();
    }
    for side in [&alice, &bob] {
        let all = side.json(&["history"]);
        assert_eq!((&all[0]["kind"], &all[1]["text"]), (&json!("deleted"), &json!("changed")));
        assert_eq!(
            (&all[1]["reactions"][0]["emoji"], &all[5]["timer_s"]),
            (&json!("🎉"), &json!(3_600))
        );
    }
    assert_eq!(alice.json(&["contacts"])[0]["name"], "bob");
    assert_eq!(alice.json(&["contacts"])[0]["linked"], route == Route::Link);
    drop(of_carol);
}

/// Makes two users contacts, each named after their folder.
pub(crate) fn import_cards(one: &Profile<'_>, other: &Profile<'_>) {
    for (from, to) in [(one, other), (other, one)] {
        let card = from.run(&["contacts", "export-card"]).ok().stdout;
        let name = from.dir.file_name().unwrap().to_str().unwrap();
        to.run_with_input(&["contacts", "import", "-", "--name", name], card.as_bytes()).ok();
    }
}

/// Returns the path of a program of a released commit.
pub(crate) fn released_program(commit: &str, name: &str) -> PathBuf {
    let folder = std::env::var_os("TORTALK_RELEASED").expect("run this with `.ci/step slow_tests`");
    let program = PathBuf::from(folder).join(commit).join(name);
    assert!(program.exists(), "{program:?} is missing: run `.ci/step released_programs`");
    program
}
