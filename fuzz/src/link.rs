//! Links: the handshake and the records after it.

use std::collections::VecDeque;
use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_keys::fuzzing::with_any_signature;
use tortalk_link::{Link, LinkEvent, LinkSelf, Role};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::files::{OUTSTANDING_PIECES_MAX, PIECE_BYTES};
use tortalk_model::limits::{AUTH_TIMEOUT, UNAUTHENTICATED_BYTES_MAX, VERSIONS_MAX};
use tortalk_model::{DeviceId, FileId, InstanceId, MonoMillis};
use tortalk_wire::{FileFrame, FileStopReason, FileWant, FragmentFrame, Frame};

use crate::wire;

/// Checks that an accepted version list round-trips, ignoring trailing bytes.
pub fn versions(bytes: &[u8]) {
    let Some((versions, again)) = tortalk_link::fuzzing::versions(bytes) else { return };
    assert!((1..=VERSIONS_MAX).contains(&versions.len()));
    assert!(bytes.starts_with(&again));
}

/// The first byte selects the role and the chunk size. Checks that no peer is admitted without
/// proving a key, that no frame is delivered before that, and that the buffering and output an
/// unauthenticated peer can cause are bounded.
pub fn link(bytes: &[u8]) {
    with_any_signature(|| hostile(bytes));
}

fn hostile(bytes: &[u8]) {
    let Some((&choice, stream)) = bytes.split_first() else { return };
    let mut link = end(1, choice & 1 == 0);
    let mut said = link.take_output().len();
    let mut now = MonoMillis(0);
    let (mut heard, mut admitted) = (0, false);
    for piece in stream.chunks(usize::from(choice >> 1) * 4 + 1) {
        now = MonoMillis(now.0 + 1);
        link.pace(now);
        let result = link.receive(piece, now);
        while let Some(event) = link.next_event() {
            match event {
                LinkEvent::Authenticated(peer) => {
                    assert_eq!(link.peer(), Some(&peer));
                    assert!(!core::mem::replace(&mut admitted, true), "authenticated twice");
                    link.admit();
                }
                LinkEvent::Frame(_) => assert!(admitted, "a stranger was heard"),
            }
        }
        heard += piece.len();
        said += drain_output(&mut link);
        if !admitted {
            assert!(said <= UNAUTHENTICATED_BYTES_MAX, "a stranger is told too much");
            let ended = result.is_err();
            // A hybrid initiator's key follows its `Auth`.
            let allowed =
                UNAUTHENTICATED_BYTES_MAX + 2 + tortalk_model::limits::SUITE_1_PUBLIC_BYTES + 16;
            assert!(ended || heard <= allowed, "a stranger may say too much");
        }
        if result.is_err() {
            assert!(link.receive(&[0], now).is_err(), "a link goes on after its end");
            return assert!(link.next_deadline().is_none());
        }
    }
}

/// Checks that an authenticated peer's frames match those of the plain decoder, up to the first
/// that ends the link. The link is paced if the first byte is odd.
pub fn records(bytes: &[u8]) {
    let Some((&cut, plain)) = bytes.split_first() else { return };
    let (mut us, mut they) = pair();
    let now = MonoMillis(0);
    let mut heard = Vec::new();
    let mut ended = false;
    for piece in plain.chunks(usize::from(cut) * 64 + 1) {
        if cut & 1 == 1 {
            us.pace(now);
        }
        ended = us.receive(&record(piece), now).is_err();
        while let Some(event) = us.next_event() {
            match event {
                LinkEvent::Frame(frame) => heard.push(frame),
                LinkEvent::Authenticated(_) => panic!("authenticated twice"),
            }
        }
        if ended {
            break;
        }
    }
    let said = us.take_output();
    they.receive(&said, now).expect("what we say is always right");
    let (frames, error) = wire::decode(&[plain]);
    let own = |frame: &Frame| matches!(frame, Frame::Ping(_) | Frame::Pong(_) | Frame::Fragment(_));
    // We have requested nothing, and answer nothing.
    let mut outstanding = 0;
    let violation = frames.iter().position(|frame| match frame {
        Frame::File(FileFrame::Want(want)) => {
            outstanding += want.pieces().len();
            outstanding > OUTSTANDING_PIECES_MAX as usize
        }
        Frame::Fragment(fragment) => *fragment != FragmentFrame::Ack(0),
        other => matches!(other, Frame::Auth(_) | Frame::File(_) | Frame::Pool(_)),
    });
    let valid = &frames[..violation.unwrap_or(frames.len())];
    let bye = valid.iter().position(|frame| matches!(frame, Frame::Bye(_)));
    let mut expected = valid[..bye.map_or(valid.len(), |at| at + 1)].to_vec();
    expected.retain(|frame| !own(frame));
    for frame in &mut expected {
        if let Frame::File(FileFrame::Want(want)) = frame {
            *want = want.clone().taking_fragments(false);
        }
    }
    assert_eq!(heard, expected);
    let is_faulty = error.is_some() || violation.is_some();
    assert!(ended || bye.is_some() || !is_faulty, "a fault was passed over");
}

/// Each three bytes are a request of ours or an answer of the peer, which are too large for
/// [`records`] to find. Checks that exactly the next outstanding answer is accepted.
pub fn file_requests(bytes: &[u8]) {
    let (mut us, _) = pair();
    // One entry for each piece: the number of its request, its file and its index.
    let mut outstanding = VecDeque::new();
    for (request, &[kind, index, count]) in bytes.as_chunks().0.iter().take(200).enumerate() {
        let (file_id, index) = (FileId::from_bytes([kind / 3 % 2; 32]), u32::from(index));
        let answer = match kind % 3 {
            0 => {
                let room = OUTSTANDING_PIECES_MAX - outstanding.len() as u32;
                let pieces = index..index + room.min(count.into());
                if let Some(want) = FileWant::new(file_id, pieces.clone(), 0) {
                    us.send(&FileFrame::Want(want).into());
                    outstanding.extend(pieces.map(|index| (request, file_id, index)));
                }
                continue;
            }
            1 => {
                let data = vec![count; PIECE_BYTES].try_into().expect("a piece");
                FileFrame::Piece { file_id, index, data }
            }
            _ => FileFrame::Stop { file_id, reason: FileStopReason::Unavailable },
        };
        let is_stop = matches!(answer, FileFrame::Stop { .. });
        let next = outstanding
            .pop_front()
            .filter(|next| next.1 == file_id && (is_stop || next.2 == index));
        let answer = Frame::File(answer);
        let records = answer.encode().chunks(60_000).map(record).collect::<Vec<_>>().concat();
        let result = us.receive(&records, MonoMillis(0));
        let Some((answered, ..)) = next else {
            return assert!(result.is_err() && us.next_event().is_none(), "it was not requested");
        };
        assert!(matches!(us.next_event(), Some(LinkEvent::Frame(frame)) if frame == answer));
        outstanding.retain(|(request, ..)| !is_stop || *request != answered);
    }
}

/// A record is a length, the plaintext and a tag that is not checked under fuzzing.
fn record(plain: &[u8]) -> Vec<u8> {
    let length = u16::try_from(plain.len() + 16).expect("a short piece").to_be_bytes();
    [&length, plain, &[0; 16]].concat()
}

/// Returns two endpoints that have completed the handshake.
pub(crate) fn pair() -> (Link, Link) {
    let (mut us, mut they) = (end(1, true), end(2, false));
    let now = MonoMillis(0);
    for _ in 0..3 {
        they.receive(&us.take_output(), now).expect("an honest peer");
        they.admit();
        us.receive(&they.take_output(), now).expect("an honest peer");
    }
    assert!(us.next_event().is_some() && they.next_event().is_some(), "both are through");
    (us, they)
}

/// Drains a link's output as its owner would, checks the announced length, and returns it.
fn drain_output(link: &mut Link) -> usize {
    let announced = link.output_len();
    let output = link.take_output();
    assert_eq!(output.len(), announced, "the length of the output was announced wrongly");
    output.len()
}

fn end(seed: u8, dials: bool) -> Link {
    thread_local! {
        static SECRETS: [Arc<IdentitySecret>; 3] =
            [0, 1, 2].map(|seed| Arc::new(IdentitySecret::from_seed([seed; 32])));
    }
    let me = LinkSelf {
        identity: SECRETS.with(|secrets| Arc::clone(&secrets[usize::from(seed)])),
        device_id: DeviceId::from_bytes([seed; 8]),
        instance_id: InstanceId::from_bytes([seed; 16]),
    };
    let (now, entropy) = (MonoMillis(0), &mut ConstantEntropy(seed));
    // The second end offers only version 1, which saves `pair` the time for X-Wing.
    match (seed, dials) {
        (2, _) => Link::responder(me, AUTH_TIMEOUT, now, entropy),
        (_, true) => Link::hybrid(Role::Initiator, me, AUTH_TIMEOUT, now, entropy),
        (_, false) => Link::hybrid(Role::Responder, me, AUTH_TIMEOUT, now, entropy),
    }
}

pub(crate) struct ConstantEntropy(pub(crate) u8);

impl Entropy for ConstantEntropy {
    fn fill(&mut self, out: &mut [u8]) {
        out.fill(self.0);
    }
}

/// Returns honest conversations, as seed inputs.
pub fn conversations() -> Vec<Vec<u8>> {
    let now = MonoMillis(0);
    let (mut us, mut they) = (end(1, true), end(0, false));
    let mut said = [vec![0xfe], vec![0xff]];
    for round in 0..4 {
        let ours = us.take_output();
        they.receive(&ours, now).expect("an honest peer");
        they.admit();
        said[1].extend(ours);
        let theirs = they.take_output();
        us.receive(&theirs, now).expect("an honest peer");
        said[0].extend(theirs);
        if round == 2 {
            us.send(&Frame::Pull);
            they.send(&Frame::End);
        }
    }
    said.into()
}
