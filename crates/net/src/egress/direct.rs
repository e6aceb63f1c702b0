//! Direct connections, without Tor.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::Context;
use std::time::Duration;

use socket2::SockRef;
use tokio::net::{TcpSocket, TcpStream};
use tortalk_discovery::interfaces::{Usable, bind_to_interface};

use super::Lease;
use super::guarded::{Guarded, StreamGuard};
use super::routes::RouteEntry;

/// The TCP segment size that fits IPv6's minimum MTU: 1,280 bytes less 60 of headers.
#[cfg(unix)]
const SEGMENT_BYTES_MAX: u32 = 1_220;

/// The size of a connection's TCP segments.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Segments {
    /// As large as the interface allows, for a peer on the same link.
    Full,
    /// Small enough for any path.
    Clamped,
}

/// Limits the segment size in both directions, since the SYN announces it.
///
/// Tunnels and mobile networks may drop large packets without the ICMP message on which path MTU
/// discovery relies (RFC 2923). The connection then opens, but no envelope gets through. Small
/// segments cost 1 % more bytes, and need no detection.
#[cfg(unix)]
pub(super) fn clamp_segments(socket: &TcpSocket) {
    if let Err(error) = SockRef::from(socket).set_tcp_mss(SEGMENT_BYTES_MAX) {
        tracing::debug!(%error, "cannot set TCP_MAXSEG");
    }
}

/// Does nothing, because this system has no such socket option.
#[cfg(not(unix))]
pub(super) const fn clamp_segments(_socket: &TcpSocket) {}

pub(super) fn socket(address: &SocketAddr) -> io::Result<TcpSocket> {
    if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }
}

/// Binds a socket to the interface on which its destination is on-link.
pub(super) fn bind_on_link(
    socket: &TcpSocket,
    address: &SocketAddr,
    usable: &Usable,
) -> io::Result<()> {
    // Traffic to a local address never leaves the host.
    if usable.iter().any(|own| own.ip == address.ip()) {
        return Ok(());
    }
    let interface = usable.interface_to(address).ok_or(io::ErrorKind::Unsupported)?;
    bind_to_interface(&SockRef::from(socket), interface)?;
    // Windows selects the interface by the source address, or by a link-local address's scope.
    if cfg!(windows) && !matches!(address, SocketAddr::V6(v6) if v6.scope_id() != 0) {
        socket.bind(SocketAddr::new(interface.ip, 0))?;
    }
    Ok(())
}

/// Makes the close send only a reset. Otherwise the kernel would transmit buffered data after
/// Safety is on.
pub(crate) fn set_abortive_close(stream: &SockRef<'_>) {
    if let Err(error) = stream.set_linger(Some(Duration::ZERO)) {
        tracing::debug!(%error, "cannot set SO_LINGER to reset a connection");
    }
}

type Revoked = Pin<Box<dyn Future<Output = ()> + Send>>;

/// A direct connection that aborts itself when the rules no longer allow it.
pub(crate) type DirectStream = Guarded<TcpStream, LeaseGuard>;

/// The guard of a direct connection. Holds its lease and watches for revocation.
pub(crate) struct LeaseGuard {
    // Dropped before the lease, so that no direct route is shown once Safety is on.
    _route: RouteEntry,
    revoked: Revoked,
    is_cut: bool,
    lease: Arc<Lease>,
}

impl LeaseGuard {
    pub(super) fn new(lease: Lease, route: RouteEntry) -> Self {
        let lease = Arc::new(lease);
        let watched = Arc::clone(&lease);
        let revoked = Box::pin(async move { watched.revoked().await });
        Self { _route: route, revoked, is_cut: false, lease }
    }
}

impl StreamGuard<TcpStream> for LeaseGuard {
    fn poll_allowed(&mut self, stream: &TcpStream, cx: &mut Context<'_>) -> io::Result<()> {
        if !self.is_cut {
            if self.revoked.as_mut().poll(cx).is_pending() {
                return Ok(());
            }
            self.is_cut = true;
            set_abortive_close(&SockRef::from(stream));
        }
        Err(io::ErrorKind::ConnectionAborted.into())
    }

    fn is_revoked(&self) -> bool {
        self.is_cut
    }

    fn on_close(&mut self, stream: &TcpStream) {
        if !self.is_cut {
            self.lease.close(&SockRef::from(stream));
        }
    }
}
