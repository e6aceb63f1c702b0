//! Plain TCP on the local network for the gateway, under Safety's rules.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use socket2::{SockRef, Socket};
use tokio::net::{TcpListener, TcpStream};
use tortalk_discovery::interfaces::Interface;

use super::direct::Segments;
use super::{Egress, Endpoints, Lease};
use crate::links::listener::listen_on;

/// The delay before accepting again when the system is out of file descriptors.
const ACCEPT_RETRY: Duration = Duration::from_millis(100);

/// A listener on one address, which accepts only hosts of that network.
pub struct LanListener {
    // Drop order: the port is closed before the lease is released.
    listener: TcpListener,
    interface: Interface,
    egress: Arc<Egress>,
    lease: Lease,
}

/// A direct connection on the local network.
pub struct LanConnection {
    stream: TcpStream,
    peer: SocketAddr,
    guard: LeasedSocket,
}

/// Closes a connection through its lease, so that no buffered data is sent against the rules.
struct LeasedSocket {
    /// A second handle, which keeps the socket open until the guard has looked.
    socket: Socket,
    lease: Lease,
}

impl Egress {
    /// Listens on an interface's address. Port 0 picks a free one.
    ///
    /// # Errors
    /// `Unsupported` if Safety does not allow it, or the OS error.
    pub fn listen_on_lan(
        self: &Arc<Self>,
        interface: &Interface,
        port: u16,
    ) -> io::Result<LanListener> {
        let address = SocketAddr::new(interface.ip, port);
        // An untrusted network could reach a socket that is not bound to its interface.
        let (ends, device) = match self.is_strict() {
            true => (Endpoints::Addresses { local: Some(interface.ip), remote: address }, true),
            false => (Endpoints::Listener, false),
        };
        // req: WEB-11
        let lease = self.lease(ends).ok_or(io::ErrorKind::Unsupported)?;
        let listener = TcpListener::from_std(listen_on(address, device.then_some(interface))?)?;
        Ok(LanListener { listener, interface: interface.clone(), egress: Arc::clone(self), lease })
    }

    /// Connects to a host of the local network, never through Tor.
    ///
    /// # Errors
    /// `Unsupported` if the address is not on a usable network, or the OS error.
    pub async fn connect_on_lan(self: &Arc<Self>, peer: SocketAddr) -> io::Result<LanConnection> {
        if !self.is_usable(&peer) {
            return Err(io::ErrorKind::Unsupported.into());
        }
        let (stream, lease) = self.connect_directly(peer, Segments::Full).await?;
        LanConnection::new(stream, peer, lease)
    }
}

impl LanListener {
    /// The bound port.
    ///
    /// # Errors
    /// The OS error.
    pub fn port(&self) -> io::Result<u16> {
        Ok(self.listener.local_addr()?.port())
    }

    /// Returns the next connection, or `None` once Safety requires the listener to be dropped.
    /// Cancel safe.
    pub async fn accept(&self) -> Option<LanConnection> {
        loop {
            let accepted = tokio::select! {
                biased;
                () = self.lease.revoked() => return None,
                accepted = self.listener.accept() => accepted,
            };
            let Ok((stream, peer)) = accepted else {
                tokio::time::sleep(ACCEPT_RETRY).await;
                continue;
            };
            // req: WEB-02
            if self.interface.contains(peer.ip())
                && let Some(lease) = self.egress.admit(&stream, peer)
                && stream.set_nodelay(true).is_ok()
                && let Ok(connection) = LanConnection::new(stream, peer, lease)
            {
                return Some(connection);
            }
        }
    }
}

impl LanConnection {
    fn new(stream: TcpStream, peer: SocketAddr, lease: Lease) -> io::Result<Self> {
        let socket = SockRef::from(&stream).try_clone()?;
        Ok(Self { stream, peer, guard: LeasedSocket { socket, lease } })
    }

    /// The other end's address.
    pub const fn peer(&self) -> SocketAddr {
        self.peer
    }

    /// Runs `work` on the stream, and abandons it once Safety no longer allows the connection.
    pub async fn run<F: Future<Output = ()>>(self, work: impl FnOnce(TcpStream) -> F) {
        let Self { stream, guard, .. } = self;
        tokio::select! {
            biased;
            () = guard.lease.revoked() => {}
            () = work(stream) => {}
        }
    }
}

impl Drop for LeasedSocket {
    fn drop(&mut self) {
        self.lease.close(&SockRef::from(&self.socket));
    }
}
