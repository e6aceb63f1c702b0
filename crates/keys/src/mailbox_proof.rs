//! Proof that a link's peer holds a mailbox key.
//!
//! `Sign(mailbox, SIGN_MAILBOX_PROOF ‖ role u8 ‖ handshake_hash 64)`. The hash binds the proof to
//! one handshake and the role to one side, so it cannot be replayed on another link or reflected to
//! its signer.

use tortalk_model::MailboxKey;
use tortalk_model::hash::label::SIGN_MAILBOX_PROOF;

use crate::link_auth::Role;
use crate::{MailboxSecret, Signature, SignatureError, crypto};

/// Proves possession of the mailbox key as the peer with `role`.
pub fn sign(mailbox: &MailboxSecret, role: Role, handshake_hash: &[u8; 64]) -> Signature {
    mailbox.sign(SIGN_MAILBOX_PROOF, &signed(role, handshake_hash))
}

/// Verifies a proof from the peer with `role`.
///
/// # Errors
///
/// [`SignatureError`] if the mailbox key is invalid or did not sign for this handshake and role.
pub fn verify(
    mailbox: &MailboxKey,
    role: Role,
    handshake_hash: &[u8; 64],
    signature: &Signature,
) -> Result<(), SignatureError> {
    let signed = signed(role, handshake_hash);
    crypto::verify(mailbox.as_bytes(), SIGN_MAILBOX_PROOF, &signed, signature)
}

fn signed(role: Role, handshake_hash: &[u8; 64]) -> [u8; 65] {
    // req: IDN-04, IDN-05
    let mut signed = [role.to_byte(); 65];
    signed[1..].copy_from_slice(handshake_hash);
    signed
}
