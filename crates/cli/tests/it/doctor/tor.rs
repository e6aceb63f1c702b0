//! Tor failures. The Tor processes run on an isolated host.

use std::fs;

use super::lan::Lan;
use super::people::{HEALTHY, Person, assert_first_line};
use super::table::first_line;
use crate::common::{Home, Outcome, RunningNode};

/// Configuration of a Tor network in which nothing answers and from which nothing escapes.
const NOBODY: &str = "TestingTorNetwork 1\nUseDefaultFallbackDirs 0\n\
                      OutboundBindAddress 127.0.0.1\n\
                      DirAuthority nobody orport=1 no-v2 \
                      v3ident=A5A1B2C3D4E5F60718293A4B5C6D7E8F90A1B2C3 127.0.0.1:2 \
                      F5A1B2C3D4E5F60718293A4B5C6D7E8F90A1B2C3\n";

impl Person<'_> {
    /// Starts the node with this binary as Tor, or without one.
    pub(crate) fn start_with_tor(&self, tor: &str) -> RunningNode {
        let mut command = self.profile.command(&["run", "--json"]);
        command.env("TOR_BINARY", tor);
        RunningNode::start(self.host.command(&command))
    }
}

#[test]
#[ignore = "needs network namespaces"]
fn no_tor_and_another_program_in_its_place() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let mut node = alice.start_with_tor("/nowhere/tor");
    alice.is_healthy();
    node.request(serde_json::json!({"do": "set_safety", "on": true}));
    let command = tortalk_node::install::tor();
    let line = match command {
        Some(command) => first_line("no Tor", &[("command", command)]),
        None => {
            format!("Tor is not installed: download it from {}", tortalk_node::install::TOR_PAGE)
        }
    };
    alice.wait_for_finding(&line);
    node.request(serde_json::json!({"do": "set_safety", "on": false}));
    alice.recovers();
    assert_eq!(node.stop(), Some(0));

    let other = home.profile("other");
    fs::write(other.dir.join("settings.toml"), "[network]\ntcp_port = 9050\n").unwrap();
    let mut taken = alice.host.start(&other);
    alice.settings("[server]\nsafety_mode = true\ntor_socks = \"socks5h://127.0.0.1:9050\"\n");
    let mut node = alice.start_with_tor("/nowhere/tor");
    let process = format!("process {} (tortalk)", taken.pid());
    let values = [("address", "127.0.0.1:9050"), ("process", &*process)];
    alice.wait_for_finding(&first_line("another program on Tor's port", &values));
    assert_eq!((node.stop(), taken.stop()), (Some(0), Some(0)));
}

#[test]
#[ignore = "needs network namespaces"]
fn a_missing_tor_is_found_without_a_node() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let first_line = |settings: &str, tor: &str| {
        alice.settings(settings);
        let mut command = alice.profile.command(&["doctor"]);
        command.env("TOR_BINARY", tor);
        let doctor = Outcome::of(alice.host.command(&command));
        let line = doctor.stdout.lines().next().unwrap().to_owned();
        assert_first_line(&doctor, &line);
        line
    };
    let on = "[server]\nsafety_mode = true\n";
    let onion = "[server]\n\
                 url = \"http://vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion\"\n";
    let closed_port = format!("{on}tor_socks = \"socks5h://127.0.0.1:9050\"\n");
    let no_transport = format!("{on}[tor]\nbridges = [\"unheard_of 192.0.2.1:443\"]\n");
    // `doctor` never runs the binary, so any executable counts as installed.
    let (installed, missing) = ("/bin/sh", "/nowhere/tor");
    for (settings, tor, start) in [
        ("", missing, HEALTHY),
        (on, installed, HEALTHY),
        (on, missing, "Tor is not installed"),
        (onion, missing, "Tor is not installed"),
        (&closed_port, installed, "nothing is listening at 127.0.0.1:9050"),
        (&no_transport, installed, "your bridges need the unheard_of transport program"),
    ] {
        let line = first_line(settings, tor);
        assert!(line.starts_with(start), "{settings}: {line}");
    }
}

#[test]
#[ignore = "needs network namespaces"]
fn a_system_tor_that_is_not_running_is_not_called_uninstalled() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.settings("[server]\nsafety_mode = true\n");
    let command = |arguments| {
        let mut command = alice.profile.command(arguments);
        command.env("TOR_BINARY", "/bin/sh").env("TOR_SKIP_LAUNCH", "1");
        alice.host.command(&command)
    };
    let line = "the system's Tor is not running, and torTalk may not start its own here (Tails, or \
                TOR_SKIP_LAUNCH=1): start the system's Tor";
    assert_first_line(&Outcome::of(command(&["doctor"])), line);
    let _node = RunningNode::start(command(&["run", "--json"]));
    alice.wait_for_finding(line);
}

#[test]
#[ignore = "needs network namespaces"]
fn tor_blocked() {
    let lan = Lan::new();
    let mut places = ["/usr/sbin/tor", "/usr/bin/tor"].into_iter();
    let tor = places.find(|tor| fs::exists(tor).unwrap()).expect("Tor is installed");
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    fs::create_dir(alice.profile.dir.join("tor")).unwrap();
    fs::write(alice.profile.dir.join("tor/torrc.more"), NOBODY).unwrap();
    let mut node = alice.start_with_tor(tor);
    alice.is_healthy();
    node.request(serde_json::json!({"do": "set_safety", "on": true}));
    alice.wait_for_finding(&first_line("Tor blocked", &[]));
    assert_eq!(node.stop(), Some(0));
}
