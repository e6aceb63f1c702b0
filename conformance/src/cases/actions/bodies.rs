//! Invalid bodies, and the bodies that the target writes (`spec/actions.md`, sections 1 and 6).

use serde_json::json;

use super::{Contact, Message, OLDER_PROGRAM, about, act, expect_body, start};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::stack::body::{Body, TIMER_SECONDS, edit, kind, reaction, reply, timed, timer};
use crate::stack::v1::RefusalReason;
use crate::stage::{LinkOptions, send_expect_refused};
use crate::verdict::{CaseResult, check};

const LONGEST_S: u32 = *TIMER_SECONDS.end();

/// Checks that a body is stored, and refused with a defect. `make` returns the valid and the
/// invalid body for a stored text, so that no action is left waiting for its target.
async fn refused(ctx: &mut Ctx, body_type: u16, make: fn(&Message) -> [Vec<u8>; 2]) -> CaseResult {
    let mut ada = Contact::ada(ctx).await?;
    let [valid, invalid] = make(&ada.send(ctx, kind::TEXT, b"the target").await?);
    let control = ada.send(ctx, body_type, &valid).await?;
    ada.expect_receipt(&control).await?;
    let invalid = ada.write(ctx, body_type, &invalid)?;
    expect_malformed(ctx, ada, &invalid).await
}

async fn expect_malformed(ctx: &mut Ctx, mut ada: Contact, invalid: &Message) -> CaseResult {
    ada.link.note("the invalid body");
    send_expect_refused(&mut ada.link, &invalid.text.parcel, RefusalReason::Malformed).await?;
    Contact::ada(ctx).await?.send(ctx, kind::TEXT, b"afterwards").await.map(drop)
}

async fn in_chain(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Contact::ada(ctx).await?;
    let target = ada.send(ctx, kind::TEXT, b"the target").await?;
    let bytes = edit(target.signed.nonce, 1, b"new");
    ada.send(ctx, kind::EDIT, &bytes).await?;
    let invalid = ada.write_changed(ctx, kind::EDIT, &bytes, |signed| signed.counter = 2)?;
    expect_malformed(ctx, ada, &invalid).await
}

async fn timed_unknown(ctx: &mut Ctx) -> CaseResult {
    let mut ada = Contact::ada(ctx).await?;
    let critical = ada.send(ctx, kind::TIMED, &timed(60, 0x8777, b"later")).await?;
    ada.expect_none(ctx, "a receipt for an unknown critical inner body", |found| {
        matches!(&found.opened.body, Body::Receipt(entries)
            if entries.iter().any(|entry| entry.message_id == critical.id()))
    })
    .await?;
    let plain = ada.send(ctx, kind::TIMED, &timed(60, 0x0777, b"later")).await?;
    ada.expect_receipt(&plain).await
}

/// The suite's stack does not open an action that has a position in a chain.
async fn written(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let target = ada.send(ctx, kind::TEXT, b"a question").await?.id();
    act(&mut user.control, "react", target, json!({"emoji": "👍"})).await?;
    let found = ada.receive(kind::REACTION).await?.opened.body;
    let fits = matches!(&found, Body::Reaction { target: id, emoji, .. }
        if *id == target && emoji == "👍");
    check(fits, || format!("the reaction is {found:?}"))?;

    act(&mut user.control, "reply", target, json!({"text": "an answer"})).await?;
    let answer = ada.receive(kind::REPLY).await?;
    expect_body(&answer, &Body::Reply { target, text: "an answer".to_owned() })?;
    let signed = &answer.opened.signed;
    check(signed.counter == 1, || format!("the first reply has the number {}", signed.counter))?;

    act(&mut user.control, "edit", answer.id(), json!({"text": "another"})).await?;
    let found = ada.receive(kind::EDIT).await?.opened.body;
    let fits = matches!(&found, Body::Edit { nonce, text, .. }
        if *nonce == signed.nonce && text == "another");
    check(fits, || format!("the edit is {found:?}"))?;

    act(&mut user.control, "delete", answer.id(), json!({"for_everyone": true})).await?;
    let expected = Body::Deletion { nonce: signed.nonce, chain_id: signed.chain_id, counter: 1 };
    expect_body(&ada.receive(kind::DELETION).await?, &expected)
}

async fn older_reply(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada = Contact::connect(ctx, 0, OLDER_PROGRAM, LinkOptions::default()).await?;
    let target = ada.send(ctx, kind::TEXT, b"a question").await?.id();
    act(&mut user.control, "reply", target, json!({"text": "an answer"})).await?;
    expect_body(&ada.receive(kind::TEXT).await?, &Body::Text("an answer".to_owned()))
}

async fn older_actions(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada = Contact::connect(ctx, 0, OLDER_PROGRAM, LinkOptions::default()).await?;
    let id = user.control.send(&ada.person, "ours").await?;
    ada.receive_and_confirm(ctx, kind::TEXT).await?;
    let requests = [
        ("react", about(id, json!({"emoji": "👍"}))),
        ("edit", about(id, json!({"text": "new"}))),
        ("delete", about(id, json!({"for_everyone": true}))),
        ("timer.set", json!({"identity": ada.identity(), "seconds": 60})),
    ];
    for (what, arguments) in requests.clone() {
        user.control.expect_refusal(what, arguments).await?;
    }
    ada.expect_none(ctx, "a body that her program does not know", |found| {
        found.opened.signed.body_type > kind::RESEND_REQUEST
    })
    .await?;
    // The same requests work after her upgrade.
    let _upgraded = Contact::ada(ctx).await?;
    for (what, arguments) in requests {
        user.control.execute(what, arguments).await?;
    }
    Ok(())
}

/// The cases of this module. A timer that they set is off, so that it affects no later case.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("action.reply-not-utf8", "ACT-01", "A reply that is not UTF-8. MALFORMED.",
        refused, kind::REPLY, |m| [reply(m.id(), b"fur"), reply(m.id(), b"f\xfcr")]),
    script!("action.emoji-not-utf8", "ACT-01", "An emoji without its last byte. MALFORMED.",
        refused, kind::REACTION,
        |m| [4, 3].map(|length| reaction(m.id(), 1, &"👍".as_bytes()[..length]))),
    script!("action.edit-not-utf8", "ACT-01", "An edit that is not UTF-8. MALFORMED.",
        refused, kind::EDIT, |m| [b"fur", b"f\xfcr"].map(|text| edit(m.signed.nonce, 1, text))),
    script!("action.emoji-65", "ACT-02", "Emoji of 64 and 65 bytes. STORED and MALFORMED.",
        refused, kind::REACTION,
        |m| [64, 65].map(|length| reaction(m.id(), 1, &vec![b'x'; length]))),
    script!("action.timed-29", "ACT-03", "Texts for 30 and 29 s. STORED and MALFORMED.",
        refused, kind::TIMED, |_| [30, 29].map(|seconds| timed(seconds, kind::TEXT, b"x"))),
    script!("action.timed-0", "ACT-03", "A text for 0 s. MALFORMED.",
        refused, kind::TIMED, |_| [30, 0].map(|seconds| timed(seconds, kind::TEXT, b"x"))),
    script!("action.timed-too-long", "ACT-03",
        "Texts for 4 weeks and for one second more. STORED and MALFORMED.",
        refused, kind::TIMED,
        |_| [LONGEST_S, LONGEST_S + 1].map(|seconds| timed(seconds, kind::TEXT, b"x"))),
    script!("action.change-29", "ACT-03", "A timer change to 29 s. MALFORMED.",
        refused, kind::TIMER_CHANGE, |_| [timer(1, 0), timer(1, 29)]),
    script!("action.state-too-long", "ACT-03", "A timer state of more than 4 weeks. MALFORMED.",
        refused, kind::TIMER_STATE, |_| [timer(1, 0), timer(1, LONGEST_S + 1)]),
    script!("action.timed-nested", "ACT-04", "A timed message in a timed message. MALFORMED.",
        refused, kind::TIMED,
        |_| { let once = timed(60, kind::TEXT, b"x");
              let twice = timed(60, kind::TIMED, &once);
              [once, twice] }),
    script!("action.timed-edit", "ACT-04", "An edit in a timed message. MALFORMED.",
        refused, kind::TIMED,
        |m| [timed(60, kind::REPLY, &reply(m.id(), b"x")),
             timed(60, kind::EDIT, &edit(m.signed.nonce, 1, b"x"))]),
    script!("action.timed-reply-cut", "ACT-04",
        "A timed reply whose id lacks a byte. MALFORMED.",
        refused, kind::TIMED,
        |m| [32, 31].map(|length| timed(60, kind::REPLY, &m.id()[..length]))),
    script!("action.deletion-trailing", "SEA-28", "A trailing byte after a deletion. MALFORMED.",
        refused, kind::DELETION, |m| [m.deletion(), [m.deletion(), vec![0]].concat()]),
    script!("action.edit-in-chain", "SEA-29", "An edit with a counter. MALFORMED.", in_chain),
    script!("action.timed-unknown", "SEA-37",
        "Timed messages with unknown inner types. Both are STORED, and the critical one has no \
         receipt.",
        timed_unknown),
    script!("action.sent-bodies", "SEA-14",
        "The user reacts, replies, edits and deletes. Each body names its target, and only the \
         reply has a position in the chain.",
        written).shim(),
    script!("action.older-reply", "ACT-20",
        "The user replies to Ada, whose card lacks feature bit 8. She gets a text.",
        older_reply).shim(),
    script!("action.older-refused", "ACT-20",
        "The user reacts, edits, deletes for everyone and sets a timer. All are refused until \
         Ada's card has feature bit 8.",
        older_actions).shim(),
];
