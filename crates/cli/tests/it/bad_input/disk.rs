//! Tests with full or read-only disks.

use std::fs;

use super::Row;
use crate::common::Home;
use crate::common::disk::Disk;

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_profile_that_cannot_be_written() {
    let disk = Disk::new("size=8m");
    let home = Home::new();
    let (profile, bob) = (disk.profile(&home), home.profile("bob"));
    profile.run(&["init"]).ok();
    profile.add(&bob, "Bob");
    disk.remount("ro");
    let line = "{dir}: the disk or file is read-only: make it writable and try again";
    for arguments in [&["status"][..], &["run"], &["send", "Bob", "x"], &["passphrase", "set"]] {
        Row { what: "read-only", arguments, code: 1, line }.check(&profile);
    }
    disk.remount("rw");
    profile.run(&["status"]).ok();

    let other = disk.profile_beside(&home);
    disk.remount("ro");
    Row { what: "init on a read-only disk", arguments: &["init"], code: 1, line }.check(&other);
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_full_disk() {
    let disk = Disk::new("size=2m");
    let home = Home::new();
    let (profile, bob) = (disk.profile(&home), home.profile("bob"));
    profile.run(&["init"]).ok();
    profile.add(&bob, "Bob");
    profile.run(&["send", "Bob", "before", "--wait", "0"]).ok();
    let ballast = disk.fill();
    // Reading needs no space.
    assert_eq!(profile.json(&["history"])[0]["text"], "before");
    let line = "nothing was saved: the disk is full: free some space and try again";
    let arguments = &["send", "Bob", "x", "--wait", "0"];
    Row { what: "full", arguments, code: 1, line }.check(&profile);
    let looks = profile.run(&["doctor"]);
    assert_eq!(looks.code, Some(1));
    assert!(
        looks.stdout.contains("is full, with only 0 MiB left: free some space"),
        "{}",
        looks.stdout
    );
    let other = disk.profile_beside(&home);
    let before = other.files();
    let outcome = other.run(&["init"]);
    assert_eq!(outcome.code, Some(1));
    assert!(outcome.stderr.ends_with(": the disk is full: free some space and try again\n"));
    assert_eq!(other.files(), before);

    fs::remove_file(&ballast).unwrap();
    assert_eq!(profile.json(&["history"])[0]["text"], "before");
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_disk_that_fills_while_a_node_runs() {
    let disk = Disk::new("size=3m");
    let home = Home::new();
    let (profile, bob) = (disk.profile(&home), home.profile("bob"));
    profile.run(&["init"]).ok();
    profile.add(&bob, "Bob");
    let mut node = profile.start();
    let ballast = disk.fill();
    // The log has some preallocated space; after that, nothing more is accepted.
    let text = "x".repeat(60_000);
    let refused = (0..100).find_map(|_| {
        let outcome = profile.run(&["send", "Bob", &text, "--wait", "0"]);
        (outcome.code != Some(0)).then_some(outcome)
    });
    refused
        .expect("the disk never became full")
        .fails(1, "nothing was saved: the disk is full: free some space and try again");
    node.event("store_failed");
    let stored = profile.json(&["history", "--limit", "500"]).len();
    fs::remove_file(&ballast).unwrap();
    profile.run(&["send", "Bob", "after", "--wait", "0"]).ok();
    node.event("store_works");
    assert_eq!(node.stop(), Some(0));
    assert_eq!(profile.json(&["history", "--limit", "500"]).len(), stored + 1);
}
