//! Key chains, with real processes.

use std::fs;
use std::process::Command;

use serde_json::Value;

use crate::common::{Home, Outcome, Profile, linked, wait_until};
use crate::files::{create, read};
use crate::key_change::copy;
use crate::relay_program::RelayProcess;
use crate::released_build::import_cards;

/// A first text, whose receipt brings a prekey. Nobody deletes it.
const GREETING: &str = "hello";

/// Returns the kind of protection of the last message.
pub(crate) fn last_protection(profile: &Profile<'_>) -> Value {
    profile.json(&["history", "--where", "--limit", "1"])[0]["protection"]["kind"].take()
}

fn contacts_at_a_relay(home: &Home) -> (RelayProcess, Profile<'_>, Profile<'_>) {
    let relay = RelayProcess::start(home, &[]);
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    import_cards(&alice, &bob);
    (relay, alice, bob)
}

/// Returns a text that is too large for a key of its own, which the attacker must recover.
fn unchained_text() -> String {
    "x".repeat(65_100)
}

fn has(profile: &Profile<'_>, text: &str) -> bool {
    profile.texts().iter().any(|one| one == text)
}

/// Runs commands that each leave a message at the relay, one of them with a file.
fn leave_at_relay(profile: &Profile<'_>, commands: &[&[&str]]) {
    for command in commands {
        profile.run(&[command, &["--wait", "0"][..]].concat()).ok();
        wait_until("the relay has it", || {
            profile.json(&["history", "--limit", "1"])[0]["state"] == "at relay"
        });
    }
    wait_until("the pieces are there", || {
        profile.json(&["files"])[0]["file"]["state"] == "at_relay"
    });
}

fn record(home: &Home, relay: RelayProcess) -> RelayProcess {
    relay.restart_after(home, || {
        let mut cp = Command::new("cp");
        cp.arg("-a").args([home.path().join("relay"), home.path().join("recording")]);
        Outcome::of(cp).ok();
    })
}

fn save_file(home: &Home, profile: &Profile<'_>) -> Vec<u8> {
    let file = profile.json(&["files"]).remove(0);
    profile.run(&["files", "save", file["message_id"].as_str().unwrap(), "--to", "saved"]).ok();
    read(home, "saved/plan.bin")
}

/// The attacker makes a copy of the profile forget what it has received, and replays the relay.
/// The recording ends with the one text that this may recover.
fn assert_only_the_unchained_text_is_recovered(
    home: &Home,
    relay: RelayProcess,
    profile: &Profile<'_>,
) {
    let seized = copy(home, profile, "seized");
    let forget = "DELETE FROM seen;
        DELETE FROM message_id WHERE message NOT IN (SELECT id FROM message)";
    rusqlite::Connection::open(seized.dir.join("store.sqlite"))
        .unwrap()
        .execute_batch(forget)
        .unwrap();
    let (live, recording) = (home.path().join("relay"), home.path().join("recording"));
    let _relay = relay.restart_after(home, || {
        fs::remove_dir_all(&live).and_then(|()| fs::rename(&recording, &live)).unwrap();
    });
    let _of_attacker = seized.start();
    wait_until("the last text is recovered", || has(&seized, &unchained_text()));
    let mut recovered = seized.texts();
    recovered.retain(|text| *text != unchained_text() && text != GREETING);
    assert_eq!(recovered, [""; 0]);
    assert!(seized.json(&["files"]).is_empty());
}

// req: KCH-12
#[test]
#[ignore = "slow: needs the relay's binary, and waits for a timer"]
fn a_relays_folder_and_a_later_profile_recover_no_disappeared_message() {
    let home = Home::new();
    let (relay, alice, bob) = contacts_at_a_relay(&home);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    alice.run(&["timer", "bob", "30s", "--wait", "100"]).ok();
    assert_eq!(of_bob.stop(), Some(0));

    let (plan, last) = (create(&home, "plan.bin", 200_000), unchained_text());
    let (text, file) = (["send", "bob", "fleeting"], ["send", "bob", "--file=plan.bin"]);
    leave_at_relay(&alice, &[&text, &file, &["timer", "bob", "off"], &["send", "bob", &last]]);
    assert_eq!(of_alice.stop(), Some(0));
    let relay = record(&home, relay);

    let mut of_bob = bob.start();
    wait_until("the texts arrive", || has(&bob, "fleeting") && has(&bob, &last));
    assert!(save_file(&home, &bob) == plan);
    bob.run(&["delete", &bob.last_id(), "--yes"]).ok();
    wait_until("the timers end", || bob.texts().is_empty() && bob.json(&["files"]).is_empty());
    assert_eq!(of_bob.stop(), Some(0));
    assert_only_the_unchained_text_is_recovered(&home, relay, &bob);
}

// req: KCH-12, KCH-21
#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_relays_folder_and_a_later_profile_recover_no_deleted_text() {
    let home = Home::new();
    let (relay, alice, bob) = contacts_at_a_relay(&home);
    let mut of_bob = bob.start();
    alice.send("bob", GREETING);
    assert_eq!(of_bob.stop(), Some(0));

    // This program runs for one command, and so seals before it has reached the relay.
    alice.run(&["send", "bob", "ordinary", "--wait", "0"]);
    assert_eq!(last_protection(&alice), "own_key");
    let mut of_alice = alice.start();
    let (plan, last) = (create(&home, "plan.bin", 200_000), unchained_text());
    leave_at_relay(&alice, &[&["send", "bob", "--file=plan.bin"], &["send", "bob", &last]]);
    assert_eq!(last_protection(&alice), "sealing_key");
    assert_eq!(of_alice.stop(), Some(0));
    let relay = record(&home, relay);

    let mut of_bob = bob.start();
    wait_until("the texts arrive", || has(&bob, "ordinary") && has(&bob, &last));
    assert!(save_file(&home, &bob) == plan);
    for _ in 0..3 {
        bob.run(&["delete", &bob.last_id(), "--yes"]).ok();
    }
    assert_eq!(bob.texts(), [GREETING]);
    assert_eq!(of_bob.stop(), Some(0));
    assert_only_the_unchained_text_is_recovered(&home, relay, &bob);
}

#[test]
#[ignore = "slow: needs the relay's binary"]
fn send_says_that_a_message_waits_for_a_prekey() {
    let home = Home::new();
    let (_relay, alice, bob) = contacts_at_a_relay(&home);
    alice.run(&["timer", "bob", "1h", "--wait", "0"]).ok();
    let printed = alice.run(&["send", "bob", "early", "--wait", "1"]).stdout;
    assert!(printed.contains("Your torTalk must then be running"), "{printed}");
    let _nodes = (alice.start(), bob.start());
    wait_until("it arrives", || bob.texts() == ["early"]);
}

// req: KCH-10, KCH-20
#[test]
fn the_details_name_the_protection_of_each_message() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    alice.send("Bob", GREETING);
    for (length, kind) in [(65_067, "sealing_key"), (65_066, "own_key")] {
        alice.send("Bob", &"x".repeat(length));
        assert_eq!(last_protection(&alice), kind);
    }
    alice.run(&["timer", "Bob", "1h", "--wait", "100"]).ok();
    for (length, kind) in [(65_061, "too_large"), (65_060, "own_key")] {
        let text = "x".repeat(length);
        let printed = alice.run(&["send", "Bob", &text, "--wait", "100"]).ok().stdout;
        assert_eq!(printed.contains("Too large for a key of its own."), kind == "too_large");
        assert_eq!(last_protection(&alice), kind);
        assert!(bob.texts().last() == Some(&text));
    }
    let details = || alice.run(&["history", "--where", "--limit", "1"]).ok().stdout;
    assert!(details().contains("Encrypted with a key of its own."));
    alice.run(&["edit", &alice.last_id(), &"y".repeat(65_100), "--wait", "100"]).ok();
    assert!(details().contains("Too large for a key of its own."));
}
