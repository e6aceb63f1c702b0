//! The effects of a transaction that its writes do not reveal, for notifying clients.

use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{Party, StorageName};

/// A change to a conversation. Writes that had no effect cause none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    /// A visible message was stored that is more than a plain text or request.
    Added(MessageId),
    /// A message has a new text.
    Edited(MessageId),
    /// A party's reaction to a message has changed.
    Reacted(MessageId, Party),
    /// A message was replaced with a marker.
    DeletedForEveryone(MessageId),
    /// A disappearing message's timer has started.
    TimerStarted(MessageId),
    /// Another device reports that the user's message has reached a member of its group.
    Confirmed(MessageId),
    /// The user has read a message.
    Read(MessageId),
    /// A visible message was deleted from the conversation with this party.
    Deleted(IdentityKey, MessageId),
    /// The settings of the conversation with this party have changed.
    Conversation(IdentityKey),
    /// The conversation with this party has been cleared completely.
    Cleared(IdentityKey),
    /// The contact request of this identity is no longer pending.
    RequestDropped(IdentityKey),
    /// The attachment with this name is new, has changed or no longer exists.
    File(StorageName),
}
