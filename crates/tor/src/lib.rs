//! Tor for torTalk (spec/tor.md): found or started, watched, and spoken to.
//!
//! - [`socks`]: one stream through Tor, with credentials that keep it apart from others
//! - [`check`]: whether a port is that of a Tor
//! - [`service`]: the onion service that a program offers
//! - [`state`]: how it stands with Tor, in terms that people can act on
//! - [`install`]: how people come by a Tor
//! - [`Tor`]: holds it all together: which Tor is used, its start, its end
//!
//! This crate never resolves a name, never connects to anything but Tor's own ports, and
//! never logs where a stream leads.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod check;
mod conflict;
mod control;
#[cfg(fuzzing)]
pub mod fuzzing;
pub mod install;
mod keeper;
pub mod onion_name;
mod port;
mod private;
mod progress;
pub mod service;
mod session;
pub mod socks;
pub mod state;
mod tor;

pub use port::{Near, PortAddress};
pub use private::Kept;
pub use private::bridges::{BadBridge, check_bridge};
pub use tor::{Options, Tor};
