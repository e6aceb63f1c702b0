//! Names that released versions exported.

/// The former name of [`Use`](crate::Use).
#[deprecated(note = "renamed to `Use`")]
pub type BeaconUse = crate::Use;
