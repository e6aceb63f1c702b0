//! The display of a person in a group: their name, mentions of them, and lines about them.

use serde::{Deserialize, Serialize};

use super::Text;

/// A person's name and picture, with the marks that tell look-alikes apart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Face {
    /// The user's name for a contact, or else the person's own after a tilde. It may be shortened.
    pub name: String,
    /// The start of their identity, if another name looks alike. It is never shortened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub digits: Option<String>,
    /// The warning that they look like a contact or the user. Their picture then has a "?".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warning: Option<Text>,
    /// The hue in degrees of their name, and of the colour that is shown in place of a picture.
    pub hue: u16,
    /// True for a contact, whose chat has their picture.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub is_contact: bool,
    /// True if the user has compared the safety number with them.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub verified: bool,
}

/// A line about the group itself.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LineView {
    /// Its symbol.
    pub topic: LineTopic,
    /// The name of the person whom it is about, if it may be folded with adjacent lines that have
    /// one too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub folds: Option<String>,
}

/// The subject matter of a line.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LineTopic {
    /// Somebody has joined.
    Joined,
    /// Somebody was invited, or has asked to join.
    Invited,
    /// Somebody has left or declined, or was removed.
    Left,
    /// A role has changed.
    Role,
    /// A key has changed.
    Key,
    /// The timer has changed.
    Timer,
    /// Messages are missing.
    Gap,
    /// Another change, or a value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

impl LineView {
    /// Returns the one line for adjacent lines that fold, oldest first, if there are several.
    pub fn fold<'a>(lines: impl IntoIterator<Item = &'a Self>) -> Option<Text> {
        let lines = Vec::from_iter(lines);
        let names = |topic| {
            let lines = lines.iter().filter(|line| line.topic == topic);
            Vec::from_iter(lines.filter_map(|line| line.folds.as_deref()))
        };
        let (id, names) = match names(LineTopic::Joined) {
            joined if joined.is_empty() => ("view-group-fold-invited", names(LineTopic::Invited)),
            joined => ("view-group-fold-joined", joined),
        };
        let (first, others) = names.split_first().filter(|_| lines.len() > 1)?;
        Some(Text::new(id).with("name", *first).with("count", others.len()))
    }
}

/// The mentions in a text that is being written. Positions count Unicode scalar values.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MentionCompletion {
    /// The position of the `@` from which a choice replaces the text up to the cursor.
    pub start: usize,
    /// The choices, the best first. Empty if no name is being typed.
    pub choices: Vec<MentionChoice>,
    /// The parts that would be sent as mentions.
    pub mentions: Vec<MentionRange>,
}

/// A member who can be mentioned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MentionChoice {
    /// Their identity.
    pub identity: String,
    /// Their name and picture.
    pub face: Face,
    /// The text that means only them, with its `@` and a final space.
    pub text: String,
}

/// A mention in a text that is being written.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MentionRange {
    /// The position of its `@`.
    pub start: usize,
    /// The position after it.
    pub end: usize,
}
