//! The listening sockets.
//!
//! With Safety off there is a wildcard socket, unless the user has named interfaces. In that case,
//! and with Safety on, each usable address has its own socket, so the port appears closed
//! everywhere else.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6, TcpListener as StdListener};
use std::sync::Arc;
use std::time::Duration;

use socket2::{Domain, Protocol, SockRef, Socket, Type};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tortalk_discovery::interfaces::{Interface, InterfaceKind, Usable, bind_to_interface};
use tortalk_mesh::Transport;
use tortalk_tor::socks::Stream;

use super::handshake_limiter::HandshakeLimiter;
use super::{Links, connection};
use crate::egress::{Connected, Lease};

/// The port that is tried first when the user chose none.
pub const DEFAULT_PORT: u16 = 45_454;
/// The listen backlog.
const BACKLOG: i32 = 128;
/// Attempts to find a port that is free in both IPv4 and IPv6.
const TRIES: usize = 16;
/// The retry delay after a failed bind. A new IPv6 address is not ready immediately.
const REBIND_DELAY: Duration = Duration::from_secs(2);

/// The TCP port for inbound links.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Port {
    /// 45454 if it is free, otherwise any free port.
    #[default]
    Usual,
    /// Exactly this port; 0 means any free port.
    Exactly(u16),
}

/// An error binding the listening sockets.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ListenError {
    /// The chosen port is in use.
    #[error(
        "port {port} is in use: choose another in settings.toml, or unset it to use any free port"
    )]
    InUse {
        /// The port.
        port: u16,
    },
    /// The chosen port is privileged.
    #[error("port {port} is privileged: choose 1024 or higher in settings.toml")]
    Denied {
        /// The port.
        port: u16,
    },
    /// Any other OS error.
    #[error(
        "cannot listen for connections ({0}): check that this program is allowed to use the network"
    )]
    Io(io::Error),
}

/// The sockets for one port: IPv4 and, if available, IPv6.
#[derive(Debug)]
pub struct Listeners {
    sockets: Vec<StdListener>,
    port: u16,
}

/// The addresses to bind at startup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InitialBind {
    /// On all interfaces.
    Everywhere,
    /// On loopback only, until the usable interfaces are known.
    Here,
}

/// The interfaces to listen on with Safety off.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ListenScope {
    /// On all interfaces.
    Everywhere,
    /// Only on the interfaces that the user has named.
    Named,
}

impl InitialBind {
    fn ips(self) -> [IpAddr; 2] {
        match self {
            Self::Everywhere => [Ipv4Addr::UNSPECIFIED.into(), Ipv6Addr::UNSPECIFIED.into()],
            Self::Here => [Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()],
        }
    }
}

impl Listeners {
    /// Binds the first listening sockets.
    ///
    /// # Errors
    /// The port cannot be bound.
    pub fn bind(port: Port, first: InitialBind) -> Result<Self, ListenError> {
        match port {
            Port::Exactly(0) => Self::bind_any(first),
            Port::Exactly(port) => {
                Self::bind_both(port, first).map_err(|error| match error.kind() {
                    io::ErrorKind::AddrInUse => ListenError::InUse { port },
                    io::ErrorKind::PermissionDenied => ListenError::Denied { port },
                    _ => ListenError::Io(error),
                })
            }
            Port::Usual => Self::bind_both(DEFAULT_PORT, first).or_else(|_| Self::bind_any(first)),
        }
    }

    /// The bound TCP port.
    pub const fn port(&self) -> u16 {
        self.port
    }

    fn bind_any(first: InitialBind) -> Result<Self, ListenError> {
        let mut tries = (0..TRIES).map(|_| Self::bind_both(0, first));
        let last = loop {
            match tries.next() {
                Some(Ok(listeners)) => return Ok(listeners),
                Some(Err(error)) if error.kind() == io::ErrorKind::AddrInUse => {}
                Some(Err(error)) => break error,
                None => break io::ErrorKind::AddrInUse.into(),
            }
        };
        Err(ListenError::Io(last))
    }

    fn bind_both(port: u16, first: InitialBind) -> io::Result<Self> {
        let (mut sockets, mut port) = (Vec::new(), port);
        for ip in first.ips() {
            match bind_one(&SocketAddr::new(ip, port).into()) {
                Ok(socket) => {
                    port = socket.local_addr()?.port();
                    sockets.push(socket);
                }
                Err(error) if is_family_unavailable(&error) => {}
                Err(error) => return Err(error),
            }
        }
        if sockets.is_empty() {
            return Err(io::ErrorKind::Unsupported.into());
        }
        Ok(Self { sockets, port })
    }

    /// Accepts connections until shutdown. On an interface that is not used for discovery, only
    /// contacts are admitted, and nobody if the user has named the interfaces.
    pub fn start(self, links: &Arc<Links>, reach: ListenScope) -> io::Result<JoinHandle<()>> {
        let (links, tasks) = (Arc::clone(links), BTreeMap::new());
        let guard = links.guard.clone();
        let mut open = ListenerSet { links, port: self.port, reach, guard, tasks };
        for socket in self.sockets {
            open.accept_at(socket.local_addr()?.into(), TcpListener::from_std(socket)?);
        }
        Ok(tokio::spawn(open.run()))
    }
}

/// The binding of one listening socket.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct ListenBinding {
    address: SocketAddr,
    /// The interface the socket is bound to. Packets on other interfaces are ignored, even for this
    /// address.
    interface: Option<Interface>,
}

impl From<SocketAddr> for ListenBinding {
    fn from(address: SocketAddr) -> Self {
        Self { address, interface: None }
    }
}

/// The open listening sockets and their accept tasks.
struct ListenerSet {
    links: Arc<Links>,
    port: u16,
    reach: ListenScope,
    guard: HandshakeLimiter,
    tasks: BTreeMap<ListenBinding, JoinHandle<()>>,
}

impl ListenerSet {
    /// Keeps exactly the allowed sockets open until shutdown.
    async fn run(mut self) {
        let links = Arc::clone(&self.links);
        let mut strict = links.egress().strict();
        let mut usable = links.egress().usable();
        loop {
            let now = usable.as_mut().map(|usable| usable.borrow_and_update().clone());
            let now = now.unwrap_or_default();
            let wanted = match (*strict.borrow_and_update(), self.reach) {
                (true, _) => self.own_addresses(&now),
                (false, ListenScope::Named) => {
                    now.iter().map(|interface| self.address(interface).into()).collect()
                }
                (false, ListenScope::Everywhere) => InitialBind::Everywhere
                    .ips()
                    .map(|ip| SocketAddr::new(ip, self.port).into())
                    .into(),
            };
            let all_open = self.reconcile(&wanted).await;
            tokio::select! {
                () = links.stopping() => break,
                _ = strict.changed() => {}
                () = changed(usable.as_mut()) => {}
                () = tokio::time::sleep(REBIND_DELAY), if !all_open => {}
            }
        }
        self.reconcile(&BTreeSet::new()).await;
    }

    fn address(&self, interface: &Interface) -> SocketAddr {
        match interface.ip {
            IpAddr::V6(v6) if v6.is_unicast_link_local() => {
                SocketAddrV6::new(v6, self.port, 0, interface.index).into()
            }
            ip => SocketAddr::new(ip, self.port),
        }
    }

    /// Returns the bindings to use when only these interfaces are allowed.
    // req: TOR-11
    fn own_addresses(&self, usable: &[Interface]) -> BTreeSet<ListenBinding> {
        let loopback = usable.iter().find(|found| found.kind == InterfaceKind::Loopback);
        let mut places = BTreeSet::new();
        for interface in usable {
            let address = self.address(interface);
            if interface.ip.is_loopback() {
                places.insert(address.into());
                continue;
            }
            // Connections from this host arrive on loopback.
            for by in [Some(interface), loopback].into_iter().flatten() {
                places.insert(ListenBinding { address, interface: Some(by.clone()) });
            }
        }
        places
    }

    /// Closes and opens sockets to match `wanted`. Returns true if all are open.
    async fn reconcile(&mut self, wanted: &BTreeSet<ListenBinding>) -> bool {
        let others = self.tasks.extract_if(.., |place, _| !wanted.contains(place));
        for (_, task) in others.collect::<Vec<_>>() {
            task.abort();
            // The port is free once the task has ended.
            let _aborted = task.await;
        }
        for place in wanted {
            if self.tasks.contains_key(place) {
                continue;
            }
            match bind_one(place).and_then(TcpListener::from_std) {
                Ok(listener) => self.accept_at(place.clone(), listener),
                Err(error)
                    if is_family_unavailable(&error) && place.address.ip().is_unspecified() => {}
                Err(error) => {
                    tracing::debug!(%error, "cannot listen on an address yet");
                    return false;
                }
            }
        }
        true
    }

    fn accept_at(&mut self, place: ListenBinding, listener: TcpListener) {
        // A socket without an interface could accept connections from another network with the same
        // addresses.
        let is_open = place.interface.is_none() && !place.address.ip().is_loopback();
        let lease = if is_open { self.links.egress().listen() } else { None };
        if is_open && lease.is_none() {
            return; // Safety was just switched on; the next pass rebinds.
        }
        let accepting =
            accept(listener, Arc::clone(&self.links), self.guard.clone(), lease, self.reach);
        self.tasks.insert(place, tokio::spawn(accepting));
    }
}

/// Waits for a change. Stays pending if there is no sender.
async fn changed(usable: Option<&mut watch::Receiver<Usable>>) {
    if let Some(usable) = usable
        && usable.changed().await.is_ok()
    {
        return;
    }
    std::future::pending().await
}

fn bind_one(ListenBinding { address, interface }: &ListenBinding) -> io::Result<StdListener> {
    listen_on(*address, interface.as_ref())
}

/// Opens a non-blocking listener, which is restricted to `interface` if there is one.
pub(crate) fn listen_on(
    address: SocketAddr,
    interface: Option<&Interface>,
) -> io::Result<StdListener> {
    let socket = Socket::new(Domain::for_address(address), Type::STREAM, Some(Protocol::TCP))?;
    // Otherwise old connections would block the port after a crash. On Windows they do not, and the
    // option would let two nodes listen on one port.
    socket.set_reuse_address(cfg!(unix))?;
    if address.is_ipv6() {
        socket.set_only_v6(true)?;
    }
    if let Some(interface) = interface {
        bind_to_interface(&SockRef::from(&socket), interface)?;
    }
    socket.bind(&address.into())?;
    socket.listen(BACKLOG)?;
    socket.set_nonblocking(true)?;
    Ok(socket.into())
}

/// Returns true if the error means that the address family is unavailable.
fn is_family_unavailable(error: &io::Error) -> bool {
    let family = rustix::io::Errno::AFNOSUPPORT.raw_os_error();
    error.raw_os_error() == Some(family) || error.kind() == io::ErrorKind::AddrNotAvailable
}

async fn accept(
    listener: TcpListener,
    links: Arc<Links>,
    guard: HandshakeLimiter,
    lease: Option<Lease>,
    scope: ListenScope,
) {
    // Drop order: the lease is released after the port.
    let (_lease, listener) = (lease, listener);
    // Earlier connections wait in the backlog.
    links.wait_until_accepting().await;
    loop {
        match listener.accept().await {
            Ok((stream, from)) => admit(&links, &guard, stream, from, scope),
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                // Descriptor exhaustion is transient. Avoid a busy loop.
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        }
    }
}

fn admit(
    links: &Arc<Links>,
    guard: &HandshakeLimiter,
    stream: TcpStream,
    from: SocketAddr,
    scope: ListenScope,
) {
    let Some(usable) = links.egress().usable() else { return };
    let way = match is_chosen(&stream, &usable.borrow()) {
        true => Transport::Address(from),
        // req: DSC-48
        false if scope == ListenScope::Everywhere => Transport::Tunnel(from),
        false => return,
    };
    let Some(lease) = links.egress().admit(&stream, from) else { return };
    if !is_own(from.ip().to_canonical(), &usable.borrow()) {
        links.net_stats().record_accept();
    }
    // Disable Nagle's algorithm, since a message is one small write.
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "cannot configure the socket");
    }
    let connected = Connected { stream: Stream::Tcp(stream), lease: Some(lease) };
    connection::accept(links, connected, way, guard.admit(from.ip()));
}

/// Returns true if the connection's local address belongs to a chosen interface.
fn is_chosen(stream: &TcpStream, interfaces: &[Interface]) -> bool {
    let Ok(local) = stream.local_addr() else { return false };
    let ip = local.ip().to_canonical();
    interfaces.iter().any(|interface| {
        // The loopback interface lists one address but owns all of 127.0.0.0/8.
        interface.ip == ip || ip.is_loopback() && interface.contains(ip)
    })
}

/// Returns true if the address belongs to this host.
fn is_own(ip: IpAddr, interfaces: &[Interface]) -> bool {
    ip.is_loopback() || interfaces.iter().any(|interface| interface.ip == ip)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_an_error_only_if_it_was_chosen() {
        let first = Listeners::bind(Port::Exactly(0), InitialBind::Everywhere).unwrap();
        let taken = first.port();
        assert!(matches!(
            Listeners::bind(Port::Exactly(taken), InitialBind::Everywhere),
            Err(ListenError::InUse { port }) if port == taken
        ));
        let usual = Listeners::bind(Port::Usual, InitialBind::Everywhere).unwrap();
        let other = Listeners::bind(Port::Usual, InitialBind::Everywhere).unwrap();
        assert_ne!(usual.port(), other.port());
    }

    #[test]
    fn one_port_serves_both_families() {
        let listeners = Listeners::bind(Port::Exactly(0), InitialBind::Everywhere).unwrap();
        for socket in &listeners.sockets {
            assert_eq!(socket.local_addr().unwrap().port(), listeners.port());
        }
    }
}
