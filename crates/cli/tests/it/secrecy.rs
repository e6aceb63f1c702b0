//! Key chains, with real processes.

use std::fs;
use std::process::Command;

use serde_json::Value;

use crate::common::{Home, Outcome, Profile, linked, wait_until};
use crate::files::{create, read};
use crate::key_change::copy;
use crate::relay_program::RelayProcess;
use crate::released_build::import_cards;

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

// req: KCH-12
#[test]
#[ignore = "slow: needs the relay's binary, and waits for a timer"]
fn a_relays_folder_and_a_later_profile_recover_no_disappeared_message() {
    let home = Home::new();
    let (relay, alice, bob) = contacts_at_a_relay(&home);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    alice.run(&["timer", "bob", "30s", "--wait", "100"]).ok();
    assert_eq!(of_bob.stop(), Some(0));

    let plan = create(&home, "plan.bin", 200_000);
    let (text, file) = (["send", "bob", "fleeting"], ["send", "bob", "--file=plan.bin"]);
    for command in [text, file, ["timer", "bob", "off"], ["send", "bob", "lasting"]] {
        alice.run(&[&command[..], &["--wait", "0"]].concat()).ok();
        wait_until("the relay has it", || {
            alice.json(&["history", "--limit", "1"])[0]["state"] == "at relay"
        });
    }
    wait_until("the pieces are there", || alice.json(&["files"])[0]["file"]["state"] == "at_relay");
    assert_eq!(of_alice.stop(), Some(0));
    let (live, recording) = (home.path().join("relay"), home.path().join("recording"));
    let relay = relay.restart_after(&home, || {
        let mut cp = Command::new("cp");
        cp.arg("-a").args([&live, &recording]);
        Outcome::of(cp).ok();
    });

    let mut of_bob = bob.start();
    let has = |profile: &Profile<'_>, text: &str| profile.texts().iter().any(|one| one == text);
    wait_until("the texts arrive", || has(&bob, "fleeting") && has(&bob, "lasting"));
    let file = bob.json(&["files"]).remove(0);
    bob.run(&["files", "save", file["message_id"].as_str().unwrap(), "--to", "saved"]).ok();
    assert!(read(&home, "saved/plan.bin") == plan);
    bob.run(&["delete", &bob.last_id(), "--yes"]).ok();
    wait_until("the timers end", || bob.texts().is_empty() && bob.json(&["files"]).is_empty());
    assert_eq!(of_bob.stop(), Some(0));

    // The attacker makes the profile forget what it has received, and replays the relay.
    let seized = copy(&home, &bob, "seized");
    let forget = "DELETE FROM seen;
        DELETE FROM message_id WHERE message NOT IN (SELECT id FROM message)";
    rusqlite::Connection::open(seized.dir.join("store.sqlite"))
        .unwrap()
        .execute_batch(forget)
        .unwrap();
    let _relay = relay.restart_after(&home, || {
        fs::remove_dir_all(&live).and_then(|()| fs::rename(&recording, &live)).unwrap();
    });
    let _of_attacker = seized.start();
    wait_until("the last text, which had no timer, is recovered", || has(&seized, "lasting"));
    assert_eq!(seized.texts(), ["lasting"]);
    assert!(seized.json(&["files"]).is_empty());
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
    alice.send("Bob", "lasting");
    assert_eq!(last_protection(&alice), "sealing_key");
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
