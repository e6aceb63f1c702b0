//! The commands for direct links through NATs.

use clap::{Args, Subcommand, ValueEnum};

/// The subcommands for direct links.
#[derive(Debug, Subcommand)]
pub(crate) enum DirectCommand {
    /// Open a direct link to a contact on another network, or accept their request
    ///
    /// The contact has to agree too, and each of you then sees the other's IP address. Files and
    /// messages use the link instead of a relay. It needs Safety off and a relay on both sides.
    /// If torTalk is not running, this command runs it until you press Ctrl-C.
    #[command(after_help = examples!("tortalk connect Bob", "tortalk connect Bob --yes --wait 0"))]
    Connect(Connect),

    /// Close a direct link, or decline a request for one
    ///
    /// The contact is not told that you declined.
    #[command(after_help = examples!("tortalk disconnect Bob"))]
    Disconnect {
        /// The contact
        who: String,
    },

    /// Show direct links, or set when a contact may have one
    #[command(after_help = examples!(
        "tortalk direct",
        "tortalk direct Bob always      Bob may see your IP address without a prompt",
        "tortalk direct Bob never"
    ))]
    Direct(Direct),
}

#[derive(Debug, Args)]
pub(crate) struct Connect {
    /// The contact
    pub(crate) who: String,

    /// Agree without a prompt that the contact sees your IP address
    #[arg(short, long)]
    pub(crate) yes: bool,

    /// Wait this long for the link
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    pub(crate) wait: u32,
}

#[derive(Debug, Args)]
pub(crate) struct Direct {
    /// The contact (default: all)
    pub(crate) who: Option<String>,

    /// The new setting
    #[arg(value_enum, ignore_case = true)]
    pub(crate) setting: Option<DirectSetting>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum DirectSetting {
    /// Ignore their requests, and close an open link
    Never,
    /// Ask each time (the default)
    Ask,
    /// Show them your IP address whenever they ask, or a large file is pending
    Always,
}
