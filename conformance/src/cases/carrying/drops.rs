//! The card drops that a node holds for its contacts (`spec/carrying.md`, section 8).

use serde_json::json;

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::stack::card::Card;
use crate::stack::frame::Frame;
use crate::stack::v1;
use crate::stage::{
    LinkOptions, connect_contact, connect_contact_with_card, send_initial_frames, settle,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Ends a case as unsupported unless the target's card announces drops.
pub(crate) fn require_drops(card: &Card) -> CaseResult {
    match card.features.get(1) {
        Some(byte) if byte & 4 != 0 => Ok(()),
        _ => Err(Verdict::Unsupported("the target's card lacks feature bit 10".to_owned())),
    }
}

/// Links two contacts.
async fn pair(ctx: &mut Ctx) -> Result<[Box<Link>; 2], Verdict> {
    let options = LinkOptions::default();
    let (owner, card) = connect_contact_with_card(ctx, &Person::contact(0), &options).await?;
    require_drops(&card)?;
    Ok([owner, connect_contact(ctx, &Person::contact(1), &options).await?])
}

/// Hands over a drop with random content, which a holder cannot check.
async fn put(ctx: &mut Ctx, owner: &mut Link) -> Result<v1::DropFound, Verdict> {
    let token = ctx.fresh.array::<32>().to_vec();
    let drop = v1::DropFound { blob: token.repeat(64), signature: token.repeat(2), token, seq: 7 };
    owner.send(&Frame::DropPut(v1::DropPut { drops: vec![drop.clone()] })).await;
    settle(owner).await?;
    Ok(drop)
}

async fn is_found(reader: &mut Link, drop: &v1::DropFound) -> Result<bool, Verdict> {
    reader.skipped_frames.clear();
    reader.send(&Frame::DropWant(v1::DropWant { tokens: vec![drop.token.clone()] })).await;
    settle(reader).await?;
    Ok(reader.skipped_frames.contains(&Frame::DropFound(drop.clone())))
}

async fn found(ctx: &mut Ctx) -> CaseResult {
    let [mut owner, mut reader] = pair(ctx).await?;
    let drop = put(ctx, &mut owner).await?;
    check(is_found(&mut reader, &drop).await?, || "the drop is not returned".to_owned())
}

async fn replaced(ctx: &mut Ctx) -> CaseResult {
    let [mut owner, mut reader] = pair(ctx).await?;
    let (old, new) = (put(ctx, &mut owner).await?, put(ctx, &mut owner).await?);
    check(is_found(&mut reader, &new).await?, || "the drop is not returned".to_owned())?;
    check(!is_found(&mut reader, &old).await?, || "a replaced drop is returned".to_owned())
}

async fn strangers(ctx: &mut Ctx) -> CaseResult {
    let [mut owner, mut reader] = pair(ctx).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut stranger = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut stranger, &eve, &LinkOptions::default()).await;
    let (held, planted) = (put(ctx, &mut owner).await?, put(ctx, &mut stranger).await?);
    check(is_found(&mut reader, &held).await?, || "the drop is not returned".to_owned())?;
    check(!is_found(&mut stranger, &held).await?, || "a stranger is answered".to_owned())?;
    check(!is_found(&mut reader, &planted).await?, || "a stranger's drop is held".to_owned())
}

async fn rate(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let [mut owner, mut reader] = pair(ctx).await?;
    let drop = put(ctx, &mut owner).await?;
    check(is_found(&mut reader, &drop).await?, || "the drop is not returned".to_owned())?;
    reader
        .send(&Frame::DropWant(v1::DropWant { tokens: (0..64).map(|n| vec![n; 32]).collect() }))
        .await;
    check(!is_found(&mut reader, &drop).await?, || "the 66th query is answered".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("carry.drop-found", "CAR-52",
        "A contact hands over a card drop, and another asks for its token. It is returned.", found),
    script!("carry.drop-replaced", "CAR-42",
        "A contact hands over a card drop, and then another. Only the second is returned.",
        replaced),
    script!("carry.drop-stranger", "CAR-40",
        "A stranger hands over a card drop and asks for a contact's. Both frames are ignored.",
        strangers),
    script!("carry.drop-rate", "CAR-43",
        "A contact asks for 66 card drops in a row. The last query gets no answer.", rate)
    .managed(),
];
