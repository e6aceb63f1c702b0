//! The commands and options for attachments.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// The options of `send` that attach files.
#[derive(Debug, Args)]
pub(crate) struct Attach {
    /// Send this file, or each file in this folder (repeatable). The message becomes the first
    /// file's caption, and --wait counts only the time without progress
    #[arg(short, long = "file", value_name = "PATH")]
    pub(crate) files: Vec<PathBuf>,

    /// Send this folder as one zip, with its paths and without its hidden files (repeatable)
    #[arg(long = "folder", value_name = "DIR", conflicts_with = "remove_location")]
    pub(crate) folders: Vec<PathBuf>,

    /// Include hidden files and folders in the zip
    #[arg(long, requires = "folders")]
    pub(crate) hidden: bool,

    /// Send pictures unchanged, with their names and metadata such as the location
    #[arg(long, requires = "files")]
    pub(crate) as_file: bool,

    /// Remove the location from videos, raw photos and pictures that are sent as files. A file from
    /// which it cannot be removed is not sent
    #[arg(long, requires = "files")]
    pub(crate) remove_location: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Files {
    /// List the files that you have sent or received, oldest first
    #[command(after_help = examples!("tortalk files list", "tortalk files list Bob --limit 200"))]
    List {
        /// Show only the conversation with this person
        who: Option<String>,
        /// Show at most the N most recent files
        #[arg(long, value_name = "N", default_value_t = FILES_LISTED)]
        limit: usize,
    },

    /// Save files into a folder, and download them first if needed
    ///
    /// Nothing is overwritten: a name that is taken gets a number. Saved files are not encrypted.
    #[command(after_help = examples!(
        "tortalk files save 3fa9c2d1",
        "tortalk files save 3fa9c2d1 91c07be4 --to maps",
        "tortalk files save --all Bob --to from-bob"
    ))]
    Save(Save),

    /// Pause transfers
    #[command(after_help = examples!("tortalk files pause 3fa9c2d1"))]
    Pause(FileIds),

    /// Resume or retry transfers, or download files into the profile
    #[command(after_help = examples!("tortalk files resume 3fa9c2d1"))]
    Resume(FileIds),

    /// Stop sending files, or decline them and discard what was downloaded
    #[command(after_help = examples!("tortalk files cancel 3fa9c2d1"))]
    Cancel(FileIds),

    /// Erase files from this profile, and keep their messages
    ///
    /// Copies that you have saved, and the originals of files that you have sent, are kept.
    #[command(after_help = examples!("tortalk files remove 3fa9c2d1 --yes"))]
    Remove {
        #[command(flatten)]
        files: FileIds,
        #[command(flatten)]
        confirmation: super::Confirmation,
    },

    /// Show the space that each conversation's files take in the profile
    #[command(after_help = examples!("tortalk files storage", "tortalk files storage --json"))]
    Storage,
}

/// The default length of `files list`.
pub(crate) const FILES_LISTED: usize = 50;

#[derive(Debug, Args)]
pub(crate) struct FileIds {
    /// The messages' ids, as shown by `files list` and `history`
    #[arg(required = true, value_name = "ID")]
    pub(crate) ids: Vec<String>,
}

#[derive(Debug, Args)]
pub(crate) struct Save {
    /// The messages' ids, as shown by `files list` and `history`
    #[arg(required_unless_present = "all", value_name = "ID")]
    pub(crate) ids: Vec<String>,

    /// Save all files of the conversation with this person, except disappearing ones
    #[arg(long, value_name = "WHO", conflicts_with = "ids")]
    pub(crate) all: Option<String>,

    /// Save the small version that came with a picture, without waiting for the full one
    #[arg(long, conflicts_with = "all")]
    pub(crate) preview: bool,

    /// Begin each name with the date and time of its message
    #[arg(long, conflicts_with = "preview")]
    pub(crate) dated: bool,

    /// The folder, which is created if needed [default: your download folder]
    #[arg(long, value_name = "DIR")]
    pub(crate) to: Option<PathBuf>,

    /// How long to wait for a download that makes no progress
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = 30,
        value_parser = clap::value_parser!(u64).range(1..=86_400)
    )]
    pub(crate) wait: u64,
}
