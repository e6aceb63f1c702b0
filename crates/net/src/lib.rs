//! The network drivers of a node: every connection that it opens or accepts.
//!
//! - [`egress`]: the only place that opens outbound connections; enforces Safety's routing rules
//! - [`links`]: listeners, and the socket loop of each link to a peer
//! - [`relays`]: the gRPC client for relays, with reconnection and stream isolation over Tor
//! - [`blobs`]: uploads and downloads of attachments at a relay
//! - [`onions`]: the node's own onion service
//! - [`punch`]: direct links through NATs, on UDP and QUIC
//! - [`safety`]: the requested and the actual state of Safety
//! - [`tor_settings`]: converts a profile's settings into options for Tor
//! - [`net_stats`]: recent beacons and dials, for diagnostics
//! - [`clock`]: the wall clock and the monotonic clock
//! - [`event`]: the events that the drivers emit
//!
//! This crate never interprets a frame, never touches the store, and never logs a key, a message
//! or an address.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod blobs;
pub mod clock;
mod compat;
pub mod egress;
pub mod event;
pub mod links;
pub mod net_stats;
pub mod onions;
pub mod punch;
pub mod relays;
pub mod safety;
mod tls_crypto;
pub mod tor_settings;

/// A node's shutdown phase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// The node is running.
    Running,
    /// Shutdown has begun.
    Stopping,
    /// Shutdown is complete.
    Stopped,
}
