//! `tortalk-shim`: the node and the relay with the control channel of spec/annex-targets.md,
//! section 5. It sets clocks, accepts secrets and executes its client's commands, so it is a
//! conformance test target and never meant for end users.
#![forbid(unsafe_code)]

mod channel;
mod node;
mod protocol;
mod relay;

use std::error::Error;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand};

/// A node or relay with a control channel, for conformance tests only.
#[derive(Debug, Parser)]
#[command(name = "tortalk-shim", version)]
struct Arguments {
    #[command(subcommand)]
    target: Target,
}

#[derive(Debug, Subcommand)]
enum Target {
    /// Run a node; its settings come from the profile's settings.toml
    Node(Node),
    /// Run a relay; create its directory with `tortalk-relay init`
    Relay(Box<Relay>),
}

#[derive(Debug, Args)]
struct Node {
    /// Profile directory; a profile is created if there is none
    #[arg(long, value_name = "DIR")]
    profile: PathBuf,
    /// Directory with the contacts (*.card) and block list (blocked.txt) for a new profile
    #[arg(long, value_name = "DIR")]
    cards: PathBuf,
    /// Control socket to listen on
    #[arg(long, value_name = "SOCKET")]
    control: PathBuf,
}

#[derive(Debug, Args)]
struct Relay {
    #[command(flatten)]
    run: tortalk_relay::program::Run,
    #[command(flatten)]
    more: tortalk_relay::program::Options,
    /// Control socket to listen on
    #[arg(long, value_name = "SOCKET")]
    control: PathBuf,
}

/// A fatal error with a one-line message.
type Failure = Box<dyn Error + Send + Sync>;

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    match run(arguments.target) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("tortalk-shim: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(target: Target) -> Result<(), Failure> {
    match target {
        Target::Node(options) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            runtime.block_on(node::run(&options.profile, &options.cards, &options.control))
        }
        Target::Relay(options) => relay::run(&options.run, &options.more, &options.control),
    }
}
