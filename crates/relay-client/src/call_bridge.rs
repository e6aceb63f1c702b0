//! One side of a call bridge (spec/call-bridges.md).
//!
//! For an `OpenBridge` action of the switchboard, a driver does this:
//!
//! 1. It connects to the target's relay, completes a [`Handshake`](crate::Handshake) and asks
//!    [`port`]. Given a port, it connects to that port of the same host instead, and repeats the
//!    handshake for the relay's usual authority.
//! 2. It starts a call of [`METHOD`], and sends [`encode_open`].
//! 3. It passes each response and the status to a [`BridgeReader`], and the events on to the
//!    switchboard. A lost connection is [`BridgeFailure::Temporary`].
//! 4. It sends each packet as [`encode_data`].
//! 5. For `CloseBridge` it half-closes the call, and waits briefly for the status before it closes
//!    the connection, so that the last packets arrive.

use prost::Message as _;
use tortalk_call::{BridgeFailure, BridgeTarget, Side};
use tortalk_keys::relay::RelayHost;
use tortalk_rpc::call_bridges::{BridgeOpen, BridgeRequest, BridgeResponse, BridgeSide};
use tortalk_rpc::v1;

use crate::{Response, VerifiedRelay, code, decode};

/// The method, as [`Transport::start`](crate::Transport::start) takes it.
pub const METHOD: &str = "CallBridgeService/JoinBridge";

/// Returns the port of the relay's host that serves its bridges, or `None` for the dialled one.
///
/// # Errors
///
/// [`BridgeFailure::Unsupported`] if the relay has not announced call bridges.
// req: BRG-14
pub fn port(relay: &VerifiedRelay) -> Result<Option<u16>, BridgeFailure> {
    if !relay.operator.has_calls {
        return Err(BridgeFailure::Unsupported);
    }
    let is_name = matches!(relay.authority.host(), RelayHost::Name(_));
    Ok(relay.operator.call_port.filter(|port| is_name && *port != relay.authority.port()))
}

/// Encodes the first request.
pub fn encode_open(target: &BridgeTarget) -> Vec<u8> {
    let side = if target.side == Side::Callee { BridgeSide::Callee } else { BridgeSide::Caller };
    let open = BridgeOpen::new(target.mailbox, target.token, side, target.stamp);
    v1::JoinBridgeRequest::from(BridgeRequest::Open(open)).encode_to_vec()
}

/// Encodes the request for a join or a packet.
pub fn encode_data(data: Vec<u8>) -> Vec<u8> {
    v1::JoinBridgeRequest { step: Some(v1::join_bridge_request::Step::Data(data)) }.encode_to_vec()
}

/// News of a bridge, for the switchboard.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum BridgeEvent {
    /// The relay has accepted the stream.
    Opened,
    /// A message of the other side.
    Data(Vec<u8>),
    /// The stream is over, and the driver closes its connection.
    Closed(BridgeFailure),
}

/// Interprets the responses of one stream.
#[derive(Debug, Default)]
pub struct BridgeReader {
    is_open: bool,
}

impl BridgeReader {
    /// Returns the event for a response, or `None` for one that is to be ignored.
    pub fn read(&mut self, response: Response<'_>) -> Option<BridgeEvent> {
        let bytes = match response {
            Response::Message(bytes) => bytes,
            Response::Status(status) if status.code == code::UNIMPLEMENTED => {
                return Some(BridgeEvent::Closed(BridgeFailure::Unsupported));
            }
            Response::Status(status) if status.code == code::RESOURCE_EXHAUSTED => {
                return Some(BridgeEvent::Closed(BridgeFailure::Full));
            }
            Response::Status(_) => return Some(BridgeEvent::Closed(BridgeFailure::Temporary)),
        };
        match decode::<v1::JoinBridgeResponse, _>(bytes) {
            Ok(BridgeResponse::Unknown) => None,
            Ok(BridgeResponse::Opened) if !self.is_open => {
                self.is_open = true;
                Some(BridgeEvent::Opened)
            }
            Ok(BridgeResponse::Data(data)) if self.is_open => {
                Some(BridgeEvent::Data(data.into_vec()))
            }
            _ => Some(BridgeEvent::Closed(BridgeFailure::Temporary)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Status;

    const OPENED: Response<'_> = Response::Message(&[0x0a, 0]);
    const DATA: Response<'_> = Response::Message(&[0x12, 1, 7]);
    const FAILED: Option<BridgeEvent> = Some(BridgeEvent::Closed(BridgeFailure::Temporary));

    #[test]
    fn data_counts_only_after_one_acceptance() {
        assert_eq!(BridgeReader::default().read(DATA), FAILED);
        let mut reader = BridgeReader::default();
        assert_eq!(reader.read(OPENED), Some(BridgeEvent::Opened));
        assert_eq!(reader.read(Response::Message(&[0x1a, 0])), None, "an unknown kind");
        assert_eq!(reader.read(DATA), Some(BridgeEvent::Data(vec![7])));
        assert_eq!(reader.read(Response::Message(&[0x12, 0])), FAILED, "empty data");
        assert_eq!(reader.read(OPENED), FAILED);
    }

    #[test]
    fn a_missing_method_and_a_limit_are_told_from_other_failures() {
        let read = |code| BridgeReader::default().read(Response::Status(Status::new(code, None)));
        let unsupported = Some(BridgeEvent::Closed(BridgeFailure::Unsupported));
        assert_eq!(read(code::UNIMPLEMENTED), unsupported);
        assert_eq!(read(code::OK), FAILED);
        assert_eq!(read(code::RESOURCE_EXHAUSTED), Some(BridgeEvent::Closed(BridgeFailure::Full)));
    }
}
