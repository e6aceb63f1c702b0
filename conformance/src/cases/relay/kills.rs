//! SIGKILL around every relay call (`spec/relay.md`): everything acknowledged must be durable.

use serde_json::json;

use super::drops::put_result;
use super::{
    CaseResult, check, deposit_three, expect_deposit, on_status, plain, registered, stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect, PullStream, pace};
use crate::stack::v1::{self, PullEndReason, PutCardResult};
use crate::target::SpawnedTarget;
use crate::verdict::Verdict;

pub(super) async fn restart(target: &mut SpawnedTarget) -> CaseResult {
    let started = target.restart().await;
    started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))
}

pub(super) async fn pull(ctx: &mut Ctx, owner: &Owner) -> Result<PullStream, Verdict> {
    let mut client = Client::connect(ctx).await?;
    let pulling = client.pull(owner, ProofDefect::None, &mut ctx.fresh).await;
    pulling.map_err(on_status("a valid proof"))
}

/// Checks that the owner's first envelope is a new one, with a sequence number above `last`.
pub(super) async fn expect_only_new(ctx: &mut Ctx, owner: &Owner, last: u64) -> CaseResult {
    let mut pulling = pull(ctx, owner).await?;
    let mut client = Client::connect(ctx).await?;
    let (live, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(owner, &live), DepositResult::Stored).await?;
    let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
    check(got.envelope == live.bytes(), || "an envelope came back".to_owned())?;
    check(got.seq > last, || format!("sequence {} after {last}", got.seq))
}

/// Three times: deposits without awaiting the responses, sends SIGKILL, and repeats the deposits.
async fn unanswered(ctx: &mut Ctx) -> CaseResult {
    const COUNT: usize = 32;
    let mut target = ctx.own_target(&json!({})).await?;
    for _ in 0..3 {
        let (client, owner) = registered(ctx).await?;
        let mut requests = Vec::new();
        for _ in 0..COUNT {
            requests.push(stamped(&owner, &owner.envelope(ctx.now(), &mut ctx.fresh).0));
        }
        let again = requests.clone();
        let mut cut = client.clone();
        let sending = tokio::spawn(async move { cut.deposit(requests).await });
        tokio::task::yield_now().await;
        restart(&mut target).await?;
        let (before, _) = sending.await.map_err(|error| Verdict::Error(error.to_string()))?;
        let mut client = Client::connect(ctx).await?;
        let (fates, ended) = client.deposit(again.clone()).await;
        ended.map_err(on_status("deposits after the restart"))?;
        for (id, fate) in &fates {
            let known = before.contains_key(id);
            check(
                *fate == DepositResult::Duplicate || !known && *fate == DepositResult::Stored,
                || format!("{fate:?} for an envelope whose receipt arrived before: {known}"),
            )?;
        }
        let mut pulling = pull(ctx, &owner).await?;
        let mut expected: std::collections::BTreeSet<_> =
            again.into_iter().map(|request| request.envelope).collect();
        for _ in 0..COUNT {
            let got = pulling.envelope().await.map_err(on_status("a stored envelope"))?;
            check(expected.remove(&got.envelope), || "an envelope arrived twice".to_owned())?;
        }
    }
    Ok(())
}

async fn after_opened(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let owner = Owner::new(&mut ctx.fresh);
    // Keep the stream open, because closing it would force everything to be durable.
    let _opened = pull(ctx, &owner).await?;
    restart(&mut target).await?;
    let mut client = Client::connect(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    // The deposit key was registered too, so filling the 64 slots for strangers has no effect on
    // stamped deposits.
    for _ in 0..64 {
        let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
        expect_deposit(&mut client, plain(&envelope), DepositResult::Stored).await?;
    }
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await
}

async fn before_ack(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner, sent) = deposit_three(ctx).await?;
    for _ in 0..2 {
        let mut pulling = pull(ctx, &owner).await?;
        for bytes in &sent {
            let got = pulling.envelope().await.map_err(on_status("a stored envelope"))?;
            check(&got.envelope == bytes, || "a different envelope or order".to_owned())?;
        }
        restart(&mut target).await?;
    }
    Ok(())
}

async fn after_ack(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (_, owner, _) = deposit_three(ctx).await?;
    let mut pulling = pull(ctx, &owner).await?;
    let epoch = pulling.epoch.clone();
    let mut last = 0;
    for _ in 0..3 {
        last = pulling.envelope().await.map_err(on_status("a stored envelope"))?.seq;
    }
    pulling.ack(&epoch, last).await;
    let end = pulling.close().await.map_err(on_status("closing"))?;
    check(end == Some(PullEndReason::Closed as i32), || format!("ended with {end:?}"))?;
    restart(&mut target).await?;
    expect_only_new(ctx, &owner, last).await
}

async fn after_purge(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, key) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    pace(&client).await;
    let keys = vec![key.to_vec()];
    client.calls.purge(v1::PurgeRequest { keys }).await.map_err(on_status("Purge"))?;
    restart(&mut target).await?;
    expect_only_new(ctx, &owner, 0).await
}

async fn after_put(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    restart(&mut target).await?;
    let mut client = Client::connect(ctx).await?;
    pace(&client).await;
    let request = v1::GetCardRequest { mailbox: owner.mailbox().to_vec() };
    let got = client.calls.get_card(request).await.map_err(on_status("GetCard"))?.into_inner();
    check(got.seq == 5, || format!("seq {} instead of 5", got.seq))?;
    put_result(&mut client, &owner, 4, PutCardResult::Old).await
}

async fn same_relay(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let (client, owner) = registered(ctx).await?;
    let epoch = pull(ctx, &owner).await?.epoch;
    restart(&mut target).await?;
    let again = Client::connect(ctx).await?;
    check(client.relay_key == again.relay_key, || "another relay key".to_owned())?;
    let after = pull(ctx, &owner).await?.epoch;
    check(epoch == after, || "another epoch after a restart with the same data".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-sync.kill-unanswered", "RLY-22",
        "Three times: SIGKILL during 32 deposits, which are then repeated. Each envelope arrives \
         once.",
        unanswered).managed(),
    script!("relay-pull.kill-after-opened", "RLY-33",
        "SIGKILL right after PullOpened. Mailbox and deposit key are registered.",
        after_opened).managed(),
    script!("relay-pull.kill-before-ack", "RLY-24",
        "Twice: three are fetched, SIGKILL before an acknowledgement. All arrive again.",
        before_ack).managed(),
    script!("relay-pull.kill-after-ack", "RLY-42",
        "Three are acknowledged, SIGKILL after CLOSED. None arrives again.",
        after_ack).managed(),
    script!("relay-pull.kill-sequences", "RLY-36",
        "SIGKILL after everything was acknowledged. The next sequence is higher.",
        after_ack).managed(),
    script!("relay-purge.kill-after-answer", "RLY-44",
        "SIGKILL right after the answer to Purge. The envelope stays deleted.",
        after_purge).managed(),
    script!("relay-card.kill-after-stored", "RLY-50",
        "SIGKILL right after STORED. The drop is there, and an older one is OLD.",
        after_put).managed(),
    script!("relay-info.kill", "RLY-07",
        "SIGKILL and restart. The relay has the same key and the same epoch.",
        same_relay).managed(),
];
