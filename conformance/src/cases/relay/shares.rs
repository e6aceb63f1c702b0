//! Storage limits for new mailboxes and for each address (`spec/relay.md`, section 9).

use serde_json::json;
use tonic::Code;

use super::depositing::fill;
use super::kills::{pull, restart};
use super::{
    CaseResult, check, expect_code, expect_deposit, good_deposit, on_status, plain, registered,
};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, DepositResult, Owner, ProofDefect};
use crate::stack::envelope::HOUR_MS;
use crate::stack::v1::DepositRefusal;

const MIB: usize = 1 << 20;
const FULL: i32 = DepositRefusal::Full as i32;

/// Registers another owner from the same address.
async fn register_another(
    ctx: &mut Ctx,
    client: &mut Client,
) -> Result<Owner, crate::verdict::Verdict> {
    let owner = Owner::new(&mut ctx.fresh);
    let pulling = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    pulling
        .map_err(on_status("a valid proof"))?
        .close()
        .await
        .map_err(on_status("closing a Pull"))?;
    Ok(owner)
}

/// Fills a mailbox on its first day.
async fn young(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({ "mailbox_bytes": 64 * MIB })).await?;
    let (mut client, owner) = registered(ctx).await?;
    let (held, reason) = fill(ctx, &mut client, &owner, true).await?;
    check(reason == FULL, || format!("reason {reason}, not FULL"))?;
    // Seven eighths of an eighth.
    check(held <= 7 * MIB, || format!("{held} stamped bytes are held on the first day"))
}

/// Fills two mailboxes of one address, then deposits to one of another address.
async fn one_address(ctx: &mut Ctx) -> CaseResult {
    let settings = json!({ "mailbox_bytes": MIB, "total_bytes": 8 * MIB });
    let _target = ctx.own_target(&settings).await?;
    let (mut client, first) = registered(ctx).await?;
    let second = register_another(ctx, &mut client).await?;
    let (held, _) = fill(ctx, &mut client, &first, true).await?;
    let (more, reason) = fill(ctx, &mut client, &second, true).await?;
    check(reason == FULL, || format!("reason {reason}, not FULL"))?;
    check(held + more <= MIB, || format!("{held} and {more} bytes are held for one address"))?;
    // A depositor without a stamp must not learn the reason (RLY-19).
    let no_room = DepositResult::Refused(DepositRefusal::NoRoom as i32);
    let mut envelope = second.envelope(ctx.now(), &mut ctx.fresh).0;
    envelope.sealed.resize(1_136 + 65_536, 7);
    expect_deposit(&mut client, plain(&envelope), no_room).await?;
    let (mut other, owner) = registered(ctx).await?;
    good_deposit(ctx, &mut other, &owner).await
}

/// After a restart, no owner has connected yet.
async fn unknown_owners(ctx: &mut Ctx) -> CaseResult {
    let settings = json!({ "mailbox_bytes": 4 * MIB, "total_bytes": 4 * MIB });
    let mut target = ctx.own_target(&settings).await?;
    let (_, owner) = registered(ctx).await?;
    restart(&mut target).await?;
    let mut client = Client::connect(ctx).await?;
    let (held, reason) = fill(ctx, &mut client, &owner, true).await?;
    check(reason == FULL, || format!("reason {reason}, not FULL"))?;
    check(held <= 3 * MIB, || {
        format!("{held} of 4 MiB are held for an owner who has not connected")
    })?;
    let _opened = pull(ctx, &owner).await?;
    good_deposit(ctx, &mut client, &owner).await
}

/// Over two hours, one address registers its total allowance of mailboxes.
async fn mailboxes(ctx: &mut Ctx) -> CaseResult {
    let mut operator = ctx.own_controlled_target(&json!({ "mailboxes": 512 })).await?;
    let (mut client, _) = registered(ctx).await?;
    for _ in 1..64 {
        register_another(ctx, &mut client).await?;
    }
    operator.control.advance(ctx, 2 * HOUR_MS).await?;
    let owner = Owner::new(&mut ctx.fresh);
    let refused = client.pull(&owner, ProofDefect::None, &mut ctx.fresh).await;
    expect_code(refused, Code::ResourceExhausted)?;
    registered(ctx).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relay-sync.young", "RLY-78",
        "A quota of 64 MiB, filled on the mailbox's first day. FULL at 7 MiB.", young).managed(),
    script!("relay-sync.one-address", "RLY-79",
        "Two mailboxes from one address are filled. FULL at an eighth of the store; others are \
         served.", one_address).managed(),
    script!("relay-sync.unknown-owners", "RLY-80",
        "A mailbox whose owner has not connected since startup. FULL at three quarters of the \
         store, until the owner connects.", unknown_owners).managed(),
    script!("relay-times.mailboxes-of-one", "RLY-81",
        "A 65th mailbox from one address, of 512 in all, an hour later. RESOURCE_EXHAUSTED; \
         others are registered.", mailboxes).shim(),
];
