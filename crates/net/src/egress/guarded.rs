//! A stream wrapper with a guard that can revoke it.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// A guard that lives as long as its stream and may revoke it earlier.
pub(crate) trait StreamGuard<S>: Unpin {
    /// Called before each read. Wakes the reader when the result changes.
    ///
    /// # Errors
    ///
    /// Once the stream is revoked.
    fn poll_allowed(&mut self, _stream: &S, _cx: &mut Context<'_>) -> io::Result<()> {
        Ok(())
    }

    /// Returns true if [`StreamGuard::poll_allowed`] has revoked the stream.
    fn is_revoked(&self) -> bool {
        false
    }
}

/// A stream with its guard.
pub(crate) struct Guarded<S, G> {
    // Drop order: the stream is closed before the guard is dropped.
    stream: S,
    guard: G,
}

impl<S, G> Guarded<S, G> {
    pub(crate) const fn new(stream: S, guard: G) -> Self {
        Self { stream, guard }
    }
}

impl<S: AsyncRead + Unpin, G: StreamGuard<S>> AsyncRead for Guarded<S, G> {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let Self { stream, guard } = self.get_mut();
        guard.poll_allowed(stream, cx)?;
        Pin::new(stream).poll_read(cx, buf)
    }
}

impl<S: AsyncWrite + Unpin, G: StreamGuard<S>> AsyncWrite for Guarded<S, G> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        if self.guard.is_revoked() {
            return Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()));
        }
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if self.guard.is_revoked() {
            return Poll::Ready(Err(io::ErrorKind::ConnectionAborted.into()));
        }
        Pin::new(&mut self.stream).poll_write_vectored(cx, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if self.guard.is_revoked() {
            return Poll::Ready(Ok(()));
        }
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
