//! Deprecated paths exported by released versions.

/// The former name of [`ContactStatus`](crate::ContactStatus).
#[deprecated(note = "renamed to `ContactStatus`")]
pub use crate::ContactStatus as Standing;
