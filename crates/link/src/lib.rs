//! A sans-IO state machine for one authenticated, encrypted link (spec/link.md).
//!
//! A [`Link`] is one end of a TCP connection. Its inputs are received bytes, the time and frames to
//! send. Its outputs are bytes to write, received frames and its next deadline. It runs the Noise
//! handshake, negotiates a version, authenticates both peers, splits and encrypts records, and
//! sends keepalives.
//!
//! [`x25519_public`] exposes X25519 for a use outside links: a node's client key for onion
//! services.
//!
//! The crate never opens a socket, reads a clock, generates its own randomness or decides whom to
//! talk to. The caller applies that policy by calling [`Link::admit`] or closing the connection.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod auth;
mod compat;
mod deframer;
mod error;
mod fragments;
#[cfg(fuzzing)]
pub mod fuzzing;
mod handshake;
mod hybrid;
mod keepalive;
mod link;
#[cfg_attr(fuzzing, allow(dead_code))]
mod primitives;
mod requests;
mod resolver;
mod session;
mod tags;
mod versions;
mod x25519;

#[cfg(fuzzing)]
use fuzzing as crypto;
#[cfg(not(fuzzing))]
use primitives as crypto;

pub use auth::{LinkSelf, PeerAuth};
pub use error::{LinkError, PeerViolation};
pub use link::{Link, LinkEvent};
pub use tortalk_keys::acquaintance::{Acquaintance, Acquaintances};
pub use tortalk_keys::link_auth::Role;
pub use versions::SUPPORTED_VERSIONS;
pub use x25519::x25519_public;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::PeerFault;
