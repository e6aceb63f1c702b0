//! A torTalk node: profile, sockets, clocks and the machines between them.
//!
//! Everything below this crate is told the time, given randomness and handed
//! bytes. Here is where those come from:
//!
//! - [`profile`]: a person's folder: settings, identity, keys, store, lock
//! - [`entropy`]: the system's randomness
//! - [`discovery`]: beacons and mDNS, untrusted hints of who is around
//! - `driver`: the thread that runs [`tortalk_engine`] and connects it to tokio
//! - [`tortalk_net`]: links, relays, the onion service and Safety's routing rules
//! - [`control`]: how other processes talk to a running node
//! - [`audit`]: settings that have no effect
//! - [`node`]: starts all of it and sees it to its end; [`Handle`] talks to it
//!
//! This crate decides nothing of the protocol, and never logs a key, a text or
//! an address, except for addresses in settings that it warns about.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod audit;
mod compat;
pub mod control;
mod driver;
mod handle;
pub mod node;

pub use handle::{Events, Handle, Pending};
pub use node::{Control, Network, Node, NodeError, NodeOptions, StartError};
pub use tortalk_discovery as discovery;
pub use tortalk_keys::{invite, name, recovery};
pub use tortalk_model::entropy::Entropy;
/// The maximum text length that [`control::protocol::Request::Send`] accepts.
pub use tortalk_model::limits::BODY_BYTES_MAX as TEXT_BYTES_MAX;
pub use tortalk_model::{InstanceId, UnixMillis};
pub use tortalk_net::clock::Clock;
pub use tortalk_net::links::listener::{DEFAULT_PORT, ListenError};
pub use tortalk_profile as profile;
pub use tortalk_profile::entropy;
pub use tortalk_settings::{
    Encoding, HostPort, RELAYS_MAX, RelayUrl, SETTINGS_FILE, Scheme, Settings, Visibility,
};
pub use tortalk_sqlite::{LockError, OpenError as DatabaseError, SqliteError};
pub use tortalk_store::StoreError;
/// Text normalisation for comparing names and matching search terms.
pub use tortalk_textnorm as textnorm;
pub use tortalk_tor::install;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{StoreFault, alike};
