//! The options of `tortalk carry`, `tortalk bundle` and `tortalk share`.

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
