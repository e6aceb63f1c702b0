//! The UDP sockets of direct links through NATs. Safety forbids all of them.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use quinn::{AsyncTimer, AsyncUdpSocket, Runtime, TokioRuntime};
use socket2::SockRef;
use tokio::net::UdpSocket;
use tokio::task::JoinSet;
use tortalk_model::limits::nat::OPENING_TTL;
use tortalk_model::nat::is_public;

use super::leases::Endpoints;
use super::{Egress, Lease};

/// Any address that the default IPv4 route covers. Nothing is sent to it.
const IPV4_INTERNET: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::new(203, 0, 113, 1)), 9);
/// Any address that the default IPv6 route covers. Nothing is sent to it.
const IPV6_INTERNET: SocketAddr =
    SocketAddr::new(IpAddr::V6(Ipv6Addr::new(0x2000, 0, 0, 0, 0, 0, 0, 1)), 9);
/// The socket buffers to ask for. The default drops packets during a short pause at full speed.
const BUFFER_BYTES: usize = 2 * 1024 * 1024;
/// The usual initial TTL.
const NORMAL_TTL: u32 = 64;

/// The sockets of one attempt: one for IPv4, and one for IPv6 if the host has a public address.
pub(crate) struct PunchSockets {
    v4: UdpSocket,
    v6: Option<UdpSocket>,
}

impl Egress {
    /// Returns a lease for the sockets of an attempt or a link, unless Safety is on.
    // req: NAT-02
    pub(crate) fn lease_punch(self: &Arc<Self>) -> Option<Lease> {
        self.lease(Endpoints::Punch)
    }
}

impl PunchSockets {
    /// Binds new ports. The caller closes them before it releases the lease.
    pub(crate) async fn bind(lease: &Lease) -> io::Result<Self> {
        // With a fixed source, sending fails when a VPN drops, instead of showing the peer another
        // address. A candidate also stays valid when the system prefers a new temporary address.
        // req: NAT-24
        let [v4, v6] = internet_sources(lease);
        let v4 = UdpSocket::bind((v4.unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED)), 0)).await?;
        let v6 = match v6 {
            Some(source) => UdpSocket::bind((source, 0)).await.ok(),
            None => None,
        };
        Ok(Self { v4, v6 })
    }

    /// Returns the address of the IPv6 socket.
    pub(crate) fn ipv6_candidate(&self) -> Option<SocketAddr> {
        self.v6.as_ref()?.local_addr().ok()
    }

    /// Sends a datagram. A failure is the same as its loss.
    pub(crate) async fn send(&self, datagram: &[u8], to: SocketAddr) {
        if let Some(socket) = self.socket_for(&to) {
            let _lost = socket.send_to(datagram, to).await;
        }
    }

    /// Waits for a datagram and leaves it in the socket. Cancel safe.
    pub(crate) async fn peek(&self, buffer: &mut [u8]) -> (usize, SocketAddr) {
        loop {
            let socket = match &self.v6 {
                Some(v6) => tokio::select! {
                    _ = self.v4.readable() => &self.v4,
                    _ = v6.readable() => v6,
                },
                None => {
                    let _failed = self.v4.readable().await;
                    &self.v4
                }
            };
            match socket.try_peek_from(buffer) {
                Ok(peeked) => return peeked,
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                // Windows reports ICMP errors and oversized datagrams this way.
                Err(_) => drop(socket.try_recv_from(buffer)),
            }
            tokio::task::consume_budget().await;
        }
    }

    /// Removes the datagram from this source that [`Self::peek`] has returned.
    pub(crate) async fn discard(&self, source: &SocketAddr) {
        if let Some(socket) = self.socket_for(source) {
            let _truncated = socket.try_recv_from(&mut [0]);
        }
        // A flood must not keep the caller from its timers.
        tokio::task::consume_budget().await;
    }

    /// Sets if packets expire before they reach the peer's router.
    pub(crate) fn set_short_reach(&self, is_short: bool) -> io::Result<()> {
        let ttl = if is_short { OPENING_TTL } else { NORMAL_TTL };
        self.v4.set_ttl(ttl)?;
        self.v6.iter().try_for_each(|v6| SockRef::from(v6).set_unicast_hops_v6(ttl))
    }

    /// Turns the socket that reaches `peer` into a QUIC endpoint, and closes the other.
    pub(crate) fn into_endpoint(
        self,
        peer: &SocketAddr,
        server: Option<quinn::ServerConfig>,
        tasks: &Arc<QuicTasks>,
    ) -> io::Result<quinn::Endpoint> {
        let socket = if peer.is_ipv4() { Some(self.v4) } else { self.v6 };
        let socket = socket.ok_or(io::ErrorKind::NotConnected)?.into_std()?;
        let options = SockRef::from(&socket);
        let _capped = options.set_recv_buffer_size(BUFFER_BYTES);
        let _capped = options.set_send_buffer_size(BUFFER_BYTES);
        let mut config = quinn::EndpointConfig::default();
        // Late probes then do not parse as QUIC.
        config.grease_quic_bit(false);
        quinn::Endpoint::new(config, server, socket, Arc::clone(tasks) as Arc<dyn Runtime>)
    }

    const fn socket_for(&self, peer: &SocketAddr) -> Option<&UdpSocket> {
        if peer.is_ipv4() { Some(&self.v4) } else { self.v6.as_ref() }
    }
}

/// Returns the IPv4 and the public IPv6 address from which packets to the internet are sent.
pub(crate) fn internet_sources(lease: &Lease) -> [Option<IpAddr>; 2] {
    [source_for(lease, IPV4_INTERNET), source_for(lease, IPV6_INTERNET).filter(is_public)]
        .map(|source| source.map(|source| source.ip()))
}

/// Returns the source address that the system would use for `to`, without sending a packet.
pub(crate) fn source_for(_lease: &Lease, to: SocketAddr) -> Option<SocketAddr> {
    let any: IpAddr =
        if to.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = std::net::UdpSocket::bind((any, 0)).ok()?;
    socket.connect(to).ok()?;
    socket.local_addr().ok()
}

/// The tasks of one QUIC endpoint. Detached ones would keep sending after the lease is released.
#[derive(Debug, Default)]
pub(crate) struct QuicTasks(Mutex<JoinSet<()>>);

impl QuicTasks {
    /// Ends the tasks. Nothing is sent once this returns.
    pub(crate) async fn stop(&self) {
        let mut tasks =
            core::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        tasks.shutdown().await;
    }
}

impl Runtime for QuicTasks {
    fn new_timer(&self, at: Instant) -> Pin<Box<dyn AsyncTimer>> {
        TokioRuntime.new_timer(at)
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send>>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).spawn(task);
    }

    fn wrap_udp_socket(&self, socket: std::net::UdpSocket) -> io::Result<Arc<dyn AsyncUdpSocket>> {
        TokioRuntime.wrap_udp_socket(socket)
    }

    fn now(&self) -> Instant {
        TokioRuntime.now()
    }
}
