//! Gives a bounded number of connections the large flow control window that uploads need.
//!
//! The HTTP/2 server fixes a connection's window before its first call. So a client asks for the
//! large one by announcing it in its own first `SETTINGS` frame (BLB-20), which is read here and
//! then replayed to one of two servers. Without a free slot it gets the usual window, and uploads
//! are only slower. The same first bytes tell a browser's HTTP/1.1 from HTTP/2.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, ReadBuf};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tokio_stream::{Stream, StreamExt as _};
use tonic::transport::server::Connected;
use tortalk_rpc::blobs::BLOB_WINDOW_BYTES;

use crate::rules::origin::Origin;
use crate::rules::preface::{Preface, parse_preface};
use crate::service::slots::{SourceSlot, SourceSlots};

/// Maximum connections with the large window, which together can buffer 256 MiB.
const BULK_CONNECTIONS_MAX: usize = 64;
/// Maximum connections with the large window per address.
const BULK_CONNECTIONS_PER_SOURCE_MAX: usize = 8;
/// A client that has not sent its settings after this long gets the usual window.
const PREFACE_TIMEOUT: Duration = Duration::from_secs(5);

/// The connections for one server.
pub(super) type Queue<S> = ReceiverStream<io::Result<Replayed<S>>>;

/// Creates the slots, which all listeners share.
pub(super) fn slots() -> Arc<SourceSlots> {
    Arc::new(SourceSlots::new(BULK_CONNECTIONS_MAX, BULK_CONNECTIONS_PER_SOURCE_MAX))
}

/// Splits connections into those for the usual window, those for the large one and those of
/// browsers, until the first queue is dropped. Without `slots`, none gets the large window.
pub(super) fn split<S: AsyncRead + Send + Unpin + 'static>(
    mut connections: impl Stream<Item = io::Result<S>> + Send + Unpin + 'static,
    origin_of: fn(&S) -> Origin,
    slots: Option<Arc<SourceSlots>>,
) -> [Queue<S>; 3] {
    let [(usual, usual_queue), (bulk, bulk_queue), (web, web_queue)] =
        [(); 3].map(|()| mpsc::channel(16));
    tokio::spawn(async move {
        loop {
            let next = tokio::select! {
                () = usual.closed() => return,
                next = connections.next() => next,
            };
            let Some(Ok(mut stream)) = next else { return };
            let (usual, bulk, web, slots) =
                (usual.clone(), bulk.clone(), web.clone(), slots.clone());
            tokio::spawn(async move {
                let mut start = Vec::new();
                // The connection has its own timeout for this. A browser may connect in advance.
                let Ok(first) = stream.read_u8().await else { return };
                start.push(first);
                let reading = read_window(&mut stream, &mut start);
                let window = match tokio::time::timeout(PREFACE_TIMEOUT, reading).await {
                    Ok(Ok(window)) => window,
                    Ok(Err(_)) => return,
                    Err(_) => None,
                };
                // req: BLB-20
                let is_bulk = window == Some(BLOB_WINDOW_BYTES);
                let slot = slots.filter(|_| is_bulk).and_then(|all| all.take(origin_of(&stream)));
                let queue = match (&slot, start.first()) {
                    (Some(_), _) => bulk,
                    // `GET` or `HEAD`.
                    (None, Some(b'G' | b'H')) => web,
                    (None, _) => usual,
                };
                // The receiver is gone once the relay stops.
                let _stopped = queue.send(Ok(Replayed { start, stream, _slot: slot })).await;
            });
        }
    });
    [usual_queue, bulk_queue, web_queue].map(ReceiverStream::new)
}

/// Reads into `start` until the client's stream window is known.
async fn read_window(
    stream: &mut (impl AsyncRead + Unpin),
    start: &mut Vec<u8>,
) -> io::Result<Option<u32>> {
    let mut buffer = [0; 256];
    loop {
        if let Preface::Complete(window) = parse_preface(start) {
            return Ok(window);
        }
        match stream.read(&mut buffer).await? {
            0 => return Ok(None),
            length => start.extend_from_slice(&buffer[..length]),
        }
    }
}

/// A connection whose first bytes have already been read, and are returned again.
pub(super) struct Replayed<S> {
    start: Vec<u8>,
    stream: S,
    _slot: Option<SourceSlot>,
}

impl<S: AsyncRead + Unpin> AsyncRead for Replayed<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.start.is_empty() {
            return Pin::new(&mut self.stream).poll_read(context, buffer);
        }
        let length = self.start.len().min(buffer.remaining());
        buffer.put_slice(self.start.drain(..length).as_slice());
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Replayed<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

impl<S: Connected> Connected for Replayed<S> {
    type ConnectInfo = S::ConnectInfo;

    fn connect_info(&self) -> S::ConnectInfo {
        self.stream.connect_info()
    }
}
