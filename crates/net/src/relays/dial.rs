//! Dials relays.

use std::future::Future;
use std::io;
use std::pin::Pin;
use std::sync::Arc;

use tokio::sync::{oneshot, watch};
use tortalk_keys::relay::Authority;
use tortalk_tor::socks::Credentials;

use super::slots::Place;
pub(crate) use crate::egress::Stream;
use crate::egress::{Guard, Guarded, Outlet, Route};

pub(crate) type Dialling<'a> = Pin<Box<dyn Future<Output = io::Result<Stream>> + Send + 'a>>;

pub(crate) type Waiting<'a> = Pin<Box<dyn Future<Output = ()> + Send + 'a>>;

/// Opens connections to relays. The dialled authority is exactly the one for which the relay must
/// prove its key.
pub(crate) trait Dialler: Send + Sync {
    /// Returns true if a connection to `authority` would currently use Tor.
    fn is_through_tor(&self, authority: &Authority) -> bool;

    /// Connects, using these credentials if the route is Tor.
    fn connect<'a>(
        &'a self,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a>;

    /// Subscribes to a counter that increases whenever all Tor connections must restart.
    fn circuits(&self) -> watch::Receiver<u64>;

    /// Waits until Tor starts working, so that blocked connections can be retried.
    fn tor_returns(&self) -> Waiting<'_>;
}

impl Dialler for Arc<Outlet> {
    fn is_through_tor(&self, authority: &Authority) -> bool {
        self.route(authority) == Route::Tor
    }

    fn connect<'a>(
        &'a self,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a> {
        Box::pin(Outlet::connect(self, authority, credentials))
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        Outlet::circuits(self)
    }

    fn tor_returns(&self) -> Waiting<'_> {
        Box::pin(Outlet::tor_returns(self))
    }
}

/// A stream that signals when it is dropped.
pub(super) type Watched = Guarded<Stream, Gone>;

/// A guard that signals on drop, and holds the stream's slot until then.
#[expect(dead_code, reason = "dropping it tells, and frees the place")]
pub(super) struct Gone(oneshot::Sender<()>, Option<Place>);

impl Guard<Stream> for Gone {}

/// Wraps a stream and returns a receiver that fails when the stream is dropped.
pub(super) fn watch_end(stream: Stream, place: Option<Place>) -> (Watched, oneshot::Receiver<()>) {
    let (sender, gone) = oneshot::channel();
    (Watched::new(stream, Gone(sender, place)), gone)
}
