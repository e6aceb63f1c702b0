//! Prints the simulator's metrics for its measured scenarios.

use clap::Args;

use super::Problem;
use crate::repo;

#[derive(Args)]
pub(crate) struct Options {
    /// Seed for all random choices
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    let status = repo::cargo()
        .args(["run", "--quiet", "--release", "--locked", "--package", "tortalk-sim", "--"])
        .args(["--table", "--seed", &options.seed.to_string()])
        .status()
        .map_err(|error| format!("cannot start cargo: {error}"))?;
    match status.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err(format!("the simulator could not complete: {status}")),
    }
}
