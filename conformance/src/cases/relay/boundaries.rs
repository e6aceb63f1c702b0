//! Boundary values, the order of checks, and requests that gRPC itself rejects.

use tokio::time::timeout;
use tonic::Code;

use super::drops::{put, put_result};
use super::{
    CaseResult, check, expect_code, expect_deposit, good_deposit, on_status, plain, registered,
    stamped,
};
use crate::attack::Attacker;
use crate::attack::http2::{Connection, END_HEADERS, call, frame, kind};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, pace};
use crate::stack::envelope::{Envelope, HOUR_MS};
use crate::stack::relay::{sign_drop, verify_drop};
use crate::stack::v1::{self, DepositRefusal, PutCardResult};
use crate::verdict::Verdict;

/// A loopback address of the suite that its honest clients do not use.
const OTHER: u8 = 9;

/// Deposits the largest possible envelope with the longest stamp.
async fn largest(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    envelope.ext = vec![7; 256];
    envelope.sealed.resize(1_136 + 65_536, 7);
    let request = v1::SyncRequest { stamp: vec![7; 64], envelope: envelope.bytes() };
    check(request.envelope.len() == 67_017, || {
        "the suite's largest envelope has a different size".to_owned()
    })?;
    expect_deposit(&mut client, request, DepositResult::Stored).await
}

/// Deposits with expiries at least an hour inside the relay's bounds.
async fn expiry_within(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let hour = ctx.now() / HOUR_MS * HOUR_MS;
    for expires_at in [hour - 22 * HOUR_MS, hour, hour + 15 * 24 * HOUR_MS] {
        let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        envelope.expires_at = expires_at;
        expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    }
    Ok(())
}

/// An envelope with two defects is refused for the one that is checked first.
async fn first_defect_wins(
    ctx: &mut Ctx,
    change: fn(&mut Envelope, u64) -> Vec<u8>,
    reason: DepositRefusal,
) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let nobody = Owner::new(&mut ctx.fresh);
    let (mut envelope, _) = nobody.envelope(ctx.now(), &mut ctx.fresh);
    let bytes = change(&mut envelope, ctx.now());
    let request = v1::SyncRequest { stamp: Vec::new(), envelope: bytes };
    expect_deposit(&mut client, request, DepositResult::Refused(reason as i32)).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Four clients deposit the same envelope concurrently; exactly one is first.
async fn same_at_once(ctx: &mut Ctx) -> CaseResult {
    let (client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut depositing = tokio::task::JoinSet::new();
    for _ in 0..4 {
        let (mut client, request) = (client.clone(), stamped(&owner, &envelope));
        depositing.spawn(async move { client.deposit(vec![request]).await });
    }
    let mut stored = 0;
    while let Some(done) = depositing.join_next().await {
        let (fates, ended) = done.map_err(|error| Verdict::Error(error.to_string()))?;
        ended.map_err(on_status("a deposit"))?;
        match fates.values().next() {
            Some(DepositResult::Stored) => stored += 1,
            Some(DepositResult::Duplicate) => {}
            other => return Err(Verdict::Fail(format!("{other:?} for a copy"))),
        }
    }
    check(stored == 1, || format!("{stored} of four copies are STORED"))
}

/// Ends a call in the middle of a message.
async fn half_message(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    half_deposit(ctx, &owner, &envelope).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

/// Sends all but the last byte of a deposit request, then closes the connection.
pub(super) async fn half_deposit(ctx: &mut Ctx, owner: &Owner, envelope: &Envelope) -> CaseResult {
    let lost = |error| Verdict::Inconclusive(format!("a connection: {error}"));
    let attacker = Attacker::new(OTHER, 0, ctx.target);
    let mut connection = Connection::open(&attacker, 65_535).await.map_err(lost)?;
    let request = prost::Message::encode_to_vec(&stamped(owner, envelope));
    let mut message = vec![0];
    message.extend_from_slice(&(request.len() as u32).to_be_bytes());
    message.extend_from_slice(&request[..request.len() - 1]);
    let stream = connection.next_stream_id();
    let headers = frame(kind::HEADERS, END_HEADERS, stream, &call("Sync"));
    connection.write_without_reading(&headers).await.map_err(lost)?;
    connection
        .write_without_reading(&frame(kind::DATA, 0, stream, &message))
        .await
        .map_err(lost)?;
    connection.write_without_reading(&frame(kind::PING, 0, 0, &[7; 8])).await.map_err(lost)?;
    // The PING's reply shows that the earlier frames were read.
    loop {
        let next = timeout(ctx.deadline, connection.read_frame()).await;
        let silent = |_| Verdict::Inconclusive("no answer to a PING".to_owned());
        if next.map_err(silent)?.map_err(lost)?.0 == kind::PING {
            return Ok(());
        }
    }
}

/// Makes a call whose message exceeds the size limit.
async fn oversize(ctx: &mut Ctx, purge: bool) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    pace(&client).await;
    if purge {
        let keys = vec![vec![7; 32]; 4_000];
        let refused = client.calls.purge(v1::PurgeRequest { keys }).await;
        expect_code(refused, Code::OutOfRange)?;
    } else {
        let owner = Owner::new(&mut ctx.fresh);
        expect_code(put(&mut client, &owner, 5, &vec![7; 131_072]).await, Code::OutOfRange)?;
    }
    Client::connect(ctx).await.map(drop)
}

/// Sends an oversized message in a stream, where it counts as a wrong length.
async fn oversize_in_stream(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut bytes = envelope.bytes();
    bytes.resize(131_073, 7);
    let request = v1::SyncRequest { stamp: Vec::new(), envelope: bytes };
    let (_, ended) = client.deposit(vec![request]).await;
    expect_code(ended, Code::InvalidArgument)?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Puts blobs of minimum and maximum size, then a newer one, then another with the same seq.
async fn blob_lengths(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    for (seq, length) in [(1, 1), (2, 8_192)] {
        let got = put(&mut client, &owner, seq, &vec![7; length]).await;
        let got = got.map_err(on_status("PutCard"))?;
        let stored = got.result == PutCardResult::Stored as i32 && got.seq == seq;
        check(stored, || format!("{got:?} for a blob of {length} bytes"))?;
    }
    Ok(())
}

/// A newer drop replaces an older one; another with the same sequence number does not.
async fn newer(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    let blob = vec![9; 4_096];
    for (seq, other, result) in
        [(9, &blob, PutCardResult::Stored), (9, &vec![8; 2_048], PutCardResult::Old)]
    {
        let got = put(&mut client, &owner, seq, other).await.map_err(on_status("PutCard"))?;
        check(got.result == result as i32 && got.seq == 9, || {
            format!("expected {result:?} and 9, got {got:?}")
        })?;
    }
    pace(&client).await;
    let mailbox = owner.mailbox();
    let request = v1::GetCardRequest { mailbox: mailbox.to_vec() };
    let got = client.calls.get_card(request).await.map_err(on_status("GetCard"))?.into_inner();
    check(got.seq == 9 && got.blob == blob, || format!("seq {} is read", got.seq))?;
    let signature = got.signature.as_slice().try_into().unwrap_or(&[0; 64]);
    let verified = verify_drop(&mailbox, got.seq, &got.blob, signature);
    check(verified.is_ok(), || "the drop that is read does not verify".to_owned())
}

/// A drop with two defects is refused for the one that is checked first.
async fn drop_order(ctx: &mut Ctx, blob: usize, code: Code) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let nobody = Owner::new(&mut ctx.fresh);
    let (mailbox, blob) = (nobody.mailbox(), vec![7; blob]);
    // A signature over another sequence number, for an unregistered mailbox.
    let signature = sign_drop(&nobody.seed, &mailbox, 6, &[7; 2048]).to_vec();
    pace(&client).await;
    let request = v1::PutCardRequest { mailbox: mailbox.to_vec(), seq: 5, blob, signature };
    expect_code(client.calls.put_card(request).await, code)?;
    put_result(&mut client, &nobody, 5, PutCardResult::Unregistered).await
}

/// Deposits with stamps that do not match the registered deposit key.
async fn other_stamps(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("64 unstamped envelopes"))?;
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    // Another owner's deposit key; 15 bytes; 17 bytes of which the first 16 are right.
    let other = Owner::new(&mut ctx.fresh);
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let good = stamped(&owner, &envelope);
    let (mut short, mut long) = (good.clone(), good.clone());
    short.stamp.truncate(15);
    long.stamp.push(0);
    for request in [stamped(&other, &envelope), short, long] {
        expect_deposit(&mut client, request, no_room).await?;
    }
    expect_deposit(&mut client, good, DepositResult::Stored).await
}

use DepositRefusal::{Expiry, Malformed};

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-sync.largest", "RLY-10",
        "An envelope of 67,017 bytes with a stamp of 64. STORED.", largest),
    script!("relay-sync.oversize", "RLY-10",
        "A message of more than 131,072 bytes. INVALID_ARGUMENT, as for a wrong length.",
        oversize_in_stream),
    script!("relay-sync.expiry-within", "RLY-12",
        "Expiries 22 hours ago, now, and 15 days ahead. STORED.", expiry_within),
    script!("relay-sync.malformed-first", "RLY-11",
        "A trailing byte after an envelope that has expired, for an unknown mailbox. MALFORMED.",
        first_defect_wins, |e: &mut Envelope, now: u64| {
            e.expires_at = now / HOUR_MS * HOUR_MS - 26 * HOUR_MS;
            let mut bytes = e.bytes();
            bytes.push(0);
            bytes
        }, Malformed),
    script!("relay-sync.expiry-first", "RLY-12",
        "An envelope that has expired, for an unknown mailbox. EXPIRY.",
        first_defect_wins, |e: &mut Envelope, now: u64| {
            e.expires_at = now / HOUR_MS * HOUR_MS - 26 * HOUR_MS;
            e.bytes()
        }, Expiry),
    script!("relay-sync.same-at-once", "RLY-15",
        "Four streams with the same envelope. One STORED, three DUPLICATE.", same_at_once),
    script!("relay-sync.half-message", "RLY-22",
        "A request that is truncated by one byte. The envelope is not stored.", half_message),
    script!("relay-sync.stamp-others", "RLY-16",
        "Stamps from another deposit key, of 15 bytes and of 17 bytes. They count as no stamp.",
        other_stamps),
    script!("relay-purge.oversize", "RLY-43",
        "4,000 keys, in a message of more than 131,072 bytes. OUT_OF_RANGE.", oversize, true),
    script!("relay-card.oversize", "RLY-46",
        "A blob of 131,072 bytes. OUT_OF_RANGE.", oversize, false),
    script!("relay-card.lengths", "RLY-46",
        "Blobs of 1 and of 8,192 bytes. STORED.", blob_lengths),
    script!("relay-card.newer", "RLY-49",
        "A newer drop, and another of the same sequence. STORED and OLD.", newer),
    script!("relay-card.read-as-put", "RLY-51",
        "A drop that replaced an older one. It is read unchanged, and verifies.", newer),
    script!("relay-card.length-first", "RLY-46",
        "An empty blob and a bad signature. INVALID_ARGUMENT, which is checked first.",
        drop_order, 0, Code::InvalidArgument),
    script!("relay-card.signature-first", "RLY-47",
        "A bad signature of a mailbox that is not registered. UNAUTHENTICATED.",
        drop_order, 2_048, Code::Unauthenticated),
];
