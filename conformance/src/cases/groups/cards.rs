//! Member cards, and the mailbox that they name.

use serde_json::json;

use super::delivery::{Status, full_status};
use super::{BEN, EVE, Group, link, link_eve, member_card, person, receive_until};
use crate::cases::relaying::RELAY_TIMEOUT;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::peer::Link;
use crate::stack::body::kind;
use crate::stack::card::Card;
use crate::stack::crypto::{keyed, label};
use crate::stack::frame::Frame;
use crate::stack::group::{CARD, Item, MemberAddress, ask, packet};
use crate::stage::{on_link_end, receipts, send_expect_stored, text_changed};
use crate::verdict::{CaseResult, Verdict, check};

const YEAR_MS: u64 = 365 * 24 * 3_600_000;

/// Returns the member card of the target's user.
async fn own_card(ctx: &mut Ctx, group: &mut Group) -> Result<MemberAddress, Verdict> {
    let user = group.ada.card.identity;
    let read = |item: &Item| MemberAddress::of(item).filter(|card| card.identity == user);
    group.send(ctx, &[ask()]).await?;
    let items = receive_until(&mut group.ada, |item| read(item).is_some()).await?;
    Ok(items.iter().find_map(read).expect("it ended the wait"))
}

/// Returns the card that the target shows to a stranger.
async fn intro_card(link: &mut Link) -> Result<Card, Verdict> {
    let found = link.expect(|frame| match frame {
        Frame::Card(frame) => Card::read(&frame.card).ok(),
        _ => None,
    });
    found.await.map_err(on_link_end("no intro card"))
}

fn proves(frame: &Frame, mailbox: &[u8; 32]) -> bool {
    matches!(frame, Frame::Mailboxes(all) if all.proofs.iter().any(|one| one.mailbox == mailbox))
}

async fn highest_seq(ctx: &mut Ctx) -> CaseResult {
    let (mut group, ahead) = (Group::joined(ctx).await?, ctx.now() + YEAR_MS);
    for seq in [ctx.now(), ahead, ahead - 1, u64::MAX] {
        group.send(ctx, &[member_card(ctx, BEN, seq, [0; 32])]).await?;
    }
    let listed = Status::of(&full_status(ctx, &mut group).await?).and_then(|one| one.seq_of(BEN));
    check(listed == Some(ahead), || format!("the card in use has seq {listed:?}, not {ahead}"))
}

async fn own_keys(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let member = own_card(ctx, &mut group).await?;
    let intro = intro_card(&mut *link_eve(ctx).await?).await?;
    let is_shared = |card: &Card| {
        card.sealing.iter().any(|key| key.public == member.key.public)
            || [0, 1].iter().any(|kind| card.mailbox(*kind) == Some(member.mailbox))
    };
    check(!is_shared(&intro) && !is_shared(&group.ada.card), || {
        "the member card has a key of another card".to_owned()
    })
}

async fn proved_to_contact(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let mailbox = own_card(ctx, &mut group).await?.mailbox;
    let cyr = link(ctx, super::CYR).await?;
    check(cyr.link.skipped_frames.iter().any(|frame| proves(frame, &mailbox)), || {
        "the member mailbox is not proved to a contact".to_owned()
    })
}

async fn hidden_from_member(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, EVE).await?;
    let mailbox = own_card(ctx, &mut group).await?.mailbox;
    let eve = link_eve(ctx).await?;
    check(!eve.skipped_frames.iter().any(|frame| proves(frame, &mailbox)), || {
        "the member mailbox is proved to somebody who is no contact".to_owned()
    })
}

async fn registered(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "own").await?;
    let mut group = Group::joined_with(ctx, &json!({"relays": [relay.setting()]})).await?;
    let MemberAddress { mailbox, read_key, .. } = own_card(ctx, &mut group).await?;
    let proof = relay.first("the member mailbox is not proved", RELAY_TIMEOUT, |call| match call {
        Call::Proof(proof) if proof.mailbox == mailbox => Some(proof.deposit_key.clone()),
        _ => None,
    });
    check(proof.await?.1 == keyed(&read_key, &[&label("member-deposit")]), || {
        "the proof lacks the deposit key of the member card".to_owned()
    })?;
    let put = relay.first("no member card is uploaded", RELAY_TIMEOUT, |call| match call {
        Call::PutCard(put) if put.mailbox == mailbox => Some(put.clone()),
        _ => None,
    });
    let (_, put) = put.await?;
    let opened = crate::stack::drop::open(&read_key, &mailbox, put.seq, &put.blob).ok();
    let card = opened.and_then(|bytes| MemberAddress::of(&(CARD, bytes)));
    check(card.is_some_and(|card| card.mailbox == mailbox), || {
        "the drop does not hold the member card".to_owned()
    })
}

async fn acknowledged(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (mut eve, body) = (link_eve(ctx).await?, packet(&[7; 32], &[ask()]));
    let to = intro_card(&mut eve).await?;
    let sealed = text_changed(ctx, &person(EVE), &to, |draft| {
        draft.set_unchained(kind::GROUP, body.clone());
    })?;
    send_expect_stored(&mut eve, &sealed.parcel, 0).await?;

    let ada = &mut group.ada;
    let id = ada.send(ctx, kind::GROUP, &body).await?.id();
    let marker = ada.send(ctx, kind::TEXT, b"marker").await?;
    ada.expect_receipt(&marker).await?;
    let others = receipts(&ada.link, &ada.person, &ada.person.sealing_key());
    check(!others.iter().any(|one| one.confirms(&id)), || "a packet gets a receipt".to_owned())
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.card-seq", "GRP-74",
        "Ada brings four cards of Ben's. The one that is a year ahead wins, and not 2^64 - 1.",
        highest_seq).shim(),
    script!("group.card-own-keys", "GRP-77",
        "The user's member card has no mailbox or sealing key of their other cards.",
        own_keys).shim(),
    script!("group.mailbox-proved", "GRP-75",
        "A contact outside the group links. The target proves its member mailbox.",
        proved_to_contact).shim(),
    script!("group.mailbox-hidden", "GRP-76",
        "A member who is no contact links. The target does not prove its member mailbox.",
        hidden_from_member).shim(),
    script!("relays.member-mailbox", "GRP-78",
        "The user joins a group. Their relay gets the mailbox, its deposit key and the card.",
        registered).shim(),
    script!("group.packet-acknowledged", "GRP-79",
        "A stranger and a contact send a packet about an unknown group. Both get only `STORED`.",
        acknowledged).shim(),
];
