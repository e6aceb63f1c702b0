//! Data stored by released builds opens intact. Each archive in `released/` was created by the
//! programs of its commit, and includes their output.
//!
//! | commit | store schema | relay schema | adds |
//! |---|---|---|---|
//! | `0751eda` | 1 | 1 | |
//! | `b7452f4` | 4 | 2 | recovery sheets and a note |
//! | `41e3284e` | 7 | 3 | message actions, files, a backup and a PostgreSQL dump |
//! | `5a8ccff2` | 11 | 4 | a group, a pool, a stick and the relay's journal |

mod newest;

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::Value;
use tortalk_node::Entropy as _;
use tortalk_relay::env::OsEntropy;
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_relay::store::{Backend as _, Reader as _};

use crate::common::{ChildGuard, Home, Outcome, Profile, TIMEOUT};
use crate::key_change::run_killed;

pub(crate) const COMMITS: [&str; 4] = ["0751eda", "b7452f4", "41e3284e", "5a8ccff2"];

/// Unpacks the directories with their original modes. The programs run shortly after the archive
/// was made, because its waiting messages expire after 14 days.
fn unpack(commit: &str) -> Home {
    let home = Home::new();
    let archive = format!("{}/tests/it/released/{commit}.tar.gz", env!("CARGO_MANIFEST_DIR"));
    let mut tar = Command::new("tar");
    tar.args(["--same-permissions", "--no-same-owner", "--strip-components=1", "-xzf", &archive]);
    tar.arg("-C").arg(home.path());
    Outcome::of(tar).ok();
    let made = fs::metadata(home.path().join("bob/store.sqlite")).unwrap().modified().unwrap();
    home.at_time(made + Duration::from_secs(600))
}

/// Asserts that the output still contains everything that the released build printed.
#[track_caller]
fn assert_same_output(profile: &Profile<'_>, arguments: &[&str], released: &Path) {
    assert_output(profile, arguments, &lines_of(released));
}

fn lines_of(released: &Path) -> Vec<Value> {
    let then = fs::read_to_string(released).unwrap();
    then.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[track_caller]
fn assert_output(profile: &Profile<'_>, arguments: &[&str], then: &[Value]) {
    let now = profile.json(arguments);
    assert_eq!(now.len(), then.len(), "{arguments:?}");
    for (now, then) in now.iter().zip(then) {
        assert!(extends(now, then), "{now} lacks something of {then}");
    }
}

/// True if `now` differs from `then` at most by added fields.
fn extends(now: &Value, then: &Value) -> bool {
    match (now, then) {
        (Value::Object(now), Value::Object(then)) => {
            then.iter().all(|(name, then)| now.get(name).is_some_and(|now| extends(now, then)))
        }
        (Value::Array(now), Value::Array(then)) => {
            now.len() == then.len() && now.iter().zip(then).all(|(now, then)| extends(now, then))
        }
        _ => now == then,
    }
}

#[test]
fn profiles_have_the_same_texts_states_and_people() {
    for commit in COMMITS {
        let home = unpack(commit);
        let dir = |name: &str| home.path().join(name);
        let alice = Profile::of(&home, dir("alice"));
        assert_same_output(&alice, &["history"], &dir("alice.history"));
        assert_same_output(&alice, &["contacts", "list"], &dir("alice.contacts"));
        assert_same_output(&alice, &["requests", "list"], &dir("alice.requests"));
        // Messages stored by another build are searchable under the current rules.
        for word in ["grüße", "GRU\u{308}SSE"] {
            assert_eq!(alice.json(&["history", "--search", word]).len(), 5, "{word}");
        }
        let bob = Profile::of(&home, dir("bob"));
        let passphrase = dir("passphrase.txt");
        let unlocked = ["history", "--passphrase-file", passphrase.to_str().unwrap()];
        assert_same_output(&bob, &unlocked, &dir("bob.history"));
        // Again, now that the store has been migrated.
        assert_same_output(&alice, &["history"], &dir("alice.history"));
        let carol = Profile::of(&home, dir("carol"));
        assert!(!carol.json(&["contacts", "list"]).is_empty());
    }
}

#[test]
fn profiles_survive_a_change_of_the_storage_key() {
    for commit in COMMITS {
        let home = unpack(commit);
        let dir = |name: &str| home.path().join(name);
        let (alice, bob) = (Profile::of(&home, dir("alice")), Profile::of(&home, dir("bob")));
        alice.set_cheap_passphrase("for a moment");
        alice
            .run_with_input(&["passphrase", "remove", "--passphrase-file=-"], b"for a moment")
            .ok();
        assert_same_output(&alice, &["history"], &dir("alice.history"));
        assert_same_output(&alice, &["contacts", "list"], &dir("alice.contacts"));
        assert_same_output(&alice, &["requests", "list"], &dir("alice.requests"));
        bob.run(&["passphrase", "remove", "--passphrase-file", "passphrase.txt"]).ok();
        assert_same_output(&bob, &["history"], &dir("bob.history"));
    }
}

#[test]
fn a_released_profile_keeps_its_texts_and_note_through_recovery_stolen() {
    for commit in &COMMITS[1..] {
        let home = unpack(commit);
        let alice = Profile::of(&home, home.path().join("alice"));
        let texts = || -> Vec<Value> {
            alice.json(&["history"]).iter().map(|line| line["text"].clone()).collect()
        };
        let before = texts();
        let sheet = fs::read_to_string(home.path().join("alice.sheet")).unwrap();
        let code =
            sheet.lines().find_map(|line| line.trim().strip_prefix("recovery code  ")).unwrap();
        alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
        assert!(before.len() > 10 && texts().starts_with(&before));
        let note = tortalk_node::profile::open(&alice.dir, None).unwrap().note("fixture.note");
        assert_eq!(note.unwrap().as_deref(), Some("half a thought"));
    }
}

#[test]
fn a_relay_has_its_mailboxes_and_envelopes() {
    let home = unpack("0751eda");
    let backend = SqliteBackend::open(&home.path().join("relay"), &mut OsEntropy).unwrap();
    let totals = backend.reader().unwrap().totals().unwrap();
    // Two mailboxes for each of three users, and three envelopes waiting for Bob.
    assert_eq!((totals.mailboxes, totals.bytes), (6, 5_211));
}

#[test]
fn a_migration_that_is_killed_at_random_moments_loses_nothing() {
    const ROUNDS: usize = 3;
    const KILLS_PER_ROUND: usize = 3;
    for commit in ["0751eda", "b7452f4"] {
        let duration = run_until_killed(&unpack(commit), TIMEOUT);
        for _ in 0..ROUNDS {
            let home = unpack(commit);
            let delays: [u8; KILLS_PER_ROUND] = tortalk_node::entropy::OsEntropy.bytes();
            let delays = delays.map(|share| duration * u32::from(share) / 255);
            println!("{commit}: killed after {delays:?} of {duration:?}");
            for delay in delays {
                run_until_killed(&home, delay);
            }
            let (alice, file) = (Profile::at(&home, "alice"), |name| home.path().join(name));
            assert_same_output(&alice, &["history"], &file("alice.history"));
            assert_same_output(&alice, &["contacts", "list"], &file("alice.contacts"));
            assert_same_output(&alice, &["requests", "list"], &file("alice.requests"));
            assert_eq!(alice.json(&["repair"])[0]["state"], "sound");
            assert!(!alice.dir.join(".migrating").exists());
        }
    }
}

#[test]
#[ignore = "slow: kills the program about sixty times"]
fn a_migration_that_is_killed_at_any_sync_loses_nothing() {
    let history = ["history", "--passphrase-file", "passphrase.txt"];
    for commit in ["0751eda", "b7452f4"] {
        // Bob's passphrase makes each start slow, so his profile is killed at fewer points.
        for (name, history, step) in [("alice", &history[..1], 1), ("bob", &history[..], 9)] {
            let mut killed_while_converting = 0;
            for nth in (1..).step_by(step) {
                assert!(nth < 200, "the command never finishes");
                let home = unpack(commit);
                let profile = Profile::at(&home, name);
                let outcome = run_killed(&profile, history, "", ("fdatasync", nth));
                killed_while_converting += u32::from(profile.dir.join(".migrating").exists());
                assert_same_output(&profile, history, &home.path().join(format!("{name}.history")));
                if outcome.code.is_some() {
                    break;
                }
            }
            assert!(killed_while_converting > 0, "{name} of {commit}");
        }
    }
}

/// Opens Alice's profile, and kills the process this long after it has locked the profile. Returns
/// the time for which it ran from then on.
fn run_until_killed(home: &Home, delay: Duration) -> Duration {
    let alice = Profile::at(home, "alice");
    let mut child = ChildGuard(alice.command(&["contacts"]).stdout(Stdio::null()).spawn().unwrap());
    let (pid, mut locked_at) = (child.0.id().to_string(), None);
    while child.0.try_wait().unwrap().is_none() {
        if fs::read_to_string(alice.dir.join("lock")).is_ok_and(|holder| holder == pid) {
            locked_at.get_or_insert_with(Instant::now);
        }
        if locked_at.is_some_and(|at| at.elapsed() >= delay) {
            break;
        }
        std::thread::sleep(Duration::from_micros(200));
    }
    locked_at.map(|at| at.elapsed()).unwrap_or_default()
}

#[test]
#[ignore = "slow: outlasts the wait for a locked profile"]
fn a_command_waits_for_the_migration_of_another_process_and_shows_its_progress() {
    let home = Home::new();
    let alice = home.profile("alice");
    let migrating = tortalk_node::profile::open(&alice.dir, None).unwrap();
    fs::write(alice.dir.join(".migrating"), "42 100").unwrap();
    let mut command = alice.command(&["contacts"]);
    let waiting = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    std::thread::sleep(Duration::from_secs(6));
    drop(migrating);
    let outcome = Outcome::wait_for(waiting);
    let progress = "Converting your messages for this version: 40 %\n";
    assert_eq!((outcome.code, &*outcome.stderr), (Some(0), progress));
}
