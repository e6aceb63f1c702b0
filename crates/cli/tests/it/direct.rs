//! The commands for direct links. `cargo xtask show nat` has the routers; here one host has a
//! public address, in a namespace.

use std::process::Stdio;

use serde_json::Value;
use tortalk_testkit::namespace;

use crate::chat::{Chat, Terminal};
use crate::common::{Home, Outcome, Profile, RunningNode, linked, wait_for_exit, wait_until};
use crate::relay_program::RelayProcess;
use crate::relays::TestRelay;

const EXPOSURE: &str = "Bob will see your IP address and approximate location.";

fn link(profile: &Profile<'_>) -> Value {
    profile.json(&["direct"]).remove(0)
}

fn wait_for_state(profile: &Profile<'_>, state: &str) {
    wait_until(state, || link(profile)["state"] == state);
}

/// Returns two running contacts who reach each other only through the relays at these URLs.
fn remote_contacts<'h>(home: &'h Home, urls: [&str; 2]) -> ([Profile<'h>; 2], [RunningNode; 2]) {
    let [alice, bob] = [("alice", urls[0]), ("bob", urls[1])].map(|(name, url)| {
        let profile = home.profile(name);
        let without_relay = profile.address().len();
        profile.settings(&format!("[[relays]]\nurl = \"{url}\"\n"));
        let node = profile.start();
        wait_until("the invite names the relay", || profile.address().len() > without_relay);
        (profile, node)
    });
    alice.0.add(&bob.0, "Bob");
    bob.0.add(&alice.0, "Alice");
    wait_for_state(&alice.0, "idle");
    wait_for_state(&bob.0, "idle");
    ([alice.0, bob.0], [alice.1, bob.1])
}

// req: NAT-01, NAT-18, NAT-22, NAT-24
#[test]
#[ignore = "slow: needs the relay's binary"]
fn a_link_needs_both_consents_on_the_current_route() {
    if !namespace::is_inside() {
        return namespace::run("direct::a_link_needs_both_consents_on_the_current_route");
    }
    namespace::ip(&["addr", "add", "11.0.0.1/32", "dev", "ta0"]);
    namespace::ip(&["route", "add", "default", "dev", "ta0", "src", "11.0.0.1"]);
    let (home, alices_relay) = (Home::new(), TestRelay::start());
    let bobs_relay = RelayProcess::start(&home, &["--stun-listen", "127.0.0.1:0"]);
    let ([alice, bob], _nodes) = remote_contacts(&home, [&alices_relay.url(), &bobs_relay.url]);

    alice.run(&["connect", "Bob"]).fails(64, &format!("{EXPOSURE} Add --yes to agree"));
    let (mut terminal, mut declining) = Terminal::run(alice.command(&["connect", "Bob"]));
    terminal.shows(EXPOSURE);
    terminal.types(b"\n");
    assert_eq!(wait_for_exit(&mut declining), Some(0));
    assert_eq!(link(&alice)["state"], "idle");

    let chat = Chat::start(bob.command(&["chat", "Alice"]));
    assert_eq!(alice.run(&["connect", "Bob", "--yes", "--wait", "1"]).code, Some(6));
    chat.shows("Alice: asks for a direct link, which shows them your IP address");
    let mut waiting = alice.command(&["connect", "Bob", "--yes"]);
    let waiting = waiting.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    assert_eq!(bob.json(&["connect", "Alice", "--yes"])[0]["state"], "up");
    assert!(Outcome::wait_for(waiting).ok().stdout.ends_with("over the internet is up\n"));
    // Alice is connected to Bob's relay, but must not ask it for her address.
    assert_eq!([&link(&alice)["own_nat"], &link(&bob)["own_nat"]], ["no_server", "unknown"]);
    let status = alice.run(&["status"]).ok().stdout;
    assert!(status.contains("direct      Bob: direct link over the internet is up"), "{status}");
    assert!(alice.run(&["doctor"]).stdout.contains("a direct link to Bob is up"));

    // A VPN is switched off, and only the route changes.
    let route_from = |source| {
        namespace::ip(&["route", "replace", "default", "dev", "ta0", "src", source]);
    };
    route_from("10.77.0.1");
    wait_for_state(&alice, "idle");
    wait_for_state(&bob, "idle");
    alice.run(&["connect", "Bob", "--yes", "--wait", "0"]).ok();
    wait_for_state(&bob, "asked");
    route_from("11.0.0.1");
    bob.run(&["connect", "Alice", "--yes", "--wait", "0"]).ok();
    wait_for_state(&alice, "idle");
    assert_eq!(link(&bob)["state"], "waiting", "Alice has sent no offer");
    alice.run(&["connect", "Bob", "--yes"]).ok();

    bob.run(&["direct", "Alice", "never"]).ok();
    wait_for_state(&alice, "idle");
    let refusal = "Alice: no direct link possible: your setting for this contact is `never`";
    bob.run(&["connect", "Alice", "--yes"]).fails(1, refusal);
}

#[test]
#[ignore = "slow: waits for the probes to time out"]
fn a_failure_is_explained() {
    if !namespace::is_inside() {
        return namespace::run("direct::a_failure_is_explained");
    }
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob], _nodes) = remote_contacts(&home, [&relay.url(), &relay.url()]);
    bob.run(&["direct", "Alice", "always"]).ok();
    alice.run(&["connect", "Bob", "--yes"]).fails(
        1,
        "Bob: no direct link, so relays are used: the routers allowed no connection (your side: no \
         STUN server, or one that sees only a private address; their side: no STUN server, or one \
         that sees only a private address)",
    );
    assert_eq!(alice.json(&["status"])[0]["direct_links"][0]["reason"], "no_path");
    let doctor = alice.run(&["doctor"]).stdout;
    assert!(doctor.contains("no STUN server has seen a public address of yours"), "{doctor}");
    alice.run(&["send", "Bob", "by relay", "--wait", "60"]).ok();

    drop(relay);
    wait_until("the relay is down", || alice.json(&["relays"])[0]["state"] != "up");
    let outcome = alice.run(&["connect", "Bob", "--yes", "--wait", "1"]);
    assert!(outcome.stderr.contains("none of your relays is reachable"), "{outcome:?}");
}

// req: NAT-29, NAT-30
#[test]
fn a_request_leaves_the_screen_when_it_is_withdrawn_or_its_command_ends() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let ([alice, bob], [of_alice, _of_bob]) = remote_contacts(&home, [&relay.url(), &relay.url()]);
    alice.run(&["connect", "Bob", "--yes", "--wait", "0"]).ok();
    wait_for_state(&bob, "asked");
    alice.run(&["disconnect", "Bob"]).ok();
    wait_for_state(&bob, "idle");

    drop(of_alice);
    let mut waiting = alice.command(&["connect", "Bob", "--yes"]).spawn().unwrap();
    wait_for_state(&bob, "asked");
    let pid = rustix::process::Pid::from_child(&waiting);
    rustix::process::kill_process(pid, rustix::process::Signal::INT).unwrap();
    assert_eq!(wait_for_exit(&mut waiting), Some(1));
    wait_for_state(&bob, "idle");
}

#[test]
fn the_setting_is_kept_and_a_local_link_needs_no_consent() {
    let home = Home::new();
    let (alice, _bob, mut of_alice, _of_bob) = linked(&home);
    assert_eq!(alice.json(&["connect", "Bob"])[0]["state"], "linked");
    assert!(alice.run(&["direct", "bob", "ALWAYS"]).ok().stdout.contains(EXPOSURE));
    assert_eq!(of_alice.stop(), Some(0));
    assert_eq!(link(&alice)["consent"], "always");
    assert_eq!(alice.run(&["direct", "Carol", "never"]).code, Some(5));
}
