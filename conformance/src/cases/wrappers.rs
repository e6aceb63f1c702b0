//! Pool links and bundles (`spec/wrappers.md`).

mod bundles;
mod exchange;
mod peer;

use serde_json::json;

use super::{Script, script};
use crate::ctx::Ctx;
use crate::peer::{Deviation, InitiatorProgress};
use crate::people::Person;
use crate::stack::card::Card;
use crate::stack::crypto::hash;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::noise::version_list;
use crate::stack::{v1, wrapper};
use crate::stage::{self, LinkOptions, Receipt, Text};
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};
use peer::PoolPeer;

/// The target's contact card, and the read key in it.
struct Owner {
    card: Card,
    read_key: [u8; 32],
}

impl Owner {
    /// Links as Ada, who is absent afterwards.
    async fn meet(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (_, card) =
            stage::connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::default())
                .await?;
        Ok(Self { read_key: card.contact.as_ref().map_or([0; 32], |part| part.read_key), card })
    }

    /// Returns a text from Ada, and its wrapper without work.
    fn text(&self, ctx: &mut Ctx, hours: i64, padding: &[u8]) -> Result<(Text, Vec<u8>), Verdict> {
        let text = stage::text(ctx, &Person::contact(0), &self.card)?;
        let plain = [&wrapper::plain(wrapper::ENVELOPE, &text.parcel.bytes), padding].concat();
        Ok((text, self.wrap(ctx, hours, &plain)))
    }

    fn wrap(&self, ctx: &mut Ctx, hours: i64, plain: &[u8]) -> Vec<u8> {
        let expiry = (ctx.now() / HOUR_MS).saturating_add_signed(hours) as u32;
        wrapper::wrap(&self.read_key, &ctx.fresh.array(), expiry, plain)
    }
}

/// Returns true if a wrapper holds a receipt to Ada for this text.
fn confirms(bytes: &[u8], text: &Text) -> bool {
    let ada = Person::contact(0);
    let receipt = wrapper::open(&ada.read_key, bytes).ok().and_then(|(_, envelope)| {
        Receipt::read(
            &v1::Msg { envelope, ..Default::default() },
            &ada.sealing_key(),
            &ada.identity(),
        )
    });
    receipt.is_some_and(|receipt| receipt.confirms(&text.message_id))
}

async fn start(ctx: &mut Ctx) -> Result<(SpawnedTarget, Owner, PoolPeer), Verdict> {
    // With beacons, the targets of concurrent cases would share their pools.
    let target = ctx.own_target(&json!({"carry_for_everyone": true, "beacons": false})).await?;
    Ok((target, Owner::meet(ctx).await?, PoolPeer::dial(ctx).await?))
}

async fn anonymous(ctx: &mut Ctx) -> CaseResult {
    let (_target, owner, one) = start(ctx).await?;
    let other = PoolPeer::dial(ctx).await?;
    check(one.link.peer_list == version_list(&[1024]), || {
        "tags follow the version list".to_owned()
    })?;
    let [one, other] = [one, other].map(|peer| peer.link.auth.unwrap_or_default());
    let is_new = one.identity != other.identity && one.instance_id != other.instance_id;
    let is_hidden = one.identity != owner.card.identity && one.device_id != owner.card.device_id;
    check(is_new && is_hidden, || "the target can be recognised on a pool link".to_owned())
}

async fn refused(ctx: &mut Ctx, is_on: bool) -> CaseResult {
    let settings =
        if is_on { json!({"carry_for_everyone": true, "visibility": "nobody"}) } else { json!({}) };
    let (_target, eve) = (ctx.own_target(&settings).await?, Person::stranger(&mut ctx.fresh));
    let mut plan = ctx.plan(&eve);
    plan.deviation = Some(Deviation::Pool);
    check(!matches!(ctx.dial(&plan).await?, InitiatorProgress::Up(_)), || {
        "a pool link is up".to_owned()
    })
}

async fn other_frame(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, mut peer) = start(ctx).await?;
    peer.link.send(&Frame::Pull(v1::Pull {})).await;
    peer.expect_closed().await
}

async fn wrong_token(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, mut peer) = start(ctx).await?;
    peer.link
        .send(&Frame::PoolWant(v1::PoolWant { token: 7, ids: Vec::new(), summary: vec![0; 2048] }))
        .await;
    peer.expect_closed().await
}

async fn invalid(ctx: &mut Ctx, layout: u8) -> CaseResult {
    let (_target, owner, mut peer) = start(ctx).await?;
    let mut bytes = owner.wrap(ctx, 48, &[]);
    while layout == 1 && wrapper::work(&bytes) >= wrapper::WORK_MIN {
        bytes = owner.wrap(ctx, 48, &[]);
    }
    if layout != 1 {
        bytes[0] = layout;
        bytes = wrapper::mined(&bytes);
    }
    peer.hand_over(&bytes).await?;
    peer.expect_closed().await
}

/// The expiry is that many hours ahead. With padding, the text is followed by one without.
async fn delivered(ctx: &mut Ctx, hours: i64, padding: &[u8]) -> CaseResult {
    let (_target, owner, mut peer) = start(ctx).await?;
    let ignored = (!padding.is_empty()).then(|| owner.text(ctx, hours, padding)).transpose()?;
    let (text, bytes) = owner.text(ctx, hours, &[])?;
    let bytes = wrapper::mined(&bytes);
    for one in ignored.iter().map(|(_, bytes)| wrapper::mined(bytes)).chain([bytes.clone()]) {
        peer.hand_over(&one).await?;
    }
    let mut reader = PoolPeer::dial(ctx).await?;
    let pool = reader.fetch_until(|one| confirms(one, &text)).await?;
    let is_confirmed = |(text, _): &(Text, _)| pool.iter().any(|one| confirms(one, text));
    check(!ignored.iter().any(is_confirmed), || {
        "the text before the padding is confirmed".to_owned()
    })?;
    let is_kept = pool.contains(&bytes);
    check(is_kept == (1..=240).contains(&hours), || {
        format!("the text's wrapper is offered: {is_kept}")
    })
}

async fn own_card(ctx: &mut Ctx) -> CaseResult {
    let (_target, owner, mut peer) = start(ctx).await?;
    let card_of = |bytes: &[u8]| {
        wrapper::open(&owner.read_key, bytes).ok().filter(|(kind, _)| *kind == wrapper::CARD)
    };
    let pool = peer.fetch_until(|one| card_of(one).is_some()).await?;
    let is_smallest = |one: &Vec<u8>| {
        card_of(one).is_none_or(|(_, card)| {
            wrapper::SIZES.iter().find(|size| **size >= card.len() + 5 + wrapper::OVERHEAD)
                == Some(&one.len())
        })
    };
    check(pool.iter().all(is_smallest), || "the card's wrapper is larger than needed".to_owned())
}

async fn summary(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, mut peer) = start(ctx).await?;
    let pool = peer.fetch_until(|_| true).await?;
    let (id, mut other) = (wrapper::id(&pool[0]), PoolPeer::dial(ctx).await?);
    let (salt, summary) = (other.link.handshake_hash(), other.request().await?.summary);
    let (fingerprints, _) = summary.as_chunks::<8>();
    let empty = hash("pool-bucket", &[&salt[..32]]);
    // The target has only its two cards, which may share a bucket.
    let filled = fingerprints.iter().enumerate().filter(|(_, one)| one[..] != empty[..8]);
    let filled =
        Vec::from_iter(filled.map(|(bucket, one)| {
            (bucket, one[..] == hash("pool-bucket", &[&salt[..32], &id])[..8])
        }));
    let is_right = filled
        .iter()
        .any(|&(bucket, is_same)| bucket == usize::from(id[0]) && (is_same || filled.len() == 1));
    check(filled.len() <= 2 && is_right, || {
        format!("{} buckets are not empty, or a fingerprint is wrong", filled.len())
    })
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("pool.layout", "WRP-01", "A wrapper of layout 2, with enough work. The link is closed.",
        invalid, 2).managed(),
    script!("pool.own-card", "WRP-02",
        "The target's contact card is in its pool, in the smallest class.", own_card).managed(),
    script!("pool.padding", "WRP-03",
        "Two wrapped texts, the first with padding that is not zero. Only the second is confirmed.",
        delivered, 48, &[1]).managed(),
    script!("pool.delivered", "WRP-04",
        "Ada's text comes in a wrapper. The pool then offers a wrapped receipt for her.",
        delivered, 48, &[]).managed(),
    script!("bundle.foreign-card", "WRP-06",
        "Ada's newer card is wrapped under the target's key, then under hers. Only that counts.",
        bundles::foreign_card).shim(),
    script!("pool.anonymous", "WRP-10",
        "Two pool links. They have no tags, and identities of their own.", anonymous).managed(),
    script!("pool.other-frame", "WRP-11", "Pull on a pool link. The link is closed.",
        other_frame).managed(),
    script!("pool.switched-off", "WRP-12", "By default, no pool link comes up.",
        refused, false).managed(),
    script!("pool.invisible", "WRP-12", "With the visibility `nobody`, no pool link comes up.",
        refused, true).managed(),
    script!("pool.summary", "WRP-13", "The fingerprints of empty buckets, and of one with a card.",
        summary).managed(),
    script!("pool.wrong-token", "WRP-14", "A first PoolWant with a token. The link is closed.",
        wrong_token).managed(),
    script!("pool.no-work", "WRP-15", "A wrapper without enough work. The link is closed.",
        invalid, 1).managed(),
    script!("pool.expired", "WRP-16",
        "A text in an expired wrapper. It is confirmed, and the wrapper is not offered.",
        delivered, -2, &[]).managed(),
    script!("pool.too-early", "WRP-16",
        "A text in a wrapper that expires in 250 hours. It is confirmed, and not offered.",
        delivered, 250, &[]).managed(),
    script!("pool.passed-on", "WRP-21",
        "A text for the target. Its wrapper is offered on another link all the same.",
        delivered, 48, &[]).managed(),
    script!("bundle.other-name", "WRP-23",
        "A text in a file whose number has a leading zero. It is not confirmed.",
        bundles::exchange, "00", false).shim(),
    script!("bundle.others-kept", "WRP-24",
        "A text in a bundle. Its file is unchanged beside the one with the receipt.",
        bundles::exchange, "0", true).shim(),
    script!("bundle.damaged", "WRP-26",
        "A damaged wrapper precedes a text. The text is confirmed.",
        bundles::exchange, "0", true).shim(),
    script!("pool.own-work", "WRP-33", "The target's first wrapper has the least work.",
        exchange::own_work).managed(),
    script!("pool.read-key", "WRP-34",
        "The receipt for Ada's text is wrapped under the read key in her contact card.",
        delivered, 48, &[]).managed(),
    script!("pool.versions", "WRP-35",
        "The target lists only version 1024 on a pool link, and not on an ordinary link.",
        exchange::versions).managed(),
    script!("pool.pulls", "WRP-36",
        "The target requests an offered wrapper, and then nothing, with the last token.",
        exchange::pulls).managed(),
    script!("pool.unknown-id", "WRP-37",
        "A request for an unknown id is answered without a wrapper.",
        exchange::unknown_id).managed(),
    script!("pool.long-poll", "WRP-38", "A request for nothing is answered only with an offer.",
        exchange::long_poll).managed(),
    script!("pool.offered-later", "WRP-39",
        "Wrappers that arrive on other links are offered on a link that is open already.",
        exchange::long_poll).managed(),
    script!("bundle.written", "WRP-40",
        "The target's receipt is in a `messages` file, with the trailer of a bundle.",
        bundles::exchange, "0", true).shim(),
    script!("bundle.pool-no-work", "WRP-42",
        "A `pool` file has two texts from Ada, the first without work. Only the second is \
         confirmed.",
        bundles::pool_without_work).shim(),
];
