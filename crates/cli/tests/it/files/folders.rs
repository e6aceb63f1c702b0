//! Tests for `send --folder`.

use std::fs;
use std::process::Command;

use super::{PIECES, create, names_in, read, send_queued};
use crate::common::{Home, Outcome, linked};

const VISIBLE: [(&str, usize); 3] =
    [("trip/empty", 0), ("trip/نقشه/map 1.pdf", PIECES), ("trip/z", 7)];
const HIDDEN: [(&str, usize); 2] = [("trip/.env", 9), ("trip/.git/config", 70_000)];

fn home_with_folder() -> Home {
    let home = Home::new();
    for (name, size) in VISIBLE.into_iter().chain(HIDDEN) {
        create(&home, name, size);
    }
    fs::create_dir(home.path().join("trip/later")).unwrap();
    std::os::unix::fs::symlink(home.path(), home.path().join("trip/link")).unwrap();
    home
}

#[test]
#[ignore = "needs Python"]
fn another_program_unpacks_the_same_paths_and_bytes() {
    let home = home_with_folder();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    for (to, flags, hidden) in [("plain", &[][..], &[][..]), ("all", &["--hidden"], &HIDDEN)] {
        let sent =
            alice.run(&[&["send", "Bob", "--folder", "trip/", "--wait", "100"], flags].concat());
        assert_eq!(sent.stdout.lines().count(), 1, "{sent:?}");
        assert_eq!(sent.stderr.contains("trip/.env"), hidden.is_empty(), "{sent:?}");
        bob.run(&["files", "save", &sent.stdout[..8], "--to", to]).ok();
        let mut unzip = Command::new("python3");
        unzip.args(["-m", "zipfile", "-e", "trip.zip", "."]).current_dir(home.path().join(to));
        Outcome::of(unzip).ok();
        for (name, _) in VISIBLE.iter().chain(hidden) {
            assert!(read(&home, &format!("{to}/{name}")) == read(&home, name), "{name}");
        }
    }
    assert_eq!(names_in(&home, "plain/trip"), ["empty", "later", "z", "نقشه"]);
}

#[test]
fn hidden_files_and_refusals_are_named() {
    let home = home_with_folder();
    let alice = home.profile("alice");
    create(&home, "odd/a\\up", 1);
    for (folder, cause) in
        [("trip/later", "no files"), ("trip/z", "not a folder"), ("odd", "backslash")]
    {
        let sent = alice.run(&["send", "@self", "--folder", folder]);
        assert!(sent.code != Some(0) && sent.stderr.contains(cause), "{sent:?}");
    }
    assert!(alice.json(&["files"]).is_empty());
    let (_, warnings) = send_queued(&alice, "@self", "trip");
    assert!(HIDDEN.iter().all(|(name, _)| warnings.contains(name)), "{warnings}");
    assert_eq!(alice.json(&["files"]).len(), 5);
}
