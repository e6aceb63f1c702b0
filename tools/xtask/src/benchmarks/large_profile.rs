//! Measures the engine's CPU time per event, and the startup time, of a node with thousands of
//! contacts and a million messages.
//!
//! A single thread makes all of a node's decisions and writes, so its CPU time for one event delays
//! all others. That time is read from the kernel, to exclude disk latency and other programs.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::json;

use super::child::{Child, LOOPBACK, exchange_cards, wait_delivered, wait_registered};
use super::relay::{Relay, RelayBuild};
use super::table::{ms, percentile, print_against_limit};
use super::{Build, Problem, scratch};
use crate::repo;

const EVENT_MAX: Duration = Duration::from_millis(1);
const START_MAX: Duration = Duration::from_secs(1);
/// The largest conversation has 58,000 messages by default, and 100,000 with `--contacts 1000`.
const DELETION_MAX: Duration = Duration::from_secs(2);
/// The thread counts as idle after this long without CPU use, which allows for disk waits.
const IDLE_AFTER: Duration = Duration::from_millis(50);
/// The relay's listen address.
const HOST: &str = "127.0.0.1";
const PORT: u16 = 45_890;

#[derive(Args)]
pub(crate) struct Options {
    /// Number of contacts in the profile
    #[arg(long, default_value_t = 5_000)]
    contacts: u32,
    /// Number of messages in its history
    #[arg(long, default_value_t = 1_000_000)]
    messages: u32,
    /// Repetitions of each operation
    #[arg(long, default_value_t = 50)]
    times: usize,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let folder = scratch("weight")?;
    let listen = format!("{HOST}:{PORT}");
    let mut relay =
        Relay::init(&options.relay.program()?, &folder.path().join("relay"), &listen, Vec::new())?;
    relay.start()?;
    let settings = format!("{LOOPBACK}{}", relay.settings());
    let large = folder.path().join("alice");
    fill(options, &large, &relay.key)?;
    fs::write(large.join("settings.toml"), format!("[user]\nusername = \"alice\"\n{settings}"))
        .map_err(|error| format!("{}: {error}", large.display()))?;
    let bob = program.init(&folder.path().join("bob"), "bob", &settings)?;
    let mut bob = program.run(&bob)?;

    let profile = program.load_profile(&large)?;
    let began = Instant::now();
    let mut alice = program.run(&profile)?;
    println!(
        "{} contacts, {} messages, {} MB",
        options.contacts,
        options.messages,
        fs::metadata(large.join("store.sqlite")).map_or(0, |file| file.len() / 1_000_000)
    );
    let mut holds = print_against_limit("start to ready", began.elapsed(), START_MAX);
    let mut engine = Engine::of(&alice)?;
    let took = engine.wait_idle();
    println!("{:<28} {:>12}", "then, in the background", ms(took));
    for child in [&mut alice, &mut bob] {
        wait_registered(child, HOST)?;
    }
    exchange_cards((&mut alice, "alice"), (&mut bob, "bob"))?;
    engine.wait_idle();

    let mut number = 0;
    for event in EVENTS {
        let mut samples = Vec::new();
        for _ in 0..options.times {
            number += 1;
            engine.wait_idle();
            (event.happens)(&mut alice, &mut bob, number)?;
            samples.push(engine.wait_idle());
            alice.drain();
            bob.drain();
        }
        let share = percentile(&samples, 50) / event.steps;
        holds &= print_against_limit(event.name, share, EVENT_MAX);
    }
    holds &= measure_actions(options, &mut alice, &mut bob, &mut engine)?;
    holds &= measure_during_transfer(folder.path(), &mut alice, &mut bob, &mut engine)?;
    let list = |_| alice.request(json!({"do": "chat_list"})).map(|_| engine.wait_idle());
    let samples = (0..5).map(list).collect::<Result<Vec<_>, _>>()?;
    println!("{:<28} {:>12}", "the chat list", ms(percentile(&samples, 50)));
    holds &= measure_deletion(&mut alice)?;
    engine.wait_idle();
    alice.request(json!({"do": "remove", "who": "person 7"}))?;
    let answered = engine.since();
    println!("{:<28} {:>12}", "removing a contact", ms(answered));
    println!("{:<28} {:>12}", "and notifying all others", ms(engine.wait_idle()));
    alice.stop()?;
    bob.stop()?;
    Ok(holds)
}

/// Measures each action on a delivered text.
fn measure_actions(
    options: &Options,
    alice: &mut Child,
    bob: &mut Child,
    engine: &mut Engine,
) -> Result<bool, Problem> {
    // As in `Event::steps`: an action that is sent also gets an acknowledgement and a receipt.
    let actions = [
        ("reaction", 3, json!({"do": "react", "emoji": "👍"})),
        ("edit", 3, json!({"do": "edit", "text": "corrected"})),
        ("deletion for everyone", 3, json!({"do": "delete_for_everyone"})),
        ("deletion", 1, json!({"do": "delete"})),
    ];
    let mut samples = vec![Vec::new(); actions.len()];
    for _ in 0..options.times {
        let queued = alice.request(json!({"do": "send", "to": "bob", "text": "target"}))?;
        wait_delivered(alice, &queued["message_id"])?;
        engine.wait_idle();
        for ((_, _, request), samples) in actions.iter().zip(&mut samples) {
            let mut request = request.clone();
            request["message_id"] = queued["message_id"].clone();
            alice.request(request)?;
            samples.push(engine.wait_idle());
        }
        alice.drain();
        bob.drain();
    }
    let mut holds = true;
    for ((name, steps, _), samples) in actions.iter().zip(&samples) {
        holds &= print_against_limit(name, percentile(samples, 50) / *steps, EVENT_MAX);
    }
    Ok(holds)
}

/// Sends texts while a file moves. The file's events are charged to them.
fn measure_during_transfer(
    folder: &Path,
    alice: &mut Child,
    bob: &mut Child,
    engine: &mut Engine,
) -> Result<bool, Problem> {
    let path = folder.join("file");
    fs::File::create(&path).and_then(|file| file.set_len(512 << 20)).map_err(|e| e.to_string())?;
    let id =
        alice.request(json!({"do": "send_file", "to": "bob", "path": path}))?["message_id"].take();
    wait_delivered(alice, &id)?;
    engine.wait_idle();
    bob.request(json!({"do": "start_file", "message_id": id}))?;
    let text = &EVENTS[1];
    for count in 1..10_000 {
        (text.happens)(alice, bob, 0)?;
        if bob.request(json!({"do": "item", "message_id": id}))?["item"]["file"]["readable"] == true
        {
            let share = engine.wait_idle() / (count * text.steps);
            return Ok(print_against_limit("text during a transfer", share, EVENT_MAX));
        }
    }
    Err("the file did not arrive".to_owned())
}

/// Deletes the largest conversation, while it measures how long other requests take.
fn measure_deletion(alice: &mut Child) -> Result<bool, Problem> {
    let (began, mut slowest) = (Instant::now(), Duration::ZERO);
    alice.post(json!({"do": "delete_conversation", "who": "person 0"}))?;
    while !alice.drain().iter().any(|line| line["event"] == "conversation_cleared") {
        let asked = Instant::now();
        alice.request(json!({"do": "history", "with": "bob", "limit": 20}))?;
        slowest = slowest.max(asked.elapsed());
        if began.elapsed() > DELETION_MAX * 100 {
            return Err("the conversation was not deleted".to_owned());
        }
    }
    let holds = print_against_limit("deleting the largest chat", began.elapsed(), DELETION_MAX);
    println!("{:<28} {:>12}", "slowest request meanwhile", ms(slowest));
    Ok(holds)
}

/// An event to measure repeatedly.
struct Event {
    name: &'static str,
    /// Number of consecutive engine inputs it causes.
    steps: u32,
    happens: fn(&mut Child, &mut Child, usize) -> Result<(), Problem>,
}

const EVENTS: [Event; 6] = [
    Event {
        name: "text to an offline contact",
        // The request and the relay's response.
        steps: 2,
        happens: |alice, _, n| {
            let to = format!("person {}", 100 + n);
            alice.request(json!({"do": "send", "to": to, "text": "are you there?"})).map(drop)
        },
    },
    Event {
        name: "text and its receipt",
        // The request, the acknowledgement, and the receipt.
        steps: 3,
        happens: |alice, _, n| {
            let text = format!("message {n}");
            let queued = alice.request(json!({"do": "send", "to": "bob", "text": text}))?;
            wait_delivered(alice, &queued["message_id"])
        },
    },
    Event {
        name: "incoming text",
        // The text, and the acknowledgement of its receipt.
        steps: 2,
        happens: |_, bob, n| {
            let text = format!("answer {n}");
            let queued = bob.request(json!({"do": "send", "to": "alice", "text": text}))?;
            wait_delivered(bob, &queued["message_id"])
        },
    },
    Event {
        name: "renaming a contact",
        steps: 1,
        happens: |alice, _, n| {
            let name = format!("renamed {n}");
            let who = format!("person {}", 1000 + n);
            alice.request(json!({"do": "rename", "who": who, "name": name})).map(drop)
        },
    },
    Event {
        name: "the view of a chat",
        steps: 1,
        happens: |alice, _, _| alice.request(json!({"do": "chat_view", "who": "bob"})).map(drop),
    },
    Event {
        name: "one page of a conversation",
        steps: 1,
        happens: |alice, _, n| {
            let with = format!("person {}", 2000 + n);
            alice.request(json!({"do": "history", "with": with, "limit": 20})).map(drop)
        },
    },
];

/// Generates the profile with the node crate's `large_profile` example.
fn fill(options: &Options, dir: &Path, relay_key: &str) -> Result<(), Problem> {
    let mut cargo = repo::cargo();
    cargo.current_dir(repo::root()?);
    cargo.args(["run", "--release", "--locked", "-p", "tortalk-node", "--example"]);
    cargo.args(["large_profile", "--"]).arg(dir);
    cargo.args([&options.contacts.to_string(), &options.messages.to_string()]);
    cargo.args([HOST, &PORT.to_string(), relay_key]);
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if status.success() { Ok(()) } else { Err("the profile was not created".to_owned()) }
}

/// CPU accounting for a node's engine thread.
struct Engine {
    schedule: PathBuf,
    seen: Duration,
}

impl Engine {
    fn of(node: &Child) -> Result<Self, Problem> {
        let tasks = format!("/proc/{}/task", node.pid());
        let threads = fs::read_dir(&tasks).map_err(|error| format!("{tasks}: {error}"))?;
        for thread in threads.flatten() {
            let path = thread.path();
            if fs::read_to_string(path.join("comm")).is_ok_and(|name| name.trim() == "engine") {
                return Ok(Self { schedule: path.join("schedstat"), seen: Duration::ZERO });
            }
        }
        Err("the node has no thread named engine".to_owned())
    }

    /// Returns its total CPU time.
    fn total(&self) -> Duration {
        let text = fs::read_to_string(&self.schedule).unwrap_or_default();
        let first = text.split_whitespace().next().and_then(|number| number.parse().ok());
        Duration::from_nanos(first.unwrap_or(0))
    }

    /// Returns its CPU time since the last call.
    fn since(&mut self) -> Duration {
        let now = self.total();
        let before = core::mem::replace(&mut self.seen, now);
        self.seen.saturating_sub(before)
    }

    /// Waits until it is idle, and returns its CPU time since the last call.
    fn wait_idle(&mut self) -> Duration {
        let mut last = self.total();
        loop {
            std::thread::sleep(IDLE_AFTER);
            let now = self.total();
            if now == last {
                return self.since();
            }
            last = now;
        }
    }
}
