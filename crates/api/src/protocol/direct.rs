//! Direct links through NATs.

use serde::{Deserialize, Serialize};

/// The state of direct links with one contact.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DirectLink {
    /// The contact's identity.
    pub identity: String,
    /// The contact's local name.
    pub name: String,
    /// The user's setting.
    pub consent: DirectConsent,
    /// The current state.
    pub state: DirectState,
    /// The cause of the state `unavailable` or `failed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<DirectReason>,
    /// This host's NAT in the latest attempt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_nat: Option<Nat>,
    /// The contact's, as they reported it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub their_nat: Option<Nat>,
    /// True while the withdrawal of a request has yet to reach the contact's relay.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub withdrawing: bool,
}

/// Permission to reveal this host's IP address to a contact.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DirectConsent {
    /// Their requests are ignored, and none is sent.
    Never,
    /// The user decides on each attempt.
    #[default]
    Ask,
    /// Attempts need no prompt.
    Always,
}

/// The stage of a direct link.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DirectState {
    /// An attempt can be started.
    #[default]
    Idle,
    /// None can.
    Unavailable,
    /// A large transfer is pending, and the user has to decide.
    Suggested,
    /// The contact has asked, and the user has to decide.
    Asked,
    /// The user has consented, and the contact has not responded yet.
    Waiting,
    /// Both have consented, and the attempt is running.
    Connecting,
    /// A direct link is up.
    Up,
    /// Another kind of link is up, so none is needed.
    Linked,
    /// The latest attempt has failed.
    Failed,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The reason that a direct link is unavailable or has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DirectReason {
    /// Safety is on.
    Safety,
    /// The node runs without a network, or in a web page.
    Offline,
    /// The user's setting is `never`.
    Never,
    /// One side has not accepted the other, or the contact is blocked.
    NotAccepted,
    /// The contact's program has no direct links.
    OldVersion,
    /// The user has no relay.
    NoOwnRelay,
    /// The contact has no relay.
    NoPeerRelay,
    /// The contact did not respond in time. A refusal looks the same.
    NoAnswer,
    /// No packet got through.
    NoPath,
    /// Too many other attempts were running.
    Busy,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The kind of a host's IPv4 NAT.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Nat {
    /// The host has a public address.
    None,
    /// The NAT uses one port for all destinations.
    Cone,
    /// The NAT uses another port for each destination.
    Symmetric,
    /// No STUN server responded, so UDP is probably blocked.
    NoResponse,
    /// The host knows no STUN server, or those that responded saw only a private address.
    NoServer,
    /// There is a NAT of an undetermined kind, or the value is unknown to this version.
    #[serde(other)]
    Unknown,
}
