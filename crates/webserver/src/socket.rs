//! A WebSocket of binary messages, with keepalives.

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use hyper::body::Bytes;
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::mpsc;
use tokio::time::{Instant, MissedTickBehavior, interval_at, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};
use tortalk_wire::call::CALL_MESSAGE_BYTES_MAX;

const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(10);
/// A client that answers no ping, or reads nothing, for this long is gone.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// The largest message of either protocol, with its type and id.
const MESSAGE_BYTES_MAX: usize = 5 + CALL_MESSAGE_BYTES_MAX;
const BUFFER_BYTES: usize = 16 * 1024;

/// The server's end of a WebSocket.
pub struct WebSocket {
    stream: WebSocketStream<TokioIo<Upgraded>>,
    headers: hyper::HeaderMap,
}

impl WebSocket {
    pub(crate) async fn new(stream: Upgraded, headers: hyper::HeaderMap) -> Self {
        let config = WebSocketConfig::default()
            .read_buffer_size(BUFFER_BYTES)
            .write_buffer_size(BUFFER_BYTES)
            .max_write_buffer_size(4 * MESSAGE_BYTES_MAX)
            .max_message_size(Some(MESSAGE_BYTES_MAX))
            .max_frame_size(Some(MESSAGE_BYTES_MAX));
        let stream = TokioIo::new(stream);
        let stream = WebSocketStream::from_raw_socket(stream, Role::Server, Some(config)).await;
        Self { stream, headers }
    }

    /// Returns the headers of the request that opened the socket.
    pub const fn request_headers(&self) -> &hyper::HeaderMap {
        &self.headers
    }

    /// Moves messages until the client goes away or sends text, or until `outgoing` is closed and
    /// empty. A page cannot see pings, so it also gets the message `keepalive` regularly.
    pub async fn pump(
        self,
        incoming: mpsc::Sender<Bytes>,
        outgoing: mpsc::Receiver<Vec<u8>>,
        keepalive: Vec<u8>,
    ) {
        pump(self.stream, incoming, outgoing, keepalive).await;
    }
}

async fn pump(
    stream: WebSocketStream<impl AsyncRead + AsyncWrite + Unpin>,
    incoming: mpsc::Sender<Bytes>,
    mut outgoing: mpsc::Receiver<Vec<u8>>,
    keepalive: Vec<u8>,
) {
    let (mut sink, mut source) = stream.split();
    let read = async move {
        while let Ok(Some(Ok(message))) = timeout(SILENCE_MAX, source.next()).await {
            match message {
                // If the receiver is gone, its last messages are still to be written.
                Message::Binary(bytes) => drop(incoming.send(bytes).await),
                Message::Text(_) => return,
                _ => {}
            }
        }
    };
    let write = async move {
        let mut ticks = interval_at(Instant::now() + KEEPALIVE_INTERVAL, KEEPALIVE_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let (ping, bytes) = tokio::select! {
                next = outgoing.recv() => (None, next),
                _ = ticks.tick() => {
                    (Some(Message::Ping(Bytes::new())), Some(keepalive.clone()))
                }
            };
            let is_last = bytes.is_none();
            let message = bytes.map_or(Message::Close(None), Message::binary);
            let is_flushed = ping.is_some() || outgoing.is_empty();
            let sending = async {
                for message in ping.into_iter().chain([message]) {
                    sink.feed(message).await?;
                }
                if is_flushed { sink.flush().await } else { Ok(()) }
            };
            // req: RLY-63
            if !matches!(timeout(SILENCE_MAX, sending).await, Ok(Ok(()))) || is_last {
                return;
            }
        }
    };
    tokio::select! {
        () = read => {}
        () = write => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: RLY-63
    #[tokio::test(start_paused = true)]
    async fn a_client_that_writes_but_reads_nothing_is_dropped_after_a_minute() {
        let (near, far) = tokio::io::duplex(1024);
        let server = WebSocketStream::from_raw_socket(near, Role::Server, None).await;
        let mut client = WebSocketStream::from_raw_socket(far, Role::Client, None).await;
        let ((incoming, _), (queue, outgoing)) = (mpsc::channel(1), mpsc::channel(1));
        queue.try_send(vec![0; 4096]).expect("the queue is empty");
        let writing = async {
            let mut ticks = tokio::time::interval(KEEPALIVE_INTERVAL);
            while client.send(Message::binary(vec![1])).await.is_ok() {
                ticks.tick().await;
            }
        };
        let start = Instant::now();
        tokio::select! {
            biased;
            () = pump(server, incoming, outgoing, Vec::new()) => {}
            _ = timeout(2 * SILENCE_MAX, writing) => {}
        }
        assert_eq!(start.elapsed(), SILENCE_MAX);
    }
}
