//! Simulates a power loss at every point of a workload, and reopens the stores.
//!
//! Each store has a program that records its own workload, derives the possible disk images at
//! every point, and opens them (`tortalk_testkit::crash`). These programs are examples of the
//! stores' crates, so that this program does not have to link them.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use clap::{Args, ValueEnum};

use super::Problem;
use crate::repo;

#[derive(Args)]
pub(crate) struct Options {
    /// Store to test
    #[arg(long, value_enum, default_value = "both")]
    store: StoreKind,
    /// Try every pattern of lost writes at every N-th crash point, and three patterns at the others
    #[arg(long, value_name = "N", default_value_t = 4)]
    every: usize,
    /// Number of random patterns at each fully tested crash point
    #[arg(long, value_name = "N", default_value_t = 8)]
    subsets: u64,
    /// Seed for the random patterns
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Replay one crash point and pattern, as named by a failure: `812/without-3`
    #[arg(long, value_name = "CUT/CHOICE")]
    only: Option<String>,
    /// Write the files left by that crash to this new directory, for inspection
    #[arg(long, value_name = "FOLDER", requires = "only")]
    keep: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum StoreKind {
    Node,
    Relay,
    Both,
}

/// The programs that sweep the stores.
const SWEEPS: [(StoreKind, &str); 2] =
    [(StoreKind::Node, "store_crashes"), (StoreKind::Relay, "relay_crashes")];

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let programs = build()?;
    let mut holds = true;
    for (store, example) in SWEEPS {
        if options.store != StoreKind::Both && options.store != store {
            continue;
        }
        let start = Instant::now();
        holds &= sweep(options, &programs.join(example))?;
        println!("{} s\n", start.elapsed().as_secs());
    }
    Ok(holds)
}

/// Builds both programs in one run with the whole workspace's features, so that shared dependencies
/// are built once. Returns their directory.
fn build() -> Result<PathBuf, Problem> {
    let mut cargo = repo::cargo();
    cargo.args(["build", "--release", "--locked", "--workspace"]);
    for (_, example) in SWEEPS {
        cargo.args(["--example", example]);
    }
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !status.success() {
        return Err("the binaries do not compile".to_owned());
    }
    Ok(repo::target().join("release").join("examples"))
}

/// Sweeps one store. Returns true if it keeps its guarantees.
fn sweep(options: &Options, program: &Path) -> Result<bool, Problem> {
    let mut sweep = Command::new(program);
    let mut with = |name: &str, value: &str| {
        sweep.args([name, value]);
    };
    with("--every", &options.every.to_string());
    with("--subsets", &options.subsets.to_string());
    with("--seed", &options.seed.to_string());
    for (name, value) in [("--only", &options.only), ("--keep", &options.keep)] {
        if let Some(value) = value {
            with(name, value);
        }
    }
    let shown = program.display();
    let status = sweep.status().map_err(|error| format!("{shown}: {error}"))?;
    match status.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err(format!("{shown} could not complete: {status}")),
    }
}
