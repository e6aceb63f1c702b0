//! The people who can see a node.

use serde::{Deserialize, Serialize};

/// The visibility of a node on the network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Visible {
    /// Everyone on the network.
    Everyone,
    /// Contacts only.
    Contacts,
    /// Hidden from everyone.
    Nobody,
}
