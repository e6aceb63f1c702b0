use tortalk_keys::IdentitySecret;
use tortalk_link::LinkSelf;
use tortalk_model::limits::{AUTH_TIMEOUT, LINK_DEAD_AFTER, LINK_LIFE_MAX};
use tortalk_model::{DeviceId, InstanceId};
use tortalk_testkit::Seeded;
use tortalk_wire::Ping;

use super::*;

const START: MonoMillis = MonoMillis(1_000);
const MILLISECOND: Duration = Duration::from_millis(1);

fn pair() -> (Connection, Connection) {
    let me = |number| LinkSelf {
        identity: IdentitySecret::from_seed([number; 32]).into(),
        device_id: DeviceId::from_bytes([number; 8]),
        instance_id: InstanceId::from_bytes([number; 16]),
    };
    let mut entropy = Seeded::new(1);
    let initiator = Link::initiator(me(1), AUTH_TIMEOUT, START, &mut entropy);
    let responder = Link::responder(me(2), AUTH_TIMEOUT, START, &mut entropy);
    (Connection::new(initiator, STALL_TIMEOUT), Connection::new(responder, STALL_TIMEOUT))
}

fn deliver(from: &mut Connection, to: &mut Connection, now: MonoMillis) {
    to.receive(&from.take_output(), now).expect("valid bytes");
}

/// A pair whose responder has authenticated the initiator, but has not admitted it.
fn awaiting_admission() -> (Connection, Connection) {
    let (mut initiator, mut responder) = pair();
    deliver(&mut initiator, &mut responder, START);
    deliver(&mut responder, &mut initiator, START);
    assert!(responder.take_peer().is_none());
    deliver(&mut initiator, &mut responder, START);
    assert!(responder.take_frames().is_none());
    assert!(responder.take_peer().is_some());
    (initiator, responder)
}

fn linked() -> (Connection, Connection) {
    let (mut initiator, mut responder) = awaiting_admission();
    responder.admit(&[], START).expect("no early bytes");
    deliver(&mut responder, &mut initiator, START);
    assert!(initiator.take_peer().is_some());
    (initiator, responder)
}

fn card(len: usize) -> Frame {
    let card = tortalk_wire::CardBytes::try_from(&vec![7; len][..]).expect("within the limit");
    Frame::Card(tortalk_wire::Card { card })
}

// req: LNK-32
#[test]
fn a_byte_that_waits_at_admission_is_a_fault_and_gets_no_auth() {
    let (_, mut responder) = awaiting_admission();
    let reason = responder.admit(&[0], START).expect_err("an early byte");
    assert!(reason.is_peer_fault());
    assert!(responder.take_output().is_empty());
    assert_eq!(responder.poll(START), Err(CloseReason::Ended));
}

#[test]
fn a_handshake_times_out_without_a_flush() {
    let (_, mut responder) = pair();
    let deadline = responder.poll(START).expect("it is open");
    assert_eq!(deadline, START + AUTH_TIMEOUT);
    let reason = responder.tick(deadline).expect_err("a timeout");
    assert_eq!(reason, CloseReason::TimedOut(LinkError::Timeout));
    assert!(!reason.allows_flush() && !reason.is_peer_fault());
}

#[test]
fn partial_writes_lose_nothing_and_received_bytes_are_counted_once() {
    let (mut sender, mut receiver) = linked();
    sender.send(&card(200));
    sender.poll(START).expect("it is open");
    let first = sender.output()[..10].to_vec();
    sender.advance(first.len(), START);
    receiver.receive(&first, START).expect("valid bytes");
    assert!(receiver.take_frames().is_none());
    sender.send(&card(201));
    deliver(&mut sender, &mut receiver, START);
    assert_eq!(receiver.take_frames().expect("frames").frames, [card(200), card(201)]);

    sender.send(&card(202));
    let bytes = sender.take_output();
    for part in bytes.chunks(100) {
        receiver.receive(part, START).expect("valid bytes");
    }
    assert_eq!(receiver.take_frames().expect("a frame").bytes, bytes.len());
}

#[test]
fn the_stall_timeout_runs_from_the_last_write() {
    let (mut sender, _) = linked();
    sender.send(&Frame::Ping(Ping { nonce: 1 }));
    sender.poll(START).expect("it is open");
    sender.advance(1, START + MILLISECOND);
    assert_eq!(sender.tick(START + STALL_TIMEOUT), Ok(()));
    let deadline = sender.poll(START + STALL_TIMEOUT).expect("it is open");
    assert_eq!(deadline, START + MILLISECOND + STALL_TIMEOUT);
    assert_eq!(sender.tick(deadline), Err(CloseReason::Stalled));
}

#[test]
fn a_connection_without_pending_output_does_not_stall() {
    let (mut sender, _) = linked();
    sender.send(&card(200));
    sender.poll(START).expect("it is open");
    sender.advance(sender.output().len(), START);
    assert_eq!(sender.tick(START + STALL_TIMEOUT), Ok(()));
    assert_eq!(sender.tick(START + LINK_DEAD_AFTER), Err(CloseReason::TimedOut(LinkError::Dead)));
}

#[test]
fn pending_output_is_bounded() {
    let (mut sender, _) = linked();
    let frame = card(1_000);
    let mut queued = 0;
    let reason = loop {
        sender.send(&frame);
        queued += 1_000;
        assert!(queued <= OUTPUT_BYTES_MAX, "the bound is not enforced");
        if let Err(reason) = sender.poll(START) {
            break reason;
        }
    };
    assert_eq!(reason, CloseReason::Stalled);
    assert!(queued > OUTPUT_BYTES_MAX / 100 * 98, "closed after {queued} bytes");
}

// req: LNK-50
#[test]
fn a_link_says_bye_at_its_maximum_age() {
    let (mut old, mut peer) = linked();
    let now = START + LINK_LIFE_MAX;
    peer.send(&card(200));
    deliver(&mut peer, &mut old, now);
    assert_eq!(old.tick(now), Err(CloseReason::Aged));
    assert!(CloseReason::Aged.allows_flush());
    deliver(&mut old, &mut peer, now);
    let bye = Frame::Bye(Bye { reason: ByeReason::Age });
    assert_eq!(peer.take_frames().expect("a frame").frames, [bye]);
}

/// Returns the first byte of each packet of a call that has arrived.
fn call_data(receiver: &mut Connection) -> Vec<u8> {
    assert!(receiver.take_frames().is_none(), "the packets of calls bypass the engine");
    receiver.take_call_data().map(|data| data[0]).collect()
}

#[test]
fn a_congested_link_drops_the_packets_of_a_call() {
    let (mut sender, mut receiver) = linked();
    let late = START + Duration::from_millis(400);
    sender.send_call_data(vec![1], START);
    sender.poll(START).expect("it is open");
    sender.send_call_data(vec![2], MonoMillis(late.0 - 1));
    sender.send_call_data(vec![3], late);
    deliver(&mut sender, &mut receiver, late);
    sender.send_call_data(vec![4], late);
    deliver(&mut sender, &mut receiver, late);
    assert_eq!(call_data(&mut receiver), [1, 2, 4]);
}

#[test]
fn only_the_newest_packets_of_a_burst_are_kept() {
    let (mut sender, mut receiver) = linked();
    (0..100).for_each(|number| sender.send_call_data(vec![number], START));
    deliver(&mut sender, &mut receiver, START);
    assert_eq!(call_data(&mut receiver), Vec::from_iter(36..100));
}
