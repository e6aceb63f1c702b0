//! Message signatures, made with the sender's identity key.
//!
//! `Sign(identity, SIGN_MESSAGE ‖ signed)`. The layout of `signed` is specified in spec/seal.md.

use tortalk_model::IdentityKey;
use tortalk_model::hash::label::{SIGN_CAPSULE, SIGN_MESSAGE};

use crate::{IdentitySecret, Signature, SignatureError, crypto};

/// Signs a message's signed bytes as their sender.
pub fn sign(sender: &IdentitySecret, signed: &[u8]) -> Signature {
    sender.sign(SIGN_MESSAGE, signed)
}

/// Verifies that `sender` signed `signed`.
///
/// # Errors
///
/// [`SignatureError`] if the signature or the key `sender` is invalid.
pub fn verify(
    sender: &IdentityKey,
    signed: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    crypto::verify(sender.as_bytes(), SIGN_MESSAGE, signed, signature)
}

/// Signs a capsule for the envelope with this header (KCH-01).
pub fn sign_capsule(
    sender: &IdentitySecret,
    (recipient, header): (&IdentityKey, &[u8]),
    capsule: &[u8],
) -> Signature {
    sender.sign(SIGN_CAPSULE, &[recipient.as_bytes(), header, capsule].concat())
}

/// Verifies the result of [`sign_capsule`].
///
/// # Errors
///
/// [`SignatureError`] if the signature or the key `sender` is invalid.
pub fn verify_capsule(
    sender: &IdentityKey,
    (recipient, header): (&IdentityKey, &[u8]),
    capsule: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    let signed = [recipient.as_bytes(), header, capsule].concat();
    crypto::verify(sender.as_bytes(), SIGN_CAPSULE, &signed, signature)
}
