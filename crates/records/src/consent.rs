//! The user's consent to direct links.

/// Permission to reveal our IP address to a contact for a direct link (spec/nat.md, section 1).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Consent {
    /// Requests are ignored, and none is sent.
    Never,
    /// The user decides on each attempt.
    #[default]
    Ask,
    /// Attempts need no prompt.
    Always,
}
