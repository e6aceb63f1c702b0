//! Resource limits for authenticated strangers (`spec/limits.md`, section 2).

use std::time::Duration;

use super::{Script, script};
use crate::ctx::Ctx;
use crate::peer::{Link, ReadError};
use crate::people::Person;
use crate::session::{describe_ack, expect_card};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS, key_id};
use crate::stack::frame::Frame;
use crate::stack::proofs::sign_mailbox;
use crate::stack::v1::{self, AckResult, ByeReason, RefusalReason};
use crate::stage::{
    LinkOptions, Parcel, connect_contact, connect_contact_with_card, on_link_end,
    send_expect_refused, send_initial_frames, send_parcel, settle, text, wait_for_ack,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Returns a stranger, their link, and the target's intro card.
async fn stranger(ctx: &mut Ctx) -> Result<(Person, Box<Link>, Card), Verdict> {
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let card = expect_card(&mut link, 0).await.map_err(on_link_end("no intro card"))?;
    Ok((eve, link, card))
}

/// Expects the link to end with `Bye{PROTOCOL}`.
async fn expect_protocol_bye(link: &mut Link, what: &str) -> CaseResult {
    let ended = link.to_end().await;
    let protocol = ByeReason::Protocol as i32;
    let bye = |frame: &Frame| matches!(frame, Frame::Bye(bye) if bye.reason == protocol);
    let said = link.skipped_frames.iter().any(bye);
    check(said, || format!("{what}: expected Bye{{PROTOCOL}}, got none, and {ended}"))?;
    check(ended == ReadError::Closed, || format!("{what}: after the Bye: {ended}"))
}

async fn mailboxes(ctx: &mut Ctx) -> CaseResult {
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    let (hash, role) = (link.handshake_hash(), link.role);
    let seeds: Vec<[u8; 32]> = (0..17).map(|_| ctx.fresh.array()).collect();
    let proof = |seed: &[u8; 32]| v1::MailboxProof {
        mailbox: public(seed).to_vec(),
        signature: sign_mailbox(seed, role, &hash).to_vec(),
    };
    let proofs: Vec<_> = seeds.iter().map(proof).collect();
    // Sixteen, and the same sixteen again.
    for _ in 0..2 {
        link.send(&Frame::Mailboxes(v1::Mailboxes { proofs: proofs[..16].to_vec() })).await;
    }
    settle(&mut link).await?;
    link.note("the 17th");
    link.send(&Frame::Mailboxes(v1::Mailboxes { proofs: proofs[16..].to_vec() })).await;
    expect_protocol_bye(&mut link, "17 mailboxes").await?;
    ctx.still_serves().await
}

/// The target's next `Hello` shows which of these cards it accepted.
async fn cards(ctx: &mut Ctx) -> CaseResult {
    const CARDS: u64 = 12;
    let ada = Person::contact(0);
    let first = ctx.now();
    // Sign them in advance, so that they all arrive at once.
    let mut stream = Vec::new();
    for at in 1..=CARDS {
        stream.extend(Frame::Card(v1::Card { card: ada.card_bytes(1, first + at) }).bytes());
    }
    let start = LinkOptions { card: Some(ada.card_bytes(1, first)), ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ada, &start).await?;
    for chunk in stream.chunks(16_384) {
        link.send_plain(chunk, "cards").await;
    }
    settle(&mut link).await?;
    drop(link);
    let mut link = ctx.link(&ada).await?;
    let hello = link
        .expect(|frame| match frame {
            Frame::Hello(hello) => Some(hello.clone()),
            _ => None,
        })
        .await
        .map_err(on_link_end("no Hello"))?;
    // Two, plus two more if a new second has started; the first of them came on the previous link.
    let taken = hello.your_card_seq.checked_sub(first);
    check(taken.is_some_and(|taken| taken < 5), || {
        format!("of a burst of {CARDS} cards the target accepted the last or a late one: {taken:?}")
    })?;
    // Wait, so that the cards of later cases are newer.
    while ctx.now() <= first + CARDS {
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    Ok(())
}

async fn junk_of_stranger(ctx: &mut Ctx) -> CaseResult {
    let (_, mut link, _) = stranger(ctx).await?;
    ninth_ends_link(&mut link, |at| Parcel::of(vec![9, at], [0; 32])).await?;
    ctx.still_serves().await
}

async fn junk_of_contact(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    ninth_ends_link(&mut link, |at| Parcel::of(vec![9, at], [0; 32])).await?;
    connect_contact(ctx, &ada, &LinkOptions::default()).await.map(drop)
}

/// Expects eight to be refused as malformed, and the ninth to end the link.
async fn ninth_ends_link(link: &mut Link, mut make: impl FnMut(u8) -> Parcel) -> CaseResult {
    for at in 0..8 {
        let parcel = make(at);
        send_expect_refused(link, &parcel, RefusalReason::Malformed).await?;
    }
    let parcel = make(8);
    link.note("the ninth");
    link.send(&parcel.frame(0)).await;
    expect_protocol_bye(link, "the ninth malformed envelope").await?;
    let id = parcel.id;
    let acked = link.skipped_frames.iter().any(|f| matches!(f, Frame::Ack(ack) if ack.id == id));
    check(!acked, || "the ninth has an Ack".to_owned())
}

/// Returns a well-formed envelope with the right mailbox and key_id that cannot be opened.
fn unopenable(ctx: &mut Ctx, card: &Card) -> Parcel {
    let now = ctx.now();
    let key = card.sealing_at(now).map(|key| key_id(&key.public)).unwrap_or_default();
    let mailbox = card.mailbox(0).unwrap_or_default();
    Parcel::changed(mailbox, now, &mut ctx.fresh, |e: &mut Envelope| {
        e.key_id = key;
        e.expires_at = (now / HOUR_MS + 48) * HOUR_MS;
    })
}

async fn unopened_of_stranger(ctx: &mut Ctx) -> CaseResult {
    let (_, mut link, card) = stranger(ctx).await?;
    let parcels: Vec<Parcel> = (0..9).map(|_| unopenable(ctx, &card)).collect();
    // Eight decryptions per second are within LIM-09; the ninth must wait for its turn.
    for parcel in &parcels[..8] {
        send_expect_refused(&mut link, parcel, RefusalReason::Malformed).await?;
    }
    let begun = std::time::Instant::now();
    loop {
        link.send(&parcels[8].frame(0)).await;
        match wait_for_ack(&mut link, &parcels[8]).await {
            Ok(ack)
                if ack.reason == RefusalReason::Busy as i32 && begun.elapsed().as_secs() < 5 =>
            {
                tokio::time::sleep(Duration::from_millis(200)).await;
            }
            Ok(ack) => return Err(Verdict::Fail(format!("the ninth: {}", describe_ack(&ack)))),
            Err(_) => break,
        }
    }
    expect_protocol_bye(&mut link, "the ninth that does not open").await?;
    ctx.still_serves().await
}

async fn unopened_of_contact(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    for _ in 0..20 {
        let parcel = unopenable(ctx, &card);
        send_expect_refused(&mut link, &parcel, RefusalReason::Malformed).await?;
    }
    let good = text(ctx, &ada, &card)?;
    crate::stage::send_expect_stored(&mut link, &good.parcel, 0).await
}

/// Returns `count` texts from a stranger, each of which costs the target a decryption.
fn texts(ctx: &mut Ctx, eve: &Person, card: &Card, count: usize) -> Result<Vec<Parcel>, Verdict> {
    (0..count).map(|_| text(ctx, eve, card).map(|text| text.parcel)).collect()
}

/// Returns how many were decrypted: those get NOT_FOR_ME, the others BUSY.
async fn count_decrypted(link: &mut Link, parcels: &[Parcel]) -> Result<usize, Verdict> {
    let mut count = 0;
    for parcel in parcels {
        let ack = wait_for_ack(link, parcel).await?;
        if ack.reason == RefusalReason::NotForMe as i32 {
            count += 1;
        } else {
            let busy =
                ack.result == AckResult::Refused as i32 && ack.reason == RefusalReason::Busy as i32;
            check(busy, || format!("expected NOT_FOR_ME or BUSY, got {}", describe_ack(&ack)))?;
        }
    }
    Ok(count)
}

async fn openings_of_one(ctx: &mut Ctx) -> CaseResult {
    let (eve, mut link, card) = stranger(ctx).await?;
    let parcels = texts(ctx, &eve, &card, 40)?;
    let begun = std::time::Instant::now();
    for parcel in &parcels {
        link.send(&parcel.frame(0)).await;
    }
    let count = count_decrypted(&mut link, &parcels).await?;
    let most = 8 * (2 + begun.elapsed().as_secs() as usize);
    check((1..=most).contains(&count), || format!("{count} of 40 were opened at once"))?;
    // An envelope that was refused as busy is decrypted on retry.
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    let ack = send_parcel(&mut link, &parcels[39], 0).await?;
    check(ack.reason == RefusalReason::NotForMe as i32, || {
        format!("a second later: {}", describe_ack(&ack))
    })
}

async fn openings_of_all(ctx: &mut Ctx) -> CaseResult {
    const STRANGERS: usize = 24;
    let mut all = Vec::new();
    for _ in 0..STRANGERS {
        let (eve, link, card) = stranger(ctx).await?;
        let parcels = texts(ctx, &eve, &card, 8)?;
        all.push((link, parcels));
    }
    let begun = std::time::Instant::now();
    for (link, parcels) in &mut all {
        for parcel in parcels.iter() {
            link.send(&parcel.frame(0)).await;
        }
    }
    let mut count = 0;
    for (link, parcels) in &mut all {
        count += count_decrypted(link, parcels).await?;
    }
    let took = begun.elapsed();
    let most = 64 * (2 + took.as_secs() as usize);
    if most >= 8 * STRANGERS {
        return Err(Verdict::Inconclusive(format!("the answers took {took:?}")));
    }
    check((1..=most).contains(&count), || {
        format!("{count} of {} were opened within {took:?}", 8 * STRANGERS)
    })?;
    // A contact's envelope is still decrypted.
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let good = text(ctx, &ada, &card)?;
    crate::stage::send_expect_stored(&mut link, &good.parcel, 0).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("limits.mailboxes-17", "LIM-06",
        "A stranger proves 16 mailboxes, twice, and then a 17th. Bye{PROTOCOL}.", mailboxes),
    script!("limits.cards", "LIM-07",
        "Ada presents a burst of twelve cards. The last ones are ignored.", cards),
    script!("limits.malformed", "LIM-08",
        "A stranger's ninth malformed envelope. Bye{PROTOCOL}, and no Ack.", junk_of_stranger),
    script!("limits.malformed-contact", "LIM-08",
        "A contact's ninth malformed envelope. Bye{PROTOCOL}, and no Ack.", junk_of_contact),
    script!("limits.unopened", "LIM-08",
        "A stranger's ninth envelope that does not open. Bye{PROTOCOL}.",
        unopened_of_stranger).exclusive_target(),
    script!("limits.unopened-contact", "LIM-08",
        "Twenty envelopes from a contact that do not open. A following text is stored.",
        unopened_of_contact),
    script!("limits.openings", "LIM-09",
        "A burst of 40 texts from one stranger. Two seconds' worth are opened; the others get \
         BUSY.",
        openings_of_one).exclusive_target(),
    script!("limits.openings-all", "LIM-09",
        "24 strangers with 8 texts each. Not all of them are opened at once.",
        openings_of_all).exclusive_target(),
];
