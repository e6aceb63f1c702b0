//! Probes an address, and diagnoses why a connection fails.

use std::io::{self, ErrorKind};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::time::Duration;

use rustix::net::{AddressFamily, SocketType, ipproto};
use tokio::net::TcpStream;
use tokio::time::timeout;

/// The timeout for a LAN connection. The OS retries after one second and gives up on an unanswered
/// address after three.
const CONNECT_MAX: Duration = Duration::from_millis(3_500);
/// The timeout for each probe's response.
const ANSWER_MAX: Duration = Duration::from_millis(400);
/// The number of probes, because hosts rate-limit their responses.
const TRIES: usize = 3;

/// The reachability of an address. Later variants are more informative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reachability {
    /// No response at all.
    Silent,
    /// This host blocks the outgoing packets.
    Forbidden,
    /// The host responds, but not on this TCP port.
    PortFiltered,
    /// Nothing listens on this TCP port.
    Refused,
    /// The connection succeeded.
    Connected,
}

/// Probes `address`. Takes a few seconds if it is silent.
pub(super) async fn reach(address: SocketAddr) -> Reachability {
    match connect(address).await {
        Ok(()) => Reachability::Connected,
        Err(ErrorKind::ConnectionRefused) => Reachability::Refused,
        Err(ErrorKind::PermissionDenied) => Reachability::Forbidden,
        Err(_) => {
            let asking = tokio::task::spawn_blocking(move || probe_host(address));
            asking.await.unwrap_or(Reachability::Silent)
        }
    }
}

/// Attempts a TCP connection to `address`.
pub(super) async fn connect(address: SocketAddr) -> Result<(), ErrorKind> {
    match timeout(CONNECT_MAX, TcpStream::connect(address)).await {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(error)) => Err(error.kind()),
        Err(_) => Err(ErrorKind::TimedOut),
    }
}

/// Checks if the host responds at all, with "port unreachable" to a datagram or with a reply to a
/// ping.
fn probe_host(address: SocketAddr) -> Reachability {
    let outcomes = [datagram(address), ping(address.ip(), address)];
    let heard = |outcome: &io::Result<()>| {
        outcome
            .as_ref()
            .map_or_else(|error| error.kind() == ErrorKind::ConnectionRefused, |()| true)
    };
    let forbidden = |outcome: &io::Result<()>| {
        outcome.as_ref().is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
    };
    if outcomes.iter().any(heard) {
        Reachability::PortFiltered
    } else if forbidden(&outcomes[0]) {
        // For a ping, this error would only mean that the user may not send pings.
        Reachability::Forbidden
    } else {
        Reachability::Silent
    }
}

/// Sends datagrams to a UDP port that is probably closed.
fn datagram(address: SocketAddr) -> io::Result<()> {
    let any: IpAddr = match address {
        SocketAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        SocketAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    let socket = UdpSocket::bind((any, 0))?;
    socket.connect(address)?;
    send_probe(&socket, &[0])
}

/// Sends pings, if the OS allows unprivileged ICMP.
fn ping(ip: IpAddr, address: SocketAddr) -> io::Result<()> {
    let (family, protocol, echo) = match ip {
        IpAddr::V4(_) => (AddressFamily::INET, ipproto::ICMP, 8),
        IpAddr::V6(_) => (AddressFamily::INET6, ipproto::ICMPV6, 128),
    };
    let socket = rustix::net::socket(family, SocketType::DGRAM, Some(protocol))?;
    let socket = UdpSocket::from(socket);
    let mut address = address;
    address.set_port(0);
    socket.connect(address)?;
    // The kernel fills in the checksum and identifier.
    send_probe(&socket, &[echo, 0, 0, 0, 0, 0, 0, 1])
}

fn send_probe(socket: &UdpSocket, question: &[u8]) -> io::Result<()> {
    socket.set_read_timeout(Some(ANSWER_MAX))?;
    let mut last = io::Error::from(ErrorKind::TimedOut);
    for _ in 0..TRIES {
        socket.send(question)?;
        match socket.recv(&mut [0; 64]) {
            Ok(_) => return Ok(()),
            Err(error) if error.kind() == ErrorKind::ConnectionRefused => return Err(error),
            Err(error) => last = error,
        }
    }
    Err(last)
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[tokio::test]
    async fn this_machine_is_reached_or_refuses() {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = listener.local_addr().expect("its address");
        assert_eq!(reach(address).await, Reachability::Connected);
        drop(listener);
        assert_eq!(reach(address).await, Reachability::Refused);
        // Its closed UDP port responds with "port unreachable".
        assert_eq!(probe_host(address), Reachability::PortFiltered);
    }
}
