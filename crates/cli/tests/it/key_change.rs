//! `passphrase` and `recovery stolen` change the storage key: real processes, kills and disks.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tortalk_node::profile;

use crate::common::disk::Disk;
use crate::common::{Home, ISOLATED_SETTINGS, Outcome, Profile};

const OLD: [&str; 2] = ["--passphrase-file", "old"];

/// Creates a profile with a contact, a message and a note. Returns its recovery code.
fn fill(home: &Home, profile: &Profile<'_>) -> String {
    let made = profile.json(&["init", "--name", "Alice"]);
    profile.add(&home.profile("bob"), "Bob");
    let mut node = profile.start();
    node.request(json!({"do": "send", "to": "Bob", "text": "earlier"}));
    node.request(json!({"do": "keep", "key": "draft", "text": "half a thought"}));
    assert_eq!(node.stop(), Some(0));
    made[0]["recovery_code"].as_str().unwrap().to_owned()
}

pub(crate) fn copy<'h>(home: &'h Home, from: &Profile<'_>, name: &str) -> Profile<'h> {
    let to = Profile::at(home, name);
    if to.dir.exists() {
        fs::remove_dir_all(&to.dir).unwrap();
    }
    let mut cp = Command::new("cp");
    cp.arg("-a").arg(&from.dir).arg(&to.dir);
    Outcome::of(cp).ok();
    to
}

/// Asserts that the data of [`fill`] is there, and no temporary file.
#[track_caller]
fn assert_whole(profile: &Profile<'_>, unlock: &[&str]) {
    let history = profile.json(&[&["history"], unlock].concat());
    assert!(history.iter().any(|line| line["text"] == "earlier"), "{history:?}");
    let passphrase = profile::Passphrase::new("old".to_owned());
    if let Ok(opened) = profile::open(&profile.dir, passphrase.as_ref()) {
        assert_eq!(opened.note("draft").unwrap().as_deref(), Some("half a thought"));
    }
    let is_temporary = |path: &PathBuf| {
        let name = path.file_name().unwrap().to_str().unwrap();
        name.contains(".rekey") || name.ends_with(".erasing") || name == "moving.person"
    };
    assert_eq!(profile.files().into_keys().find(is_temporary), None);
}

/// Asserts that the key of `old` opens neither the key files nor the database of `later`.
#[track_caller]
fn assert_locked_out(home: &Home, old: &Profile<'_>, later: &Profile<'_>) {
    let mixed = copy(home, later, "mixed");
    fs::copy(old.dir.join("identity.bin"), mixed.dir.join("identity.bin")).unwrap();
    let refused = mixed.run(&[&["history"], &OLD[..]].concat());
    assert_eq!(refused.code, Some(3), "{refused:?}");
    let mixed = copy(home, old, "mixed");
    fs::copy(later.dir.join("store.sqlite"), mixed.dir.join("store.sqlite")).unwrap();
    let refused = mixed.run(&[&["history"], &OLD[..]].concat());
    assert!(refused.stderr.contains("cannot be decrypted with this profile's key"), "{refused:?}");
}

fn home_with_passphrase_files() -> Home {
    let home = Home::new();
    for name in ["old", "new"] {
        fs::write(home.path().join(name), name).unwrap();
    }
    home
}

#[test]
fn an_old_copy_opens_nothing_after_a_passphrase_is_set() {
    let home = home_with_passphrase_files();
    let alice = home.folder("alice");
    fill(&home, &alice);
    let old = copy(&home, &alice, "stolen");
    alice.run(&["passphrase", "set", "--new-passphrase-file", "new"]).ok();
    assert_locked_out(&home, &old, &alice);
    assert_whole(&alice, &["--passphrase-file", "new"]);
}

#[test]
fn an_old_copy_opens_nothing_after_recovery_stolen() {
    let home = home_with_passphrase_files();
    let alice = home.folder("alice");
    let code = fill(&home, &alice);
    let old = copy(&home, &alice, "stolen");
    alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
    assert_locked_out(&home, &old, &alice);
    assert_whole(&alice, &[]);
}

#[test]
fn recovery_stolen_keeps_an_identity_file_in_the_keys_folder() {
    let home = Home::new();
    let alice = home.folder("alice");
    alice.settings("[identity]\npath = \"keys/identity.bin\"\n");
    let code = fill(&home, &alice);
    alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
    assert_whole(&alice, &[]);
}

#[test]
fn recovery_stolen_keeps_a_subfolder_of_the_keys_folder() {
    let home = Home::new();
    let alice = home.folder("alice");
    let code = fill(&home, &alice);
    fs::create_dir(alice.dir.join("keys/mine")).unwrap();
    alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
    assert!(alice.dir.join("keys/mine").is_dir());
    assert_whole(&alice, &[]);
}

/// Runs a command and kills it on entering its `nth` system call of a kind.
pub(crate) fn run_killed(
    profile: &Profile<'_>,
    arguments: &[&str],
    input: &str,
    (call, nth): (&str, u32),
) -> Outcome {
    let inner = profile.command(arguments);
    let mut strace = Command::new("strace");
    strace
        .args(["-f", "-o", "/dev/null", &format!("--trace={call}")])
        .arg(format!("--inject={call}:signal=KILL:when={nth}"))
        .arg(inner.get_program())
        .args(inner.get_args())
        .envs(inner.get_envs().filter_map(|(name, value)| Some((name, value?))))
        .current_dir(inner.get_current_dir().unwrap_or_else(|| Path::new(".")))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = strace.spawn().expect("strace is installed");
    // A process that is killed early closes its end.
    let _unread = child.stdin.take().unwrap().write_all(input.as_bytes());
    Outcome::wait_for(child)
}

/// Kills `arguments` before each sync, rename and unlink in turn. `has_changed` tells from the
/// profile and the original identity whether the change took effect.
fn kill_at_every_step(arguments: &[&str], has_changed: impl Fn(&Profile<'_>, &Value) -> bool) {
    let home = home_with_passphrase_files();
    let original = home.folder("original");
    let code = fill(&home, &original);
    let identity = json!(original.identity());
    original.set_cheap_passphrase("old");
    let arguments = [arguments, &OLD].concat();
    let mut outcomes = [0, 0];
    for call in ["fsync", "/^rename", "/^unlink"] {
        for nth in 1.. {
            assert!(nth < 200, "the command never finishes");
            let alice = copy(&home, &original, "alice");
            let outcome = run_killed(&alice, &arguments, &code, (call, nth));
            assert_whole(&alice, &OLD);
            let changed = has_changed(&alice, &identity);
            if changed {
                assert_locked_out(&home, &original, &alice);
            }
            if outcome.code.is_some() {
                outcome.ok();
                assert!(changed);
                break;
            }
            outcomes[usize::from(changed)] += 1;
        }
    }
    assert!(outcomes.iter().all(|kills| *kills > 15), "before and after the commit: {outcomes:?}");
}

#[test]
#[ignore = "slow: kills the program about a hundred times"]
fn a_kill_at_any_step_of_a_passphrase_change_loses_nothing() {
    kill_at_every_step(&["passphrase", "remove"], |alice, _| {
        !profile::needs_passphrase(&alice.dir).unwrap()
    });
}

#[test]
#[ignore = "slow: kills the program about a hundred times"]
fn a_kill_at_any_step_of_recovery_stolen_loses_nothing() {
    kill_at_every_step(&["recovery", "stolen"], |alice, before| {
        assert!(profile::needs_passphrase(&alice.dir).unwrap());
        alice.json(&[&["address"], &OLD[..]].concat())[0]["identity"] != *before
    });
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_disk_that_fills_up_at_any_step_changes_nothing() {
    const PAGE: u64 = 4096;
    let disk = Disk::new("size=4m");
    let home = home_with_passphrase_files();
    let alice = disk.profile(&home);
    let code = fill(&home, &alice);
    alice.set_cheap_passphrase("old");
    let before = alice.files();
    let ballast = fs::OpenOptions::new().write(true).open(disk.fill()).unwrap();
    let stolen = [&["recovery", "stolen"], &OLD[..]].concat();
    let mut refusals = 0;
    loop {
        let outcome = alice.run_with_input(&stolen, code.as_bytes());
        if outcome.code == Some(0) {
            break;
        }
        assert_eq!(outcome.code, Some(1), "{outcome:?}");
        assert!(outcome.stderr.contains("the disk is full"), "{outcome:?}");
        assert!(outcome.stderr.contains("keep the old recovery sheet"), "{outcome:?}");
        assert!(alice.files() == before, "after {refusals} refusals");
        refusals += 1;
        ballast.set_len(ballast.metadata().unwrap().len() - 2 * PAGE).unwrap();
    }
    assert!(refusals > 10, "{refusals}");
    ballast.set_len(0).unwrap();
    assert_whole(&alice, &OLD);
}

#[test]
#[ignore = "slow: stores ten thousand messages"]
fn progress_is_shown_for_a_large_history() {
    const MESSAGES: u64 = 10_000;
    let home = Home::new();
    let dir = tortalk_testkit::folder_in_memory();
    let alice = Profile::of(&home, dir.path().to_owned());
    fs::write(alice.dir.join("settings.toml"), ISOLATED_SETTINGS).unwrap();
    fill(&home, &alice);
    assert!(!alice.run(&["passphrase", "remove"]).ok().stdout.contains('%'));
    let mut node = alice.start();
    for _ in 0..MESSAGES {
        let answer = node.request(json!({"do": "send", "to": "Bob", "text": "more"}));
        assert!(answer.get("ok").is_some(), "{answer}");
    }
    assert_eq!(node.stop(), Some(0));

    let shown = alice.run(&["passphrase", "remove"]).ok().stdout;
    let percent = |line: &str| {
        line.strip_prefix("Re-encrypting your messages: ")?.strip_suffix(" %")?.parse().ok()
    };
    let steps: Vec<u8> = shown.lines().filter_map(percent).collect();
    assert!(steps.len() > 10 && steps[0] == 0 && steps.is_sorted(), "{shown}");
    assert_eq!(alice.json(&["passphrase", "remove"]), [json!({"passphrase": false})]);
}
