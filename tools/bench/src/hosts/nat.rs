//! Direct links through NATs, on hosts behind nftables routers.

mod delay;
mod internet;
mod matrix;
mod pair;
pub(super) mod privacy;
mod router;
mod speed;
mod transfers;

use std::path::PathBuf;

use clap::{Args, ValueEnum};

use super::super::relay::RelayBuild;
use super::super::{Build, Problem, argument, namespace, scratch};
use crate::parallel::in_parallel;
pub(super) use internet::Internet;

#[derive(Args)]
#[command(args_override_self = true)]
pub(crate) struct Options {
    /// The parts to run
    #[arg(value_enum, default_values = ["matrix", "transfers"])]
    parts: Vec<Part>,
    /// Runs of each pairing of the matrix
    #[arg(long, default_value_t = 20)]
    runs: usize,
    /// Run only this many pairings and one transfer, drawn with `--seed`
    #[arg(long, value_name = "COUNT")]
    sample: Option<usize>,
    #[arg(long, default_value_t = 0, requires = "sample")]
    seed: u64,
    /// Concurrent runs
    #[arg(long, default_value_t = 8)]
    workers: usize,
    /// For `released`: the folder with `tortalk` and `tortalk-relay` of a release
    #[arg(long, value_name = "PATH")]
    released: Option<PathBuf>,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

#[derive(Clone, Copy, ValueEnum)]
enum Part {
    /// Each pairing of routers gets a link, or else sends its file through the relay
    Matrix,
    /// Large transfers start a link, move to it, and survive its loss
    Transfers,
    /// Without consent, no packet goes to the contact or to STUN
    Privacy,
    /// A released build as the contact or the relay
    Released,
    /// Throughput beside scp, at 100 Mbit/s and 50 ms
    Speed,
}

impl Options {
    pub(crate) fn measures_only_speed(&self) -> bool {
        matches!(self.parts[..], [Part::Speed])
    }
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let (program, relay) = (options.build.program()?, options.relay.program()?);
    let mut again: Vec<String> = std::env::args().skip(1).collect();
    again.extend(["--binary".to_owned(), argument(&program.path)]);
    again.extend(["--relay-binary".to_owned(), argument(&relay)]);
    namespace::enter(&again, "")?;
    let folder = scratch("nat")?;
    let internet = Internet::start(program, &relay, folder.path())?;
    let mut holds = true;
    for part in &options.parts {
        holds &= match part {
            Part::Matrix => matrix::run(&internet, options),
            Part::Transfers => transfers::run(&internet, options),
            Part::Privacy => privacy::run(&internet),
            Part::Released => {
                let folder = options.released.as_ref().ok_or("`released` needs --released")?;
                transfers::with_release(&internet, folder)?
            }
            Part::Speed => speed::run(&internet)?,
        };
    }
    Ok(holds)
}

/// A named check, which describes what it has observed.
type Scenario = (&'static str, fn(&Internet) -> Result<String, Problem>);

/// Runs scenarios concurrently and prints a line for each. Returns true if all have passed.
fn run_scenarios(internet: &Internet, scenarios: &[Scenario]) -> bool {
    let results = in_parallel(scenarios, scenarios.len(), |(_, run)| run(internet));
    let results = scenarios.iter().zip(results);
    results.fold(true, |holds, ((name, _), result)| report(name, &result) && holds)
}

fn report(name: &str, result: &Result<String, Problem>) -> bool {
    match result {
        Ok(observed) => println!("{name}: {observed}"),
        Err(problem) => println!("{name}: FAILED: {problem}"),
    }
    result.is_ok()
}
