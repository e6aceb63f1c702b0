//! Attachments (`spec/attachments.md`).
//!
//! This module has the fixtures. A case is `unsupported` for a target whose contact card lacks
//! feature bit 0.

pub mod formats;
pub mod fragments;
pub mod receiving;
pub mod sending;
pub(super) mod uploading;

use std::ops::Range;

use serde_json::json;

use super::fixtures::Contact;
use crate::control::{Control, ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::peer::{Link, LinkState};
use crate::stack::body::kind;
use crate::stack::file::Report;
use crate::stack::frame::Frame;
use crate::stack::v1::{self, FileStopReason};
use crate::stage::{LinkOptions, on_link_end, settle};
use crate::verdict::{CaseResult, Verdict, check};

/// Feature bits 0 (attachments), 5 (cancellation notices) and 8 (message actions).
const CURRENT_PROGRAM: &[u8] = &[0x21, 0x01];
/// The size of the files: one page and four chunks, the last of which is padded.
const SIZE: usize = 200_000;

/// Links as the contact with this number, whose card has these features.
async fn connect(ctx: &mut Ctx, number: usize, features: &[u8]) -> Result<Contact, Verdict> {
    Contact::with_features(ctx, number, features, LinkOptions::default(), 0).await
}

/// Starts a target with a control channel, and links Ada to it.
async fn start(ctx: &mut Ctx) -> Result<(ControlledTarget, Contact), Verdict> {
    let user = ctx.own_controlled_target(&json!({})).await?;
    Ok((user, connect(ctx, 0, CURRENT_PROGRAM).await?))
}

/// Sends a report, and waits until the target has applied it.
async fn report(
    ctx: &mut Ctx,
    from: &mut Contact,
    file_id: [u8; 32],
    (revision, code): (u64, u8),
) -> CaseResult {
    let report = Report { file_id, revision, code, data: Vec::new() };
    from.send(ctx, kind::FILE_REPORT, &report.bytes()).await?;
    settle(&mut from.link).await
}

pub(super) fn want(file_id: [u8; 32], pieces: Range<u32>) -> Frame {
    let (first, count) = (pieces.start, pieces.end - pieces.start);
    let file_id = file_id.to_vec();
    Frame::FileWant(v1::FileWant { file_id, first, count, ..Default::default() })
}

pub(super) fn piece(file_id: [u8; 32], index: u32, data: &[u8]) -> Frame {
    Frame::FilePiece(v1::FilePiece { file_id: file_id.to_vec(), index, data: data.to_vec() })
}

pub(super) fn unavailable(file_id: [u8; 32]) -> Frame {
    let reason = FileStopReason::Unavailable as i32;
    Frame::FileStop(v1::FileStop { file_id: file_id.to_vec(), reason })
}

/// Checks the target's next `FilePiece` or `FileStop`.
pub(super) async fn expect_answer(link: &mut Link, expected: &Frame) -> CaseResult {
    let is_answer = |frame: &Frame| matches!(frame, Frame::FilePiece(_) | Frame::FileStop(_));
    let found = link.expect(|frame| is_answer(frame).then(|| frame.clone())).await;
    let found = found.map_err(on_link_end("a FileWant is not answered"))?;
    let describe = |frame: &Frame| match frame {
        Frame::FilePiece(piece) => format!("piece {}", piece.index),
        other => format!("{other:?}"),
    };
    check(found == *expected, || match (describe(expected), describe(&found)) {
        (expected, found) if expected == found => format!("{found} has another id or content"),
        (expected, found) => format!("expected {expected}, got {found}"),
    })
}

/// Checks that the link ends, and that the target still serves others.
async fn expect_close(ctx: &mut Ctx, link: &mut Link) -> CaseResult {
    match link.probe_end().await {
        LinkState::Closed(_) => ctx.still_serves().await,
        LinkState::Unresponsive => Err(Verdict::Inconclusive("the link is silent".to_owned())),
        other => Err(Verdict::Fail(format!("expected the link to close, got {other:?}"))),
    }
}

/// Checks the state in which the user sees a message's file.
pub(super) async fn expect_state(
    control: &mut Control,
    id: [u8; 32],
    expected: &str,
) -> CaseResult {
    let file = control.execute("file", json!({"message_id": hex(&id)})).await?;
    check(file["state"] == expected, || format!("the file is {}, not {expected}", file["state"]))
}
