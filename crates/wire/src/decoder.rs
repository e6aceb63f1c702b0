//! Incremental decoding of a byte stream into frames.

use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::limits::{FRAME_BYTES_MAX, UNKNOWN_FRAME_BYTES_MAX};

use crate::convert::{self, BodyError};
use crate::files::FileFrame;
use crate::frame::{Frame, FrameType};

/// Size of the `length` and `type` that precede a frame's body.
const HEADER: usize = 6;

/// A framing violation by the peer. All are fatal to the link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FrameError {
    /// The length is too short to include the type.
    #[error("the frame is too short to hold its type ({0} bytes)")]
    TooShort(u32),
    /// A length over the limit.
    #[error("the frame is too long ({found} bytes, limit {limit})")]
    TooLong {
        /// The length found, in bytes.
        found: u32,
        /// The limit, in bytes.
        limit: u32,
    },
    /// A critical type that this version does not know.
    #[error("unknown critical frame type {0}")]
    UnknownCritical(FrameType),
    /// The link's allowance for bytes in unknown frames is exceeded.
    #[error("too many bytes in frames of unknown types")]
    UnknownBudget,
    /// The body does not match its type.
    #[error(transparent)]
    Body(#[from] BodyError),
}

/// Incremental frame decoder.
///
/// Buffers at most one incomplete frame and allocates at most 64 KiB ahead of its bytes. Errors
/// are sticky: every later call returns the same error.
#[derive(Debug)]
pub struct FrameDecoder {
    frame_limit: u32,
    unknown_left: usize,
    /// Header and body of the incomplete frame.
    partial: Vec<u8>,
    /// The last 64 KiB of an incomplete `FilePiece`. They are usually its data, and are then
    /// passed on without a copy.
    piece: Vec<u8>,
    /// Remaining bytes of an unknown frame to discard.
    skip: usize,
    takes_short_pages: bool,
    failed: Option<FrameError>,
}

impl FrameDecoder {
    /// Creates a decoder with the limits of an authenticated link.
    pub fn new() -> Self {
        Self::with_limits(FRAME_BYTES_MAX, UNKNOWN_FRAME_BYTES_MAX)
    }

    /// Creates a decoder with custom limits for one frame (type and body) and for all unknown
    /// frames combined. Both are capped at the limits of [`FrameDecoder::new`].
    pub fn with_limits(frame_bytes: usize, unknown_bytes: usize) -> Self {
        Self {
            frame_limit: frame_bytes.min(FRAME_BYTES_MAX) as u32,
            unknown_left: unknown_bytes.min(UNKNOWN_FRAME_BYTES_MAX),
            partial: Vec::new(),
            piece: Vec::new(),
            skip: 0,
            takes_short_pages: false,
            failed: None,
        }
    }

    /// Creates a decoder for the stream inside fragments, which has no unknown frames, and can have
    /// the short pages of [`Frame::encode_for_fragments`].
    pub fn for_fragments() -> Self {
        Self { takes_short_pages: true, ..Self::with_limits(FRAME_BYTES_MAX, 0) }
    }

    /// Consumes bytes from `input` until a frame is complete. Returns `None` if `input` runs out
    /// first.
    ///
    /// # Errors
    ///
    /// [`FrameError`], in the order checked: length, type, body. Length and type are checked on
    /// arrival, without waiting for the body.
    pub fn next(&mut self, input: &mut &[u8]) -> Result<Option<Frame>, FrameError> {
        if let Some(error) = self.failed {
            return Err(error);
        }
        let result = self.advance(input);
        self.failed = result.as_ref().err().copied();
        if self.failed.is_some() {
            (self.partial, self.piece) = (Vec::new(), Vec::new());
        }
        result
    }

    /// Returns true if no frame is partially received.
    pub fn is_between_frames(&self) -> bool {
        self.partial.is_empty() && self.skip == 0
    }

    /// Returns how much of an incomplete `FilePiece`'s data has arrived, in bytes.
    pub const fn partial_piece_bytes(&self) -> usize {
        self.piece.len()
    }

    fn advance(&mut self, input: &mut &[u8]) -> Result<Option<Frame>, FrameError> {
        loop {
            let skipped = self.skip.min(input.len());
            *input = &input[skipped..];
            self.skip -= skipped;

            if !self.fill(4, input) {
                return Ok(None);
            }
            let length = self.check_length()?;
            if !self.fill(HEADER, input) {
                return Ok(None);
            }
            let kind = FrameType(u16::from_be_bytes([self.partial[4], self.partial[5]]));
            if kind.name().is_none() {
                self.skip_unknown(kind, length)?;
                continue;
            }
            if kind == FrameType::FILE_PIECE && length >= 2 + PIECE_BYTES {
                if !self.fill(4 + length - PIECE_BYTES, input) || !self.fill_piece(input) {
                    return Ok(None);
                }
                let tail = core::mem::take(&mut self.piece);
                let frame = FileFrame::decode_piece(&self.partial[HEADER..], tail)?;
                self.partial.clear();
                return Ok(Some(frame.into()));
            }
            if !self.fill(4 + length, input) {
                return Ok(None);
            }
            let body = &self.partial[HEADER..];
            let frame = if self.takes_short_pages && kind == FrameType::FILE_PIECE {
                FileFrame::decode_short_page(body)?.into()
            } else {
                convert::decode_body(kind, body)
                    .expect("only types of the registry come this far")?
            };
            self.partial.clear();
            return Ok(Some(frame));
        }
    }

    /// Moves input into the partial frame until it has `wanted` bytes. Returns false if the input
    /// runs out.
    fn fill(&mut self, wanted: usize, input: &mut &[u8]) -> bool {
        let missing = wanted.saturating_sub(self.partial.len());
        let (taken, rest) = input.split_at(missing.min(input.len()));
        self.partial.extend_from_slice(taken);
        *input = rest;
        taken.len() == missing
    }

    fn fill_piece(&mut self, input: &mut &[u8]) -> bool {
        let missing = PIECE_BYTES - self.piece.len();
        let (taken, rest) = input.split_at(missing.min(input.len()));
        if !taken.is_empty() {
            self.piece.reserve_exact(missing);
        }
        self.piece.extend_from_slice(taken);
        *input = rest;
        taken.len() == missing
    }

    fn check_length(&self) -> Result<usize, FrameError> {
        let [a, b, c, d] = *self.partial.first_chunk().expect("four bytes are there");
        let length = u32::from_be_bytes([a, b, c, d]);
        // req: LNK-34
        if length < 2 {
            return Err(FrameError::TooShort(length));
        }
        // req: LNK-34
        if length > self.frame_limit {
            return Err(FrameError::TooLong { found: length, limit: self.frame_limit });
        }
        Ok(length as usize)
    }

    // req: LNK-36
    fn skip_unknown(&mut self, kind: FrameType, length: usize) -> Result<(), FrameError> {
        // req: LNK-35
        if kind.is_critical() {
            return Err(FrameError::UnknownCritical(kind));
        }
        // req: LNK-37
        if length + 4 > self.unknown_left {
            return Err(FrameError::UnknownBudget);
        }
        self.unknown_left = self.unknown_left.saturating_sub(length + 4);
        self.skip = length - 2;
        self.partial.clear();
        Ok(())
    }
}

impl Default for FrameDecoder {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;
