//! A mailbox owner's signature over the contents of its card drop.
//!
//! `Sign(mailbox, SIGN_CARD_DROP ‖ mailbox 32 ‖ seq u64 ‖ bytes16(blob))`. It is not bound to a
//! relay, because the same drop is stored at several and readers verify it regardless of the
//! source.

use tortalk_model::MailboxKey;
use tortalk_model::bytes::Writer;
use tortalk_model::hash::label::SIGN_CARD_DROP;
use tortalk_model::limits::relay::CARD_BLOB_BYTES_MAX;

use crate::{MailboxSecret, Signature, SignatureError, crypto};

/// Signs a drop as the owner of a mailbox.
///
/// # Panics
/// When `blob` is longer than 8,192 bytes.
pub fn sign(secret: &MailboxSecret, seq: u64, blob: &[u8]) -> Signature {
    assert!(blob.len() <= CARD_BLOB_BYTES_MAX, "the caller must not exceed 8,192 bytes");
    secret.sign(SIGN_CARD_DROP, &signed(&secret.public(), seq, blob))
}

/// Verifies a drop (RLY-04).
///
/// # Errors
///
/// [`SignatureError`] if the mailbox key is invalid or did not sign the drop, or if `blob` is empty
/// or longer than 8,192 bytes.
pub fn verify(
    mailbox: &MailboxKey,
    seq: u64,
    blob: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    if blob.is_empty() || blob.len() > CARD_BLOB_BYTES_MAX {
        return Err(SignatureError::Invalid);
    }
    crypto::verify(mailbox.as_bytes(), SIGN_CARD_DROP, &signed(mailbox, seq, blob), signature)
}

fn signed(mailbox: &MailboxKey, seq: u64, blob: &[u8]) -> Vec<u8> {
    // req: RLY-04
    Writer::with_capacity(32 + 8 + 2 + blob.len())
        .raw(mailbox.as_bytes())
        .u64(seq)
        .bytes16(blob)
        .into_vec()
}
