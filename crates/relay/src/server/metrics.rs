//! Serves the metrics and the readiness over HTTP, for the operator only.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::server::conn::http1;
use hyper::{Response, StatusCode, header};
use hyper_util::rt::TokioIo;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio::time::timeout;

use crate::health::Readiness;
use crate::metrics::Metrics;

/// Timeout for serving one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum concurrent connections. A further one replaces the oldest.
const CONNECTIONS_MAX: usize = 32;
/// Delay before accepting again when the system is out of file descriptors.
const RETRY: Duration = Duration::from_millis(100);

/// Answers `/readyz` with the store's state, `/livez` with 200, and every other path with the
/// metrics. Never returns. The port is for the operator and must not be exposed publicly.
pub async fn serve_metrics(listener: TcpListener, metrics: Arc<Metrics>) {
    let mut open: VecDeque<JoinHandle<()>> = VecDeque::new();
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(RETRY).await;
            continue;
        };
        open.retain(|task| !task.is_finished());
        if open.len() == CONNECTIONS_MAX {
            open.pop_front().iter().for_each(JoinHandle::abort);
        }
        open.push_back(tokio::spawn(serve(stream, Arc::clone(&metrics))));
    }
}

async fn serve(stream: TcpStream, metrics: Arc<Metrics>) {
    let service = hyper::service::service_fn(|request: hyper::Request<_>| {
        std::future::ready(Ok::<_, Infallible>(respond(request.uri().path(), &metrics)))
    });
    let mut builder = http1::Builder::new();
    let connection = builder.keep_alive(false).half_close(true);
    // A client that misses the response will ask again.
    drop(
        timeout(REQUEST_TIMEOUT, connection.serve_connection(TokioIo::new(stream), service)).await,
    );
}

fn respond(path: &str, metrics: &Metrics) -> Response<Full<Bytes>> {
    let (status, body) = match (path, metrics.health.readiness()) {
        ("/livez", _) => (StatusCode::OK, "alive\n".to_owned()),
        ("/readyz", Readiness::Ready) => (StatusCode::OK, "ready\n".to_owned()),
        ("/readyz", state) => (StatusCode::SERVICE_UNAVAILABLE, format!("{}\n", state.name())),
        _ => (StatusCode::OK, metrics.render()),
    };
    let response = Response::builder().status(status);
    let response = response.header(header::CONTENT_TYPE, "text/plain; version=0.0.4");
    response.body(body.into()).expect("a valid header")
}
