//! Tor for torTalk (spec/tor.md): finds or starts a Tor, supervises it and talks to it.
//!
//! - [`socks`]: streams through Tor, isolated by their credentials
//! - [`check`]: verifies that a port belongs to Tor
//! - [`service`]: the onion service that an application offers
//! - [`state`]: the state of Tor, in terms that users can act on
//! - [`install`]: installation instructions
//! - [`Tor`]: the entry point, which selects, starts and stops a Tor
//!
//! This crate never resolves a name, never connects to anything but Tor's own ports, and never logs
//! a stream's destination.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod check;
mod compat;
mod conflict;
mod control;
#[cfg(fuzzing)]
pub mod fuzzing;
pub mod install;
pub mod onion_name;
mod port;
mod preflight;
mod private;
mod progress;
pub mod service;
mod session;
pub mod socks;
pub mod state;
mod supervisor;
mod tor;
mod version;

pub use port::{Near, PortAddress};
pub use private::PersistentService;
pub use private::bridges::pasted::find_bridges;
pub use private::bridges::{BadBridge, check_bridge};
pub use tor::{Options, Tor};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Kept;
