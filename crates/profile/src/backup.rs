//! Backups: a whole profile in one encrypted file. docs/reference/backup-format.md specifies the
//! format.
//!
//! - [`BackupSource`] writes one. It takes no lock on the profile, so a node may be running.
//! - [`BackupReader`] checks or restores one.
//! - [`ProfileParts`] and [`BackupReader::read_parts`] do both without a file system.
//!
//! A backup holds the profile key without the profile's passphrase, so its own passphrase is the
//! only one that a restore needs. It never holds the seeds of sealing keys, which must not outlive
//! their erasure.

use std::ops::ControlFlow;

use tortalk_model::{IdentityKey, UnixMillis};

mod attached;
mod container;
mod contents;
mod error;
mod in_memory;
mod losses;
mod outbox;
mod reader;
mod restore;
mod scratch;
mod snapshot;
mod writer;

pub use attached::Part;
pub use contents::Files;
pub use error::{BackupError, FormatError};
pub use in_memory::{ProfileParts, mark_as_restored};
pub use losses::{LostFile, find_lost_files, list_lost_files};
pub use outbox::{Outbox, Unsent};
pub use reader::{BackupKey, BackupReader};
pub use restore::{Restored, check_destination, name_before_restore};
pub(crate) use scratch::{RESTORE_FOLDER, remove_stale, snapshot_folder};
pub use snapshot::BackupSource;

/// The suffix of a profile or settings file that a restore has moved aside.
pub(crate) const ASIDE_SUFFIX: &str = ".before-restore";

/// A progress callback. Returning [`ControlFlow::Break`] cancels the operation.
pub type Observer<'a> = &'a mut dyn FnMut(Progress) -> ControlFlow<()>;

/// The treatment of an earlier backup or profile at the destination.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Existing {
    /// Fail, and change nothing.
    Keep,
    /// Overwrite a backup, or move a profile aside, once its replacement is verified.
    Replace,
    /// As `Replace`, but restore even a backup whose identity the existing profile has replaced.
    Force,
}

/// A description of a backup.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Summary {
    /// The time at which it was made.
    pub created: UnixMillis,
    /// The identity in it.
    pub identity: IdentityKey,
    /// The user's own name; empty for none.
    pub name: String,
    /// True if the profile had a passphrase.
    pub had_passphrase: bool,
    /// The length of the file.
    pub bytes: u64,
    /// The attachments that it lacks. [`BackupReader::check`] cannot tell, and leaves this empty.
    pub lost: Vec<LostFile>,
    /// True if it is of a linked device, which can only be read after a restore.
    /// [`BackupReader::check`] cannot tell, and leaves this false.
    pub is_of_linked_device: bool,
}

/// The progress of a backup or restore.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The current step.
    pub step: Step,
    /// Bytes that this step has processed. Stays 0 during [`Step::Checking`].
    pub done: u64,
    /// Bytes that this step processes in all.
    pub total: u64,
}

/// A step of a backup or restore.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Step {
    /// Taking a snapshot of the database.
    Copying,
    /// Checking the integrity of the database.
    Checking,
    /// Encrypting the snapshot into the file.
    Writing,
    /// Reading the file back.
    Verifying,
    /// Decrypting the file into a new profile.
    Restoring,
}

impl Progress {
    /// The share of the step that is done, from 0 to 100.
    pub fn percent(self) -> u8 {
        let percent = self.done.saturating_mul(100).checked_div(self.total).unwrap_or(100);
        u8::try_from(percent).unwrap_or(100)
    }
}

fn report(observer: Observer<'_>, step: Step, done: u64, total: u64) -> Result<(), BackupError> {
    match observer(Progress { step, done, total }) {
        ControlFlow::Continue(()) => Ok(()),
        ControlFlow::Break(()) => Err(BackupError::Cancelled),
    }
}
