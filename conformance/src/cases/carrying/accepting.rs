//! The receiving side: what the target requests, accepts, stores and purges.

use std::collections::BTreeSet;
use std::time::Instant;

use serde_json::json;

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::session::describe_ack;
use crate::stack::crypto::public;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, Parcel, answer, connect_contact, contacts, fetch, is_offered, offer, offers_of,
    on_link_end, parcel_for, parcel_for_unknown_mailbox, purge, purge_and_settle,
    send_expect_refused, send_expect_stored, send_expecting, send_initial_frames, settle,
    wait_for_offer, wait_for_parcel, wait_for_want, want, was_handed, was_wanted,
};
use crate::verdict::{CaseResult, Verdict, check};

async fn from_stranger(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_refused(&mut to_eve, &parcel, RefusalReason::NotForMe).await?;
    send_expect_stored(&mut ada, &parcel, 2).await?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn ttl_raised(ctx: &mut Ctx) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &parcel, 0).await?;
    send_expecting(&mut ben, &parcel, 2, AckResult::Duplicate).await?;
    // The forwardable marker is offered, so the parcel must be too.
    send_expect_stored(&mut ada, &marker, 2).await?;
    wait_for_offer(&mut cyr, &marker).await?;
    check(is_offered(&mut cyr, &parcel).await?, || "ttl 0 was not raised to 2".to_owned())?;
    let msg = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(msg.ttl == 1, || format!("raised to 2, the envelope is forwarded with ttl {}", msg.ttl))?;
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn ttl_clamped(ctx: &mut Ctx, again: bool) -> CaseResult {
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, if again { 0 } else { 200 }).await?;
    if again {
        send_expecting(&mut ben, &parcel, 200, AckResult::Duplicate).await?;
    }
    let msg = fetch(&mut cyr, &parcel).await?;
    answer(&mut cyr, &parcel, AckResult::Stored).await;
    check(msg.ttl == 5, || format!("ttl 200 is forwarded with ttl {}", msg.ttl))?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

/// Returns an envelope that expires `hours` from now, which may be negative.
fn expiring(ctx: &mut Ctx, hours: i64) -> Parcel {
    let mailbox = public(&ctx.fresh.array());
    let now = ctx.now();
    let hour = (now / HOUR_MS).saturating_add_signed(hours);
    Parcel::changed(mailbox, now, &mut ctx.fresh, |e| e.expires_at = hour * HOUR_MS)
}

async fn expiry(ctx: &mut Ctx, good: i64, bad: i64) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let (twin, parcel) = (expiring(ctx, good), expiring(ctx, bad));
    send_expect_stored(&mut ada, &twin, 0).await?;
    send_expect_refused(&mut ada, &parcel, RefusalReason::Expired).await?;
    purge_and_settle(&mut ada, &[&twin]).await
}

async fn quota(ctx: &mut Ctx, size: usize, most: usize) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let mut cyr = connect_contact(ctx, &Person::contact(2), &LinkOptions::default()).await?;
    let mut held = Vec::new();
    let mut full = None;
    for _ in 0..=most {
        let mailbox = public(&ctx.fresh.array());
        let now = ctx.now();
        let parcel = Parcel::changed(mailbox, now, &mut ctx.fresh, |e| {
            e.sealed.resize(size, 7);
        });
        let ack = crate::stage::send_parcel(&mut ada, &parcel, 0).await?;
        if ack.result != AckResult::Stored as i32 {
            full = Some((ack, parcel));
            break;
        }
        held.push(parcel);
    }
    let Some((ack, parcel)) = full else {
        return Err(Verdict::Fail(format!("{} envelopes from one peer are stored", most + 1)));
    };
    check(ack.reason == RefusalReason::Quota as i32, || {
        format!("refused with {} instead of QUOTA", describe_ack(&ack))
    })?;
    check(held.len() > most / 2, || format!("no more than {} are stored", held.len()))?;
    // The quota is per peer: another peer's envelope is stored, and nothing is evicted for it.
    send_expect_stored(&mut cyr, &parcel, 0).await?;
    send_expecting(&mut ada, &held[0], 0, AckResult::Duplicate).await?;
    let all: Vec<&Parcel> = held.iter().chain([&parcel]).collect();
    purge_and_settle(&mut ada, &all).await
}

async fn wants_new(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let (held, fresh) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    send_expect_stored(&mut ada, &held, 0).await?;
    offer(&mut ada, &[&held]).await;
    offer(&mut ada, &[&fresh]).await;
    wait_for_want(&mut ada, &fresh).await?;
    check(!was_wanted(&ada, &held), || {
        "the target wants an envelope that it already has".to_owned()
    })?;
    send_expect_stored(&mut ada, &fresh, 0).await?;
    purge_and_settle(&mut ada, &[&held, &fresh]).await
}

async fn wants_once(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let mut cyr = connect_contact(ctx, &Person::contact(2), &LinkOptions::default()).await?;
    let (parcel, marker) = (parcel_for_unknown_mailbox(ctx), parcel_for_unknown_mailbox(ctx));
    offer(&mut ada, &[&parcel]).await;
    wait_for_want(&mut ada, &parcel).await?;
    offer(&mut cyr, &[&parcel]).await;
    offer(&mut cyr, &[&marker]).await;
    wait_for_want(&mut cyr, &marker).await?;
    check(!was_wanted(&cyr, &parcel), || "the target wants one envelope on two links".to_owned())?;
    // The link on which it was requested closes, so it is requested from another.
    drop(ada);
    wait_for_want(&mut cyr, &parcel).await?;
    send_expect_stored(&mut cyr, &parcel, 0).await?;
    send_expect_stored(&mut cyr, &marker, 0).await?;
    purge_and_settle(&mut cyr, &[&parcel, &marker]).await
}

async fn wants_of_stranger(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    let parcel = parcel_for_unknown_mailbox(ctx);
    offer(&mut to_eve, &[&parcel]).await;
    settle(&mut to_eve).await?;
    offer(&mut ada, &[&parcel]).await;
    wait_for_want(&mut ada, &parcel).await?;
    settle(&mut to_eve).await?;
    check(!was_wanted(&to_eve, &parcel), || {
        "the target wants an envelope of a stranger".to_owned()
    })?;
    send_expect_stored(&mut ada, &parcel, 0).await?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

/// Stores two envelopes for Ben, then another peer presents a purge key for the first. Only the
/// right key from a contact purges it.
async fn purged(ctx: &mut Ctx, right: bool, contact: bool) -> CaseResult {
    let ben = Person::contact(1);
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let (parcel, marker) = (parcel_for(ctx, &ben), parcel_for(ctx, &ben));
    send_expect_stored(&mut ada, &parcel, 0).await?;
    send_expect_stored(&mut ada, &marker, 0).await?;
    let mut shown = parcel.clone();
    if !right {
        shown.purge_key[31] ^= 1;
    }
    if contact {
        let mut cyr = connect_contact(ctx, &Person::contact(2), &LinkOptions::default()).await?;
        purge(&mut cyr, &[&shown]).await;
        settle(&mut cyr).await?;
    } else {
        let eve = Person::stranger(&mut ctx.fresh);
        let mut to_eve = ctx.link(&eve).await?;
        send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
        purge(&mut to_eve, &[&shown]).await;
        settle(&mut to_eve).await?;
    }
    let mut link = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    wait_for_parcel(&mut link, &marker).await?;
    let known = send_expecting(&mut ada, &parcel, 0, AckResult::Duplicate).await;
    let came = if right && contact {
        settle(&mut link).await?;
        check(!was_handed(&link, &parcel), || {
            "the envelope was handed over after its purge key was shown".to_owned()
        })
    } else {
        wait_for_parcel(&mut link, &parcel).await.map(drop)
    };
    purge_and_settle(&mut ada, &[&parcel, &marker]).await?;
    known.and(came)
}

async fn proof_first(ctx: &mut Ctx) -> CaseResult {
    let ben = Person::contact(1);
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let parcel = parcel_for(ctx, &ben);
    send_expect_stored(&mut ada, &parcel, 0).await?;
    let mut link = connect_contact(ctx, &ben, &LinkOptions::unproved()).await?;
    settle(&mut link).await?;
    check(!was_handed(&link, &parcel) && offers_of(&link, &parcel) == 0, || {
        "the envelope was handed to a peer that has not proved the mailbox".to_owned()
    })?;
    // An acknowledgement for an envelope not sent on this link is ignored (GSP-15).
    answer(&mut link, &parcel, AckResult::Stored).await;
    settle(&mut link).await?;
    crate::stage::prove(&mut link, &ben).await;
    wait_for_parcel(&mut link, &parcel).await?;
    answer(&mut link, &parcel, AckResult::Stored).await;
    purge_and_settle(&mut ada, &[&parcel]).await
}

async fn store_id(ctx: &mut Ctx, other: bool) -> CaseResult {
    let ben = Person::contact(1);
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let (parcel, marker) = (parcel_for(ctx, &ben), parcel_for(ctx, &ben));
    send_expect_stored(&mut ada, &parcel, 0).await?;
    let mut link = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    wait_for_parcel(&mut link, &parcel).await?;
    answer(&mut link, &parcel, AckResult::Stored).await;
    settle(&mut link).await?;
    send_expect_stored(&mut ada, &marker, 0).await?;
    wait_for_parcel(&mut link, &marker).await?;
    // Unanswered: the marker stays in flight as long as the link is up.
    drop(link);
    let start =
        LinkOptions { store_id: other.then(|| ctx.fresh.array()), ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ben, &start).await?;
    if other {
        wait_for_parcel(&mut link, &parcel).await?;
    } else {
        wait_for_parcel(&mut link, &marker).await?;
        settle(&mut link).await?;
        check(!was_handed(&link, &parcel), || {
            "an acknowledged envelope is handed over again".to_owned()
        })?;
    }
    purge_and_settle(&mut ada, &[&parcel, &marker]).await
}

async fn window(ctx: &mut Ctx) -> CaseResult {
    let ben = Person::contact(1);
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let parcels: Vec<Parcel> = (0..4).map(|_| parcel_for(ctx, &ben)).collect();
    for parcel in &parcels {
        send_expect_stored(&mut ada, parcel, 0).await?;
    }
    let start = LinkOptions { unacked_max: 1, ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ben, &start).await?;
    let any = |frame: &Frame| match frame {
        Frame::Msg(msg) => Some(Parcel::of(msg.envelope.clone(), [0; 32])),
        _ => None,
    };
    let mut open: BTreeSet<[u8; 32]> = parcels.iter().map(|parcel| parcel.id).collect();
    let mut judged = 0;
    while !open.is_empty() {
        // These may include envelopes left over from earlier cases.
        let next = link.expect(any).await.map_err(on_link_end("the next envelope"))?;
        // At most eight junk frames are answered per link, so only check a few this way.
        if judged < 4 {
            judged += 1;
            settle(&mut link).await?;
        }
        let more = link.skipped_frames.iter().filter_map(any).count();
        check(more == 0, || "more than one is unacknowledged".to_owned())?;
        open.remove(&next.id);
        answer(&mut link, &next, AckResult::Stored).await;
    }
    let all: Vec<&Parcel> = parcels.iter().collect();
    purge_and_settle(&mut ada, &all).await
}

async fn kill_carried(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let ben = Person::contact(1);
    for _ in 0..3 {
        let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
        let parcel = parcel_for(ctx, &ben);
        send_expect_stored(&mut ada, &parcel, 2).await?;
        ada.note("SIGKILL and restart");
        let started = target.restart().await;
        started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
        let mut link = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
        wait_for_parcel(&mut link, &parcel).await?;
        answer(&mut link, &parcel, AckResult::Stored).await;
        purge_and_settle(&mut link, &[&parcel]).await?;
    }
    Ok(())
}

async fn kill_forgotten(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    send_expect_stored(&mut ada, &parcel, 2).await?;
    purge_and_settle(&mut ada, &[&parcel]).await?;
    send_expecting(&mut ada, &parcel, 2, AckResult::Duplicate).await?;
    let started = target.restart().await;
    started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    send_expecting(&mut ada, &parcel, 2, AckResult::Duplicate).await
}

/// Sends a burst of frames that exceeds the per-second limit.
async fn frames_a_second(ctx: &mut Ctx) -> CaseResult {
    const FRAMES: usize = 160;
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let begun = Instant::now();
    let parcels: Vec<Parcel> = (0..FRAMES).map(|_| parcel_for_unknown_mailbox(ctx)).collect();
    for parcel in &parcels {
        offer(&mut ada, &[parcel]).await;
    }
    settle(&mut ada).await?;
    wait_for_want(&mut ada, &parcels[0]).await?;
    settle(&mut ada).await?;
    let took = begun.elapsed().as_secs() as usize + 1;
    let count = parcels.iter().filter(|parcel| was_wanted(&ada, parcel)).count();
    check(count <= 64 * (took + 1), || format!("{count} of {FRAMES} Have frames were processed"))
}

async fn two_offers(ctx: &mut Ctx) -> CaseResult {
    // While the target's own request for the envelope is pending, it offers it to no one.
    let [(_, mut ada), (_, mut ben), (_, mut cyr)] = contacts(ctx).await?;
    let parcel = parcel_for_unknown_mailbox(ctx);
    offer(&mut ada, &[&parcel]).await;
    wait_for_want(&mut ada, &parcel).await?;
    want(&mut cyr, &parcel).await;
    settle(&mut cyr).await?;
    check(offers_of(&cyr, &parcel) == 0 && offers_of(&ben, &parcel) == 0, || {
        "the target offers an envelope that it does not have".to_owned()
    })?;
    send_expect_stored(&mut ada, &parcel, 2).await?;
    wait_for_offer(&mut ben, &parcel).await?;
    purge_and_settle(&mut ada, &[&parcel]).await
}

/// Sends more offers on one link than a node remembers, and counts its requests.
async fn offers_remembered(ctx: &mut Ctx) -> CaseResult {
    const FRAMES: usize = 20;
    let mut ada = connect_contact(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    for _ in 0..FRAMES {
        let ids = (0..256).map(|_| ctx.fresh.array::<32>().to_vec()).collect();
        ada.send(&Frame::Have(v1::Have { ids })).await;
    }
    // Requests may be batched and late; allow as long for the last one as the first took.
    let begun = Instant::now();
    let first = ada.expect(|frame| matches!(frame, Frame::Want(_)).then(|| frame.clone())).await;
    ada.skipped_frames.push(first.map_err(on_link_end("the target wants nothing"))?);
    let until = Instant::now() + begun.elapsed();
    settle(&mut ada).await?;
    tokio::time::sleep_until(until.into()).await;
    settle(&mut ada).await?;
    let wanted: usize = ada
        .skipped_frames
        .iter()
        .map(|frame| if let Frame::Want(want) = frame { want.ids.len() } else { 0 })
        .sum();
    check(wanted <= 4096, || format!("{} are offered, and the target wants {wanted}", FRAMES * 256))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("carry.from-stranger", "CAR-01",
        "A stranger's envelope for a third party. NOT_FOR_ME; Ada's is stored.", from_stranger),
    script!("carry.ttl-raised", "CAR-19",
        "An envelope with ttl 0, then again with ttl 2. Cyr gets it with ttl 1.", ttl_raised),
    script!("carry.ttl-clamped", "CAR-23",
        "An envelope with ttl 200. Cyr gets it with ttl 5.", ttl_clamped, false),
    script!("carry.ttl-clamped-again", "CAR-23",
        "An envelope with ttl 0, then again with ttl 200. Cyr gets it with ttl 5.", ttl_clamped,
        true),
    script!("carry.expired", "CAR-20",
        "An expiry 20 h ago is stored, one 26 h ago is EXPIRED.", expiry, -20, -26),
    script!("carry.far-ahead", "CAR-21",
        "An expiry in 14 days is stored, one in 15 days and 3 h is EXPIRED.",
        expiry, 14 * 24, 15 * 24 + 3),
    script!("carry.quota-count", "CAR-22",
        "One peer gets QUOTA by its 513th envelope at the latest; another peer's is stored.",
        quota, 1392, 512),
    script!("carry.quota-bytes", "CAR-22",
        "One peer gets QUOTA after 8 MiB at the latest; another peer's envelope is stored.",
        quota, 66_672, 125),
    script!("carry.want-held", "CAR-12",
        "The target is offered an envelope that it has, then a new one. It wants only the new \
         one.", wants_new),
    script!("carry.want-once", "CAR-13",
        "Ada and Cyr offer one envelope. It is wanted on Ada's link, and on Cyr's when Ada's ends.",
        wants_once),
    script!("carry.want-stranger", "CAR-01",
        "A stranger's offer is not wanted; Ada's offer of the same envelope is.",
        wants_of_stranger),
    script!("carry.offers-held", "CAR-11",
        "The target does not offer an envelope that it was only offered; once stored, it does.",
        two_offers),
    script!("carry.frames-a-second", "CAR-33",
        "A burst of 160 Have frames. At most two seconds' worth are processed.", frames_a_second),
    script!("carry.offers-remembered", "CAR-34",
        "5,120 offers on a link. At most 4,096 of them are wanted.", offers_remembered),
    script!("carry.purge", "CAR-28",
        "Cyr shows the purge key of an envelope for Ben. Ben gets a later envelope but not this \
         one.",
        purged, true, true),
    script!("carry.purge-wrong", "CAR-29",
        "Cyr shows a wrong purge key. Ben gets the envelope.", purged, false, true),
    script!("carry.purge-stranger", "CAR-32",
        "A stranger shows the purge key. Ben gets the envelope.", purged, true, false),
    script!("carry.proof-first", "GSP-35",
        "Ben pulls without a proof. He gets his carried envelopes only after the proof.",
        proof_first),
    script!("carry.ack-of-nothing", "GSP-15",
        "Ben acknowledges an envelope that was not handed to him. It is handed to him later.",
        proof_first),
    script!("carry.store-same", "GSP-20",
        "Ben stored an envelope and links again. It is not handed over again.", store_id, false),
    script!("carry.store-new", "GSP-10",
        "Ben presents a different store_id. The envelopes that he stored are handed over again.",
        store_id, true),
    script!("carry.window", "GSP-16",
        "Ben accepts one envelope at a time. The next arrives after his acknowledgement.", window),
    script!("carry.kill-carried", "GSP-01",
        "Three times: SIGKILL right after STORED. After the restart Ben gets the envelope.",
        kill_carried).managed(),
    script!("carry.kill-forgotten", "GSP-33",
        "An envelope that was purged is a DUPLICATE, before a SIGKILL and after it.",
        kill_forgotten).managed(),
];
