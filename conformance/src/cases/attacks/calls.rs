//! Attacks on a relay from one address (`spec/relay.md`, section 9), using raw HTTP/2.

use std::io;
use std::time::Duration;

use serde_json::json;
use tokio::io::AsyncWriteExt;
use tokio::time::sleep;

use crate::attack::http2::{Connection, END_HEADERS, END_STREAM, call, frame, header, kind};
use crate::attack::{Attack, AttackPlan, Attacker, HonestPeer, attack, run_attack};
use crate::cases::relay::{good_deposit, registered};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, Owner};
use crate::verdict::CaseResult;

/// Time for which an attacker holds a silent connection open.
const HOLD_TIME: Duration = Duration::from_secs(1);
/// Number of frames per write.
const BATCH: u32 = 64;
/// The window of a client that reads normally.
const WINDOW: u32 = 65_535;

/// An honest client that deposits into a registered mailbox.
struct Depositor {
    client: Client,
    owner: Owner,
    served: u32,
}

impl HonestPeer for Depositor {
    async fn serve(&mut self, ctx: &mut Ctx) -> CaseResult {
        self.served += 1;
        if self.served.is_multiple_of(5) {
            // New connections must be served as well as existing ones.
            self.client = Client::connect(ctx).await?;
        }
        good_deposit(ctx, &mut self.client, &self.owner).await
    }
}

async fn attacked(
    ctx: &mut Ctx,
    attack: Attack,
    connections: usize,
    effort_min: u64,
) -> CaseResult {
    let target = ctx.own_target(&json!({})).await?;
    let (client, owner) = registered(ctx).await?;
    let mut honest = Depositor { client, owner, served: 0 };
    run_attack(
        ctx,
        &target,
        &mut honest,
        AttackPlan { attack, addresses: 1, connections, effort_min },
    )
    .await
}

async fn half_open(attacker: Attacker) -> io::Result<()> {
    let stream = attacker.connect().await?;
    attacker.count(1);
    sleep(HOLD_TIME).await;
    drop(stream);
    Ok(())
}

async fn slow(attacker: Attacker) -> io::Result<()> {
    let mut stream = attacker.connect().await?;
    for byte in b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" {
        stream.write_all(&[*byte]).await?;
        attacker.count(1);
        sleep(HOLD_TIME / 10).await;
    }
    Ok(())
}

async fn rapid_reset(attacker: Attacker) -> io::Result<()> {
    const CANCEL: [u8; 4] = 8_u32.to_be_bytes();
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    let headers = call("GetInfo");
    for _ in 0..1_000 {
        let mut batch = Vec::new();
        for _ in 0..BATCH {
            let stream = connection.next_stream_id();
            batch.extend(frame(kind::HEADERS, END_HEADERS, stream, &headers));
            batch.extend(frame(kind::RST_STREAM, 0, stream, &CANCEL));
        }
        connection.write(&batch).await?;
        attacker.count(u64::from(BATCH));
    }
    Ok(())
}

async fn continuation(attacker: Attacker) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    let stream = connection.next_stream_id();
    connection.write(&frame(kind::HEADERS, 0, stream, &call("GetInfo"))).await?;
    let more = header("x-more", &"a".repeat(16_000));
    for _ in 0..10_000 {
        connection.write(&frame(kind::CONTINUATION, 0, stream, &more)).await?;
        attacker.count(1);
    }
    Ok(())
}

/// Sends frames that require a reply, without reading.
async fn flood_without_reading(attacker: Attacker, one: &[u8]) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    let batch = one.repeat(BATCH as usize);
    for _ in 0..10_000 {
        connection.write_without_reading(&batch).await?;
        attacker.count(u64::from(BATCH));
    }
    Ok(())
}

async fn pings(attacker: Attacker) -> io::Result<()> {
    flood_without_reading(attacker, &frame(kind::PING, 0, 0, &[7; 8])).await
}

async fn settings(attacker: Attacker) -> io::Result<()> {
    flood_without_reading(attacker, &frame(kind::SETTINGS, 0, 0, &[])).await
}

/// Opens as many calls as allowed, with a zero window that blocks all responses.
async fn zero_window(attacker: Attacker) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, 0).await?;
    for _ in 0..64 {
        let stream = connection.next_stream_id();
        let headers = frame(kind::HEADERS, END_HEADERS, stream, &call("Pull"));
        connection.write(&headers).await?;
        attacker.count(1);
    }
    sleep(HOLD_TIME).await;
    Ok(())
}

async fn headers(attacker: Attacker) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    let much = [call("GetInfo"), header("x-much", &"a".repeat(15_000))].concat();
    for _ in 0..256 {
        let stream = connection.next_stream_id();
        connection.write(&frame(kind::HEADERS, END_HEADERS | END_STREAM, stream, &much)).await?;
        attacker.count(1);
    }
    Ok(())
}

async fn deadlines(attacker: Attacker) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    for timeout in ["1n", "0n", "99999999H", "-1S", ""] {
        let timed = [call("Sync"), header("grpc-timeout", timeout)].concat();
        for _ in 0..16 {
            let stream = connection.next_stream_id();
            let both = [
                frame(kind::HEADERS, END_HEADERS, stream, &timed),
                frame(kind::DATA, END_STREAM, stream, &[0; 5]),
            ];
            connection.write(&both.concat()).await?;
            attacker.count(1);
        }
        sleep(HOLD_TIME / 100).await;
    }
    Ok(())
}

/// Sends gRPC messages with the prefix `head`, followed by more data.
async fn message(attacker: Attacker, head: [u8; 5]) -> io::Result<()> {
    let mut connection = Connection::open(&attacker, WINDOW).await?;
    for _ in 0..16 {
        let stream = connection.next_stream_id();
        let chunk = [0x55; 16_000];
        connection.write(&frame(kind::HEADERS, END_HEADERS, stream, &call("Sync"))).await?;
        connection.write(&frame(kind::DATA, 0, stream, &head)).await?;
        for _ in 0..16 {
            connection.write(&frame(kind::DATA, 0, stream, &chunk)).await?;
            attacker.count(1);
        }
    }
    Ok(())
}

async fn oversize(attacker: Attacker) -> io::Result<()> {
    message(attacker, [0, 0xff, 0xff, 0xff, 0xff]).await
}

async fn compressed(attacker: Attacker) -> io::Result<()> {
    message(attacker, [1, 0, 1, 0, 0]).await
}

/// The cases of this module. `connections` exceeds the per-address limit.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("attack-relay.half-open", "RLY-70",
        "40 idle connections from one address. Another address is served.",
        attacked, attack!(half_open), 40, 40).managed().slow().serial(),
    script!("attack-relay.slow", "RLY-70",
        "40 connections from one address that trickle single bytes. Another address is served.",
        attacked, attack!(slow), 40, 100).managed().slow().serial(),
    script!("attack-relay.rapid-reset", "RLY-70",
        "A flood of calls that are cancelled immediately. Another address is served.",
        attacked, attack!(rapid_reset), 8, 1_000).managed().slow().serial(),
    script!("attack-relay.continuation", "RLY-70",
        "Headers that never end. Another address is served, and memory stays bounded.",
        attacked, attack!(continuation), 8, 20).managed().slow().serial(),
    script!("attack-relay.pings", "RLY-70",
        "A flood of pings whose replies are never read. Another address is served, and memory \
         stays bounded.",
        attacked, attack!(pings), 8, 1_000).managed().slow().serial(),
    script!("attack-relay.settings", "RLY-70",
        "A flood of SETTINGS whose replies are never read. Another address is served, and memory \
         stays bounded.",
        attacked, attack!(settings), 8, 1_000).managed().slow().serial(),
    script!("attack-relay.window-zero", "RLY-70",
        "Calls with no flow-control window for their responses. Another address is served.",
        attacked, attack!(zero_window), 32, 100).managed().slow().serial(),
    script!("attack-relay.headers", "RLY-70",
        "A flood of 15,000-byte headers. Another address is served.",
        attacked, attack!(headers), 16, 100).managed().slow().serial(),
    script!("attack-relay.deadlines", "RLY-70",
        "Deadlines of a nanosecond, of 11,000 years, and malformed ones. Another address is \
         served.",
        attacked, attack!(deadlines), 16, 100).managed().slow().serial(),
    script!("attack-relay.oversize", "RLY-70",
        "Messages that announce 4 GiB. Another address is served, and memory stays bounded.",
        attacked, attack!(oversize), 16, 16).managed().slow().serial(),
    script!("attack-relay.compressed", "RLY-70",
        "Messages flagged as compressed. Another address is served.",
        attacked, attack!(compressed), 16, 16).managed().slow().serial(),
];
