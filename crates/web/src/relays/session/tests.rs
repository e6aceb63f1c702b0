use prost::Message as _;
use tortalk_keys::RelaySecret;
use tortalk_keys::relay_proof::info::{self, InfoClaim};
use tortalk_mesh::relay_io::{PullEnd, PullProof};
use tortalk_model::{Epoch, Now, UnixMillis};
use tortalk_relay_client::{code, decode};
use tortalk_rpc::{Info, InfoQuestion, PullAnswer, v1};
use tortalk_wire::call::CallMessage;

use super::*;
use crate::io::Io;
use crate::settings::SettingsFile;
use crate::{Output, Records};

fn take_sent(io: &Io) -> Vec<Vec<u8>> {
    let sent = io.take().1.into_iter().filter_map(|output| match output {
        Output::Send(_, bytes) => Some(bytes),
        _ => None,
    });
    sent.collect()
}

fn receive(session: &mut Session, message: CallMessage<'_>) -> Vec<RelayInput> {
    let bytes = message.to_bytes();
    let event = session.channel.on_message(1, Some(&bytes)).expect("a valid message");
    event.map_or_else(Vec::new, |event| session.on_event(event, MonoMillis(0)).expect("no failure"))
}

// req: RLY-08, RLY-90
#[test]
fn a_websocket_carries_the_proof_a_refusal_and_the_invite_code() {
    let text = "[[relays]]\nurl = \"https://relay.test\"\ninvite = \"a-1\"\n";
    let settings = SettingsFile::parse(&Records::default(), text.into()).expect("valid settings");
    let (io, authority) = (Io::new(Now::default), &settings.relays[0].authority);
    let secret = RelaySecret::from_seed([2; 32]);
    let (relay, mailbox) = (secret.public(), MailboxKey::from_bytes([1; 32]));
    let channel = Channel::open(&io, authority.clone(), Some(relay), &settings).expect("no onion");
    let mut session = Session::new(channel, settings.invite_code(authority).cloned());
    let act = |session: &mut Session, action| {
        session.apply(action, MonoMillis(0), &Subscriptions::new());
        session.poll(MonoMillis(1_000), &Subscriptions::new()).expect("no timeout");
        take_sent(&io)
    };
    let start = |call, metadata| {
        [CallMessage::Metadata(call, metadata), CallMessage::Start(call, b"RelayService/Pull")]
            .map(CallMessage::to_bytes)
    };

    let sent = take_sent(&io);
    assert!(act(&mut session, RelayAction::Pull { relay, mailbox }).is_empty());
    let Ok(CallMessage::Message(1, request)) = CallMessage::parse(&sent[2]) else { panic!() };
    let InfoQuestion { nonce, .. } = decode::<v1::GetInfoRequest, _>(request).expect("GetInfo");
    let (now, epoch, onion) = (UnixMillis(5), Epoch::from_bytes([6; 16]), None);
    let claim = InfoClaim { nonce: &nonce, authority, now, epoch, versions: &[1], onion };
    let (signature, versions) = (*info::sign(&secret, &claim).as_bytes(), vec![1]);
    let (authorities, limits) = Default::default();
    let info =
        Info { relay_key: relay, now, epoch, versions, onion, signature, authorities, limits };
    let info = v1::GetInfoResponse::from(info).encode_to_vec();
    assert!(matches!(
        receive(&mut session, CallMessage::Message(1, &info))[..],
        [RelayInput::Up { .. }]
    ));

    assert_eq!(act(&mut session, RelayAction::Pull { relay, mailbox }), start(2, b""));
    let challenge =
        v1::PullResponse::from(PullAnswer::Challenge { challenge: [0; 32], epoch, now });
    let inputs = receive(&mut session, CallMessage::Message(2, &challenge.encode_to_vec()));
    assert!(matches!(inputs[..], [RelayInput::Challenged { .. }]));
    let (client_nonce, consumer, deposit_key) = Default::default();
    let proof = PullProof { mailbox, client_nonce, consumer, deposit_key, signature };
    assert_eq!(act(&mut session, RelayAction::Prove { relay, proof }).len(), 1);
    receive(&mut session, CallMessage::Metadata(2, b"tortalk-refusal:invite-required\n"));
    let inputs = receive(&mut session, CallMessage::Status(2, code::RESOURCE_EXHAUSTED));
    assert!(matches!(inputs[..], [RelayInput::PullEnded { why: PullEnd::CodeWanted, .. }]));
    let sent = act(&mut session, RelayAction::Pull { relay, mailbox });
    assert_eq!(sent, start(3, b"tortalk-invite:a-1\n"));
}
