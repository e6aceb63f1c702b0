//! The target as a caller.

use serde_json::json;

use super::{FEATURE, Leg, Phone, expect_shown, record, start};
use crate::cases::fixtures::Contact;
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::call::{FRAME_BYTES, state};
use crate::stage::LinkOptions;
use crate::verdict::{CaseResult, check};

async fn without_feature(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let ada = Contact::with_features(ctx, 0, &[], LinkOptions::default(), FEATURE).await?;
    user.control.expect_refusal("call.start", json!({"identity": ada.identity()})).await?;
    Phone::connect(ctx, 1).await?.get_called(&mut user.control).await.map(drop)
}

fn check_no_packet(phone: &Phone, leg: &Leg) -> CaseResult {
    check(phone.packets(leg).is_empty(), || "the target uses the keys of the join".to_owned())
}

/// A target that takes the damaged join ignores the valid one, which is then not the first.
async fn invalid_join(ctx: &mut Ctx, damage: fn(&mut Vec<u8>)) -> CaseResult {
    let mut user = start(ctx).await?;
    let (mut ada, callee) = (Phone::connect(ctx, 0).await?, Person::contact(0).identity());
    let offer = ada.get_called(&mut user.control).await?;
    let (mut join, invalid) = ada.new_join(ctx, &offer, &callee)?;
    damage(&mut join);
    ada.send(join).await;
    ada.join(ctx, &offer, &callee).await?;
    check_no_packet(&ada, &invalid)
}

async fn other_route(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let (mut ada, mut ben) = (Phone::connect(ctx, 0).await?, Phone::connect(ctx, 1).await?);
    let (offer, callee) = (ada.get_called(&mut user.control).await?, ada.peer.person.identity());
    let (of_ada, ada_leg) = ada.new_join(ctx, &offer, &callee)?;
    let (of_ben, ben_leg) = ben.new_join(ctx, &offer, &callee)?;
    ben.send(of_ada).await;
    ben.send(of_ben.clone()).await;
    ben.catch_up().await?;
    ada.send(of_ben).await;
    ada.join(ctx, &offer, &callee).await?;
    ben.catch_up().await?;
    for leg in [&ada_leg, &ben_leg] {
        check_no_packet(&ada, leg).and_then(|()| check_no_packet(&ben, leg))?;
    }
    Ok(())
}

async fn second_join(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let (mut ada, callee) = (Phone::connect(ctx, 0).await?, Person::contact(0).identity());
    let offer = ada.get_called(&mut user.control).await?;
    let mut first = ada.join(ctx, &offer, &callee).await?;
    let (join, mut second) = ada.new_join(ctx, &offer, &callee)?;
    ada.send(join).await;
    ada.report(&mut second, state::TALKING).await;
    ada.report(&mut first, state::TALKING).await;
    ada.expect_state(&mut first, state::TALKING).await?;
    check_no_packet(&ada, &second)
}

async fn sound_while_ringing(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let (mut ada, callee) = (Phone::connect(ctx, 0).await?, Person::contact(0).identity());
    let offer = ada.get_called(&mut user.control).await?;
    let mut leg = ada.join(ctx, &offer, &callee).await?;
    ada.report(&mut leg, state::RINGING).await;
    let [early, marker] = [[0x48; FRAME_BYTES], [0x49; FRAME_BYTES]];
    record(&mut user.control, &early).await?;
    ada.catch_up().await?;
    leg.consumed = ada.heard.len();
    ada.expect(&mut leg, "no further packet", |_| true).await?;
    check(ada.packets(&leg).iter().all(|it| it.frames.is_empty()), || {
        "the target sends a frame to a device that rings".to_owned()
    })?;
    ada.report(&mut leg, state::TALKING).await;
    expect_shown(&mut user.control, "talking").await?;
    record(&mut user.control, &marker).await?;
    let first = ada
        .expect(&mut leg, "no frame is sent", |it| {
            it.frames.contains(&early) || it.frames.contains(&marker)
        })
        .await?;
    check(!first.frames.contains(&early), || "the earlier frame is sent afterwards".to_owned())
}

async fn two_answers(ctx: &mut Ctx) -> CaseResult {
    let mut user = start(ctx).await?;
    let [mut ada, mut phone] = Phone::connect_both(ctx).await?;
    let (offer, callee) = (ada.get_called(&mut user.control).await?, ada.peer.person.identity());
    let mut late = ada.join(ctx, &offer, &callee).await?;
    let mut first = phone.join(ctx, &offer, &callee).await?;
    phone.report(&mut first, state::TALKING).await;
    phone.expect_state(&mut first, state::TALKING).await?;
    ada.report(&mut late, state::TALKING).await;
    ada.expect_state(&mut late, state::ELSEWHERE).await?;
    ada.catch_up().await?;
    check(ada.packets(&late).iter().all(|it| it.state != state::TALKING), || {
        "the target reports talking to both devices".to_owned()
    })?;
    phone.catch_up().await?;
    first.consumed = phone.heard.len();
    phone.expect_state(&mut first, state::TALKING).await
}

/// The user and Ada call each other. The target's identity is the lower one if `survives`.
async fn crossed(ctx: &mut Ctx, survives: bool) -> CaseResult {
    let callee = Person::contact(0).identity();
    let mut people = std::iter::repeat_with(|| Person::stranger(&mut ctx.fresh));
    let me = people.find(|it| (it.identity() < callee) == survives).expect("it never ends");
    let mut user = ctx.own_controlled_target(&json!({"beacons": false})).await?;
    let seeds = json!({"seed": hex(&me.identity_seed), "intro": hex(&me.intro_seed),
        "contact": hex(&me.contact_seed), "sealing": hex(&me.sealing_seed)});
    user.control.execute("identity.import", seeds).await?;
    user.control.execute("calls.take", json!({})).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let offer = ada.get_called(&mut user.control).await?;
    let (_, mut hers) = ada.dial(ctx).await?;
    let mut theirs = ada.join(ctx, &offer, &callee).await?;
    ada.report(&mut hers, state::WAITING).await;
    if survives {
        ada.expect_state(&mut hers, state::WAITING).await?;
        ada.report(&mut hers, state::CROSSED).await;
        ada.report(&mut theirs, state::TALKING).await;
        ada.expect_state(&mut theirs, state::TALKING).await?;
    } else {
        ada.expect_state(&mut hers, state::TALKING).await?;
        ada.expect_state(&mut theirs, state::CROSSED).await?;
        ada.report(&mut hers, state::TALKING).await;
    }
    expect_shown(&mut user.control, "talking").await?;
    check(ada.packets(&hers).iter().all(|it| it.state != state::RINGING), || {
        "the target rings".to_owned()
    })
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("call.without-feature", "CAL-01",
        "The user cannot call a contact whose card lacks bit 16. One with the bit gets an offer.",
        without_feature).shim(),
    script!("call.join-signature", "CAL-04",
        "A join with a changed signature gets no packet. A valid one after it does.",
        invalid_join, |join| join[1121] ^= 1).shim(),
    script!("call.join-longer", "CAL-04",
        "A join with a further byte gets no packet. A valid one after it does.",
        invalid_join, |join| join.push(0)).shim(),
    script!("call.join-other-route", "CAL-04",
        "The callee's join on another contact's link, and that contact's own, get no packet.",
        other_route).shim(),
    script!("call.join-second", "CAL-04",
        "A device joins twice with different keys. Only those of the first join are used.",
        second_join).shim(),
    script!("call.sound-ringing", "CAL-07",
        "The user speaks while the callee rings. Only what is said after her answer is sent.",
        sound_while_ringing).shim(),
    script!("call.two-answers", "CAL-10",
        "Two devices of the callee report talking. The first gets talking, the other elsewhere.",
        two_answers).shim().needs(&["devices"]),
    script!("call.crossed-lower", "CAL-12",
        "Both call, and the user's identity is lower. Their call survives; the other gets waiting.",
        crossed, true).shim(),
    script!("call.crossed-higher", "CAL-12",
        "Both call, and the user's identity is higher. The target answers, and reports crossed.",
        crossed, false).shim(),
];
