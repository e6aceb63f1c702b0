//! The route that is shown for a relay, as Safety and trust change.

use std::time::{Duration, Instant};

use serde_json::json;

use crate::common::{Home, RunningNode, TIMEOUT};
use crate::doctor::lan::Lan;
use crate::doctor::people::Person;
use crate::doctor::relays::RelayProcess;

/// Returns the route to the first relay, and true if it is connected.
fn route(node: &mut RunningNode) -> (String, bool) {
    let line = &node.request(json!({"do": "safety"}))["ok"]["ways"][0];
    (line["way"].as_str().unwrap().to_owned(), line["up"] == true)
}

#[track_caller]
fn wait_for_route(node: &mut RunningNode, way: &str, up: bool) {
    let until = Instant::now() + TIMEOUT;
    while route(node) != (way.to_owned(), up) {
        assert!(Instant::now() < until, "it stays {:?}", route(node));
        std::thread::sleep(Duration::from_millis(20));
    }
}

// req: TOR-66
#[test]
#[ignore = "needs network namespaces"]
fn a_relay_at_a_private_address_is_never_shown_as_reached_through_tor() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, server) = (Person::new(&home, &lan, "alice", 1), lan.host(2));
    let _relay = RelayProcess::start_at(&server, "10.77.0.2:8443", 1, None);
    alice.settings("[[relays]]\nurl = \"http://10.77.0.2:8443\"\ninsecure = true\n");
    let mut node = alice.start_with_tor("/nowhere/tor");
    wait_for_route(&mut node, "network", true);

    alice.profile.run(&["safety", "on"]);
    assert_eq!(route(&mut node).0, "none");
    wait_for_route(&mut node, "none", false);
    let shown = alice.profile.run(&["safety"]).ok().stdout;
    assert!(shown.contains(":8443 not connected; no route is allowed"), "{shown}");
    let explained = "10.77.0.2:8443 is on a local network, which Tor cannot reach";
    let doctor = alice.doctor().stdout;
    assert!(doctor.contains(explained) && !doctor.contains("through Tor"), "{doctor}");

    alice.profile.run(&["safety", "trust", "lan0"]).ok();
    assert_eq!(route(&mut node).0, "network");
    wait_for_route(&mut node, "network", true);
    alice.profile.run(&["safety", "distrust", "lan0"]).ok();
    wait_for_route(&mut node, "none", false);
    assert_eq!(node.stop(), Some(0));

    // With TLS the relay is eligible for Tor, and `status` still names the real obstacle.
    alice.settings("[server]\nsafety_mode = true\nurl = \"https://10.77.0.2:8443\"\n");
    let mut node = alice.start_with_tor("/nowhere/tor");
    assert_eq!(node.event("relay_down")["reason"], "private_address");
    assert_eq!(route(&mut node), ("none".to_owned(), false));
    let status = alice.profile.run(&["status"]).ok().stdout;
    assert!(status.contains(explained), "{status}");
}

// req: TOR-66
#[test]
#[ignore = "needs network namespaces"]
fn the_route_of_a_closed_connection_is_not_shown() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, server) = (Person::new(&home, &lan, "alice", 1), lan.host(2));
    server.shell("ip addr add 198.51.100.7/32 dev lo");
    alice.host.shell("ip route add default via 10.77.0.2");
    let tls = concat!(env!("CARGO_MANIFEST_DIR"), "/../relay/tests/it/tls");
    for (from, to) in [("relay.pem", "chain.pem"), ("relay-key.pem", "key.pem")] {
        std::fs::copy(format!("{tls}/{from}"), home.path().join(to)).unwrap();
    }
    let _relay = RelayProcess::start_at(&server, "198.51.100.7:8443", 1, Some(home.path()));
    alice.settings("[[relays]]\nurl = \"https://198.51.100.7:8443\"\ninsecure = true\n");
    let mut node = alice.start_with_tor("/nowhere/tor");
    for _ in 0..2 {
        wait_for_route(&mut node, "direct", true);
        alice.profile.run(&["safety", "on"]);
        assert_eq!(route(&mut node).0, "tor");
        wait_for_route(&mut node, "tor", false);
        alice.profile.run(&["safety", "off"]).ok();
        assert_eq!(route(&mut node).0, "direct");
    }
}

// req: TOR-66
#[test]
fn a_private_relay_is_not_shown_as_connecting_while_tor_tries_it() {
    let home = Home::new();
    let profile = home.profile("p");
    // A SOCKS port that never answers, like a Tor that is looking for an exit.
    let socks = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    profile.settings(&format!(
        "[server]\nsafety_mode = true\ntor_socks = \"socks5h://{}\"\n\
         url = \"https://10.77.0.2:8443\"\n",
        socks.local_addr().unwrap()
    ));
    let mut node = profile.start();
    let relay = &node.request(json!({"do": "status"}))["ok"]["relays"][0];
    assert_eq!(relay["state"], "unreachable");
    assert_eq!(relay["reason"], "private_address");
}
