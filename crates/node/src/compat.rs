//! Names that released versions exported.

/// The former name of [`textnorm`](crate::textnorm).
pub mod alike {
    pub use tortalk_textnorm::{composed, is_unspaced, letters, name};
}

/// The former name of [`SqliteError`](crate::SqliteError).
#[deprecated(note = "renamed to `SqliteError`")]
pub use crate::SqliteError as StoreFault;
