//! Telling people that they are admitted, have joined or are removed.

use serde_json::json;

use super::events::heads_of;
use super::{
    ADA, ADMIT, BEN, CREATE, Contact, Group, JOIN, PROMOTE, REMOVE, link, person, receive_until,
};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::kind;
use crate::stack::bytes::join;
use crate::stack::group::{Event, Item, MemberAddress, packet};
use crate::verdict::CaseResult;

/// A test for one expected item.
type Expected<'a> = &'a dyn Fn(&Item) -> bool;

/// Returns true for a control event of this author that starts with this op and these arguments.
fn is_control(item: &Item, author: &[u8; 32], start: &[u8]) -> bool {
    Event::of(item).is_some_and(|event| {
        let operation = event.signed.body.get(1 + 32 * heads_of(&event).len()..);
        (event.signed.body_type, &event.signed.sender) == (kind::GROUP, author)
            && operation.is_some_and(|bytes| bytes.starts_with(start))
    })
}

pub(super) fn is_card_of(item: &Item, issuer: &[u8; 32]) -> bool {
    MemberAddress::of(item).is_some_and(|card| card.identity == *issuer)
}

/// Waits for all of these items, in any order and any number of packets.
async fn receive_all(reader: &mut Contact, expected: &[Expected<'_>]) -> CaseResult {
    let mut items = Vec::new();
    for is_it in expected {
        if !items.iter().any(is_it) {
            items.extend(receive_until(reader, is_it).await?);
        }
    }
    Ok(())
}

async fn invitation(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let (user, admit) = (group.ada.card.identity, join(&[&[ADMIT], &person(ADA).identity()]));
    group.user.control.execute_for("group.create", &group.ada.person).await?;
    let expected: [Expected<'_>; 3] = [
        &|item| is_control(item, &user, &[CREATE]),
        &|item| is_control(item, &user, &admit),
        &|item| is_card_of(item, &user),
    ];
    receive_all(&mut group.ada, &expected).await
}

async fn joining(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let (user, invitation) = (group.ada.card.identity, group.create(ctx));
    group.send(ctx, &invitation).await?;
    group.add(ctx, BEN).await?;
    let mut ben = link(ctx, BEN).await?;
    group.accept().await?;
    let expected: [Expected<'_>; 2] =
        [&|item| is_control(item, &user, &[JOIN]), &|item| is_card_of(item, &user)];
    receive_all(&mut group.ada, &expected).await?;
    receive_all(&mut ben, &expected).await
}

async fn remover_tells(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let user = group.ada.card.identity;
    let promotion = group.control(ctx, ADA, PROMOTE, &user);
    group.send(ctx, &[promotion.item()]).await?;
    let arguments = json!({"group": hex(&group.id), "identity": hex(&person(BEN).identity())});
    let mut ben = link(ctx, BEN).await?;
    group.user.control.execute("group.remove", arguments).await?;
    let expected: [Expected<'_>; 2] =
        [&|item| is_control(item, &user, &[REMOVE]), &|item| *item == promotion.item()];
    receive_all(&mut ben, &expected).await
}

async fn member_tells(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (text, removal) = (group.text(ctx, BEN), group.change(ctx, ADA, REMOVE, BEN).await?);
    let mut ben = link(ctx, BEN).await?;
    ben.send(ctx, kind::GROUP, &packet(&group.id, &[text.item()])).await?;
    receive_until(&mut ben, |item| *item == removal.item()).await.map(drop)
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.invitation", "GRP-85",
        "The user invites Ada to a new group. She gets the create, the admit and the user's card.",
        invitation).shim(),
    script!("group.joining", "GRP-86",
        "The user accepts an invitation. The inviter and another member get the join and the card.",
        joining).shim(),
    script!("group.remover-tells", "GRP-87",
        "The user removes Ben, who sends nothing. He gets the removal with its past.",
        remover_tells).shim(),
    script!("group.member-tells", "GRP-88",
        "Ada has removed Ben, who then sends a text. The target answers with the removal.",
        member_tells).shim(),
];
