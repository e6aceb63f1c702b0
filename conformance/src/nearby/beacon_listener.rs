//! Receives the target's beacons.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV4, SocketAddrV6};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use socket2::{Domain, Protocol, Socket, Type};
use tokio::net::UdpSocket;
use tokio::sync::Notify;
use tokio::task::AbortHandle;
use tokio::time::{Instant, timeout_at};

use super::{GROUP, GROUP_V6, PORT};
use crate::stack::beacon;
use crate::stack::v1::Beacon;

/// A received datagram that announces the target's port or comes from its address.
#[derive(Debug, Clone)]
pub struct ReceivedDatagram {
    /// Time of arrival.
    pub at: Instant,
    /// Source address.
    pub source: SocketAddr,
    /// Payload.
    pub bytes: Vec<u8>,
}

impl ReceivedDatagram {
    /// Parses it as a beacon.
    #[must_use]
    pub fn beacon(&self) -> Option<Beacon> {
        beacon::read(&self.bytes).ok()
    }
}

#[derive(Debug, Default)]
struct Shared {
    heard: Mutex<Vec<ReceivedDatagram>>,
    more: Notify,
}

/// Collects datagrams from a beacon multicast group until dropped.
#[derive(Debug)]
pub struct BeaconListener {
    shared: Arc<Shared>,
    task: AbortHandle,
}

impl Drop for BeaconListener {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl BeaconListener {
    /// Joins the IPv4 group on the interface with this address.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub fn open(own: Ipv4Addr) -> io::Result<Self> {
        let socket = shared_socket(Domain::IPV4)?;
        let bound = if cfg!(unix) { GROUP } else { Ipv4Addr::UNSPECIFIED };
        socket.bind(&SocketAddrV4::new(bound, PORT).into())?;
        socket.join_multicast_v4(&GROUP, &own)?;
        Self::of(socket)
    }

    /// Joins the IPv6 group on the interface with this index.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub fn open_v6(interface: u32) -> io::Result<Self> {
        let socket = shared_socket(Domain::IPV6)?;
        socket.set_only_v6(true)?;
        let bound = if cfg!(unix) { GROUP_V6 } else { Ipv6Addr::UNSPECIFIED };
        socket.bind(&SocketAddrV6::new(bound, PORT, 0, interface).into())?;
        socket.join_multicast_v6(&GROUP_V6, interface)?;
        Self::of(socket)
    }

    fn of(socket: Socket) -> io::Result<Self> {
        socket.set_nonblocking(true)?;
        let socket = UdpSocket::from_std(socket.into())?;
        let shared = Arc::new(Shared::default());
        let task = tokio::spawn(listen(socket, Arc::clone(&shared)));
        Ok(Self { shared, task: task.abort_handle() })
    }

    fn heard(&self) -> MutexGuard<'_, Vec<ReceivedDatagram>> {
        self.shared.heard.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the datagrams received so far that match `pick`.
    pub fn matching(&self, pick: impl Fn(&ReceivedDatagram) -> bool) -> Vec<ReceivedDatagram> {
        self.heard().iter().filter(|heard| pick(heard)).cloned().collect()
    }

    /// Returns the beacons received so far that announce `port`.
    pub fn of_port(&self, port: u16) -> Vec<ReceivedDatagram> {
        self.matching(|heard| announces_port(heard, port))
    }

    /// Waits for `count` beacons that announce this port, and returns those received by then or by
    /// the timeout.
    pub async fn wait(&self, port: u16, count: usize, patience: Duration) -> Vec<ReceivedDatagram> {
        let until = Instant::now() + patience;
        loop {
            let more = self.shared.more.notified();
            let found = self.of_port(port);
            if found.len() >= count || timeout_at(until, more).await.is_err() {
                return found;
            }
        }
    }

    /// Returns the first beacon after `moment` that announces this port.
    pub async fn after(
        &self,
        port: u16,
        moment: Instant,
        patience: Duration,
    ) -> Option<ReceivedDatagram> {
        let until = moment + patience;
        loop {
            let more = self.shared.more.notified();
            let found = self.matching(|heard| heard.at > moment && announces_port(heard, port));
            if let Some(first) = found.into_iter().next() {
                return Some(first);
            }
            if timeout_at(until, more).await.is_err() {
                return None;
            }
        }
    }
}

fn announces_port(heard: &ReceivedDatagram, port: u16) -> bool {
    use prost::Message;
    // An invalid beacon counts too, as long as its port can be decoded.
    Beacon::decode(heard.bytes.as_slice()).is_ok_and(|beacon| beacon.port == u32::from(port))
}

async fn listen(socket: UdpSocket, shared: Arc<Shared>) {
    let mut buffer = [0; 2048];
    while let Ok((length, source)) = socket.recv_from(&mut buffer).await {
        let heard =
            ReceivedDatagram { at: Instant::now(), source, bytes: buffer[..length].to_vec() };
        shared.heard.lock().unwrap_or_else(PoisonError::into_inner).push(heard);
        shared.more.notify_waiters();
    }
}

/// Creates a UDP socket whose port can be shared.
fn shared_socket(domain: Domain) -> io::Result<Socket> {
    let socket = Socket::new(domain, Type::DGRAM, Some(Protocol::UDP))?;
    socket.set_reuse_address(true)?;
    #[cfg(unix)]
    socket.set_reuse_port(true)?;
    Ok(socket)
}

/// Returns the IP TTL of the next datagram that announces the target's port. Reading the IP header
/// requires a raw socket.
///
/// # Errors
///
/// If raw sockets are not permitted.
pub(super) async fn next_ttl(own: IpAddr, port: u16, patience: Duration) -> io::Result<Option<u8>> {
    let IpAddr::V4(own) = own else { return Err(io::ErrorKind::Unsupported.into()) };
    let socket = Socket::new(Domain::IPV4, Type::RAW, Some(Protocol::UDP))?;
    socket.join_multicast_v4(&GROUP, &own)?;
    socket.set_nonblocking(true)?;
    // It is only read from, so it can be treated as a UDP socket.
    let socket = UdpSocket::from_std(socket.into())?;
    let until = Instant::now() + patience;
    let mut buffer = [0; 2048];
    while let Ok(read) = timeout_at(until, socket.recv(&mut buffer)).await {
        let packet = &buffer[..read?];
        let header = usize::from(packet.first().map_or(0, |first| first & 15)) * 4;
        let (Some(ttl), Some(to), Some(datagram)) =
            (packet.get(8), packet.get(16..20), packet.get(header + 8..))
        else {
            continue;
        };
        use prost::Message;
        let is_ours = Beacon::decode(datagram).is_ok_and(|beacon| beacon.port == u32::from(port));
        if to == GROUP.octets() && is_ours {
            return Ok(Some(*ttl));
        }
    }
    Ok(None)
}
