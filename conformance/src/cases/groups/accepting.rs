//! The events, cards and invitations that a node accepts.

use super::{ADA, ADMIT, BEN, CYR, DEMOTE, Group, HANDOVER, PROMOTE, REMOVE, link, member_card};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::kind;
use crate::stack::crypto::public;
use crate::stack::group::{STATEMENT, STATUS, packet};
use crate::stack::recovery::{Statement, recovery_hash};
use crate::stage::{send_parcel, text_changed};
use crate::verdict::{CaseResult, check};

async fn forged_card(ctx: &mut Ctx, from_end: usize) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (valid, mut forged) =
        (member_card(ctx, ADA, 1, [0; 32]), member_card(ctx, ADA, 2, [0; 32]));
    let at = forged.1.len() - from_end;
    forged.1[at] ^= 1;
    group.send(ctx, &[valid.clone(), forged]).await?;
    let (marker, mut ben) = (group.say(ctx).await?, link(ctx, BEN).await?);
    check(group.fetch(ctx, &mut ben, &marker).await?.contains(&valid), || {
        "the valid card is not passed on".to_owned()
    })
}

async fn odd_item(ctx: &mut Ctx, code: u8) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.text(ctx, ADA);
    group.send(ctx, &[(code, vec![4, 0, 0, 0, 0, 0, 0]), text.item()]).await?;
    group.expect_shown(&text, code != STATUS).await
}

async fn forged_event(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let mut text = group.text(ctx, BEN);
    for is_valid in [false, true] {
        text.signature[32] ^= 1;
        group.send(ctx, &[text.item()]).await?;
        group.expect_shown(&text, is_valid).await?;
    }
    Ok(())
}

async fn no_rank(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let before = group.heads.clone();
    group.change(ctx, BEN, HANDOVER, BEN).await?;
    group.expect_role(BEN, Some("member")).await?;
    group.heads = before;
    group.change(ctx, BEN, ADMIT, CYR).await?;
    group.expect_role(CYR, None).await
}

async fn two_handovers(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, CYR).await?;
    let before = group.heads.clone();
    group.change(ctx, ADA, HANDOVER, BEN).await?;
    group.heads = before;
    group.change(ctx, ADA, HANDOVER, CYR).await?;
    group.expect_role(BEN, Some("owner")).await
}

async fn voided_removal(ctx: &mut Ctx, op: u8, who: usize, role: &str) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, CYR).await?;
    let promotion = group.change(ctx, ADA, PROMOTE, BEN).await?;
    group.change(ctx, BEN, REMOVE, CYR).await?;
    group.expect_role(CYR, None).await?;
    group.heads = vec![promotion.hash()];
    group.change(ctx, ADA, op, who).await?;
    group.expect_role(CYR, Some(role)).await
}

async fn backdated(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.text(ctx, BEN);
    group.change(ctx, ADA, REMOVE, BEN).await?;
    link(ctx, BEN).await?.send(ctx, kind::GROUP, &packet(&group.id, &[text.item()])).await?;
    group.expect_shown(&text, false).await?;
    group.send(ctx, &[text.item()]).await?;
    group.expect_shown(&text, true).await
}

async fn outsider(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (text, marker) = (group.text(ctx, CYR), group.text(ctx, BEN));
    group.send(ctx, &[text.item(), marker.item()]).await?;
    group.expect_shown(&marker, true).await?;
    group.expect_shown(&text, false).await
}

async fn stranger_invites(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let (invitation, stranger) = (group.create(ctx), Person::stranger(&mut ctx.fresh));
    let sealed = text_changed(ctx, &stranger, &group.ada.card, |draft| {
        draft.set_unchained(kind::GROUP, packet(&group.id, &invitation))
    })?;
    send_parcel(&mut group.ada.link, &sealed.parcel, 0).await?;
    group.expect_role(ADA, None).await?;
    group.send(ctx, &invitation).await?;
    group.expect_role(ADA, Some("owner")).await
}

async fn revoked_key(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (right, wrong) = ([1; 32], [2; 32]);
    let card = member_card(ctx, BEN, 1, recovery_hash(&public(&right)));
    group.send(ctx, &[card]).await?;
    for seed in [wrong, right] {
        group
            .send(
                ctx,
                &[(
                    STATEMENT,
                    Statement::revocation(&seed, Person::contact(BEN).identity()).bytes(),
                )],
            )
            .await?;
        let text = group.text(ctx, BEN);
        group.send(ctx, &[text.item()]).await?;
        group.expect_shown(&text, seed == wrong).await?;
    }
    Ok(())
}

async fn many_invitations(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    for number in 1..=33 {
        let invitation = group.create(ctx);
        group.send(ctx, &invitation).await?;
        group.expect_role(ADA, (number <= 32).then_some("owner")).await?;
    }
    Ok(())
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.card-signature", "GRP-01",
        "A member card, and a newer one with a wrong signature. The first is passed on.",
        forged_card, 32).shim(),
    script!("group.card-ownership", "GRP-01",
        "A member card, and a newer one that its mailbox has not signed. The first is passed on.",
        forged_card, 96).shim(),
    script!("group.unknown-item", "GRP-02",
        "A packet with an unknown item and a text. The text is shown.",
        odd_item, 200).shim(),
    script!("group.status-kind", "GRP-02",
        "A packet with a status of an unknown kind and a text. The text is not shown.",
        odd_item, STATUS).shim(),
    script!("group.event-signature", "GRP-03",
        "Ada passes on a text of Ben's. It is shown only with his signature.",
        forged_event).shim(),
    script!("group.no-rank", "GRP-04",
        "A plain member takes the group over and admits a person. Neither has an effect.",
        no_rank).shim(),
    script!("group.two-handovers", "GRP-05",
        "The owner hands the group over twice on the same past. The first handover stays.",
        two_handovers).shim(),
    script!("group.concurrent-demotion", "GRP-06",
        "An admin removes a member while being demoted. The removal is undone.",
        voided_removal, DEMOTE, BEN, "member").shim(),
    script!("group.concurrent-promotion", "GRP-06",
        "An admin removes a member who is being promoted. The removal is undone.",
        voided_removal, PROMOTE, CYR, "admin").shim(),
    script!("group.backdated", "GRP-09",
        "A removed member's text on an earlier past. It is shown only if a member brings it.",
        backdated).shim(),
    script!("group.outsider", "GRP-09",
        "Ada passes on a text of somebody who was never admitted. It is not shown.",
        outsider).shim(),
    script!("group.stranger-invites", "GRP-10",
        "An invitation from a stranger, and then from a contact. Only the second is shown.",
        stranger_invites).shim(),
    script!("group.revoked-key", "GRP-16",
        "Ben's key is revoked with a wrong recovery key, then his own. Only then are his texts \
         refused.",
        revoked_key).shim(),
    script!("group.invitations-33", "GRP-19",
        "Invitations to 33 groups. The last is ignored.",
        many_invitations).shim(),
];
