//! Pieces in fragments (`spec/thin-links.md`, section 2).
//!
//! A case that needs the target to send or to ask for fragments is `unsupported` if it does not.

use super::receiving::Offer;
use super::sending::SentFile;
use super::{Contact, expect_answer, expect_close, piece, start, unavailable, want};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::stack::file::PIECE_BYTES;
use crate::stack::frame::{FRAGMENT_MAX, Frame, Frames, raw};
use crate::stack::v1::{self, FileWant};
use crate::stage::{on_link_end, settle};
use crate::verdict::{CaseResult, Verdict, check};

/// The target's answers, whether whole or in fragments.
struct Answers {
    stream: Frames,
    /// The bytes of all fragments.
    received: u64,
}

impl Answers {
    fn new() -> Self {
        Self { stream: Frames::in_fragments(), received: 0 }
    }

    /// Checks the next answer, and acknowledges each fragment of it.
    async fn expect(&mut self, link: &mut Link, expected: &Frame) -> CaseResult {
        let found = loop {
            let complete = self.stream.next();
            if let Some(frame) = complete.map_err(|error| Verdict::Fail(error.to_string()))? {
                break frame;
            }
            match next_part(link).await? {
                Frame::Fragment(v1::Fragment { data }) => {
                    self.stream.put(&data);
                    self.received += data.len() as u64;
                    link.send(&acknowledgement(self.received)).await;
                }
                whole => break whole,
            }
        };
        check(found == *expected, || format!("a wrong {}, or one out of order", found.name()))
    }

    fn require_fragments(&self) -> CaseResult {
        if self.received == 0 {
            return Err(Verdict::Unsupported("the target sends no fragments".to_owned()));
        }
        Ok(())
    }
}

async fn next_part(link: &mut Link) -> Result<Frame, Verdict> {
    let pick = |frame: &Frame| {
        matches!(frame, Frame::Fragment(_) | Frame::FilePiece(_) | Frame::FileStop(_))
            .then(|| frame.clone())
    };
    link.expect(pick).await.map_err(on_link_end("a FileWant is not answered"))
}

fn want_fragments(file_id: [u8; 32], first: u32, count: u32) -> Frame {
    let file_id = file_id.to_vec();
    Frame::FileWant(FileWant { file_id, first, count, held: 0, takes_fragments: true })
}

fn fragment(data: &[u8]) -> Frame {
    Frame::Fragment(v1::Fragment { data: data.to_vec() })
}

const fn acknowledgement(received: u64) -> Frame {
    Frame::FragmentAck(v1::FragmentAck { received })
}

/// Returns the target's next request, which must allow fragments, or `None` after COMPLETE.
async fn next_want(offer: &Offer, ada: &mut Contact) -> Result<Option<FileWant>, Verdict> {
    match offer.next_want(ada).await.map_err(on_link_end("neither a request nor COMPLETE"))? {
        Some(want) if !want.takes_fragments => {
            Err(Verdict::Unsupported("the target does not take fragments".to_owned()))
        }
        want => Ok(want),
    }
}

/// Returns the encoded pieces that a request asks for.
fn answer(offer: &Offer, want: &FileWant) -> Result<Vec<u8>, Verdict> {
    let range = want.first..want.first + want.count;
    let pieces = offer.pieces.get(range.start as usize..range.end as usize);
    let pieces = pieces.ok_or_else(|| Verdict::Fail(format!("no such pieces: {want:?}")))?;
    Ok(range.zip(pieces).flat_map(|(at, data)| piece(offer.file_id, at, data).bytes()).collect())
}

/// Waits for the acknowledgement of all that was sent.
async fn expect_acknowledged(link: &mut Link, sent: usize) -> CaseResult {
    let pick = |frame: &Frame| match frame {
        Frame::FragmentAck(ack) if ack.received >= sent as u64 => Some(ack.received),
        _ => None,
    };
    let found = link.expect(pick).await.map_err(on_link_end("a fragment is not acknowledged"))?;
    check(found == sent as u64, || format!("{found} bytes are acknowledged, of {sent}"))
}

async fn not_asked(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    ada.link.send(&want(file.file_id, 0..2)).await;
    let first = next_part(&mut ada.link).await?;
    check(first == file.piece(0), || format!("a {} instead of the whole piece", first.name()))?;
    expect_answer(&mut ada.link, &file.piece(1)).await
}

async fn served(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let (file, unknown) = (SentFile::send(ctx, &mut user.control, &mut ada).await?, [7; 32]);
    for (id, first, count) in [(file.file_id, 4, 1), (unknown, 0, 1), (file.file_id, 0, 4)] {
        ada.link.send(&want_fragments(id, first, count)).await;
    }
    let ([page, a, b, c, d], mut answers) =
        ([0, 1, 2, 3, 4].map(|index| file.piece(index)), Answers::new());
    for expected in [d, unavailable(unknown), page, a, b, c] {
        answers.expect(&mut ada.link, &expected).await?;
    }
    answers.require_fragments()
}

/// Sends the first `page_bytes` of the page, which must be followed only by zeros.
async fn fetched(ctx: &mut Ctx, page_bytes: usize) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let mut offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    offer.pieces[0].truncate(page_bytes);
    let mut sent = 0;
    for _ in 0..=offer.pieces.len() {
        let Some(want) = next_want(&offer, &mut ada).await? else {
            return check(sent > 0, || "COMPLETE without any piece".to_owned());
        };
        let stream = answer(&offer, &want)?;
        // The first fragment ends inside a frame's length.
        let (first, rest) = stream.split_at(1);
        for data in [first].into_iter().chain(rest.chunks(FRAGMENT_MAX)) {
            ada.link.send(&fragment(data)).await;
            sent += data.len();
            expect_acknowledged(&mut ada.link, sent).await?;
        }
    }
    Err(Verdict::Fail("the target keeps requesting pieces that it was sent".to_owned()))
}

async fn unrequested(ctx: &mut Ctx) -> CaseResult {
    let (_user, mut ada) = start(ctx).await?;
    settle(&mut ada.link).await?;
    // No complete frame, which would be wrong for a reason of its own.
    ada.link.send(&fragment(&[0])).await;
    expect_close(ctx, &mut ada.link).await
}

async fn other_frame(ctx: &mut Ctx, frame: fn() -> Vec<u8>) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let offer = Offer::send(ctx, &mut user.control, &mut ada).await?;
    let want = next_want(&offer, &mut ada).await?;
    let want = want.ok_or_else(|| Verdict::Fail("COMPLETE without any piece".to_owned()))?;
    let stream = answer(&offer, &FileWant { count: 1, ..want })?;
    for data in stream.chunks(FRAGMENT_MAX) {
        ada.link.send(&fragment(data)).await;
    }
    expect_acknowledged(&mut ada.link, stream.len()).await?;
    ada.link.send(&fragment(&frame())).await;
    expect_close(ctx, &mut ada.link).await
}

async fn acknowledged_ahead(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let file = SentFile::send(ctx, &mut user.control, &mut ada).await?;
    ada.link.send(&want_fragments(file.file_id, 0, 1)).await;
    let mut answers = Answers::new();
    answers.expect(&mut ada.link, &file.piece(0)).await?;
    answers.require_fragments()?;
    settle(&mut ada.link).await?;
    ada.link.send(&acknowledgement(answers.received + 1)).await;
    expect_close(ctx, &mut ada.link).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("fragment.not-asked", "THN-02",
        "A request without `takes_fragments`. The pieces come whole.", not_asked).shim(),
    script!("fragment.served", "THN-02",
        "Three requests with `takes_fragments`, the second for an unknown file. The fragments and \
         whole frames hold the answers in order.",
        served).shim(),
    script!("fragment.fetched", "THN-03",
        "Ada sends a file in fragments of 1 to 16,384 bytes. The target acknowledges each, and \
         reports COMPLETE.",
        fetched, PIECE_BYTES).shim(),
    script!("fragment.unrequested", "THN-04",
        "A fragment on a link without a request. The link ends.", unrequested).shim(),
    script!("fragment.other-frame", "THN-04",
        "The fragments hold a piece and then a Ping. The link ends.",
        other_frame, || Frame::Ping(v1::Ping { nonce: 7 }).bytes()).shim(),
    script!("fragment.unknown-frame", "THN-04",
        "The fragments hold a piece and then a frame that a link would skip. The link ends.",
        other_frame, || raw(0x7f00, &[7])).shim(),
    script!("fragment.acknowledged-ahead", "THN-05",
        "Ada acknowledges all fragments of a piece, and then one byte more. The link ends.",
        acknowledged_ahead).shim(),
    script!("fragment.short-page", "THN-12",
        "The fragments hold only the four hashes of the first page. The target reports COMPLETE.",
        fetched, 4 * 32).shim(),
];
