//! The progress of the user's picture towards one contact (spec/avatars.md).

use tortalk_model::MessageId;

/// The last message with the user's picture that was written to a contact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct SentAvatar {
    /// The picture's revision.
    pub revision: u64,
    /// The message.
    pub message_id: MessageId,
}

impl SentAvatar {
    /// Creates the record.
    pub const fn new(revision: u64, message_id: MessageId) -> Self {
        Self { revision, message_id }
    }
}
