//! Choosing and leaving the system's key store.
//!
//! A key is stored and read back before a profile depends on it, and is removed only after the
//! profile has stopped doing so. Each change uses a new key, so none is ever overwritten.

use std::path::Path;

use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{
    self, Argon2Cost, NewProfile, PassphraseError, PersonSeeds, ProtectedBy, SystemKey, SystemKeyId,
};
use tortalk_node::recovery::Code;

use super::key_store::{self, KeyStoreFault};
use super::{
    CreateProfileError, KeyChangeProgress, NoPassphrase, OpenProfileError, Passphrase,
    PassphraseAttempt, Profile, protection,
};

/// An error choosing the system's key store.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ProtectError {
    /// The key could not be stored, and nothing has changed.
    #[error("{0}, so nothing has changed: try again, or use a passphrase")]
    KeyStore(#[from] KeyStoreFault),
    /// The profile could not be created.
    #[error(transparent)]
    Create(#[from] CreateProfileError),
    /// The profile could not be re-encrypted.
    #[error(transparent)]
    Change(Box<PassphraseError>),
}

/// Creates a profile that the key store protects from its first byte. The user must have kept
/// `code`, whose sheet names [`PersonSeeds::bare_address`].
///
/// # Errors
/// See [`ProtectError`].
pub fn create_in_key_store(
    dir: &Path,
    name: &str,
    person: &PersonSeeds,
    code: &Code,
) -> Result<Profile, ProtectError> {
    let (cost, person) = (Argon2Cost::DEFAULT, Some(person));
    let new = NewProfile { dir, name, passphrase: None, cost, person };
    let (now, key) = (super::now()?, new_key(dir)?);
    let id = key.id();
    profile::create_in_key_store(&new, key, code, now, &mut OsEntropy).map_err(|error| {
        key_store::release(id);
        CreateProfileError::from(error).into()
    })
}

/// Protects the profile with the key store, and re-encrypts it. `code` becomes or stays its
/// recovery code, so the user must have kept it. Blocks; `progress` is called on this thread.
///
/// # Errors
/// See [`ProtectError`].
pub fn use_key_store(
    profile: Profile,
    code: &Code,
    mut progress: impl FnMut(KeyChangeProgress),
) -> Result<(), ProtectError> {
    let key = new_key(profile.dir())?;
    let _unused = UnusedKeys::of(&profile, Some(&key));
    let changed = profile.use_key_store(key, code, &mut OsEntropy, &mut progress);
    changed.map_err(|error| ProtectError::Change(Box::new(error)))
}

/// Makes `code` the recovery code. Under the key store, the former code must stop opening the
/// profile, which is therefore re-encrypted under a new system key.
///
/// # Errors
/// See [`ProtectError`].
pub fn set_recovery(
    mut profile: Profile,
    code: &Code,
    progress: impl FnMut(KeyChangeProgress),
) -> Result<(), ProtectError> {
    if key_id(profile.protected_by()).is_some() {
        return use_key_store(profile, code, progress);
    }
    let written = profile.set_recovery(code, &mut OsEntropy);
    written.map_err(|error| ProtectError::Change(Box::new(PassphraseError::Write(error))))
}

/// Returns what opens the profile in `dir` in place of a passphrase, if the key store protects it:
/// the stored key, or else the recovery code that `ask` supplies. The profile may be in use.
///
/// # Errors
/// See [`OpenProfileError`].
pub fn key_store_secret(
    dir: &Path,
    mut ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Result<Option<Passphrase>, OpenProfileError> {
    let Some(id) = protection(dir).ok().and_then(key_id) else { return Ok(None) };
    let fault = match key_store::fetch_passphrase(id) {
        Ok(key) if profile::opens_with(dir, Some(&key))? => return Ok(Some(key)),
        Ok(_) => KeyStoreFault::KeyMissing,
        Err(fault) => fault,
    };
    let mut attempt = PassphraseAttempt::RecoveryCode(fault);
    loop {
        match ask(attempt) {
            Ok(code) if profile::opens_with(dir, Some(&code))? => return Ok(Some(code)),
            Ok(_) => attempt = PassphraseAttempt::Again,
            Err(NoPassphrase::Failed(line)) => return Err(OpenProfileError::NotAsked(line)),
            Err(NoPassphrase::None) if attempt == PassphraseAttempt::Again => {
                return Err(OpenProfileError::WrongRecoveryCode(fault));
            }
            Err(NoPassphrase::None) => return Err(OpenProfileError::KeyStore(fault)),
        }
    }
}

pub(super) const fn key_id(protection: ProtectedBy) -> Option<SystemKeyId> {
    match protection {
        ProtectedBy::KeyStore(id) => Some(id),
        _ => None,
    }
}

/// Generates a system key and stores it.
pub(super) fn new_key(dir: &Path) -> Result<SystemKey, KeyStoreFault> {
    let key = SystemKey::generate(&mut OsEntropy);
    key_store::store(&key, dir).map(|()| key)
}

/// On drop, removes whichever of a profile's old and new key it does not use after a change.
pub(super) struct UnusedKeys {
    dir: std::path::PathBuf,
    ids: [Option<SystemKeyId>; 2],
}

impl UnusedKeys {
    pub(super) fn of(profile: &Profile, new: Option<&SystemKey>) -> Self {
        let ids = [key_id(profile.protected_by()), new.map(SystemKey::id)];
        Self { dir: profile.dir().to_owned(), ids }
    }
}

impl Drop for UnusedKeys {
    fn drop(&mut self) {
        // The disk decides, because a change can fail before or after its commit.
        let Ok(now) = protection(&self.dir) else { return };
        for id in self.ids.into_iter().flatten().filter(|id| Some(*id) != key_id(now)) {
            if !key_store::release(id) {
                tracing::warn!("the unused entry {id} remains in the system's key store");
            }
        }
    }
}
