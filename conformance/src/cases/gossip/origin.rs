//! Routing of the messages that the target generates itself, its receipts (`spec/gossip.md`,
//! sections 3 to 6; CAR-15).

use std::time::{Duration, Instant};

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::session::{describe_ack, expect_card, hello};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id};
use crate::stack::frame::Frame;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, answer, connect_contact, connect_contact_with_card, drain, offers_of, on_link_end,
    parcel_for_unknown_mailbox, prove, purge_and_settle, receipts, send_expect_refused,
    send_expect_stored, send_initial_frames, settle, text, text_changed, wait_and_ack_receipt,
    wait_for_ack, wait_for_offer, wait_for_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

const DAY_MS: i64 = 24 * HOUR_MS as i64;

async fn card_once(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    for _ in 0..3 {
        link.send(&Frame::Hello(hello(&ada, ctx.now()))).await;
    }
    settle(&mut link).await?;
    let same = |frame: &Frame| match frame {
        Frame::Card(other) => Card::read(&other.card).is_ok_and(|other| other.seq == card.seq),
        _ => false,
    };
    let count = link.skipped_frames.iter().filter(|frame| same(frame)).count();
    check(count == 0, || format!("the same card arrived {} times on one link", count + 1))
}

/// Requests everything offered until a new envelope for `mailbox` arrives. Stores that one and
/// refuses the others.
async fn next_spread(
    link: &mut Link,
    mailbox: &[u8; 32],
    known: &mut Vec<[u8; 32]>,
) -> Result<v1::Msg, Verdict> {
    loop {
        let frame = link
            .expect(|frame| match frame {
                Frame::Have(_) | Frame::Msg(_) => Some(frame.clone()),
                _ => None,
            })
            .await
            .map_err(on_link_end("the receipt is offered to no one"))?;
        match frame {
            Frame::Have(have) => link.send(&Frame::Want(v1::Want { ids: have.ids })).await,
            Frame::Msg(msg) => {
                let id = envelope_id(&msg.envelope);
                let found = Envelope::read(&msg.envelope)
                    .is_ok_and(|envelope| envelope.mailbox == *mailbox)
                    && !known.contains(&id);
                let (result, reason) = if found {
                    (AckResult::Stored, 0)
                } else {
                    (AckResult::Refused, RefusalReason::NotForMe as i32)
                };
                let ack = v1::Ack {
                    id: id.to_vec(),
                    result: result as i32,
                    reason,
                    ..v1::Ack::default()
                };
                link.send(&Frame::Ack(ack)).await;
                if found {
                    known.push(id);
                    return Ok(msg);
                }
            }
            _ => {}
        }
    }
}

/// Ada accepts no receipts on her link, so they are offered to Ben.
async fn first_ttl(ctx: &mut Ctx) -> CaseResult {
    const TEXTS: usize = 24;
    let ada = Person::contact(0);
    let mailbox = public(&ada.contact_seed);
    // First drain what earlier cases left for Ada.
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    drain(&mut link).await?;
    drop(link);
    let (mut link, card) = connect_contact_with_card(
        ctx,
        &ada,
        &LinkOptions { pull: false, ..LinkOptions::default() },
    )
    .await?;
    let mut ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    let mut known = Vec::new();
    let mut ttls = Vec::new();
    for _ in 0..TEXTS {
        let text = text(ctx, &ada, &card)?;
        send_expect_stored(&mut link, &text.parcel, 0).await?;
        let msg = next_spread(&mut ben, &mailbox, &mut known).await?;
        ttls.push(msg.ttl + 1);
    }
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    drain(&mut link).await?;
    // Ada has no relay, so GSP-53 may apply.
    let low = if ttls[0] < 5 { 2 } else { 5 };
    check(ttls.iter().all(|ttl| (low..=low + 1).contains(ttl)), || {
        format!("the receipt starts with ttl {ttls:?}")
    })?;
    let lows = ttls.iter().filter(|ttl| **ttl == low).count();
    // Fewer than 3 or more than 21 of 24 happens by chance in one run of 27,000.
    check((3..=TEXTS - 3).contains(&lows), || format!("ttl {low} in {lows} of {TEXTS} envelopes"))
}

/// Ada pulls without proving a mailbox, so her receipt must be held back.
async fn receipt_needs_proof(ctx: &mut Ctx) -> CaseResult {
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let (mut to_ben, bens) = connect_contact_with_card(ctx, &ben, &LinkOptions::default()).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::unproved()).await?;
    let first = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &first.parcel, 0).await?;
    let marker = text(ctx, &ben, &bens)?;
    send_expect_stored(&mut to_ben, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut to_ben, &ben, &marker).await?;
    settle(&mut link).await?;
    let early = receipts(&link, &ada, &ada.sealing_key());
    check(!early.iter().any(|receipt| receipt.confirms(&first.message_id)), || {
        "a receipt is handed to a peer that has not proved its mailbox".to_owned()
    })?;
    prove(&mut link, &ada).await;
    wait_and_ack_receipt(&mut link, &ada, &first).await.map(drop)
}

/// A contact's clock is days off, and her key is valid only by that clock.
async fn their_clock(ctx: &mut Ctx, ahead: i64, before: i64, after: i64) -> CaseResult {
    let ada = Person::contact(0);
    let now = ctx.now();
    let theirs = now.saturating_add_signed(ahead);
    let mut card = ada.card(1, now);
    card.sealing[0].not_before = theirs.saturating_add_signed(before);
    card.sealing[0].not_after = theirs.saturating_add_signed(after);
    let card = card.signed(&ada.identity_seed);
    let start = LinkOptions { ahead, card: Some(card), ..LinkOptions::default() };
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &start).await?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    let receipt = wait_and_ack_receipt(&mut link, &ada, &text).await?;
    let expires_at = receipt.envelope.expires_at;
    drop(link);
    // Restore her clock and her card.
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let text = crate::stage::text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &text).await?;
    let latest = theirs + 14 * 24 * HOUR_MS + 2 * HOUR_MS;
    check((theirs..=latest).contains(&expires_at), || {
        let days = (expires_at as i64 - theirs as i64) / DAY_MS;
        format!("the receipt expires {days} days after her current time")
    })
}

/// A stranger replays an envelope that was already processed; new ones must still be opened.
async fn not_opened_again(ctx: &mut Ctx) -> CaseResult {
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let card = expect_card(&mut link, 0).await.map_err(on_link_end("no intro card"))?;
    // Its author is an accepted contact, so it is stored.
    let ada = Person::contact(0);
    let first = text_changed(ctx, &ada, &card, |_| {})?;
    send_expect_stored(&mut link, &first.parcel, 0).await?;
    for _ in 0..30 {
        link.send(&first.parcel.frame(0)).await;
    }
    let next = text_changed(ctx, &eve, &card, |_| {})?;
    let frame = next.parcel.frame(0);
    link.send(&frame).await;
    for _ in 0..30 {
        let ack = wait_for_ack(&mut link, &first.parcel).await?;
        check(ack.result == AckResult::Duplicate as i32, || {
            format!("a repeated envelope: {}", describe_ack(&ack))
        })?;
    }
    let ack = wait_for_ack(&mut link, &next.parcel).await?;
    check(ack.reason == RefusalReason::NotForMe as i32, || {
        format!("behind 30 duplicates: {}", describe_ack(&ack))
    })?;
    let mut to_ada = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    wait_and_ack_receipt(&mut to_ada, &ada, &first).await.map(drop)
}

/// Ada is linked and accepts envelopes, but does not acknowledge her receipt.
async fn direct_first(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let mut ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    drain(&mut link).await?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    let key = ada.sealing_key();
    let receipt = wait_for_receipt(&mut link, &ada, &key, &text.message_id).await?.parcel();
    let came_at = Instant::now();
    // Meanwhile a marker is gossiped, in the same offer batches.
    let marker = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut link, &marker, 2).await?;
    wait_for_offer(&mut ben, &marker).await?;
    check(offers_of(&ben, &receipt) == 0, || {
        "the envelope is offered to others while its recipient is linked".to_owned()
    })?;
    // The target may gossip it later, but not within 2 s.
    ben.deadline = Duration::from_millis(2_600);
    let late = wait_for_offer(&mut ben, &receipt).await;
    let after = came_at.elapsed();
    check(late.is_err() || after >= Duration::from_millis(1_900), || {
        format!("the envelope is offered to others after {after:?}")
    })?;
    answer(&mut link, &receipt, AckResult::Stored).await;
    purge_and_settle(&mut link, &[&marker]).await
}

async fn seen_by_stranger(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 6).await?;
    wait_and_ack_receipt(&mut link, &ada, &text).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    // A stranger must not learn which envelopes were processed.
    send_expect_refused(&mut to_eve, &text.parcel, RefusalReason::NotForMe).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("gossip.card-once", "GSP-40",
        "Four Hellos on a link. The target's card arrives once.", card_once),
    script!("gossip.first-ttl", "GSP-17",
        "24 receipts are spread. Their initial ttl is 2 or 3, or 5 or 6, and both values occur.",
        first_ttl).needs(&["carrying"]),
    script!("gossip.receipt-needs-proof", "GSP-35",
        "Ada pulls without a proof. Her receipt arrives after the proof, not before.",
        receipt_needs_proof),
    script!("gossip.clock-ahead", "GSP-22",
        "Ada's clock is 20 days ahead, and her key is valid by it. The receipt's expiry follows \
         her clock.",
        their_clock, 20 * DAY_MS, -DAY_MS, 20 * DAY_MS),
    script!("gossip.clock-behind", "GSP-22",
        "Ada's clock is 40 days behind, and her key is valid by it. The receipt's expiry follows \
         her clock.",
        their_clock, -40 * DAY_MS, -DAY_MS, 20 * DAY_MS),
    script!("gossip.not-opened-again", "GSP-36",
        "A stranger repeats an envelope 30 times. All are duplicates, and a new one is opened.",
        not_opened_again).exclusive_target(),
    script!("gossip.seen-by-stranger", "GSP-24",
        "A stranger replays a stored text from Ada. NOT_FOR_ME, as if it were new.",
        seen_by_stranger),
    script!("carry.direct-first", "CAR-15",
        "Ada does not acknowledge her receipt. Ben is not offered it within 2 s.", direct_first),
];
