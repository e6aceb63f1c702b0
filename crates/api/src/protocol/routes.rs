//! The ways in which this node reaches people without a relay.

use core::fmt;

use serde::{Deserialize, Serialize};

/// The routes to and from this node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Routes {
    /// The user's consent to Tor.
    pub tor: TorConsent,
    /// True if the user has a relay, configured or adopted.
    pub has_relay: bool,
    /// The open Tor invites, oldest first.
    pub invites: Vec<TorInvite>,
    /// The contacts for whom something waits without a route, sorted by identity.
    pub waiting: Vec<NoRoute>,
    /// The IP addresses and port at which this node accepts links.
    pub addresses: Vec<String>,
    /// True if the nearby list may lack people, because a node has no room for more strangers.
    pub nearby_incomplete: bool,
    /// The pool, if this node carries for everyone.
    #[serde(default)]
    pub pool: Option<super::PoolLine>,
    /// The text that makes a web link of the user's invite if it is put in front. Absent unless a
    /// relay of the invite has said that it serves the web app.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invite_page: Option<String>,
    /// The relays from links, which serve only their groups and are not the user's own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub group_relays: Vec<GroupRelay>,
    /// True if none of the user's relays can be reached, and a neighbour's internet could help.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub cut_off: bool,
    /// Sending through neighbours, if that is switched on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub errands: Option<super::ErrandLine>,
    /// Sharing the internet, if that is switched on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uplink: Option<super::UplinkLine>,
}

/// A relay from a link. It holds the user's messages in certain groups, and ends with them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GroupRelay {
    /// Its address and state.
    pub relay: super::RelayLine,
    /// The names of the groups, including those that the user asks to join.
    pub groups: Vec<String>,
    /// True if `keep_relay` can make it the user's own.
    pub can_keep: bool,
}

impl GroupRelay {
    /// Creates the entry of a relay.
    pub const fn new(relay: super::RelayLine, groups: Vec<String>, can_keep: bool) -> Self {
        Self { relay, groups, can_keep }
    }
}

/// The user's consent to Tor for people who are far away.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum TorConsent {
    /// This host cannot use Tor.
    #[default]
    Unavailable,
    /// The user has not been asked.
    Unasked,
    /// The user has declined, or has switched it off.
    Off,
    /// The user has an onion relay, so opening or adding a Tor invite switches it on.
    Implied,
    /// It is on, by its own setting or by Safety.
    On,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

impl TorConsent {
    /// True if a Tor invite can be opened or used without a question.
    pub const fn is_given(self) -> bool {
        matches!(self, Self::On | Self::Implied)
    }
}

/// An open Tor invite.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TorInvite {
    /// Its id for `close_invite`.
    pub id: String,
    /// The text to share.
    pub address: String,
    /// When it ends, in milliseconds since 1970.
    pub expires_at: u64,
    /// True if Tor works and has published its onion service.
    pub online: bool,
}

impl fmt::Debug for TorInvite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "TorInvite({})", self.id)
    }
}

/// A contact for whom a message or request waits without a route.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NoRoute {
    /// The contact's identity.
    pub identity: String,
    /// The contact's local name.
    pub name: String,
    /// The reason.
    pub reason: NoRouteReason,
}

impl NoRoute {
    /// Creates the entry for one contact.
    pub const fn new(identity: String, name: String, reason: NoRouteReason) -> Self {
        Self { identity, name, reason }
    }
}

/// A reason why there is no route. Mutual contacts may carry the message all the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum NoRouteReason {
    /// Their invite names neither an onion service nor a relay.
    LocalInvite,
    /// Their Tor invite has expired before the request arrived.
    InviteExpired,
    /// Their invite or relay needs Tor, which is off.
    NeedsTor,
    /// They have no relay, and Tor is off.
    NoRelay,
    /// They have no usable relay, and Tor is no remedy, because one side cannot use it.
    NoAddress,
    /// Tor is on, but cannot make links yet.
    TorNotReady,
    /// The service of their Tor invite has not taken the request yet.
    InviteSilent,
    /// Their onion service has not answered yet.
    Offline,
    /// They have a relay, but their answers cannot reach this node.
    NoWayBack,
    /// This node is visible to nobody, and so makes no links.
    Invisible,
    /// Their relays have no room for a message.
    RelayFull,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}
