//! The options of `tortalk carry`, `neighbours`, `uplink`, `bundle` and `share`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

/// Carry messages for everyone nearby
///
/// Nodes that have this on exchange encrypted messages, so that they cross people who know neither
/// end. The sender and the recipient need it too. Without an argument, the state is shown.
#[derive(Debug, Args)]
#[command(after_help = examples!("tortalk carry on", "tortalk carry"))]
pub(crate) struct Carry {
    /// Switch it on, or off, which deletes what is carried
    pub(crate) switch: Option<CarrySwitch>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum CarrySwitch {
    On,
    Off,
}

/// Send through neighbours while you have no internet
///
/// Texts, receipts and group messages then reach relays through a neighbour who shares their
/// internet, and replies come back. Carriers see which relays you use, and the relay learns roughly
/// where you are, also with Safety on. Switching it on also switches on `tortalk carry`. Without an
/// argument, the state is shown.
#[derive(Debug, Args)]
#[command(after_help = examples!("tortalk neighbours on", "tortalk neighbours"))]
pub(crate) struct Neighbours {
    /// Switch it on or off
    pub(crate) switch: Option<CarrySwitch>,
}

/// Share your internet with neighbours who have none
///
/// Their encrypted messages go out to relays, and replies come back. A neighbour can find out which
/// computer has the link, and Tor does not prevent that; exchanging only by USB stick does.
/// Switching it on also switches on `tortalk carry`. Without an argument, today's use is shown.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk uplink on",
    "tortalk uplink on --relay relay.example:443 --daily-mb 20",
    "tortalk uplink"
))]
pub(crate) struct Uplink {
    /// Switch it on or off
    pub(crate) switch: Option<CarrySwitch>,
    /// Which relays to dial, and how; with Safety on, Tor is always used
    #[arg(long)]
    pub(crate) dial: Option<UplinkDial>,
    /// A relay to dial without Tor; repeat it for more. It replaces the list, and implies `--dial
    /// listed`
    #[arg(long = "relay", value_name = "HOST:PORT")]
    pub(crate) relays: Vec<String>,
    /// The most traffic per day, in millions of bytes; 100 at first
    #[arg(long, value_name = "MB", value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub(crate) daily_mb: Option<u32>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum UplinkDial {
    /// Any relay, through Tor
    Tor,
    /// Only the relays of `--relay`, directly
    Listed,
    /// Any relay, directly: anybody nearby can learn your internet address
    Any,
}

/// Exchange messages and files with a USB stick
///
/// Takes what FOLDER holds for you, and leaves what is waiting. Many people can share one stick.
/// The exit code is 1 if something was damaged or could not be left.
#[derive(Debug, Args)]
#[command(after_help = examples!("tortalk bundle /media/stick"))]
pub(crate) struct Bundle {
    /// The stick, or any folder
    pub(crate) folder: PathBuf,
}

/// Pass torTalk on, and show its checksum
///
/// With FOLDER, this installation is copied there as one zip. The page of `tortalk phones` offers
/// the same file.
#[derive(Debug, Args)]
#[command(after_help = examples!("tortalk share /media/stick", "tortalk share"))]
pub(crate) struct Share {
    /// The stick, or any folder
    pub(crate) folder: Option<PathBuf>,
}
