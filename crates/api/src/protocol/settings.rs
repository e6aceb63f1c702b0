//! The contents of `settings.toml`, for clients that edit them.

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use super::Visible;

/// The settings from the file, with defaults filled in. Its fields are fixed, so it lacks some
/// keys, which [`super::Request::SettingValues`] returns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingsLine {
    /// The port for links. If absent, 45454 or any free port.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tcp_port: Option<u16>,
    /// The interfaces to use. If absent, all except tunnels, containers and bridges.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interfaces: Option<Vec<String>>,
    /// All current interfaces of this host, used or not.
    pub interfaces_here: Vec<String>,
    /// True if beacon discovery is enabled.
    pub beacons: bool,
    /// True if mDNS discovery is enabled.
    pub mdns: bool,
    /// Static peers to link with in addition to discovered ones, as `host:port`.
    pub peers: Vec<String>,
    /// The node's visibility.
    pub visibility: Visible,
    /// True if this node stores and forwards envelopes for others.
    pub carry: bool,
    /// True if read receipts are sent.
    pub read_receipts: bool,
    /// True if contact requests from strangers are acknowledged.
    pub request_receipts: bool,
    /// True if all traffic that leaves the local network goes through Tor.
    pub safety_mode: bool,
    /// Tor's SOCKS port, as `host:port`. If absent, a running Tor is detected automatically.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tor_socks: Option<String>,
    /// Bridges for networks that block Tor, in the syntax of Tor's `Bridge` option.
    #[serde(default)]
    pub bridges: Vec<String>,
    /// The user's own relays, in order. `status` reports the state of each.
    pub relays: Vec<RelaySetting>,
    /// True if the file contains changes that take effect only after a restart.
    pub restart: bool,
}

/// A configured relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelaySetting {
    /// Its URL.
    pub url: String,
    /// Its key; absent until the relay has presented one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// True if a connection that is open to eavesdropping is allowed.
    pub insecure: bool,
}

/// Deserialises a setting's value, rejecting floats. No setting is a float, and floats may not
/// survive a round trip.
pub(super) fn deserialize_without_floats<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Value, D::Error> {
    fn contains_float(value: &Value) -> bool {
        match value {
            Value::Number(number) => number.is_f64(),
            Value::Array(values) => values.iter().any(contains_float),
            Value::Object(fields) => fields.values().any(contains_float),
            Value::Null | Value::Bool(_) | Value::String(_) => false,
        }
    }
    let value = Value::deserialize(deserializer)?;
    if contains_float(&value) {
        Err(D::Error::custom("settings do not accept fractional numbers"))
    } else {
        Ok(value)
    }
}
