//! `cargo xtask show`: runs the benchmarks in `tools/bench`. They are a separate program, because
//! xtask depends on none of our crates.

use std::env;
use std::ffi::OsString;
use std::process::Command;

use crate::repo;
use crate::report::Outcome;

const PACKAGE: &str = "tortalk-bench";

#[derive(clap::Args)]
#[command(disable_help_flag = true)]
pub(crate) struct Options {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<OsString>,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let program = repo::built(&root, PACKAGE);
    // The checks build the whole workspace and then start xtask without cargo. Building this
    // package alone would resolve other features and compile its dependencies again.
    let started_by_cargo = env::var_os("CARGO_MANIFEST_DIR").is_some();
    if started_by_cargo || !program.exists() {
        let mut cargo = repo::cargo();
        cargo.current_dir(&root).args(["build", "--quiet", "--locked", "--package", PACKAGE]);
        let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
        if !status.success() {
            return Err("the benchmarks do not compile".to_owned());
        }
    }
    exec(repo::command(program).args(&options.arguments))
}

/// Replaces this process, so that a signal for it also ends the benchmark and its children.
#[cfg(unix)]
fn exec(command: &mut Command) -> Outcome {
    use std::os::unix::process::CommandExt as _;
    Err(format!("cannot start {PACKAGE}: {}", command.exec()))
}

#[cfg(not(unix))]
fn exec(command: &mut Command) -> Outcome {
    let status = command.status().map_err(|error| format!("cannot start {PACKAGE}: {error}"))?;
    Ok(status.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(2).into())
}
