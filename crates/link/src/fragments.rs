//! Sends pieces in small parts until the path has proved fast (spec/thin-links.md, section 2).
//!
//! A piece takes a minute at 10 kbit/s, and neither a kernel nor Tor says how much of what it has
//! accepted is still queued. The peer's acknowledgements do, so that a text waits only for seconds.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::MonoMillis;
use tortalk_model::limits::files::FRAGMENT_BYTES_MAX;
use tortalk_wire::{FileFrame, FragmentBytes, FragmentFrame, Frame, FrameDecoder};

use crate::error::{LinkError, PeerViolation};

/// With its headers, a fragment of this size fits one packet.
const PACKET_BYTES: usize = 1360;
/// Enough packets for TCP to repair a loss without a timeout.
const WINDOW_BYTES_MIN: usize = 4 * PACKET_BYTES;
/// The window also holds what the path delivers in a round trip and this time.
const QUEUE_DELAY: Duration = Duration::from_millis(1500);
/// With this window, whole pieces delay a text by about a second.
const FAST_WINDOW_BYTES: usize = 128 * 1024;

/// The answers to the peer's requests.
#[derive(Default)]
pub(crate) struct FragmentSender {
    is_wanted: bool,
    is_fast: bool,
    /// Encoded frames that have yet to be cut into fragments.
    queued: VecDeque<u8>,
    sent: u64,
    acknowledged: u64,
    /// The end and the send time of each unacknowledged fragment.
    in_flight: VecDeque<(u64, MonoMillis)>,
    /// The time and the size of each fragment that was acknowledged lately.
    delivered: VecDeque<(MonoMillis, usize)>,
    round_trip_min: Option<Duration>,
}

impl FragmentSender {
    pub(crate) const fn enable(&mut self) {
        self.is_wanted = true;
    }

    pub(crate) fn queued_bytes(&self) -> usize {
        self.queued.len()
    }

    /// Takes an answer that has to go in fragments. Returns false for any other frame.
    // req: THN-02
    pub(crate) fn queue(&mut self, frame: &Frame) -> bool {
        let is_answer =
            matches!(frame, Frame::File(FileFrame::Piece { .. } | FileFrame::Stop { .. }));
        let is_taken = is_answer && self.is_wanted && !self.is_fast;
        if is_taken {
            self.queued.extend(frame.encode_for_fragments());
        }
        is_taken
    }

    /// Appends the fragments that the window allows to `frames`.
    // req: THN-06
    pub(crate) fn release(&mut self, now: MonoMillis, frames: &mut Vec<u8>) {
        if self.queued.is_empty() {
            return;
        }
        let span = self.round_trip_min.unwrap_or_default() + QUEUE_DELAY;
        self.delivered.retain(|(at, _)| now.since(*at) <= span);
        let window = WINDOW_BYTES_MIN + self.delivered.iter().map(|(_, len)| len).sum::<usize>();
        self.is_fast = window >= FAST_WINDOW_BYTES;
        let size = (window / 4).clamp(PACKET_BYTES, FRAGMENT_BYTES_MAX);
        while !self.queued.is_empty()
            && (self.is_fast || (self.sent - self.acknowledged) as usize + size <= window)
        {
            let data = Vec::from_iter(self.queued.drain(..size.min(self.queued.len())));
            self.sent += data.len() as u64;
            self.in_flight.push_back((self.sent, now));
            let data = FragmentBytes::try_from(data).expect("neither empty nor too long");
            Frame::Fragment(FragmentFrame::Data(data)).encode_to(frames);
        }
        if self.queued.is_empty() {
            self.queued = VecDeque::new();
        }
    }

    pub(crate) fn on_ack(&mut self, received: u64, now: MonoMillis) -> Result<(), PeerViolation> {
        // req: THN-05
        if received > self.sent {
            return Err(PeerViolation::Unrequested);
        }
        while let Some((end, sent_at)) = self.in_flight.pop_front_if(|(end, _)| *end <= received) {
            let round_trip = now.since(sent_at);
            self.round_trip_min =
                Some(self.round_trip_min.map_or(round_trip, |t| t.min(round_trip)));
            self.delivered.push_back((now, (end - self.acknowledged) as usize));
            self.acknowledged = end;
        }
        Ok(())
    }
}

/// The answers to our requests.
#[derive(Default)]
pub(crate) struct FragmentReceiver {
    is_expected: bool,
    decoder: Option<Box<FrameDecoder>>,
    received: u64,
    acknowledged: u64,
}

impl FragmentReceiver {
    pub(crate) const fn expect(&mut self) {
        self.is_expected = true;
    }

    /// Returns the answers that this fragment completes.
    pub(crate) fn on_data(&mut self, mut data: &[u8]) -> Result<Vec<FileFrame>, LinkError> {
        // req: THN-04
        if !self.is_expected {
            return Err(PeerViolation::Unrequested.into());
        }
        self.received += data.len() as u64;
        let decoder = self.decoder.get_or_insert_with(|| Box::new(FrameDecoder::for_fragments()));
        let mut answers = Vec::new();
        while let Some(frame) = decoder.next(&mut data)? {
            match frame {
                Frame::File(answer @ (FileFrame::Piece { .. } | FileFrame::Stop { .. })) => {
                    answers.push(answer);
                }
                // req: THN-04
                _ => return Err(PeerViolation::Unrequested.into()),
            }
        }
        Ok(answers)
    }

    /// Appends one acknowledgement for all that has arrived since the last to `frames`.
    // req: THN-03
    pub(crate) fn acknowledge(&mut self, frames: &mut Vec<u8>) {
        if core::mem::replace(&mut self.acknowledged, self.received) < self.received {
            Frame::Fragment(FragmentFrame::Ack(self.received)).encode_to(frames);
        }
    }

    pub(crate) fn partial_piece_bytes(&self) -> usize {
        self.decoder.as_ref().map_or(0, |decoder| decoder.partial_piece_bytes())
    }
}
