//! Measures the time from process start to the first authenticated link, with empty tables.

use std::time::Duration;

use clap::{Args, ValueEnum};

use super::child::{LOOPBACK, Program};
use super::table::{percentile, print_against_limit};
use super::{Build, Problem, namespace, scratch};

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum DiscoveryMethod {
    /// Beacons on loopback, mDNS off
    Beacon,
    /// mDNS only, in a separate network namespace
    Mdns,
}

#[derive(Args)]
pub(crate) struct Options {
    /// Discovery mechanism
    #[arg(long, value_enum)]
    by: DiscoveryMethod,
    /// Number of starts, each with a new profile
    #[arg(long, default_value_t = 100)]
    starts: usize,
    #[command(flatten)]
    build: Build,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    if options.by == DiscoveryMethod::Mdns {
        let starts = options.starts.to_string();
        let path = program.path.display().to_string();
        let again = ["discovery", "--by", "mdns", "--starts", &starts, "--binary", &path];
        namespace::enter(&again.map(str::to_owned), namespace::ONE_PAIR)?;
    }
    let settings = match options.by {
        DiscoveryMethod::Beacon => LOOPBACK,
        DiscoveryMethod::Mdns => "[network]\nbeacons = false\nmdns = true\n",
    };
    let samples = starts(&program, options.starts, settings)?;
    println!("{} starts", samples.len());
    let p50 = print_against_limit(
        "start to link, p50",
        percentile(&samples, 50),
        Duration::from_millis(100),
    );
    let p99 =
        print_against_limit("start to link, p99", percentile(&samples, 99), Duration::from_secs(1));
    Ok(p50 && p99)
}

fn starts(program: &Program, count: usize, settings: &str) -> Result<Vec<Duration>, Problem> {
    let folder = scratch("discovery")?;
    let waiting = program.init(&folder.path().join("waiting"), "waiting", settings)?;
    let mut waiting_node = program.run(&waiting)?;
    let mut samples = Vec::new();
    for number in 0..count {
        let name = format!("start-{number}");
        let profile = program.init(&folder.path().join(&name), &name, settings)?;
        let mut node = program.run(&profile)?;
        node.wait_for("the first link", |line| {
            line["event"] == "peer_up" && line["identity"] == waiting.identity
        })?;
        samples.push(node.started.elapsed());
        node.stop()?;
        waiting_node.wait_for("the link to close", |line| {
            line["event"] == "peer_down" && line["identity"] == profile.identity
        })?;
        waiting_node.drain();
    }
    waiting_node.stop()?;
    Ok(samples)
}
