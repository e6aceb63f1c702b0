//! The effect of reactions and edits on their targets, and actions that arrive first
//! (`spec/actions.md`, sections 2 and 3).

use serde_json::json;

use super::{CURRENT_PROGRAM, Contact, act, expect_shown, start};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::{deletion, edit, kind, reaction, reply};
use crate::stack::v1::RefusalReason;
use crate::stage::{LinkOptions, drain, send_expect_refused};
use crate::verdict::CaseResult;

const DAY_MS: u64 = 24 * 3_600_000;
/// The bytes of an edit that precede its text.
const EDIT_HEADER_BYTES: usize = 24;

async fn other_conversation(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let mut ben = Contact::connect(ctx, 1, CURRENT_PROGRAM, LinkOptions::default()).await?;
    let (stored, late) =
        (ada.send(ctx, kind::TEXT, b"hers").await?, ada.write(ctx, kind::TEXT, b"hers")?);
    for target in [&stored, &late] {
        ben.send(ctx, kind::REACTION, &reaction(target.id(), 9, "👎".as_bytes())).await?;
        ben.send(ctx, kind::EDIT, &edit(target.signed.nonce, 9, b"his")).await?;
        ben.send(ctx, kind::DELETION, &deletion(target.signed.nonce, [0; 8], 0)).await?;
    }
    ada.deliver(&late).await?;
    for target in [&stored, &late] {
        let unchanged = json!({"text": "hers", "edited": false, "their_reaction": null});
        expect_shown(&mut user.control, target.id(), unchanged).await?;
    }
    ada.send(ctx, kind::REACTION, &reaction(stored.id(), 1, "👍".as_bytes())).await?;
    expect_shown(&mut user.control, stored.id(), json!({"their_reaction": "👍"})).await
}

async fn other_author(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = user.control.send(&ada.person, "ours").await?;
    let nonce = ada.receive_and_confirm(ctx, kind::TEXT).await?.opened.signed.nonce;
    ada.send(ctx, kind::EDIT, &edit(nonce, 9, b"hers")).await?;
    ada.send(ctx, kind::DELETION, &deletion(nonce, [0; 8], 0)).await?;
    ada.send(ctx, kind::REACTION, &reaction(id, 1, "👍".as_bytes())).await?;
    let expected =
        json!({"text": "ours", "edited": false, "deleted": false, "their_reaction": "👍"});
    expect_shown(&mut user.control, id, expected).await
}

async fn confirmed_early(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Contact::ada(ctx).await?;
    let target = ada.write(ctx, kind::TEXT, b"late")?;
    for (body_type, bytes) in [
        (kind::REACTION, reaction(target.id(), 1, "👍".as_bytes())),
        (kind::EDIT, edit(target.signed.nonce, 1, b"new")),
        (kind::DELETION, deletion(target.signed.nonce, [0; 8], 0)),
    ] {
        let action = ada.send(ctx, body_type, &bytes).await?;
        ada.expect_receipt(&action).await?;
    }
    // Otherwise the actions would count against her quota in later runs.
    ada.deliver(&target).await
}

async fn applied_late(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let target = ada.write(ctx, kind::TEXT, b"old")?;
    ada.send(ctx, kind::EDIT, &edit(target.signed.nonce, 1, b"new")).await?;
    ada.send(ctx, kind::REACTION, &reaction(target.id(), 1, "👍".as_bytes())).await?;
    user.restart(ctx).await?;
    user.control.advance(ctx, 103 * DAY_MS).await?;
    let mut ada = Contact::ada(ctx).await?;
    ada.deliver(&ada.reseal(ctx, &target)?).await?;
    let expected = json!({"text": "new", "edited": true, "their_reaction": "👍"});
    expect_shown(&mut user.control, target.id(), expected).await
}

/// Fills Ada's quota with `count` waiting edits of `bytes` each.
async fn quota(ctx: &mut Ctx, count: u64, bytes: usize) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let mut ada = Contact::ada(ctx).await?;
    let stored = ada.send(ctx, kind::TEXT, b"stored").await?;
    let late = ada.write(ctx, kind::TEXT, b"late")?;
    let text = vec![b'x'; bytes - EDIT_HEADER_BYTES];
    for revision in 0..count {
        let nonce = if revision == 0 { late.signed.nonce } else { ctx.fresh.array() };
        ada.send(ctx, kind::EDIT, &edit(nonce, revision, &text)).await?;
        if revision % 256 == 0 {
            // Take the receipts, so that they do not pile up at the target. Each call sends one
            // malformed envelope, and LIM-08 allows only 8 on a link.
            drain(&mut ada.link).await?;
        }
    }
    let bytes = edit(ctx.fresh.array(), 1, b"");
    let excess = ada.write(ctx, kind::EDIT, &bytes)?;
    send_expect_refused(&mut ada.link, &excess.text.parcel, RefusalReason::Quota).await?;
    // The quota applies neither to an action whose target is there, nor to another contact.
    ada.send(ctx, kind::EDIT, &edit(stored.signed.nonce, 1, &text)).await?;
    let mut ben = Contact::connect(ctx, 1, CURRENT_PROGRAM, LinkOptions::default()).await?;
    ben.send(ctx, kind::EDIT, &bytes).await?;
    ada.deliver(&late).await?;
    ada.deliver(&excess).await
}

async fn edits(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let question = ada.send(ctx, kind::TEXT, b"?").await?.id();
    let target = ada.send(ctx, kind::REPLY, &reply(question, b"first")).await?;
    expect_shown(&mut user.control, target.id(), json!({"text": "first", "edited": false})).await?;
    for (revision, text, winner) in [
        (5, "m", "m"),
        (4, "z", "m"),
        (5, "a", "m"),
        (5, "ma", "ma"),
        // UTF-16 would sort these two the other way round.
        (5, "\u{10000}", "\u{10000}"),
        (5, "\u{ff21}", "\u{10000}"),
        (u64::MAX, "a", "a"),
    ] {
        ada.send(ctx, kind::EDIT, &edit(target.signed.nonce, revision, text.as_bytes())).await?;
        let expected = json!({"text": winner, "edited": true, "reply_to": hex(&question)});
        expect_shown(&mut user.control, target.id(), expected).await?;
    }
    Ok(())
}

async fn reactions(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let target = ada.send(ctx, kind::TEXT, b"hers").await?.id();
    act(&mut user.control, "react", target, json!({"emoji": "🎉"})).await?;
    for (revision, emoji, winner) in [
        (5, "👎", Some("👎")),
        (4, "😀", Some("👎")),
        (5, "👍", Some("👎")),
        (5, "😀", Some("😀")),
        (7, "", None),
        (6, "👍", None),
        (u64::MAX, "👍", Some("👍")),
    ] {
        ada.send(ctx, kind::REACTION, &reaction(target, revision, emoji.as_bytes())).await?;
        let expected = json!({"their_reaction": winner, "own_reaction": "🎉"});
        expect_shown(&mut user.control, target, expected).await?;
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("action.other-conversation", "ACT-05",
        "Ben reacts to, edits and deletes Ada's messages, before and after they arrive. They do \
         not change.",
        other_conversation).shim(),
    script!("action.other-author", "ACT-05",
        "Ada edits, deletes and reacts to a message of the user. Only the reaction is shown.",
        other_author).shim(),
    script!("action.early-confirmed", "ACT-06",
        "A reaction, an edit and a deletion before their target. Each is STORED and confirmed.",
        confirmed_early),
    script!("action.early-applied", "ACT-06",
        "An edit and a reaction, SIGKILL, and their target 103 days later. Both are shown.",
        applied_late).shim(),
    script!("action.waiting-1025", "ACT-07",
        "1,025 edits without targets. The last is refused with QUOTA until a target arrives.",
        quota, 1024, 32).managed().slow(),
    script!("action.waiting-bytes", "ACT-07",
        "4 MiB of edits without targets, and one more. It is refused with QUOTA until a target \
         arrives.",
        quota, 128, 32 * 1024).managed(),
    script!("action.edit-order", "ACT-08",
        "Edits with higher, lower and equal revisions. The greatest is shown, with a marker.",
        edits).shim(),
    script!("action.reaction-order", "ACT-09",
        "Reactions with higher, lower and equal revisions, and a removal. The greatest is shown \
         beside the user's own.",
        reactions).shim(),
];
