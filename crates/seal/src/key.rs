//! Sealing keys: MLKEM768-X25519 (X-Wing) key pairs from a 32-byte seed.

use core::fmt;

use orion::KP;
use orion::hazardous::kem::xwing;
use tortalk_model::KeyId;
use tortalk_model::envelope::key_id;
use tortalk_model::limits::SUITE_1_PUBLIC_BYTES;
use zeroize::Zeroizing;

/// Error from parsing a public sealing key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SealingKeyError {
    /// Not 1,216 bytes (SEA-04).
    #[error("invalid sealing key length ({0} bytes)")]
    Length(usize),
    /// The ML-KEM part fails the input check of FIPS 203, section 7.2 (SEA-04).
    #[error("the sealing key is not a valid ML-KEM key")]
    Encoding,
}

/// A secret sealing key: a 32-byte seed and its expansion.
///
/// Zeroised on drop. `Debug` prints only the key id.
pub struct SealingSecret {
    seed: Zeroizing<[u8; 32]>,
    /// Cached, because expanding the seed costs more than opening a message.
    pair: Box<xwing::KeyPair>,
    public: SealingPublic,
}

impl SealingSecret {
    /// Expands a seed; any 32 bytes are valid. Costs one key generation, about 100 µs.
    ///
    /// # Panics
    ///
    /// Never: every seed expands to a key pair.
    pub fn from_seed(seed: [u8; 32]) -> Self {
        let seed = Zeroizing::new(seed);
        let pair = xwing::KeyPair::try_from(&xwing::DecapsulationKey::from(*seed))
            .expect("every seed expands to a key pair");
        let public = SealingPublic::from_key(pair.public().clone());
        Self { seed, pair: Box::new(pair), public }
    }

    /// Returns the seed, for storage.
    pub fn seed(&self) -> &[u8; 32] {
        &self.seed
    }

    /// Returns the public key.
    pub const fn public(&self) -> &SealingPublic {
        &self.public
    }

    /// Returns the id of this key in envelopes (ENV-05).
    pub const fn key_id(&self) -> KeyId {
        self.public.key_id
    }

    /// Returns true if `key_id` matches this key (SEA-16).
    pub fn has_key_id(&self, key_id: KeyId) -> bool {
        self.key_id() == key_id
    }

    pub(crate) const fn pair(&self) -> &xwing::KeyPair {
        &self.pair
    }
}

impl fmt::Debug for SealingSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SealingSecret({})", self.key_id())
    }
}

/// A public sealing key: 1,184 bytes of ML-KEM-768 and 32 of X25519.
#[derive(Clone, PartialEq, Eq)]
pub struct SealingPublic {
    key: Box<xwing::EncapsulationKey>,
    key_id: KeyId,
}

impl SealingPublic {
    /// Validates untrusted bytes.
    ///
    /// A low-order X25519 part is not detected here; [`crate::seal`] rejects it.
    ///
    /// # Errors
    ///
    /// If the length is wrong or the ML-KEM part has unreduced coefficients.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, SealingKeyError> {
        // req: SEA-04
        if bytes.len() != SUITE_1_PUBLIC_BYTES {
            return Err(SealingKeyError::Length(bytes.len()));
        }
        // req: SEA-04
        match xwing::EncapsulationKey::try_from(bytes) {
            Ok(key) => Ok(Self::from_key(key)),
            Err(_) => Err(SealingKeyError::Encoding),
        }
    }

    /// Returns the 1,216-byte encoding.
    pub fn as_bytes(&self) -> &[u8] {
        self.key.as_ref().as_ref()
    }

    /// Returns the id of this key in envelopes (ENV-05).
    pub const fn key_id(&self) -> KeyId {
        self.key_id
    }

    pub(crate) fn encapsulation_key(&self) -> &xwing::EncapsulationKey {
        &self.key
    }

    fn from_key(key: xwing::EncapsulationKey) -> Self {
        // req: ENV-05
        let key_id = key_id(key.as_ref());
        Self { key: Box::new(key), key_id }
    }
}

impl fmt::Debug for SealingPublic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SealingPublic({})", self.key_id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: ENV-05
    #[test]
    fn a_seed_makes_one_key_and_the_id_is_that_of_its_bytes() {
        let secret = SealingSecret::from_seed([7; 32]);
        assert_eq!(secret.seed(), &[7; 32]);
        assert_eq!(secret.public(), SealingSecret::from_seed([7; 32]).public());
        assert_ne!(secret.public(), SealingSecret::from_seed([8; 32]).public());
        let public = SealingPublic::from_bytes(secret.public().as_bytes()).expect("its own bytes");
        assert_eq!(&public, secret.public());
        assert_eq!(public.key_id(), key_id(secret.public().as_bytes()));
        assert_eq!(secret.key_id(), public.key_id());
    }

    // req: SEA-04
    #[test]
    fn invalid_public_keys_are_rejected() {
        let good = SealingSecret::from_seed([7; 32]).public().as_bytes().to_vec();
        assert_eq!(SealingPublic::from_bytes(&good[1..]), Err(SealingKeyError::Length(1215)));
        let long = [&good[..], &[0]].concat();
        assert_eq!(SealingPublic::from_bytes(&long), Err(SealingKeyError::Length(1217)));
        // Twelve set bits are 4,095, which exceeds the modulus 3,329.
        for at in [0, 384, 768, 1149] {
            let mut bad = good.clone();
            bad[at..at + 3].fill(0xff);
            assert_eq!(SealingPublic::from_bytes(&bad), Err(SealingKeyError::Encoding), "{at}");
        }
    }

    #[test]
    fn a_secret_shows_its_id_only() {
        let secret = SealingSecret::from_seed([7; 32]);
        assert_eq!(format!("{secret:?}"), format!("SealingSecret({})", secret.key_id()));
    }
}
