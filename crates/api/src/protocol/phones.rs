//! The gateway through which phones join the local network.

use core::fmt;

use serde::{Deserialize, Serialize};

/// The state of the gateway for phones.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PhonesLine {
    /// The state.
    pub state: PhonesState,
    /// The link for the QR code, in the state `on`. It contains the secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The address and TCP port that phones connect to, in the state `on`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The interface that has this address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interface: Option<String>,
    /// The other interfaces that could be used.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_interfaces: Vec<String>,
    /// The last address that phones have joined at, if it differs from `address`. Browsers keep
    /// their data for that one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_address: Option<String>,
    /// The number of connected phones.
    pub phones: usize,
    /// True if another device has connected to this address since the code was made, which shows
    /// that the network and the firewall allow it.
    pub reached: bool,
    /// The network that is served: its addresses, and its router if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<String>,
}

/// The states of the gateway.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PhonesState {
    /// The user has not switched it on.
    #[default]
    Off,
    /// Phones can join.
    On,
    /// It waits for a local network with an IPv4 address.
    NoNetwork,
    /// It waits for a trusted network, because Safety is on.
    Untrusted,
    /// It waits for one of its TCP ports to become free.
    NoPort,
    /// It waits for the network on which it was switched on.
    OtherNetwork,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

impl fmt::Debug for PhonesLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PhonesLine({:?}, {} phones)", self.state, self.phones)
    }
}
