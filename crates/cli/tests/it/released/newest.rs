//! The formats that `41e3284e` and `5a8ccff2` were the first to release.

use std::fs;

use serde_json::{Value, json};
use tortalk_testkit::postgres::Postgres;

use super::{assert_output, assert_same_output, lines_of, unpack};
use crate::common::{Home, Profile, RunningNode, wait_until};
use crate::files::{read, state_of};
use crate::groups::{GROUP, wait_for_text};
use crate::relay_program::{RelayProcess, relay_program};

/// An archive, with the message ids and names of Alice's files.
struct Archive {
    commit: &'static str,
    delivered: (&'static str, &'static str),
    waiting: (&'static str, &'static str),
    has_group: bool,
}

const GROUP_TEXT: &str = "for Bob, who is away";
const NEWEST: Archive = Archive {
    commit: "5a8ccff2",
    delivered: ("8589d3d4", "delivered.bin"),
    waiting: ("cdf82fdb", "waiting.bin"),
    has_group: true,
};
const ARCHIVES: [Archive; 2] = [
    Archive {
        commit: "41e3284e",
        delivered: ("db4ce48d", "delivered.bin"),
        waiting: ("88714479", "waiting.bin"),
        has_group: false,
    },
    NEWEST,
];

#[test]
fn profiles_keep_their_files_group_and_pinned_chat() {
    for archive in &ARCHIVES {
        let home = unpack(archive.commit);
        let history = lines_of(&home.path().join("alice.history"));
        assert_is_alice(&home, archive, &Profile::at(&home, "alice"), &history);
        assert_has_file(&home, &unlocked_bob(&home), archive.delivered);
    }
}

#[test]
fn the_backup_restores_the_whole_profile() {
    for archive in &ARCHIVES {
        let home = unpack(archive.commit);
        let restored = Profile::at(&home, "restored");
        restored
            .run(&["restore", "alice.tortalk", "--backup-passphrase-file", "passphrase.txt"])
            .ok();
        // A backup leaves out disappearing messages.
        let mut history = lines_of(&home.path().join("alice.history"));
        history.retain(|line| line["expires_at"].is_null());
        assert_is_alice(&home, archive, &restored, &history);
    }
}

#[test]
fn the_stick_delivers_what_was_waiting_and_the_group_goes_on() {
    let home = unpack(NEWEST.commit);
    let (alice, bob) = (Profile::at(&home, "alice"), unlocked_bob(&home));
    assert!(alice.json(&["carry"])[0]["pool"]["wrappers"].as_u64() > Some(0));
    bob.run(&["bundle", "stick"]).ok();
    assert_has_private_messages(&home, &NEWEST, &bob);
    bob.run(&["send", GROUP, "back again", "--wait", "0"]).ok();
    for side in [&bob, &alice, &bob] {
        side.run(&["bundle", "stick"]).ok();
    }
    // The release had left this text only at the relay.
    wait_for_text(&bob, GROUP_TEXT);
    wait_for_text(&alice, "back again");
}

#[test]
#[ignore = "slow: needs the relay's binary"]
fn the_relays_folder_delivers_what_was_waiting() {
    for archive in &ARCHIVES {
        assert_delivers(&unpack(archive.commit), archive, &[]);
    }
}

#[test]
#[ignore = "slow: needs PostgreSQL"]
fn the_postgres_dump_delivers_what_was_waiting() {
    for archive in &ARCHIVES {
        let (home, postgres) = (unpack(archive.commit), Postgres::start(1, ""));
        let dump = fs::read_to_string(home.path().join("relay.postgres.sql")).unwrap();
        postgres.load_dump("relay", &dump);
        for entry in fs::read_dir(home.path().join("relay")).unwrap().map(Result::unwrap) {
            let name = entry.file_name().into_string().unwrap();
            if name == "relay.sqlite" || name.starts_with("segment-") {
                fs::remove_file(entry.path()).unwrap();
            }
        }
        assert_delivers(&home, archive, &["--store", &postgres.url("relay")]);
    }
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

fn assert_is_alice(home: &Home, archive: &Archive, profile: &Profile<'_>, history: &[Value]) {
    assert_output(profile, &["history"], history);
    assert_same_output(profile, &["contacts"], &home.path().join("alice.contacts"));
    let chat = profile.json(&["conversations"]).remove(0);
    assert!(chat["name"] == "Bob" && chat["pinned"] == true, "{chat}");
    assert_has_file(home, profile, archive.delivered);
    assert_has_file(home, profile, archive.waiting);
    if archive.has_group {
        assert_has_group(home, profile);
    }
}

/// An unpacked profile is a copy. It has no group link, and sends again what was not confirmed.
fn assert_has_group(home: &Home, profile: &Profile<'_>) {
    let mut history = lines_of(&home.path().join("alice.group"));
    let waiting = history.last_mut().unwrap().as_object_mut().unwrap();
    assert_eq!(waiting.remove("state").unwrap(), "handed");
    assert_output(profile, &["history", GROUP], &history);
    let then = lines_of(&home.path().join("alice.members")).remove(0);
    let members = then["members"].as_array().unwrap().iter();
    let members =
        Vec::from_iter(members.map(|one| only(one, &["identity", "name", "role", "actions"])));
    let mut stored =
        only(&then, &["identity", "name", "role", "can_write", "conversation", "unread"]);
    stored["members"] = json!(members);
    assert_output(profile, &["groups", "show", "Hikers"], &[stored]);
}

fn only(object: &Value, fields: &[&str]) -> Value {
    fields.iter().map(|field| (*field, object[field].clone())).collect()
}

fn assert_has_file(home: &Home, profile: &Profile<'_>, (id, name): (&str, &str)) {
    let saved = profile.json(&["files", "save", id, "--to", "saved"]).remove(0);
    assert!(
        read(home, saved["path"].as_str().unwrap()) == read(home, &format!("originals/{name}"))
    );
}

fn assert_delivers(home: &Home, archive: &Archive, relay_options: &[&str]) {
    let bob = unlocked_bob(home);
    let _running = start_with_relay(home, &bob, relay_options);
    assert_has_private_messages(home, archive, &bob);
    if archive.has_group {
        wait_for_text(&bob, GROUP_TEXT);
    }
}

fn assert_has_private_messages(home: &Home, archive: &Archive, bob: &Profile<'_>) {
    wait_until("the file", || state_of(bob, archive.waiting.0) == "complete");
    assert_has_file(home, bob, archive.waiting);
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
