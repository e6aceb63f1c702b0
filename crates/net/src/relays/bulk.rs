//! Opens the connection of one blob transfer, by the same rules as a connection for envelopes.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::Context;
use std::time::Duration;

use tokio::sync::oneshot;
use tonic::transport::Channel;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_rpc::v1::blob_service_client::BlobServiceClient;
use tortalk_tor::socks::Credentials;

use super::RelayContext;
use super::dial::Stream;
use super::isolation::sample_between;
use super::names::{OnionAttempts, RelayNames};
use super::open::{DialParams, MESSAGE_BYTES_MAX, RelayOpenError, Traffic, open_for};
use crate::blobs::BlobError;
use crate::egress::StreamGuard;

/// A connection on which the relay has proved its key. It closes at once when it is dropped, or
/// when the path to the relay changes.
pub(crate) struct BlobConnection {
    pub(crate) client: BlobServiceClient<Channel>,
    /// The time without progress after which a transfer has failed.
    pub(crate) stall: Duration,
    _close_on_drop: oneshot::Sender<()>,
}

/// Ends a stream when a future completes.
pub(super) struct CloseGuard(Option<Pin<Box<dyn Future<Output = ()> + Send>>>);

impl CloseGuard {
    /// Returns a guard that ends its stream when the sender is dropped, the path to the relay
    /// changes, or the user asks for new circuits.
    pub(super) fn new(
        context: &Arc<RelayContext>,
        relay: Authority,
        through_tor: bool,
    ) -> (Self, oneshot::Sender<()>) {
        let (close_on_drop, dropped) = oneshot::channel();
        let closed = wait_for_close(Arc::clone(context), relay, through_tor, dropped);
        (Self(Some(Box::pin(closed))), close_on_drop)
    }
}

impl StreamGuard<Stream> for CloseGuard {
    fn poll_allowed(&mut self, _: &Stream, cx: &mut Context<'_>) -> io::Result<()> {
        if self.0.as_mut().is_some_and(|closed| closed.as_mut().poll(cx).is_pending()) {
            return Ok(());
        }
        self.0 = None;
        Err(io::ErrorKind::ConnectionAborted.into())
    }

    fn is_revoked(&self) -> bool {
        self.0.is_none()
    }
}

/// Connects to a relay and has it prove its key.
pub(crate) async fn connect(
    context: &Arc<RelayContext>,
    relay: &RelayAddress,
) -> Result<BlobConnection, BlobError> {
    let named = relay.authority();
    let through_tor = context.dialler.is_through_tor(&named);
    let opened = tokio::select! {
        biased;
        () = context.dialler.path_changed(&named, through_tor) => Err(RelayOpenError::RouteChanged),
        opened = open_by_any_name(context, relay, through_tor) => opened,
    };
    opened.map_err(|error| match error {
        RelayOpenError::Down(RelayDown::Safety | RelayDown::NotPrivate | RelayDown::OtherKey) => {
            BlobError::NotAllowed
        }
        // The relay is an onion service, and this node does not use Tor.
        RelayOpenError::Down(_) if !through_tor && is_onion(&named) => BlobError::NotAllowed,
        // Before the proof, a protocol error may come from a captive portal.
        _ => BlobError::Temporary,
    })
}

/// Through Tor, prefers the relay's adopted onion service to its host name (TOR-38).
async fn open_by_any_name(
    context: &Arc<RelayContext>,
    relay: &RelayAddress,
    through_tor: bool,
) -> Result<BlobConnection, RelayOpenError> {
    let named = relay.authority();
    let onion = context.tls_policies.onion_of(&named).filter(|_| through_tor);
    let (names, mut attempts) = (RelayNames::new(named.clone(), onion), OnionAttempts::default());
    loop {
        let dialled = names.next(&attempts);
        match open_at(context, relay, &dialled, through_tor).await {
            Err(RelayOpenError::Down(_)) if dialled != named && is_onion(&dialled) => {
                attempts.record(&dialled, false);
            }
            opened => return opened,
        }
    }
}

async fn open_at(
    context: &Arc<RelayContext>,
    relay: &RelayAddress,
    dialled: &Authority,
    through_tor: bool,
) -> Result<BlobConnection, RelayOpenError> {
    let slot = if through_tor { Some(context.slots.acquire().await) } else { None };
    let (named, key) = (relay.authority(), relay.key());
    // req: BLB-24
    let credentials = &Credentials::generate();
    // req: BLB-23
    let to = DialParams { named: &named, dialled, pinned: Some(&key), credentials, through_tor };
    let (guard, close_on_drop) = CloseGuard::new(context, named.clone(), through_tor);
    let channel = open_for(context, &to, slot, Traffic::Blobs(guard)).await?.channel;
    Ok(BlobConnection {
        client: BlobServiceClient::new(channel).max_decoding_message_size(MESSAGE_BYTES_MAX),
        stall: 2 * context.timeouts_for(through_tor).call,
        _close_on_drop: close_on_drop,
    })
}

/// Completes when the connection must close.
fn wait_for_close(
    context: Arc<RelayContext>,
    relay: Authority,
    through_tor: bool,
    dropped: oneshot::Receiver<()>,
) -> impl Future<Output = ()> + Send {
    let mut circuits = context.dialler.circuits();
    circuits.mark_unchanged();
    async move {
        let renewal = async {
            circuits.changed().await.ok()?;
            // Closing all connections at once would show that they belong to one node.
            tokio::time::sleep(sample_between(Duration::ZERO, context.tor_timeouts.renewal)).await;
            Some(())
        };
        // req: BLB-25
        tokio::select! {
            _ = dropped => {}
            () = context.dialler.path_changed(&relay, through_tor) => {}
            Some(()) = renewal, if through_tor => {}
        }
    }
}

fn is_onion(authority: &Authority) -> bool {
    matches!(authority.host(), RelayHost::Onion(_))
}
