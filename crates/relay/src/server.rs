//! The server: listening, TLS, connection limits, health, reflection and draining.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::net::TcpListener;
use tokio::sync::watch;
use tonic::service::Routes;
use tonic::transport::Server;
use tortalk_model::limits::relay::CALLS_PER_CONNECTION_MAX;
use tortalk_rpc::DESCRIPTORS;
use tortalk_rpc::v1::relay_service_server::RelayServiceServer;

use crate::service::{MESSAGE_BYTES_MAX, Relay};
use incoming::Gate;

mod incoming;
mod metrics;
mod onion;
mod tls;

pub use metrics::serve_metrics;
pub use onion::OnionListener;
pub use tls::{Tls, TlsError, TlsFiles};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{Doors, serve_doors};

/// The HTTP/2 flow control window per call.
const STREAM_WINDOW_BYTES: u32 = 256 * 1024;
/// The HTTP/2 flow control window per connection.
const CONNECTION_WINDOW_BYTES: u32 = 512 * 1024;
/// Maximum size of a request's header names and values.
const HEADER_BYTES_MAX: u32 = 8 * 1024;
/// Keepalive interval and timeout: a silent connection is pinged after this long, and is dead if
/// the same time passes without a reply.
const KEEPALIVE: Duration = Duration::from_secs(30);
/// Deadline for unary calls.
const CALL_TIMEOUT: Duration = Duration::from_secs(30);
/// Interval between garbage collection sweeps.
const SWEEP_INTERVAL: Duration = Duration::from_secs(1);

/// An error that stops the relay from serving.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ServeError {
    /// The certificate or its key is not usable.
    #[error(transparent)]
    Tls(#[from] TlsError),
    /// The writer has failed permanently, which is a bug in torTalk.
    #[error(
        "an internal error has stopped storage: restart the relay, and report the log lines above"
    )]
    Broken,
    /// The service descriptors are invalid, which is a bug in torTalk.
    #[error("internal error: {0}")]
    Reflection(#[source] tonic_reflection::server::Error),
    /// The sockets failed.
    #[error("network error: {0}")]
    Transport(#[source] tonic::transport::Error),
}

/// The listeners that clients connect to.
#[derive(Default)]
pub struct Listeners {
    /// A TCP port, with or without TLS.
    pub port: Option<(TcpListener, Option<Tls>)>,
    /// The relay's own onion service. Tor encrypts, so there is no TLS.
    pub onion: Option<OnionListener>,
}

/// Serves on a port until `stop` completes, then drains calls for up to `grace`.
///
/// # Errors
///
/// [`ServeError`] if it cannot start or the sockets fail.
pub async fn serve(
    relay: Relay,
    listener: TcpListener,
    tls: Option<TlsFiles>,
    grace: Duration,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), ServeError> {
    let tls = tls.map(|files| Tls::new(&files)).transpose()?;
    serve_listeners(relay, Listeners { port: Some((listener, tls)), onion: None }, grace, stop)
        .await
}

/// Like [`serve`], on any combination of listeners.
///
/// # Errors
///
/// [`ServeError`] if it cannot start or the sockets fail.
pub async fn serve_listeners(
    relay: Relay,
    doors: Listeners,
    grace: Duration,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), ServeError> {
    let (health, health_service) = tonic_health::server::health_reporter();
    health.set_serving::<RelayServiceServer<Relay>>().await;
    let reflection = tonic_reflection::server::Builder::configure()
        .register_encoded_file_descriptor_set(DESCRIPTORS)
        .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        .build_v1()
        .map_err(ServeError::Reflection)?;
    let service =
        RelayServiceServer::new(relay.clone()).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let routes = Routes::new(health_service).add_service(reflection).add_service(service);

    let gate = Gate::new(&relay);
    let (stopped, stopping) = watch::channel(false);
    let on_port = async {
        let Some((listener, tls)) = doors.port else { return Ok(()) };
        let connections = incoming::listen(listener, gate.clone());
        let router = server().add_routes(routes.clone());
        let stop = wait_for_stop(stopping.clone());
        let served = match tls {
            Some(tls) => {
                let connections = incoming::encrypt(connections, tls);
                router.serve_with_incoming_shutdown(connections, stop).await
            }
            None => router.serve_with_incoming_shutdown(connections, stop).await,
        };
        served.map_err(ServeError::Transport)
    };
    let on_onion = async {
        let Some(listener) = doors.onion else { return Ok(()) };
        let connections = incoming::listen_onion(listener, gate.clone());
        let router = server().add_routes(routes.clone());
        let served =
            router.serve_with_incoming_shutdown(connections, wait_for_stop(stopping.clone()));
        served.await.map_err(ServeError::Transport)
    };
    let sweeper = tokio::spawn(sweep(relay.clone()));
    let stop = async {
        stop.await;
        health.set_not_serving::<RelayServiceServer<Relay>>().await;
        relay.drain();
        stopped.send_replace(true);
        tokio::time::sleep(grace).await;
    };
    let served = tokio::select! {
        served = async { tokio::try_join!(on_port, on_onion) } => served.map(|_| ()),
        () = stop => Ok(()),
        () = relay.broken() => Err(ServeError::Broken),
    };
    sweeper.abort();
    served
}

/// Returns a server with the settings for every connection.
fn server() -> Server {
    Server::builder()
        .initial_stream_window_size(STREAM_WINDOW_BYTES)
        .initial_connection_window_size(CONNECTION_WINDOW_BYTES)
        // req: RLY-60
        .max_concurrent_streams(CALLS_PER_CONNECTION_MAX)
        .http2_max_header_list_size(HEADER_BYTES_MAX)
        .http2_keepalive_interval(Some(KEEPALIVE))
        .http2_keepalive_timeout(Some(KEEPALIVE))
        .timeout(CALL_TIMEOUT)
}

/// Completes when the relay should stop.
async fn wait_for_stop(mut stopping: watch::Receiver<bool>) {
    // A dropped sender also means that serving has ended.
    let _gone = stopping.wait_for(|stopping| *stopping).await;
}

/// Binds the port.
///
/// # Errors
///
/// The OS error if binding fails.
pub async fn bind(address: SocketAddr) -> io::Result<TcpListener> {
    TcpListener::bind(address).await
}

async fn sweep(relay: Relay) {
    let mut interval = tokio::time::interval(SWEEP_INTERVAL);
    interval.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        interval.tick().await;
        relay.sweep().await;
    }
}
