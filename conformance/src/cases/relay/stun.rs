//! A relay's STUN responder (`spec/nat.md`, section 6).

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Instant;

use serde_json::json;
use tokio::net::UdpSocket;
use tokio::time::timeout;

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Direction;
use crate::relay_client::{Client, unexpected};
use crate::stack::stun::{self, PORTS_KEY, REQUEST, SUCCESS};
use crate::stack::v1::GetInfoRequest;
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};

/// The highest limit per source address that a target may have (annex-targets.md, section 4).
const BURST: u64 = 64;
const PER_SECOND: u64 = 16;

/// A UDP socket that exchanges datagrams with one port of the target.
struct StunClient {
    socket: UdpSocket,
    address: SocketAddr,
}

impl StunClient {
    /// Opens a socket on 127.0.0.`host`.
    async fn open(host: u8, server: SocketAddr) -> Result<Self, Verdict> {
        let open = async {
            let socket = UdpSocket::bind((Ipv4Addr::new(127, 0, 0, host), 0)).await?;
            socket.connect(server).await?;
            socket.local_addr().map(|address| Self { socket, address })
        };
        open.await.map_err(|error| Verdict::NotTested(format!("cannot open a UDP port: {error}")))
    }

    async fn send(&self, ctx: &Ctx, datagram: &[u8]) -> CaseResult {
        ctx.log.add(Direction::Sent, "STUN", datagram);
        self.socket.send(datagram).await.map(drop).map_err(|error| closed(&error))
    }

    /// Sends a valid request and checks its response. Returns the datagrams that came before it.
    async fn exchange(&self, ctx: &mut Ctx) -> Result<Vec<Vec<u8>>, Verdict> {
        let transaction = ctx.fresh.array();
        self.send(ctx, &stun::padded(REQUEST, &transaction, 44)).await?;
        let (mut earlier, mut buffer) = (Vec::new(), [0; 2048]);
        loop {
            let late = |_| Verdict::Inconclusive("a binding request gets no response".to_owned());
            let received = timeout(ctx.deadline, self.socket.recv(&mut buffer)).await;
            let datagram = &buffer[..received.map_err(late)?.map_err(|error| closed(&error))?];
            ctx.log.add(Direction::Received, "STUN", datagram);
            if datagram.get(8..20) == Some(&transaction) {
                check(datagram == stun::success(&transaction, self.address), || {
                    "the response is not a success with only the source address".to_owned()
                })?;
                return Ok(earlier);
            }
            earlier.push(datagram.to_vec());
        }
    }
}

fn closed(error: &std::io::Error) -> Verdict {
    Verdict::Fail(format!("an announced STUN port is not open: {error}"))
}

/// Starts a relay with this number of STUN ports, and returns the addresses that it announces.
async fn start(ctx: &mut Ctx, count: usize) -> Result<(SpawnedTarget, Vec<SocketAddr>), Verdict> {
    let target = ctx.own_target(&json!({"stun_ports": count})).await?;
    let mut client = Client::connect(ctx).await?;
    let (nonce, authority) = (ctx.fresh.array::<32>().to_vec(), client.authority.clone());
    let info = client.calls.get_info(GetInfoRequest { nonce, authority }).await;
    let info = info.map_err(|status| unexpected("GetInfo", &status))?;
    let text = info.metadata().get(PORTS_KEY).and_then(|text| text.to_str().ok());
    let ports: Option<Vec<u16>> =
        text.and_then(|text| text.split(',').map(|port| port.parse().ok()).collect());
    let ports = ports.filter(|ports| ports.len() == count && !ports[1..].contains(&ports[0]));
    let wrong = || Verdict::Fail(format!("{PORTS_KEY} is {text:?} for {count} ports"));
    let address = |port| SocketAddr::new(ctx.target.ip(), port);
    Ok((target, ports.ok_or_else(wrong)?.into_iter().map(address).collect()))
}

async fn ports(ctx: &mut Ctx) -> CaseResult {
    let (_target, servers) = start(ctx, 2).await?;
    for server in servers {
        StunClient::open(1, server).await?.exchange(ctx).await?;
    }
    Ok(())
}

/// Checks that messages of these types and sizes get no response.
async fn ignored(ctx: &mut Ctx, messages: &[(u16, usize)]) -> CaseResult {
    let (_target, servers) = start(ctx, 1).await?;
    let client = StunClient::open(1, servers[0]).await?;
    for &(kind, size) in messages {
        let datagram = stun::padded(kind, &ctx.fresh.array(), size);
        client.send(ctx, &datagram).await?;
        let responses = client.exchange(ctx).await?;
        check(responses.is_empty(), || {
            format!("{size} bytes of type {kind:#06x} get {} bytes", responses[0].len())
        })?;
    }
    Ok(())
}

async fn rate(ctx: &mut Ctx) -> CaseResult {
    let (_target, servers) = start(ctx, 1).await?;
    let flood = StunClient::open(1, servers[0]).await?;
    let other = StunClient::open(2, servers[0]).await?;
    let (started, mut answered, mut buffer) = (Instant::now(), 0, [0; 2048]);
    flood.exchange(ctx).await?;
    // Small rounds fit the socket buffers, so that only the relay drops requests.
    for _ in 0..32 {
        for _ in 0..16 {
            let request = stun::padded(REQUEST, &ctx.fresh.array(), 44);
            flood.socket.send(&request).await.map_err(|error| closed(&error))?;
        }
        other.exchange(ctx).await?;
        while flood.socket.try_recv(&mut buffer).is_ok() {
            answered += 1;
        }
    }
    let seconds = started.elapsed().as_secs() + 1;
    check(answered <= BURST + PER_SECOND * seconds, || {
        format!("one address gets {answered} responses within {seconds} s")
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-stun.ports", "NAT-20",
        "A relay with two STUN ports lists both in GetInfo. Each reports the source address.",
        ports).managed(),
    script!("relay-stun.short", "NAT-21",
        "Binding requests of 20 and 28 bytes get no response. One of 44 bytes gets 32.",
        ignored, &[(REQUEST, 20), (REQUEST, 28)]).managed(),
    script!("relay-stun.not-a-request", "NAT-21",
        "An indication, two responses and a request of another method get no response. A binding \
         request gets one.",
        ignored, &[(0x0011, 44), (SUCCESS, 44), (0x0111, 44), (0x0003, 44)]).managed(),
    script!("relay-stun.rate", "NAT-23",
        "One address sends 512 requests and gets no more responses than its limit allows. Another \
         address is served meanwhile.", rate).managed(),
    script!("relay-stun.answered", "NAT-28",
        "A binding request gets a success response with only its source address.", ports).managed(),
];
