//! Large transfers while a direct link comes and goes, and contacts and relays without the feature.

use std::path::Path;
use std::time::Instant;

use serde_json::json;

use super::internet::RELAY_IP;
use super::pair::{HOME_ROUTERS, Layout, Pair};
use super::router::{Inbound, Nat, Site};
use super::{Internet, Options, Scenario, report, run_scenarios};
use crate::child::Program;
use crate::files::{self, MIB};
use crate::relay::Relay;
use crate::system::poll;
use crate::{Problem, random};

/// Large enough to start an attempt.
const FILE_MIB: u64 = 20;
/// Slow enough to act while the file is in transit.
const UPLOAD_MBIT: u64 = 20;

const SCENARIOS: [Scenario; 4] = [
    ("a large file starts a link", automatic),
    ("consent during an upload", upgrade),
    ("UDP is blocked midway", |internet| interrupted(internet, Site::block_udp)),
    ("the sender's address changes midway", |internet| interrupted(internet, Site::change_address)),
];

pub(super) fn run(internet: &Internet, options: &Options) -> bool {
    let count = if options.sample.is_some() { 1 } else { SCENARIOS.len() };
    run_scenarios(internet, &random::sample(SCENARIOS.to_vec(), count, options.seed))
}

fn automatic(internet: &Internet) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    pair.allow_always()?;
    pair.create_source(FILE_MIB)?;
    let message = pair.start_transfer()?;
    expect_direct(pair.finish_transfer(&message)?)
}

fn upgrade(internet: &Internet) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    pair.alices_site().limit_upload(UPLOAD_MBIT)?;
    pair.create_source(FILE_MIB)?;
    let message = pair.start_transfer()?;
    pair.alice.await_state(&["suggested"])?;
    files::wait_for_state(&mut pair.alice.node, &message, "transferring")?;
    pair.connect()?;
    expect_direct(pair.finish_transfer(&message)?)
}

fn interrupted(
    internet: &Internet,
    interrupt: fn(&Site) -> Result<(), Problem>,
) -> Result<String, Problem> {
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    pair.alices_site().limit_upload(UPLOAD_MBIT)?;
    pair.connect()?;
    pair.create_source(FILE_MIB)?;
    let message = pair.start_transfer()?;
    poll("a quarter of the file", || Ok(pair.bobs_site().inbound()?.udp > FILE_MIB * MIB / 4))?;
    interrupt(pair.alices_site())?;
    let interrupted = Instant::now();
    let inbound = pair.finish_transfer(&message)?;
    // What has arrived over the link must not be fetched again.
    if !(FILE_MIB * MIB / 4..FILE_MIB * MIB).contains(&inbound.tcp) {
        return Err(format!("the rest did not come from the relay: {inbound:?}"));
    }
    Ok(format!("{}, complete {} s later", describe(inbound), interrupted.elapsed().as_secs()))
}

fn expect_direct(inbound: Inbound) -> Result<String, Problem> {
    if inbound.tcp > MIB { Err(describe(inbound)) } else { Ok(describe(inbound)) }
}

fn describe(inbound: Inbound) -> String {
    let [udp, tcp] = [inbound.udp, inbound.tcp].map(|bytes| bytes as f64 / MIB as f64);
    format!("{udp:.1} MiB over the direct link, {tcp:.1} MiB from the relay")
}

/// Runs the programs in `folder` as the contact and as the relay.
pub(super) fn with_release(internet: &Internet, folder: &Path) -> Result<bool, Problem> {
    let contact = released_contact(internet, &Program { path: folder.join("tortalk") });
    let (program, listen) = (folder.join("tortalk-relay"), format!("{RELAY_IP}:7444"));
    let mut relay = Relay::init(&program, &internet.folder.join("released"), &listen, Vec::new())?;
    relay.start()?;
    Ok(report("a released contact", &contact)
        & report("a released relay", &released_relay(internet, &relay)))
}

fn released_contact(internet: &Internet, program: &Program) -> Result<String, Problem> {
    let mut pair = Pair::start_with(internet, HOME_ROUTERS, program, &internet.relay.settings())?;
    pair.alice.set_consent("always")?;
    let link = pair.alice.command("direct_link")?;
    if pair.alice.command("connect").is_ok() || link["reason"] != "old_version" {
        return Err(format!("an attempt was possible: {link}"));
    }
    pair.exchange_texts()?;
    let history = pair.bob.node.request(json!({"do": "history", "with": "other"}))?;
    match history["messages"].as_array().map(Vec::len) {
        Some(2) => Ok("no signal is sent, and texts arrive".to_owned()),
        _ => Err(format!("their history is not the two texts: {history}")),
    }
}

fn released_relay(internet: &Internet, relay: &Relay) -> Result<String, Problem> {
    let start = |layout| Pair::start_with(internet, layout, &internet.program, &relay.settings());
    let mut pair = start(HOME_ROUTERS)?;
    pair.agree()?;
    let link = pair.alice.await_state(&["failed"])?;
    if link["own_nat"] != "no_server" {
        return Err(format!("the failure is explained wrongly: {link}"));
    }
    pair.exchange_texts()?;
    start(Layout::Apart(Nat::Ipv6Firewall, Nat::Ipv6Firewall))?.connect()?;
    Ok("it passes signals and texts; IPv6 connects, and IPv4 lacks STUN".to_owned())
}
