//! Tests the driver against real relays and against servers that are not relays.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod blobs;
mod blobs_hostile;
mod call_bridges;
mod direct;
mod failures;
mod hostile;
mod isolation;
mod nginx;
mod real;
mod real_tor;
pub(super) mod support;
mod tor;
