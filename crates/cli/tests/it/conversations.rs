//! Tests for the conversation list, Note to self and disappearing messages.

use std::fs;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::chat::Terminal;
use crate::common::{Home, Profile, linked, two_contacts, wait_for_exit};

#[test]
fn conversations_are_pinned_archived_cleared_and_deleted() {
    let home = Home::new();
    let (alice, bob, _of_bob) = two_contacts(&home);
    let listed = |arguments: &[&str]| -> Vec<Value> {
        alice.json(arguments).iter().map(|line| line["name"].clone()).collect()
    };
    let change = |arguments: &[&str]| {
        alice.run(&[&["conversations"], arguments].concat()).ok();
        listed(&["conversations"])
    };
    alice.send("Bob", "hello");
    alice.send("@self", "milk");
    assert_eq!(change(&["list"]), ["Note to self", "Bob"]);
    assert_eq!(change(&["pin", "Bob"]), ["Bob", "Note to self"]);
    assert!(alice.run(&["conversations"]).ok().stdout.contains("you: hello  [pinned]\n"));
    assert_eq!(change(&["unpin", "Bob"]), ["Note to self", "Bob"]);
    assert_eq!(change(&["archive", "Bob"]), ["Note to self"]);
    assert_eq!(listed(&["conversations", "list", "--archived"]), ["Bob"]);
    assert_eq!(change(&["unarchive", "Bob"]), ["Note to self", "Bob"]);
    assert_eq!(change(&["clear", "Bob", "--yes"]), ["Note to self", "Bob"]);
    assert_eq!((alice.texts(), bob.texts()), (vec!["milk".into()], vec!["hello".into()]));
    assert_eq!(change(&["delete", "Bob", "--yes"]), ["Note to self"]);
    alice.send("Bob", "again");
    assert_eq!(change(&["list"]), ["Bob", "Note to self"]);
    alice.run(&["contacts", "rename", "Bob", "Plumber"]).ok();
    let line = alice.json(&["conversations"]).remove(0);
    assert_eq!((&line["name"], &line["own_name"]), (&json!("Plumber"), &json!("bob")));
    alice.run(&["contacts", "block", "Plumber"]).ok();
    assert_eq!(alice.json(&["conversations"])[0]["own_name"], "bob");
}

#[test]
fn a_note_to_self_is_saved_without_the_network() {
    let home = Home::new();
    let alice = home.profile("alice");
    // A node that went online would fail to bind its port.
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    alice.settings(&format!("tcp_port = {}\n", taken.local_addr().unwrap().port()));
    assert_eq!(alice.run(&["nearby", "--wait", "1"]).code, Some(1));
    assert_eq!(alice.run(&["send", "@self", "milk"]).ok().stdout, "Saved\n");
    let id = alice.last_id();
    for action in [["edit", &id, "oat milk"], ["react", &id, "👍"], ["forward", &id, "@self"]] {
        assert_eq!(alice.json(&action)[0]["state"], "saved", "{action:?}");
    }
    alice.settings("");
    alice.run_with_input(&["chat", "@self"], b"bread\n").ok();
    assert_eq!(alice.texts(), ["oat milk", "oat milk", "bread"]);
    assert!(alice.run(&["history", "@self", "--where"]).ok().stdout.ends_with("bread  [Saved]\n"));
}

#[test]
fn removing_a_contact_deletes_the_history_only_on_request() {
    let home = Home::new();
    let alice = home.profile("alice");
    for name in ["kept", "flagged", "asked"] {
        alice.add(&home.profile(name), name);
        alice.run(&["send", name, name, "--wait", "0"]).ok();
    }
    alice.run(&["contacts", "remove", "kept"]).ok();
    alice.run(&["contacts", "remove", "flagged", "--delete-history"]).ok();
    let (mut terminal, mut child) = Terminal::run(alice.command(&["contacts", "remove", "asked"]));
    terminal.shows("Also delete your conversation with asked?");
    terminal.types(b"y\n");
    assert_eq!(wait_for_exit(&mut child), Some(0));
    assert_eq!((alice.texts(), alice.json(&["contacts"])), (vec!["kept".into()], vec![]));
}

#[test]
fn every_way_of_showing_a_disappearing_text_starts_its_timer() {
    let home = Home::new();
    let (alice, bob, _of_alice, mut of_bob) = linked(&home);
    let lasting = alice.send("Bob", "lasting");
    let set = alice.run(&["timer", "Bob", "1h"]).ok().stdout;
    assert_eq!(set, "Disappearing messages with Bob: 1 hour\nOn Bob's device\n");
    assert_eq!(bob.json(&["timer", "Alice"])[0]["timer_s"], 3_600);
    let mut item =
        |id: &str| of_bob.request(json!({ "do": "item", "message_id": id }))["ok"]["item"].take();

    let id = alice.send("Bob", "fleeting");
    for hidden in [&["conversations"][..], &["conversations", "--json"], &["export", "Alice"]] {
        let outcome = bob.run(hidden);
        assert!(outcome.code == Some(0) && !outcome.stdout.contains("fleeting"), "{outcome:?}");
    }
    assert_eq!(item(&id).get("expires_at"), None);
    alice.run(&["send", "Bob", "--reply-to", &id, "see above"]).ok();
    assert!(bob.run(&["history", "--limit", "1"]).ok().stdout.contains("from Alice: fleeting"));
    assert!(item(&id)["expires_at"].is_u64(), "a quote shows it");

    for reader in ["history", "history --json", "history --search fleeting", "forward ID @self"] {
        let id = alice.send("Bob", "fleeting");
        assert_eq!(item(&id).get("expires_at"), None);
        bob.run(&reader.replace("ID", &id).split(' ').collect::<Vec<_>>()).ok();
        assert!(item(&id)["expires_at"].is_u64(), "{reader}");
    }
    assert_eq!(item(&lasting)["message"]["read"], false, "history leaves other messages unread");
    let id = alice.send("Bob", "fleeting");
    assert!(
        bob.run(&["chat", "Alice"]).ok().stdout.contains("New messages disappear after 1 hour")
    );
    assert!(item(&id)["expires_at"].is_u64(), "chat");
}

// req: ACT-18
#[test]
#[ignore = "slow: waits for a timer of 30 s"]
fn a_disappearing_message_is_in_no_backup_and_goes_on_both_sides() {
    let home = Home::new();
    let (alice, bob, of_alice, of_bob) = linked(&home);
    alice.send("Bob", "lasting");
    alice.run(&["timer", "Bob", "30s"]).ok();
    let began = Instant::now();
    let id = alice.send("Bob", "fleeting");
    fs::write(home.path().join("secret"), "correct horse battery\n").unwrap();
    let backups = [(&alice, "of-alice"), (&bob, "of-bob")];
    for (side, file) in backups {
        assert_eq!(side.texts(), ["lasting", "fleeting"]);
        side.run(&["backup", file, "--backup-passphrase-file", "secret"]).ok();
    }
    for (_, file) in backups {
        let restored = Profile::at(&home, &format!("restored-{file}"));
        restored.json(&["restore", file, "--backup-passphrase-file", "secret"]);
        assert_eq!(restored.texts(), ["lasting"]);
    }
    for (side, node) in [(&alice, &of_alice), (&bob, &of_bob)] {
        assert!(node.event("message_deleted")["message_id"].as_str().unwrap().starts_with(&id));
        assert!(began.elapsed() >= Duration::from_secs(30));
        assert_eq!(side.texts(), ["lasting"]);
        assert!(side.json(&["history", "--search", "fleeting"]).is_empty());
    }
}

#[test]
fn a_draft_and_a_mute_are_stored_and_listed() {
    let home = Home::new();
    let (alice, _bob, _of_bob) = two_contacts(&home);
    let run = |words: &[&str]| alice.run(&[&["conversations"], words].concat()).ok().stdout.clone();
    alice.send("Bob", "hello");
    run(&["draft", "Bob", "half a thought"]);
    assert_eq!(run(&["mute", "Bob"]), "Bob is muted\n");
    assert_eq!(run(&["draft", "Bob"]), "half a thought\n");
    assert!(run(&["list"]).contains("[muted, draft]"));
    alice.send("Bob", "half a thought");
    run(&["unmute", "Bob"]);
    assert!(!run(&["list"]).contains('['));
}
