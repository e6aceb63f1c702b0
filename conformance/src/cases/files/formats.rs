//! Invalid bodies, and frames about files that do not exist (`spec/attachments.md`).

use super::{CURRENT_PROGRAM, connect, expect_answer, expect_close, piece, unavailable, want};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::kind;
use crate::stack::file::{Manifest, PIECE_BYTES, Report, SIZE_MAX, code, want_data};
use crate::stack::frame::Frame;
use crate::stack::v1::RefusalReason;
use crate::stage::{LinkOptions, send_expect_refused, send_initial_frames};
use crate::verdict::CaseResult;

/// Checks that the first body is stored and confirmed, and that the second is refused.
async fn refused(ctx: &mut Ctx, body_type: u16, [valid, invalid]: [Vec<u8>; 2]) -> CaseResult {
    let mut ada = connect(ctx, 0, CURRENT_PROGRAM).await?;
    let control = ada.send(ctx, body_type, &valid).await?;
    ada.expect_receipt(&control).await?;
    let invalid = ada.write(ctx, body_type, &invalid)?;
    ada.link.note("the invalid body");
    send_expect_refused(&mut ada.link, &invalid.text.parcel, RefusalReason::Malformed).await?;
    ctx.still_serves().await
}

/// Encodes the manifest of an empty file after applying `change`.
fn manifest(change: impl FnOnce(&mut Manifest)) -> Vec<u8> {
    let mut manifest = Manifest::default();
    change(&mut manifest);
    manifest.bytes()
}

/// A recipient's report on a file that the target has not sent, which it confirms and discards.
fn report(code: u8, data: Vec<u8>) -> Vec<u8> {
    Report { file_id: [7; 32], revision: 1, code, data }.bytes()
}

async fn unknown_file(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect(ctx, 0, CURRENT_PROGRAM).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    // The second request fits only if the answer to the first has ended all of its pieces.
    for link in [&mut ada.link, &mut to_eve] {
        for file_id in [ctx.fresh.array(), ctx.fresh.array()] {
            link.send(&want(file_id, 0..128)).await;
            expect_answer(link, &unavailable(file_id)).await?;
        }
    }
    Ok(())
}

async fn closes(ctx: &mut Ctx, frame: Frame) -> CaseResult {
    let mut ada = connect(ctx, 0, CURRENT_PROGRAM).await?;
    ada.link.send(&frame).await;
    expect_close(ctx, &mut ada.link).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("file.name-not-utf8", "ATT-04", "A name that is not UTF-8. MALFORMED.",
        refused, kind::FILE, [b"fur", b"f\xfcr"].map(|name| manifest(|m| m.name = name.to_vec()))),
    script!("file.caption-4097", "ATT-04",
        "Captions of 4,096 and 4,097 bytes. STORED and MALFORMED.",
        refused, kind::FILE, [4096, 4097].map(|len| manifest(|m| m.caption = vec![b'x'; len]))),
    script!("file.inline-57345", "ATT-04",
        "Inline files of 57,344 and 57,345 bytes. STORED and MALFORMED.",
        refused, kind::FILE,
        [57_344, 57_345].map(|len| manifest(|m| (m.size, m.inline) = (len as u64, vec![1; len])))),
    script!("file.size-over", "ATT-05",
        "Files of 64 GiB and of one byte more. STORED and MALFORMED.",
        refused, kind::FILE,
        [(SIZE_MAX, 512), (SIZE_MAX + 1, 520)].map(|(size, pages)| {
            manifest(|m| (m.size, m.page_hashes) = (size, vec![[1; 32]; pages])) })),
    script!("file.inline-short", "ATT-06", "An inline file that lacks a byte. MALFORMED.",
        refused, kind::FILE,
        [5, 6].map(|size| manifest(|m| (m.size, m.inline) = (size, b"hello".to_vec())))),
    script!("file.pages-too-few", "ATT-06", "A file of 1 GiB with 7 pages instead of 8. MALFORMED.",
        refused, kind::FILE,
        [8, 7].map(|n| manifest(|m| (m.size, m.page_hashes) = (1 << 30, vec![[1; 32]; n])))),
    script!("file.report-data", "ATT-10", "A COMPLETE with data. MALFORMED.",
        refused, kind::FILE_REPORT, [vec![], vec![0]].map(|data| report(code::COMPLETE, data))),
    script!("file.ranges-overlap", "ATT-10",
        "WANTs with adjacent and with overlapping ranges. STORED and MALFORMED.",
        refused, kind::FILE_REPORT,
        [5, 4].map(|first| report(code::WANT, want_data(&[[0, 5], [first, 9]])))),
    script!("file.unknown", "ATT-18",
        "A contact and a stranger request files that do not exist. FileStop{UNAVAILABLE}.",
        unknown_file),
    script!("file.want-129", "LNK-39", "One request for 129 pieces. The link ends.",
        closes, want([7; 32], 0..129)),
    script!("file.piece-unrequested", "ATT-16", "A piece without a request. The link ends.",
        closes, piece([7; 32], 0, &vec![0; PIECE_BYTES])),
    script!("file.stop-unrequested", "ATT-16", "A FileStop without a request. The link ends.",
        closes, unavailable([7; 32])),
];
