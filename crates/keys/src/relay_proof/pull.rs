//! Proof of mailbox ownership, bound to one relay and one stream.
//!
//! ```text
//! Sign(mailbox, SIGN_RELAY_PULL ‖ relay_key 32 ‖ authority ‖ challenge 32 ‖ client_nonce 32
//!   ‖ mailbox 32 ‖ consumer 8 ‖ deposit_flag u8 ‖ [deposit_key 32])
//! ```

use core::fmt;

use tortalk_model::bytes::Writer;
use tortalk_model::hash::label::SIGN_RELAY_PULL;
use tortalk_model::limits::relay::NONCE_BYTES;
use tortalk_model::{MailboxKey, RelayKey};

use crate::relay::Authority;
use crate::{MailboxSecret, Signature, SignatureError, crypto};

/// The data that a mailbox owner signs to authenticate and register.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct PullClaim<'a> {
    /// The relay being addressed.
    pub relay: RelayKey,
    /// The address that the owner dialled.
    pub authority: &'a Authority,
    /// The relay's challenge for this stream.
    pub challenge: &'a [u8; NONCE_BYTES],
    /// The owner's nonce.
    pub client_nonce: &'a [u8; NONCE_BYTES],
    /// The mailbox to pull from.
    pub mailbox: MailboxKey,
    /// Zero in version 1; reserved for multiple devices on one mailbox.
    pub consumer: [u8; 8],
    /// The stamp key for the relay to register. A secret shared with contacts.
    pub deposit_key: Option<&'a [u8; 32]>,
}

impl fmt::Debug for PullClaim<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PullClaim").field("mailbox", &self.mailbox).finish_non_exhaustive()
    }
}

/// Signs a claim as the owner. `claim.mailbox` must be the public key of `secret`, or the signature
/// will not verify.
pub fn sign(secret: &MailboxSecret, claim: &PullClaim<'_>) -> Signature {
    secret.sign(SIGN_RELAY_PULL, &signed(claim))
}

/// Verifies a claim (RLY-03). The relay supplies its own key and this stream's challenge.
///
/// # Errors
///
/// [`SignatureError`] if the mailbox key is invalid or did not sign the claim.
pub fn verify(claim: &PullClaim<'_>, signature: &Signature) -> Result<(), SignatureError> {
    crypto::verify(claim.mailbox.as_bytes(), SIGN_RELAY_PULL, &signed(claim), signature)
}

fn signed(claim: &PullClaim<'_>) -> Vec<u8> {
    // req: RLY-03
    let writer = claim
        .authority
        .write(Writer::new().raw(claim.relay.as_bytes()))
        .raw(claim.challenge)
        .raw(claim.client_nonce)
        .raw(claim.mailbox.as_bytes())
        .raw(&claim.consumer);
    match claim.deposit_key {
        None => writer.u8(0),
        Some(key) => writer.u8(1).raw(key),
    }
    .into_vec()
}
