//! One QUIC stream as the byte pipe of a link (spec/nat.md, section 5).

use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use quinn::crypto::rustls::{QuicClientConfig, QuicServerConfig};
use quinn::{RecvStream, SendStream, TransportConfig, VarInt};
use tokio::io::AsyncReadExt as _;
use tokio::sync::{Mutex, oneshot};
use tokio::time::timeout;
use tortalk_model::limits::nat::KEEP_ALIVE;

use crate::egress::udp::{PunchSockets, QuicTasks};

const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// A path is given up after this long without a packet.
const IDLE_TIMEOUT_MS: u32 = 25_000;
/// How long the peer gets to confirm our close. It would otherwise learn of it only by timeout.
const CLOSE_TIMEOUT: Duration = Duration::from_millis(500);
/// The flow control window, which covers the pieces that a link may have outstanding.
const WINDOW_BYTES: u32 = 9 * 1024 * 1024;

/// The owner of one QUIC endpoint.
#[derive(Default)]
pub(super) struct Quic {
    endpoint: Option<quinn::Endpoint>,
    tasks: Arc<QuicTasks>,
}

/// A stream, and a receiver that resolves when it is dropped.
type Opened = (QuicStream, oneshot::Receiver<()>);

impl Quic {
    pub(super) async fn connect(
        &mut self,
        sockets: PunchSockets,
        peer: SocketAddr,
        tls: QuicClientConfig,
    ) -> io::Result<Opened> {
        let endpoint = self.endpoint.insert(sockets.into_endpoint(&peer, None, &self.tasks)?);
        let mut config = quinn::ClientConfig::new(Arc::new(tls));
        config.transport_config(transport(0));
        // An IP address as the server's name means that no SNI is sent.
        let connecting = endpoint.connect_with(config, peer, &peer.ip().to_string());
        let connecting = connecting.map_err(io::Error::other)?;
        let opening = async { connecting.await?.open_bi().await };
        Ok(QuicStream::new(timeout(HANDSHAKE_TIMEOUT, opening).await??, peer))
    }

    pub(super) async fn accept(
        &mut self,
        sockets: PunchSockets,
        peer: SocketAddr,
        tls: QuicServerConfig,
    ) -> io::Result<Opened> {
        let mut config = quinn::ServerConfig::with_crypto(Arc::new(tls));
        config.transport_config(transport(1)).migration(false).max_incoming(4);
        let endpoint = sockets.into_endpoint(&peer, Some(config), &self.tasks)?;
        let endpoint = self.endpoint.insert(endpoint);
        let opening = async {
            loop {
                let incoming = endpoint.accept().await.ok_or(io::ErrorKind::NotConnected)?;
                if incoming.remote_address() != peer {
                    incoming.ignore();
                    continue;
                }
                let connecting = incoming.accept()?;
                endpoint.set_server_config(None);
                return io::Result::Ok(connecting.await?.accept_bi().await?);
            }
        };
        Ok(QuicStream::new(timeout(HANDSHAKE_TIMEOUT, opening).await??, peer))
    }

    /// Ends the connection without telling the peer.
    pub(super) async fn abandon(self) {
        self.tasks.stop().await;
    }

    /// Closes the connection, discarding unsent data. Nothing is sent once this returns.
    pub(super) async fn close(self) {
        if let Some(endpoint) = self.endpoint {
            endpoint.close(VarInt::from_u32(0), b"");
            let _unconfirmed = timeout(CLOSE_TIMEOUT, endpoint.wait_idle()).await;
        }
        self.tasks.stop().await;
    }
}

fn transport(peer_streams: u32) -> Arc<TransportConfig> {
    let mut config = TransportConfig::default();
    config
        .max_concurrent_bidi_streams(peer_streams.into())
        .max_concurrent_uni_streams(VarInt::from_u32(0))
        .datagram_receive_buffer_size(None)
        .stream_receive_window(WINDOW_BYTES.into())
        .receive_window(WINDOW_BYTES.into())
        .send_window(WINDOW_BYTES.into())
        .keep_alive_interval(Some(KEEP_ALIVE))
        .max_idle_timeout(Some(VarInt::from_u32(IDLE_TIMEOUT_MS).into()));
    Arc::new(config)
}

/// The stream of a punched link. Dropping it closes the connection.
pub(crate) struct QuicStream {
    sending: Mutex<SendStream>,
    receiving: Mutex<RecvStream>,
    peer: SocketAddr,
    _held: oneshot::Sender<()>,
}

impl QuicStream {
    fn new((sending, receiving): (SendStream, RecvStream), peer: SocketAddr) -> Opened {
        let (held, released) = oneshot::channel();
        (Self { sending: sending.into(), receiving: receiving.into(), peer, _held: held }, released)
    }

    pub(crate) const fn peer(&self) -> SocketAddr {
        self.peer
    }

    pub(crate) async fn read(&self, buffer: &mut [u8]) -> io::Result<usize> {
        tokio::io::AsyncReadExt::read(&mut *self.receiving.lock().await, buffer).await
    }

    pub(crate) async fn write(&self, bytes: &[u8]) -> io::Result<usize> {
        Ok(self.sending.lock().await.write(bytes).await?)
    }

    /// Writes the last bytes and waits until the peer has them, since a close would discard them.
    pub(crate) async fn finish(&mut self, bytes: &[u8]) -> io::Result<()> {
        let sending = self.sending.get_mut();
        sending.write_all(bytes).await?;
        sending.finish()?;
        sending.stopped().await.map(drop).map_err(Into::into)
    }

    /// Reads one byte if that needs no waiting, and returns true if it did.
    pub(crate) fn take_waiting_byte(&mut self) -> bool {
        let reading = pin!(self.receiving.get_mut().read_u8());
        matches!(reading.poll(&mut Context::from_waker(Waker::noop())), Poll::Ready(Ok(_)))
    }
}
