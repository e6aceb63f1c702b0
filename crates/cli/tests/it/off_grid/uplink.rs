//! One computer shares its internet. The test's namespace is that internet.

mod guards;

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tortalk_errands::Errand;
use tortalk_keys::card::Card;
use tortalk_model::limits::pool::WORK_MIN;
use tortalk_model::wrapper::{PackReader, Wrapper};
use tortalk_testkit::hosts::{self, Host};
use tortalk_testkit::namespace::{self, ip};

use super::{bundle, last_state, texts_in};
use crate::common::{ChildGuard, Home, Outcome, Profile, RunningNode, wait_until};
use crate::groups::{GROUP, join, wait_for_text};
use crate::relay_program::relay_program;
use crate::released_build::{NEWEST, import_cards, released_program};

/// It looks public, and exists only in the test's namespace.
const RELAY_IP: &str = "11.0.0.1";
const RELAY: &str = "11.0.0.1:8443";

fn start_on(host: &Host, profile: &Profile<'_>) -> RunningNode {
    let command = profile.command(&["run", "--json"]);
    RunningNode::start(host.wrap(command.get_program().as_ref(), &command))
}

fn shell(host: &Host, script: &str) -> String {
    Outcome::of(host.wrap(Path::new("sh"), Command::new("sh").args(["-c", script]))).ok().stdout
}

fn routes(node: &mut RunningNode) -> Value {
    node.request(json!({"do": "routes"}))["ok"].take()
}

/// Returns the relay, and its entry for the settings.
fn start_relay(home: &Home) -> (ChildGuard, String) {
    ip(&["addr", "add", RELAY_IP, "dev", "lo"]);
    let mut openssl = Command::new("openssl");
    openssl.current_dir(home.path()).args(["req", "-x509", "-newkey", "ed25519", "-nodes"]);
    openssl.args(["-subj", "/CN=relay", "-addext", &format!("subjectAltName=IP:{RELAY_IP}")]);
    openssl.args(["-keyout", "key.pem", "-out", "cert.pem"]);
    assert!(openssl.output().unwrap().status.success());
    let relay = |arguments: &[&str]| home.command_of(&relay_program(), arguments);
    Outcome::of(relay(&["init", "--data", "relay"])).ok();
    let key = Outcome::of(relay(&["key", "--data", "relay"])).ok().stdout;
    let mut run = relay(&["run", "--data", "relay", "--listen", RELAY]);
    run.args(["--tls-cert", "cert.pem", "--tls-key", "key.pem"]).stdout(Stdio::piped());
    let mut child = run.spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);
    assert!(lines.any(|line| line.starts_with("listening ")));
    let key = key.split_whitespace().last().unwrap();
    (ChildGuard(child), format!("[[relays]]\nurl = \"https://{RELAY}\"\nkey = \"{key}\"\n"))
}

fn card_of(profile: &Profile<'_>) -> Card {
    let text = profile.run(&["contacts", "export-card"]).ok().stdout.replace('\n', "");
    Card::parse(&data_encoding::BASE64.decode(text.as_bytes()).unwrap()).unwrap()
}

/// Returns the wrappers that a computer carries, as it writes them to a stick.
fn pool_of(profile: &Profile<'_>) -> Vec<Wrapper> {
    let stick = tempfile::tempdir().unwrap();
    bundle(profile, stick.path());
    let files = fs::read_dir(stick.path().join("tortalk-bundle")).unwrap();
    let mut files = files.map(|entry| entry.unwrap().path());
    let pool = files.find(|path| path.extension().unwrap() == "pool").unwrap();
    PackReader::of_pool(WORK_MIN).push(&fs::read(pool).unwrap())
}

/// Ben, two strangers and the uplink, in that order.
struct Town(Vec<(Host, RunningNode)>);

impl Town {
    fn pool(&mut self, at: usize) -> Value {
        routes(&mut self.0[at].1)["pool"].take()
    }

    /// Joins a computer and the next one by a cable, until their pools agree.
    fn meet(&mut self, at: usize) {
        let peer = self.0[at + 1].1.pid();
        shell(
            &self.0[at].0,
            &format!("ip link add wlan{at} type veth peer name wlan{at} netns {peer}"),
        );
        for end in [0, 1] {
            let address = format!("10.79.{at}.{}/24", end + 1);
            let script = format!("ip addr add {address} dev wlan{at} && ip link set wlan{at} up");
            shell(&self.0[at + end].0, &script);
        }
        let mut agreements = 0;
        wait_until("the exchange", || {
            let pools = [self.pool(at), self.pool(at + 1)];
            let is_idle =
                pools.iter().all(|pool| pool["neighbours"] == 1 && pool["preparing"] == 0);
            let agrees = is_idle && pools[0]["wrappers"] == pools[1]["wrappers"];
            agreements = if agrees { agreements + 1 } else { 0 };
            agreements > 10
        });
        shell(&self.0[at].0, &format!("ip link del wlan{at}"));
        wait_until("the end of the links", || {
            [at, at + 1].iter().all(|at| self.pool(*at)["neighbours"] == 0)
        });
    }

    /// Lets people walk to the uplink and back, one hop at a time, until `is_done` holds.
    fn walk_until(&mut self, what: &str, mut is_done: impl FnMut() -> bool) {
        for at in [0, 1, 2, 2, 1].into_iter().cycle().take(60) {
            self.meet(at);
            if is_done() {
                return;
            }
        }
        panic!("{what} did not arrive: {}, {}", routes(&mut self.0[0].1), routes(&mut self.0[3].1));
    }
}

#[test]
#[ignore = "needs network namespaces and openssl"]
fn one_stick_takes_a_text_abroad_while_neither_computer_runs() {
    if !namespace::is_inside() {
        return namespace::run(
            "off_grid::uplink::one_stick_takes_a_text_abroad_while_neither_computer_runs",
        );
    }
    let home = Home::new();
    let (_relay, relay_entry) = start_relay(&home);
    let [ben, sister, uplink] = ["ben", "sister", "uplink"].map(|name| home.profile(name));
    [&ben, &sister].iter().for_each(|one| one.settings(&relay_entry));
    let (mut at_home, _abroad) = (ben.start(), sister.start());
    wait_until("the mailboxes", || {
        [&ben, &sister].iter().all(|one| !card_of(one).contact().unwrap().relays.is_empty())
    });
    import_cards(&ben, &sister);
    at_home.stop();
    ben.run(&["neighbours", "on"]).ok();
    uplink.run(&["uplink", "on", "--relay", RELAY]).ok();

    let (cut_off, shared) = (Host::start(1, "eth0"), Host::start(2, "eth0"));
    ip(&["link", "del", "to1"]);
    let run_on = |host: &Host, profile: &Profile<'_>, arguments: &[&str]| {
        let command = profile.command(arguments);
        Outcome::of(host.wrap(command.get_program().as_ref(), &command)).stdout
    };
    run_on(&cut_off, &ben, &["send", "--wait", "0", "sister", "we are safe"]);
    let stick = tempfile::tempdir().unwrap();
    for (host, profile) in [(&cut_off, &ben), (&shared, &uplink)] {
        let said = run_on(host, profile, &["--json", "bundle", stick.path().to_str().unwrap()]);
        assert_eq!(serde_json::from_str::<Value>(&said).unwrap()["pool"]["is_unfinished"], false);
    }
    wait_until("the text", || texts_in(&sister, "ben") == ["we are safe"]);
}

// req: ERD-16, ERD-20, ERD-29
#[test]
#[ignore = "needs network namespaces, openssl and a build of the released commit"]
fn ben_and_his_sister_write_through_two_strangers_and_an_uplink() {
    if !namespace::is_inside() {
        return namespace::run(
            "off_grid::uplink::ben_and_his_sister_write_through_two_strangers_and_an_uplink",
        );
    }
    hosts::set_routing(false);
    let home = Home::new();
    let (_relay, relay_entry) = start_relay(&home);
    let sister = home.folder("sister").run_by(&released_program(NEWEST, "tortalk"));
    sister.run(&["init"]).ok();
    sister.settings(&relay_entry);
    let people = ["ben", "first", "second", "uplink"].map(|name| home.profile(name));
    let (ben, uplink) = (&people[0], &people[3]);
    let start = |(at, profile): (usize, &Profile<'_>)| {
        let settings = if at == 0 { &relay_entry[..] } else { "" };
        fs::write(profile.dir.join("settings.toml"), settings).unwrap();
        let host = Host::start(at as u8 + 1, "eth0");
        let node = start_on(&host, profile);
        (host, node)
    };
    let (_abroad, mut town) =
        (sister.start(), Town(people.iter().enumerate().map(start).collect()));

    wait_until("the mailboxes", || {
        [ben, &sister].iter().all(|one| !card_of(one).contact().unwrap().relays.is_empty())
    });
    import_cards(ben, &sister);
    sister.run(&["groups", "create", "Hikers", "ben"]).ok();
    join(ben);
    ben.run(&["send", "--wait", "0", GROUP, "while it lasts"]).ok();
    wait_for_text(&sister, "while it lasts");

    for host in ["to1", "to2", "to3"] {
        ip(&["link", "del", host]);
    }
    ben.run(&["send", "--wait", "0", "sister", "we are safe"]).ok();
    wait_until("the offer", || routes(&mut town.0[0].1)["cut_off"] == true);
    assert!(ben.run(&["doctor"]).stdout.contains("`tortalk neighbours`"));
    assert_eq!(ben.json(&["neighbours", "on"])[0]["on"], true);
    for stranger in &people[1..3] {
        stranger.run(&["carry", "on"]).ok();
    }
    let said = uplink.run(&["uplink", "on", "--relay", RELAY]).ok().stdout;
    assert!(said.contains("which computer has the link"), "{said}");
    ben.run(&["send", "--wait", "0", GROUP, "all of us"]).ok();
    sister.run(&["send", "--wait", "0", GROUP, "thinking of you"]).ok();
    assert_eq!(last_state(ben, "sister"), "queued");

    let has = |who: &Profile<'_>, chat, text: &str| texts_in(who, chat).iter().any(|it| it == text);
    town.walk_until("Ben's receipt", || last_state(ben, "sister") == "delivered");
    assert!(has(&sister, "ben", "we are safe"));
    sister.run(&["send", "--wait", "0", "ben", "so glad"]).ok();
    town.walk_until("the sister's receipt", || last_state(&sister, "ben") == "delivered");
    assert!(has(ben, "sister", "so glad"));
    town.walk_until("the group's texts", || {
        has(ben, GROUP, "thinking of you") && has(&sister, GROUP, "all of us")
    });
    assert_eq!(routes(&mut town.0[0].1)["errands"]["answered"], true);
    let used = uplink.json(&["uplink"]).remove(0)["uplink"].take();
    assert!(
        ["used_bytes", "errands", "answers"].iter().all(|it| used[it].as_u64() > Some(2)),
        "{used}"
    );

    // Inside TLS, the uplink sends these errands and gets these wrappers.
    let keys = [card_of(ben), card_of(&sister)].map(|card| {
        let mailboxes = [card.intro_mailbox(), card.contact_mailbox().unwrap()];
        [*card.identity().as_bytes(), *mailboxes[0].as_bytes(), *mailboxes[1].as_bytes()]
    });
    let has_key =
        |bytes: &[u8]| bytes.windows(32).any(|it| keys.as_flattened().iter().any(|key| key == it));
    for (at, carrier) in people.iter().enumerate().skip(1) {
        let errands = Vec::from_iter(pool_of(carrier).iter().filter_map(Errand::unwrap));
        assert!(errands.len() >= 4 && !errands.iter().any(|errand| has_key(errand.as_bytes())));
        town.0[at].1.stop();
        assert!(!carrier.files().values().any(|bytes| has_key(bytes)), "computer {at}");
    }
}
