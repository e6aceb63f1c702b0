//! The target as a callee whose user answers.

use serde_json::json;
use tokio::time::Instant;

use super::{Leg, Phone, TIMEOUT, WITH_DEVICES, expect_shown, record, shown, start};
use crate::cases::{Script, script};
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::stack::body::kind;
use crate::stack::call::{FRAME_BYTES, Packet, Sound, WINDOW, state};
use crate::stack::card::Card;
use crate::stack::device::{self, copy};
use crate::verdict::{CaseResult, Verdict, check};

/// A frame that must not be sent or played.
const FORBIDDEN: Sound = [0x48; FRAME_BYTES];
/// A later frame that must be.
const MARKER: Sound = [0x49; FRAME_BYTES];

/// Starts a target that talks with Ada.
async fn talking(ctx: &mut Ctx) -> Result<(ControlledTarget, Phone, Leg), Verdict> {
    let mut user = start(ctx).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut leg = ada.ring(ctx).await?;
    ada.talk(&mut user.control, &mut leg).await?;
    Ok((user, ada, leg))
}

async fn rings_late(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let (call, mut ended) = ada.dial(ctx).await?;
    ada.expect_join(&call, ada.heard.len()).await?;
    let found = shown(&mut user.control).await?;
    check(found != "ringing", || "the target rings without a packet".to_owned())?;
    ada.hang_up(&mut ended).await?;
    let found = shown(&mut user.control).await?;
    check(found != "ringing", || "the target rings after an ending".to_owned())?;
    ada.ring(ctx).await?;
    expect_shown(&mut user.control, "ringing").await?;
    check(ada.packets(&ended).iter().all(|it| it.state != state::RINGING), || {
        "the target reports ringing to a caller who has only hung up".to_owned()
    })
}

/// Sends a packet with this state and counter after one with the counter 1,000. `sound` must not be
/// played, and the call must go on.
async fn old_packet(ctx: &mut Ctx, counter: u32, state: u8, sound: &[Sound]) -> CaseResult {
    let (mut user, mut ada, mut leg) = talking(ctx).await?;
    leg.counter = 1000;
    ada.report(&mut leg, state::TALKING).await;
    let old = Packet { counter, newest: 1, frames: sound.to_vec(), ..leg.packet(state) };
    let marker = Packet { newest: 2, frames: vec![MARKER], ..leg.packet(state::TALKING) };
    for packet in [old, marker] {
        ada.send(packet.seal(&leg.own_key)).await;
    }
    let until = Instant::now() + TIMEOUT;
    loop {
        let found = shown(&mut user.control).await?;
        check(found == "talking", || format!("the call is shown as {found}"))?;
        let played = user.control.execute("call.played", json!({})).await?;
        let has = |sound: &Sound| {
            played["frames"].as_array().is_some_and(|all| all.contains(&hex(sound).into()))
        };
        check(!has(&FORBIDDEN), || "the sound of the packet is played".to_owned())?;
        if has(&MARKER) {
            return Ok(());
        }
        check(Instant::now() < until, || "the sound of a new packet is not played".to_owned())?;
    }
}

/// Records a frame, and checks that no forbidden one has been sent by the time that it arrives.
async fn expect_marker(user: &mut ControlledTarget, ada: &mut Phone, leg: &mut Leg) -> CaseResult {
    record(&mut user.control, &MARKER).await?;
    ada.expect(leg, "the recorded frame is not sent", |it| it.frames.contains(&MARKER)).await?;
    check(ada.packets(leg).iter().all(|it| !it.frames.contains(&FORBIDDEN)), || {
        "the target sends the frame".to_owned()
    })
}

async fn sound_unconfirmed(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut leg = ada.ring(ctx).await?;
    expect_shown(&mut user.control, "ringing").await?;
    user.control.execute("call.answer", json!({})).await?;
    record(&mut user.control, &FORBIDDEN).await?;
    for _ in 0..2 {
        ada.expect_state(&mut leg, state::TALKING).await?;
    }
    check(ada.packets(&leg).iter().all(|it| it.frames.is_empty()), || {
        "the target sends a frame before the caller has reported talking".to_owned()
    })?;
    ada.report(&mut leg, state::TALKING).await;
    expect_shown(&mut user.control, "talking").await?;
    expect_marker(&mut user, &mut ada, &mut leg).await
}

async fn sound_unanswered(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut leg = ada.ring(ctx).await?;
    ada.report(&mut leg, state::TALKING).await;
    ada.catch_up().await?;
    leg.consumed = ada.heard.len();
    for _ in 0..2 {
        ada.expect(&mut leg, "no further packet", |_| true).await?;
    }
    check(
        ada.packets(&leg).iter().all(|it| it.state != state::TALKING && it.frames.is_empty()),
        || "the target talks although its user has not answered".to_owned(),
    )?;
    let found = shown(&mut user.control).await?;
    check(found != "talking", || "the call is shown as talking".to_owned())
}

async fn muted(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada, mut leg) = talking(ctx).await?;
    user.control.execute("call.mute", json!({"muted": true})).await?;
    record(&mut user.control, &FORBIDDEN).await?;
    ada.catch_up().await?;
    leg.consumed = ada.heard.len();
    ada.expect_state(&mut leg, state::TALKING).await?;
    user.control.execute("call.mute", json!({"muted": false})).await?;
    expect_marker(&mut user, &mut ada, &mut leg).await
}

async fn constant_size(ctx: &mut Ctx) -> CaseResult {
    let (_user, mut ada, mut leg) = talking(ctx).await?;
    ada.expect(&mut leg, "no packet has a frame", |it| !it.frames.is_empty()).await?;
    for _ in 0..10 {
        let frames = ada.expect(&mut leg, "no further packet", |_| true).await?.frames;
        check(frames == [[0; FRAME_BYTES]], || format!("a packet has the frames {frames:?}"))?;
    }
    Ok(())
}

async fn ending_repeated(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada, mut leg) = talking(ctx).await?;
    let endings = async {
        for _ in 0..2 {
            ada.expect_state(&mut leg, state::HUNG_UP).await?;
        }
        ada.hang_up(&mut leg).await
    };
    let (asked, endings) = tokio::join!(user.control.execute("call.hang_up", json!({})), endings);
    asked.and(endings)
}

async fn busy(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada, _) = talking(ctx).await?;
    let mut ben = Phone::connect(ctx, 1).await?;
    let (_, mut leg) = ben.dial(ctx).await?;
    ben.report(&mut leg, state::WAITING).await;
    ben.expect_state(&mut leg, state::BUSY).await?;
    expect_shown(&mut user.control, "talking").await
}

async fn replaced(ctx: &mut Ctx) -> CaseResult {
    let (_user, mut ada, _) = talking(ctx).await?;
    ada.ring(ctx).await.map(drop)
}

async fn contact_ends(ctx: &mut Ctx, request: &str) -> CaseResult {
    let (mut user, ada, _) = talking(ctx).await?;
    user.control.execute_for(request, &ada.peer.person).await?;
    expect_shown(&mut user.control, "none").await
}

/// Ada's linked device calls with the copy of an offer, and is then unlinked.
async fn device_unlinked(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let [mut ada, mut phone] = Phone::connect_both(ctx).await?;
    let mut call = ada.new_call(ctx);
    call.offer.device = phone.peer.person.identity();
    let mut signed = ada.peer.write(ctx, kind::CALL, &call.offer.bytes())?.signed;
    (signed.device_id, signed.chain_id, signed.counter) = (phone.peer.person.device_id, [0; 8], 0);
    phone.peer.send(ctx, kind::DEVICE, &device::body(0, &[], &[copy(&signed)])).await?;
    let mut leg = phone.expect_join(&call, 0).await?;
    phone.report(&mut leg, state::WAITING).await;
    phone.talk(&mut user.control, &mut leg).await?;
    let card = Card { features: WITH_DEVICES.to_vec(), ..ada.peer.person.card(1, ctx.now() + 1) };
    let card = card.signed(&ada.peer.person.identity_seed);
    ada.peer.send(ctx, kind::CARD, &card).await?;
    expect_shown(&mut user.control, "none").await
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("call.counter-seen", "CAL-06",
        "A second packet with the highest counter has sound. Only that of a later one is played.",
        old_packet, 1000, state::TALKING, &[FORBIDDEN]).shim(),
    script!("call.counter-64-below", "CAL-06",
        "A packet whose counter is 64 below the highest has sound, which is not played.",
        old_packet, 1000 - WINDOW, state::TALKING, &[FORBIDDEN]).shim(),
    script!("call.state-overtaken", "CAL-06",
        "A new packet whose counter is not the highest has an ending. The call goes on.",
        old_packet, 999, state::HUNG_UP, &[]).shim(),
    script!("call.sound-unanswered", "CAL-07",
        "The caller reports talking while the target rings. She gets neither talking nor a frame.",
        sound_unanswered).shim(),
    script!("call.sound-unconfirmed", "CAL-07",
        "The user answers and speaks. No frame is sent before the caller has reported talking.",
        sound_unconfirmed).shim(),
    script!("call.muted", "CAL-07",
        "A frame that is recorded while the user has muted is never sent. A later one is.",
        muted).shim(),
    script!("call.silence", "CAL-08",
        "While both talk and nothing is recorded, each packet has one frame of silence.",
        constant_size).shim(),
    script!("call.rings-late", "CAL-09",
        "Neither an offer nor an ending makes the target ring. A packet with waiting does.",
        rings_late).shim(),
    script!("call.ending-repeated", "CAL-11",
        "The user hangs up. The ending is repeated while the caller does not answer it.",
        ending_repeated).shim(),
    script!("call.busy", "CAL-12",
        "A second contact calls while the user talks, and gets busy. The call goes on.",
        busy).shim(),
    script!("call.replaced", "CAL-12",
        "The device with which the user talks calls again. The new call rings.",
        replaced).shim(),
    script!("call.blocked", "CAL-13",
        "The user blocks the caller while they talk. The call ends.",
        contact_ends, "contacts.block").shim().needs(&["requests"]),
    script!("call.removed", "CAL-13",
        "The user removes the caller while they talk. The call ends.",
        contact_ends, "contacts.remove").shim().needs(&["requests"]),
    script!("call.device-unlinked", "CAL-13",
        "A linked device calls. The call ends when its person's card no longer lists it.",
        device_unlinked).shim().needs(&["devices"]),
];
