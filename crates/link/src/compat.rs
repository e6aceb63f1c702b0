//! Deprecated aliases for names that released versions exported.

/// The former name of [`PeerViolation`](crate::PeerViolation).
#[deprecated(note = "renamed to `PeerViolation`")]
pub use crate::PeerViolation as PeerFault;
