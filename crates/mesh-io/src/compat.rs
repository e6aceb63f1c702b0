//! Deprecated names exported by released versions of `tortalk-mesh`.

/// The former name of [`Transport`](crate::input::Transport).
#[deprecated(note = "renamed to `Transport`")]
pub use crate::input::Transport as Way;

/// The former name of [`CloneEvidence`](crate::ready::CloneEvidence).
#[deprecated(note = "renamed to `CloneEvidence`")]
pub use crate::ready::CloneEvidence as Elsewhere;
