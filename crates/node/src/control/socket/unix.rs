//! A Unix socket in the profile directory.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::{FileTypeExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use rustix::net::SendFlags;
use tokio::net::unix::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{UnixListener, UnixStream};

use super::super::SOCKET_FILE;
use super::super::path::SocketPath;
use super::super::server::ControlError;

pub(in super::super) type Stream = UnixStream;
pub(in super::super) type Reader = OwnedReadHalf;
pub(in super::super) type Writer = OwnedWriteHalf;

/// The listening socket, removed when it is dropped.
pub(in super::super) struct Listener {
    listener: UnixListener,
    path: PathBuf,
}

impl Listener {
    /// Creates the socket in `dir`, accessible only to its owner.
    ///
    /// The caller holds the profile lock, so an existing socket is stale, left by a killed process,
    /// and is replaced.
    pub(in super::super) fn bind(dir: &Path) -> Result<Self, ControlError> {
        let path = dir.join(SOCKET_FILE);
        let failed = |error: io::Error| ControlError::Io { path: path.clone(), error };
        match fs::symlink_metadata(&path) {
            Ok(found) if found.file_type().is_socket() => fs::remove_file(&path).map_err(failed)?,
            Ok(_) => return Err(ControlError::NotASocket { path }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(failed(error)),
        }
        // Restrict the directory before creating the socket in it.
        fs::set_permissions(dir, Permissions::from_mode(0o700)).map_err(failed)?;
        let name = SocketPath::in_folder(dir, SOCKET_FILE).map_err(failed)?;
        let listener = UnixListener::bind(name.path()).map_err(failed)?;
        fs::set_permissions(&path, Permissions::from_mode(0o600)).map_err(failed)?;
        Ok(Self { listener, path })
    }

    /// Accepts the next connection.
    pub(in super::super) async fn accept(&mut self) -> io::Result<Stream> {
        self.listener.accept().await.map(|(stream, _)| stream)
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        // A leftover file is replaced at the next start.
        let _gone = fs::remove_file(&self.path);
    }
}

pub(in super::super) async fn connect(dir: &Path) -> io::Result<Stream> {
    UnixStream::connect(SocketPath::in_folder(dir, SOCKET_FILE)?.path()).await
}

pub(in super::super) fn split(stream: Stream) -> (Reader, Writer) {
    stream.into_split()
}

/// Returns true if the peer runs as the same user as this process.
pub(in super::super) fn is_owner(stream: &Stream) -> bool {
    let own = rustix::process::geteuid().as_raw();
    stream.peer_cred().is_ok_and(|peer| peer.uid() == own)
}

/// Sends a line to a rejected client without blocking. The send buffer is still empty.
pub(in super::super) fn send_nonblocking(stream: &Stream, line: &[u8]) -> io::Result<()> {
    rustix::net::send(stream, line, SendFlags::DONTWAIT)?;
    Ok(())
}
