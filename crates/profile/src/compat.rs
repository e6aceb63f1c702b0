//! Deprecated items that released programs may use.

use std::sync::PoisonError;

use tortalk_keys::recovery::Code;
use tortalk_model::IdentityKey;
use tortalk_model::entropy::Entropy;

use super::error::PassphraseError;
use super::identity_file::{IdentityFile, Protection};
use super::passphrase::{Argon2Cost, Passphrase};
use super::{PreparedSuccessor, Profile, RecoveryError, files, key_change};

impl Profile {
    /// Sets, changes or (with `None`) removes the passphrase.
    ///
    /// [`Profile::key`] cannot change behind a shared reference, so the profile is re-encrypted
    /// later: when it is next opened, or when a node is started on it.
    ///
    /// # Errors
    /// When the identity file cannot be replaced. The old passphrase applies then.
    #[deprecated(note = "use `replace_passphrase`, which re-encrypts the profile at once")]
    pub fn set_passphrase(
        &self,
        new: Option<&Passphrase>,
        cost: Argon2Cost,
        entropy: &mut dyn Entropy,
    ) -> Result<(), PassphraseError> {
        let mut current = self.protection.lock().unwrap_or_else(PoisonError::into_inner);
        let protection = Protection::new(new, cost, entropy);
        let file = IdentityFile::new(&self.keys.key, &self.keys.secrets, &protection, entropy);
        key_change::mark_due(&self.keys.files, &self.keys.key, entropy)
            .and_then(|()| files::replace(&self.settings.identity.path, &file.to_bytes()))
            .map_err(PassphraseError::Write)?;
        *current = protection;
        Ok(())
    }
}

impl Argon2Cost {
    /// The former name of [`Self::MIN`].
    #[deprecated(note = "renamed to `MIN`")]
    pub const FOR_TESTS: Self = Self::MIN;
}

/// The former name of [`PreparedSuccessor`](crate::PreparedSuccessor).
#[deprecated(note = "renamed to `PreparedSuccessor`")]
pub type NextPerson = crate::PreparedSuccessor;

impl Profile {
    /// The former name of [`Self::claim_succession`].
    #[deprecated(note = "renamed to `claim_succession`")]
    pub fn come_after(
        &mut self,
        earlier: IdentityKey,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Code>, RecoveryError> {
        self.claim_succession(earlier, code, entropy)
    }

    /// The former name of [`Self::prepare_successor`].
    #[deprecated(note = "renamed to `prepare_successor`")]
    pub fn next_person(
        &self,
        code: &Code,
        greeting: &str,
        entropy: &mut dyn Entropy,
    ) -> Result<PreparedSuccessor, RecoveryError> {
        self.prepare_successor(code, greeting, entropy)
    }

    /// [`Self::rotate_identity`] without progress reports.
    ///
    /// # Errors
    /// As [`Self::rotate_identity`].
    #[deprecated(note = "use `rotate_identity`")]
    pub fn go_on_as(
        &mut self,
        next: PreparedSuccessor,
        entropy: &mut dyn Entropy,
    ) -> Result<(), RecoveryError> {
        self.rotate_identity(next, entropy, &mut |_| {})
    }
}
