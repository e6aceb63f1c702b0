//! The messages and limits of the call bridge service (spec/call-bridges.md).

use core::time::Duration;

use tortalk_model::MailboxKey;
use tortalk_wire::{BodyError, BoundedBytes};

use crate::field::{bounded, fixed, present};
use crate::v1;
use crate::v1::join_bridge_request::Step as RequestStep;
use crate::v1::join_bridge_response::Step as ResponseStep;

/// One message across a bridge.
pub const BRIDGE_DATA_BYTES_MAX: usize = 1280;
/// The bytes that one side can send in a second, and in a burst.
pub const BRIDGE_RATE_BYTES: u32 = 16 * 1024;
/// The least that a message counts towards that rate.
pub const BRIDGE_COST_BYTES_MIN: u32 = 64;
/// The messages that wait for one side.
pub const BRIDGE_WAITING_MAX: usize = 25;
/// The bridges of one mailbox.
pub const BRIDGES_PER_MAILBOX_MAX: usize = 4;
/// The time within which a stream's first request arrives.
pub const BRIDGE_OPEN_TIMEOUT: Duration = Duration::from_secs(10);
/// The life of a bridge that is unpaired or silent.
pub const BRIDGE_IDLE_MAX: Duration = Duration::from_secs(90);
/// The time for which a bridge without streams keeps its waiting messages.
pub const BRIDGE_LINGER_TIME: Duration = Duration::from_secs(5);

/// A message across a bridge, of 1..=1280 bytes.
pub type BridgeData = BoundedBytes<1, BRIDGE_DATA_BYTES_MAX>;

/// A side of a bridge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BridgeSide {
    /// The device that calls.
    Caller,
    /// The device that owns the mailbox.
    Callee,
}

/// The first request of a stream. It has no `Debug`, because its token admits to the bridge.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct BridgeOpen {
    /// The callee's contact mailbox.
    pub mailbox: MailboxKey,
    /// The token that pairs two streams.
    pub token: [u8; 32],
    /// The sender's side.
    pub side: BridgeSide,
    /// The stamp on the token. It is not verified here.
    pub stamp: [u8; 16],
}

impl BridgeOpen {
    /// Creates the request.
    pub const fn new(
        mailbox: MailboxKey,
        token: [u8; 32],
        side: BridgeSide,
        stamp: [u8; 16],
    ) -> Self {
        Self { mailbox, token, side, stamp }
    }
}

/// A request of `JoinBridge`.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum BridgeRequest {
    /// The first.
    Open(BridgeOpen),
    /// A message for the other side.
    Data(BridgeData),
}

/// A response of `JoinBridge`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum BridgeResponse {
    /// The relay has accepted the stream.
    Opened,
    /// A message of the other side.
    Data(BridgeData),
    /// A kind of a later version, which a client ignores.
    Unknown,
}

impl TryFrom<v1::JoinBridgeRequest> for BridgeRequest {
    type Error = BodyError;

    // req: BRG-03
    fn try_from(request: v1::JoinBridgeRequest) -> Result<Self, BodyError> {
        const M: &str = "BridgeOpen";
        Ok(match present("JoinBridgeRequest", "step", request.step)? {
            RequestStep::Open(open) => Self::Open(BridgeOpen {
                mailbox: MailboxKey::from_bytes(fixed(M, "mailbox", &open.mailbox)?),
                token: fixed(M, "token", &open.token)?,
                side: if open.is_callee { BridgeSide::Callee } else { BridgeSide::Caller },
                stamp: fixed(M, "stamp", &open.stamp)?,
            }),
            RequestStep::Data(data) => Self::Data(bounded("JoinBridgeRequest", "data", data)?),
        })
    }
}

impl From<BridgeRequest> for v1::JoinBridgeRequest {
    fn from(request: BridgeRequest) -> Self {
        let step = match request {
            BridgeRequest::Open(open) => RequestStep::Open(v1::BridgeOpen {
                mailbox: open.mailbox.as_bytes().to_vec(),
                token: open.token.to_vec(),
                is_callee: open.side == BridgeSide::Callee,
                stamp: open.stamp.to_vec(),
            }),
            BridgeRequest::Data(data) => RequestStep::Data(data.into_vec()),
        };
        Self { step: Some(step) }
    }
}

impl TryFrom<v1::JoinBridgeResponse> for BridgeResponse {
    type Error = BodyError;

    fn try_from(response: v1::JoinBridgeResponse) -> Result<Self, BodyError> {
        Ok(match response.step {
            Some(ResponseStep::Opened(_)) => Self::Opened,
            Some(ResponseStep::Data(data)) => {
                Self::Data(bounded("JoinBridgeResponse", "data", data)?)
            }
            None => Self::Unknown,
        })
    }
}

impl From<BridgeResponse> for v1::JoinBridgeResponse {
    fn from(response: BridgeResponse) -> Self {
        let step = match response {
            BridgeResponse::Opened => Some(ResponseStep::Opened(v1::BridgeOpened {})),
            BridgeResponse::Data(data) => Some(ResponseStep::Data(data.into_vec())),
            BridgeResponse::Unknown => None,
        };
        Self { step }
    }
}
