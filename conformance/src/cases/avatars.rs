//! The pictures of people (`spec/avatars.md`).

use data_encoding::BASE64;
use serde_json::json;

use super::fixtures::Contact;
use super::{Script, script};
use crate::control::Control;
use crate::ctx::Ctx;
use crate::stack::body::{Body, kind};
use crate::stack::bytes::join;
use crate::stack::v1::RefusalReason;
use crate::stage::{LinkOptions, send_expect_refused};
use crate::verdict::{CaseResult, Verdict, check};

/// Feature bits 5, 8 and 13 (avatars).
const WITH_AVATARS: &[u8] = &[0x20, 0x21];
const WITHOUT_AVATARS: &[u8] = &[0x20, 0x01];
const EXIF: &[u8] = b"\xff\xe1\0\x0aExif\0\0MM";

/// Returns a grey JPEG with one block of pixels, which states this side, after these segments.
pub(super) fn jpeg(side: u16, metadata: &[u8]) -> Vec<u8> {
    let side = side.to_be_bytes();
    // Each Huffman table has one code, for a difference of 0 and for the end of a block.
    let huffman = |class| join(&[&[0xff, 0xc4, 0, 20, class, 1], &[0; 16]]);
    join(&[
        &[0xff, 0xd8],
        metadata,
        &[0xff, 0xdb, 0, 67, 0],
        &[1; 64],
        &join(&[&[0xff, 0xc0, 0, 11, 8], &side, &side, &[1, 1, 0x11, 0]]),
        &huffman(0x00),
        &huffman(0x10),
        &[0xff, 0xda, 0, 8, 1, 1, 0, 0, 63, 0, 0x3f, 0xff, 0xd9],
    ])
}

/// Checks the picture that the user sees for a contact or a group.
pub(super) async fn expect_shown(
    control: &mut Control,
    identity: &str,
    picture: &[u8],
) -> CaseResult {
    let shown = control.execute("avatar", json!({ "identity": identity })).await?;
    check(shown["picture"] == BASE64.encode(picture), || {
        format!("expected a picture of {} bytes, got {shown}", picture.len())
    })
}

fn body(revision: u64, picture: &[u8]) -> Vec<u8> {
    join(&[&revision.to_be_bytes(), picture])
}

async fn link(ctx: &mut Ctx, number: usize, features: &[u8]) -> Result<Contact, Verdict> {
    Contact::with_features(ctx, number, features, LinkOptions::default(), 13).await
}

async fn too_long(ctx: &mut Ctx) -> CaseResult {
    let mut ada = link(ctx, 0, WITH_AVATARS).await?;
    let longest = ada.send(ctx, kind::AVATAR, &body(1, &[0; 12_288])).await?;
    ada.expect_receipt(&longest).await?;
    let invalid = ada.write(ctx, kind::AVATAR, &body(2, &[0; 12_289]))?;
    send_expect_refused(&mut ada.link, &invalid.text.parcel, RefusalReason::Malformed).await
}

/// Each step is a revision, the side of its picture, and that of the picture that is shown then.
async fn received(ctx: &mut Ctx, steps: &[(u64, u16, Option<u16>)]) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada = link(ctx, 0, WITH_AVATARS).await?;
    for (revision, side, shown) in steps {
        ada.send(ctx, kind::AVATAR, &body(*revision, &jpeg(*side, &[]))).await?;
        let shown = shown.map(|side| jpeg(side, &[])).unwrap_or_default();
        expect_shown(&mut user.control, &ada.identity(), &shown).await?;
    }
    Ok(())
}

async fn sent(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada = link(ctx, 0, WITH_AVATARS).await?;
    let mut ben = link(ctx, 1, WITHOUT_AVATARS).await?;
    user.control.execute("avatar.set", json!({"picture": BASE64.encode(&jpeg(8, EXIF))})).await?;
    let found = ada.receive(kind::AVATAR).await?.opened.body;
    // A target may encode the picture again.
    let is_stripped = matches!(&found, Body::Avatar { picture, .. }
        if picture.starts_with(&[0xff, 0xd8]) && !picture.windows(4).any(|part| part == b"Exif"));
    check(is_stripped, || format!("expected a JPEG without metadata, got {found:?}"))?;
    ben.expect_none(ctx, "an avatar to an older program", |found| {
        matches!(found.opened.body, Body::Avatar { .. })
    })
    .await
}

async fn own_revisions(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (mut ada, mut found) = (link(ctx, 0, WITH_AVATARS).await?, Vec::new());
    for (side, ahead) in [(8, 0), (7, -3_600_000)] {
        user.control.set_clock(ctx, ahead).await?;
        let picture = BASE64.encode(&jpeg(side, &[]));
        user.control.execute("avatar.set", json!({ "picture": picture })).await?;
        let body = ada.receive_and_confirm(ctx, kind::AVATAR).await?.opened.body;
        let Body::Avatar { revision, .. } = body else { unreachable!("it has that type") };
        found.push(revision);
    }
    check(found[0] < found[1], || format!("the revisions are {found:?}"))
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("avatar.too-long", "AVT-01", "A picture of 12,289 bytes. MALFORMED.", too_long),
    script!("avatar.stripped", "AVT-02",
        "The user chooses a picture with Exif data. Ada gets it without.", sent).shim(),
    script!("avatar.too-wide", "AVT-03",
        "Ada sends a picture, and then one of 513 pixels. None is shown.",
        received, &[(1, 8, Some(8)), (2, 513, None)]).shim(),
    script!("avatar.revisions", "AVT-04",
        "Ada sends revisions 5, 4, 5 and 6. Only the first and the last are shown.",
        received, &[(5, 8, Some(8)), (4, 7, Some(8)), (5, 6, Some(8)), (6, 5, Some(5))]).shim(),
    script!("avatar.older-program", "AVT-06",
        "The user chooses a picture. Ben, whose card lacks feature bit 13, does not get it.",
        sent).shim(),
    script!("avatar.own-revisions", "AVT-10",
        "The user chooses two pictures, and the clock is set back in between. The revision grows.",
        own_revisions).shim(),
];
