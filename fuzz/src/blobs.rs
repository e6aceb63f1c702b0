//! The inputs of the blob service and its client.

use prost::Message;
use tortalk_relay::blobs::DiskStorage;
use tortalk_relay::rules::preface::{Preface, parse_preface};
use tortalk_rpc::blobs::{
    BlobId, DropToken, GetAnswer, GetBlob, PIECE_BYTES, PIECES_MAX, PieceSet, PutAnswer, PutStep,
};
use tortalk_rpc::v1;

/// The first byte selects the message. Checks that an accepted one round-trips, and its limits.
pub fn message(bytes: &[u8]) {
    let Some((&kind, bytes)) = bytes.split_first() else { return };
    match kind % 5 {
        0 => match round_trip::<v1::PutBlobRequest, PutStep>(bytes) {
            Some(PutStep::Open(open)) => assert!(open.count > 0),
            Some(PutStep::Piece(piece)) => assert_eq!(piece.data().len(), PIECE_BYTES),
            _ => {}
        },
        1 => {
            if let Some(PutAnswer::Opened { held, .. }) =
                round_trip::<v1::PutBlobResponse, _>(bytes)
            {
                check_set(&held);
            }
        }
        2 => {
            if let Some(get) = round_trip::<v1::GetBlobRequest, GetBlob>(bytes) {
                check_set(&get.wanted);
            }
        }
        3 => drop(round_trip::<v1::GetBlobResponse, GetAnswer>(bytes)),
        _ => drop(v1::DropBlobRequest::decode(bytes).map(DropToken::try_from)),
    }
}

/// Checks that an accepted record lists only pieces that the blob has.
pub fn record(bytes: &[u8]) {
    let Ok(record) = DiskStorage::read_record(BlobId::from_bytes([1; 32]), bytes) else { return };
    assert!((1..=PIECES_MAX).contains(&record.count) && record.held.end() <= record.count);
    check_set(&record.held);
}

/// Checks that 256 bytes always give a result, and that later bytes never change one.
pub fn preface(bytes: &[u8]) {
    let result = parse_preface(bytes);
    assert!(bytes.len() < 256 || result != Preface::Incomplete);
    for end in 0..bytes.len().min(256) {
        assert!([Preface::Incomplete, result].contains(&parse_preface(&bytes[..end])));
    }
}

fn check_set(set: &PieceSet) {
    assert!(set.len() <= set.end() && set.end() <= PIECES_MAX);
    assert_eq!(&PieceSet::from_ranges(set.ranges()), set);
}

/// Compares encodings, because messages that hold a secret cannot be compared.
pub(crate) fn round_trip<P, T>(bytes: &[u8]) -> Option<T>
where
    P: Message + Default + From<T>,
    T: TryFrom<P> + Clone,
{
    let parse = |bytes: &[u8]| T::try_from(P::decode(bytes).ok()?).ok();
    let read = parse(bytes)?;
    let written = P::from(read.clone()).encode_to_vec();
    let again = parse(&written).expect("what was written is accepted");
    assert_eq!(P::from(again).encode_to_vec(), written);
    Some(read)
}
