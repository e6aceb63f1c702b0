//! Message signatures, made with the sender's identity key.
//!
//! `Sign(identity, SIGN_MESSAGE ‖ signed)`. The layout of `signed` is specified in spec/seal.md.

use tortalk_model::IdentityKey;
use tortalk_model::hash::label::SIGN_MESSAGE;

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
