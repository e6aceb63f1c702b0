//! The SOCKS5 handshake (RFC 1928, RFC 1929), run by `tokio-socks` on a wrapped stream.
//!
//! The wrapper covers three gaps in the library. It accepts a proxy that selects "no
//! authentication", which would defeat stream isolation. It maps all of Tor's extended error codes
//! to one error. And it sends Tor's `RESOLVE` command only without credentials.

use std::io;
use std::net::IpAddr;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::watch;
use tokio_socks::TargetAddr;
use tokio_socks::io::AsyncSocket;
use tokio_socks::tcp::Socks5Stream;

use super::{Command, Credentials, Destination, RequestError};

/// The username of every stream. Only the password isolates them.
const USER: &str = "tortalk";
/// The maximum host length in a request.
const HOST_BYTES_MAX: usize = 255;
/// The proxy's first two messages: it selects username/password, then accepts the credentials.
pub(crate) const AUTHENTICATED: [u8; 4] = [5, 2, 1, 0];
/// The start of a reply that reports success.
const SUCCEEDED: [u8; 2] = [5, 0];

/// The state of one handshake: the first bytes from the proxy, up to the reply code.
#[derive(Default)]
pub(crate) struct Handshake(watch::Sender<Vec<u8>>);

impl Handshake {
    /// Authenticates and sends one request. Returns the IP address in the reply, if it has one.
    /// Reads nothing beyond the reply.
    pub(crate) async fn run(
        &self,
        stream: impl AsyncRead + AsyncWrite + Unpin,
        credentials: &Credentials,
        command: Command,
        to: &Destination,
    ) -> Result<Option<IpAddr>, RequestError> {
        if to.host.is_empty() || to.host.len() > HOST_BYTES_MAX {
            return Err(RequestError::BadName);
        }
        // Send IP addresses as text too, because Tor rejects other forms under `SafeSocks`.
        // req: TOR-03
        let target = TargetAddr::Domain(to.host.as_str().into(), to.port);
        let socket = Guarded { stream, handshake: self, command, request_written: 0 };
        let password = &credentials.password;
        // req: TOR-16, TOR-22
        let done = Socks5Stream::connect_with_password_and_socket(socket, target, USER, password);
        match done.await.map_err(|error| self.classify(&error))?.target_addr() {
            TargetAddr::Ip(address) => Ok(Some(address.ip())),
            TargetAddr::Domain(..) => Ok(None),
        }
    }

    pub(super) fn is_authenticated(&self) -> bool {
        self.0.borrow().starts_with(&AUTHENTICATED)
    }

    /// Records bytes from the proxy, and fails as soon as they rule out success.
    fn record(&self, bytes: &[u8]) -> io::Result<()> {
        let len = AUTHENTICATED.len() + SUCCEEDED.len();
        self.0.send_modify(|head| head.extend(bytes.iter().take(len - head.len())));
        // req: TOR-16, TOR-24
        if self.is_refused() {
            return Err(io::ErrorKind::InvalidData.into());
        }
        // req: TOR-22
        if self.reply_start().is_some_and(|start| start != SUCCEEDED) {
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(())
    }

    /// True if the proxy selected another method, rejected the credentials, or is not SOCKS5.
    fn is_refused(&self) -> bool {
        let head = self.0.borrow();
        head.as_chunks::<2>()
            .0
            .iter()
            .zip(AUTHENTICATED.chunks(2))
            .any(|(got, wanted)| got != wanted)
    }

    /// The version and code of the reply, once both have arrived.
    fn reply_start(&self) -> Option<[u8; 2]> {
        self.0.borrow().get(AUTHENTICATED.len()..)?.try_into().ok()
    }

    fn classify(&self, error: &tokio_socks::Error) -> RequestError {
        let kind = match error {
            tokio_socks::Error::Io(error) => error.kind(),
            _ => io::ErrorKind::InvalidData,
        };
        match self.reply_start() {
            _ if self.is_refused() => RequestError::OtherMethod,
            _ if !self.is_authenticated() => RequestError::AuthBroken(kind),
            Some([5, code @ 1..=u8::MAX]) => RequestError::Failed(code),
            _ => RequestError::Broken(kind),
        }
    }
}

/// The stream as `tokio-socks` sees it.
struct Guarded<'a, S> {
    stream: S,
    handshake: &'a Handshake,
    /// Replaces `CONNECT` in the request.
    command: Command,
    request_written: usize,
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncSocket for Guarded<'_, S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<usize>> {
        let mut buffer = ReadBuf::new(buffer);
        ready!(Pin::new(&mut self.stream).poll_read(cx, &mut buffer))?;
        Poll::Ready(self.handshake.record(buffer.filled()).map(|()| buffer.filled().len()))
    }

    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        if !self.handshake.is_authenticated() {
            return Pin::new(&mut self.stream).poll_write(cx, bytes);
        }
        // The command is the second byte of the request.
        let mut request = bytes.to_vec();
        let offset = 1_usize.checked_sub(self.request_written);
        if let Some(command) = offset.and_then(|offset| request.get_mut(offset)) {
            *command = self.command as u8;
        }
        let written = ready!(Pin::new(&mut self.stream).poll_write(cx, &request))?;
        self.request_written += written;
        Poll::Ready(Ok(written))
    }
}

#[cfg(test)]
mod tests;
