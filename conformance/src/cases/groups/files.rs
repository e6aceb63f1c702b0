//! Files in a group.

use serde_json::json;

use super::{ADA, BEN, CYR, Group, REMOVE, link, receive_until};
use crate::cases::files::{expect_answer, expect_state, piece, unavailable, want};
use crate::cases::{Script, script};
use crate::control::{Control, hex};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::stack::body::kind;
use crate::stack::bytes::join;
use crate::stack::file::{Manifest, Report, code, pattern};
use crate::stack::frame::Frame;
use crate::stack::group::{FILE_HERE, FILE_WANTED, packet};
use crate::stage::on_link_end;
use crate::verdict::{CaseResult, Verdict};

/// The id of a manifest's message, the id of its file, and the file's pieces.
pub(super) type Offer = ([u8; 32], [u8; 32], Vec<Vec<u8>>);

/// Sends the manifest of a file of this size.
pub(super) async fn offer(
    ctx: &mut Ctx,
    group: &mut Group,
    author: usize,
    size: usize,
) -> Result<Offer, Verdict> {
    let (manifest, pieces) = Manifest::with_pieces(ctx.fresh.array(), &pattern(size));
    let event = group.content(ctx, author, kind::FILE, &manifest.bytes());
    group.send(ctx, &[event.item()]).await?;
    Ok((event.signed.message_id(), manifest.file_id(), pieces))
}

/// Makes the user download a file, and serves it on its author's link.
pub(super) async fn download(user: &mut Control, link: &mut Link, offer: &Offer) -> CaseResult {
    let (id, file, pieces) = offer;
    user.execute("file.fetch", json!({"message_id": hex(id)})).await?;
    let mut sent = 0;
    while sent < pieces.len() {
        let asked = link.expect(|frame| match frame {
            Frame::FileWant(want) if want.file_id == file => Some(want.clone()),
            _ => None,
        });
        let asked = asked.await.map_err(on_link_end("the file is not requested"))?;
        for (index, data) in (0..).zip(pieces).skip(asked.first as usize).take(asked.count as usize)
        {
            link.send(&piece(*file, index, data)).await;
        }
        sent += asked.count.max(1) as usize;
    }
    Ok(())
}

async fn served_to_readers(ctx: &mut Ctx, is_removed: bool) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let offered = offer(ctx, &mut group, ADA, 1000).await?;
    download(&mut group.user.control, &mut group.ada.link, &offered).await?;
    let (id, file, pieces) = offered;
    let mut peer = link(ctx, BEN).await?;
    peer.send(ctx, kind::GROUP, &packet(&group.id, &[(FILE_WANTED, id.to_vec())])).await?;
    receive_until(&mut peer, |item| *item == (FILE_HERE, id.to_vec())).await?;
    peer.link.send(&want(file, 1..2)).await;
    expect_answer(&mut peer.link, &piece(file, 1, &pieces[1])).await?;
    if is_removed {
        group.change(ctx, ADA, REMOVE, BEN).await?;
    } else {
        group.add(ctx, CYR).await?;
        peer = link(ctx, CYR).await?;
    }
    peer.link.send(&want(file, 1..2)).await;
    expect_answer(&mut peer.link, &unavailable(file)).await
}

async fn foreign_report(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (id, file_id, _) = offer(ctx, &mut group, ADA, 1000).await?;
    let report = Report { file_id, revision: 1, code: code::CANCELLED, data: Vec::new() };
    for (author, counter, state) in [(BEN, 1, "other"), (ADA, 2, "cancelled")] {
        let event =
            group.sign(ctx, author, counter, kind::FILE_REPORT, &join(&[&id, &report.bytes()]));
        group.send(ctx, &[event.item()]).await?;
        expect_state(&mut group.user.control, id, state).await?;
    }
    Ok(())
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.file-newcomer", "GRP-20",
        "The target passes Ada's file on to Ben, but not to a later member.",
        served_to_readers, false).shim(),
    script!("group.file-removed", "GRP-20",
        "The target passes Ada's file on to Ben, until he is removed.",
        served_to_readers, true).shim(),
    script!("group.file-report", "GRP-21",
        "Ben cancels Ada's file, and then she does. Only that counts.",
        foreign_report).shim(),
];
