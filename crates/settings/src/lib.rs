//! A profile's `settings.toml`. Every key is optional, and every error is one line with the line
//! number, the problem and the allowed values.
//!
//! Errors are never just warnings. Ignoring a misspelt `safety_mode` would send traffic directly
//! that the user meant to send through Tor, so an unknown key is an error that suggests the nearest
//! known key. Unambiguous spellings are accepted: `"Contacts"`, `"45454"` and `"yes"` all work.
//!
//! - [`Settings::parse`], [`Settings::load`]: parse text or a file into [`Settings`]
//! - [`AllSettings`]: likewise, with the [`ExtraSettings`] and every key's value
//! - [`Change`], [`set`]: change one setting and preserve every other byte of the file
//! - [`pin_relay`], [`keep_onion`]: likewise, store a relay's key or onion address in its entry
//! - [`Encoding`]: text encodings; a file keeps the one it was saved in
//! - [`TEMPLATE`]: the file for a new profile
//!
//! This crate opens no socket, resolves no name, creates no directory and depends on no other
//! torTalk crate. It never panics on a file's contents.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod compat;
mod document;
mod edit;
mod encoding;
mod error;
mod keys;
mod networks;
#[cfg(test)]
mod reference_tests;
mod relays;
mod safety_marker;
mod settings;
mod syntax;
mod values;

pub use edit::{Change, SetError, Value, keep_onion, pin_relay, set, with_relay_key};
pub use encoding::Encoding;
pub use error::{Hint, SettingsError};
pub use keys::{Applies, ExtraSettings, Identity, Messages, Network, Server, Storage, Tor, User};
pub use networks::{LinkAddress, TrustedNetwork, TrustedNetworkError};
pub use relays::{InviteCode, RELAYS_MAX, Relay, RelayUrl, RelayUrlError, Scheme};
pub use safety_marker::SAFETY_MARKER_FILE;
pub use settings::{
    AllSettings, SETTINGS_BYTES_MAX, SETTINGS_FILE, Settings, TEMPLATE, TRUSTED_MAX, Visibility,
};
pub use values::{HostPort, HostPortError, TorPort, USERNAME_BYTES_MAX, UplinkDial};
