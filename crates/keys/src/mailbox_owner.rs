//! Mailbox ownership signatures.
//!
//! `Sign(mailbox, SIGN_MAILBOX_OWNER ‖ identity 32 ‖ kind u8)`. A card carries one per mailbox, so
//! that an attacker cannot claim another user's mailbox and divert its mail.

use tortalk_model::hash::label::SIGN_MAILBOX_OWNER;
use tortalk_model::{IdentityKey, MailboxKey};

use crate::card::MailboxKind;
use crate::{MailboxSecret, Signature, SignatureError, crypto};

/// Signs that `mailbox` belongs to `owner` and has this kind.
pub fn sign(mailbox: &MailboxSecret, owner: &IdentityKey, kind: MailboxKind) -> Signature {
    mailbox.sign(SIGN_MAILBOX_OWNER, &signed(owner, kind))
}

/// Verifies an ownership signature.
///
/// # Errors
///
/// [`SignatureError`] if the mailbox key is invalid or did not make the signature.
pub fn verify(
    mailbox: &MailboxKey,
    owner: &IdentityKey,
    kind: MailboxKind,
    signature: &Signature,
) -> Result<(), SignatureError> {
    crypto::verify(mailbox.as_bytes(), SIGN_MAILBOX_OWNER, &signed(owner, kind), signature)
}

fn signed(owner: &IdentityKey, kind: MailboxKind) -> [u8; 33] {
    // req: IDN-06
    let mut signed = [kind.to_byte(); 33];
    signed[..32].copy_from_slice(owner.as_bytes());
    signed
}
