//! Deprecated aliases for names that released versions exported.

/// The former name of [`FieldError`](crate::FieldError).
#[deprecated(note = "renamed to `FieldError`")]
pub use crate::FieldError as FieldFault;
