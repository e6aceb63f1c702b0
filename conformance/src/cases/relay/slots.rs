//! Limits on concurrent connections and calls (`spec/relay.md`, section 9).

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;
use tokio::io::AsyncReadExt;
use tokio::time::{Instant, timeout};

use super::{CaseResult, check, expect_code, registered};
use crate::attack::Attacker;
use crate::attack::http2::{Connection, END_HEADERS, call, frame, kind};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::Client;
use crate::verdict::Verdict;

/// A loopback address of the suite that its honest clients do not use.
const OTHER: u8 = 9;

fn connection_lost(error: std::io::Error) -> Verdict {
    Verdict::Inconclusive(format!("a connection: {error}"))
}

/// Opens a `Pull` on a new connection and waits for its challenge. Fails if the relay closes the
/// connection instead, with or without refusing the call first.
async fn challenge(client: &Attacker) -> std::io::Result<()> {
    let mut connection = Connection::open(client, 65_535).await?;
    let stream = connection.next_stream_id();
    let headers = frame(kind::HEADERS, END_HEADERS, stream, &call("Pull"));
    connection.write_without_reading(&headers).await?;
    while connection.read_frame().await? != (kind::DATA, stream) {}
    Ok(())
}

/// Opens a third connection from an address that is limited to two.
async fn connections(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({ "connections_per_source": 2 })).await?;
    let mut held = Vec::new();
    for number in 0..2 {
        let attacker = Attacker::new(OTHER, number, ctx.target);
        let mut connection = Connection::open(&attacker, 65_535).await.map_err(connection_lost)?;
        let settings = timeout(ctx.deadline, connection.read_frame()).await;
        let silent = |_| Verdict::Inconclusive("no SETTINGS before the deadline".to_owned());
        settings.map_err(silent)?.map_err(connection_lost)?;
        held.push(connection);
    }
    let third = Attacker::new(OTHER, 2, ctx.target);
    match timeout(ctx.deadline, challenge(&third)).await {
        Err(_) => {
            return Err(Verdict::Inconclusive("the third is neither served nor closed".into()));
        }
        Ok(Ok(())) => return Err(Verdict::Fail("a third connection is served".to_owned())),
        Ok(Err(_)) => {}
    }
    // Other addresses are served, and closing a connection frees its slot.
    registered(ctx).await?;
    std::mem::drop(held);
    let until = Instant::now() + ctx.deadline;
    loop {
        if matches!(timeout(ctx.deadline, challenge(&third)).await, Ok(Ok(()))) {
            return Ok(());
        }
        check(Instant::now() < until, || "closing two connections freed no slot".to_owned())?;
    }
}

/// Opens connections that send nothing, or half of the preface.
async fn silent(ctx: &mut Ctx) -> CaseResult {
    const PATIENCE: Duration = Duration::from_secs(15);
    registered(ctx).await?;
    let attacker = Attacker::new(OTHER, 0, ctx.target);
    let mut nothing = attacker.connect().await.map_err(connection_lost)?;
    let mut half = attacker.connect().await.map_err(connection_lost)?;
    tokio::io::AsyncWriteExt::write_all(&mut half, b"PRI * HTTP/2")
        .await
        .map_err(connection_lost)?;
    let start = Instant::now();
    for (what, stream) in [("nothing", &mut nothing), ("12 bytes", &mut half)] {
        let mut rest = Vec::new();
        let ended = timeout(PATIENCE, stream.read_to_end(&mut rest)).await;
        check(ended.is_ok(), || format!("a connection that sent {what} is open after 15 s"))?;
    }
    check(start.elapsed() > Duration::from_secs(5), || {
        "closed before the 10 s that a slow client is allowed".to_owned()
    })?;
    registered(ctx).await.map(drop)
}

/// Opens twenty calls on one connection.
async fn calls(ctx: &mut Ctx) -> CaseResult {
    const PLACES: usize = 16;
    const MORE: usize = 4;
    let attacker = Attacker::new(OTHER, 0, ctx.target);
    let mut connection = Connection::open(&attacker, 65_535).await.map_err(connection_lost)?;
    for _ in 0..PLACES + MORE {
        let stream = connection.next_stream_id();
        let headers = frame(kind::HEADERS, END_HEADERS, stream, &call("Pull"));
        connection.write_without_reading(&headers).await.map_err(connection_lost)?;
    }
    let (mut opened, mut reset) = (BTreeSet::new(), BTreeSet::new());
    let until = Instant::now() + ctx.deadline;
    while opened.len() + reset.len() < PLACES + MORE {
        let next = tokio::time::timeout_at(until, connection.read_frame()).await;
        let text = format!("{} calls are open, {} refused", opened.len(), reset.len());
        let (kind, stream) = match next {
            Err(_) => return Err(Verdict::Inconclusive(text)),
            // Closing the whole connection is also a valid refusal (RFC 9113, section 5.1.2).
            Ok(Err(_)) if opened.len() <= PLACES => break,
            Ok(read) => read.map_err(connection_lost)?,
        };
        match kind {
            kind::HEADERS => opened.insert(stream),
            kind::RST_STREAM => reset.insert(stream),
            _ => continue,
        };
    }
    check(opened.len() == PLACES, || {
        format!("{} calls are open on one connection, {} refused", opened.len(), reset.len())
    })?;
    registered(ctx).await.map(drop)
}

/// Sends a malformed authority.
async fn authority(ctx: &mut Ctx, bytes: &[u8]) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let got = client.info(&[7; 32], bytes).await;
    let code = got.as_ref().err().map(tonic::Status::code);
    if code == Some(tonic::Code::FailedPrecondition) {
        // Also valid, since it is not the relay's own authority (RLY-06).
        return Client::connect(ctx).await.map(drop);
    }
    expect_code(got, tonic::Code::InvalidArgument)?;
    Client::connect(ctx).await.map(drop)
}

/// Sends the relay's own authority with a trailing byte.
async fn longer_authority(ctx: &mut Ctx) -> CaseResult {
    let mut bytes = Client::connect(ctx).await?.authority;
    bytes.push(0);
    authority(ctx, &bytes).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-limits.connections", "RLY-58",
        "A third connection from an address that is limited to two. It is closed until another \
         one ends.",
        connections).managed(),
    script!("relay-limits.silent", "RLY-59",
        "Connections that send nothing, or twelve bytes. They are closed after 10 s.",
        silent).slow(),
    script!("relay-limits.calls", "RLY-60",
        "Twenty calls on one connection. Sixteen are opened.", calls),
    script!("relay-info.authority-empty", "RLY-05",
        "GetInfo for an empty authority. INVALID_ARGUMENT, or refused as not the relay's own.",
        authority, b""),
    script!("relay-info.authority-cut", "RLY-05",
        "GetInfo for an authority whose length exceeds its data. Refused.",
        authority, b"\x01\x09127.0.0"),
    script!("relay-info.authority-port", "RLY-05",
        "GetInfo for port 0. Refused.", authority, b"\x01\x09127.0.0.1\x00\x00"),
    script!("relay-info.authority-kind", "RLY-05",
        "GetInfo for an authority of kind 3. Refused.", authority, b"\x03\x09127.0.0.1\x20\xfb"),
    script!("relay-info.authority-longer", "RLY-05",
        "GetInfo for the relay's own authority with a trailing byte. Refused.", longer_authority),
];
