//! The list of chats, with their drafts and mutes.

use serde::{Deserialize, Serialize};

use super::{ChatId, ContactLine, ConversationLine, ReactionView, TimelineItem};

/// A chat with a contact, a group, or "Note to self".
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ChatSummary {
    /// The chat's number. "Note to self" has none until it is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<ChatId>,
    /// The other party's current identity.
    pub identity: String,
    /// Whether the two can write to each other.
    pub standing: ChatStanding,
    /// The number of unread messages.
    pub unread: u64,
    /// True if the chat neither notifies nor counts towards a total of unread messages.
    pub muted: bool,
    /// The message that the user has not sent yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draft: Option<Draft>,
    /// True for a group, whose id is then the `identity`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub is_group: bool,
    /// A value that changes with the picture that `avatar` returns. Absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub avatar: Option<String>,
    /// The hue in degrees of the colour that is shown in place of a picture. The user's chats get
    /// hues that are as far apart as possible.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hue: Option<u16>,
    /// Its name, last message, placement and timer. An older node omits it and the fields below.
    #[serde(default)]
    pub conversation: ConversationLine,
    /// The other party of a private chat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<Box<ContactLine>>,
    /// True if the node would accept a message for it.
    #[serde(default)]
    pub can_write: bool,
    /// True if only a search lists it: it has no draft and no pin, and is deleted, or else is empty
    /// and is "Note to self" or blocked.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub hidden: bool,
    /// The notification that it should show now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notification: Option<Box<Notification>>,
    /// True if an unread message mentions the user.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub mentioned: bool,
}

impl ChatSummary {
    /// Returns the message that the list shows.
    pub fn preview(&self) -> Option<&TimelineItem> {
        self.conversation.final_item.as_ref().or(self.conversation.last.as_ref())
    }
}

/// The one notification of a chat: its newest unread message that notifies, or else a contact's
/// latest reaction to a message of the user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Notification {
    /// The message, with its text truncated to 200 characters.
    pub item: TimelineItem,
    /// The reaction, if that is the news.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reaction: Option<ReactionView>,
    /// The time at which this device learnt of it.
    pub at: u64,
}

impl Notification {
    /// Creates a notification.
    pub const fn new(item: TimelineItem, reaction: Option<ReactionView>, at: u64) -> Self {
        Self { item, reaction, at }
    }
}

/// A message that the user has not sent yet.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Draft {
    /// Its text, as it was typed.
    pub text: String,
    /// The id of the message that it replies to, which may have been deleted since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<String>,
}

impl Draft {
    /// Creates a draft.
    pub const fn new(text: String, reply_to: Option<String>) -> Self {
        Self { text, reply_to }
    }
}

/// The relation between the user and a chat's other party.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChatStanding {
    /// No request has to be accepted.
    Accepted,
    /// Messages wait until they accept a request.
    Pending,
    /// The user has blocked them.
    Blocked,
    /// Their key is revoked, and cannot be unblocked.
    Revoked,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}
