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

/// Runs the simulator and returns its exit code.
pub(crate) fn run(options: &Options) -> Result<ExitCode, String> {
    let status = repo::cargo()
        .current_dir(repo::root()?)
        .args(["run", "--quiet", "--release", "--locked", "--package", "tortalk-sim", "--"])
        .args(&options.arguments)
        .status()
        .map_err(|error| format!("cannot start cargo: {error}"))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(2)))
}
