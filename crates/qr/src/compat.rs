//! Deprecated aliases for names that released versions exported.

/// The former name of [`scan_frame`](crate::scan_frame).
#[deprecated(note = "renamed to `scan_frame`")]
pub use crate::scan_frame as at_a_glance;
