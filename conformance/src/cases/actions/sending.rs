//! The fields of the actions that the target sends (`spec/actions.md`, sections 3 and 4).

use serde_json::json;

use super::{Contact, about, act, start};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::stack::body::{deletion, kind};
use crate::stack::bytes::Reader;
use crate::stack::envelope::HOUR_MS;
use crate::stage::LinkOptions;
use crate::verdict::{CaseResult, check};

/// The user acts twice on a text, with the clock set back in between. The revision is at `offset`.
async fn revisions(ctx: &mut Ctx, (what, body_type, offset): (&str, u16, usize)) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = user.control.send(&ada.person, "first").await?;
    ada.receive_and_confirm(ctx, kind::TEXT).await?;
    let (field, mut found) = (if body_type == kind::EDIT { "text" } else { "emoji" }, Vec::new());
    for (value, behind) in [("👍", 0), ("🎉", HOUR_MS as i64)] {
        user.control.set_clock(ctx, -behind).await?;
        act(&mut user.control, what, id, json!({ field: value })).await?;
        let body = ada.receive_and_confirm(ctx, body_type).await?.opened.signed.body;
        found.push(Reader::new(&body[offset..]).u64().expect("the body was parsed"));
    }
    check(found[0] < found[1], || format!("the revisions are {found:?}"))
}

async fn caption(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    // Feature bits 0, 5 and 8.
    let mut ada = Contact::connect(ctx, 0, &[0x21, 0x01], LinkOptions::default()).await?;
    user.control.execute("file.send", json!({"identity": ada.identity(), "size": 9})).await?;
    let id = ada.receive_and_confirm(ctx, kind::FILE).await?.id();
    // The target may refuse the command.
    let _refused = user.control.request("edit", about(id, json!({"text": "a caption"}))).await?;
    ada.expect_none(ctx, "an edit of a caption", |found| {
        found.opened.signed.body_type == kind::EDIT
    })
    .await
}

async fn unconfirmed_deleted(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let id = user.control.send(&ada.person, "regretted").await?;
    let text = ada.receive(kind::TEXT).await?.opened.signed;
    act(&mut user.control, "delete", id, json!({"for_everyone": true})).await?;
    let found = ada.receive(kind::DELETION).await?.opened.signed.body;
    check(found == deletion(text.nonce, text.chain_id, text.counter), || {
        "the deletion lacks the text's nonce, chain_id or counter".to_owned()
    })
}

#[rustfmt::skip] // a table
pub(crate) const SCRIPTS: &[Script] = &[
    script!("action.edit-revision", "ACT-27",
        "The user edits a text twice, and the clock is set back in between. The revision grows.",
        revisions, ("edit", kind::EDIT, 16)).shim(),
    script!("action.reaction-revision", "ACT-27",
        "The user reacts twice, and the clock is set back in between. The revision grows.",
        revisions, ("react", kind::REACTION, 32)).shim(),
    script!("action.older-caption", "ACT-28",
        "The user edits a file's caption. Ada, whose card lacks feature bit 12, gets no edit.",
        caption).shim().needs(&["attachments"]),
    script!("action.deletion-sent", "ACT-29",
        "The user deletes an unconfirmed text for everyone. The deletion has its position.",
        unconfirmed_deleted).shim(),
];
