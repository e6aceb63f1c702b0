//! The settings of a conversation.

use tortalk_model::IdentityKey;
use tortalk_seal::TimerSetting;

/// The other party of the conversation "Note to self". It is not a valid key, so no peer can have
/// it, and unlike our own identity it never changes.
pub const NOTE_TO_SELF: IdentityKey = IdentityKey::from_bytes([0; 32]);

/// The settings of a conversation. They outlive its messages and its contact.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Conversation {
    /// Its place in the list of conversations.
    pub placement: Placement,
    /// The timer for disappearing messages, if either side has ever set it.
    pub timer: Option<TimerSetting>,
}

impl Conversation {
    /// Returns the lifetime in seconds of new messages, or `None` if they do not disappear.
    pub fn lifetime(&self) -> Option<u32> {
        self.timer.map(|timer| timer.seconds).filter(|seconds| *seconds != 0)
    }
}

/// A conversation's place in the list of conversations.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Placement {
    /// Sorted by its latest message.
    #[default]
    Listed,
    /// Above the others.
    Pinned,
    /// In the archive until its next message.
    Archived,
    /// Hidden until its next message.
    Deleted,
}

/// The totals of one contact's actions that wait for their targets.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct WaitingActions {
    /// The number of actions.
    pub count: u64,
    /// The size of their bodies in bytes.
    pub bytes: u64,
}

impl WaitingActions {
    /// Returns the totals with `count` more actions of `bytes` in total.
    #[must_use]
    pub const fn plus(self, count: u64, bytes: u64) -> Self {
        Self { count: self.count + count, bytes: self.bytes + bytes }
    }
}
