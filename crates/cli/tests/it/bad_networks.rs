//! Networks that get between a node and its relay.

use serde_json::json;

use crate::common::Home;
use crate::doctor::lan::{Host, Lan};
use crate::doctor::people::Person;
use crate::doctor::relays::RelayProcess;

/// The relay's address, which is behind the router.
const RELAY: &str = "198.51.100.7:8443";

/// Adds the router, which also runs the relay.
fn router(lan: &Lan) -> (Host, RelayProcess) {
    let router = lan.host(254);
    router.shell("ip addr add 198.51.100.7/32 dev lo; ip link set lan0 gso_max_segs 1");
    let relay = RelayProcess::start_at(&router, RELAY, 1, None);
    (router, relay)
}

/// Adds a user who can reach others only through the relay.
fn user<'h>(home: &'h Home, lan: &Lan, name: &str, number: u8) -> Person<'h> {
    let person = Person::new(home, lan, name, number);
    // One segment per packet, as on a real wire.
    person.host.shell("ip route add default via 10.77.0.254; ip link set lan0 gso_max_segs 1");
    person.settings(&format!(
        "[network]\nbeacons = false\nmdns = false\n\
         [[relays]]\nurl = \"http://{RELAY}\"\ninsecure = true\n"
    ));
    person
}

#[test]
fn messages_pass_a_path_that_silently_drops_large_packets() {
    let Some(lan) = Lan::new("an MTU black hole") else { return };
    let home = Home::new();
    let (router, _relay) = router(&lan);
    let (alice, bob) = (user(&home, &lan, "alice", 1), user(&home, &lan, "bob", 2));
    for host in [&router, &alice.host, &bob.host] {
        host.filter("input", "iifname lan0 meta length > 1400 drop");
    }
    let (mut of_alice, of_bob) = (alice.start(), bob.start());
    alice.profile.add(&bob.profile, "Bob");
    bob.profile.add(&alice.profile, "Alice");
    let text = "long enough for several segments ".repeat(200);
    of_alice.request(json!({"do": "send", "to": "Bob", "text": text.trim()}));
    of_bob.line("the message", |line| line["message"]["text"] == text.trim());
}
