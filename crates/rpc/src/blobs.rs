//! Messages of the blob service (spec/blobs.md).

mod piece_set;
mod tokens;

use core::fmt;
use core::time::Duration;

pub use prost::bytes::Bytes;
use tortalk_model::{MailboxKey, RelayKey, UnixMillis, hash};
use tortalk_wire::{BodyError, FieldError};

use crate::field::{body_error, fixed, present};
use crate::v1::{self, get_blob_response, put_blob_request, put_blob_response};
pub use piece_set::PieceSet;
pub use tokens::{BlobId, DropHash, DropToken, WriteToken};

/// Length of every piece: 64 KiB and an authentication tag.
pub const PIECE_BYTES: usize = 65_552;
/// Maximum number of pieces in a blob, at which a [`PieceSet`] has 64 KiB.
pub const PIECES_MAX: u32 = 524_288;
/// Length of a blob stamp.
pub const BLOB_STAMP_BYTES: usize = 16;
/// The HTTP/2 stream window by which a client marks a connection for blobs (BLB-20).
pub const BLOB_WINDOW_BYTES: u32 = 4 * 1024 * 1024;

const STAMP_LABEL: &[u8] = b"tortalk/v1/blob-stamp\0";

/// The limits of a relay's blob service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BlobLimits {
    /// Maximum number of pieces in one blob.
    pub blob_pieces: u32,
    /// Quota of a mailbox that has reached its full size, in pieces.
    pub mailbox_pieces: u64,
    /// Maximum time for which a blob is stored.
    pub lifetime: Duration,
}

impl From<v1::GetBlobLimitsResponse> for BlobLimits {
    fn from(response: v1::GetBlobLimitsResponse) -> Self {
        Self {
            blob_pieces: response.blob_pieces.min(PIECES_MAX),
            mailbox_pieces: response.mailbox_pieces,
            lifetime: Duration::from_secs(response.lifetime_s),
        }
    }
}

/// The description of a blob, which opens an upload.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct BlobOpen {
    /// The mailbox whose quota is charged.
    pub mailbox: MailboxKey,
    /// The secret whose hash is the blob id.
    pub write_token: WriteToken,
    /// The hash of the drop token.
    pub drop_hash: DropHash,
    /// The number of pieces in the whole blob; at least 1 after parsing.
    pub count: u32,
    /// The requested expiry.
    pub expires: UnixMillis,
    /// The stamp. Not verified.
    pub stamp: [u8; BLOB_STAMP_BYTES],
}

impl BlobOpen {
    /// Creates a description whose stamp is all zeros.
    pub const fn new(
        mailbox: MailboxKey,
        write_token: WriteToken,
        drop_hash: DropHash,
        count: u32,
        expires: UnixMillis,
    ) -> Self {
        Self { mailbox, write_token, drop_hash, count, expires, stamp: [0; BLOB_STAMP_BYTES] }
    }

    /// Computes the stamp that this description needs at `relay` (BLB-02).
    pub fn compute_stamp(
        &self,
        relay: &RelayKey,
        deposit_key: &[u8; 32],
    ) -> [u8; BLOB_STAMP_BYTES] {
        let id = self.write_token.blob_id();
        // req: BLB-02
        let parts: [&[u8]; 6] = [
            relay.as_bytes(),
            self.mailbox.as_bytes(),
            id.as_bytes(),
            self.drop_hash.as_bytes(),
            &self.count.to_be_bytes(),
            &self.expires.0.to_be_bytes(),
        ];
        *hash::keyed(deposit_key, STAMP_LABEL, &parts).first_chunk().expect("16 bytes of 32")
    }
}

/// One piece of a blob, of [`PIECE_BYTES`] bytes.
#[derive(Clone, PartialEq, Eq)]
pub struct Piece {
    index: u32,
    data: Bytes,
}

impl Piece {
    /// Wraps a piece's content.
    ///
    /// # Errors
    ///
    /// [`BodyError`] if it does not have [`PIECE_BYTES`] bytes.
    pub fn new(index: u32, data: Bytes) -> Result<Self, BodyError> {
        // req: BLB-09
        if data.len() != PIECE_BYTES {
            return Err(body_error("BlobPiece", "data", FieldError::Length(data.len())));
        }
        Ok(Self { index, data })
    }

    /// Returns its position in the blob.
    pub const fn index(&self) -> u32 {
        self.index
    }

    /// Returns its content.
    pub fn data(&self) -> &[u8] {
        &self.data
    }

    /// Converts into its content.
    pub fn into_data(self) -> Bytes {
        self.data
    }
}

impl fmt::Debug for Piece {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Piece({})", self.index)
    }
}

impl From<Piece> for v1::BlobPiece {
    fn from(Piece { index, data }: Piece) -> Self {
        Self { index, data }
    }
}

/// A message from the uploader.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum PutStep {
    /// The first message.
    Open(BlobOpen),
    /// A piece to store.
    Piece(Piece),
    /// The last message.
    Finish,
}

impl TryFrom<v1::PutBlobRequest> for PutStep {
    type Error = BodyError;

    fn try_from(request: v1::PutBlobRequest) -> Result<Self, BodyError> {
        const M: &str = "BlobOpen";
        Ok(match present("PutBlobRequest", "step", request.step)? {
            put_blob_request::Step::Open(open) if open.count == 0 => {
                return Err(body_error(M, "count", FieldError::Range(0)));
            }
            put_blob_request::Step::Open(open) => Self::Open(BlobOpen {
                mailbox: fixed(M, "mailbox", &open.mailbox)?,
                write_token: WriteToken::from_bytes(fixed(M, "write_token", &open.write_token)?),
                drop_hash: DropHash::from_bytes(fixed(M, "drop_hash", &open.drop_hash)?),
                count: open.count,
                expires: UnixMillis(open.expires),
                stamp: fixed(M, "stamp", &open.stamp)?,
            }),
            put_blob_request::Step::Piece(piece) => {
                Self::Piece(Piece::new(piece.index, piece.data)?)
            }
            put_blob_request::Step::Finish(_) => Self::Finish,
        })
    }
}

impl From<PutStep> for v1::PutBlobRequest {
    fn from(step: PutStep) -> Self {
        let step = match step {
            PutStep::Open(open) => put_blob_request::Step::Open(v1::BlobOpen {
                mailbox: open.mailbox.as_bytes().to_vec(),
                write_token: open.write_token.as_bytes().to_vec(),
                drop_hash: open.drop_hash.as_bytes().to_vec(),
                count: open.count,
                expires: open.expires.0,
                stamp: open.stamp.to_vec(),
            }),
            PutStep::Piece(piece) => put_blob_request::Step::Piece(piece.into()),
            PutStep::Finish => put_blob_request::Step::Finish(v1::BlobFinish {}),
        };
        Self { step: Some(step) }
    }
}

/// A relay's reason for refusing an upload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum BlobRefusal {
    /// No reason, or an unknown one.
    Unspecified,
    /// The mailbox is not registered, or the stamp is not valid.
    Stamp,
    /// The expiry is in the past.
    Expiry,
    /// The blob has more pieces than this limit.
    TooLarge(u32),
    /// A quota is exhausted, or the relay's disk is full.
    Full,
    /// The blob exists with a different count or drop hash.
    Conflict,
}

impl From<v1::BlobRefused> for BlobRefusal {
    fn from(refused: v1::BlobRefused) -> Self {
        match refused.reason() {
            v1::BlobRefusal::Unspecified => Self::Unspecified,
            v1::BlobRefusal::Stamp => Self::Stamp,
            v1::BlobRefusal::Expiry => Self::Expiry,
            v1::BlobRefusal::TooLarge => Self::TooLarge(refused.blob_pieces),
            v1::BlobRefusal::Full => Self::Full,
            v1::BlobRefusal::Conflict => Self::Conflict,
        }
    }
}

impl From<BlobRefusal> for v1::BlobRefused {
    fn from(refusal: BlobRefusal) -> Self {
        let (reason, blob_pieces) = match refusal {
            BlobRefusal::Unspecified => (v1::BlobRefusal::Unspecified, 0),
            BlobRefusal::Stamp => (v1::BlobRefusal::Stamp, 0),
            BlobRefusal::Expiry => (v1::BlobRefusal::Expiry, 0),
            BlobRefusal::TooLarge(limit) => (v1::BlobRefusal::TooLarge, limit),
            BlobRefusal::Full => (v1::BlobRefusal::Full, 0),
            BlobRefusal::Conflict => (v1::BlobRefusal::Conflict, 0),
        };
        Self { reason: reason.into(), blob_pieces }
    }
}

/// A message from the relay to the uploader.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum PutAnswer {
    /// The blob exists.
    Opened {
        /// The pieces that are already durable.
        held: PieceSet,
        /// The blob's expiry.
        expires: UnixMillis,
    },
    /// This many pieces of the stream are durable.
    Stored(u32),
    /// The answer to [`PutStep::Finish`], with the same number.
    Finished(u32),
    /// The last message of a refused upload.
    Refused(BlobRefusal),
}

impl TryFrom<v1::PutBlobResponse> for PutAnswer {
    type Error = BodyError;

    fn try_from(response: v1::PutBlobResponse) -> Result<Self, BodyError> {
        Ok(match present("PutBlobResponse", "step", response.step)? {
            put_blob_response::Step::Opened(opened) => Self::Opened {
                held: piece_set("BlobOpened", "held", opened.held)?,
                expires: UnixMillis(opened.expires),
            },
            put_blob_response::Step::Stored(v1::BlobStored { pieces, finished }) => {
                if finished {
                    Self::Finished(pieces)
                } else {
                    Self::Stored(pieces)
                }
            }
            put_blob_response::Step::Refused(refused) => Self::Refused(refused.into()),
        })
    }
}

impl From<PutAnswer> for v1::PutBlobResponse {
    fn from(answer: PutAnswer) -> Self {
        use put_blob_response::Step;
        let step = match answer {
            PutAnswer::Opened { held, expires } => {
                Step::Opened(v1::BlobOpened { held: held.as_bytes().to_vec(), expires: expires.0 })
            }
            PutAnswer::Stored(pieces) => Step::Stored(v1::BlobStored { pieces, finished: false }),
            PutAnswer::Finished(pieces) => Step::Stored(v1::BlobStored { pieces, finished: true }),
            PutAnswer::Refused(refusal) => Step::Refused(refusal.into()),
        };
        Self { step: Some(step) }
    }
}

/// A request for pieces of a blob.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct GetBlob {
    /// The blob.
    pub id: BlobId,
    /// The pieces to send.
    pub wanted: PieceSet,
}

impl GetBlob {
    /// Creates a request.
    pub const fn new(id: BlobId, wanted: PieceSet) -> Self {
        Self { id, wanted }
    }
}

impl TryFrom<v1::GetBlobRequest> for GetBlob {
    type Error = BodyError;

    fn try_from(request: v1::GetBlobRequest) -> Result<Self, BodyError> {
        const M: &str = "GetBlobRequest";
        Ok(Self {
            id: BlobId::from_bytes(fixed(M, "blob_id", &request.blob_id)?),
            wanted: piece_set(M, "wanted", request.wanted)?,
        })
    }
}

impl From<GetBlob> for v1::GetBlobRequest {
    fn from(get: GetBlob) -> Self {
        Self { blob_id: get.id.as_bytes().to_vec(), wanted: get.wanted.as_bytes().to_vec() }
    }
}

/// A message from the relay to the downloader.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum GetAnswer {
    /// The first message.
    Found {
        /// The number of pieces in the whole blob.
        count: u32,
        /// The number of pieces that follow.
        sending: u32,
    },
    /// A wanted piece.
    Piece(Piece),
}

impl TryFrom<v1::GetBlobResponse> for GetAnswer {
    type Error = BodyError;

    fn try_from(response: v1::GetBlobResponse) -> Result<Self, BodyError> {
        Ok(match present("GetBlobResponse", "step", response.step)? {
            get_blob_response::Step::Found(v1::BlobFound { count, sending }) => {
                Self::Found { count, sending }
            }
            get_blob_response::Step::Piece(piece) => {
                Self::Piece(Piece::new(piece.index, piece.data)?)
            }
        })
    }
}

impl From<GetAnswer> for v1::GetBlobResponse {
    fn from(answer: GetAnswer) -> Self {
        let step = match answer {
            GetAnswer::Found { count, sending } => {
                get_blob_response::Step::Found(v1::BlobFound { count, sending })
            }
            GetAnswer::Piece(piece) => get_blob_response::Step::Piece(piece.into()),
        };
        Self { step: Some(step) }
    }
}

impl TryFrom<v1::DropBlobRequest> for DropToken {
    type Error = BodyError;

    fn try_from(request: v1::DropBlobRequest) -> Result<Self, BodyError> {
        fixed("DropBlobRequest", "drop_token", &request.drop_token).map(Self::from_bytes)
    }
}

impl From<&DropToken> for v1::DropBlobRequest {
    fn from(token: &DropToken) -> Self {
        Self { drop_token: token.as_bytes().to_vec() }
    }
}

fn piece_set(
    message: &'static str,
    field: &'static str,
    bytes: Vec<u8>,
) -> Result<PieceSet, BodyError> {
    let found = bytes.len();
    PieceSet::from_bytes(bytes).ok_or_else(|| body_error(message, field, FieldError::Length(found)))
}
