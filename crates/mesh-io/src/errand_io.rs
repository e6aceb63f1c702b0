//! The interface of errands: sending through neighbours, and being their uplink (spec/errands.md).

use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_records::UplinkUsage;

/// The user's settings. They take effect while the node carries for everyone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ErrandTerms {
    /// True to reach relays through neighbours while that fails directly.
    pub uses_neighbours: bool,
    /// Set if this node runs its neighbours' errands.
    pub uplink: Option<UplinkTerms>,
}

/// The terms on which a node shares its internet.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct UplinkTerms {
    /// The traffic per day.
    pub daily_bytes: u64,
    /// The relays that are dialled, and how.
    pub dial: UplinkDial,
}

impl UplinkTerms {
    /// Collects the terms.
    pub const fn new(daily_bytes: u64, dial: UplinkDial) -> Self {
        Self { daily_bytes, dial }
    }
}

/// The relays that an uplink dials. Safety makes the driver use Tor for all of them.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum UplinkDial {
    /// Any, through Tor.
    Tor,
    /// Only these, directly.
    Listed(Vec<Authority>),
    /// Any, directly.
    Any,
}

/// An action for the driver of an uplink.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum UplinkAction {
    /// Makes these calls in order, on a connection of their own, and then gives one report.
    Run(Box<ErrandBatch>),
    /// Closes all those connections, without reports.
    Stop,
}

/// Calls to one relay.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ErrandBatch {
    /// The number that the report repeats.
    pub id: u64,
    /// The relay, which a stranger has named.
    pub relay: RelayAddress,
    /// True if it must be reached through Tor.
    pub needs_tor: bool,
    /// Each errand, with the fingerprints of the answers that are not wanted.
    pub calls: Vec<(Vec<u8>, Vec<u64>)>,
    /// The room for the answers to one call.
    pub call_room: usize,
    /// The room for all answers. No call is made once less than `call_room` is left.
    pub room: usize,
    /// The traffic after which the connection is cut.
    pub bytes_max: u64,
}

impl ErrandBatch {
    /// Creates a batch without calls and room.
    pub const fn new(id: u64, relay: RelayAddress, needs_tor: bool) -> Self {
        Self { id, relay, needs_tor, calls: Vec::new(), call_room: 0, room: 0, bytes_max: 0 }
    }
}

/// The result of an [`ErrandBatch`].
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct ErrandReport {
    /// The number of the batch.
    pub id: u64,
    /// Its traffic, with an allowance for the headers of packets.
    pub bytes: u64,
    /// The replies to the first calls. An invalid errand has an empty one.
    pub replies: Vec<ErrandReply>,
    /// The reason that the batch ended early, if it was not the room.
    pub failure: Option<UplinkFailure>,
}

/// A relay's reply to one errand, which has not been checked.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct ErrandReply {
    /// The wrappers of the answers.
    pub answers: Vec<Vec<u8>>,
    /// True if the errand has not taken effect, and may do so later.
    pub again: bool,
    /// For a fetch, the number that it shares with those that replace it; otherwise 0.
    pub slot: u64,
    /// True if answers were left out for lack of room.
    pub has_more: bool,
    /// True if the relay has refused the errand for good.
    pub is_invalid: bool,
}

/// The reason that a batch has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum UplinkFailure {
    /// The relay was not reached, or has stopped answering.
    Unreachable,
    /// The relay has answered, and is at a limit.
    Busy,
    /// Tor is needed, and does not work.
    NoTor,
    /// The address is not public, or the server is not this relay or runs no errands.
    Unusable,
}

/// The state of sending through neighbours.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ErrandStatus {
    /// True while errands are made, because a relay cannot be reached.
    pub is_in_use: bool,
    /// The envelopes for which no storage receipt has come back.
    pub waiting: usize,
    /// True if a relay's answer has come back within about three days.
    pub has_answer: bool,
}

/// The state of an uplink.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct UplinkStatus {
    /// Today's use, without the traffic that is reserved for running batches.
    pub usage: UplinkUsage,
    /// The errands that no relay has executed yet.
    pub waiting: usize,
    /// True if the limits hold errands back.
    pub is_limited: bool,
    /// True if the pool holds errands for relays that the user has not listed.
    pub has_unlisted: bool,
    /// The last failure. That of a relay which has never answered is left out while another works.
    pub failure: Option<UplinkFailure>,
}
