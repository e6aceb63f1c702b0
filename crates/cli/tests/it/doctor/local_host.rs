//! Failures of the local host: port, clock, disk and process.

use std::fs;

use rustix::process::Signal;

use super::lan::Lan;
use super::people::{HEALTHY, Person, alice_and_bob, wait_for_clocks, wait_for_first_line};
use super::table::first_line;
use crate::common::disk::Disk;
use crate::common::fake_clock::{build_fake_clock, with_fake_clock};
use crate::common::{Home, Outcome, RunningNode};

const YEAR_S: i64 = 365 * 24 * 3600;

#[test]
#[ignore = "needs network namespaces"]
fn port_taken() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.settings("[network]\ntcp_port = 47777\n");
    alice.is_healthy();
    let other = home.profile("other");
    fs::write(other.dir.join("settings.toml"), "[network]\ntcp_port = 47777\n").unwrap();
    let mut node = alice.host.start(&other);
    let by = format!("process {} (tortalk)", node.pid());
    alice.wait_for_finding(&first_line("port in use", &[("port", "47777"), ("process", &by)]));
    assert_eq!(node.stop(), Some(0));
    alice.is_healthy();
}

#[test]
#[ignore = "needs network namespaces"]
fn a_year_off() {
    let lan = Lan::new();
    let home = Home::new();
    let liar = build_fake_clock(home.path());
    let (alice, bob) = alice_and_bob(&home, &lan);
    let carol = Person::new(&home, &lan, "carol", 3);
    let command = |arguments: &[&str], offset_s| {
        let command = alice.host.command(&alice.profile.command(arguments));
        with_fake_clock(command, &liar, offset_s)
    };
    let _of_bob = bob.start();
    let mut of_carol = None;
    for (offset_s, others, line) in [
        (0, "", HEALTHY.to_owned()),
        (YEAR_S, "one", one_year("ahead of")),
        (-YEAR_S, "one", one_year("behind")),
        (0, "two", HEALTHY.to_owned()),
        (YEAR_S, "two", two_years("ahead of")),
        (-YEAR_S, "two", two_years("behind")),
    ] {
        if others == "two" && of_carol.is_none() {
            alice.profile.add(&carol.profile, "Carol");
            carol.profile.add(&alice.profile, "Alice");
            of_carol = Some(carol.start());
        }
        let mut node = RunningNode::start(command(&["run", "--json"], offset_s));
        wait_for_clocks(&mut node, if of_carol.is_some() { 2 } else { 1 });
        // If both sides have dialled, a clock is missing while one link replaces the other.
        wait_for_first_line(|| Outcome::of(command(&["doctor"], offset_s)), &[line]);
        assert_eq!(node.stop(), Some(0));
    }
}

fn one_year(way: &str) -> String {
    let values = [("span", "365 days"), ("way", way), ("whose", "Bob")];
    first_line("clock skew, with one peer", &values)
}

fn two_years(way: &str) -> String {
    let values = [("span", "365 days"), ("way", way), ("count", "2")];
    first_line("clock skew", &values)
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn full_disk() {
    let lan = Lan::new();
    let disk = Disk::new("size=80m");
    let home = Home::new();
    let host = lan.host(1);
    let profile = disk.profile(&home);
    fs::remove_file(profile.dir.join("settings.toml")).unwrap();
    host.run(&profile, &["init"]).ok();
    let alice = Person { host, profile };
    alice.is_healthy();
    let ballast = disk.fill();
    let line = first_line("full disk", &[("free", "0")]);
    alice.wait_for_finding(&line);
    fs::remove_file(&ballast).unwrap();
    let _node = alice.start();
    alice.is_healthy();
    let ballast = disk.fill();
    alice.wait_for_finding(&line);
    fs::remove_file(&ballast).unwrap();
    alice.recovers();
}

#[test]
#[ignore = "needs network namespaces"]
fn second_process() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let mut node = alice.start();
    alice.is_healthy();
    let who = format!("process {} (tortalk)", node.pid());
    let line = first_line("second process", &[("process", &who)]);
    node.signal(Signal::STOP);
    alice.wait_for_finding(&line);
    node.signal(Signal::CONT);
    alice.is_healthy();
    // The same for a process whose socket cannot be found.
    fs::remove_file(alice.profile.dir.join("control.sock")).unwrap();
    alice.wait_for_finding(&line);
    assert_eq!(node.stop(), Some(0));
    alice.is_healthy();
}
