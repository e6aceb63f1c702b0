//! The WebSocket binding (`spec/relay.md`, section 10).

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use prost::Message as Protobuf;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tonic::Code;

use super::{CaseResult, check, registered, stamped};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, Owner, ProofDefect, verified};
use crate::stack::v1::{self, pull_request, pull_response};
use crate::verdict::Verdict;

const KEEPALIVE: u8 = 0;
const START: u8 = 1;
const MESSAGE: u8 = 2;
const END: u8 = 3;
const CANCEL: u8 = 4;
const STATUS: u8 = 5;

struct Socket {
    stream: WebSocketStream<TcpStream>,
    deadline: Duration,
}

fn failed(what: impl std::fmt::Display) -> Verdict {
    Verdict::Fail(format!("the WebSocket: {what}"))
}

fn message(kind: u8, call: u32, rest: &[u8]) -> Vec<u8> {
    [&[kind][..], &call.to_be_bytes(), rest].concat()
}

impl Socket {
    async fn open(ctx: &Ctx) -> Result<Self, Verdict> {
        let tcp = TcpStream::connect(ctx.target).await.map_err(failed)?;
        let opening =
            tokio_tungstenite::client_async(format!("ws://{}/v1/socket", ctx.target), tcp);
        let (stream, _) = timeout(ctx.deadline, opening).await.map_err(failed)?.map_err(failed)?;
        Ok(Self { stream, deadline: ctx.deadline })
    }

    async fn send(&mut self, bytes: Vec<u8>) -> CaseResult {
        self.stream.send(Message::binary(bytes)).await.map_err(failed)
    }

    async fn start(&mut self, call: u32, method: &str) -> CaseResult {
        self.send(message(START, call, format!("RelayService/{method}").as_bytes())).await
    }

    async fn request(&mut self, call: u32, request: &impl Protobuf) -> CaseResult {
        self.send(message(MESSAGE, call, &request.encode_to_vec())).await
    }

    /// Returns the next message other than a keepalive, or `None` once the relay has closed.
    async fn next(&mut self) -> Result<Option<Vec<u8>>, Verdict> {
        let reading = async {
            while let Some(Ok(received)) = self.stream.next().await {
                match received {
                    Message::Binary(bytes) if bytes[..] != [KEEPALIVE] => {
                        return Some(bytes.to_vec());
                    }
                    _ => {}
                }
            }
            None
        };
        timeout(self.deadline, reading).await.map_err(|_| failed("neither a message nor its end"))
    }

    /// Returns the rest of the next message, which must have this type and call.
    async fn expect(&mut self, kind: u8, call: u32) -> Result<Vec<u8>, Verdict> {
        let bytes = self.next().await?.ok_or_else(|| failed("closed"))?;
        let rest = bytes.strip_prefix(&message(kind, call, &[])[..]).map(<[u8]>::to_vec);
        rest.ok_or_else(|| {
            failed(format!(
                "{:?} instead of type {kind} for call {call}",
                &bytes[..bytes.len().min(6)]
            ))
        })
    }

    async fn response<T: Protobuf + Default>(&mut self, call: u32) -> Result<T, Verdict> {
        T::decode(&self.expect(MESSAGE, call).await?[..]).map_err(failed)
    }

    async fn status(&mut self, call: u32, code: Code) -> CaseResult {
        let got = self.expect(STATUS, call).await?;
        check(got == [code as u8], || format!("status {got:?} instead of {code:?}"))
    }

    /// Makes a `GetInfo` call, and verifies its signature.
    async fn info(&mut self, ctx: &mut Ctx, call: u32, client: &Client) -> CaseResult {
        let (nonce, authority) = (ctx.fresh.array::<32>().to_vec(), client.authority.clone());
        self.start(call, "GetInfo").await?;
        self.request(call, &v1::GetInfoRequest { nonce: nonce.clone(), authority }).await?;
        self.send(message(END, call, &[])).await?;
        let key = verified(&self.response(call).await?, &nonce, &client.authority);
        check(key == Some(client.relay_key), || "the info does not verify".to_owned())?;
        self.status(call, Code::Ok).await
    }

    /// Starts a `Pull` as call 1, and answers its challenge.
    async fn pull(
        &mut self,
        ctx: &mut Ctx,
        client: &Client,
        owner: &Owner,
        defect: ProofDefect,
    ) -> CaseResult {
        self.start(1, "Pull").await?;
        let Some(pull_response::Step::Challenge(challenge)) =
            self.response::<v1::PullResponse>(1).await?.step
        else {
            return Err(failed("the first message is not a challenge"));
        };
        let proof = client.proof(owner, defect, &challenge.challenge, &mut ctx.fresh);
        self.request(1, &v1::PullRequest { step: Some(pull_request::Step::Proof(proof)) }).await
    }
}

async fn deposit_and_fetch(ctx: &mut Ctx) -> CaseResult {
    let (client, owner) = registered(ctx).await?;
    let request = stamped(&owner, &owner.envelope(ctx.now(), &mut ctx.fresh).0);
    let mut socket = Socket::open(ctx).await?;
    socket.info(ctx, 1, &client).await?;
    socket.start(2, "Sync").await?;
    socket.request(2, &request).await?;
    socket.send(message(END, 2, &[])).await?;
    socket.response::<v1::SyncResponse>(2).await?;
    socket.status(2, Code::Ok).await?;

    let mut socket = Socket::open(ctx).await?;
    socket.pull(ctx, &client, &owner, ProofDefect::None).await?;
    let opened = socket.response::<v1::PullResponse>(1).await?.step;
    check(matches!(opened, Some(pull_response::Step::Opened(_))), || "no PullOpened".to_owned())?;
    let Some(pull_response::Step::Envelope(got)) =
        socket.response::<v1::PullResponse>(1).await?.step
    else {
        return Err(failed("no envelope"));
    };
    check(got.envelope == request.envelope, || "another envelope".to_owned())
}

async fn wrong_proof(ctx: &mut Ctx) -> CaseResult {
    let (client, owner) = registered(ctx).await?;
    let mut socket = Socket::open(ctx).await?;
    socket.pull(ctx, &client, &owner, ProofDefect::Signature).await?;
    socket.status(1, Code::Unauthenticated).await?;
    socket.start(2, "NoSuchMethod").await?;
    socket.status(2, Code::Unimplemented).await?;
    socket.info(ctx, 3, &client).await
}

async fn violation(ctx: &mut Ctx, bytes: &'static [u8]) -> CaseResult {
    let client = Client::connect(ctx).await?;
    let mut socket = Socket::open(ctx).await?;
    socket.send(vec![200, 1, 2, 3]).await?;
    socket.info(ctx, 7, &client).await?;
    socket.send(bytes.to_vec()).await?;
    check(socket.next().await?.is_none(), || "the relay has answered".to_owned())
}

async fn calls(ctx: &mut Ctx) -> CaseResult {
    let client = Client::connect(ctx).await?;
    let mut socket = Socket::open(ctx).await?;
    // Each waits for its request.
    for call in 1..=17 {
        socket.start(call, "GetInfo").await?;
    }
    socket.status(17, Code::ResourceExhausted).await?;
    socket.send(message(CANCEL, 1, &[])).await?;
    socket.info(ctx, 18, &client).await
}

/// The cases.
#[rustfmt::skip]
pub const SCRIPTS: &[Script] = &[
    script!("relay-websocket.deposit-and-fetch", "RLY-85",
        "GetInfo, Sync and Pull over WebSockets. The deposited envelope comes back.",
        deposit_and_fetch),
    script!("relay-websocket.wrong-proof", "RLY-85",
        "A pull proof with a wrong signature, and an unknown method. Each call ends with the \
         status that it has over HTTP/2, and the next one is served.", wrong_proof),
    script!("relay-websocket.repeated-id", "RLY-86",
        "An unknown type is ignored. Then a Start repeats a call's id. The WebSocket is closed.",
        violation, b"\x01\x00\x00\x00\x07RelayService/Pull"),
    script!("relay-websocket.trailing-byte", "RLY-86",
        "An End with a trailing byte. The WebSocket is closed.",
        violation, b"\x03\x00\x00\x00\x07\x00"),
    script!("relay-websocket.calls", "RLY-87",
        "Seventeen calls at once. The last is refused, and a Cancel makes room for another.",
        calls),
];
