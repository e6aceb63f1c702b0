//! The records of groups (spec/groups.md).
//!
//! A group's id stands in for the other party of its conversation. All its messages are stored as
//! incoming ones, because even the user's own have no envelope or receipt to themselves.

use core::fmt;

use tortalk_model::{IdentityKey, MessageId, UnixMillis};

use crate::{Annotations, IncomingMessage, Revised};

/// The data that only a message of a group has. It is erased with the message.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupPart {
    /// Its author.
    pub author: IdentityKey,
    /// True if that is the user.
    pub is_own: bool,
    /// Its event. Empty if the message is not to be passed on.
    pub event: Vec<u8>,
    /// The encoded line that is shown instead of the body, unless it is empty.
    pub line: Vec<u8>,
    /// The latest edit or report, and the latest reaction of each member.
    pub actions: Vec<GroupAction>,
}

impl GroupPart {
    /// Creates the part of a message without a line or actions.
    pub const fn new(author: IdentityKey, is_own: bool, event: Vec<u8>) -> Self {
        Self { author, is_own, event, line: Vec::new(), actions: Vec::new() }
    }
}

impl fmt::Debug for GroupPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "GroupPart({:?})", self.author)
    }
}

/// An edit, a reaction or the report on a file in a group.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupAction {
    /// Its author.
    pub author: IdentityKey,
    /// The reaction, or `None` for an edit or a report.
    pub reaction: Option<Revised>,
    /// Its event.
    pub event: Vec<u8>,
}

impl GroupAction {
    /// Creates the record.
    pub const fn new(author: IdentityKey, reaction: Option<Revised>, event: Vec<u8>) -> Self {
        Self { author, reaction, event }
    }
}

/// A change to the stored groups. `Debug` omits the contents.
#[derive(Clone)]
pub enum GroupWrite {
    /// Sets the record with this key, or deletes it if the value is empty.
    Record(Vec<u8>, Vec<u8>),
    /// Inserts a message, somewhere below the one with this id or else at the end.
    Message(Box<IncomingMessage>, GroupPart, Option<MessageId>),
    /// Replaces a message's annotations at this time. A deletion erases its body.
    Annotate(MessageId, Annotations, UnixMillis),
    /// Keeps a message that has not arrived from being stored.
    Tombstone(MessageId),
}

impl fmt::Debug for GroupWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("GroupWrite")
    }
}

/// The way that a packet to a person would take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PacketRoute {
    /// A link that is up.
    Link,
    /// A relay that has not failed.
    Relay,
    /// A later link or a carrier.
    Deferred,
    /// None, for lack of a valid key or because they are blocked.
    Missing,
}
