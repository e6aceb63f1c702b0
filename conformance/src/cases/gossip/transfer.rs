//! The transfer of the target's own envelopes to their recipient (`spec/gossip.md`, sections 4 and
//! 6). The cases in `carrying` observe the same rules with carried envelopes, which the Core lacks.

use serde_json::json;

use super::receipt_for;
use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{copies_received, receive_and_ack, send, wait_for_message};
use crate::stack::body::{ReceiptEntry, kind, receipt};
use crate::stack::frame::Frame;
use crate::stack::v1::AckResult;
use crate::stage::{
    LinkOptions, Parcel, answer, connect_contact, connect_contact_with_card, on_link_end,
    send_expecting, settle,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Returns a target that has a current card of Ada, who is not linked.
async fn target_with_card(ctx: &mut Ctx) -> Result<(ControlledTarget, Person), Verdict> {
    let (user, ada) = (ctx.own_controlled_target(&json!({})).await?, Person::contact(0));
    settle(&mut *connect_contact(ctx, &ada, &LinkOptions::quiet()).await?).await?;
    Ok((user, ada))
}

async fn plain(ctx: &mut Ctx) -> CaseResult {
    let (_, msg, _) = receipt_for(ctx, 0).await?;
    check(msg.ttl == 0 && msg.stamp.is_empty(), || {
        format!("ttl {} and a stamp of {} bytes to the recipient", msg.ttl, msg.stamp.len())
    })
}

async fn window(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada) = target_with_card(ctx).await?;
    for text in ["one", "two", "three"] {
        user.control.send(&ada, text).await?;
    }
    let start = LinkOptions { unacked_max: 1, ..LinkOptions::default() };
    let mut link = connect_contact(ctx, &ada, &start).await?;
    let envelope = |frame: &Frame| match frame {
        Frame::Msg(msg) => Some(Parcel::of(msg.envelope.clone(), [0; 32])),
        _ => None,
    };
    for _ in 0..3 {
        let next = link.expect(envelope).await.map_err(on_link_end("the next envelope"))?;
        settle(&mut link).await?;
        check(!link.skipped_frames.iter().any(|frame| envelope(frame).is_some()), || {
            "more than one envelope is unacknowledged".to_owned()
        })?;
        answer(&mut link, &next, AckResult::Stored).await;
    }
    Ok(())
}

async fn ack_of_another(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada) = target_with_card(ctx).await?;
    let id = user.control.send(&ada, "for Ada").await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let written = wait_for_message(&mut link, &ada, &id).await?.parcel();
    let mut to_ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::quiet()).await?;
    answer(&mut to_ben, &written, AckResult::Stored).await;
    settle(&mut to_ben).await?;
    let (state, _) = user.control.state(&id).await?;
    check(state == "queued", || format!("after an Ack on another link, it is shown as {state}"))?;
    answer(&mut link, &written, AckResult::Stored).await;
    user.control.wait_for_state(&id, "handed").await
}

async fn stored_once(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada) = target_with_card(ctx).await?;
    let id = user.control.send(&ada, "once").await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    receive_and_ack(&mut link, &ada, &id).await?;
    drop(link);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let marker = user.control.send(&ada, "later").await?;
    receive_and_ack(&mut link, &ada, &marker).await?;
    check(copies_received(&link, &ada, &id) == 0, || "a stored envelope is sent again".to_owned())
}

/// Uses a receipt, because a text is also recognised by its stored message (GSP-27).
async fn id_survives(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let body = receipt(&[ReceiptEntry { message_id: [7; 32], signed_hash: [7; 32], kind: 1 }]);
    let sent = send(ctx, &mut link, &ada, &card, kind::RECEIPT, body).await?;
    link.note("SIGKILL and restart");
    let started = target.restart().await;
    started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    send_expecting(&mut link, &sent.parcel, 0, AckResult::Duplicate).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("gossip.recipient-plain", "GSP-18",
        "A text. Its receipt arrives with ttl 0 and without a stamp.", plain),
    script!("gossip.window", "GSP-16",
        "Three messages for Ada, whose unacked_max is 1. Each waits for the Ack of the one before.",
        window).shim(),
    script!("gossip.ack-of-another", "GSP-15",
        "Ben acknowledges an envelope that was sent to Ada. It stays queued until she does.",
        ack_of_another).shim(),
    script!("gossip.stored-once", "GSP-20",
        "Ada stores a message and links again. A later message arrives, and the first does not.",
        stored_once).shim(),
    script!("gossip.kill-receipt", "GSP-33",
        "SIGKILL after a receipt is STORED. After the restart its envelope is a DUPLICATE.",
        id_survives).managed(),
];
