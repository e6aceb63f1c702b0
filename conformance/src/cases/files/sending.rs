//! The target as the sender of a file (`spec/attachments.md`, sections 1 to 4 and 6).

use serde_json::json;

use super::{
    CURRENT_PROGRAM, Contact, SIZE, connect, expect_answer, expect_close, expect_state, piece,
    report, start, unavailable, want,
};
use crate::cases::{Script, script};
use crate::control::{Control, hex};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::{Body, kind};
use crate::stack::file::{Manifest, code, pattern};
use crate::stack::frame::Frame;
use crate::stage::{LinkOptions, send_initial_frames};
use crate::verdict::{CaseResult, Verdict, check};

/// A file that the user has sent, and whose manifest its recipient has confirmed.
pub(super) struct SentFile {
    message_id: [u8; 32],
    file_key: [u8; 32],
    pub(super) file_id: [u8; 32],
    pieces: Vec<Vec<u8>>,
}

impl SentFile {
    pub(super) async fn send(
        ctx: &mut Ctx,
        user: &mut Control,
        to: &mut Contact,
    ) -> Result<Self, Verdict> {
        user.execute("file.send", json!({"identity": to.identity(), "size": SIZE})).await?;
        let message = to.receive_and_confirm(ctx, kind::FILE).await?;
        let Body::File(manifest) = &message.opened.body else { unreachable!("it has that type") };
        let (expected, pieces) = Manifest::with_pieces(manifest.file_key, &pattern(SIZE));
        let (file_key, file_id) = (manifest.file_key, manifest.file_id());
        check(file_id == expected.file_id(), || "the manifest's hashes are wrong".to_owned())?;
        Ok(Self { message_id: message.id(), file_key, file_id, pieces })
    }

    pub(super) fn piece(&self, index: u32) -> Frame {
        piece(self.file_id, index, &self.pieces[index as usize])
    }

    async fn cancel(&self, user: &mut Control) -> CaseResult {
        user.execute("file.cancel", json!({"message_id": hex(&self.message_id)})).await.map(drop)
    }
}

async fn fresh_key(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let first = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    let second = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    check(first.file_key != second.file_key, || "two files have the same key".to_owned())
}

async fn wanted_again(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    report(ctx, &mut ada, file.file_id, (1, code::DECLINED)).await?;
    let all = [1, 0, 0, 0, 0, 0, 0, 0, 5];
    let body = [&file.file_id[..], &2_u64.to_be_bytes(), &[code::WANT], &all].concat();
    ada.send(ctx, kind::FILE_REPORT, &body).await?;
    ada.link.send(&want(file.file_id, 0..1)).await;
    expect_answer(&mut ada.link, &file.piece(0)).await
}

async fn served(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let (file, unknown) = (SentFile::send(ctx, &mut user.control, &mut ada).await?, [7; 32]);
    for frame in [want(file.file_id, 2..5), want(unknown, 0..1), want(file.file_id, 0..2)] {
        ada.link.send(&frame).await;
    }
    let [page, a, b, c, d] = [0, 1, 2, 3, 4].map(|index| file.piece(index));
    for expected in [b, c, d, unavailable(unknown), page, a] {
        expect_answer(&mut ada.link, &expected).await?;
    }
    Ok(())
}

async fn not_theirs(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    let mut ben = connect(ctx, 1, CURRENT_PROGRAM).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut to_eve = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut to_eve, &eve, &LinkOptions::default()).await;
    for (link, expected) in [
        (&mut ben.link, unavailable(file.file_id)),
        (&mut to_eve, unavailable(file.file_id)),
        (&mut ada.link, file.piece(0)),
    ] {
        link.send(&want(file.file_id, 0..1)).await;
        expect_answer(link, &expected).await?;
    }
    Ok(())
}

async fn beyond_end(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    for (pieces, expected) in [
        (5..6, unavailable(file.file_id)),
        (4..6, unavailable(file.file_id)),
        (4..5, file.piece(4)),
    ] {
        ada.link.send(&want(file.file_id, pieces)).await;
        expect_answer(&mut ada.link, &expected).await?;
    }
    Ok(())
}

/// The answers would fill any socket buffer, so most of the pieces are still outstanding when the
/// last request is sent.
async fn too_many(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    for _ in 0..100 {
        ada.link.send(&want(file.file_id, 0..5)).await;
    }
    expect_close(ctx, &mut ada.link).await
}

async fn receipt_only(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    user.control.wait_for_state(&file.message_id, "delivered").await?;
    ada.link.send(&want(file.file_id, 0..5)).await;
    for index in 0..5 {
        expect_answer(&mut ada.link, &file.piece(index)).await?;
    }
    expect_state(&mut user.control, file.message_id, "other").await?;
    report(ctx, &mut ada, file.file_id, (1, code::COMPLETE)).await?;
    expect_state(&mut user.control, file.message_id, "complete").await
}

async fn report_order(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    let mut ben = connect(ctx, 1, CURRENT_PROGRAM).await?;
    report(ctx, &mut ben, file.file_id, (9, code::DECLINED)).await?;
    for state in [(8, code::OFFERED), (5, code::COMPLETE), (4, code::DECLINED)] {
        report(ctx, &mut ada, file.file_id, state).await?;
    }
    expect_state(&mut user.control, file.message_id, "complete").await
}

async fn older_program(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    SentFile::send(ctx, &mut user.control, &mut ada).await?.cancel(&mut user.control).await?;
    ada.receive(kind::FILE_REPORT).await?;
    let mut ben = connect(ctx, 1, &[]).await?;
    SentFile::send(ctx, &mut user.control, &mut ben).await?.cancel(&mut user.control).await?;
    ben.expect_none(ctx, "a report to a program that does not know it", |found| {
        found.opened.signed.body_type == kind::FILE_REPORT
    })
    .await
}

async fn hashes(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    SentFile::send(ctx, &mut user.control, &mut ada).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("file.fresh-key", "ATT-01",
        "The user sends the same content twice. The keys differ.", fresh_key).shim(),
    script!("file.served", "ATT-15",
        "Three requests, of which the second is for an unknown file. The answers are in order, and \
         the pieces match the manifest.",
        served).shim(),
    script!("file.not-theirs", "ATT-18",
        "Ben and a stranger request Ada's file. FileStop{UNAVAILABLE}, and Ada gets it.",
        not_theirs).shim(),
    script!("file.beyond-end", "ATT-18",
        "A request for the piece after the last. FileStop{UNAVAILABLE}.", beyond_end).shim(),
    script!("file.too-many", "ATT-17",
        "Requests for 500 pieces, without reading an answer. The link ends.", too_many).shim(),
    script!("file.receipt-only", "ATT-14",
        "Ada confirms the manifest and fetches all pieces. The file is complete only after her \
         COMPLETE.",
        receipt_only).shim(),
    script!("file.report-order", "ATT-11",
        "COMPLETE among an older report, and newer ones of the wrong role and of another contact. \
         The file is complete.",
        report_order).shim(),
    script!("file.older-program", "ATT-21",
        "The user withdraws files. Ada gets a report, and Ben, whose card lacks feature bit 0, \
         gets none.",
        older_program).shim(),
    script!("file.wanted-again", "ATT-27",
        "Ada declines a file and then reports WANT. The target serves it.",
        wanted_again).shim(),
    script!("file.hashes", "ATT-31",
        "The user sends a file of four chunks. The manifest has the hash of its page.",
        hashes).shim(),
    script!("file.pieces-sent", "ATT-35",
        "Ada requests the pieces of a file that was sent to her, and gets them all.",
        served).shim(),
];
