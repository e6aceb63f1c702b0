//! The daily keys of groups, with real processes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tokio::runtime::Runtime;
use tortalk_node::{Clock, Network, Node, NodeOptions, profile};

use crate::common::{Home, Outcome, Profile, wait_until};
use crate::groups::{GROUP, join, wait_for_text};
use crate::key_change::copy;
use crate::relay_program::RelayProcess;
use crate::released_build::import_cards;

const MINUTE_MS: u64 = 60_000;

fn copy_folder(from: &Path, to: &Path) {
    let mut cp = Command::new("cp");
    cp.arg("-a").args([from, to]);
    Outcome::of(cp).ok();
}

fn seeds(profile: &Profile<'_>) -> Vec<PathBuf> {
    let files = fs::read_dir(profile.dir.join("keys")).unwrap().map(|file| file.unwrap().path());
    files.filter(|path| path.extension().is_some_and(|ending| ending == "seed")).collect()
}

/// Selects the group under any name.
fn selector(profile: &Profile<'_>) -> String {
    format!("group:{}", profile.json(&["groups"])[0]["identity"].as_str().unwrap())
}

fn has_text(profile: &Profile<'_>, text: &str) -> bool {
    profile.json(&["history", &selector(profile)]).iter().any(|item| item["text"] == text)
}

/// Runs a profile's node from four days on, until `is_done` and until it has erased a seed. It runs
/// in this process, because no preloaded library can advance the clock that counts running time.
fn run_four_days_on(user: &Profile<'_>, is_done: impl FnMut() -> bool) {
    let (runtime, clock, old_seeds) = (Runtime::new().unwrap(), Clock::system(), seeds(user));
    clock.advance(4 * 24 * 60 * MINUTE_MS);
    let options =
        NodeOptions { network: Network::Off, clock: clock.clone(), ..NodeOptions::default() };
    let opened = profile::open(&user.dir, None).unwrap();
    let node = runtime.block_on(Node::start(opened, options)).unwrap();
    wait_until("the timer ends", is_done);
    clock.advance(5 * MINUTE_MS);
    wait_until("a seed is erased", || old_seeds.iter().any(|seed| !seed.exists()));
    runtime.block_on(node.stop()).unwrap();
}

// req: GKY-02, GKY-07
#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_relays_folder_and_a_profile_four_days_on_recover_no_disappeared_group_text() {
    let home = Home::new();
    let mut relay = RelayProcess::start(&home, &[]);
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    import_cards(&alice, &bob);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(&bob);
    alice.run(&["timer", GROUP, "1h", "--wait", "0"]).ok();
    alice.run(&["send", GROUP, "first", "--wait", "100"]).ok();
    wait_for_text(&bob, "first");
    assert_eq!(of_bob.stop(), Some(0));
    // The attacker's programs get a database that has never had the text, and the seized seeds.
    let attackers = ["at-once", "four-days-on"].map(|name| copy(&home, &bob, name));

    alice.run(&["send", GROUP, "fleeting", "--wait", "0"]).ok();
    let details = || alice.run(&["history", GROUP, "--where", "--limit", "1"]).ok().stdout;
    wait_until("the relay has the text", || details().contains("On its way to"));
    assert!(details().contains("daily keys"), "{}", details());
    // The new name follows the text to the same mailbox, and the private text follows the name.
    alice.run(&["groups", "set", "Hikers", "--name", "Hikers of the hills"]).ok();
    alice.run(&["send", "bob", "last", "--wait", "0"]).ok();
    wait_until("the relay has everything", || {
        alice.json(&["history", "bob", "--limit", "1"])[0]["state"] == "at relay"
    });
    assert_eq!(of_alice.stop(), Some(0));
    let (live, recording) = (home.path().join("relay"), home.path().join("recording"));
    relay = relay.restart_after(&home, || copy_folder(&live, &recording));

    let mut of_bob = bob.start();
    wait_until("the text arrives", || has_text(&bob, "fleeting"));
    bob.run(&["history", &selector(&bob)]).ok();
    assert_eq!(of_bob.stop(), Some(0));
    run_four_days_on(&bob, || !has_text(&bob, "fleeting"));
    seeds(&attackers[1]).iter().for_each(|seed| fs::remove_file(seed).unwrap());
    for seed in seeds(&bob) {
        fs::copy(&seed, attackers[1].dir.join("keys").join(seed.file_name().unwrap())).unwrap();
    }

    for (attacker, recovers) in attackers.iter().zip([true, false]) {
        relay = relay.restart_after(&home, || {
            fs::remove_dir_all(&live).unwrap();
            copy_folder(&recording, &live);
        });
        let _node = attacker.start();
        wait_until("the new name, which had no timer, is recovered", || {
            attacker.json(&["groups"])[0]["name"] == "Hikers of the hills"
        });
        assert_eq!(has_text(attacker, "fleeting"), recovers);
    }
}
