//! Relay cases (`spec/relay.md`). Each script includes its own control: an honest owner and
//! depositor are served before and after.

pub mod blobs;
pub mod boundaries;
pub mod call_bridges;
pub mod depositing;
pub mod drops;
pub mod errands;
pub mod expiry;
pub mod fetching;
pub mod kills;
pub mod proofs;
pub mod push;
pub mod shares;
pub mod slots;
pub mod stops;
pub mod streams;
pub mod stun;
pub mod websocket;

use tonic::{Code, Status};

use serde_json::json;

use self::drops::{
    drop_blob, drop_kept, drop_none, drop_signature, drop_unregistered, purge, purge_refused,
};
use super::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, unexpected, verified};
use crate::stack::crypto::{blake2b_256, label};
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id};
use crate::stack::proofs::stamp;
use crate::stack::relay::Authority;
use crate::stack::v1::{self, DepositRefusal, PullEndReason, pull_response};
use crate::verdict::{CaseResult, Verdict, check, verdict};

fn on_status(what: &str) -> impl Fn(Status) -> Verdict {
    move |status| unexpected(what, &status)
}

fn expect_code<T>(result: Result<T, Status>, code: Code) -> CaseResult {
    match result {
        Ok(_) => Err(Verdict::Fail(format!("accepted instead of {code:?}"))),
        Err(status) if status.code() == code => Ok(()),
        Err(status) => Err(unexpected(&format!("instead of {code:?}"), &status)),
    }
}

/// Sanity check, run before and after all cases: the relay proves its key.
pub async fn sanity(ctx: &mut Ctx) -> Verdict {
    verdict(Client::connect(ctx).await.map(drop))
}

/// Returns a client and an owner with a registered mailbox.
pub(super) async fn registered(ctx: &mut Ctx) -> Result<(Client, Owner), Verdict> {
    let mut client = Client::connect(ctx).await?;
    let owner = Owner::new(&mut ctx.fresh);
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    pulling
        .map_err(on_status("a valid proof"))?
        .close()
        .await
        .map_err(on_status("closing a Pull"))?;
    Ok((client, owner))
}

fn plain(envelope: &Envelope) -> v1::SyncRequest {
    v1::SyncRequest { stamp: Vec::new(), envelope: envelope.bytes() }
}

fn stamped(owner: &Owner, envelope: &Envelope) -> v1::SyncRequest {
    let bytes = envelope.bytes();
    let stamp = stamp(&owner.deposit_key, &envelope_id(&bytes)).to_vec();
    v1::SyncRequest { stamp, envelope: bytes }
}

async fn expect_deposit(
    client: &mut Client,
    request: v1::SyncRequest,
    expected: DepositResult,
) -> CaseResult {
    let id = envelope_id(&request.envelope).to_vec();
    let (fates, ended) = client.deposit(vec![request]).await;
    ended.map_err(on_status("a deposit"))?;
    let got = fates.get(&id).copied();
    check(got == Some(expected), || format!("expected {expected:?}, got {got:?}"))
}

pub(super) async fn good_deposit(ctx: &mut Ctx, client: &mut Client, owner: &Owner) -> CaseResult {
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(client, stamped(owner, &envelope), DepositResult::Stored).await
}

async fn info_authority(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let other = Authority::host("elsewhere.example", 443).bytes();
    let nonce: [u8; 32] = ctx.fresh.array();
    expect_code(client.info(&nonce, &other).await, Code::FailedPrecondition)?;
    Client::connect(ctx).await.map(drop)
}

async fn info_nonce(ctx: &mut Ctx) -> CaseResult {
    let mut client = Client::connect(ctx).await?;
    let authority = client.authority.clone();
    for _ in 0..2 {
        let nonce: [u8; 32] = ctx.fresh.array();
        let info = client.info(&nonce, &authority).await.map_err(on_status("GetInfo"))?;
        check(verified(&info, &nonce, &authority).is_some(), || {
            "the signature is not over this nonce".to_owned()
        })?;
        check(info.epoch.len() == 16 && info.versions.contains(&1), || {
            "no epoch of 16 bytes, or no version 1".to_owned()
        })?;
        let off = info.now.abs_diff(ctx.now());
        check(off < HOUR_MS, || format!("a clock that is {off} ms off"))?;
    }
    Ok(())
}

async fn proof_fault(ctx: &mut Ctx, fault: ProofDefect, code: Code) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    expect_code(client.pull(&owner, fault, &mut ctx.fresh).await, code)?;
    registered(ctx).await.map(drop)
}

async fn stored_and_duplicate(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Duplicate).await
}

async fn refused(
    ctx: &mut Ctx,
    change: fn(&mut v1::SyncRequest, Envelope, u64),
    reason: DepositRefusal,
) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    good_deposit(ctx, &mut client, &owner).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut request = stamped(&owner, &envelope);
    change(&mut request, envelope, ctx.now());
    expect_deposit(&mut client, request, DepositResult::Refused(reason as i32)).await?;
    good_deposit(ctx, &mut client, &owner).await
}

async fn ended(ctx: &mut Ctx, change: fn(&mut v1::SyncRequest)) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut request = stamped(&owner, &envelope);
    expect_deposit(&mut client, request.clone(), DepositResult::Stored).await?;
    change(&mut request);
    let (_, ended) = client.deposit(vec![request]).await;
    expect_code(ended, Code::InvalidArgument)?;
    good_deposit(ctx, &mut client, &owner).await
}

async fn malformed_nine(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let junk = |n: u8| v1::SyncRequest { stamp: Vec::new(), envelope: vec![9, n] };
    let (fates, eight) = client.deposit((0..8).map(junk).collect()).await;
    eight.map_err(on_status("eight malformed envelopes"))?;
    check(fates.len() == 8, || format!("{} answers to eight envelopes", fates.len()))?;
    let (_, nine) = client.deposit((0..9).map(junk).collect()).await;
    expect_code(nine, Code::InvalidArgument)?;
    good_deposit(ctx, &mut client, &owner).await
}

async fn unregistered(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    good_deposit(ctx, &mut client, &owner).await?;
    let nobody = Owner::new(&mut ctx.fresh);
    let (envelope, _) = nobody.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(
        &mut client,
        plain(&envelope),
        DepositResult::Refused(DepositRefusal::NoRoom as i32),
    )
    .await
}

async fn strangers_64(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    let (fates, ended) = client.deposit(requests).await;
    ended.map_err(on_status("64 unstamped envelopes"))?;
    let stored = fates.values().filter(|fate| **fate == DepositResult::Stored).count();
    check(stored == 64, || format!("{stored} of 64 unstamped envelopes are stored"))?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    expect_deposit(&mut client, plain(&envelope), no_room).await?;
    // A stamp for another envelope is invalid.
    let mut wrong = plain(&envelope);
    wrong.stamp = stamp(&owner.deposit_key, &[7; 32]).to_vec();
    expect_deposit(&mut client, wrong, no_room).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

/// Fills the mailbox's quota for strangers, so that anything stored afterwards was counted as
/// stamped.
async fn stamp_formula(ctx: &mut Ctx, make: fn(&Owner, &[u8; 32]) -> Vec<u8>) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let mut requests = Vec::new();
    for _ in 0..64 {
        requests.push(plain(&owner.envelope(ctx.now(), &mut ctx.fresh).0));
    }
    client.deposit(requests).await.1.map_err(on_status("64 unstamped envelopes"))?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut wrong = plain(&envelope);
    wrong.stamp = make(&owner, &envelope_id(&wrong.envelope));
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    expect_deposit(&mut client, wrong, no_room).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

/// Deposits three envelopes and returns them in order, with a connected client.
async fn deposit_three(ctx: &mut Ctx) -> Result<(Client, Owner, Vec<Vec<u8>>), Verdict> {
    let (mut client, owner) = registered(ctx).await?;
    let mut sent = Vec::new();
    for _ in 0..3 {
        let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
        sent.push(envelope.bytes());
    }
    Ok((client, owner, sent))
}

async fn pull_order(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, mut sent) = deposit_three(ctx).await?;
    for _ in 0..2 {
        // Nothing was acknowledged, so everything is sent again.
        let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
        let mut pulling = pulling.map_err(on_status("a valid proof"))?;
        let mut last = 0;
        for bytes in &sent {
            let got = pulling.envelope().await.map_err(on_status("a queued envelope"))?;
            check(got.seq > last, || format!("sequence {} after {last}", got.seq))?;
            check(&got.envelope == bytes, || "a different envelope or different bytes".to_owned())?;
            last = got.seq;
        }
        let (live, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        expect_deposit(&mut client, stamped(&owner, &live), DepositResult::Stored).await?;
        let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
        check(got.seq > last && got.envelope == live.bytes(), || {
            "the live envelope is a different one or its sequence is not higher".to_owned()
        })?;
        sent.push(live.bytes());
        pulling.close().await.map_err(on_status("closing"))?;
    }
    Ok(())
}

async fn acknowledged(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner, sent) = deposit_three(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    for _ in 0..2 {
        let got = pulling.envelope().await.map_err(on_status("an envelope"))?;
        pulling.ack(&pulling.epoch.clone(), got.seq).await;
    }
    let end = pulling.close().await.map_err(on_status("closing"))?;
    check(end == Some(PullEndReason::Closed as i32), || format!("the stream ended with {end:?}"))?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let got = pulling
        .map_err(on_status("a valid proof"))?
        .envelope()
        .await
        .map_err(on_status("the third"))?;
    check(got.envelope == sent[2], || "an acknowledged envelope arrived again".to_owned())
}

async fn wrong_ack(ctx: &mut Ctx, other_epoch: bool) -> CaseResult {
    let (mut client, owner, sent) = deposit_three(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    let mut last = 0;
    for _ in 0..3 {
        last = pulling.envelope().await.map_err(on_status("an envelope"))?.seq;
    }
    if other_epoch {
        pulling.ack(&[7; 16], last).await;
    } else {
        pulling.ack(&pulling.epoch.clone(), last + 1).await;
    }
    expect_code(pulling.next().await, Code::InvalidArgument)?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let got = pulling
        .map_err(on_status("a valid proof"))?
        .envelope()
        .await
        .map_err(on_status("the first"))?;
    check(got.envelope == sent[0], || "a wrong acknowledgement released something".to_owned())
}

async fn superseded(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let older = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut older = older.map_err(on_status("a valid proof"))?;
    let newer = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let _newer = newer.map_err(on_status("a second proof"))?;
    match older.next().await.map_err(on_status("the older stream"))? {
        Some(pull_response::Step::End(end)) => {
            check(end.reason == PullEndReason::Superseded as i32, || format!("{end:?}"))
        }
        other => Err(Verdict::Fail(format!("{other:?} on the older stream"))),
    }
}

async fn kill_after_stored(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner, sent) = deposit_three(ctx).await?;
    let started = target.restart().await;
    started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
    let mut client = Client::connect(ctx).await?;
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut pulling = pulling.map_err(on_status("a valid proof"))?;
    for bytes in &sent {
        let got = pulling.envelope().await.map_err(on_status("a stored envelope"))?;
        check(&got.envelope == bytes, || "a different envelope than was stored".to_owned())?;
    }
    Ok(())
}

use DepositRefusal::{Expiry, Malformed};
use ProofDefect as P;

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-info.nonce", "RLY-07",
        "GetInfo twice. Each answer is signed over its own nonce, and has the relay's clock.",
        info_nonce),
    script!("relay-info.authority", "RLY-06",
        "GetInfo for elsewhere.example:443. FAILED_PRECONDITION.", info_authority),
    script!("relay-pull.signature", "RLY-31",
        "One bit of a proof's signature is flipped. UNAUTHENTICATED.",
        proof_fault, P::Signature, Code::Unauthenticated),
    script!("relay-pull.challenge", "RLY-03",
        "A proof for another challenge. UNAUTHENTICATED.",
        proof_fault, P::OtherChallenge, Code::Unauthenticated),
    script!("relay-pull.relay", "RLY-03",
        "A proof for another relay. UNAUTHENTICATED.",
        proof_fault, P::OtherRelay, Code::Unauthenticated),
    script!("relay-pull.mailbox", "RLY-31",
        "A proof by a key other than the mailbox. UNAUTHENTICATED.",
        proof_fault, P::OtherMailbox, Code::Unauthenticated),
    script!("relay-pull.small-order", "RLY-31",
        "A mailbox of small order, with a signature that lenient verifiers accept. \
         UNAUTHENTICATED.",
        proof_fault, P::SmallOrder, Code::Unauthenticated),
    script!("relay-pull.authority", "RLY-30",
        "A proof for elsewhere.example:443. FAILED_PRECONDITION.",
        proof_fault, P::OtherAuthority, Code::FailedPrecondition),
    script!("relay-pull.no-mailbox", "RLY-29",
        "A proof without a mailbox. INVALID_ARGUMENT.",
        proof_fault, P::NoMailbox, Code::InvalidArgument),
    script!("relay-pull.short-mailbox", "RLY-29",
        "A mailbox of 31 bytes. INVALID_ARGUMENT.",
        proof_fault, P::ShortMailbox, Code::InvalidArgument),
    script!("relay-pull.short-nonce", "RLY-29",
        "A nonce of 31 bytes. INVALID_ARGUMENT.",
        proof_fault, P::ShortNonce, Code::InvalidArgument),
    script!("relay-pull.ack-first", "RLY-29",
        "An acknowledgement instead of the proof. INVALID_ARGUMENT.",
        proof_fault, P::AckFirst, Code::InvalidArgument),
    script!("relay-pull.order", "RLY-37",
        "Three envelopes pulled twice, and a live one. They arrive in order, with increasing \
         sequence.",
        pull_order),
    script!("relay-pull.acknowledged", "RLY-42",
        "Two of three are acknowledged. Only the third arrives again.", acknowledged),
    script!("relay-pull.ack-ahead", "RLY-41",
        "An acknowledgement of a sequence that was not sent. INVALID_ARGUMENT, nothing released.",
        wrong_ack, false),
    script!("relay-pull.ack-other-epoch", "RLY-41",
        "An acknowledgement of another epoch. INVALID_ARGUMENT, nothing released.",
        wrong_ack, true),
    script!("relay-pull.superseded", "RLY-34",
        "Two streams of one mailbox. The older ends with SUPERSEDED.", superseded),
    script!("relay-sync.duplicate", "RLY-15",
        "The same envelope twice. STORED, then DUPLICATE, each in a receipt that verifies.",
        stored_and_duplicate),
    script!("relay-sync.malformed", "RLY-11",
        "A trailing byte after an envelope. MALFORMED.",
        refused, |r, _, _| r.envelope.push(0), Malformed),
    script!("relay-sync.no-hour", "ENV-04",
        "An expiry that is not a whole hour. MALFORMED.",
        refused, |r, mut e, _| { e.expires_at += 1; *r = plain(&e); }, Malformed),
    script!("relay-sync.malformed-nine", "RLY-11",
        "Eight malformed envelopes are answered; nine end the stream with INVALID_ARGUMENT.",
        malformed_nine),
    script!("relay-sync.expired", "RLY-12",
        "An expiry 26 hours ago. EXPIRY.",
        refused, |r, mut e, now| {
            e.expires_at = now / HOUR_MS * HOUR_MS - 26 * HOUR_MS;
            *r = plain(&e);
        }, Expiry),
    script!("relay-sync.expiry-ahead", "RLY-12",
        "An expiry 16 days ahead. EXPIRY.",
        refused, |r, mut e, now| {
            e.expires_at = now / HOUR_MS * HOUR_MS + 16 * 24 * HOUR_MS;
            *r = plain(&e);
        }, Expiry),
    script!("relay-sync.no-envelope", "RLY-10",
        "A request without an envelope. INVALID_ARGUMENT.", ended, |r| r.envelope.clear()),
    script!("relay-sync.stamp-65", "RLY-10",
        "A stamp of 65 bytes. INVALID_ARGUMENT.", ended, |r| r.stamp = vec![7; 65]),
    script!("relay-sync.envelope-67018", "RLY-10",
        "An envelope of 67,018 bytes. INVALID_ARGUMENT.",
        ended, |r| r.envelope = vec![1; 67_018]),
    script!("relay-sync.unregistered", "RLY-14",
        "An envelope for a mailbox that was never proved. NO_ROOM.", unregistered),
    script!("relay-sync.stamp-15", "IDN-08",
        "No room for strangers; a stamp that lacks its last byte. NO_ROOM; with it, stored.",
        stamp_formula, |owner, id| stamp(&owner.deposit_key, id)[..15].to_vec()),
    script!("relay-sync.stamp-flipped", "IDN-07",
        "No room for strangers; a stamp with a flipped bit. NO_ROOM; without it, stored.",
        stamp_formula, |owner, id| {
            let mut stamp = stamp(&owner.deposit_key, id);
            stamp[15] ^= 1;
            stamp.to_vec()
        }),
    script!("relay-sync.stamp-unkeyed", "CNV-09",
        "No room for strangers; a stamp hashed with the key as a prefix. NO_ROOM; with BLAKE2b's \
         keyed mode, stored.",
        stamp_formula, |owner, id| {
            blake2b_256(&[&owner.deposit_key, &label("stamp"), id])[..16].to_vec()
        }),
    script!("relay-sync.strangers-64", "RLY-18",
        "64 unstamped envelopes, a 65th, one with another envelope's stamp, and a stamped one. \
         NO_ROOM for the 65th and the wrong stamp; the stamped one is stored.", strangers_64),
    script!("relay-purge.forgets", "RLY-44",
        "A purge key of the first of two envelopes. Only the second is pulled.", purge),
    script!("relay-purge.257", "RLY-43", "257 keys. INVALID_ARGUMENT.",
        purge_refused, vec![vec![7; 32]; 257]),
    script!("relay-purge.short", "RLY-43", "A key of 31 bytes. INVALID_ARGUMENT.",
        purge_refused, vec![vec![7; 31]]),
    script!("relay-card.kept", "RLY-49",
        "A drop twice, then an older one. STORED, STORED, OLD; reading returns the first.",
        drop_kept),
    script!("relay-card.unregistered", "RLY-48",
        "A drop of a mailbox that was never proved. UNREGISTERED.", drop_unregistered),
    script!("relay-card.empty", "RLY-46", "An empty blob. INVALID_ARGUMENT.", drop_blob, 0),
    script!("relay-card.8193", "RLY-46", "A blob of 8,193 bytes. INVALID_ARGUMENT.",
        drop_blob, 8193),
    script!("relay-card.signature", "RLY-47",
        "A drop signed for another sequence. UNAUTHENTICATED.", drop_signature),
    script!("relay-card.none", "RLY-51",
        "A mailbox without a drop, and an unknown mailbox. NOT_FOUND for both.", drop_none),
    script!("relay-sync.kill-after-stored", "RLY-22",
        "SIGKILL right after three receipts. After the restart all three are pulled.",
        kill_after_stored).managed(),
];
