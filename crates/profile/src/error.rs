//! What can be wrong with a profile, each in one line that says what to do.

use std::path::PathBuf;

use tortalk_keys::name::NameError;
use tortalk_settings::{SetError, SettingsError};
use tortalk_sqlite::LockError;
use tortalk_store::StoreError;

use super::files::FileError;

/// Why a profile could not be opened. Nothing in it has changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// No folder, or nothing of a profile in it.
    #[error("{}: no profile found: create one with `tortalk init`", dir.display())]
    NotThere {
        /// The folder.
        dir: PathBuf,
    },
    /// Making the profile was interrupted.
    #[error("{}: this profile is incomplete: run `tortalk init` again", dir.display())]
    Unfinished {
        /// The folder.
        dir: PathBuf,
    },
    /// Another process has it, or it cannot be written.
    #[error(transparent)]
    Lock(#[from] LockError),
    /// The settings are wrong.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// One of the relays in the settings cannot be.
    #[error(transparent)]
    Relay(#[from] MisspeltOnion),
    /// There is no identity.
    #[error("{}: the identity file is missing: restore it from a backup", path.display())]
    IdentityMissing {
        /// Where it is looked for.
        path: PathBuf,
    },
    /// The identity does not open.
    #[error("{}: {fault}", path.display())]
    Identity {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        fault: IdentityFault,
    },
    /// A mailbox key is not in `keys/`.
    #[error("{}: this key is missing: restore it from a backup", path.display())]
    KeyMissing {
        /// Where it is looked for.
        path: PathBuf,
    },
    /// A key's file was changed, or is another profile's.
    #[error(
        "{}: this key is damaged or belongs to another profile: restore it from a backup{}",
        path.display(),
        if *replaceable { ", or move it away" } else { "" }
    )]
    KeyDamaged {
        /// The file.
        path: PathBuf,
        /// Whether the profile works without it: a sealing key's seed, a mailbox that
        /// was replaced, or the keys for onion services. What was sealed to it alone
        /// stays closed then, and an onion service gets another name.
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

/// A relay of the settings is at an onion address that no service has. The settings know only how
/// long such a name is.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("settings.toml: invalid onion address in {url}: a character is wrong; copy it again")]
pub struct MisspeltOnion {
    /// The relay, as it stands there.
    pub url: String,
}

/// What is wrong with `identity.bin`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum IdentityFault {
    /// Another kind of file.
    #[error("not a torTalk identity file: restore the correct file")]
    NotIdentity,
    /// Written by a later version.
    #[error("written by a newer torTalk (format {0}): update torTalk")]
    Newer(u16),
    /// Cut off or changed.
    #[error("the file is damaged: restore it from a backup")]
    Damaged,
    /// A passphrase is set and none was given.
    #[error("this profile has a passphrase: enter it")]
    NeedsPassphrase,
    /// It does not open with this passphrase.
    #[error("the passphrase is wrong: try again")]
    WrongPassphrase,
}

/// Why a profile could not be made. What was made of it is removed again.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CreateError {
    /// There is a profile already.
    #[error("{}: a profile already exists: use it, or choose another folder", dir.display())]
    AlreadyThere {
        /// The folder.
        dir: PathBuf,
    },
    /// Keys or messages without an identity: somebody's remains.
    #[error(
        "{}: this folder has keys or messages but no identity file: restore the identity file from \
         a backup, or choose another folder",
        dir.display()
    )]
    Remains {
        /// The folder.
        dir: PathBuf,
    },
    /// A folder with other things in it.
    #[error("{}: the folder is not empty: choose another one", dir.display())]
    NotEmpty {
        /// The folder.
        dir: PathBuf,
    },
    /// The name cannot be one.
    #[error("{0}")]
    Name(#[from] NameError),
    /// Another process is at work in the folder, or it cannot be written.
    #[error(transparent)]
    Lock(#[from] LockError),
    /// The settings that are there already are wrong.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The name could not be put into the settings.
    #[error(transparent)]
    SetName(#[from] SetError),
    /// A file could not be written.
    #[error(transparent)]
    File(#[from] FileError),
    /// The database could not be made.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The settings put the identity or the database where it would be overwritten.
    #[error(transparent)]
    Reserved(#[from] ReservedPath),
}

/// Why a passphrase change failed. Except for [`Self::Unfinished`], the old one still applies.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PassphraseError {
    /// The profile does not open.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The new file could not be written.
    #[error(transparent)]
    Write(FileError),
    /// The new passphrase applies, but some re-encrypted files are not in place yet.
    #[error("{0}; the passphrase has been changed, and the next start finishes re-encrypting")]
    Unfinished(OpenError),
}

/// Why a recovery code was not used. But for [`Self::Unfinished`] the profile is as it was.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RecoveryError {
    /// There is no paper for this profile.
    #[error(
        "this profile has no recovery code, so you cannot prove your identity to your contacts: \
         create a new profile, and send them its invite yourself"
    )]
    None,
    /// It is the code of another identity.
    #[error(
        "this recovery code does not belong to this profile: check that you have the right \
         recovery sheet"
    )]
    OtherCode,
    /// Nobody comes after themselves.
    #[error("this is the invite of the current profile: give the invite of the lost one")]
    Itself,
    /// It comes after somebody else already.
    #[error(
        "this profile already replaces another lost identity: create a new profile for this one"
    )]
    ComesAfterAnother,
    /// More than fits into a contact request.
    #[error("the message for your contacts is too long ({0} bytes, limit 1024): shorten it")]
    LongGreeting(usize),
    /// The disk has failed before another identity had taken the place of this one, or in the
    /// middle; then the next start goes on with it.
    #[error("{0}; keep both the old and the new recovery sheet until you know which one is valid")]
    Unfinished(OpenError),
    /// The profile could not be re-encrypted, so it keeps its identity and recovery code.
    #[error("{0}; nothing has changed: keep the old recovery sheet and discard the new one")]
    Unchanged(OpenError),
    /// The disk has failed.
    #[error(transparent)]
    Open(#[from] OpenError),
}

impl From<FileError> for RecoveryError {
    fn from(error: FileError) -> Self {
        Self::Open(error.into())
    }
}
