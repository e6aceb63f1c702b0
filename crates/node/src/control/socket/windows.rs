//! A named pipe. Its name is random for each run and is stored in the profile directory, which
//! other users cannot read, so they cannot squat on it.
//!
//! Other users can enumerate the pipe and open it for reading. A client that does not write
//! receives nothing, and only the owner may write.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::io::{AsyncRead, AsyncWrite, ReadHalf, WriteHalf};
use tokio::net::windows::named_pipe::{
    ClientOptions, NamedPipeClient, NamedPipeServer, ServerOptions,
};
use tokio::time;
use tortalk_model::entropy::Entropy as _;

use super::super::SOCKET_FILE;
use super::super::server::ControlError;
use crate::entropy::OsEntropy;

/// The server end. The client end and its halves have different types.
pub(in super::super) type Stream = NamedPipeServer;
pub(in super::super) type Reader = ReadHalf<NamedPipeClient>;
pub(in super::super) type Writer = WriteHalf<NamedPipeClient>;

/// `ERROR_PIPE_BUSY`: all pipe instances are in use, and a new one follows shortly.
const BUSY: i32 = 231;
/// Timeout for a pipe instance to become available.
const FREE_WITHIN: Duration = Duration::from_secs(2);

/// The pipe and the file that holds its name, which is removed on drop.
pub(in super::super) struct Listener {
    name: String,
    next: NamedPipeServer,
    path: PathBuf,
}

impl Listener {
    /// Creates the pipe. The caller holds the profile lock, so an existing file is stale, left by a
    /// killed process, and is replaced.
    pub(in super::super) fn bind(dir: &Path) -> Result<Self, ControlError> {
        let path = dir.join(SOCKET_FILE);
        let failed = |error: io::Error| ControlError::Io { path: path.clone(), error };
        let mut number = [0; 16];
        OsEntropy.fill(&mut number);
        let name = format!(r"\\.\pipe\tortalk-{}", HEXLOWER.encode(&number));
        let next = ServerOptions::new().first_pipe_instance(true).create(&name).map_err(failed)?;
        fs::write(&path, &name).map_err(failed)?;
        Ok(Self { name, next, path })
    }

    /// Accepts the next connection.
    pub(in super::super) async fn accept(&mut self) -> io::Result<Stream> {
        self.next.connect().await?;
        let next = ServerOptions::new().create(&self.name)?;
        Ok(core::mem::replace(&mut self.next, next))
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        // A leftover file is replaced at the next start.
        let _gone = fs::remove_file(&self.path);
    }
}

pub(in super::super) async fn connect(dir: &Path) -> io::Result<NamedPipeClient> {
    let name = fs::read_to_string(dir.join(SOCKET_FILE))?;
    let opened = async {
        loop {
            match ClientOptions::new().open(&name) {
                Ok(client) => return Ok(client),
                Err(error) if error.raw_os_error() == Some(BUSY) => {
                    time::sleep(Duration::from_millis(20)).await;
                }
                Err(error) => return Err(error),
            }
        }
    };
    time::timeout(FREE_WITHIN, opened).await.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

pub(in super::super) fn split<S: AsyncRead + AsyncWrite>(pipe: S) -> (ReadHalf<S>, WriteHalf<S>) {
    tokio::io::split(pipe)
}

/// Always true: only the owner can write to the pipe or read the file with its name.
pub(in super::super) const fn is_owner<S>(_: &S) -> bool {
    true
}

/// Sends a line to a rejected client without blocking. The send buffer is still empty.
pub(in super::super) fn send_nonblocking(stream: &Stream, line: &[u8]) -> io::Result<()> {
    stream.try_write(line).map(drop)
}
