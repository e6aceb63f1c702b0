//! Serves the control protocol on any reader and writer.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncBufRead, AsyncBufReadExt, AsyncWrite, AsyncWriteExt};
use tokio::sync::{Semaphore, mpsc};
use tokio::task::{JoinHandle, JoinSet};

use super::LINE_BYTES_MAX;
use super::event::NodeEvent;
use super::protocol::{AnswerLine, ErrorKind, Request, RequestError, RequestLine, Response};
use crate::handle::{Events, Handle};

/// Maximum unanswered requests per connection.
const IN_FLIGHT_MAX: usize = 64;
/// Maximum lines queued for a slow client.
const LINES_WAITING_MAX: usize = 64;
/// Grace period for a client to read the remaining lines after the node has stopped.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);

/// Behaviour when the reader reaches EOF.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AtEnd {
    /// Answer the outstanding requests, then stop serving.
    Close,
    /// As [`AtEnd::Close`], but keep writing events until the node stops.
    KeepEvents,
}

/// The point from which events are written.
#[derive(Debug)]
pub enum EventsFrom {
    /// From the start, using this subscription.
    Start(Events),
    /// From the first `events` request.
    Request,
}

/// Serves requests from `reader` on `writer` until the reader ends, the writer fails or the node
/// stops.
///
/// Requests take effect in line order. Responses may arrive out of order and carry their request's
/// id.
///
/// # Errors
///
/// If the reader fails. A closed writer is not an error.
pub async fn serve<R, W>(
    handle: Handle,
    reader: R,
    writer: W,
    from: EventsFrom,
    at_end: AtEnd,
) -> io::Result<()>
where
    R: AsyncBufRead + Unpin,
    W: AsyncWrite + Unpin + Send + 'static,
{
    let (lines, to_write) = mpsc::channel(LINES_WAITING_MAX);
    // The task is aborted with this future, even if the client has stopped reading.
    let mut writing = JoinSet::new();
    writing.spawn(write_lines(writer, to_write));
    let mut session = Session {
        handle: handle.for_another(),
        lines,
        in_flight: Arc::new(Semaphore::new(IN_FLIGHT_MAX)),
        answers: JoinSet::new(),
        events: None,
    };
    if let EventsFrom::Start(events) = from {
        session.subscribe(events);
    }
    let result = tokio::select! {
        result = session.read(LineReader::new(reader, LINE_BYTES_MAX)) => result,
        () = handle.stopped() => Ok(()),
        _ = writing.join_next() => return Ok(()),
    };
    let nobody_reads = async {
        handle.stopped().await;
        tokio::time::sleep(DRAIN_TIMEOUT).await;
    };
    tokio::select! {
        () = drain_session(session, writing, &handle, at_end) => {}
        () = nobody_reads => {}
    }
    result
}

async fn drain_session(
    mut session: Session,
    mut writing: JoinSet<()>,
    handle: &Handle,
    at_end: AtEnd,
) {
    while session.answers.join_next().await.is_some() {}
    if let Some(events) = session.events.take() {
        // The forwarder exits after the node's last event.
        if at_end == AtEnd::Close && !handle.has_stopped() {
            events.abort();
        }
        let _aborted = events.await;
    }
    drop(session);
    let _written = writing.join_next().await;
}

struct Session {
    handle: Handle,
    lines: mpsc::Sender<Vec<u8>>,
    in_flight: Arc<Semaphore>,
    answers: JoinSet<()>,
    events: Option<JoinHandle<()>>,
}

impl Session {
    async fn read<R: AsyncBufRead + Unpin>(&mut self, mut reader: LineReader<R>) -> io::Result<()> {
        while let Some(line) = reader.next().await? {
            while self.answers.try_join_next().is_some() {}
            let parsed = match &line {
                Line::Whole(bytes) if bytes.trim_ascii().is_empty() => continue,
                Line::Whole(bytes) => RequestLine::parse(bytes),
                Line::TooLong(_) => Err((None, too_long())),
            };
            match parsed {
                Ok(RequestLine { id, request }) => self.handle_request(id, request).await,
                Err((id, error)) => self.respond(id, Err(error)).await,
            }
        }
        Ok(())
    }

    async fn handle_request(&mut self, id: u64, request: Request) {
        let permit = Arc::clone(&self.in_flight).acquire_owned().await;
        let permit = permit.expect("the semaphore is never closed");
        let events = matches!(request, Request::Events);
        // Submit before spawning the task, so that requests take effect in line order.
        let pending = self.handle.submit(request).await;
        if events {
            self.respond(Some(id), pending.outcome().await).await;
            self.subscribe(self.handle.events());
            return;
        }
        let lines = self.lines.clone();
        self.answers.spawn(async move {
            let line = AnswerLine { id: Some(id), outcome: pending.outcome().await }.to_line();
            let _client_gone = lines.send(line).await;
            drop(permit);
        });
    }

    async fn respond(&self, id: Option<u64>, outcome: Result<Response, RequestError>) {
        let _client_gone = self.lines.send(AnswerLine { id, outcome }.to_line()).await;
    }

    fn subscribe(&mut self, events: Events) {
        if self.events.is_none() {
            let lines = self.lines.clone();
            self.events = Some(tokio::spawn(forward_events(events, lines)));
        }
    }
}

async fn forward_events(mut events: Events, lines: mpsc::Sender<Vec<u8>>) {
    while let Some(event) = events.next().await {
        let last = event.event == NodeEvent::Stopped;
        if lines.send(event.to_line()).await.is_err() || last {
            return;
        }
    }
}

async fn write_lines<W: AsyncWrite + Unpin>(mut writer: W, mut lines: mpsc::Receiver<Vec<u8>>) {
    while let Some(line) = lines.recv().await {
        if writer.write_all(&line).await.is_err() || writer.flush().await.is_err() {
            return;
        }
    }
    let _gone = writer.shutdown().await;
}

fn too_long() -> RequestError {
    let message = format!("the line is longer than {LINE_BYTES_MAX} bytes: send a shorter request");
    RequestError::new(ErrorKind::TooLong, message)
}

/// The UTF-8 BOM, which Windows programs prepend to text.
const BYTE_ORDER_MARK: &[u8] = &[0xef, 0xbb, 0xbf];

/// One line, without its newline.
#[derive(Debug, PartialEq, Eq)]
pub enum Line {
    /// A complete line.
    Whole(Vec<u8>),
    /// The length of a line that exceeded the limit and was discarded.
    TooLong(usize),
}

/// A line reader whose memory is bounded by the limit plus one buffer. Strips a byte-order mark
/// from the first line.
#[derive(Debug)]
pub struct LineReader<R> {
    reader: R,
    limit: usize,
    line: Vec<u8>,
    /// The length of the current line so far, including discarded bytes.
    bytes: usize,
    is_first: bool,
}

impl<R: AsyncBufRead + Unpin> LineReader<R> {
    /// Creates a reader for lines of at most `limit` bytes.
    pub const fn new(reader: R, limit: usize) -> Self {
        Self { reader, limit, line: Vec::new(), bytes: 0, is_first: true }
    }

    /// Returns the next line, or `None` at EOF. The last line need not end in a newline. Cancel
    /// safe.
    ///
    /// # Errors
    ///
    /// If the reader fails.
    pub async fn next(&mut self) -> io::Result<Option<Line>> {
        loop {
            let buffer = self.reader.fill_buf().await?;
            if buffer.is_empty() {
                return Ok(if self.bytes == 0 { None } else { Some(self.complete()) });
            }
            let end = buffer.iter().position(|&byte| byte == b'\n');
            let part = &buffer[..end.unwrap_or(buffer.len())];
            self.bytes = self.bytes.saturating_add(part.len());
            if self.bytes > self.limit {
                self.line = Vec::new();
            } else {
                self.line.extend_from_slice(part);
            }
            let consumed = part.len() + usize::from(end.is_some());
            self.reader.consume(consumed);
            if end.is_some() {
                return Ok(Some(self.complete()));
            }
        }
    }

    fn complete(&mut self) -> Line {
        let mut line = core::mem::take(&mut self.line);
        let bytes = core::mem::take(&mut self.bytes);
        if core::mem::take(&mut self.is_first) && line.starts_with(BYTE_ORDER_MARK) {
            line.drain(..BYTE_ORDER_MARK.len());
        }
        if bytes > self.limit { Line::TooLong(bytes) } else { Line::Whole(line) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn lines(input: &[u8], limit: usize, buffer: usize) -> Vec<Line> {
        let reader = tokio::io::BufReader::with_capacity(buffer, input);
        let mut reader = LineReader::new(reader, limit);
        let mut found = Vec::new();
        while let Some(line) = reader.next().await.expect("memory does not fail") {
            found.push(line);
        }
        found
    }

    #[tokio::test]
    async fn a_line_over_the_limit_is_skipped_and_the_next_one_read() {
        for buffer in [1, 3, 64] {
            let found = lines(b"abc\n\nabcdefgh\nab", 4, buffer).await;
            let whole = |text: &str| Line::Whole(text.as_bytes().to_vec());
            assert_eq!(found, [whole("abc"), whole(""), Line::TooLong(8), whole("ab")]);
        }
    }

    #[tokio::test]
    async fn a_byte_order_mark_is_no_part_of_the_first_line() {
        for buffer in [1, 2, 64] {
            let found = lines(b"\xef\xbb\xbf{}\n\xef\xbb\xbf\n", 8, buffer).await;
            let whole = |bytes: &[u8]| Line::Whole(bytes.to_vec());
            assert_eq!(found, [whole(b"{}"), whole(BYTE_ORDER_MARK)]);
        }
    }

    #[tokio::test]
    async fn a_line_without_an_end_takes_no_memory() {
        let input = vec![b'x'; 100_000];
        let mut reader = LineReader::new(&input[..], 10);
        assert_eq!(reader.next().await.ok().flatten(), Some(Line::TooLong(100_000)));
        assert!(reader.line.capacity() < 1_000);
    }
}
