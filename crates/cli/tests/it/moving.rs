//! Runs the commands of docs/guide/backup.md and docs/reference/profile.md verbatim.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::common::{Home, Outcome, Profile};

/// Returns the commands under a heading of a page in `docs/`, one script per computer.
fn commands(page: &str, heading: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(page);
    let text = fs::read_to_string(path).unwrap();
    let (_, below) = text.split_once(&format!("\n## {heading}\n")).unwrap();
    let part = below.split("\n## ").next().unwrap();
    let blocks = part.split("```sh\n").skip(1);
    blocks.map(|block| block.split("```").next().unwrap().to_owned()).collect()
}

/// Runs commands in a home directory whose user has torTalk installed.
#[track_caller]
fn type_in(home: &Home, commands: &str) -> Outcome {
    let programs = Path::new(env!("CARGO_BIN_EXE_tortalk")).parent().unwrap().to_owned();
    let path = std::env::var_os("PATH").unwrap();
    let paths = [programs].into_iter().chain(std::env::split_paths(&path));
    let mut shell = Command::new("sh");
    shell.args(["-ec", commands]).current_dir(home.path()).stdin(Stdio::null());
    shell.env("PATH", std::env::join_paths(paths).unwrap()).env("HOME", home.path());
    for variable in ["XDG_DATA_HOME", "TORTALK_PROFILE"] {
        shell.env_remove(variable);
    }
    // This answers the prompts for the backup's passphrase.
    fs::write(home.path().join("typed"), "tin kettle moon").unwrap();
    shell.env("TORTALK_PASSPHRASE_FILE", home.path().join("typed"));
    Outcome::of(shell).ok()
}

/// Returns the default profile.
fn usual(home: &Home) -> Profile<'_> {
    Profile::of(home, home.path().join(".local/share/torTalk/default"))
}

fn texts(profile: &Profile<'_>) -> Vec<Value> {
    profile.json(&["history"]).iter().map(|message| message["text"].clone()).collect()
}

#[test]
fn the_documented_commands_restore_and_move_a_profile() {
    let guide = |heading| commands("guide/backup.md", heading);
    let [pack, unpack, clean] = &guide("Moving to another computer")[..] else { panic!() };
    let (back_up, restore) = (guide("Making a backup").concat(), guide("Restore").concat());
    restore_and_move([&back_up, &restore], [pack, unpack, clean], "move.tortalk");
}

#[test]
fn the_tar_recipe_restores_and_moves_a_profile() {
    let recipe = commands("reference/profile.md", "Copying the folder with `tar`");
    let [pack, aside, unpack] = &recipe[..] else { panic!() };
    let with_seeds = pack.replace("--exclude='sealing-*.seed' ", "");
    let (file, status) = ("torTalk-backup.tar.gz", format!("{unpack}tortalk status"));
    let clean = format!("rm -r ~/.local/share/torTalk/default ~/{file}");
    restore_and_move([pack, &format!("{aside}{unpack}")], [&with_seeds, &status, &clean], file);
}

/// Runs the scripts of a backup and a restore, and then those of a move by means of `file`.
fn restore_and_move([back_up, restore]: [&str; 2], [pack, unpack, clean]: [&str; 3], file: &str) {
    let (old, new, elsewhere) = (Home::new(), Home::new(), Home::new());
    let (alice, bob) = (usual(&old), elsewhere.profile("bob"));
    fs::create_dir_all(&alice.dir).unwrap();
    alice.settings("");
    alice.run(&["init", "--name", "alice"]).ok();
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let of_bob = bob.start();
    alice.dials(&of_bob);
    let says = |text: &str| {
        assert_eq!(bob.run(&["send", "Alice", text]).ok().stdout, "On Alice's device\n");
    };
    let mut of_alice = alice.start();
    of_alice.event("peer_up");
    says("before");
    assert_eq!(of_alice.stop(), Some(0));
    type_in(&old, back_up);

    let mut of_alice = alice.start();
    of_alice.event("peer_up");
    says("since");
    assert_eq!(alice.run(&["send", "Bob", "mine"]).ok().stdout, "On Bob's device\n");
    assert_eq!(of_alice.stop(), Some(0));
    type_in(&old, restore);
    assert_eq!(texts(&alice), ["before"]);
    let mut of_alice = alice.start();
    let came = of_alice.line("message", |line| {
        assert_ne!(line["event"], "profile_elsewhere", "it is here alone");
        line["event"] == "received"
    });
    assert_eq!(came["message"]["text"], "since");
    assert_eq!(alice.run(&["send", "Bob", "anew"]).ok().stdout, "On Bob's device\n");
    assert_eq!(texts(&bob), ["before", "since", "mine", "anew"]);
    assert_eq!(of_alice.stop(), Some(0));

    type_in(&old, pack);
    fs::copy(old.path().join(file), new.path().join(file)).unwrap();
    let status = type_in(&new, unpack).stdout;
    assert!(status.contains(&alice.identity()), "{status}");
    let moved = usual(&new);
    let mut of_alice = moved.start();
    of_alice.event("peer_up");
    says("there");
    assert_eq!(texts(&moved), ["before", "since", "anew", "there"]);
    type_in(&old, clean);
    assert!(!alice.dir.exists() && !old.path().join(file).exists());
    assert_eq!(of_alice.stop(), Some(0));
    assert!(of_alice.rest().iter().all(|line| line["event"] != "profile_elsewhere"));
}
