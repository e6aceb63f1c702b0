//! A stream wrapper with a guard that can revoke it.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// A guard that lives as long as its stream and may revoke it earlier.
pub(crate) trait StreamGuard<S>: Unpin {
    /// Called before each read and write, and before the close. Wakes the task when the result
    /// changes.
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

    /// Called just before the stream is dropped.
    fn on_close(&mut self, _stream: &S) {}
}

/// A stream with its guard.
pub(crate) struct Guarded<S, G: StreamGuard<S>> {
    // Drop order: the stream is closed before the guard is dropped.
    stream: S,
    guard: G,
}

impl<S, G: StreamGuard<S>> Guarded<S, G> {
    pub(crate) const fn new(stream: S, guard: G) -> Self {
        Self { stream, guard }
    }
}

impl<S, G: StreamGuard<S>> Drop for Guarded<S, G> {
    /// Lets the guard see a revocation that the stream's owner reacted to first, so that it can
    /// discard the data that is still unsent.
    fn drop(&mut self) {
        drop(self.guard.poll_allowed(&self.stream, &mut Context::from_waker(Waker::noop())));
        self.guard.on_close(&self.stream);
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
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let Self { stream, guard } = self.get_mut();
        guard.poll_allowed(stream, cx)?;
        Pin::new(stream).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let Self { stream, guard } = self.get_mut();
        guard.poll_allowed(stream, cx)?;
        Pin::new(stream).poll_write_vectored(cx, slices)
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

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use tokio::io::{AsyncWriteExt as _, Sink, sink};

    use super::*;

    /// Revokes its stream, and counts how often it is asked.
    struct Revoking<'a>(&'a Cell<u32>);

    impl StreamGuard<Sink> for Revoking<'_> {
        fn poll_allowed(&mut self, _: &Sink, _: &mut Context<'_>) -> io::Result<()> {
            self.0.set(self.0.get() + 1);
            Err(io::ErrorKind::ConnectionAborted.into())
        }
    }

    // req: TOR-08
    #[tokio::test]
    async fn a_stream_that_is_never_read_still_sees_its_revocation() {
        let asked = Cell::new(0);
        let mut stream = Guarded::new(sink(), Revoking(&asked));
        stream.write(b"x").await.unwrap_err();
        stream.write_vectored(&[io::IoSlice::new(b"x")]).await.unwrap_err();
        drop(stream);
        assert_eq!(asked.get(), 3);
    }
}
