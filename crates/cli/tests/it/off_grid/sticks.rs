//! `tortalk bundle`. No node runs, so nothing can take another way.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::{Value, json};
use tortalk_model::entropy::Entropy as _;
use tortalk_testkit::Seeded;

use super::{bundle, introduce, last_state, texts_in};
use crate::common::{ChildGuard, Home, Profile, wait_until};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

pub(super) const MIB: usize = 1024 * 1024;

pub(super) fn pair<'h>(home: &'h Home, stick: &Path) -> (Profile<'h>, Profile<'h>) {
    fs::create_dir_all(stick).unwrap();
    let (ana, ben) = (home.profile("Ana"), home.profile("Ben"));
    introduce(&ana, &ben, stick);
    (ana, ben)
}

pub(super) fn files_on(stick: &Path, extension: &str) -> Vec<PathBuf> {
    let all =
        fs::read_dir(stick.join("tortalk-bundle")).unwrap().map(|entry| entry.unwrap().path());
    let mut found =
        Vec::from_iter(all.filter(|path| path.extension().is_some_and(|end| end == extension)));
    found.sort();
    found
}

pub(super) fn queue(from: &Profile<'_>, arguments: &[&str]) {
    let outcome = from.run(&[&["send", "--wait", "0"], arguments].concat());
    assert_eq!(outcome.code, Some(0), "{}", outcome.stderr);
}

pub(super) fn send_file(home: &Home, from: &Profile<'_>, to: &str, size: usize) -> Vec<u8> {
    let mut content = vec![0; size];
    Seeded::new(size as u64).fill(&mut content[..MIB]);
    for at in (MIB..size).step_by(MIB) {
        content.copy_within(at / MIB..at / MIB + MIB.min(size - at), at);
    }
    fs::write(home.path().join("large.bin"), &content).unwrap();
    queue(from, &[to, "--file", "large.bin"]);
    content
}

pub(super) fn assert_has_file(home: &Home, profile: &Profile<'_>, chat: &str, content: &[u8]) {
    let id = profile.json(&["files", "list", chat]).remove(0)["message_id"].take();
    let folder = tempfile::tempdir_in(home.path()).unwrap();
    profile
        .run(&["files", "save", id.as_str().unwrap(), "--to", folder.path().to_str().unwrap()])
        .ok();
    assert!(fs::read(folder.path().join("large.bin")).unwrap() == content);
}

/// Exchanges with a stick that has a fault, and returns the report.
pub(super) fn troubled(profile: &Profile<'_>, stick: &Path) -> Value {
    let outcome = profile.run(&["--json", "bundle", stick.to_str().unwrap()]);
    assert_eq!(outcome.code, Some(1), "{}{}", outcome.stdout, outcome.stderr);
    serde_json::from_str(&outcome.stdout).unwrap()
}

// req: WRP-24, WRP-25, WRP-40
#[test]
fn two_computers_become_contacts_by_stick_and_exchange_a_large_file() {
    let home = Home::new();
    let stick = home.path().join("stick");
    let ((ana, ben), stranger) = (pair(&home, &stick), home.profile("Cy"));
    let long = "long ".repeat(12_000) + "text";
    queue(&ana, &["Ben", &long]);
    let content = send_file(&home, &ana, "Ben", 100 * MIB);

    // Whatever a pulled stick has kept, the next turn completes it.
    let mut writing = ana.command(&["bundle", "stick"]);
    let writing = ChildGuard(writing.stdout(Stdio::null()).spawn().unwrap());
    wait_until("the first part", || !files_on(&stick, "pieces").is_empty());
    drop(writing);
    assert_eq!(bundle(&ana, &stick)["files_left"], 1);
    assert!(files_on(&stick, "partial").is_empty());
    assert!(files_on(&stick, "pieces").iter().all(|part| part.metadata().unwrap().len() < 9 << 20));

    assert_eq!(bundle(&stranger, &stick)["messages_taken"], 0);
    let first = bundle(&ben, &stick);
    assert_eq!(
        (&first["messages_taken"], &first["files_taken"]),
        (&json!(2), &json!(1)),
        "{first}"
    );
    let second = bundle(&ben, &stick);
    assert_eq!(
        (&second["messages_taken"], &second["files_taken"]),
        (&json!(0), &json!(0)),
        "{second}"
    );
    assert_eq!(texts_in(&ben, "Ana").iter().filter(|text| **text == long).count(), 1);
    assert_has_file(&home, &ben, "Ana", &content);

    queue(&ben, &["Ana", "thanks"]);
    for profile in [&ben, &ana, &ben] {
        bundle(profile, &stick);
    }
    assert_eq!(last_state(&ben, "Ana"), "delivered");
    assert_eq!((files_on(&stick, "pieces").len(), files_on(&stick, "messages").len()), (0, 3));
}

// req: WRP-26
#[test]
fn damaged_parts_are_named_and_the_next_trip_replaces_them() {
    let home = Home::new();
    let stick = home.path().join("stick");
    let (ana, ben) = pair(&home, &stick);
    let content = send_file(&home, &ana, "Ben", 3 * MIB);
    queue(&ana, &["Ben", "kept"]);
    queue(&ana, &["Ben", "cut off"]);
    let before = files_on(&stick, "messages");
    bundle(&ana, &stick);
    let pack =
        files_on(&stick, "messages").into_iter().find(|path| !before.contains(path)).unwrap();
    let part = files_on(&stick, "pieces").remove(0);
    for (path, cut) in [(&pack, 100), (&part, MIB as u64)] {
        File::options()
            .write(true)
            .open(path)
            .unwrap()
            .set_len(path.metadata().unwrap().len() - cut)
            .unwrap();
    }
    let report = troubled(&ben, &stick);
    let names = [&pack, &part]
        .map(|path| format!("tortalk-bundle/{}", path.file_name().unwrap().display()));
    assert_eq!(
        (&report["damaged"], &report["files_incomplete"]),
        (&json!(names), &json!(1)),
        "{report}"
    );
    assert_eq!(texts_in(&ben, "Ana").pop().unwrap(), "kept");

    bundle(&ana, &stick);
    assert_eq!(bundle(&ben, &stick)["files_taken"], 1);
    assert_eq!(texts_in(&ben, "Ana").pop().unwrap(), "cut off");
    assert_has_file(&home, &ben, "Ana", &content);
}

#[test]
fn a_group_talks_and_shares_a_file_by_stick() {
    let home = Home::new();
    let stick = home.path().join("stick");
    let ((ana, ben), cy) = (pair(&home, &stick), home.profile("Cy"));
    introduce(&ana, &cy, &stick);
    let pass_round = || [&ana, &ben, &cy].map(|profile| bundle(profile, &stick));
    ana.run(&["groups", "create", "Street", "Ben", "Cy", "--wait", "0"]).ok();
    pass_round();
    for member in [&ben, &cy] {
        member.run(&["groups", "accept", "Street", "--wait", "0"]).ok();
    }
    pass_round();
    pass_round();
    queue(&ben, &["group:Street", "one"]);
    queue(&ben, &["group:Street", "two"]);
    let content = send_file(&home, &ben, "group:Street", 2 * MIB);
    bundle(&ben, &stick);
    assert_eq!(bundle(&cy, &stick)["files_taken"], 1);
    let texts = texts_in(&cy, "group:Street");
    assert!(["one", "two"].iter().all(|text| texts.iter().any(|shown| shown == text)), "{texts:?}");
    assert_has_file(&home, &cy, "group:Street", &content);

    assert_eq!(bundle(&ben, &stick)["files_left"], 1, "Ana still lacks it");
    assert_eq!(bundle(&ana, &stick)["files_taken"], 1);
    for _ in 0..2 {
        assert_eq!(pass_round()[1]["files_left"], 0);
        assert!(files_on(&stick, "pieces").is_empty());
    }
}

// req: REQ-51
#[test]
fn a_restored_profile_writes_by_stick_once_it_finds_the_card() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (ana, ben, stick) = (home.profile("Ana"), home.profile("Ben"), home.path().join("stick"));
    ana.run(&["relays", "add", &relay.url()]).ok();
    drop(relay);
    import_cards(&ana, &ben);
    fs::create_dir(&stick).unwrap();
    ana.run(&["groups", "create", "Street", "Ben", "--wait", "0"]).ok();
    let trip = |from, to| [from, to].map(|profile| bundle(profile, &stick));
    trip(&ana, &ben);
    ben.run(&["groups", "accept", "Street", "--wait", "0"]).ok();
    trip(&ben, &ana);
    fs::write(home.path().join("secret"), "correct horse battery").unwrap();
    let secret = ["--backup-passphrase-file", "secret"];
    ben.run(&[&["backup", "saved"][..], &secret].concat()).ok();

    let ben = Profile::at(&home, "restored");
    ben.run(&[&["restore", "saved"][..], &secret].concat()).ok();
    queue(&ben, &["Ana", "I am back"]);
    queue(&ben, &["group:Street", "hello again"]);
    assert_eq!(bundle(&ben, home.path())["awaited"], json!(["Ana"]), "her key may be stolen");
    assert_eq!(trip(&ben, &ana)[0]["awaited"], json!([]));
    assert_eq!(texts_in(&ana, "Ben").pop().unwrap(), "I am back");
    assert!(texts_in(&ana, "group:Street").contains(&"hello again".to_owned()));
}

#[test]
fn a_stick_obeys_the_setting_for_downloads_and_names_a_missing_folder() {
    let home = Home::new();
    let stick = home.path().join("stick");
    let (ana, ben) = pair(&home, &stick);
    let missing = ben.run(&["bundle", "absent"]);
    assert!(
        missing.stderr.contains("check that the drive is plugged in")
            && !home.path().join("absent").exists()
    );
    ben.settings("[files]\nauto_download = false\n");
    let content = send_file(&home, &ana, "Ben", 2 * MIB);
    bundle(&ana, &stick);
    assert_eq!(bundle(&ben, &stick)["files_undecided"], 1);
    ben.run(&["files", "resume", &ben.last_id()]).ok();
    assert_eq!(bundle(&ben, &stick.join("tortalk-bundle"))["files_taken"], 1);
    assert_has_file(&home, &ben, "Ana", &content);
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "mounting needs root"]
fn a_full_or_protected_stick_loses_nothing_and_a_large_file_takes_two_trips() {
    let (home, disk) = (Home::new(), crate::common::disk::Disk::new("size=50m"));
    let stick = disk.path();
    let (ana, ben) = pair(&home, stick);
    queue(&ana, &["Ben", "earlier"]);
    bundle(&ana, stick);
    let (ballast, content) = (disk.fill(), send_file(&home, &ana, "Ben", 80 * MIB));
    assert_eq!(troubled(&ana, stick)["failure"], "the drive has too little free space");
    disk.remount("ro");
    assert_eq!(
        troubled(&ben, stick)["failure"],
        "the drive is write-protected; what you left before may still be there"
    );
    assert_eq!(texts_in(&ben, "Ana").pop().unwrap(), "earlier");
    disk.remount("rw");
    fs::remove_file(ballast).unwrap();

    assert_eq!(troubled(&ana, stick)["files_not_left"], 1);
    assert_eq!(bundle(&ben, stick)["files_incomplete"], 1);
    assert_eq!(bundle(&ana, stick)["files_left"], 1);
    assert_eq!(bundle(&ben, stick)["files_taken"], 1);
    assert_has_file(&home, &ben, "Ana", &content);
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "mounting needs root"]
fn a_stick_without_any_space_drops_a_deleted_message_and_frees_a_taken_file() {
    let (home, disk) = (Home::new(), crate::common::disk::Disk::new("size=10m"));
    let stick = disk.path();
    let (ana, ben) = pair(&home, stick);
    queue(&ana, &["Ben", "regret"]);
    let regretted = ana.last_id();
    send_file(&home, &ana, "Ben", 3 * MIB);
    bundle(&ana, stick);
    disk.fill();
    ana.run(&["delete", &regretted, "--yes"]).ok();
    assert_eq!(bundle(&ana, stick)["files_left"], 1);

    queue(&ben, &["Ana", &"long ".repeat(12_000)]);
    assert_eq!(troubled(&ben, stick)["files_taken"], 1);
    assert!(!texts_in(&ben, "Ana").contains(&"regret".to_owned()));
    assert_eq!(bundle(&ana, stick)["files_left"], 0);
    assert!(files_on(stick, "pieces").is_empty());
}

#[cfg(unix)]
#[test]
fn a_bundle_is_as_open_as_its_drive_and_ignores_the_files_of_a_blocked_sender() {
    use std::os::unix::fs::PermissionsExt as _;
    let home = Home::new();
    let stick = home.path().join("stick");
    fs::create_dir(&stick).unwrap();
    fs::set_permissions(&stick, fs::Permissions::from_mode(0o777)).unwrap();
    let (ana, ben) = pair(&home, &stick);
    assert_eq!(
        stick.join("tortalk-bundle").metadata().unwrap().permissions().mode() & 0o777,
        0o777
    );
    ben.settings("[files]\nauto_download = false\n");
    send_file(&home, &ana, "Ben", 2 * MIB);
    bundle(&ana, &stick);
    assert_eq!(bundle(&ben, &stick)["files_undecided"], 1);
    ben.run(&["contacts", "block", "Ana"]).ok();
    assert_eq!(bundle(&ben, &stick)["files_undecided"], 0);
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "mounting needs root"]
fn a_drive_that_reports_no_size_takes_a_file() {
    let (home, disk) = (Home::new(), crate::common::disk::Disk::new("size=0"));
    let (ana, ben) = pair(&home, disk.path());
    send_file(&home, &ana, "Ben", 2 * MIB);
    assert_eq!(bundle(&ana, disk.path())["files_left"], 1);
    bundle(&ben, disk.path());
    ben.run(&["files", "save", &ben.last_id(), "--to", disk.path().to_str().unwrap()]).ok();
}

/// Reads the blocks of a file that was open when it was removed.
#[cfg(unix)]
fn is_overwritten(mut file: &File) -> bool {
    let mut bytes = Vec::new();
    std::io::Read::read_to_end(&mut file, &mut bytes).unwrap();
    !bytes.is_empty() && bytes.iter().all(|byte| *byte == 0)
}

// req: WRP-31, WRP-32
#[cfg(unix)]
#[test]
fn a_stick_keeps_no_times_and_nothing_from_before_a_key_change() {
    use std::os::unix::fs::MetadataExt as _;
    let home = Home::new();
    let stick = home.path().join("stick");
    let (ana, _) = pair(&home, &stick);
    let before = files_on(&stick, "messages");
    send_file(&home, &ana, "Ben", 2 * MIB);
    bundle(&ana, &stick);
    let (mut anas, bens): (Vec<_>, Vec<_>) =
        files_on(&stick, "messages").into_iter().partition(|path| !before.contains(path));
    anas.extend(files_on(&stick, "pieces"));
    let opened = Vec::from_iter(anas.iter().map(|path| File::open(path).unwrap()));
    assert_eq!((opened.len(), bens.len()), (2, 1));

    let code = ana.json(&["recovery", "new", "--replace"])[0]["recovery_code"].take();
    ana.run_with_input(&["recovery", "stolen"], code.as_str().unwrap().as_bytes()).ok();
    bundle(&ana, &stick);
    let folder = stick.join("tortalk-bundle");
    let times = |path: &Path| path.metadata().map(|found| [found.mtime(), found.atime()]).unwrap();
    assert_eq!(times(&folder), [86_400; 2]);
    for entry in fs::read_dir(folder).unwrap() {
        assert_eq!(times(&entry.unwrap().path()), [86_400; 2]);
    }
    assert!(anas.iter().all(|path| !path.exists()) && opened.iter().all(is_overwritten));
    assert!(bens[0].exists() && files_on(&stick, "messages").len() == 2);
}

#[cfg(unix)]
#[test]
fn a_link_in_place_of_an_own_file_is_removed_and_its_target_is_untouched() {
    let home = Home::new();
    let (ana, stick, letter) = (home.profile("Ana"), home.path(), home.path().join("letter"));
    fs::write(&letter, "kept").unwrap();
    let written = letter.metadata().unwrap().modified().unwrap();
    for is_symbolic in [true, false] {
        bundle(&ana, stick);
        let pack = files_on(stick, "messages").remove(0);
        fs::remove_file(&pack).unwrap();
        match is_symbolic {
            true => std::os::unix::fs::symlink(&letter, &pack).unwrap(),
            false => fs::hard_link(&letter, &pack).unwrap(),
        }
        bundle(&ana, stick);
        assert!(!pack.exists());
        assert_eq!(fs::read(&letter).unwrap(), b"kept");
        assert_eq!(letter.metadata().unwrap().modified().unwrap(), written);
    }
}
