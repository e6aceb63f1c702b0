//! The rules of one link connection, as a sans-IO state machine around a [`Link`].
//!
//! It adds what a byte stream needs beyond the protocol: an output buffer for partial writes, a
//! bound on that buffer, a stall timeout, the check for early bytes, and a `Bye` at the maximum
//! age. The driver supplies bytes and time, and owns the socket.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_link::{Link, LinkError, LinkEvent, PeerAuth};
use tortalk_model::MonoMillis;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_wire::{Bye, ByeReason, CallBytes, FileFrame, Frame};

/// The usual stall timeout: the time for which a peer may accept none of the pending output.
pub const STALL_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum output buffered for a peer that does not read.
const OUTPUT_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The largest output buffer that is kept for reuse.
const SPARE_BYTES_MAX: usize = 2 * 1024 * 1024;
/// The joins and packets of calls that wait for the driver. One read can hold many after a stall.
const CALL_DATA_MAX: usize = 64;
/// The packets of a call are dropped while the peer has taken nothing for this long.
const CALL_DELAY_MAX: Duration = Duration::from_millis(400);

/// The reason for which a connection has to be closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CloseReason {
    /// The output exceeded its bound, or the stall timeout expired.
    #[error("the peer is not reading")]
    Stalled,
    /// The link reached its maximum age. A `Bye` is queued.
    #[error("the link has reached its maximum age")]
    Aged,
    /// The link has already ended, for example with the peer's `Bye`.
    #[error("the link has ended")]
    Ended,
    /// The peer did not authenticate in time, or has been silent for too long.
    #[error(transparent)]
    TimedOut(LinkError),
    /// The link rejected bytes from the peer.
    #[error(transparent)]
    Rejected(LinkError),
}

impl CloseReason {
    /// True if the driver should try to send [`Connection::take_output`] before it closes.
    pub const fn allows_flush(self) -> bool {
        !matches!(self, Self::Stalled | Self::TimedOut(_))
    }

    /// True if the peer violated the protocol.
    pub const fn is_peer_fault(self) -> bool {
        matches!(self, Self::Rejected(LinkError::Frame(_) | LinkError::Peer(_)))
    }
}

/// Frames from the peer.
#[derive(Debug)]
#[non_exhaustive]
pub struct Received {
    /// The frames in order of arrival; never empty.
    pub frames: Vec<Frame>,
    /// The number of bytes received since the previous frames were taken.
    pub bytes: usize,
}

/// One end of a link connection.
pub struct Connection {
    link: Link,
    stall_timeout: Duration,
    /// Encrypted bytes, of which the first `written` have been sent.
    output: Vec<u8>,
    written: usize,
    /// The previous output's buffer. It is freed at the next tick, so an idle link holds none.
    spare: Vec<u8>,
    /// The last time at which `output` was refilled or partly sent.
    progress_at: MonoMillis,
    /// Bytes received since frames were last taken.
    undelivered_bytes: usize,
    is_authenticated: bool,
    /// Bounded by the link, which admits only requested pieces.
    file_frames: Vec<FileFrame>,
    call_data: VecDeque<CallBytes>,
}

impl Connection {
    /// Wraps a link that has not received anything yet.
    pub const fn new(link: Link, stall_timeout: Duration) -> Self {
        Self {
            link,
            stall_timeout,
            output: Vec::new(),
            written: 0,
            spare: Vec::new(),
            progress_at: MonoMillis(0),
            undelivered_bytes: 0,
            is_authenticated: false,
            file_frames: Vec::new(),
            call_data: VecDeque::new(),
        }
    }

    /// The link, for its role and handshake hash.
    pub const fn link(&self) -> &Link {
        &self.link
    }

    /// Refills [`Self::output`] and returns the time at which to call [`Self::tick`]. Call it
    /// after every other input.
    ///
    /// # Errors
    /// The link has ended, or too much output is pending.
    pub fn poll(&mut self, now: MonoMillis) -> Result<MonoMillis, CloseReason> {
        self.link.pace(now);
        let queued = self.link.output_len() + self.link.withheld_bytes();
        if self.output().len() + queued > OUTPUT_BYTES_MAX {
            return Err(CloseReason::Stalled);
        }
        if self.output.is_empty() && self.link.has_output() {
            let spare = core::mem::take(&mut self.spare);
            (self.output, self.progress_at) = (self.link.exchange_output(spare), now);
        }
        let deadline = self.link.next_deadline().ok_or(CloseReason::Ended)?;
        Ok(self.stalls_at().map_or(deadline, |stalls_at| stalls_at.min(deadline)))
    }

    /// Handles the timers.
    ///
    /// # Errors
    /// A timeout has expired, or the link has reached its maximum age.
    pub fn tick(&mut self, now: MonoMillis) -> Result<(), CloseReason> {
        if self.stalls_at().is_some_and(|stalls_at| now >= stalls_at) {
            return Err(CloseReason::Stalled);
        }
        self.spare = Vec::new();
        match self.link.tick(now) {
            Err(LinkError::Aged) => {
                self.close(ByeReason::Age);
                Err(CloseReason::Aged)
            }
            other => other.map_err(CloseReason::TimedOut),
        }
    }

    /// Processes bytes from the peer.
    ///
    /// # Errors
    /// [`CloseReason::Rejected`]. Frames that preceded the error can still be taken.
    pub fn receive(&mut self, bytes: &[u8], now: MonoMillis) -> Result<(), CloseReason> {
        // Only the last read of the handshake can contain frames.
        let before = if self.is_authenticated { self.undelivered_bytes } else { 0 };
        self.undelivered_bytes = before.saturating_add(bytes.len());
        self.link.receive(bytes, now).map_err(CloseReason::Rejected)
    }

    /// Returns the peer once, when it has authenticated.
    pub fn take_peer(&mut self) -> Option<PeerAuth> {
        if self.is_authenticated {
            return None;
        }
        let LinkEvent::Authenticated(peer) = self.link.next_event()? else { return None };
        self.is_authenticated = true;
        Some(peer)
    }

    /// Returns the frames that have arrived, but none before [`Self::take_peer`] has succeeded.
    pub fn take_frames(&mut self) -> Option<Received> {
        if !self.is_authenticated {
            return None;
        }
        let mut frames = Vec::new();
        while let Some(event) = self.link.next_event() {
            let LinkEvent::Frame(frame) = event else { continue };
            match frame.into_file() {
                Ok(frame) => {
                    // File frames do not count towards the engine's queue.
                    let bytes =
                        if matches!(frame, FileFrame::Piece { .. }) { PIECE_BYTES } else { 0 };
                    self.undelivered_bytes = self.undelivered_bytes.saturating_sub(bytes);
                    self.file_frames.push(frame);
                }
                Err(Frame::Call(data)) => {
                    self.undelivered_bytes = self.undelivered_bytes.saturating_sub(data.len());
                    self.call_data.drain(..self.call_data.len().saturating_sub(CALL_DATA_MAX - 1));
                    self.call_data.push_back(data);
                }
                Err(frame) => frames.push(frame),
            }
        }
        (!frames.is_empty())
            .then(|| Received { frames, bytes: core::mem::take(&mut self.undelivered_bytes) })
    }

    /// Returns the frames of file transfers, which [`Self::take_frames`] has set aside.
    pub fn take_file_frames(&mut self) -> Vec<FileFrame> {
        core::mem::take(&mut self.file_frames)
    }

    /// Returns the joins and packets of calls, which [`Self::take_frames`] has set aside.
    pub fn take_call_data(&mut self) -> impl Iterator<Item = CallBytes> + use<> {
        core::mem::take(&mut self.call_data).into_iter()
    }

    /// Queues a join or a packet of a call, unless it would arrive too late to be of use.
    pub fn send_call_data(&mut self, data: Vec<u8>, now: MonoMillis) {
        let is_congested = !self.output.is_empty() && now.since(self.progress_at) >= CALL_DELAY_MAX;
        if let (Ok(data), false) = (data.try_into(), is_congested) {
            self.link.send(&Frame::Call(data));
        }
    }

    /// Admits the authenticated peer of a responder. `unread` holds bytes that are waiting in the
    /// socket; one is enough.
    ///
    /// # Errors
    /// The peer sent bytes before it was admitted.
    pub fn admit(&mut self, unread: &[u8], now: MonoMillis) -> Result<(), CloseReason> {
        // req: LNK-32
        if !unread.is_empty() {
            self.receive(unread, now)?;
        }
        self.link.admit();
        Ok(())
    }

    /// Queues a frame.
    pub fn send(&mut self, frame: &Frame) {
        self.link.send(frame);
    }

    /// Queues a `Bye`. The driver then sends [`Self::take_output`] and closes the socket.
    pub fn close(&mut self, reason: ByeReason) {
        self.link.send(&Frame::Bye(Bye { reason }));
    }

    /// True if further pieces would not only wait in a buffer.
    pub fn has_room_for_pieces(&self) -> bool {
        self.output.is_empty() && self.link.withheld_bytes() < PIECE_BYTES
    }

    /// The bytes to write next.
    pub fn output(&self) -> &[u8] {
        &self.output[self.written..]
    }

    /// Records that the socket accepted the first `count` bytes of [`Self::output`].
    pub fn advance(&mut self, count: usize, now: MonoMillis) {
        self.progress_at = now;
        self.written += count;
        if self.written >= self.output.len() {
            let sent = core::mem::take(&mut self.output);
            if sent.capacity() <= SPARE_BYTES_MAX {
                self.spare = sent;
            }
            self.written = 0;
        }
    }

    /// Takes all bytes that have not been sent yet.
    pub fn take_output(&mut self) -> Vec<u8> {
        let written = core::mem::take(&mut self.written);
        let mut unsent = core::mem::take(&mut self.output).split_off(written);
        unsent.extend(self.link.take_output());
        unsent
    }

    fn stalls_at(&self) -> Option<MonoMillis> {
        (!self.output.is_empty()).then(|| self.progress_at + self.stall_timeout)
    }
}

#[cfg(test)]
mod tests;
