//! The frames that carry pieces in small parts on a slow link (spec/thin-links.md, section 2).

use prost::Message as _;
use tortalk_model::limits::files::FRAGMENT_BYTES_MAX;

use crate::convert::{BodyError, bounded, read};
use crate::{BoundedBytes, FrameType, proto};

/// The bytes of one fragment.
pub type FragmentBytes = BoundedBytes<1, FRAGMENT_BYTES_MAX>;

/// A frame that a link handles itself.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum FragmentFrame {
    /// The next bytes of a stream of `FilePiece` and `FileStop` frames.
    Data(FragmentBytes),
    /// The number of those bytes that have arrived on this link.
    Ack(u64),
}

impl FragmentFrame {
    pub(crate) const fn frame_type(&self) -> FrameType {
        match self {
            Self::Data(_) => FrameType::FRAGMENT,
            Self::Ack(_) => FrameType::FRAGMENT_ACK,
        }
    }

    pub(crate) fn encode_body(&self, out: &mut Vec<u8>) -> Result<(), prost::EncodeError> {
        match self {
            Self::Data(data) => proto::Fragment { data: data.to_vec() }.encode(out),
            Self::Ack(received) => proto::FragmentAck { received: *received }.encode(out),
        }
    }

    pub(crate) fn decode_body(kind: FrameType, body: &[u8]) -> Option<Result<Self, BodyError>> {
        Some(match kind {
            FrameType::FRAGMENT => read("Fragment", body, |frame: proto::Fragment| {
                bounded("Fragment", "data", frame.data).map(Self::Data)
            }),
            FrameType::FRAGMENT_ACK => {
                read("FragmentAck", body, |ack: proto::FragmentAck| Ok(Self::Ack(ack.received)))
            }
            _ => return None,
        })
    }
}
