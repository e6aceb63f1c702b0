//! The control socket as a named pipe.

use std::io;
use std::path::Path;

use tokio::io::{AsyncRead, AsyncWrite, ReadHalf, WriteHalf};
use tokio::net::windows::named_pipe::{NamedPipeClient, NamedPipeServer};

use super::super::SOCKET_FILE;
use super::super::pipe::{self, PipeListener};
use super::super::server::ControlError;

/// The server end. The client end and its halves have different types.
pub(in super::super) type Stream = NamedPipeServer;
pub(in super::super) type Reader = ReadHalf<NamedPipeClient>;
pub(in super::super) type Writer = WriteHalf<NamedPipeClient>;

pub(in super::super) struct Listener(PipeListener);

impl Listener {
    /// Creates the pipe. The caller holds the profile lock.
    pub(in super::super) fn bind(dir: &Path) -> Result<Self, ControlError> {
        let path = dir.join(SOCKET_FILE);
        PipeListener::bind(path.clone()).map(Self).map_err(|error| ControlError::Io { path, error })
    }

    /// Accepts the next connection.
    pub(in super::super) async fn accept(&mut self) -> io::Result<Stream> {
        self.0.accept().await
    }
}

pub(in super::super) async fn connect(dir: &Path) -> io::Result<NamedPipeClient> {
    pipe::connect(&dir.join(SOCKET_FILE)).await
}

pub(in super::super) fn split<S: AsyncRead + AsyncWrite>(pipe: S) -> (ReadHalf<S>, WriteHalf<S>) {
    tokio::io::split(pipe)
}

/// Always true: only the owner can open the pipe.
pub(in super::super) const fn is_owner<S>(_: &S) -> bool {
    true
}

/// Sends a line to a rejected client without blocking. The send buffer is still empty.
pub(in super::super) fn send_nonblocking(stream: &Stream, line: &[u8]) -> io::Result<()> {
    stream.try_write(line).map(drop)
}
