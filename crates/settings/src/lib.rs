//! `settings.toml` of a profile: every key optional, every mistake one line
//! that names the file's line, what is wrong and what is allowed.
//!
//! A mistake is never a warning. A misspelt `safety_mode` that is passed over
//! would send in the clear what a person meant to send through Tor, so an
//! unknown key is an error, with the nearest known one beside it. A value that everybody
//! understands is no mistake: `"Contacts"`, `"45454"` and `"yes"` mean what they say.
//!
//! - [`Settings::parse`], [`Settings::load`]: text or file to [`Settings`]
//! - [`Change`], [`set`]: changes one thing in the file and leaves every other byte
//!   as the person wrote it
//! - [`pin_relay`], [`keep_onion`]: write what a relay has shown beside its address, likewise
//! - [`Encoding`]: how editors save text; a file stays as it was saved
//! - [`TEMPLATE`]: the file that a new profile gets
//!
//! This crate opens no socket, resolves no name, makes no folder and knows no
//! other crate of torTalk. It never panics on a file's contents.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod document;
mod edit;
mod encoding;
mod error;
mod networks;
#[cfg(test)]
mod reference_tests;
mod relays;
mod settings;
mod values;

pub use edit::{Change, SetError, Value, keep_onion, pin_relay, set};
pub use encoding::Encoding;
pub use error::{Hint, SettingsError};
pub use networks::{LinkAddress, TrustedNetwork, TrustedNetworkError};
pub use relays::{RELAYS_MAX, Relay, RelayUrl, RelayUrlError, Scheme};
pub use settings::{
    Identity, Messages, Network, SETTINGS_BYTES_MAX, SETTINGS_FILE, Server, Settings, Storage,
    TEMPLATE, TRUSTED_MAX, Tor, User, Visibility,
};
pub use values::{HostPort, HostPortError, TorPort, USERNAME_BYTES_MAX};
