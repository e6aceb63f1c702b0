//! Time-based expiry at a relay (`spec/relay.md`, section 7).

use serde_json::json;

use tonic::Code;

use super::drops::put_result;
use super::kills::pull;
use super::{
    CaseResult, check, expect_code, expect_deposit, good_deposit, on_status, registered, stamped,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, pace};
use crate::stack::envelope::HOUR_MS;
use crate::stack::v1::{self, DepositRefusal, PutCardResult};

const DAY_MS: u64 = 24 * HOUR_MS;
/// Slightly more than the lifetime of the suite's envelopes.
const LIFETIME_MS: u64 = 3 * DAY_MS + HOUR_MS;
/// Lifetime of a registration (RLY-30).
const REGISTERED_MS: u64 = 60 * DAY_MS;

async fn expired(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    good_deposit(ctx, &mut client, &owner).await?;
    let held = operator.control.counter("bytes").await?;
    check(held > 0, || "the relay has stored an envelope but counts no bytes".to_owned())?;
    operator.control.advance(ctx, LIFETIME_MS - 2 * HOUR_MS).await?;
    let before = operator.control.counter("bytes").await?;
    check(before == held, || "the relay deletes an envelope before it expires".to_owned())?;
    operator.control.advance(ctx, DAY_MS + 3 * HOUR_MS).await?;
    let after = operator.control.counter("bytes").await?;
    check(after == 0, || format!("more than 24 h after expiry the relay still holds {after} bytes"))
}

async fn unregistered(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    registered(ctx).await?;
    let count = operator.control.counter("mailboxes").await?;
    check(count == 1, || format!("one mailbox is registered and {count} are counted"))?;
    operator.control.advance(ctx, REGISTERED_MS - DAY_MS).await?;
    let before = operator.control.counter("mailboxes").await?;
    check(before == 1, || "the relay deletes a mailbox before its registration ends".to_owned())?;
    operator.control.advance(ctx, 2 * DAY_MS).await?;
    let after = operator.control.counter("mailboxes").await?;
    check(after == 0, || "a day after its registration ended the mailbox still exists".to_owned())
}

/// An envelope is not fetched until shortly before it expires.
async fn kept(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    operator.control.advance(ctx, LIFETIME_MS - 2 * HOUR_MS).await?;
    let got = pull(ctx, &owner).await?.envelope().await.map_err(on_status("a stored envelope"))?;
    check(got.envelope == envelope.bytes(), || "a different envelope than was stored".to_owned())
}

/// A registration lapses while an envelope is stored, so the mailbox is still known.
async fn lapsed(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    operator.control.advance(ctx, REGISTERED_MS - DAY_MS).await?;
    good_deposit(ctx, &mut client, &owner).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    operator.control.advance(ctx, 2 * DAY_MS).await?;
    let (envelope, _) = owner.envelope(ctx.now(), &mut ctx.fresh);
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    expect_deposit(&mut client, stamped(&owner, &envelope), no_room).await?;
    put_result(&mut client, &owner, 6, PutCardResult::Unregistered).await?;
    // A new proof renews it.
    let _opened = pull(ctx, &owner).await?;
    expect_deposit(&mut client, stamped(&owner, &envelope), DepositResult::Stored).await?;
    put_result(&mut client, &owner, 6, PutCardResult::Stored).await
}

/// A mailbox is deleted and registered again; its sequence numbers continue.
async fn sequences(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    let mut seen = Vec::new();
    for _ in 0..2 {
        let mut pulling = pull(ctx, &owner).await?;
        good_deposit(ctx, &mut client, &owner).await?;
        let got = pulling.envelope().await.map_err(on_status("a live envelope"))?;
        seen.push((pulling.epoch.clone(), got.seq));
        pulling.ack(&pulling.epoch.clone(), got.seq).await;
        pulling.close().await.map_err(on_status("closing"))?;
        operator.control.advance(ctx, REGISTERED_MS + DAY_MS).await?;
    }
    check(seen[0].0 != seen[1].0 || seen[0].1 < seen[1].1, || {
        format!("sequence {} after {} in one epoch", seen[1].1, seen[0].1)
    })
}

/// An owner keeps fetching but never replaces the drop.
async fn old_drop(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({})).await?;
    let (mut client, owner) = registered(ctx).await?;
    put_result(&mut client, &owner, 5, PutCardResult::Stored).await?;
    let request = v1::GetCardRequest { mailbox: owner.mailbox().to_vec() };
    operator.control.advance(ctx, REGISTERED_MS - DAY_MS).await?;
    let _opened = pull(ctx, &owner).await?;
    pace(&client).await;
    client
        .calls
        .get_card(request.clone())
        .await
        .map_err(on_status("a drop that is 59 days old"))?;
    operator.control.advance(ctx, 2 * DAY_MS).await?;
    pace(&client).await;
    expect_code(client.calls.get_card(request).await, Code::NotFound)?;
    Client::connect(ctx).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-times.expired", "RLY-55",
        "An envelope, 25 h after it expired. The relay has freed all its bytes.", expired).shim(),
    script!("relay-times.unregistered", "RLY-57",
        "An empty mailbox, 61 days after its proof. The relay has deleted it.",
        unregistered).shim(),
    script!("relay-times.kept", "RLY-24",
        "An envelope that is first fetched an hour before it expires. It arrives.",
        kept).shim(),
    script!("relay-times.lapsed", "RLY-14",
        "A non-empty mailbox, 61 days after its proof. NO_ROOM; after a new proof, STORED.",
        lapsed).shim(),
    script!("relay-times.lapsed-drop", "RLY-48",
        "A drop for a mailbox 61 days after its proof. UNREGISTERED; after a new proof, STORED.",
        lapsed).shim(),
    script!("relay-times.sequences", "RLY-36",
        "A mailbox is deleted after 61 days and registered again. Its next sequence is higher.",
        sequences).shim(),
    script!("relay-times.old-drop", "RLY-51",
        "A drop 61 days after it was put, whose owner has connected since. NOT_FOUND.",
        old_drop).shim(),
];
