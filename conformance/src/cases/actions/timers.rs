//! Disappearing messages (`spec/actions.md`, sections 5 and 6).

use serde_json::json;

use super::{Contact, OLDER_PROGRAM, act, expect_body, shown, start};
use crate::cases::{Script, script};
use crate::control::Control;
use crate::ctx::Ctx;
use crate::stack::body::{Body, kind, timed, timer};
use crate::stack::v1::AckResult;
use crate::stage::{LinkOptions, send_expecting};
use crate::verdict::{CaseResult, check};

/// The lifetime in these cases. It is long enough for the real time that they take not to matter.
const LIFETIME_S: u32 = 3600;
const HALF_LIFETIME_MS: u64 = LIFETIME_S as u64 * 500;

async fn set_timer(control: &mut Control, with: &Contact, seconds: u32) -> CaseResult {
    let arguments = json!({"identity": with.identity(), "seconds": seconds});
    control.execute("timer.set", arguments).await.map(drop)
}

async fn expect_timer(control: &mut Control, with: &Contact, seconds: u32) -> CaseResult {
    let found = control.execute_for("timer", &with.person).await?["seconds"].take();
    check(found == seconds, || format!("the timer is {found} s instead of {seconds} s"))
}

/// Checks that a message whose time has just started lasts for its lifetime, and no longer.
async fn expect_expiry(ctx: &mut Ctx, control: &mut Control, id: [u8; 32]) -> CaseResult {
    control.advance(ctx, HALF_LIFETIME_MS).await?;
    expect_kept(control, id, "after half of its time").await?;
    control.advance(ctx, HALF_LIFETIME_MS + 1000).await?;
    check(shown(control, id).await?.is_none(), || "the message outlives its timer".to_owned())
}

async fn expect_kept(control: &mut Control, id: [u8; 32], when: &str) -> CaseResult {
    check(shown(control, id).await?.is_some(), || format!("the message is gone {when}"))
}

async fn order(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    for (body_type, revision, seconds, winner) in [
        (kind::TIMER_CHANGE, 5, 0, 0),
        (kind::TIMER_STATE, 5, 600, 600),
        (kind::TIMER_CHANGE, 5, 0, 600),
        (kind::TIMER_CHANGE, 4, 30, 600),
        (kind::TIMER_CHANGE, 5, 60, 60),
        (kind::TIMER_STATE, 5, 90, 60),
        (kind::TIMER_STATE, 6, 0, 0),
        // The user's next revision has to exceed this one, which is ahead of its clock.
        (kind::TIMER_CHANGE, 1 << 60, 30, 30),
    ] {
        ada.send(ctx, body_type, &timer(revision, seconds)).await?;
        expect_timer(&mut user.control, &ada, winner).await?;
    }
    set_timer(&mut user.control, &ada, 120).await?;
    let expected = Body::Timer { revision: (1 << 60) + 1, seconds: 120 };
    expect_body(&ada.receive(kind::TIMER_CHANGE).await?, &expected)?;
    ada.send(ctx, kind::TIMER_STATE, &timer(1 << 60, 30)).await?;
    user.restart(ctx).await?;
    expect_timer(&mut user.control, &ada, 120).await
}

async fn wrapped(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    ada.send(ctx, kind::TIMER_CHANGE, &timer(1, LIFETIME_S)).await?;
    let wrap =
        |inner_type, inner| Body::Timed { seconds: LIFETIME_S, inner_type, inner: Box::new(inner) };
    let target = user.control.send(&ada.person, "a text").await?;
    let expected = wrap(kind::TEXT, Body::Text("a text".to_owned()));
    expect_body(&ada.receive(kind::TIMED).await?, &expected)?;
    act(&mut user.control, "reply", target, json!({"text": "a reply"})).await?;
    let expected = wrap(kind::REPLY, Body::Reply { target, text: "a reply".to_owned() });
    expect_body(&ada.receive(kind::TIMED).await?, &expected)?;
    set_timer(&mut user.control, &ada, 0).await?;
    user.control.send(&ada.person, "lasting").await?;
    expect_body(&ada.receive(kind::TEXT).await?, &Body::Text("lasting".to_owned()))
}

async fn incoming(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let message = ada.send(ctx, kind::TIMED, &timed(LIFETIME_S, kind::TEXT, b"brief")).await?;
    user.control.advance(ctx, 3 * HALF_LIFETIME_MS).await?;
    expect_kept(&mut user.control, message.id(), "before it was read").await?;
    act(&mut user.control, "read", message.id(), json!({})).await?;
    expect_expiry(ctx, &mut user.control, message.id()).await
}

async fn outgoing(ctx: &mut Ctx, is_cancelled: bool) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    set_timer(&mut user.control, &ada, LIFETIME_S).await?;
    let id = user.control.send(&ada.person, "brief").await?;
    let message = ada.receive(kind::TIMED).await?;
    user.control.advance(ctx, 3 * HALF_LIFETIME_MS).await?;
    expect_kept(&mut user.control, id, "while it is being delivered").await?;
    if is_cancelled {
        act(&mut user.control, "cancel", id, json!({})).await?;
    } else {
        Contact::ada(ctx).await?.confirm(ctx, &message).await?;
    }
    expect_expiry(ctx, &mut user.control, id).await
}

async fn stays_expired(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let message = ada.send(ctx, kind::TIMED, &timed(LIFETIME_S, kind::TEXT, b"brief")).await?;
    act(&mut user.control, "read", message.id(), json!({})).await?;
    expect_expiry(ctx, &mut user.control, message.id()).await?;
    let mut ada = Contact::ada(ctx).await?;
    let again = ada.reseal(ctx, &message)?;
    send_expecting(&mut ada.link, &again.text.parcel, 0, AckResult::Duplicate).await?;
    let found = shown(&mut user.control, message.id()).await?;
    check(found.is_none(), || "a message that has disappeared is shown again".to_owned())
}

async fn repeated(ctx: &mut Ctx) -> CaseResult {
    let (_user, mut ada) = start(ctx).await?;
    ada.send(ctx, kind::TIMER_CHANGE, &timer(7, LIFETIME_S)).await?;
    ada.request_resend(ctx, 1).await?;
    let expected = Body::Timer { revision: 7, seconds: LIFETIME_S };
    expect_body(&ada.receive(kind::TIMER_STATE).await?, &expected)
}

async fn downgraded(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    ada.send(ctx, kind::TIMER_CHANGE, &timer(1, LIFETIME_S)).await?;
    let mut ada = Contact::connect(ctx, 0, OLDER_PROGRAM, LinkOptions::default()).await?;
    let arguments = json!({"identity": ada.identity(), "text": "meant to disappear"});
    user.control.expect_refusal("send", arguments).await?;
    set_timer(&mut user.control, &ada, 0).await?;
    user.control.send(&ada.person, "lasting").await?;
    expect_body(&ada.receive(kind::TEXT).await?, &Body::Text("lasting".to_owned()))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("timer.order", "ACT-16",
        "Timer changes and states of both sides with higher, lower and equal revisions. The \
         highest applies, and then the shortest.",
        order).shim(),
    script!("timer.sent-timed", "ACT-17",
        "The user writes and replies while the timer is on. Both are timed messages, and a text \
         after it is off is not.",
        wrapped).shim(),
    script!("timer.after-reading", "ACT-18",
        "A timed message from Ada. It stays until it is read, and then for its time.",
        incoming).shim(),
    script!("timer.after-receipt", "ACT-18",
        "A timed message to Ada. It stays until her receipt arrives, and then for its time.",
        outgoing, false).shim(),
    script!("timer.after-cancelling", "ACT-18",
        "A timed message to Ada. It stays until the user cancels it, and then for its time.",
        outgoing, true).shim(),
    script!("timer.expired-again", "ACT-13",
        "A message that has disappeared, in a new envelope. DUPLICATE, and it is not shown.",
        stays_expired).shim(),
    script!("timer.state-repeated", "ACT-19",
        "Ada sets the timer and sends an open-ended resend request. She gets a timer state.",
        repeated).shim(),
    script!("timer.older-program", "ACT-21",
        "The timer is on, and Ada's new card lacks feature bit 8. A text is refused until the \
         user turns the timer off.",
        downgraded).shim(),
];
