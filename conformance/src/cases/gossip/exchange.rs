//! The frames that a node has to send for its peer to make progress (`spec/gossip.md`, sections 3,
//! 4 and 6).

use serde_json::json;

use crate::cases::relaying::card_fetch::held_card_seq;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::session::{expect_card, hello};
use crate::stack::body::kind;
use crate::stack::crypto::public;
use crate::stack::frame::Frame;
use crate::stage::{
    LinkOptions, Parcel, connect_contact, connect_contact_with_card, on_link_end, pull,
    require_due, send_expect_stored, send_parcel, settle, text, text_changed, wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, check};

/// Waits for a frame that the target owes, and fails if it answers a later one instead.
async fn expect_due(link: &mut Link, missing: &str, is_due: impl Fn(&Frame) -> bool) -> CaseResult {
    let found = link.expect(|frame| is_due(frame).then_some(())).await;
    require_due(link, found.map_err(on_link_end(missing))).await
}

async fn both_mailboxes(ctx: &mut Ctx) -> CaseResult {
    let (mut link, card) =
        connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::quiet()).await?;
    let own = [0, 1].map(|kind| card.mailbox(kind).expect("a contact card has both"));
    expect_due(&mut link, "no Mailboxes with both mailboxes of the card", |frame| {
        let Frame::Mailboxes(frame) = frame else { return false };
        own.iter().all(|mailbox| frame.proofs.iter().any(|proof| proof.mailbox == mailbox))
    })
    .await
}

async fn speaks_first(ctx: &mut Ctx) -> CaseResult {
    let mut link = ctx.link(&Person::contact(1)).await?;
    expect_due(&mut link, "no Hello", |frame| matches!(frame, Frame::Hello(_))).await?;
    expect_due(&mut link, "no Pull", |frame| matches!(frame, Frame::Pull(_))).await
}

async fn card_after_hello(ctx: &mut Ctx) -> CaseResult {
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    link.send(&Frame::Hello(hello(&eve, ctx.now()))).await;
    let found = expect_card(&mut link, 0).await.map_err(on_link_end("no intro card"));
    require_due(&mut link, found).await.map(drop)
}

async fn pull_answered(ctx: &mut Ctx) -> CaseResult {
    let start = LinkOptions { pull: false, ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &Person::contact(2), &start).await?;
    for _ in 0..2 {
        pull(&mut link).await;
        expect_due(&mut link, "no Push", |frame| matches!(frame, Frame::Push(_))).await?;
        expect_due(&mut link, "no End", |frame| matches!(frame, Frame::End(_))).await?;
    }
    Ok(())
}

async fn sent_unasked(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    expect_due(&mut link, "no End", |frame| matches!(frame, Frame::End(_))).await?;
    let sent = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &sent.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &sent).await.map(drop)
}

async fn one_ack_each(ctx: &mut Ctx) -> CaseResult {
    let ben = Person::contact(1);
    let (mut link, card) = connect_contact_with_card(ctx, &ben, &LinkOptions::default()).await?;
    let junk = Parcel::of([&[9][..], &ctx.fresh.array::<32>()].concat(), [0; 32]);
    for parcel in [junk, text(ctx, &ben, &card)?.parcel] {
        let ack = send_parcel(&mut link, &parcel, 0).await;
        require_due(&mut link, ack).await?;
    }
    settle(&mut link).await?;
    let is_extra = link.skipped_frames.iter().any(|frame| matches!(frame, Frame::Ack(_)));
    check(!is_extra, || "a further Ack arrived".to_owned())
}

async fn card_kept(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let (ada, seq) = (Person::contact(0), ctx.now());
    let start = LinkOptions { card: Some(ada.card_bytes(1, seq)), ..LinkOptions::default() };
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &start).await?;
    let newer = ada.card_bytes(1, seq + 1);
    let sent = text_changed(ctx, &ada, &card, |draft| draft.set_unchained(kind::CARD, newer))?;
    send_expect_stored(&mut link, &sent.parcel, 0).await?;
    let held = held_card_seq(ctx, &ada).await?;
    check(held == seq + 1, || format!("the target holds the card {held} instead of {}", seq + 1))
}

async fn addressed(ctx: &mut Ctx) -> CaseResult {
    let cyr = Person::contact(2);
    let (mut link, card) = connect_contact_with_card(ctx, &cyr, &LinkOptions::default()).await?;
    let sent = text(ctx, &cyr, &card)?;
    send_expect_stored(&mut link, &sent.parcel, 0).await?;
    let receipt = wait_and_ack_receipt(&mut link, &cyr, &sent).await?;
    check(receipt.envelope.mailbox == public(&cyr.contact_seed), || {
        "the receipt is not for the contact mailbox".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("gossip.both-mailboxes", "GSP-56",
        "A contact's link. The target proves the intro mailbox and the contact mailbox.",
        both_mailboxes),
    script!("gossip.speaks-first", "GSP-57",
        "A contact sends nothing after its Auth. The target sends Hello and Pull.", speaks_first),
    script!("gossip.card-after-hello", "GSP-58",
        "A stranger sends only Hello. The target sends its intro card.", card_after_hello),
    script!("gossip.pull-answered", "GSP-59",
        "Two Pulls, one after the other. Each is answered with Push and End.", pull_answered),
    script!("gossip.sent-unasked", "GSP-60",
        "A text after the target's End. Its receipt arrives without another Pull.", sent_unasked),
    script!("gossip.one-ack-each", "GSP-61",
        "Bytes that are no envelope, then a text. Each gets one Ack, with the id of its bytes.",
        one_ack_each),
    script!("gossip.card-kept", "GSP-62",
        "A contact sends a newer card in a message. The target's next Hello names that card.",
        card_kept).managed(),
    script!("gossip.addressed", "SEA-58",
        "A contact proves both mailboxes and sends a text. The receipt is for the contact mailbox.",
        addressed),
];
