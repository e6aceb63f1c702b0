//! The envelopes for which a relay pushes (`spec/push.md`). Each case waits for a push.

use std::time::{Duration, Instant};

use super::as_test;
use super::scene::{DELAY, Scene, expect_result, open, request, subscription};
use crate::cases::relay::{expect_deposit, good_deposit, on_status, plain, stamped};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, ProofDefect};
use crate::stack::push::QUIET;
use crate::stack::v1::{PushResult, SetPush};
use crate::verdict::{CaseResult, Verdict, check};

async fn only_news(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let expected = [("three", 1), ("stranger", 1), ("unstamped", 0), ("quiet", 0), ("read", 0)];
    let mut streams = Vec::new();
    let began = Instant::now();
    for (name, _) in expected {
        let message = SetPush { strangers: name == "stranger", ..scene.subscription(name, 201) };
        let (owner, mut stream) = scene.subscribe(ctx, message, PushResult::Accepted).await?;
        let count = if name == "three" { 3 } else { 1 };
        for _ in 0..count {
            let (mut envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
            if name == "quiet" {
                envelope.ext = QUIET.to_vec();
            }
            let deposit = match name {
                "stranger" | "unstamped" => plain(&envelope),
                _ => stamped(&owner, &envelope),
            };
            expect_deposit(&mut scene.client, deposit, DepositResult::Stored).await?;
        }
        if name == "read" {
            let fetched = stream.envelope().await.map_err(on_status("fetching"))?;
            stream.ack(&stream.epoch, fetched.seq).await;
        }
        streams.push(stream);
    }
    scene.expect_pushes(ctx, &expected).await?;
    let is_early = scene.service.requests("three").iter().any(|push| push.at < began + DELAY);
    check(!is_early, || "a push arrives less than 5 s after its envelope".to_owned())
}

async fn proof(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let (deleted, _first) = scene.subscriber(ctx, "deleted").await?;
    let bare = scene.client.pull(&deleted, ProofDefect::None, &mut ctx.fresh).await;
    let _bare = bare.map_err(on_status("a proof without SetPush"))?;
    let (moved, _second) = scene.subscriber(ctx, "old").await?;
    let message = scene.subscription("new", 201);
    let stream = open(ctx, &mut scene.client, &moved, message).await;
    expect_result(&mut stream.map_err(on_status("a second proof"))?, PushResult::Accepted).await?;
    for owner in [deleted, moved] {
        good_deposit(ctx, &mut scene.client, &owner).await?;
    }
    scene.expect_pushes(ctx, &[("new", 1), ("old", 0), ("deleted", 0)]).await
}

/// Changes a subscription, and kills the relay as soon as it has answered. `pushes` is the number
/// that the name `new` must then get for an envelope.
async fn changed(
    ctx: &mut Ctx,
    change: fn(&Scene) -> SetPush,
    expected: PushResult,
    pushes: usize,
) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let (owner, mut stream) = scene.subscriber(ctx, "old").await?;
    stream.send(request(change(&scene))).await;
    expect_result(&mut stream, expected).await?;
    let restarted = scene.target.restart().await;
    restarted.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
    scene.client = Client::connect(ctx).await?;
    good_deposit(ctx, &mut scene.client, &owner).await?;
    scene.expect_pushes(ctx, &[("new", pushes), ("old", 0)]).await
}

async fn gone(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let mut streams = Vec::new();
    for (name, status) in [("unknown", 404), ("gone", 410)] {
        let message = as_test(scene.subscription(name, status));
        let (owner, stream) = scene.subscribe(ctx, message, PushResult::Gone).await?;
        good_deposit(ctx, &mut scene.client, &owner).await?;
        streams.push(stream);
    }
    scene.expect_pushes(ctx, &[("unknown", 1), ("gone", 1)]).await
}

async fn pause(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let (away, _frozen) = scene.subscriber(ctx, "away").await?;
    let (back, mut stream) = scene.subscriber(ctx, "back").await?;
    for owner in [&away, &back] {
        good_deposit(ctx, &mut scene.client, owner).await?;
    }
    for name in ["away", "back"] {
        scene.wait_for(ctx, (name, 1), DELAY).await?;
    }
    let fetched = stream.envelope().await.map_err(on_status("fetching"))?;
    stream.ack(&stream.epoch, fetched.seq).await;
    for owner in [&away, &back] {
        good_deposit(ctx, &mut scene.client, owner).await?;
    }
    scene.expect_pushes(ctx, &[("back", 2), ("away", 1)]).await
}

/// Lets two pushes fail, and waits until the one that got 503 is repeated.
async fn failures(ctx: &mut Ctx) -> Result<Scene, Verdict> {
    let mut scene = Scene::new(ctx).await?;
    for (name, status) in [("refused", 400), ("busy", 503)] {
        let message = scene.subscription(name, status);
        let (owner, _stream) = scene.subscribe(ctx, message, PushResult::Accepted).await?;
        good_deposit(ctx, &mut scene.client, &owner).await?;
    }
    scene.wait_for(ctx, ("busy", 2), DELAY + Duration::from_millis(12_500)).await?;
    Ok(scene)
}

async fn repeated(ctx: &mut Ctx) -> CaseResult {
    let pushes = failures(ctx).await?.service.requests("busy");
    let wait = pushes[1].at - pushes[0].at;
    check(wait >= Duration::from_millis(9_900), || format!("it is repeated after {wait:?}"))
}

async fn refused(ctx: &mut Ctx) -> CaseResult {
    failures(ctx).await?.expect_pushes(ctx, &[("refused", 1)]).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("push.only-news", "PSH-04",
        "Stamped, unstamped, quiet and acknowledged envelopes. Only news is pushed, after 5 s.",
        only_news).managed().slow(),
    script!("push.proof", "PSH-02",
        "A proof with another subscription, and one with none. Only the new one gets a push.",
        proof).managed().slow(),
    script!("push.deleted", "PSH-19",
        "An empty endpoint with a malformed key, then SIGKILL. ACCEPTED, and no push follows.",
        changed, |_| SetPush { private_key: vec![1], ..SetPush::default() },
        PushResult::Accepted, 0).managed().slow(),
    script!("push.forbidden-deletes", "PSH-20",
        "An endpoint that is not listed. FORBIDDEN, and the earlier subscription gets no push.",
        changed, |scene| subscription(&scene.unlisted.endpoint("new", 201)),
        PushResult::Forbidden, 0).managed().slow(),
    script!("push.replaced", "PSH-21",
        "Another endpoint, then SIGKILL. ACCEPTED, and only the new endpoint gets a push.",
        changed, |scene| scene.subscription("new", 201), PushResult::Accepted, 1).managed().slow(),
    script!("push.gone", "PSH-07",
        "The service answers with 404 and 410. Later news causes no push.", gone).managed().slow(),
    script!("push.pause", "PSH-06",
        "More news right after a push. It is pushed only if the owner has acknowledged the first.",
        pause).managed().slow(),
    script!("push.repeated", "PSH-14",
        "The service answers with 503. The push is repeated after 10 s.",
        repeated).managed().slow(),
    script!("push.refused", "PSH-16",
        "The service answers with 400. The push is not repeated.", refused).managed().slow(),
];
