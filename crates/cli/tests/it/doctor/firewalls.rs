//! Firewalls: local, remote, and cases where the side cannot be determined.

use super::lan::Lan;
use super::people::{alice_and_bob, meet_and_check_healthy};
use super::table::first_line;
use crate::common::Home;

#[test]
#[ignore = "needs network namespaces"]
fn firewall_drop_into_this_machine() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    alice.host.filter("input", "tcp dport 45454 drop");
    let values = [("address", &*alice.host.ip()), ("port", "45454")];
    let line = first_line("firewall drop, incoming", &values);
    alice.wait_for_finding(&line);
    let _node = alice.start();
    alice.wait_for_finding(&line);
    alice.host.let_through();
    alice.recovers();
}

#[test]
#[ignore = "needs network namespaces"]
fn firewall_drop_out_of_this_machine() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    alice.host.filter("output", "oifname lan0 ip daddr 10.77.0.0/24 drop");
    alice.host.filter("output", "oifname lan0 ip6 daddr fe80::/64 drop");
    let _nodes = (alice.start(), bob.start());
    let line = |ip: String| first_line("firewall drop, outgoing", &[("address", &*ip)]);
    alice.wait_for_any_finding(&bob.host.ips().map(line));
    alice.host.let_through();
    alice.recovers();
}

#[test]
#[ignore = "needs network namespaces"]
fn firewall_drop_there_or_here() {
    let lan = Lan::new();
    let home = Home::new();
    let (alice, bob) = alice_and_bob(&home, &lan);
    meet_and_check_healthy(&alice, &bob);
    bob.host.filter("input", "iifname lan0 meta l4proto tcp drop");
    let _nodes = (alice.start(), bob.start());
    let line = |ip: String| {
        let values = [("address", &*ip), ("port", "45454")];
        first_line("firewall drop, on either side", &values)
    };
    alice.wait_for_any_finding(&bob.host.ips().map(line));
    bob.host.let_through();
    alice.recovers();
}
