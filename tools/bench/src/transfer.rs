//! Measures file transfers beside other tools. The tools take turns within one run, so that a
//! change in the host's load affects all of them.

mod copy;
mod pair;
mod relayed;
mod small;
pub(super) mod ssh;
mod text;
mod usage;

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};

use super::child::Program;
use super::files::{self, AUTOMATIC_MIB_MAX, MIB};
use super::relay::RelayBuild;
use super::{Build, Problem, argument, namespace, scratch};

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Scenario {
    /// CPU time, wall time and memory on loopback, beside scp and rsync (1,024 MiB)
    Loopback,
    /// Wall time at 1 Gbit/s, beside scp (1,024 MiB)
    Gigabit,
    /// Upload and download through a relay at 100 Mbit/s and 100 ms, beside curl (128 MiB)
    Relay,
    /// Latency of texts during a transfer at 20 Mbit/s, and during one by scp (32 MiB)
    Text,
    /// Many small files: the last fifth against the first
    Small,
}

#[derive(Args)]
pub(crate) struct Options {
    /// The scenarios to run, in this order
    #[arg(value_enum, default_value = "loopback")]
    scenarios: Vec<Scenario>,
    /// File size, instead of the scenario's own
    #[arg(long, value_parser = clap::value_parser!(u64).range(AUTOMATIC_MIB_MAX + 1..=65_536))]
    mib: Option<u64>,
    /// Number of transfers by each tool
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u16).range(1..))]
    rounds: u16,
    /// Number of files in the scenario `small`
    #[arg(long, default_value_t = 5000, value_parser = clap::value_parser!(u32).range(5..))]
    files: u32,
    /// Size of each of those files
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=16_384))]
    file_kib: u32,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

/// The inputs of one scenario.
struct Setup {
    program: Program,
    folder: tempfile::TempDir,
    /// The size of the file to transfer.
    mib: u64,
    rounds: usize,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let program = options.build.program()?;
    let mut again: Vec<String> = std::env::args().skip(1).collect();
    if options.build.binary.is_none() {
        again.extend(["--binary".to_owned(), argument(&program.path)]);
    }
    if options.scenarios.contains(&Scenario::Relay) && options.relay.relay_binary.is_none() {
        again.extend(["--relay-binary".to_owned(), argument(&options.relay.program()?)]);
    }
    namespace::enter(&again, "")?;
    let mut holds = true;
    for (number, scenario) in options.scenarios.iter().enumerate() {
        if options.scenarios[..number].contains(scenario) {
            continue;
        }
        let setup = |default_mib| -> Result<Setup, Problem> {
            Ok(Setup {
                program: program.clone(),
                folder: scratch("transfer")?,
                mib: options.mib.unwrap_or(default_mib),
                rounds: options.rounds.into(),
            })
        };
        holds &= match scenario {
            Scenario::Loopback => copy::on_loopback(&setup(1024)?)?,
            Scenario::Gigabit => copy::at_gigabit(&setup(1024)?)?,
            Scenario::Relay => relayed::run(&setup(128)?, &options.relay.program()?)?,
            Scenario::Text => text::run(&setup(32)?)?,
            Scenario::Small => small::run(&setup(0)?, options.files, options.file_kib)?,
        };
        println!();
    }
    Ok(holds)
}

impl Setup {
    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn source(&self) -> PathBuf {
        self.path("data.bin")
    }

    fn downloads(&self) -> PathBuf {
        self.path("downloads")
    }

    /// Returns the path at which every tool puts its copy of the source.
    fn copy(&self) -> PathBuf {
        self.downloads().join("data.bin")
    }

    fn create_source(&self) -> Result<(), Problem> {
        files::create_dir(&self.downloads())?;
        files::create_random(&self.source(), self.mib * MIB)
    }

    /// Returns the speed of a transfer of the source that took `time`.
    fn mbit_per_s(&self, time: Duration) -> f64 {
        (self.mib * MIB * 8) as f64 / 1e6 / time.as_secs_f64()
    }
}

/// Returns the tools in the order of one round. Each goes first in turn.
pub(super) fn in_turn<T: Copy>(tools: &[T], round: usize) -> impl Iterator<Item = (usize, T)> {
    tools.iter().copied().enumerate().cycle().skip(round % tools.len()).take(tools.len())
}

/// The limit of a measurement.
#[derive(Clone, Copy)]
pub(super) enum Target {
    AtMost(f64),
    AtLeast(f64),
}

impl Target {
    /// Prints a measurement next to the target. Returns true if the target is met.
    pub(super) fn check(self, what: &str, found: f64) -> bool {
        let (is_met, sign, limit) = match self {
            Self::AtMost(limit) => (found <= limit, '≤', limit),
            Self::AtLeast(limit) => (found >= limit, '≥', limit),
        };
        let verdict = if is_met { "met" } else { "MISSED" };
        println!("{what:<44} {found:>6.2}   target {sign} {limit:>5.2}   {verdict}");
        is_met
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_tool_goes_first_in_turn() {
        let order = |round| in_turn(&['a', 'b', 'c'], round).collect::<Vec<_>>();
        assert_eq!(order(0), [(0, 'a'), (1, 'b'), (2, 'c')]);
        assert_eq!(order(4), [(1, 'b'), (2, 'c'), (0, 'a')]);
    }

    #[test]
    fn a_ratio_without_a_measurement_misses_every_target() {
        assert!(Target::AtMost(1.0).check("", 1.0) && !Target::AtMost(1.0).check("", 1.01));
        assert!(Target::AtLeast(0.8).check("", 0.9) && !Target::AtLeast(0.8).check("", 0.7));
        assert!(!Target::AtMost(1.0).check("", f64::NAN));
        assert!(!Target::AtLeast(1.0).check("", f64::NAN));
    }
}
