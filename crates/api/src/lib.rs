//! The JSON interface of a node: requests, responses and events, one object per line.
//!
//! - [`protocol`]: requests, their responses and errors
//! - [`event`]: notifications for subscribers
//!
//! Times are milliseconds since the Unix epoch by the node's clock unless stated otherwise. Ids
//! and keys are lower-case hexadecimal.
//!
//! This crate only defines types and their encoding. It never performs I/O.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod event;
pub mod protocol;

/// The maximum length of a request line, excluding the newline.
pub const LINE_BYTES_MAX: usize = 1024 * 1024;
