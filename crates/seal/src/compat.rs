//! Deprecated aliases for names that released versions exported.

use tortalk_model::{KeyId, MessageId, SignedHash};

use crate::{SealingSecret, SignedMessage};

impl SealingSecret {
    /// The former name of [`Self::has_key_id`].
    #[deprecated(note = "renamed to `has_key_id`")]
    pub fn is_named(&self, key_id: KeyId) -> bool {
        self.has_key_id(key_id)
    }
}

impl SignedMessage {
    /// The former name of [`Self::matches_receipt`].
    #[deprecated(note = "renamed to `matches_receipt`")]
    pub fn is_named(&self, message_id: &MessageId, signed_hash: &SignedHash) -> bool {
        self.matches_receipt(message_id, signed_hash)
    }
}
