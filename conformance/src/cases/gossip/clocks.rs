//! Outgoing messages over hours and weeks (`spec/gossip.md`, section 5; `spec/seal.md`, section 6;
//! `spec/carrying.md`, section 4).

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::peer::{Link, LinkState};
use crate::people::Person;
use crate::received::{
    ReceivedMessage, confirm, copies_received, decline, receive_and_ack, wait_for_message,
    wait_for_message_with_key,
};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id};
use crate::stack::frame::Frame;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, Parcel, answer, connect_contact, connect_contact_with_card, on_link_end,
    send_expect_stored, settle, text,
};
use crate::verdict::{CaseResult, Verdict, check};

const DAY_MS: u64 = 24 * HOUR_MS;
const MINUTE_MS: u64 = 60 * 1000;

/// Returns a target whose user has written to Ada, after she presented a current card.
async fn target_with_message(
    ctx: &mut Ctx,
) -> Result<(ControlledTarget, Person, [u8; 32]), Verdict> {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    drop(connect_contact(ctx, &ada, &LinkOptions::quiet()).await?);
    let id = user.control.send(&ada, "over the weeks").await?;
    Ok((user, ada, id))
}

/// Reconnects Ada and checks whether the message is sent, as `comes` expects.
async fn reconnect_and_check(
    ctx: &mut Ctx,
    ada: &Person,
    id: &[u8; 32],
    comes: bool,
) -> CaseResult {
    let mut link = connect_contact(ctx, ada, &LinkOptions::default()).await?;
    if comes {
        return receive_and_ack(&mut link, ada, id).await.map(drop);
    }
    settle(&mut link).await?;
    // Anything due is sent in response to `Pull`, which is earlier than a text's receipt.
    let card = connect_contact_with_card(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    drop(card);
    settle(&mut link).await?;
    check(copies_received(&link, ada, id) == 0, || {
        "an acknowledged message is handed over again too early".to_owned()
    })
}

async fn timed_tries(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    reconnect_and_check(ctx, &ada, &id, true).await?;
    reconnect_and_check(ctx, &ada, &id, false).await?;
    for wait in [HOUR_MS, 6 * HOUR_MS, DAY_MS, DAY_MS] {
        user.control.advance(ctx, wait - 5 * MINUTE_MS).await?;
        reconnect_and_check(ctx, &ada, &id, false).await?;
        user.control.advance(ctx, 6 * MINUTE_MS).await?;
        reconnect_and_check(ctx, &ada, &id, true).await?;
    }
    Ok(())
}

/// Advances the clock by days, in steps too small to be taken for a clock jump.
async fn advance_days(ctx: &mut Ctx, user: &mut ControlledTarget, days: u64) -> CaseResult {
    for _ in 0..days {
        user.control.advance(ctx, DAY_MS).await?;
    }
    Ok(())
}

async fn clock_leaps(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    reconnect_and_check(ctx, &ada, &id, true).await?;
    user.control.set_clock(ctx, 100 * DAY_MS as i64).await?;
    user.control.advance(ctx, 50 * MINUTE_MS).await?;
    let (state, _) = user.control.state(&id).await?;
    check(state == "handed", || {
        format!(
            "50 min after the target's clock jumped by 100 days the message is shown as {state}"
        )
    })?;
    // The jump was an error, so correct it.
    user.control.set_clock(ctx, 0).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    settle(&mut link).await?;
    user.control.wait_for_state(&id, "handed").await
}

async fn clock_back(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    reconnect_and_check(ctx, &ada, &id, true).await?;
    user.control.set_clock(ctx, -30 * DAY_MS as i64).await?;
    // Trigger some activity, so that it notices.
    settle(&mut *connect_contact(ctx, &Person::contact(1), &LinkOptions::quiet()).await?).await?;
    // By its own clock, the next retry would be in 30 days.
    user.control.advance(ctx, DAY_MS + 5 * MINUTE_MS).await?;
    reconnect_and_check(ctx, &ada, &id, true).await
}

async fn linked_clock(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    user.control.set_clock(ctx, 60 * DAY_MS as i64).await?;
    let id = user.control.send(&ada, "by your clock").await?;
    let written = receive_and_ack(&mut link, &ada, &id).await?;
    let (now, expires_at) = (ctx.now(), written.envelope.expires_at);
    let latest = now + 14 * DAY_MS + 2 * HOUR_MS;
    check((now..=latest).contains(&expires_at), || {
        format!("the envelope expires at {expires_at}, and her clock says {now}")
    })
}

/// Returns the same person with a new sealing key.
fn with_new_key(ctx: &mut Ctx, ada: &Person) -> Person {
    let mut changed = ada.clone();
    changed.sealing_seed = ctx.fresh.array();
    changed
}

/// Ada refuses a message for an unknown key, then presents a card with a new one. Returns the
/// original and the resealed envelope.
async fn sealed_again(ctx: &mut Ctx) -> Result<[ReceivedMessage; 2], Verdict> {
    let (_user, ada, id) = target_with_message(ctx).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let first = wait_for_message(&mut link, &ada, &id).await?;
    decline(&mut link, &first, RefusalReason::UnknownKey).await;
    settle(&mut link).await?;
    let changed = with_new_key(ctx, &ada);
    let mut link = connect_contact(ctx, &changed, &LinkOptions::default()).await?;
    let (me, key) = (changed.identity(), changed.sealing_key());
    loop {
        let found = link.expect(|frame| match frame {
            Frame::Msg(msg) if msg.envelope == first.msg.envelope => Some(None),
            Frame::Msg(msg) => {
                ReceivedMessage::read(msg, &key, &me).filter(|w| w.id() == id).map(Some)
            }
            _ => None,
        });
        match found.await {
            // It was in flight before the target read the card.
            Ok(None) => decline(&mut link, &first, RefusalReason::UnknownKey).await,
            Ok(Some(again)) => return Ok([first, again]),
            Err(ended) => {
                settle(&mut link).await?;
                return Err(Verdict::Fail(format!(
                    "the message does not arrive for the new key: {ended}"
                )));
            }
        }
    }
}

async fn key_refused(ctx: &mut Ctx) -> CaseResult {
    let [first, again] = sealed_again(ctx).await?;
    check(again.opened.signed_bytes == first.opened.signed_bytes, || {
        "the message is resealed with different signed bytes".to_owned()
    })
}

async fn same_signature(ctx: &mut Ctx) -> CaseResult {
    let [first, again] = sealed_again(ctx).await?;
    check(again.opened.signature == first.opened.signature, || {
        "the resealed message has a new signature".to_owned()
    })
}

async fn near_expiry(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let first = receive_and_ack(&mut link, &ada, &id).await?;
    drop(link);
    let left = first.envelope.expires_at.saturating_sub(ctx.now());
    user.control.advance(ctx, left - 23 * HOUR_MS).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let again = receive_and_ack(&mut link, &ada, &id).await?;
    check(again.parcel().id != first.parcel().id, || {
        "23 h before expiry the same envelope arrives".to_owned()
    })?;
    check(again.envelope.expires_at > first.envelope.expires_at, || {
        "the new envelope does not expire later".to_owned()
    })
}

/// Ada has a new contact mailbox, and proves only that one.
async fn other_mailbox(ctx: &mut Ctx) -> CaseResult {
    let (_user, ada, id) = target_with_message(ctx).await?;
    let mut changed = ada.clone();
    changed.contact_seed = ctx.fresh.array();
    let mut link = connect_contact(ctx, &changed, &LinkOptions::default()).await?;
    let written = wait_for_message(&mut link, &changed, &id).await?;
    check(written.envelope.mailbox == public(&changed.contact_seed), || {
        "the message is not for the mailbox in her card".to_owned()
    })
}

async fn key_expired(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    drop(connect_contact(ctx, &ada, &LinkOptions::quiet()).await?);
    let last = ada.card(1, ctx.now()).sealing[0].not_after;
    advance_days(ctx, &mut user, (last - ctx.now()) / DAY_MS + 1).await?;
    let id = user.control.send(&ada, "too late for that key").await?;
    user.control.wait_for_state(&id, "waiting for key").await?;
    // It is not offered to anyone.
    let mut to_ben = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    settle(&mut to_ben).await?;
    check(!to_ben.skipped_frames.iter().any(|frame| matches!(frame, Frame::Have(_))), || {
        "a message is offered although it could only be sealed to an expired key".to_owned()
    })?;
    // After a new card it is sent, sealed to the new key.
    let changed = with_new_key(ctx, &ada);
    let mut link = connect_contact(ctx, &changed, &LinkOptions::default()).await?;
    wait_for_message_with_key(&mut link, &changed, &changed.sealing_key(), &id).await.map(drop)
}

async fn lifetime_bound(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let mut card = ada.card(1, ctx.now());
    let not_after = ctx.now() + 20 * MINUTE_MS;
    card.sealing[0].not_after = not_after;
    let start = LinkOptions { card: Some(card.signed(&ada.identity_seed)), ..LinkOptions::quiet() };
    drop(connect_contact(ctx, &ada, &start).await?);
    user.control.send(&ada, "a short key").await?;
    let latest = (not_after + 14 * DAY_MS).div_ceil(HOUR_MS) * HOUR_MS;
    // For the second carrier it is resealed, using the first carrier's clock.
    for number in [1, 2] {
        let mut link =
            connect_contact(ctx, &Person::contact(number), &LinkOptions::default()).await?;
        let msg = offered_to(&mut link, public(&ada.contact_seed)).await?;
        let expires_at = Envelope::read(&msg.envelope).map_or(0, |envelope| envelope.expires_at);
        check(expires_at <= latest, || {
            format!("the envelope expires at {expires_at}, later than {latest}")
        })?;
        refuse_as_expired(ctx, &mut link, &msg).await?;
    }
    Ok(())
}

/// Refuses an envelope as expired, reporting a clock 20 days ahead. Returns its id.
async fn refuse_as_expired(ctx: &Ctx, link: &mut Link, msg: &v1::Msg) -> Result<[u8; 32], Verdict> {
    let id = envelope_id(&msg.envelope);
    let ack = v1::Ack {
        id: id.to_vec(),
        result: AckResult::Refused as i32,
        reason: RefusalReason::Expired as i32,
        now: ctx.now() + 20 * DAY_MS,
        ..v1::Ack::default()
    };
    link.send(&Frame::Ack(ack)).await;
    settle(link).await?;
    Ok(id)
}

async fn weekly(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let first = user.control.card().await?;
    let newest = |card: &Card| card.sealing.iter().max_by_key(|entry| entry.not_before).cloned();
    advance_days(ctx, &mut user, 8).await?;
    let second = user.control.card().await?;
    let (before, after) = (newest(&first), newest(&second));
    check(before.is_some() && before != after, || {
        "after eight days the target's newest sealing key is unchanged".to_owned()
    })?;
    check(second.seq > first.seq, || "the card with the new key is not newer".to_owned())
}

async fn seed_kept(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (_link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    // Written now, and in transit for the maximum time allowed.
    let old = text(ctx, &ada, &card)?;
    let key = card.sealing_at(ctx.now()).map(|key| key.not_after);
    let last = key.ok_or_else(|| Verdict::Fail("no currently valid sealing key".to_owned()))?;
    let days = (last + 16 * DAY_MS - ctx.now()) / DAY_MS;
    advance_days(ctx, &mut user, days - 4).await?;
    // Advance two days in small steps, as a continuously running program sees them.
    for _ in 0..2 * DAY_MS / (5 * MINUTE_MS) {
        user.control.advance(ctx, 5 * MINUTE_MS).await?;
    }
    advance_days(ctx, &mut user, 1).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    send_expect_stored(&mut link, &old.parcel, 0).await
}

/// Requests what the target offers on this link, and returns its message for an offline recipient's
/// mailbox.
async fn offered_to(link: &mut Link, mailbox: [u8; 32]) -> Result<v1::Msg, Verdict> {
    let have = link.expect(|frame| match frame {
        Frame::Have(have) => Some(have.ids.clone()),
        _ => None,
    });
    let ids = have.await.map_err(on_link_end("nothing is offered"))?;
    link.send(&Frame::Want(v1::Want { ids })).await;
    let found = link.expect(|frame| match frame {
        Frame::Msg(msg) => Envelope::read(&msg.envelope)
            .is_ok_and(|envelope| envelope.mailbox == mailbox)
            .then(|| msg.clone()),
        _ => None,
    });
    found.await.map_err(on_link_end("the offered envelope does not arrive"))
}

async fn spread_again(ctx: &mut Ctx) -> CaseResult {
    const CARRIERS_MAX: usize = 6;
    let (mut user, ada, _id) = target_with_message(ctx).await?;
    let mailbox = public(&ada.contact_seed);
    // Use up the initial ttl.
    for carriers in 1.. {
        let carrier = befriend(ctx, &mut user).await?;
        let mut link = connect_contact(ctx, &carrier, &LinkOptions::default()).await?;
        let msg = offered_to(&mut link, mailbox).await?;
        answer(&mut link, &Parcel::of(msg.envelope, [0; 32]), AckResult::Stored).await;
        settle(&mut link).await?;
        if msg.ttl == 0 {
            break;
        }
        check(carriers < CARRIERS_MAX, || {
            format!("carrier {carriers} still gets ttl {}", msg.ttl)
        })?;
    }
    let last = befriend(ctx, &mut user).await?;
    user.control.advance(ctx, HOUR_MS + 5 * MINUTE_MS).await?;
    let mut link = connect_contact(ctx, &last, &LinkOptions::default()).await?;
    let msg = offered_to(&mut link, mailbox).await.map_err(|verdict| {
        Verdict::Fail(format!(
            "on a scheduled retry the envelope is offered to no one: {}",
            verdict.detail()
        ))
    })?;
    check([1, 4].contains(&msg.ttl), || {
        format!("on a scheduled retry the envelope is forwarded with ttl {}", msg.ttl)
    })
}

/// Adds a new contact to the target.
async fn befriend(ctx: &mut Ctx, user: &mut ControlledTarget) -> Result<Person, Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    let card = hex(&person.card_bytes(1, ctx.now()));
    user.control.execute("contacts.import", json!({"card": card})).await?;
    Ok(person)
}

async fn expired_at_carriers(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, _id) = target_with_message(ctx).await?;
    let mailbox = public(&ada.contact_seed);
    let mut ids = Vec::new();
    for number in [1, 2] {
        let person = Person::contact(number);
        let mut link = connect_contact(ctx, &person, &LinkOptions::default()).await?;
        let msg = offered_to(&mut link, mailbox).await?;
        ids.push(refuse_as_expired(ctx, &mut link, &msg).await?);
    }
    ids.sort_unstable();
    ids.dedup();
    check(ids.len() <= 2, || "the message is resealed more than once".to_owned())?;
    // Anything offered within the hour must be one of these two.
    user.control.advance(ctx, 20 * MINUTE_MS).await?;
    let mut link = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    if let Ok(msg) = offered_to(&mut link, mailbox).await {
        let id = envelope_id(&msg.envelope);
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    check(ids.len() <= 2, || format!("{} envelopes within half an hour", ids.len()))
}

async fn purge_key_shown(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let written = receive_and_ack(&mut link, &ada, &id).await?;
    let mut to_ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    let keys = vec![written.opened.purge_key.to_vec()];
    to_ben.send(&Frame::Purge(v1::Purge { keys })).await;
    settle(&mut to_ben).await?;
    drop(link);
    user.control.advance(ctx, HOUR_MS + 5 * MINUTE_MS).await?;
    reconnect_and_check(ctx, &ada, &id, true).await
}

async fn user_ends(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada, id) = target_with_message(ctx).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let written = receive_and_ack(&mut link, &ada, &id).await?;
    drop(link);
    advance_days(ctx, &mut user, 80).await?;
    reconnect_and_check(ctx, &ada, &id, true).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    confirm(ctx, &mut link, &ada, &card, &[written.confirmation()]).await?;
    user.control.wait_for_state(&id, "delivered").await?;
    advance_days(ctx, &mut user, 2).await?;
    reconnect_and_check(ctx, &ada, &id, false).await
}

async fn aged(ctx: &mut Ctx) -> CaseResult {
    const STEP_MS: u64 = 40 * 1000;
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    for step in 0..DAY_MS / STEP_MS + 2 {
        let aged = (step + 1) * STEP_MS >= DAY_MS;
        user.control.advance(ctx, STEP_MS).await?;
        match link.probe().await {
            LinkState::Alive => {}
            LinkState::Closed(Some(reason)) if aged => {
                let age = v1::ByeReason::Age as i32;
                return check(reason == age, || format!("the link ends with Bye reason {reason}"));
            }
            seen => {
                let hours = step * STEP_MS / HOUR_MS;
                return Err(Verdict::Fail(format!("after {hours} h the link ends: {seen:?}")));
            }
        }
    }
    Err(Verdict::Fail("the link is up after more than 24 h".to_owned()))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("origin.timed-tries", "GSP-19",
        "Ada stores a message and sends no receipt. It is resent after 1 h, 6 h, a day and a day.",
        timed_tries).shim(),
    script!("origin.ninety-days", "GSP-21",
        "Ada stores a message, is offline for 80 days, then confirms it. It is resent until then.",
        user_ends).shim(),
    script!("origin.clock-leaps", "GSP-37",
        "The target's clock jumps by 100 days and back within an hour. The message is not \
         abandoned.",
        clock_leaps).shim(),
    script!("origin.clock-back", "GSP-41",
        "The target's clock goes back by 30 days. The next retry happens within a day.",
        clock_back).shim(),
    script!("origin.linked-clock", "GSP-38",
        "The target's clock jumps by 60 days while Ada is linked. Her envelope's expiry follows \
         her clock.",
        linked_clock).shim(),
    script!("origin.key-refused", "GSP-30",
        "Ada does not know the key, then presents a card with a new one. The message is resealed \
         to that key.",
        key_refused).shim(),
    script!("origin.same-signature", "SEA-13",
        "A resealed message has the same signed bytes and signature.",
        same_signature).shim(),
    script!("origin.little-life", "GSP-32",
        "23 h before its envelope expires, the message arrives in a new one that expires later.",
        near_expiry).shim(),
    script!("origin.other-mailbox", "GSP-39",
        "Ada has a new contact mailbox and proves only that. The message arrives for it.",
        other_mailbox).shim(),
    script!("origin.key-ended", "SEA-40",
        "Ada's key has expired. A message waits for her next key and is sealed to that.",
        key_expired).shim(),
    script!("origin.life-bound", "SEA-41",
        "A key that expires in 20 min, and a carrier whose clock is 20 days ahead. The envelopes \
         expire in 14 days.",
        lifetime_bound).shim(),
    script!("origin.weekly", "SEA-38",
        "After eight days the target's card has a new sealing key.", weekly).shim(),
    script!("origin.seed-kept", "SEA-42",
        "An envelope sealed to a key that expired 15 days ago. It is stored.", seed_kept).shim(),
    script!("origin.spread-again", "CAR-17",
        "Ada is offline for half a day. On scheduled retries her message is given to carriers to \
         spread.",
        spread_again).shim(),
    script!("origin.expired-at-carriers", "CAR-18",
        "Two carriers answer EXPIRED. Within an hour the message is resealed at most once.",
        expired_at_carriers).shim(),
    script!("origin.purge-key", "CAR-30",
        "Ben shows the purge key of a message that has no receipt. It is resent to Ada.",
        purge_key_shown).shim(),
    script!("link.aged", "LNK-50",
        "A link that is used for 24 h. It ends with Bye AGE.", aged).shim(),
];
