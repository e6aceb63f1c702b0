//! The relay client: executes the state machine's relay actions (`tortalk_mesh::relay_io`).
//!
//! Each requested relay has one task from `Connect` to `Disconnect`. The task connects, verifies
//! the relay's key (RLY-08), transfers data and reconnects after a failure. The state machine alone
//! decides what is sent to which relay, and `tortalk_relay_client` speaks the protocol.
//!
//! ```text
//! engine ─ RelayAction ─► Relays ─ RelayCommand ─► supervisor ─► connection ─► calls
//! engine ◄─ RelayReport ───────────────────────────────┴─────────────┴──────────────┘
//! ```
//!
//! A relay has several connections, which the state machine sees as one: up to three without Tor
//! (`direct`), and one for each mailbox and purpose through Tor (`isolation`).
//!
//! Both directions are bounded. Reports are limited in number and bytes, so a slow store applies
//! backpressure to the relay. The state machine keeps at most one window of actions outstanding. If
//! a relay falls further behind, the task reconnects, because a dropped action would never be
//! answered.
//!
//! A report carries the numbers of its task and connection, and a command carries the number of the
//! connection that the state machine last saw. Both sides drop stale messages.
//!
//! Logs identify a relay only by its task number.

mod admission;
pub(crate) mod bulk;
mod call_bridges;
mod calls;
mod connection;
mod dial;
mod direct;
mod errands;
mod error;
mod isolation;
mod names;
mod open;
mod own;
pub(crate) mod pin;
mod portals;
mod reasons;
mod slots;
mod supervisor;
mod target;
mod tls;
mod tls_policy;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore, mpsc};
use tortalk_api::protocol::{RelayOperator, Unreached};
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{RelayDown, RelayInput};
use tortalk_model::limits::relay::DEPOSIT_TIMEOUT;
use tortalk_model::{MailboxKey, PurgeKey, RelayKey, UnixMillis};
use tortalk_relay_client::{Lane, LaneRouter, Timing};
use tortalk_settings::Settings;

use crate::blobs::Blobs;
use crate::egress::Egress;
use crate::event::{EventSender, NetEvent};
use crate::links::WAITING_BYTES_MAX;
pub(crate) use admission::Admissions;
pub use call_bridges::{BridgeEvent, CallBridge, CallBridges};
pub(crate) use dial::Dialler;
pub use errands::Errands;
use isolation::{InFlight, LaneDirectory};
use own::Pinning;
pub use own::{OwnRelay, authority, has_onion, own_relays};
pub(crate) use portals::Portals;
pub(crate) use reasons::FailureReasons;
pub(crate) use slots::TorSlots;
use target::RelayTarget;
pub(crate) use tls::Tls;
pub use tls_policy::is_loopback;
pub(crate) use tls_policy::{RelayTlsPolicy, TlsPolicies};

/// Capacity of one relay's command queue. A deposit window is 256.
const COMMANDS_WAITING_MAX: usize = 2_048;

/// The user's requests to try again are ignored for this long after one, to spare the relays.
const TRY_AGAIN_INTERVAL: Duration = Timing::DEFAULT.backoff_min;

/// Timeouts and intervals. Tests use shorter ones.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Timeouts {
    /// The connect timeout, including TLS.
    pub(crate) connect: Duration,
    /// The timeout for the relay to prove its key.
    pub(crate) proof: Duration,
    /// The timeout for a call, or for a stream's response to one of our messages.
    pub(crate) call: Duration,
    /// The keepalive interval on a silent connection.
    pub(crate) ping_every: Duration,
    /// The keepalive timeout, after which the connection is dead.
    pub(crate) ping: Duration,
    /// The initial reconnect backoff. It doubles on each attempt.
    pub(crate) backoff_min: Duration,
    /// The maximum reconnect backoff.
    pub(crate) backoff_max: Duration,
    /// A connection that was up this long resets the backoff.
    pub(crate) stable_after: Duration,
    /// The time allowed for sent data to arrive when we close a connection.
    pub(crate) close: Duration,
    /// Through Tor: an envelope unanswered for this long is sent by other routes.
    pub(crate) answer: Duration,
    /// Through Tor: the idle timeout for a connection to another user's relay.
    pub(crate) idle: Duration,
    /// Through Tor: the maximum age of a stream key's password.
    pub(crate) password: Duration,
    /// Through Tor: the time within which all connections move to new circuits after the user's
    /// request.
    pub(crate) renewal: Duration,
}

impl Timeouts {
    /// The values for direct connections.
    pub(crate) const DIRECT: Self = Self {
        connect: Duration::from_secs(10),
        proof: Duration::from_secs(10),
        call: Timing::DEFAULT.call,
        ping_every: Duration::from_secs(30),
        ping: Duration::from_secs(15),
        backoff_min: Timing::DEFAULT.backoff_min,
        backoff_max: Timing::DEFAULT.backoff_max,
        stable_after: Timing::DEFAULT.stable_after,
        close: Timing::DEFAULT.close,
        answer: DEPOSIT_TIMEOUT,
        idle: Duration::from_secs(50),
        password: Duration::from_secs(24 * 3_600),
        renewal: Duration::from_secs(30),
    };

    /// The values through Tor, which gives up after 120 s (TOR-21).
    pub(crate) const THROUGH_TOR: Self = Self {
        connect: Duration::from_secs(125),
        proof: Duration::from_secs(60),
        call: Duration::from_secs(90),
        ping: Duration::from_secs(30),
        backoff_max: Duration::from_secs(15 * 60),
        ..Self::DIRECT
    };

    /// Returns the values that the protocol logic needs.
    const fn timing(&self) -> Timing {
        let mut timing = Timing::DEFAULT;
        (timing.call, timing.close) = (self.call, self.close);
        (timing.backoff_min, timing.backoff_max) = (self.backoff_min, self.backoff_max);
        timing.stable_after = self.stable_after;
        timing
    }
}

/// State shared by all relay connections of a node.
pub(crate) struct RelayContext {
    /// The failure reasons of unreachable relays.
    pub(crate) failure_reasons: FailureReasons,
    pub(crate) admissions: Arc<Admissions>,
    pub(crate) portals: Portals,
    pub(crate) dialler: Box<dyn Dialler>,
    pub(crate) tls_policies: TlsPolicies,
    pub(crate) tls: Tls,
    pub(crate) timeouts: Timeouts,
    pub(crate) tor_timeouts: Timeouts,
    /// Connection slots shared by all relays.
    pub(crate) slots: TorSlots,
    pub(crate) lanes: LaneDirectory,
    /// Notified when this host regains a network.
    pub(crate) network_recovered: Notify,
    /// The file in which the onion addresses of the user's relays are saved.
    pub(crate) settings_file: PathBuf,
}

impl RelayContext {
    const fn timeouts_for(&self, through_tor: bool) -> &Timeouts {
        if through_tor { &self.tor_timeouts } else { &self.timeouts }
    }

    /// Waits until the network or Tor recovers, which may unblock connections through Tor.
    async fn connectivity_recovered(&self) {
        tokio::select! {
            () = self.network_recovered.notified() => {}
            () = self.dialler.tor_recovered() => {}
        }
    }
}

/// An input from a relay, tagged with its task and connection.
pub struct RelayReport {
    relay: RelayKey,
    task_id: u64,
    connection: u64,
    input: RelayInput,
    /// True for a `Down` that is followed at once by an attempt on a new path.
    is_reconnecting: bool,
    /// Permits for its bytes, released when the engine has consumed it.
    _room: Option<OwnedSemaphorePermit>,
}

impl RelayReport {
    /// Returns the report's payload size.
    pub fn weight(&self) -> usize {
        weight(&self.input)
    }
}

/// The connection state of a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayConnState {
    /// The first connection attempt on the current path is in progress.
    Connecting,
    /// It has proved its key.
    Up,
    /// It is currently unavailable.
    Down(RelayDown),
}

/// The engine's handle to all relays that the state machine has requested.
pub struct Relays {
    common: Arc<RelayContext>,
    to_engine: EventSender,
    runtime: tokio::runtime::Handle,
    room: Arc<Semaphore>,
    /// Cloned by every task. The channel closes when all have ended.
    alive: mpsc::Sender<()>,
    last_task_id: u64,
    wanted: BTreeMap<RelayKey, RelayEntry>,
    router: LaneRouter,
    pinning: Vec<Pinning>,
    tried_again_at: Option<Instant>,
}

struct RelayEntry {
    address: RelayAddress,
    is_own: bool,
    task_id: u64,
    orders: mpsc::Sender<RelayCommand>,
    /// Notified to force a reconnect.
    reconnect: Arc<Notify>,
    condition: RelayConnState,
    /// True while no lane is connected after a loss. Tor may need minutes to report a failure.
    is_reconnecting: Arc<AtomicBool>,
    /// The id of the connection known to the state machine.
    up: Option<u64>,
}

/// An action for one connection.
struct RelayCommand {
    connection: u64,
    /// Its lane, unless the relay is reached through Tor.
    lane: Lane,
    action: RelayAction,
}

impl Relays {
    /// Starts with no relay connected; connections leave through `outlet`. The receiver closes
    /// once the returned value is dropped and all its tasks have ended.
    pub fn start(
        settings: &Settings,
        settings_file: PathBuf,
        outlet: Arc<Egress>,
        to_engine: EventSender,
        runtime: tokio::runtime::Handle,
    ) -> (Self, mpsc::Receiver<()>) {
        let common = RelayContext {
            failure_reasons: FailureReasons::default(),
            admissions: Arc::default(),
            portals: Portals::default(),
            dialler: Box::new(outlet),
            tls_policies: own::tls_policies(settings),
            tls: Tls::with_native_roots(),
            timeouts: Timeouts::DIRECT,
            tor_timeouts: Timeouts::THROUGH_TOR,
            slots: TorSlots::default(),
            lanes: LaneDirectory::default(),
            network_recovered: Notify::new(),
            settings_file,
        };
        Self::new(Arc::new(common), to_engine, runtime)
    }

    /// Returns an empty set of relays, and a receiver that closes once the set is dropped and its
    /// last task has ended.
    pub(crate) fn new(
        common: Arc<RelayContext>,
        to_engine: EventSender,
        runtime: tokio::runtime::Handle,
    ) -> (Self, mpsc::Receiver<()>) {
        let (alive, gone) = mpsc::channel(1);
        let room = Arc::new(Semaphore::new(WAITING_BYTES_MAX));
        let (wanted, pinning) = (BTreeMap::new(), Vec::new());
        let (last_task_id, tried_again_at) = (0, None);
        (
            Self {
                common,
                to_engine,
                runtime,
                room,
                alive,
                last_task_id,
                wanted,
                router: LaneRouter::default(),
                pinning,
                tried_again_at,
            },
            gone,
        )
    }

    /// Returns a client for the blob service of any relay, under the same routing and TLS policies.
    pub fn blobs(&self) -> Blobs {
        Blobs::new(Arc::clone(&self.common))
    }

    /// Skips long backoffs, because the host has regained a network.
    pub fn try_now(&self) {
        self.common.network_recovered.notify_waiters();
    }

    /// Skips the backoff of every relay that is down, because the user has asked for it.
    pub fn try_again(&mut self) {
        if self.tried_again_at.is_some_and(|at| at.elapsed() < TRY_AGAIN_INTERVAL) {
            return;
        }
        self.tried_again_at = Some(Instant::now());
        self.try_now();
        // A new task would discard an attempt through Tor, which can take minutes.
        let is_due = |_: &RelayKey, wanted: &mut RelayEntry| {
            matches!(wanted.condition, RelayConnState::Down(_))
                && !self.common.dialler.is_through_tor(&wanted.address.authority())
        };
        for (_, down) in Vec::from_iter(self.wanted.extract_if(.., is_due)) {
            self.connect(down.address, down.is_own);
        }
    }

    /// Names the intro mailbox, which gets a connection of its own.
    pub fn set_intro_mailbox(&mut self, mailbox: MailboxKey) {
        self.router.set_intro_mailbox(mailbox);
    }

    /// Executes an action of the state machine. Never blocks.
    pub fn apply(&mut self, action: RelayAction) {
        let relay = match action {
            RelayAction::Connect { address, own } => return self.connect(address, own),
            RelayAction::Disconnect(relay) => {
                self.wanted.remove(&relay);
                return;
            }
            RelayAction::Deposit { relay, .. }
            | RelayAction::Pull { relay, .. }
            | RelayAction::Ack { relay, .. }
            | RelayAction::StopPull { relay, .. }
            | RelayAction::PutCard { relay, .. }
            | RelayAction::GetCard { relay, .. }
            | RelayAction::Purge { relay, .. } => relay,
            RelayAction::Prove { relay, .. } => relay,
        };
        let Some(wanted) = self.wanted.get(&relay) else { return };
        let Some(connection) = wanted.up else { return };
        if let Err(mpsc::error::TrySendError::Full(_)) = wanted.orders.try_send(RelayCommand {
            connection,
            lane: self.router.lane(&action),
            action,
        }) {
            tracing::info!(relay = wanted.task_id, "the relay is not keeping up");
            wanted.reconnect.notify_one();
        }
    }

    /// Disconnects all relays before the state machine is rebuilt.
    pub fn disconnect_all(&mut self) {
        self.wanted.clear();
    }

    /// Converts a report to a state machine input. Returns `None` if it is stale.
    pub fn accept_report(&mut self, report: RelayReport) -> Option<RelayInput> {
        let RelayReport { relay, task_id: life, connection, input, is_reconnecting, _room } =
            report;
        let wanted = self.wanted.get_mut(&relay).filter(|wanted| wanted.task_id == life)?;
        match &input {
            RelayInput::Up { .. } => {
                (wanted.up, wanted.condition) = (Some(connection), RelayConnState::Up);
            }
            RelayInput::Down { .. } if is_reconnecting => {
                (wanted.up, wanted.condition) = (None, RelayConnState::Connecting);
            }
            RelayInput::Down { why, .. } => {
                (wanted.up, wanted.condition) = (None, RelayConnState::Down(*why));
            }
            _ if wanted.up != Some(connection) => return None,
            _ => {}
        }
        Some(input)
    }

    /// Returns the connection state of a requested relay.
    pub fn condition(&self, relay: &RelayKey) -> Option<RelayConnState> {
        self.wanted.get(relay).map(|wanted| wanted.condition)
    }

    /// Returns true if a relay that counts as up is not known to work: it has yet to judge our
    /// invite code, or all connections through Tor were lost and none has been replaced.
    pub fn is_unconfirmed(&self, relay: &RelayKey) -> bool {
        self.wanted.get(relay).is_some_and(|wanted| {
            wanted.is_reconnecting.load(Ordering::Relaxed)
                || self.common.admissions.is_undecided(&wanted.address.authority())
        })
    }

    /// Returns the address at which a requested relay is dialled.
    pub fn address_in_use(&self, relay: &RelayKey) -> Option<&RelayAddress> {
        self.wanted.get(relay).map(|wanted| &wanted.address)
    }

    /// Returns whether a relay runs errands, if it has been connected to.
    pub fn runs_errands(&self, authority: &Authority) -> Option<bool> {
        self.common.admissions.runs_errands(authority)
    }

    /// Returns the reason the last attempt to use a relay failed, if known. `time` is the current
    /// time according to peers, if any are connected.
    pub fn reason(&self, authority: &Authority, time: Option<UnixMillis>) -> Option<Unreached> {
        let portal = self.common.portals.get(authority).map(|_| Unreached::CaptivePortal);
        let failure = portal.or_else(|| self.common.failure_reasons.get(authority, time));
        failure.or_else(|| self.common.admissions.refusal(authority))
    }

    /// Returns the details that the relay at `authority` has published, under the name `url`.
    pub fn operator(&self, url: String, authority: &Authority) -> Option<RelayOperator> {
        self.common.admissions.operator(url, authority)
    }

    /// Returns true if the relay at `authority` has said that it serves the web app to anybody.
    pub fn has_page(&self, authority: &Authority) -> bool {
        self.common.admissions.has_page(authority)
    }

    /// Returns the STUN servers that our own relays have announced. Another user's relay must not
    /// learn that we punch.
    // req: NAT-22
    pub fn stun_servers(&self) -> Vec<Authority> {
        let own = self.wanted.values().filter(|wanted| wanted.is_own);
        let servers = own.map(|wanted| wanted.address.authority()).flat_map(|relay| {
            let ports = self.common.admissions.stun_ports(&relay).into_iter();
            ports.filter_map(move |port| Authority::new(relay.host().clone(), port).ok())
        });
        servers.filter(|server| matches!(server.host(), RelayHost::Name(_))).collect()
    }

    /// Reconnects to the relays that have refused a mailbox or have yet to judge an invite code,
    /// because the code may be new.
    pub fn retry_refused(&self) {
        for wanted in self.wanted.values() {
            if self.common.admissions.needs_retry(&wanted.address.authority()) {
                wanted.reconnect.notify_one();
            }
        }
    }

    /// Returns the login page of the captive portal that answers in place of a relay, if known.
    pub fn login_page(&self, authority: &Authority) -> Option<String> {
        self.common.portals.get(authority)?.login_page
    }

    fn connect(&mut self, address: RelayAddress, own: bool) {
        if self.wanted.get(&address.key()).is_some_and(|wanted| wanted.address == address) {
            return;
        }
        self.last_task_id += 1;
        let life = self.last_task_id;
        let (orders, from_engine) = mpsc::channel(COMMANDS_WAITING_MAX);
        let again = Arc::new(Notify::new());
        let is_reconnecting = Arc::default();
        let reporter = Reporter {
            relay: address.key(),
            task_id: life,
            connection: 0,
            to_engine: self.to_engine.clone(),
            room: Arc::clone(&self.room),
            in_flight: None,
            is_reconnecting: Arc::clone(&is_reconnecting),
        };
        let keeper = supervisor::RelaySupervisor {
            common: Arc::clone(&self.common),
            target: Arc::new(RelayTarget::new(&self.common, address.clone(), own)),
            commands: from_engine,
            reconnect: Arc::clone(&again),
            reporter,
        };
        let alive = self.alive.clone();
        self.runtime.spawn(async move {
            keeper.run().await;
            drop(alive);
        });
        let condition = RelayConnState::Connecting;
        let wanted = RelayEntry {
            address,
            is_own: own,
            task_id: life,
            orders,
            reconnect: again,
            condition,
            is_reconnecting,
            up: None,
        };
        self.wanted.insert(wanted.address.key(), wanted);
    }
}

/// Sends a relay's reports to the engine.
#[derive(Clone)]
struct Reporter {
    relay: RelayKey,
    task_id: u64,
    connection: u64,
    to_engine: EventSender,
    room: Arc<Semaphore>,
    /// Tracks responses when a request may be sent on more than one connection.
    in_flight: Option<InFlight>,
    is_reconnecting: Arc<AtomicBool>,
}

/// The engine has stopped.
struct EngineGone;

impl Reporter {
    fn with_in_flight(self, asked: InFlight) -> Self {
        Self { in_flight: Some(asked), ..self }
    }

    /// Records that the relay was asked to purge these.
    fn purged(&self, keys: &[(MailboxKey, PurgeKey)]) {
        if let Some(asked) = &self.in_flight {
            asked.purged(keys);
        }
    }

    /// Sends an input to the engine, waiting for queue capacity.
    async fn send(&self, input: RelayInput) -> Result<(), EngineGone> {
        self.report(input, false).await
    }

    /// Reports that the relay is down only because its path has changed.
    async fn send_reconnecting(&self, why: RelayDown) -> Result<(), EngineGone> {
        self.report(RelayInput::Down { relay: self.relay, why }, true).await
    }

    async fn report(&self, input: RelayInput, is_reconnecting: bool) -> Result<(), EngineGone> {
        let answer = self.in_flight.as_ref().map(|asked| (asked, asked.match_response(&input)));
        let weight = u32::try_from(weight(&input)).unwrap_or(u32::MAX);
        let room = match weight {
            0 => None,
            weight => {
                let room = Arc::clone(&self.room).acquire_many_owned(weight).await;
                Some(room.map_err(|_| EngineGone)?)
            }
        };
        let Self { relay, task_id: life, connection, .. } = *self;
        let report =
            RelayReport { relay, task_id: life, connection, input, is_reconnecting, _room: room };
        self.to_engine.send(NetEvent::Relay(report)).await.map_err(|_| EngineGone)?;
        // Mark it only after sending, because a task cancelled while waiting has reported nothing.
        if let Some((asked, answer)) = answer {
            asked.complete(&answer);
        }
        Ok(())
    }
}

/// Returns the size of an input's variable-length payload.
fn weight(input: &RelayInput) -> usize {
    match input {
        RelayInput::Pulled { envelope, .. } => envelope.len(),
        RelayInput::Stored { receipt, .. } => receipt.ids.len() * 32,
        RelayInput::CardFound { drop: Some(drop), .. } => drop.blob.len(),
        _ => 0,
    }
}

#[cfg(test)]
mod tests;
