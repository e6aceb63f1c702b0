//! Deprecated aliases for names that released versions exported.

/// The former name of [`SqliteError`](crate::SqliteError).
#[deprecated(note = "renamed to `SqliteError`")]
pub use crate::SqliteError as StoreFault;

/// The former name of [`DamagedDb`](crate::DamagedDb).
#[deprecated(note = "renamed to `DamagedDb`")]
pub type Wreck = crate::DamagedDb;
