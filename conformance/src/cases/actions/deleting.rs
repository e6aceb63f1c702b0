//! Deleted messages, and resend requests that meet them (`spec/actions.md`, section 4).

use serde_json::json;

use super::{CURRENT_PROGRAM, Contact, act, expect_body, expect_shown, shown, start};
use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::received::{ReceivedMessage, receive_and_ack};
use crate::stack::body::{Body, deletion, edit, kind, reaction, receipt};
use crate::stack::v1::AckResult;
use crate::stage::{LinkOptions, drain, send_expecting};
use crate::verdict::{CaseResult, Verdict, check};

const MINUTE_MS: u64 = 60_000;

async fn any_order(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    for order in [[0, 1, 2, 3], [0, 3, 1, 2], [3, 0, 1, 2], [1, 2, 3, 0], [3, 2, 1, 0]] {
        let target = ada.write(ctx, kind::TEXT, b"regretted")?;
        let (id, nonce) = (target.id(), target.signed.nonce);
        let deletion = ada.write(ctx, kind::DELETION, &target.deletion())?;
        let messages = [
            target,
            ada.write(ctx, kind::EDIT, &edit(nonce, u64::MAX, b"edited"))?,
            ada.write(ctx, kind::REACTION, &reaction(id, u64::MAX, "👍".as_bytes()))?,
            deletion,
        ];
        for at in order {
            ada.deliver(&messages[at]).await?;
        }
        let marker = json!({"deleted": true, "text": null, "their_reaction": null});
        expect_shown(&mut user.control, id, marker).await?;
    }
    Ok(())
}

async fn fills_gap(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let chain_id: [u8; 8] = ctx.fresh.array();
    for counter in [1, 4] {
        let text = ada.write_changed(ctx, kind::TEXT, b"hers", |signed| {
            (signed.chain_id, signed.counter) = (chain_id, counter);
        })?;
        ada.deliver(&text).await?;
    }
    // The second deletion would replace the chain, and its gap, if its counter counted.
    for (chain_id, counter) in [(chain_id, 2), (ctx.fresh.array(), 0)] {
        let bytes = deletion(ctx.fresh.array(), chain_id, counter);
        ada.send(ctx, kind::DELETION, &bytes).await?;
    }
    user.control.advance(ctx, MINUTE_MS + 1000).await?;
    let missing = user.control.missing(&ada.person).await?;
    check(missing == 1, || format!("1 is missing, {missing} are shown"))
}

/// The user edits and deletes a message while Ada fetches nothing.
async fn undelivered(ctx: &mut Ctx, for_everyone: bool) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let away = Contact::connect(ctx, 0, CURRENT_PROGRAM, LinkOptions::quiet()).await?;
    let id = user.control.send(&away.person, "regretted").await?;
    act(&mut user.control, "edit", id, json!({"text": "regretted too"})).await?;
    act(&mut user.control, "delete", id, json!({"for_everyone": for_everyone})).await?;
    let kept = user.control.send(&away.person, "kept").await?;
    drop(away);
    let mut ada = Contact::ada(ctx).await?;
    receive_and_ack(&mut ada.link, &ada.person, &kept).await?;
    if for_everyone {
        ada.receive(kind::DELETION).await?;
    }
    ada.expect_none(ctx, "a deleted message or its edit", |found| {
        found.id() == id || found.opened.signed.body_type == kind::EDIT
    })
    .await
}

/// Delivers two texts and an edit of the first, deletes the first on this device, and has Ada
/// request everything again. Returns the first text.
async fn request_deleted(
    ctx: &mut Ctx,
    user: &mut ControlledTarget,
    ada: &mut Contact,
) -> Result<ReceivedMessage, Verdict> {
    let id = user.control.send(&ada.person, "regretted").await?;
    let deleted = ada.receive_and_confirm(ctx, kind::TEXT).await?;
    act(&mut user.control, "edit", id, json!({"text": "regretted too"})).await?;
    ada.receive_and_confirm(ctx, kind::EDIT).await?;
    let kept = user.control.send(&ada.person, "kept").await?;
    ada.receive_and_confirm(ctx, kind::TEXT).await?;
    act(&mut user.control, "delete", id, json!({})).await?;
    ada.request_resend(ctx, 1).await?;
    receive_and_ack(&mut ada.link, &ada.person, &kept).await?;
    Ok(deleted)
}

async fn not_resent(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = request_deleted(ctx, &mut user, &mut ada).await?.id();
    ada.expect_none(ctx, "a deleted message or its edit", |found| {
        found.id() == id || found.opened.signed.body_type == kind::EDIT
    })
    .await
}

async fn named_in_notice(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let chain_id = request_deleted(ctx, &mut user, &mut ada).await?.opened.signed.chain_id;
    let expected = Body::Cancellation { chain_id, counters: vec![1] };
    expect_body(&ada.receive(kind::CANCELLATION).await?, &expected)
}

async fn stays_deleted(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let text = ada.send(ctx, kind::TEXT, b"unwanted").await?;
    ada.expect_receipt(&text).await?;
    act(&mut user.control, "delete", text.id(), json!({})).await?;
    user.restart(ctx).await?;
    // A duplicate gets a receipt only after 10 min (DLV-09).
    user.control.advance(ctx, 11 * MINUTE_MS).await?;
    let mut ada = Contact::ada(ctx).await?;
    drain(&mut ada.link).await?;
    let again = ada.reseal(ctx, &text)?;
    send_expecting(&mut ada.link, &again.text.parcel, 0, AckResult::Duplicate).await?;
    ada.expect_receipt(&again).await?;
    let found = shown(&mut user.control, text.id()).await?;
    check(found.is_none(), || "a deleted message is shown again".to_owned())
}

async fn actions_resent(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = user.control.send(&ada.person, "regretted").await?;
    let nonce = ada.receive_and_confirm(ctx, kind::TEXT).await?.opened.signed.nonce;
    act(&mut user.control, "delete", id, json!({"for_everyone": true})).await?;
    ada.receive_and_confirm(ctx, kind::DELETION).await?;
    // Her backup has the text, but not its deletion.
    ada.request_resend(ctx, 2).await?;
    let found = ada.receive(kind::DELETION).await?.opened.body;
    check(matches!(found, Body::Deletion { nonce: named, .. } if named == nonce), || {
        "the resent deletion names another message".to_owned()
    })
}

async fn overtaken_receipt(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = user.control.send(&ada.person, "lost with her store").await?;
    let entry = ada.receive(kind::TEXT).await?.confirmation();
    let stale = ada.write_changed(ctx, kind::RECEIPT, &receipt(&[entry]), |signed| {
        signed.sent_at -= 1000;
    })?;
    ada.request_resend(ctx, 1).await?;
    // Whatever answers the request itself is not the copy that this case waits for.
    let marker = ada.send(ctx, kind::TEXT, b"marker").await?;
    ada.expect_receipt(&marker).await?;
    drain(&mut ada.link).await?;
    ada.deliver(&stale).await?;
    receive_and_ack(&mut ada.link, &ada.person, &id).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("action.deletion-wins", "ACT-10",
        "A text, an edit, a reaction and a deletion in five orders. Only a marker is shown.",
        any_order).shim(),
    script!("action.deletion-counted", "ACT-11",
        "Numbers 1 and 4 of a chain, and deletions with the counters 2 and 0. One is missing.",
        fills_gap).shim(),
    script!("action.undelivered-deleted", "ACT-12",
        "The user edits an undelivered text and deletes it on this device. Ada gets neither.",
        undelivered, false).shim(),
    script!("action.undelivered-revoked", "ACT-12",
        "The user edits an undelivered text and deletes it for everyone. Ada gets only the \
         deletion.",
        undelivered, true).shim(),
    script!("action.deleted-not-resent", "ACT-12",
        "Ada requests two texts, one of them edited and deleted. Only the other is resent.",
        not_resent).shim(),
    script!("action.deleted-again", "ACT-13",
        "A text that the user has deleted, in a new envelope after SIGKILL. DUPLICATE with a \
         receipt, and it is not shown.",
        stays_deleted).shim(),
    script!("action.deleted-cancelled", "ACT-14",
        "Ada requests a text that the user has deleted. A cancellation notice names it.",
        named_in_notice).shim(),
    script!("action.deletion-resent", "ACT-15",
        "Ada confirms a deletion and then sends an open-ended resend request. It is resent.",
        actions_resent).shim(),
    script!("action.receipt-overtaken", "DLV-42",
        "An open-ended resend request, then a receipt that is older. Its message is resent.",
        overtaken_receipt).shim(),
];
