//! The formats that `41e3284e` was the first to release.

use std::fs;

use tortalk_testkit::postgres::Postgres;

use super::{assert_same_output, unpack};
use crate::common::{Home, Profile, RunningNode, wait_until};
use crate::files::{read, state_of};
use crate::relay_program::{RelayProcess, relay_program};

const COMMIT: &str = "41e3284e";
/// The message ids and names of Alice's files.
const DELIVERED: (&str, &str) = ("db4ce48d", "delivered.bin");
const WAITING: (&str, &str) = ("88714479", "waiting.bin");

#[test]
fn profiles_keep_their_files_and_pinned_chat() {
    let home = unpack(COMMIT);
    assert_is_alice(&home, &Profile::at(&home, "alice"));
    assert_has_file(&home, &unlocked_bob(&home), DELIVERED);
}

#[test]
fn the_backup_restores_the_whole_profile() {
    let home = unpack(COMMIT);
    let restored = Profile::at(&home, "restored");
    restored.run(&["restore", "alice.tortalk", "--backup-passphrase-file", "passphrase.txt"]).ok();
    assert_is_alice(&home, &restored);
}

#[test]
#[ignore = "slow: needs the relay's binary"]
fn the_relays_folder_delivers_what_was_waiting() {
    assert_delivers(&unpack(COMMIT), &[]);
}

#[test]
#[ignore = "slow: needs PostgreSQL"]
fn the_postgres_dump_delivers_what_was_waiting() {
    let (home, postgres) = (unpack(COMMIT), Postgres::start(1, ""));
    postgres
        .load_dump("relay", &fs::read_to_string(home.path().join("relay.postgres.sql")).unwrap());
    fs::remove_file(home.path().join("relay/relay.sqlite")).unwrap();
    assert_delivers(&home, &["--store", &postgres.url("relay")]);
}

/// `make-segments` created this archive.
#[test]
#[ignore = "slow: needs the relay's binary"]
fn segment_files_deliver_what_was_waiting() {
    let home = unpack("41e3284e-segments");
    let bob = Profile::at(&home, "bob");
    let sent = fs::read_to_string(home.path().join("texts.txt")).unwrap();
    let _running = start_with_relay(&home, &bob, &[]);
    wait_until("every text", || {
        let history = bob.json(&["history", "--limit", "500"]);
        history.iter().map(|line| line["text"].as_str().unwrap()).eq(sent.lines())
    });
}

fn assert_is_alice(home: &Home, profile: &Profile<'_>) {
    assert_same_output(profile, &["history"], &home.path().join("alice.history"));
    assert_same_output(profile, &["contacts"], &home.path().join("alice.contacts"));
    let chat = profile.json(&["conversations"]).remove(0);
    assert!(chat["name"] == "Bob" && chat["pinned"] == true, "{chat}");
    assert_has_file(home, profile, DELIVERED);
    assert_has_file(home, profile, WAITING);
}

fn assert_has_file(home: &Home, profile: &Profile<'_>, (id, name): (&str, &str)) {
    let saved = profile.json(&["files", "save", id, "--to", "saved"]).remove(0);
    assert!(
        read(home, saved["path"].as_str().unwrap()) == read(home, &format!("originals/{name}"))
    );
}

fn assert_delivers(home: &Home, relay_options: &[&str]) {
    let bob = unlocked_bob(home);
    let _running = start_with_relay(home, &bob, relay_options);
    wait_until("the file", || state_of(&bob, WAITING.0) == "complete");
    assert_has_file(home, &bob, WAITING);
    let mut texts = bob.texts();
    texts.retain(|text| text.starts_with("while"));
    assert_eq!(texts, [1, 2, 3].map(|number| format!("while you were away {number}")));
}

fn unlocked_bob(home: &Home) -> Profile<'_> {
    let bob = Profile::at(home, "bob");
    bob.run(&["passphrase", "remove", "--passphrase-file", "passphrase.txt"]).ok();
    bob
}

/// Starts the archive's relay on a free port, and a node that uses it with the pinned key.
fn start_with_relay(
    home: &Home,
    user: &Profile<'_>,
    relay_options: &[&str],
) -> (RunningNode, RelayProcess) {
    let relay = RelayProcess::run(&relay_program(), home, relay_options);
    let settings = fs::read_to_string(user.dir.join("settings.toml")).unwrap();
    let key = settings.lines().find(|line| line.starts_with("key = ")).unwrap();
    user.settings(&format!("[[relays]]\nurl = \"{}\"\n{key}\n", relay.url));
    (user.start(), relay)
}
