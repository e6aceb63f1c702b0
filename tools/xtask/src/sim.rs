//! Builds the simulator in release mode and runs it. It is a separate program, because xtask
//! depends on none of our crates.

use std::process::ExitCode;

use clap::Args;

use crate::repo;

#[derive(Args)]
pub(crate) struct Options {
    /// Arguments for the simulator, for example `--seeds 300` or `--seed 7 --trace`
    #[arg(trailing_var_arg = true, allow_hyphen_values = true, value_name = "ARGUMENTS")]
    arguments: Vec<String>,
}

#[derive(Args)]
pub(crate) struct TableOptions {
    /// Seed for all random choices
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// Prints the metrics of the measured scenarios.
pub(crate) fn table(options: &TableOptions) -> Result<ExitCode, String> {
    simulate(&["--table", "--seed", &options.seed.to_string()])
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, String> {
    let arguments: Vec<&str> = options.arguments.iter().map(String::as_str).collect();
    simulate(&arguments)
}

/// Runs the simulator with these arguments and returns its exit code.
pub(crate) fn simulate(arguments: &[&str]) -> Result<ExitCode, String> {
    let status = repo::cargo()
        .current_dir(repo::root()?)
        .args(["run", "--quiet", "--release", "--locked", "--package", "tortalk-sim", "--"])
        .args(arguments)
        .status()
        .map_err(|error| format!("cannot start cargo: {error}"))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(2)))
}
