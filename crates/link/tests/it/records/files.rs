//! File frames are matched to the requests that are outstanding.

use core::ops::Range;

use tortalk_link::{Link, LinkError, PeerViolation};
use tortalk_model::FileId;
use tortalk_wire::{ByeReason, FileFrame, FileStopReason, FileWant, Frame};

use super::{bye, up};
use crate::common::raw::RawPeer;
use crate::common::{START, frames, pair, pass};

fn id(file: u8) -> FileId {
    FileId::from_bytes([file; 32])
}

pub(super) fn want(file: u8, pieces: Range<u32>) -> Frame {
    FileFrame::Want(FileWant::new(id(file), pieces, 0).expect("1 to 128 pieces")).into()
}

pub(super) fn piece(file: u8, index: u32) -> Frame {
    let data = vec![index as u8; 65_536].try_into().expect("a piece");
    FileFrame::Piece { file_id: id(file), index, data }.into()
}

pub(super) fn stop(file: u8) -> Frame {
    FileFrame::Stop { file_id: id(file), reason: FileStopReason::Unavailable }.into()
}

pub(super) fn receive(
    link: &mut Link,
    raw: &mut RawPeer,
    frames: &[Frame],
) -> Result<(), LinkError> {
    let stream: Vec<u8> = frames.iter().flat_map(Frame::encode).collect();
    stream.chunks(60_000).try_for_each(|plain| link.receive(&raw.record(plain), START))
}

/// Checks that all frames but the last are delivered, and that the last one closes the link.
#[track_caller]
fn assert_last_closes(mut link: Link, mut raw: RawPeer, sent: &[Frame], reason: PeerViolation) {
    raw.read_records(&link.take_output());
    assert_eq!(receive(&mut link, &mut raw, sent), Err(reason.into()));
    assert!(frames(&mut link) == sent[..sent.len() - 1], "other frames were delivered");
    assert_eq!(raw.read_records(&link.take_output()), [bye(ByeReason::Protocol).encode()]);
}

// req: ATT-15
#[test]
fn answers_in_the_order_of_their_requests_are_delivered_among_other_frames() {
    let (mut a, mut b) = pair();
    let requests = [want(1, 4..6), want(2, 0..3), want(1, 0..1), want(3, 9..10)];
    requests.iter().for_each(|frame| a.send(frame));
    pass(&mut a, &mut b, 9).expect("valid requests");
    assert_eq!(frames(&mut b), requests);
    let answers =
        [piece(1, 4), Frame::Pull, piece(1, 5), piece(2, 0), stop(2), piece(1, 0), stop(3)];
    answers.iter().for_each(|frame| b.send(frame));
    pass(&mut b, &mut a, 9_999).expect("valid answers");
    assert!(frames(&mut a) == answers, "other frames were delivered");
}

// req: ATT-16
#[test]
fn anything_but_the_next_answer_closes_the_link() {
    for answers in [
        vec![piece(1, 5)],
        vec![piece(2, 4)],
        vec![piece(2, 0)],
        vec![stop(2)],
        vec![piece(1, 4), piece(1, 4)],
        vec![piece(1, 4), piece(1, 5), piece(1, 6)],
        vec![piece(1, 4), piece(1, 5), stop(1)],
        vec![stop(1), piece(1, 4)],
        vec![stop(1), piece(2, 0), piece(2, 1)],
        vec![stop(1), stop(2), stop(2)],
        // The peer's own requests do not make room for its answers.
        vec![want(3, 0..1), piece(3, 0)],
    ] {
        let (mut link, raw) = up();
        link.send(&want(1, 4..6));
        link.send(&want(2, 0..1));
        assert_last_closes(link, raw, &answers, PeerViolation::Unrequested);
    }
}

// req: ATT-17
#[test]
fn the_129th_outstanding_piece_closes_the_link() {
    let singles: Vec<_> = (0..129).map(|index| want(1, index..index + 1)).collect();
    for requests in [vec![want(1, 0..128), want(2, 0..1)], singles] {
        let (link, raw) = up();
        assert_last_closes(link, raw, &requests, PeerViolation::TooManyRequests);
    }
}

// req: ATT-17
#[test]
fn each_answer_makes_room_for_as_many_pieces_as_it_ends() {
    for (answer, room) in [(piece(1, 0), 1), (stop(1), 100)] {
        let (mut link, mut raw) = up();
        receive(&mut link, &mut raw, &[want(1, 0..100), want(2, 0..28)]).expect("128 pieces");
        assert_eq!(frames(&mut link).len(), 2);
        link.send(&answer);
        let requests = [want(3, 0..room), want(4, 0..1)];
        assert_last_closes(link, raw, &requests, PeerViolation::TooManyRequests);
    }
}
