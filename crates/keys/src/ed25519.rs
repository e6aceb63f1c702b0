//! Ed25519: one strict rule for every key and every signature.

use core::fmt;

use ed25519_dalek::{Signer as _, SigningKey, VerifyingKey};

/// An Ed25519 signature: `R` and `S` of RFC 8032, 64 bytes. Any bytes are one;
/// whether it is valid is asked where it is verified.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Signature([u8; 64]);

impl Signature {
    /// Length in bytes.
    pub const LEN: usize = 64;

    /// Wraps the bytes.
    pub const fn from_bytes(bytes: [u8; 64]) -> Self {
        Self(bytes)
    }

    /// The bytes.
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

/// Why 32 bytes are not a public key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum KeyError {
    /// No point of the curve has this encoding.
    #[error("the key is not a point on the curve")]
    NoPoint,
    /// A point of the curve, in an encoding that is not its canonical one.
    #[error("the key's encoding is not canonical")]
    NotCanonical,
    /// One of the eight points of small order, for which signatures prove
    /// nothing.
    #[error("the key has small order")]
    SmallOrder,
}

/// Why a signature proves nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SignatureError {
    /// The key that it is checked against is none.
    #[error("the signer's key is not valid: {0}")]
    Key(#[from] KeyError),
    /// It was not made by this key over these bytes.
    #[error("the signature is not valid")]
    Invalid,
}

/// Signs a label and what follows it.
pub(crate) fn sign(key: &SigningKey, label: &[u8], bytes: &[u8]) -> Signature {
    // req: IDN-02, CNV-07
    Signature(key.sign(&[label, bytes].concat()).to_bytes())
}

/// Decodes a key by the rules of CNV-10 and CNV-11.
pub(crate) fn check_key(bytes: &[u8; 32]) -> Result<VerifyingKey, KeyError> {
    let key = VerifyingKey::from_bytes(bytes).map_err(|_| KeyError::NoPoint)?;
    // The library reduces a coordinate of 2^255 − 19 or more, and ignores the
    // sign of zero; encoding the point again shows both.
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

/// Verifies a signature over a label and what follows it (CNV-10 to CNV-16).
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
