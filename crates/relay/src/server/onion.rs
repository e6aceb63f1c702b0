//! The listener to which the relay's Tor forwards onion service connections.

use std::io;
use std::path::Path;

use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, BufReader};
use tokio::time::timeout;
use tortalk_model::limits::relay::{CIRCUIT_LINE_BYTES_MAX, FIRST_BYTES_TIMEOUT};
use tortalk_tor::PortAddress;
use tortalk_tor::socks::Stream;

use crate::rules::origin::Origin;

/// Name of the socket in the given directory.
#[cfg(unix)]
const SOCKET: &str = "clients";

/// A listener intended only for Tor.
///
/// Anyone who can connect can claim any circuit, so it is a Unix socket in a directory that only
/// this process's user can open. Without Unix sockets it is a loopback port, and other local users
/// could then consume the whole share of Tor's clients.
#[derive(Debug)]
pub struct OnionListener {
    #[cfg(unix)]
    listener: tokio::net::UnixListener,
    #[cfg(not(unix))]
    listener: tokio::net::TcpListener,
}

impl OnionListener {
    /// Binds the socket in `folder`. Returns the listener and the address to give to Tor.
    ///
    /// # Errors
    ///
    /// The OS error if binding fails.
    #[cfg(unix)]
    #[expect(clippy::unused_async, reason = "elsewhere it waits")]
    pub async fn bind(folder: &Path) -> io::Result<(Self, PortAddress)> {
        use std::os::unix::fs::{DirBuilderExt as _, PermissionsExt};
        std::fs::DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
        // req: RLY-75
        std::fs::set_permissions(folder, PermissionsExt::from_mode(0o700))?;
        let path = std::path::absolute(folder.join(SOCKET))?;
        // Remove a stale socket. Only one process at a time uses a relay's directory.
        match std::fs::remove_file(&path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let listener = tokio::net::UnixListener::bind(&path)?;
        Ok((Self { listener }, PortAddress::Unix(path)))
    }

    /// Binds a loopback port. Returns the listener and the address to give to Tor.
    ///
    /// # Errors
    ///
    /// The OS error if binding fails.
    #[cfg(not(unix))]
    pub async fn bind(_folder: &Path) -> io::Result<(Self, PortAddress)> {
        let listener = tokio::net::TcpListener::bind(("127.0.0.1", 0)).await?;
        let address = listener.local_addr()?;
        Ok((Self { listener }, PortAddress::Tcp(address)))
    }

    pub(super) async fn accept(&self) -> io::Result<Stream> {
        let (stream, _) = self.listener.accept().await?;
        #[cfg(unix)]
        return Ok(Stream::Unix(stream));
        #[cfg(not(unix))]
        return stream.set_nodelay(true).map(|()| Stream::Tcp(stream));
    }
}

/// A connection whose PROXY header has been consumed.
pub(super) type ProxiedStream = BufReader<Stream>;

/// Reads the PROXY header. Returns `None` on timeout or if it is invalid.
pub(super) async fn read_circuit(stream: Stream) -> Option<(ProxiedStream, Origin)> {
    let mut stream = BufReader::with_capacity(CIRCUIT_LINE_BYTES_MAX, stream);
    let mut line = Vec::with_capacity(CIRCUIT_LINE_BYTES_MAX);
    // A longer line is cut off without its terminator, and so fails to parse.
    // req: RLY-74
    let mut start = (&mut stream).take(CIRCUIT_LINE_BYTES_MAX as u64);
    let read = timeout(FIRST_BYTES_TIMEOUT, start.read_until(b'\n', &mut line)).await;
    read.ok()?.ok()?;
    let origin = Origin::from_line(&line).ok()?;
    Some((stream, origin))
}
