//! IPC client for a node that runs in another process.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::Value;
use tokio::io::{AsyncWriteExt as _, BufReader};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;

use super::event::{EventLine, NodeEvent};
use super::lines::{Line, LineReader};
use super::protocol::{ErrorKind, Request, RequestError, RequestLine, Response};
use super::socket::{self, Reader, Writer};

/// The maximum length of a response line. History responses can be large.
const RESPONSE_BYTES_MAX: usize = 64 * 1024 * 1024;
/// Capacity of the event queue. Further events are counted and dropped. Backpressure could
/// deadlock, because the consumer may be waiting for a response that is queued behind the events.
const EVENTS_WAITING_MAX: usize = 256;

/// An error communicating with a node.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ClientError {
    /// No node runs on this profile.
    #[error("torTalk is not running on this profile: start it with `tortalk run`")]
    NotRunning,
    /// The socket belongs to another user.
    #[error("the control socket belongs to another user: check who owns the profile folder")]
    NotOurs,
    /// The connection broke.
    #[error("lost the connection to torTalk ({0}): check that it is still running")]
    Broken(io::ErrorKind),
    /// The response does not match the request.
    #[error("the running torTalk is a different version: update the older of the two")]
    Answer,
    /// The node rejected the request.
    #[error("{0}")]
    Refused(#[from] RequestError),
}

impl From<io::Error> for ClientError {
    fn from(error: io::Error) -> Self {
        Self::Broken(error.kind())
    }
}

/// A connection to a profile's node. Closed on drop.
#[derive(Debug)]
pub struct Client {
    writer: tokio::sync::Mutex<Writer>,
    routes: Arc<Mutex<Routes>>,
    reader_task: JoinHandle<()>,
}

/// Routing table for responses and events.
#[derive(Debug, Default)]
struct Routes {
    last_id: u64,
    waiting: BTreeMap<u64, oneshot::Sender<Value>>,
    listener: Option<EventSubscriber>,
    closed: bool,
    /// The node's reason for rejecting this connection.
    refused: Option<RequestError>,
}

/// The event subscriber and its pending notifications.
#[derive(Debug)]
struct EventSubscriber {
    events: mpsc::Sender<EventLine>,
    /// Events dropped since the last one that was queued.
    missed: u64,
    /// The time of the last dropped event.
    missed_at: u64,
    /// The `Stopped` event, if the queue had no room for it. It is always delivered.
    stopped: Option<EventLine>,
}

impl Client {
    /// Connects to the node that runs on the profile in `dir`.
    ///
    /// # Errors
    ///
    /// [`ClientError::NotRunning`] if no node is running.
    pub async fn connect(dir: &Path) -> Result<Self, ClientError> {
        let not_there = |error: io::Error| match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::ConnectionRefused => ClientError::NotRunning,
            kind => ClientError::Broken(kind),
        };
        let stream = socket::connect(dir).await.map_err(not_there)?;
        if !socket::is_owner(&stream) {
            return Err(ClientError::NotOurs);
        }
        let (read, write) = socket::split(stream);
        let routes = Arc::new(Mutex::new(Routes::default()));
        let reading = tokio::spawn(read_lines(read, Arc::clone(&routes)));
        Ok(Self { writer: tokio::sync::Mutex::new(write), routes, reader_task: reading })
    }

    /// Sends a request and waits for its response. Several requests may be in flight.
    ///
    /// # Errors
    ///
    /// [`ClientError::Refused`] with the node's reason, or a connection error.
    pub async fn request(&self, request: Request) -> Result<Response, ClientError> {
        let (answer, answered) = oneshot::channel();
        let id = {
            let mut routes = lock(&self.routes);
            if routes.closed {
                return Err(routes.close_error(io::ErrorKind::ConnectionReset));
            }
            routes.last_id += 1;
            let id = routes.last_id;
            routes.waiting.insert(id, answer);
            id
        };
        let line = RequestLine { id, request };
        let written = self.writer.lock().await.write_all(&line.to_line()).await;
        // The node may have sent a reason before closing. The reader task sees it before EOF.
        let why = written.err().map_or(io::ErrorKind::UnexpectedEof, |error| error.kind());
        let mut answer = answered.await.map_err(|_| lock(&self.routes).close_error(why))?;
        if let Some(error) = answer.get_mut("error") {
            let error: RequestError =
                serde_json::from_value(error.take()).map_err(|_| ClientError::Answer)?;
            return Err(ClientError::Refused(error));
        }
        let ok = answer.get_mut("ok").ok_or(ClientError::Answer)?.take();
        Response::from_value(&line.request, ok).map_err(|_| ClientError::Answer)
    }

    /// Subscribes to events. A second call replaces the first receiver.
    ///
    /// A slow consumer gets [`NodeEvent::Missed`] in place of the dropped events. Responses never
    /// wait for events to be consumed.
    ///
    /// # Errors
    ///
    /// As [`Client::request`].
    pub async fn events(&self) -> Result<mpsc::Receiver<EventLine>, ClientError> {
        let (sender, receiver) = mpsc::channel(EVENTS_WAITING_MAX);
        lock(&self.routes).listener = Some(EventSubscriber::new(sender));
        self.request(Request::Events).await?;
        Ok(receiver)
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        self.reader_task.abort();
    }
}

async fn read_lines(read: Reader, routes: Arc<Mutex<Routes>>) {
    let mut lines = LineReader::new(BufReader::new(read), RESPONSE_BYTES_MAX);
    loop {
        let line = tokio::select! {
            line = lines.next() => line,
            () = report_missed_when_ready(&routes) => continue,
        };
        let Ok(Some(Line::Whole(line))) = line else { break };
        let Ok(mut value) = serde_json::from_slice::<Value>(&line) else { break };
        if value.get("event").is_some() {
            let Ok(event) = serde_json::from_value(value) else { continue };
            if let Some(listener) = &mut lock(&routes).listener {
                listener.emit(event);
            }
        } else if let Some(id) = value.get("id").and_then(Value::as_u64) {
            let waiting = lock(&routes).waiting.remove(&id);
            if let Some(waiting) = waiting {
                let _gave_up = waiting.send(value);
            }
        } else if let Some(error) = value.get_mut("error") {
            // An error without a request id concerns the connection.
            lock(&routes).refused = serde_json::from_value(error.take()).ok();
        }
    }
    let listener = {
        let mut routes = lock(&routes);
        routes.closed = true;
        routes.waiting.clear();
        routes.listener.take()
    };
    // No response can follow, so it is safe to wait for the consumer.
    if let Some(mut listener) = listener {
        for event in [listener.take_missed(), listener.stopped.take()].into_iter().flatten() {
            let _not_listening = listener.events.send(event).await;
        }
    }
}

/// Reports dropped events as soon as the queue has room, even if no further event arrives. Stays
/// pending if none were dropped.
async fn report_missed_when_ready(routes: &Mutex<Routes>) {
    let behind = lock(routes).listener.as_ref().and_then(EventSubscriber::sender_if_lagging);
    let Some(events) = behind else { return std::future::pending().await };
    let room = events.reserve().await.is_ok();
    let mut routes = lock(routes);
    match &mut routes.listener {
        Some(listener) if room => listener.try_report_missed(),
        // The receiver is gone.
        listener => *listener = None,
    }
}

impl Routes {
    fn close_error(&self, otherwise: io::ErrorKind) -> ClientError {
        let refused = self.refused.clone().map(ClientError::Refused);
        refused.unwrap_or(ClientError::Broken(otherwise))
    }
}

impl EventSubscriber {
    const fn new(events: mpsc::Sender<EventLine>) -> Self {
        Self { events, missed: 0, missed_at: 0, stopped: None }
    }

    /// Queues an event, or counts it as missed.
    fn emit(&mut self, event: EventLine) {
        self.try_report_missed();
        if self.missed > 0 {
            return self.record_missed(event);
        }
        // A closed receiver needs no count.
        if let Err(mpsc::error::TrySendError::Full(event)) = self.events.try_send(event) {
            self.record_missed(event);
        }
    }

    fn record_missed(&mut self, event: EventLine) {
        self.missed_at = event.at;
        match event.event {
            NodeEvent::Stopped => self.stopped = Some(event),
            // Add the events that the node itself dropped.
            NodeEvent::Missed { count } => self.missed = self.missed.saturating_add(count),
            _ => self.missed = self.missed.saturating_add(1),
        }
    }

    /// Queues the count of missed events if there is room.
    fn try_report_missed(&mut self) {
        if self.missed > 0
            && let Ok(room) = self.events.clone().try_reserve_owned()
            && let Some(missed) = self.take_missed()
        {
            room.send(missed);
        }
    }

    fn take_missed(&mut self) -> Option<EventLine> {
        let count = core::mem::take(&mut self.missed);
        let event = NodeEvent::Missed { count };
        (count > 0).then_some(EventLine { at: self.missed_at, event })
    }

    /// Returns the channel to wait on if missed events are still to be reported.
    fn sender_if_lagging(&self) -> Option<mpsc::Sender<EventLine>> {
        (self.missed > 0).then(|| self.events.clone())
    }
}

/// Ignores poisoning: no holder of the lock can panic, and the map would remain valid.
fn lock(routes: &Mutex<Routes>) -> std::sync::MutexGuard<'_, Routes> {
    routes.lock().unwrap_or_else(PoisonError::into_inner)
}

impl ClientError {
    /// Returns the error kind if the node rejected the request.
    pub const fn kind(&self) -> Option<ErrorKind> {
        match self {
            Self::Refused(error) => Some(error.kind),
            _ => None,
        }
    }
}
