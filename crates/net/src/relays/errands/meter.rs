//! Counts the traffic of one connection, and cuts it at a limit.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// A read or a write is at least one packet, which is also acknowledged.
const OPERATION_BYTES: u64 = 132;
/// Further packets add their headers, which are this part of their contents.
const HEADER_DIVISOR: u64 = 14;

pub(super) struct Meter {
    limit: u64,
    used: AtomicU64,
    is_cut: AtomicBool,
    is_forbidden: AtomicBool,
    has_received: AtomicBool,
}

/// Cuts the connection, which a task of the HTTP/2 library owns.
pub(super) struct CutOnDrop(Arc<Meter>);

impl Drop for CutOnDrop {
    fn drop(&mut self) {
        self.0.is_cut.store(true, Ordering::Relaxed);
    }
}

impl Meter {
    pub(super) fn new(limit: u64) -> Arc<Self> {
        let (used, is_cut, is_forbidden, has_received) = Default::default();
        Arc::new(Self { limit, used, is_cut, is_forbidden, has_received })
    }

    pub(super) fn cut_on_drop(self: &Arc<Self>) -> CutOnDrop {
        CutOnDrop(Arc::clone(self))
    }

    pub(super) fn add(&self, bytes: u64) {
        self.used.fetch_add(bytes, Ordering::Relaxed);
    }

    /// Records that the address may not be dialled.
    pub(super) fn forbid(&self) {
        self.is_forbidden.store(true, Ordering::Relaxed);
    }

    pub(super) fn is_forbidden(&self) -> bool {
        self.is_forbidden.load(Ordering::Relaxed)
    }

    /// Returns the traffic to charge. `unread` is added if the server has sent anything.
    pub(super) fn total(&self, unread: u64) -> u64 {
        let used = self.used.load(Ordering::Relaxed);
        if self.has_received.load(Ordering::Relaxed) { used + unread } else { used }
    }

    fn count(&self, bytes: usize) {
        self.add(OPERATION_BYTES + bytes as u64 + bytes as u64 / HEADER_DIVISOR);
    }

    // req: ERD-24
    fn check(&self) -> io::Result<()> {
        if self.is_cut.load(Ordering::Relaxed) || self.used.load(Ordering::Relaxed) >= self.limit {
            return Err(io::ErrorKind::QuotaExceeded.into());
        }
        Ok(())
    }
}

pub(super) struct Metered<S> {
    stream: S,
    meter: Arc<Meter>,
}

impl<S> Metered<S> {
    pub(super) const fn new(stream: S, meter: Arc<Meter>) -> Self {
        Self { stream, meter }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Metered<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.meter.check()?;
        let before = buf.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
        self.meter.count(buf.filled().len() - before);
        self.meter.has_received.fetch_or(buf.filled().len() > before, Ordering::Relaxed);
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Metered<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.meter.check()?;
        let written = ready!(Pin::new(&mut self.stream).poll_write(cx, bytes))?;
        self.meter.count(written);
        Poll::Ready(Ok(written))
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt as _, repeat};

    use super::*;

    // req: ERD-24
    #[tokio::test]
    async fn a_server_that_never_stops_sending_is_cut_and_charged() {
        let meter = Meter::new(10_000);
        let (mut stream, mut read) = (Metered::new(repeat(0), Arc::clone(&meter)), 0);
        while let Ok(len) = stream.read(&mut [0; 1000]).await {
            read += len;
            assert!(read <= 10_000);
        }
        assert!(meter.total(500) >= 10_500);
    }
}
