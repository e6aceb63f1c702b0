//! Measures how long messages stall when a host with Safety on changes networks.
//!
//! Alice's host loses its address and link, and comes back with another address. The old
//! connections get no reset, as on a real network. The time runs from the new address until a
//! message that is sent then has arrived.

use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};

use super::super::child::{Child, exchange_cards, wait_registered_by_key};
use super::super::relay::{Relay, RelayBuild};
use super::super::table::percentile;
use super::super::{Build, Problem, argument, namespace, scratch};
use super::safety::{TOR_TIMEOUT, median, relay_is_up, timed_send};
use super::tor::{IsolatedHost, TorTestbed};

#[derive(Args)]
pub(crate) struct Options {
    /// Number of network changes to take the median of
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..=100))]
    runs: u8,
    /// Seconds without a network in each change
    #[arg(long, default_value_t = 5)]
    offline: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// The limit for the median stall.
const STALL_MAX: Duration = Duration::from_secs(10);
/// The time on each network before the next change.
const STAY: Duration = Duration::from_secs(15);

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay_program) = (options.build.program()?, options.relay.program()?);
    let mut again = vec!["roaming".to_owned()];
    for (name, value) in [
        ("--runs", options.runs.to_string()),
        ("--offline", options.offline.to_string()),
        ("--binary", argument(&program.path)),
        ("--relay-binary", argument(&relay_program)),
    ] {
        again.extend([name.to_owned(), value]);
    }
    namespace::enter(&again, "")?;
    let folder = scratch("roaming")?;
    let mut stage = TorTestbed::quiet(program, folder.path())?;
    let (alices, others) = (stage.host()?, stage.host()?);
    let relay_folder = stage.folder.join("relay");
    let mut relay = Relay::init_onion(&relay_program, &relay_folder, others.host.wrapper())?;
    stage.join_tor(&relay_folder)?;
    relay.start()?;
    let settings = format!("[server]\nsafety_mode = true\n{}", relay.settings());
    let mut alice = stage.run(&stage.profile("alice", &settings)?, &alices.host)?;
    let mut bob = stage.run(&stage.profile("bob", &settings)?, &others.host)?;
    for node in [&mut alice, &mut bob] {
        relay_is_up(node)?;
        wait_registered_by_key(node, &relay.key)?;
    }
    exchange_cards((&mut alice, "other"), (&mut bob, "other"))?;
    timed_send(&mut alice, &mut bob, "hello")?;

    let (mut outgoing, mut incoming, mut is_truthful) = (Vec::new(), Vec::new(), true);
    for run in 0..options.runs {
        std::thread::sleep(STAY);
        alices.host.shell("ip link set lan0 down && ip addr flush dev lan0")?;
        std::thread::sleep(Duration::from_secs(options.offline));
        let tor = alice.request(json!({"do": "safety"}))?["tor"].clone();
        is_truthful &= tor["state"] != "working" || options.offline < 2;
        join_network(&alices, 2 + run)?;
        let (to_bob, to_alice) = exchange(&mut alice, &mut bob, &format!("change {run}"))?;
        stage.log(&format!(
            "sent after {to_bob:.1?}, received after {to_alice:.1?}; offline: {tor}"
        ));
        outgoing.push(to_bob);
        incoming.push(to_alice);
    }
    median("new network, to a message from this host", &outgoing);
    median("new network, to a message to this host", &incoming);
    let is_quick = [outgoing, incoming].iter().all(|times| percentile(times, 50) <= STALL_MAX);
    println!("limit {STALL_MAX:?}   {}", if is_quick { "within" } else { "OVER" });
    if !is_truthful {
        return Err("Tor was shown as working without a network".to_owned());
    }
    alice.stop()?;
    bob.stop()?;
    Ok(is_quick)
}

fn join_network(host: &IsolatedHost, number: u8) -> Result<(), Problem> {
    let (address, router) = (host.bridge.address(number), host.bridge.address(254));
    let script = format!(
        "ip addr add {address}/24 dev lan0 && ip link set lan0 up && \
         ip route add default via {router}"
    );
    host.host.shell(&script).map(drop)
}

/// Sends a text each way at once, and returns the times until Bob and until Alice has it.
fn exchange(
    alice: &mut Child,
    bob: &mut Child,
    text: &str,
) -> Result<(Duration, Duration), Problem> {
    let since = Instant::now();
    let send_and_receive = |node: &mut Child| {
        node.request(json!({"do": "send", "to": "other", "text": text}))?;
        let is_it = |line: &Value| line["event"] == "received" && line["message"]["text"] == text;
        node.wait_within(TOR_TIMEOUT, "a message", is_it).map(|_| since.elapsed())
    };
    std::thread::scope(|scope| {
        let to_bob = scope.spawn(|| send_and_receive(bob));
        let to_alice = send_and_receive(alice);
        Ok((to_bob.join().map_err(|_| "a thread panicked")??, to_alice?))
    })
}
