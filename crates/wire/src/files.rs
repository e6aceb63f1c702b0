//! The frames that transfer attachments (spec/attachments.md, section 4).

use core::ops::Range;

use prost::Message as _;
use tortalk_model::FileId;
use tortalk_model::limits::files::{OUTSTANDING_PIECES_MAX, PIECE_BYTES};

use crate::convert::{BodyError, FieldError, body_error, bounded, fixed, read};
use crate::{BoundedBytes, FrameType, proto};

/// The field number of `FilePiece.data`.
const DATA_FIELD: u32 = 3;

/// The key and the length that precede the value of that field.
const DATA_PREFIX: [u8; 4] = [(DATA_FIELD << 3) as u8 | 2, 0x80, 0x80, 0x04];

/// The bytes of one piece.
pub type PieceBytes = BoundedBytes<PIECE_BYTES, PIECE_BYTES>;

/// A frame of a file transfer. These frames bypass the protocol state machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileFrame {
    /// Requests pieces.
    Want(FileWant),
    /// One requested piece.
    Piece {
        /// The file.
        file_id: FileId,
        /// The piece's index.
        index: u32,
        /// The piece.
        data: PieceBytes,
    },
    /// Ends the oldest unanswered request.
    Stop {
        /// The file of that request.
        file_id: FileId,
        /// The reason.
        reason: FileStopReason,
    },
}

/// A request for 1 to 128 consecutive pieces.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileWant {
    file_id: FileId,
    pieces: Range<u32>,
    held: u32,
    takes_fragments: bool,
}

/// The reason that pieces are not sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FileStopReason {
    /// The file is unknown, not for this peer, or no longer offered.
    Unavailable,
    /// The sender has paused the transfer.
    Paused,
}

impl FileWant {
    /// Creates a request from a node that has all pieces below `held`. Returns `None` if the range
    /// is empty or too long.
    pub fn new(file_id: FileId, pieces: Range<u32>, held: u32) -> Option<Self> {
        let is_valid = (1..=OUTSTANDING_PIECES_MAX as usize).contains(&pieces.len());
        is_valid.then_some(Self { file_id, pieces, held, takes_fragments: false })
    }

    /// Sets if the answers may come in fragments. A link does that itself.
    #[must_use]
    pub fn taking_fragments(self, takes_fragments: bool) -> Self {
        Self { takes_fragments, ..self }
    }

    /// True if the answers may come in fragments.
    pub const fn takes_fragments(&self) -> bool {
        self.takes_fragments
    }

    /// The file.
    pub const fn file_id(&self) -> FileId {
        self.file_id
    }

    /// The requested indices.
    pub fn pieces(&self) -> Range<u32> {
        self.pieces.clone()
    }

    /// The requester has all pieces below this index.
    pub const fn held(&self) -> u32 {
        self.held
    }
}

impl FileFrame {
    pub(crate) const fn frame_type(&self) -> FrameType {
        match self {
            Self::Want(_) => FrameType::FILE_WANT,
            Self::Piece { .. } => FrameType::FILE_PIECE,
            Self::Stop { .. } => FrameType::FILE_STOP,
        }
    }

    pub(crate) fn encode_body(&self, out: &mut Vec<u8>) -> Result<(), prost::EncodeError> {
        let id = |file_id: &FileId| file_id.as_bytes().to_vec();
        match self {
            Self::Want(FileWant { file_id, pieces, held, takes_fragments }) => proto::FileWant {
                file_id: id(file_id),
                first: pieces.start,
                count: pieces.end - pieces.start,
                held: *held,
                takes_fragments: *takes_fragments,
            }
            .encode(out),
            Self::Piece { file_id, index, data } => {
                proto::FilePiece { file_id: id(file_id), index: *index, data: Vec::new() }
                    .encode(out)?;
                // Appending the last field directly saves a copy of the piece.
                out.extend_from_slice(&DATA_PREFIX);
                out.extend_from_slice(data);
                Ok(())
            }
            Self::Stop { file_id, reason } => {
                let reason = match reason {
                    FileStopReason::Unavailable => proto::FileStopReason::Unavailable,
                    FileStopReason::Paused => proto::FileStopReason::Paused,
                };
                proto::FileStop { file_id: id(file_id), reason: reason.into() }.encode(out)
            }
        }
    }

    /// Decodes the body `head ‖ tail` of a `FilePiece`, where `tail` has the size of a piece.
    pub(crate) fn decode_piece(head: &[u8], tail: Vec<u8>) -> Result<Self, BodyError> {
        // If whole fields precede the prefix, `tail` is the last value of `data`, which counts.
        match head.strip_suffix(&DATA_PREFIX).and_then(|head| proto::FilePiece::decode(head).ok()) {
            Some(fields) => piece(proto::FilePiece { data: tail, ..fields }),
            None => read("FilePiece", &[head, &tail].concat(), piece),
        }
    }

    /// Returns the body of a `FilePiece` without the zeros at its end, if it is a short first page.
    /// Its length shows only the number of chunks, whereas that of a chunk would undo the padding.
    // req: THN-12
    pub(crate) fn encode_short_page(&self) -> Option<Vec<u8>> {
        let Self::Piece { file_id, index: 0, data } = self else { return None };
        let len = data.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
        (len <= SHORT_PAGE_BYTES_MAX).then(|| {
            let (file_id, data) = (file_id.as_bytes().to_vec(), data[..len].to_vec());
            proto::FilePiece { file_id, index: 0, data }.encode_to_vec()
        })
    }

    /// Decodes the result of [`Self::encode_short_page`].
    pub(crate) fn decode_short_page(body: &[u8]) -> Result<Self, BodyError> {
        read("FilePiece", body, |mut page: proto::FilePiece| {
            // req: THN-12
            if page.index == 0 && page.data.len() <= SHORT_PAGE_BYTES_MAX {
                page.data.resize(PIECE_BYTES, 0);
            }
            piece(page)
        })
    }

    /// Returns `None` if the type is not that of a file frame.
    pub(crate) fn decode_body(kind: FrameType, body: &[u8]) -> Option<Result<Self, BodyError>> {
        Some(match kind {
            FrameType::FILE_WANT => read("FileWant", body, want),
            FrameType::FILE_PIECE => read("FilePiece", body, piece),
            FrameType::FILE_STOP => read("FileStop", body, stop),
            _ => return None,
        })
    }
}

/// The longest first page that fragments carry without its zeros.
const SHORT_PAGE_BYTES_MAX: usize = PIECE_BYTES / 2;

fn want(want: proto::FileWant) -> Result<FileFrame, BodyError> {
    const M: &str = "FileWant";
    let file_id = fixed(M, "file_id", &want.file_id)?;
    let end = want.first.checked_add(want.count);
    let parsed = end.and_then(|end| FileWant::new(file_id, want.first..end, want.held));
    let error = body_error(M, "count", FieldError::Range(want.count.into()));
    Ok(FileFrame::Want(parsed.ok_or(error)?.taking_fragments(want.takes_fragments)))
}

fn piece(piece: proto::FilePiece) -> Result<FileFrame, BodyError> {
    const M: &str = "FilePiece";
    Ok(FileFrame::Piece {
        file_id: fixed(M, "file_id", &piece.file_id)?,
        index: piece.index,
        data: bounded(M, "data", piece.data)?,
    })
}

fn stop(stop: proto::FileStop) -> Result<FileFrame, BodyError> {
    let reason = match stop.reason() {
        proto::FileStopReason::Paused => FileStopReason::Paused,
        proto::FileStopReason::Unavailable | proto::FileStopReason::Unspecified => {
            FileStopReason::Unavailable
        }
    };
    Ok(FileFrame::Stop { file_id: fixed("FileStop", "file_id", &stop.file_id)?, reason })
}
