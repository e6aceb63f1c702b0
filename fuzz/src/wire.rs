//! Beacons, frames and WebSocket messages.

use tortalk_model::limits::{BEACON_BYTES_MAX, BEACON_PORT_MIN, FRAME_BYTES_MAX};
use tortalk_rpc::admission::{decode_metadata, encode_metadata};
use tortalk_wire::call::{CALL_MESSAGE_BYTES_MAX, CallMessage};
use tortalk_wire::gateway::{DATA_BYTES_MAX, GatewayMessage};
use tortalk_wire::{Beacon, Frame, FrameDecoder, FrameError, FrameType};

/// Checks that an accepted datagram is within its limits and round-trips.
pub fn beacon(bytes: &[u8]) {
    let Ok(beacon) = Beacon::decode(bytes) else { return };
    assert!(bytes.len() <= BEACON_BYTES_MAX && beacon.port >= BEACON_PORT_MIN);
    assert!(beacon.version != 0);
    assert_eq!(Beacon::decode(&beacon.encode()), Ok(beacon));
}

/// The first byte selects the chunk size, which must not affect frames or errors. Also checks that
/// each frame round-trips.
pub fn frame(bytes: &[u8]) {
    let Some((&cut, stream)) = bytes.split_first() else { return };
    let whole = decode(&[stream]);
    let pieces: Vec<&[u8]> = stream.chunks(usize::from(cut) + 1).collect();
    assert_eq!(whole, decode(&pieces), "the cuts show");
    whole.0.iter().for_each(check_round_trip);
}

/// The first byte selects the type; the rest is the body.
pub fn frame_body(bytes: &[u8]) {
    let Some((&kind, body)) = bytes.split_first() else { return };
    let kinds = frame_types();
    let kind = kinds[usize::from(kind) % kinds.len()];
    let length = u32::try_from(2 + body.len()).unwrap_or(u32::MAX);
    let stream = [&length.to_be_bytes(), &kind.0.to_be_bytes()[..], body].concat();
    let (frames, error) = decode(&[&stream]);
    assert_eq!(frames.len() + usize::from(error.is_some()), 1, "one frame or one fault");
    for frame in &frames {
        assert_eq!(frame.frame_type(), kind);
        check_round_trip(frame);
    }
}

/// Returns the types among which the first byte of [`frame_body`] selects.
pub fn frame_types() -> Vec<FrameType> {
    let all = FrameType::ALL.into_iter().chain(FrameType::FILES).chain(FrameType::FRAGMENTS);
    all.map(|(kind, _)| kind).chain([FrameType::CALL]).collect()
}

/// Decodes a stream that arrives in these pieces. Returns its frames and the error that ended it,
/// if any.
pub(crate) fn decode(pieces: &[&[u8]]) -> (Vec<Frame>, Option<FrameError>) {
    let mut decoder = FrameDecoder::new();
    let mut frames = Vec::new();
    for mut piece in pieces.iter().copied() {
        loop {
            match decoder.next(&mut piece) {
                Ok(Some(frame)) => frames.push(frame),
                Ok(None) => break assert!(piece.is_empty(), "bytes were left"),
                Err(error) => {
                    assert_eq!(decoder.next(&mut &[0][..]), Err(error), "a fault does not last");
                    return (frames, Some(error));
                }
            }
        }
    }
    (frames, None)
}

fn check_round_trip(frame: &Frame) {
    let bytes = frame.encode();
    assert!(bytes.len() <= 4 + FRAME_BYTES_MAX, "a frame over the limit was accepted");
    let (again, error) = decode(&[&bytes]);
    assert_eq!((again, error), (vec![frame.clone()], None), "a frame does not survive its bytes");
    assert_eq!(reencode(&bytes), bytes);
}

fn reencode(bytes: &[u8]) -> Vec<u8> {
    decode(&[bytes]).0.iter().flat_map(Frame::encode).collect()
}

/// A message between a page and its gateway. A known one encodes to what it means.
pub fn gateway_message(bytes: &[u8]) {
    let Ok(message) = GatewayMessage::parse(bytes) else { return };
    assert_eq!(GatewayMessage::parse(&message.to_bytes()), Ok(message));
    if message != GatewayMessage::Unknown {
        assert!(message.to_bytes().len() == bytes.len() && bytes.len() <= 5 + DATA_BYTES_MAX);
    }
}

/// A message of a relay's WebSocket binding. A known one has exactly one encoding.
pub fn call_message(bytes: &[u8]) {
    let Ok(message) = CallMessage::parse(bytes) else { return };
    if let CallMessage::Metadata(_, lines) = message {
        let known = encode_metadata(decode_metadata(lines));
        assert_eq!(encode_metadata(decode_metadata(&known)), known);
    }
    if message != CallMessage::Unknown {
        assert!(message.to_bytes() == bytes && bytes.len() <= 5 + CALL_MESSAGE_BYTES_MAX);
    }
}
