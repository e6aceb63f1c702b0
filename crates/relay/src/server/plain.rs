//! A bounded HTTP/1.1 server without TLS, which answers one request per connection.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio::time::timeout;

/// Timeout for serving one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const HEAD_BYTES_MAX: usize = 16 * 1024;
/// Delay before accepting again when the system is out of file descriptors.
const RETRY: Duration = Duration::from_millis(100);

/// Answers each request with `respond`. A connection beyond `connections_max` replaces the oldest,
/// so that silent ones keep nobody out. Never returns.
pub(super) async fn serve<F>(listener: TcpListener, connections_max: usize, respond: F)
where
    F: Fn(&Request<Incoming>) -> Response<Full<Bytes>> + Send + Sync + 'static,
{
    let (respond, mut open) = (Arc::new(respond), VecDeque::<JoinHandle<()>>::new());
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(RETRY).await;
            continue;
        };
        open.retain(|task| !task.is_finished());
        if open.len() == connections_max
            && let Some(oldest) = open.pop_front()
        {
            oldest.abort();
            // Its socket is closed before another is accepted.
            let _aborted = oldest.await;
        }
        open.push_back(tokio::spawn(answer(stream, Arc::clone(&respond))));
    }
}

async fn answer<F>(stream: TcpStream, respond: Arc<F>)
where
    F: Fn(&Request<Incoming>) -> Response<Full<Bytes>>,
{
    let service = hyper::service::service_fn(|request| {
        std::future::ready(Ok::<_, Infallible>(respond(&request)))
    });
    let mut builder = http1::Builder::new();
    builder.keep_alive(false).half_close(true).max_buf_size(HEAD_BYTES_MAX);
    // A client that misses the response will ask again.
    drop(timeout(REQUEST_TIMEOUT, builder.serve_connection(TokioIo::new(stream), service)).await);
}
