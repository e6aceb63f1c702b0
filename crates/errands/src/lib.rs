//! Errands: requests to a relay that strangers carry, and the relay's answers (spec/errands.md).
//!
//! Both travel in wrappers. The [`cipher`] of all wrappers is here, because a relay makes answers
//! and must not depend on the crate that opens messages. This crate never opens an envelope or a
//! card, reads a clock or decides what to ask for.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod answer;
pub mod cipher;
mod errand;
mod request;

pub use answer::{Answer, ReplyKey};
pub use errand::{Errand, Opened, published_key};
pub use request::{Fetch, ListedId, Request, SignedDrop};
