//! Measures how quickly Safety is ready, and how quickly it recovers from failures.
//!
//! The relay and the nodes are on hosts whose only route out is a private Tor network. Results are
//! medians of several runs. Message latencies come from one conversation and run from the request
//! until the recipient's node has the text. The receipt follows up to 10 s later (TOR-20).

use std::path::Path;
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};

use super::super::child::{Child, exchange_cards, wait_registered_by_key};
use super::super::relay::{Relay, RelayBuild};
use super::super::table::{ms, percentile};
use super::super::{Build, Problem, argument, namespace, scratch};
use super::tor::{IsolatedHost, TorTestbed, wait_tor_working};

#[derive(Args)]
pub(crate) struct Options {
    /// Number of runs to take the median of
    #[arg(long, default_value_t = 5)]
    runs: usize,
    /// Number of messages after the first
    #[arg(long, default_value_t = 100)]
    messages: usize,
    /// Number of messages in a burst
    #[arg(long, default_value_t = 1_000)]
    burst: usize,
    /// Measure only two nodes that link through their onion services
    #[arg(long)]
    without_relay: bool,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// Timeout for any operation over Tor.
pub(super) const TOR_TIMEOUT: Duration = Duration::from_secs(180);

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let mut again = ["safety", "--binary", &argument(&program.path)].map(str::to_owned).to_vec();
    let relay = if options.without_relay { None } else { Some(options.relay.program()?) };
    match &relay {
        Some(relay) => again.extend(["--relay-binary".to_owned(), argument(relay)]),
        None => again.push("--without-relay".to_owned()),
    }
    for (name, value) in
        [("--runs", options.runs), ("--messages", options.messages), ("--burst", options.burst)]
    {
        again.extend([name.to_owned(), value.to_string()]);
    }
    namespace::enter(&again, "")?;
    let folder = scratch("safety")?;
    let mut stage = TorTestbed::new(program, folder.path())?;
    let hosts = [stage.host()?, stage.host()?, stage.host()?];
    if let Some(relay) = relay {
        through_relay(&stage, &hosts, &relay, options)?;
    }
    without_relay(&stage, &hosts, options)?;
    Ok(true)
}

fn through_relay(
    stage: &TorTestbed<'_>,
    [alices, bobs, relays]: &[IsolatedHost; 3],
    program: &Path,
    options: &Options,
) -> Result<(), Problem> {
    let folder = stage.folder.join("relay");
    let mut relay = Relay::init_onion(program, &folder, relays.host.wrapper())?;
    stage.join_tor(&folder)?;
    relay.start()?;
    stage.log("the relay listens only on its onion service");
    let settings = format!("[server]\nsafety_mode = true\n{}", relay.settings());

    let mut ready = Vec::new();
    for number in 0..options.runs {
        let profile = stage.profile(&format!("ready{number}"), &settings)?;
        let mut node = stage.run(&profile, &alices.host)?;
        relay_is_up(&mut node)?;
        ready.push(node.started.elapsed());
        node.stop()?;
    }
    median("startup with Safety on, to relay connection", &ready);

    let alice = stage.profile("alice", &settings)?;
    let bob = stage.profile("bob", &settings)?;
    let mut a = stage.run(&alice, &alices.host)?;
    let mut b = stage.run(&bob, &bobs.host)?;
    for node in [&mut a, &mut b] {
        relay_is_up(node)?;
        wait_registered_by_key(node, &relay.key)?;
    }
    first_exchange(&mut a, &mut b)?;
    measure_latency(&mut a, &mut b, options.messages)?;
    burst(&mut a, &mut b, options.burst)?;

    let mut back = [Vec::new(), Vec::new(), Vec::new(), Vec::new()];
    for _ in 0..options.runs {
        b = {
            b.kill()?;
            let killed = Instant::now();
            let mut b = stage.run(&bob, &bobs.host)?;
            back[0].push(recovery_time(&mut a, &mut b, killed)?);
            b
        };
        let killed = Instant::now();
        stage.signal_tor(&bobs.host, &bob.dir, "KILL")?;
        back[1].push(recovery_time(&mut a, &mut b, killed)?);
        relay.kill()?;
        let killed = Instant::now();
        relay.start()?;
        back[2].push(recovery_time(&mut a, &mut b, killed)?);
        let killed = Instant::now();
        stage.signal_tor(&relays.host, &folder, "KILL")?;
        back[3].push(recovery_time(&mut a, &mut b, killed)?);
    }
    for (what, samples) in [
        "recipient's node killed, to next message",
        "recipient's Tor killed, to next message",
        "relay killed, to next message",
        "relay's Tor killed, to next message",
    ]
    .iter()
    .zip(&back)
    {
        median(what, samples);
    }
    a.stop()?;
    b.stop()
}

/// Measures two users who have no direct route to each other and no relay.
fn without_relay(
    stage: &TorTestbed<'_>,
    [alices, bobs, _]: &[IsolatedHost; 3],
    options: &Options,
) -> Result<(), Problem> {
    stage.log("no relay from here on: the two nodes link through their onion services");
    let settings = "[server]\nsafety_mode = true\n";
    let alice = stage.profile("alice-alone", settings)?;
    let bob = stage.profile("bob-alone", settings)?;
    let mut a = stage.run(&alice, &alices.host)?;
    let mut b = stage.run(&bob, &bobs.host)?;
    for node in [&mut a, &mut b] {
        let up = |line: &Value| line["event"] == "safety" && line["onion_service"] == "up";
        node.wait_within(TOR_TIMEOUT, "the onion service", up)?;
    }
    let since = Instant::now();
    first_exchange(&mut a, &mut b)?;
    stage.log(&format!("linked and exchanged messages after {}", ms(since.elapsed())));
    measure_latency(&mut a, &mut b, options.messages)?;
    a.stop()?;
    b.stop()
}

/// Exchanges cards and delivers a first message each way.
fn first_exchange(a: &mut Child, b: &mut Child) -> Result<(), Problem> {
    exchange_cards((a, "other"), (b, "other"))?;
    println!("{:<44} {:>12}", "first message", ms(timed_send(a, b, "hello")?));
    println!("{:<44} {:>12}", "first reply", ms(timed_send(b, a, "hello")?));
    Ok(())
}

/// Sends a text and returns the time until the recipient has it.
pub(super) fn timed_send(
    from: &mut Child,
    to: &mut Child,
    text: &str,
) -> Result<Duration, Problem> {
    let since = Instant::now();
    from.request(json!({"do": "send", "to": "other", "text": text}))?;
    let is_it = |line: &Value| line["event"] == "received" && line["message"]["text"] == text;
    to.wait_within(TOR_TIMEOUT, "a message", is_it)?;
    Ok(since.elapsed())
}

fn measure_latency(a: &mut Child, b: &mut Child, messages: usize) -> Result<(), Problem> {
    let mut samples = Vec::new();
    for number in 0..messages {
        samples.push(timed_send(a, b, &format!("message {number}"))?);
        a.drain();
    }
    for percent in [50, 99] {
        let what = format!("the next {messages}, p{percent}");
        println!("{what:<44} {:>12}", ms(percentile(&samples, percent)));
    }
    Ok(())
}

/// Sends a burst of messages and checks that each arrives exactly once.
fn burst(a: &mut Child, b: &mut Child, count: usize) -> Result<(), Problem> {
    b.drain();
    let since = Instant::now();
    let mut asked = Vec::new();
    for number in 0..count {
        let text = format!("burst {number}");
        asked.push(a.post(json!({"do": "send", "to": "other", "text": text}))?);
    }
    let mut came = vec![0_usize; count];
    while came.contains(&0) {
        let line =
            b.wait_within(TOR_TIMEOUT, "all messages", |line| line["event"] == "received")?;
        let text = line["message"]["text"].as_str().unwrap_or_default();
        if let Some(number) = text.strip_prefix("burst ").and_then(|n| n.parse::<usize>().ok()) {
            *came.get_mut(number).ok_or("received a message that was never sent")? += 1;
        }
    }
    if came.iter().any(|&times| times > 1) {
        return Err("received a message twice".to_owned());
    }
    println!("{:<44} {:>12}", format!("burst of {count}, to the last"), ms(since.elapsed()));
    for id in asked {
        a.wait_for("a reply", |line| line["id"] == id)?;
    }
    a.drain();
    Ok(())
}

/// Returns the time from a failure until a message sent after it arrives.
fn recovery_time(a: &mut Child, b: &mut Child, died: Instant) -> Result<Duration, Problem> {
    timed_send(a, b, "are you there?")?;
    a.drain();
    b.drain();
    Ok(died.elapsed())
}

pub(super) fn relay_is_up(node: &mut Child) -> Result<(), Problem> {
    wait_tor_working(node)?;
    node.wait_within(TOR_TIMEOUT, "the relay", |line| line["event"] == "relay_up").map(|_| ())
}

pub(super) fn median(what: &str, samples: &[Duration]) {
    let most = samples.iter().max().copied().unwrap_or_default();
    let (median, runs) = (ms(percentile(samples, 50)), samples.len());
    println!("{what:<44} {median:>12}   longest of {runs}: {}", ms(most));
}
