//! The protection of a message that was recorded on its way, if a device is seized later.

use serde::{Deserialize, Serialize};

use super::Text;

/// The protection with which the user's message was sent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProtectionLine {
    /// Its kind.
    pub kind: ProtectionKind,
    /// Its words.
    pub label: Text,
}

/// The key that a message has, or the reason that it has none of its own.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProtectionKind {
    /// A key of its own, which the recipient erases on arrival.
    OwnKey,
    /// The recipient's sealing key alone, which lives for weeks.
    SealingKey,
    /// The sealing key alone, because it or an edit of it is too large.
    TooLarge,
    /// The sealing key alone, because the recipient's program is older.
    OldProgram,
    /// In a group: links and the members' daily keys, which they erase after three days.
    DailyKey,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}
