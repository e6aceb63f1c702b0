//! The torTalk command line.
//!
//! Every command talks to a node: either the one already running on the profile, or one that it
//! starts in-process for the duration of the command. The CLI knows only what the node reports, and
//! never prints a peer's control characters, which could move the cursor.
#![forbid(unsafe_code)]

// In fuzzing builds, hashes replace signatures and seals.
#[cfg(fuzzing)]
compile_error!("the shipped binary must not be built with cfg(fuzzing)");

mod args;
mod chat;
mod clock;
mod commands;
mod context;
mod demo;
mod doctor;
mod exit;
mod groups;
mod help;
mod items;
mod lines;
mod linking_code;
mod near;
mod notices;
mod output;
mod passphrase;
mod progress;
mod qr;
mod recovery_code;
mod system;
mod text;
mod transfer_bar;
mod web_link;

use std::io::IsTerminal as _;
use std::process::ExitCode;

use clap::error::ErrorKind;
use clap::{ColorChoice, CommandFactory as _, Parser as _};
use tracing_subscriber::EnvFilter;

use args::{Cli, Command, Global};
use context::Context;
use exit::{Exit, Failure};
use output::Format;

fn main() -> ExitCode {
    if let Some(code) = tortalk_media::serve_if_worker() {
        return code;
    }
    tortalk_client::process::write_no_core_dumps();
    let cli = match Cli::try_parse().and_then(validate_args) {
        Ok(cli) => cli,
        Err(error) => return usage(&error),
    };
    let format = if cli.global.json { Format::Json } else { Format::Human };
    let result = run(cli);
    if let Err(failure) = &result {
        output::report(failure, format);
    }
    output::code_of(&result).into()
}

/// Validates what clap cannot: it resolves a requirement on a global option only among the
/// subcommand's own options.
fn validate_args(cli: Cli) -> Result<Cli, clap::Error> {
    if matches!(&cli.command, Command::Run(run) if run.until_eof) && !cli.global.json {
        let line = "--until-eof requires --json: add --json or remove --until-eof";
        return Err(Cli::command().error(ErrorKind::MissingRequiredArgument, line));
    }
    Ok(cli)
}

fn run(cli: Cli) -> Result<(), Failure> {
    init_logging(&cli.global, matches!(cli.command, Command::Run(_)));
    if let Command::Completions { shell } = cli.command {
        return commands::completions(shell);
    }
    let context = Context::new(&cli.global)?;
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .map_err(|error| Failure::environment(format!("cannot start threads ({error})")))?;
    let result = runtime.block_on(commands::run(&context, cli.command));
    // Do not wait for a thread that is still blocked on stdin.
    runtime.shutdown_background();
    result
}

/// Reports a usage error in one line. Help and version output is printed in full.
fn usage(error: &clap::Error) -> ExitCode {
    if matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) {
        // The same arguments ask for the same text, now with the commands in groups.
        let grouped = help::grouped().try_get_matches().err();
        // A closed stdout is not an error here.
        let _gone = grouped.as_ref().unwrap_or(error).print();
        return Exit::Done.into();
    }
    let json = std::env::args_os().any(|argument| argument == "--json");
    let format = if json { Format::Json } else { Format::Human };
    let failure = Failure::new(Exit::Usage, usage_line(error));
    output::report(&failure, format);
    failure.exit.into()
}

fn usage_line(error: &clap::Error) -> String {
    let help = match used_command() {
        Some(name) => format!("see `tortalk {name} --help`"),
        None => "see `tortalk --help`".to_owned(),
    };
    if error.kind() == ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand {
        return format!("missing subcommand: {help}");
    }
    if error.kind() == ErrorKind::InvalidUtf8
        && let Some(argument) = std::env::args_os().skip(1).find(|arg| arg.to_str().is_none())
    {
        return format!("`{}` is not valid UTF-8: type it again; {help}", argument.display());
    }
    // clap's message consists of paragraphs; everything from `Usage` on is help text.
    let text = error.to_string();
    let said = text.split("\n\nUsage:").next().unwrap_or_default();
    let said = said.split("\n\nFor more information").next().unwrap_or_default();
    let words: Vec<&str> = said.split_whitespace().collect();
    let line = words.join(" ").replace(" tip: ", "; ");
    let line = line.strip_prefix("error: ").unwrap_or(&line);
    format!("{line}: {help}")
}

/// Returns the first argument that names a subcommand. It may really be an option's value, which
/// only makes the hint less accurate.
fn used_command() -> Option<String> {
    let command = Cli::command();
    let mut texts = std::env::args_os().skip(1).filter_map(|argument| argument.into_string().ok());
    texts.find(|argument| command.find_subcommand(argument).is_some())
}

/// Log targets of the crates that make up a node.
const NODE_CRATES: [&str; 5] =
    ["tortalk_node", "tortalk_engine", "tortalk_profile", "tortalk_net", "tortalk_discovery"];

/// Sets up logging to stderr: warnings while running a node, nothing for other commands, and more
/// with each `-v`.
fn init_logging(global: &Global, runs: bool) {
    let verbose = global.verbose;
    let colours = match global.color {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => std::io::stderr().is_terminal(),
    };
    let node_at = |level| NODE_CRATES.map(|name| format!("{name}={level}")).join(",");
    let level = match (verbose, runs) {
        (0, false) => "off".to_owned(),
        (0, true) => node_at("warn"),
        (1, _) => node_at("info"),
        (2, _) => node_at("debug") + ",info",
        _ => "trace".to_owned(),
    };
    // These log the addresses of contacts, and the keys of probes.
    let level = level + ",quinn=off,quinn_proto=off,quinn_udp=off,stun_types=off";
    tracing_subscriber::fmt()
        .with_env_filter(EnvFilter::new(level))
        .with_writer(std::io::stderr)
        .with_ansi(colours)
        .with_target(verbose > 1)
        .init();
}
