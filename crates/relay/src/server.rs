//! The server: listening, TLS, connection limits, health, reflection and draining.

use std::future::Future;
use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::watch;
use tokio_stream::Stream;
use tonic::server::NamedService;
use tonic::service::Routes;
use tonic::transport::Server;
use tonic::transport::server::Connected;
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;
use tortalk_model::limits::relay::CALLS_PER_CONNECTION_MAX;
use tortalk_rpc::DESCRIPTORS;
use tortalk_rpc::blobs::BLOB_WINDOW_BYTES;
use tortalk_rpc::v1::blob_service_server::BlobServiceServer;
use tortalk_rpc::v1::call_bridge_service_server::CallBridgeServiceServer;
use tortalk_rpc::v1::errand_service_server::ErrandServiceServer;
use tortalk_rpc::v1::relay_service_server::RelayServiceServer;
use tortalk_webserver::Policy;

use crate::health::Readiness;
use crate::rules::access::Forwarding;
use crate::rules::origin::Origin;
use crate::service::slots::SourceSlots;
use crate::service::{MESSAGE_BYTES_MAX, Relay};
use incoming::{Connection, Gate};

mod bulk;
mod incoming;
mod metrics;
mod onion;
mod plain;
mod proxy;
pub(crate) mod redirect;
pub(crate) mod stun;
mod tls;
mod web;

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
/// A silent connection is pinged after this long. Nodes send their own pings sooner.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(300);
/// The connection is dead if this time passes without a reply.
const KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(30);
/// The keepalive timeout of a blob connection, where a ping may wait behind a whole window.
const BULK_KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(300);
/// Deadline for unary calls.
const CALL_TIMEOUT: Duration = Duration::from_secs(30);
/// Connections that may wait to be accepted, as when all clients return after a restart.
const BACKLOG: u32 = 4_096;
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
    serve_all(relay, doors, None, grace, stop).await
}

/// Like [`serve_listeners`], and also on a port to which the operator's own Tor forwards.
pub(crate) async fn serve_all(
    relay: Relay,
    doors: Listeners,
    external_tor: Option<TcpListener>,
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
    let errands =
        ErrandServiceServer::new(relay.clone()).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let call_bridges =
        CallBridgeServiceServer::new(relay.clone()).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let routes = Routes::new(health_service).add_service(reflection).add_service(call_bridges);
    let mut routes = routes.add_service(service).add_service(errands);
    let mut bulk_slots = None;
    if let Some(blobs) = relay.blob_server() {
        let service = BlobServiceServer::new(blobs).max_decoding_message_size(MESSAGE_BYTES_MAX);
        (routes, bulk_slots) = (routes.add_service(service), Some(bulk::slots()));
    }

    let gate = Gate::new(&relay);
    let (stopped, stopping) = watch::channel(false);
    let proxy_header = match &relay.access().sources.forwarding {
        Forwarding::Header(name) => Some(name.clone()),
        _ => None,
    };
    let web = Policy::Relay(relay.web_app());
    let servers = Servers { routes, bulk_slots, web, proxy_header, stopping };
    let on_port = async {
        let Some((listener, tls)) = doors.port else { return Ok(()) };
        let connections = incoming::listen(listener, gate.clone());
        match tls {
            Some(tls) => {
                relay.vouch_for(&tls);
                let connections = incoming::encrypt(connections, tls);
                servers.serve(connections, |stream| stream.get_ref().0.origin()).await
            }
            None => servers.serve(connections, Connection::origin).await,
        }
    };
    let on_onion = async {
        let Some(listener) = doors.onion else { return Ok(()) };
        servers.serve(incoming::listen_onion(listener, gate.clone()), Connection::origin).await
    };
    let on_external_tor = async {
        let Some(listener) = external_tor else { return Ok(()) };
        servers.serve(incoming::listen(listener, gate.for_external_tor()), Connection::origin).await
    };
    let sweeper = tokio::spawn(sweep(relay.clone(), health.clone()));
    let stop = async {
        stop.await;
        relay.drain();
        report_health(&health, ServingStatus::NotServing).await;
        stopped.send_replace(true);
        tokio::time::sleep(grace).await;
    };
    let on_all = async { tokio::try_join!(on_port, on_onion, on_external_tor) };
    let served = tokio::select! {
        served = on_all => served.map(|_| ()),
        () = stop => Ok(()),
        () = relay.broken() => Err(ServeError::Broken),
    };
    sweeper.abort();
    served
}

/// The state that the servers of all listeners share.
struct Servers {
    routes: Routes,
    /// The slots for connections with the large window; `None` without the blob service.
    bulk_slots: Option<Arc<SourceSlots>>,
    web: Policy,
    proxy_header: Option<hyper::header::HeaderName>,
    stopping: watch::Receiver<bool>,
}

impl Servers {
    /// Serves the connections of one listener until the relay stops.
    async fn serve<S: AsyncRead + AsyncWrite + Connected + Send + Unpin + 'static>(
        &self,
        connections: impl Stream<Item = io::Result<S>> + Send + Unpin + 'static,
        origin_of: fn(&S) -> Origin,
    ) -> Result<(), ServeError> {
        let [usual, bulk, browsers] = bulk::split(connections, origin_of, self.bulk_slots.clone());
        let (routes, header) = (self.routes.clone(), self.proxy_header.clone());
        tokio::spawn(web::serve_all(browsers, routes, self.web.clone(), header));
        let bulk_server = server()
            .initial_stream_window_size(BLOB_WINDOW_BYTES)
            .initial_connection_window_size(BLOB_WINDOW_BYTES)
            .http2_keepalive_timeout(Some(BULK_KEEPALIVE_TIMEOUT));
        tokio::try_join!(self.run(server(), usual), self.run(bulk_server, bulk)).map(drop)
    }

    async fn run<S: AsyncRead + AsyncWrite + Connected + Send + Unpin + 'static>(
        &self,
        mut server: Server,
        connections: impl Stream<Item = io::Result<S>>,
    ) -> Result<(), ServeError> {
        let (router, stop) = (server.add_routes(self.routes.clone()), self.stopping.clone());
        let served = router.serve_with_incoming_shutdown(connections, wait_for_stop(stop));
        served.await.map_err(ServeError::Transport)
    }
}

/// Returns a server with the settings for every connection.
fn server() -> Server {
    Server::builder()
        .initial_stream_window_size(STREAM_WINDOW_BYTES)
        .initial_connection_window_size(CONNECTION_WINDOW_BYTES)
        // req: RLY-60
        .max_concurrent_streams(CALLS_PER_CONNECTION_MAX)
        .http2_max_header_list_size(HEADER_BYTES_MAX)
        .http2_keepalive_interval(Some(KEEPALIVE_INTERVAL))
        .http2_keepalive_timeout(Some(KEEPALIVE_TIMEOUT))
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
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    listen_on(socket, address)
}

/// Binds a port on every address of IPv4 and, if the host has it, IPv6.
pub(crate) fn bind_everywhere(port: u16) -> io::Result<TcpListener> {
    // Systems differ in whether an IPv6 socket also accepts IPv4 by default.
    let both = TcpSocket::new_v6()
        .and_then(|socket| socket2::SockRef::from(&socket).set_only_v6(false).map(|()| socket));
    match both {
        Ok(socket) => listen_on(socket, (Ipv6Addr::UNSPECIFIED, port).into()),
        Err(_) => listen_on(TcpSocket::new_v4()?, (Ipv4Addr::UNSPECIFIED, port).into()),
    }
}

fn listen_on(socket: TcpSocket, address: SocketAddr) -> io::Result<TcpListener> {
    // On Windows this option would let another program take the port over.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    socket.listen(BACKLOG)
}

/// Runs the sweeps and follows the store's state, each without waiting for the others.
async fn sweep(relay: Relay, health: HealthReporter) {
    let is_reported_ready = AtomicBool::new(true);
    let follow_readiness = || async {
        let is_ready = relay.metrics().health.readiness() == Readiness::Ready;
        if is_reported_ready.swap(is_ready, Ordering::Relaxed) != is_ready {
            let status = if is_ready { ServingStatus::Serving } else { ServingStatus::NotServing };
            report_health(&health, status).await;
        }
    };
    tokio::join!(
        repeat(|| relay.sweep()),
        repeat(|| relay.sweep_blobs()),
        repeat(|| async { relay.sweep_call_bridges() }),
        repeat(follow_readiness)
    );
}

/// Sets the status of the relay service, and of the whole server, whose name is empty.
async fn report_health(health: &HealthReporter, status: ServingStatus) {
    for name in [<RelayServiceServer<Relay> as NamedService>::NAME, ""] {
        health.set_service_status(name, status).await;
    }
}

async fn repeat<F: Future<Output = ()>>(sweep: impl Fn() -> F) {
    let mut interval = tokio::time::interval(SWEEP_INTERVAL);
    interval.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        interval.tick().await;
        sweep().await;
    }
}
