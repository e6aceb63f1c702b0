//! The command line.

use clap::{Parser, Subcommand};
use tortalk_relay::program::{Folder, Run};

/// Store and forward encrypted torTalk messages and contact cards, without reading them
#[derive(Debug, Parser)]
#[command(name = "tortalk-relay", version, after_help = EXAMPLES)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

const EXAMPLES: &str = "\
Examples:
  tortalk-relay init --data relay
  tortalk-relay run --data relay --listen 0.0.0.0:8443 \\
      --authority relay.example:8443 --tls-cert chain.pem --tls-key key.pem
  tortalk-relay run --data relay --onion
  tortalk-relay run --data relay --listen 127.0.0.1:0

Exit codes: 0 success or clean shutdown, 1 failure, 2 invalid arguments.";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create the data directory and key, and print the public key
    Init(Folder),
    /// Print the relay's public key
    Key(Folder),
    /// Run the relay
    Run(Box<Run>),
    /// Print the number of mailboxes, and the number and size of stored messages. Also works while
    /// the relay is running
    Status(Folder),
    /// Start a new epoch, which tells clients that the data was restored from a backup
    Restored(Folder),
}
