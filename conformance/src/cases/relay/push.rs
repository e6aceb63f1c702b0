//! A relay's answers to `SetPush`, and the form of its pushes (`spec/push.md`). Every endpoint is
//! one of the suite's own services on loopback.

pub mod news;
mod scene;

use serde_json::json;
use tonic::Code;

use self::scene::{Scene, expect_result, open, request, result, subscription};
use super::{expect_code, on_status, registered};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_push::{REDIRECTED, Request};
use crate::relay_client::{Owner, ProofDefect};
use crate::stack::push::verify_token;
use crate::stack::v1::{PushResult, SetPush};
use crate::verdict::{CaseResult, Verdict, check};

/// A well-formed authority. Nobody dials it.
const ONION: &str = "rkeohxlubhyzl7ks3mwtzos5olfgocn7dwkbeg7toseadnapn5optfad.onion:80";

fn as_test(message: SetPush) -> SetPush {
    SetPush { test: true, ..message }
}

async fn announced(ctx: &mut Ctx) -> CaseResult {
    let (mut client, owner) = registered(ctx).await?;
    let stream = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    let mut stream = stream.map_err(on_status("a valid proof"))?;
    stream.send(request(SetPush::default())).await;
    match (result(&mut stream).await, client.lists("push").await?) {
        (Ok(_), true) => Ok(()),
        (Ok(_), false) => Err(Verdict::Fail("it answers SetPush but does not list push".into())),
        (Err(status), true) => Err(on_status("it lists push but does not answer SetPush")(status)),
        (Err(_), false) => Err(Verdict::Unsupported("the relay does not list push".to_owned())),
    }
}

async fn in_order(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let (_, mut stream) = scene.subscriber(ctx, "first").await?;
    // A test takes longer than the changes after it.
    let changes = [
        (as_test(scene.subscription("tested", 201)), PushResult::Sent),
        (subscription(&scene.unlisted.endpoint("unlisted", 201)), PushResult::Forbidden),
        (scene.subscription("plain", 201), PushResult::Accepted),
    ];
    for _ in 0..5 {
        for (message, _) in &changes {
            stream.send(request(message.clone())).await;
        }
        for (_, expected) in &changes {
            expect_result(&mut stream, *expected).await?;
        }
    }
    Ok(())
}

async fn malformed(ctx: &mut Ctx, change: fn(&mut SetPush)) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let mut message = SetPush { payload: vec![7; 1_024], ..scene.subscription("valid", 201) };
    let (_, mut stream) = scene.subscribe(ctx, message.clone(), PushResult::Accepted).await?;
    change(&mut message);
    stream.send(request(message)).await;
    expect_code(result(&mut stream).await, Code::InvalidArgument)?;
    scene.subscriber(ctx, "afterwards").await.map(drop)
}

/// Tests an endpoint that the relay must not call, between two that it must.
async fn forbidden(ctx: &mut Ctx, endpoint: fn(&Scene) -> String) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    let valid = as_test(scene.subscription("valid", 201));
    scene.subscribe(ctx, valid.clone(), PushResult::Sent).await?;
    scene.subscribe(ctx, as_test(subscription(&endpoint(&scene))), PushResult::Forbidden).await?;
    scene.subscribe(ctx, valid, PushResult::Sent).await?;
    let calls = scene.unlisted.connections() + scene.service.requests("forbidden").len();
    check(calls == 0, || "the relay calls an endpoint that it has refused".to_owned())
}

async fn redirect(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::new(ctx).await?;
    for status in [302, 307] {
        let message = as_test(scene.subscription("moved", status));
        scene.subscribe(ctx, message, PushResult::Failed).await?;
    }
    let counts = ["moved", REDIRECTED].map(|name| scene.service.requests(name).len());
    check(counts == [2, 0], || format!("the endpoint and its redirect get {counts:?} requests"))
}

async fn test_results(ctx: &mut Ctx) -> CaseResult {
    use PushResult::{Failed, Gone, Sent};
    let mut scene = Scene::new(ctx).await?;
    let results =
        [(200, Sent), (201, Sent), (404, Gone), (410, Gone), (403, Failed), (503, Failed)];
    for (status, expected) in results {
        let name = format!("status-{status}");
        scene.subscribe(ctx, as_test(scene.subscription(&name, status)), expected).await?;
        let count = scene.service.requests(&name).len();
        check(count == 1, || format!("a test causes {count} pushes"))?;
    }
    Ok(())
}

/// Returns the test pushes of two mailboxes that have the same subscription.
async fn two_pushes(ctx: &mut Ctx) -> Result<(Scene, [Request; 2]), Verdict> {
    let mut scene = Scene::new(ctx).await?;
    for _ in 0..2 {
        scene.subscribe(ctx, as_test(scene.subscription("same", 201)), PushResult::Sent).await?;
    }
    let pushes = scene.service.requests("same").try_into();
    Ok((scene, pushes.map_err(|_| Verdict::Fail("two tests are not two pushes".to_owned()))?))
}

async fn form(ctx: &mut Ctx) -> CaseResult {
    let (scene, [push, other]) = two_pushes(ctx).await?;
    check(push.method == "POST" && push.body == scene.subscription("same", 201).payload, || {
        "the push is not a POST of the stored payload".to_owned()
    })?;
    for (name, value) in [("content-encoding", "aes128gcm"), ("ttl", "86400"), ("urgency", "high")]
    {
        let found = push.headers.get(name);
        check(found.is_some_and(|found| found == value), || format!("{name} is {found:?}"))?;
    }
    let topic = push.headers.get("topic");
    check(topic.is_some() && topic == other.headers.get("topic"), || {
        "the Topic is missing or not constant".to_owned()
    })
}

async fn token(ctx: &mut Ctx) -> CaseResult {
    const HOUR_S: u64 = 3_600;
    let (scene, [push, _]) = two_pushes(ctx).await?;
    let header = push.headers.get("authorization").map_or("", String::as_str);
    let claims = verify_token(header, &scene.subscription("same", 201).public_key);
    let claims = claims.map_err(|refused| Verdict::Fail(refused.to_string()))?;
    let life = claims["exp"].as_u64().unwrap_or_default().saturating_sub(ctx.now() / 1_000);
    // The target's clock may be off by a minute, and it has no public name.
    let is_right = claims["aud"] == format!("https://{}", scene.service.address)
        && (6 * HOUR_S - 120..=12 * HOUR_S + 120).contains(&life)
        && claims.get("sub").is_none();
    check(is_right, || format!("the token's claims are {claims}"))
}

async fn token_reused(ctx: &mut Ctx) -> CaseResult {
    let (_, pushes) = two_pushes(ctx).await?;
    let [one, other] = pushes.map(|mut push| push.headers.remove("authorization"));
    check(one.is_some() && one == other, || "two pushes have different tokens".to_owned())
}

async fn onion_only(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::with_settings(ctx, json!({"onion": ONION})).await?;
    let (owner, message) = (Owner::new(&mut ctx.fresh), as_test(scene.subscription("onion", 201)));
    // The relay may end the stream or refuse the endpoint. It answers a test only after its push.
    if let Ok(mut stream) = open(ctx, &mut scene.client, &owner, message).await {
        let _either = result(&mut stream).await;
    }
    registered(ctx).await?;
    check(scene.service.connections() == 0, || "the relay calls the push service".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("push.announced", "PSH-17",
        "A SetPush that deletes. A relay that answers it lists push.", announced),
    script!("push.in-order", "PSH-18",
        "One SetPush before the proof and 15 after it. Each is answered, in order.",
        in_order).managed(),
    script!("push.no-url", "PSH-01", "An endpoint without a scheme. INVALID_ARGUMENT.",
        malformed, |message| message.endpoint = b"/no-url".to_vec()).managed(),
    script!("push.payload-1025", "PSH-01", "A payload of 1,025 bytes. INVALID_ARGUMENT.",
        malformed, |message| message.payload.push(7)).managed(),
    script!("push.no-pair", "PSH-01", "The private key of another point. INVALID_ARGUMENT.",
        malformed, |message| message.private_key[0] = 2).managed(),
    script!("push.other-port", "PSH-03",
        "The listed host with another port. FORBIDDEN, and no connection.",
        forbidden, |scene| scene.unlisted.endpoint("forbidden", 201)).managed(),
    script!("push.without-tls", "PSH-03", "The listed host and port with http. FORBIDDEN.",
        forbidden, |scene| format!("http://{}/forbidden/201", scene.service.address)).managed(),
    script!("push.user-name", "PSH-03", "An endpoint with a user name. FORBIDDEN, and no push.",
        forbidden,
        |scene| format!("https://user@{}/forbidden/201", scene.service.address)).managed(),
    script!("push.redirect", "PSH-03",
        "The service answers with 302 and 307. FAILED, and the relay does not follow.",
        redirect).managed(),
    script!("push.test-results", "PSH-22",
        "Tests that the service answers with six statuses. Each is one push, and has its result.",
        test_results).managed(),
    script!("push.form", "PSH-05",
        "Two tests. Each is a POST of the payload, with the specified headers.", form).managed(),
    script!("push.token", "PSH-05",
        "A test. Its token is signed by the subscription's key, and has the specified claims.",
        token).managed(),
    script!("push.token-reused", "PSH-15",
        "Tests for two mailboxes with one key and service. They have the same token.",
        token_reused).managed(),
    script!("push.onion-only", "PSH-08",
        "A test at a relay whose only public address is an onion service. No connection.",
        onion_only).managed(),
];
