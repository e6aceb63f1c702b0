//! `tortalk backup` and `tortalk restore`. `moving` runs the documented commands.

use std::fs;
use std::ops::ControlFlow;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use tortalk_node::UnixMillis;
use tortalk_node::profile::backup::{BackupSource, Existing};
use tortalk_node::profile::{Argon2Cost, Passphrase};

use crate::common::disk::Disk;
use crate::common::{Home, Outcome, Profile, linked};

/// Runs a command with the backup's passphrase on standard input.
pub(crate) fn with_secret(profile: &Profile<'_>, arguments: &[&str]) -> Outcome {
    profile.run_with_input(&[arguments, &["--backup-passphrase-file", "-"]].concat(), b"secret\n")
}

/// Writes a backup whose key is quick to derive.
pub(crate) fn back_up_cheaply(profile: &Profile<'_>, file: &Path) {
    let secret = Passphrase::new("secret".to_owned()).unwrap();
    let (source, key) =
        (BackupSource::open(&profile.dir, None).unwrap(), (&secret, Argon2Cost::MIN));
    let carry_on = &mut |_| ControlFlow::Continue(());
    source.write(file, Existing::Keep, key, UnixMillis(1_790_000_000_000), carry_on).unwrap();
}

fn object(outcome: &Outcome) -> Value {
    serde_json::from_str(&outcome.stdout).unwrap()
}

fn texts(profile: &Profile<'_>) -> Vec<String> {
    let history = profile.json(&["history", "--limit", "100000"]);
    history.iter().map(|message| message["text"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_backup_beside_a_busy_node_is_consistent_and_the_rest_is_resent() {
    const COUNT: usize = 200;
    let home = Home::new();
    let (alice, bob, mut of_alice, _of_bob) = linked(&home);
    let all: Vec<String> = (0..COUNT).map(|number| format!("text {number}")).collect();
    bob.run(&["send", "Alice", &all[0]]).ok();
    // One message follows another for as long as the backup runs.
    let mut sent = 1;
    let saved = std::thread::scope(|scope| {
        let backup = scope.spawn(|| with_secret(&alice, &["backup", "alice.tortalk", "--json"]));
        while !backup.is_finished() && sent < COUNT - 1 {
            bob.run(&["send", "Alice", &all[sent]]).ok();
            sent += 1;
        }
        object(&backup.join().unwrap().ok())
    });
    let bytes = fs::metadata(home.path().join("alice.tortalk")).unwrap().len();
    assert_eq!((&saved["identity"], &saved["bytes"]), (&json!(alice.identity()), &json!(bytes)));
    bob.run(&["send", "Alice", &all[sent]]).ok();

    let line = "torTalk is running on this profile: stop it, then restore the backup";
    alice.run(&["restore", "alice.tortalk", "--replace"]).fails(3, line);
    assert_eq!(of_alice.stop(), Some(0));
    let restored = with_secret(&alice, &["restore", "alice.tortalk", "--replace", "--json"]).ok();
    let aside = Profile::at(&home, "alice.before-restore");
    assert_eq!(object(&restored)["aside"], aside.dir.to_str().unwrap());
    assert_eq!(texts(&aside), all[..=sent]);
    let kept = texts(&alice);
    assert!((1..=sent).contains(&kept.len()) && kept == all[..kept.len()], "{kept:?}");

    let of_alice = alice.start();
    (kept.len()..=sent).for_each(|_| drop(of_alice.event("received")));
    assert_eq!(texts(&alice), all[..=sent]);
    assert_eq!(bob.run(&["send", "Alice", "new"]).ok().stdout, "On Alice's device\n");
}

#[test]
fn a_new_passphrase_warns_of_the_copy_that_a_restore_left_unprotected() {
    let home = Home::new();
    let alice = home.profile("alice");
    back_up_cheaply(&alice, &home.path().join("alice.tortalk"));
    with_secret(&alice, &["restore", "alice.tortalk", "--replace"]).ok();
    let warning = "alice.before-restore, which opens without a passphrase";
    assert!(!alice.run(&["doctor"]).stdout.contains(warning), "nothing is claimed yet");
    fs::write(home.path().join("new"), "tin kettle moon").unwrap();
    let set = alice.run(&["passphrase", "set", "--new-passphrase-file", "new"]);
    assert!(set.code == Some(0) && set.stderr.contains(warning), "{}", set.stderr);
    let doctor = alice.run(&["--passphrase-file", "new", "doctor"]).stdout;
    assert!(doctor.contains(warning), "{doctor}");
}

#[test]
fn a_changed_passphrase_warns_of_the_copy_that_keeps_the_old_one() {
    let home = Home::new();
    let alice = home.profile("alice");
    back_up_cheaply(&alice, &home.path().join("alice.tortalk"));
    alice.set_cheap_passphrase("own");
    let restored = with_secret(&alice, &["restore", "alice.tortalk", "--replace"]).ok().stdout;
    assert!(restored.contains("in the last 7 days"), "{restored}");
    assert!(restored.contains("Your later private messages are not restored."), "{restored}");
    fs::write(home.path().join("secret"), "secret").unwrap();
    fs::write(home.path().join("new"), "tin kettle moon").unwrap();
    let change = ["passphrase", "set", "--new-passphrase-file", "new"];
    let set = alice.run(&[&["--passphrase-file", "secret"][..], &change].concat());
    let warning = "alice.before-restore, which opens with the passphrase that it had then";
    assert!(set.code == Some(0) && set.stderr.contains(warning), "{}", set.stderr);
    let doctor = alice.run(&["--passphrase-file", "new", "doctor"]).stdout;
    assert!(doctor.contains(warning), "{doctor}");
}

#[test]
fn a_restore_needs_only_the_passphrase_of_the_backup() {
    let home = Home::new();
    let alice = home.profile("alice");
    alice.set_cheap_passphrase("own");
    for name in ["own", "secret", "next"] {
        fs::write(home.path().join(name), name).unwrap();
    }
    let opens = |profile: &Profile<'_>, file| profile.run(&["status", "--passphrase-file", file]);
    let line = "no terminal to prompt for the passphrase: provide it with --passphrase-file";
    with_secret(&alice, &["backup", "saved"]).fails(4, line);
    let saved = with_secret(&alice, &["backup", "saved", "--passphrase-file", "own"]).ok().stdout;
    assert!(saved.ends_with("opens with the backup's passphrase.\n"), "{saved}");
    assert!(saved.contains("It does not contain disappearing messages"), "{saved}");

    let (first, second) = (Profile::at(&home, "first"), Profile::at(&home, "second"));
    let restored = first.run(&["restore", "saved", "--passphrase-file", "secret"]).ok().stdout;
    assert!(restored.contains("The profile now opens with the backup's passphrase."), "{restored}");
    opens(&first, "secret").ok();
    with_secret(&second, &["restore", "saved", "--passphrase-file", "next"]).ok();
    opens(&second, "next").ok();

    // Standard input is read once, for the profile and the backup.
    alice.run_with_input(&["backup", "same", "--passphrase-file", "-"], b"own\n").ok();
    let checked = home.run(&["restore", "same", "--check", "--passphrase-file", "own"]).ok().stdout;
    assert!(
        checked.starts_with("The backup is intact: the profile of alice as of 20"),
        "{checked}"
    );
    assert!(!home.path().join("data").exists());
}

#[test]
fn a_backup_with_a_replaced_key_replaces_the_profile_only_with_force() {
    let home = Home::new();
    let (alice, successor) = (home.folder("alice"), home.profile("successor"));
    let code = alice.json(&["init"])[0]["recovery_code"].as_str().unwrap().to_owned();
    let (identity, address) = (alice.identity(), alice.address());
    back_up_cheaply(&alice, &home.path().join("saved"));
    for (profile, recovery) in
        [(&alice, &["recovery", "stolen"][..]), (&successor, &["recovery", "lost", &address])]
    {
        let recovered = profile.run_with_input(recovery, code.as_bytes()).ok().stdout;
        assert!(recovered.contains("make a new one with `tortalk backup`"), "{recovered}");
        // The backup's passphrase is tried on the profile too.
        profile.set_cheap_passphrase("secret");
        let before = profile.files();
        let line = "this backup holds a key that this profile has since replaced, and your \
                    contacts refuse that key: use a newer backup, read this one in another folder \
                    with --profile, or add --force";
        with_secret(profile, &["restore", "saved", "--replace"]).fails(3, line);
        assert!(profile.files() == before);

        let forced = with_secret(profile, &["restore", "saved", "--replace", "--force"]).ok();
        assert!(forced.stdout.contains("Later changes are undone"), "{forced:?}");
        assert!(forced.stdout.contains("refuse the restored key"), "{forced:?}");
        assert!(!forced.stdout.contains("resend"), "{forced:?}");
        // The backup is from before the passphrase was set.
        assert!(forced.stdout.contains("now opens with the backup's passphrase"), "{forced:?}");
        let (own, file) = (["address", "--json", "--passphrase-file", "-"], b"secret");
        assert_eq!(object(&profile.run_with_input(&own, file).ok())["identity"], identity);
        assert_eq!(profile.run(&["address"]).code, Some(4));
    }

    let unchecked = with_secret(&alice, &["restore", "saved", "--replace"]).ok().stdout;
    assert!(unchecked.starts_with("If you have replaced your key since"), "{unchecked}");
}

#[test]
fn each_kind_of_bad_file_has_its_own_error_and_changes_nothing() {
    let home = Home::new();
    let (alice, path) = (home.profile("alice"), home.path().join("saved"));
    back_up_cheaply(&alice, &path);
    let (good, before) = (fs::read(&path).unwrap(), alice.files());
    let mut damaged = good.clone();
    *damaged.last_mut().unwrap() ^= 1;
    for (bytes, kind, start) in [
        (&damaged[..], "backup_damaged", "the backup is damaged: "),
        (&good[..good.len() / 2], "backup_truncated", "the backup is incomplete: "),
        (b"Dear diary", "not_a_backup", "not a torTalk backup: "),
    ] {
        fs::write(home.path().join("bad"), bytes).unwrap();
        for flag in ["--replace", "--check"] {
            let failed = with_secret(&alice, &["restore", "bad", flag, "--json"]);
            assert_eq!((failed.code, &object(&failed)["error"]["kind"]), (Some(65), &json!(kind)));
            assert!(failed.stderr.starts_with(&format!("tortalk: bad: {start}")), "{failed:?}");
        }
    }
    let wrong = ["restore", "saved", "--replace", "--passphrase-file", "-"];
    let line =
        "saved: the backup's passphrase is wrong: enter the one that you chose for this backup";
    alice.run_with_input(&wrong, b"Secret").fails(4, line);
    let line = "no terminal to prompt for the backup's passphrase: provide it with \
                --backup-passphrase-file";
    alice.run(&["restore", "saved", "--replace"]).fails(4, line);
    alice.run(&["backup", "other"]).fails(4, line);
    let line = format!(
        "{}: a profile already exists: add --replace to move it aside, or choose another folder \
         with --profile",
        alice.dir.display()
    );
    alice.run(&["restore", "saved"]).fails(3, &line);
    alice.run(&["restore", "gone"]).fails(65, "gone: no such file or folder: check the path");
    let line = "saved: a backup with this name exists: choose another name, or add --replace";
    alice.run(&["backup", "saved"]).fails(65, line);
    alice.run(&["backup", "-"]).fails(64, "a backup cannot be `-`: give the name of a file");
    assert_eq!((alice.files(), fs::read(&path).unwrap()), (before, good));
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_full_disk_is_named_and_keeps_what_was_on_it() {
    let disk = Disk::new("size=4m");
    let home = Home::new();
    let (alice, on_disk) = (home.profile("alice"), disk.profile(&home));
    on_disk.run(&["init"]).ok();
    let earlier = on_disk.dir.with_file_name("earlier");
    back_up_cheaply(&alice, &earlier);
    let ballast = disk.fill();
    let all = Profile::of(&home, ballast.parent().unwrap().to_owned());
    let before = all.files();
    let file = earlier.to_str().unwrap();
    for (profile, arguments, full) in [
        (&alice, &["backup", file, "--replace"][..], &earlier),
        (&on_disk, &["backup", "elsewhere"], &on_disk.dir),
        (&on_disk, &["restore", file, "--replace"], &on_disk.dir),
    ] {
        let failed = with_secret(profile, &[arguments, &["--json"]].concat());
        let line = format!("{}: the disk is full: free some space and try again", full.display());
        failed.fails(1, &line);
        assert_eq!(object(&failed)["error"]["kind"], "disk_full");
        assert!(all.files() == before, "{arguments:?}");
    }
}

#[test]
fn a_limit_on_the_size_of_files_is_not_taken_for_a_full_disk() {
    let home = Home::new();
    let alice = home.profile("alice");
    fs::write(home.path().join("secret"), "secret").unwrap();
    // The copy of the database fits, and the backup does not.
    let blocks = fs::metadata(alice.dir.join("store.sqlite")).unwrap().len() / 512;
    let script = format!("trap '' XFSZ; ulimit -f {blocks}; exec \"$0\" \"$@\"");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_tortalk")]).current_dir(home.path());
    shell.args(alice.arguments(&["backup", "saved", "--passphrase-file", "secret"]));
    Outcome::of(shell)
        .fails(1, "saved: this disk does not allow so large a file: use another disk");
    assert_eq!(fs::read_dir(home.path()).unwrap().count(), 2);
}
