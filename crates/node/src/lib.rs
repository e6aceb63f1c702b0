//! A torTalk node: profile, sockets, clocks and the machines between them.
//!
//! Everything below this crate is told the time, given randomness and handed
//! bytes. Here is where those come from:
//!
//! - [`profile`]: a person's folder: settings, identity, keys, store, lock
//! - [`entropy`]: the system's randomness
//! - [`discovery`]: beacons and mDNS, untrusted hints of who is around
//! - `links`: TCP connections with a link machine on each
//! - `relays`: connections with relays, as the machine asks for them
//! - `engine`: the thread that owns the protocol machine and the store, and
//!   says nothing to anybody before the disk has it
//! - [`control`]: how other processes talk to a running node
//! - `outlet`: the one place where connections leave from, and Safety's rules for them
//! - `safety`: what is wanted of Safety, and how it stands
//! - [`audit`]: settings that have no effect
//! - `observed`: what a node has noticed of its network, for `diagnose`
//! - [`node`]: starts all of it and sees it to its end; [`Handle`] talks to it
//!
//! This crate decides nothing of the protocol, and never logs a key, a text or
//! an address, except for addresses in settings that it warns about.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod audit;
mod clock;
mod compat;
pub mod control;
pub mod discovery;
mod engine;
mod handle;
mod links;
pub mod node;
mod observed;
mod onions;
mod outlet;
mod relays;
mod safety;
mod tor_settings;

pub use clock::Clock;
pub use handle::{Events, Handle, Pending};
pub use links::listener::{DEFAULT_PORT, ListenError};
pub use node::{Control, Network, Node, NodeError, NodeOptions, StartError};
/// When two names, and a word and what is searched for, are the same.
pub use tortalk_alike as alike;
pub use tortalk_keys::{invite, name, recovery};
pub use tortalk_model::entropy::Entropy;
/// The longest text that [`control::protocol::Request::Send`] takes.
pub use tortalk_model::limits::BODY_BYTES_MAX as TEXT_BYTES_MAX;
pub use tortalk_model::{InstanceId, UnixMillis};
pub use tortalk_profile as profile;
pub use tortalk_profile::entropy;
pub use tortalk_settings::{
    Encoding, HostPort, RELAYS_MAX, RelayUrl, SETTINGS_FILE, Scheme, Settings, Visibility,
};
pub use tortalk_sqlite::{LockError, OpenError as DatabaseError, StoreFault};
pub use tortalk_store::StoreError;
pub use tortalk_tor::install;
