//! Locating, creating, opening and deleting profiles.

use std::ffi::OsStr;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{
    self, Argon2Cost, CreateError, IdentityFault, NewProfile, OpenError, PassphraseError,
    PreparedSuccessor, RecoveryError,
};
use tortalk_node::{SETTINGS_FILE, Settings, UnixMillis};

pub use tortalk_node::profile::{
    DeleteError, Deleted, KeyChangeProgress, Passphrase, Profile, ProtectedBy,
    copies_before_restore, protection,
};

mod erasure;
pub mod key_store;
mod protecting;

pub use key_store::KeyStoreFault;
pub use protecting::{
    ProtectError, create_in_key_store, key_store_secret, set_recovery, use_key_store,
};
use protecting::{UnusedKeys, key_id, new_key};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{Asked, Known};

pub use erasure::{delete_everything, erase_keys};

/// A profile in the platform's default directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProfileInfo {
    /// The name that [`folder`] resolves.
    pub name: String,
    /// Its directory.
    pub dir: PathBuf,
    /// The user's own name; empty for none.
    pub own_name: String,
    /// True if it requires a passphrase. Damage is reported only when it is opened.
    pub needs_passphrase: bool,
}

/// An error resolving a profile's directory.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum FolderError {
    /// The path is invalid.
    #[error("invalid path ({0})")]
    Path(io::Error),
    /// The home directory is unknown.
    #[error("cannot determine the home folder")]
    NoHome,
    /// It is neither a name nor a path.
    #[error("not a valid profile name; to give a path, include a slash")]
    Name,
}

/// An error creating a profile.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CreateProfileError {
    /// The clock is before 1970, and keys need validity dates.
    #[error("the system clock is set to before 1970: correct it")]
    Clock,
    /// A problem with the directory or the name.
    #[error(transparent)]
    Create(Box<CreateError>),
}

impl From<CreateError> for CreateProfileError {
    fn from(error: CreateError) -> Self {
        Self::Create(Box::new(error))
    }
}

/// An error opening a profile. The profile is unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenProfileError {
    /// It has a passphrase, and none was supplied.
    #[error("{}: {}", path.display(), IdentityFault::NeedsPassphrase)]
    NeedsPassphrase {
        /// The file that is sealed with it.
        path: PathBuf,
    },
    /// The last passphrase tried was wrong.
    #[error("{}: {}", path.display(), IdentityFault::WrongPassphrase)]
    WrongPassphrase {
        /// The file that is sealed with it.
        path: PathBuf,
    },
    /// The system's key store protects it and gave no key, and no recovery code was supplied.
    #[error("{}: {}", .0, .0.remedy())]
    KeyStore(KeyStoreFault),
    /// As [`Self::KeyStore`], but a wrong recovery code was supplied.
    #[error("{}, and {}", .0, IdentityFault::WrongRecoveryCode)]
    WrongRecoveryCode(KeyStoreFault),
    /// The passphrase prompt failed with this message.
    #[error("{0}")]
    NotAsked(String),
    /// Any other error.
    #[error(transparent)]
    Open(OpenError),
}

impl From<OpenError> for OpenProfileError {
    fn from(error: OpenError) -> Self {
        match error {
            OpenError::Identity { path, fault: IdentityFault::NeedsPassphrase } => {
                Self::NeedsPassphrase { path }
            }
            OpenError::Identity { path, fault: IdentityFault::WrongPassphrase } => {
                Self::WrongPassphrase { path }
            }
            error => Self::Open(error),
        }
    }
}

/// The attempt for which a passphrase is requested.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PassphraseAttempt {
    /// The first attempt.
    First,
    /// The previous passphrase or recovery code was wrong.
    Again,
    /// The system's key store gave no key, so the recovery code is needed in place of a passphrase.
    RecoveryCode(KeyStoreFault),
}

/// The reason no passphrase is supplied.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoPassphrase {
    /// There are no more passphrases to try.
    None,
    /// The prompt failed. Holds one line with the remedy.
    Failed(String),
}

/// Resolves a profile argument to its directory. An argument with a slash, or `.` or `..`, is a
/// path. Anything else is a name in the platform's default directory. A name must be UTF-8, but a
/// path need not be.
///
/// # Errors
///
/// If it is neither a valid name nor a valid path.
pub fn folder(profile: impl AsRef<OsStr>) -> Result<PathBuf, FolderError> {
    let profile = profile.as_ref();
    let has_slash = profile.as_encoded_bytes().iter().any(|byte| matches!(byte, b'/' | b'\\'));
    if has_slash || profile == "." || profile == ".." {
        // An absolute path keeps working from another working directory.
        return std::path::absolute(Path::new(profile)).map_err(FolderError::Path);
    }
    let profile = profile.to_str().ok_or(FolderError::Name)?;
    if cfg!(windows) && is_reserved_on_windows(profile) {
        return Err(FolderError::Name);
    }
    let no_home = cfg!(unix) && std::env::var_os("HOME").is_none_or(|home| home.is_empty());
    let error = if no_home { FolderError::NoHome } else { FolderError::Name };
    profile::default_dir(profile).ok_or(error)
}

/// True if Windows would refuse a folder of this name, shorten it, or take it for a device.
fn is_reserved_on_windows(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or(name).to_ascii_uppercase();
    let port = stem.strip_prefix("COM").or_else(|| stem.strip_prefix("LPT"));
    port.is_some_and(|number| matches!(number.as_bytes(), [b'0'..=b'9']))
        || ["AUX", "CON", "NUL", "PRN"].contains(&&*stem)
        || name.contains(['<', '>', '"', '|', '?', '*'])
        || name.ends_with(['.', ' '])
}

/// Lists the profiles in the platform's default directory, sorted by name. Read-only, so some may
/// be in use. A profile that a restore has moved aside is omitted while its replacement exists.
///
/// # Errors
///
/// If the directory exists but cannot be read.
pub fn all() -> io::Result<Vec<ProfileInfo>> {
    let of_some_name = profile::default_dir("name");
    let Some(root) = of_some_name.as_deref().and_then(Path::parent) else { return Ok(Vec::new()) };
    all_in(root)
}

fn all_in(root: &Path) -> io::Result<Vec<ProfileInfo>> {
    let entries = match fs::read_dir(root) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };
    let mut known = Vec::new();
    for entry in entries {
        // A name that is not UTF-8 cannot be used to select a profile.
        let Ok(name) = entry?.file_name().into_string() else { continue };
        let dir = root.join(&name);
        if profile::default_dir(&name).is_none() || !profile::exists(&dir) {
            continue;
        }
        let replacement = profile::backup::name_before_restore(&name);
        if replacement.is_some_and(|name| profile::exists(&root.join(name))) {
            continue;
        }
        let settings = Settings::load(&dir.join(SETTINGS_FILE)).ok();
        known.push(ProfileInfo {
            own_name: settings.and_then(|settings| settings.user.username).unwrap_or_default(),
            needs_passphrase: protection(&dir) == Ok(ProtectedBy::Passphrase),
            name,
            dir,
        });
    }
    known.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(known)
}

/// Creates a profile in `dir` with a new identity. `name` may be empty.
///
/// # Errors
///
/// See [`CreateError`]. Partly created files are removed.
pub fn create(
    dir: &Path,
    name: &str,
    passphrase: Option<&Passphrase>,
) -> Result<Profile, CreateProfileError> {
    let new = NewProfile { dir, name, passphrase, cost: Argon2Cost::DEFAULT, person: None };
    Ok(profile::create(&new, now()?, &mut OsEntropy)?)
}

fn now() -> Result<UnixMillis, CreateProfileError> {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let since = since.map_err(|_| CreateProfileError::Clock)?;
    Ok(UnixMillis(u64::try_from(since.as_millis()).unwrap_or(u64::MAX)))
}

/// Opens the profile in `dir`, calling `ask` only if it has a passphrase, or if the system's key
/// store protects it and gives no key. [`given`] builds `ask` from known passphrases.
///
/// Each passphrase attempt takes about half a second of CPU time.
///
/// # Errors
///
/// See [`OpenProfileError`].
pub fn open(
    dir: &Path,
    mut ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Result<Profile, OpenProfileError> {
    open_with(dir, &mut None, &mut ask)
}

/// Sets, changes or (with `None`) removes the passphrase, and re-encrypts the profile under a
/// new storage key. It leaves the system's key store. Blocks for as long as that takes;
/// `progress` is called on this thread.
///
/// # Errors
/// See [`PassphraseError`].
#[expect(clippy::result_large_err, reason = "a released error type, returned once per key change")]
pub fn change_passphrase(
    profile: Profile,
    new: Option<&Passphrase>,
    mut progress: impl FnMut(KeyChangeProgress),
) -> Result<(), PassphraseError> {
    let _unused = UnusedKeys::of(&profile, None);
    profile.replace_passphrase(new, Argon2Cost::DEFAULT, &mut OsEntropy, &mut progress)
}

/// Replaces a stolen identity with `next`, and re-encrypts the profile under a new storage
/// key. Blocks for as long as that takes; `progress` is called on this thread.
///
/// # Errors
/// As [`Profile::rotate_identity`].
#[expect(clippy::result_large_err, reason = "a released error type, returned once per key change")]
pub fn rotate_identity(
    mut profile: Profile,
    next: PreparedSuccessor,
    mut progress: impl FnMut(KeyChangeProgress),
) -> Result<(), RecoveryError> {
    let key = key_id(profile.protected_by()).map(|_| new_key(profile.dir()));
    let key = key.transpose().map_err(|_| RecoveryError::KeyStore)?;
    let _unused = UnusedKeys::of(&profile, key.as_ref());
    let next = key.into_iter().fold(next, PreparedSuccessor::with_system_key);
    profile.rotate_identity(next, &mut OsEntropy, &mut progress)
}

/// Lists the [`copies_before_restore`] of the profile in `dir` that open without a passphrase.
pub fn unprotected_copies(dir: &Path) -> Vec<PathBuf> {
    let mut copies = copies_before_restore(dir);
    copies.retain(|copy| protection(copy).is_ok_and(|by| by != ProtectedBy::Passphrase));
    copies
}

/// Returns a prompt that yields each of these passphrases once.
pub fn given(
    passphrases: impl IntoIterator<Item = Passphrase, IntoIter: Send>,
) -> impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase> + Send {
    let mut passphrases = passphrases.into_iter();
    move |_| passphrases.next().ok_or(NoPassphrase::None)
}

/// As [`open`], but stores the correct passphrase in `known`, so that it is not requested again
/// after losing a race with another process.
pub(crate) fn open_with(
    dir: &Path,
    known: &mut Option<Passphrase>,
    ask: &mut impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Result<Profile, OpenProfileError> {
    let mut asked = PassphraseAttempt::First;
    loop {
        let error = match profile::open(dir, known.as_ref()) {
            Ok(profile) => return Ok(profile),
            Err(error) => OpenProfileError::from(error),
        };
        match &error {
            OpenProfileError::NeedsPassphrase { .. } => {}
            OpenProfileError::WrongPassphrase { .. } => asked = PassphraseAttempt::Again,
            OpenProfileError::Open(OpenError::Identity {
                fault: IdentityFault::NeedsKeyStore | IdentityFault::WrongRecoveryCode,
                ..
            }) => {
                *known = Some(key_store_secret(dir, &mut *ask)?.ok_or(error)?);
                continue;
            }
            _ => return Err(error),
        }
        *known = None;
        *known = match ask(asked) {
            Ok(passphrase) => Some(passphrase),
            Err(NoPassphrase::None) => return Err(error),
            Err(NoPassphrase::Failed(line)) => return Err(OpenProfileError::NotAsked(line)),
        };
    }
}

#[cfg(test)]
mod tests;
