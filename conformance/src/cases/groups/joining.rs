//! Links to a group, and requests to join.

use data_encoding::BASE32_NOPAD;
use serde_json::json;

use super::{ADA, BEN, CYR, Group, PROMOTE, Person, REMOVE, member_card, person, receive_until};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::bytes::join;
use crate::stack::crypto::{hash, public, sign};
use crate::stack::group::{Item, JOIN_REQUEST};
use crate::verdict::{CaseResult, Verdict};

/// The place of the token in a link without relays.
const TOKEN: core::ops::Range<usize> = 130..142;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    Signature,
    Token,
    Removed,
    NotOpen,
}

pub(super) async fn token(group: &mut Group, is_open: bool) -> Result<Vec<u8>, Verdict> {
    let answer = group
        .user
        .control
        .execute("group.link", json!({"group": hex(&group.id), "open": is_open}))
        .await?;
    let letters =
        answer["link"].as_str().unwrap_or_default().trim_start_matches("mesh:").to_uppercase();
    let bytes = BASE32_NOPAD.decode(letters.as_bytes()).unwrap_or_default();
    bytes
        .get(TOKEN)
        .map(<[u8]>::to_vec)
        .ok_or_else(|| Verdict::Fail("the link is malformed".to_owned()))
}

pub(super) fn request(ctx: &mut Ctx, group: &Group, who: usize, token: &[u8]) -> Item {
    let (person, nonce) = (person(who), ctx.fresh.array::<16>());
    let proof = hash("join-proof", &[token, &group.id, &person.identity(), &nonce]);
    let head = join(&[&group.ada.card.identity, &nonce, &proof]);
    let signature = sign(&person.identity_seed, "sign/join-request", &[&group.id, &head]);
    (JOIN_REQUEST, join(&[&head, &signature, &member_card(ctx, who, 1, [0; 32]).1]))
}

/// Ada brings a request with a fault, and then a good one, to the user as an admin.
async fn not_admitted(ctx: &mut Ctx, fault: Fault) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let user = group.ada.card.identity;
    let promotion = group.control(ctx, ADA, PROMOTE, &user);
    group.send(ctx, &[promotion.item()]).await?;
    group.change(ctx, ADA, REMOVE, BEN).await?;
    let (mut secret, who) = (
        token(&mut group, fault != Fault::NotOpen).await?,
        if fault == Fault::Removed { BEN } else { CYR },
    );
    secret[0] ^= u8::from(fault == Fault::Token);
    let mut item = request(ctx, &group, who, &secret);
    item.1[112] ^= u8::from(fault == Fault::Signature);
    group.send(ctx, &[item]).await?;
    group.expect_role(who, None).await?;
    let secret = token(&mut group, true).await?;
    let item = request(ctx, &group, CYR, &secret);
    group.send(ctx, &[item]).await?;
    group.expect_role(CYR, Some("invited")).await
}

async fn link_layout(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let link = |layout| {
        let body = join(&[
            &[layout],
            &Person::contact(ADA).identity(),
            &public(&[1; 32]),
            &[0; 33],
            &[7; 44],
            &[0, 255, 255, 255],
        ]);
        let bytes = join(&[&body, &hash("invite-sum", &[&body])[..4]]);
        json!({"link": format!("mesh:{}", BASE32_NOPAD.encode(&bytes))})
    };
    group.user.control.expect_refusal("group.join", link(5)).await?;
    group.user.control.execute("group.join", link(4)).await?;
    receive_until(&mut group.ada, |item| item.0 == JOIN_REQUEST).await.map(drop)
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.link-layout", "GRP-24",
        "The user enters Ada's link with layout 5, and then 4. Only that sends her a request.",
        link_layout).shim(),
    script!("group.request-signature", "GRP-25",
        "A request to an open link has a wrong signature. Nobody is admitted.",
        not_admitted, Fault::Signature).shim(),
    script!("group.request-token", "GRP-26",
        "A request to an open link proves another token. Nobody is admitted.",
        not_admitted, Fault::Token).shim(),
    script!("group.request-removed", "GRP-27",
        "A removed person uses an open link. They are not admitted.",
        not_admitted, Fault::Removed).shim(),
    script!("group.request-approval", "GRP-27",
        "A request to a link that needs approval. Nobody is admitted.",
        not_admitted, Fault::NotOpen).shim(),
];
