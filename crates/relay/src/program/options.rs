//! The options of `run` that [`Run`] has no fields for, because its layout is public and fixed.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use clap::Args;
use clap::builder::{BoolishValueParser, RangedU64ValueParser};
use hyper::header::HeaderName;
use ipnet::IpNet;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::limits::nat::STUN_PORTS_MAX;
use tortalk_rpc::admission::{OPERATOR_TEXT_BYTES_MAX, Operator};

use super::acme::{AcmeOptions, HTTPS_PORT};
use super::push::PushOptions;
use super::redirect::RedirectOptions;
use super::{BlobOptions, Run, StoreOptions, address};
use crate::authority_text::parse_authority;
use crate::rules::access::{
    Access, Forwarding, Registration, Sources, UPLOADS_MAX, UPLOADS_PER_SOURCE_MAX,
};
use crate::rules::call_bridges::BridgeConfig;
use crate::rules::config::{Bounds, Rate};

/// `Sync` streams allowed per permitted connection by default. A client needs one.
const SYNC_STREAMS: usize = 2;
/// `Pull` streams allowed per permitted connection by default. A client needs two, and one more for
/// each mailbox that it has recently replaced.
const PULL_STREAMS: usize = 8;
/// Seconds of a call rate that may be used at once.
const CALL_BURST_SECONDS: u32 = 4;

/// Further arguments for running the relay.
#[derive(Debug, Args)]
#[non_exhaustive]
pub struct Options {
    #[command(flatten)]
    pub(super) acme: AcmeOptions,
    #[command(flatten)]
    pub(super) redirect: RedirectOptions,
    #[command(flatten)]
    pub(super) blobs: BlobOptions,
    #[command(flatten)]
    limits: LimitOptions,
    #[command(flatten)]
    pub(super) access: AccessOptions,
    #[command(flatten)]
    pub(super) store: StoreOptions,
    #[command(flatten)]
    pub(super) push: PushOptions,
    #[command(flatten)]
    calls: CallOptions,
}

#[derive(Debug, Args)]
#[command(next_help_heading = "Voice calls")]
struct CallOptions {
    /// Maximum number of call bridges, each of which carries one voice call. 0 turns them off
    #[arg(long, value_name = "COUNT", default_value_t = BridgeConfig::default().max)]
    #[arg(value_parser = RangedU64ValueParser::<usize>::new().range(0..=100_000_000))]
    #[arg(env = "TORTALK_RELAY_CALL_BRIDGES", hide_env_values = true)]
    call_bridges: usize,
    /// The same for one address
    #[arg(long, value_name = "COUNT", default_value_t = BridgeConfig::default().max_per_source)]
    #[arg(value_parser = count())]
    #[arg(env = "TORTALK_RELAY_CALL_BRIDGES_PER_SOURCE", hide_env_values = true)]
    call_bridges_per_source: usize,
    /// In a cluster, the port that the load balancer forwards to one process for call bridges
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    #[arg(env = "TORTALK_RELAY_CALL_PORT", hide_env_values = true)]
    call_port: Option<u16>,
}

#[derive(Debug, Args)]
#[command(next_help_heading = "Limits")]
struct LimitOptions {
    /// Maximum number of upload streams [default: twice --connections]
    #[arg(long, value_name = "COUNT", value_parser = count())]
    #[arg(env = "TORTALK_RELAY_SYNC_STREAMS", hide_env_values = true)]
    sync_streams: Option<usize>,
    /// The same for one address [default: twice --connections-per-source]
    #[arg(long, value_name = "COUNT", value_parser = count())]
    #[arg(env = "TORTALK_RELAY_SYNC_STREAMS_PER_SOURCE", hide_env_values = true)]
    sync_streams_per_source: Option<usize>,
    /// Maximum number of mailboxes being fetched [default: eight times --connections]
    #[arg(long, value_name = "COUNT", value_parser = count())]
    #[arg(env = "TORTALK_RELAY_PULL_STREAMS", hide_env_values = true)]
    pull_streams: Option<usize>,
    /// The same for one address [default: sixteen times --connections-per-source]
    #[arg(long, value_name = "COUNT", value_parser = count())]
    #[arg(env = "TORTALK_RELAY_PULL_STREAMS_PER_SOURCE", hide_env_values = true)]
    pull_streams_per_source: Option<usize>,
    /// Calls per second, other than uploads of messages
    #[arg(long, value_name = "COUNT", default_value_t = 16_384, value_parser = rate())]
    #[arg(env = "TORTALK_RELAY_CALLS", hide_env_values = true)]
    calls: u32,
    /// The same for one address
    #[arg(long, value_name = "COUNT", default_value_t = 1_024, value_parser = rate())]
    #[arg(env = "TORTALK_RELAY_CALLS_PER_SOURCE", hide_env_values = true)]
    calls_per_source: u32,
    /// New mailboxes per hour
    #[arg(long, value_name = "COUNT", default_value_t = 16_384, value_parser = rate())]
    #[arg(env = "TORTALK_RELAY_NEW_MAILBOXES", hide_env_values = true)]
    new_mailboxes: u32,
    /// The same for one address
    #[arg(long, value_name = "COUNT", default_value_t = 2_048, value_parser = rate())]
    #[arg(env = "TORTALK_RELAY_NEW_MAILBOXES_PER_SOURCE", hide_env_values = true)]
    new_mailboxes_per_source: u32,
    /// Memory for messages that wait to be written, in MiB
    #[arg(long, value_name = "MIB", default_value_t = 64)]
    #[arg(value_parser = RangedU64ValueParser::<usize>::new().range(8..=2_048))]
    #[arg(env = "TORTALK_RELAY_QUEUE_MIB", hide_env_values = true)]
    queue_mib: usize,
    /// Maximum number of concurrent uploads of attachments. Twice as many downloads are allowed
    #[arg(long, value_name = "COUNT", default_value_t = UPLOADS_MAX, value_parser = count())]
    #[arg(env = "TORTALK_RELAY_BLOB_UPLOADS", hide_env_values = true)]
    blob_uploads: usize,
    /// The same for one address
    #[arg(long, value_name = "COUNT", default_value_t = UPLOADS_PER_SOURCE_MAX)]
    #[arg(value_parser = count())]
    #[arg(env = "TORTALK_RELAY_BLOB_UPLOADS_PER_SOURCE", hide_env_values = true)]
    blob_uploads_per_source: usize,
}

#[derive(Debug, Args)]
#[command(next_help_heading = "Access")]
pub(super) struct AccessOptions {
    /// Registration policy for new mailboxes
    #[arg(long, value_name = "MODE", default_value = "open")]
    #[arg(env = "TORTALK_RELAY_REGISTRATION", hide_env_values = true)]
    registration: Registration,
    /// How users can reach you, such as an email address
    #[arg(long, value_name = "TEXT", value_parser = operator_text)]
    #[arg(env = "TORTALK_RELAY_CONTACT", hide_env_values = true)]
    contact: Option<String>,
    /// Your terms of use in one line, or their URL
    #[arg(long, value_name = "TEXT", value_parser = operator_text)]
    #[arg(env = "TORTALK_RELAY_TERMS", hide_env_values = true)]
    terms: Option<String>,
    /// Tell the users of the relay's other host names to change to this one
    #[arg(long, value_name = "URL", value_parser = address::parse_https)]
    #[arg(env = "TORTALK_RELAY_MOVED_TO", hide_env_values = true)]
    pub(super) moved_to: Option<Authority>,
    /// Network that is exempt from per-address limits, such as 192.0.2.0/24; may be repeated
    #[arg(long, value_name = "CIDR", value_parser = network)]
    #[arg(env = "TORTALK_RELAY_SHARED_NETWORK", hide_env_values = true, value_delimiter = ',')]
    shared_network: Vec<IpNet>,
    /// Address or network of a proxy that may name its clients; may be repeated
    #[arg(long, value_name = "CIDR", value_parser = network)]
    #[arg(env = "TORTALK_RELAY_TRUSTED_PROXY", hide_env_values = true, value_delimiter = ',')]
    pub(super) trusted_proxy: Vec<IpNet>,
    /// Trusted proxies start each connection with a PROXY protocol header, version 1 or 2
    #[arg(long, value_parser = BoolishValueParser::new())]
    #[arg(env = "TORTALK_RELAY_PROXY_PROTOCOL", hide_env_values = true)]
    proxy_protocol: bool,
    /// Trusted proxies name the client in this header, such as X-Forwarded-For or Forwarded
    #[arg(long, value_name = "NAME")]
    #[arg(env = "TORTALK_RELAY_PROXY_HEADER", hide_env_values = true)]
    proxy_header: Option<HeaderName>,
    /// Announce an onion service that you run yourself; the port defaults to 80
    #[arg(long, value_name = "HOST.onion", value_parser = onion_address)]
    #[arg(env = "MESH_ONION", hide_env_values = true)]
    pub(super) onion_address: Option<Authority>,
    /// A second port, without TLS or per-address limits, to which your own Tor forwards
    #[arg(long, value_name = "IP:PORT")]
    #[arg(env = "TORTALK_RELAY_ONION_LISTEN", hide_env_values = true)]
    pub(super) onion_listen: Option<SocketAddr>,
    /// Answer STUN on this UDP address, such as 0.0.0.0:3478, so that users can get direct links.
    /// A second port lets them see which kind of NAT they have
    #[arg(long, value_name = "IP:PORT")]
    #[arg(env = "TORTALK_RELAY_STUN_LISTEN", hide_env_values = true, value_delimiter = ',')]
    pub(super) stun_listen: Vec<SocketAddr>,
}

impl Options {
    /// Returns the defaults, or the values in the environment.
    pub(super) fn from_environment() -> Result<Self, clap::Error> {
        let matches =
            Self::augment_args(clap::Command::new("run")).try_get_matches_from(["run"])?;
        clap::FromArgMatches::from_arg_matches(&matches)
    }

    /// Returns the limits for at most `connections` connections.
    pub(super) fn bounds(&self, run: &Run, connections: usize) -> Bounds {
        let (limits, per_source) = (&self.limits, run.connections_per_source);
        let per_second = |refill: u32| {
            let burst = refill.saturating_mul(CALL_BURST_SECONDS);
            Rate { burst, refill, per: Duration::from_secs(1) }
        };
        let per_hour = |count| Rate { burst: count, refill: count, per: Duration::from_secs(3600) };
        let or_times = |set: Option<usize>, base: usize, factor| {
            set.unwrap_or_else(|| base.saturating_mul(factor))
        };
        Bounds {
            connections,
            connections_per_source: per_source,
            sync_streams: or_times(limits.sync_streams, connections, SYNC_STREAMS),
            sync_streams_per_source: or_times(
                limits.sync_streams_per_source,
                per_source,
                SYNC_STREAMS,
            ),
            pull_streams: or_times(limits.pull_streams, connections, PULL_STREAMS),
            waiting_bytes: limits.queue_mib * 1024 * 1024,
            calls_per_source: per_second(limits.calls_per_source),
            calls: per_second(limits.calls),
            mailboxes_per_source: per_hour(limits.new_mailboxes_per_source),
            mailboxes: per_hour(limits.new_mailboxes),
            // Peers are compared in canonical form, so `::ffff:192.0.2.1` would never match.
            shared_sources: run.shared_source.iter().map(IpAddr::to_canonical).collect(),
        }
    }

    pub(super) const fn call_bridges(&self) -> BridgeConfig {
        let CallOptions { call_bridges, call_bridges_per_source, call_port } = self.calls;
        BridgeConfig { max: call_bridges, max_per_source: call_bridges_per_source, port: call_port }
    }

    /// Returns the rules of access.
    ///
    /// # Errors
    ///
    /// A line about options that contradict each other.
    pub(super) fn access(&self, run: &Run) -> Result<Access, &'static str> {
        let (access, limits) = (&self.access, &self.limits);
        let forwarding = match (access.proxy_protocol, &access.proxy_header) {
            (true, Some(_)) => return Err("choose either --proxy-protocol or --proxy-header"),
            (true, None) => Forwarding::Protocol,
            (false, Some(name)) => Forwarding::Header(name.clone()),
            (false, None) => Forwarding::None,
        };
        if access.trusted_proxy.is_empty() != (forwarding == Forwarding::None) {
            return Err(
                "--trusted-proxy and one of --proxy-protocol and --proxy-header go together",
            );
        }
        if self.acme.is_on() && run.tls_cert.is_some() {
            return Err("choose either --domain, which obtains a certificate, or --tls-cert");
        }
        if self.acme.is_on() && access.proxy_header.is_some() {
            return Err("--domain cannot work behind a proxy that ends TLS: use --authority");
        }
        let has_tls = run.tls_cert.is_some() || self.acme.is_on();
        let mut shared = access.shared_network.clone();
        match (&access.onion_address, access.onion_listen) {
            (Some(_), _) if run.onion => {
                return Err("choose either --onion or your own onion service (MESH_ONION)");
            }
            (Some(_), None) if has_tls || forwarding == Forwarding::Protocol => {
                return Err("your own onion service (MESH_ONION) needs a plain port: set \
                            --onion-listen, such as 127.0.0.1:8080, and forward to it in torrc");
            }
            // All of Tor's clients come from loopback.
            (Some(_), None) => shared.extend(["127.0.0.1", "::1"].into_iter().flat_map(network)),
            (None, Some(_)) => return Err("--onion-listen needs --onion-address or MESH_ONION"),
            _ => {}
        }
        if access.stun_listen.len() > STUN_PORTS_MAX {
            return Err("--stun-listen takes at most two addresses");
        }
        let port = run.listen.map_or(HTTPS_PORT, |at| at.port());
        let mut own = run.authority.iter().cloned().chain(self.acme.authorities(port));
        if access.moved_to.as_ref().is_some_and(|new| !own.any(|own| own == *new)) {
            return Err("the relay does not serve --moved-to: add it with --domain or --authority");
        }
        let mut operator = Operator::default();
        operator.moved_to = access.moved_to.as_ref().map(address::https_url);
        (operator.contact, operator.terms) = (access.contact.clone(), access.terms.clone());
        let pulls_per_source = run.connections_per_source.saturating_mul(2 * PULL_STREAMS);
        Ok(Access {
            sources: Sources { shared, proxies: access.trusted_proxy.clone(), forwarding },
            registration: access.registration,
            operator,
            pull_streams_per_source: limits.pull_streams_per_source.unwrap_or(pulls_per_source),
            blob_uploads: (limits.blob_uploads, limits.blob_uploads_per_source),
        })
    }
}

fn count() -> RangedU64ValueParser<usize> {
    RangedU64ValueParser::new().range(1..=100_000_000)
}

fn rate() -> RangedU64ValueParser<u32> {
    RangedU64ValueParser::new().range(1..=100_000_000)
}

fn network(text: &str) -> Result<IpNet, &'static str> {
    let text = text.trim();
    let single = || text.parse().map(|address: IpAddr| address.to_canonical().into());
    text.parse()
        .or_else(|_| single())
        .map_err(|_| "expected an address, or a network like 10.0.0.0/8")
}

/// Parses `--shared-source`.
pub(super) fn single_address(text: &str) -> Result<IpAddr, &'static str> {
    text.trim().parse().map_err(|_| "expected an IP address; for a network, use --shared-network")
}

fn operator_text(text: &str) -> Result<String, String> {
    let text = text.trim();
    let expected = || format!("expected one line of at most {OPERATOR_TEXT_BYTES_MAX} bytes");
    Operator::is_valid_text(text).then(|| text.to_owned()).ok_or_else(expected)
}

fn onion_address(text: &str) -> Result<Authority, String> {
    let text = text.trim().trim_start_matches("http://").trim_end_matches('/');
    let text = if text.contains(':') { text.to_owned() } else { format!("{text}:80") };
    let authority = parse_authority(&text).map_err(|error| error.to_string())?;
    let is_onion = matches!(authority.host(), RelayHost::Onion(_));
    is_onion
        .then_some(authority)
        .ok_or_else(|| "expected an address that ends in .onion".to_owned())
}
