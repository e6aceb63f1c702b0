//! Generates `docs/development/protocol-tour.md` by running a separate program, because xtask
//! depends on none of our crates.

use std::process::ExitCode;

use crate::repo;

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Only check that the file is up to date
    #[arg(long)]
    check: bool,
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, String> {
    let mut command = repo::cargo();
    command.current_dir(repo::root()?).args([
        "run",
        "--quiet",
        "--locked",
        "--package",
        "tortalk-sim",
        "--example",
        "tour",
    ]);
    if options.check {
        command.args(["--", "--check"]);
    }
    let status = command.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(ExitCode::from(code.unwrap_or(2)))
}
