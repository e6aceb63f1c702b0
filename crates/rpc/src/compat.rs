//! Deprecated aliases for names that released versions exported.

/// The former name of [`FieldError`](crate::FieldError).
#[deprecated(note = "renamed to `FieldError`")]
pub use crate::FieldError as FieldFault;

/// The former name of [`requested_mailbox`](crate::requested_mailbox).
#[deprecated(note = "renamed to `requested_mailbox`")]
pub use crate::cards::requested_mailbox as mailbox_asked;
