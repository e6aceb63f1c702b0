//! The `run` command: its options and the relay's whole life cycle.

use std::error::Error;
use std::io::Write as _;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use clap::builder::{BoolishValueParser, RangedU64ValueParser};
use tokio::net::TcpListener;
use tortalk_keys::relay::Authority;
use tortalk_sqlite::DirLock;

use crate::authority_text::{authority_of, parse_authority};
use crate::blobs::BlobQuotas;
use crate::env::{Clock, OsEntropy, SharedEntropy};
use crate::key_file;
use crate::rules::config::{Config, Quotas};
use crate::server::{Listeners, Tls, bind, serve_listeners, serve_metrics};
use crate::service::{Environment, Relay};
use crate::store::sqlite::SqliteBackend;

mod blobs;
mod certificate;
mod onion;
mod unused;

pub use blobs::BlobOptions;
use certificate::{CertificatePaths, Hangup, reload_on_change};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::say;

/// The default listen address.
const LISTEN: &str = "127.0.0.1:8443";

/// `Sync` streams allowed per permitted connection. A client needs one.
const SYNC_STREAMS: usize = 2;

/// Why a program has ended, in a line for people.
pub type Failure = Box<dyn Error>;

/// Which relay.
#[derive(Debug, Args)]
pub struct Folder {
    /// The relay's data directory
    #[arg(long, value_name = "DIR")]
    #[arg(env = "TORTALK_RELAY_DATA", hide_env_values = true)]
    pub data: PathBuf,
}

/// Arguments for running the relay.
#[derive(Debug, Args)]
pub struct Run {
    /// The data directory.
    #[command(flatten)]
    pub folder: Folder,
    /// Address to listen on. Port 0 picks a free port and prints it [default: 127.0.0.1:8443, or
    /// none with --onion]
    #[arg(long, value_name = "IP:PORT")]
    #[arg(env = "TORTALK_RELAY_LISTEN", hide_env_values = true)]
    pub listen: Option<SocketAddr>,
    /// Start Tor and serve as an onion service, which is reachable from anywhere, even behind NAT.
    /// The onion address is printed and stays the same across restarts
    #[arg(long, value_parser = BoolishValueParser::new())]
    #[arg(env = "TORTALK_RELAY_ONION", hide_env_values = true)]
    pub onion: bool,
    /// Public address that clients use to reach this relay; may be repeated [default: the listen
    /// address]
    #[arg(long, value_name = "HOST:PORT", value_parser = parse_authority)]
    #[arg(env = "TORTALK_RELAY_AUTHORITY", hide_env_values = true, value_delimiter = ',')]
    pub authority: Vec<Authority>,
    /// TLS certificate chain in PEM format. Reloaded when the file changes and on SIGHUP
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    #[arg(env = "TORTALK_RELAY_TLS_CERT", hide_env_values = true)]
    pub tls_cert: Option<PathBuf>,
    /// TLS private key in PEM format
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    #[arg(env = "TORTALK_RELAY_TLS_KEY", hide_env_values = true)]
    pub tls_key: Option<PathBuf>,
    /// Serve metrics over HTTP at this address. Do not expose it publicly
    #[arg(long, value_name = "IP:PORT")]
    #[arg(env = "TORTALK_RELAY_METRICS", hide_env_values = true)]
    pub metrics: Option<SocketAddr>,
    /// Source address shared by many users, such as a reverse proxy or Tor. It is exempt from
    /// per-address limits
    #[arg(long, value_name = "IP")]
    #[arg(env = "TORTALK_RELAY_SHARED_SOURCE", hide_env_values = true, value_delimiter = ',')]
    pub shared_source: Vec<IpAddr>,
    /// Storage limit per mailbox, in MiB
    #[arg(long, value_name = "MIB", default_value_t = 32, value_parser = mebibytes())]
    #[arg(env = "TORTALK_RELAY_MAILBOX_MIB", hide_env_values = true)]
    pub mailbox_mib: u64,
    /// Storage limit for all mailboxes together, in MiB
    #[arg(long, value_name = "MIB", default_value_t = 8_192, value_parser = mebibytes())]
    #[arg(env = "TORTALK_RELAY_TOTAL_MIB", hide_env_values = true)]
    pub total_mib: u64,
    /// Maximum number of registered mailboxes
    #[arg(long, value_name = "COUNT", default_value_t = 65_536)]
    #[arg(env = "TORTALK_RELAY_MAILBOXES", hide_env_values = true)]
    pub mailboxes: u64,
    /// Maximum number of concurrent connections. The limit on upload streams is twice this
    #[arg(long, value_name = "COUNT", default_value_t = 512)]
    #[arg(env = "TORTALK_RELAY_CONNECTIONS", hide_env_values = true)]
    pub connections: usize,
    /// Maximum number of concurrent connections from one address. Its limit on upload streams is
    /// twice this
    #[arg(long, value_name = "COUNT", default_value_t = 32)]
    #[arg(env = "TORTALK_RELAY_CONNECTIONS_PER_SOURCE", hide_env_values = true)]
    pub connections_per_source: usize,
    /// Seconds to wait for calls to finish after SIGTERM
    #[arg(long, value_name = "SECONDS", default_value_t = 10)]
    #[arg(env = "TORTALK_RELAY_GRACE", hide_env_values = true)]
    pub grace: u64,
    /// Log in more detail
    #[arg(short, long)]
    pub verbose: bool,
}

/// Returns a parser for sizes in MiB, from one to a pebibyte.
fn mebibytes() -> RangedU64ValueParser<u64> {
    clap::value_parser!(u64).range(1..=1 << 30)
}

/// Serves until a stop signal, with the default limits for blobs. `started` receives the relay
/// before it starts serving.
///
/// # Errors
///
/// A one-line, human-readable description of the failure.
pub fn run(
    options: &Run,
    clock: Clock,
    started: impl FnOnce(&Relay) -> Result<(), Failure>,
) -> Result<(), Failure> {
    run_with_blobs(options, BlobQuotas::default(), clock, started)
}

/// Like [`run`], with these limits for blobs.
///
/// # Errors
///
/// As [`run`].
pub fn run_with_blobs(
    options: &Run,
    blob_quotas: BlobQuotas,
    clock: Clock,
    started: impl FnOnce(&Relay) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let folder = &options.folder.data;
    let secret = key_file::read(folder)?;
    let unless_onion = || (!options.onion).then(|| LISTEN.parse().expect("an address"));
    let port = options.listen.or_else(unless_onion);
    if port.is_none() && options.tls_cert.is_some() {
        return Err("TLS options require --listen: the onion service does not use TLS".into());
    }
    for warning in unused::warnings(options) {
        tracing::warn!("{warning}");
    }
    let _lock = DirLock::acquire(folder)?;
    let tls = match (&options.tls_cert, &options.tls_key) {
        (Some(certificate), Some(key)) => {
            let place = CertificatePaths { certificate: certificate.clone(), key: key.clone() };
            let files = place.read()?;
            Some((Tls::new(&files)?, place, files))
        }
        _ => None,
    };
    let backend = SqliteBackend::open(folder, &mut OsEntropy)?;
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let thread = runtime.block_on(async {
        let mut config = Config::new(options.authority.clone());
        let mut doors = Listeners::default();
        let mut address = None;
        if let Some(at) = port {
            let listener = listen(at).await?;
            let bound = listener.local_addr()?;
            if config.authorities.is_empty() {
                if bound.ip().is_unspecified() {
                    return Err("--authority is required: clients cannot connect to 0.0.0.0".into());
                }
                config.authorities.push(authority_of(bound)?);
            }
            let shown = tls.as_ref().map(|(tls, ..)| tls.clone());
            doors.port = Some((listener, shown));
            address = Some(bound);
        }
        config.quotas = Quotas {
            mailbox_bytes: options.mailbox_mib * 1024 * 1024,
            total_bytes: options.total_mib * 1024 * 1024,
            mailboxes: options.mailboxes,
        };
        config.bounds.connections = options.connections;
        config.bounds.connections_per_source = options.connections_per_source;
        config.bounds.sync_streams = options.connections.saturating_mul(SYNC_STREAMS);
        config.bounds.sync_streams_per_source =
            options.connections_per_source.saturating_mul(SYNC_STREAMS);
        // Peers are compared in canonical form, so `::ffff:192.0.2.1` would never match.
        config.bounds.shared_sources =
            options.shared_source.iter().map(IpAddr::to_canonical).collect();
        let environment = Environment { clock, entropy: SharedEntropy::new(OsEntropy) };
        let stop = stop_signal()?;
        if let Some((tls, place, files)) = tls {
            tokio::spawn(reload_on_change(tls, place, files, Hangup::listen()?));
        }
        let mut tor = None;
        if options.onion {
            let (started, listener) = onion::start(folder).await?;
            (tor, doors.onion) = (Some(started), Some(listener));
        }
        let key = secret.public();
        let (relay, thread) = Relay::start(&backend, config, secret, environment)?;
        blobs::enable(&relay, folder, blob_quotas);
        started(&relay)?;
        if let Some(address) = options.metrics {
            let listener = listen(address).await?;
            print_line(&format!("metrics {}", listener.local_addr()?))?;
            tokio::spawn(serve_metrics(listener, relay.metrics()));
        }
        if let Some(address) = address {
            print_line(&format!("listening {address}"))?;
        }
        if let Some(tor) = &tor {
            tokio::spawn(onion::log(tor.state()));
            tokio::spawn(onion::announce(tor.service(), relay.clone(), key));
        }
        tracing::info!("serving");
        let stop = async move {
            stop.await;
            tracing::info!("stopping");
        };
        serve_listeners(relay, doors, Duration::from_secs(options.grace), stop).await?;
        if let Some(tor) = tor {
            tor.stop().await;
        }
        Ok::<_, Failure>(thread)
    })?;
    // Drops every task, and with them the last handles to the relay.
    runtime.shutdown_timeout(Duration::from_secs(1));
    thread.join();
    tracing::info!("stopped");
    Ok(())
}

async fn listen(address: SocketAddr) -> Result<TcpListener, Failure> {
    let bound = bind(address).await;
    bound.map_err(|error| format!("cannot listen on {address}: {error}").into())
}

/// Returns a future that completes on a stop signal.
#[cfg(unix)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let (mut terminate, mut interrupt) =
        (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    Ok(async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    })
}

/// Returns a future that completes on a stop signal.
#[cfg(not(unix))]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    Ok(async {
        // Without a handler the process can only be killed, which loses no data.
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    })
}

/// Writes a line to stdout for the parent process or operator.
///
/// # Errors
///
/// If stdout cannot be written.
pub fn print_line(line: &str) -> std::io::Result<()> {
    let mut out = std::io::stdout().lock();
    writeln!(out, "{line}")?;
    out.flush()
}
