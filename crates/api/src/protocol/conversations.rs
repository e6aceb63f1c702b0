//! Conversations and the items of their timelines.

use serde::{Deserialize, Serialize};

use super::{DeliveryState, FileLine, MessageLine};

/// The value of `who`, `to` or `with` that selects the conversation "Note to self".
pub const NOTE_TO_SELF: &str = "@self";
/// The `identity` of the conversation "Note to self". It is not a valid key.
pub const NOTE_TO_SELF_IDENTITY: &str =
    "0000000000000000000000000000000000000000000000000000000000000000";
/// The number of leading digits of a message id that requests accept in place of the whole id.
pub const SHORT_ID_DIGITS: usize = 8;

/// A conversation with its settings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ConversationLine {
    /// The other party, who need not be a contact, or [`NOTE_TO_SELF_IDENTITY`].
    pub identity: String,
    /// The other party's local name.
    pub name: String,
    /// The most recently stored message, with texts truncated to 200 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last: Option<TimelineItem>,
    /// The message at the end of the conversation, if `last` arrived late and is placed above it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub final_item: Option<TimelineItem>,
    /// True if the user has pinned it.
    pub pinned: bool,
    /// True if the user has archived it and no message has been added since.
    pub archived: bool,
    /// True if the user has deleted it and no message has been added since.
    pub deleted: bool,
    /// The lifetime of new messages in seconds; 0 if they do not disappear.
    pub timer_s: u32,
    /// The availability of reactions, edits, deletion for everyone and timers.
    pub actions: ActionSupport,
    /// True if the other party uses torTalk in a web page.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub web: bool,
    /// The name that the contact has chosen, which `name` need not be. Unverified.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_name: Option<String>,
    /// True if the contact has not accepted us, and our request was cancelled, has expired or was
    /// deleted. No other is sent until the contact is added again.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub request_ended: bool,
}

/// The availability of message actions in a conversation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ActionSupport {
    /// All actions are available.
    Available,
    /// The contact's program does not know them. A reply is sent as a plain text.
    OldVersion,
    /// The contact has not accepted us yet, so their program's features are unknown.
    NotAccepted,
    /// The other party is blocked or is not a contact.
    NotAContact,
    /// A value unknown to this version.
    #[default]
    #[serde(other)]
    Other,
}

/// A message with the effects of all actions on it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TimelineItem {
    /// The message, with its latest text.
    pub message: MessageLine,
    /// The kind of content.
    pub kind: ContentKind,
    /// The message that this one replies to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Quote>,
    /// True if its author has edited it.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub edited: bool,
    /// At most one reaction of each party.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reactions: Vec<ReactionLine>,
    /// The lifetime of a disappearing message in seconds. For [`ContentKind::Timer`], the new
    /// setting, where 0 means off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timer_s: Option<u32>,
    /// When a disappearing message will be deleted; absent until its timer starts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<u64>,
    /// For an outgoing text or file, the time until which it can be deleted for everyone, and a
    /// text edited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changeable_until: Option<u64>,
    /// The delivery state of our reaction, edit or deletion, unless it has been delivered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action_state: Option<DeliveryState>,
    /// The file of [`ContentKind::File`]. The message's text is its caption.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<Box<FileLine>>,
    /// Its authors, labels and actions. Absent from an older node; see [`Self::view()`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub view: Option<Box<super::MessageView>>,
    /// The identity of its author, if it is in a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// True if it mentions the user, so that it notifies even in a muted group.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub mentions_me: bool,
    /// Its delivery to each member, in the response to `item` for the user's message to a group.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub readers: Vec<super::ReaderLine>,
    /// Its protection, in the response to `item` for a message that this device has sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub protection: Option<Box<super::ProtectionLine>>,
}

impl TimelineItem {
    /// Creates an item on which no action has had an effect.
    pub const fn new(message: MessageLine, kind: ContentKind) -> Self {
        Self {
            message,
            kind,
            reply_to: None,
            edited: false,
            reactions: Vec::new(),
            timer_s: None,
            expires_at: None,
            changeable_until: None,
            action_state: None,
            file: None,
            view: None,
            author: None,
            mentions_me: false,
            readers: Vec::new(),
            protection: None,
        }
    }

    /// Returns the quote that a reply to it shows.
    pub fn quote(&self) -> Quote {
        let message = &self.message;
        Quote {
            message_id: message.message_id.clone(),
            row: Some(message.row),
            direction: Some(message.direction.clone()),
            text: message.text.as_ref().map(|text| text.chars().take(200).collect()),
            file_name: self.file.as_ref().map(|file| file.name.clone()),
            file: self.file.clone(),
            plain_text: None,
        }
    }
}

/// Converts the message of a `received` event. If it has more, `message_changed` follows.
impl From<MessageLine> for TimelineItem {
    fn from(message: MessageLine) -> Self {
        let kind = match (&message.text, message.request) {
            (None, _) => ContentKind::Unsupported,
            (Some(_), true) => ContentKind::Request,
            (Some(_), false) => ContentKind::Text,
        };
        Self::new(message, kind)
    }
}

/// The kind of a message's content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ContentKind {
    /// A text, which may be a reply.
    Text,
    /// A contact request.
    Request,
    /// A change of the timer for disappearing messages.
    Timer,
    /// The marker of a message that its author has deleted for everyone.
    Deleted,
    /// Content that needs a newer version of the node.
    Unsupported,
    /// A file, picture or voice message.
    File,
    /// A line about a group's members or settings.
    Notice,
    /// A voice call.
    Call,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The target of a reply. It is looked up when the reply is displayed, never stored with it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Quote {
    /// The target's id.
    pub message_id: String,
    /// Its row; absent if it is not in this conversation, because it was deleted or is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub row: Option<u64>,
    /// `in` or `out`; absent together with `row`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub direction: Option<String>,
    /// The first 200 characters of its latest text; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The name of its file, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file_name: Option<String>,
    /// The description of that file, without the state of its transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<Box<FileLine>>,
    /// `text` without the markers of styles, if it has any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plain_text: Option<String>,
}

/// A reaction to a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ReactionLine {
    /// `in` for the contact's reaction, `out` for ours.
    pub direction: String,
    /// The emoji. One from a contact can be any text of up to 64 bytes.
    pub emoji: String,
}

impl ReactionLine {
    /// Creates the entry.
    pub const fn new(direction: String, emoji: String) -> Self {
        Self { direction, emoji }
    }
}

/// The cause of a `message_changed` event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MessageChange {
    /// The message is new, and no `received` or `state` event describes it fully.
    Added,
    /// Its author has edited it.
    Edited,
    /// The contact has added, changed or removed their reaction.
    Reacted,
    /// The user has added, changed or removed their own reaction.
    OwnReaction,
    /// Its author has deleted it for everyone.
    Deleted,
    /// Its timer has started.
    TimerStarted,
    /// The user has read it, in this client or another.
    Read,
    /// Its `action_state` has changed.
    ActionState,
    /// The state or the progress of its file has changed.
    File,
    /// Its delivery has made progress that no `state` event describes.
    Delivery,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}
