//! The settings for connecting to PostgreSQL.

use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio_postgres::Config;
use tokio_postgres::config::{Host, SslMode};
use tokio_postgres_rustls::MakeRustlsConnect;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use crate::trust::trusted_certificates;

const DEFAULT_PORT: u16 = 5432;
/// Idle time before TCP keepalives, which end a connection to a host that has vanished.
const KEEPALIVE_IDLE: Duration = Duration::from_secs(10);

/// The hosts of a cluster and the credentials for them. It has no `Debug`, because of the password.
#[derive(Clone)]
pub struct PostgresConfig {
    /// One entry per host, because the driver would accept a deposed primary.
    pub(super) hosts: Vec<Config>,
    pub(super) tls: MakeRustlsConnect,
    pub(super) needs_standby: bool,
}

/// An invalid setting. No message repeats the URL.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PostgresConfigError {
    /// The URL is malformed.
    #[error("expected postgres://USER@HOST:PORT,HOST:PORT/DATABASE: {0}")]
    Url(String),
    /// The URL contains a password.
    #[error(
        "the URL contains a password, which other users could read: use --store-password-file or \
         PGPASSWORD"
    )]
    Password,
    /// The trusted certificates cannot be loaded.
    #[error("{0}")]
    Certificates(String),
}

impl PostgresConfig {
    /// Parses a URL with one or more hosts. TLS is required except on this host, unless the URL has
    /// an `sslmode`. Certificates are always verified, against `ca_file` or else the system's CAs.
    ///
    /// # Errors
    ///
    /// See [`PostgresConfigError`].
    pub fn new(url: &str, ca_file: Option<&Path>) -> Result<Self, PostgresConfigError> {
        let invalid = |reason: &str| PostgresConfigError::Url(reason.to_owned());
        // The driver leaves verification to the connector, and does not know libpq's names for it.
        let url = url.trim().replace("sslmode=verify-full", "sslmode=require");
        let parsed: Config = url.parse().map_err(|error: tokio_postgres::Error| {
            invalid(&std::error::Error::source(&error).map(ToString::to_string).unwrap_or_default())
        })?;
        if parsed.get_password().is_some() {
            return Err(PostgresConfigError::Password);
        }
        if parsed.get_hosts().is_empty() {
            return Err(invalid("the host is missing"));
        }
        let mode = url.contains("sslmode=").then(|| parsed.get_ssl_mode());
        let ports = parsed.get_ports();
        let hosts = parsed.get_hosts().iter().enumerate().map(|(index, host)| {
            let port = ports.get(index).or_else(|| ports.first());
            for_host(&parsed, host, port.copied().unwrap_or(DEFAULT_PORT), mode)
        });
        let mut roots = RootCertStore::empty();
        let certificates = trusted_certificates(ca_file);
        roots.add_parsable_certificates(certificates.map_err(PostgresConfigError::Certificates)?);
        let tls = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .expect("ring supports the default versions")
            .with_root_certificates(roots)
            .with_no_client_auth();
        Ok(Self { hosts: hosts.collect(), tls: MakeRustlsConnect::new(tls), needs_standby: true })
    }

    /// Sets the password.
    #[must_use]
    pub fn with_password(mut self, password: &str) -> Self {
        for host in &mut self.hosts {
            host.password(password);
        }
        self
    }

    /// Accepts a primary without a synchronous standby. A receipt then depends on one disk.
    #[must_use]
    pub const fn without_standby(mut self) -> Self {
        self.needs_standby = false;
        self
    }
}

fn for_host(all: &Config, host: &Host, port: u16, mode: Option<SslMode>) -> Config {
    let mut config = Config::new();
    let is_local = match host {
        Host::Tcp(name) => {
            config.host(name);
            name == "localhost" || name.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
        }
        #[cfg(unix)]
        Host::Unix(path) => {
            config.host_path(path);
            true
        }
    };
    config
        .port(port)
        .ssl_mode(mode.unwrap_or(if is_local { SslMode::Disable } else { SslMode::Require }))
        .channel_binding(all.get_channel_binding())
        .application_name(all.get_application_name().unwrap_or("tortalk-relay"))
        .keepalives_idle(KEEPALIVE_IDLE);
    if let Some(user) = all.get_user() {
        config.user(user);
    }
    if let Some(database) = all.get_dbname() {
        config.dbname(database);
    }
    if let Some(options) = all.get_options() {
        config.options(options);
    }
    config
}
