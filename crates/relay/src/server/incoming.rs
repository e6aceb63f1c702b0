//! Accepts connections, counts them and enforces their timeouts.

use std::io;
use std::pin::Pin;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{Instant, Sleep, sleep};
use tokio_rustls::server::TlsStream;
use tokio_stream::wrappers::ReceiverStream;
use tokio_stream::{Stream, StreamExt as _};
use tonic::transport::server::Connected;
use tortalk_model::limits::relay::{FIRST_BYTES, FIRST_BYTES_TIMEOUT, IDLE_TIMEOUT};

use crate::env::Clock;
use crate::metrics::{Metrics, add};
use crate::rules::connections::Connections;
use crate::rules::origin::Origin;
use crate::server::onion::{OnionListener, ProxiedStream, read_circuit};
use crate::server::tls::Tls;
use crate::service::Relay;
use crate::service::peer::{Calls, Peer};

/// Delay before accepting again when the system is out of file descriptors.
const RETRY: Duration = Duration::from_millis(100);

/// Maximum number of onion connections that have not yet sent their PROXY header.
const AWAITING_HEADER_MAX: usize = 64;

/// Accepts connections until the returned stream is dropped.
pub(super) fn listen(
    listener: TcpListener,
    gate: Gate,
) -> impl Stream<Item = io::Result<Connection<TcpStream>>> {
    let (sender, receiver) = mpsc::channel(16);
    tokio::spawn(async move {
        loop {
            let accepted = tokio::select! {
                () = sender.closed() => return,
                accepted = listener.accept() => accepted,
            };
            let Ok((stream, address)) = accepted else {
                sleep(RETRY).await;
                continue;
            };
            // Without `TCP_NODELAY`, small responses wait for the peer's delayed ACKs. A socket
            // that rejects it is about to fail anyway.
            drop(stream.set_nodelay(true));
            let origin = Origin::of_address(address.ip(), &gate.shared_sources);
            let Some(connection) = gate.admit(stream, origin) else { continue };
            if sender.send(Ok(connection)).await.is_err() {
                return;
            }
        }
    });
    ReceiverStream::new(receiver)
}

/// Runs the TLS handshakes of the connections concurrently.
pub(super) fn encrypt(
    connections: impl Stream<Item = io::Result<Connection<TcpStream>>> + Send + Unpin + 'static,
    tls: Tls,
) -> impl Stream<Item = io::Result<TlsStream<Connection<TcpStream>>>> {
    let (sender, receiver) = mpsc::channel(16);
    let mut connections = connections;
    tokio::spawn(async move {
        loop {
            let next = tokio::select! {
                () = sender.closed() => return,
                next = connections.next() => next,
            };
            let Some(Ok(connection)) = next else { return };
            let (tls, sender) = (tls.clone(), sender.clone());
            tokio::spawn(async move {
                if let Some(stream) = tls.accept(connection).await {
                    // The receiver is gone once the relay stops.
                    let _stopped = sender.send(Ok(stream)).await;
                }
            });
        }
    });
    ReceiverStream::new(receiver)
}

/// Accepts connections from Tor until the returned stream is dropped.
pub(super) fn listen_onion(
    listener: OnionListener,
    gate: Gate,
) -> impl Stream<Item = io::Result<Connection<ProxiedStream>>> {
    let (sender, receiver) = mpsc::channel(16);
    let unnamed = Arc::new(Semaphore::new(AWAITING_HEADER_MAX));
    tokio::spawn(async move {
        loop {
            let accepted = async {
                let place = Arc::clone(&unnamed).acquire_owned().await;
                (place, listener.accept().await)
            };
            let (place, accepted) = tokio::select! {
                () = sender.closed() => return,
                accepted = accepted => accepted,
            };
            let Ok(stream) = accepted else {
                sleep(RETRY).await;
                continue;
            };
            let (gate, sender) = (gate.clone(), sender.clone());
            tokio::spawn(async move {
                let named = read_circuit(stream).await;
                drop(place);
                let Some((stream, origin)) = named else {
                    add(&gate.metrics.connections_refused, 1);
                    return;
                };
                if let Some(connection) = gate.admit(stream, origin) {
                    // The receiver is gone once the relay stops.
                    let _stopped = sender.send(Ok(connection)).await;
                }
            });
        }
    });
    ReceiverStream::new(receiver)
}

/// Admission control, shared by all listeners.
#[derive(Clone)]
pub(super) struct Gate {
    counted: Arc<Mutex<Connections>>,
    shared_sources: Arc<[std::net::IpAddr]>,
    clock: Clock,
    metrics: Arc<Metrics>,
}

impl Gate {
    pub(super) fn new(relay: &Relay) -> Self {
        let bounds = relay.bounds();
        let counted = Connections::new(bounds.connections, bounds.connections_per_source);
        Self {
            counted: Arc::new(Mutex::new(counted)),
            shared_sources: bounds.shared_sources.clone().into(),
            clock: relay.clock().clone(),
            metrics: relay.metrics(),
        }
    }

    /// Admits a connection, or closes it if a limit is reached.
    fn admit<S>(&self, stream: S, origin: Origin) -> Option<Connection<S>> {
        // req: RLY-58
        if !lock(&self.counted).open(origin) {
            add(&self.metrics.connections_refused, 1);
            return None;
        }
        add(&self.metrics.connections, 1);
        let place = ConnectionSlot {
            counted: Arc::clone(&self.counted),
            origin,
            metrics: Arc::clone(&self.metrics),
        };
        let peer = Peer::new(origin, &self.clock);
        Some(Connection {
            stream,
            timeout: Box::pin(sleep(FIRST_BYTES_TIMEOUT)),
            calls: peer.calls(),
            clock: self.clock.clone(),
            received: 0,
            peer,
            _slot: place,
        })
    }
}

/// A connection slot, released on drop.
struct ConnectionSlot {
    counted: Arc<Mutex<Connections>>,
    origin: Origin,
    metrics: Arc<Metrics>,
}

impl Drop for ConnectionSlot {
    fn drop(&mut self) {
        lock(&self.counted).close(self.origin);
        self.metrics.connections.fetch_sub(1, Ordering::Relaxed);
    }
}

/// A connection that times out if its peer is silent at the start, or has no open call for too
/// long.
pub(super) struct Connection<S> {
    stream: S,
    timeout: Pin<Box<Sleep>>,
    calls: Arc<Calls>,
    clock: Clock,
    received: u64,
    peer: Peer,
    _slot: ConnectionSlot,
}

impl<S> Connection<S> {
    pub(super) const fn origin(&self) -> Origin {
        self.peer.origin()
    }

    /// Fails if a timeout has expired.
    fn check(&mut self, context: &mut Context<'_>) -> io::Result<()> {
        while self.timeout.as_mut().poll(context).is_ready() {
            let silent = self.received < FIRST_BYTES;
            // req: RLY-59
            if silent {
                return Err(io::ErrorKind::TimedOut.into());
            }
            let idle = self
                .calls
                .idle_since()
                .map_or(Duration::ZERO, |since| self.clock.now().mono.since(since));
            // req: RLY-59
            if idle >= IDLE_TIMEOUT {
                return Err(io::ErrorKind::TimedOut.into());
            }
            let left = IDLE_TIMEOUT.saturating_sub(idle).max(Duration::from_secs(1));
            self.timeout.as_mut().reset(Instant::now() + left);
        }
        Ok(())
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Connection<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.check(context)?;
        let before = buffer.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(context, buffer))?;
        let received = buffer.filled().len() - before;
        self.received = self.received.saturating_add(received as u64);
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Connection<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

impl<S> Connected for Connection<S> {
    type ConnectInfo = Peer;

    fn connect_info(&self) -> Peer {
        self.peer.clone()
    }
}

fn lock(counted: &Mutex<Connections>) -> MutexGuard<'_, Connections> {
    counted.lock().unwrap_or_else(PoisonError::into_inner)
}
