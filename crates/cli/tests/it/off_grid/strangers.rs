//! A chain of real nodes, in which only neighbours ever share a network.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use tortalk_keys::card::Card;
use tortalk_testkit::hosts::{self, Host};
use tortalk_testkit::namespace;

use super::{accept_request, last_state, texts_in};
use crate::common::{Home, Profile, RunningNode, wait_until};

const LAST: usize = 9;

struct Chain(Vec<(Host, RunningNode)>);

impl Chain {
    fn run(&self, at: usize, script: &str) {
        let mut shell = self.0[at].0.wrap(Path::new("sh"), Command::new("sh").args(["-c", script]));
        assert!(shell.status().unwrap().success(), "{script}");
    }

    /// Joins a computer and the next one by a cable of their own.
    fn plug(&self, at: usize) {
        let peer = self.0[at + 1].1.pid();
        self.run(at, &format!("ip link add wlan{at} type veth peer name wlan{at} netns {peer}"));
        for end in [0, 1] {
            self.run(
                at + end,
                &format!(
                    "ip addr add 10.79.{at}.{}/24 dev wlan{at} && ip link set wlan{at} up",
                    end + 1
                ),
            );
        }
    }

    fn pool(&mut self, at: usize) -> Value {
        self.0[at].1.request(json!({"do": "routes"}))["ok"]["pool"].take()
    }

    fn count(&mut self, at: usize) -> u64 {
        self.pool(at)["wrappers"].as_u64().unwrap()
    }

    /// Waits until a node has more wrappers than `count`, and prepares no further one.
    fn wait_for_own(&mut self, at: usize, count: u64) {
        wait_until("a new wrapper", || self.count(at) > count && self.pool(at)["preparing"] == 0);
    }

    /// Brings up one hop after the other, each until its two pools agree.
    fn pass(&mut self, hops: impl Iterator<Item = usize>) {
        for at in hops {
            let least = self.count(at).min(self.count(at + 1));
            self.plug(at);
            wait_until("the exchange", || {
                let counts = [self.count(at), self.count(at + 1)];
                counts[0] == counts[1] && counts[0] > least
            });
            self.run(at, &format!("ip link del wlan{at}"));
            wait_until("the end of the links", || {
                [at, at + 1].iter().all(|at| self.pool(*at)["neighbours"] == 0)
            });
        }
    }
}

fn public_keys(profile: &Profile<'_>) -> [[u8; 32]; 3] {
    let text = profile.run(&["contacts", "export-card"]).ok().stdout.replace('\n', "");
    let card = Card::parse(&data_encoding::BASE64.decode(text.as_bytes()).unwrap()).unwrap();
    [
        *card.identity().as_bytes(),
        *card.intro_mailbox().as_bytes(),
        *card.contact_mailbox().unwrap().as_bytes(),
    ]
}

// req: WRP-05, WRP-07
#[test]
#[ignore = "needs network namespaces"]
fn texts_and_receipts_cross_eight_strangers_one_hop_at_a_time() {
    if !namespace::is_inside() {
        return namespace::run(
            "off_grid::strangers::texts_and_receipts_cross_eight_strangers_one_hop_at_a_time",
        );
    }
    hosts::set_routing(false);
    let home = Home::new();
    let people = Vec::from_iter((0..=LAST).map(|at| home.profile(&format!("P{at}"))));
    let start = |(at, profile): (usize, &Profile<'_>)| {
        let visibility = if at % 2 == 0 { "contacts" } else { "everyone" };
        let settings =
            format!("[user]\nusername = \"P{at}\"\n[network]\nvisibility = \"{visibility}\"\n");
        fs::write(profile.dir.join("settings.toml"), settings).unwrap();
        let host = Host::start(at as u8 + 1, "eth0");
        let node = RunningNode::start(
            host.wrap(env!("CARGO_BIN_EXE_tortalk").as_ref(), &profile.command(&["run", "--json"])),
        );
        assert_eq!(profile.json(&["carry", "on"])[0]["on"], true);
        (host, node)
    };
    let (mut chain, ana, ben) =
        (Chain(people.iter().enumerate().map(start).collect()), &people[0], &people[LAST]);
    (0..=LAST).for_each(|at| chain.wait_for_own(at, 0));

    chain.pass(0..LAST);
    let count = chain.count(LAST);
    ben.run(&["add", &ana.address()]).ok();
    chain.wait_for_own(LAST, count + 1);
    chain.pass((0..LAST).rev());
    let count = chain.count(0);
    accept_request(ana);
    ana.run(&["send", "--wait", "0", "P9", "across the town"]).ok();
    chain.wait_for_own(0, count + 2);
    let count = chain.count(0);
    chain.pass(0..LAST);
    assert_eq!(texts_in(ben, "P0").pop().unwrap(), "across the town");
    assert_eq!(last_state(ana, "P9"), "queued", "no carrier's word counts");
    chain.wait_for_own(LAST, count);
    chain.pass((0..LAST).rev());
    assert_eq!(last_state(ana, "P9"), "delivered");

    (0..LAST).for_each(|at| chain.plug(at));
    ben.run(&["send", "--wait", "0", "P0", "and back at once"]).ok();
    wait_until("the receipt", || last_state(ben, "P0") == "delivered");
    ana.run(&["groups", "create", "Town", "P9"]).ok();
    wait_until("the invitation", || !ben.json(&["groups"]).is_empty());
    ben.run(&["groups", "accept", "Town"]).ok();
    ben.run(&["send", "--wait", "0", "group:Town", "in the group"]).ok();
    wait_until("the group's text", || {
        texts_in(ana, "group:Town").iter().any(|text| text == "in the group")
    });

    assert_eq!(chain.pool(4)["neighbours"], 2);
    let status = people[4].run(&["status"]).ok().stdout;
    assert!(status.contains("for everyone") && !status.contains("not carrying"), "{status}");

    // A pool is stored as it is received, so a key in any wrapper would be in these files.
    let keys = [public_keys(ana), public_keys(ben)].concat();
    for (at, carrier) in people.iter().enumerate().take(LAST).skip(1) {
        assert!(chain.count(at) > count);
        chain.0[at].1.stop();
        for bytes in carrier.files().into_values() {
            assert!(
                !bytes.windows(32).any(|window| keys.iter().any(|key| key == window)),
                "carrier {at}"
            );
        }
    }
}
