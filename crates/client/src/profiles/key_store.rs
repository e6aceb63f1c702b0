//! The system's key store: the Secret Service, Windows' Credential Manager or the macOS Keychain.
//!
//! Every call ends in time, whatever the store does. An entry is written once and never changed.

use std::path::{Path, PathBuf};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use tortalk_node::profile::{Passphrase, ProtectedBy, SystemKey, SystemKeyId, protection};
use zeroize::Zeroizing;

#[cfg(any(windows, target_os = "macos"))]
mod native;
#[cfg(not(any(windows, target_os = "macos")))]
mod secret_service;

#[cfg(any(windows, target_os = "macos"))]
use self::native as system;
#[cfg(not(any(windows, target_os = "macos")))]
use self::secret_service as system;

/// The name under which the entries are listed.
const SERVICE: &str = "torTalk";
/// The time for the store to start and answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
/// The time for the user to answer the store's own dialog.
const PROMPT_TIMEOUT: Duration = Duration::from_secs(60);

/// The reason why the system's key store gives no key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum KeyStoreFault {
    /// It is not installed, not running or not reachable from a sandbox, or does not answer.
    #[error("the system's key store is not available")]
    Unavailable,
    /// It is locked, and the user has not unlocked it.
    #[error("the system's key store is locked")]
    Locked,
    /// It works, and lacks the key: it was reset, or belongs to another computer or desktop.
    #[error("the system's key store does not have this profile's key")]
    KeyMissing,
}

impl KeyStoreFault {
    /// The user's remedy for opening the profile.
    pub const fn remedy(self) -> &'static str {
        match self {
            Self::Unavailable => "try again, or give the recovery code with --passphrase-file",
            Self::Locked => "unlock it, or give the recovery code with --passphrase-file",
            Self::KeyMissing => "give the recovery code with --passphrase-file",
        }
    }
}

/// Whether a locked store may show its dialog. Calling the function says that it is about to.
type Prompt<'a> = Option<&'a dyn Fn()>;

/// Checks that a key can be stored, so that no recovery sheet is shown in vain.
///
/// # Errors
/// If the store is unavailable or stays locked.
pub fn check() -> Result<(), KeyStoreFault> {
    in_time(|prompt| system::check(Some(prompt)))
}

/// Returns the stored key, unchecked. Blocks while the store asks the user to unlock it.
///
/// # Errors
/// See [`KeyStoreFault`].
pub fn fetch(id: SystemKeyId) -> Result<Zeroizing<String>, KeyStoreFault> {
    let value = in_time(move |prompt| system::read(id, Some(prompt)))?;
    Ok(Zeroizing::new(split(&value).0.to_owned()))
}

/// Stores the key of the profile in `dir`, and reads it back. An existing entry is left as it is.
///
/// # Errors
/// [`KeyStoreFault::KeyMissing`] if the store then returns something else.
pub fn store(key: &SystemKey, dir: &Path) -> Result<(), KeyStoreFault> {
    let id = key.id();
    let home = std::path::absolute(dir).unwrap_or_default();
    // Some stores take only text.
    let value = Zeroizing::new([&key.to_text(), " ", &home.to_string_lossy()].concat());
    in_time(move |prompt| match system::read(id, Some(prompt)) {
        Err(KeyStoreFault::KeyMissing) => system::create(id, &value, Some(prompt)),
        other => other.map(drop),
    })?;
    // Over a new connection, as the next start will.
    if fetch(id)? == key.to_text() { Ok(()) } else { Err(KeyStoreFault::KeyMissing) }
}

/// Returns the stored key in the form that opens a profile.
pub(super) fn fetch_passphrase(id: SystemKeyId) -> Result<Passphrase, KeyStoreFault> {
    Passphrase::new(String::clone(&*fetch(id)?)).ok_or(KeyStoreFault::KeyMissing)
}

/// Removes an entry without a dialog, unless the profile for which it was stored still uses it:
/// deleting a copy must not lock out the original. Returns false if it could not be removed.
pub(super) fn release(id: SystemKeyId) -> bool {
    let removed = in_time(move |_| {
        let home = PathBuf::from(split(&system::read(id, None)?).1);
        let is_used = protection(&home) == Ok(ProtectedBy::KeyStore(id));
        if is_used { Ok(()) } else { system::remove(id) }
    });
    matches!(removed, Ok(()) | Err(KeyStoreFault::KeyMissing))
}

/// Splits an entry into the key and the profile's folder.
fn split(value: &str) -> (&str, &str) {
    value.split_once(' ').unwrap_or((value, ""))
}

/// Runs `call` on a thread that is abandoned if it takes too long.
fn in_time<T: Send + 'static>(
    call: impl FnOnce(&dyn Fn()) -> Result<T, KeyStoreFault> + Send + 'static,
) -> Result<T, KeyStoreFault> {
    let (sender, answers) = mpsc::channel();
    let run = move || {
        let outcome = call(&|| drop(sender.send(None)));
        let _abandoned = sender.send(Some(outcome));
    };
    let spawned = thread::Builder::new().name("key store".to_owned()).spawn(run);
    spawned.map_err(|_| KeyStoreFault::Unavailable)?;
    let (mut timeout, mut fault) = (ANSWER_TIMEOUT, KeyStoreFault::Unavailable);
    loop {
        match answers.recv_timeout(timeout).map_err(|_| fault)? {
            Some(outcome) => return outcome,
            None => (timeout, fault) = (PROMPT_TIMEOUT, KeyStoreFault::Locked),
        }
    }
}
