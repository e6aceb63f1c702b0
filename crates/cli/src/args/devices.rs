//! The options of `tortalk devices`.

use clap::{Args, Subcommand};

/// Use the same chats on several devices
///
/// Your main device holds your key, and links up to three others. Each of them reads and writes
/// as you, also while the main device is off.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk devices",
    "tortalk devices link      on the main device",
    "tortalk devices join      on the new one"
))]
pub(crate) struct Devices {
    #[command(subcommand)]
    pub(crate) command: Option<DevicesCommand>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum DevicesCommand {
    /// List your devices, each with its last sync (default)
    #[command(after_help = examples!("tortalk devices list", "tortalk devices list --json"))]
    List,

    /// Link a new device to this one
    ///
    /// Shows a code that is valid once, for 10 minutes. Scan it with a phone, or give it to
    /// `tortalk devices join`. Then type the six digits that the new device shows, or write them
    /// to standard input. That device will read all your chats and write as you.
    #[command(after_help = examples!(
        "tortalk devices link",
        "tortalk devices link --replace Phone      unlink Phone in its place"
    ))]
    Link {
        /// Unlink this device when the new one is linked
        #[arg(long, value_name = "DEVICE")]
        replace: Option<String>,
        #[command(flatten)]
        sync: FirstSync,
    },

    /// Make this a linked device, with the code that your main device shows
    ///
    /// Creates the profile, so do not run `tortalk init` first. Then shows six digits, and waits
    /// until you have typed them on the main device.
    #[command(after_help = examples!(
        "tortalk devices join --name Laptop --passphrase",
        "tortalk devices join mesh-link:…"
    ))]
    Join(JoinDevice),

    /// Unlink a device, also while it is lost or offline
    ///
    /// Your safety numbers stay the same. Nothing is erased on that device. A linked device can
    /// unlink only itself.
    #[command(after_help = examples!(
        "tortalk devices unlink Phone",
        "tortalk devices unlink 5f0c2a91 --yes"
    ))]
    Unlink {
        /// Its name, or its id as shown by `tortalk devices`
        device: String,
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Debug, Args)]
pub(crate) struct JoinDevice {
    /// The linking code. Other users can see arguments, so prefer to leave it out, and to paste it
    /// at the prompt or write it to standard input
    pub(crate) code: Option<String>,

    /// A name for this device, which only your own devices see
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) name: String,

    /// Prompt for a passphrase to protect the new profile
    #[arg(long)]
    pub(crate) passphrase: bool,

    #[command(flatten)]
    pub(crate) sync: FirstSync,
}

/// The option of commands that link a device.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct FirstSync {
    /// How long to wait for the first sync after linking (0 to return immediately)
    #[arg(
        long = "wait",
        value_name = "SECONDS",
        default_value_t = 120,
        value_parser = clap::value_parser!(u64).range(..=86_400)
    )]
    pub(crate) seconds: u64,
}
