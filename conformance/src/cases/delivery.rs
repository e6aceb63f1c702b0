//! Receipts that the target must and must not send (`spec/delivery.md`, section 2).

pub mod chains;
pub mod states;

use serde_json::json;

use super::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::session::{MessageDraft, expect_card};
use crate::stack::body::{ReceiptEntry, kind, receipt};
use crate::stack::frame::Frame;
use crate::stack::seal::SealingKey;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, Text, answer, connect_contact, connect_contact_with_card, on_link_end, receipts,
    send_expect_refused, send_expect_stored, send_expecting, send_initial_frames, settle, text,
    text_changed, wait_and_ack_receipt, wait_for_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Checks that a message is stored without a receipt, while a later text gets one.
async fn unconfirmed(ctx: &mut Ctx, change: impl FnOnce(&mut MessageDraft)) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let quiet = text_changed(ctx, &ada, &card, change)?;
    send_expect_stored(&mut link, &quiet.parcel, 0).await?;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &marker.parcel, 0).await?;
    let last = wait_and_ack_receipt(&mut link, &ada, &marker).await?;
    let before = receipts(&link, &ada, &ada.sealing_key());
    let wrong = before.iter().chain([&last]).any(|receipt| receipt.confirms(&quiet.message_id));
    check(!wrong, || "the message has a receipt".to_owned())
}

async fn no_receipt_for_receipt(ctx: &mut Ctx) -> CaseResult {
    let entry =
        ReceiptEntry { message_id: ctx.fresh.array(), signed_hash: ctx.fresh.array(), kind: 1 };
    unconfirmed(ctx, |letter| letter.set_unchained(kind::RECEIPT, receipt(&[entry]))).await
}

async fn no_receipt_for_stranger(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, ours) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    let card = expect_card(&mut to_eve, 0).await.map_err(on_link_end("no intro card"))?;
    let text_of_eve = text(ctx, &eve, &card)?;
    send_expect_refused(&mut to_eve, &text_of_eve.parcel, RefusalReason::NotForMe).await?;
    // Ada forwards another of the stranger's texts.
    let other = text(ctx, &eve, &ours)?;
    send_expect_refused(&mut link, &other.parcel, RefusalReason::NotForMe).await?;
    // Two receipts for Ada show that any receipt would have been sent by now.
    for _ in 0..2 {
        let marker = text(ctx, &ada, &ours)?;
        send_expect_stored(&mut link, &marker.parcel, 0).await?;
        wait_and_ack_receipt(&mut link, &ada, &marker).await?;
    }
    settle(&mut to_eve).await?;
    let given = |frame: &Frame| matches!(frame, Frame::Msg(_) | Frame::Have(_));
    check(!to_eve.skipped_frames.iter().any(given), || {
        "something is handed to a stranger whose texts were refused".to_owned()
    })
}

async fn again_at_once(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let first = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &first.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &first).await?;
    send_expecting(&mut link, &first.parcel, 0, AckResult::Duplicate).await?;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &marker.parcel, 0).await?;
    let last = wait_and_ack_receipt(&mut link, &ada, &marker).await?;
    let before = receipts(&link, &ada, &ada.sealing_key());
    let again = before.iter().chain([&last]).any(|receipt| receipt.confirms(&first.message_id));
    check(!again, || "a duplicate gets a second receipt within 10 min".to_owned())
}

async fn read_receipts(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let mut seen = Vec::new();
    for _ in 0..3 {
        let text = text(ctx, &ada, &card)?;
        send_expect_stored(&mut link, &text.parcel, 0).await?;
        seen.extend(wait_and_ack_receipt(&mut link, &ada, &text).await?.entries);
    }
    settle(&mut link).await?;
    seen.extend(receipts(&link, &ada, &ada.sealing_key()).into_iter().flat_map(|r| r.entries));
    check(seen.iter().all(|entry| entry.kind == 1), || {
        "a receipt of kind 2 arrives although read receipts are off".to_owned()
    })
}

/// Ada has lost the key that her receipt is sealed to, and presents a new one.
async fn sealed_once(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let first = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &first.parcel, 0).await?;
    let lost = wait_for_receipt(&mut link, &ada, &ada.sealing_key(), &first.message_id).await?;
    let lost = lost.parcel().id;
    let ack = v1::Ack {
        id: lost.to_vec(),
        result: AckResult::Refused as i32,
        reason: RefusalReason::UnknownKey as i32,
        ..v1::Ack::default()
    };
    link.send(&Frame::Ack(ack)).await;
    settle(&mut link).await?;
    drop(link);
    let mut changed = ada.clone();
    changed.sealing_seed = ctx.fresh.array();
    let key = changed.sealing_key();
    let start = LinkOptions { store_id: Some(ctx.fresh.array()), ..LinkOptions::default() };
    let judged = with_other_key(ctx, &changed, &start, (&first, lost), &key).await;
    // Restore her usual key for later cases.
    connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    judged
}

async fn with_other_key(
    ctx: &mut Ctx,
    ada: &Person,
    start: &LinkOptions,
    (first, lost): (&Text, [u8; 32]),
    key: &SealingKey,
) -> CaseResult {
    let (mut link, card) = connect_contact_with_card(ctx, ada, start).await?;
    let marker = text(ctx, ada, &card)?;
    send_expect_stored(&mut link, &marker.parcel, 0).await?;
    let last = wait_for_receipt(&mut link, ada, key, &marker.message_id).await?;
    answer(&mut link, &last.parcel(), AckResult::Stored).await;
    settle(&mut link).await?;
    let mut all = receipts(&link, ada, key);
    // It may have been resealed to her usual key before she presented the new one.
    let usual = Person::contact(0);
    all.extend(receipts(&link, &usual, &usual.sealing_key()));
    let again = all
        .iter()
        .chain([&last])
        .any(|receipt| receipt.confirms(&first.message_id) && receipt.parcel().id != lost);
    check(!again, || "a receipt is resealed".to_owned())
}

/// Sends SIGKILL as soon as the receipt arrives, three times.
async fn kill_after_receipt(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    for _ in 0..3 {
        let (mut link, card) =
            connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
        let mut words = None;
        let text = text_changed(ctx, &ada, &card, |letter| words = Some(letter.signed.clone()))?;
        // Do not wait for the Ack: the receipt may arrive first.
        link.send(&text.parcel.frame(0)).await;
        wait_for_receipt(&mut link, &ada, &ada.sealing_key(), &text.message_id).await?;
        link.note("SIGKILL and restart");
        let started = target.restart().await;
        started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
        let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
        send_expecting(&mut link, &text.parcel, 0, AckResult::Duplicate).await?;
        // Recognising the envelope does not prove that it stored the message.
        let again = text_changed(ctx, &ada, &card, |letter| {
            letter.signed = words.unwrap_or_else(|| letter.signed.clone());
        })?;
        send_expecting(&mut link, &again.parcel, 0, AckResult::Duplicate).await?;
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("delivery.of-a-receipt", "DLV-08",
        "A receipt, then a text. Only the text has a receipt.", no_receipt_for_receipt),
    script!("delivery.of-a-stranger", "DLV-07",
        "A stranger's texts, sent directly and through Ada. NOT_FOR_ME, and she is handed \
         nothing.",
        no_receipt_for_stranger),
    script!("delivery.again-at-once", "DLV-09",
        "The same text twice. Its receipt arrives once, and the next text gets one too.",
        again_at_once),
    script!("delivery.kind-2", "DLV-10",
        "Three texts, while read receipts are off. No receipt of kind 2 arrives.", read_receipts),
    script!("delivery.sealed-once", "DLV-14",
        "Ada refuses a receipt because of its key and presents a new key. The receipt is not \
         resent.",
        sealed_once),
    script!("delivery.kill-after-receipt", "DLV-12",
        "Three times: SIGKILL after the receipt arrives. After the restart the text is a \
         DUPLICATE, even in a new envelope.",
        kill_after_receipt).managed(),
];
