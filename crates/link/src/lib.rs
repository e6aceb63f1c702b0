//! One authenticated encrypted link as a machine without sockets
//! (spec/link.md).
//!
//! A [`Link`] is one end of one TCP connection. It is given the bytes that came,
//! the time, and frames to send; it says which bytes to write, which frames
//! came, and when it wants to be asked again. It runs the Noise handshake,
//! agrees on a version, proves both identities, cuts and encrypts records, and
//! keeps the link alive.
//!
//! [`x25519_public`] is for keys of the same kind that others than links use: a node's
//! client key for onion services.
//!
//! It never opens a socket, reads a clock, draws randomness of its own or
//! decides whom to talk to: the policy is the caller's, who calls
//! [`Link::admit`] or closes the connection.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod auth;
mod error;
#[cfg(fuzzing)]
pub mod fuzzing;
mod handshake;
mod inlet;
mod link;
#[cfg_attr(fuzzing, allow(dead_code))]
mod primitives;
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
pub use error::{LinkError, PeerFault};
pub use link::{Link, LinkEvent};
pub use tortalk_keys::acquaintance::{Acquaintance, Acquaintances};
pub use tortalk_keys::link_auth::Role;
pub use versions::SUPPORTED_VERSIONS;
pub use x25519::x25519_public;
