//! Measures the traffic of an idle node with Safety on, and where it goes.
//!
//! Four hosts with a Tor each are measured at once. They add, in turn, a relay, contacts who are
//! online with Safety on, and `save_data`. The counters include both directions and all headers,
//! and are extrapolated to a day.
//! The private Tor network's directory is tiny, so the public one's updates come on top.

use std::time::Duration;

use clap::Args;
use serde_json::{Value, json};

use super::super::child::{Child, exchange_cards, wait_registered_by_key};
use super::super::relay::{Relay, RelayBuild};
use super::super::{Build, Problem, argument, namespace, scratch};
use super::Traffic;
use super::safety::{TOR_TIMEOUT, relay_is_up, timed_send};
use super::tor::{IsolatedHost, TorTestbed};

#[derive(Args)]
pub(crate) struct Options {
    /// Number of contacts, each with its own node and Tor
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u8).range(1..=100))]
    contacts: u8,
    /// Seconds to measure for
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    seconds: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// The limit with `save_data`, in megabytes a day.
const SAVING_MB_MAX: u64 = 50;
/// The timeout for links to come up or to be closed, and for descriptors to be uploaded.
const SETTLE_MAX: Duration = Duration::from_secs(600);

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay_program) = (options.build.program()?, options.relay.program()?);
    let mut again = vec!["idle".to_owned()];
    for (name, value) in [
        ("--contacts", options.contacts.to_string()),
        ("--seconds", options.seconds.to_string()),
        ("--binary", argument(&program.path)),
        ("--relay-binary", argument(&relay_program)),
    ] {
        again.extend([name.to_owned(), value]);
    }
    namespace::enter(&again, "")?;
    let folder = scratch("idle")?;
    let mut stage = TorTestbed::quiet(program, folder.path())?;
    let hosts = [stage.host()?, stage.host()?, stage.host()?, stage.host()?];
    let others = stage.host()?;
    let relay_folder = stage.folder.join("relay");
    let mut relay = Relay::init_onion(&relay_program, &relay_folder, others.host.wrapper())?;
    stage.join_tor(&relay_folder)?;
    relay.start()?;

    let alone = "[server]\nsafety_mode = true\n";
    let with_relay = format!("{alone}{}", relay.settings());
    let start = |name: &str, settings: &str, host: &IsolatedHost| {
        let mut node = stage.run(&stage.profile(name, settings)?, &host.host)?;
        let is_up = |line: &Value| line["event"] == "safety" && line["onion_service"] == "up";
        node.wait_within(TOR_TIMEOUT, "the onion service", is_up)?;
        if settings != alone {
            relay_is_up(&mut node)?;
            wait_registered_by_key(&mut node, &relay.key)?;
        }
        Ok::<_, Problem>(node)
    };
    let _baselines = [start("alone", alone, &hosts[0])?, start("relayed", &with_relay, &hosts[1])?];
    let mut linked = start("linked", &with_relay, &hosts[2])?;
    let mut saving = start("saving", &with_relay, &hosts[3])?;
    saving.request(json!({"do": "set", "key": "tor.save_data", "value": true}))?;
    let mut contacts = Vec::new();
    for number in 0..options.contacts {
        // The last one has the name that `timed_send` writes to.
        let name = if number + 1 == options.contacts { "other" } else { &format!("c{number}") };
        let mut contact = start(name, alone, &others)?;
        exchange_cards((&mut linked, "linked"), (&mut contact, name))?;
        exchange_cards((&mut saving, "other"), (&mut contact, name))?;
        contacts.push(contact);
    }
    stage.log("all contacts are online; they have no relay of their own");
    wait_for_links(&mut linked, options.contacts)?;
    let contact = contacts.last_mut().ok_or("no contact")?;
    let times = (timed_send(contact, &mut saving, "in")?, timed_send(&mut saving, contact, "out")?);
    stage.log(&format!(
        "with save_data, a message arrives in {:.1?} and leaves in {:.1?}",
        times.0, times.1
    ));
    wait_for_links(&mut saving, 0)?;
    stage.log(&format!("all nodes are idle; measuring for {} s", options.seconds));
    measure(&hosts, options)
}

fn wait_for_links(node: &mut Child, count: u8) -> Result<(), Problem> {
    node.poll_within(SETTLE_MAX, "the number of links", &json!({"do": "status"}), |status| {
        // This lasts for minutes, so poll slowly.
        std::thread::sleep(Duration::from_millis(500));
        (status["contacts_linked"] == count).then_some(())
    })
}

fn measure(hosts: &[IsolatedHost; 4], options: &Options) -> Result<bool, Problem> {
    let count = || -> Result<Vec<u64>, Problem> {
        let ports = hosts.iter().map(|host| std::slice::from_ref(&host.port));
        ports
            .map(|port| Ok(Traffic::from_hosts(port)?.bytes + Traffic::to_hosts(port)?.bytes))
            .collect()
    };
    let before = count()?;
    std::thread::sleep(Duration::from_secs(options.seconds));
    let per_day = |(after, before): (u64, u64)| (after - before) * 86_400 / options.seconds;
    let megabytes: Vec<u64> =
        count()?.into_iter().zip(before).map(|pair| per_day(pair).div_ceil(1_000_000)).collect();
    let contacts = options.contacts;
    let rows = [
        "Tor and the onion service".to_owned(),
        "with one relay".to_owned(),
        format!("with one relay and {contacts} contacts"),
        "the same with save_data".to_owned(),
    ];
    for (what, megabytes) in rows.iter().zip(&megabytes) {
        println!("{what:<44} {megabytes:>6} MB a day");
    }
    let is_within = megabytes.last().is_some_and(|saving| *saving <= SAVING_MB_MAX);
    println!(
        "limit with save_data {SAVING_MB_MAX} MB   {}",
        if is_within { "within" } else { "OVER" }
    );
    Ok(is_within)
}
