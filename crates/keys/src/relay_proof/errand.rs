//! The public-key operations of an errand (spec/errands.md, section 1).
//!
//! The agreement is X25519 between two Ed25519 keys, converted as for link tags.

use tortalk_model::hash::label::SIGN_ERRAND_FETCH;
use tortalk_model::{MailboxKey, RelayKey};
use zeroize::Zeroizing;

use crate::{IdentitySecret, MailboxSecret, RelaySecret, Signature, SignatureError, crypto};

/// Returns the ephemeral public key of this seed and the secret that it shares with the relay, or
/// `None` if the relay's key is invalid.
pub fn agree_with_relay(
    seed: [u8; 32],
    relay: &RelayKey,
) -> Option<([u8; 32], Zeroizing<[u8; 32]>)> {
    let (ephemeral, relay) = (IdentitySecret::from_seed(seed), crypto::check_key(relay.as_bytes()));
    Some((*ephemeral.public().as_bytes(), ephemeral.agree(&relay.ok()?)))
}

/// Returns the same secret at the relay, or `None` if the ephemeral key is invalid.
pub fn agree_as_relay(secret: &RelaySecret, ephemeral: &[u8; 32]) -> Option<Zeroizing<[u8; 32]>> {
    Some(secret.agree(&crypto::check_key(ephemeral).ok()?))
}

/// Signs the encoded claim of a fetch.
pub fn sign(secret: &MailboxSecret, claim: &[u8]) -> Signature {
    secret.sign(SIGN_ERRAND_FETCH, claim)
}

/// Verifies that signature.
///
/// # Errors
///
/// [`SignatureError`] if the key or the signature is not valid.
pub fn verify(
    mailbox: &MailboxKey,
    claim: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    crypto::verify(mailbox.as_bytes(), SIGN_ERRAND_FETCH, claim, signature)
}
