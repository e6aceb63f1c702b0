//! Protection by the system's key store. This crate only wraps the profile key; the host stores
//! and fetches the [`SystemKey`].
//!
//! The identity file holds the profile key under the system key, and the system key under the
//! recovery code. Either opens the profile, and is passed in place of a [`Passphrase`]. A new
//! recovery code is committed together with a new profile key, so the two never disagree.

use std::fmt;
use std::path::Path;

use data_encoding::HEXLOWER;
use tortalk_keys::recovery::{Code, hash_of};
use tortalk_mesh::OwnRecovery;
use tortalk_model::entropy::{self, Entropy};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use crate::identity_file::{IdentityFile, Protection};
use crate::key_change::KeyChangeFailure;
use crate::{KeyChangeProgress, OpenError, Passphrase, PassphraseError, Profile};

/// The kind of secret that opens a profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProtectedBy {
    /// Nothing: a copy of the folder opens anywhere.
    Nothing,
    /// A passphrase.
    Passphrase,
    /// This entry of the system's key store, or the recovery code.
    KeyStore(SystemKeyId),
}

/// The random name of an entry in the system's key store. It is not secret, and never reused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SystemKeyId(pub(crate) [u8; 16]);

impl fmt::Display for SystemKeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&HEXLOWER.encode(&self.0))
    }
}

/// A random key that the system's key store holds for one profile. Zeroised on drop.
#[derive(Clone)]
pub struct SystemKey {
    pub(crate) id: SystemKeyId,
    pub(crate) key: ProfileKey,
}

impl SystemKey {
    /// Generates a key with a new name.
    pub fn generate(entropy: &mut dyn Entropy) -> Self {
        let id = SystemKeyId(entropy::array(entropy));
        Self { id, key: ProfileKey::from_bytes(entropy::array(entropy)) }
    }

    /// Returns the key of the profile in `dir`, given its text or the recovery code. Read-only, so
    /// the profile may be in use. `None` if the profile has another protection.
    ///
    /// # Errors
    ///
    /// As [`protection`], or if `secret` does not open the profile.
    pub fn of_profile(dir: &Path, secret: &Passphrase) -> Result<Option<Self>, OpenError> {
        let (path, file) = IdentityFile::of_profile(dir)?;
        match file.unlock(Some(secret)) {
            Ok((_, Protection::KeyStore { key, .. })) => Ok(Some(key)),
            Ok(_) => Ok(None),
            Err(fault) => Err(OpenError::Identity { path, fault }),
        }
    }

    /// The name of its entry.
    pub const fn id(&self) -> SystemKeyId {
        self.id
    }

    /// The 64 hexadecimal digits that open the profile in place of a passphrase.
    pub fn to_text(&self) -> Zeroizing<String> {
        Zeroizing::new(HEXLOWER.encode(self.key.as_bytes()))
    }

    pub(crate) fn parse(id: SystemKeyId, text: &str) -> Option<Self> {
        let bytes = Zeroizing::new(HEXLOWER.decode(text.as_bytes()).ok()?);
        Some(Self { id, key: ProfileKey::from_bytes(bytes.as_slice().try_into().ok()?) })
    }
}

/// Returns what the profile in `dir` needs in order to open. Read-only, so it may be in use.
///
/// # Errors
///
/// The first failing check: settings, then identity.
pub fn protection(dir: &Path) -> Result<ProtectedBy, OpenError> {
    Ok(IdentityFile::of_profile(dir)?.1.protected_by())
}

impl Profile {
    /// Returns what this profile needs in order to open.
    pub fn protected_by(&self) -> ProtectedBy {
        match self.protection() {
            Protection::None => ProtectedBy::Nothing,
            Protection::Passphrase { .. } => ProtectedBy::Passphrase,
            Protection::KeyStore { key, .. } => ProtectedBy::KeyStore(key.id),
        }
    }

    /// Protects the profile with `key`, which the caller has stored, and makes `code` its recovery
    /// code. Otherwise as [`Self::replace_passphrase`]: a crash leaves the old protection with the
    /// old code, or the new one with the new.
    ///
    /// # Errors
    /// See [`PassphraseError`].
    pub fn use_key_store(
        mut self,
        key: SystemKey,
        code: &Code,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), PassphraseError> {
        Ok(self.wrap_in_key_store(key, code, entropy, progress)?)
    }

    pub(crate) fn wrap_in_key_store(
        &mut self,
        key: SystemKey,
        code: &Code,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), KeyChangeFailure> {
        let hash = Some(hash_of(&code.secret().public()));
        let known = OwnRecovery { hash, ..self.keys.recovery.clone() };
        let protection = Protection::key_store(key, code, entropy);
        self.change_key(protection, crate::key_change::Also::Recovery(&known), entropy, progress)?;
        self.keys.recovery = known;
        Ok(())
    }
}
