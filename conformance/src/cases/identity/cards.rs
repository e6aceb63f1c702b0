//! Which of a contact's cards the target uses (`spec/identity.md`, section 4.3), as seen in its
//! next `Hello` and in the key it seals to.

use serde_json::json;

use crate::cases::relaying::card_fetch::held_card_seq;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{receive_and_ack, send};
use crate::session::expect_card;
use crate::stack::body::kind;
use crate::stack::card::SealingEntry;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::seal::SealingKey;
use crate::stack::v1::{self, AckResult};
use crate::stage::{
    LinkOptions, answer, connect_contact, connect_contact_with_card, on_link_end,
    send_expect_stored, send_initial_frames, settle, text, wait_for_receipt,
};
use crate::verdict::{CaseResult, check};

const DAY_MS: u64 = 24 * HOUR_MS;

/// Presents a card on a new link and waits until the target has processed it.
async fn present_card(ctx: &mut Ctx, person: &Person, card: Vec<u8>) -> CaseResult {
    let start = LinkOptions { card: Some(card), ..LinkOptions::quiet() };
    settle(&mut *connect_contact(ctx, person, &start).await?).await
}

async fn expect_card_seq(ctx: &mut Ctx, person: &Person, seq: u64, what: &str) -> CaseResult {
    let found = held_card_seq(ctx, person).await?;
    check(found == seq, || format!("{what}: the target has the card {found} instead of {seq}"))
}

async fn older(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let now = ctx.now();
    present_card(ctx, &ada, ada.card_bytes(1, now)).await?;
    expect_card_seq(ctx, &ada, now, "a card that is shown").await?;
    present_card(ctx, &ada, ada.card_bytes(1, now - HOUR_MS)).await?;
    expect_card_seq(ctx, &ada, now, "an older one after it").await?;
    // The same sequence number with different content.
    let mut other = ada.card(1, now);
    other.name = b"Another".to_vec();
    present_card(ctx, &ada, other.signed(&ada.identity_seed)).await?;
    present_card(ctx, &ada, ada.card_bytes(1, now + 1)).await?;
    expect_card_seq(ctx, &ada, now + 1, "a newer one").await
}

/// Cards dated in the future are accepted when they come from their owner.
async fn ahead(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let now = ctx.now();
    let far = now + 3 * DAY_MS;
    let start = LinkOptions { card: Some(ada.card_bytes(1, now)), ..LinkOptions::default() };
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &start).await?;
    send(ctx, &mut link, &ada, &card, kind::CARD, ada.card_bytes(1, far)).await?;
    expect_card_seq(ctx, &ada, far, "a card three days ahead, in a message of its owner").await?;
    present_card(ctx, &ada, ada.card_bytes(1, far + DAY_MS)).await?;
    expect_card_seq(ctx, &ada, far + DAY_MS, "one four days ahead, shown by its owner").await
}

/// Compares the keys in the intro card and the contact card.
async fn keys_are_distinct(ctx: &mut Ctx) -> CaseResult {
    let (_, for_contacts) =
        connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let for_strangers = expect_card(&mut link, 0).await.map_err(on_link_end("no intro card"))?;
    let shared = for_strangers
        .sealing
        .iter()
        .any(|key| for_contacts.sealing.iter().any(|other| other.public == key.public));
    check(!shared, || "a sealing key is in both of the target's cards".to_owned())
}

async fn intro(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let now = ctx.now();
    present_card(ctx, &ada, ada.card_bytes(1, now)).await?;
    let mut other = ada.clone();
    other.sealing_seed = ctx.fresh.array();
    present_card(ctx, &ada, other.card_bytes(0, now + HOUR_MS)).await?;
    expect_card_seq(ctx, &ada, now, "an intro card that is newer").await?;
    // Messages to her are sealed according to the contact card.
    let start = LinkOptions { card: Some(ada.card_bytes(1, now)), ..LinkOptions::default() };
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &start).await?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    wait_for_receipt(&mut link, &ada, &ada.sealing_key(), &text.message_id).await.map(drop)
}

/// Ada's card has one expired key, two valid ones and one future key.
async fn newest_key(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let now = ctx.now();
    let mut card = ada.card(1, now);
    let first = card.sealing[0].clone();
    let newest = SealingKey::new(&ctx.fresh.array());
    let mut add = |public: Vec<u8>, not_before: u64, not_after: u64| {
        card.sealing.push(SealingEntry { not_before, not_after, public, ..first.clone() });
    };
    let other = |ctx: &mut Ctx| SealingKey::new(&ctx.fresh.array()).public;
    add(newest.public.clone(), now - HOUR_MS, now + DAY_MS);
    add(other(ctx), now + HOUR_MS, now + DAY_MS);
    add(other(ctx), now - 3 * HOUR_MS, now - 2 * HOUR_MS);
    let card = card.signed(&ada.identity_seed);
    let start = LinkOptions { card: Some(card), ..LinkOptions::default() };
    let (mut link, target) = connect_contact_with_card(ctx, &ada, &start).await?;
    let text = text(ctx, &ada, &target)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    let receipt = wait_for_receipt(&mut link, &ada, &newest, &text.message_id).await?;
    answer(&mut link, &receipt.parcel(), AckResult::Stored).await;
    settle(&mut link).await
}

/// Ada's only key is invalid. A message waits, and is sent once she has a valid key.
async fn no_key(ctx: &mut Ctx, spoil: fn(&mut [u8])) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let now = ctx.now();
    let mut card = ada.card(1, now);
    spoil(&mut card.sealing[0].public);
    let start =
        LinkOptions { card: Some(card.signed(&ada.identity_seed)), ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ada, &start).await?;
    settle(&mut link).await?;
    let id = user.control.send(&ada, "not to that key").await?;
    settle(&mut link).await?;
    let sealed = link.skipped_frames.iter().any(|frame| matches!(frame, Frame::Msg(_)));
    check(!sealed, || "a message is sealed to an invalid key".to_owned())?;
    let start = LinkOptions { card: Some(ada.card_bytes(1, now + 1)), ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ada, &start).await?;
    receive_and_ack(&mut link, &ada, &id).await.map(drop)
}

/// Each change increases the sequence number, even if the clock goes back.
async fn own_seq(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut seq = user.control.card().await?.seq;
    for (number, by) in [(1, 0), (2, -30 * DAY_MS as i64)] {
        user.control.set_clock(ctx, by).await?;
        let person = Person::contact(number);
        user.control.execute_for("contacts.remove", &person).await?;
        let next = user.control.card().await?.seq;
        check(next > seq, || format!("after the card {seq} the target issues the card {next}"))?;
        let clock = ctx.now().saturating_add_signed(by);
        check(next + 10_000 >= clock, || {
            format!("the card's sequence {next} is lower than the target's clock")
        })?;
        seq = next;
    }
    let (mut link, shown) =
        connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    link.send(&Frame::Ping(v1::Ping { nonce: 1 })).await;
    check(shown.seq >= seq, || "the target presents an older card than it has".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("cards.older", "IDN-45",
        "A card, then an older one, another with the same sequence, and a newer one. The newest \
         is kept.",
        older).managed(),
    script!("cards.ahead", "IDN-46",
        "Cards dated three days ahead, sent in a message and presented by their owner. Both are \
         kept.",
        ahead).managed(),
    script!("cards.keys-apart", "SEA-54",
        "The intro card and the contact card have no sealing key in common.",
        keys_are_distinct),
    script!("cards.intro", "IDN-47",
        "A contact presents a newer intro card. The contact card is kept and used for sealing.",
        intro).managed(),
    script!("cards.newest-key", "IDN-48",
        "A card with four keys. A receipt is sealed to the newest currently valid one.",
        newest_key).managed(),
    script!("cards.key-not-reduced", "SEA-04",
        "A card whose only key has a coefficient of 4,095. A message waits for a valid one.",
        no_key, |key| key[..3].fill(0xff)).shim(),
    script!("cards.key-low-order", "SEA-05",
        "A card whose only key has zeros as its X25519 part. A message waits for a valid one.",
        no_key, |key| key[1184..].fill(0)).shim(),
    script!("cards.own-sequence", "IDN-44",
        "The target's card changes twice, with its clock set back in between. The sequence \
         increases both times.",
        own_seq).shim(),
];
