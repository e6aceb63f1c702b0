//! Switching Safety on in a running node that loses no network by it.

use std::fs;

use serde_json::json;

use crate::common::{Home, RunningNode};
use crate::doctor::lan::{Host, Lan};

/// Runs `before` and then `safety on` beside a node on `host`, twice, and expects Safety to be on
/// each time. The host has no Tor, which does not delay the switch.
fn turns_on(host: &Host, before: &[&str], reach: &str) {
    let home = Home::new();
    let profile = home.profile("p");
    fs::write(profile.dir.join("settings.toml"), "").unwrap();
    let mut command = profile.command(&["run", "--json"]);
    command.env("TOR_BINARY", home.path().join("no tor"));
    let mut node = RunningNode::start(host.command(&command));
    for _ in 0..2 {
        host.run(&profile, before).ok();
        let outcome = host.run(&profile, &["safety", "on", "--wait", "20"]);
        let expected = format!("tortalk: Safety is on, and {reach}");
        assert!(outcome.stderr.starts_with(&expected), "{outcome:?}");
        let safety = node.request(json!({"do": "safety"}));
        assert_eq!([&safety["ok"]["on"], &safety["ok"]["switching"]], [true, false]);
        host.run(&profile, &["safety", "off"]).ok();
    }
    assert_eq!(node.stop(), Some(0));
}

// req: TOR-08
#[test]
#[ignore = "needs network namespaces"]
fn it_turns_on_in_a_trusted_network() {
    let lan = Lan::new();
    turns_on(&lan.host(1), &["safety", "trust", "lan0"], "no connection leaves this network");
}

#[test]
#[ignore = "needs network namespaces"]
fn it_turns_on_offline() {
    let lan = Lan::new();
    let host = lan.host(1);
    host.unplug();
    turns_on(&host, &["safety"], "no message leaves this computer");
}

#[test]
#[ignore = "needs network namespaces"]
fn it_turns_on_with_only_a_tunnel() {
    let lan = Lan::new();
    let host = lan.host(1);
    host.unplug();
    // Tunnels are recognised by their names.
    host.shell("ip link set lan0 name wg0; ip addr add 10.77.0.1/24 dev wg0; ip link set wg0 up");
    turns_on(&host, &["safety"], "no message leaves this computer");
}
