//! The profile key and encryption at rest.
//!
//! Every secret that a profile stores on disk is sealed here with XChaCha20Poly1305, under a
//! separate key for each purpose. Values that must be looked up without being revealed are stored
//! as a keyed hash (a blind index).
//!
//! ```text
//! sealing key = keyed BLAKE2b-256(profile key, SEALING_KEY ‖ purpose)
//! sealed      = nonce 24 ‖ ciphertext ‖ tag 16        associated data: purpose ‖ context
//! tag         = first 16 bytes of
//!               keyed BLAKE2b-256(profile key, TAG ‖ len(purpose) u8 ‖ purpose ‖ bytes)
//! ```
//!
//! `context` identifies where the sealed bytes are stored, so they fail to open if they are moved.

use orion::hazardous::aead::xchacha20poly1305::{Nonce, SecretKey, XChaCha20Poly1305};
use tortalk_model::hash;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

/// Bytes added by sealing: the leading nonce and the trailing tag.
pub const SEALED_OVERHEAD: usize = NONCE_BYTES + TAG_BYTES;

pub(crate) const NONCE_BYTES: usize = 24;
const TAG_BYTES: usize = 16;

// These labels are local to the profile, so they are not in the protocol's table. They differ from
// all of its labels in their eleventh byte.
const SEALING_KEY: &[u8] = b"tortalk/profile/sealing-key\0";
const TAG: &[u8] = b"tortalk/profile/tag\0";

/// Error from opening sealed bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum VaultError {
    /// The input is shorter than the sealing overhead.
    #[error("the ciphertext is too short")]
    Truncated,
    /// The key, purpose or context is wrong, or the bytes were modified. These cases are
    /// indistinguishable.
    #[error("decryption failed: the data was modified, moved or encrypted with another key")]
    NotAuthentic,
}

/// The key that encrypts a profile's identity, keys and history.
///
/// It is zeroised on drop and implements neither `Debug` nor comparison.
#[derive(Clone, Zeroize, ZeroizeOnDrop)]
pub struct ProfileKey([u8; 32]);

impl ProfileKey {
    /// Length in bytes.
    pub const LEN: usize = 32;

    /// Wraps the bytes, which must come from the OS RNG.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the raw bytes, for sealing under a passphrase.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Seals `plaintext`. The result includes the nonce and is [`SEALED_OVERHEAD`] bytes longer.
    ///
    /// `nonce` must be random for each call; 24 bytes make collisions negligible.
    pub fn seal(
        &self,
        purpose: &'static str,
        context: &[u8],
        plaintext: &[u8],
        nonce: [u8; 24],
    ) -> Vec<u8> {
        let mut sealed = vec![0; plaintext.len() + SEALED_OVERHEAD];
        let (head, body) = sealed.split_at_mut(NONCE_BYTES);
        head.copy_from_slice(&nonce);
        XChaCha20Poly1305::seal(
            &self.sealing_key(purpose),
            &Nonce::from(nonce),
            plaintext,
            Some(&associated_data(purpose, context)),
            body,
        )
        .expect("memory holds less than the 256 GiB that one nonce can seal");
        sealed
    }

    /// Opens the output of [`ProfileKey::seal`] for the same purpose and context.
    ///
    /// The result is not zeroised automatically, so wrap secrets in `Zeroizing` immediately.
    ///
    /// # Errors
    ///
    /// See [`VaultError`].
    pub fn open(
        &self,
        purpose: &'static str,
        context: &[u8],
        sealed: &[u8],
    ) -> Result<Vec<u8>, VaultError> {
        let (nonce, body) =
            sealed.split_first_chunk::<NONCE_BYTES>().ok_or(VaultError::Truncated)?;
        let len = body.len().checked_sub(TAG_BYTES).ok_or(VaultError::Truncated)?;
        let mut plaintext = vec![0; len];
        XChaCha20Poly1305::open(
            &self.sealing_key(purpose),
            &Nonce::from(*nonce),
            body,
            Some(&associated_data(purpose, context)),
            &mut plaintext,
        )
        .map_err(|_| VaultError::NotAuthentic)?;
        Ok(plaintext)
    }

    /// Computes a blind index for `bytes`: deterministic, but meaningless without the key.
    ///
    /// # Panics
    ///
    /// If `purpose` is longer than 255 bytes.
    pub fn tag(&self, purpose: &'static str, bytes: &[u8]) -> [u8; 16] {
        let len = u8::try_from(purpose.len()).expect("purposes are a few words in the source");
        let hash = hash::keyed(&self.0, TAG, &[&[len], purpose.as_bytes(), bytes]);
        *hash.first_chunk().expect("sixteen bytes of thirty-two")
    }

    fn sealing_key(&self, purpose: &'static str) -> SecretKey {
        let key = Zeroizing::new(hash::keyed(&self.0, SEALING_KEY, &[purpose.as_bytes()]));
        SecretKey::from(*key)
    }
}

fn associated_data(purpose: &'static str, context: &[u8]) -> Vec<u8> {
    [purpose.as_bytes(), context].concat()
}

#[cfg(test)]
mod tests;
