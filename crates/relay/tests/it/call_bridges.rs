//! The call bridge service. The table's unit tests have the exact limits.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_stream::wrappers::UnboundedReceiverStream;
use tonic::transport::Endpoint;
use tonic::{Code, Status, Streaming};
use tortalk_keys::call::bridge_stamp;
use tortalk_model::RelayKey;
use tortalk_rpc::admission::{Operator, RefusalReason};
use tortalk_rpc::call_bridges::BridgeSide::{Callee, Caller};
use tortalk_rpc::call_bridges::{BridgeOpen, BridgeRequest, BridgeResponse, BridgeSide};
use tortalk_rpc::v1::call_bridge_service_client::CallBridgeServiceClient;
use tortalk_rpc::v1::join_bridge_request::Step;
use tortalk_rpc::{InfoQuestion, v1};

use crate::process::{Process, init};
use crate::support::client::register;
use crate::support::{DAY, Owner, TEST_TIMEOUT, TestRelay, eventually};

/// One side of a bridge, on a connection of its own.
pub(crate) struct Side {
    requests: Option<mpsc::UnboundedSender<v1::JoinBridgeRequest>>,
    responses: Streaming<v1::JoinBridgeResponse>,
}

pub(crate) fn open(owner: &Owner, relay: RelayKey, token: u8, side: BridgeSide) -> BridgeOpen {
    let stamp = bridge_stamp(&owner.deposit_key, &relay, &[token; 32]);
    BridgeOpen::new(owner.mailbox(), [token; 32], side, stamp)
}

fn data(bytes: &[u8]) -> v1::JoinBridgeRequest {
    v1::JoinBridgeRequest { step: Some(Step::Data(bytes.to_vec())) }
}

impl Side {
    pub(crate) async fn join(address: SocketAddr, open: BridgeOpen) -> Self {
        Self::start(address, BridgeRequest::Open(open).into()).await.expect("it is accepted")
    }

    async fn refusal(address: SocketAddr, open: BridgeOpen) -> Status {
        Self::start(address, BridgeRequest::Open(open).into()).await.err().expect("it is refused")
    }

    async fn start(address: SocketAddr, first: v1::JoinBridgeRequest) -> Result<Self, Status> {
        let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
        let channel = endpoint.tcp_nodelay(true).connect().await.expect("a relay that listens");
        let (requests, queued) = mpsc::unbounded_channel();
        requests.send(first).expect("the receiver is here");
        let mut client = CallBridgeServiceClient::new(channel);
        let responses = client.join_bridge(UnboundedReceiverStream::new(queued)).await?;
        let mut side = Self { requests: Some(requests), responses: responses.into_inner() };
        assert_eq!(side.next().await, Ok(BridgeResponse::Opened));
        Ok(side)
    }

    pub(crate) fn send(&self, bytes: &[u8]) {
        self.send_request(data(bytes));
    }

    fn send_request(&self, request: v1::JoinBridgeRequest) {
        self.requests.as_ref().expect("not closed").send(request).expect("the stream is open");
    }

    /// Returns the next message of the other side, or the status.
    pub(crate) async fn receive(&mut self) -> Result<Vec<u8>, Code> {
        match self.next().await? {
            BridgeResponse::Data(data) => Ok(data.into_vec()),
            other => panic!("{other:?} in place of data"),
        }
    }

    async fn next(&mut self) -> Result<BridgeResponse, Code> {
        let next = timeout(TEST_TIMEOUT, self.responses.message()).await.expect("an answer");
        let response = next.map_err(|status| status.code())?.ok_or(Code::Ok)?;
        Ok(response.try_into().expect("a valid response"))
    }
}

/// Starts a relay with one mailbox, and returns a function that opens a side there.
async fn start() -> (TestRelay, impl AsyncFn(u8, BridgeSide) -> Side) {
    let (test, owner) = (TestRelay::start().await, Owner::new(1));
    register(&test, &owner).await;
    let (address, key) = (test.address, test.key);
    (test, async move |token, side| Side::join(address, open(&owner, key, token, side)).await)
}

// req: BRG-05, BRG-06
#[tokio::test]
async fn messages_reach_only_the_other_side_of_their_bridge() {
    let (test, join) = start().await;
    let mut caller = join(1, Caller).await;
    caller.send(b"early");
    let stranger = Owner::new(2);
    register(&test, &stranger).await;
    let other_mailbox = Side::join(test.address, open(&stranger, test.key, 1, Callee)).await;
    let others = [join(2, Callee).await, other_mailbox];
    others.iter().for_each(|other| other.send(b"astray"));
    let mut callee = join(1, Callee).await;
    caller.send(&[7; 1_280]);
    assert_eq!(callee.receive().await, Ok(b"early".to_vec()));
    assert_eq!(callee.receive().await, Ok(vec![7; 1_280]));
    for mut other in others {
        other.requests = None;
        assert_eq!(other.receive().await, Err(Code::Ok));
    }
    callee.send(b"back");
    assert_eq!(caller.receive().await, Ok(b"back".to_vec()));
}

// req: BRG-07, BRG-08
#[tokio::test]
async fn a_side_outlasts_the_streams_of_the_other() {
    let (_test, join) = start().await;
    let (mut callee, mut old) = (join(1, Callee).await, join(1, Caller).await);
    let mut caller = join(1, Caller).await;
    assert_eq!(old.receive().await, Err(Code::Aborted));
    caller.send(b"last");
    caller.requests = None;
    assert_eq!(caller.receive().await, Err(Code::Ok));
    assert_eq!(callee.receive().await, Ok(b"last".to_vec()));
    callee.send(b"still here");
    assert_eq!(join(1, Caller).await.receive().await, Ok(b"still here".to_vec()));
}

// req: BRG-04
#[tokio::test]
async fn a_bridge_needs_the_stamp_of_a_registered_mailbox() {
    let ((test, join), owner) = (start().await, Owner::new(1));
    let (mut callee, caller) = (join(1, Callee).await, join(1, Caller).await);
    let mut other_token = open(&owner, test.key, 2, Caller);
    other_token.token = [1; 32];
    let other_relay = open(&owner, RelayKey::from_bytes([5; 32]), 1, Caller);
    for open in [other_token, other_relay, open(&Owner::new(2), test.key, 1, Caller)] {
        assert_eq!(Side::refusal(test.address, open).await.code(), Code::PermissionDenied);
    }
    caller.send(b"not replaced");
    assert_eq!(callee.receive().await, Ok(b"not replaced".to_vec()));
    test.clock.advance(DAY * 61);
    let lapsed = Side::refusal(test.address, open(&owner, test.key, 1, Caller)).await;
    assert_eq!(lapsed.code(), Code::PermissionDenied);
}

// req: BRG-03
#[tokio::test]
async fn malformed_or_misplaced_requests_end_the_stream() {
    let (test, join) = start().await;
    let valid = BridgeRequest::Open(open(&Owner::new(1), test.key, 1, Caller));
    let valid = v1::JoinBridgeRequest::from(valid);
    let mut short = valid.clone();
    if let Some(Step::Open(open)) = &mut short.step {
        open.token.pop();
    }
    for first in [data(b"first"), short, v1::JoinBridgeRequest::default()] {
        let refused = Side::start(test.address, first).await.err().map(|status| status.code());
        assert_eq!(refused, Some(Code::InvalidArgument));
    }
    for later in [valid, data(b""), data(&[0; 1_281]), v1::JoinBridgeRequest::default()] {
        let mut caller = join(1, Caller).await;
        caller.send_request(later);
        assert_eq!(caller.receive().await, Err(Code::InvalidArgument));
    }
}

// req: BRG-11, BRG-12
#[tokio::test]
async fn unpaired_streams_are_evicted_and_expire() {
    let (test, join) = start().await;
    let mut callers = Vec::new();
    for token in 1..=5 {
        callers.push(join(token, Caller).await);
    }
    assert_eq!(callers[0].receive().await, Err(Code::ResourceExhausted));
    test.clock.advance(Duration::from_secs(90));
    assert_eq!(callers[4].receive().await, Err(Code::DeadlineExceeded));
}

#[tokio::test]
async fn a_call_survives_a_clock_jump_and_ends_at_shutdown() {
    let (test, join) = start().await;
    let (mut callee, caller) = (join(1, Callee).await, join(1, Caller).await);
    test.clock.set_ahead(DAY);
    test.relay().sweep().await;
    caller.send(b"later");
    assert_eq!(callee.receive().await, Ok(b"later".to_vec()));
    test.relay().drain();
    assert_eq!(callee.receive().await, Err(Code::Unavailable));
    let late = Side::refusal(test.address, open(&Owner::new(1), test.key, 1, Callee)).await;
    assert_eq!(late.code(), Code::Unavailable);
}

async fn operator(relay: &Process) -> Operator {
    let authority = relay.authority.to_bytes().try_into().expect("an authority's length");
    let request = v1::GetInfoRequest::from(InfoQuestion { nonce: [1; _], authority });
    Operator::read(relay.client().await.get_info(request).await.expect("an info").metadata())
}

// req: BRG-01, BRG-13
#[tokio::test]
async fn an_operator_limits_watches_and_switches_off_bridges() {
    let (folder, owner) = (tortalk_testkit::folder_in_memory(), Owner::new(1));
    init(folder.path());
    let options = ["--call-bridges", "1", "--call-port", "8444", "--metrics", "127.0.0.1:0"];
    let relay = Process::start(folder.path(), &options);
    let announced = operator(&relay).await;
    assert_eq!((announced.has_calls, announced.call_port), (true, Some(8444)));
    relay.pull(&owner).await.expect("it is registered");
    let caller = Side::join(relay.address, open(&owner, relay.key, 1, Caller)).await;
    let second = Side::refusal(relay.address, open(&owner, relay.key, 2, Caller)).await;
    assert_eq!(RefusalReason::of(&second), Some(RefusalReason::Overloaded));
    let mut callee = Side::join(relay.address, open(&owner, relay.key, 1, Callee)).await;
    caller.send(b"1");
    assert_eq!(callee.receive().await, Ok(b"1".to_vec()));
    for name in [
        "call_bridges",
        "call_bridges_max",
        "call_bridges_paired",
        "call_bridge_bytes_total",
        "call_bridges_refused_total{reason=\"limit\"}",
        "limit_hits_total{limit=\"call_bridges\"}",
    ] {
        assert_eq!(relay.metric(name), Some(1.0), "{name}");
    }
    drop((caller, callee));
    eventually("the bridge is gone", async || relay.metric("call_bridges") == Some(0.0)).await;
    relay.kill();

    let relay = Process::start(folder.path(), &["--call-bridges", "0", "--call-port", "8444"]);
    let announced = operator(&relay).await;
    assert_eq!((announced.has_calls, announced.call_port), (false, None));
    let refused = Side::refusal(relay.address, open(&owner, relay.key, 1, Caller)).await;
    assert_eq!(refused.code(), Code::Unimplemented);
}
