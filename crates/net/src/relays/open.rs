//! Opens a connection and has the relay prove its key.

use std::io;
use std::net::Ipv6Addr;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use hyper_util::rt::TokioIo;
use tokio::sync::oneshot;
use tokio::time::timeout;
use tonic::transport::{Channel, Endpoint, Uri};
use tortalk_api::protocol::Unreached;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::RelayKey;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{Handshake, Status, VerifiedRelay, code, explain};
use tortalk_rpc::admission::{Operator, RefusalReason, tls_proof};
use tortalk_rpc::blobs::BLOB_WINDOW_BYTES;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_tor::socks::Credentials;

use super::admission::Admission;
use super::bulk::CloseGuard;
use super::dial::{DropNotifyingStream, Stream, watch_end};
use super::error::is_io_error;
use super::reasons;
use super::slots::TorSlot;
use super::tls::Untrusted;
use super::tls_policy::TlsMode;
use super::{RelayContext, Timeouts};
use crate::egress::{Guarded, is_private_host};

/// The maximum size of a relay's message.
pub(super) const MESSAGE_BYTES_MAX: usize = 128 * 1024;
/// The HTTP/2 flow control window per call.
const STREAM_WINDOW_BYTES: u32 = 256 * 1024;
/// The flow control window per connection, large enough that unread calls do not block the others.
const CONNECTION_WINDOW_BYTES: u32 = 16 * STREAM_WINDOW_BYTES;
/// The maximum size of a response's headers.
const HEADER_BYTES_MAX: u32 = 8 * 1024;
/// A secondary connection is pinged this many times less often.
const SECONDARY_PING_FACTOR: u32 = 4;
/// The maximum backoff while Tor is unavailable, since such attempts never leave this host.
const BACKOFF_WITHOUT_TOR_MAX: Duration = Duration::from_secs(60);

/// An authenticated connection, ready for calls other than `GetInfo`.
pub(super) struct RelayChannel {
    pub(super) channel: Channel,
    pub(super) relay: VerifiedRelay,
    /// Resolves when the connection closes.
    pub(super) gone: oneshot::Receiver<()>,
    pub(super) admission: Admission,
}

/// The purpose of a connection.
pub(super) enum Traffic {
    Envelopes,
    /// Envelopes, beside a connection that shows sooner if the relay is lost.
    Secondary,
    /// One blob transfer, which this guard can end.
    Blobs(CloseGuard),
    /// One call bridge, and the port that replaces that of a host name (BRG-14).
    Call(CloseGuard, Option<u16>),
}

/// The parameters of a connection attempt.
pub(super) struct DialParams<'a> {
    /// The relay's address in cards and settings.
    pub(super) named: &'a Authority,
    /// The address to dial: the same, or its onion service.
    pub(super) dialled: &'a Authority,
    /// The key it must prove; `None` to trust on first use.
    pub(super) pinned: Option<&'a RelayKey>,
    pub(super) credentials: &'a Credentials,
    pub(super) through_tor: bool,
}

impl DialParams<'_> {
    /// Returns the reason to show for a failed dial. Whatever Tor reports for a private address,
    /// the cause is that no exit leads there.
    fn explain(&self, reason: Unreached) -> Unreached {
        let is_private = self.through_tor && is_private_host(self.dialled);
        if is_private { Unreached::PrivateAddress } else { reason }
    }
}

/// The reason a connection attempt failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RelayOpenError {
    Down(RelayDown),
    /// The route changed between direct and Tor during the attempt.
    RouteChanged,
}

impl From<RelayDown> for RelayOpenError {
    fn from(why: RelayDown) -> Self {
        Self::Down(why)
    }
}

impl RelayOpenError {
    /// Caps a sampled backoff according to the failure.
    pub(super) fn cap_backoff(self, wait: Duration) -> Duration {
        match self {
            Self::Down(RelayDown::NoTor) => wait.min(BACKOFF_WITHOUT_TOR_MAX),
            Self::Down(_) => wait,
            Self::RouteChanged => Duration::ZERO,
        }
    }
}

/// Connects and has the relay prove its key. The slot, if any, is held until the stream is closed,
/// which is later than its last use.
pub(super) async fn open(
    common: &RelayContext,
    to: &DialParams<'_>,
    place: Option<TorSlot>,
) -> Result<RelayChannel, RelayOpenError> {
    open_for(common, to, place, Traffic::Envelopes).await
}

/// Like [`open`], for any traffic.
pub(super) async fn open_for(
    common: &RelayContext,
    to: &DialParams<'_>,
    place: Option<TorSlot>,
    traffic: Traffic,
) -> Result<RelayChannel, RelayOpenError> {
    let times = common.timeouts_for(to.through_tor);
    let way = common.tls_policies.mode_for(to.dialled, to.through_tor).inspect_err(|_| {
        common.failure_reasons.record(to.named, to.explain(Unreached::InTheClear));
    })?;
    let port = if let Traffic::Call(_, port) = traffic { port } else { None };
    let connecting = timeout(times.connect, connect(common, to, way, port));
    let (stream, untrusted) = connecting.await.map_err(|_| {
        common.failure_reasons.record(to.named, to.explain(Unreached::TimedOut));
        RelayDown::Unreachable
    })??;
    let (stream, endpoint) = match traffic {
        Traffic::Envelopes => (stream, envelope_endpoint(times, endpoint(to.dialled, way)?)),
        Traffic::Secondary => {
            let ping_every = times.ping_every * SECONDARY_PING_FACTOR;
            let times = Timeouts { ping_every, ..*times };
            (stream, envelope_endpoint(&times, endpoint(to.dialled, way)?))
        }
        // There are no pings, because they could wait behind a whole window on a slow path.
        Traffic::Blobs(guard) => {
            let endpoint = endpoint(to.dialled, way)?
                .initial_stream_window_size(BLOB_WINDOW_BYTES)
                .initial_connection_window_size(BLOB_WINDOW_BYTES);
            (Box::new(Guarded::new(stream, guard)) as Stream, endpoint)
        }
        Traffic::Call(guard, _) => {
            let endpoint = envelope_endpoint(times, endpoint(to.dialled, way)?);
            (Box::new(Guarded::new(stream, guard)) as Stream, endpoint)
        }
    };
    let (stream, gone) = watch_end(stream, place);
    let proved = async {
        let channel = channel(times, &endpoint, stream).await?;
        let relay = timeout(times.proof, prove(common, channel.clone(), to, untrusted.as_ref()))
            .await
            .map_err(|_| RelayDown::Unreachable)??;
        Ok((channel, relay))
    };
    // Nothing that was said under an untrusted certificate counts as the relay's answer.
    let (channel, relay) = proved.await.map_err(|why| {
        untrusted.as_ref().map_or(why, |tls| tls_failure(common, to, way, &tls.error))
    })?;
    common.portals.clear(to.named);
    let admission = Admission {
        all: std::sync::Arc::clone(&common.admissions),
        relay: to.named.clone(),
        settings_file: common.settings_file.clone(),
    };
    Ok(RelayChannel { channel, relay, gone, admission })
}

async fn connect(
    common: &RelayContext,
    to: &DialParams<'_>,
    way: TlsMode,
    port: Option<u16>,
) -> Result<(Stream, Option<Untrusted>), RelayOpenError> {
    let is_as_before = || common.dialler.is_through_tor(to.named) == to.through_tor;
    if !is_as_before() {
        return Err(RelayOpenError::RouteChanged);
    }
    let port = port.filter(|_| matches!(to.dialled.host(), RelayHost::Name(_)));
    let at_port = port.and_then(|port| Authority::new(to.dialled.host().clone(), port).ok());
    let authority = at_port.as_ref().unwrap_or(to.dialled);
    let dialled = common.dialler.connect(to.named, authority, to.credentials).await;
    let stream = dialled.map_err(|error| {
        tracing::debug!(kind = %error.kind(), "a relay is unreachable");
        common.failure_reasons.record(to.named, to.explain(reasons::from_dial_error(&error)));
        reasons::down(&error)
    })?;
    common.failure_reasons.forget(to.named);
    // Check again before sending anything, because the route determines what may be revealed.
    if !is_as_before() {
        return Err(RelayOpenError::RouteChanged);
    }
    let host = match authority.host() {
        RelayHost::Name(name) => name.as_str(),
        // An onion service needs no certificate, since its name is its key.
        RelayHost::Onion(_) => return Ok((stream, None)),
    };
    let secured = match way {
        TlsMode::Plain => return Ok((stream, None)),
        TlsMode::Unverified => common.tls.unverified(host, stream).await.map(|tls| (tls, None)),
        _ if to.pinned.is_some() => common.tls.provisional(host, stream).await,
        TlsMode::Verified | TlsMode::Enforced => {
            common.tls.verified(host, stream).await.map(|tls| (tls, None))
        }
    };
    secured.map_err(|error| tls_failure(common, to, way, &error).into())
}

fn tls_failure(
    common: &RelayContext,
    to: &DialParams<'_>,
    way: TlsMode,
    error: &io::Error,
) -> RelayDown {
    let Some(cause) = reasons::from_tls_error(error) else { return RelayDown::Unreachable };
    tracing::info!("a relay has no TLS, or no valid certificate for its name");
    common.failure_reasons.record(to.named, cause);
    if way == TlsMode::Enforced { RelayDown::Safety } else { RelayDown::NotPrivate }
}

/// Runs HTTP/2 on a single stream and never reconnects. When the stream ends all calls fail, so
/// nothing is ever sent to a relay that has not proved its key.
// req: RLY-08
async fn channel(
    times: &Timeouts,
    endpoint: &Endpoint,
    stream: DropNotifyingStream,
) -> Result<Channel, RelayDown> {
    let only = Mutex::new(Some(stream));
    let connector = tower::service_fn(move |_: Uri| {
        let stream = only.lock().unwrap_or_else(PoisonError::into_inner).take();
        let stream = stream.map(TokioIo::new);
        async move { stream.ok_or_else(|| io::Error::from(io::ErrorKind::NotConnected)) }
    });
    let connecting = timeout(times.connect, endpoint.connect_with_connector(connector));
    match connecting.await {
        Ok(Ok(channel)) => Ok(channel),
        _ => Err(RelayDown::Unreachable),
    }
}

fn endpoint(authority: &Authority, way: TlsMode) -> Result<Endpoint, RelayDown> {
    let is_secured = way != TlsMode::Plain && matches!(authority.host(), RelayHost::Name(_));
    // The endpoint uses `http`, because tonic would add its own TLS for `https`.
    Ok(Endpoint::from(uri("http", authority)?)
        .origin(uri(if is_secured { "https" } else { "http" }, authority)?)
        .http2_max_header_list_size(HEADER_BYTES_MAX))
}

fn envelope_endpoint(times: &Timeouts, endpoint: Endpoint) -> Endpoint {
    endpoint
        .initial_stream_window_size(STREAM_WINDOW_BYTES)
        .initial_connection_window_size(CONNECTION_WINDOW_BYTES)
        .http2_keep_alive_interval(times.ping_every)
        .keep_alive_timeout(times.ping)
        .keep_alive_while_idle(true)
}

fn uri(scheme: &str, authority: &Authority) -> Result<Uri, RelayDown> {
    let port = authority.port();
    let text = match authority.host() {
        RelayHost::Name(name) if name.parse::<Ipv6Addr>().is_ok() => format!("[{name}]:{port}"),
        RelayHost::Name(name) => format!("{name}:{port}"),
        // Use a placeholder. The service behind the onion address does not need its name.
        RelayHost::Onion(_) => format!("relay.onion:{port}"),
    };
    let uri = Uri::builder().scheme(scheme).authority(text).path_and_query("/").build();
    uri.map_err(|_| RelayDown::Unreachable)
}

async fn prove(
    common: &RelayContext,
    channel: Channel,
    to: &DialParams<'_>,
    untrusted: Option<&Untrusted>,
) -> Result<VerifiedRelay, RelayDown> {
    let handshake = Handshake::new(to.dialled.clone(), to.pinned.copied(), &mut OsEntropy);
    let mut client = RelayServiceClient::new(channel).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let answer = client.get_info(handshake.request()).await.map_err(|status| {
        let is_limit =
            |reason: &_| matches!(reason, Unreached::AddressLimit | Unreached::Overloaded);
        if let Some(reason) = RefusalReason::of(&status).and_then(explain).filter(is_limit) {
            common.failure_reasons.record(to.named, reason);
        }
        let code = if is_io_error(&status) { code::UNAVAILABLE } else { status.code() as u8 };
        Status::new(code, None).failure_before_proof()
    })?;
    let proof = tls_proof(answer.metadata());
    // req: RLY-68, RLY-95
    if !untrusted.is_none_or(|tls| handshake.vouches_for(&tls.certificate, proof)) {
        return Err(RelayDown::NotPrivate);
    }
    let operator = Operator::read(answer.metadata());
    let relay = handshake.verify(answer.into_inner(), operator)?;
    common.admissions.record_operator(to.named, relay.operator.clone());
    Ok(relay)
}
