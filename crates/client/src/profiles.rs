//! Where profiles are, how they are made and opened.

use std::ffi::OsStr;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{
    self, Argon2Cost, CreateError, IdentityFault, NewProfile, NextPerson, OpenError,
    PassphraseError, RecoveryError,
};
use tortalk_node::{SETTINGS_FILE, Settings, UnixMillis};

pub use tortalk_node::profile::{KeyChangeProgress, Passphrase, Profile};

/// A profile in the platform's own folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Known {
    /// What [`folder`] finds it by.
    pub name: String,
    /// Where it is.
    pub dir: PathBuf,
    /// What the person calls themselves; empty for no name.
    pub own_name: String,
    /// Whether it opens with a passphrase only. One that is damaged says so when it
    /// is opened.
    pub needs_passphrase: bool,
}

/// Why a profile has no folder.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum FolderError {
    /// The path cannot be one.
    #[error("invalid path ({0})")]
    Path(io::Error),
    /// The system does not say where the user's own files are.
    #[error("cannot determine the home folder")]
    NoHome,
    /// It is neither a name nor a path.
    #[error("not a valid profile name; to give a path, include a slash")]
    Name,
}

/// Why no profile was made.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CreateProfileError {
    /// Keys have dates.
    #[error("the system clock is set to before 1970: correct it")]
    Clock,
    /// Something about the folder or the name.
    #[error(transparent)]
    Create(Box<CreateError>),
}

impl From<CreateError> for CreateProfileError {
    fn from(error: CreateError) -> Self {
        Self::Create(Box::new(error))
    }
}

/// Why a profile was not opened. Nothing in it has changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenProfileError {
    /// It has a passphrase, and there was none to try.
    #[error("{}: {}", path.display(), IdentityFault::NeedsPassphrase)]
    NeedsPassphrase {
        /// The file that is sealed with it.
        path: PathBuf,
    },
    /// It has another passphrase than the last one that was tried.
    #[error("{}: {}", path.display(), IdentityFault::WrongPassphrase)]
    WrongPassphrase {
        /// The file that is sealed with it.
        path: PathBuf,
    },
    /// The passphrase could not be asked for: what whoever asks has said.
    #[error("{0}")]
    NotAsked(String),
    /// Something else about the profile.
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

/// For which time a passphrase is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Asked {
    /// The first.
    First,
    /// The one before was wrong.
    Again,
}

/// Why no passphrase is given.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoPassphrase {
    /// There is none, or no other one.
    None,
    /// It could not be asked for: one line that says what to do.
    Failed(String),
}

/// The folder of a profile: a path is one that has a slash in it or is `.` or
/// `..`; everything else is a name in the platform's own folder. A name is text, a path
/// whatever the system takes for one.
///
/// # Errors
/// When it can be neither.
pub fn folder(profile: impl AsRef<OsStr>) -> Result<PathBuf, FolderError> {
    let profile = profile.as_ref();
    let has_slash = profile.as_encoded_bytes().iter().any(|byte| matches!(byte, b'/' | b'\\'));
    if has_slash || profile == "." || profile == ".." {
        // The node goes on working when the process is started elsewhere.
        return std::path::absolute(Path::new(profile)).map_err(FolderError::Path);
    }
    let profile = profile.to_str().ok_or(FolderError::Name)?;
    let no_home = std::env::var_os("HOME").is_none_or(|home| home.is_empty());
    let error = if no_home { FolderError::NoHome } else { FolderError::Name };
    profile::default_dir(profile).ok_or(error)
}

/// The profiles in the platform's own folder, by name. They are looked at and not
/// touched; some may be in use.
///
/// # Errors
/// When the folder is there and cannot be read.
pub fn all() -> io::Result<Vec<Known>> {
    let of_some_name = profile::default_dir("name");
    let Some(root) = of_some_name.as_deref().and_then(Path::parent) else { return Ok(Vec::new()) };
    all_in(root)
}

fn all_in(root: &Path) -> io::Result<Vec<Known>> {
    let entries = match fs::read_dir(root) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };
    let mut known = Vec::new();
    for entry in entries {
        // A name that is no text cannot be given to anybody.
        let Ok(name) = entry?.file_name().into_string() else { continue };
        let dir = root.join(&name);
        if profile::default_dir(&name).is_none() || !profile::exists(&dir) {
            continue;
        }
        let settings = Settings::load(&dir.join(SETTINGS_FILE)).ok();
        known.push(Known {
            own_name: settings.and_then(|settings| settings.user.username).unwrap_or_default(),
            needs_passphrase: profile::needs_passphrase(&dir).unwrap_or(false),
            name,
            dir,
        });
    }
    known.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(known)
}

/// Makes a profile in `dir` for somebody new called `name`, who may be nameless.
///
/// # Errors
/// See [`CreateError`]; what was made is removed again.
pub fn create(
    dir: &Path,
    name: &str,
    passphrase: Option<&Passphrase>,
) -> Result<Profile, CreateProfileError> {
    let new = NewProfile { dir, name, passphrase, cost: Argon2Cost::DEFAULT, person: None };
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let since = since.map_err(|_| CreateProfileError::Clock)?;
    let now = UnixMillis(u64::try_from(since.as_millis()).unwrap_or(u64::MAX));
    Ok(profile::create(&new, now, &mut OsEntropy)?)
}

/// Opens the profile in `dir`, and asks for a passphrase only where there is one.
/// [`given`] makes `ask` of one that is known already.
///
/// Each try with a passphrase keeps a processor busy for about half a second.
///
/// # Errors
/// See [`OpenProfileError`].
pub fn open(
    dir: &Path,
    mut ask: impl FnMut(Asked) -> Result<Passphrase, NoPassphrase>,
) -> Result<Profile, OpenProfileError> {
    open_with(dir, &mut None, &mut ask)
}

/// Sets, changes or (with `None`) removes the passphrase, and re-encrypts the profile under a
/// new storage key. Blocks for as long as that takes; `progress` is called on this thread.
///
/// # Errors
/// See [`PassphraseError`].
#[expect(clippy::result_large_err, reason = "a released error type, returned once per key change")]
pub fn change_passphrase(
    profile: Profile,
    new: Option<&Passphrase>,
    mut progress: impl FnMut(KeyChangeProgress),
) -> Result<(), PassphraseError> {
    profile.replace_passphrase(new, Argon2Cost::DEFAULT, &mut OsEntropy, &mut progress)
}

/// Replaces a stolen identity with `next`, and re-encrypts the profile under a new storage
/// key. Blocks for as long as that takes; `progress` is called on this thread.
///
/// # Errors
/// As [`Profile::go_on_as`].
#[expect(clippy::result_large_err, reason = "a released error type, returned once per key change")]
pub fn rotate_identity(
    mut profile: Profile,
    next: NextPerson,
    mut progress: impl FnMut(KeyChangeProgress),
) -> Result<(), RecoveryError> {
    profile.rotate_identity(next, &mut OsEntropy, &mut progress)
}

/// Answers with these passphrases, with each once.
pub fn given(
    passphrases: impl IntoIterator<Item = Passphrase, IntoIter: Send>,
) -> impl FnMut(Asked) -> Result<Passphrase, NoPassphrase> + Send {
    let mut passphrases = passphrases.into_iter();
    move |_| passphrases.next().ok_or(NoPassphrase::None)
}

/// As [`open`]; a passphrase that was right is in `known`, and is not asked for again
/// when another process has been faster.
pub(crate) fn open_with(
    dir: &Path,
    known: &mut Option<Passphrase>,
    ask: &mut impl FnMut(Asked) -> Result<Passphrase, NoPassphrase>,
) -> Result<Profile, OpenProfileError> {
    let mut asked = Asked::First;
    loop {
        let error = match profile::open(dir, known.as_ref()) {
            Ok(profile) => return Ok(profile),
            Err(error) => OpenProfileError::from(error),
        };
        match &error {
            OpenProfileError::NeedsPassphrase { .. } => {}
            OpenProfileError::WrongPassphrase { .. } => asked = Asked::Again,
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
