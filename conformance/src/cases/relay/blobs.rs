//! The blob service of a relay (`spec/blobs.md`).

use std::time::Duration;

use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Code, Status, Streaming};

use super::kills::restart;
use super::{CaseResult, check, expect_code, good_deposit, on_status, registered};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::relay_client::{Client, Owner, pace};
use crate::stack::crypto::{hash, keyed, label};
use crate::stack::envelope::HOUR_MS;
use crate::stack::v1::put_blob_request::Step;
use crate::stack::v1::{self, BlobRefusal, get_blob_response, put_blob_response};
use crate::verdict::Verdict;

const PIECE_BYTES: usize = 65_552;

/// A blob, and a client that can upload it.
#[derive(Clone)]
struct Blob {
    client: Client,
    owner: Owner,
    write_token: [u8; 32],
    drop_token: [u8; 32],
    count: u32,
    expires: u64,
    deadline: Duration,
}

/// The relay's answers to an upload.
#[derive(Debug, Default)]
struct Answers {
    opened: Option<v1::BlobOpened>,
    finished: Option<u32>,
    refused: Option<v1::BlobRefused>,
}

impl Blob {
    /// Describes a new blob for a new mailbox.
    async fn new(ctx: &mut Ctx, count: u32) -> Result<Self, Verdict> {
        let (client, owner) = registered(ctx).await?;
        let (write_token, drop_token) = (ctx.fresh.array(), ctx.fresh.array());
        let (expires, deadline) = (ctx.now() + 2 * HOUR_MS, ctx.deadline);
        Ok(Self { client, owner, write_token, drop_token, count, expires, deadline })
    }

    fn id(&self) -> [u8; 32] {
        hash("blob-id", &[&self.write_token])
    }

    fn open(&self) -> v1::BlobOpen {
        let (mailbox, drop_hash) = (self.owner.mailbox(), hash("blob-drop", &[&self.drop_token]));
        let stamped: [&[u8]; 7] = [
            &label("blob-stamp"),
            &self.client.relay_key,
            &mailbox,
            &self.id(),
            &drop_hash,
            &self.count.to_be_bytes(),
            &self.expires.to_be_bytes(),
        ];
        v1::BlobOpen {
            mailbox: mailbox.to_vec(),
            write_token: self.write_token.to_vec(),
            drop_hash: drop_hash.to_vec(),
            count: self.count,
            expires: self.expires,
            stamp: keyed(&self.owner.deposit_key, &stamped)[..16].to_vec(),
        }
    }

    async fn limits(&self) -> Result<v1::GetBlobLimitsResponse, Verdict> {
        pace(&self.client).await;
        let limits = self.client.blobs.clone().get_blob_limits(v1::GetBlobLimitsRequest {}).await;
        Ok(limits.map_err(on_status("GetBlobLimits"))?.into_inner())
    }

    /// Sends `open`, the pieces and `finish`, and reads all answers.
    async fn send(&self, open: v1::BlobOpen, pieces: &[v1::BlobPiece]) -> Result<Answers, Status> {
        let (requests, queue) = mpsc::channel(pieces.len() + 2);
        let pieces = pieces.iter().cloned().map(Step::Piece);
        let finish = Step::Finish(v1::BlobFinish {});
        for step in [Step::Open(open)].into_iter().chain(pieces).chain([finish]) {
            let _has_room = requests.try_send(v1::PutBlobRequest { step: Some(step) });
        }
        pace(&self.client).await;
        let stream = self.client.blobs.clone().put_blob(ReceiverStream::new(queue)).await?;
        let (mut stream, mut answers) = (stream.into_inner(), Answers::default());
        while answers.finished.is_none() && answers.refused.is_none() {
            match self.next(&mut stream).await?.and_then(|answer| answer.step) {
                Some(put_blob_response::Step::Opened(opened)) => answers.opened = Some(opened),
                Some(put_blob_response::Step::Stored(stored)) => {
                    answers.finished = stored.finished.then_some(stored.pieces);
                }
                Some(put_blob_response::Step::Refused(refused)) => answers.refused = Some(refused),
                None => break,
            }
        }
        Ok(answers)
    }

    /// Uploads pieces, which the relay must accept.
    async fn put(&self, pieces: &[v1::BlobPiece]) -> Result<v1::BlobOpened, Verdict> {
        let answers = self.send(self.open(), pieces).await.map_err(on_status("an upload"))?;
        match answers {
            Answers { opened: Some(opened), finished, .. }
                if finished == Some(pieces.len() as u32) =>
            {
                Ok(opened)
            }
            other => Err(Verdict::Fail(format!("a valid upload is answered with {other:?}"))),
        }
    }

    async fn expect_refusal(&self, open: v1::BlobOpen, reason: BlobRefusal) -> CaseResult {
        let answers = self.send(open, &[]).await.map_err(on_status("an upload"))?;
        let is_refused = answers.refused.is_some_and(|refused| refused.reason() == reason);
        check(is_refused && answers.opened.is_none(), || format!("{answers:?}, not {reason:?}"))
    }

    async fn get(&self, wanted: u8) -> Result<Vec<v1::BlobPiece>, Status> {
        pace(&self.client).await;
        let request = v1::GetBlobRequest { blob_id: self.id().to_vec(), wanted: vec![wanted] };
        let mut stream = self.client.blobs.clone().get_blob(request).await?.into_inner();
        let (mut found, mut pieces) = (None, Vec::new());
        while let Some(answer) = self.next(&mut stream).await? {
            match (answer.step, found) {
                (Some(get_blob_response::Step::Found(first)), None) => found = Some(first),
                (Some(get_blob_response::Step::Piece(piece)), Some(_)) if pieces.len() < 8 => {
                    pieces.push(piece);
                }
                _ => return Err(Status::unknown("an unexpected message")),
            }
        }
        let expected = v1::BlobFound { count: self.count, sending: pieces.len() as u32 };
        if found == Some(expected) { Ok(pieces) } else { Err(Status::unknown("a wrong `found`")) }
    }

    async fn expect_pieces(&self, wanted: u8, expected: &[v1::BlobPiece]) -> CaseResult {
        let pieces = self.get(wanted).await.map_err(on_status("a download"))?;
        let indexes: Vec<_> = pieces.iter().map(|piece| piece.index).collect();
        check(pieces == expected, || format!("pieces {indexes:?} are not those that were stored"))
    }

    async fn delete(&self, token: [u8; 32]) -> CaseResult {
        for _ in 0..4 {
            pace(&self.client).await;
        }
        let request = v1::DropBlobRequest { drop_token: token.to_vec() };
        self.client.blobs.clone().drop_blob(request).await.map(drop).map_err(on_status("DropBlob"))
    }

    async fn next<T>(&self, stream: &mut Streaming<T>) -> Result<Option<T>, Status> {
        let silent = |_| Status::cancelled("nothing arrived before the deadline");
        timeout(self.deadline, stream.message()).await.map_err(silent)?
    }
}

fn piece(index: u32, byte: u8) -> v1::BlobPiece {
    v1::BlobPiece { index, data: vec![byte; PIECE_BYTES] }
}

async fn round_trip(ctx: &mut Ctx) -> CaseResult {
    let blob = Blob::new(ctx, 6).await?;
    blob.put(&[piece(5, 1), piece(0, 2), piece(2, 3)]).await?;
    blob.expect_pieces(0b1111_1110, &[piece(2, 3), piece(5, 1)]).await?;
    blob.delete(blob.drop_token).await
}

async fn stamp(ctx: &mut Ctx, change: fn(&mut v1::BlobOpen)) -> CaseResult {
    let blob = Blob::new(ctx, 1).await?;
    let mut open = blob.open();
    change(&mut open);
    blob.expect_refusal(open, BlobRefusal::Stamp).await?;
    blob.put(&[]).await?;
    blob.delete(blob.drop_token).await
}

async fn too_large(ctx: &mut Ctx) -> CaseResult {
    let mut blob = Blob::new(ctx, 1).await?;
    blob.count = blob.limits().await?.blob_pieces.saturating_add(1);
    blob.expect_refusal(blob.open(), BlobRefusal::TooLarge).await
}

async fn past(ctx: &mut Ctx) -> CaseResult {
    let blob = Blob { expires: ctx.now() - 2 * HOUR_MS, ..Blob::new(ctx, 1).await? };
    blob.expect_refusal(blob.open(), BlobRefusal::Expiry).await
}

async fn resumed(ctx: &mut Ctx) -> CaseResult {
    let blob = Blob::new(ctx, 3).await?;
    blob.put(&[piece(1, 1)]).await?;
    let larger = Blob { count: 4, ..blob.clone() };
    blob.expect_refusal(larger.open(), BlobRefusal::Conflict).await?;
    let held = blob.put(&[piece(1, 2), piece(2, 3)]).await?.held;
    check(held.first() == Some(&0b10), || format!("held is {held:?} after piece 1"))?;
    blob.expect_pieces(0xff, &[piece(1, 1), piece(2, 3)]).await?;
    blob.delete(blob.drop_token).await
}

async fn quota(ctx: &mut Ctx) -> CaseResult {
    let mut blob = Blob::new(ctx, 1).await?;
    let limits = blob.limits().await?;
    // RLY-78: an eighth of the quota, or 8 MiB.
    let first_day = (limits.mailbox_pieces / 8).max(128);
    if u64::from(limits.blob_pieces) <= first_day {
        return Err(Verdict::Inconclusive("the largest blob fits a new mailbox".to_owned()));
    }
    blob.count = first_day as u32 + 1;
    let refused = blob.expect_refusal(blob.open(), BlobRefusal::Full).await;
    let envelope = good_deposit(ctx, &mut blob.client, &blob.owner).await;
    blob.delete(blob.drop_token).await?;
    refused.and(envelope)
}

async fn bad_piece(ctx: &mut Ctx, index: u32, length: usize) -> CaseResult {
    let blob = Blob::new(ctx, 2).await?;
    let sent = blob.send(blob.open(), &[v1::BlobPiece { index, data: vec![1; length] }]).await;
    blob.delete(blob.drop_token).await?;
    expect_code(sent, Code::InvalidArgument)
}

async fn lifetime(ctx: &mut Ctx) -> CaseResult {
    let blob = Blob { expires: u64::MAX, ..Blob::new(ctx, 1).await? };
    let limit = blob.limits().await?.lifetime_s.saturating_mul(1_000).saturating_add(ctx.now());
    let expires = blob.put(&[]).await?.expires;
    blob.delete(blob.drop_token).await?;
    check(expires.abs_diff(limit) < HOUR_MS, || format!("expiry {expires}, not about {limit}"))
}

async fn expired(ctx: &mut Ctx) -> CaseResult {
    let mut blob = Blob::new(ctx, 1).await?;
    let authority = blob.client.authority.clone();
    let info = blob.client.info(&[0; 32], &authority).await.map_err(on_status("GetInfo"))?;
    blob.expires = info.now + 10_000;
    blob.put(&[piece(0, 1)]).await?;
    sleep(Duration::from_secs(11)).await;
    expect_code(blob.get(1).await, Code::NotFound)
}

async fn dropped(ctx: &mut Ctx) -> CaseResult {
    let blob = Blob::new(ctx, 1).await?;
    expect_code(blob.get(1).await, Code::NotFound)?;
    blob.put(&[piece(0, 1)]).await?;
    for other in [blob.id(), hash("blob-drop", &[&blob.drop_token])] {
        blob.delete(other).await?;
    }
    blob.expect_pieces(1, &[piece(0, 1)]).await?;
    blob.delete(blob.drop_token).await?;
    expect_code(blob.get(1).await, Code::NotFound)
}

async fn killed(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    let mut blob = Blob::new(ctx, 3).await?;
    blob.put(&[piece(2, 1)]).await?;
    restart(&mut target).await?;
    blob.client = Client::connect(ctx).await?;
    blob.expect_pieces(0xff, &[piece(2, 1)]).await
}

async fn named_limit(ctx: &mut Ctx) -> CaseResult {
    let mut blob = Blob::new(ctx, 1).await?;
    let limit = blob.limits().await?.blob_pieces;
    blob.count = limit.saturating_add(1);
    let answers = blob.send(blob.open(), &[]).await.map_err(on_status("an upload"))?;
    check(answers.refused.is_some_and(|refused| refused.blob_pieces == limit), || {
        format!("GetBlobLimits says {limit}, and an upload of one more gets {answers:?}")
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("blob.id", "BLB-01",
        "A blob is fetched and dropped by the specified hashes of its tokens.", dropped),
    script!("blob.stamp-count", "BLB-02",
        "A stamp that was made for another count. STAMP.", stamp, |open| open.count += 1),
    script!("blob.stamp", "BLB-03",
        "A stamp with one bit changed. STAMP.", stamp, |open| open.stamp[15] ^= 1),
    script!("blob.no-mailbox", "BLB-03",
        "A mailbox that is not registered. STAMP.", stamp, |open| open.mailbox[0] ^= 1),
    script!("blob.too-large", "BLB-04",
        "One piece more than the relay's limit. TOO_LARGE.", too_large),
    script!("blob.expiry-past", "BLB-05", "An expiry two hours ago. EXPIRY.", past),
    script!("blob.conflict", "BLB-06",
        "A blob is opened again with another count. CONFLICT; with its own, it resumes.", resumed),
    script!("blob.quota", "BLB-07",
        "A blob beyond a new mailbox's quota. FULL, and envelopes are still stored.",
        quota),
    script!("blob.piece-short", "BLB-09",
        "A piece of 65,551 bytes. INVALID_ARGUMENT.", bad_piece, 0, PIECE_BYTES - 1),
    script!("blob.piece-index", "BLB-09",
        "A piece whose index equals the count. INVALID_ARGUMENT.", bad_piece, 2, PIECE_BYTES),
    script!("blob.kill", "BLB-10",
        "SIGKILL after an acknowledgement. The piece is served after the restart.",
        killed).managed(),
    script!("blob.overwrite", "BLB-11",
        "A held piece is sent again with other content. The first content is served.", resumed),
    script!("blob.lifetime", "BLB-13",
        "The largest possible expiry. The relay reports the end of its own lifetime.", lifetime),
    script!("blob.expired", "BLB-14",
        "A blob, a second after its expiry. NOT_FOUND.", expired).slow(),
    script!("blob.wanted", "BLB-16",
        "Some pieces are uploaded out of order. Those that are wanted arrive in order.",
        round_trip),
    script!("blob.unknown", "BLB-17", "A blob that was never uploaded. NOT_FOUND.", dropped),
    script!("blob.drop", "BLB-19",
        "DropBlob with other values, then with the token. Only the token deletes.", dropped),
    script!("blob.kept", "BLB-27",
        "A finished blob with missing pieces, after a restart. It is served.", killed).managed(),
    script!("blob.limits", "BLB-31",
        "The largest count in GetBlobLimits is the limit that TOO_LARGE names.", named_limit),
    script!("blob.opened", "BLB-32",
        "A blob is opened again. The relay's answer lists the piece that it holds.", resumed),
];
