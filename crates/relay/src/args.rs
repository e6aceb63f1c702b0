//! Command-line arguments.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use tortalk_relay::program::{BlobOptions, Folder, Run};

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
    Run(Box<RunArguments>),
    /// Print the number of mailboxes, and the number and size of stored messages. Also works while
    /// the relay is running
    Status(Folder),
    /// Start a new epoch, which tells clients that the data was restored from a backup
    Restored(Folder),
}

#[derive(Debug, Args)]
pub(crate) struct RunArguments {
    #[command(flatten)]
    pub(crate) run: Run,
    #[command(flatten)]
    pub(crate) blobs: BlobOptions,
    /// Also serve the web app for phones from this folder, which `cargo xtask web` builds
    #[arg(long, value_name = "DIR")]
    #[arg(env = "TORTALK_RELAY_WEB", hide_env_values = true)]
    pub(crate) web: Option<PathBuf>,
}

#[cfg(test)]
mod tests {
    use clap::{Arg, CommandFactory as _};

    use super::Arguments;

    /// The cells `option`, `environment variable`, `value` and `default` of an option's row.
    fn row_start(option: &Arg) -> String {
        let name = option.get_long().expect("a long option");
        let variable =
            option.get_env().map_or_else(|| "–".into(), |name| format!("`{}`", name.display()));
        let value = match option.get_value_names() {
            Some([value]) if option.get_action().takes_values() => format!("`{value}`"),
            _ => "flag".to_owned(),
        };
        let default = match option.get_default_values() {
            [default] => format!("`{}`", default.display()),
            _ if option.is_required_set() => "required".to_owned(),
            _ => "unset".to_owned(),
        };
        format!("| `--{name}` | {variable} | {value} | {default}")
    }

    #[test]
    fn the_settings_reference_lists_every_option() {
        let page = include_str!("../../../docs/settings.md");
        let rows = page.lines().filter(|line| line.starts_with("| `--"));
        let documented: Vec<_> =
            rows.map(|row| row.rsplit_once(" | ").expect("a meaning").0).collect();
        let command = Arguments::command();
        let run = command.find_subcommand("run").expect("the run command");
        assert_eq!(documented, run.get_arguments().map(row_start).collect::<Vec<_>>());
    }
}
