//! A connection to the target: bytes, records and frames, with a deadline.

use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout_at};

use super::transcript::{Direction, Log};
use crate::stack::StackError;
use crate::stack::frame::{Frame, Frames};
use crate::stack::noise::{Keys, Role, next_record};
use crate::stack::v1;

/// The reason a read produced nothing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadError {
    /// The target closed the connection.
    Closed,
    /// Nothing arrived within the deadline, which is inconclusive.
    TimedOut,
    /// The target sent something that the spec forbids.
    Violation(StackError),
}

/// The attempts at a handshake whose end is [ambiguous](ReadError::discard_late_close).
pub const HANDSHAKE_ATTEMPTS: usize = 3;

impl ReadError {
    /// Turns a close into a timeout and returns true if it came so late in a handshake that the
    /// target's own timeout of 5 s (LNK-45) may have caused it. Such a close proves no refusal.
    pub fn discard_late_close(&mut self, began: Instant) -> bool {
        let is_late = *self == Self::Closed && began.elapsed() >= Duration::from_secs(4);
        if is_late {
            *self = Self::TimedOut;
        }
        is_late
    }
}

impl std::fmt::Display for ReadError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Closed => f.write_str("the target closed the connection"),
            Self::TimedOut => f.write_str("nothing arrived before the deadline"),
            Self::Violation(refused) => write!(f, "the target sent invalid data: {refused}"),
        }
    }
}

/// The state of a link after something was sent on it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkState {
    /// It was closed, with the reason of the `Bye` if there was one.
    Closed(Option<i32>),
    /// It answered the ping that followed.
    Alive,
    /// It neither closed nor answered.
    Unresponsive,
    /// The target sent something that the spec forbids.
    Violation(StackError),
}

/// A connection on which the suite acts as one end.
#[derive(Debug)]
pub struct Link {
    stream: TcpStream,
    input: Vec<u8>,
    /// Total wire bytes received.
    pub received: usize,
    /// Timeout for one response.
    pub deadline: Duration,
    /// Our role.
    pub role: Role,
    /// The link version.
    pub version: u16,
    /// Set once the handshake is complete.
    pub keys: Option<Keys>,
    /// The target's `Auth`.
    pub auth: Option<v1::Auth>,
    /// The target's handshake payload.
    pub peer_list: Vec<u8>,
    /// True to write each byte separately.
    pub each_byte: bool,
    /// Length of the longest record plaintext so far.
    pub longest: usize,
    frames: Frames,
    /// Frames that were skipped while waiting for another.
    pub skipped_frames: Vec<Frame>,
    pings: u64,
    pongs: u64,
    log: Log,
}

impl Link {
    /// Wraps a new connection.
    #[must_use]
    pub fn new(stream: TcpStream, role: Role, deadline: Duration, log: Log) -> Self {
        Self {
            stream,
            input: Vec::new(),
            received: 0,
            deadline,
            role,
            version: 1,
            keys: None,
            auth: None,
            peer_list: Vec::new(),
            each_byte: false,
            longest: 0,
            frames: Frames::default(),
            skipped_frames: Vec::new(),
            pings: 0,
            pongs: 0,
            log,
        }
    }

    /// Writes raw bytes. Errors on a closed connection are ignored; the next read reveals them.
    pub async fn write(&mut self, bytes: &[u8], what: &str) {
        self.log.add(Direction::Sent, what, bytes);
        self.write_raw(bytes).await;
    }

    async fn write_raw(&mut self, bytes: &[u8]) {
        let step = if self.each_byte { 1 } else { bytes.len().max(1) };
        for chunk in bytes.chunks(step) {
            if let Err(error) = self.stream.write_all(chunk).await {
                self.log.add(Direction::Note, format!("write failed: {error}"), &[]);
                return;
            }
        }
    }

    /// Writes raw bytes without logging them, for floods.
    ///
    /// # Errors
    ///
    /// If the target has closed the connection.
    pub async fn write_unlogged(&mut self, bytes: &[u8]) -> std::io::Result<()> {
        self.stream.write_all(bytes).await
    }

    async fn read_more(&mut self, until: Instant) -> Result<(), ReadError> {
        let mut buffer = [0; 16_384];
        match timeout_at(until, self.stream.read(&mut buffer)).await {
            Err(_) => Err(ReadError::TimedOut),
            Ok(Ok(0) | Err(_)) => Err(ReadError::Closed),
            Ok(Ok(length)) => {
                self.received += length;
                self.input.extend_from_slice(&buffer[..length]);
                Ok(())
            }
        }
    }

    /// Reads the next handshake message, without its length prefix.
    ///
    /// # Errors
    ///
    /// If no complete message arrives.
    pub async fn read_message(&mut self) -> Result<Vec<u8>, ReadError> {
        let until = Instant::now() + self.deadline;
        loop {
            if let Some((length, rest)) = self.input.split_first_chunk::<2>() {
                let length = usize::from(u16::from_be_bytes(*length));
                if rest.len() >= length {
                    let whole: Vec<u8> = self.input.drain(..length + 2).collect();
                    self.log.add(Direction::Received, "handshake message", &whole);
                    return Ok(whole[2..].to_vec());
                }
            }
            self.read_more(until).await?;
        }
    }

    /// Waits for the connection to close. Returns `Ok` with the byte count if data arrives instead,
    /// and `TimedOut` if nothing happens.
    ///
    /// # Errors
    ///
    /// [`ReadError::Closed`] is the expected result.
    pub async fn read_end(&mut self) -> Result<usize, ReadError> {
        let before = self.received - self.input.len();
        self.read_more(Instant::now() + self.deadline).await?;
        Ok(self.received - before)
    }

    /// Checks that nothing arrives for a short time, reporting any data as `fault`. Later steps
    /// must show that the target is alive.
    ///
    /// # Errors
    ///
    /// If data arrives or the connection closes.
    pub async fn stays_silent(&mut self, fault: StackError) -> Result<(), ReadError> {
        const MOMENT: Duration = Duration::from_millis(200);
        if !self.input.is_empty() {
            return Err(ReadError::Violation(fault));
        }
        match self.read_more(Instant::now() + MOMENT).await {
            Ok(()) => Err(ReadError::Violation(fault)),
            Err(ReadError::TimedOut) => Ok(()),
            Err(ended) => Err(ended),
        }
    }

    /// Returns the number of the target's pings that were answered.
    #[must_use]
    pub fn pings_answered(&self) -> u64 {
        self.pongs
    }

    /// Reads records until the link ends, without answering any.
    pub async fn to_end_unanswered(&mut self) -> ReadError {
        let until = Instant::now() + self.deadline;
        loop {
            if let Err(ended) = self.read_record_until(until).await {
                return ended;
            }
        }
    }

    /// Reads and keeps frames until the link ends.
    pub async fn to_end(&mut self) -> ReadError {
        match self.expect(|_| None::<()>).await {
            Ok(()) => ReadError::TimedOut,
            Err(ended) => ended,
        }
    }

    fn own_direction(&mut self) -> &mut crate::stack::noise::Direction {
        let keys = self.keys.as_mut().expect("only after the handshake");
        match self.role {
            Role::Initiator => &mut keys.forth,
            Role::Responder => &mut keys.back,
        }
    }

    /// Encrypts bytes into a record without sending it.
    pub fn record(&mut self, plain: &[u8]) -> Vec<u8> {
        self.own_direction().seal(plain)
    }

    /// Sends one record.
    pub async fn send_plain(&mut self, plain: &[u8], what: &str) {
        let record = self.record(plain);
        self.log.add(Direction::Sent, format!("{what}, in clear:"), plain);
        self.write_raw(&record).await;
    }

    /// Sends a frame in its own record, or in several if it is long.
    pub async fn send(&mut self, frame: &Frame) {
        for (at, chunk) in frame.bytes().chunks(16_384).enumerate() {
            let name = if at == 0 { frame.name().to_owned() } else { "continued".to_owned() };
            self.send_plain(chunk, &name).await;
        }
    }

    /// Reads the next record and returns its plaintext.
    ///
    /// # Errors
    ///
    /// If no complete record arrives, or it does not decrypt.
    pub async fn read_record(&mut self) -> Result<Vec<u8>, ReadError> {
        self.read_record_until(Instant::now() + self.deadline).await
    }

    async fn read_record_until(&mut self, until: Instant) -> Result<Vec<u8>, ReadError> {
        loop {
            if let Some((record, _)) = next_record(&self.input).map_err(ReadError::Violation)? {
                let record = record.to_vec();
                self.input.drain(..record.len() + 2);
                let keys = self.keys.as_mut().expect("only after the handshake");
                let direction = match self.role {
                    Role::Initiator => &mut keys.back,
                    Role::Responder => &mut keys.forth,
                };
                let plain = direction.open(&record).map_err(ReadError::Violation)?;
                self.longest = self.longest.max(plain.len());
                return Ok(plain);
            }
            self.read_more(until).await?;
        }
    }

    async fn next_frame_until(&mut self, until: Instant) -> Result<Frame, ReadError> {
        loop {
            while let Some(frame) = self.frames.next().map_err(ReadError::Violation)? {
                self.log.add(Direction::Received, frame.name(), &frame.bytes());
                if let Frame::Ping(ping) = &frame {
                    self.pongs += 1;
                    self.send(&Frame::Pong(v1::Pong { nonce: ping.nonce })).await;
                    continue;
                }
                return Ok(frame);
            }
            let plain = self.read_record_until(until).await?;
            self.frames.put(&plain);
        }
    }

    /// Returns the next frame that `pick` accepts, setting others aside. Pings are answered.
    ///
    /// # Errors
    ///
    /// If no such frame arrives.
    pub async fn expect<T>(&mut self, pick: impl Fn(&Frame) -> Option<T>) -> Result<T, ReadError> {
        if let Some(at) = self.skipped_frames.iter().position(|frame| pick(frame).is_some()) {
            let frame = self.skipped_frames.remove(at);
            return pick(&frame).ok_or(ReadError::TimedOut);
        }
        let until = Instant::now() + self.deadline;
        loop {
            let frame = self.next_frame_until(until).await?;
            match pick(&frame) {
                Some(picked) => return Ok(picked),
                None => self.skipped_frames.push(frame),
            }
        }
    }

    /// Sends a `Ping` and waits for its `Pong`.
    ///
    /// # Errors
    ///
    /// If it does not arrive.
    pub async fn ping(&mut self) -> Result<(), ReadError> {
        self.pings += 1;
        let nonce = 0x7e57_0000_0000_0000 | self.pings;
        self.send(&Frame::Ping(v1::Ping { nonce })).await;
        self.expect(|frame| matches!(frame, Frame::Pong(p) if p.nonce == nonce).then_some(())).await
    }

    /// Sends a ping and returns the link's state.
    pub async fn probe(&mut self) -> LinkState {
        match self.ping().await {
            Ok(()) => LinkState::Alive,
            Err(ended) => self.state_after(ended),
        }
    }

    /// The same, for a link that is expected to end. A `Pong` says nothing about earlier frames,
    /// which another layer of the target may still be processing. So the link counts as alive only
    /// if it answers a second ping after the deadline.
    pub async fn probe_end(&mut self) -> LinkState {
        match self.probe().await {
            LinkState::Alive => {}
            seen => return seen,
        }
        match self.expect(|_| None::<()>).await {
            Ok(()) | Err(ReadError::TimedOut) => self.probe().await,
            Err(ended) => self.state_after(ended),
        }
    }

    fn state_after(&self, ended: ReadError) -> LinkState {
        let bye = self.skipped_frames.iter().find_map(|frame| match frame {
            Frame::Bye(bye) => Some(bye.reason),
            _ => None,
        });
        match ended {
            ReadError::Closed => LinkState::Closed(bye),
            ReadError::TimedOut => LinkState::Unresponsive,
            ReadError::Violation(refused) => LinkState::Violation(refused),
        }
    }

    /// Adds a note to the transcript.
    pub fn note(&self, text: &str) {
        self.log.add(Direction::Note, text, &[]);
    }

    /// Returns the number of bytes received in frames of unknown type.
    #[must_use]
    pub fn unknown_bytes(&self) -> usize {
        self.frames.unknown_bytes()
    }

    /// Returns Noise's `h`.
    #[must_use]
    pub fn handshake_hash(&self) -> [u8; 64] {
        self.keys.as_ref().map_or([0; 64], |keys| keys.handshake_hash)
    }
}
