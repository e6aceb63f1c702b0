//! The `tortalk-relay` binary.
#![forbid(unsafe_code)]

// In fuzzing builds, hashes replace signatures and seals.
#[cfg(fuzzing)]
compile_error!("the shipped binary must not be built with cfg(fuzzing)");

use std::path::Path;
use std::process::ExitCode;

use clap::Parser as _;
use tortalk_keys::RelaySecret;
use tortalk_relay::env::{Clock, OsEntropy};
use tortalk_relay::key_file;
use tortalk_relay::program::{self, Failure, print_line};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_relay::store::{Backend as _, Reader as _, Totals};
use tortalk_sqlite::DirLock;
use tortalk_webserver::Site;
use tracing_subscriber::EnvFilter;

use crate::args::{Arguments, Command, RunArguments};

mod args;

fn main() -> ExitCode {
    tortalk_relay::env::write_no_core_dumps();
    let arguments = Arguments::parse();
    let done = match arguments.command {
        Command::Init(folder) => init(&folder.data),
        Command::Key(folder) => show_key(&folder.data),
        Command::Status(folder) => show_status(&folder.data),
        Command::Restored(folder) => restored(&folder.data),
        Command::Run(arguments) => run(*arguments),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("tortalk-relay: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(RunArguments { run, blobs, web }: RunArguments) -> Result<(), Failure> {
    start_logs(run.verbose);
    let site = web.as_deref().map(Site::load).transpose()?;
    program::run_with_blobs(&run, blobs.quotas(), Clock::system(), |relay| {
        site.into_iter().for_each(|site| relay.serve_web_app(site));
        Ok(())
    })
}

fn init(folder: &Path) -> Result<(), Failure> {
    print_key(&key_file::create(folder, &mut OsEntropy)?)
}

fn show_key(folder: &Path) -> Result<(), Failure> {
    print_key(&key_file::read(folder)?)
}

fn print_key(secret: &RelaySecret) -> Result<(), Failure> {
    Ok(print_line(&format!("key {}", secret.public()))?)
}

fn show_status(folder: &Path) -> Result<(), Failure> {
    key_file::read(folder)?;
    let (mut totals, mut waiting) = (Totals::default(), 0);
    if let Some(backend) = SqliteBackend::existing(folder) {
        let mut reader = backend.reader()?;
        (totals, waiting) = (reader.totals()?, reader.waiting()?);
    }
    let Totals { mailboxes, bytes, .. } = totals;
    Ok(print_line(&format!("mailboxes {mailboxes}\nwaiting {waiting}\nbytes {bytes}"))?)
}

// req: RLY-69
fn restored(folder: &Path) -> Result<(), Failure> {
    key_file::read(folder)?;
    let _lock = DirLock::acquire(folder)?;
    let backend = SqliteBackend::open(folder, &mut OsEntropy)?;
    backend.renew_epoch(&mut OsEntropy)?;
    Ok(print_line("new epoch")?)
}

/// Logs this crate's events to stderr. Libraries are silenced, because they log addresses.
fn start_logs(verbose: bool) {
    let level = if verbose { "debug" } else { "info" };
    tracing_subscriber::fmt()
        .with_env_filter(EnvFilter::new(format!("off,tortalk_relay={level}")))
        .with_writer(std::io::stderr)
        .with_ansi(false)
        .with_target(false)
        // If stderr is closed, reporting that error would fail too, and panic.
        .log_internal_errors(false)
        .init();
}
