//! Names that released versions exported.

/// The former name of [`Use`](crate::discovery::Use).
#[deprecated(note = "renamed to `Use`")]
pub type BeaconUse = crate::discovery::Use;
