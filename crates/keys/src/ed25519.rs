//! Ed25519 with the same strict validation for every key and signature.

use core::fmt;

use ed25519_dalek::{Signer as _, SigningKey, VerifyingKey};

/// An Ed25519 signature: `R` and `S` of RFC 8032, 64 bytes. The bytes are not validated until
/// verification.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Signature([u8; 64]);

impl Signature {
    /// Length in bytes.
    pub const LEN: usize = 64;

    /// Wraps the bytes.
    pub const fn from_bytes(bytes: [u8; 64]) -> Self {
        Self(bytes)
    }

    /// Returns the raw bytes.
    pub const fn as_bytes(&self) -> &[u8; 64] {
        &self.0
    }
}

impl TryFrom<&[u8]> for Signature {
    type Error = core::array::TryFromSliceError;

    fn try_from(bytes: &[u8]) -> Result<Self, Self::Error> {
        Ok(Self(bytes.try_into()?))
    }
}

impl fmt::Debug for Signature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [a, b, c, d, ..] = self.0;
        write!(f, "Signature({a:02x}{b:02x}{c:02x}{d:02x}…)")
    }
}

/// Error from validating a public key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum KeyError {
    /// The bytes do not encode a curve point.
    #[error("the key is not a point on the curve")]
    NoPoint,
    /// The point's encoding is not canonical.
    #[error("the key's encoding is not canonical")]
    NotCanonical,
    /// The key is one of the eight small-order points, for which signatures prove nothing.
    #[error("the key has small order")]
    SmallOrder,
}

/// Error from verifying a signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SignatureError {
    /// The public key is invalid.
    #[error("the signer's key is not valid: {0}")]
    Key(#[from] KeyError),
    /// The signature does not match the key and message.
    #[error("the signature is not valid")]
    Invalid,
}

/// Signs `label` followed by `bytes`.
pub(crate) fn sign(key: &SigningKey, label: &[u8], bytes: &[u8]) -> Signature {
    // req: IDN-02, CNV-07
    Signature(key.sign(&[label, bytes].concat()).to_bytes())
}

/// Decodes a key by the rules of CNV-10 and CNV-11.
pub(crate) fn check_key(bytes: &[u8; 32]) -> Result<VerifyingKey, KeyError> {
    let key = VerifyingKey::from_bytes(bytes).map_err(|_| KeyError::NoPoint)?;
    // The library reduces coordinates of 2^255 − 19 or more and ignores the sign of zero.
    // Re-encoding the point detects both.
    // req: CNV-10
    if VerifyingKey::from(key.to_edwards()).as_bytes() != bytes {
        return Err(KeyError::NotCanonical);
    }
    // req: CNV-11
    if key.is_weak() {
        return Err(KeyError::SmallOrder);
    }
    Ok(key)
}

/// Verifies a signature over `label` followed by `bytes` (CNV-10 to CNV-16).
pub(crate) fn verify(
    key: &[u8; 32],
    label: &[u8],
    bytes: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    let key = check_key(key)?;
    let signature = ed25519_dalek::Signature::from_bytes(signature.as_bytes());
    // req: CNV-12, CNV-13, CNV-14, CNV-15, CNV-16
    if key.verify_strict(&[label, bytes].concat(), &signature).is_err() {
        return Err(SignatureError::Invalid);
    }
    Ok(())
}
