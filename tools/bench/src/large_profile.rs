//! Measures the engine's CPU time per event, and the startup time, of a node with thousands of
//! contacts and a million messages.
//!
//! A single thread makes all of a node's decisions and writes, so its CPU time for one event delays
//! all others. That time is read from the kernel, to exclude disk latency and other programs.
//!
//! CPU times depend on the host, so their target is relative to a release. The two builds take
//! turns, so that a change in the host's load affects both.

mod events;
mod setup;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::{Value, json};

use super::child::{Program, wait_delivered};
use super::files::MIB;
use super::relay::RelayBuild;
use super::table::{ms, percentile, print_against_limit};
use super::transfer::in_turn;
use super::{Build, Problem, argument, namespace, scratch};
use crate::repo;
use events::EVENTS;
use setup::{Programs, Setup};

/// The target for an event's CPU time, as a ratio to the release's.
const RATIO_MAX: f64 = 1.1;
const START_MAX: Duration = Duration::from_secs(1);
/// The largest conversation has 58,000 messages by default, and 100,000 with `--contacts 1000`.
const DELETION_MAX: Duration = Duration::from_secs(2);
/// Repetitions of the slow operations.
const SLOW_ROUNDS: usize = 5;
const FILE_BYTES: u64 = 128 * MIB;
const GENERATOR: &str = "large_profile";

#[derive(Args)]
pub(crate) struct Options {
    /// Number of contacts in the profile
    #[arg(long, default_value_t = 5_000)]
    contacts: u32,
    /// Number of messages in its history
    #[arg(long, default_value_t = 1_000_000)]
    messages: u32,
    /// Repetitions of each operation
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u16).range(1..))]
    times: u16,
    /// Compare with the `tortalk` and `tortalk-relay` in this folder, built in the same profile.
    /// If it has a `large_profile` too, that generates their profile
    #[arg(long, value_name = "FOLDER")]
    released: Option<PathBuf>,
    /// Use this build of the `large_profile` example instead of building one
    #[arg(long, value_name = "PATH")]
    generator: Option<PathBuf>,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let current = Programs {
        node: options.build.program()?,
        relay: options.relay.program()?,
        generator: options.generator.clone().map_or_else(build_generator, Ok)?,
    };
    let released = options.released.as_deref().map(|folder| released(folder, &current));
    let released = released.transpose()?;
    let mut again: Vec<String> = std::env::args().skip(1).collect();
    for (name, given, path) in [
        ("--binary", &options.build.binary, &current.node.path),
        ("--relay-binary", &options.relay.relay_binary, &current.relay),
        ("--generator", &options.generator, &current.generator),
    ] {
        if given.is_none() {
            again.extend([name.to_owned(), argument(path)]);
        }
    }
    namespace::enter(&again, "")?;

    let folder = scratch("weight")?;
    let mut setups = vec![Setup::start(&current, options, &folder.path().join("current"))?];
    if let Some(released) = &released {
        setups.push(Setup::start(released, options, &folder.path().join("released"))?);
    }
    let holds = measure(options, &mut setups, folder.path())?;
    for Setup { alice, bob, .. } in setups {
        alice.stop()?;
        bob.stop()?;
    }
    Ok(holds)
}

fn build_generator() -> Result<PathBuf, Problem> {
    let mut cargo = repo::cargo();
    cargo.args(["build", "--release", "--locked", "-p", "tortalk-node", "--example", GENERATOR]);
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !status.success() {
        return Err(format!("{GENERATOR} does not compile"));
    }
    Ok(repo::target().join("release/examples").join(GENERATOR))
}

/// Finds a release's programs. It needs a generator of its own once the store's format has changed.
fn released(folder: &Path, current: &Programs) -> Result<Programs, Problem> {
    let find = |name: &str| {
        let path = folder.join(name);
        path.canonicalize().map_err(|error| format!("{}: {error}", path.display()))
    };
    Ok(Programs {
        node: Program { path: find("tortalk")? },
        relay: find("tortalk-relay")?,
        generator: find(GENERATOR).unwrap_or_else(|_| current.generator.clone()),
    })
}

/// Prints all measurements. The first setup is the current build, and the second is the release.
fn measure(options: &Options, setups: &mut [Setup], folder: &Path) -> Result<bool, Problem> {
    let megabytes = setups[0].store_bytes / 1_000_000;
    println!("{} contacts, {} messages, {megabytes} MB", options.contacts, options.messages);
    if setups.len() > 1 {
        println!("{:<28} {:>12} {:>12} {:>7}", "", "this build", "release", "ratio");
    } else {
        println!("CPU times have a target only beside a release; see --released");
    }
    let start = Medians(setups.iter().map(|setup| setup.start_time).collect());
    start.print("start to ready");
    Medians(setups.iter().map(|setup| setup.background_time).collect())
        .print("then, in the background");

    let (mut holds, times) = (true, usize::from(options.times));
    for (index, event) in EVENTS.iter().enumerate() {
        let [medians] = interleave(setups, times, |setup, round| {
            let number = index * times + round + 1;
            Ok([setup.cpu_time(|alice, bob| (event.happens)(alice, bob, number))? / event.steps])
        })?;
        holds &= medians.check(event.name);
    }
    let medians = interleave(setups, times, |setup, _| time_actions(setup))?;
    for ((name, _, _), medians) in actions().iter().zip(medians) {
        holds &= medians.check(name);
    }
    let file = folder.join("file");
    let created = fs::File::create(&file).and_then(|file| file.set_len(FILE_BYTES));
    created.map_err(|error| format!("{}: {error}", file.display()))?;
    let [text] =
        interleave(setups, SLOW_ROUNDS, |setup, _| Ok([time_during_transfer(setup, &file)?]))?;
    holds &= text.check("text during a transfer");
    let [list] = interleave(setups, SLOW_ROUNDS, |setup, _| {
        Ok([setup.cpu_time(|alice, _| alice.request(json!({"do": "chat_list"})))?])
    })?;
    list.print("the chat list");

    let [deletion, slowest] = interleave(setups, 1, |setup, _| time_deletion(setup))?;
    deletion.print("deleting the largest chat");
    slowest.print("slowest request meanwhile");
    let [removal, notifying] = interleave(setups, 1, |Setup { alice, engine, .. }, _| {
        engine.wait_idle();
        alice.request(json!({"do": "remove", "who": "person 7"}))?;
        Ok([engine.since(), engine.wait_idle()])
    })?;
    removal.print("removing a contact");
    notifying.print("and notifying all others");

    println!();
    holds &= print_against_limit("start to ready", start.0[0], START_MAX);
    holds &= print_against_limit("deleting the largest chat", deletion.0[0], DELETION_MAX);
    Ok(holds)
}

/// Takes `N` measurements of each setup in each round, and returns their medians.
fn interleave<S, const N: usize>(
    setups: &mut [S],
    rounds: usize,
    mut sample: impl FnMut(&mut S, usize) -> Result<[Duration; N], Problem>,
) -> Result<[Medians; N], Problem> {
    let mut samples = vec![Vec::new(); setups.len()];
    for round in 0..rounds {
        for (index, ()) in in_turn(&vec![(); setups.len()], round) {
            samples[index].push(sample(&mut setups[index], round)?);
        }
    }
    Ok(std::array::from_fn(|column| {
        let median = |rows: &Vec<[Duration; N]>| {
            percentile(&Vec::from_iter(rows.iter().map(|row| row[column])), 50)
        };
        Medians(samples.iter().map(median).collect())
    }))
}

/// One measurement of the current build and, if there is one, of the release.
struct Medians(Vec<Duration>);

impl Medians {
    fn ratio(&self) -> Option<f64> {
        Some(self.0[0].div_duration_f64(*self.0.get(1)?))
    }

    fn row(&self, name: &str) -> String {
        let times: String = self.0.iter().map(|time| format!(" {:>12}", ms(*time))).collect();
        let ratio = self.ratio().map(|ratio| format!(" {ratio:>7.2}")).unwrap_or_default();
        format!("{name:<28}{times}{ratio}")
    }

    fn print(&self, name: &str) {
        println!("{}", self.row(name));
    }

    /// Prints the row with its target. Returns false if the target is missed.
    fn check(&self, name: &str) -> bool {
        let Some(ratio) = self.ratio() else {
            self.print(name);
            return true;
        };
        let is_met = ratio <= RATIO_MAX;
        let verdict = if is_met { "met" } else { "MISSED" };
        println!("{}   target ≤ {RATIO_MAX:.2}   {verdict}", self.row(name));
        is_met
    }
}

/// Returns the name, steps and request of each action on a delivered text. As in `Event::steps`, an
/// action that is sent also gets an acknowledgement and a receipt.
fn actions() -> [(&'static str, u32, Value); 4] {
    [
        ("reaction", 3, json!({"do": "react", "emoji": "👍"})),
        ("edit", 3, json!({"do": "edit", "text": "corrected"})),
        ("deletion for everyone", 3, json!({"do": "delete_for_everyone"})),
        ("deletion", 1, json!({"do": "delete"})),
    ]
}

fn time_actions(setup: &mut Setup) -> Result<[Duration; 4], Problem> {
    let queued = setup.alice.request(json!({"do": "send", "to": "bob", "text": "target"}))?;
    wait_delivered(&mut setup.alice, &queued["message_id"])?;
    let mut times = [Duration::ZERO; 4];
    for ((_, steps, mut request), time) in actions().into_iter().zip(&mut times) {
        request["message_id"] = queued["message_id"].clone();
        *time = setup.cpu_time(|alice, _| alice.request(request))? / steps;
    }
    Ok(times)
}

/// Sends texts while a file moves. The file's events are charged to them.
fn time_during_transfer(setup: &mut Setup, path: &Path) -> Result<Duration, Problem> {
    let offer = json!({"do": "send_file", "to": "bob", "path": path});
    let id = setup.alice.request(offer)?["message_id"].take();
    wait_delivered(&mut setup.alice, &id)?;
    let (text, mut count) = (&EVENTS[1], 0);
    let time = setup.cpu_time(|alice, bob| {
        bob.request(json!({"do": "start_file", "message_id": id}))?;
        while count < 10_000 {
            count += 1;
            (text.happens)(alice, bob, 0)?;
            let item = bob.request(json!({"do": "item", "message_id": id}))?;
            if item["item"]["file"]["readable"] == true {
                return Ok(());
            }
        }
        Err("the file did not arrive".to_owned())
    })?;
    Ok(time / (count * text.steps))
}

/// Deletes the largest conversation. Returns how long that took, and the slowest other request.
fn time_deletion(Setup { alice, engine, .. }: &mut Setup) -> Result<[Duration; 2], Problem> {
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
    let took = began.elapsed();
    // The remaining work must not slow down the other build.
    engine.wait_idle();
    Ok([took, slowest])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn builds_take_turns_and_keep_their_own_medians() {
        let mut order = Vec::new();
        let [first, second] = interleave(&mut [10, 20], 3, |build, round| {
            order.push(*build);
            Ok([*build + [0, 500, 1][round], *build * 2].map(Duration::from_millis))
        })
        .expect("no sample fails");
        assert_eq!(order, [10, 20, 20, 10, 10, 20]);
        assert_eq!(first.0, [11, 21].map(Duration::from_millis));
        assert_eq!(second.0, [20, 40].map(Duration::from_millis));
    }

    #[test]
    fn only_the_ratio_to_a_release_can_miss_the_target() {
        let check = |millis: &[u64]| {
            Medians(millis.iter().copied().map(Duration::from_millis).collect()).check("")
        };
        assert!(check(&[109, 100]) && check(&[50, 100]) && check(&[5_000]));
        assert!(!check(&[111, 100]) && !check(&[0, 0]));
    }
}
