//! Tests for `tortalk delete-everything`.

use std::fs;
use std::process::{Command, Stdio};

use rustix::process::Signal;
use serde_json::json;
use tortalk_node::profile::CopyFolder;
use tortalk_testkit::secret_search::contents;

use crate::chat::Terminal;
use crate::common::{ChildGuard, Home, Outcome, Profile, two_contacts, wait_for_exit, wait_until};

#[test]
fn it_asks_for_a_word_and_refuses_without_a_terminal() {
    let home = Home::new();
    let alice = home.profile("alice");
    let before = alice.files();
    let refused = alice.run_with_input(&["delete-everything"], b"delete\n");
    assert!(refused.code == Some(64) && refused.stderr.contains("add --yes"), "{refused:?}");
    for (answer, result) in [("y\n", "Nothing was deleted"), ("Delete\n", "Deleted the profile")] {
        assert_eq!(alice.files(), before);
        let (mut terminal, mut child) = Terminal::run(alice.command(&["delete-everything"]));
        terminal.shows(alice.dir.to_str().unwrap());
        terminal.types(answer.as_bytes());
        terminal.shows(result);
        assert_eq!(wait_for_exit(&mut child), Some(0));
    }
    assert!(!alice.dir.exists());
    let line = format!("{}: no profile found, so nothing was deleted", alice.dir.display());
    alice.run(&["delete-everything", "--yes"]).fails(3, &line);
}

// req: ATT-30
#[test]
fn it_erases_an_opened_copy_in_another_sessions_temporary_folder() {
    let home = Home::new();
    let alice = home.profile("alice");
    let folder = CopyFolder::create(Some(&alice.dir), 0).unwrap();
    let copy = folder.path().join("letter.pdf");
    fs::write(&copy, "plaintext").unwrap();
    let blocks = fs::File::open(&copy).unwrap();
    let mut command = alice.command(&["delete-everything", "--yes"]);
    command.env("TMPDIR", home.path()).env_remove("XDG_RUNTIME_DIR");
    Outcome::of(command).ok();
    assert!(!folder.path().exists() && !alice.dir.exists());
    assert_eq!(std::io::read_to_string(blocks).unwrap(), "\0".repeat(9));
}

#[test]
fn it_stops_the_node_needs_no_passphrase_and_takes_the_restored_over_copy() {
    let home = Home::new();
    let (alice, _bob, _of_bob) = two_contacts(&home);
    alice.run(&["send", "Bob", "hello"]).ok();
    fs::write(home.path().join("secret"), "correct horse battery\n").unwrap();
    alice.run(&["backup", "saved", "--backup-passphrase-file", "secret"]).ok();
    alice.json(&["restore", "saved", "--replace", "--backup-passphrase-file", "secret"]);
    alice.set_cheap_passphrase("correct horse battery");
    let letter = alice.dir.join("letter.txt");
    fs::write(&letter, "mine").unwrap();
    let mut node = alice.start_with(&["run", "--json", "--passphrase-file", "secret"]);
    let identity = alice.identity();

    let copy = home.path().canonicalize().unwrap().join("alice.before-restore");
    let report =
        json!({ "profile": alice.dir, "copies": [copy], "foreign": [letter], "hard_linked": [] });
    assert_eq!(alice.json(&["delete-everything", "--yes"]), [report]);
    assert_eq!(node.wait(), Some(0));
    let left = [(alice.dir.join(".deleted"), Vec::new()), (letter, b"mine".to_vec())];
    assert_eq!(contents(&alice.dir), left.into());
    assert!(!copy.exists() && home.path().join("saved").exists());

    assert!(alice.run(&["history"]).stderr.contains("no profile found"));
    let again = home.profile("alice");
    assert!(again.identity() != identity && again.json(&["history"]).is_empty());
}

#[test]
fn keys_and_opened_copies_go_before_a_hung_node_has_stopped() {
    let home = Home::new();
    let alice = home.profile("alice");
    let mut node = alice.start();
    node.signal(Signal::STOP);
    let copy = CopyFolder::create(Some(&alice.dir), 0).unwrap();
    let mut command = alice.command(&["delete-everything", "--yes"]);
    let mut deleting = ChildGuard(command.stdout(Stdio::null()).spawn().unwrap());
    let has = |name| alice.dir.join(name).exists();
    wait_until("the keys to be erased", || !has("identity.bin") && !has("keys"));
    wait_until("the opened copy to be erased", || !copy.path().exists());
    assert!(has("store.sqlite"));
    node.signal(Signal::CONT);
    assert_eq!((wait_for_exit(&mut deleting.0), node.wait()), (Some(0), Some(0)));
    assert!(!alice.dir.exists());
}

#[test]
#[ignore = "needs strace"]
fn killed_at_any_sync_it_has_erased_the_keys_first_and_can_be_repeated() {
    let home = Home::new();
    let alice = Profile::at(&home, "root/alice");
    let root = home.path().join("root");
    fs::create_dir_all(&alice.dir).unwrap();
    alice.settings("[identity]\npath = \"../id\"\n[storage]\npath = \"../db\"\n");
    alice.run(&["init"]).ok();
    let whole = contents(&root);
    for sync in 1.. {
        for (path, bytes) in &whole {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
        let mut traced = Command::new("strace");
        traced.args(["-f", "-o", "/dev/null", "-e", "trace=fsync", "-e"]);
        traced.arg(format!("inject=fsync:signal=KILL:when={sync}"));
        traced.arg(env!("CARGO_BIN_EXE_tortalk"));
        traced.args(alice.arguments(&["delete-everything", "--yes"]));
        if Outcome::of(traced).code == Some(0) {
            assert!(sync > 20 && contents(&root).is_empty(), "{sync}");
            break;
        }
        let left = contents(&root);
        let is_secret = |path: &&std::path::PathBuf| {
            path.starts_with(alice.dir.join("keys")) || path.file_stem().unwrap() == "id"
        };
        let is_database_intact = left.get(&root.join("db")) == whole.get(&root.join("db"));
        assert!(is_database_intact || !left.keys().any(|path| is_secret(&path)), "{sync}");
        let opened = alice.run(&["history"]);
        assert_eq!(opened.code, Some(3), "{sync}");
        if opened.stderr.contains("partly deleted") {
            assert!(alice.run(&["init"]).stderr.contains("partly deleted"), "{sync}");
            alice.run(&["delete-everything", "--yes"]).ok();
        }
        assert!(contents(&root).keys().all(|path| path.ends_with("lock")), "{sync}");
    }
    alice.run(&["init"]).ok();
}
