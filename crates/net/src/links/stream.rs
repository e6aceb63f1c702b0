//! The byte stream under a link: a socket, or a QUIC stream on a punched path.

use std::io;
use std::mem::MaybeUninit;
use std::net::IpAddr;

use socket2::SockRef;
use tokio::io::AsyncWriteExt as _;
use tortalk_tor::socks::Stream;

use crate::egress::{Connected, Lease, set_abortive_close};
use crate::punch::QuicStream;

/// A stream with the lease that it needs, unless it goes through Tor.
pub(super) struct LeasedStream {
    pub(super) stream: LinkStream,
    pub(super) lease: Option<Lease>,
}

impl From<Connected> for LeasedStream {
    fn from(Connected { stream, lease }: Connected) -> Self {
        Self { stream: LinkStream::Socket(stream), lease }
    }
}

/// Reads and writes take `&self`, so that one `select!` can wait for both. They are cancel safe.
pub(super) enum LinkStream {
    Socket(Stream),
    Quic(QuicStream),
}

impl LinkStream {
    pub(super) async fn read(&self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Self::Socket(socket) => loop {
                socket.readable().await?;
                match socket.try_read(buffer) {
                    Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                    read => return read,
                }
            },
            Self::Quic(stream) => stream.read(buffer).await,
        }
    }

    pub(super) async fn write(&self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Self::Socket(socket) => loop {
                socket.writable().await?;
                match socket.try_write(bytes) {
                    Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                    written => return written,
                }
            },
            Self::Quic(stream) => stream.write(bytes).await,
        }
    }

    /// Writes as much as a socket takes without waiting, whether or not it has reported room.
    pub(super) fn write_now(&self, bytes: &[u8]) -> Option<usize> {
        let Self::Socket(socket) = self else { return None };
        if bytes.is_empty() {
            return None;
        }
        SockRef::from(socket).send(bytes).ok()
    }

    /// Writes the last bytes and shuts down the write side.
    pub(super) async fn finish(&mut self, bytes: &[u8]) -> io::Result<()> {
        match self {
            Self::Socket(socket) => {
                socket.write_all(bytes).await?;
                socket.shutdown().await
            }
            Self::Quic(stream) => stream.finish(bytes).await,
        }
    }

    /// Returns true if input is waiting. It may consume a byte of it.
    pub(super) fn has_input(&mut self) -> bool {
        match self {
            // Peek directly, because the runtime may not have seen the readiness yet.
            Self::Socket(socket) => {
                SockRef::from(&*socket).peek(&mut [MaybeUninit::uninit()]).is_ok_and(|len| len > 0)
            }
            Self::Quic(stream) => stream.take_waiting_byte(),
        }
    }

    /// Makes the close discard unsent data, as that of a QUIC stream always does.
    pub(super) fn abort_on_close(&self) {
        if let Self::Socket(socket) = self {
            set_abortive_close(&SockRef::from(socket));
        }
    }

    /// Closes it in the usual way, but within the reach of Safety.
    pub(super) fn close(self, lease: Option<&Lease>) {
        if let (Self::Socket(socket), Some(lease)) = (&self, lease) {
            lease.close(&SockRef::from(socket));
        }
    }

    pub(super) fn local_ip(&self) -> Option<IpAddr> {
        match self {
            Self::Socket(socket) => socket.local_ip(),
            Self::Quic(_) => None,
        }
    }
}
