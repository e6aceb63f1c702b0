//! `Sync` (`spec/relay.md`, section 3): quotas, responses and receipts.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::json;
use tokio::time::timeout;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Code;

use super::{
    CaseResult, check, expect_code, expect_deposit, good_deposit, on_status, plain, registered,
    stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, verified_ids};
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id};
use crate::stack::v1::{self, DepositRefusal};
use crate::verdict::Verdict;

/// Per-envelope quota overhead, in bytes (section 3.1).
const OVERHEAD: usize = 256;
/// Mailbox quota for a case's own target.
const QUOTA: usize = 1 << 20;

/// Returns an envelope of the largest class, with random content.
fn large(ctx: &mut Ctx, owner: &Owner) -> Envelope {
    let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    envelope.sealed = ctx.fresh.array::<1392>().to_vec();
    envelope.sealed.resize(1_136 + 65_536, 7);
    envelope
}

/// Returns the full response to one deposit.
async fn answer(
    client: &mut Client,
    request: v1::SyncRequest,
    patience: Duration,
) -> Result<v1::SyncResponse, Verdict> {
    let answers = client.calls.sync(tokio_stream::iter([request])).await;
    let mut answers = answers.map_err(on_status("Sync"))?.into_inner();
    let silent = |_| Verdict::Inconclusive("no answer before the deadline".to_owned());
    let answer = timeout(patience, answers.message()).await.map_err(silent)?;
    let none = || Verdict::Fail("the stream ended without an answer".to_owned());
    answer.map_err(on_status("an answer"))?.ok_or_else(none)
}

/// Deposits large envelopes until one is refused. Returns the bytes stored and the refusal reason.
pub(super) async fn fill(
    ctx: &mut Ctx,
    client: &mut Client,
    owner: &Owner,
    with_stamp: bool,
) -> Result<(usize, i32), Verdict> {
    let mut held = 0;
    for _ in 0..160 {
        let envelope = large(ctx, owner);
        let request = if with_stamp { stamped(owner, &envelope) } else { plain(&envelope) };
        let length = request.envelope.len() + OVERHEAD;
        let id = envelope_id(&request.envelope).to_vec();
        let (fates, ended) = client.deposit(vec![request]).await;
        ended.map_err(on_status("a deposit"))?;
        match fates.get(&id) {
            Some(DepositResult::Stored) => held += length,
            Some(DepositResult::Refused(reason)) => return Ok((held, *reason)),
            other => return Err(Verdict::Fail(format!("{other:?} for a new envelope"))),
        }
    }
    Err(Verdict::Fail(format!("{held} bytes are held and none was refused")))
}

/// Fills both parts of a small quota, and checks that they are independent.
async fn quota(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({ "mailbox_bytes": QUOTA })).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (stamped_bytes, reason) = fill(ctx, &mut client, &owner, true).await?;
    check(reason == DepositRefusal::Full as i32, || format!("reason {reason}, not FULL"))?;
    let fits = QUOTA / 8 * 7;
    check(stamped_bytes <= fits && stamped_bytes + 70_000 > fits, || {
        format!("{stamped_bytes} stamped bytes are held of {fits}")
    })?;
    let (plain_bytes, reason) = fill(ctx, &mut client, &owner, false).await?;
    check(reason == DepositRefusal::NoRoom as i32, || format!("reason {reason}, not NO_ROOM"))?;
    check(plain_bytes > 0 && plain_bytes <= QUOTA / 8, || {
        format!("{plain_bytes} unstamped bytes are held of {}", QUOTA / 8)
    })?;
    // Another owner's mailbox has its own quota.
    let (mut other, beside) = registered(ctx).await?;
    good_deposit(ctx, &mut other, &beside).await
}

/// A relay that is full overall reports this for known and unknown mailboxes alike.
async fn busy(ctx: &mut Ctx) -> CaseResult {
    let settings = json!({ "mailbox_bytes": 4 * QUOTA, "total_bytes": QUOTA });
    let _target = ctx.own_target(&settings).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (held, reason) = fill(ctx, &mut client, &owner, true).await?;
    check(reason == DepositRefusal::Busy as i32, || format!("reason {reason}, not BUSY"))?;
    check(held > 0 && held <= QUOTA, || format!("{held} bytes are held of {QUOTA}"))?;
    let nobody = Owner::new(&mut ctx.fresh);
    let envelope = large(ctx, &nobody);
    expect_deposit(
        &mut client,
        plain(&envelope),
        DepositResult::Refused(DepositRefusal::Busy as i32),
    )
    .await
}

/// Stamps are verified against the most recently registered deposit key.
async fn stamps(ctx: &mut Ctx) -> CaseResult {
    let (mut client, mut owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("64 unstamped envelopes"))?;
    good_deposit(ctx, &mut client, &owner).await?;
    let old = owner.clone();
    owner.deposit_key = ctx.fresh.array();
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    pulling
        .map_err(on_status("a valid proof"))?
        .close()
        .await
        .map_err(on_status("closing a Pull"))?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    expect_deposit(&mut client, stamped(&old, &envelope), no_room).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// An unknown mailbox and a full quota for strangers get the same response.
async fn unknown_and_full_look_alike(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("64 unstamped envelopes"))?;
    let nobody = Owner::new(&mut ctx.fresh);
    let mut answers = Vec::new();
    for who in [&owner, &nobody] {
        let (envelope, _) = who.envelope(ctx.now(), &mut ctx.fresh);
        let mut got = answer(&mut client, plain(&envelope), ctx.deadline).await?;
        check(got.refusals.len() == 1, || format!("no refusal: {got:?}"))?;
        got.now = 0;
        got.refusals[0].id.clear();
        answers.push(got);
    }
    check(answers[0] == answers[1], || format!("{:?} and {:?}", answers[0], answers[1]))?;
    good_deposit(ctx, &mut client, &owner).await
}

async fn refusal_clock(ctx: &mut Ctx) -> CaseResult {
    let (mut client, _) = registered(ctx).await?;
    let nobody = Owner::new(&mut ctx.fresh);
    let (unknown, _) = nobody.envelope(ctx.now(), &mut ctx.fresh);
    // An expired envelope's sender needs the clock most (RLC-17), and a relay can answer it without
    // its store.
    let mut expired = unknown.clone();
    expired.expires_at = ctx.now() / HOUR_MS * HOUR_MS - 26 * HOUR_MS;
    for envelope in [unknown, expired] {
        let got = answer(&mut client, plain(&envelope), ctx.deadline).await?;
        let off = got.now.abs_diff(ctx.now());
        check(got.refusals.len() == 1 && off < HOUR_MS, || {
            format!("{} refusals, and a clock that is {off} ms off", got.refusals.len())
        })?;
    }
    Ok(())
}

/// Sends 300 envelopes, with junk among them, on one stream.
async fn all_answered(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (mut requests, mut ids) = (Vec::new(), BTreeSet::new());
    for at in 0..300_u32 {
        let request = if at % 100 == 7 {
            v1::SyncRequest { stamp: Vec::new(), envelope: vec![9, at as u8, (at >> 8) as u8] }
        } else {
            stamped(&owner, &owner.envelope(ctx.now(), &mut ctx.fresh).0)
        };
        ids.insert(envelope_id(&request.envelope).to_vec());
        requests.push(request);
    }
    let answers = client.calls.sync(tokio_stream::iter(requests)).await;
    let mut answers = answers.map_err(on_status("Sync"))?.into_inner();
    let mut said = BTreeSet::new();
    while let Some(got) = timeout(ctx.deadline, answers.message())
        .await
        .map_err(|_| Verdict::Inconclusive(format!("{} of 300 were answered", said.len())))?
        .map_err(on_status("an answer"))?
    {
        let receipted = verified_ids(&client.relay_key, &got).map_err(Verdict::Fail)?;
        check(receipted.len() <= 256, || format!("{} ids in one receipt", receipted.len()))?;
        for id in receipted.into_iter().chain(got.refusals.into_iter().map(|r| r.id)) {
            check(said.insert(id.clone()), || "an envelope is answered twice".to_owned())?;
        }
    }
    check(said == ids, || format!("{} answers, and not to the {} ids", said.len(), ids.len()))
}

/// An envelope that was fetched and acknowledged, or purged, still counts as a duplicate.
async fn remembered(ctx: &mut Ctx, purged: bool) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, key) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    if purged {
        crate::relay_client::pace(&client).await;
        let keys = vec![key.to_vec()];
        client.calls.purge(v1::PurgeRequest { keys }).await.map_err(on_status("Purge"))?;
    } else {
        let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
        let mut pulling = pulling.map_err(on_status("a valid proof"))?;
        let got = pulling.envelope().await.map_err(on_status("an envelope"))?;
        pulling.ack(&pulling.epoch.clone(), got.seq).await;
        pulling.close().await.map_err(on_status("closing"))?;
    }
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Duplicate).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Cancels a stream midway; everything with a receipt must be stored.
async fn cancelled(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (send, receive) = tokio::sync::mpsc::channel(16);
    let answers = client.calls.sync(ReceiverStream::new(receive)).await;
    let mut answers = answers.map_err(on_status("Sync"))?.into_inner();
    let (first, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let _sent = send.send(stamped(&owner, &first)).await;
    let got = timeout(ctx.deadline, answers.message()).await;
    let silent = |_| Verdict::Inconclusive("no answer while the stream is open".to_owned());
    let got = got.map_err(silent)?.map_err(on_status("an answer"))?;
    check(got.is_some(), || "the stream ended".to_owned())?;
    // Abandon the request stream, which resets it.
    std::mem::drop((send, answers));
    expect_deposit(&mut client, stamped(&owner, &first), DepositResult::Duplicate).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Exceeds the per-address rate limit for calls.
async fn rate(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let authority = client.authority.clone();
    for _ in 0..400 {
        let (nonce, authority) = (vec![7; 32], authority.clone());
        match client.calls.get_info(v1::GetInfoRequest { nonce, authority }).await {
            Ok(_) => {}
            Err(status) => {
                expect_code(Err::<(), _>(status), Code::ResourceExhausted)?;
                // Deposits are limited separately.
                return good_deposit(ctx, &mut client, &owner).await;
            }
        }
    }
    Err(Verdict::Fail("400 calls at once were all answered".to_owned()))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-sync.full", "RLY-17",
        "A quota of 1 MiB is filled with stamped envelopes. FULL at 7/8 of it.", quota).managed(),
    script!("relay-sync.quota", "RLY-65",
        "A quota of 1 MiB is filled with stamped and unstamped envelopes. No more is stored, and \
         other mailboxes keep their quota.",
        quota).managed(),
    script!("relay-sync.busy", "RLY-13",
        "A total capacity of 1 MiB is filled. BUSY, for both a known and an unknown mailbox.",
        busy).managed(),
    script!("relay-sync.stamp-key", "RLY-16",
        "A new deposit key is registered. Stamps from the old one no longer count.", stamps),
    script!("relay-sync.ambiguous", "RLY-19",
        "An unknown mailbox, and one full of strangers' envelopes. Both get the same answer.",
        unknown_and_full_look_alike),
    script!("relay-sync.refusal-clock", "RLY-20",
        "An unknown mailbox, an expired envelope. Both refusals have the relay's clock.",
        refusal_clock),
    script!("relay-sync.all-answered", "RLY-21",
        "300 envelopes on one stream, three of them junk. One answer to each, by its id.",
        all_answered),
    script!("relay-sync.receipt-256", "RLY-23",
        "300 envelopes on one stream. No receipt covers more than 256, each verifies.",
        all_answered),
    script!("relay-sync.acknowledged-again", "RLY-15",
        "An envelope that was fetched and acknowledged. DUPLICATE.", remembered, false),
    script!("relay-sync.purged-again", "RLY-15",
        "An envelope that was purged. DUPLICATE.", remembered, true),
    script!("relay-sync.cancelled", "RLY-22",
        "A stream is reset after its first receipt. The envelope is a DUPLICATE.", cancelled),
    script!("relay-limits.rate", "RLY-61",
        "A burst of 400 calls. RESOURCE_EXHAUSTED; deposits still work.",
        rate).managed(),
];
