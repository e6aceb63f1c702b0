//! Message chains: gap detection and resend requests (`spec/history.md`; SEA-52).

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::{Control, hex};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{
    confirm, copies_received, receive_and_ack, send, send_chained_text, wait_for_message,
    wait_for_message_with_key,
};
use crate::stack::body::{kind, resend_request};
use crate::stack::v1::AckResult;
use crate::stage::{
    LinkOptions, answer, connect_contact_with_card, send_expect_stored, settle, text,
    wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, check};

const MINUTE_MS: u64 = 60 * 1000;

async fn expect_missing(control: &mut Control, who: &Person, count: u64) -> CaseResult {
    let shown = control.missing(who).await?;
    check(shown == count, || format!("{count} are missing, {shown} are shown"))
}

async fn counted(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let chain: [u8; 8] = ctx.fresh.array();
    for counter in [1, 4] {
        send_chained_text(ctx, &mut link, &ada, &card, (chain, counter)).await?;
    }
    expect_missing(&mut user.control, &ada, 0).await?;
    user.control.advance(ctx, MINUTE_MS + 1000).await?;
    expect_missing(&mut user.control, &ada, 2).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    send_chained_text(ctx, &mut link, &ada, &card, (chain, 3)).await?;
    expect_missing(&mut user.control, &ada, 1).await?;
    send_chained_text(ctx, &mut link, &ada, &card, (chain, 2)).await?;
    expect_missing(&mut user.control, &ada, 0).await
}

async fn ranges(ctx: &mut Ctx) -> CaseResult {
    const GAPS: u64 = 66;
    const KEPT: u64 = 64;
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let chain: [u8; 8] = ctx.fresh.array();
    for gap in 0..=GAPS {
        send_chained_text(ctx, &mut link, &ada, &card, (chain, 1 + 2 * gap)).await?;
    }
    user.control.advance(ctx, MINUTE_MS + 1000).await?;
    expect_missing(&mut user.control, &ada, KEPT).await
}

async fn replaced(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let (old, new): ([u8; 8], [u8; 8]) = (ctx.fresh.array(), ctx.fresh.array());
    for counter in [1, 3] {
        send_chained_text(ctx, &mut link, &ada, &card, (old, counter)).await?;
    }
    send_chained_text(ctx, &mut link, &ada, &card, (new, 1)).await?;
    send_chained_text(ctx, &mut link, &ada, &card, (new, 3)).await?;
    send_chained_text(ctx, &mut link, &ada, &card, (old, 9)).await?;
    user.control.advance(ctx, MINUTE_MS + 1000).await?;
    // Only the second message of the new chain is missing.
    expect_missing(&mut user.control, &ada, 1).await
}

async fn sent_again(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let mut ids = Vec::new();
    let mut first = Vec::new();
    for text in ["one", "two", "three"] {
        let id = user.control.send(&ada, text).await?;
        let written = receive_and_ack(&mut link, &ada, &id).await?;
        ids.push(id);
        first.push(written);
    }
    // The first has a receipt, and the third is cancelled.
    confirm(ctx, &mut link, &ada, &card, &[first[0].confirmation()]).await?;
    user.control.execute("cancel", json!({"message_id": hex(&ids[2])})).await?;
    let chain = first[0].opened.signed.chain_id;
    let body = resend_request(chain, 1, 3);
    send(ctx, &mut link, &ada, &card, kind::RESEND_REQUEST, body).await?;
    for (id, before) in ids.iter().zip(&first).take(2) {
        let again = wait_for_message(&mut link, &ada, id).await?;
        answer(&mut link, &again.parcel(), AckResult::Stored).await;
        check(again.opened.signed_bytes == before.opened.signed_bytes, || {
            "a message is resent with different signed bytes".to_owned()
        })?;
    }
    settle(&mut link).await?;
    check(copies_received(&link, &ada, &ids[2]) == 0, || {
        "a message that the user cancelled is resent".to_owned()
    })
}

/// A holder of her key cannot extract messages that were delivered a week ago.
async fn old_message_not_resent(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let id = user.control.send(&ada, "of last week").await?;
    let first = receive_and_ack(&mut link, &ada, &id).await?;
    confirm(ctx, &mut link, &ada, &card, &[first.confirmation()]).await?;
    user.control.advance(ctx, 8 * 24 * 60 * MINUTE_MS).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let id_of_late = user.control.send(&ada, "of today").await?;
    let late = receive_and_ack(&mut link, &ada, &id_of_late).await?;
    confirm(ctx, &mut link, &ada, &card, &[late.confirmation()]).await?;
    let body = resend_request(first.opened.signed.chain_id, 1, u64::MAX);
    send(ctx, &mut link, &ada, &card, kind::RESEND_REQUEST, body).await?;
    receive_and_ack(&mut link, &ada, &id_of_late).await?;
    settle(&mut link).await?;
    check(copies_received(&link, &ada, &id) == 0, || {
        "a message confirmed eight days ago is resent".to_owned()
    })
}

async fn resend_rate_limit(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let id = user.control.send(&ada, "one").await?;
    let first = receive_and_ack(&mut link, &ada, &id).await?;
    confirm(ctx, &mut link, &ada, &card, &[first.confirmation()]).await?;
    let body = resend_request(first.opened.signed.chain_id, 1, 1);
    send(ctx, &mut link, &ada, &card, kind::RESEND_REQUEST, body.clone()).await?;
    receive_and_ack(&mut link, &ada, &id).await?;
    send(ctx, &mut link, &ada, &card, kind::RESEND_REQUEST, body.clone()).await?;
    // Meanwhile she does get a receipt that is due.
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &marker).await?;
    check(copies_received(&link, &ada, &id) == 0, || {
        "a second request within 10 min is answered".to_owned()
    })?;
    user.control.advance(ctx, 11 * MINUTE_MS).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    send(ctx, &mut link, &ada, &card, kind::RESEND_REQUEST, body).await?;
    receive_and_ack(&mut link, &ada, &id).await.map(drop)
}

/// Ada receives a message, then has a new store and key. The message is resent, sealed to the new
/// key.
async fn other_store(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let mut link = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?.0;
    let id = user.control.send(&ada, "before the loss").await?;
    let first = receive_and_ack(&mut link, &ada, &id).await?;
    drop(link);
    let mut changed = ada.clone();
    changed.sealing_seed = ctx.fresh.array();
    let key = changed.sealing_key();
    let start = LinkOptions { store_id: Some(ctx.fresh.array()), ..LinkOptions::default() };
    let mut link = connect_contact_with_card(ctx, &changed, &start).await?.0;
    let again = wait_for_message_with_key(&mut link, &changed, &key, &id).await?;
    check(again.opened.signed_bytes == first.opened.signed_bytes, || {
        "SEA-13: resealed with other signed bytes".to_owned()
    })
}

async fn numbers(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let mut link = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?.0;
    let mut to_ben = connect_contact_with_card(ctx, &ben, &LinkOptions::default()).await?.0;
    let mut chain = None;
    for counter in 1..=3 {
        let id = user.control.send(&ada, "to Ada").await?;
        let signed = receive_and_ack(&mut link, &ada, &id).await?.opened.signed;
        let first = *chain.get_or_insert(signed.chain_id);
        check(signed.chain_id == first && signed.chain_id != [0; 8], || {
            "two chains for one contact".to_owned()
        })?;
        check(signed.counter == counter, || {
            format!("the message {counter} has the number {}", signed.counter)
        })?;
    }
    let id = user.control.send(&ben, "to Ben").await?;
    let signed = receive_and_ack(&mut to_ben, &ben, &id).await?.opened.signed;
    check(signed.counter == 1 && Some(signed.chain_id) != chain, || {
        "one chain for two contacts".to_owned()
    })
}

/// A late message is placed by its counter, and no other message moves.
async fn by_number(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let chain: [u8; 8] = ctx.fresh.array();
    for counter in [1, 4, 3, 2] {
        send_chained_text(ctx, &mut link, &ada, &card, (chain, counter)).await?;
    }
    let shown = user.control.inbox(&ada).await?;
    check(shown == ["number 1", "number 2", "number 3", "number 4"], || {
        format!("numbers 1 to 4 of a chain are shown as {shown:?}")
    })
}

async fn order_stays(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let chains: [[u8; 8]; 3] = [(); 3].map(|()| ctx.fresh.array());
    for (chain, counter) in [(chains[0], 1), (chains[1], 2), (chains[0], 3)] {
        send_chained_text(ctx, &mut link, &ada, &card, (chain, counter)).await?;
    }
    let before = user.control.inbox(&ada).await?;
    user.restart(ctx).await?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    for (chain, counter) in [(chains[1], 4), (chains[2], 5), (chains[0], 6)] {
        send_chained_text(ctx, &mut link, &ada, &card, (chain, counter)).await?;
    }
    let mut after = user.control.inbox(&ada).await?;
    after.retain(|text| before.contains(text));
    check(before.len() == 3 && after == before, || format!("{before:?} are now shown as {after:?}"))
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("chain.missing", "DLV-21",
        "Numbers 1 and 4 of a chain. After a minute two are reported missing, then one, then \
         none.",
        counted).shim(),
    script!("chain.65-ranges", "DLV-18",
        "66 gaps of one message each. 64 are reported missing.", ranges).shim(),
    script!("chain.replaced", "DLV-23",
        "A gap in one chain, a gap in a second chain, then the first chain again. Only the \
         second counts.",
        replaced).shim(),
    script!("chain.sent-again", "DLV-17",
        "Ada requests three messages. Two are resent; the cancelled one is not.",
        sent_again).shim(),
    script!("chain.asked-too-often", "DLV-19",
        "Two resend requests within 10 min, and one later. The second is not answered.",
        resend_rate_limit).shim(),
    script!("chain.long-ago", "DLV-33",
        "Ada requests a message that she confirmed eight days ago, and one from today. Only \
         today's is resent.",
        old_message_not_resent).shim(),
    script!("chain.other-store", "DLV-20",
        "Ada presents a new store_id and a new key. Her earlier messages are resent, sealed to \
         that key.",
        other_store).shim(),
    script!("chain.by-number", "DLV-26",
        "Numbers 1, 4, 3, 2 of a chain. The inbox orders them 1, 2, 3, 4.", by_number).shim(),
    script!("chain.order-stays", "DLV-24",
        "Messages in two chains, a restart, then more in three. The earlier ones keep their \
         order.",
        order_stays).shim(),
    script!("chain.numbers", "SEA-52",
        "Three messages to Ada and one to Ben. They are numbered 1, 2, 3 in one chain and 1 in \
         another.",
        numbers).shim(),
];
