//! Command-line arguments.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, ColorChoice, Parser, Subcommand};
use clap_complete::Shell;

/// Formats examples, one per line, and the text after them.
macro_rules! examples {
    ($($example:literal),* $(; $rest:literal)?) => {
        concat!("Examples:", $("\n  ", $example,)* $("\n\n", $rest)?)
    };
}

mod calls;
mod conversations;
mod demo;
mod devices;
mod direct;
mod files;
mod groups;
mod off_grid;
mod phones;
mod picture;
mod routes;

pub(crate) use calls::*;
pub(crate) use conversations::*;
pub(crate) use demo::*;
pub(crate) use devices::*;
pub(crate) use direct::*;
pub(crate) use files::*;
pub(crate) use groups::*;
pub(crate) use off_grid::*;
pub(crate) use phones::*;
pub(crate) use picture::*;
pub(crate) use routes::*;

/// End-to-end encrypted messaging over the local network, mutual contacts and relays
#[derive(Debug, Parser)]
#[command(
    name = "tortalk",
    version = env!("TORTALK_VERSION"),
    after_help = EXIT_CODES,
    after_long_help = examples!(
        "tortalk init --name Alice    create a profile and print your invite",
        "tortalk chat mesh:…          chat with someone, using their invite",
        "tortalk run                  stay online and discover people nearby",
        "tortalk nearby               list the people nearby";
        "Exit codes:
  0   success
  1   disk, network, sound or peer error
  3   profile missing, damaged, in use or from a newer version; invalid settings;
      a linked or unlinked device cannot do this
  4   wrong or missing passphrase
  5   the name or message id matches nothing, or is ambiguous
  6   message, file or change saved, but not delivered within --wait;
      no direct link within --wait; a call was not answered
  7   Safety is on but Tor is not working: no message leaves this computer,
      except to a local network that you trust
  64  invalid command line
  65  invalid input: invite, contact card or backup file, name, text, emoji,
      timer, attachment or linking code; an action that a message does not allow

Each error is printed as one line on standard error. With --json it is also
printed as {\"error\":{\"kind\":…,\"message\":…}} on standard output.

The passphrase is read from the terminal or from --passphrase-file. It is never
passed as an argument, because other users can see a process's arguments."
    )
)]
pub(crate) struct Cli {
    #[command(flatten)]
    pub(crate) global: Global,
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// Options shared by all commands.
#[derive(Debug, Args)]
#[command(next_help_heading = "Global options")]
pub(crate) struct Global {
    /// Profile name or folder. A value with a slash, such as ./test, is a folder
    #[arg(
        long,
        global = true,
        value_name = "NAME|PATH",
        env = "TORTALK_PROFILE",
        default_value = "default",
        hide_env_values = true
    )]
    pub(crate) profile: OsString,

    /// Print machine-readable output, one JSON object per line
    #[arg(long, global = true)]
    pub(crate) json: bool,

    /// Read the passphrase from the first line of this file (`-` for standard input)
    #[arg(
        long,
        global = true,
        value_name = "PATH|-",
        env = "TORTALK_PASSPHRASE_FILE",
        hide_env_values = true
    )]
    pub(crate) passphrase_file: Option<PathBuf>,

    /// Log to standard error (repeat up to three times for more detail)
    #[arg(short, long, global = true, action = clap::ArgAction::Count)]
    pub(crate) verbose: u8,

    /// When to use colours
    #[arg(long, global = true, value_name = "WHEN", default_value = "auto", value_enum)]
    pub(crate) color: ColorChoice,
}

/// The subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create a profile with a new identity and message store
    #[command(after_help = examples!(
        "tortalk init --name Alice",
        "tortalk init --name Alice --passphrase",
        "tortalk --profile work init",
        "tortalk --profile ./test init",
        "tortalk init --name Alice --lost mesh:…      replace the lost device with that invite"
    ))]
    Init(Init),

    /// Print your invite, which others use to add you
    #[command(after_help = examples!(
        "tortalk address",
        "tortalk address --qr",
        "tortalk address --bare      short form, for someone on the same network",
        "tortalk address --new       replace an invite that strangers are abusing"
    ))]
    Address(Address),

    /// Add a contact and send them a contact request
    ///
    /// The request is delivered over the local network or through the relay in their invite. If
    /// they have already sent you a request, it is accepted.
    ///
    /// If you have no relay, the invite's becomes yours, and all your contacts use it. It ends if
    /// you withdraw the request or it expires.
    #[command(after_help = examples!(
        "tortalk add mesh:…",
        "tortalk add mesh:… --name Bob --text 'we met on the ferry'"
    ))]
    Add(Add),

    /// List, accept or decline contact requests
    #[command(after_help = examples!(
        "tortalk requests",
        "tortalk requests accept 5f0c2a91 --name Bob",
        "tortalk requests decline 5f0c2a91      the sender is not notified"
    ))]
    Requests {
        #[command(subcommand)]
        command: Option<Requests>,
    },

    /// Manage contacts
    #[command(after_help = examples!(
        "tortalk contacts",
        "tortalk contacts add mesh:… --name Bob",
        "tortalk contacts verify Bob"
    ))]
    Contacts {
        #[command(subcommand)]
        command: Option<Contacts>,
    },

    /// List the people who are currently connected to you
    #[command(after_help = examples!(
        "tortalk nearby",
        "tortalk nearby --wait 10",
        "tortalk contacts add 5f0c2a91 --name Bob      add someone who is nearby"
    ))]
    Nearby(Nearby),

    /// Send a message, files or pictures
    ///
    /// WHO is a contact's name, a `mesh:` invite, or a torTalk number. A torTalk number is a
    /// person's hexadecimal ID, as shown by `nearby` and `requests`. Its first eight characters,
    /// such as 5f0c2a91, are usually enough. @self is your Note to self, which is never sent.
    ///
    /// The message is saved to disk first, and is sent as soon as torTalk is running. Pictures
    /// are scaled, and lose their names and metadata, unless you add --as-file.
    #[command(after_help = examples!(
        "tortalk send Bob see you at eight",
        "tortalk send Bob --wait 60 -- --this-begins-with-dashes",
        "tortalk send Bob --file map.pdf --folder photos from the trip",
        "date | tortalk send Bob -",
        "tortalk send Bob --reply-to 3fa9c2d1 yes, gladly",
        "tortalk send Bob --wait 0 later      do not wait for delivery"
    ))]
    Send(Send),

    /// Open an interactive chat
    ///
    /// WHO is a contact's name. To chat with someone new, give their `mesh:` invite or the torTalk
    /// number that `nearby` shows, such as 5f0c2a91. This adds them as a contact and sends them a
    /// contact request.
    #[command(after_help = examples!(
        "tortalk chat Bob",
        "tortalk chat mesh:…",
        "(sleep 1; echo hello) | tortalk chat Bob      use from a script";
        "Type /quit to exit and /help for help. With piped input, these are the only
commands: all remaining lines are sent as messages, even those that start with a
slash. A leading // sends a single slash."
    ))]
    Chat(Chat),

    /// Show the message history, oldest first
    ///
    /// Each message has an id for `send --reply-to`, `react`, `edit`, `forward` and `delete`.
    /// Showing a disappearing message marks it as read, which starts its timer.
    #[command(after_help = examples!(
        "tortalk history",
        "tortalk history Bob --limit 200",
        "tortalk history --search 'eight o'",
        "tortalk history Bob --where      show the delivery steps of each sent message",
        "tortalk history Bob --json | jq -r .text"
    ))]
    History(History),

    #[command(flatten)]
    Conversation(ConversationCommand),

    /// Stay online to discover people and to send and receive messages
    ///
    /// Runs until stopped. Other commands on the same profile go through this process. With --json,
    /// it prints events and reads requests as JSON lines, in the same format as the profile's
    /// control socket (`control.sock`).
    #[command(after_help = examples!(
        "tortalk run",
        "tortalk run --json --until-eof < requests",
        "echo '{\"id\":1,\"do\":\"status\"}' | tortalk run --json --until-eof"
    ))]
    Run(Run),

    /// Show the status of torTalk and the profile
    #[command(after_help = examples!("tortalk status", "tortalk status --json"))]
    Status,

    /// Manage the relays that store your messages while you are offline
    ///
    /// Without a relay, your invite works only on the local network. Anyone can run a relay; it
    /// cannot read your messages.
    #[command(after_help = examples!(
        "tortalk relays                                  show their status",
        "tortalk relays add https://relay.example:8443"
    ))]
    Relays {
        #[command(subcommand)]
        command: Option<Relays>,
    },

    /// Route traffic through Tor to hide your location
    ///
    /// With Safety on, all traffic that leaves the local network goes through Tor. If Tor is not
    /// working, that traffic is not sent. Local discovery is limited to networks that you trust.
    #[command(after_help = examples!(
        "tortalk safety                   show the status and each connection's route",
        "tortalk safety on                turn Safety on and wait until Tor is ready",
        "tortalk safety trust wlan0       allow discovery on the network of wlan0"
    ))]
    Safety {
        #[command(subcommand)]
        command: Option<Safety>,
    },

    #[command(flatten)]
    DirectLink(DirectCommand),

    Call(Call),
    Answer(Answer),
    Devices(Devices),
    Groups(Groups),
    Phones(Phones),
    Picture(Picture),
    Tor(Tor),
    Invites(Invites),
    Peers(Peers),
    Carry(Carry),
    Neighbours(Neighbours),
    Uplink(Uplink),
    Bundle(Bundle),
    Share(Share),

    /// Diagnose problems
    ///
    /// The first line names the main problem and its remedy, or says that none was found. A list of
    /// all checks follows. They cover the profile and its disk; this computer's clock, interfaces,
    /// port, firewall and multicast; and, if torTalk is running, nearby peers and relays. Nothing
    /// is changed. The exit code is 1 if a problem is found.
    #[command(after_help = examples!("tortalk doctor", "tortalk doctor --json"))]
    Doctor,

    /// Save the profile in one encrypted file
    ///
    /// The file holds your identity, contacts, messages, files and settings, and is protected by a
    /// passphrase that you choose. Disappearing messages are left out. The file is read back and
    /// verified. torTalk may be running.
    #[command(after_help = examples!(
        "tortalk backup /media/usb/alice.tortalk",
        "tortalk backup alice.tortalk --replace --backup-passphrase-file secret"
    ))]
    Backup(Backup),

    /// Restore a profile from a backup file
    ///
    /// Only the backup's passphrase is needed. If the profile had a passphrase, it opens with the
    /// backup's afterwards. An existing profile is never deleted. Contacts are then asked to resend
    /// what they wrote since the backup, up to 7 days back. A restore unlinks all linked devices.
    /// If the old device is still in use, link this one with `tortalk devices join` instead.
    #[command(after_help = examples!(
        "tortalk restore alice.tortalk",
        "tortalk restore alice.tortalk --replace      move the existing profile aside",
        "tortalk restore alice.tortalk --check        only test the file and its passphrase"
    ))]
    Restore(Restore),

    /// Recover what is readable from a damaged database
    ///
    /// Reports what can be recovered and what is lost, and changes nothing until you confirm. The
    /// damaged file is kept next to the new one. If you have a recent backup, consider `tortalk
    /// restore --replace` instead.
    #[command(after_help = examples!(
        "tortalk repair",
        "tortalk repair --yes      do not ask for confirmation"
    ))]
    Repair(Repair),

    /// Run a demo of chatting, offline delivery and crash recovery
    ///
    /// The demo uses temporary profiles on this computer. The exit code is 1 if a check fails.
    #[command(after_help = examples!("tortalk demo", "tortalk demo --lan"))]
    Demo(DemoArgs),

    /// Manage the recovery code for a lost device or stolen key
    ///
    /// If your key is lost or stolen, the recovery code proves to your contacts that a new key is
    /// yours. Keep it on paper together with your invite: this is your recovery sheet. The code is
    /// not stored in the profile and is never passed as an argument: type it at the prompt or pipe
    /// it to standard input.
    #[command(after_help = examples!(
        "tortalk recovery                show whether this profile has a recovery code",
        "tortalk recovery new            create a code and print the recovery sheet",
        "tortalk recovery check          check that your sheet matches this profile",
        "tortalk recovery stolen         replace a stolen key",
        "tortalk recovery lost mesh:…    make this device replace a lost one"
    ))]
    Recovery {
        #[command(subcommand)]
        command: Option<Recovery>,
    },

    /// Set or remove the profile's passphrase, or use the system's key store
    #[command(after_help = examples!("tortalk passphrase set", "tortalk passphrase remove"))]
    Passphrase {
        #[command(subcommand)]
        command: Passphrase,
    },

    /// Print the path of the manual, which a browser opens without a network
    #[command(after_help = examples!("tortalk manual", "xdg-open \"$(tortalk manual)\""))]
    Manual,

    /// Print a shell completion script
    #[command(after_help = examples!(
        "tortalk completions bash > ~/.local/share/bash-completion/completions/tortalk",
        "tortalk completions zsh > ~/.zfunc/_tortalk"
    ))]
    Completions {
        /// The shell to generate the script for
        shell: Shell,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Init {
    /// The name that others see (optional)
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) name: String,

    /// Prompt for a passphrase to protect the profile
    #[arg(long)]
    pub(crate) passphrase: bool,

    /// Take over from a lost device, so that your contacts recognise you. Give the invite from its
    /// recovery sheet; you are then prompted for the recovery code
    #[arg(long, value_name = "ADDRESS")]
    pub(crate) lost: Option<String>,
}

#[derive(Debug, Clone, Args)]
pub(crate) struct Add {
    /// A `mesh:` invite, a torTalk number as shown by `nearby`, such as 5f0c2a91, or the name of a
    /// member of one of your groups
    pub(crate) address: String,

    /// Name for the contact [default: the name they chose]
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) name: String,

    /// Message to include in the request (at most 1,024 bytes)
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) text: String,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Requests {
    /// List contact requests
    #[command(after_help = examples!("tortalk requests list", "tortalk requests list --json"))]
    List,

    /// Accept a contact request
    #[command(after_help = examples!("tortalk requests accept 5f0c2a91 --name Bob"))]
    Accept {
        /// The sender's torTalk number as shown by `list` (at least its first eight characters)
        who: String,
        /// Name for the contact [default: the name they chose]
        #[arg(long, default_value = "", hide_default_value = true)]
        name: String,
    },

    /// Decline a contact request without notifying the sender
    #[command(after_help = examples!(
        "tortalk requests decline 5f0c2a91",
        "tortalk contacts block 5f0c2a91      also prevent further requests"
    ))]
    Decline {
        /// The sender's torTalk number as shown by `list` (at least its first eight characters)
        who: String,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum Contacts {
    /// List all contacts
    #[command(after_help = examples!("tortalk contacts list", "tortalk contacts list --json"))]
    List,

    /// Add a contact
    #[command(after_help = examples!(
        "tortalk contacts add mesh:… --name Bob",
        "tortalk contacts add 5f0c2a91 --name Bob      someone listed by `nearby`"
    ))]
    Add(Add),

    /// Add a contact from their exported contact card
    #[command(after_help = examples!(
        "tortalk contacts import bob.card",
        "tortalk contacts import - --name Bob < bob.card"
    ))]
    Import {
        /// The card file (`-` for standard input)
        file: PathBuf,
        /// Name for the contact [default: the name in the card]
        #[arg(long, default_value = "", hide_default_value = true)]
        name: String,
    },

    /// Export your contact card, so that someone can add you with `contacts import`
    ///
    /// The card contains your name and the details needed to message you. Give it only to someone
    /// you want as a contact.
    #[command(after_help = examples!(
        "tortalk contacts export-card alice.card",
        "tortalk contacts export-card | ssh bob tortalk contacts import -"
    ))]
    ExportCard {
        /// The file to create, which must not exist [default: standard output]
        file: Option<PathBuf>,
    },

    /// Verify a contact by comparing safety numbers
    ///
    /// You both see the same number if and only if no one is intercepting your conversation.
    /// Compare it in person or by phone.
    #[command(after_help = examples!(
        "tortalk contacts verify Bob",
        "tortalk contacts verify Bob --yes      the numbers match",
        "tortalk contacts verify Bob --undo"
    ))]
    Verify {
        /// A contact's name, an invite, or a torTalk number (a hexadecimal ID such as 5f0c2a91)
        who: String,
        /// Mark the contact as verified without prompting
        #[arg(long)]
        yes: bool,
        /// Mark the contact as not verified
        #[arg(long, conflicts_with = "yes")]
        undo: bool,
    },

    /// Rename a contact
    #[command(after_help = examples!("tortalk contacts rename Bob 'Bob from work'"))]
    Rename {
        /// A contact's name, an invite, or a torTalk number (a hexadecimal ID such as 5f0c2a91)
        who: String,
        /// The new name
        name: String,
    },

    /// Remove a contact
    ///
    /// Undelivered messages are cancelled. A deletion for everyone is still sent, so they may see
    /// you online. Your contact details are replaced, so the removed person can no longer use them.
    /// Your other contacts get the new ones automatically. On a terminal you are asked whether to
    /// delete the history too; otherwise it is kept.
    #[command(after_help = examples!(
        "tortalk contacts remove Bob",
        "tortalk contacts remove Bob --delete-history"
    ))]
    Remove {
        /// A contact's name, an invite, or a torTalk number (a hexadecimal ID such as 5f0c2a91)
        who: String,
        /// Also delete the conversation from your devices, without asking
        #[arg(long)]
        delete_history: bool,
        /// Keep the conversation, without asking
        #[arg(long, conflicts_with = "delete_history")]
        keep_history: bool,
    },

    /// Block everything from someone
    #[command(after_help = examples!(
        "tortalk contacts block Bob",
        "tortalk contacts block 5f0c2a91      someone who is not a contact"
    ))]
    Block {
        /// A contact's or group member's name, an invite, or a torTalk number such as 5f0c2a91
        who: String,
    },

    /// Unblock someone
    #[command(after_help = examples!("tortalk contacts unblock Bob"))]
    Unblock {
        /// A contact's or group member's name, an invite, or a torTalk number such as 5f0c2a91
        who: String,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum Relays {
    /// List your relays and their status
    #[command(after_help = examples!("tortalk relays list", "tortalk relays list --json"))]
    List,

    /// Add a relay and wait until it is connected
    #[command(after_help = examples!(
        "tortalk relays add https://relay.example:8443",
        "tortalk relays add http://….onion:80      connects through Tor"
    ))]
    Add {
        /// The relay's URL, as given by its operator. An invite code follows it after `#`
        url: String,
        /// Allow a relay without a certificate. Others on the network path can see who uses it
        #[arg(long)]
        insecure: bool,
    },

    /// Connect now to the relays that are down, including those of contacts
    #[command(after_help = examples!("tortalk relays retry"))]
    Retry,

    /// Make the relay of a group's link your own
    ///
    /// All your contacts then leave their messages there, and its operator can see their IP
    /// addresses. It stays until you remove it.
    #[command(after_help = examples!("tortalk relays keep relay.example:8443"))]
    Keep {
        /// The relay's address, as shown by `tortalk relays`
        url: String,
    },

    /// Remove a relay
    #[command(after_help = examples!("tortalk relays remove https://relay.example:8443"))]
    Remove {
        /// The relay's URL, as shown by `tortalk relays`
        url: String,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum Safety {
    /// Show the status of Safety and the route of each connection
    #[command(after_help = examples!("tortalk safety status", "tortalk safety status --json"))]
    Status,

    /// Turn Safety on and wait until Tor is ready
    ///
    /// Safety stays on even if this command fails or you press Ctrl-C. If Safety is on but Tor is
    /// not working, the exit code is 7 and the error gives the cause and remedy.
    #[command(after_help = examples!(
        "tortalk safety on",
        "tortalk safety on --wait 0      do not wait for Tor"
    ))]
    On {
        /// How long to wait for Tor (0 to return immediately)
        #[arg(
            long,
            value_name = "SECONDS",
            default_value_t = 300,
            value_parser = clap::value_parser!(u64).range(..=86_400)
        )]
        wait: u64,
    },

    /// Turn Safety off, so that relays see your IP address
    #[command(after_help = examples!("tortalk safety off"))]
    Off,

    /// Use new Tor circuits from now on
    #[command(after_help = examples!("tortalk safety new-circuits"))]
    NewCircuits,

    /// Let people on a local network find you even when Safety is on
    ///
    /// This trusts the network that the interface is connected to now, not any other network that
    /// it joins later.
    #[command(after_help = examples!(
        "tortalk safety                  list the networks",
        "tortalk safety trust wlan0"
    ))]
    Trust {
        /// The network interface, as shown by `tortalk safety`
        interface: String,
    },

    /// Stop trusting a network
    #[command(after_help = examples!(
        "tortalk safety distrust wlan0",
        "tortalk safety distrust 02:00:5e:10:00:01"
    ))]
    Distrust {
        /// The network interface, as shown by `tortalk safety`. For a network that you are not
        /// connected to, its router's MAC address, as listed under `trusted` in settings.toml
        interface: String,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Nearby {
    /// How long to search if torTalk is not already running
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = 3,
        value_parser = clap::value_parser!(u64).range(..=86_400)
    )]
    pub(crate) wait: u64,
}

#[derive(Debug, Args)]
pub(crate) struct Run {
    /// Exit when standard input is closed (requires --json)
    #[arg(long)]
    pub(crate) until_eof: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Backup {
    /// The file to create
    pub(crate) file: PathBuf,

    /// Overwrite an earlier backup with this name, once the new one is verified
    #[arg(long)]
    pub(crate) replace: bool,

    /// Read the backup's passphrase from the first line of this file (`-` for standard input)
    /// [default: that of --passphrase-file, or a prompt]
    #[arg(long, value_name = "PATH|-")]
    pub(crate) backup_passphrase_file: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Restore {
    /// The backup file
    pub(crate) file: PathBuf,

    /// Move an existing profile aside, to a folder whose name ends in .before-restore
    #[arg(long)]
    pub(crate) replace: bool,

    /// Replace the profile even if the backup holds a key that it has since replaced
    #[arg(long, requires = "replace")]
    pub(crate) force: bool,

    /// Check the backup and its passphrase, and restore nothing
    #[arg(long, conflicts_with = "replace")]
    pub(crate) check: bool,

    /// Cancel the messages and files that had not arrived when the backup was made, without asking
    #[arg(long, conflicts_with = "check")]
    pub(crate) cancel_unsent: bool,

    /// Read the backup's passphrase from the first line of this file (`-` for standard input).
    /// --passphrase-file then sets the restored profile's [default: that of --passphrase-file, or a
    /// prompt]
    #[arg(long, value_name = "PATH|-")]
    pub(crate) backup_passphrase_file: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Repair {
    /// Repair without asking for confirmation
    #[arg(long)]
    pub(crate) yes: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Recovery {
    /// Show whether this profile has a recovery code
    #[command(after_help = examples!("tortalk recovery status", "tortalk recovery status --json"))]
    Status,

    /// Create a recovery code and print the recovery sheet
    #[command(after_help = examples!(
        "tortalk recovery new",
        "tortalk recovery new --replace      the first sheet is lost"
    ))]
    New {
        /// Replace the existing code. The new code works only with contacts you add from now on;
        /// existing contacts still accept only the old one
        #[arg(long)]
        replace: bool,
    },

    /// Check that a recovery code belongs to this profile
    #[command(after_help = examples!("tortalk recovery check"))]
    Check,

    /// Take over from a lost device, so that your contacts recognise you on this one
    ///
    /// Like `tortalk init --lost`, but for an existing profile on the new device. A linked device
    /// keeps its contacts and messages, and becomes the main one.
    #[command(after_help = examples!("tortalk recovery lost mesh:…"))]
    Lost {
        /// The invite on the lost device's recovery sheet
        address: String,
    },

    /// Replace a stolen key
    ///
    /// You keep your contacts and messages, and get a new invite and a new recovery sheet. Your
    /// contacts are notified as soon as torTalk runs, and then reject anyone who uses the old key.
    #[command(after_help = examples!(
        "tortalk recovery stolen",
        "tortalk recovery stolen --text 'My laptop was stolen. This is my new key.'"
    ))]
    Stolen {
        /// Message that each contact gets with your new key. Those who cannot switch keys
        /// automatically see it in a contact request, which they must accept
        #[arg(
            long,
            default_value = "My old key was stolen. This is my new one.",
            value_name = "TEXT"
        )]
        text: String,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum Passphrase {
    /// Set or change the passphrase
    #[command(after_help = examples!(
        "tortalk passphrase set",
        "tortalk passphrase set --passphrase-file old --new-passphrase-file new"
    ))]
    Set {
        /// Read the new passphrase from the first line of this file (`-` for standard input)
        #[arg(long, value_name = "PATH|-")]
        new_passphrase_file: Option<PathBuf>,
    },

    /// Use the system's key store instead of a passphrase
    ///
    /// The profile then opens in your login session without asking, and elsewhere only with the
    /// recovery code, which takes the place of the passphrase. You are prompted for that code now,
    /// to check that you have it. A profile without a code gets one.
    #[command(after_help = examples!("tortalk passphrase key-store"))]
    KeyStore,

    /// Remove the passphrase or leave the key store, so that only the folder's permissions protect
    /// the profile
    #[command(after_help = examples!("tortalk passphrase remove"))]
    Remove,
}

const EXIT_CODES: &str = "See `tortalk --help` for exit codes and examples.";
