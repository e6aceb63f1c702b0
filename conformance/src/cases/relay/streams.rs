//! Idle `Sync` streams (`spec/relay.md`, section 9).

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, sleep, timeout};

use super::{CaseResult, check, good_deposit, registered};
use crate::attack::Attacker;
use crate::attack::http2::{ACK, Connection, END_HEADERS, END_STREAM, call, frame, kind};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::verdict::Verdict;

/// First of the loopback addresses reserved for these streams.
const FIRST: u8 = 30;
/// Calls per connection.
const CALLS: usize = 16;
/// Stream limits per address and in total.
const STREAMS_PER_ADDRESS: usize = 64;
const STREAMS_TOTAL: usize = 1_024;
/// Time that a busy host may need to open or close a thousand streams.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(20);

fn connection_lost(error: std::io::Error) -> Verdict {
    Verdict::Inconclusive(format!("a connection: {error}"))
}

/// A connection with the maximum number of streams.
struct Idle {
    connection: Connection,
    open: BTreeSet<u32>,
}

impl Idle {
    async fn open(ctx: &Ctx, last: u8, number: usize) -> Result<Self, Verdict> {
        let attacker = Attacker::new(last, number, ctx.target);
        let mut connection = Connection::open(&attacker, 65_535).await.map_err(connection_lost)?;
        let mut open = BTreeSet::new();
        for _ in 0..CALLS {
            let stream = connection.next_stream_id();
            let headers = frame(kind::HEADERS, END_HEADERS, stream, &call("Sync"));
            connection.write_without_reading(&headers).await.map_err(connection_lost)?;
            open.insert(stream);
        }
        Ok(Self { connection, open })
    }

    /// Returns the number of streams that the target has not ended.
    async fn count(&mut self) -> Result<usize, Verdict> {
        let ping = frame(kind::PING, 0, 0, &[7; 8]);
        self.connection.write_without_reading(&ping).await.map_err(connection_lost)?;
        loop {
            let silent = |_| Verdict::Inconclusive("no answer to a PING".to_owned());
            let head =
                timeout(SETTLE_TIMEOUT, self.connection.read_head()).await.map_err(silent)?;
            let (kind, flags, stream) = head.map_err(connection_lost)?;
            match kind {
                kind::PING if flags & ACK != 0 => return Ok(self.open.len()),
                kind::RST_STREAM => self.open.remove(&stream),
                kind::HEADERS if flags & END_STREAM != 0 => self.open.remove(&stream),
                _ => continue,
            };
        }
    }
}

/// Waits until at most `most` streams are open.
async fn at_most(idle: &mut [Idle], most: usize) -> CaseResult {
    let until = Instant::now() + SETTLE_TIMEOUT;
    loop {
        let mut open = 0;
        for idle in &mut *idle {
            open += idle.count().await?;
        }
        if open <= most {
            return Ok(());
        }
        check(Instant::now() < until, || format!("{open} streams are open of {most}"))?;
        sleep(SETTLE_TIMEOUT / 100).await;
    }
}

/// One address exceeds its stream limit.
async fn per_address_limit(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let mut idle = Vec::new();
    for number in 0..STREAMS_PER_ADDRESS / CALLS + 1 {
        idle.push(Idle::open(ctx, FIRST, number).await?);
    }
    at_most(&mut idle, STREAMS_PER_ADDRESS).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Eighteen addresses each open their maximum, which exceeds the total limit.
async fn total_limit(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let mut idle = Vec::new();
    for last in FIRST..FIRST + (STREAMS_TOTAL / STREAMS_PER_ADDRESS) as u8 + 2 {
        for number in 0..STREAMS_PER_ADDRESS / CALLS {
            idle.push(Idle::open(ctx, last, number).await?);
        }
    }
    // A client with something to deposit always gets a slot.
    for _ in 0..20 {
        good_deposit(ctx, &mut client, &owner).await?;
        sleep(SETTLE_TIMEOUT / 400).await;
    }
    at_most(&mut idle, STREAMS_TOTAL).await?;
    std::mem::drop(idle);
    good_deposit(ctx, &mut client, &owner).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-limits.streams", "RLY-64",
        "Eighteen addresses open 64 streams each. No more than 1,024 are open.",
        total_limit).managed(),
    script!("relay-limits.streams-of-one", "RLY-82",
        "One address opens 80 streams. No more than 64 are open.", per_address_limit).managed(),
    script!("relay-limits.idle-streams", "RLY-83",
        "Idle clients occupy all deposit streams. Another client's envelopes are still stored.",
        total_limit).managed(),
];
