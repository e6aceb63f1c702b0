//! The target as the recipient of a file (`spec/attachments.md`, sections 1, 3 and 4).

use serde_json::json;

use super::{Contact, SIZE, expect_close, expect_state, piece, report, start};
use crate::cases::{Script, script};
use crate::control::{Control, hex};
use crate::ctx::Ctx;
use crate::peer::ReadError;
use crate::received::ReceivedMessage;
use crate::stack::body::{Body, kind};
use crate::stack::file::{Manifest, code, pattern};
use crate::stack::frame::Frame;
use crate::stack::v1::FileWant;
use crate::stage::on_link_end;
use crate::verdict::{CaseResult, Verdict, check};

/// A case ends after this many requests, which are far more than a download needs.
const REQUESTS_MAX: usize = 64;

/// A file that Ada has sent.
pub(super) struct Offer {
    message_id: [u8; 32],
    pub(super) file_id: [u8; 32],
    pub(super) pieces: Vec<Vec<u8>>,
}

impl Offer {
    /// Sends a manifest, and makes the user download its file.
    pub(super) async fn send(
        ctx: &mut Ctx,
        user: &mut Control,
        ada: &mut Contact,
    ) -> Result<Self, Verdict> {
        let (manifest, pieces) = Manifest::with_pieces(ctx.fresh.array(), &pattern(SIZE));
        let message_id = ada.send(ctx, kind::FILE, &manifest.bytes()).await?.id();
        let offer = Self { message_id, file_id: manifest.file_id(), pieces };
        offer.fetch(user).await?;
        Ok(offer)
    }

    async fn fetch(&self, user: &mut Control) -> CaseResult {
        user.execute("file.fetch", json!({"message_id": hex(&self.message_id)})).await.map(drop)
    }

    /// Returns the target's next request, or `None` once it reports COMPLETE.
    pub(super) async fn next_want(&self, ada: &mut Contact) -> Result<Option<FileWant>, ReadError> {
        let (key, me) = (ada.person.sealing_key(), ada.person.identity());
        let pick = |frame: &Frame| match frame {
            Frame::FileWant(want) => Some(Some(want.clone())),
            Frame::Msg(msg) => match ReceivedMessage::read(msg, &key, &me)?.opened.body {
                Body::FileReport(report) if report.file_id == self.file_id => {
                    (report.code == code::COMPLETE).then_some(None)
                }
                _ => None,
            },
            _ => None,
        };
        ada.link.expect(pick).await
    }

    /// Answers requests until COMPLETE. The first copy of piece `damaged` has a wrong last byte.
    async fn serve(
        &self,
        user: &mut Control,
        ada: &mut Contact,
        mut damaged: Option<u32>,
    ) -> CaseResult {
        let mut is_sent = vec![false; self.pieces.len()];
        for _ in 0..REQUESTS_MAX {
            let mut want = self.next_want(ada).await;
            if want == Err(ReadError::TimedOut) {
                // A target need not try again by itself.
                self.fetch(user).await?;
                want = self.next_want(ada).await;
            }
            let Some(want) = want.map_err(on_link_end("neither a request nor COMPLETE"))? else {
                let missing = is_sent.iter().position(|is_sent| !is_sent);
                return missing.map_or(Ok(()), |index| {
                    Err(Verdict::Fail(format!("COMPLETE without a correct piece {index}")))
                });
            };
            let exists = (want.first + want.count) as usize <= self.pieces.len();
            check(want.file_id == self.file_id && exists, || format!("no such pieces: {want:?}"))?;
            for index in want.first..want.first + want.count {
                let mut data = self.pieces[index as usize].clone();
                let is_damaged = damaged.take_if(|damaged| *damaged == index).is_some();
                *data.last_mut().expect("a piece is not empty") ^= u8::from(is_damaged);
                is_sent[index as usize] |= !is_damaged;
                ada.link.send(&piece(self.file_id, index, &data)).await;
            }
        }
        Err(Verdict::Fail("the target keeps requesting pieces that it was sent".to_owned()))
    }
}

async fn fetched(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    offer.serve(&mut user.control, &mut ada, None).await?;
    user.restart(ctx).await?;
    expect_state(&mut user.control, offer.message_id, "complete").await
}

async fn asks_again(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    let mut first = None;
    for _ in 0..REQUESTS_MAX {
        let want =
            offer.next_want(&mut ada).await.map_err(on_link_end("no request after a FileStop"))?;
        let Some(want) = want else { break };
        // Requests for later pieces may have been under way.
        if first == Some(want.first) {
            return Ok(());
        }
        first.get_or_insert(want.first);
        ada.link.send(&super::unavailable(offer.file_id)).await;
    }
    Err(Verdict::Fail("the target does not ask again".to_owned()))
}

async fn wrong_piece(ctx: &mut Ctx, index: u32) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    offer.serve(&mut user.control, &mut ada, Some(index)).await
}

async fn out_of_order(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    let want = offer.next_want(&mut ada).await.map_err(on_link_end("no request"))?;
    let want = want.ok_or_else(|| Verdict::Fail("COMPLETE without any piece".to_owned()))?;
    let index = (want.first + 1) % offer.pieces.len() as u32;
    ada.link.send(&piece(offer.file_id, index, &offer.pieces[index as usize])).await;
    expect_close(ctx, &mut ada.link).await
}

async fn early_report(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let (manifest, _) = Manifest::with_pieces(ctx.fresh.array(), &pattern(SIZE));
    report(ctx, &mut ada, manifest.file_id(), (1, code::CANCELLED)).await?;
    let message = ada.send(ctx, kind::FILE, &manifest.bytes()).await?;
    expect_state(&mut user.control, message.id(), "cancelled").await
}

/// Returns the revision of the target's next report with this code.
async fn reported(ctx: &mut Ctx, ada: &mut Contact, code: u8) -> Result<u64, Verdict> {
    for _ in 0..REQUESTS_MAX {
        if let Body::FileReport(report) =
            ada.receive_and_confirm(ctx, kind::FILE_REPORT).await?.opened.body
            && report.code == code
        {
            return Ok(report.revision);
        }
    }
    Err(Verdict::Fail(format!("no report has the code {code}")))
}

async fn revisions(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    user.control.execute("file.cancel", json!({"message_id": hex(&offer.message_id)})).await?;
    let declined = reported(ctx, &mut ada, code::DECLINED).await?;
    user.control.set_clock(ctx, -3_600_000).await?;
    offer.fetch(&mut user.control).await?;
    let wanted = reported(ctx, &mut ada, code::WANT).await?;
    check(declined < wanted, || format!("revision {wanted} follows {declined}"))
}

async fn complete_reported(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    let mut missing = Vec::from_iter((0..).zip(&offer.pieces));
    while !missing.is_empty() {
        let want = offer.next_want(&mut ada).await.map_err(on_link_end("no request"))?;
        let want = want.ok_or_else(|| Verdict::Fail("COMPLETE comes too early".to_owned()))?;
        let wanted = want.first..want.first + want.count;
        let pieces = Vec::from_iter(missing.extract_if(.., |(at, _)| wanted.contains(at)));
        check(pieces.len() == wanted.len(), || format!("no such pieces are missing: {want:?}"))?;
        for (index, data) in pieces {
            ada.link.send(&piece(offer.file_id, index, data)).await;
        }
    }
    reported(ctx, &mut ada, code::COMPLETE).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("file.fetched", "ATT-13",
        "The user downloads a file. COMPLETE follows its last piece, and it is complete after a \
         kill.",
        fetched).shim(),
    script!("file.wrong-page", "ATT-02",
        "The padding of the page is damaged once. It is requested again before COMPLETE.",
        wrong_piece, 0).shim(),
    script!("file.wrong-chunk", "ATT-02",
        "A chunk is damaged once. It is requested again before COMPLETE.", wrong_piece, 2).shim(),
    script!("file.piece-out-of-order", "ATT-16",
        "A request is answered with another, correct piece of its file. The link ends.",
        out_of_order).shim(),
    script!("file.early-report", "ATT-12",
        "CANCELLED arrives before its manifest. The file is shown as cancelled.",
        early_report).shim(),
    script!("file.asks-again", "ATT-26",
        "Ada answers with FileStop. The target asks for those pieces again by itself.",
        asks_again).shim(),
    script!("file.revisions", "ATT-32",
        "The user declines a file, and wants it after the clock is set back. The revision grows.",
        revisions).shim(),
    script!("file.complete-reported", "ATT-33",
        "Ada sends every piece that the target requests. It reports COMPLETE.",
        complete_reported).shim(),
];
