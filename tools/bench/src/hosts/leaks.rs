//! Verifies that with Safety on, a host sends traffic only to Tor, whatever happens.
//!
//! The node is configured with everything that could leak: beacons, mDNS, a clearnet relay by host
//! name, and static peers. All outgoing packets are captured from before the node starts until
//! after it exits. A control run with Safety off first shows that the capture works.
//!
//! It then checks that Tor invites ([`tor_invite`]) and direct links ([`nat::privacy`]) reveal
//! nothing without consent.

use std::path::Path;
use std::time::{Duration, SystemTime};

use clap::Args;
use serde_json::{Value, json};

use super::super::child::{Profile, exchange_cards, wait_registered_by_key};
use super::super::relay::{Relay, RelayBuild};
use super::super::{Build, Problem, argument, namespace, scratch};
use super::capture::{Capture, OutgoingPackets};
use super::safety::TOR_TIMEOUT;
use super::tor::{
    IsolatedHost, TOR_START_TIMEOUT as TOR_PATIENCE, TorTestbed, wait_for_tor, wait_tor_working,
};
use super::{Host, calls, nat, tor_invite};

#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// Long enough for beacons, the next peer query and another relay attempt.
const OBSERVATION_TIME: Duration = Duration::from_secs(8);

/// Settings with everything that could expose a user.
const LEAK_PRONE_SETTINGS: &str = "[network]\n\
    peers = [\"peer.example:45454\", \"10.77.1.99:45454\", \"198.51.100.7:45454\"]\n\
    [[relays]]\nurl = \"https://relay.example:8443\"\n\
    [[relays]]\nurl = \"https://198.51.100.8:8443\"\n";

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay) = (options.build.program()?, options.relay.program()?);
    let (binary, relay_binary) = (argument(&program.path), argument(&relay));
    let again = ["leaks", "--binary", &binary, "--relay-binary", &relay_binary].map(str::to_owned);
    namespace::enter(&again, "")?;
    let folder = scratch("leaks")?;
    let mut stage = TorTestbed::new(program, folder.path())?;
    // Use a separate host for the control run, because the kernel keeps sending for a while after
    // its node exits.
    let [compared, alone] = [stage.host()?, stage.host()?];
    LeakTest { stage: &stage, alone: &compared }.control()?;
    let mut holds = true;
    let watch = LeakTest { stage: &stage, alone: &alone };
    let cases: [(&str, Case<'_>); 6] = [
        ("Safety on, Tor works", LeakTest::healthy),
        ("Tor is killed repeatedly", LeakTest::killed),
        ("Tor hangs", LeakTest::hung),
        ("no Tor, and another service on its port", LeakTest::wrong_listener),
        ("an interface comes up late", LeakTest::late_interface),
        ("Safety switched on while links are up", LeakTest::switched_on),
    ];
    for (what, case) in cases {
        let left = case(&watch)?;
        holds &= watch.report(what, &left);
    }
    let left = watch.direct_link_requested(&compared.host, &relay)?;
    holds &= watch.report("a contact asks for a direct link, calls and is called", &left);
    holds &= watch.report(
        "a Tor invite is used with Safety on",
        &tor_invite::run(&stage, &alone.host, &compared.host)?,
    );
    // This makes the namespace forward packets, so it comes last.
    let internet = nat::Internet::start(stage.program.clone(), &relay, folder.path())?;
    Ok(nat::privacy::run(&internet) && holds)
}

type Case<'a> = fn(&LeakTest<'a>) -> Result<OutgoingPackets, Problem>;

struct LeakTest<'a> {
    stage: &'a TorTestbed<'a>,
    alone: &'a IsolatedHost,
}

impl LeakTest<'_> {
    fn report(&self, what: &str, left: &OutgoingPackets) -> bool {
        let OutgoingPackets { to_tor, refusals, elsewhere } = left;
        let count = elsewhere.len();
        self.stage.log(&format!(
            "{what}: {to_tor} packets to Tor, {refusals} rejections by the OS, {count} elsewhere"
        ));
        for line in elsewhere.iter().take(10) {
            println!("            {line}");
        }
        elsewhere.is_empty()
    }

    fn host(&self) -> &Host {
        &self.alone.host
    }

    fn profile(&self, name: &str, safety: bool, more: &str) -> Result<Profile, Problem> {
        let settings = format!("[server]\nsafety_mode = {safety}\n{more}{LEAK_PRONE_SETTINGS}");
        self.stage.profile(name, &settings)
    }

    /// Control run: checks that the capture sees the traffic of a node with Safety off.
    fn control(&self) -> Result<(), Problem> {
        let profile = self.profile("control", false, "")?;
        let mut capture = Capture::start(self.host())?;
        let node = self.stage.run(&profile, self.host())?;
        std::thread::sleep(OBSERVATION_TIME);
        node.stop()?;
        let count = capture.collect()?.elsewhere.len();
        self.stage.log(&format!("Safety off, for comparison: {count} packets"));
        if count == 0 {
            return Err("the capture shows no packets from an active node".to_owned());
        }
        Ok(())
    }

    fn healthy(&self) -> Result<OutgoingPackets, Problem> {
        let profile = self.profile("healthy", true, "")?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        wait_tor_working(&mut node)?;
        std::thread::sleep(OBSERVATION_TIME);
        node.stop()?;
        require_tor_traffic(capture.collect()?)
    }

    fn killed(&self) -> Result<OutgoingPackets, Problem> {
        let profile = self.profile("killed", true, "")?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        for _ in 0..3 {
            wait_tor_working(&mut node)?;
            self.stage.signal_tor(self.host(), &profile.dir, "KILL")?;
            wait_for_tor(&mut node, |state| state != "working")?;
        }
        wait_tor_working(&mut node)?;
        node.stop()?;
        require_tor_traffic(capture.collect()?)
    }

    fn hung(&self) -> Result<OutgoingPackets, Problem> {
        let profile = self.profile("hung", true, "")?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        wait_tor_working(&mut node)?;
        self.stage.signal_tor(self.host(), &profile.dir, "STOP")?;
        std::thread::sleep(OBSERVATION_TIME);
        node.stop()?;
        require_tor_traffic(capture.collect()?)
    }

    fn wrong_listener(&self) -> Result<OutgoingPackets, Problem> {
        let socks = "tor_socks = \"socks5h://127.0.0.1:9050\"\n";
        let profile = self.profile("wrong", true, socks)?;
        let _other = self.host().serve_web(9050)?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        let safety = wait_for_tor(&mut node, |state| state == "missing")?;
        if safety["tor"]["missing"] != "not_tor" {
            return Err(format!("the service on Tor's port is not identified: {}", safety["tor"]));
        }
        std::thread::sleep(OBSERVATION_TIME);
        node.stop()?;
        capture.collect()
    }

    fn late_interface(&self) -> Result<OutgoingPackets, Problem> {
        let profile = self.profile("late", true, "")?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        wait_tor_working(&mut node)?;
        // Disable IPv6, whose initial packets come from the kernel.
        self.host().add_interface("late0")?;
        self.host().shell(
            "sysctl -qw net.ipv6.conf.late0.disable_ipv6=1 && \
             ip addr add 10.77.200.1/24 dev late0 && ip link set late0 up",
        )?;
        std::thread::sleep(OBSERVATION_TIME);
        node.stop()?;
        require_tor_traffic(capture.collect()?)
    }

    /// Switches Safety on while a nearby peer is linked and a relay is being dialled.
    fn switched_on(&self) -> Result<OutgoingPackets, Problem> {
        let profile = self.profile("switched", false, "")?;
        let mut neighbour_host = Host::new()?;
        neighbour_host.join(&self.alone.bridge, 2)?;
        let neighbour = self.stage.profile("neighbour", "[network]\nmdns = false\n")?;
        let theirs = self.stage.run(&neighbour, &neighbour_host)?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&profile, self.host())?;
        node.wait_for("a link", |line| line["event"] == "peer_up")?;
        node.request(json!({"do": "set_safety", "on": true}))?;
        let on = |line: &Value| line["event"] == "safety" && line["on"] == true;
        node.wait_within(TOR_PATIENCE, "Safety to be on", on)?;
        let is_on = SystemTime::now();
        wait_tor_working(&mut node)?;
        std::thread::sleep(OBSERVATION_TIME);
        let mut left = capture.collect()?;
        let before = left.forget_before(is_on);
        self.stage.log(&format!("{before} packets were sent before Safety was shown as on"));
        node.stop()?;
        theirs.stop()?;
        require_tor_traffic(left)
    }

    /// A contact with Safety off asks for a direct link, to which the user has always consented.
    /// Then each calls the other.
    fn direct_link_requested(
        &self,
        remote: &Host,
        relay: &Path,
    ) -> Result<OutgoingPackets, Problem> {
        let folder = self.stage.folder.join("relay");
        let mut relay = Relay::init_onion(relay, &folder, remote.wrapper())?;
        self.stage.join_tor(&folder)?;
        relay.start()?;
        let common = format!("[network]\nstun = [\"11.0.0.1:3478\"]\n{}", relay.settings());
        let own =
            self.stage.profile("asked", &format!("[server]\nsafety_mode = true\n{common}"))?;
        let mut capture = Capture::start(self.host())?;
        let mut node = self.stage.run(&own, self.host())?;
        let mut contact = self.stage.run(&self.stage.profile("asking", &common)?, remote)?;
        for node in [&mut node, &mut contact] {
            node.wait_within(TOR_TIMEOUT, "the relay", |line| line["event"] == "relay_up")?;
            wait_registered_by_key(node, &relay.key)?;
        }
        exchange_cards((&mut node, "other"), (&mut contact, "other"))?;
        node.request(json!({"do": "set_direct_consent", "who": "other", "consent": "always"}))?;
        contact.request(json!({"do": "connect", "who": "other"}))?;
        // The request is deposited before this text.
        contact.request(json!({"do": "send", "to": "other", "text": "hello"}))?;
        node.wait_within(TOR_TIMEOUT, "the text", |line| line["event"] == "received")?;
        std::thread::sleep(OBSERVATION_TIME);
        let link = contact.request(json!({"do": "direct_link", "who": "other"}))?;
        if link["link"]["state"] != "waiting" {
            return Err(format!("the request was answered with Safety on: {link}"));
        }
        calls::ring(&mut contact, &mut node)?;
        calls::talk(&mut contact, &mut node, "tor")?;
        calls::hang_up(&mut node, &mut contact)?;
        calls::ring(&mut node, &mut contact)?;
        calls::talk(&mut node, &mut contact, "tor")?;
        node.stop()?;
        contact.stop()?;
        require_tor_traffic(capture.collect()?)
    }
}

/// Fails if nothing was sent to a working Tor, since the test would then be vacuous.
fn require_tor_traffic(left: OutgoingPackets) -> Result<OutgoingPackets, Problem> {
    if left.to_tor == 0 {
        return Err("nothing was sent to Tor, so the run is inconclusive".to_owned());
    }
    Ok(left)
}
