//! The suite as a LAN peer of the target: it sends and receives beacons, and accepts the target's
//! dials (`spec/discovery.md`).
//!
//! Other nodes and suites may run on the same host. Traffic that is not from the target is ignored,
//! so several runs can coexist.

mod beacon_listener;
mod host;
mod socket_owner;

use std::net::{IpAddr, Ipv4Addr, SocketAddr, SocketAddrV4, UdpSocket};

pub use beacon_listener::{BeaconListener, ReceivedDatagram};
pub use host::{BeaconSender, Host};

/// The IPv4 multicast group.
pub const GROUP: Ipv4Addr = Ipv4Addr::new(239, 1, 2, 3);
/// The IPv6 multicast group.
pub const GROUP_V6: std::net::Ipv6Addr =
    std::net::Ipv6Addr::new(0xff12, 0, 0, 0, 0, 0, 0x7474, 0x5441);
/// The UDP port of both.
pub const PORT: u16 = 54_545;

/// Returns the destination address of beacons.
#[must_use]
pub fn group() -> SocketAddr {
    SocketAddr::V4(SocketAddrV4::new(GROUP, PORT))
}

/// Returns the suite's address on the target's network.
///
/// # Errors
///
/// If there is no IPv4 route to the target.
pub fn own_address(target: SocketAddr) -> std::io::Result<Ipv4Addr> {
    if target.ip().is_loopback() {
        return Ok(Ipv4Addr::LOCALHOST);
    }
    // Nothing is sent; connecting only selects a route.
    let probe = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0))?;
    probe.connect(target)?;
    match probe.local_addr()?.ip() {
        IpAddr::V4(own) => Ok(own),
        IpAddr::V6(_) => Err(std::io::ErrorKind::Unsupported.into()),
    }
}

/// Returns the process that listens on a local address, or `None` if the system does not say.
#[must_use]
pub fn listener(target: SocketAddr) -> Option<u32> {
    socket_owner::listener(target)
}

/// Returns whether the process listening at `target` has the beacon UDP port open, or `None` if the
/// system does not say.
#[must_use]
pub fn has_beacon_port(target: SocketAddr) -> Option<bool> {
    socket_owner::has_datagrams(target, PORT)
}

/// Returns the IP TTL of the next beacon that announces this port.
///
/// # Errors
///
/// If the suite may not open raw sockets.
pub async fn next_ttl(
    own: Ipv4Addr,
    port: u16,
    patience: std::time::Duration,
) -> std::io::Result<Option<u8>> {
    beacon_listener::next_ttl(own.into(), port, patience).await
}
