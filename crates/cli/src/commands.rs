//! The subcommands, one per file.

use std::fs::File;
use std::io::{self, IsTerminal as _, Read as _, Write as _};
use std::path::Path;

use clap::CommandFactory as _;
use clap_complete::Shell;
use tortalk_node::Encoding;

use crate::args::{Cli, Command, Confirmation, Contacts, ConversationCommand};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::Output;
use crate::{chat, demo, doctor};

mod actions;
mod address;
mod backup;
mod calls;
mod contact_request;
mod contacts;
mod conversations;
mod delete_everything;
mod devices;
mod direct;
mod export;
mod files;
mod groups;
mod history;
mod init;
mod invites;
mod nearby;
mod off_grid;
mod passphrase;
mod peers;
mod phones;
mod picture;
mod recovery;
mod relays;
mod repair;
mod requests;
mod run;
mod safety;
mod send;
mod setting_issues;
mod status;
mod tor;
mod uplink;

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
        Command::Call(args) => calls::call(context, args).await,
        Command::Answer(args) => calls::answer(context, args).await,
        Command::History(args) => history::history(context, args).await,
        Command::Conversation(command) => run_on_conversation(context, command).await,
        Command::Run(args) => run::run(context, &args).await,
        Command::Status => status::status(context).await,
        Command::Relays { command } => relays::relays(context, command).await,
        Command::Safety { command } => safety::safety(context, command).await,
        Command::DirectLink(command) => direct::run(context, command).await,
        Command::Tor(args) => tor::tor(context, args.command).await,
        Command::Invites(args) => invites::invites(context, args.command).await,
        Command::Devices(args) => devices::devices(context, args.command).await,
        Command::Groups(args) => groups::groups(context, args.command).await,
        Command::Peers(args) => peers::peers(context, args.command).await,
        Command::Carry(args) => off_grid::carry(context, args.switch).await,
        Command::Neighbours(args) => uplink::neighbours(context, args.switch).await,
        Command::Uplink(args) => uplink::uplink(context, &args).await,
        Command::Bundle(args) => off_grid::bundle(context, &args.folder).await,
        Command::Share(args) => off_grid::share(context, args.folder.as_deref()).await,
        Command::Phones(args) => phones::phones(context, args).await,
        Command::Picture(args) => picture::picture(context, args).await,
        Command::Demo(args) => demo::run(context, &args).await,
        Command::Doctor => doctor::doctor(context).await,
        Command::Backup(args) => backup::backup(context, &args),
        Command::Restore(args) => backup::restore(context, &args).await,
        Command::Repair(args) => repair::repair(context, &args),
        Command::Recovery { command } => recovery::recovery(context, command).await,
        Command::Passphrase { command } => passphrase::passphrase(context, command).await,
        Command::Manual => manual(context.out),
        Command::Completions { shell } => completions(shell),
    }
}

async fn run_on_conversation(
    context: &Context,
    command: ConversationCommand,
) -> Result<(), Failure> {
    match command {
        ConversationCommand::Files { command } => files::files(context, command).await,
        ConversationCommand::React(args) => actions::react(context, args).await,
        ConversationCommand::Edit(args) => actions::edit(context, args).await,
        ConversationCommand::Forward(args) => send::forward(context, args).await,
        ConversationCommand::Delete(args) => actions::delete(context, args).await,
        ConversationCommand::Timer(args) => actions::timer(context, args).await,
        ConversationCommand::Export(args) => export::export(context, args).await,
        ConversationCommand::Conversations { command } => {
            conversations::conversations(context, command).await
        }
        ConversationCommand::DeleteEverything(confirmation) => {
            delete_everything::delete_everything(context, confirmation).await
        }
    }
}

fn manual(out: Output) -> Result<(), Failure> {
    let page = tortalk_client::manual::front_page()
        .map_err(|error| Failure::environment(format!("cannot save the guide ({error})")))?;
    let path = page.display().to_string();
    if out.is_json() { out.object(&serde_json::json!({ "path": path })) } else { out.line(&path) }
}

pub(crate) fn completions(shell: Shell) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "tortalk", &mut script);
    let mut stdout = io::stdout().lock();
    stdout.write_all(&script).and_then(|()| stdout.flush()).map_err(|error| Failure::output(&error))
}

/// Prompts for a line, and returns it trimmed and in lower case. Returns `None` without a terminal.
fn ask(out: Output, question: &str) -> Result<Option<String>, Failure> {
    if !can_ask(out) {
        return Ok(None);
    }
    out.raw(question)?;
    let mut answer = String::new();
    io::stdin()
        .read_line(&mut answer)
        .map_err(|error| Failure::environment(format!("cannot read the answer ({error})")))?;
    Ok(Some(answer.trim().to_lowercase()))
}

fn can_ask(out: Output) -> bool {
    !out.is_json() && io::stdin().is_terminal() && io::stdout().is_terminal()
}

/// Prompts for yes or no. Returns `None` without a terminal, or for any other answer.
fn yes_or_no(out: Output, question: &str) -> Result<Option<bool>, Failure> {
    Ok(match ask(out, &format!("{question} [y/n] "))?.as_deref() {
        Some("y" | "yes") => Some(true),
        Some("n" | "no") => Some(false),
        _ => None,
    })
}

/// Fails unless the user confirms a deletion, with `--yes` or by answering these lines.
fn confirm(out: Output, confirmation: Confirmation, question: &[String]) -> Result<(), Failure> {
    if confirmation.yes {
        return Ok(());
    }
    let answer = ask(out, &format!("{} [y/N] ", question.join("\n")))?.ok_or_else(needs_yes)?;
    if matches!(answer.as_str(), "y" | "yes") { Ok(()) } else { Err(declined(out)) }
}

fn needs_yes() -> Failure {
    let line = "nothing was deleted, because confirmation needs a terminal and text output: add \
                --yes to confirm";
    Failure::new(Exit::Usage, line)
}

/// Ends the command successfully after the user has said no.
fn declined(out: Output) -> Failure {
    out.line("Nothing was deleted").err().unwrap_or_else(|| Failure::quiet(Exit::Done))
}

fn counted(count: u64, what: &str) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}

/// Joins the words of a message, or reads it from stdin for a single `-`.
fn text_argument(words: &[String]) -> Result<String, Failure> {
    if words != ["-"] {
        return Ok(words.join(" "));
    }
    let mut text = read_text(Path::new("-"))?;
    // The final newline belongs to the file, not to the message.
    if let Some(rest) = text.strip_suffix('\n') {
        text.truncate(rest.strip_suffix('\r').unwrap_or(rest).len());
    }
    Ok(text)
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
