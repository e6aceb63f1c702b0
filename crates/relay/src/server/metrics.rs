//! Serves the metrics and the readiness over HTTP, for the operator only.

use std::sync::Arc;

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::{Response, StatusCode, header};
use tokio::net::TcpListener;

use super::plain;
use crate::health::Readiness;
use crate::metrics::Metrics;

const CONNECTIONS_MAX: usize = 32;

/// Answers `/readyz` with the store's state, `/livez` with 200, and every other path with the
/// metrics. Never returns. The port is for the operator and must not be exposed publicly.
pub async fn serve_metrics(listener: TcpListener, metrics: Arc<Metrics>) {
    plain::serve(listener, CONNECTIONS_MAX, move |request| respond(request.uri().path(), &metrics))
        .await;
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
