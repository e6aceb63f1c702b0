//! The styles, links and emoji in the text of a message.
//!
//! A message is sent as it was typed, so every program can show it. This crate decides how it is
//! displayed. It never changes what is sent, and never gives a link a text other than its address.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod emoji;
pub mod links;
pub mod mentions;
mod styles;

pub use styles::{Run, Style, Styled};
