//! The settings for connecting to PostgreSQL.

use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio_postgres::Config;
use tokio_postgres::config::{Host, SslMode};
use zeroize::Zeroizing;

use super::parameters::Parameters;
use super::tls::TlsSettings;

const DEFAULT_PORT: u16 = 5432;
/// Idle time before TCP keepalives, which end a connection to a host that has vanished.
const KEEPALIVE_IDLE: Duration = Duration::from_secs(10);

/// The hosts of a cluster and the credentials for them. It has no `Debug`, because of the password.
#[derive(Clone)]
pub struct PostgresConfig {
    /// One entry per host, because the driver would accept a deposed primary.
    pub(super) hosts: Vec<Config>,
    pub(super) tls: TlsSettings,
    password_file: Option<PathBuf>,
    pub(super) needs_standby: bool,
    /// The data directory, if this process serves clients.
    pub(super) serving_from: Option<PathBuf>,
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
    /// A certificate or key cannot be loaded.
    #[error("{0}")]
    Certificates(String),
}

impl PostgresConfig {
    /// Parses a URL with one or more hosts. TLS is required except on this host, unless the URL has
    /// an `sslmode`. Certificates are always verified: against the URL's `sslrootcert`, or else
    /// `ca_file`, or else the system's CAs.
    ///
    /// # Errors
    ///
    /// See [`PostgresConfigError`].
    pub fn new(url: &str, ca_file: Option<&Path>) -> Result<Self, PostgresConfigError> {
        let invalid = |reason: &str| PostgresConfigError::Url(reason.to_owned());
        let Parameters { driver_url, mode, tls } =
            Parameters::parse(url.trim(), ca_file.map(Path::to_owned))?;
        let parsed: Config = driver_url.parse().map_err(|error: tokio_postgres::Error| {
            invalid(&std::error::Error::source(&error).map(ToString::to_string).unwrap_or_default())
        })?;
        if parsed.get_password().is_some() {
            return Err(PostgresConfigError::Password);
        }
        let (names, addresses) = (host_names(&parsed), parsed.get_hostaddrs());
        if names.is_empty() {
            return Err(invalid("the host is missing"));
        }
        if !addresses.is_empty() && addresses.len() != names.len() {
            return Err(invalid("hostaddr needs one address for each host"));
        }
        // The parameter `port` overrides the ports beside the hosts, which the driver lists first.
        let ports = parsed.get_ports();
        let ports = ports.get(names.len()..).filter(|rest| !rest.is_empty()).unwrap_or(ports);
        let hosts = names.iter().enumerate().map(|(index, host)| {
            let port = ports.get(index).or_else(|| ports.first()).copied();
            let address = addresses.get(index).copied();
            for_host(&parsed, host, address, port.unwrap_or(DEFAULT_PORT), mode)
        });
        tls.connector().map_err(PostgresConfigError::Certificates)?;
        let hosts = hosts.collect();
        Ok(Self { hosts, tls, password_file: None, needs_standby: true, serving_from: None })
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

    /// Reads the password from this file for each connection. Fails if it is unreadable now.
    pub(crate) fn with_password_file(mut self, file: &Path) -> Result<Self, String> {
        self.password_file = Some(file.to_owned());
        self.host(0)?;
        Ok(self)
    }

    /// Marks this process as one that gives receipts. It then refuses a server that does not sync,
    /// and keeps its witness in `folder`.
    pub(crate) fn serving_from(mut self, folder: &Path) -> Self {
        self.serving_from = Some(folder.to_owned());
        self
    }

    /// Returns the settings for the host with this index, with the current password.
    pub(super) fn host(&self, index: usize) -> Result<Config, String> {
        let mut config = self.hosts[index].clone();
        if let Some(file) = &self.password_file {
            let text = std::fs::read_to_string(file).map(Zeroizing::new);
            let text = text.map_err(|error| format!("{}: {error}", file.display()))?;
            config.password(text.trim_end_matches(['\r', '\n']));
        }
        Ok(config)
    }
}

fn host_names(all: &Config) -> Vec<Host> {
    if all.get_hosts().is_empty() {
        return all.get_hostaddrs().iter().map(|address| Host::Tcp(address.to_string())).collect();
    }
    all.get_hosts().iter().flat_map(split_host).collect()
}

/// The driver does not split the list in the parameter `host`.
fn split_host(host: &Host) -> Vec<Host> {
    match host {
        Host::Tcp(names) => names.split(',').map(|name| Host::Tcp(name.to_owned())).collect(),
        #[cfg(unix)]
        Host::Unix(_) => vec![host.clone()],
    }
}

fn for_host(
    all: &Config,
    host: &Host,
    address: Option<IpAddr>,
    port: u16,
    mode: Option<SslMode>,
) -> Config {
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
    let is_local = address.map_or(is_local, |address| address.is_loopback());
    config
        .port(port)
        .ssl_mode(mode.unwrap_or(if is_local { SslMode::Disable } else { SslMode::Require }))
        .channel_binding(all.get_channel_binding())
        .application_name(all.get_application_name().unwrap_or("tortalk-relay"))
        .keepalives_idle(all.get_keepalives_idle().min(KEEPALIVE_IDLE));
    if let Some(address) = address {
        config.hostaddr(address);
    }
    if let Some(interval) = all.get_keepalives_interval() {
        config.keepalives_interval(interval);
    }
    if let Some(retries) = all.get_keepalives_retries() {
        config.keepalives_retries(retries);
    }
    if let Some(timeout) = all.get_connect_timeout() {
        config.connect_timeout(*timeout);
    }
    if let Some(timeout) = all.get_tcp_user_timeout() {
        config.tcp_user_timeout(*timeout);
    }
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
