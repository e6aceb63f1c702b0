//! The state of Safety, as reported to clients.

use serde::{Deserialize, Serialize};

/// The response to `safety` and to requests that change it. Also emitted as an event on every
/// change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Safety {
    /// True if Safety is in effect: only Tor traffic leaves the trusted networks, and every other
    /// connection that did has been closed.
    pub on: bool,
    /// True while Safety is being switched. `on` still has the old value.
    #[serde(default)]
    pub switching: bool,
    /// The state of Tor.
    #[serde(default)]
    pub tor: TorLine,
    /// The route of each connection: own relays first, then linked peers.
    #[serde(default)]
    pub ways: Vec<WayLine>,
    /// The networks this host is attached to.
    #[serde(default)]
    pub networks: Vec<NetworkLine>,
    /// The state of the onion service, through which contacts link over Tor.
    #[serde(default)]
    pub onion_service: OnionServiceState,
    /// The most recent error, as one line; absent if there was none since startup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
}

/// The state of Tor. The fields that are present depend on `state`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TorLine {
    /// The state.
    pub state: TorState,
    /// For `starting`: bootstrap progress, 0 to 99.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub percent: Option<u8>,
    /// For `working`: which Tor instance is in use.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub which: Option<WhichTor>,
    /// The SOCKS address of a running Tor, or the address that was probed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub socks: Option<String>,
    /// For a running Tor: true if this node has access to its control port, which links over Tor
    /// require.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub control: Option<bool>,
    /// For `starting`: the reason bootstrap is stalled; absent while it progresses.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_up: Option<HeldUp>,
    /// For `held_up` `clock`: seconds by which this host's clock is ahead; absent if Tor does not
    /// report it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_ahead_s: Option<i64>,
    /// For `held_up` `transport`: the pluggable transport that the bridges need, such as `obfs4`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub transport: Option<String>,
    /// For `missing`: the reason Tor is unavailable.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<MissingTor>,
    /// Tor's last relevant message, as one line, or the error in the settings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub said: Option<String>,
}

/// The states of Tor.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum TorState {
    /// Tor is not needed.
    #[default]
    Off,
    /// Searching for an available Tor.
    Looking,
    /// Bootstrapping.
    Starting,
    /// Ready to carry connections.
    Working,
    /// No Tor is available.
    Missing,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// The Tor instance in use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WhichTor {
    /// A private Tor started by this node.
    Private,
    /// An external Tor that was already running.
    Running,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// The reason Tor's bootstrap is stalled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum HeldUp {
    /// This host's clock is wrong.
    Clock,
    /// This host has no route to the internet.
    NoNetwork,
    /// No Tor relay is reachable. The network may block Tor.
    Blocked,
    /// The pluggable transport that the bridges need is missing or failing.
    Transport,
    /// No connection has succeeded yet through the Tor at `socks`, which does not report its
    /// status.
    Unproved,
    /// Stalled for an unknown reason; see `said`.
    Stalled,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// The reason Tor is unavailable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MissingTor {
    /// Tor is neither installed nor running.
    NotInstalled,
    /// The service at `socks` is not Tor.
    NotTor,
    /// Nothing responds at the configured `socks` address. Without `socks`: the system allows only
    /// its own Tor, which is not running.
    NotRunning,
    /// Tor is installed but fails to start.
    DoesNotStart,
    /// Another process is using its data directory.
    FolderInUse,
    /// The settings are invalid; `said` has the error.
    Settings,
    /// Tor is older than 0.4.6; `said` has its version.
    TooOld,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// The actual or prospective route of one connection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WayLine {
    /// The kind of remote party.
    pub what: WayTo,
    /// A relay's configured address, a contact's local name, or a prefix of a stranger's identity.
    pub name: String,
    /// The route.
    pub way: Way,
    /// True if currently connected.
    pub up: bool,
}

/// The kind of remote party of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WayTo {
    /// One of the user's own relays.
    Relay,
    /// A contact.
    Contact,
    /// A stranger.
    Neighbour,
    /// Another user's relay, while a connection to it is open.
    OtherRelay,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// The route of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Way {
    /// Through Tor to an onion service. Neither side learns the other's location.
    Onion,
    /// Through a Tor exit. The remote side does not learn this host's location.
    Tor,
    /// Over the local network or loopback.
    Network,
    /// Directly over the internet. The remote side sees this host's address.
    Direct,
    /// No route is allowed or possible, such as to a private address on an untrusted network with
    /// Safety on.
    None,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}

/// A network this host is attached to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NetworkLine {
    /// The interface.
    pub interface: String,
    /// The network's identifier: its router's address or its address range. Empty while unknown, in
    /// which case the network cannot be trusted.
    pub identity: String,
    /// True if the user trusts it. With Safety on, discovery runs only on trusted networks.
    pub trusted: bool,
}

/// The state of this node's onion service.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum OnionServiceState {
    /// No onion service is running.
    #[default]
    None,
    /// The service is being published.
    Announcing,
    /// Contacts can link with it.
    Up,
    /// A state unknown to this version.
    #[serde(other)]
    Other,
}
