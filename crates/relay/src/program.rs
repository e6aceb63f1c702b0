//! The relay's commands and their options.

use std::error::Error;
use std::io::Write as _;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;

use clap::Args;
use clap::builder::{BoolishValueParser, RangedU64ValueParser};
use tortalk_keys::relay::Authority;

use crate::authority_text::parse_authority;
use crate::blobs::BlobQuotas;
use crate::env::Clock;
use crate::service::Relay;

mod acme;
mod address;
pub mod admin;
mod blobs;
mod certificate;
mod host;
pub mod invites;
mod link;
mod onion;
mod options;
mod push;
mod redirect;
mod served;
mod serving;
mod storage;
mod unused;
mod validity;

pub use blobs::BlobOptions;
pub use options::Options;
use served::CertificateSummary;
use serving::Prepared;
pub use storage::StoreOptions;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::say;

const CONNECTIONS: usize = 49_152;
/// The default limit for one address, which lets a school share it.
const CONNECTIONS_PER_SOURCE: usize = 3_072;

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
    /// Address to listen on. Port 0 picks a free port and prints it [default: 127.0.0.1:8443,
    /// port 443 of every address with --domain, or none with --onion]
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
    #[arg(long, value_name = "IP", value_parser = options::single_address)]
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
    /// Maximum number of concurrent connections. Each person online has up to three
    #[arg(long, value_name = "COUNT", default_value_t = CONNECTIONS)]
    #[arg(env = "TORTALK_RELAY_CONNECTIONS", hide_env_values = true)]
    pub connections: usize,
    /// Maximum number of concurrent connections from one address
    #[arg(long, value_name = "COUNT", default_value_t = CONNECTIONS_PER_SOURCE)]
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
    let defaults = Options::from_environment()?;
    let mut prepared = Prepared::new(options, &defaults)?;
    prepared.blob_quotas = blob_quotas;
    prepared.serve(clock, started)
}

/// Like [`run`], with all options.
///
/// # Errors
///
/// As [`run`].
pub fn serve(
    run: &Run,
    options: &Options,
    clock: Clock,
    started: impl FnOnce(&Relay) -> Result<(), Failure>,
) -> Result<(), Failure> {
    Prepared::new(run, options)?.serve(clock, started)
}

/// Validates the options and the files that they name, prints the certificate's names and expiry,
/// and logs the warnings of a start. It works beside a running relay, and connects to nothing.
///
/// # Errors
///
/// As [`run`], and for certificate files that clients would refuse.
pub fn check(run: &Run, options: &Options) -> Result<(), Failure> {
    let (prepared, now) = (Prepared::new(run, options)?, Clock::system().now().wall);
    let Some(tls) = prepared.tls() else { return Ok(()) };
    let summary = CertificateSummary::of(&tls.certificate());
    print_line(&summary.lines(now))?;
    let Some(certificates) = prepared.certificates else {
        // This is no error in the options, because a start orders another.
        if let Some(defect) = summary.out_of_date(now) {
            tracing::warn!(
                "the stored certificate {defect}: the relay's log says why it was not renewed"
            );
        }
        return Ok(());
    };
    if let Some(defect) = certificates.defect(now) {
        return Err(defect.into());
    }
    certificates.warnings(now).iter().for_each(|warning| tracing::warn!("{warning}"));
    Ok(())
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
