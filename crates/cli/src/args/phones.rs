//! The options of `tortalk phones`.

use clap::Args;

/// Let phones join, with nothing to install
///
/// Shows a QR code. A phone on the same network that scans it opens torTalk in its browser, with
/// its own keys. If torTalk is running, phones can join until it stops. Otherwise this command runs
/// it until you press Ctrl-C.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk phones",
    "tortalk phones --json       print a line with `url`",
    "tortalk phones --off"
))]
pub(crate) struct Phones {
    /// Disconnect all phones, and stop serving the page
    #[arg(long, conflicts_with = "interface")]
    pub(crate) off: bool,

    /// Replace the code. Phones keep their chats, and must scan the new code
    #[arg(long)]
    pub(crate) new: bool,

    /// Use this network interface (default: the one in use, or else a wireless one)
    #[arg(long, value_name = "NAME")]
    pub(crate) interface: Option<String>,
}
