//! The display of a message's text.

use serde::{Deserialize, Serialize};

/// A part of a displayed text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Span {
    /// Its characters, without markers.
    pub text: String,
    /// True if it is bold.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub bold: bool,
    /// True if it is italic.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub italic: bool,
    /// True if it is struck through.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub strike: bool,
    /// True if it is code.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub code: bool,
    /// The URL, if it is a whole web link. That is its text, with a scheme.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// True if it is a whole invite or link to a group, which the app opens itself.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub invite: bool,
    /// The card that is shown in place of its text, if it is a valid invite or link to a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub card: Option<Box<super::LinkCard>>,
    /// The identity of the person whom it mentions, if it is a whole mention.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mention: Option<String>,
    /// True if that is the user.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub mentions_me: bool,
}

/// The emoji that can replace a name that is being typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct EmojiCompletion {
    /// The number of ASCII characters before the cursor that a choice replaces.
    pub typed: usize,
    /// The choices, the best first. Empty if no name is being typed.
    pub choices: Vec<EmojiChoice>,
    /// True if the closing colon was typed, so that the first choice applies without a question.
    pub closed: bool,
}

/// An emoji with its name.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct EmojiChoice {
    /// The emoji.
    pub emoji: String,
    /// Its name, without colons.
    pub name: String,
}
