//! Raw network statistics of a node. Interpreting them is left to the client.

mod catalogue;
mod relay_text;

use serde::{Deserialize, Serialize};

/// The response to `diagnose`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    /// Beacon counters per socket.
    #[serde(default)]
    pub beacons: Vec<BeaconLine>,
    /// Nodes whose beacons were received.
    #[serde(default)]
    pub neighbours: Vec<NeighbourLine>,
    /// True if a recently seen node is omitted because the table is full.
    #[serde(default)]
    pub crowded: bool,
    /// The links that are up.
    #[serde(default)]
    pub links: Vec<LinkLine>,
    /// The latest dial to each recently dialled address.
    #[serde(default)]
    pub dials: Vec<DialLine>,
    /// The number of connections accepted from other hosts.
    #[serde(default)]
    pub accepted: u64,
    /// The clocks of linked contacts and of relays that are up.
    #[serde(default)]
    pub clocks: Vec<ClockLine>,
}

/// Beacon counters of one socket since the node started.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeaconLine {
    /// The interface.
    pub interface: String,
    /// 4 or 6.
    pub ip_version: u8,
    /// Beacons sent.
    pub sent: u64,
    /// Sends that the OS rejected.
    pub failed: u64,
    /// Beacons received from other nodes.
    pub heard: u64,
    /// Time since the last beacon was received.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub heard_ms_ago: Option<u64>,
}

/// A node whose beacons were received. Beacons do not reveal its identity.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NeighbourLine {
    /// The id of this run of the peer's node.
    pub instance: String,
    /// The announced addresses, most recent last.
    pub addresses: Vec<String>,
    /// Time since its last beacon.
    pub heard_ms_ago: u64,
    /// True if it is currently linked.
    pub linked: bool,
}

/// A link that is up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkLine {
    /// The peer's address; `Tor` for a link over an onion service.
    pub address: String,
    /// The id of this run of the peer's node.
    pub instance: String,
    /// True for an outbound link, false for an inbound one.
    pub dialled: bool,
    /// The link's uptime.
    pub up_ms: u64,
}

/// The last dial to an address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DialLine {
    /// The dialled address.
    pub address: String,
    /// The result.
    pub outcome: DialOutcome,
    /// Time since the dial ended.
    pub ms_ago: u64,
    /// Consecutive dials that did not produce a link.
    pub failed: u32,
}

/// The result of a dial.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DialOutcome {
    /// A link was established.
    Linked,
    /// The connection succeeded, but no link was established.
    Answered,
    /// The connection was refused.
    Refused,
    /// No answer.
    TimedOut,
    /// There is no route to the address.
    NoRoute,
    /// The OS denied the connection.
    Forbidden,
    /// Any other result, including one unknown to this version.
    #[serde(other)]
    Other,
}

/// The clock offset of a contact or relay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockLine {
    /// A contact's name, or a relay's address.
    pub whose: String,
    /// True for a relay.
    pub relay: bool,
    /// Theirs minus ours, in milliseconds.
    pub offset_ms: i64,
}

impl ClockLine {
    /// Smaller differences between clocks are not reported.
    pub const TOLERANCE_MS: u64 = 5 * 60 * 1000;
    /// 2026-01-01, before which this program did not exist.
    pub const EARLIEST_MS: u64 = 1_767_225_600_000;

    /// Returns the median offset and the number of the clocks that show ours to be wrong. One
    /// differing clock does not, but a majority that differs in the same direction does.
    pub fn majority(offsets_ms: &[i64]) -> Option<(i64, usize)> {
        [1, -1].into_iter().find_map(|sign| {
            let is_off =
                |one: &i64| one.signum() == sign && one.unsigned_abs() > Self::TOLERANCE_MS;
            let mut off = Vec::from_iter(offsets_ms.iter().copied().filter(is_off));
            off.sort_unstable_by_key(|one| one.unsigned_abs());
            let count = off.len();
            (count > 1 && count * 2 > offsets_ms.len()).then(|| (off[count / 2], count))
        })
    }
}

/// The reason a relay is unreachable or, in state `not_private` or `safety`, unused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Unreached {
    /// The host responds, but nothing listens on the port.
    Refused,
    /// No answer.
    TimedOut,
    /// There is no route to the address.
    NoRoute,
    /// Its name cannot be resolved.
    NoAddress,
    /// It is an onion service, and with Safety off Tor is used only for the user's own relays.
    NotDialled,
    /// It is reachable only through Tor, and Tor is unavailable.
    NoTor,
    /// Its certificate appears invalid because this host's clock is wrong.
    Clock,
    /// Its certificate has expired.
    Expired,
    /// Its certificate is not yet valid.
    NotYetValid,
    /// Its certificate is for other names.
    OtherName,
    /// Its certificate was not issued by a CA that this host trusts.
    UnknownIssuer,
    /// The server does not speak TLS.
    NoTls,
    /// The server lacks TLS 1.3 or HTTP/2.
    OtherTls,
    /// It is configured with `http:` and was not dialled.
    InTheClear,
    /// This host has no trusted CAs, so no certificate can be verified.
    NoAuthorities,
    /// Safety is on, and its address is private but not on a trusted network. Tor cannot reach it.
    PrivateAddress,
    /// A captive portal answers in place of its host, so the network probably requires a login.
    CaptivePortal,
    /// It refuses this IP address, which has reached one of its limits.
    AddressLimit,
    /// It has reached its limit of connections or calls.
    Overloaded,
    /// It registers a new mailbox only with an invite code.
    InviteRequired,
    /// The invite code is unknown, revoked or used up.
    InviteInvalid,
    /// It registers no new mailboxes.
    RegistrationClosed,
    /// It has the same key as another configured address, which is in use.
    Standby,
    /// Any other result, including one unknown to this version.
    #[serde(other)]
    Other,
}
