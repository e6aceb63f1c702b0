//! The limits of the WebSocket binding. The conformance suite and the web app test the rest.

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tonic::Code;
use tortalk_relay::rules::config::Rate;
use tortalk_rpc::call_bridges::BridgeSide;
use tortalk_rpc::v1;
use tortalk_wire::call::{CallMessage, SOCKET_PATH};

use crate::call_bridges::{self, Side};
use crate::support::client::register;
use crate::support::{Options, Owner, TEST_TIMEOUT, TestRelay};

type Socket = WebSocketStream<TcpStream>;

async fn open(test: &TestRelay) -> Socket {
    let tcp = TcpStream::connect(test.address).await.expect("it listens");
    let url = format!("ws://{}{SOCKET_PATH}", test.address);
    tokio_tungstenite::client_async(url, tcp).await.expect("it upgrades").0
}

/// Sends messages, and returns the next status, or `None` if the relay closes instead.
async fn status_after(socket: &mut Socket, messages: &[CallMessage<'_>]) -> Option<(u32, Code)> {
    for message in messages {
        socket.send(Message::binary(message.to_bytes())).await.expect("it is open");
    }
    loop {
        let next = timeout(TEST_TIMEOUT, socket.next()).await.expect("an answer or the end");
        if let Ok(CallMessage::Status(call, code)) = CallMessage::parse(&next?.ok()?.into_data()) {
            return Some((call, Code::from_i32(code.into())));
        }
    }
}

// req: RLY-85
#[tokio::test]
async fn calls_share_the_rate_of_their_address_with_grpc() {
    const TWO: Rate = Rate { burst: 2, refill: 1, per: Duration::from_secs(3600) };
    let edit: Option<fn(&mut _)> = Some(|config: &mut tortalk_relay::rules::config::Config| {
        config.bounds.calls_per_source = TWO
    });
    let test = TestRelay::with(Options { edit, ..Options::default() }).await;
    let refused = test.client().await.get_card(v1::GetCardRequest { mailbox: vec![1; 32] }).await;
    assert_eq!(refused.expect_err("there is no card").code(), Code::NotFound);
    let (mut socket, request) = (open(&test).await, [&[0x0a, 32][..], &[1; 32]].concat());
    for (call, code) in [(1, Code::NotFound), (2, Code::ResourceExhausted)] {
        let start = CallMessage::Start(call, b"RelayService/GetCard");
        let messages = [start, CallMessage::Message(call, &request), CallMessage::End(call)];
        assert_eq!(status_after(&mut socket, &messages).await, Some((call, code)));
    }
    drop(socket);
    test.stop().await;
}

// req: RLY-86, RLY-87
#[tokio::test]
async fn a_seventeenth_call_is_refused_and_a_repeated_id_closes() {
    let test = TestRelay::start().await;
    let mut socket = open(&test).await;
    let starts: Vec<_> =
        (1..=17).map(|call| CallMessage::Start(call, b"RelayService/GetInfo")).collect();
    assert_eq!(status_after(&mut socket, &starts).await, Some((17, Code::ResourceExhausted)));
    assert_eq!(status_after(&mut socket, &starts[16..]).await, None);
    let mut socket = open(&test).await;
    let trailing = [CallMessage::End(1).to_bytes(), vec![0]].concat();
    socket.send(Message::binary(trailing)).await.expect("it is open");
    assert_eq!(status_after(&mut socket, &[]).await, None);
    test.stop().await;
}

// req: RLY-85, BRG-06, BRG-08
#[tokio::test]
async fn a_page_and_a_grpc_client_share_a_call_bridge() {
    let (test, owner) = (TestRelay::start().await, Owner::new(1));
    register(&test, &owner).await;
    let request = call_bridges::open(&owner, test.key, 1, BridgeSide::Caller);
    // The example of spec/call-bridges.md.
    let fields: [&[u8]; 6] = [
        b"\x0a\x58\x0a\x20",
        request.mailbox.as_bytes(),
        b"\x12\x20",
        &request.token,
        b"\x18\x01\x22\x10",
        &request.stamp,
    ];
    let first = fields.concat();
    let (mut caller, mut socket) = (Side::join(test.address, request).await, open(&test).await);
    caller.send(b"to");
    let start = CallMessage::Start(1, b"CallBridgeService/JoinBridge");
    for message in [start, CallMessage::Message(1, &first)] {
        socket.send(Message::binary(message.to_bytes())).await.expect("it is open");
    }
    let mut received = Vec::new();
    while received.len() < 2 {
        let next = timeout(TEST_TIMEOUT, socket.next()).await.expect("an answer");
        let bytes = next.expect("it is open").expect("it is open").into_data();
        if let Ok(CallMessage::Message(1, message)) = CallMessage::parse(&bytes) {
            received.push(message.to_vec());
        }
    }
    assert_eq!(received, [&b"\x0a\x00"[..], b"\x12\x02to"]);
    let last = [CallMessage::Message(1, b"\x12\x03fro"), CallMessage::End(1)];
    assert_eq!(status_after(&mut socket, &last).await, Some((1, Code::Ok)));
    assert_eq!(caller.receive().await, Ok(b"fro".to_vec()));
}
