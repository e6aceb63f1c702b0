//! Errors in the settings file.

use std::fmt;
use std::path::PathBuf;

/// An error in `settings.toml`. Each prints as one line. If the file has several, the first is
/// reported.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SettingsError {
    /// The text is not TOML.
    #[error("settings.toml line {line}: {reason}")]
    Syntax {
        /// The line, counted from 1.
        line: usize,
        /// The parser's message.
        reason: String,
    },
    /// No such section.
    #[error("settings.toml line {line}: unknown section [{name}]{hint}")]
    UnknownSection {
        /// The line, counted from 1.
        line: usize,
        /// The name as written in the file.
        name: String,
        /// A suggestion.
        hint: Hint,
    },
    /// A section's name is used for something other than a table.
    #[error(
        "settings.toml line {line}: `{name}` must be a section: write [{name}] on a line of its own"
    )]
    NotASection {
        /// The line, counted from 1.
        line: usize,
        /// The section.
        name: String,
    },
    /// A key before the first section.
    #[error("settings.toml line {line}: `{key}` is outside any section{hint}")]
    OutsideOfSection {
        /// The line, counted from 1.
        line: usize,
        /// The key as written in the file.
        key: String,
        /// The section it belongs in.
        hint: Hint,
    },
    /// No such key in this section.
    #[error("settings.toml line {line}: unknown key `{key}` in [{section}]{hint}")]
    UnknownKey {
        /// The line, counted from 1.
        line: usize,
        /// The section.
        section: &'static str,
        /// The key as written in the file.
        key: String,
        /// A suggestion.
        hint: Hint,
    },
    /// A value of the wrong type, or outside of what is allowed.
    #[error(
        "settings.toml line {line}: `{key}` in [{section}] must be {allowed}, not {found}{hint}"
    )]
    Value {
        /// The line, counted from 1.
        line: usize,
        /// The section.
        section: &'static str,
        /// The key.
        key: &'static str,
        /// A description of the allowed values.
        allowed: &'static str,
        /// The value found, truncated.
        found: String,
        /// A suggestion.
        hint: Hint,
    },
    /// The relays are not an array of tables.
    #[error(
        "settings.toml line {line}: relays must be a list: write [[relays]] on its own line above \
         each relay"
    )]
    RelaysNotAList {
        /// The line, counted from 1.
        line: usize,
    },
    /// A relay entry has no URL.
    #[error("settings.toml line {line}: `url` is missing in [[relays]]; add the relay's address")]
    RelayWithoutUrl {
        /// The line of the relay, counted from 1.
        line: usize,
    },
    /// A remote relay without TLS.
    #[error(
        "settings.toml line {line}: `url` in [[relays]] does not use TLS: use https://, or add \
         `insecure = true` to allow an unencrypted connection"
    )]
    RelayInTheClear {
        /// The line of the relay, counted from 1.
        line: usize,
    },
    /// A relay has the same host and port as an earlier one.
    #[error("settings.toml line {line}: duplicate relay; remove one of the entries")]
    RelayTwice {
        /// The line of the relay, counted from 1.
        line: usize,
    },
    /// More relays than a card can name.
    #[error("settings.toml line {line}: more than {max} relays; remove some")]
    TooManyRelays {
        /// The line of the first excess relay, counted from 1.
        line: usize,
        /// The maximum number.
        max: usize,
    },
    /// The file is not text.
    #[error("settings.toml line {line}: not UTF-8 text; save the file as UTF-8")]
    NotText {
        /// The line of the first bad byte, counted from 1.
        line: usize,
    },
    /// The file is far larger than settings can be.
    #[error("settings.toml: larger than {max} bytes; is this the right file?")]
    TooLarge {
        /// The maximum size.
        max: u64,
    },
    /// The file does not exist.
    #[error("{}: no such file; create an empty one for the defaults (Safety off)", path.display())]
    Missing {
        /// The file.
        path: PathBuf,
    },
    /// The file could not be read.
    #[error("{}: cannot read the file ({reason})", path.display())]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// The OS error.
        reason: String,
    },
    /// Safety was on, and the file is missing or has been emptied.
    #[error(
        "{}: Safety was on, but this file is gone or lacks that setting; restore it, or write \
         `safety_mode = true` (or `false`) below a line `[server]`",
        path.display()
    )]
    SafetyLost {
        /// The file.
        path: PathBuf,
    },
}

impl SettingsError {
    /// Returns the error's line in the file, counted from 1, if it has one.
    pub fn line(&self) -> Option<usize> {
        match self {
            Self::Syntax { line, .. }
            | Self::UnknownSection { line, .. }
            | Self::NotASection { line, .. }
            | Self::OutsideOfSection { line, .. }
            | Self::UnknownKey { line, .. }
            | Self::Value { line, .. }
            | Self::RelaysNotAList { line }
            | Self::RelayWithoutUrl { line }
            | Self::RelayInTheClear { line }
            | Self::RelayTwice { line }
            | Self::TooManyRelays { line, .. }
            | Self::NotText { line } => Some(*line),
            Self::TooLarge { .. }
            | Self::Missing { .. }
            | Self::SafetyLost { .. }
            | Self::Unreadable { .. } => None,
        }
    }
}

/// A suggested correction. Prints as nothing, or as the message's tail starting with a semicolon.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Hint {
    /// No suggestion.
    None,
    /// The nearest known key, or the nearest value.
    DidYouMean(String),
    /// The nearest known section.
    SectionLike(&'static str),
    /// The nearest known key, which is in another section.
    KeyElsewhere {
        /// The key.
        key: &'static str,
        /// Its section.
        section: &'static str,
    },
    /// The key is known, in another section.
    BelongsIn(&'static str),
}

impl fmt::Display for Hint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => Ok(()),
            Self::DidYouMean(name) => write!(f, "; did you mean `{name}`?"),
            Self::SectionLike(name) => write!(f, "; did you mean [{name}]?"),
            Self::KeyElsewhere { key, section } => {
                write!(f, "; did you mean `{key}` in [{section}]?")
            }
            Self::BelongsIn(section) => write!(f, "; it belongs in [{section}]"),
        }
    }
}
