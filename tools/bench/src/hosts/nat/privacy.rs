//! Without both users' consent, and once Safety is on, no packet goes to the contact or to STUN.

use std::path::Path;
use std::time::{Duration, SystemTime};

use serde_json::{Value, json};

use super::super::calls;
use super::super::capture::{Capture, OutgoingPackets};
use super::internet::{RELAY_IP, RELAY_PORT, STUN_PORTS};
use super::pair::{HOME_ROUTERS, Pair};
use super::router::FIRST_HOST;
use super::{Internet, Scenario, run_scenarios};
use crate::Problem;
use crate::files::MIB;
use crate::system::poll;

/// Longer than the interval of QUIC's keep-alives.
const OBSERVATION_TIME: Duration = Duration::from_secs(12);
const NEW_ADDRESS: &str = "192.168.1.99";

const SCENARIOS: [Scenario; 10] = [
    ("direct link with consent, for comparison", control),
    ("direct link requested, no decision", |internet| without_consent(internet, ask)),
    ("direct link declined despite \"always\"", |internet| {
        without_consent(internet, |pair| {
            pair.bob.set_consent("always")?;
            pair.bob.command("disconnect")?;
            ask(pair)
        })
    }),
    ("direct links set to \"never\"", |internet| {
        without_consent(internet, |pair| {
            pair.bob.set_consent("never")?;
            pair.alice.command("connect").map(drop)
        })
    }),
    ("large file, and only the sender has consented", |internet| {
        without_consent(internet, |pair| {
            pair.alice.set_consent("always")?;
            pair.create_source(17)?;
            pair.start_transfer()?;
            pair.bob.await_state(&["asked"]).map(drop)
        })
    }),
    ("a call rings, and both have always consented", |internet| {
        without_consent(internet, |pair| {
            pair.allow_always()?;
            calls::ring(&mut pair.alice.node, &mut pair.bob.node)
        })
    }),
    ("a call is answered, and only the caller has consented", |internet| {
        without_consent(internet, |pair| {
            pair.alice.set_consent("always")?;
            calls::ring(&mut pair.alice.node, &mut pair.bob.node)?;
            calls::talk(&mut pair.alice.node, &mut pair.bob.node, "relay")
        })
    }),
    ("a call is answered, and both have always consented", |internet| {
        let mut pair = Pair::start(internet, HOME_ROUTERS)?;
        pair.allow_always()?;
        calls::ring(&mut pair.alice.node, &mut pair.bob.node)?;
        calls::talk(&mut pair.alice.node, &mut pair.bob.node, "direct")?;
        Ok("it moves to a direct link".to_owned())
    }),
    ("Safety switched on while a direct link is up", switched_on),
    ("the local address changes under a direct link", address_changed),
];

pub(crate) fn run(internet: &Internet) -> bool {
    run_scenarios(internet, &SCENARIOS)
}

fn ask(pair: &mut Pair) -> Result<(), Problem> {
    pair.alice.command("connect")?;
    pair.bob.await_state(&["asked"]).map(drop)
}

/// Checks that the capture and its filter would see a leak.
fn control(internet: &Internet) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    let mut capture = Capture::start(&pair.bob.host)?;
    pair.connect()?;
    let sent = beyond_relay(capture.collect()?);
    let count = |to: String| sent.iter().filter(|line| line.contains(&to)).count();
    let to_stun = count(format!("> {RELAY_IP}.{}:", STUN_PORTS[0]));
    let to_contact = count(format!("> {}.", pair.alices_site().public_ip()));
    let observed = format!("{to_stun} packets to STUN, {to_contact} to the contact");
    if to_stun == 0 || to_contact == 0 { Err(observed) } else { Ok(observed) }
}

fn without_consent(
    internet: &Internet,
    act: fn(&mut Pair) -> Result<(), Problem>,
) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    let (mut alices, mut bobs) =
        (Capture::start(&pair.alice.host)?, Capture::start(&pair.bob.host)?);
    act(&mut pair)?;
    pair.exchange_texts()?;
    std::thread::sleep(OBSERVATION_TIME);
    expect_silence(&mut alices, SystemTime::UNIX_EPOCH)?;
    expect_silence(&mut bobs, SystemTime::UNIX_EPOCH)?;
    // A refusal must look like absence. A transfer's attempt ends once its file is uploaded.
    let link = pair.alice.command("direct_link")?;
    if link["state"] != "waiting" && link["state"] != "idle" {
        return Err(format!("the requester has learned something: {link}"));
    }
    let addresses = [pair.bobs_site().public_ip(), pair.alices_site().public_ip()];
    for (user, address) in [&mut pair.alice, &mut pair.bob].into_iter().zip(addresses) {
        let mut output = vec![user.node.request(json!({"do": "diagnose"}))?];
        output.extend(user.node.drain());
        let is_shown = Value::from(output).to_string().contains(&address);
        if is_shown || holds_address(&user.profile, &address) {
            return Err(format!("{} has the contact's address", user.profile.display()));
        }
    }
    Ok("no packet to the contact or to STUN, and no address in either profile".to_owned())
}

fn switched_on(internet: &Internet) -> Result<String, Problem> {
    // With a proxy that is not there, the node starts no Tor of its own.
    let proxy = "[server]\ntor_socks = \"socks5h://127.0.0.1:9\"\n";
    let settings = format!("{proxy}{}", internet.relay.settings());
    let mut pair = Pair::start_with(internet, HOME_ROUTERS, &internet.program, &settings)?;
    pair.allow_always()?;
    pair.alices_site().limit_upload(10)?;
    pair.create_source(17)?;
    pair.start_transfer()?;
    pair.alice.await_state(&["up"])?;
    let mut capture = Capture::start(&pair.alice.host)?;
    pair.alice.node.request(json!({"do": "set_safety", "on": true}))?;
    pair.alice.node.wait_for("Safety", |line| line["event"] == "safety" && line["on"] == true)?;
    let is_on = SystemTime::now();
    if pair.alice.command("connect").is_ok() {
        return Err("an attempt was possible with Safety on".to_owned());
    }
    std::thread::sleep(OBSERVATION_TIME);
    expect_silence(&mut capture, is_on)?;
    Ok("no packet to the contact or to STUN once Safety is shown as on".to_owned())
}

/// Stands for a VPN that drops, after which packets would show the contact another address.
fn address_changed(internet: &Internet) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    pair.alices_site().limit_upload(10)?;
    pair.connect()?;
    pair.create_source(17)?;
    pair.start_transfer()?;
    poll("the transfer", || Ok(pair.bobs_site().inbound()?.udp > MIB))?;
    let mut capture = Capture::start(&pair.alice.host)?;
    pair.alice.host.shell(&format!(
        "echo 1 > /proc/sys/net/ipv4/conf/eth0/promote_secondaries && \
         ip addr add {NEW_ADDRESS}/24 dev eth0 && ip addr del {FIRST_HOST}/24 dev eth0"
    ))?;
    pair.alice.await_state(&["idle", "suggested"])?;
    let mut sent = beyond_relay(capture.collect()?);
    sent.retain(|line| line.contains(NEW_ADDRESS));
    match sent.first() {
        None => Ok("the link closes, and no packet has the new address".to_owned()),
        Some(first) => Err(format!("{} packets, such as {first}", sent.len())),
    }
}

fn expect_silence(capture: &mut Capture, since: SystemTime) -> Result<(), Problem> {
    let mut sent = capture.collect()?;
    sent.forget_before(since);
    match beyond_relay(sent).as_slice() {
        [] => Ok(()),
        leaked => Err(format!("{} packets, such as {}", leaked.len(), leaked[0])),
    }
}

/// Returns the packets to public addresses, except those of the connection to the relay.
fn beyond_relay(sent: OutgoingPackets) -> Vec<String> {
    let to_relay = format!("> {RELAY_IP}.{RELAY_PORT}: Flags");
    let leaks = |line: &String| line.contains(" > 11.") && !line.contains(&to_relay);
    sent.elsewhere.into_iter().filter(leaks).collect()
}

/// Returns true if a file has the address as text, or as a signal encodes it.
fn holds_address(path: &Path, address: &str) -> bool {
    if let Ok(entries) = std::fs::read_dir(path) {
        let mut paths = entries.map_while(Result::ok).map(|entry| entry.path());
        return paths.any(|path| holds_address(&path, address));
    }
    let octets = address.split('.').filter_map(|octet| octet.parse::<u8>().ok());
    let candidate: Vec<u8> = std::iter::once(4).chain(octets).collect();
    // The control socket cannot be read.
    let bytes = std::fs::read(path).unwrap_or_default();
    let contains = |part: &[u8]| tortalk_testkit::contains_bytes(&bytes, part);
    contains(address.as_bytes()) || contains(&candidate)
}
