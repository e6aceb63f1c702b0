//! The tokio driver of [`tortalk_engine`]: the engine's thread and its event loop.
//!
//! `effects` connects the engine to links, relays and subscribers. `host` answers the requests
//! that concern this host: settings, notes, Safety, relay status and diagnosis.

mod diagnosis;
mod direct_links;
mod effects;
mod host;
mod links;
mod peers;
mod relays;
mod safety;
mod settings;
mod unsaved;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::{OwnedSemaphorePermit, broadcast, mpsc, watch};
use tortalk_engine::{ClientId, Engine};
use tortalk_mesh::{Input, MeshConfig};
use tortalk_model::{IdentityKey, InstanceId, RelayKey};
use tortalk_net::clock::Clock;
use tortalk_net::event::NetEvent;
use tortalk_net::links::Links;
use tortalk_net::onions::Onions;
use tortalk_net::relays::{OwnRelay, Relays};
use tortalk_net::safety::SafetySwitch;
use tortalk_settings::{ExtraSettings, Settings};
use tortalk_store::{Store, StoreError};
use tortalk_transfer::{EngineRequest, ResponseSender, Transfers};

use crate::control::event::EventLine;
use crate::control::protocol::{RelayState, Request};
use crate::discovery::networks::Networks;
use crate::handle::Phase;
use crate::profile::Profile;
use links::LinkTable;
pub(crate) use safety::tor_line;

/// The time slice for queries before the engine checks for other work.
const QUERY_SLICE: Duration = Duration::from_millis(10);
/// The time slice for queries during shutdown.
const FINAL_QUERY_SLICE: Duration = Duration::from_millis(500);
/// The minimum interval between deadline wakeups, which prevents a busy loop.
const MIN_WAKE_INTERVAL: Duration = Duration::from_millis(2);
/// Capacity of the engine's input queue.
pub(crate) const INPUTS_WAITING_MAX: usize = 1024;

/// An input to the engine thread.
pub(crate) enum DriverEvent {
    /// An input passed to the state machine unchanged.
    Mesh(Input),
    /// An event from a link, a relay or the onion service.
    Net(NetEvent),
    /// The host has left all its previous networks. Carries the node's new instance id.
    Moved(InstanceId),
    /// A request from a client.
    Request(ClientId, Box<Request>, ResponseSender),
    /// An input from the transfer service.
    File(EngineRequest),
    /// A report of the switchboard.
    Call(tortalk_call::Report),
}

impl From<NetEvent> for DriverEvent {
    fn from(event: NetEvent) -> Self {
        Self::Net(event)
    }
}

/// The engine's handles to the rest of the node.
pub(crate) struct EngineContext {
    pub(crate) inputs: mpsc::Receiver<DriverEvent>,
    pub(crate) to_self: mpsc::Sender<DriverEvent>,
    pub(crate) phase: watch::Receiver<Phase>,
    pub(crate) events: broadcast::Sender<EventLine>,
    pub(crate) runtime: tokio::runtime::Handle,
    pub(crate) clock: Clock,
    pub(crate) links: Option<Arc<Links>>,
    /// `None` without a network.
    pub(crate) relays: Option<Relays>,
    /// The configured relays.
    pub(crate) own_relays: Vec<OwnRelay>,
    /// The last state of each relay that was tried, kept after its connection is closed.
    pub(crate) relay_states: BTreeMap<RelayKey, RelayState>,
    /// Safety, Tor and the networks as they were for `relay_states`.
    pub(crate) routing: Option<relays::Routing>,
    /// Notified when the state machine requests a beacon.
    pub(crate) beacon: Arc<tokio::sync::Notify>,
    /// Publishes the node's visibility.
    pub(crate) visibility: watch::Sender<tortalk_mesh::Visibility>,
    pub(crate) safety: SafetySwitch,
    /// The host's networks; `None` without a network.
    pub(crate) networks: Option<Networks>,
    pub(crate) onions: Arc<Onions>,
    /// Publishes the addresses in `network.peers`.
    pub(crate) peers: watch::Sender<Vec<tortalk_settings::HostPort>>,
    /// Publishes the user's identity, which on a linked device is not the node's key.
    pub(crate) person: watch::Sender<IdentityKey>,
    pub(crate) transfers: Transfers,
    pub(crate) calls: crate::calls::Calls,
    pub(crate) about: NodeInfo,
}

/// Values that are constant while a node runs.
pub(crate) struct NodeInfo {
    pub(crate) dir: std::path::PathBuf,
    pub(crate) port: u16,
    pub(crate) started_at: u64,
}

/// The host state that the engine drives.
pub(crate) struct NodeDriver {
    context: EngineContext,
    profile: Profile,
    /// The settings in effect for this run, regardless of later changes to the file.
    active_settings: Settings,
    extra_settings: ExtraSettings,
    unsaved: unsaved::UnsavedChanges,
    /// True if the driver has reported a change of a relay, of Safety or of the settings.
    has_network_changed: bool,
    /// The Tor settings have changed and apply to the next Tor instance.
    tor_change_pending: bool,
    table: LinkTable,
    attempts: tortalk_net::punch::Attempts,
    /// Created when neighbours' errands are first run.
    errands: Option<tortalk_net::relays::Errands>,
    /// The input that ended the wait, until the engine takes it.
    received: Option<DriverEvent>,
    /// The buffer quota of the frames that the engine is handling.
    room: Option<OwnedSemaphorePermit>,
}

/// The engine with its event loop.
pub(crate) struct EventLoop {
    engine: Engine<NodeDriver>,
    /// Deadlines do not wake the thread before this instant.
    earliest_wake: Instant,
}

/// The reason the engine woke.
enum WakeReason {
    Input,
    Deadline,
    /// A query is pending.
    Query,
    /// Safety's state changed. It is checked after every iteration.
    Safety,
    /// The engine is idle and has background work.
    Idle,
    Stop,
}

impl EventLoop {
    pub(crate) fn new(
        store: Store,
        profile: Profile,
        config: MeshConfig,
        context: EngineContext,
    ) -> Result<Self, StoreError> {
        if let Err(error) = tortalk_profile::erase_abandoned_copies(Some(profile.dir())) {
            tracing::warn!("cannot erase an abandoned copy: {error}");
        }
        // The files of messages that a repair has lost can be recovered with the old database.
        if !profile.keeps_damaged_store() {
            context.transfers.erase_orphans(|| store.file_names())?;
        }
        let mut driver = NodeDriver {
            context,
            active_settings: profile.settings().clone(),
            extra_settings: ExtraSettings::default(),
            profile,
            unsaved: unsaved::UnsavedChanges::default(),
            has_network_changed: false,
            tor_change_pending: false,
            table: LinkTable::default(),
            attempts: Default::default(),
            errands: None,
            received: None,
            room: None,
        };
        driver.apply_extra_settings();
        let engine = Engine::new(store, config, driver)?;
        let event_loop = Self { engine, earliest_wake: Instant::now() };
        event_loop.publish_person();
        Ok(event_loop)
    }

    /// Runs until shutdown or a fatal store error. Returns the profile once everything else is
    /// released.
    pub(crate) fn run(mut self) -> (Profile, Result<(), StoreError>) {
        let result = self.run_until_stopped();
        let mut driver = self.engine.shut_down();
        // The disk may have room again, and the next start would otherwise undo these changes.
        driver.unsaved.retry(&driver.settings_file());
        (driver.profile, result)
    }

    fn run_until_stopped(&mut self) -> Result<(), StoreError> {
        // Once Safety is on, there may be no route left on which to send the onion address.
        let driver = self.engine.driver_mut();
        // req: TOR-71
        match driver.install_onion_keys() {
            Ok(input) => driver.received = Some(DriverEvent::Mesh(input)),
            // A full disk must not stop the node. Tor asks for the keys again when it needs them.
            Err(error) => tracing::info!("cannot create the onion keys yet: {error}"),
        }
        self.engine.run_batch()?;
        loop {
            self.engine.driver_mut().room = None;
            self.maintain()?;
            self.answer(QUERY_SLICE)?;
            self.engine.driver_mut().poll_unsaved_settings();
            match self.wait() {
                WakeReason::Input => self.engine.run_batch()?,
                WakeReason::Deadline => {
                    self.earliest_wake = Instant::now() + MIN_WAKE_INTERVAL;
                    self.engine.run_batch()?;
                }
                WakeReason::Query | WakeReason::Safety => {}
                WakeReason::Idle => self.engine.do_background_work(),
                WakeReason::Stop => {
                    self.end_calls()?;
                    // Answer pending queries within a short grace period.
                    return self.answer(FINAL_QUERY_SLICE);
                }
            }
        }
    }

    /// Tells the other side while the links are still up, and stores the outcome.
    fn end_calls(&mut self) -> Result<(), StoreError> {
        let mut reports = self.engine.driver().context.calls.shut_down();
        while let Ok(report) = reports.try_recv() {
            self.engine.driver_mut().received = Some(DriverEvent::Call(report));
            self.engine.run_batch()?;
            self.engine.maintain()?;
        }
        Ok(())
    }

    /// Passes on changes of the user's relays and of Safety, then lets the engine maintain itself.
    fn maintain(&mut self) -> Result<(), StoreError> {
        let own = &self.engine.driver().context.own_relays;
        let (known, configured) = (own.iter().filter_map(OwnRelay::address).collect(), own.len());
        self.engine.set_relays(known, configured);
        let (driver, core) = self.engine.parts_mut();
        driver.poll_safety(core);
        self.publish_person();
        self.engine.maintain()
    }

    fn publish_person(&self) {
        self.engine.driver().context.person.send_replace(self.engine.core().mesh().person());
    }

    /// Answers queries for this long, and at least one.
    fn answer(&mut self, time: Duration) -> Result<(), StoreError> {
        let began = Instant::now();
        while self.engine.has_queries() {
            self.engine.answer_next_query()?;
            if began.elapsed() >= time {
                break;
            }
        }
        Ok(())
    }

    fn wait(&mut self) -> WakeReason {
        let driver = self.engine.driver_mut();
        if *driver.context.phase.borrow() >= Phase::Stopping {
            return WakeReason::Stop;
        }
        driver.received = driver.received.take().or_else(|| driver.context.inputs.try_recv().ok());
        if driver.received.is_some() {
            return WakeReason::Input;
        }
        let clock = &self.engine.driver().context.clock;
        let deadline = clock.instant(self.engine.next_deadline()).max(self.earliest_wake);
        let deadline =
            self.engine.driver().unsaved.retry_at.map_or(deadline, |at| at.min(deadline));
        if self.engine.has_queries() {
            return if deadline <= Instant::now() {
                WakeReason::Deadline
            } else {
                WakeReason::Query
            };
        }
        let is_spare = self.engine.has_background_work() && Instant::now() < deadline;
        let NodeDriver { context, received, .. } = self.engine.driver_mut();
        let EngineContext { inputs, phase, runtime, safety, .. } = context;
        runtime.block_on(async {
            tokio::select! {
                biased;
                _ = phase.wait_for(|&phase| phase >= Phase::Stopping) => WakeReason::Stop,
                input = inputs.recv() => {
                    *received = input;
                    if received.is_some() { WakeReason::Input } else { WakeReason::Stop }
                }
                () = safety.changed() => WakeReason::Safety,
                () = std::future::ready(()), if is_spare => WakeReason::Idle,
                () = tokio::time::sleep_until(deadline.into()) => WakeReason::Deadline,
            }
        })
    }
}
