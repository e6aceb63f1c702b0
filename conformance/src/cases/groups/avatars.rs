//! The picture of a group (`spec/avatars.md`, section 3).

use super::{ADA, ADMIT, BEN, CYR, Group, SET, link, receive_until};
use crate::cases::avatars::{expect_shown, jpeg};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::kind;
use crate::stack::bytes::join;
use crate::stack::crypto::hash;
use crate::stack::group::{AVATAR, AVATAR_WANTED, packet, read_items};
use crate::verdict::CaseResult;

const FIELD: u8 = 4;

/// Ada names one picture and sends another, and the user is then shown the third.
async fn set(ctx: &mut Ctx, group: &mut Group, [named, sent, shown]: [&[u8]; 3]) -> CaseResult {
    let event = group.control(ctx, ADA, SET, &join(&[&[FIELD], &hash("group-avatar", &[named])]));
    group.send(ctx, &[event.item(), (AVATAR, sent.to_vec())]).await?;
    expect_shown(&mut group.user.control, &hex(&group.id), shown).await
}

async fn other_picture(ctx: &mut Ctx) -> CaseResult {
    let (mut group, [one, other, wide]) =
        (Group::joined(ctx).await?, [8, 7, 513].map(|side| jpeg(side, &[])));
    set(ctx, &mut group, [&one, &other, &[]]).await?;
    set(ctx, &mut group, [&wide, &wide, &[]]).await?;
    set(ctx, &mut group, [&one, &one, &one]).await
}

async fn members_only(ctx: &mut Ctx) -> CaseResult {
    let (mut group, picture) = (Group::joined(ctx).await?, jpeg(8, &[]));
    set(ctx, &mut group, [&picture; 3]).await?;
    group.change(ctx, ADA, ADMIT, CYR).await?;
    let wish = packet(&group.id, &[(AVATAR_WANTED, hash("group-avatar", &[&picture]).to_vec())]);
    let (mut ben, mut cyr) = (link(ctx, BEN).await?, link(ctx, CYR).await?);
    cyr.send(ctx, kind::GROUP, &wish).await?;
    ben.send(ctx, kind::GROUP, &wish).await?;
    receive_until(&mut ben, |item| *item == (AVATAR, picture.clone())).await?;
    cyr.expect_none(ctx, "the picture to an invitee", |found| {
        let signed = &found.opened.signed;
        signed.body_type == kind::GROUP
            && read_items(&signed.body).is_ok_and(|items| items.iter().any(|item| item.0 == AVATAR))
    })
    .await
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.avatar-invitee", "AVT-08",
        "A member and an invitee ask for the picture. Only the member gets it.",
        members_only).shim(),
    script!("group.avatar-other", "AVT-09",
        "Ada sends a picture with another hash, and one that is too wide. Neither is shown.",
        other_picture).shim(),
    script!("group.avatar-wanted", "AVT-13", "A member asks for the picture, and gets it.",
        members_only).shim(),
];
