//! A whole invitation in each direction, checked item by item with the suite's own stack.

use serde_json::json;

use super::{ADA, ADMIT, BEN, CYR, Group, JOIN, PROMOTE, SET, member_card, person, receive_until};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::StackError;
use crate::stack::body::kind;
use crate::stack::group::formats::{MemberCard, ParsedEvent};
use crate::stack::group::membership::History;
use crate::stack::group::{CARD, EVENT, Event, Item, read_items};
use crate::verdict::{CaseResult, Verdict, check};

fn invalid(error: StackError) -> Verdict {
    Verdict::Fail(format!("the target sends an invalid item: {error}"))
}

fn is_card_of((code, bytes): &Item, identity: &[u8; 32]) -> bool {
    *code == CARD && MemberCard::read(bytes).is_ok_and(|card| card.identity == *identity)
}

/// Receives packets, unless these items already have the one that is wanted.
async fn complete(
    group: &mut Group,
    items: &mut Vec<Item>,
    is_wanted: impl Fn(&Item) -> bool,
) -> CaseResult {
    if !items.iter().any(&is_wanted) {
        items.extend(receive_until(&mut group.ada, is_wanted).await?);
    }
    Ok(())
}

async fn received(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let (user, [create, _]) = (group.ada.card.identity, group.create(ctx));
    let [ada, ben, cyr] = [ADA, BEN, CYR].map(|who| person(who).identity());
    group.heads = vec![group.id];
    let steps: [(usize, u8, &[u8]); 6] = [
        (ADA, ADMIT, &ben),
        (BEN, JOIN, &[]),
        (ADA, PROMOTE, &ben),
        (BEN, ADMIT, &cyr),
        (BEN, SET, b"\x01Walkers"),
        (ADA, ADMIT, &user),
    ];
    let events =
        steps.map(|(author, op, arguments)| group.control(ctx, author, op, arguments).item());
    let cards = [ADA, BEN].map(|who| member_card(ctx, who, 1, [0; 32]));
    group.send(ctx, &[&[create][..], &events, &cards].concat()).await?;
    for role in ["invited", "member"] {
        let expected =
            json!({hex(&ada): "owner", hex(&ben): "admin", hex(&cyr): "invited", hex(&user): role});
        let found = group.roles().await?;
        check(found == expected, || format!("expected the roles {expected}, got {found}"))?;
        if role == "invited" {
            group.accept().await?;
        }
    }
    let is_own = |item: &Item| Event::of(item).is_some_and(|event| event.signed.sender == user);
    let mut items = receive_until(&mut group.ada, is_own).await?;
    complete(&mut group, &mut items, |item| is_card_of(item, &user)).await?;
    let join = items.iter().find(|item| is_own(item)).expect("it ended the wait");
    let join = ParsedEvent::read(&join.1).map_err(invalid)?;
    check(join.op == Some(JOIN) && join.group() == group.id && join.heads == group.heads, || {
        "the user's first event is no join on the newest event".to_owned()
    })?;
    let text = group.text(ctx, BEN);
    group.send(ctx, &[text.item()]).await?;
    group.expect_shown(&text, true).await
}

async fn sent(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let (user, ada) = (group.ada.card.identity, person(ADA).identity());
    group.user.control.execute_for("group.create", &group.ada.person).await?;
    let first = group.ada.receive(kind::GROUP).await?.opened.signed.body;
    let mut items = read_items(&first).map_err(invalid)?;
    group.id = *first.first_chunk().expect("a packet begins with its group");
    let admit = [&[ADMIT][..], &ada].concat();
    let admits = |item: &Item| Event::of(item).is_some_and(|one| one.signed.body.ends_with(&admit));
    complete(&mut group, &mut items, admits).await?;
    complete(&mut group, &mut items, |item| is_card_of(item, &user)).await?;

    let (mut history, mut hashes) = (History::default(), Vec::new());
    for (_, bytes) in items.iter().filter(|item| item.0 == EVENT) {
        let event = ParsedEvent::read(bytes).map_err(invalid)?;
        check(event.group() == group.id, || "an event belongs to another group".to_owned())?;
        if !hashes.contains(&event.hash) {
            hashes.push(event.hash);
            history.accept(event).map_err(invalid)?;
        }
    }
    check(history.inviter_of(&ada) == Some(user), || "the events do not invite Ada".to_owned())?;
    group.expect_role(ADA, Some("invited")).await?;
    group.heads = hashes.split_off(hashes.len() - 1);
    let join = group.control(ctx, ADA, JOIN, &[]);
    group.send(ctx, &[join.item(), member_card(ctx, ADA, 1, [0; 32])]).await?;
    group.expect_role(ADA, Some("member")).await
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group-example.invitation-received", "GRP-86",
        "An invitation with seven events and two cards. The user sees every role, and accepts \
         with a valid join and member card.",
        received).shim(),
    script!("group-example.invitation-sent", "GRP-85",
        "The user invites Ada. She gets valid events that admit her, each after its past, and \
         the user's member card. Her join makes her a member.",
        sent).shim(),
];
