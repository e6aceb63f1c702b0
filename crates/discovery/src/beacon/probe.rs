//! Multicast loopback test: checks that a datagram sent to the beacon groups returns to this host.
//!
//! It uses the same sockets, groups and port as a node, so any local filter on beacons also affects
//! the probe. With a TTL of 0, nothing leaves the host.

use std::io;
use std::net::{IpAddr, SocketAddr, UdpSocket};
use std::time::{Duration, Instant};

use socket2::SockRef;

use super::{Groups, SocketKey};
use crate::interfaces::Interface;
use crate::random;

/// The probe timeout. Loopback delivery takes microseconds.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// The retransmission interval, since the OS may drop a datagram.
const RESEND_INTERVAL: Duration = Duration::from_millis(100);
/// No protobuf message starts with this byte, so a probe is never a valid beacon.
const PROBE_MARKER: u8 = 0;

/// One socket's outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Probed {
    /// The interface.
    pub interface: String,
    /// The local address on that interface.
    pub ip: IpAddr,
    /// The result.
    pub outcome: Outcome,
}

/// The result of sending a probe to a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// It came back.
    Back,
    /// It was sent and did not come back.
    Lost,
    /// The OS rejected the send.
    Refused(io::ErrorKind),
    /// The group cannot be joined.
    NoSocket(io::ErrorKind),
}

/// Probes the groups on each of `interfaces`. Takes a second if a probe is lost.
pub async fn probe(interfaces: Vec<Interface>, groups: Groups) -> Vec<Probed> {
    let mut probing = Vec::new();
    for interface in interfaces {
        if let Some(key) = SocketKey::of(&interface) {
            probing.push(tokio::task::spawn_blocking(move || {
                let outcome = probe_socket(&key, &groups);
                Probed { interface: interface.name, ip: interface.ip, outcome }
            }));
        }
    }
    let mut probed = Vec::new();
    for probing in probing {
        probed.extend(probing.await);
    }
    probed
}

fn probe_socket(key: &SocketKey, groups: &Groups) -> Outcome {
    let socket = match open(key, groups) {
        Ok(socket) => socket,
        Err(error) => return Outcome::NoSocket(error.kind()),
    };
    let mut datagram = [PROBE_MARKER; 33];
    datagram[1..].copy_from_slice(&random::bytes::<32>());
    let until = Instant::now() + PROBE_TIMEOUT;
    while Instant::now() < until {
        if let Err(error) = socket.send_to(&datagram, key.group(groups)) {
            return Outcome::Refused(error.kind());
        }
        let next = Instant::now() + RESEND_INTERVAL;
        while Instant::now() < next {
            let mut buffer = [0; 64];
            let received: io::Result<(usize, SocketAddr)> = socket.recv_from(&mut buffer);
            if received.is_ok_and(|(len, _)| buffer[..len] == datagram) {
                return Outcome::Back;
            }
        }
    }
    Outcome::Lost
}

fn open(key: &SocketKey, groups: &Groups) -> io::Result<UdpSocket> {
    let socket = key.open(groups)?;
    let options = SockRef::from(&socket);
    match key {
        SocketKey::V4 { .. } => options.set_multicast_ttl_v4(0)?,
        SocketKey::V6 { .. } => options.set_multicast_hops_v6(0)?,
    }
    socket.set_nonblocking(false)?;
    socket.set_read_timeout(Some(RESEND_INTERVAL))?;
    Ok(socket)
}
