//! Methods of [`Profile`] that forward to its [`KeySet`](crate::KeySet).

use tortalk_keys::recovery::Code;
use tortalk_mesh::Keyring;
use tortalk_model::entropy::Entropy;
use tortalk_model::{IdentityKey, Now, StoreId, UnixMillis};
use tortalk_sqlite::SqliteError;

use crate::OpenError;
use crate::identity_file::Protection;
use crate::key_change::KeyChangeFailure;
use crate::sealing::Rotation;
use crate::{Erased, FileError, OnionKeys, PreparedSuccessor, Profile, RecoveryError};

impl Profile {
    /// See [`KeySet::keyring`](crate::KeySet::keyring).
    pub fn keyring(&self, store_id: StoreId) -> Keyring {
        self.keys.keyring(store_id)
    }

    /// See [`KeySet::rotate_if_due`](crate::KeySet::rotate_if_due).
    pub fn rotate_if_due(
        &mut self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Rotation, FileError> {
        self.keys.rotate_if_due(now, entropy)
    }

    /// See [`KeySet::erase_if_due`](crate::KeySet::erase_if_due).
    pub fn erase_if_due(&mut self, now: Now, entropy: &mut dyn Entropy) -> Erased {
        self.keys.erase_if_due(now, entropy)
    }

    /// See [`KeySet::note_running_time`](crate::KeySet::note_running_time).
    pub fn note_running_time(
        &mut self,
        now: Now,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        self.keys.note_running_time(now, entropy)
    }

    /// See [`KeySet::renew_contact_secrets`](crate::KeySet::renew_contact_secrets).
    pub fn renew_contact_secrets(
        &mut self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        self.keys.renew_contact_secrets(now, entropy)
    }

    /// See [`KeySet::renew_address`](crate::KeySet::renew_address).
    pub fn renew_address(&mut self, entropy: &mut dyn Entropy) -> Result<(), FileError> {
        self.keys.renew_address(entropy)
    }

    /// See [`KeySet::onion_keys`](crate::KeySet::onion_keys).
    pub fn onion_keys(&mut self, entropy: &mut dyn Entropy) -> Result<&OnionKeys, FileError> {
        self.keys.onion_keys(entropy)
    }

    /// See [`KeySet::has_recovery`](crate::KeySet::has_recovery).
    pub const fn has_recovery(&self) -> bool {
        self.keys.has_recovery()
    }

    /// See [`KeySet::bare_address`](crate::KeySet::bare_address).
    pub fn bare_address(&self) -> String {
        self.keys.bare_address()
    }

    /// See [`KeySet::is_own_code`](crate::KeySet::is_own_code).
    pub fn is_own_code(&self, code: &Code) -> bool {
        self.keys.is_own_code(code)
    }

    /// See [`KeySet::make_recovery`](crate::KeySet::make_recovery).
    pub fn make_recovery(&mut self, entropy: &mut dyn Entropy) -> Result<Code, FileError> {
        let code = crate::generate_code(entropy);
        self.set_recovery(&code, entropy).map(|()| code)
    }

    /// See [`KeySet::set_recovery`](crate::KeySet::set_recovery). Under the system's key store the
    /// code opens the profile, so this re-encrypts it as [`Self::use_key_store`] does.
    pub fn set_recovery(
        &mut self,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let Protection::KeyStore { key, .. } = self.protection() else {
            return self.keys.set_recovery(code, entropy);
        };
        match self.wrap_in_key_store(key, code, entropy, &mut |_| {}) {
            Ok(()) => Ok(()),
            Err(KeyChangeFailure::Unchanged(OpenError::File(error))) => Err(error),
            Err(_) => Err(FileError::Unwritable { path: self.dir.clone(), fault: SqliteError::Io }),
        }
    }

    /// See [`KeySet::claim_succession`](crate::KeySet::claim_succession).
    pub fn claim_succession(
        &mut self,
        earlier: IdentityKey,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Code>, RecoveryError> {
        self.keys.claim_succession(earlier, code, entropy)
    }

    /// See [`KeySet::prepare_successor`](crate::KeySet::prepare_successor).
    pub fn prepare_successor(
        &self,
        code: &Code,
        greeting: &str,
        entropy: &mut dyn Entropy,
    ) -> Result<PreparedSuccessor, RecoveryError> {
        self.keys.prepare_successor(code, greeting, entropy)
    }
}
