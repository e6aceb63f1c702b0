//! Integration tests: complete nodes with real profiles, sockets and files, on loopback.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod call_bridges;
mod control;
mod copies;
mod files;
#[cfg(unix)]
mod key_change;
mod onions;
mod relays;
mod rubbish;
mod support;
mod two_nodes;
