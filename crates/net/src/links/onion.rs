//! Links over Tor: outbound to contacts' onion services, and inbound through ours.

use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
#[cfg(unix)]
use tokio::net::UnixListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tortalk_link::{Link, PeerAuth};
use tortalk_mesh::{Audience, Transport};
use tortalk_model::limits::AUTH_TIMEOUT_OVER_TOR;
use tortalk_profile::entropy::OsEntropy;
use tortalk_tor::PortAddress;
use tortalk_tor::socks::{ConnectError, Stream};
use zeroize::Zeroizing;

use super::{DialError, Links, connection};
use crate::egress::Connected;

/// The placeholder source that all inbound onion connections share for handshake limits.
const OVER_TOR: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);
/// The same for the services of invites, whose holders must not crowd out contacts.
const AT_INVITES: IpAddr = IpAddr::V4(Ipv4Addr::BROADCAST);
/// The portable maximum length of a Unix socket path.
#[cfg(unix)]
const SOCKET_PATH_MAX: usize = 103;
/// An upper bound on the response to the first handshake message.
const ANSWER_BYTES_MAX: usize = 1024;

/// The address of an onion service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Onion {
    /// The Ed25519 public key of the service.
    pub public: [u8; 32],
    /// The service's virtual port.
    pub port: u16,
}

impl Links {
    /// Connects to a contact's onion service with the first of `client_keys` that it authorises,
    /// and authenticates.
    ///
    /// Returns when the link is up or has failed.
    pub async fn dial_onion(
        self: &Arc<Self>,
        onion: Onion,
        client_keys: &[Zeroizing<[u8; 32]>],
    ) -> Result<PeerAuth, DialError> {
        let stream = self.open_onion_stream(onion, client_keys).await?;
        let (up, answered) = oneshot::channel();
        let connected = Connected { stream, lease: None };
        connection::initiate(self, connected, Transport::Onion, Audience::Anyone, up);
        answered.await.unwrap_or(Err(DialError::Stopping))
    }

    /// Like [`Self::dial_onion`], for the service of a Tor invite.
    pub async fn dial_invite(self: &Arc<Self>, onion: Onion) -> Result<PeerAuth, DialError> {
        let stream =
            self.await_stream(self.egress.connect_public_onion(&onion.public, onion.port)).await?;
        let (up, answered) = oneshot::channel();
        connection::initiate(
            self,
            Connected { stream, lease: None },
            Transport::Invite,
            Audience::Anyone,
            up,
        );
        answered.await.unwrap_or(Err(DialError::Stopping))
    }

    /// Returns true if a node responds at an onion service. Sends only the first handshake message,
    /// which reveals nothing about the sender.
    pub(crate) async fn probe_onion(
        self: &Arc<Self>,
        onion: Onion,
        client_key: &Zeroizing<[u8; 32]>,
    ) -> bool {
        match self.open_onion_stream(onion, std::slice::from_ref(client_key)).await {
            Ok(stream) => self.is_node(stream).await,
            Err(_) => false,
        }
    }

    async fn is_node(&self, mut stream: Stream) -> bool {
        let (me, now) = (self.me(), self.clock.mono());
        let mut link = Link::hybrid(
            tortalk_link::Role::Initiator,
            me,
            AUTH_TIMEOUT_OVER_TOR,
            now,
            &mut OsEntropy,
        );
        let answered = async {
            stream.write_all(&link.take_output()).await?;
            let mut read = 0;
            let mut answer = [0; ANSWER_BYTES_MAX];
            while link.handshake_hash().is_none() && read < answer.len() {
                let more = stream.read(&mut answer[read..]).await?;
                let bytes = &answer[read..read + more];
                if more == 0 || link.receive(bytes, now).is_err() {
                    break;
                }
                read += more;
            }
            io::Result::Ok(link.handshake_hash().is_some())
        };
        matches!(tokio::time::timeout(AUTH_TIMEOUT_OVER_TOR, answered).await, Ok(Ok(true)))
    }

    async fn open_onion_stream(
        &self,
        onion: Onion,
        client_keys: &[Zeroizing<[u8; 32]>],
    ) -> Result<Stream, DialError> {
        self.await_stream(self.egress.connect_onion(&onion.public, onion.port, client_keys)).await
    }

    async fn await_stream(
        &self,
        connecting: impl Future<Output = Result<Stream, ConnectError>>,
    ) -> Result<Stream, DialError> {
        let connected = tokio::select! {
            connected = connecting => connected,
            () = self.stopping() => return Err(DialError::Stopping),
        };
        connected.map_err(|error| {
            tracing::debug!(%error, "a contact's onion service is unreachable");
            match error {
                ConnectError::NoTor => DialError::NoTor,
                ConnectError::TimedOut => DialError::NotReached(io::ErrorKind::TimedOut),
                _ => DialError::NotReached(io::ErrorKind::HostUnreachable),
            }
        })
    }
}

/// The local listener to which Tor forwards our onion service's connections. Closed on drop.
// req: TOR-41
pub(crate) struct OnionListener {
    pub(crate) address: PortAddress,
    task: JoinHandle<()>,
}

impl OnionListener {
    /// Listens for a private Tor, on a Unix socket in its directory that other users cannot open.
    /// Falls back to a loopback port.
    pub(crate) async fn in_folder(
        links: &Arc<Links>,
        folder: &Path,
        way: Transport,
    ) -> io::Result<Self> {
        #[cfg(unix)]
        {
            let path = folder.join(if way == Transport::Invite { "invite" } else { "links" });
            // Tor accepts only paths of printable ASCII without spaces.
            let is_plain = path.as_os_str().as_encoded_bytes().iter().all(u8::is_ascii_graphic);
            if is_plain && path.as_os_str().len() <= SOCKET_PATH_MAX {
                return Self::bind_unix(links, &path, way);
            }
        }
        let _ = folder;
        Self::bind_tcp(links, SocketAddr::new(Ipv4Addr::LOCALHOST.into(), 0), way).await
    }

    #[cfg(unix)]
    fn bind_unix(links: &Arc<Links>, path: &Path, way: Transport) -> io::Result<Self> {
        // Remove a socket left by a crash.
        match std::fs::remove_file(path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let listener = UnixListener::bind(path)?;
        let links = Arc::clone(links);
        let task = tokio::spawn(async move {
            loop {
                let accepted = listener.accept().await;
                handle_accept(&links, way, accepted.map(|(stream, _)| Stream::Unix(stream))).await;
            }
        });
        Ok(Self { address: PortAddress::Unix(path.to_owned()), task })
    }

    /// Listens for an external Tor, on an address that it can reach, usually on this host.
    pub(crate) async fn bind_tcp(
        links: &Arc<Links>,
        address: SocketAddr,
        way: Transport,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind(address).await?;
        let address = PortAddress::Tcp(listener.local_addr()?);
        let links = Arc::clone(links);
        let task = tokio::spawn(async move {
            loop {
                let accepted = listener.accept().await;
                let accepted = accepted.and_then(|(stream, _)| {
                    stream.set_nodelay(true)?;
                    Ok(Stream::Tcp(stream))
                });
                handle_accept(&links, way, accepted).await;
            }
        });
        Ok(Self { address, task })
    }
}

impl Drop for OnionListener {
    fn drop(&mut self) {
        self.task.abort();
        if let PortAddress::Unix(path) = &self.address {
            // A leftover file is replaced by the next listener.
            let _stays = std::fs::remove_file(path);
        }
    }
}

async fn handle_accept(links: &Arc<Links>, way: Transport, accepted: io::Result<Stream>) {
    match accepted {
        Ok(stream) => {
            let ticket =
                links.guard.admit(if way == Transport::Invite { AT_INVITES } else { OVER_TOR });
            connection::accept(links, Connected { stream, lease: None }, way, ticket);
        }
        Err(error) => {
            tracing::warn!(%error, "cannot accept a connection on the onion service");
            // Descriptor exhaustion is transient. Avoid a busy loop.
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;
    use tokio::net::TcpStream;
    #[cfg(unix)]
    use tokio::net::UnixStream;
    use tortalk_keys::link_auth::Role;

    use super::super::LinkCommand;
    use super::super::tests::Side;
    use super::*;
    use crate::event::NetEvent;

    async fn connect(door: &OnionListener) -> Stream {
        match &door.address {
            PortAddress::Tcp(address) => {
                assert!(address.ip().is_loopback());
                Stream::Tcp(TcpStream::connect(address).await.unwrap())
            }
            #[cfg(unix)]
            PortAddress::Unix(path) => Stream::Unix(UnixStream::connect(path).await.unwrap()),
            #[cfg(not(unix))]
            PortAddress::Unix(_) => unreachable!("there are none here"),
        }
    }

    // req: TOR-41
    #[tokio::test]
    async fn onion_listener_connections_use_the_onion_transport() {
        let folder = TempDir::new().unwrap();
        let deep = folder.path().join("with a blank");
        let loopback = SocketAddr::new(Ipv4Addr::LOCALHOST.into(), 0);
        let (a, mut b) = (Side::new(1), Side::new(2));
        let doors = [
            OnionListener::in_folder(&b.links, folder.path(), Transport::Onion).await.unwrap(),
            OnionListener::in_folder(&b.links, &deep, Transport::Onion).await.unwrap(),
            OnionListener::bind_tcp(&b.links, loopback, Transport::Onion).await.unwrap(),
        ];
        assert_eq!(matches!(doors[0].address, PortAddress::Unix(_)), cfg!(unix));
        for door in &doors {
            let stream = connect(door).await;
            let (up, _answered) = oneshot::channel();
            let connected = Connected { stream, lease: None };
            connection::initiate(&a.links, connected, Transport::Onion, Audience::Anyone, up);
            let NetEvent::LinkUp { role, way, orders, .. } = b.next().await else {
                panic!("not LinkUp")
            };
            assert_eq!((role, way), (Role::Responder, Transport::Onion));
            orders.send(LinkCommand::Drop).unwrap();
            b.is_down().await;
        }
        let address = doors[2].address.clone();
        drop(doors);
        let PortAddress::Tcp(address) = address else { panic!("not a port") };
        while TcpStream::connect(address).await.is_ok() {
            tokio::task::yield_now().await;
        }
        assert!(!folder.path().join("links").exists());
    }

    // req: TOR-52
    #[tokio::test]
    async fn the_probe_distinguishes_a_node_from_other_servers() {
        let side = Side::new(1);
        let loopback = SocketAddr::new(Ipv4Addr::LOCALHOST.into(), 0);
        let door = OnionListener::bind_tcp(&side.links, loopback, Transport::Onion).await.unwrap();
        assert!(side.links.is_node(connect(&door).await).await, "our own");
        let echo = TcpListener::bind(loopback).await.unwrap();
        let stream = TcpStream::connect(echo.local_addr().unwrap()).await.unwrap();
        let (mut other, _) = echo.accept().await.unwrap();
        tokio::spawn(async move {
            let (mut read, mut write) = other.split();
            tokio::io::copy(&mut read, &mut write).await
        });
        assert!(!side.links.is_node(Stream::Tcp(stream)).await);
    }
}
