//! The messages between the switchboard, the engine and the driver.

use tortalk_api::protocol::{CallResult, CallRoute, CallState, RequestError, Response};
use tortalk_keys::STAMP_BYTES;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, MailboxKey, MessageId, MonoMillis};

use crate::keys::{Join, OfferSecret};

/// The engine's instruction, after the commit that justifies it.
#[non_exhaustive]
pub enum Order {
    /// Call a person, for the client with this number. The last field is the user's identity.
    Place(Setup, Box<OfferSecret>, u64, IdentityKey),
    /// Join an offer of the one device in the setup's reach.
    Join(Setup, Box<Join>),
    /// The devices or routes of the call with this offer have changed.
    Reach(MessageId, Reach),
}

/// The facts with which a call starts.
#[non_exhaustive]
pub struct Setup {
    pub(crate) number: u64,
    pub(crate) message: MessageId,
    pub(crate) person: IdentityKey,
    pub(crate) reach: Reach,
}

impl Setup {
    /// Takes the call's number for clients, the id of its offer, and the other person.
    pub const fn new(number: u64, message: MessageId, person: IdentityKey, reach: Reach) -> Self {
        Self { number, message, person, reach }
    }
}

/// The other person's devices that may take part in a call.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reach {
    /// The devices. A leg ends when its device is missing.
    pub peers: Vec<Peer>,
    /// True if this host uses Tor, so that a new route can take long.
    pub uses_tor: bool,
}

/// A device, and the places at which it can be met.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Peer {
    /// Its key.
    pub device: IdentityKey,
    /// The callee's contact mailbox and deposit key.
    pub mailbox: (MailboxKey, [u8; 32]),
    /// The callee's relays.
    pub relays: Vec<RelayAddress>,
    /// True if its onion service can be dialled.
    pub has_onion: bool,
}

impl Peer {
    /// Creates a device without routes.
    pub const fn new(device: IdentityKey, mailbox: (MailboxKey, [u8; 32])) -> Self {
        Self { device, mailbox, relays: Vec::new(), has_onion: false }
    }
}

/// A side of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// The device that has sent the offer.
    Caller,
    /// A device that has joined it.
    Callee,
}

/// Names one attempt to open a bridge, and the stream that results.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct BridgeId(pub(crate) u64);

/// A way for packets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Route {
    /// The link with this number.
    Link(u64),
    /// An open bridge.
    Bridge(BridgeId),
}

/// The first request of a bridge, and its relay.
#[derive(Clone)]
#[non_exhaustive]
pub struct BridgeTarget {
    /// The relay.
    pub relay: RelayAddress,
    /// The callee's contact mailbox.
    pub mailbox: MailboxKey,
    /// The token that pairs the two streams.
    pub token: [u8; 32],
    /// Our side.
    pub side: Side,
    /// The stamp on the token.
    pub stamp: [u8; STAMP_BYTES],
}

/// The reason that a bridge has not opened, or has closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum BridgeFailure {
    /// The relay has no bridges, and is not asked again in this call.
    Unsupported,
    /// The relay has no room for another bridge now.
    Full,
    /// Anything else, which a new attempt may overcome.
    Temporary,
}

/// An instruction for the driver.
#[non_exhaustive]
pub enum Action {
    /// Send a join or a packet, or drop it if the route is congested.
    Send(Route, Vec<u8>),
    /// Open a bridge, and report that it has opened or closed.
    OpenBridge(BridgeId, Box<BridgeTarget>),
    /// Close a bridge after what was sent on it, or abandon the attempt. Nothing is reported.
    CloseBridge(BridgeId),
    /// Pass this to the engine.
    Report(Report),
}

/// The work that is due, to be done in order.
#[non_exhaustive]
pub struct Output<R> {
    /// The actions.
    pub actions: Vec<Action>,
    /// The responses, each with the reply channel of its request.
    pub responses: Vec<(R, Result<Response, RequestError>)>,
}

/// News for the engine.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Report {
    /// A call has changed. Each call has exactly one report with a result, which is its last.
    Status(Status),
    /// No route reaches this device, so a new link should be sought.
    Silent(IdentityKey),
}

/// The state of a call.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Status {
    /// Its number for clients. A call that is answered in place of the user's own takes its number.
    pub number: u64,
    /// The id of its offer.
    pub message: MessageId,
    /// The other person.
    pub person: IdentityKey,
    /// Their device, once the two talk.
    pub device: Option<IdentityKey>,
    /// False if the user sees only its row.
    pub is_shown: bool,
    /// Its state.
    pub state: CallState,
    /// The route on which the other side is heard.
    pub route: Option<CallRoute>,
    /// The flags of our packets that concern the microphone.
    pub own_flags: u8,
    /// The same of the other side.
    pub their_flags: u8,
    /// The time at which the two began to talk.
    pub talks_since: Option<MonoMillis>,
    /// Its outcome, once it has ended.
    pub result: Option<CallResult>,
}

impl Status {
    /// Returns the state of a call that the user has just placed.
    pub const fn calling(setup: &Setup) -> Self {
        Self {
            number: setup.number,
            message: setup.message,
            person: setup.person,
            device: None,
            is_shown: true,
            state: CallState::Calling,
            route: None,
            own_flags: 0,
            their_flags: 0,
            talks_since: None,
            result: None,
        }
    }
}
