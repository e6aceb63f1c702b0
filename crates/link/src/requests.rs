//! Matches the file frames of a link to their requests (spec/attachments.md, section 4).

use core::ops::Range;
use std::collections::VecDeque;

use tortalk_model::FileId;
use tortalk_model::limits::files::OUTSTANDING_PIECES_MAX;
use tortalk_wire::FileFrame;

use crate::error::PeerViolation;

/// The unanswered requests in both directions. They bound the pieces that a peer can make us hold
/// and the work that it can queue.
#[derive(Default)]
pub(crate) struct FileRequests {
    ours: Queue,
    theirs: Queue,
}

impl FileRequests {
    pub(crate) fn on_sent(&mut self, frame: &FileFrame) {
        let is_in_order = match frame {
            FileFrame::Want(want) => self.ours.request(want.file_id(), want.pieces()),
            answer => self.theirs.answer(answer),
        };
        debug_assert!(is_in_order, "the owner keeps ATT-15 and ATT-17");
    }

    pub(crate) fn on_received(&mut self, frame: &FileFrame) -> Result<(), PeerViolation> {
        if let FileFrame::Want(want) = frame {
            let fits = self.theirs.request(want.file_id(), want.pieces());
            // req: ATT-17
            if !fits {
                return Err(PeerViolation::TooManyRequests);
            }
            return Ok(());
        }
        let is_expected = self.ours.answer(frame);
        // req: ATT-16
        if !is_expected {
            return Err(PeerViolation::Unrequested);
        }
        Ok(())
    }
}

/// The outstanding pieces of one direction, oldest first.
#[derive(Default)]
struct Queue(VecDeque<(FileId, Range<u32>)>);

impl Queue {
    /// Returns false if too many pieces are now outstanding.
    fn request(&mut self, file_id: FileId, pieces: Range<u32>) -> bool {
        self.0.push_back((file_id, pieces));
        let outstanding: usize = self.0.iter().map(|(_, pieces)| pieces.len()).sum();
        outstanding <= OUTSTANDING_PIECES_MAX as usize
    }

    /// Returns false if the frame is not the next answer.
    fn answer(&mut self, frame: &FileFrame) -> bool {
        let Some((wanted, pieces)) = self.0.front_mut() else { return false };
        let is_next = match frame {
            FileFrame::Piece { file_id, index, .. } => {
                file_id == wanted && pieces.next() == Some(*index)
            }
            FileFrame::Stop { file_id, .. } => {
                pieces.start = pieces.end;
                file_id == wanted
            }
            FileFrame::Want(_) => false,
        };
        if pieces.start == pieces.end {
            self.0.pop_front();
        }
        is_next
    }
}
