//! Command-line arguments.

use std::path::{Path, PathBuf};

use clap::builder::BoolishValueParser;
use clap::{Args, Parser, Subcommand, ValueEnum};
use tortalk_relay::program::admin::Migration;
use tortalk_relay::program::{Folder, Options, Run, StoreOptions};

/// Store and forward encrypted torTalk messages and contact cards, without reading them
#[derive(Debug, Parser)]
#[command(name = "tortalk-relay", version = env!("TORTALK_VERSION"), after_help = EXAMPLES)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

const EXAMPLES: &str = "\
Examples:
  tortalk-relay run --domain relay.example
  tortalk-relay init --data relay
  tortalk-relay run --data relay --listen 0.0.0.0:8443 \\
      --authority relay.example:8443 --tls-cert chain.pem --tls-key key.pem
  tortalk-relay run --data relay --onion
  tortalk-relay run --data relay --listen 127.0.0.1:0
  tortalk-relay status
  tortalk-relay backup --data relay backups/monday

Flags override the environment, which overrides relay.toml in the data directory.
With --domain, the data directory defaults to ~/.local/share/tortalk-relay. Without --data,
the other commands use that relay, or the service of the Debian package.

Exit codes: 0 success or clean shutdown, 1 failure, 2 invalid arguments.";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create the data directory and key, and print the public key
    Init(Directory),
    /// Print the relay's public key
    Key(Directory),
    /// Run the relay
    Run(Box<RunArguments>),
    /// Print the number of mailboxes, the number and size of stored messages, and the certificate.
    /// Also works while the relay is running
    Status(Location),
    /// Create, list and revoke the codes for `--registration invite`
    #[command(subcommand)]
    Invite(InviteCommand),
    /// Copy the key and all messages to a new directory. Also works while the relay is running
    Backup {
        /// The directory to create
        #[arg(value_name = "BACKUP")]
        to: PathBuf,
        #[command(flatten)]
        at: Location,
    },
    /// Check every stored message of a relay or a backup. Also works while the relay is running
    Verify(Location),
    /// Replace the stored messages with those of a backup
    Restore {
        /// The directory that `backup` created
        #[arg(value_name = "BACKUP")]
        from: PathBuf,
        #[command(flatten)]
        at: Location,
    },
    /// Check data that was put back without `restore`, and start a new epoch, which tells clients
    Restored(Location),
    /// Copy a stopped relay's data between SQLite and PostgreSQL, or between disk and S3
    MigrateStore {
        #[command(flatten)]
        to: Migration,
        #[command(flatten)]
        at: Location,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum InviteCommand {
    /// Create a code and print it. Only its hash is stored
    Create {
        /// A note for yourself, such as the group that gets the code
        #[arg(long, value_name = "TEXT")]
        label: Option<String>,
        /// Number of people. Each may register 32 mailboxes, replacements included [default: any]
        #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..))]
        uses: Option<u32>,
        /// Also print the link and its QR code [default: on a terminal]
        #[arg(long)]
        link: bool,
        #[command(flatten)]
        at: Location,
    },
    /// List the codes with the number of mailboxes that each has registered
    List(Location),
    /// Stop a code from registering further mailboxes
    Revoke {
        /// The code's id, from `invite list`
        id: String,
        #[command(flatten)]
        at: Location,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Directory {
    #[command(flatten)]
    pub(crate) folder: Folder,
    #[command(flatten)]
    config: ConfigFile,
}

#[derive(Debug, Args)]
struct ConfigFile {
    /// Configuration file [default: relay.toml in the data directory, if it exists]
    #[arg(long, value_name = "FILE")]
    #[arg(env = "TORTALK_RELAY_CONFIG", hide_env_values = true)]
    config: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Location {
    #[command(flatten)]
    directory: Directory,
    #[command(flatten)]
    pub(crate) store: StoreOptions,
}

impl Location {
    pub(crate) fn folder(&self) -> &Path {
        &self.directory.folder.data
    }
}

#[derive(Debug, Args)]
pub(crate) struct RunArguments {
    #[command(flatten)]
    config: ConfigFile,
    /// Check the options, print them with their sources, and exit
    #[arg(long)]
    pub(crate) check_config: bool,
    #[command(flatten)]
    pub(crate) run: Run,
    /// Format of the log on stderr
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    #[arg(env = "TORTALK_RELAY_LOG_FORMAT", hide_env_values = true)]
    pub(crate) log_format: LogFormat,
    /// Also serve the web app for phones from this folder, which `cargo xtask web` builds
    /// [default: with --domain, the installed one]
    #[arg(long, value_name = "DIR")]
    #[arg(env = "TORTALK_RELAY_WEB", hide_env_values = true)]
    pub(crate) web: Option<PathBuf>,
    /// Do not serve the web app
    #[arg(long, value_parser = BoolishValueParser::new())]
    #[arg(env = "TORTALK_RELAY_NO_WEB", hide_env_values = true)]
    pub(crate) no_web: bool,
    #[command(flatten)]
    pub(crate) options: Options,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum LogFormat {
    Text,
    Json,
}

#[cfg(test)]
mod tests {
    use clap::{Arg, CommandFactory as _};

    use super::Arguments;

    /// The cells `option`, `value` and `default` of an option's row.
    fn row_start(option: &Arg) -> String {
        let name = option.get_long().expect("a long option");
        let value = match option.get_value_names() {
            Some([value]) if option.get_action().takes_values() => format!("`{value}`"),
            _ => "flag".to_owned(),
        };
        let default = match option.get_default_values() {
            [default] => format!("`{}`", default.display()),
            _ if option.is_required_set() => "required".to_owned(),
            _ => "unset".to_owned(),
        };
        format!("| `--{name}` | {value} | {default}")
    }

    #[test]
    fn the_settings_reference_lists_every_option() {
        let page = include_str!("../../../docs/relay/options.md");
        let rows = page.lines().filter(|line| line.starts_with("| `--"));
        let documented: Vec<_> =
            rows.map(|row| row.rsplit_once(" | ").expect("a meaning").0).collect();
        let command = Arguments::command();
        let run = command.find_subcommand("run").expect("the run command");
        assert_eq!(documented, run.get_arguments().map(row_start).collect::<Vec<_>>());
        for option in run.get_arguments() {
            let name = option.get_long().expect("a long option");
            let usual = format!("TORTALK_RELAY_{}", name.to_uppercase().replace('-', "_"));
            let exception = match option.get_env() {
                Some(variable) if *variable == *usual => continue,
                Some(variable) => format!("Its variable is `{}` |", variable.display()),
                None => "It has no variable |".to_owned(),
            };
            let mut rows = page.lines().filter(|line| line.starts_with(&row_start(option)));
            assert!(rows.any(|row| row.ends_with(&exception)), "--{name}: {exception}");
        }
    }
}
