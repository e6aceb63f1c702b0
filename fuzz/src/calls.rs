//! The packets of a voice call, and the callee's state machine.

use tortalk_api::protocol::Request;
use tortalk_call::keys::{Join, OfferSecret};
use tortalk_call::packet::{Arrival, Packet, Session, State};
use tortalk_call::{Action, Order, Peer, Reach, Report, Route, Setup, Switchboard};
use tortalk_keys::IdentitySecret;
use tortalk_keys::fuzzing::with_any_signature;
use tortalk_model::{IdentityKey, MailboxKey, MessageId, MonoMillis};

use crate::link::ConstantEntropy;

/// A frame of sound, in base64.
const SOUND: &str =
    "WlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpaWlpa";

/// Checks the input as a join, as a packet and as the plaintext of one.
pub fn call_packet(bytes: &[u8]) {
    let session = |ours, theirs| Session::new([ours; 32].into(), [theirs; 32].into());
    let (mut sender, mut receiver) = (session(1, 2), session(2, 1));
    assert!(receiver.open(bytes).is_none(), "a forged packet opens");
    if bytes.first() == Some(&1) {
        let (caller, callee) = (identity(1).public(), identity(2).public());
        let accepted = with_any_signature(|| offer(&caller, &callee).accept(&callee, bytes));
        assert!(accepted.is_none() || bytes.len() == 1185);
    }
    let Some(packet) = Packet::parse(bytes) else { return };
    assert!(packet.frames.len() <= 16 && packet.to_bytes()[1..] == bytes[1..]);
    let sealed = sender.seal(&packet).expect("the counter is 0");
    assert!(receiver.open(&sealed) == Some((packet.clone(), Arrival::Latest)));
    assert!(receiver.open(&sealed) == Some((packet, Arrival::Repeated)));
}

/// Reads the input as pairs of a step and its argument, for a device that has joined an offer.
pub fn call_states(bytes: &[u8]) {
    let (mut board, mut caller) = joined();
    let (mut now, mut is_answered, mut is_muted, mut endings) = (0, false, false, 0);
    // After the input, the caller is silent for longer than any state lasts.
    for &[step, value] in bytes.as_chunks().0.iter().take(256).chain(&[[5, 255]; 6]) {
        let request = match step % 6 {
            0 => {
                let mut packet = Packet::new(State::from_code(value % 32), step);
                packet.newest = u32::from(step).rotate_right(value.into());
                packet.frames = vec![[1; 60]; usize::from(value / 32)];
                let sealed = caller.seal(&packet).expect("few were sent");
                board.receive(Route::Link(1), &sealed, MonoMillis(now));
                Request::ReceiveAudio { call: 1 }
            }
            1 => Request::Answer { call: 1 },
            2 => Request::Mute { call: 1, yes: value % 2 == 1 },
            3 => Request::SendAudio { call: 1, data: SOUND.repeat(usize::from(value % 18)) },
            4 => Request::HangUp { call: 1 },
            _ => {
                now += u64::from(value) * 100;
                Request::TakeCalls
            }
        };
        board.request(1, &request, request.clone(), MonoMillis(now));
        let output = board.poll(MonoMillis(now));
        for (request, result) in output.responses {
            match request {
                Request::Answer { .. } => is_answered |= result.is_ok(),
                Request::Mute { yes, .. } if result.is_ok() => is_muted = yes,
                _ => {}
            }
        }
        for action in output.actions {
            match action {
                Action::Send(_, sent) if let Some((packet, _)) = caller.open(&sent) => {
                    assert!(is_answered || packet.frames.is_empty(), "sound before the answer");
                    assert!(!is_muted || packet.frames.iter().all(|frame| *frame == [0; 60]));
                }
                Action::Report(Report::Status(status)) => endings += status.result.iter().count(),
                _ => {}
            }
        }
    }
    assert!(endings == 1 && board.deadline().is_none(), "the call has not ended once");
}

fn identity(seed: u8) -> IdentitySecret {
    IdentitySecret::from_seed([seed; 32])
}

fn offer(caller: &IdentityKey, callee: &IdentityKey) -> OfferSecret {
    OfferSecret::new(caller, (caller, callee), &mut ConstantEntropy(1))
}

/// Returns a callee on a link, and the caller's keys.
fn joined() -> (Switchboard<Request>, Session) {
    let (caller, callee, now) = (identity(1).public(), identity(2), MonoMillis(0));
    let (secret, people) = (offer(&caller, &callee.public()), (&caller, &callee.public()));
    let join = Join::new(secret.offer(), people, &callee, &mut ConstantEntropy(2));
    let join = join.expect("the offer is valid");
    let session = secret.accept(&callee.public(), &join.bytes).expect("the join is valid");
    let (mut board, mut reach) = (Switchboard::new(now), Reach::default());
    reach.peers.push(Peer::new(caller, (MailboxKey::from_bytes([3; 32]), [4; 32])));
    board.add_link(1, caller, tortalk_api::protocol::CallRoute::Local);
    board.request(1, &Request::TakeCalls, Request::TakeCalls, now);
    let setup = Setup::new(1, MessageId::from_bytes([5; 32]), caller, reach);
    board.order(Order::Join(setup, Box::new(join)), now);
    (board, session)
}
