//! Key chains (`spec/key-chains.md`).

mod peer;

use serde_json::json;

use super::fixtures::Contact;
use super::{Script, script};
use crate::control::Control;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::{kind, timer};
use crate::stack::capsule::{CHAINED, Capsule, PLAIN, Recipient, SKIP_MAX, SLOT_LEN, STALE};
use crate::stack::card::Card;
use crate::stack::frame::Frame;
use crate::stack::seal::Signed;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{LinkOptions, Parcel, send_expect_refused, send_expecting};
use crate::verdict::{CaseResult, Verdict, check};
use peer::{Chain, FEATURE, LIFETIME_S, Peer, WITH_KEY_CHAINS, whole};

/// Returns Ada, the capsule with the target's prekey, and a chain from that.
async fn start(ctx: &mut Ctx) -> Result<(Peer, Capsule, Chain), Verdict> {
    let mut ada = Peer::link(ctx).await?;
    let theirs = ada.exchange_prekeys(ctx).await?;
    let chain = ada.start_chain(ctx, theirs.prekey);
    Ok((ada, theirs, chain))
}

#[derive(Clone, Copy)]
enum Flaw {
    Recipient,
    Mode,
    Author,
    Slot,
}

async fn malformed(ctx: &mut Ctx, flaw: Flaw) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, _, chain) = start(ctx).await?;
    let (text, other, ben) = (ada.text(ctx)?, ada.text(ctx)?, Person::contact(1));
    let payload = ada.encrypt(chain, 0, [&text; 2]);
    let parcel = match flaw {
        Flaw::Recipient => ada.seal_for(ctx, CHAINED, &payload, &ben.identity()),
        Flaw::Mode => ada.seal(ctx, 3, &payload),
        Flaw::Author => {
            let text = Signed { sender: ben.identity(), ..text };
            ada.seal(ctx, PLAIN, &whole(&text, &ben.identity_seed))
        }
        Flaw::Slot => ada.seal(ctx, CHAINED, &ada.encrypt(chain, 0, [&text, &other])),
    };
    send_expect_refused(&mut ada.contact.link, &parcel?, RefusalReason::Malformed).await
}

/// Sends texts at these indices of one chain: first those that open, then the stale ones.
async fn indices(ctx: &mut Ctx, (opened, stale): (&[u32], &[u32])) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, _, chain) = start(ctx).await?;
    for index in opened {
        ada.expect_opened(ctx, chain, *index).await?;
    }
    for index in stale {
        ada.expect_stale(ctx, chain, *index).await?;
    }
    Ok(())
}

async fn small_order(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, theirs, _) = start(ctx).await?;
    ada.expect_stale(ctx, ada.chain_from(&[0; 32], [0; 32], theirs.prekey), 0).await
}

async fn prekey_used(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, old, chain) = start(ctx).await?;
    let (_, new) = ada.expect_opened(ctx, chain, 0).await?;
    check(new.number > old.number, || "the number of the prekey has not grown".to_owned())?;
    let [second, third] = [old.prekey, new.prekey].map(|prekey| ada.start_chain(ctx, prekey));
    ada.expect_stale(ctx, second, 0).await?;
    ada.expect_opened(ctx, third, 0).await.map(drop)
}

async fn duplicate(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, _, chain) = start(ctx).await?;
    let (payload, _) = ada.expect_opened(ctx, chain, 0).await?;
    let again = ada.seal(ctx, CHAINED, &payload)?;
    send_expecting(&mut ada.contact.link, &again, 0, AckResult::Duplicate).await
}

async fn older_program(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let mut ada =
        Contact::with_features(ctx, 0, &[0x20, 0x01], LinkOptions::default(), FEATURE).await?;
    ada.send(ctx, kind::TEXT, b"hello").await?;
    ada.receive(kind::RECEIPT).await.map(drop)
}

/// Has the user write a timed text before Ada's prekey arrives. Returns its id and its capsule.
async fn first_text(
    ctx: &mut Ctx,
    control: &mut Control,
) -> Result<(Peer, [u8; 32], (Capsule, Parcel)), Verdict> {
    let mut ada = Peer::link(ctx).await?;
    ada.contact.send(ctx, kind::TIMER_CHANGE, &timer(1, LIFETIME_S)).await?;
    let id = control.send(&ada.contact.person, "first").await?;
    ada.contact.receive(kind::CARD).await?;
    control.wait_for_state(&id, "waiting for key").await?;
    ada.exchange_prekeys(ctx).await?;
    let found = ada.expect_chained(id).await?;
    expect_key(&found.0, ada.number, 0)?;
    Ok((ada, id, found))
}

/// Checks that a capsule opens at this index of a chain from Ada's prekey with this number.
fn expect_key(capsule: &Capsule, number: u8, index: u32) -> CaseResult {
    let opens = matches!(Recipient::new([number; 32]).open(capsule), Ok(Some(_)));
    check(opens && capsule.position().is_ok_and(|(_, found)| found == index), || {
        format!("the text is not at index {index} of a chain from prekey {number}")
    })
}

/// In each step, Ada sends a prekey, and the user's next text must have this prekey and index.
async fn prekeys(ctx: &mut Ctx, steps: &[(u8, u8, u32)]) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (mut ada, ..) = first_text(ctx, &mut user.control).await?;
    for &(sent, used, index) in steps {
        ada.number = sent;
        ada.exchange_prekeys(ctx).await?;
        let id = user.control.send(&ada.contact.person, "next").await?;
        expect_key(&ada.expect_chained(id).await?.0, used, index)?;
    }
    Ok(())
}

async fn ordinary(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (mut ada, ..) = start(ctx).await?;
    let id = user.control.send(&ada.contact.person, "lasting").await?;
    expect_key(&ada.expect_chained(id).await?.0, ada.number, 0)
}

async fn no_wait(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada = Peer::link(ctx).await?;
    user.control.send(&ada.contact.person, "lasting").await?;
    ada.contact.receive(kind::TEXT).await.map(drop)
}

async fn resealed(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (mut ada, id, (first, parcel)) = first_text(ctx, &mut user.control).await?;
    let person = &mut ada.contact.person;
    person.sealing_seed = ctx.fresh.array();
    let card = Card { features: WITH_KEY_CHAINS.to_vec(), ..person.card(1, ctx.now() + 1) };
    let card = card.signed(&person.identity_seed);
    ada.contact.send(ctx, kind::CARD, &card).await?;
    let (result, reason) = (AckResult::Refused as i32, RefusalReason::UnknownKey as i32);
    let refusal = v1::Ack { id: parcel.id.to_vec(), result, reason, ..v1::Ack::default() };
    ada.contact.link.send(&Frame::Ack(refusal)).await;
    let (second, _) = ada.expect_chained(id).await?;
    check(second.payload == first.payload, || "the text has a second ciphertext".to_owned())
}

async fn stale_notice(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (mut ada, id, (first, _)) = first_text(ctx, &mut user.control).await?;
    let other_slot = [&first.payload[..64], &[9; 36]].concat();
    ada.send(ctx, STALE, &other_slot).await?;
    ada.number = 2;
    ada.send(ctx, STALE, &first.payload[..SLOT_LEN]).await?;
    expect_key(&ada.expect_chained(id).await?.0, 2, 0)
}

async fn receipt(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let mut ada = Peer::link(ctx).await?;
    let text = ada.contact.send(ctx, kind::TEXT, b"hello").await?;
    ada.expect_receipt(text.id()).await.map(drop)
}

async fn notice_again(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let mut ada = Peer::link(ctx).await?;
    let notice = ada.seal(ctx, STALE, &[9; SLOT_LEN])?;
    send_expecting(&mut ada.contact.link, &notice, 0, AckResult::Stored).await?;
    send_expecting(&mut ada.contact.link, &notice, 0, AckResult::Duplicate).await
}

async fn old_chain(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (mut ada, _, first) = start(ctx).await?;
    let mut chain = first;
    for _ in 0..16 {
        let (_, receipt) = ada.expect_opened(ctx, chain, 0).await?;
        chain = ada.start_chain(ctx, receipt.prekey);
    }
    ada.expect_opened(ctx, first, 1).await.map(drop)
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("key-chain.signature", "KCH-01", "A capsule that Ada has signed for Ben. MALFORMED.",
        malformed, Flaw::Recipient).managed(),
    script!("key-chain.mode", "KCH-02", "A capsule of mode 3. MALFORMED.",
        malformed, Flaw::Mode).managed(),
    script!("key-chain.author", "KCH-03", "Ben's text in Ada's capsule. MALFORMED.",
        malformed, Flaw::Author).managed(),
    script!("key-chain.slot", "KCH-04", "A slot that announces another text. MALFORMED.",
        malformed, Flaw::Slot).managed(),
    script!("key-chain.any-order", "KCH-05", "Texts at the indices 2, 0, 3 and 1 are confirmed.",
        indices, (&[2, 0, 3, 1], &[])).managed(),
    script!("key-chain.small-order", "KCH-06", "A chain with an all-zero share is stale.",
        small_order).managed(),
    script!("key-chain.prekey-used", "KCH-07",
        "A receipt brings a new prekey. A second chain from the old one is stale.",
        prekey_used).managed(),
    script!("key-chain.old-prekey", "KCH-08",
        "Ada repeats her prekey, and sends an older one. The user's chain goes on.",
        prekeys, &[(5, 5, 1), (4, 5, 2)]).shim(),
    script!("key-chain.new-prekey", "KCH-09", "Ada sends a newer prekey. A new chain starts.",
        prekeys, &[(6, 6, 0), (6, 6, 1)]).shim(),
    script!("key-chain.waits", "KCH-10",
        "Without Ada's prekey, a timed text waits and the target sends its card.",
        prekeys, &[]).shim(),
    script!("key-chain.resealed", "KCH-11",
        "Ada changes her sealing key. The resealed text has the same ciphertext.", resealed).shim(),
    script!("key-chain.erased", "KCH-12", "Other texts at indices that were used are stale.",
        indices, (&[1, 0], &[0, 1])).managed(),
    script!("key-chain.too-far", "KCH-13",
        "A text that skips 16,385 indices is stale, and so is the rest of its chain.",
        indices, (&[0], &[SKIP_MAX + 2, 1])).managed(),
    script!("key-chain.duplicate", "KCH-14", "An opened text in a new envelope. DUPLICATE.",
        duplicate).managed(),
    script!("key-chain.reported", "KCH-15", "A text without a key is stored and reported as stale.",
        indices, (&[0], &[0])).managed(),
    script!("key-chain.stale-notice", "KCH-16",
        "Ada reports another slot, then the right one. Only that brings a new ciphertext.",
        stale_notice).shim(),
    script!("key-chain.older-program", "KCH-19",
        "Ada's card lacks feature bit 15. Her receipt has no capsule.", older_program).managed(),
    script!("key-chain.ordinary", "KCH-21", "With Ada's prekey, a text without a timer is chained.",
        ordinary).shim(),
    script!("key-chain.no-wait", "KCH-22",
        "Without Ada's prekey, a text without a timer arrives without a capsule.", no_wait).shim(),
    script!("key-chain.receipt", "KCH-26",
        "Ada sends a text without a capsule. Its receipt is in one.", receipt).managed(),
    script!("key-chain.card", "KCH-28", "The card that asks for Ada's prekey has no capsule.",
        prekeys, &[]).shim(),
    script!("key-chain.notice-again", "KCH-29",
        "Ada sends a stale notice twice in one envelope. STORED, then DUPLICATE.",
        notice_again).managed(),
    script!("key-chain.chains-16", "KCH-31",
        "Ada starts 16 chains. A second text in the first is confirmed.", old_chain).managed(),
    script!("key-chain.seeds-2000", "KCH-32",
        "A text at index 2,000 overtakes the one at index 0. Both are confirmed.",
        indices, (&[2000, 0], &[])).managed(),
];
