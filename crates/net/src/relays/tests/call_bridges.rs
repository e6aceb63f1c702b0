//! The client of call bridges, against a real relay.

use std::sync::Arc;

use tokio::sync::mpsc;
use tokio::time::timeout;
use tortalk_api::protocol::CallRoute;
use tortalk_call::BridgeFailure;
use tortalk_keys::RelaySecret;
use tortalk_keys::call::bridge_stamp;
use tortalk_keys::relay::RelayAddress;
use tortalk_relay::rules::call_bridges::BridgeConfig;

use super::blobs::{RoutedDialler, register};
use super::failures::{by_name, called, test_roots};
use super::support::{
    Bench, DEADLINE, FixedDialler, Owner, PATIENT_CLOSE, TestRelay, address, common,
};
use super::tor::FakeTor;
use crate::egress::Egress;
use crate::relays::call_bridges::Meeting;
use crate::relays::isolation::{Purpose, StreamKey};
use crate::relays::{BridgeEvent, CallBridge, RelayContext};

struct Events(mpsc::UnboundedReceiver<(BridgeEvent, CallRoute)>);

impl Events {
    async fn next(&mut self) -> (BridgeEvent, CallRoute) {
        timeout(DEADLINE, self.0.recv()).await.unwrap().unwrap()
    }
}

/// Returns a node that fetches the mailbox of `Owner::new(1)`.
async fn node(relay: &TestRelay, network: &FakeTor) -> Bench {
    let context = RelayContext { dialler: Box::new(network.clone()), ..common(PATIENT_CLOSE) };
    let mut bench = Bench::up(context, &relay.address).await;
    bench.pull(&relay.address, &Owner::new(1)).await;
    bench
}

fn open(bench: &Bench, relay: &RelayAddress, purpose: Purpose) -> (CallBridge, Events) {
    start(bench, meeting(relay, purpose))
}

fn meeting(relay: &RelayAddress, purpose: Purpose) -> Meeting {
    let (owner, token) = (Owner::new(1), [3; 32]);
    let (mailbox, is_callee) = (owner.mailbox(), u8::from(purpose == Purpose::Own));
    let stamp = bridge_stamp(&owner.deposit_key, &relay.key(), &token);
    let side = [0x18, is_callee, 0x22, 0x10];
    let fields: [&[u8]; 6] =
        [b"\x0a\x58\x0a\x20", mailbox.as_bytes(), b"\x12\x20", &token, &side, &stamp];
    let key = StreamKey { purpose, mailbox };
    Meeting { relay: relay.clone(), key, request: fields.concat() }
}

fn start(bench: &Bench, meeting: Meeting) -> (CallBridge, Events) {
    let (report, events) = mpsc::unbounded_channel();
    let report = move |event, kind| drop(report.send((event, kind)));
    (bench.relays.call_bridges().start(meeting, report), Events(events))
}

// req: BRG-15, TOR-18
#[tokio::test]
async fn through_tor_a_bridge_shares_only_its_own_lanes_circuit() {
    let relay = TestRelay::start().await;
    let tor = FakeTor::new(relay.socket);
    let bench = node(&relay, &tor).await;
    let (_callee, mut heard) = open(&bench, &relay.address, Purpose::Own);
    assert_eq!(heard.next().await, (BridgeEvent::Opened, CallRoute::Tor));
    let (caller, mut events) = open(&bench, &relay.address, Purpose::Deposit);
    assert_eq!(events.next().await.0, BridgeEvent::Opened);
    let streams = tor.streams();
    let [lane, own, other] = &streams[..] else { panic!("{} connections", streams.len()) };
    assert!(own.credentials == lane.credentials && other.credentials != lane.credentials);

    caller.send(b"hung up".to_vec());
    drop(caller);
    assert_eq!(heard.next().await.0, BridgeEvent::Data(b"hung up".to_vec()));
    timeout(DEADLINE, other.ended()).await.expect("the relay's status ends the connection");
    own.cut();
    assert_eq!(heard.next().await.0, BridgeEvent::Closed(BridgeFailure::Temporary));
}

// req: BRG-14
#[tokio::test]
async fn a_bridge_follows_the_announced_port_and_then_remembers_it() {
    let relay = TestRelay::start().await;
    let (network, usual) = (FakeTor::bypassed(relay.socket), relay.socket.port());
    let bench = node(&relay, &network).await;
    let mut config = BridgeConfig::default();
    for (port, expected) in [(7, vec![usual, 7]), (7, vec![7]), (8, vec![7, usual, 8])] {
        config.port = Some(port);
        relay.relay().configure_call_bridges(config);
        let before = network.streams().len();
        let (bridge, mut events) = open(&bench, &relay.address, Purpose::Own);
        assert_eq!(events.next().await, (BridgeEvent::Opened, CallRoute::Relay));
        let streams = &network.streams()[before..];
        assert_eq!(Vec::from_iter(streams.iter().map(|it| it.dialled.port())), expected);
        assert!(streams.iter().all(|it| it.dialled.host() == relay.address.host()));
        drop(bridge);
        assert!(matches!(events.next().await.0, BridgeEvent::Closed(_)));
    }
    config.max = 0;
    relay.relay().configure_call_bridges(config);
    let (_bridge, mut events) = open(&bench, &relay.address, Purpose::Own);
    assert_eq!(events.next().await.0, BridgeEvent::Closed(BridgeFailure::Unsupported));
    assert!(!network.streams().last().unwrap().mentions(&Owner::new(1).mailbox()));
}

// req: CAL-14
#[tokio::test]
async fn a_bridge_needs_the_relays_key_and_ends_when_safety_changes() {
    let relay = TestRelay::start_with_tls().await;
    let named = called("relay.test", &relay);
    let trusting = || by_name(&relay, Vec::new(), test_roots()).0;
    register(trusting(), &named).await;
    let egress = Egress::new(true, tortalk_tor::Options::default());
    let dialler = Box::new(RoutedDialler(Arc::clone(&egress), FixedDialler::new(relay.socket)));
    let bench = Bench::new(RelayContext { dialler, ..trusting() });
    let failed = BridgeEvent::Closed(BridgeFailure::Temporary);

    // The stamp is valid, so only the proof of the key can fail.
    let other = address(&named.authority(), RelaySecret::from_seed([1; 32]).public());
    let (_bridge, mut events) =
        start(&bench, Meeting { relay: other, ..meeting(&named, Purpose::Own) });
    assert_eq!(events.next().await.0, failed);

    let (_bridge, mut events) = open(&bench, &named, Purpose::Own);
    assert_eq!(events.next().await, (BridgeEvent::Opened, CallRoute::Tor));
    egress.switch(false).await;
    assert_eq!(events.next().await.0, failed);
}
