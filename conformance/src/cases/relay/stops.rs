//! SIGKILL before a response, and other ways of stopping a relay: every call must be atomic
//! (`spec/relay.md`; annex-targets.md, section 4).

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;
use std::{fs, io};

use rustix::process::Signal;
use serde_json::json;
use tonic::Code;

use super::boundaries::half_deposit;
use super::drops::put_result;
use super::kills::{expect_only_new, pull, restart};
use super::{
    CaseResult, check, deposit_three, expect_code, expect_deposit, good_deposit, on_status,
    registered, stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, pace};
use crate::stack::v1::pull_response::Step;
use crate::stack::v1::{self, PullEndReason, PutCardResult};
use crate::verdict::Verdict;

fn process_error(what: &str) -> impl Fn(io::Error) -> Verdict {
    move |error| Verdict::Fail(format!("{what}: {error}"))
}

/// SIGKILL during an incomplete request: it has no effect.
async fn half_request(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    half_deposit(ctx, &owner, &envelope).await?;
    restart(&mut target).await?;
    let mut client = Client::connect(ctx).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

/// SIGKILL while proofs are being verified: the mailbox can still be registered afterwards.
async fn proof_unanswered(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let mut client = Client::connect(ctx).await?;
    let owner = Owner::new(&mut ctx.fresh);
    let (cut, mut rng) = (owner.clone(), crate::stack::crypto::Rng::new(&owner.seed, "cut"));
    let proving = tokio::spawn(async move {
        let opened = client.pull(&cut, ProofDefect::None, &mut rng).await;
        opened.is_ok()
    });
    tokio::task::yield_now().await;
    restart(&mut target).await?;
    let opened = proving.await.map_err(|error| Verdict::Error(error.to_string()))?;
    let mut client = Client::connect(ctx).await?;
    if opened {
        good_deposit(ctx, &mut client, &owner).await?;
    }
    expect_only_new(ctx, &owner, 0).await
}

/// SIGKILL right after an acknowledgement is sent: it applies fully or not at all.
async fn ack_unanswered(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner, sent) = deposit_three(ctx).await?;
    let mut pulling = pull(ctx, &owner).await?;
    let epoch = pulling.epoch.clone();
    let mut seqs = Vec::new();
    for _ in 0..3 {
        seqs.push(pulling.envelope().await.map_err(on_status("a stored envelope"))?.seq);
    }
    pulling.ack(&epoch, seqs[1]).await;
    restart(&mut target).await?;
    let mut pulling = pull(ctx, &owner).await?;
    let first = pulling.envelope().await.map_err(on_status("an envelope after the restart"))?;
    let at = seqs.iter().position(|seq| *seq == first.seq);
    check(at == Some(0) || at == Some(2), || format!("{at:?} is the first that arrives"))?;
    check(Some(&first.envelope) == at.and_then(|at| sent.get(at)), || {
        "different bytes than were stored".to_owned()
    })
}

/// SIGKILL before a Purge is answered: either both envelopes of the key remain, or neither.
async fn purge_unanswered(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (mut first, key) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let mut held = BTreeSet::new();
    for byte in 0..2 {
        first.key_id[0] = byte;
        expect_deposit(&mut client, stamped(&owner, &first), DepositResult::Stored).await?;
        held.insert(first.bytes());
    }
    let request = v1::PurgeRequest { keys: vec![key.to_vec()] };
    let (mut cut, again) = (client.clone(), request.clone());
    pace(&client).await;
    let purging = tokio::spawn(async move { cut.calls.purge(request).await.is_ok() });
    tokio::task::yield_now().await;
    restart(&mut target).await?;
    let answered = purging.await.map_err(|error| Verdict::Error(error.to_string()))?;
    let mut client = Client::connect(ctx).await?;
    let mut pulling = pull(ctx, &owner).await?;
    let (last, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &last), DepositResult::Stored).await?;
    let mut came = 0;
    loop {
        let got = pulling.envelope().await.map_err(on_status("the last envelope"))?.envelope;
        if got == last.bytes() {
            break;
        }
        check(held.contains(&got), || "another envelope".to_owned())?;
        came += 1;
    }
    check(came == 0 || !answered && came == 2, || {
        format!("{came} of two are there; the Purge was answered: {answered}")
    })?;
    pace(&client).await;
    client.calls.purge(again).await.map_err(on_status("Purge after the restart"))?;
    good_deposit(ctx, &mut client, &owner).await
}

/// SIGKILL before a drop is answered: either the old or the new one is stored.
async fn put_unanswered(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    let (mut cut, who) = (client.clone(), owner.clone());
    let putting =
        tokio::spawn(
            async move { put_result(&mut cut, &who, 6, PutCardResult::Stored).await.is_ok() },
        );
    tokio::task::yield_now().await;
    restart(&mut target).await?;
    let answered = putting.await.map_err(|error| Verdict::Error(error.to_string()))?;
    let mut client = Client::connect(ctx).await?;
    let seq = read_seq(&mut client, &owner).await?;
    check(seq == 6 || !answered && seq == 5, || {
        format!("seq {seq} is read; the newer drop was answered: {answered}")
    })?;
    put_result(&mut client, &owner, 7, PutCardResult::Stored).await
}

/// SIGKILL during and after reading a drop.
async fn reading(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    let (mut cut, who) = (client.clone(), owner.clone());
    let read = tokio::spawn(async move { read_seq(&mut cut, &who).await.is_ok() });
    tokio::task::yield_now().await;
    restart(&mut target).await?;
    read.await.map_err(|error| Verdict::Error(error.to_string()))?;
    for _ in 0..2 {
        let mut client = Client::connect(ctx).await?;
        let seq = read_seq(&mut client, &owner).await?;
        check(seq == 5, || format!("seq {seq} instead of 5"))?;
        restart(&mut target).await?;
    }
    Ok(())
}

async fn read_seq(client: &mut Client, owner: &Owner) -> Result<u64, Verdict> {
    pace(client).await;
    let request = v1::GetCardRequest { mailbox: owner.mailbox().to_vec() };
    Ok(client.calls.get_card(request).await.map_err(on_status("GetCard"))?.into_inner().seq)
}

/// SIGTERM: streams and the process shut down gracefully.
async fn terminated(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner, sent) = deposit_three(ctx).await?;
    let mut pulling = pull(ctx, &owner).await?;
    for _ in 0..3 {
        pulling.envelope().await.map_err(on_status("a stored envelope"))?;
    }
    target.signal(Signal::TERM).map_err(process_error("SIGTERM"))?;
    match pulling.next().await.map_err(on_status("the end of a stream"))? {
        Some(Step::End(end)) => {
            check(end.reason == PullEndReason::Drain as i32, || format!("{end:?}"))?;
        }
        other => return Err(Verdict::Fail(format!("{other:?} after SIGTERM"))),
    }
    std::mem::drop(pulling);
    let status = target.terminate().await.map_err(process_error("after SIGTERM"))?;
    check(status.success(), || format!("after SIGTERM the relay exited with {status}"))?;
    target.start().await.map_err(process_error("a restart after SIGTERM"))?;
    let mut pulling = pull(ctx, &owner).await?;
    for bytes in &sent {
        let got = pulling.envelope().await.map_err(on_status("a stored envelope"))?;
        check(&got.envelope == bytes, || "a different envelope than was stored".to_owned())?;
    }
    Ok(())
}

/// SIGSTOP while an owner pulls and a client deposits, then SIGCONT.
async fn suspended(ctx: &mut Ctx) -> CaseResult {
    let target = ctx.own_target(&json!({})).await?;
    let (client, owner) = registered(ctx).await?;
    let mut pulling = pull(ctx, &owner).await?;
    target.signal(Signal::STOP).map_err(process_error("SIGSTOP"))?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let (mut cut, request) = (client.clone(), stamped(&owner, &envelope));
    let depositing =
        tokio::spawn(async move { expect_deposit(&mut cut, request, DepositResult::Stored).await });
    let early = tokio::time::timeout(Duration::from_millis(300), pulling.next()).await;
    check(early.is_err(), || "SIGSTOP did not stop the relay".to_owned())?;
    target.signal(Signal::CONT).map_err(process_error("SIGCONT"))?;
    depositing.await.map_err(|error| Verdict::Error(error.to_string()))??;
    let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
    check(got.envelope == envelope.bytes(), || "another envelope".to_owned())
}

/// Starts a second process on the same directory.
async fn second_start(ctx: &mut Ctx) -> CaseResult {
    let target = ctx.own_target(&json!({})).await?;
    let (mut client, owner, sent) = deposit_three(ctx).await?;
    let status = target.start_twice().await.map_err(process_error("a second instance"))?;
    check(!status.success(), || "a second instance exited with 0".to_owned())?;
    let mut pulling = pull(ctx, &owner).await?;
    let mut last = 0;
    for bytes in &sent {
        let got = pulling.envelope().await.map_err(on_status("a stored envelope"))?;
        check(&got.envelope == bytes, || "a different envelope than was stored".to_owned())?;
        last = got.seq;
    }
    let (live, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &live), DepositResult::Stored).await?;
    let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
    check(got.seq > last, || format!("sequence {} after {last}", got.seq))
}

/// Restores the directory from a backup and tells the relay so.
async fn restored(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({ "restored": false })).await?;
    let (_, owner, sent) = deposit_three(ctx).await?;
    target.terminate().await.map_err(process_error("SIGTERM"))?;
    let copy = target.folder.with_extension("copy");
    let disk = |error: io::Error| Verdict::Error(format!("cannot copy the directory: {error}"));
    copy_folder(&target.folder, &copy).map_err(disk)?;
    target.start().await.map_err(process_error("a start"))?;
    let mut client = Client::connect(ctx).await?;
    good_deposit(ctx, &mut client, &owner).await?;
    let mut pulling = pull(ctx, &owner).await?;
    let (epoch, mut last) = (pulling.epoch.clone(), 0);
    for _ in 0..4 {
        last = pulling.envelope().await.map_err(on_status("a stored envelope"))?.seq;
    }
    std::mem::drop(pulling);
    target.terminate().await.map_err(process_error("SIGTERM"))?;
    fs::remove_dir_all(&target.folder).map_err(disk)?;
    copy_folder(&copy, &target.folder).map_err(disk)?;
    target.set(&json!({ "restored": true })).map_err(disk)?;
    target.start().await.map_err(process_error("a start from the restored copy"))?;
    let mut pulling = pull(ctx, &owner).await?;
    check(pulling.epoch != epoch, || "the epoch is unchanged after the restore".to_owned())?;
    for bytes in &sent {
        let got = pulling.envelope().await.map_err(on_status("a restored envelope"))?;
        check(&got.envelope == bytes, || "another envelope".to_owned())?;
    }
    // A sequence number from the old epoch is invalid.
    pulling.ack(&epoch, last).await;
    expect_code(pulling.next().await, Code::InvalidArgument)?;
    let info = Client::connect(ctx).await?;
    check(info.relay_key == client.relay_key, || "another relay key".to_owned())
}

fn copy_folder(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-sync.kill-half-request", "RLY-15",
        "SIGKILL before the last byte of a request. The envelope is new after the restart.",
        half_request).managed(),
    script!("relay-pull.kill-unproved", "RLY-33",
        "SIGKILL while a proof is being verified. Opened mailboxes are registered; the others \
         can be.",
        proof_unanswered).managed(),
    script!("relay-pull.kill-at-ack", "RLY-42",
        "SIGKILL right after an acknowledgement of two. None or both arrive again.",
        ack_unanswered).managed(),
    script!("relay-purge.kill-unanswered", "RLY-44",
        "SIGKILL before a Purge is answered. Both of its envelopes remain, or neither.",
        purge_unanswered).managed(),
    script!("relay-card.kill-unanswered", "RLY-50",
        "SIGKILL before a newer drop is answered. One of the two drops is read.",
        put_unanswered).managed(),
    script!("relay-card.kill-reading", "RLY-51",
        "SIGKILL while a drop is read, and after it. It is read again.", reading).managed(),
    script!("relay-pull.terminate", "RLY-24",
        "SIGTERM. The stream ends with DRAIN and the process exits with 0; all three envelopes \
         survive.",
        terminated).managed(),
    script!("relay-pull.suspend", "RLY-37",
        "SIGSTOP, a deposit, SIGCONT. The deposit is answered and reaches the owner.",
        suspended).managed(),
    script!("relay-pull.second-start", "RLY-24",
        "A second instance in the same directory exits with an error. The first keeps running.",
        second_start).managed(),
    script!("relay-pull.put-back", "RLY-69",
        "An earlier copy of the directory is restored. The epoch changes; old sequences are \
         refused.",
        restored).managed(),
];
