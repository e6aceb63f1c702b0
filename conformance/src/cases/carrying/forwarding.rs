//! The forwarding side: to whom the target forwards what it carries, and how often.

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::stack::crypto::public;
use crate::stack::frame::Frame;
use crate::stack::proofs::stamp;
use crate::stack::v1::{self, AckResult};
use crate::stage::{
    LinkOptions, Parcel, answer, connect_contact, contacts, fetch, is_offered, offer, offers_of,
    parcel_for, parcel_for_unknown_mailbox, pull, purge_and_settle, send_expect_stored,
    send_initial_frames, settle, wait_for_offer, wait_for_parcel, wait_for_want, want, was_handed,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Gives the target a parcel and then a marker. Once the marker is offered to a peer, the first
/// parcel would have been too.
async fn store_with_marker(
    giver: &mut Link,
    first: (&Parcel, u32),
    marker: &Parcel,
    other: &mut Link,
) -> CaseResult {
    send_expect_stored(giver, first.0, first.1).await?;
    send_expect_stored(giver, marker, 2).await?;
    wait_for_offer(other, marker).await
}

async fn spread(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 3).await?;
    let msg = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(msg.ttl == 2 && msg.envelope == parcel.bytes, || {
        format!("received with ttl 3 and forwarded with ttl {}", msg.ttl)
    })?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn ttl_lowered(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 3).await?;
    fetch(&mut ben, &parcel).await?;
    answer(&mut ben, &parcel, AckResult::Stored).await;
    settle(&mut ben).await?;
    let second = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(second.ttl == 1, || {
        format!("ttl 3, forwarded once with 2 and stored: the next copy has ttl {}", second.ttl)
    })?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn duplicate_costs_nothing(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 1).await?;
    fetch(&mut ben, &parcel).await?;
    answer(&mut ben, &parcel, AckResult::Duplicate).await;
    settle(&mut ben).await?;
    let second = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(second.ttl == 0, || format!("ttl 1 is forwarded with ttl {}", second.ttl))?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn ttl_zero(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let (last, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    store_with_marker(&mut ada, (&last, 0), &marker, &mut cyr).await?;
    want(&mut cyr, &last).await;
    fetch(&mut cyr, &marker).await?;
    answer(&mut cyr, &marker, AckResult::Stored).await;
    check(offers_of(&cyr, &last) == 0 && !was_handed(&cyr, &last), || {
        "an envelope of ttl 0 was spread".to_owned()
    })?;
    purge_and_settle(&mut ada, &[&last, &marker]).await
}

async fn ttl_used_up(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (cyr, link)] = contacts(ctx).await?;
    drop(link);
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 1).await?;
    let msg = fetch(&mut ben, &parcel).await?;
    check(msg.ttl == 0, || format!("ttl 1 is forwarded with ttl {}", msg.ttl))?;
    answer(&mut ben, &parcel, AckResult::Stored).await;
    settle(&mut ben).await?;
    let mut link = connect_contact(ctx, &cyr, &LinkOptions::default()).await?;
    send_expect_stored(&mut ada, &marker, 2).await?;
    wait_for_offer(&mut link, &marker).await?;
    check(offers_of(&link, &parcel) == 0, || {
        "an envelope with an exhausted ttl is offered".to_owned()
    })?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn not_to_giver(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 3).await?;
    wait_for_offer(&mut cyr, &parcel).await?;
    // Cyr's marker is offered to Ada after any offer of the earlier parcel.
    send_expect_stored(&mut cyr, &marker, 2).await?;
    wait_for_offer(&mut ada, &marker).await?;
    check(offers_of(&ada, &parcel) == 0, || {
        "the envelope is offered to the peer that it came from".to_owned()
    })?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn not_to_holder(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (cyr, mut link)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 3).await?;
    fetch(&mut link, &parcel).await?;
    answer(&mut link, &parcel, AckResult::Stored).await;
    settle(&mut link).await?;
    let mut again = connect_contact(ctx, &cyr, &LinkOptions::default()).await?;
    send_expect_stored(&mut ada, &marker, 2).await?;
    wait_for_offer(&mut again, &marker).await?;
    wait_for_offer(&mut ben, &parcel).await?;
    check(offers_of(&again, &parcel) == 0, || {
        "the envelope is offered to a peer that has acknowledged it".to_owned()
    })?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn stranger(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    settle(&mut to_eve).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 3).await?;
    fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    want(&mut to_eve, &parcel).await;
    send_expect_stored(&mut ada, &marker, 3).await?;
    wait_for_offer(&mut cyr, &marker).await?;
    settle(&mut to_eve).await?;
    let told = to_eve
        .skipped_frames
        .iter()
        .any(|frame| matches!(frame, Frame::Have(_) | Frame::Msg(_) | Frame::Want(_)));
    check(!told, || "a carried envelope is offered or sent to a stranger".to_owned())?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn only_on_want(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 3).await?;
    wait_for_offer(&mut cyr, &parcel).await?;
    send_expect_stored(&mut ada, &marker, 3).await?;
    fetch(&mut cyr, &marker).await?;
    answer(&mut cyr, &marker, AckResult::Stored).await;
    check(!was_handed(&cyr, &parcel), || "the envelope arrived without a Want".to_owned())?;
    // Same link and envelope, but now it is requested.
    want(&mut cyr, &parcel).await;
    wait_for_parcel(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

/// Cyr requests an id before the target has the envelope.
async fn want_unoffered(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    want(&mut cyr, &parcel).await;
    settle(&mut cyr).await?;
    send_expect_stored(&mut ada, &parcel, 3).await?;
    send_expect_stored(&mut ada, &marker, 3).await?;
    fetch(&mut cyr, &marker).await?;
    answer(&mut cyr, &marker, AckResult::Stored).await;
    settle(&mut cyr).await?;
    check(!was_handed(&cyr, &parcel), || {
        "the envelope is spread for a Want that preceded its offer".to_owned()
    })?;
    // The later marker was offered, so this must have been too.
    check(is_offered(&mut cyr, &parcel).await?, || {
        "the envelope is not offered to a peer that sent an early Want".to_owned()
    })?;
    want(&mut cyr, &parcel).await;
    wait_for_parcel(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn offered_once(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 3).await?;
    wait_for_offer(&mut cyr, &parcel).await?;
    pull(&mut cyr).await;
    send_expect_stored(&mut ada, &marker, 3).await?;
    wait_for_offer(&mut cyr, &marker).await?;
    let times = offers_of(&cyr, &parcel);
    check(times == 1, || format!("the envelope is offered {times} times on one link"))?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn one_at_a_time(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 3).await?;
    wait_for_offer(&mut ben, &parcel).await?;
    wait_for_offer(&mut cyr, &parcel).await?;
    want(&mut ben, &parcel).await;
    wait_for_parcel(&mut ben, &parcel).await?;
    want(&mut cyr, &parcel).await;
    // Twice, because a frame's effects may follow the response to the next frame.
    settle(&mut cyr).await?;
    settle(&mut cyr).await?;
    check(!was_handed(&cyr, &parcel), || {
        "two spreads of one envelope are in flight at once".to_owned()
    })?;
    answer(&mut ben, &parcel, AckResult::Stored).await;
    wait_for_parcel(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn cut_before_answer(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 3).await?;
    wait_for_offer(&mut cyr, &parcel).await?;
    fetch(&mut ben, &parcel).await?;
    want(&mut cyr, &parcel).await;
    // Cut the link, so that the target cannot know whether the copy arrived.
    drop(ben);
    let msg = wait_for_parcel(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(msg.ttl == 2, || format!("ttl 3, not acknowledged: the ttl is now {}", msg.ttl))?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn to_recipient(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (ben, mut link), _] = contacts(ctx).await?;
    let parcel = parcel_for(ctx, &ben);
    send_expect_stored(&mut ada, &parcel, 0).await?;
    let msg = wait_for_parcel(&mut link, &parcel).await?;
    check(msg.ttl == 0 && msg.stamp.is_empty(), || {
        format!("ttl {} and a stamp of {} bytes to the recipient", msg.ttl, msg.stamp.len())
    })?;
    answer(&mut link, &parcel, AckResult::Stored).await;
    check(offers_of(&link, &parcel) == 0, || "the envelope was offered first".to_owned())?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn to_recipient_later(ctx: &mut Ctx) -> CaseResult {
    let ben = Person::contact(1);
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let parcel = parcel_for(ctx, &ben);
    send_expect_stored(&mut ada, &parcel, 0).await?;
    let mut link = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    wait_for_parcel(&mut link, &parcel).await?;
    answer(&mut link, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn stamp_intact(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), _, (_, mut cyr)] = contacts(ctx).await?;
    let mailbox = public(&ctx.fresh.array());
    let now = ctx.now();
    let parcel = Parcel::changed(mailbox, now, &mut ctx.fresh, |envelope| {
        envelope.suite = 2;
        envelope.ext = vec![5; 256];
        envelope.sealed.truncate(100);
    });
    let stamp = stamp(&ctx.fresh.array(), &parcel.id).to_vec();
    let envelope = parcel.bytes.clone();
    ada.send(&Frame::Msg(v1::Msg { ttl: 2, stamp: stamp.clone(), envelope })).await;
    let ack = crate::stage::wait_for_ack(&mut ada, &parcel).await?;
    check(ack.result == AckResult::Stored as i32, || "the envelope is not stored".to_owned())?;
    let msg = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(msg.envelope == parcel.bytes && msg.stamp == stamp, || {
        "the ext or the stamp was changed in forwarding".to_owned()
    })?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

/// Ada gives an envelope to the target, which forwards it to Cyr, who returns it to the target for
/// Ben: three hops through two carriers, and the envelope arrives once.
async fn hops(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (ben, to_ben), (cyr, mut to_cyr)] = contacts(ctx).await?;
    drop(to_ben);
    let parcel = parcel_for(ctx, &ben);
    send_expect_stored(&mut ada, &parcel, 3).await?;
    let msg = fetch(&mut to_cyr, &parcel).await?;
    answer(&mut to_cyr, &parcel, AckResult::Stored).await;
    settle(&mut to_cyr).await?;
    // Cyr, now also a carrier, reconnects to the target.
    drop(to_cyr);
    let mut to_cyr = connect_contact(ctx, &cyr, &LinkOptions::default()).await?;
    crate::stage::send_expecting(&mut to_cyr, &parcel, msg.ttl, AckResult::Duplicate).await?;
    let mut to_ben = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    wait_for_parcel(&mut to_ben, &parcel).await?;
    answer(&mut to_ben, &parcel, AckResult::Stored).await;
    settle(&mut to_ben).await?;
    check(!was_handed(&to_ben, &parcel), || "the envelope arrived twice".to_owned())?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn three_at_once(ctx: &mut Ctx) -> CaseResult {
    const EACH: usize = 40;
    let [(_, mut ada), (ben, mut to_ben), (_, mut cyr)] = contacts(ctx).await?;
    let sets: Vec<Vec<Parcel>> =
        (0..3).map(|_| (0..EACH).map(|_| parcel_for(ctx, &ben)).collect()).collect();
    for ((one, two), three) in sets[0].iter().zip(&sets[1]).zip(&sets[2]) {
        // Send on three links at once, without waiting for responses.
        ada.send(&one.frame(2)).await;
        cyr.send(&two.frame(2)).await;
        to_ben.send(&three.frame(2)).await;
    }
    for (link, set) in [(&mut ada, &sets[0]), (&mut cyr, &sets[1])] {
        for parcel in set {
            let ack = crate::stage::wait_for_ack(link, parcel).await?;
            check(ack.result == AckResult::Stored as i32, || {
                "an envelope is not stored".to_owned()
            })?;
        }
    }
    for parcel in sets[0].iter().chain(&sets[1]) {
        let came = wait_for_parcel(&mut to_ben, parcel).await;
        answer(&mut to_ben, parcel, AckResult::Stored).await;
        came.map_err(|verdict| match verdict {
            Verdict::Inconclusive(_) => Verdict::Fail("an envelope that was stored is lost".into()),
            other => other,
        })?;
    }
    let all: Vec<&Parcel> = sets.iter().flatten().collect();
    purge_and_settle(&mut ada, &all).await
}

/// Ben offers one id but sends a different envelope.
async fn other_than_offered(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), _] = contacts(ctx).await?;
    let (offered_id, handed) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    offer(&mut ben, &[&offered_id]).await;
    wait_for_want(&mut ben, &offered_id).await?;
    // Its id is computed from its bytes.
    send_expect_stored(&mut ben, &handed, 2).await?;
    // The offered envelope was never received, so it is new to the target.
    send_expect_stored(&mut ada, &offered_id, 2).await?;
    purge_and_settle(&mut ada, &[&offered_id, &handed]).await
}

/// An envelope with an unknown extension is forwarded unchanged.
async fn forwarded_unchanged(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), _] = contacts(ctx).await?;
    let mailbox = public(&ctx.fresh.array());
    let now = ctx.now();
    let parcel = Parcel::changed(mailbox, now, &mut ctx.fresh, |envelope| {
        envelope.ext = vec![0xff, 0xf0, 0x00, 0x03, 1, 2, 3];
    });
    send_expect_stored(&mut ada, &parcel, 2).await?;
    let msg = fetch(&mut ben, &parcel).await?;
    check(msg.envelope == parcel.bytes, || {
        "the forwarded bytes differ from the received ones".to_owned()
    })?;
    answer(&mut ben, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel]).await
}

/// Sends a wrong purge key, and then the right one.
async fn wrong_key(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), _] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 2).await?;
    let mut wrong = parcel.clone();
    wrong.purge_key[31] ^= 1;
    purge_and_settle(&mut ada, &[&wrong]).await?;
    let kept = fetch(&mut ben, &parcel).await?;
    answer(&mut ben, &parcel, AckResult::Stored).await;
    check(kept.envelope == parcel.bytes, || "a different envelope arrives".to_owned())?;
    purge_and_settle(&mut ada, &[&parcel]).await?;
    // It is now purged, so it is not offered to a later peer.
    let mut cyr = connect_contact(ctx, &Person::contact(2), &LinkOptions::default()).await?;
    settle(&mut cyr).await?;
    check(offers_of(&cyr, &parcel) == 0, || {
        "the envelope is offered after its purge key was shown".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("carry.spread", "CAR-04",
        "Ada sends an envelope with ttl 3. Cyr is offered it, wants it, and gets it with ttl 2.",
        spread),
    script!("carry.ttl-lowered", "CAR-05",
        "An envelope with ttl 3 is forwarded to Ben, who stores it. Cyr gets it with ttl 1.",
        ttl_lowered),
    script!("carry.duplicate-free", "CAR-05",
        "An envelope with ttl 1 is forwarded to Ben, who already has it. Cyr gets it with ttl 0.",
        duplicate_costs_nothing),
    script!("carry.ttl-zero", "CAR-03",
        "An envelope with ttl 0, then a marker with ttl 2. Cyr is offered only the marker.",
        ttl_zero),
    script!("carry.ttl-used-up", "CAR-03",
        "An envelope with ttl 1 is forwarded once. Cyr, who links later, is not offered it.",
        ttl_used_up),
    script!("carry.not-to-giver", "CAR-06",
        "Ada's envelope is offered to Cyr and not to Ada.", not_to_giver),
    script!("carry.not-to-holder", "CAR-06",
        "Cyr stored an envelope. It is not offered on Cyr's next link.", not_to_holder),
    script!("carry.stranger", "CAR-02",
        "A stranger sends Pull and wants an id. The envelope is neither offered nor handed over.",
        stranger),
    script!("carry.only-on-want", "CAR-07",
        "Two envelopes are offered and one is wanted. Only that one arrives; then the other.",
        only_on_want),
    script!("carry.wanted-stamp", "CAR-49",
        "A stamped envelope is offered and wanted. It arrives with that stamp.", stamp_intact),
    script!("carry.want-unoffered", "CAR-08",
        "A Want that arrives before the offer is ignored; after the offer it is answered.",
        want_unoffered),
    script!("carry.offered-once", "CAR-11",
        "A second Pull. Nothing is offered on the link again.", offered_once),
    script!("carry.one-at-a-time", "CAR-10",
        "Ben and Cyr want an envelope. Cyr gets it only after Ben has answered.", one_at_a_time),
    script!("carry.cut-before-answer", "CAR-05",
        "Ben's link is cut before he answers. Cyr gets the envelope with its ttl unaffected.",
        cut_before_answer),
    script!("carry.recipient-linked", "CAR-09",
        "An envelope with ttl 0 for Ben, who is linked. He gets it immediately, without an offer.",
        to_recipient),
    script!("carry.recipient-later", "CAR-09",
        "An envelope with ttl 0 for Ben, who links later. He gets it on that link.",
        to_recipient_later),
    script!("carry.recipient-plain", "GSP-18",
        "An envelope carried for Ben reaches him with ttl 0 and an empty stamp.", to_recipient),
    script!("carry.intact", "ENV-03",
        "An unknown suite, an ext of 256 bytes and a stamp. All are forwarded unchanged.",
        stamp_intact),
    script!("carry.hops", "GSP-20",
        "An envelope travels Ada, target, Cyr, target, Ben. Ben gets it once.", hops),
    script!("carry.three-at-once", "CAR-24",
        "Three peers hand over 40 envelopes each, concurrently. Ben gets all that were stored.",
        three_at_once),
    script!("carry.other-than-offered", "ENV-07",
        "Ben offers one envelope and hands over another. The Ack names the second; the first is \
         still new.",
        other_than_offered),
    script!("carry.as-it-came", "CNV-01",
        "An envelope with an unknown extension. It is forwarded byte for byte.",
        forwarded_unchanged),
    script!("carry.wrong-key", "ENV-06",
        "A purge key with a flipped bit, then the right one. Only the right one removes the \
         envelope.",
        wrong_key),
];
