//! Links on slow paths, in virtual time (spec/thin-links.md).

use std::collections::VecDeque;
use std::time::Duration;

use tortalk_keys::MailboxSecret;
use tortalk_link::{Link, LinkError, PeerViolation};
use tortalk_model::{FileId, MonoMillis};
use tortalk_wire::{
    FileFrame, FragmentFrame, Frame, FrameDecoder, MailboxProof, Mailboxes, Msg, Ping,
};

use super::files::{piece, receive, stop, want};
use super::up;
use crate::common::raw::{RawPeer, messages};
use crate::common::{START, frames, pair};

const SECOND: Duration = Duration::from_secs(1);
const STEP: Duration = Duration::from_millis(10);
const SENDER: usize = 0;
const RECIPIENT: usize = 1;

/// Two links on a path with a round trip of 600 ms, whose queues have no limit.
struct Path {
    ends: [End; 2],
    kbit: u64,
    now: MonoMillis,
}

struct End {
    link: Link,
    is_paced: bool,
    /// Its packets, each with the time of its arrival.
    queue: VecDeque<(MonoMillis, Vec<u8>)>,
    /// The time at which its last packet has left, in microseconds.
    idle_at_us: u64,
    sent_bytes: usize,
    received: Vec<Frame>,
}

impl Path {
    fn new(kbit: u64, is_paced: [bool; 2]) -> Self {
        let (a, b) = pair();
        let ends = [(a, is_paced[0]), (b, is_paced[1])].map(|(link, is_paced)| {
            let (queue, received) = Default::default();
            End { link, is_paced, queue, idle_at_us: 0, sent_bytes: 0, received }
        });
        let mut path = Self { ends, kbit, now: START };
        path.step().expect("a new link");
        path
    }

    fn step(&mut self) -> Result<(), LinkError> {
        self.now = self.now + STEP;
        let now = self.now;
        for (at, other) in [(0, 1), (1, 0)] {
            while let Some((_, packet)) = self.ends[other].queue.pop_front_if(|it| it.0 <= now) {
                self.ends[at].link.receive(&packet, now)?;
            }
            let end = &mut self.ends[at];
            end.received.extend(frames(&mut end.link));
            end.link.tick(now)?;
            if end.is_paced {
                end.link.pace(now);
            }
            for packet in end.link.take_output().chunks(1448) {
                let sending_us = packet.len() as u64 * 8000 / self.kbit;
                end.idle_at_us = end.idle_at_us.max(now.0 * 1000) + sending_us;
                end.queue.push_back((MonoMillis(end.idle_at_us / 1000 + 300), packet.to_vec()));
                end.sent_bytes += packet.len();
            }
        }
        Ok(())
    }

    fn run_for(&mut self, time: Duration) -> Result<(), LinkError> {
        (0..time.as_millis() / STEP.as_millis()).try_for_each(|_| self.step())
    }

    /// Returns the time until this end has received the frame.
    fn run_until(&mut self, end: usize, frame: &Frame) -> Result<Duration, LinkError> {
        let start = self.now;
        while !self.ends[end].received.contains(frame) {
            assert!(self.now < start + 600 * SECOND, "the frame does not arrive");
            self.step()?;
        }
        Ok(self.now.since(start))
    }

    /// Requests these pieces of file 1, and queues all of them at the sender.
    fn start_file(&mut self, pieces: std::ops::Range<u32>) -> Vec<Frame> {
        let request = want(1, pieces.clone());
        self.ends[RECIPIENT].link.send(&request);
        self.run_until(SENDER, &request).expect("a valid request");
        let pieces = Vec::from_iter(pieces.map(|index| piece(1, index)));
        pieces.iter().for_each(|piece| self.ends[SENDER].link.send(piece));
        pieces
    }
}

fn text() -> Frame {
    let (stamp, envelope) = (Vec::new().try_into(), vec![7; 1481].try_into());
    Frame::Msg(Msg { ttl: 0, stamp: stamp.expect("none"), envelope: envelope.expect("a text") })
}

fn fragment(data: &[u8]) -> Frame {
    Frame::Fragment(FragmentFrame::Data(data.to_vec().try_into().expect("1 to 16,384 bytes")))
}

const fn ack(received: u64) -> Frame {
    Frame::Fragment(FragmentFrame::Ack(received))
}

/// A piece of file 1 with this many bytes before its zeros.
fn padded(index: u32, len: usize) -> Frame {
    let mut data = vec![9; len];
    data.resize(65_536, 0);
    let data = data.try_into().expect("a piece");
    FileFrame::Piece { file_id: FileId::from_bytes([1; 32]), index, data }.into()
}

fn paced() -> (Link, RawPeer) {
    let (mut link, raw) = up();
    link.pace(START);
    (link, raw)
}

/// Returns the frames that the link sends at this time.
fn output(link: &mut Link, raw: &mut RawPeer, now: MonoMillis) -> Vec<Frame> {
    link.pace(now);
    let (stream, mut decoder) =
        (raw.read_records(&link.take_output()).concat(), FrameDecoder::new());
    let mut rest = &stream[..];
    std::iter::from_fn(|| decoder.next(&mut rest).expect("valid frames")).collect()
}

/// Returns a link that has been asked for pieces 1 and 2 in fragments, and has queued them.
fn serving() -> (Link, RawPeer) {
    let (mut link, mut raw) = paced();
    let Frame::File(FileFrame::Want(request)) = want(1, 1..3) else { unreachable!() };
    let request = FileFrame::Want(request.taking_fragments(true)).into();
    receive(&mut link, &mut raw, &[request]).expect("a valid request");
    [1, 2].iter().for_each(|index| link.send(&piece(1, *index)));
    (link, raw)
}

/// Returns the seconds at which an idle link pings a peer who answers at once.
fn ping_times(link: &mut Link, raw: &mut RawPeer, count: usize) -> Vec<u64> {
    let ping = |_| {
        let now = link.next_deadline().expect("the link is up");
        link.tick(now).expect("the link is alive");
        let [Frame::Ping(Ping { nonce })] = output(link, raw, now)[..] else { panic!("no ping") };
        let pong = Frame::Pong(tortalk_wire::Pong { nonce });
        link.receive(&raw.record(&pong.encode()), now).expect("a valid pong");
        now.since(START).as_secs()
    };
    (0..count).map(ping).collect()
}

// req: THN-03, THN-06
#[test]
fn a_text_overtakes_a_piece_and_the_path_stays_full() {
    let mut path = Path::new(10, [true; 2]);
    let pieces = path.start_file(1..4);
    let start = path.now;
    path.run_for(20 * SECOND).unwrap();
    path.ends[SENDER].link.send(&text());
    let delay = path.run_until(RECIPIENT, &text()).unwrap();
    assert!(delay < 10 * SECOND, "{delay:?}");
    path.run_until(RECIPIENT, &pieces[2]).unwrap();
    assert!(path.ends[RECIPIENT].received == [vec![text()], pieces].concat());
    // The pieces and the text alone take 158.5 s.
    assert!(path.now.since(start) < 165 * SECOND, "{:?}", path.now.since(start));
}

// req: THN-01
#[test]
fn a_recipient_keeps_the_link_of_an_unpaced_sender_alive() {
    for (is_paced, expected) in [(true, Ok(())), (false, Err(LinkError::Dead))] {
        let mut path = Path::new(10, [false, is_paced]);
        let pieces = path.start_file(1..4);
        assert_eq!(path.run_until(RECIPIENT, &pieces[2]).map(|_| ()), expected);
    }
}

// req: THN-02
#[test]
fn a_peer_that_has_not_asked_for_fragments_gets_whole_pieces() {
    let mut path = Path::new(1000, [true, false]);
    let pieces = path.start_file(0..3);
    path.run_until(RECIPIENT, &pieces[2]).unwrap();
    assert!(path.ends[RECIPIENT].received == pieces);
}

// req: THN-02, THN-06
#[test]
fn only_acknowledgements_open_the_window_and_other_frames_do_not_wait() {
    let (mut link, mut raw) = serving();
    let stream = piece(1, 1).encode();
    let parts = Vec::from_iter(stream[..5440].chunks(1360).map(fragment));
    assert_eq!(output(&mut link, &mut raw, START), parts);
    link.send(&Frame::Pull);
    assert_eq!(output(&mut link, &mut raw, START + 5 * SECOND), [Frame::Pull]);
    link.receive(&raw.record(&ack(1360).encode()), START + 5 * SECOND).unwrap();
    // The acknowledged bytes leave the window and also widen it.
    assert_eq!(output(&mut link, &mut raw, START + 5 * SECOND), [fragment(&stream[5440..7140])]);
}

// req: THN-06
#[test]
fn a_fast_path_changes_to_whole_pieces_in_order() {
    let mut path = Path::new(100_000, [true; 2]);
    let pieces = path.start_file(1..9);
    assert!(path.ends[SENDER].link.withheld_bytes() > 0);
    let time = path.run_until(RECIPIENT, &pieces[7]).unwrap();
    assert!(time < 5 * SECOND, "{time:?}");
    let more = path.start_file(9..12);
    assert_eq!(path.ends[SENDER].link.withheld_bytes(), 0);
    path.run_until(RECIPIENT, &more[2]).unwrap();
    assert!(path.ends[RECIPIENT].received == [pieces, more].concat());
}

// req: THN-03
#[test]
fn one_acknowledgement_counts_all_fragments_of_the_link() {
    let (mut link, mut raw) = paced();
    link.send(&want(1, 0..1));
    output(&mut link, &mut raw, START);
    let stream = stop(1).encode();
    receive(&mut link, &mut raw, &[fragment(&stream[..1]), fragment(&stream[1..9])]).unwrap();
    assert_eq!(output(&mut link, &mut raw, START), [ack(9)]);
    assert_eq!((output(&mut link, &mut raw, START), frames(&mut link)), (vec![], vec![]));
    receive(&mut link, &mut raw, &[fragment(&stream[9..])]).unwrap();
    assert_eq!(output(&mut link, &mut raw, START), [ack(stream.len() as u64)]);
    assert_eq!(frames(&mut link), [stop(1)]);
}

// req: THN-04
#[test]
fn fragments_with_anything_but_requested_answers_close_the_link() {
    let (mut link, mut raw) = paced();
    let unrequested = Err(PeerViolation::Unrequested.into());
    assert_eq!(receive(&mut link, &mut raw, &[fragment(&[0])]), unrequested);
    for inner in [Frame::Pull, want(1, 0..1), fragment(&[0]), stop(2)] {
        let (mut link, mut raw) = paced();
        link.send(&want(1, 0..1));
        assert_eq!(receive(&mut link, &mut raw, &[fragment(&inner.encode())]), unrequested);
        assert_eq!(frames(&mut link), []);
    }
}

// req: THN-05
#[test]
fn acknowledging_more_than_was_sent_closes_the_link() {
    for (received, expected) in [(5440, Ok(())), (5441, Err(PeerViolation::Unrequested.into()))] {
        let (mut link, mut raw) = serving();
        output(&mut link, &mut raw, START);
        assert_eq!(receive(&mut link, &mut raw, &[ack(received)]), expected);
    }
}

// req: THN-12
#[test]
fn only_a_short_first_page_loses_its_zeros() {
    for (index, len, is_short) in
        [(0, 0, true), (0, 128, true), (0, 32_768, true), (0, 32_769, false), (1, 128, false)]
    {
        let (mut path, request) = (Path::new(1000, [true; 2]), want(1, index..index + 1));
        path.ends[RECIPIENT].link.send(&request);
        path.run_until(SENDER, &request).unwrap();
        path.ends[SENDER].link.send(&padded(index, len));
        path.run_until(RECIPIENT, &padded(index, len)).unwrap();
        let expected = if is_short { len } else { 65_536 };
        let sent = path.ends[SENDER].sent_bytes;
        assert!((expected..expected + 1000).contains(&sent), "{sent} bytes for {index}, {len}");
    }
}

// req: THN-12
#[test]
fn any_other_short_piece_closes_the_link() {
    let page = padded(0, 128).encode_for_fragments();
    // The same frame with the field `index` set to 1.
    let mut chunk = [&page[..], &[2 << 3, 1]].concat();
    chunk[3] += 2;
    for (index, plain) in [(0, page), (1, fragment(&chunk).encode())] {
        let (mut link, mut raw) = paced();
        link.send(&want(1, index..index + 1));
        let result = link.receive(&raw.record(&plain), START);
        assert!(matches!(result, Err(LinkError::Frame(_))), "{result:?}");
    }
}

// req: THN-07
#[test]
fn records_are_short_until_a_whole_piece_is_sent() {
    let (mut link, mut raw) = paced();
    let longest = |link: &mut Link| messages(&link.take_output()).iter().map(Vec::len).max();
    (0..10).for_each(|_| link.send(&text()));
    assert_eq!(longest(&mut link), Some(4096 + 16));
    receive(&mut link, &mut raw, &[want(1, 0..1)]).unwrap();
    link.send(&piece(1, 0));
    assert!(longest(&mut link) > Some(16_000));
}

// req: THN-08
#[test]
fn idle_strangers_ping_every_two_minutes_and_still_notice_a_dead_link() {
    let (mut link, mut raw) = paced();
    assert_eq!(ping_times(&mut link, &mut raw, 5), [15, 45, 105, 225, 345]);
    assert_eq!(link.tick(START + (345 + 149) * SECOND), Ok(()));
    assert_eq!(link.tick(START + (345 + 150) * SECOND), Err(LinkError::Dead));
}

// req: THN-08
#[test]
fn content_in_either_direction_restores_the_short_interval() {
    for is_sent in [true, false] {
        let (mut link, mut raw) = paced();
        assert_eq!(ping_times(&mut link, &mut raw, 2), [15, 45]);
        let now = START + 50 * SECOND;
        link.pace(now);
        if is_sent {
            link.send(&Frame::Pull);
        } else {
            link.receive(&raw.record(&Frame::Pull.encode()), now).unwrap();
        }
        assert_eq!(link.next_deadline(), Some(now + 15 * SECOND));
        assert_eq!(link.tick(now + 45 * SECOND), Err(LinkError::Dead));
    }
}

// req: THN-08
#[test]
fn contacts_keep_the_short_interval() {
    let proof = |seed| MailboxProof {
        mailbox: MailboxSecret::from_seed([seed; 32]).public(),
        signature: [0; 64],
    };
    let proofs = Frame::Mailboxes(Mailboxes::new(vec![proof(1), proof(2)]).unwrap());
    for is_sent in [true, false] {
        let (mut link, mut raw) = paced();
        if is_sent {
            link.send(&proofs);
            output(&mut link, &mut raw, START);
        } else {
            receive(&mut link, &mut raw, std::slice::from_ref(&proofs)).unwrap();
        }
        assert_eq!(ping_times(&mut link, &mut raw, 3), [15, 30, 45]);
    }
}

// req: THN-08
#[test]
fn an_idle_link_stays_up_whichever_end_is_paced() {
    let sent = [[true, true], [true, false], [false, true]].map(|is_paced| {
        let mut path = Path::new(10, is_paced);
        path.run_for(900 * SECOND).unwrap();
        path.ends[0].sent_bytes + path.ends[1].sent_bytes
    });
    assert!(sent[0] < sent[1], "{sent:?}");
}

// req: THN-08
#[test]
fn only_one_end_of_an_idle_link_pings() {
    let mut path = Path::new(10, [true; 2]);
    path.run_for(300 * SECOND).unwrap();
    let before = path.ends.each_ref().map(|end| end.sent_bytes);
    path.run_for(600 * SECOND).unwrap();
    for (end, before) in path.ends.iter().zip(before) {
        // Five or six pings, or pongs, of 26 bytes.
        assert!(matches!(end.sent_bytes - before, 130 | 156), "{}", end.sent_bytes - before);
    }
}
