//! The options of `tortalk picture`.

use std::path::PathBuf;

use clap::Args;

/// Set your picture, or that of a group
///
/// The square in the middle of FILE is sent, without metadata, to your contacts or to the members.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk picture me.jpg",
    "tortalk picture logo.png --group Choir",
    "tortalk picture --remove"
))]
pub(crate) struct Picture {
    /// A JPEG, PNG, GIF, WebP or HEIC file
    #[arg(required_unless_present = "remove")]
    pub(crate) file: Option<PathBuf>,

    /// Change the picture of this group, of which you are an admin
    #[arg(long, value_name = "GROUP")]
    pub(crate) group: Option<String>,

    /// Remove the picture
    #[arg(long, conflicts_with = "file")]
    pub(crate) remove: bool,
}
