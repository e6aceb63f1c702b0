//! The events that a node writes, and unusual ones that it has to accept.

use serde_json::json;

use super::serving::write;
use super::{ADA, ADMIT, BEN, Group, JOIN, SET, link, person};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::{deletion, kind, timed};
use crate::stack::group::Event;
use crate::verdict::{CaseResult, check};

const UNKNOWN_OP: u8 = 95;
const UNKNOWN_CRITICAL_TYPE: u16 = 0x8fff;

/// Returns the heads that an event names.
pub(super) fn heads_of(event: &Event) -> &[[u8; 32]] {
    let Some((count, rest)) = event.signed.body.split_first() else { return &[] };
    rest.as_chunks().0.get(..usize::from(*count)).unwrap_or_default()
}

async fn own_heads(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let before = group.heads.clone();
    let one = group.control(ctx, ADA, SET, &[0]);
    group.heads = before;
    let (other, join) = (group.control(ctx, ADA, SET, &[0]), group.control(ctx, BEN, JOIN, &[]));
    group.send(ctx, &[one.item(), other.item(), join.item()]).await?;
    let (first, second) = (write(&mut group).await?, write(&mut group).await?);
    let heads = heads_of(&first);
    check(
        heads.len() == 2 && heads.contains(&one.hash()) && heads.contains(&other.hash()),
        || "the heads are not the two newest events that are no joins".to_owned(),
    )?;
    let (first, second) = (first.signed, second.signed);
    check((first.counter, second.counter) == (1, 2) && first.chain_id == second.chain_id, || {
        "the texts are not numbered 1 and 2 in one chain".to_owned()
    })
}

/// Each unusual event is in the past of the text, which is shown only if all were accepted.
async fn unusual_control(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let mut signed = group.control(ctx, ADA, SET, &[0]).signed;
    (signed.chain_id, signed.device_id, signed.sent_at) = ([1; 8], [0xfc; 8], u64::MAX);
    let with_chain = Event::sign(&person(ADA).identity_seed, signed);
    group.heads = vec![with_chain.hash(); 255];
    let repeated = group.control(ctx, ADA, SET, &[0]);
    group.heads.push(group.id);
    let with_ancestor = group.control(ctx, ADA, SET, &[0]);
    // These bytes encode a point of small order.
    let without_key = group.control(ctx, ADA, ADMIT, &[0; 32]);
    let events = [with_chain, repeated, with_ancestor, without_key];
    group.send(ctx, &events.map(|event| event.item())).await?;
    let text = group.say(ctx).await?;
    group.expect_shown(&text, true).await
}

async fn same_number(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let first = group.say(ctx).await?;
    group.counters[ADA] -= 1;
    let second = group.say(ctx).await?;
    group.expect_shown(&first, true).await?;
    group.expect_shown(&second, true).await
}

async fn owners_unknown_op(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    write(&mut group).await?;
    let unknown = group.control(ctx, ADA, UNKNOWN_OP, &[]);
    group.send(ctx, &[unknown.item()]).await?;
    let text = group.say(ctx).await?;
    group.expect_shown(&text, true).await?;
    let arguments = json!({"group": hex(&group.id), "text": "hello"});
    group.user.control.expect_refusal("group.send", arguments).await
}

async fn deleted(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.say(ctx).await?;
    for author in [BEN, ADA] {
        let body = deletion(text.signed.nonce, [0; 8], 0);
        let event = group.content(ctx, author, kind::DELETION, &body);
        group.send(ctx, &[event.item()]).await?;
        let shown = group.shown(&text).await?.unwrap_or_default();
        check((shown["deleted"] == true) == (author == ADA), || format!("the text is {shown}"))?;
    }
    Ok(())
}

async fn disappears(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.content(ctx, ADA, kind::TIMED, &timed(3600, kind::TEXT, b"hello"));
    group.send(ctx, &[text.item()]).await?;
    let control = &mut group.user.control;
    control.execute("read", json!({"message_id": hex(&text.signed.message_id())})).await?;
    control.advance(ctx, 3_660_000).await?;
    group.expect_shown(&text, false).await
}

async fn unknown_type(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let event = group.content(ctx, ADA, UNKNOWN_CRITICAL_TYPE, b"later");
    group.send(ctx, &[event.item()]).await?;
    group.expect_confirmed(ctx, &event, true).await?;
    let mut ben = link(ctx, BEN).await?;
    group.fetch(ctx, &mut ben, &event).await.map(drop)
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.own-heads", "GRP-80",
        "Two events cross, and a join follows. The user's texts name the two, and count from 1.",
        own_heads).shim(),
    script!("group.unusual-control", "GRP-81",
        "Control events with a chain, 255 heads, a redundant head and no valid key are accepted.",
        unusual_control).shim(),
    script!("group.same-number", "GRP-81",
        "Two texts have the same chain and number. Both are shown.",
        same_number).shim(),
    script!("group.owners-unknown-op", "GRP-82",
        "The owner signs an unknown operation. The user still reads, and cannot write.",
        owners_unknown_op).shim(),
    script!("group.deletion", "GRP-83",
        "Ben and then Ada send a deletion with the nonce of her text. Only hers deletes it.",
        deleted).shim(),
    script!("group.timed-disappears", "GRP-83",
        "The user reads a timed text of Ada's. It is gone after its seconds.",
        disappears).shim(),
    script!("group.unknown-type", "GRP-84",
        "Content of an unknown critical type is confirmed and passed on.",
        unknown_type).shim(),
];
