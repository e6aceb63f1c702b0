//! How it stands with Safety, for people and programs.

use serde::{Deserialize, Serialize};

/// The answer to `safety` and to whatever changes it; also an event, at each change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Safety {
    /// Whether it holds: nothing but Tor leads out of the trusted networks, and every
    /// connection that did is closed.
    pub on: bool,
    /// It is being switched on or off, and `on` is how it still is.
    #[serde(default)]
    pub switching: bool,
    /// How it stands with Tor.
    #[serde(default)]
    pub tor: TorLine,
    /// How connections leave: own relays, then whoever is linked.
    #[serde(default)]
    pub ways: Vec<WayLine>,
    /// The networks that this machine is on.
    #[serde(default)]
    pub networks: Vec<NetworkLine>,
    /// Whether contacts can link with this node through Tor.
    #[serde(default)]
    pub onion_service: OnionServiceState,
    /// What went wrong last, one line; absent when nothing did since the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
}

/// How it stands with Tor. Which fields are there goes with `state`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TorLine {
    /// The state.
    pub state: TorState,
    /// With `starting`: how far it has come, 0 to 99.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub percent: Option<u8>,
    /// With `working`: whose it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub which: Option<WhichTor>,
    /// Where a running Tor takes connections, or where one was looked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub socks: Option<String>,
    /// With a running Tor: whether it lets this node ask for more than connections.
    /// Without that there are no links over Tor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub control: Option<bool>,
    /// With `starting`: why it does not get on; absent while it does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_up: Option<HeldUp>,
    /// With `held_up` `clock`: how far this machine's clock is ahead, in seconds; absent
    /// where Tor does not say it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_ahead_s: Option<i64>,
    /// With `held_up` `transport`: what bridges need, such as `obfs4`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub transport: Option<String>,
    /// With `missing`: why there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<MissingTor>,
    /// Tor's last word on it, one line, or what is wrong in the settings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub said: Option<String>,
}

/// The states of Tor.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum TorState {
    /// Nothing needs it.
    #[default]
    Off,
    /// It is being found out which one there is.
    Looking,
    /// It is starting.
    Starting,
    /// It carries connections.
    Working,
    /// There is none.
    Missing,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// Whose Tor it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WhichTor {
    /// One that this node started.
    Private,
    /// One that was there.
    Running,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// Why a Tor that is starting does not get on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum HeldUp {
    /// This machine's clock is wrong.
    Clock,
    /// This machine is on no network.
    NoNetwork,
    /// No relay of Tor is reached: this network may block Tor.
    Blocked,
    /// The program is missing or fails that bridges need.
    Transport,
    /// Nothing was reached yet through the one at `socks`, which does not say whether it
    /// works.
    Unproved,
    /// It stands still, and `said` is all that is known.
    Stalled,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// Why there is no Tor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MissingTor {
    /// The program is not installed, and none runs.
    NotInstalled,
    /// What answers at `socks` is something else.
    NotTor,
    /// Nothing answers at `socks`, which the settings name.
    NotRunning,
    /// The program is there and does not start.
    DoesNotStart,
    /// Another program works in its folder.
    FolderInUse,
    /// `said` is what is wrong in the settings.
    Settings,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// How one connection leaves this machine, or would.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WayLine {
    /// With what.
    pub what: WayTo,
    /// Where a relay is as the settings have it, what the user calls a contact, or the
    /// beginning of a stranger's identity.
    pub name: String,
    /// The way.
    pub way: Way,
    /// Whether it is connected now.
    pub up: bool,
}

/// With what a connection is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WayTo {
    /// An own relay.
    Relay,
    /// A contact.
    Contact,
    /// A stranger.
    Neighbour,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// The ways that connections take.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Way {
    /// Through Tor to an onion service: neither side sees where the other is.
    Onion,
    /// Through Tor and out of it again: the other side does not see where this one is.
    Tor,
    /// Over the local network, or inside of this machine.
    Network,
    /// Over the open internet: the other side sees where this one is.
    Direct,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// A network that this machine is on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NetworkLine {
    /// The interface.
    pub interface: String,
    /// What the network is known by: the address of its router, or its range. Empty while
    /// that is not known; it cannot be trusted then.
    pub identity: String,
    /// Whether the user trusts it: with Safety on nobody is looked for on any other.
    pub trusted: bool,
}

/// How it stands with the onion service of this node.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum OnionServiceState {
    /// There is none.
    #[default]
    None,
    /// It is being made known.
    Announcing,
    /// Contacts can link with it.
    Up,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}
