//! A relay's proof that a TLS certificate is its own, which replaces a certificate authority.
//!
//! `Sign(relay, SIGN_RELAY_TLS ‖ nonce 32 ‖ certificate)`. The client's nonce keeps the thief of a
//! former TLS key from replaying the proof.

use tortalk_model::RelayKey;
use tortalk_model::hash::label::SIGN_RELAY_TLS;

use crate::{RelaySecret, Signature, SignatureError, crypto};

/// Signs the relay's own certificate, in DER.
pub fn sign(secret: &RelaySecret, nonce: &[u8; 32], certificate: &[u8]) -> Signature {
    secret.sign(SIGN_RELAY_TLS, &[nonce, certificate].concat())
}

/// Verifies the proof for the certificate of the caller's own TLS handshake (RLY-95).
///
/// # Errors
///
/// [`SignatureError`] if the relay did not sign this nonce and certificate.
pub fn verify(
    relay: &RelayKey,
    nonce: &[u8; 32],
    certificate: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    crypto::verify(relay.as_bytes(), SIGN_RELAY_TLS, &[nonce, certificate].concat(), signature)
}
