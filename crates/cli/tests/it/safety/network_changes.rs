//! A host that loses its network and joins another one.

use std::time::Duration;

use serde_json::json;

use super::mock_tor::{MockTor, ONION};
use crate::common::Home;
use crate::doctor::lan::Lan;
use crate::doctor::people::Person;
use crate::doctor::relays::RelayProcess;

// req: TOR-68, TOR-69
#[test]
#[ignore = "needs network namespaces"]
fn tor_is_not_shown_as_working_without_a_network_and_is_used_again_on_the_next() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let tor = MockTor::start(home.path(), Duration::ZERO);
    alice.settings(&format!("{}url = \"http://{ONION}\"\n", tor.settings()));
    alice.host.wait_until_up();
    let mut node = alice.start();
    node.event("relay_up");

    tor.set_connected(false);
    alice.host.unplug();
    node.event("relay_down");
    let safety = &node.request(json!({"do": "safety"}))["ok"];
    assert_eq!(safety["tor"]["held_up"], "no_network", "{safety}");
    assert_eq!(safety["ways"][0]["up"], false);
    let status = alice.profile.run(&["status"]).ok().stdout;
    assert!(status.contains("no message leaves this computer: Tor has no route"), "{status}");

    let before = tor.take_passwords();
    alice.host.shell("ip addr add 10.78.0.1/24 dev lan0; ip link set lan0 up");
    node.line("Tor on trial", |line| line["tor"] == json!({"state": "starting", "percent": 0}));
    tor.set_connected(true);
    node.event("relay_up");
    let after = tor.take_passwords();
    assert!(!after.is_empty() && after.iter().all(|password| !before.contains(password)));
}

// req: TOR-69
#[test]
#[ignore = "needs network namespaces"]
fn a_direct_connection_is_replaced_when_the_address_changes() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, server) = (Person::new(&home, &lan, "alice", 1), lan.host(2));
    let _relay = RelayProcess::start_at(&server, "10.77.0.2:8443", 1, None);
    alice.settings("[[relays]]\nurl = \"http://10.77.0.2:8443\"\ninsecure = true\n");
    alice.host.wait_until_up();
    let mut node = alice.start();
    node.event("relay_up");
    // New connections hang, so a relay that is "connecting" was not given up by a timeout.
    server.filter("input", "tcp dport 8443 drop");
    alice.host.shell("ip addr flush dev lan0; ip addr add 10.77.0.3/24 dev lan0");
    node.event("relay_down");
    assert_eq!(node.request(json!({"do": "status"}))["ok"]["relays"][0]["state"], "connecting");
    server.let_through();
    node.event("relay_up");
}
