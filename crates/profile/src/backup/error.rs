//! Errors of backups and restores. Each message is one line that includes the remedy.

use std::io;
use std::path::{Path, PathBuf};

use tortalk_sqlite::LockError;

use crate::{FileError, OpenError};

/// An error writing, checking or restoring a backup. Existing profiles and backups are unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BackupError {
    /// The file is not a usable backup.
    #[error("{}: {fault}", path.display())]
    Format {
        /// The file.
        path: PathBuf,
        /// The cause.
        fault: FormatError,
    },
    /// The backup file, or the folder for it, does not exist.
    #[error("{}: no such file or folder: check the path", path.display())]
    NotFound {
        /// The missing path.
        path: PathBuf,
    },
    /// The path of the backup names a folder.
    #[error("{}: this is a folder: give the name of a backup file", path.display())]
    IsFolder {
        /// The folder.
        path: PathBuf,
    },
    /// There is an earlier backup with this name.
    #[error(
        "{}: a backup with this name exists: choose another name, or add --replace",
        path.display()
    )]
    BackupExists {
        /// The earlier backup.
        path: PathBuf,
    },
    /// There is another kind of file with this name. It is never overwritten.
    #[error("{}: this file exists and is not a backup: choose another name", path.display())]
    OtherFileExists {
        /// The file.
        path: PathBuf,
    },
    /// The backup would be lost together with the profile.
    #[error("{}: this is inside the profile's folder: save the backup elsewhere", path.display())]
    InsideProfile {
        /// The backup's path.
        path: PathBuf,
    },
    /// The file that was read back differs from the one that was written.
    #[error("{}: the backup could not be read back intact: try another disk", path.display())]
    NotVerified {
        /// The backup's path.
        path: PathBuf,
    },
    /// The file system limits the size of a file, as FAT32 does.
    #[error("{}: this disk does not allow so large a file: use another disk", path.display())]
    TooLarge {
        /// The file or its folder.
        path: PathBuf,
    },
    /// The profile's database fails its integrity check.
    #[error(
        "the database of contacts and messages is damaged or missing, so no backup was made: keep \
         your earlier backups, and run `tortalk repair`"
    )]
    DatabaseDamaged,
    /// The profile key changed, or a change of it is being finished.
    #[error("the profile's passphrase or key is being changed: try again when that has finished")]
    KeyChanging,
    /// No consistent snapshot could be taken.
    #[error("the profile is changing too quickly to be copied: try again, or quit torTalk first")]
    TooBusy,
    /// Another backup or restore uses the working folder.
    #[error("another backup or restore of this profile is running: wait until it has finished")]
    Concurrent,
    /// The destination of a restore holds a profile, intact or damaged.
    #[error(
        "{}: a profile already exists: add --replace to move it aside, or choose another folder \
         with --profile",
        dir.display()
    )]
    ProfileExists {
        /// The folder.
        dir: PathBuf,
    },
    /// The profile at the destination is a successor of the identity in the backup.
    #[error(
        "this backup holds a key that this profile has since replaced, and your contacts refuse \
         that key: use a newer backup, read this one in another folder with --profile, or add \
         --force"
    )]
    IdentityReplaced,
    /// The destination of a restore holds unrelated files.
    #[error("{}: the folder is not empty: choose another one", dir.display())]
    NotEmpty {
        /// The folder.
        dir: PathBuf,
    },
    /// The progress callback asked to stop.
    #[error("cancelled: nothing has changed")]
    Cancelled,
    /// The profile cannot be read, or is in use.
    #[error(transparent)]
    Profile(Box<OpenError>),
    /// A file cannot be read or written, for example because the disk is full.
    #[error(transparent)]
    File(#[from] FileError),
    /// The backup would replace one that may still have these attachments.
    #[error(
        "the earlier backup was kept, because these files are missing or damaged in the profile: \
         {}: back up under another name, or give them up with `tortalk files remove`",
        super::list_lost_files(.0)
    )]
    FilesLost(Vec<super::LostFile>),
    /// The user has to choose which of these are sent. Nothing has changed.
    #[error("the backup has undelivered messages: choose which of them to send")]
    Unreviewed(Vec<super::Unsent>),
}

/// The reason that a file is not a usable backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FormatError {
    /// It is another kind of file.
    #[error("not a torTalk backup: choose a file that `tortalk backup` or the app has written")]
    NotBackup,
    /// It is a gzip file, such as a copy of the profile that was made with `tar`.
    #[error("this is a compressed archive, not a torTalk backup file: unpack it with `tar`")]
    Archive,
    /// Its format, or that of a file in it, is unknown to this version.
    #[error("this backup was written by a newer torTalk: update torTalk")]
    Newer,
    /// The header is intact, and the passphrase does not match it.
    #[error("the backup's passphrase is wrong: enter the one that you chose for this backup")]
    WrongPassphrase,
    /// It is shorter than its header says.
    #[error("the backup is incomplete: copy the file again, or use another backup")]
    Truncated,
    /// It was modified.
    #[error("the backup is damaged: copy the file again, or use another backup")]
    Damaged,
}

impl BackupError {
    pub(super) fn unreadable(path: &Path, error: &io::Error) -> Self {
        let path = path.to_owned();
        match error.kind() {
            io::ErrorKind::NotFound => Self::NotFound { path },
            io::ErrorKind::IsADirectory => Self::IsFolder { path },
            reason => FileError::Unreadable { path, reason }.into(),
        }
    }

    pub(super) fn unwritable(path: &Path, error: &io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::FileTooLarge => Self::TooLarge { path: path.to_owned() },
            _ => FileError::unwritable(path, error).into(),
        }
    }
}

impl FormatError {
    pub(super) fn at(self, path: &Path) -> BackupError {
        BackupError::Format { path: path.to_owned(), fault: self }
    }
}

impl From<OpenError> for BackupError {
    fn from(error: OpenError) -> Self {
        Self::Profile(Box::new(error))
    }
}

impl From<LockError> for BackupError {
    fn from(error: LockError) -> Self {
        OpenError::from(error).into()
    }
}
