//! Counts a mock relay's connections.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio_stream::{Stream, StreamExt, wrappers::TcpListenerStream};
use tonic::transport::server::Connected;

/// A close may arrive after the connection that replaces it, especially on a busy host. So
/// connections count as concurrent only if all are present in this many consecutive samples.
const SAMPLES: u32 = 4;
const SAMPLE_INTERVAL: Duration = Duration::from_millis(400);

/// The current and the peak number of connections.
#[derive(Debug, Clone, Default)]
pub struct Connections(Arc<Counts>);

#[derive(Debug, Default)]
struct Counts {
    now: AtomicUsize,
    most: AtomicUsize,
}

impl Connections {
    /// Returns the current number.
    #[must_use]
    pub fn now(&self) -> usize {
        self.0.now.load(Ordering::SeqCst)
    }

    /// Returns the peak number, after waiting for the latest connection to be sampled.
    pub async fn most(&self) -> usize {
        tokio::time::sleep((SAMPLES + 1) * SAMPLE_INTERVAL).await;
        self.0.most.load(Ordering::SeqCst)
    }

    pub(super) fn accept(
        self,
        listener: TcpListener,
    ) -> impl Stream<Item = io::Result<Connection<TcpStream>>> {
        TcpListenerStream::new(listener).map(move |stream| {
            let stream = stream?;
            stream.set_nodelay(true)?;
            Ok(self.count(stream))
        })
    }

    pub(super) fn count<S>(&self, stream: S) -> Connection<S> {
        self.0.now.fetch_add(1, Ordering::SeqCst);
        let counts = Arc::clone(&self.0);
        tokio::spawn(async move {
            let mut least = usize::MAX;
            for _ in 0..SAMPLES {
                tokio::time::sleep(SAMPLE_INTERVAL).await;
                least = least.min(counts.now.load(Ordering::SeqCst));
            }
            counts.most.fetch_max(least, Ordering::SeqCst);
        });
        Connection { stream, counts: Arc::clone(&self.0) }
    }
}

/// A counted connection.
#[derive(Debug)]
pub(super) struct Connection<S> {
    stream: S,
    counts: Arc<Counts>,
}

impl<S> Drop for Connection<S> {
    fn drop(&mut self) {
        self.counts.now.fetch_sub(1, Ordering::SeqCst);
    }
}

impl<S> Connected for Connection<S> {
    type ConnectInfo = ();

    fn connect_info(&self) -> Self::ConnectInfo {}
}

impl<S: AsyncRead + Unpin> AsyncRead for Connection<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Connection<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
