//! Measures what thin and metered links cost (spec/thin-links.md).
//!
//! Every figure counts whole Ethernet frames in both directions, including those that are lost.
//! The scenarios mostly wait, so all of them and all their rounds run at once.

mod bulk;
mod quiet;

use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use clap::{Args, ValueEnum};

use super::super::child::{Child, Profile, Program};
use super::super::parallel::in_parallel;
use super::super::relay::RelayBuild;
use super::super::{Build, Problem, argument, namespace, scratch};
use super::Host;

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Scenario {
    /// A file at 20 kbit/s beside a plain TCP copy, and a text behind it
    File,
    /// Two contacts meet on a LAN
    Meeting,
    /// An idle node with a relay
    Relay,
    /// Ten idle strangers, without and with carrying for everyone
    Strangers,
    /// Check that a file arrives at 10 kbit/s without the link ending
    SlowFile,
    /// Check the same for a pool
    SlowPool,
}

#[derive(Args)]
pub(crate) struct Options {
    /// The scenarios to run
    #[arg(value_enum, default_values = ["file", "meeting", "relay", "strangers"])]
    scenarios: Vec<Scenario>,
    /// Number of rounds of each scenario that is not idle
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u64).range(1..=25))]
    rounds: u64,
    /// Seconds for which idle traffic is counted; the default is a multiple of every ping interval
    #[arg(long, default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    seconds: u64,
    /// Seed for choosing the lost packets
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

impl Options {
    /// Returns true if no scenario checks a guarantee.
    pub(crate) fn measures_only_targets(&self) -> bool {
        !self.scenarios.iter().any(|it| matches!(it, Scenario::SlowFile | Scenario::SlowPool))
    }
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay) = (options.build.program()?, options.relay.program()?);
    let mut again = vec!["thin".to_owned()];
    let names = options.scenarios.iter().filter_map(ValueEnum::to_possible_value);
    again.extend(names.map(|name| name.get_name().to_owned()));
    for (name, value) in [
        ("--rounds", options.rounds.to_string()),
        ("--seconds", options.seconds.to_string()),
        ("--seed", options.seed.to_string()),
        ("--binary", argument(&program.path)),
        ("--relay-binary", argument(&relay)),
    ] {
        again.extend([name.to_owned(), value]);
    }
    namespace::enter(&again, "")?;
    let stage = Stage {
        program,
        relay,
        folder: scratch("thin")?,
        paths: AtomicUsize::new(0),
        seeds: (0..options.rounds).map(|round| options.seed.wrapping_add(round)).collect(),
        idle_time: Duration::from_secs(options.seconds),
    };
    let results = all_at_once(&options.scenarios, |scenario| {
        let result = match scenario {
            Scenario::File => bulk::compare_file(&stage),
            Scenario::Meeting => quiet::measure_meeting(&stage),
            Scenario::Relay => quiet::measure_relay(&stage),
            Scenario::Strangers => quiet::measure_strangers(&stage),
            Scenario::SlowFile => bulk::check_file(&stage),
            Scenario::SlowPool => bulk::check_pool(&stage),
        };
        result.map(|verdicts| verdicts.iter().all(|holds| *holds))
    })?;
    Ok(results.iter().all(|holds| *holds))
}

/// What the scenarios share.
struct Stage {
    program: Program,
    relay: PathBuf,
    folder: tempfile::TempDir,
    paths: AtomicUsize,
    /// One for each round.
    seeds: Vec<u64>,
    idle_time: Duration,
}

impl Stage {
    fn new_path(&self) -> PathBuf {
        self.folder.path().join(self.paths.fetch_add(1, Ordering::Relaxed).to_string())
    }

    fn profile(&self, settings: &str) -> Result<Profile, Problem> {
        self.program.init(&self.new_path(), "somebody", settings)
    }

    /// Returns two profiles, each of which has the other's card under the name `other`.
    fn contacts(&self, settings: &str) -> Result<[Profile; 2], Problem> {
        let pair = [self.profile(settings)?, self.profile(settings)?];
        for (of, to) in [(&pair[0], &pair[1]), (&pair[1], &pair[0])] {
            let card = argument(&self.new_path());
            self.program.run_json(&of.dir, &["contacts", "export-card", &card])?;
            self.program.run_json(&to.dir, &["contacts", "import", &card, "--name", "other"])?;
        }
        Ok(pair)
    }

    fn start(&self, profile: &Profile, host: &Host) -> Result<Child, Problem> {
        self.program.run_under(profile, &host.wrapper())
    }
}

/// The time after which a node has sent the beacons of its start, and dialled what it has heard.
const MEETING_TIME: Duration = Duration::from_secs(10);
const CARRYING: &str = "[network]\ncarry_for_everyone = true\n";

fn all_at_once<J: Sync, R: Send>(
    jobs: &[J],
    work: impl Fn(&J) -> Result<R, Problem> + Sync,
) -> Result<Vec<R>, Problem> {
    in_parallel(jobs, jobs.len(), work).into_iter().collect()
}

fn median<T: Ord + Default>(samples: impl IntoIterator<Item = T>) -> T {
    let mut sorted = Vec::from_iter(samples);
    sorted.sort_unstable();
    let middle = sorted.len() / 2;
    sorted.into_iter().nth(middle).unwrap_or_default()
}

#[expect(clippy::cast_precision_loss, reason = "figures for people")]
fn kilobytes(bytes: u64) -> f64 {
    bytes as f64 / 1000.0
}

/// Prints a figure next to its limit. Returns true if it is within the limit.
fn report(what: &str, found: f64, limit: f64, unit: &str) -> bool {
    let verdict = if found <= limit { "within" } else { "OVER" };
    println!("{what:<52} {found:>8.2} {unit:<2}   limit {limit:>5} {unit:<2}   {verdict}");
    found <= limit
}
