//! Profile errors. Each message is one line that includes the remedy.

use std::path::PathBuf;

use tortalk_keys::name::NameError;
use tortalk_settings::{SetError, SettingsError};
use tortalk_sqlite::LockError;
use tortalk_store::StoreError;

use super::files::FileError;

/// An error opening a profile. The profile is unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The directory is missing or contains no profile.
    #[error("{}: no profile found: create one with `tortalk init`", dir.display())]
    NotThere {
        /// The folder.
        dir: PathBuf,
    },
    /// Profile creation was interrupted.
    #[error("{}: this profile is incomplete: run `tortalk init` again", dir.display())]
    Unfinished {
        /// The folder.
        dir: PathBuf,
    },
    /// The profile is locked by another process or is not writable.
    #[error(transparent)]
    Lock(#[from] LockError),
    /// The settings are invalid.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// A configured relay has an invalid onion address.
    #[error(transparent)]
    Relay(#[from] MisspeltOnion),
    /// There is no identity.
    #[error("{}: the identity file is missing: restore it from a backup", path.display())]
    IdentityMissing {
        /// The expected path.
        path: PathBuf,
    },
    /// The identity file cannot be opened.
    #[error("{}: {fault}", path.display())]
    Identity {
        /// The file.
        path: PathBuf,
        /// The cause.
        fault: IdentityFault,
    },
    /// A mailbox key is not in `keys/`.
    #[error("{}: this key is missing: restore it from a backup", path.display())]
    KeyMissing {
        /// The expected path.
        path: PathBuf,
    },
    /// A key file was modified or belongs to another profile.
    #[error(
        "{}: this key is damaged or belongs to another profile: restore it from a backup{}",
        path.display(),
        if *replaceable { ", or move it away" } else { "" }
    )]
    KeyDamaged {
        /// The file.
        path: PathBuf,
        /// True if the profile works without it: a sealing key's seed, a retired mailbox, or the
        /// onion keys. Messages sealed only to it can then not be opened, and the onion service
        /// gets a new address.
        replaceable: bool,
    },
    /// A key's file was written by a newer torTalk.
    #[error("{}: this key was written by a newer torTalk: update torTalk", path.display())]
    KeyNewer {
        /// The file.
        path: PathBuf,
    },
    /// A file could not be read.
    #[error(transparent)]
    File(#[from] FileError),
    /// The settings put the identity or the database where it would be overwritten.
    #[error(transparent)]
    Reserved(#[from] ReservedPath),
    /// The database failed during a change of the profile key.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A deletion of the profile was interrupted.
    #[error("{}: this profile is partly deleted: run `tortalk delete-everything`", dir.display())]
    Deleting {
        /// The folder.
        dir: PathBuf,
    },
}

/// A path setting that names a file which the profile uses for something else.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "settings.toml: {setting} is {}, a name that torTalk uses for another file: choose another \
     name, and rename the file if it exists",
    path.display()
)]
#[non_exhaustive]
pub struct ReservedPath {
    /// `identity.path` or `storage.path`.
    pub setting: &'static str,
    /// The setting's value.
    pub path: PathBuf,
}

/// A configured relay has an invalid onion address. The settings parser checks only its length.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("settings.toml: invalid onion address in {url}: a character is wrong; copy it again")]
pub struct MisspeltOnion {
    /// The relay's URL as written in the settings.
    pub url: String,
}

/// An error reading `identity.bin`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum IdentityFault {
    /// It is a different kind of file.
    #[error("not a torTalk identity file: restore the correct file")]
    NotIdentity,
    /// Written by a later version.
    #[error("written by a newer torTalk (format {0}): update torTalk")]
    Newer(u16),
    /// Truncated or modified.
    #[error("the file is damaged: restore it from a backup")]
    Damaged,
    /// A passphrase is set and none was given.
    #[error("this profile has a passphrase: enter it")]
    NeedsPassphrase,
    /// The passphrase is wrong.
    #[error("the passphrase is wrong: try again")]
    WrongPassphrase,
    /// The system's key store protects the profile, and neither its key nor a code was given.
    #[error("the system's key store protects this profile: give its key or the recovery code")]
    NeedsKeyStore,
    /// The system's key store protects the profile, and neither its key nor its code was given.
    #[error("this is not the profile's recovery code: check your latest recovery sheet")]
    WrongRecoveryCode,
}

/// An error creating a profile. Partly created files are removed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CreateError {
    /// There is a profile already.
    #[error("{}: a profile already exists: use it, or choose another folder", dir.display())]
    AlreadyThere {
        /// The folder.
        dir: PathBuf,
    },
    /// The directory holds keys or messages without their identity.
    #[error(
        "{}: this folder has keys or messages but no identity file: restore the identity file from \
         a backup, or choose another folder",
        dir.display()
    )]
    Remains {
        /// The folder.
        dir: PathBuf,
    },
    /// The directory contains unrelated files.
    #[error("{}: the folder is not empty: choose another one", dir.display())]
    NotEmpty {
        /// The folder.
        dir: PathBuf,
    },
    /// The name is invalid.
    #[error("{0}")]
    Name(#[from] NameError),
    /// The directory is locked by another process or is not writable.
    #[error(transparent)]
    Lock(#[from] LockError),
    /// The existing settings are invalid.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The name could not be put into the settings.
    #[error(transparent)]
    SetName(#[from] SetError),
    /// A file could not be written.
    #[error(transparent)]
    File(#[from] FileError),
    /// The database could not be created.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The settings put the identity or the database where it would be overwritten.
    #[error(transparent)]
    Reserved(#[from] ReservedPath),
    /// A deletion of the profile was interrupted.
    #[error("{}: this profile is partly deleted: run `tortalk delete-everything`", dir.display())]
    Deleting {
        /// The folder.
        dir: PathBuf,
    },
}

/// An error changing the passphrase. Except for [`Self::Unfinished`], the old one still applies.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PassphraseError {
    /// The profile cannot be opened.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The new file could not be written.
    #[error(transparent)]
    Write(FileError),
    /// The new passphrase applies, but some re-encrypted files are not in place yet.
    #[error("{0}; the passphrase has been changed, and the next start finishes re-encrypting")]
    Unfinished(OpenError),
}

/// An error using a recovery code. Except for [`Self::Unfinished`], the profile is unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RecoveryError {
    /// This profile has no recovery code.
    #[error(
        "this profile has no recovery code, so you cannot prove your identity to your contacts: \
         create a new profile, and send them its invite yourself"
    )]
    None,
    /// The code belongs to another identity.
    #[error(
        "this recovery code does not belong to this profile: check that you have the right \
         recovery sheet; if the profile was restored from a backup that is \
         older than the sheet, use the sheet with `tortalk init --lost`"
    )]
    OtherCode,
    /// An identity cannot succeed itself.
    #[error("this is the invite of the current profile: give the invite of the lost one")]
    Itself,
    /// This profile already succeeds another identity.
    #[error(
        "this profile already replaces another lost identity: create a new profile for this one"
    )]
    ComesAfterAnother,
    /// The text is too long for a contact request.
    #[error("the message for your contacts is too long ({0} bytes, limit 1024): shorten it")]
    LongGreeting(usize),
    /// A disk error occurred before or during the identity rotation. In the latter case the next
    /// start finishes it.
    #[error("{0}; keep both the old and the new recovery sheet until you know which one is valid")]
    Unfinished(OpenError),
    /// The profile could not be re-encrypted, so it keeps its identity and recovery code.
    #[error("{0}; nothing has changed: keep the old recovery sheet and discard the new one")]
    Unchanged(OpenError),
    /// The system's key store did not take the new key, so nothing has changed.
    #[error(
        "the system's key store did not take the new key, so nothing has changed: keep the old \
         recovery sheet, and try again or set a passphrase first"
    )]
    KeyStore,
    /// A disk error.
    #[error(transparent)]
    Open(#[from] OpenError),
}

impl From<FileError> for RecoveryError {
    fn from(error: FileError) -> Self {
        Self::Open(error.into())
    }
}
