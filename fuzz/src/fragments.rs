//! Fragments and their acknowledgements on a paced link.

use std::collections::VecDeque;

use tortalk_link::{Link, LinkEvent};
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::{FileId, MonoMillis};
use tortalk_wire::{FileFrame, FileStopReason, FileWant, FragmentFrame, Frame, FrameDecoder};

use crate::link::pair;

/// Fewer than the pieces that may be outstanding, since each step requests at most one.
const STEPS_MAX: usize = 120;
const FILE: FileId = FileId::from_bytes([7; 32]);

/// Each three bytes are a step of ours or of the peer. Checks that exactly the requested answers
/// are accepted, however they are cut, and exactly the acknowledgements of bytes that were sent.
pub fn fragments(bytes: &[u8]) {
    let mut ends = Ends::new();
    for &[step, high, low] in bytes.as_chunks().0.iter().take(STEPS_MAX) {
        let (index, number) = (u32::from(high), u16::from_be_bytes([high, low]));
        let is_open = match step % 7 {
            0 => ends.request(index),
            1 => ends.queue(&answer(index, low).encode_for_fragments()),
            2 => ends.queue(&[high, low]),
            3 => ends.receive_fragment(usize::from(number / 4) + 1),
            4 => ends.serve(index),
            5 => ends.receive_ack(ends.sent.saturating_sub(high.into()) + u64::from(low)),
            _ => ends.wait(number.into()),
        };
        if !is_open {
            return;
        }
        ends.pace();
    }
}

/// Each step returns false if it has ended the link.
struct Ends {
    us: Link,
    /// It only encrypts, and never hears our end.
    they: Link,
    now: MonoMillis,
    /// `None` until we have requested a piece.
    requested: Option<VecDeque<u32>>,
    /// What the peer has yet to send in fragments.
    stream: VecDeque<u8>,
    decoder: FrameDecoder,
    /// The bytes of our fragments.
    sent: u64,
}

impl Ends {
    fn new() -> Self {
        let ((mut us, they), now) = (pair(), MonoMillis(0));
        us.pace(now);
        let decoder = FrameDecoder::for_fragments();
        Self { us, they, now, requested: None, stream: VecDeque::new(), decoder, sent: 0 }
    }

    fn request(&mut self, index: u32) -> bool {
        self.us.send(&FileFrame::Want(want(index)).into());
        self.requested.get_or_insert_default().push_back(index);
        true
    }

    fn queue(&mut self, bytes: &[u8]) -> bool {
        self.stream.extend(bytes);
        true
    }

    fn receive_fragment(&mut self, len: usize) -> bool {
        let data = Vec::from_iter(self.stream.drain(..len.min(self.stream.len())));
        let Ok(fragment) = data.clone().try_into() else { return true };
        let heard = self.receive(&Frame::Fragment(FragmentFrame::Data(fragment)));
        assert!(heard == self.expected_answers(&data), "the wrong answers were accepted");
        heard.is_some()
    }

    fn expected_answers(&mut self, mut data: &[u8]) -> Option<Vec<Frame>> {
        let (requested, mut answers) = (self.requested.as_mut()?, Vec::new());
        while let Some(frame) = self.decoder.next(&mut data).ok()? {
            let next = requested.pop_front()?;
            let is_next = match &frame {
                Frame::File(FileFrame::Piece { file_id, index, .. }) => {
                    (*file_id, *index) == (FILE, next)
                }
                Frame::File(FileFrame::Stop { file_id, .. }) => *file_id == FILE,
                _ => false,
            };
            answers.push(is_next.then_some(frame)?);
        }
        Some(answers)
    }

    fn serve(&mut self, index: u32) -> bool {
        let heard = self.receive(&FileFrame::Want(want(index).taking_fragments(true)).into());
        assert!(heard == Some(vec![FileFrame::Want(want(index)).into()]));
        self.us.send(&answer(index, 0));
        true
    }

    fn receive_ack(&mut self, received: u64) -> bool {
        let heard = self.receive(&Frame::Fragment(FragmentFrame::Ack(received)));
        assert!(heard == (received <= self.sent).then(Vec::new), "{received} of {}", self.sent);
        heard.is_some()
    }

    const fn wait(&mut self, millis: u64) -> bool {
        self.now.0 += millis;
        true
    }

    fn pace(&mut self) {
        let withheld = self.us.withheld_bytes();
        self.us.pace(self.now);
        self.sent += (withheld - self.us.withheld_bytes()) as u64;
        let announced = self.us.output_len();
        assert_eq!(self.us.take_output().len(), announced);
    }

    /// Returns the frames that our end passes on, or `None` if it has ended.
    fn receive(&mut self, frame: &Frame) -> Option<Vec<Frame>> {
        self.they.send(frame);
        self.us.receive(&self.they.take_output(), self.now).ok()?;
        let frames = core::iter::from_fn(|| self.us.next_event()).map(|event| match event {
            LinkEvent::Frame(frame) => frame,
            LinkEvent::Authenticated(_) => panic!("authenticated twice"),
        });
        Some(frames.collect())
    }
}

fn want(index: u32) -> FileWant {
    FileWant::new(FILE, index..index + 1, 0).expect("one piece")
}

fn answer(index: u32, choice: u8) -> Frame {
    match choice % 3 {
        0 => {
            let data = vec![choice; PIECE_BYTES].try_into().expect("a piece");
            FileFrame::Piece { file_id: FILE, index, data }.into()
        }
        1 => FileFrame::Stop { file_id: FILE, reason: FileStopReason::Paused }.into(),
        _ => Frame::End,
    }
}
