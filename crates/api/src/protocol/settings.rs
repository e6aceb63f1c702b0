//! What `settings.toml` says, for programs that let people change it.

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use super::Visible;

/// The settings as the file has them; what it leaves out is there with its default.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingsLine {
    /// The port for links; absent: 45454, or any free one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tcp_port: Option<u16>,
    /// The interfaces to use; absent: all but tunnels, containers and bridges.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interfaces: Option<Vec<String>>,
    /// The interfaces that this machine has now, whether they are used or not.
    pub interfaces_here: Vec<String>,
    /// Whether others are found by beacons.
    pub beacons: bool,
    /// Whether others are found by mDNS.
    pub mdns: bool,
    /// Nodes to link with besides those that are found, `host:port`.
    pub peers: Vec<String>,
    /// Who may see this node.
    pub visibility: Visible,
    /// Whether this node carries envelopes of others.
    pub carry: bool,
    /// Whether senders are told that their message was read.
    pub read_receipts: bool,
    /// Whether strangers who ask are told that it came.
    pub request_receipts: bool,
    /// Whether all that leaves the local network goes through Tor.
    pub safety_mode: bool,
    /// Tor's SOCKS port, `host:port`; absent: a running Tor is looked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tor_socks: Option<String>,
    /// Bridges, ways into Tor for networks that block it, as Tor's `Bridge` takes them.
    #[serde(default)]
    pub bridges: Vec<String>,
    /// The relays of one's own, in their order; `status` says how it stands with each.
    pub relays: Vec<RelaySetting>,
    /// Whether the file says something that holds only from the next start on.
    pub restart: bool,
}

/// A relay as the settings have it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelaySetting {
    /// Where it is.
    pub url: String,
    /// Its key; absent until it has shown one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// Whether others may listen on the way to it.
    pub insecure: bool,
}

/// A value for a setting. None has a fraction, and a number with one need not be the
/// same when it was written and read again.
pub(super) fn without_fractions<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Value, D::Error> {
    fn has_one(value: &Value) -> bool {
        match value {
            Value::Number(number) => number.is_f64(),
            Value::Array(values) => values.iter().any(has_one),
            Value::Object(fields) => fields.values().any(has_one),
            Value::Null | Value::Bool(_) | Value::String(_) => false,
        }
    }
    let value = Value::deserialize(deserializer)?;
    if has_one(&value) {
        Err(D::Error::custom("settings do not accept fractional numbers"))
    } else {
        Ok(value)
    }
}
