//! The life cycle of a running relay.

use std::io::ErrorKind;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use tokio::net::{TcpListener, UdpSocket};
use tortalk_keys::RelaySecret;
use tortalk_sqlite::DirLock;

use super::acme::{Acme, HTTPS_PORT};
use super::address::Addresses;
use super::certificate::{CertificatePaths, Certificates, Hangup};
use super::link::Link;
use super::storage::{SQLITE, Store};
use super::{Failure, Options, Run, blobs, host, onion, print_line, push, served, unused};
use crate::authority_text::authority_of;
use crate::blobs::{BlobBackend, BlobQuotas};
use crate::env::{Clock, OsEntropy, SharedEntropy};
use crate::key_file::{self, KeyFileError};
use crate::rules::access::Access;
use crate::rules::config::{Config, Quotas};
use crate::server::{Listeners, Tls, bind, bind_everywhere, serve_all, serve_metrics, stun};
use crate::service::{Environment, Relay, WriterThread};
use crate::store::sqlite::{SqliteBackend, Witness};

/// The default listen address.
const LISTEN: &str = "127.0.0.1:8443";
/// Interval between updates of the files that accompany the SQLite store.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(1);
/// Minimum interval between scans for the oldest envelope.
const OLDEST_INTERVAL: Duration = Duration::from_secs(5);
/// A scan is followed by a pause this many times as long.
const OLDEST_PAUSE_FACTOR: u32 = 100;

/// A relay's validated settings. Preparing them neither writes a file nor opens a socket.
pub(super) struct Prepared<'o> {
    run: &'o Run,
    options: &'o Options,
    /// `None` in a new directory, where the start creates it.
    secret: Option<RelaySecret>,
    listen: Option<SocketAddr>,
    connections: usize,
    access: Access,
    pub(super) certificates: Option<Certificates>,
    acme: Option<Acme>,
    blob_storage: BlobBackend,
    pub(super) blob_quotas: BlobQuotas,
}

impl<'o> Prepared<'o> {
    /// Validates the options, and logs those that have no effect.
    pub(super) fn new(run: &'o Run, options: &'o Options) -> Result<Self, Failure> {
        let (folder, store) = (&run.folder.data, &options.store);
        let has_domain = options.acme.is_on();
        // A shared store belongs to a key that another host may have.
        let may_create_key = has_domain && store.store == SQLITE && key_file::is_unused(folder);
        let secret = match key_file::read(folder) {
            Err(KeyFileError::Missing { .. }) if may_create_key => None,
            secret => Some(secret?),
        };
        let on_loopback = || (!run.onion && !has_domain).then(|| LISTEN.parse().expect("valid"));
        let listen = run.listen.or_else(on_loopback);
        if listen.is_none() && run.tls_cert.is_some() && !has_domain {
            return Err("TLS options require --listen: the onion service does not use TLS".into());
        }
        if run.authority.is_empty()
            && !has_domain
            && listen.is_some_and(|at| at.ip().is_unspecified())
        {
            return Err("--authority is required: clients cannot connect to 0.0.0.0".into());
        }
        if listen.is_some_and(|at| at.port() != 0) && listen == run.metrics {
            return Err("--listen and --metrics need different ports".into());
        }
        let access = options.access(run)?;
        let paths = run.tls_cert.clone().zip(run.tls_key.clone());
        let paths = paths.map(|(certificate, key)| CertificatePaths { certificate, key });
        let certificates =
            paths.map(|paths| Certificates::load(paths, &run.authority)).transpose()?;
        let acme = Acme::load(run, &options.acme)?;
        store.postgres(&store.store)?;
        store.check_live(folder)?;
        let blob_storage = store.blob_storage(&store.blobs, folder)?;
        for warning in unused::warnings(run, options) {
            tracing::warn!("{warning}");
        }
        let connections = host::connections_within_file_limit(run.connections);
        let blob_quotas = options.blobs.quotas();
        Ok(Self {
            run,
            options,
            secret,
            listen,
            connections,
            access,
            certificates,
            acme,
            blob_storage,
            blob_quotas,
        })
    }

    pub(super) fn tls(&self) -> Option<Tls> {
        let of_files = self.certificates.as_ref().map(|certificates| certificates.tls.clone());
        of_files.or_else(|| self.acme.as_ref().map(|acme| acme.tls.clone()))
    }

    /// Serves until a stop signal.
    pub(super) fn serve(
        mut self,
        clock: Clock,
        started: impl FnOnce(&Relay) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let (folder, store) = (&self.run.folder.data, &self.options.store);
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        // Before the store, which can take a while to open.
        let hangup = runtime.block_on(async { Hangup::listen() })?;
        let secret = self.secret.take().map_or_else(|| create_key(folder), Ok)?;
        host::release_reserve_if_full(folder);
        let _lock = DirLock::acquire(folder)?;
        let store = store.open_for_serving(folder, secret.public())?;
        let witness = match &store {
            Store::Sqlite(backend) => Some(check_for_restore(backend, folder)?),
            Store::Postgres(_) => None,
        };
        let thread = runtime.block_on(async {
            witness.map(|witness| tokio::spawn(keep_up(witness, folder.clone())));
            self.listen_and_serve(&store, secret, hangup, clock, started).await
        })?;
        // Drops every task, and with them the last handles to the relay.
        runtime.shutdown_timeout(Duration::from_secs(1));
        thread.join();
        if let Store::Sqlite(backend) = &store {
            let _lags = Witness::open(backend).and_then(|mut witness| witness.update());
        }
        tracing::info!("stopped");
        Ok(())
    }

    fn config(&self, bound: Option<SocketAddr>) -> Result<Config, Failure> {
        let (run, mut authorities) = (self.run, self.run.authority.clone());
        authorities.extend(bound.iter().flat_map(|at| self.options.acme.authorities(at.port())));
        if let Some(bound) = bound.filter(|_| authorities.is_empty()) {
            authorities.push(authority_of(bound)?);
        }
        authorities.extend(self.options.access.onion_address.clone());
        let mut config = Config::new(authorities);
        config.quotas = Quotas {
            mailbox_bytes: run.mailbox_mib * 1024 * 1024,
            total_bytes: run.total_mib * 1024 * 1024,
            mailboxes: run.mailboxes,
        };
        config.bounds = self.options.bounds(run, self.connections);
        Ok(config)
    }

    async fn listen_and_serve(
        self,
        store: &Store,
        secret: RelaySecret,
        hangup: Hangup,
        clock: Clock,
        started: impl FnOnce(&Relay) -> Result<(), Failure>,
    ) -> Result<WriterThread, Failure> {
        let port = match (self.listen, &self.acme) {
            (None, Some(_)) => Some(listen_on_https_port()?),
            (address, _) => listen(address).await?,
        };
        let run = self.run;
        let address = port.as_ref().map(TcpListener::local_addr).transpose()?;
        let config = self.config(address)?;
        let subject = push::subject(&config.authorities, run.onion);
        let tls = self.tls();
        let domain_url = self.acme.as_ref().map(|acme| acme.url.clone());
        let is_plain = tls.is_none() && self.options.access.trusted_proxy.is_empty();
        let addresses = Addresses {
            preferred: self.access.operator.moved_to.clone().or(domain_url),
            plain_port: address.filter(|_| is_plain).map(|at| at.port()),
        };
        let mut listeners = Listeners { port: port.map(|port| (port, tls.clone())), onion: None };
        let external_tor = listen(self.options.access.onion_listen).await?;
        let (stop, mut tor) = (stop_signal()?, None);
        if run.onion {
            let (started, listener) = onion::start(&run.folder.data).await?;
            (tor, listeners.onion) = (Some(started), Some(listener));
        }
        let stun_sockets = stun::bind(&self.options.access.stun_listen).await?;
        let stun_addresses: Vec<SocketAddr> =
            stun_sockets.iter().map(UdpSocket::local_addr).collect::<Result<_, _>>()?;
        let Self { mut access, .. } = self;
        // req: NAT-20
        access.operator.stun_ports = stun_addresses.iter().map(SocketAddr::port).collect();
        access.operator.stun_ports.dedup();
        let key = secret.public();
        let environment = Environment { clock, entropy: SharedEntropy::new(OsEntropy) };
        let (relay, thread) = match store {
            Store::Sqlite(store) => Relay::start_with(store, config, access, secret, environment),
            Store::Postgres(store) => Relay::start_with(store, config, access, secret, environment),
        }?;
        let (clock, metrics) = (relay.clock().clone(), relay.metrics());
        // Before `/readyz` first answers.
        if let Some(files) = &self.certificates {
            files.report(clock.now().wall, &metrics, false);
        } else if let Some(acme) = &self.acme {
            acme.report(&clock, &metrics);
        }
        blobs::enable(&relay, self.blob_storage, self.blob_quotas);
        self.options.push.enable(&relay, store, subject);
        relay.configure_call_bridges(self.options.call_bridges());
        started(&relay)?;
        if let Some(listener) = listen(run.metrics).await? {
            print_line(&format!("metrics {}", listener.local_addr()?))?;
            tokio::spawn(serve_metrics(listener, relay.metrics()));
            tokio::spawn(measure_oldest(relay.clone()));
        }
        stun::serve(stun_sockets, relay.clock());
        for address in stun_addresses {
            print_line(&format!("stun {address}"))?;
        }
        if let Some(listener) = &external_tor {
            print_line(&format!("onion-listen {}", listener.local_addr()?))?;
        }
        served::keep_recorded(&run.folder.data, addresses.clone(), relay.clone(), tls);
        if let Some(address) = address {
            let origins = addresses.https_origins(&relay.authorities());
            self.options.redirect.start(self.acme.is_some(), address, origins).await?;
            print_line(&format!("listening {address}"))?;
        }
        if let Some(tor) = &tor {
            tokio::spawn(onion::log(tor.state()));
            tokio::spawn(onion::announce(tor.service(), relay.clone(), key));
        }
        match (self.certificates, self.acme) {
            (Some(files), _) => tokio::spawn(files.watch(hangup, clock, metrics)),
            (None, Some(acme)) => {
                let link =
                    Link::new(addresses.preferred.unwrap_or_else(|| acme.url.clone()), &relay);
                tokio::spawn(acme.keep_renewed(link, hangup, clock, metrics))
            }
            (None, None) => tokio::spawn(hangup.ignore()),
        };
        tracing::info!("serving");
        let stop = async move {
            stop.await;
            tracing::info!("stopping");
        };
        serve_all(relay, listeners, external_tor, Duration::from_secs(run.grace), stop).await?;
        if let Some(tor) = tor {
            tor.stop().await;
        }
        Ok(thread)
    }
}

fn create_key(folder: &Path) -> Result<RelaySecret, KeyFileError> {
    let secret = key_file::create(folder, &mut OsEntropy)?;
    tracing::info!("created a new relay in {}: back up this directory", folder.display());
    Ok(secret)
}

/// Starts a new epoch if the database may have been put back without one.
fn check_for_restore(backend: &SqliteBackend, folder: &Path) -> Result<Witness, Failure> {
    let mut witness = Witness::open(backend)?;
    // req: RLY-69
    if witness.is_database_restored()? {
        tracing::warn!("the database was restored, copied or damaged: starting a new epoch");
        backend.renew_epoch(&mut OsEntropy)?;
    }
    // On a full disk the witness lags, and the relay must still start.
    let _lags = witness.update();
    host::keep_reserve(folder);
    Ok(witness)
}

async fn keep_up(mut witness: Witness, folder: PathBuf) {
    loop {
        tokio::time::sleep(UPKEEP_INTERVAL).await;
        let folder = folder.clone();
        let updated = tokio::task::spawn_blocking(move || {
            // The writer reports the failures of the disk.
            let _lags = witness.update();
            host::keep_reserve(&folder);
            witness
        });
        let Ok(updated) = updated.await else { return };
        witness = updated;
    }
}

async fn measure_oldest(relay: Relay) {
    loop {
        let started = Instant::now();
        relay.measure_oldest().await;
        tokio::time::sleep(OLDEST_INTERVAL.max(started.elapsed() * OLDEST_PAUSE_FACTOR)).await;
    }
}

async fn listen(address: Option<SocketAddr>) -> Result<Option<TcpListener>, String> {
    let Some(address) = address else { return Ok(None) };
    bind(address).await.map(Some).map_err(|error| format!("cannot listen on {address}: {error}"))
}

fn listen_on_https_port() -> Result<TcpListener, String> {
    bind_everywhere(HTTPS_PORT).map_err(|error| {
        let remedy = match error.kind() {
            ErrorKind::PermissionDenied => {
                ": that needs root or CAP_NET_BIND_SERVICE, which the packaged service has"
            }
            ErrorKind::AddrInUse => {
                ": stop the program that has it, or run the relay behind it with --authority in \
                 place of --domain"
            }
            _ => "",
        };
        format!("cannot listen on port {HTTPS_PORT}: {error}{remedy}")
    })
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
