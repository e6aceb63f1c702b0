//! The actions that a group's screens offer, and its pinned messages.

use serde::{Deserialize, Serialize};

use super::{GroupAction, Text, TimelineItem};

/// An entry of a menu or a button, which sends `group_change`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GroupOffer {
    /// The action. A client leaves out one that it does not know.
    pub action: GroupAction,
    /// Its label.
    pub label: Text,
    /// A second line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hint: Option<Text>,
    /// The question to ask first, if the action cannot be undone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confirmation: Option<Confirmation>,
}

/// The dialog before an action. Its focus starts on "Cancel".
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Confirmation {
    /// The question.
    pub title: Text,
    /// The consequences.
    pub text: Text,
    /// The label of the button that acts.
    pub button: Text,
}

/// A pinned message that is on this device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PinLine {
    /// The words for who has pinned it.
    pub label: Text,
    /// The message, with its text truncated to 200 characters.
    pub item: TimelineItem,
}

impl PinLine {
    /// Creates the line.
    pub const fn new(label: Text, item: TimelineItem) -> Self {
        Self { label, item }
    }
}
