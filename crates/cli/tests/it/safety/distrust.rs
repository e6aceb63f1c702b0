//! `tortalk safety distrust` while no node is running.

use tortalk_node::Settings;

use crate::common::Home;
use crate::doctor::lan::Lan;
use crate::doctor::people::Person;

#[test]
#[ignore = "needs network namespaces"]
fn a_network_is_distrusted_without_a_node_and_without_a_packet() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.settings(
        "[network]\ntrusted = [\"lan0 02:00:00:00:00:01\", \"lan0 02:00:00:00:00:02\", \
         \"lan0 02:00:00:00:00:03\"]\n[server]\nsafety_mode = true\n",
    );
    alice.host.shell(
        "ip route add default via 10.77.0.254; \
         ip neigh add 10.77.0.254 lladdr 02:00:00:00:00:02 dev lan0",
    );
    alice.host.wait_until_up();
    alice.host.filter("output", "meta l4proto { tcp, udp } counter");
    let distrust = |name: &str| alice.host.run(&alice.profile, &["safety", "distrust", name]);
    let trusted = || {
        let settings = Settings::load(&alice.profile.dir.join("settings.toml")).unwrap();
        settings.network.trusted.iter().map(ToString::to_string).collect::<Vec<_>>()
    };
    assert!(distrust("lan0").ok().stdout.starts_with("The network on lan0 is not trusted"));
    assert_eq!(trusted(), ["lan0 02:00:00:00:00:01", "lan0 02:00:00:00:00:03"]);
    alice.host.shell("nft list table inet t | grep -q 'packets 0 '");

    // Away from both remaining networks, the interface does not say which one is meant.
    alice.host.unplug();
    let refused = distrust("lan0");
    assert!(refused.stderr.contains("name one of \"lan0 02:00:00:00:00:01\", "), "{refused:?}");
    distrust("02:00:00:00:00:03").ok();
    assert_eq!(trusted(), ["lan0 02:00:00:00:00:01"]);
    distrust("lan0").ok();
    assert_eq!(trusted(), [""; 0]);
    assert!(distrust("lan0").stderr.contains("`lan0` is not connected to a network"));
}

#[test]
fn the_help_names_both_ways_to_give_a_network() {
    let help = Home::new().run(&["safety", "distrust", "--help"]).ok().stdout;
    assert!(help.contains("network interface") && help.contains("MAC address"), "{help}");
}
