//! The effects that the worker performs, and the queue in which they wait.

use core::cell::RefCell;
use core::ops::Range;
use core::time::Duration;
use std::rc::Rc;

use tortalk_api::protocol::{AnswerLine, RequestError, Response};
use tortalk_engine::Responder;
use tortalk_model::{Backoff, MonoMillis, Now};
use tortalk_profile::entropy::OsEntropy;
use tortalk_records::StorageName;

/// A server sends a keepalive every 10 s. After this long without a message it is gone.
const SILENCE_MAX: Duration = Duration::from_secs(35);
/// The time for the first message, which includes connecting.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// The id of a WebSocket, unique for the life of the worker.
pub type SocketId = u32;

/// A change of IndexedDB. All writes of one step belong into one transaction.
#[non_exhaustive]
pub enum Write {
    /// Stores a record, or deletes it.
    Record(String, Option<Vec<u8>>),
    /// Stores an encrypted piece of an attachment.
    Piece(StorageName, u32, Vec<u8>),
    /// Deletes all pieces of an attachment.
    Erase(StorageName),
    /// Deletes the pieces of all attachments but these.
    EraseOthers(Vec<StorageName>),
}

/// An effect to perform once the writes of its step are durable.
#[non_exhaustive]
pub enum Output {
    /// Opens a WebSocket to this URL.
    Connect(SocketId, String),
    /// Sends a binary message, once the WebSocket is open.
    Send(SocketId, Vec<u8>),
    /// Closes a WebSocket.
    Close(SocketId),
    /// A response or an event of the JSON protocol.
    Line(Vec<u8>),
    /// Reads pieces, and passes them to [`crate::Page::on_pieces`] with this token.
    Load(u32, StorageName, Range<u32>),
}

/// The handle through which all parts queue effects and read the clock.
#[derive(Clone)]
pub(crate) struct Io {
    queue: Rc<RefCell<Queue>>,
    clock: fn() -> Now,
}

#[derive(Default)]
struct Queue {
    writes: Vec<Write>,
    outputs: Vec<Output>,
    last_id: u32,
}

impl Io {
    pub(crate) fn new(clock: fn() -> Now) -> Self {
        Self { queue: Rc::default(), clock }
    }

    /// Returns a handle with the same clock and a queue of its own.
    pub(crate) fn separate(&self) -> Self {
        Self::new(self.clock)
    }

    pub(crate) fn now(&self) -> Now {
        (self.clock)()
    }

    pub(crate) fn next_id(&self) -> u32 {
        let queue = &mut *self.queue.borrow_mut();
        queue.last_id = queue.last_id.wrapping_add(1);
        queue.last_id
    }

    pub(crate) fn write(&self, write: Write) {
        self.queue.borrow_mut().writes.push(write);
    }

    pub(crate) fn output(&self, output: Output) {
        self.queue.borrow_mut().outputs.push(output);
    }

    pub(crate) fn has_outputs(&self) -> bool {
        !self.queue.borrow().outputs.is_empty()
    }

    pub(crate) fn take(&self) -> (Vec<Write>, Vec<Output>) {
        let queue = &mut *self.queue.borrow_mut();
        (core::mem::take(&mut queue.writes), core::mem::take(&mut queue.outputs))
    }
}

/// The reply channel of a request. One without an id discards the result.
pub(crate) struct Reply(pub(crate) Io, pub(crate) Option<u64>);

impl Responder for Reply {
    fn respond(self, outcome: Result<Response, RequestError>) {
        if self.1.is_some() {
            self.0.output(Output::Line(AnswerLine { id: self.1, outcome }.to_line()));
        }
    }

    fn is_closed(&self) -> bool {
        false
    }
}

/// A WebSocket, which is closed when this is dropped.
pub(crate) struct Socket {
    io: Io,
    pub(crate) id: SocketId,
    /// The time of the last message, or of the start.
    heard_at: Now,
    patience: Duration,
}

impl Socket {
    pub(crate) fn open(io: &Io, url: String) -> Self {
        let id = io.next_id();
        io.output(Output::Connect(id, url));
        Self { io: io.clone(), id, heard_at: io.now(), patience: CONNECT_TIMEOUT }
    }

    pub(crate) fn send(&self, message: Vec<u8>) {
        self.io.output(Output::Send(self.id, message));
    }

    pub(crate) fn record_message(&mut self) {
        (self.heard_at, self.patience) = (self.io.now(), SILENCE_MAX);
    }

    /// A browser's monotonic clock may stop while the phone sleeps, so the wall clock counts too.
    pub(crate) fn is_silent(&self) -> bool {
        let now = self.io.now();
        now.mono.since(self.heard_at.mono) >= self.patience
            || now.wall >= self.heard_at.wall.saturating_add(self.patience)
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        self.io.output(Output::Close(self.id));
    }
}

/// Exponential backoff with jitter.
#[derive(Default)]
pub(crate) struct Retry {
    delay: Option<Duration>,
    until: Option<MonoMillis>,
}

impl Retry {
    pub(crate) fn fail(&mut self, backoff: Backoff, now: MonoMillis) {
        let delay = *self.delay.insert(backoff.after(self.delay));
        let [random] = tortalk_model::entropy::array(&mut OsEntropy);
        self.until = Some(now + delay * (256 + u32::from(random)) / 512);
    }

    pub(crate) fn is_due(&self, now: MonoMillis) -> bool {
        self.until.is_none_or(|until| now >= until)
    }
}
