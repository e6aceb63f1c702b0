//! Names that released versions exported.

/// The former name of [`textnorm`](crate::textnorm).
pub mod alike {
    pub use tortalk_textnorm::{composed, is_unspaced, letters, name};
}
