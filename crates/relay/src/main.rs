//! The `tortalk-relay` binary.
#![forbid(unsafe_code)]

// In fuzzing builds, hashes replace signatures and seals.
#[cfg(fuzzing)]
compile_error!("the shipped binary must not be built with cfg(fuzzing)");

use std::ffi::OsString;
use std::io::IsTerminal as _;
use std::process::ExitCode;

use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory as _, FromArgMatches as _};
use tortalk_keys::RelaySecret;
use tortalk_relay::env::{Clock, OsEntropy};
use tortalk_relay::key_file;
use tortalk_relay::program::{self, Failure, admin, invites, print_line};
use tracing_subscriber::EnvFilter;

use crate::args::{Arguments, Command, InviteCommand, LogFormat, RunArguments};
use crate::config_file::FileArguments;
use crate::data_directory::DataDirectory;

mod args;
mod config_file;
mod data_directory;
mod defaults;
mod package;

/// The exit code for invalid options, as clap uses it.
const USAGE: u8 = 2;

fn main() -> ExitCode {
    tortalk_relay::env::write_no_core_dumps();
    let mut arguments: Vec<_> = std::env::args_os().collect();
    let (command, files) = match complete(&mut arguments) {
        Ok(completed) => completed,
        Err(error) => {
            eprintln!("tortalk-relay: {error}");
            return ExitCode::from(USAGE);
        }
    };
    let matches = command.get_matches_from(arguments);
    let command =
        Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit()).command;
    let (format, verbose) = match &command {
        Command::Run(run) => (run.log_format, run.run.verbose),
        _ => (LogFormat::Text, false),
    };
    start_logs(format, verbose);
    let Err(error) = execute(command, &matches, &files) else { return ExitCode::SUCCESS };
    let error = data_directory::explain(&*error);
    match format {
        LogFormat::Text => eprintln!("tortalk-relay: {error}"),
        LogFormat::Json => tracing::error!("{error}"),
    }
    ExitCode::FAILURE
}

/// Supplies what a command line leaves out: the data directory, the options of the packaged service
/// and those of the configuration file.
fn complete(arguments: &mut Vec<OsString>) -> Result<(clap::Command, [FileArguments; 2]), String> {
    let command = Arguments::command();
    let found = data_directory::find(&command, arguments)?;
    let service = match found {
        Some(DataDirectory::Service) => package::service_options(&command, arguments)?,
        _ => FileArguments::default(),
    };
    service.add_to(arguments);
    let command = found.into_iter().fold(command, |command, found| found.make_default(command));
    let file = config_file::load(&command, arguments)?;
    file.add_to(arguments);
    Ok((command, [service, file]))
}

fn execute(command: Command, matches: &ArgMatches, files: &[FileArguments]) -> Result<(), Failure> {
    match command {
        Command::Init(at) => print_key(&key_file::create(&at.folder.data, &mut OsEntropy)?),
        Command::Key(at) => print_key(&key_file::read(&at.folder.data)?),
        Command::Run(run) if run.check_config => check_config(&run, matches, files),
        Command::Run(run) => serve(&run, matches),
        Command::Status(at) => admin::status(at.folder(), &at.store),
        Command::Verify(at) => admin::verify(at.folder(), &at.store),
        Command::Backup { to, at } => admin::backup(at.folder(), &at.store, &to),
        Command::Restore { from, at } => admin::restore(at.folder(), &at.store, &from),
        Command::Restored(at) => admin::restored(at.folder(), &at.store),
        Command::MigrateStore { to, at } => admin::migrate(at.folder(), &at.store, &to),
        Command::Invite(InviteCommand::Create { label, uses, link, at }) => {
            // Scripts take the last word of the output for the code.
            let has_link = link || std::io::stdout().is_terminal();
            let create = if has_link { invites::create_with_link } else { invites::create };
            create(at.folder(), &at.store, label.as_deref(), uses)
        }
        Command::Invite(InviteCommand::List(at)) => invites::list(at.folder(), &at.store),
        Command::Invite(InviteCommand::Revoke { id, at }) => {
            invites::revoke(at.folder(), &at.store, &id)
        }
    }
}

fn serve(arguments: &RunArguments, matches: &ArgMatches) -> Result<(), Failure> {
    let site = defaults::web_app(arguments, matches.subcommand().expect("`run`").1)?;
    program::serve(&arguments.run, &arguments.options, Clock::system(), |relay| {
        site.into_iter().for_each(|site| relay.serve_web_app(site));
        Ok(())
    })
}

/// Validates the options, and prints each one's value with its source.
fn check_config(
    arguments: &RunArguments,
    matches: &ArgMatches,
    files: &[FileArguments],
) -> Result<(), Failure> {
    let (command, matches) = (Arguments::command(), matches.subcommand().expect("`run`").1);
    defaults::web_app(arguments, matches)?;
    program::check(&arguments.run, &arguments.options)?;
    for option in config_file::settings(command.find_subcommand("run").expect("`run`")) {
        let id = option.get_id().as_str();
        let Some(values) = matches.get_raw(id) else { continue };
        let values: Vec<_> = values.map(|value| value.to_string_lossy()).collect();
        let file = files.iter().find(|file| file.ids.iter().any(|set| set == id));
        let path = file.and_then(|file| Some(file.path.as_ref()?.display().to_string()));
        let source = match matches.value_source(id) {
            _ if let Some(path) = &path => path,
            Some(ValueSource::CommandLine) => "flag",
            Some(ValueSource::EnvVariable) => "environment",
            _ => "default",
        };
        print_line(&format!("{id} = {} ({source})", values.join(", ")))?;
    }
    Ok(print_line("ok")?)
}

fn print_key(secret: &RelaySecret) -> Result<(), Failure> {
    Ok(print_line(&format!("key {}", secret.public()))?)
}

/// Logs this crate's events to stderr. Libraries are silenced, because they log addresses.
fn start_logs(format: LogFormat, verbose: bool) {
    let level = if verbose { "debug" } else { "info" };
    let logs = tracing_subscriber::fmt()
        .with_env_filter(EnvFilter::new(format!("off,tortalk_relay={level}")))
        .with_writer(std::io::stderr)
        .with_ansi(false)
        .with_target(false)
        // If stderr is closed, reporting that error would fail too, and panic.
        .log_internal_errors(false);
    match format {
        LogFormat::Text => logs.init(),
        LogFormat::Json => logs.json().flatten_event(true).init(),
    }
}
