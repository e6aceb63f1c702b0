//! Safety tests with a real Tor started by torTalk, in a private Tor network on this host.

use std::fs;

use tortalk_testkit::tor_network::TorNetwork;

use crate::common::Home;

#[test]
#[ignore = "slow: a Tor network"]
fn a_real_tor_is_started_waited_for_and_ended() {
    let network = TorNetwork::shared();
    let home = Home::new();
    let profile = home.profile("p");
    fs::create_dir(profile.dir.join("tor")).unwrap();
    fs::write(profile.dir.join("tor/torrc.more"), network.torrc()).unwrap();
    let mut node = profile.start();
    let said = profile.run(&["safety", "on"]).ok().stdout;
    let lines: Vec<&str> = said.lines().collect();
    assert_eq!(
        lines.last(),
        Some(&"Safety is on: your IP address is hidden outside the local network"),
        "{said}"
    );
    assert!(lines.len() > 2 && lines.iter().any(|line| line.contains(" until Tor is ready (")));
    let said = profile.run(&["safety"]).ok().stdout;
    assert!(said.contains("\nTor         working, started by torTalk\n"), "{said}");
    let said = profile.run(&["safety", "off"]).ok().stdout;
    assert!(said.ends_with("Safety is off: relays may see your IP address\n"), "{said}");
    let safety = |what: &str, on: bool, tor: &str| {
        node.line(what, |line| {
            line["event"] == "safety" && line["on"] == on && line["tor"]["state"] == tor
        })
    };
    safety("Safety with Tor", true, "working");
    safety("the end of Tor", false, "off");
    assert_eq!(node.stop(), Some(0));
}
