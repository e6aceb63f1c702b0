//! Deprecated: renamed to [`tortalk_textnorm`].
//!
//! This crate keeps code that depends on the released name compiling. It never gains new items.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub use tortalk_textnorm::{composed, is_unspaced, letters, name};
