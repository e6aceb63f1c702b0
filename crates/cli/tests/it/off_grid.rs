//! No internet at all: strangers who carry, USB sticks, and passing the program on.

#[cfg(target_os = "linux")]
mod clocks;
#[cfg(target_os = "linux")]
mod flood;
#[cfg(target_os = "linux")]
mod stick_pools;
#[cfg(target_os = "linux")]
mod stick_timers;
mod sticks;
#[cfg(target_os = "linux")]
mod strangers;
#[cfg(target_os = "linux")]
mod uplink;

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::common::{Home, Outcome, Profile, RunningNode};

/// Makes a profile carry for everyone. It meets only the node that it dials.
pub(crate) fn carry(profile: &Profile<'_>, dialled: Option<&RunningNode>) {
    let peers = dialled.map(|node| format!("peers = [\"127.0.0.1:{}\"]\n", node.port));
    profile.settings(&format!("carry_for_everyone = true\n{}", peers.unwrap_or_default()));
}

/// Exchanges with a stick, and returns the report.
pub(crate) fn bundle(profile: &Profile<'_>, stick: &Path) -> Value {
    profile.json(&["bundle", stick.to_str().unwrap()]).remove(0)
}

fn accept_request(profile: &Profile<'_>) {
    let request = profile.json(&["requests"]).remove(0);
    assert_eq!(request["from"], "wrapper");
    profile.run(&["requests", "accept", request["identity"].as_str().unwrap()]).ok();
}

/// Makes two people contacts with nothing but an invite and the stick.
fn introduce(inviter: &Profile<'_>, guest: &Profile<'_>, stick: &Path) {
    bundle(inviter, stick);
    guest.run(&["add", &inviter.address()]).ok();
    bundle(guest, stick);
    bundle(inviter, stick);
    accept_request(inviter);
    for profile in [inviter, guest, inviter] {
        bundle(profile, stick);
    }
}

fn last_state(profile: &Profile<'_>, who: &str) -> Value {
    profile.json(&["history", who]).pop().unwrap()["state"].clone()
}

fn texts_in(profile: &Profile<'_>, chat: &str) -> Vec<String> {
    let history = profile.json(&["history", chat]);
    history.iter().filter_map(|line| line["text"].as_str().map(str::to_owned)).collect()
}

#[test]
#[ignore = "needs unzip, sha256sum and a network namespace"]
fn the_copy_on_a_drive_has_the_shown_checksum_and_runs_without_a_network() {
    let home = Home::new();
    let (giver, drive) = (home.profile("Ana"), home.path().join("drive"));
    let relay = crate::relay_program::relay_program();
    fs::create_dir_all(giver.dir.join("packages")).unwrap();
    fs::write(giver.dir.join("packages/other system.zip"), "other").unwrap();
    let missing = giver.run(&["share", "drive"]);
    assert!(
        missing.code == Some(1) && missing.stderr.contains("cannot copy"),
        "{}",
        missing.stderr
    );
    fs::create_dir(&drive).unwrap();
    fs::write(drive.join("other_system.zip"), "yours").unwrap();
    let packages = giver.json(&["share", "drive"]).remove(0)["packages"].take();
    assert_eq!(packages[1]["name"], "other_system (1).zip");
    assert_eq!(fs::read_to_string(drive.join("other_system.zip")).unwrap(), "yours");
    let run = |script: String| {
        let mut command = Command::new("unshare");
        command.args(["-rn", "sh", "-c", &script]).current_dir(&drive).env_clear();
        command.env("PATH", "/usr/bin:/bin").env("HOME", &drive);
        Outcome::of(command).ok().stdout
    };
    let [name, sum] = ["name", "sha256"].map(|field| packages[0][field].as_str().unwrap());
    assert_eq!(run(format!("sha256sum {name}")), format!("{sum}  {name}\n"));
    let said = run(format!(
        "unzip -q {name} && cd tortalk-*/ && ./tortalk init --name Ben && \
         ./tortalk share; ./tortalk doctor; true"
    ));
    run(format!("cmp tortalk-*/tortalk-relay '{}'", relay.display()));
    let listed = run(format!("unzip -v {name} '*/tortalk-relay'"));
    assert!(listed.contains("Defl"), "{listed}");
    assert!(said.contains(sum), "the copy passes on the same bytes: {said}");
    assert!(
        ["hotspot", "cable", "tortalk bundle"].iter().all(|word| said.contains(word)),
        "{said}"
    );
}
