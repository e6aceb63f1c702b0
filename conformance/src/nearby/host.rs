//! Accepts the target's dials.

use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, SocketAddrV4, UdpSocket};
use std::time::Duration;

use prost::Message;
use socket2::SockRef;
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{Instant, timeout_at};

use super::{group, own_address, socket_owner};
use crate::peer::{Direction, Log};
use crate::stack::crypto::Rng;
use crate::stack::v1::Beacon;

/// Interval at which a beacon is repeated, in case one is lost.
const BEACON_REPEAT: Duration = Duration::from_millis(900);

/// Sends beacons from one address.
#[derive(Debug)]
pub struct BeaconSender(UdpSocket);

impl BeaconSender {
    /// Binds to this address, on its interface.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub fn open(from: Ipv4Addr) -> io::Result<Self> {
        let socket = UdpSocket::bind((from, 0))?;
        let options = SockRef::from(&socket);
        options.set_multicast_if_v4(&from)?;
        options.set_multicast_loop_v4(true)?;
        options.set_multicast_ttl_v4(1)?;
        socket.set_nonblocking(true)?;
        Ok(Self(socket))
    }

    /// Binds to one address, but sends on the interface of another.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub fn open_on(from: Ipv4Addr, interface: Ipv4Addr) -> io::Result<Self> {
        let mouth = Self::open(from)?;
        SockRef::from(&mouth.0).set_multicast_if_v4(&interface)?;
        Ok(mouth)
    }

    /// Sends a datagram to the group.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub fn send(&self, datagram: &[u8]) -> io::Result<()> {
        self.0.send_to(datagram, group()).map(|_| ())
    }

    /// Returns true if the sending socket has received anything.
    #[must_use]
    pub fn was_answered(&self) -> bool {
        self.0.recv_from(&mut [0; 16]).is_ok()
    }
}

/// A listener that acts as a node for the target to dial.
#[derive(Debug)]
pub struct Host {
    /// Sends its beacons.
    pub beacon_sender: BeaconSender,
    listener: TcpListener,
    /// Its listen address.
    pub address: SocketAddrV4,
    /// The instance id of the simulated node.
    pub instance_id: [u8; 16],
    target: SocketAddr,
    log: Log,
}

impl Host {
    /// Listens on a free port. On loopback it uses a unique address, so that other suites' traffic
    /// does not count against it.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub async fn open(target: SocketAddr, rng: &mut Rng, log: &Log) -> io::Result<Self> {
        let mut own = own_address(target)?;
        if own.is_loopback() {
            let [a, b] = rng.array();
            let other = Ipv4Addr::new(127, 64 | (a & 63), b, 2);
            // Outside Linux, loopback has only one address.
            own = if UdpSocket::bind((other, 0)).is_ok() { other } else { own };
        }
        Self::open_at(SocketAddrV4::new(own, 0), target, rng, log).await
    }

    /// Listens at this address.
    ///
    /// # Errors
    ///
    /// Any socket error.
    pub async fn open_at(
        own: SocketAddrV4,
        target: SocketAddr,
        rng: &mut Rng,
        log: &Log,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind(own).await?;
        let address = SocketAddrV4::new(*own.ip(), listener.local_addr()?.port());
        let (mouth, instance_id, log) = (BeaconSender::open(*own.ip())?, rng.array(), log.clone());
        Ok(Self { beacon_sender: mouth, listener, address, instance_id, target, log })
    }

    /// Returns the beacon that announces this listener.
    #[must_use]
    pub fn beacon(&self) -> Beacon {
        let port = u32::from(self.address.port());
        Beacon { version: 1, port, instance_id: self.instance_id.to_vec() }
    }

    /// Sends a datagram.
    pub fn send_datagram(&self, datagram: &[u8], what: &str) {
        self.log.add(Direction::Sent, format!("datagram: {what}"), datagram);
        if let Err(error) = self.beacon_sender.send(datagram) {
            self.log.add(Direction::Note, format!("sending failed: {error}"), &[]);
        }
    }

    /// Sends the beacon periodically until the target dials.
    pub async fn solicit_dial(&self, patience: Duration) -> Option<TcpStream> {
        let datagram = self.beacon().encode_to_vec();
        let until = Instant::now() + patience;
        loop {
            self.send_datagram(&datagram, "a beacon");
            let next = (Instant::now() + BEACON_REPEAT).min(until);
            if let Some(stream) = self.dialled(next).await {
                return Some(stream);
            }
            if Instant::now() >= until {
                return None;
            }
        }
    }

    /// Waits until `until` for the target's next dial, dropping dials from other processes.
    pub async fn dialled(&self, until: Instant) -> Option<TcpStream> {
        loop {
            let (stream, from) = timeout_at(until, self.listener.accept()).await.ok()?.ok()?;
            let to = stream.local_addr().ok()?;
            if self.is_target(from, to) {
                self.log.add(Direction::Note, "the target dials", &[]);
                return Some(stream);
            }
        }
    }

    fn is_target(&self, from: SocketAddr, to: SocketAddr) -> bool {
        if !self.target.ip().is_loopback() {
            return canonical(from.ip()) == canonical(self.target.ip());
        }
        // If the system does not say, assume that it is the target.
        socket_owner::owns_connection(self.target, from, to).unwrap_or(true)
    }
}

fn canonical(ip: IpAddr) -> IpAddr {
    ip.to_canonical()
}
