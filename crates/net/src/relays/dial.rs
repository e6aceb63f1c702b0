//! Dials relays.

use std::future::Future;
use std::io;
use std::pin::Pin;
use std::sync::Arc;

use tokio::sync::{oneshot, watch};
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_tor::socks::Credentials;

use super::is_loopback;
use super::slots::TorSlot;
pub(crate) use crate::egress::Stream;
use crate::egress::{Egress, Guarded, Portal, Route, StreamGuard};

pub(crate) type Dialling<'a> = Pin<Box<dyn Future<Output = io::Result<Stream>> + Send + 'a>>;

pub(crate) type Waiting<'a> = Pin<Box<dyn Future<Output = ()> + Send + 'a>>;

pub(crate) type Probing<'a> = Pin<Box<dyn Future<Output = Option<Portal>> + Send + 'a>>;

/// Opens connections to relays. The dialled authority is exactly the one for which the relay must
/// prove its key.
pub(crate) trait Dialler: Send + Sync {
    /// Returns true if a connection to `authority` would currently use Tor.
    fn is_through_tor(&self, authority: &Authority) -> bool;

    /// Connects to `relay` at `authority`, using these credentials if the route is Tor.
    fn connect<'a>(
        &'a self,
        relay: &'a Authority,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a>;

    /// Subscribes to a counter that increases whenever all Tor connections must restart.
    fn circuits(&self) -> watch::Receiver<u64>;

    /// Waits until Tor starts working, so that blocked connections can be retried.
    fn tor_recovered(&self) -> Waiting<'_>;

    /// Waits until connections to `relay` take a different path than they do now, which is through
    /// Tor if `through_tor` is true.
    fn path_changed<'a>(&'a self, _relay: &'a Authority, _through_tor: bool) -> Waiting<'a> {
        Box::pin(std::future::pending())
    }

    /// Looks for a captive portal on the direct path to `relay`.
    fn find_portal<'a>(&'a self, _relay: &'a Authority) -> Probing<'a> {
        Box::pin(std::future::ready(None))
    }
}

impl Dialler for Arc<Egress> {
    fn is_through_tor(&self, authority: &Authority) -> bool {
        self.route(authority) == Route::Tor
    }

    fn connect<'a>(
        &'a self,
        relay: &'a Authority,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a> {
        Box::pin(Egress::connect(self, relay, authority, credentials))
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        Egress::circuits(self)
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        Box::pin(Egress::tor_recovered(self))
    }

    fn find_portal<'a>(&'a self, relay: &'a Authority) -> Probing<'a> {
        Box::pin(Egress::find_portal(self, relay))
    }

    fn path_changed<'a>(&'a self, relay: &'a Authority, through_tor: bool) -> Waiting<'a> {
        let mut network = self.network_changes();
        let is_remote = !matches!(relay.host(), RelayHost::Name(name) if is_loopback(name));
        Box::pin(async move {
            tokio::select! {
                () = self.route_changed(relay, through_tor) => {}
                // req: TOR-69
                Ok(()) = network.changed(), if is_remote => {}
            }
        })
    }
}

/// A stream that signals when it is dropped.
pub(super) type DropNotifyingStream = Guarded<Stream, DropSignal>;

/// A guard that signals on drop, and holds the stream's slot until then.
#[expect(dead_code, reason = "dropping it tells, and frees the place")]
pub(super) struct DropSignal(oneshot::Sender<()>, Option<TorSlot>);

impl StreamGuard<Stream> for DropSignal {}

/// Wraps a stream and returns a receiver that fails when the stream is dropped.
pub(super) fn watch_end(
    stream: Stream,
    place: Option<TorSlot>,
) -> (DropNotifyingStream, oneshot::Receiver<()>) {
    let (sender, gone) = oneshot::channel();
    (DropNotifyingStream::new(stream, DropSignal(sender, place)), gone)
}
