//! The call bridge service (`spec/call-bridges.md`). The suite is both sides of each bridge.
//!
//! A case is `unsupported` for a relay that does not list `calls`.

use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_stream::wrappers::UnboundedReceiverStream;
use tonic::{Code, Status, Streaming};

use super::{expect_code, on_status, registered};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, Owner, pace};
use crate::stack::proofs::bridge_stamp;
use crate::stack::v1::join_bridge_request::Step as Request;
use crate::stack::v1::join_bridge_response::Step as Response;
use crate::stack::v1::{BridgeOpen, JoinBridgeRequest, JoinBridgeResponse};
use crate::verdict::{CaseResult, Verdict, check};

const CALLER: bool = false;
const CALLEE: bool = true;

/// A relay with a registered mailbox.
struct Scene {
    client: Client,
    owner: Owner,
    deadline: Duration,
}

/// An accepted stream.
struct Side {
    requests: Option<mpsc::UnboundedSender<JoinBridgeRequest>>,
    responses: Streaming<JoinBridgeResponse>,
    deadline: Duration,
}

impl Scene {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (mut client, owner) = registered(ctx).await?;
        if !client.lists("calls").await? {
            return Err(not_listed());
        }
        Ok(Self { client, owner, deadline: ctx.deadline })
    }

    fn open(&self, token: u8, is_callee: bool) -> BridgeOpen {
        let stamp = bridge_stamp(&self.owner.deposit_key, &self.client.relay_key, &[token; 32]);
        let (mailbox, token) = (self.owner.mailbox().to_vec(), vec![token; 32]);
        BridgeOpen { mailbox, token, is_callee, stamp: stamp.to_vec() }
    }

    async fn start(&mut self, first: Request) -> Result<Side, Status> {
        pace(&self.client).await;
        let (requests, queued) = mpsc::unbounded_channel();
        let _queued = requests.send(JoinBridgeRequest { step: Some(first) });
        let call = self.client.bridges.join_bridge(UnboundedReceiverStream::new(queued)).await?;
        let (requests, deadline) = (Some(requests), self.deadline);
        let mut side = Side { requests, responses: call.into_inner(), deadline };
        match side.next().await? {
            Some(Response::Opened(_)) => Ok(side),
            other => Err(Status::unknown(format!("{other:?} instead of opened"))),
        }
    }

    async fn join(&mut self, token: u8, is_callee: bool) -> Result<Side, Verdict> {
        let open = Request::Open(self.open(token, is_callee));
        self.start(open).await.map_err(on_status("a valid open"))
    }

    async fn pair(&mut self, token: u8) -> Result<[Side; 2], Verdict> {
        Ok([self.join(token, CALLER).await?, self.join(token, CALLEE).await?])
    }
}

impl Side {
    fn request(&self, step: Request) {
        // A closed stream shows up on the next read.
        let _sent =
            self.requests.as_ref().map(|it| it.send(JoinBridgeRequest { step: Some(step) }));
    }

    fn send(&self, data: &[u8]) {
        self.request(Request::Data(data.to_vec()));
    }

    async fn next(&mut self) -> Result<Option<Response>, Status> {
        let silent = |_| Status::cancelled("nothing arrived before the deadline");
        let response = timeout(self.deadline, self.responses.message()).await.map_err(silent)??;
        Ok(response.and_then(|response| response.step))
    }

    async fn receive(&mut self) -> Result<Vec<u8>, Verdict> {
        match self.next().await.map_err(on_status("instead of data"))? {
            Some(Response::Data(data)) => Ok(data),
            other => Err(Verdict::Fail(format!("{other:?} instead of data"))),
        }
    }

    async fn expect(&mut self, expected: &[u8]) -> CaseResult {
        let found = self.receive().await?;
        check(found == expected, || format!("{found:02x?} instead of {expected:02x?}"))
    }

    /// Half-closes the stream, which must end with `OK` and no further message.
    async fn close(&mut self) -> CaseResult {
        self.requests = None;
        let last = self.next().await.map_err(on_status("after a half-close"))?;
        check(last.is_none(), || format!("{last:?} instead of the end"))
    }
}

fn not_listed() -> Verdict {
    Verdict::Unsupported("the relay does not list calls".to_owned())
}

async fn expect_crossing([caller, callee]: &mut [Side; 2]) -> CaseResult {
    caller.send(b"there");
    callee.expect(b"there").await?;
    callee.send(b"back");
    caller.expect(b"back").await
}

async fn announced(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let is_listed = client.lists("calls").await?;
    let mut scene = Scene { client, owner, deadline: ctx.deadline };
    if is_listed {
        return expect_crossing(&mut scene.pair(1).await?).await;
    }
    expect_code(scene.start(Request::Open(scene.open(1, CALLER))).await, Code::Unimplemented)?;
    Err(not_listed())
}

/// Sends a defective first request for the side of a paired bridge, which must stay as it is.
async fn refused(ctx: &mut Ctx, code: Code, damage: fn(BridgeOpen) -> Request) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let mut pair = scene.pair(1).await?;
    expect_code(scene.start(damage(scene.open(1, CALLER))).await, code)?;
    expect_crossing(&mut pair).await
}

async fn later_request(ctx: &mut Ctx, request: fn(BridgeOpen) -> Request) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let [mut caller, mut callee] = scene.pair(1).await?;
    caller.send(&[1; 1280]);
    callee.expect(&[1; 1280]).await?;
    caller.request(request(scene.open(1, CALLER)));
    expect_code(caller.next().await, Code::InvalidArgument)
}

async fn opened_alone(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    scene.join(1, CALLEE).await?;
    expect_crossing(&mut scene.pair(2).await?).await
}

async fn apart(ctx: &mut Ctx) -> CaseResult {
    let (mut scene, mut other) = (Scene::new(ctx).await?, Scene::new(ctx).await?);
    let mut pairs = [scene.pair(1).await?, scene.pair(2).await?, other.pair(1).await?];
    for (number, [caller, _]) in (0..).zip(&pairs) {
        (0..3).for_each(|position| caller.send(&[number, position]));
    }
    for (number, pair) in (0..).zip(&mut pairs) {
        for position in 0..3 {
            pair[1].expect(&[number, position]).await?;
        }
        expect_crossing(pair).await?;
    }
    Ok(())
}

async fn replaced(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let [mut old, callee] = scene.pair(1).await?;
    let mut pair = [scene.join(1, CALLER).await?, callee];
    expect_code(old.next().await, Code::Aborted)?;
    expect_crossing(&mut pair).await?;
    pair[0].close().await?;
    pair[0] = scene.join(1, CALLER).await?;
    expect_crossing(&mut pair).await
}

/// Sends numbered messages and half-closes before the other side joins.
async fn left_behind(ctx: &mut Ctx, count: u8, first: u8) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let mut caller = scene.join(1, CALLER).await?;
    (0..count).for_each(|number| caller.send(&[number]));
    caller.close().await?;
    let mut callee = scene.join(1, CALLEE).await?;
    for number in first..count {
        callee.expect(&[number]).await?;
    }
    callee.close().await
}

async fn rate(ctx: &mut Ctx) -> CaseResult {
    let [caller, mut callee] = Scene::new(ctx).await?.pair(1).await?;
    let (began, mut bytes) = (Instant::now(), 0);
    (0..24).for_each(|_| caller.send(&[1; 1280]));
    // The marker itself may be dropped.
    let repeat_marker = async {
        loop {
            caller.send(&[0]);
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    let count = async {
        while let length @ 2.. = callee.receive().await?.len() {
            bytes += length as u128;
        }
        Ok::<_, Verdict>(())
    };
    tokio::select! {
        () = repeat_marker => {}
        counted = count => counted?,
    }
    let allowed = 16_384 * (1_001 + began.elapsed().as_millis()) / 1_000;
    check((12 * 1280..=allowed).contains(&bytes), || format!("{bytes} bytes have crossed"))
}

async fn fifth(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let mut pairs = vec![scene.pair(1).await?, scene.pair(2).await?, scene.pair(3).await?];
    let mut unpaired = scene.join(4, CALLER).await?;
    pairs.push(scene.pair(5).await?);
    expect_code(unpaired.next().await, Code::ResourceExhausted)?;
    let sixth = scene.start(Request::Open(scene.open(6, CALLER))).await;
    expect_code(sixth, Code::ResourceExhausted)?;
    for pair in &mut pairs {
        expect_crossing(pair).await?;
    }
    Ok(())
}

/// The cases.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("call-bridge.announced", "BRG-01",
        "A relay that lists calls opens a bridge, and any other answers UNIMPLEMENTED.",
        announced),
    script!("call-bridge.data-first", "BRG-03",
        "The first request is data. INVALID_ARGUMENT.",
        refused, Code::InvalidArgument, |_| Request::Data(vec![1])),
    script!("call-bridge.token-31", "BRG-03",
        "A token of 31 bytes. INVALID_ARGUMENT.",
        refused, Code::InvalidArgument,
            |open| Request::Open(BridgeOpen { token: vec![1; 31], ..open })),
    script!("call-bridge.open-again", "BRG-03",
        "A second open on one stream. INVALID_ARGUMENT.",
        later_request, Request::Open),
    script!("call-bridge.data-1281", "BRG-03",
        "Data of 1,281 bytes. INVALID_ARGUMENT; 1,280 bytes cross.",
        later_request, |_| Request::Data(vec![1; 1281])),
    script!("call-bridge.data-empty", "BRG-03",
        "Data without bytes. INVALID_ARGUMENT.",
        later_request, |_| Request::Data(Vec::new())),
    script!("call-bridge.stamp", "BRG-04",
        "A wrong stamp for a side that is taken. PERMISSION_DENIED, and the bridge still works.",
        refused, Code::PermissionDenied,
            |open| Request::Open(BridgeOpen { stamp: vec![0; 16], ..open })),
    script!("call-bridge.unregistered", "BRG-04",
        "A mailbox that is not registered. PERMISSION_DENIED.",
        refused, Code::PermissionDenied,
            |open| Request::Open(BridgeOpen { mailbox: vec![0x5b; 32], ..open })),
    script!("call-bridge.opened-alone", "BRG-05",
        "One side opens a bridge, and gets opened without the other.",
        opened_alone),
    script!("call-bridge.apart", "BRG-06",
        "Three bridges share a mailbox or a token. Each side gets only its own messages, in order.",
        apart),
    script!("call-bridge.replaced", "BRG-07",
        "The caller is replaced, leaves and returns. The old stream gets ABORTED, and the callee's \
         keeps working.",
        replaced),
    script!("call-bridge.half-close", "BRG-08",
        "The caller sends two messages and half-closes. It gets OK, and a later callee gets both.",
        left_behind, 2, 0),
    script!("call-bridge.rate", "BRG-09",
        "30 KiB at once. The burst crosses, and no more than the rate allows.",
        rate),
    script!("call-bridge.waiting", "BRG-10",
        "30 messages for an absent side, which then gets the last 25.",
        left_behind, 30, 5),
    script!("call-bridge.fifth", "BRG-11",
        "A fifth bridge evicts the unpaired one. With four paired ones, another is refused.",
        fifth),
];
