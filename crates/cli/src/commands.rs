//! The subcommands, one per file.

use std::fs::File;
use std::io::{self, IsTerminal as _, Read as _, Write as _};
use std::path::Path;

use clap::CommandFactory as _;
use clap_complete::Shell;
use tortalk_node::Encoding;

use crate::args::{Cli, Command, Contacts};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::Output;
use crate::{chat, demo, doctor};

mod address;
mod backup;
mod contact_request;
mod contacts;
mod history;
mod init;
mod nearby;
mod passphrase;
mod recovery;
mod relays;
mod repair;
mod requests;
mod run;
mod safety;
mod send;
mod setting_issues;
mod status;

/// Maximum size of an input that is read whole. Larger ones are rejected without being read in
/// full.
const INPUT_BYTES_MAX: u64 = 1024 * 1024;

pub(crate) async fn run(context: &Context, command: Command) -> Result<(), Failure> {
    match command {
        Command::Init(args) => init::init(context, &args).await,
        Command::Address(args) => address::address(context, &args).await,
        Command::Add(args) => contacts::contacts(context, Some(Contacts::Add(args))).await,
        Command::Requests { command } => requests::requests(context, command).await,
        Command::Contacts { command } => contacts::contacts(context, command).await,
        Command::Nearby(args) => nearby::nearby(context, &args).await,
        Command::Send(args) => send::send(context, args).await,
        Command::Chat(args) => chat::chat(context, args).await,
        Command::History(args) => history::history(context, args).await,
        Command::Run(args) => run::run(context, &args).await,
        Command::Status => status::status(context).await,
        Command::Relays { command } => relays::relays(context, command).await,
        Command::Safety { command } => safety::safety(context, command).await,
        Command::Demo(args) => demo::run(context, &args).await,
        Command::Doctor => doctor::doctor(context).await,
        Command::Backup(args) => backup::backup(context, &args),
        Command::Restore(args) => backup::restore(context, &args).await,
        Command::Repair(args) => repair::repair(context, &args),
        Command::Recovery { command } => recovery::recovery(context, command).await,
        Command::Passphrase { command } => passphrase::passphrase(context, command).await,
        Command::Completions { shell } => completions(shell),
    }
}

pub(crate) fn completions(shell: Shell) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "tortalk", &mut script);
    let mut stdout = io::stdout().lock();
    stdout.write_all(&script).and_then(|()| stdout.flush()).map_err(|error| Failure::output(&error))
}

/// Prompts for yes or no. Returns `None` without a terminal, or for any other answer.
fn yes_or_no(out: Output, question: &str) -> Result<Option<bool>, Failure> {
    if out.is_json() || !io::stdin().is_terminal() || !io::stdout().is_terminal() {
        return Ok(None);
    }
    out.raw(&format!("{question} [y/n] "))?;
    let mut answer = String::new();
    io::stdin()
        .read_line(&mut answer)
        .map_err(|error| Failure::environment(format!("cannot read the answer ({error})")))?;
    Ok(match answer.trim().to_lowercase().as_str() {
        "y" | "yes" => Some(true),
        "n" | "no" => Some(false),
        _ => None,
    })
}

/// Reads a text file in any supported encoding, or stdin for `-`.
fn read_text(path: &Path) -> Result<String, Failure> {
    let mut bytes = Vec::new();
    let read = if path == Path::new("-") {
        io::stdin().lock().take(INPUT_BYTES_MAX + 1).read_to_end(&mut bytes)
    } else {
        File::open(path).and_then(|file| file.take(INPUT_BYTES_MAX + 1).read_to_end(&mut bytes))
    };
    let name =
        if path == Path::new("-") { "standard input".into() } else { path.to_string_lossy() };
    read.map_err(|error| {
        Failure::new(
            Exit::Data,
            format!("{name}: cannot read the file ({error}): check the path and its permissions"),
        )
    })?;
    if bytes.len() as u64 > INPUT_BYTES_MAX {
        let line = format!(
            "{name}: larger than {INPUT_BYTES_MAX} bytes: check that this is the right file"
        );
        return Err(Failure::new(Exit::Data, line));
    }
    Encoding::read(&bytes).map(|(text, _)| text).map_err(|_| {
        Failure::new(Exit::Data, format!("{name}: not valid UTF-8: provide a text file"))
    })
}
