//! The listening sockets.
//!
//! With Safety off there is one for all interfaces, unless the user has named some. Then, and
//! with Safety on, each usable address has its own: where nobody may come in, the system
//! answers as for any closed port.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6, TcpListener as StdListener};
use std::sync::Arc;
use std::time::Duration;

use socket2::{Domain, Protocol, SockRef, Socket, Type};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tortalk_discovery::interfaces::{Interface, InterfaceKind, Usable, tie};
use tortalk_mesh::Way;
use tortalk_tor::socks::Stream;

use super::guard::Guard;
use super::{Links, connection};
use crate::egress::{Connected, Lease};

/// The port that is tried first when the user chose none.
pub const DEFAULT_PORT: u16 = 45_454;
/// Connections that the kernel keeps for us.
const BACKLOG: i32 = 128;
/// How often a port that is free in IPv4 may turn out to be taken in IPv6.
const TRIES: usize = 16;
/// An address that cannot be listened on is tried again after this: a new one of IPv6 is
/// not ready at once.
const AGAIN: Duration = Duration::from_secs(2);

/// Which TCP port links come in on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Port {
    /// 45454 where it is free, any other where not.
    #[default]
    Usual,
    /// This one or none; 0 takes any that is free.
    Exactly(u16),
}

/// Why nothing listens.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ListenError {
    /// The chosen port is somebody else's.
    #[error(
        "port {port} is in use: choose another in settings.toml, or unset it to use any free port"
    )]
    InUse {
        /// The port.
        port: u16,
    },
    /// The chosen port is for the system.
    #[error("port {port} is privileged: choose 1024 or higher in settings.toml")]
    Denied {
        /// The port.
        port: u16,
    },
    /// The system does not let us listen.
    #[error(
        "cannot listen for connections ({0}): check that this program is allowed to use the network"
    )]
    Io(io::Error),
}

/// The sockets of one port, in IPv4 and where there is IPv6 also in that.
#[derive(Debug)]
pub struct Listeners {
    sockets: Vec<StdListener>,
    port: u16,
}

/// Where the first sockets listen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum First {
    /// On all interfaces.
    Everywhere,
    /// On this machine alone, until it is known which interfaces are usable.
    Here,
}

/// Where they listen with Safety off.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    /// On all interfaces.
    Everywhere,
    /// On those alone that the user has named.
    Named,
}

impl First {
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
    pub fn bind(port: Port, first: First) -> Result<Self, ListenError> {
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

    fn bind_any(first: First) -> Result<Self, ListenError> {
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

    fn bind_both(port: u16, first: First) -> io::Result<Self> {
        let (mut sockets, mut port) = (Vec::new(), port);
        for ip in first.ips() {
            match bind_one(&SocketAddr::new(ip, port).into()) {
                Ok(socket) => {
                    port = socket.local_addr()?.port();
                    sockets.push(socket);
                }
                Err(error) if is_without(&error) => {}
                Err(error) => return Err(error),
            }
        }
        if sockets.is_empty() {
            return Err(io::ErrorKind::Unsupported.into());
        }
        Ok(Self { sockets, port })
    }

    /// Accepts until the node ends. Whoever comes in over an interface that was
    /// not chosen is sent away without a byte.
    pub fn start(self, links: &Arc<Links>, reach: Reach) -> io::Result<JoinHandle<()>> {
        let (links, tasks) = (Arc::clone(links), BTreeMap::new());
        let guard = links.guard.clone();
        let mut open = Open { links, port: self.port, reach, guard, tasks };
        for socket in self.sockets {
            open.accept_at(socket.local_addr()?.into(), TcpListener::from_std(socket)?);
        }
        Ok(tokio::spawn(open.follow()))
    }
}

/// Where one socket listens.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    address: SocketAddr,
    /// Whoever comes by another one is not heard, though it be at this address.
    interface: Option<Interface>,
}

impl From<SocketAddr> for Place {
    fn from(address: SocketAddr) -> Self {
        Self { address, interface: None }
    }
}

/// The sockets that are open, each with the task that accepts on it.
struct Open {
    links: Arc<Links>,
    port: u16,
    reach: Reach,
    guard: Guard,
    tasks: BTreeMap<Place, JoinHandle<()>>,
}

impl Open {
    /// Sees to it that exactly those are open that may be, until the node ends.
    async fn follow(mut self) {
        let links = Arc::clone(&self.links);
        let mut strict = links.outlet().strict();
        let mut usable = links.outlet().usable();
        loop {
            let now = usable.as_mut().map(|usable| usable.borrow_and_update().clone());
            let now = now.unwrap_or_default();
            let wanted = match (*strict.borrow_and_update(), self.reach) {
                (true, _) => self.own_addresses(&now),
                (false, Reach::Named) => {
                    now.iter().map(|interface| self.address(interface).into()).collect()
                }
                (false, Reach::Everywhere) => {
                    First::Everywhere.ips().map(|ip| SocketAddr::new(ip, self.port).into()).into()
                }
            };
            let all_open = self.open_exactly(&wanted).await;
            tokio::select! {
                () = links.stopping() => break,
                _ = strict.changed() => {}
                () = changed(usable.as_mut()) => {}
                () = tokio::time::sleep(AGAIN), if !all_open => {}
            }
        }
        self.open_exactly(&BTreeSet::new()).await;
    }

    fn address(&self, interface: &Interface) -> SocketAddr {
        match interface.ip {
            IpAddr::V6(v6) if v6.is_unicast_link_local() => {
                SocketAddrV6::new(v6, self.port, 0, interface.index).into()
            }
            ip => SocketAddr::new(ip, self.port),
        }
    }

    /// What to listen on while only these interfaces may be used.
    // req: TOR-11
    fn own_addresses(&self, usable: &[Interface]) -> BTreeSet<Place> {
        let loopback = usable.iter().find(|found| found.kind == InterfaceKind::Loopback);
        let mut places = BTreeSet::new();
        for interface in usable {
            let address = self.address(interface);
            if interface.ip.is_loopback() {
                places.insert(address.into());
                continue;
            }
            // This machine itself comes by loopback.
            for by in [Some(interface), loopback].into_iter().flatten() {
                places.insert(Place { address, interface: Some(by.clone()) });
            }
        }
        places
    }

    /// Closes and opens. Returns whether all of them are open now.
    async fn open_exactly(&mut self, wanted: &BTreeSet<Place>) -> bool {
        let others = self.tasks.extract_if(.., |place, _| !wanted.contains(place));
        for (_, task) in others.collect::<Vec<_>>() {
            task.abort();
            // The port is free when the task is gone.
            let _aborted = task.await;
        }
        for place in wanted {
            if self.tasks.contains_key(place) {
                continue;
            }
            match bind_one(place).and_then(TcpListener::from_std) {
                Ok(listener) => self.accept_at(place.clone(), listener),
                Err(error) if is_without(&error) && place.address.ip().is_unspecified() => {}
                Err(error) => {
                    tracing::debug!(%error, "cannot listen on an address yet");
                    return false;
                }
            }
        }
        true
    }

    fn accept_at(&mut self, place: Place, listener: TcpListener) {
        // Whoever is on another network with such an address could come in.
        let is_open = place.interface.is_none() && !place.address.ip().is_loopback();
        let lease = if is_open { self.links.outlet().listen() } else { None };
        if is_open && lease.is_none() {
            return; // It was switched over in between; what may be open comes next.
        }
        let accepting = accept(listener, Arc::clone(&self.links), self.guard.clone(), lease);
        self.tasks.insert(place, tokio::spawn(accepting));
    }
}

/// Never returns where there is nothing to follow any more.
async fn changed(usable: Option<&mut watch::Receiver<Usable>>) {
    if let Some(usable) = usable
        && usable.changed().await.is_ok()
    {
        return;
    }
    std::future::pending().await
}

fn bind_one(Place { address, interface }: &Place) -> io::Result<StdListener> {
    let address = *address;
    let socket = Socket::new(Domain::for_address(address), Type::STREAM, Some(Protocol::TCP))?;
    // After a crash the port would otherwise be taken by its own old links.
    socket.set_reuse_address(true)?;
    if address.is_ipv6() {
        socket.set_only_v6(true)?;
    }
    if let Some(interface) = interface {
        tie(&SockRef::from(&socket), interface)?;
    }
    socket.bind(&address.into())?;
    socket.listen(BACKLOG)?;
    socket.set_nonblocking(true)?;
    Ok(socket.into())
}

/// Whether an error says that this family of addresses does not exist here.
fn is_without(error: &io::Error) -> bool {
    let family = rustix::io::Errno::AFNOSUPPORT.raw_os_error();
    error.raw_os_error() == Some(family) || error.kind() == io::ErrorKind::AddrNotAvailable
}

async fn accept(listener: TcpListener, links: Arc<Links>, guard: Guard, lease: Option<Lease>) {
    // Outlives the listener: its place is free when the port is.
    let (_lease, listener) = (lease, listener);
    // Who comes earlier waits for a moment.
    links.answering().await;
    loop {
        match listener.accept().await {
            Ok((stream, from)) => admit(&links, &guard, stream, from),
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                // Too many open files end by themselves; a loop would not help.
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        }
    }
}

fn admit(links: &Arc<Links>, guard: &Guard, stream: TcpStream, from: SocketAddr) {
    let Some(usable) = links.outlet().usable() else { return };
    if !is_chosen(&stream, &usable.borrow()) {
        return;
    }
    let Some(lease) = links.outlet().admit(&stream, from) else { return };
    if !is_own(from.ip().to_canonical(), &usable.borrow()) {
        links.observed().accepted();
    }
    // A message is one small write; waiting for more helps nobody.
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%error, "cannot configure the socket");
    }
    let connected = Connected { stream: Stream::Tcp(stream), lease: Some(lease) };
    connection::accept(links, connected, Way::Address(from), guard.admit(from.ip()));
}

/// Whether a connection came in at an address of a chosen interface.
fn is_chosen(stream: &TcpStream, interfaces: &[Interface]) -> bool {
    let Ok(local) = stream.local_addr() else { return false };
    let ip = local.ip().to_canonical();
    interfaces.iter().any(|interface| {
        // All of 127.0.0.0/8 is on the loopback interface, which names one.
        interface.ip == ip || ip.is_loopback() && interface.contains(ip)
    })
}

/// Whether an address is one of this machine's.
fn is_own(ip: IpAddr, interfaces: &[Interface]) -> bool {
    ip.is_loopback() || interfaces.iter().any(|interface| interface.ip == ip)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_an_error_when_it_was_chosen_and_passed_over_when_not() {
        let first = Listeners::bind(Port::Exactly(0), First::Everywhere).unwrap();
        let taken = first.port();
        assert!(matches!(
            Listeners::bind(Port::Exactly(taken), First::Everywhere),
            Err(ListenError::InUse { port }) if port == taken
        ));
        let usual = Listeners::bind(Port::Usual, First::Everywhere).unwrap();
        let other = Listeners::bind(Port::Usual, First::Everywhere).unwrap();
        assert_ne!(usual.port(), other.port());
    }

    #[test]
    fn one_port_serves_both_families() {
        let listeners = Listeners::bind(Port::Exactly(0), First::Everywhere).unwrap();
        for socket in &listeners.sockets {
            assert_eq!(socket.local_addr().unwrap().port(), listeners.port());
        }
    }
}
