//! The target as a callee without a control channel, which may ring or refuse the call.

use super::{Leg, Outgoing, Phone};
use crate::cases::fixtures::Contact;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::LinkState;
use crate::people::Person;
use crate::session::introduce;
use crate::stack::body::{kind, timed};
use crate::stack::call::{
    FRAME_BYTES, FRAMES_MAX, MESSAGE_BYTES_MAX, OFFER_BYTES_MAX, OFFER_BYTES_MIN, Offer, Packet,
    seal_plaintext, state,
};
use crate::stack::v1::RefusalReason;
use crate::stage::{send_expect_refused, send_parcel};
use crate::verdict::{CaseResult, Verdict, check};

/// Checks that the target answers the caller's packets under the keys of its join, and hangs up.
async fn expect_answer(ada: &mut Phone, leg: &mut Leg) -> CaseResult {
    ada.report(leg, state::WAITING).await;
    ada.expect(leg, "no valid packet answers the caller's", |_| true).await?;
    ada.hang_up(leg).await
}

/// Checks that the target has not joined a call by the time that it joins a later one.
async fn expect_no_join(ctx: &mut Ctx, ada: &mut Phone, call: &Outgoing) -> CaseResult {
    let (_, mut marker) = ada.dial(ctx).await?;
    ada.hang_up(&mut marker).await?;
    check_no_join(ada, call)
}

fn check_no_join(phone: &Phone, call: &Outgoing) -> CaseResult {
    check(phone.heard.iter().all(|message| call.join_in(message).is_none()), || {
        "the target joins the offer".to_owned()
    })
}

async fn joined(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let (_, mut leg) = ada.dial(ctx).await?;
    expect_answer(&mut ada, &mut leg).await
}

async fn joined_timed(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let call = ada.new_call(ctx);
    ada.peer.send(ctx, kind::TIMED, &timed(3600, kind::CALL, &call.offer.bytes())).await?;
    let mut leg = ada.expect_join(&call, 0).await?;
    ada.hang_up(&mut leg).await
}

async fn wrong_length(ctx: &mut Ctx, valid: usize, invalid: usize) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut bytes = ada.new_call(ctx).offer.bytes();
    bytes.resize(invalid, 7);
    let message = ada.peer.write(ctx, kind::CALL, &bytes)?;
    send_expect_refused(&mut ada.peer.link, &message.text.parcel, RefusalReason::Malformed).await?;
    let mut call = ada.new_call(ctx);
    call.offer.further = vec![7; valid - OFFER_BYTES_MIN];
    ada.offer(ctx, &call).await?;
    let mut leg = ada.expect_join(&call, 0).await?;
    ada.hang_up(&mut leg).await?;
    ctx.still_serves().await
}

async fn not_joined(ctx: &mut Ctx, change: fn(&mut Offer)) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut call = ada.new_call(ctx);
    change(&mut call.offer);
    ada.offer(ctx, &call).await?;
    expect_no_join(ctx, &mut ada, &call).await
}

async fn foreign_device(ctx: &mut Ctx) -> CaseResult {
    let (mut ada, mut ben) = (Phone::connect(ctx, 0).await?, Phone::connect(ctx, 1).await?);
    let mut call = ada.new_call(ctx);
    call.offer.device = ben.peer.person.identity();
    ada.offer(ctx, &call).await?;
    expect_no_join(ctx, &mut ada, &call).await?;
    expect_no_join(ctx, &mut ben, &call).await
}

async fn stranger(ctx: &mut Ctx) -> CaseResult {
    let (mut ada, person) = (Phone::connect(ctx, 0).await?, Person::stranger(&mut ctx.fresh));
    let mut link = ctx.link(&person).await?;
    introduce(&mut link, &person, 0, ctx.now()).await;
    let mut stranger = Phone::of(Contact { person, link, card: ada.peer.card.clone() });
    let call = stranger.new_call(ctx);
    let parcel = stranger.peer.write(ctx, kind::CALL, &call.offer.bytes())?.text.parcel;
    send_expect_refused(&mut ada.peer.link, &parcel, RefusalReason::NotForMe).await?;
    expect_no_join(ctx, &mut ada, &call).await?;
    stranger.catch_up().await?;
    check_no_join(&stranger, &call)
}

async fn repeated(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let call = ada.new_call(ctx);
    let message = ada.peer.send(ctx, kind::CALL, &call.offer.bytes()).await?;
    let mut leg = ada.expect_join(&call, 0).await?;
    ada.hang_up(&mut leg).await?;
    let first = ada.heard.iter().find_map(|message| call.join_in(message));
    for again in [ada.peer.reseal(ctx, &message)?, message] {
        send_parcel(&mut ada.peer.link, &again.text.parcel, 0).await?;
    }
    // A repetition of the first join may still be on its way.
    let (_, mut marker) = ada.dial(ctx).await?;
    ada.hang_up(&mut marker).await?;
    ada.heard.retain(|message| call.join_in(message) != first);
    check_no_join(&ada, &call)
}

/// Sends these messages in place of the caller's first packet. The target must go on joining.
async fn ignored(ctx: &mut Ctx, messages: fn(&mut Leg) -> Vec<Vec<u8>>) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let (call, mut leg) = ada.dial(ctx).await?;
    for message in messages(&mut leg) {
        ada.send(message).await;
    }
    ada.catch_up().await?;
    let (key, from) = (leg.target_key, ada.heard.len());
    let is_of_call = |message: &[u8]| {
        let is_packet = Packet::open(message, &key).is_ok();
        (is_packet || call.join_in(message).is_some()).then_some(())
    };
    ada.hear("the join is not repeated", from, None, is_of_call).await?;
    check(ada.packets(&leg).is_empty(), || {
        "the target sends a packet before it has a valid one".to_owned()
    })?;
    // An invalid packet must not have used up its counter.
    leg.counter = 0;
    expect_answer(&mut ada, &mut leg).await
}

fn forged(leg: &mut Leg) -> Vec<Vec<u8>> {
    let mut messages = Vec::new();
    for state in [state::WAITING, state::HUNG_UP] {
        leg.counter += 1000;
        let packet = leg.packet(state);
        let valid = packet.seal(&leg.own_key);
        // The type, the counter, the ciphertext and the tag.
        for at in [0, 4, 6, valid.len() - 1] {
            let mut changed = valid.clone();
            changed[at] ^= 1;
            messages.push(changed);
        }
        messages.extend([valid[..1].to_vec(), valid[..20].to_vec(), packet.seal(&leg.target_key)]);
    }
    messages
}

fn malformed(leg: &mut Leg) -> Vec<Vec<u8>> {
    let too_many = 6 + (FRAMES_MAX + 1) * FRAME_BYTES;
    let seal = |length| {
        let mut packet = leg.packet(state::WAITING);
        packet.newest = 100;
        let mut plaintext = packet.plaintext();
        plaintext.resize(length, 0);
        seal_plaintext(&leg.own_key, packet.counter, &plaintext)
    };
    [5, 0, 7, 6 + FRAME_BYTES - 1, too_many].map(seal).into()
}

async fn ending_answered(ctx: &mut Ctx, ending: u8) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    let (_, mut leg) = ada.dial(ctx).await?;
    ada.report(&mut leg, ending).await;
    ada.expect(&mut leg, "no ending answers the caller's", |it| it.is_ending()).await.map(drop)
}

async fn frame_length(ctx: &mut Ctx, valid: usize, invalid: usize) -> CaseResult {
    let mut ada = Phone::connect(ctx, 0).await?;
    ada.send(vec![9; valid]).await;
    ada.catch_up().await?;
    ada.send(vec![9; invalid]).await;
    match ada.peer.link.probe_end().await {
        LinkState::Closed(_) => ctx.still_serves().await,
        LinkState::Unresponsive => Err(Verdict::Inconclusive("the link is silent".to_owned())),
        state => Err(Verdict::Fail(format!("expected a closed link, got {state:?}"))),
    }
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("call.offer-1280", "CAL-02",
        "An offer of 1,280 bytes is refused as MALFORMED. One of 1,281 is joined.",
        wrong_length, OFFER_BYTES_MIN, OFFER_BYTES_MIN - 1),
    script!("call.offer-4097", "CAL-02",
        "An offer of 4,097 bytes is refused as MALFORMED. One of 4,096 is joined, with an id that \
         covers all of its bytes.",
        wrong_length, OFFER_BYTES_MAX, OFFER_BYTES_MAX + 1),
    script!("call.joined", "CAL-03",
        "A valid offer gets a join with a valid signature, and a packet gets one under its keys.",
        joined),
    script!("call.joined-timed", "CAL-03",
        "An offer inside a timed message gets a join with a valid signature.",
        joined_timed).needs(&["actions"]),
    script!("call.media-2", "CAL-03",
        "An offer with `media` 2 is stored and not joined. A later one for voice is joined.",
        not_joined, |offer| offer.media = 2),
    script!("call.key-not-reduced", "CAL-03",
        "An offer whose ML-KEM key is not reduced is stored and not joined.",
        not_joined, |offer| offer.public_key[..2].fill(0xff)),
    script!("call.key-low-order", "CAL-03",
        "An offer whose X25519 key is zeros is stored and not joined.",
        not_joined, |offer| offer.public_key[1184..].fill(0)),
    script!("call.device-of-other", "CAL-03",
        "An offer whose `device` is another contact. Neither of the two gets a join.",
        foreign_device),
    script!("call.stranger", "CAL-03",
        "The offer of a linked stranger is refused as NOT_FOR_ME, and not joined.",
        stranger),
    script!("call.offer-again", "CAL-03",
        "The offer of a call that has ended, in its envelope and in a new one. It is not joined.",
        repeated),
    script!("call.packet-forged", "CAL-05",
        "Packets that are changed, cut or under the callee's own key get no packet. A valid one \
         does.",
        ignored, forged),
    script!("call.packet-layout", "CAL-05",
        "Valid tags on a short plaintext, a part of a frame and 17 frames get no packet.",
        ignored, malformed),
    script!("call.joins-only", "CAL-09",
        "A caller who sends no packet gets only joins. Her first packet is answered.",
        ignored, |_| Vec::new()),
    script!("call.ending-answered", "CAL-11",
        "The caller hangs up, and gets an ending.",
        ending_answered, state::HUNG_UP),
    script!("call.ending-unknown", "CAL-11",
        "The caller reports the unknown state 200, and gets an ending.",
        ending_answered, 200),
    script!("call.frame-empty", "LNK-39",
        "A Call frame without data closes the link. One with a byte is ignored.",
        frame_length, 1, 0),
    script!("call.frame-1281", "LNK-39",
        "A Call frame with 1,281 bytes closes the link. One with 1,280 is ignored.",
        frame_length, MESSAGE_BYTES_MAX, MESSAGE_BYTES_MAX + 1),
];
