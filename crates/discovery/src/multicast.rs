//! Multicast sockets, restricted to the usable interfaces.
//!
//! There is one socket per IPv4 address and one per IPv6 interface, so each packet is known to come
//! from that socket's network.

use std::fmt;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV4, SocketAddrV6, UdpSocket};
use std::time::Duration;

use socket2::{Domain, Protocol, SockRef, Socket, Type};
use tokio::sync::watch;
use tokio::task::AbortHandle;

use super::GROUP_LEAVE_DELAY;
use super::interfaces::{Interface, InterfaceKind, Usable, bind_to_interface, is_link_local_v6};

/// The retry delay for a socket that failed or could not be opened.
pub(crate) const RETRY_AFTER: Duration = Duration::from_secs(2);
/// True if sockets are bound to the group address and so receive nothing else on the port. On macOS
/// such a socket cannot send, and Windows rejects the bind. Those systems deliver a group's
/// datagrams only to sockets that joined it on the receiving interface.
const GROUP_IS_BOUND: bool = cfg!(any(target_os = "linux", target_os = "android"));

/// The multicast groups and port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Groups {
    /// The IPv4 group.
    pub v4: Ipv4Addr,
    /// The IPv6 group; of link-local scope.
    pub v6: Ipv6Addr,
    /// The UDP port of both.
    pub port: u16,
    /// The TTL or hop limit of outgoing datagrams.
    pub hops: u32,
}

impl Groups {
    /// The beacon groups.
    // req: DSC-09, DSC-10
    pub const PROTOCOL: Self = Self {
        v4: Ipv4Addr::new(239, 1, 2, 3),
        v6: Ipv6Addr::new(0xff12, 0, 0, 0, 0, 0, 0x7474, 0x5441),
        port: 54_545,
        hops: 1,
    };
}

impl Default for Groups {
    fn default() -> Self {
        Self::PROTOCOL
    }
}

/// The network that one socket belongs to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SocketKey {
    /// One IPv4 address with its on-link prefix. Bound to its interface while Safety is on.
    V4 { own: Ipv4Addr, interface: Interface, tied: bool },
    /// One interface with a link-local IPv6 address.
    V6 { index: u32, name: String },
}

impl SocketKey {
    // req: DSC-15
    pub(crate) fn of(interface: &Interface) -> Option<Self> {
        match interface.ip {
            IpAddr::V4(own) => Some(Self::V4 { own, interface: interface.clone(), tied: false }),
            // req: DSC-14
            IpAddr::V6(_) if interface.kind == InterfaceKind::Loopback => None,
            ip => is_link_local_v6(ip)
                .map(|_| Self::V6 { index: interface.index, name: interface.name.clone() }),
        }
    }

    /// Returns the keys of all sockets that may be open now.
    pub(crate) fn all(usable: &Usable) -> Vec<Self> {
        let mut keys: Vec<Self> = usable.iter().filter_map(Self::of).collect();
        for key in &mut keys {
            if let Self::V4 { tied, .. } = key {
                *tied = usable.is_strict();
            }
        }
        keys
    }

    pub(crate) const fn group(&self, groups: &Groups) -> SocketAddr {
        match self {
            Self::V4 { .. } => SocketAddr::V4(SocketAddrV4::new(groups.v4, groups.port)),
            Self::V6 { index, .. } => {
                SocketAddr::V6(SocketAddrV6::new(groups.v6, groups.port, 0, *index))
            }
        }
    }

    /// Returns true if a packet from `source` can originate on this network.
    pub(crate) fn is_on_link(&self, source: &SocketAddr) -> bool {
        match (self, source) {
            (Self::V4 { interface, .. }, SocketAddr::V4(v4)) => {
                interface.contains((*v4.ip()).into())
            }
            (Self::V6 { index, .. }, SocketAddr::V6(v6)) => {
                v6.ip().is_unicast_link_local() && v6.scope_id() == *index
            }
            _ => false,
        }
    }

    pub(crate) fn open(&self, groups: &Groups) -> io::Result<UdpSocket> {
        let socket = match self {
            Self::V4 { own, interface, tied } => {
                let socket = Socket::new(Domain::IPV4, Type::DGRAM, Some(Protocol::UDP))?;
                share_port(&socket)?;
                let bound = if GROUP_IS_BOUND { groups.v4 } else { Ipv4Addr::UNSPECIFIED };
                socket.bind(&SocketAddrV4::new(bound, groups.port).into())?;
                #[cfg(target_os = "linux")]
                socket.set_multicast_all_v4(false)?;
                // Another interface may have the same address.
                // req: TOR-10
                if *tied {
                    bind_to_interface(&SockRef::from(&socket), interface)?;
                }
                // Do this before joining the group, because it fails if the interfaces are mixed
                // up.
                socket.set_multicast_if_v4(own)?;
                socket.join_multicast_v4(&groups.v4, own)?;
                socket.set_multicast_loop_v4(true)?;
                // req: DSC-11
                socket.set_multicast_ttl_v4(groups.hops)?;
                socket
            }
            Self::V6 { index, .. } => {
                let socket = Socket::new(Domain::IPV6, Type::DGRAM, Some(Protocol::UDP))?;
                share_port(&socket)?;
                socket.set_only_v6(true)?;
                // The scope id ties the socket to its interface.
                let bound = if GROUP_IS_BOUND { groups.v6 } else { Ipv6Addr::UNSPECIFIED };
                socket.bind(&SocketAddrV6::new(bound, groups.port, 0, *index).into())?;
                #[cfg(target_os = "linux")]
                socket.set_multicast_all_v6(false)?;
                socket.join_multicast_v6(&groups.v6, *index)?;
                socket.set_multicast_if_v6(*index)?;
                socket.set_multicast_loop_v6(true)?;
                // req: DSC-11
                socket.set_multicast_hops_v6(groups.hops)?;
                socket
            }
        };
        socket.set_nonblocking(true)?;
        Ok(socket.into())
    }

    pub(crate) fn interface(&self) -> &str {
        match self {
            Self::V4 { interface, .. } => &interface.name,
            Self::V6 { name, .. } => name,
        }
    }
}

impl fmt::Debug for SocketKey {
    /// Omits addresses, which must not be logged.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::V4 { interface, .. } => write!(f, "IPv4 on {}", interface.name),
            Self::V6 { index, .. } => write!(f, "IPv6 on interface {index}"),
        }
    }
}

/// Enables port reuse, so that several nodes on one host receive the same beacons.
// req: DSC-15
fn share_port(socket: &Socket) -> io::Result<()> {
    socket.set_reuse_address(true)?;
    // Linux needs no more for multicast. With this option it can hand a datagram to any socket on
    // the port, including that of another interface, which then discards it.
    #[cfg(all(unix, not(any(target_os = "linux", target_os = "android"))))]
    socket.set_reuse_port(true)?;
    Ok(())
}

/// A task that is aborted when its handle is dropped.
#[derive(Debug)]
pub(crate) struct AbortOnDrop(AbortHandle);

impl AbortOnDrop {
    pub(crate) fn spawn(future: impl Future<Output = ()> + Send + 'static) -> Self {
        Self(tokio::spawn(future).abort_handle())
    }
}

impl Drop for AbortOnDrop {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// Calls `follow` to open and close sockets as interfaces change. `follow` receives the sockets
/// that may be open and returns true if all of them are.
pub(crate) async fn sync_sockets(
    mut interfaces: watch::Receiver<Usable>,
    mut follow: impl FnMut(&[SocketKey]) -> bool,
) {
    // Kept until its sockets are closed.
    let mut usable = Usable::default();
    loop {
        let now = interfaces.borrow_and_update().clone();
        let complete = follow(&SocketKey::all(&now));
        let before = core::mem::replace(&mut usable, now);
        if usable.is_strict() && usable.lacks_network_of(&before) {
            tokio::spawn(async move {
                tokio::time::sleep(GROUP_LEAVE_DELAY).await;
                drop(before);
            });
        } else {
            // Switching Safety on waits until every earlier list is released.
            drop(before);
        }
        tokio::select! {
            changed = interfaces.changed() => {
                // The sender is gone, so the list will not change again.
                if changed.is_err() {
                    std::future::pending::<()>().await;
                }
            }
            () = tokio::time::sleep(RETRY_AFTER), if !complete => {}
        }
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use tortalk_testkit::namespace::{self, Router};

    use super::*;

    #[test]
    #[ignore = "needs network namespaces"]
    fn every_datagram_reaches_the_socket_of_its_network() {
        const SENT: usize = 30;
        if !namespace::is_inside() {
            return namespace::run(
                "multicast::tests::every_datagram_reaches_the_socket_of_its_network",
            );
        }
        let router = Router::start();
        let interfaces = crate::interfaces::all().expect("the system lists its interfaces");
        let [lan, _loopback] = ["ta0", "lo"].map(|name| {
            let found = interfaces.iter().find(|one| one.name == name && one.ip.is_ipv4());
            let key = found.and_then(SocketKey::of).expect("it has an address");
            key.open(&Groups::PROTOCOL).expect("the port is free")
        });
        // Each datagram has another source port, by which the kernel would spread them.
        router.run(&format!(
            "ip route add 224.0.0.0/4 dev ta1 && \
             bash -c 'for _ in {{1..{SENT}}}; do echo > /dev/udp/239.1.2.3/54545; done'"
        ));
        lan.set_nonblocking(false).expect("the socket is open");
        lan.set_read_timeout(Some(Duration::from_secs(10))).expect("the socket is open");
        assert_eq!((0..SENT).take_while(|_| lan.recv(&mut [0]).is_ok()).count(), SENT);
    }
}
