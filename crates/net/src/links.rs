//! TCP connections and the link machines on them.
//!
//! Each connection is one task that owns one [`tortalk_link::Link`]. Towards the
//! engine it is bounded in entries and in bytes: when the engine is slow the
//! task stops reading, and the peer's TCP waits. From the engine it takes orders
//! at any time, so the engine never waits for a peer.
//!
//! Whatever is said here about a peer in a log is the number of its link.

mod connection;
mod guard;
pub mod listener;
pub mod onion;

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Semaphore, mpsc, oneshot, watch};
use tortalk_discovery::interfaces::Usable;
use tortalk_engine::connection::STALL_TIMEOUT;
use tortalk_link::{Acquaintances, LinkSelf, PeerAuth};
use tortalk_mesh::{Audience, LinkId, Way};
use tortalk_model::InstanceId;
use tortalk_wire::{ByeReason, Frame};

use crate::Phase;
use crate::clock::Clock;
use crate::egress::Outlet;
use crate::event::EventSender;
use crate::net_stats::Observed;
use guard::Guard;

/// A connection comes about within this time, or not at all.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The same through Tor (TOR-21).
const CONNECT_THROUGH_TOR_TIMEOUT: Duration = Duration::from_secs(125);
/// Bytes from all links together that the engine has not dealt with.
pub(crate) const WAITING_BYTES_MAX: usize = 16 * 1024 * 1024;

/// What all connections of one node share.
pub struct Links {
    me: Mutex<LinkSelf>,
    /// Who may recognise us, and whom we recognise.
    acquaintances: Mutex<Arc<Acquaintances>>,
    /// Whether connections are taken: not before contacts can recognise us.
    answers: watch::Sender<bool>,
    clock: Clock,
    to_engine: EventSender,
    /// Room for bytes that wait for the engine.
    room: Arc<Semaphore>,
    next: AtomicU64,
    phase: watch::Receiver<Phase>,
    outlet: Arc<Outlet>,
    guard: Guard,
    /// A peer that takes nothing for so long is gone.
    stall_max: Duration,
    observed: Observed,
    /// Held by every connection; all are gone when the last clone is.
    alive: Mutex<Option<mpsc::Sender<()>>>,
}

/// What the engine tells a connection.
#[derive(Debug)]
pub enum LinkOrder {
    /// Accept the authenticated peer.
    Admit,
    /// Send these frames.
    Send(Vec<Frame>),
    /// Send a `Bye` with this reason, flush and close.
    Close(ByeReason),
    /// Close without sending anything more.
    Drop,
}

/// The engine's end of a connection. Dropping it closes the link.
pub type Orders = mpsc::UnboundedSender<LinkOrder>;

/// Why a dial did not end in a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DialError {
    /// The connection could not be established.
    #[error(
        "cannot connect ({0}): check that the other node is running, and check its address and port"
    )]
    NotReached(io::ErrorKind),
    /// The peer closed the connection or did not authenticate in time.
    #[error("the peer rejected this node: ask them to add you or to become visible")]
    TurnedAway,
    /// The peer did not show that it is a contact.
    #[error(
        "the peer did not identify itself as a contact: a node that is visible only to contacts \
         does not identify itself to others"
    )]
    Unrecognised,
    /// The peers share no protocol version.
    #[error("the peer uses an incompatible protocol version: update the older of the two programs")]
    Version,
    /// The address leads to this node.
    #[error("this is your own node: give the address of another one")]
    Yourself,
    /// The peer does not speak the link protocol.
    #[error("the peer is not a torTalk node: check the port")]
    NotANode,
    /// The address needs Tor, which is not available.
    #[error(
        "Safety is on and Tor is not ready yet: nothing outside the local network is reachable"
    )]
    NoTor,
    /// This node is shutting down.
    #[error("this node is shutting down: restart it")]
    Stopping,
}

impl Links {
    /// Returns the links and what says that the last of them is gone.
    pub fn new(
        me: LinkSelf,
        clock: Clock,
        to_engine: EventSender,
        phase: watch::Receiver<Phase>,
        outlet: Arc<Outlet>,
    ) -> (Arc<Self>, mpsc::Receiver<()>) {
        let (alive, gone) = mpsc::channel(1);
        let links = Self {
            me: Mutex::new(me),
            acquaintances: Mutex::default(),
            answers: watch::channel(false).0,
            clock,
            to_engine,
            room: Arc::new(Semaphore::new(WAITING_BYTES_MAX)),
            next: AtomicU64::new(0),
            phase,
            outlet,
            guard: Guard::default(),
            stall_max: STALL_TIMEOUT,
            observed: Observed::default(),
            alive: Mutex::new(Some(alive)),
        };
        (Arc::new(links), gone)
    }

    /// Who we are on a link that begins now.
    fn me(&self) -> LinkSelf {
        self.me.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// What this node is called on links that begin from now on.
    pub fn rename(&self, instance_id: InstanceId) {
        self.me.lock().unwrap_or_else(PoisonError::into_inner).instance_id = instance_id;
    }

    fn acquaintances(&self) -> Arc<Acquaintances> {
        Arc::clone(&self.acquaintances.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Who may recognise us on links that begin from now on, and whom we recognise.
    pub fn get_acquainted(&self, acquaintances: Arc<Acquaintances>) {
        *self.acquaintances.lock().unwrap_or_else(PoisonError::into_inner) = acquaintances;
    }

    /// Takes connections from now on.
    pub fn begin_to_answer(&self) {
        self.answers.send_replace(true);
    }

    /// Returns when connections are taken.
    async fn answering(&self) {
        let mut answers = self.answers.subscribe();
        let _begun = answers.wait_for(|&answers| answers).await.expect("we have the sender");
    }

    /// Connects to an address that the user has given, and authenticates.
    ///
    /// Returns when the link is up or will never be. Dropping the future does
    /// not end the attempt.
    pub async fn dial(self: &Arc<Self>, address: SocketAddr) -> Result<PeerAuth, DialError> {
        self.dial_for(address, Audience::Anyone).await
    }

    /// The same where only some may learn that it is us.
    pub async fn dial_for(
        self: &Arc<Self>,
        address: SocketAddr,
        audience: Audience,
    ) -> Result<PeerAuth, DialError> {
        let dialled = self.try_to_dial(address, audience).await;
        self.observed.dialled(address, &dialled);
        dialled
    }

    async fn try_to_dial(
        self: &Arc<Self>,
        address: SocketAddr,
        audience: Audience,
    ) -> Result<PeerAuth, DialError> {
        let (up, answered) = oneshot::channel();
        let links = Arc::clone(self);
        tokio::spawn(async move {
            let patience = match links.outlet.is_far(&address) {
                true => CONNECT_THROUGH_TOR_TIMEOUT,
                false => CONNECT_TIMEOUT,
            };
            let connecting = tokio::time::timeout(patience, links.outlet.connect_link(address));
            let connected = tokio::select! {
                connected = connecting => connected,
                () = links.stopping() => return,
            };
            let not_reached = match connected {
                Ok(Ok(connected)) => {
                    let way = Way::Address(address);
                    return connection::initiate(&links, connected, way, audience, up);
                }
                Ok(Err(error)) => error.kind(),
                Err(_) => io::ErrorKind::TimedOut,
            };
            let error = match not_reached {
                io::ErrorKind::Unsupported => DialError::NoTor,
                kind => DialError::NotReached(kind),
            };
            let _gave_up = up.send(Err(error));
        });
        answered.await.unwrap_or(Err(DialError::Stopping))
    }

    /// What was noticed of the network.
    pub const fn observed(&self) -> &Observed {
        &self.observed
    }

    /// Where connections leave from.
    pub const fn outlet(&self) -> &Arc<Outlet> {
        &self.outlet
    }

    pub(crate) const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Ready when an address of ours has gone. It never is for one that no interface has
    /// which is followed.
    async fn gone(&self, ip: IpAddr) {
        if let Some(mut interfaces) = self.outlet.usable() {
            let is_there = |all: &Usable| all.iter().any(|interface| interface.ip == ip);
            let was_there = interfaces.wait_for(is_there).await.is_ok();
            if was_there && interfaces.wait_for(|all| !is_there(all)).await.is_ok() {
                return;
            }
        }
        std::future::pending().await
    }

    /// Waits until the node begins to end.
    pub async fn stopping(&self) {
        let mut phase = self.phase.clone();
        // The sender is gone only when the node is.
        let _over = phase.wait_for(|&phase| phase >= Phase::Stopping).await;
    }

    /// No connection begins from here on.
    pub fn close(&self) {
        self.alive.lock().unwrap_or_else(PoisonError::into_inner).take();
    }

    fn token(&self) -> Option<mpsc::Sender<()>> {
        self.alive.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn next_id(&self) -> LinkId {
        LinkId(self.next.fetch_add(1, Ordering::Relaxed) + 1)
    }
}

#[cfg(test)]
pub(crate) mod tests;
