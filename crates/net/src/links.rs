//! TCP connections and their link state machines.
//!
//! Each connection is a task that owns one [`tortalk_link::Link`]. Its queue to the engine is
//! bounded in entries and bytes: when the engine is slow, the task stops reading and TCP applies
//! backpressure to the peer. Its command queue is unbounded, so the engine never waits for a peer.
//!
//! Logs identify a peer only by its link id.

mod call_port;
mod connection;
mod file_port;
mod handshake_limiter;
pub mod listener;
pub mod onion;
mod stream;

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Semaphore, mpsc, oneshot, watch};
use tortalk_discovery::interfaces::Usable;
use tortalk_engine::connection::STALL_TIMEOUT;
use tortalk_keys::link_auth::Role;
use tortalk_link::{Acquaintances, LinkSelf, PeerAuth};
use tortalk_mesh::{Audience, LinkId, Transport};
use tortalk_model::InstanceId;
use tortalk_wire::{ByeReason, Frame};

use crate::Phase;
use crate::clock::Clock;
use crate::egress::{Connected, Egress, Lease};
use crate::event::EventSender;
use crate::net_stats::NetStats;
use crate::punch::QuicStream;
pub use call_port::CallPort;
pub use file_port::FilePort;
use handshake_limiter::HandshakeLimiter;

/// The timeout for a direct connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The timeout for a connection through Tor (TOR-21).
const CONNECT_THROUGH_TOR_TIMEOUT: Duration = Duration::from_secs(125);
/// Maximum bytes from all links that the engine has not yet processed.
pub(crate) const WAITING_BYTES_MAX: usize = 16 * 1024 * 1024;

/// State shared by all connections of a node.
pub struct Links {
    me: Mutex<LinkSelf>,
    /// The peers that may recognise us and that we recognise.
    acquaintances: Mutex<Arc<Acquaintances>>,
    /// True once connections are accepted, which waits until contacts can recognise us.
    accepting: watch::Sender<bool>,
    clock: Clock,
    to_engine: EventSender,
    /// Permits for bytes queued for the engine.
    queue_permits: Arc<Semaphore>,
    next: AtomicU64,
    phase: watch::Receiver<Phase>,
    egress: Arc<Egress>,
    guard: HandshakeLimiter,
    /// A peer that reads nothing for this long is considered dead.
    stall_max: Duration,
    net_stats: NetStats,
    /// True if links over Tor are kept only while they are in use.
    save_data: watch::Sender<bool>,
    /// True while pool links are accepted.
    serves_pool: AtomicBool,
    /// Cloned by every connection. The channel closes when all have ended.
    alive: Mutex<Option<mpsc::Sender<()>>>,
}

/// A command from the engine to a connection.
#[derive(Debug)]
pub enum LinkCommand {
    /// Accept the authenticated peer.
    Admit,
    /// Send these frames.
    Send(Vec<Frame>),
    /// Send a `Bye` with this reason, flush and close.
    Close(ByeReason),
    /// Close without sending anything more.
    Drop,
    /// Exchange the frames of file transfers through this port.
    Files(FilePort),
    /// Hand the joins and packets of calls to this port.
    Calls(CallPort),
    /// Send a join or a packet of a call, unless the link is congested.
    SendCall(Vec<u8>),
}

/// The engine's command channel to a connection. Dropping it closes the link.
pub type LinkCommandSender = mpsc::UnboundedSender<LinkCommand>;

/// The reason a dial produced no link.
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
    /// Returns the shared state and a receiver that closes when the last connection has ended.
    pub fn new(
        me: LinkSelf,
        clock: Clock,
        to_engine: EventSender,
        phase: watch::Receiver<Phase>,
        outlet: Arc<Egress>,
    ) -> (Arc<Self>, mpsc::Receiver<()>) {
        let (alive, gone) = mpsc::channel(1);
        let links = Self {
            me: Mutex::new(me),
            acquaintances: Mutex::default(),
            accepting: watch::channel(false).0,
            clock,
            to_engine,
            queue_permits: Arc::new(Semaphore::new(WAITING_BYTES_MAX)),
            next: AtomicU64::new(0),
            phase,
            egress: outlet,
            guard: HandshakeLimiter::default(),
            stall_max: STALL_TIMEOUT,
            save_data: watch::channel(false).0,
            serves_pool: AtomicBool::new(false),
            net_stats: NetStats::default(),
            alive: Mutex::new(Some(alive)),
        };
        (Arc::new(links), gone)
    }

    /// Returns our credentials for a new link.
    fn me(&self) -> LinkSelf {
        self.me.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns our identity and the instance id for new links.
    pub fn own_ids(&self) -> (tortalk_model::IdentityKey, InstanceId) {
        let me = self.me();
        (me.identity.public(), me.instance_id)
    }

    /// Sets the instance id for new links.
    pub fn set_instance_id(&self, instance_id: InstanceId) {
        self.me.lock().unwrap_or_else(PoisonError::into_inner).instance_id = instance_id;
    }

    fn acquaintances(&self) -> Arc<Acquaintances> {
        Arc::clone(&self.acquaintances.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Sets the peers that may recognise us, and that we recognise, on new links.
    pub fn set_acquaintances(&self, acquaintances: Arc<Acquaintances>) {
        *self.acquaintances.lock().unwrap_or_else(PoisonError::into_inner) = acquaintances;
    }

    /// Sets if links over Tor are kept only while they are in use. Our onion service is then
    /// withdrawn, so contacts need a relay to reach this node.
    pub fn set_save_data(&self, save_data: bool) {
        self.save_data.send_if_modified(|known| core::mem::replace(known, save_data) != save_data);
    }

    /// Subscribes to the value of [`Links::set_save_data`].
    pub(crate) fn save_data(&self) -> watch::Receiver<bool> {
        self.save_data.subscribe()
    }

    /// Starts or stops accepting pool links from the local network.
    pub fn serve_pool(&self, is_served: bool) {
        self.serves_pool.store(is_served, Ordering::Relaxed);
    }

    /// Dials a pool link, if the address is on a local network that Safety allows.
    // req: WRP-12
    pub async fn dial_pool(self: Arc<Self>, address: SocketAddr) {
        if !self.egress.is_local_address(&address) {
            return;
        }
        let connecting = tokio::time::timeout(CONNECT_TIMEOUT, self.egress.connect_link(address));
        let connected = tokio::select! {
            connected = connecting => connected,
            () = self.stopping() => return,
        };
        // Without a lease, Safety has come on meanwhile and has chosen Tor.
        if let Ok(Ok(connected @ Connected { lease: Some(_), .. })) = connected {
            connection::initiate_pool(&self, connected.into(), address);
        }
    }

    /// Starts accepting connections.
    pub fn start_accepting(&self) {
        self.accepting.send_replace(true);
    }

    /// Waits until connections are accepted.
    async fn wait_until_accepting(&self) {
        let mut answers = self.accepting.subscribe();
        let _begun = answers.wait_for(|&answers| answers).await.expect("we have the sender");
    }

    /// Connects to a user-supplied address and authenticates.
    ///
    /// Returns when the link is up or has failed. Dropping the future does not cancel the attempt.
    pub async fn dial(self: &Arc<Self>, address: SocketAddr) -> Result<PeerAuth, DialError> {
        self.dial_for(address, Audience::Anyone).await
    }

    /// Dials, revealing our identity only to `audience`.
    pub async fn dial_for(
        self: &Arc<Self>,
        address: SocketAddr,
        audience: Audience,
    ) -> Result<PeerAuth, DialError> {
        let dialled = self.try_to_dial(address, audience).await;
        self.net_stats.record_dial(address, &dialled);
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
            let patience = match links.egress.needs_tor(&address) {
                true => CONNECT_THROUGH_TOR_TIMEOUT,
                false => CONNECT_TIMEOUT,
            };
            let connecting = tokio::time::timeout(patience, links.egress.connect_link(address));
            let connected = tokio::select! {
                connected = connecting => connected,
                () = links.stopping() => return,
            };
            let not_reached = match connected {
                Ok(Ok(connected)) => {
                    let way = Transport::Address(address);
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

    /// Returns the network statistics.
    pub const fn net_stats(&self) -> &NetStats {
        &self.net_stats
    }

    /// Returns the sender through which links report to the engine.
    pub fn event_sender(&self) -> EventSender {
        self.to_engine.clone()
    }

    /// Returns the egress point for connections.
    pub const fn egress(&self) -> &Arc<Egress> {
        &self.egress
    }

    pub(crate) const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Waits until a local address disappears. Stays pending if no monitored interface has the
    /// address.
    async fn address_removed(&self, ip: IpAddr) {
        if let Some(mut interfaces) = self.egress.usable() {
            let is_there = |all: &Usable| all.iter().any(|interface| interface.ip == ip);
            let was_there = interfaces.wait_for(is_there).await.is_ok();
            if was_there && interfaces.wait_for(|all| !is_there(all)).await.is_ok() {
                return;
            }
        }
        std::future::pending().await
    }

    /// Waits until shutdown begins.
    pub async fn stopping(&self) {
        let mut phase = self.phase.clone();
        // The sender is dropped only with the node.
        let _over = phase.wait_for(|&phase| phase >= Phase::Stopping).await;
    }

    /// Prevents new connections.
    pub fn close(&self) {
        self.alive.lock().unwrap_or_else(PoisonError::into_inner).take();
    }

    /// Runs a link on a punched path. The offerer is the initiator.
    pub(crate) fn start_punched(self: &Arc<Self>, stream: QuicStream, lease: Lease, role: Role) {
        let way = Transport::Punched(stream.peer());
        let connected =
            stream::LeasedStream { stream: stream::LinkStream::Quic(stream), lease: Some(lease) };
        match role {
            Role::Initiator => {
                connection::initiate(self, connected, way, Audience::Anyone, oneshot::channel().0)
            }
            Role::Responder => connection::respond(self, connected, way, None),
        }
    }

    pub(crate) async fn send_to_engine(&self, input: tortalk_mesh::Input) {
        let _stopped = self.to_engine.send(crate::event::NetEvent::Mesh(input)).await;
    }

    /// Returns a value whose drop the node's shutdown waits for, unless that has begun.
    pub(crate) fn token(&self) -> Option<mpsc::Sender<()>> {
        self.alive.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn next_id(&self) -> LinkId {
        LinkId(self.next.fetch_add(1, Ordering::Relaxed) + 1)
    }
}

#[cfg(test)]
pub(crate) mod tests;
