//! Network failures.

use super::lan::Lan;
use super::people::{Person, alice_and_bob, meet, meet_and_check_healthy, wait_for_clocks};
use super::table::first_line;
use crate::common::Home;

#[test]
#[ignore = "needs network namespaces"]
fn multicast_dropped_on_this_machine() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    alice.host.filter("input", "iifname lan0 udp dport 54545 drop");
    let line = first_line("multicast dropped, on this machine", &[("interface", "lan0")]);
    // The same with and without a running node.
    alice.wait_for_finding(&line);
    let _node = alice.start();
    alice.wait_for_finding(&line);
    alice.host.let_through();
    alice.recovers();
}

#[test]
#[ignore = "needs network namespaces"]
fn multicast_is_not_probed_by_a_hidden_user() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    // Only a probe can notice this filter.
    alice.host.filter("input", "iifname lan0 udp dport 54545 drop");
    let line = first_line("multicast dropped, on this machine", &[("interface", "lan0")]);
    alice.wait_for_finding(&line);
    alice.settings("[network]\nvisibility = \"nobody\"\n");
    alice.is_healthy();
    let _node = alice.start();
    alice.is_healthy();
}

#[test]
#[ignore = "slow: the doctor waits half a minute for beacons"]
fn multicast_dropped_on_the_network() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    lan.drop_multicast();
    bob.settings("[network]\ntcp_port = 45454\n");
    alice.settings(&format!("[network]\npeers = [\"{}:45454\"]\n", bob.host.ip()));
    // Alice dials once at startup, and then not for half a minute.
    let mut of_bob = bob.start();
    let mut of_alice = alice.start();
    wait_for_clocks(&mut of_alice, 1);
    let line = |ip: String| {
        let values = [("address", &*ip), ("interface", "lan0")];
        first_line("multicast dropped, on the network", &values)
    };
    alice.wait_for_any_finding(&bob.host.ips().map(line));
    lan.let_through();
    // A starting node sends beacons immediately; a running one may not for half a minute.
    assert_eq!(of_bob.stop(), Some(0));
    let _of_bob = bob.start();
    alice.recovers();
    drop(of_alice);
}

#[test]
#[ignore = "needs network namespaces"]
fn no_interface() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.is_healthy();
    alice.host.unplug();
    let line = first_line("no interface", &[]);
    alice.wait_for_finding(&line);
    let node = alice.start();
    alice.wait_for_finding(&line);
    alice.host.plug_in();
    alice.recovers();
    drop(node);
    alice.is_healthy();
    alice.host.unplug();
    alice.host.shell(
        "ip link add wg0 type veth peer name veth9; ip addr add 10.78.0.1/24 dev wg0; \
         ip link set wg0 up; ip link set veth9 up",
    );
    alice.wait_for_finding(&first_line("only tunnel interfaces", &[("interfaces", "veth9, wg0")]));
    alice.host.plug_in();
    alice.recovers();
}

#[test]
#[ignore = "needs network namespaces"]
fn client_isolation() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    lan.isolate();
    let _nodes = (alice.start(), bob.start());
    let line =
        |ip: String| first_line("client isolation", &[("addresses", &*ip), ("interface", "lan0")]);
    alice.wait_for_any_finding(&bob.host.ips().map(line));
    lan.let_through();
    alice.recovers();
}

/// The summary while a contact request has no route.
const UNMET: &str = "no problems found on this computer, but messages may not reach every contact";

/// Having no neighbours is not reported as a failure.
#[test]
#[ignore = "needs network namespaces"]
fn nobody_is_there() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    let _node = alice.start();
    alice.wait_for_finding(UNMET);
    // Nor is having one neighbour that left silently.
    let mut of_bob = bob.start();
    wait_for_clocks(&mut of_bob, 1);
    alice.profile.run(&["send", "Bob", "hello"]).ok();
    of_bob.signal(rustix::process::Signal::KILL);
    of_bob.wait();
    alice.is_healthy();
    let mut of_bob = bob.start();
    wait_for_clocks(&mut of_bob, 1);
    alice.is_healthy();
}

/// The baseline of the other tests: two hosts with nothing blocking them.
#[test]
#[ignore = "needs network namespaces"]
fn a_healthy_network() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    alice.wait_for_finding(UNMET);
    let _nodes = meet(&alice, &bob);
    alice.is_healthy();
    bob.is_healthy();
}

#[test]
#[ignore = "needs network namespaces"]
fn only_the_loopback_interface_is_selected() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.settings("[network]\ninterfaces = [\"lo\"]\n");
    let _node = alice.start();
    let report = alice.doctor().stdout;
    assert!(report.contains("only the loopback interface is selected"), "{report}");
}
