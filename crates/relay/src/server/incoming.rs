//! Accepts connections, counts them and enforces their timeouts.

use std::io;
use std::net::IpAddr;
use std::pin::Pin;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::{Instant, Sleep, sleep, timeout};
use tokio_rustls::server::TlsStream;
use tokio_stream::wrappers::ReceiverStream;
use tokio_stream::{Stream, StreamExt as _};
use tonic::transport::server::Connected;
use tortalk_model::limits::relay::{FIRST_BYTES, FIRST_BYTES_TIMEOUT, IDLE_TIMEOUT};

use crate::env::Clock;
use crate::metrics::{Metrics, add};
use crate::notices::ProblemLog;
use crate::rules::access::{Forwarding, Sources};
use crate::rules::connections::Connections;
use crate::rules::limit::Limit;
use crate::rules::origin::Origin;
use crate::server::onion::{OnionListener, ProxiedStream, read_circuit};
use crate::server::proxy;
use crate::server::tls::Tls;
use crate::service::Relay;
use crate::service::peer::{Calls, Peer};
use crate::service::slots::{SourceSlot, SourceSlots};

/// Delay before accepting again when the system is out of file descriptors.
const RETRY: Duration = Duration::from_millis(100);

/// Maximum number of connections per listener that have not yet sent their PROXY header.
const AWAITING_HEADER_MAX: usize = 64;
/// Maximum connections beyond the limits that stay open to be told so, in total and per address.
const REFUSED_CONNECTIONS_MAX: (usize, usize) = (64, 2);
/// The time that such a connection has for its handshakes and a call.
const REFUSED_CONNECTION_LIFE: Duration = Duration::from_secs(5);
/// It is closed one or two of these intervals after its first call, when the answer has been sent.
const REFUSED_CONNECTION_TICK: Duration = Duration::from_millis(100);

/// Accepts connections until the returned stream is dropped.
pub(super) fn listen(
    listener: TcpListener,
    gate: Gate,
) -> impl Stream<Item = io::Result<Connection<TcpStream>>> {
    let (sender, receiver) = mpsc::channel(16);
    let unnamed = Arc::new(Semaphore::new(AWAITING_HEADER_MAX));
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
            let (address, forwarding) = (address.ip(), gate.sources.forwarding_from(address.ip()));
            if *forwarding == Forwarding::Protocol {
                let Ok(place) = Arc::clone(&unnamed).acquire_owned().await else { return };
                tokio::spawn(admit_proxied(gate.clone(), (stream, address), place, sender.clone()));
                continue;
            }
            let connection = match forwarding {
                Forwarding::Header(_) => gate.admit_proxy(stream, address),
                _ => gate.admit(stream, gate.origin_of(address)),
            };
            let Some(connection) = connection else { continue };
            if sender.send(Ok(connection)).await.is_err() {
                return;
            }
        }
    });
    ReceiverStream::new(receiver)
}

/// Admits a connection from a trusted proxy under the address in its PROXY header.
async fn admit_proxied(
    gate: Gate,
    (mut stream, proxy): (TcpStream, IpAddr),
    place: OwnedSemaphorePermit,
    sender: mpsc::Sender<io::Result<Connection<TcpStream>>>,
) {
    let client = timeout(FIRST_BYTES_TIMEOUT, proxy::read_client(&mut stream)).await;
    drop(place);
    let Ok(Ok(client)) = client else {
        add(&gate.metrics.connections_refused, 1);
        if matches!(client, Ok(Err(error)) if error.kind() == io::ErrorKind::InvalidData) {
            let line = "a trusted proxy sent no valid PROXY header: closing its connections";
            gate.problems.shortage(line, gate.clock.now().mono);
        }
        return;
    };
    if let Some(connection) = gate.admit(stream, gate.origin_of(client.unwrap_or(proxy))) {
        // The receiver is gone once the relay stops.
        let _stopped = sender.send(Ok(connection)).await;
    }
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
    refused: Arc<SourceSlots>,
    shared_sources: Arc<[IpAddr]>,
    sources: Arc<Sources>,
    problems: Arc<ProblemLog>,
    clock: Clock,
    metrics: Arc<Metrics>,
}

impl Gate {
    pub(super) fn new(relay: &Relay) -> Self {
        let bounds = relay.bounds();
        let counted = Connections::new(bounds.connections, bounds.connections_per_source);
        Self {
            counted: Arc::new(Mutex::new(counted)),
            refused: Arc::new(SourceSlots::new(
                REFUSED_CONNECTIONS_MAX.0,
                REFUSED_CONNECTIONS_MAX.1,
            )),
            sources: Arc::new(relay.access().sources.clone()),
            problems: Arc::default(),
            shared_sources: bounds.shared_sources.clone().into(),
            clock: relay.clock().clone(),
            metrics: relay.metrics(),
        }
    }

    /// Returns a gate with the same counters, for a listener that only a local Tor connects to.
    pub(super) fn for_external_tor(&self) -> Self {
        let shared = ["0.0.0.0/0", "::/0"].map(|all| all.parse().expect("a network")).into();
        Self { sources: Arc::new(Sources { shared, ..Sources::default() }), ..self.clone() }
    }

    fn origin_of(&self, address: IpAddr) -> Origin {
        self.sources.origin_of(address, &self.shared_sources)
    }

    /// Admits a connection that may carry the calls of many clients. Calls that name no client
    /// count as the proxy's own.
    fn admit_proxy<S>(&self, stream: S, proxy: IpAddr) -> Option<Connection<S>> {
        let connection = self.admit(stream, Origin::Shared)?;
        let peer = connection.peer.clone().with_origin(self.origin_of(proxy)).into_proxy();
        Some(Connection { peer, ..connection })
    }

    /// Admits a connection. Beyond a limit it is closed, if possible after telling its client why.
    fn admit<S>(&self, stream: S, origin: Origin) -> Option<Connection<S>> {
        // req: RLY-58
        if !lock(&self.counted).open(origin) {
            let is_own = lock(&self.counted).is_source_full(origin);
            let limit = if is_own { Limit::ConnectionsPerSource } else { Limit::Connections };
            add(&self.metrics.connections_refused, 1);
            self.metrics.hit(limit, self.clock.now().mono);
            let until = Instant::now() + REFUSED_CONNECTION_LIFE;
            let slot = Slot::Refused { _slot: self.refused.take(origin)?, until };
            let peer = Peer::new(origin, &self.clock).with_refusal(Some(limit));
            return Some(self.connection(stream, peer, slot, REFUSED_CONNECTION_TICK));
        }
        add(&self.metrics.connections, 1);
        let (counted, metrics) = (Arc::clone(&self.counted), Arc::clone(&self.metrics));
        let slot = Slot::Served { _slot: ConnectionSlot { counted, origin, metrics } };
        Some(self.connection(stream, Peer::new(origin, &self.clock), slot, FIRST_BYTES_TIMEOUT))
    }

    fn connection<S>(&self, stream: S, peer: Peer, slot: Slot, wait: Duration) -> Connection<S> {
        let (timeout, calls, clock) = (Box::pin(sleep(wait)), peer.calls(), self.clock.clone());
        Connection { stream, timeout, calls, clock, received: 0, peer, slot }
    }
}

enum Slot {
    Served { _slot: ConnectionSlot },
    Refused { _slot: SourceSlot, until: Instant },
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
    slot: Slot,
}

impl<S> Connection<S> {
    pub(super) const fn origin(&self) -> Origin {
        self.peer.origin()
    }

    /// Fails if a timeout has expired.
    fn check(&mut self, context: &mut Context<'_>) -> io::Result<()> {
        while self.timeout.as_mut().poll(context).is_ready() {
            if let Slot::Refused { until, .. } = &mut self.slot {
                let (now, next) = (Instant::now(), Instant::now() + REFUSED_CONNECTION_TICK);
                if now >= *until {
                    return Err(io::ErrorKind::TimedOut.into());
                }
                if self.calls.has_had_call() {
                    *until = next;
                }
                self.timeout.as_mut().reset(next);
                continue;
            }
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
