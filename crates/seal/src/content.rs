//! The meaning of a body for a conversation: either content to display or an action on a message.

use core::fmt;
use std::sync::Arc;

use tortalk_files::Manifest;
use tortalk_model::MessageId;

use crate::{Body, CallOffer};

/// The displayed content of a message.
///
/// `Debug` prints the variant, never a text.
#[derive(Clone, PartialEq, Eq)]
pub enum Content {
    /// A text.
    Text {
        /// The text.
        text: String,
        /// The message that it replies to.
        reply_to: Option<MessageId>,
    },
    /// The text of a contact request, which may be empty.
    Request(String),
    /// A change of the conversation's timer to this many seconds; 0 is off.
    TimerChange(u32),
    /// The marker of a message that its author has deleted for everyone.
    Deleted,
    /// Content that this version cannot display.
    Unsupported,
    /// A file, picture or voice message.
    File(Arc<Manifest>),
    /// A call.
    Call,
}

impl Content {
    /// Returns the displayed and searchable text, if there is one.
    pub fn text(&self) -> Option<&str> {
        match self {
            Self::Text { text, .. } | Self::Request(text) => Some(text),
            Self::File(manifest) => Some(&manifest.caption),
            Self::TimerChange(_) | Self::Deleted | Self::Unsupported | Self::Call => None,
        }
    }

    /// Returns the message that this content replies to.
    pub fn reply_to(&self) -> Option<MessageId> {
        match self {
            Self::Text { reply_to, .. } => *reply_to,
            Self::File(manifest) => manifest.reply_to,
            Self::Request(_)
            | Self::TimerChange(_)
            | Self::Deleted
            | Self::Unsupported
            | Self::Call => None,
        }
    }

    /// Returns true if reactions and replies can refer to this content.
    pub const fn can_be_answered(&self) -> bool {
        match self {
            Self::Text { .. } | Self::File(_) | Self::Request(_) | Self::Unsupported => true,
            Self::TimerChange(_) | Self::Deleted | Self::Call => false,
        }
    }
}

impl fmt::Debug for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text { text, .. } => write!(f, "Text({} bytes)", text.len()),
            Self::Request(text) => write!(f, "Request({} bytes)", text.len()),
            Self::TimerChange(seconds) => write!(f, "TimerChange({seconds} s)"),
            Self::File(manifest) => manifest.fmt(f),
            Self::Deleted => f.write_str("Deleted"),
            Self::Unsupported => f.write_str("Unsupported"),
            Self::Call => f.write_str("Call"),
        }
    }
}

/// The change that a reaction, edit or deletion makes to its target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Action<'a> {
    /// Sets the sender's reaction.
    React {
        /// Orders the sender's reactions to this target.
        revision: u64,
        /// The emoji; empty removes the reaction.
        emoji: &'a str,
    },
    /// Replaces the text.
    Edit {
        /// Orders the edits of this target.
        revision: u64,
        /// The new text.
        text: &'a str,
    },
    /// Replaces the message with a marker.
    Delete,
}

impl Body {
    /// Returns the content to display, or `None` if bodies of this type are not shown.
    pub fn content(&self) -> Option<Content> {
        match self {
            Self::Text(text) => Some(Content::Text { text: text.clone(), reply_to: None }),
            Self::Reply { target, text } => {
                Some(Content::Text { text: text.clone(), reply_to: Some(*target) })
            }
            Self::Timed { inner, .. } => inner.content(),
            Self::ContactRequest { text, .. } => Some(Content::Request(text.clone())),
            Self::TimerChange(timer) => Some(Content::TimerChange(timer.seconds)),
            Self::File(manifest) => Some(Content::File(Arc::clone(manifest))),
            Self::Call(_) => Some(Content::Call),
            Self::Unknown { .. } => Some(Content::Unsupported),
            Self::Receipt(_)
            | Self::ContactAccept { .. }
            | Self::Card { .. }
            | Self::ResendRequest(_)
            | Self::Cancellation { .. }
            | Self::Reaction { .. }
            | Self::Edit { .. }
            | Self::Delete { .. }
            | Self::FileReport(_)
            | Self::Signal(_)
            | Self::Group(_)
            | Self::Avatar(_)
            | Self::Device(_)
            | Self::TimerState(_) => None,
        }
    }

    /// Returns the change to another message, or `None` if bodies of this type make none.
    pub fn action(&self) -> Option<Action<'_>> {
        match self {
            Self::Reaction { revision, emoji, .. } => {
                Some(Action::React { revision: *revision, emoji })
            }
            Self::Edit { revision, text, .. } => Some(Action::Edit { revision: *revision, text }),
            Self::Delete { .. } => Some(Action::Delete),
            Self::Text(_)
            | Self::Reply { .. }
            | Self::Timed { .. }
            | Self::ContactRequest { .. }
            | Self::TimerChange(_)
            | Self::Unknown { .. }
            | Self::File(_)
            | Self::Call(_)
            | Self::FileReport(_)
            | Self::Signal(_)
            | Self::Group(_)
            | Self::Avatar(_)
            | Self::Device(_)
            | Self::Receipt(_)
            | Self::ContactAccept { .. }
            | Self::Card { .. }
            | Self::ResendRequest(_)
            | Self::Cancellation { .. }
            | Self::TimerState(_) => None,
        }
    }

    /// Returns the offer of a call, which may be timed.
    pub fn call_offer(&self) -> Option<&CallOffer> {
        match self {
            Self::Timed { inner, .. } => inner.call_offer(),
            Self::Call(offer) => Some(offer),
            _ => None,
        }
    }

    /// Returns the lifetime in seconds of a disappearing message.
    pub const fn lifetime(&self) -> Option<u32> {
        if let Self::Timed { seconds, .. } = self { Some(*seconds) } else { None }
    }
}
