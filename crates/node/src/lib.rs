//! A torTalk node: connects the sans-IO state machines to a profile, sockets and clocks.
//!
//! The state machines take time, randomness and bytes as inputs. These modules supply them:
//!
//! - [`profile`]: the user's directory with settings, identity, keys, store and lock
//! - [`entropy`]: the operating system's random number generator
//! - [`discovery`]: beacons and mDNS, which give untrusted hints about nearby peers
//! - `driver`: the thread that runs [`tortalk_engine`] and connects it to tokio
//! - [`tortalk_net`]: links, relays, the onion service and Safety's routing rules
//! - [`control`]: IPC between other processes and a running node
//! - [`audit`]: settings that have no effect
//! - [`node`]: startup and shutdown; [`Handle`] sends requests to a running node
//!
//! This crate makes no protocol decisions. It never logs a key, a message text or an address,
//! except for addresses in settings that it warns about.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod audit;
mod calls;
mod compat;
pub mod control;
mod driver;
mod handle;
pub mod node;
mod packages;
mod phones;

pub use handle::{Events, Handle, Pending};
pub use node::{Control, Network, Node, NodeError, NodeOptions, StartError};
pub use tortalk_devices::{CodeError as LinkCodeError, LinkCode, clean_invite};
pub use tortalk_discovery as discovery;
pub use tortalk_keys::relay::RelayHost;
pub use tortalk_keys::{card, invite, name, recovery};
pub use tortalk_model::entropy::Entropy;
/// The maximum text length that [`control::protocol::Request::Send`] accepts.
pub use tortalk_model::limits::BODY_BYTES_MAX as TEXT_BYTES_MAX;
pub use tortalk_model::{InstanceId, UnixMillis};
pub use tortalk_net::clock::Clock;
pub use tortalk_net::links::listener::{DEFAULT_PORT, ListenError};
pub use tortalk_profile as profile;
pub use tortalk_profile::entropy;
pub use tortalk_settings::{
    Change as SettingsChange, Encoding, ExtraSettings, HostPort, RELAYS_MAX, RelayUrl,
    SETTINGS_FILE, Scheme, Settings, Value as SettingsValue, Visibility,
};
pub use tortalk_sqlite::{LockError, OpenError as DatabaseError, SqliteError};
pub use tortalk_store::StoreError;
/// Text normalisation for comparing names and matching search terms.
pub use tortalk_textnorm as textnorm;
pub use tortalk_tor::{find_bridges, install};
pub use tortalk_transfer::{FolderListing, is_hidden};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{StoreFault, alike};
