//! Connecting with relays.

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

/// Connects with a relay. What is dialled is exactly what the relay has to prove
/// its key for.
pub(crate) trait Dialler: Send + Sync {
    /// Whether a connection there would go through Tor as things stand.
    fn is_through_tor(&self, authority: &Authority) -> bool;

    /// Connects, through Tor with these credentials.
    fn connect<'a>(
        &'a self,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a>;

    /// Rises each time that every connection through Tor is to begin anew.
    fn circuits(&self) -> watch::Receiver<u64>;

    /// Ends when Tor has begun to work: what it kept waiting is worth a try.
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

/// A stream whose end is noticed: when whoever holds it lets go of it.
pub(super) type Watched = Guarded<Stream, Gone>;

/// Tells by its own end, and holds the stream's place until then.
#[expect(dead_code, reason = "dropping it tells, and frees the place")]
pub(super) struct Gone(oneshot::Sender<()>, Option<Place>);

impl Guard<Stream> for Gone {}

/// The stream, and what ends with an error when it is gone.
pub(super) fn watch_end(stream: Stream, place: Option<Place>) -> (Watched, oneshot::Receiver<()>) {
    let (sender, gone) = oneshot::channel();
    (Watched::new(stream, Gone(sender, place)), gone)
}
