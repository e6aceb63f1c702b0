//! Node startup and ordered shutdown.

mod neighbourhood;

use std::io;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use tokio::sync::{Notify, broadcast, mpsc, oneshot, watch};
use tokio::task::JoinHandle;
use tortalk_link::LinkSelf;
use tortalk_mesh::{Input, MeshConfig};
use tortalk_model::entropy;
use tortalk_model::{InstanceId, StoreId};
use tortalk_net::clock::Clock;
use tortalk_net::egress::Egress;
use tortalk_net::links::Links;
use tortalk_net::links::listener::{InitialBind, ListenError, ListenScope, Listeners, Port};
use tortalk_net::onions::OnionServiceTask;
use tortalk_net::relays::{self, OwnRelay, Relays};
use tortalk_net::safety::SafetySwitch;
use tortalk_net::tor_settings::{TOR_FOLDER, listen_address, tor_options};
use tortalk_settings::{SETTINGS_FILE, Settings};
use tortalk_store::{Store, StoreError};
use tortalk_transfer::{EngineRequest, Transfers};

use crate::audit;
use crate::control::event::{EventLine, NodeEvent};
use crate::control::server::{ControlError, ControlSocket};
use crate::discovery::beacon::Groups;
use crate::driver::{DriverEvent, EngineContext, EventLoop, INPUTS_WAITING_MAX, NodeInfo};
use crate::entropy::OsEntropy;
use crate::handle::{EVENT_BUFFER_LEN, Events, Handle, Phase, Shared, unix_now};
use crate::profile::{MigrationProgress, Profile};
use neighbourhood::Neighbourhood;
pub(crate) use neighbourhood::interface_choice;

/// The timeout for links to close gracefully.
const LINKS_CLOSE_TIMEOUT: Duration = Duration::from_secs(3);
/// The timeout for relay connections to close.
const RELAYS_CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Options for running a node. Everything else comes from its settings.
#[derive(Debug, Clone)]
pub struct NodeOptions {
    /// Settings that override the profile's for this run.
    pub settings: Option<Settings>,
    /// Enables networking.
    pub network: Network,
    /// Enables IPC with other processes.
    pub control: Control,
    /// The beacons' multicast groups. Only tests override the protocol's.
    pub groups: Groups,
    /// The time source.
    pub clock: Clock,
}

impl Default for NodeOptions {
    fn default() -> Self {
        Self {
            settings: None,
            network: Network::On,
            control: Control::Socket,
            groups: Groups::PROTOCOL,
            clock: Clock::system(),
        }
    }
}

/// Enables or disables a node's networking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Network {
    /// The node listens, discovers neighbours and dials.
    On,
    /// No socket is opened. For offline work on the profile.
    Off,
}

/// Enables or disables IPC with other processes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Control {
    /// Serve `control.sock` in the profile directory, for its owner only.
    Socket,
    /// No control socket.
    Off,
}

/// An error starting a node. Nothing is left running.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum StartError {
    /// The store cannot be used.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The port for links could not be bound.
    #[error(transparent)]
    Listen(#[from] ListenError),
    /// The control socket could not be created.
    #[error(transparent)]
    Control(#[from] ControlError),
    /// The OS could not provide a required resource.
    #[error("cannot start torTalk ({0}): close other programs and try again")]
    System(io::Error),
}

/// The reason a node stopped on its own.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NodeError {
    /// A fatal store error.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A bug in torTalk.
    #[error("torTalk stopped because of an internal error: please report it")]
    Crashed,
}

/// A running node. Dropping it starts shutdown; [`Node::wait`] waits for completion.
#[derive(Debug)]
pub struct Node {
    handle: Handle,
    supervisor: JoinHandle<Result<(), NodeError>>,
    ended: Option<Result<(), NodeError>>,
    port: u16,
    /// The event subscription from startup, until it is claimed.
    from_start: Option<Events>,
}

impl Node {
    /// Starts a node on a profile. Requires a multi-threaded tokio runtime.
    ///
    /// # Errors
    ///
    /// [`StartError`]. Anything already started is stopped.
    pub async fn start(profile: Profile, options: NodeOptions) -> Result<Self, StartError> {
        Self::start_with_progress(profile, options, |_| {}).await
    }

    /// As [`Node::start`], and calls `progress` on another thread while a database from an older
    /// version is converted.
    ///
    /// # Errors
    ///
    /// As [`Node::start`].
    pub async fn start_with_progress(
        profile: Profile,
        options: NodeOptions,
        progress: impl FnMut(MigrationProgress) + Send + 'static,
    ) -> Result<Self, StartError> {
        let settings = options.settings.unwrap_or_else(|| profile.settings().clone());
        let profile = change_key_if_due(profile).await?;
        let (store, profile) = open_store(profile, Box::new(progress)).await?;
        let listeners = match options.network {
            Network::On => {
                let safety = settings.server.safety_mode;
                let wide = !safety && settings.network.interfaces.is_none();
                let first = if wide { InitialBind::Everywhere } else { InitialBind::Here };
                Some(Listeners::bind(port(&settings), first)?)
            }
            Network::Off => None,
        };
        let control = match options.control {
            Control::Socket => Some(ControlSocket::bind(profile.dir())?),
            Control::Off => None,
        };
        let port = listeners.as_ref().map_or(0, Listeners::port);
        let parts = Parts::new(&profile, &settings, store.store_id(), port, options.clock);
        let Parts { handle, mut context, mut config, gone, from_start } = parts;
        let links = context.links.clone();
        let (mut helpers, mut relays_gone) = (Vec::new(), None);
        // Needed even without a network, so that the card keeps listing them.
        context.own_relays = relays::own_relays(&settings);
        config.relays = context.own_relays.iter().filter_map(OwnRelay::address).collect();
        config.awaits_relays = config.relays.len() < context.own_relays.len();
        if let (Some(listeners), Some(links)) = (listeners, links.clone()) {
            for issue in audit::check(&settings, profile.dir(), None) {
                tracing::warn!("{}", issue.message);
            }
            let outlet = links.egress();
            let strict = outlet.strict();
            let neighbourhood =
                Neighbourhood::start(&settings, &config, &context, strict, options.groups);
            handle.shared.phones.node.get_or_init(|| neighbourhood.for_gateway(&links, port));
            outlet.set_interfaces(neighbourhood.interfaces());
            context.networks = Some(neighbourhood.networks());
            outlet.set_has_onion_relay(relays::has_onion(&context.own_relays));
            outlet.maintain_tor();
            let reach = match settings.network.interfaces {
                Some(_) => ListenScope::Named,
                None => ListenScope::Everywhere,
            };
            helpers.push(listeners.start(&links, reach).map_err(StartError::System)?);
            relays_gone = Some(start_relays(&settings, &profile, &mut context, outlet));
            helpers.push(tokio::spawn(neighbourhood.run(Arc::clone(&links))));
            let follower = OnionServiceTask {
                onions: Arc::clone(&context.onions),
                links: Arc::clone(&links),
                to_engine: context.to_self.clone().into(),
                folder: profile.dir().join(TOR_FOLDER),
                listen: listen_address(&settings),
            };
            helpers.push(tokio::spawn(follower.run()));
            let (peers, to_engine) = (context.peers.subscribe(), context.to_self.clone());
            helpers.push(tokio::spawn(neighbourhood::report_static_peers(peers, to_engine, links)));
        }
        let (clock, phase) = (context.clock.clone(), context.phase.clone());
        helpers.push(tokio::spawn(tick_on_clock_jumps(clock, context.to_self.clone(), phase)));
        let engine_ended = start_engine(store, profile, config, context)?;
        let from_start = Events::new(handle.ready(), from_start);
        if let Some(control) = control {
            helpers.push(tokio::spawn(control.serve(handle.clone())));
        }
        let supervisor = Supervisor { handle: handle.clone(), links, gone, relays_gone, helpers };
        let supervisor = tokio::spawn(supervisor.run(engine_ended));
        Ok(Self { handle, supervisor, ended: None, port, from_start: Some(from_start) })
    }

    /// Returns a handle to the node.
    pub fn handle(&self) -> Handle {
        self.handle.clone()
    }

    /// Returns all events since startup, beginning with `ready`. Later calls behave like
    /// [`Handle::events`].
    pub fn events(&mut self) -> Events {
        self.from_start.take().unwrap_or_else(|| self.handle.events())
    }

    /// Returns the number of event subscribers, in this process and others.
    pub fn listeners(&self) -> usize {
        let unclaimed = usize::from(self.from_start.is_some());
        self.handle.shared.events.receiver_count().saturating_sub(unclaimed)
    }

    /// Returns the TCP port for links, or 0 without a network.
    pub const fn port(&self) -> u16 {
        self.port
    }

    /// Waits until the node has stopped and the profile is unlocked.
    ///
    /// # Errors
    ///
    /// The reason, if the node stopped on its own. Repeated calls return the same result.
    pub async fn wait(&mut self) -> Result<(), NodeError> {
        if self.ended.is_none() {
            let ended = (&mut self.supervisor).await;
            self.ended = Some(ended.unwrap_or(Err(NodeError::Crashed)));
        }
        self.ended.clone().expect("it was put there just now")
    }

    /// Shuts the node down and waits for it. Links are flushed and peers notified, for at most
    /// three seconds.
    ///
    /// # Errors
    ///
    /// As [`Node::wait`].
    pub async fn stop(mut self) -> Result<(), NodeError> {
        self.handle.stop();
        self.wait().await
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.handle.stop();
    }
}

/// The channels and state shared between the engine and the other components.
struct Parts {
    handle: Handle,
    context: EngineContext,
    config: MeshConfig,
    gone: mpsc::Receiver<()>,
    from_start: broadcast::Receiver<EventLine>,
}

impl Parts {
    fn new(
        profile: &Profile,
        settings: &Settings,
        store_id: StoreId,
        port: u16,
        clock: Clock,
    ) -> Self {
        let instance_id = InstanceId::from_bytes(entropy::array(&mut OsEntropy));
        let config = tortalk_engine::settings::mesh_config(settings, instance_id);
        let keyring = profile.keyring(store_id);
        let (to_engine, inputs) = mpsc::channel(INPUTS_WAITING_MAX);
        let (phase_sender, phase) = watch::channel(Phase::Running);
        let (events, from_start) = broadcast::channel(EVENT_BUFFER_LEN);
        let me = LinkSelf {
            identity: Arc::clone(&keyring.identity),
            device_id: keyring.device_id,
            instance_id,
        };
        let outlet = Egress::new(settings.server.safety_mode, tor_options(settings, profile.dir()));
        let (links, gone) =
            Links::new(me, clock.clone(), to_engine.clone().into(), phase.clone(), outlet);
        let links = (port != 0).then_some(links);
        let safety = match &links {
            None => SafetySwitch::offline(settings),
            Some(links) => {
                let (switch, wanted, show) = SafetySwitch::new(settings);
                tokio::spawn(Arc::clone(links.egress()).serve(wanted, show));
                switch
            }
        };
        let (transfers, file_inputs) = Transfers::new(profile.dir().to_owned(), clock.clone());
        tokio::spawn(forward_file_inputs(file_inputs, to_engine.clone()));
        let calls = crate::calls::Calls::start(clock.clone(), to_engine.clone(), phase.clone());
        let (person_sender, person) = watch::channel(keyring.identity.public());
        let started_at = clock.wall().0;
        let context = EngineContext {
            inputs,
            to_self: to_engine.clone(),
            phase,
            events: events.clone(),
            runtime: tokio::runtime::Handle::current(),
            clock,
            links: links.clone(),
            relays: None,
            own_relays: Vec::new(),
            relay_states: Default::default(),
            routing: None,
            beacon: Arc::new(Notify::new()),
            visibility: watch::channel(config.visibility).0,
            safety,
            networks: None,
            onions: Arc::default(),
            peers: watch::channel(settings.network.peers.clone()).0,
            person: person_sender,
            transfers: transfers.clone(),
            calls: calls.clone(),
            about: NodeInfo { dir: profile.dir().to_owned(), port, started_at },
        };
        let (phase, askers) = (phase_sender, AtomicU64::default());
        let handle = Handle::new(Shared {
            to_engine,
            events,
            phase,
            port,
            instance_id,
            person,
            links,
            transfers,
            calls,
            phones: Default::default(),
            packages: Arc::new(crate::packages::Packages::new(profile.dir())),
            last_client_id: askers,
        });
        Self { handle, context, config, gone, from_start }
    }
}

/// Sets up relay connections and fetches the keys of configured relays that have none. The receiver
/// closes when all connections have ended.
fn start_relays(
    settings: &Settings,
    profile: &Profile,
    context: &mut EngineContext,
    outlet: &Arc<Egress>,
) -> mpsc::Receiver<()> {
    let (to_engine, runtime) = (context.to_self.clone().into(), context.runtime.clone());
    let file = profile.dir().join(SETTINGS_FILE);
    let (mut relays, gone) =
        Relays::start(settings, file.clone(), Arc::clone(outlet), to_engine, runtime);
    relays.pin(&context.own_relays, &file);
    context.transfers.use_relays(relays.blobs());
    context.calls.use_relays(relays.call_bridges());
    context.relays = Some(relays);
    gone
}

/// Queues the transfer service's inputs with the engine's others, until the engine stops.
async fn forward_file_inputs(
    mut inputs: mpsc::Receiver<EngineRequest>,
    to_engine: mpsc::Sender<DriverEvent>,
) {
    let forward = async {
        while let Some(input) = inputs.recv().await {
            let _stopped = to_engine.send(DriverEvent::File(input)).await;
        }
    };
    tokio::select! {
        () = forward => {}
        () = to_engine.closed() => {}
    }
}

/// Ticks the state machine after every clock jump, since its deadlines may have passed.
async fn tick_on_clock_jumps(
    clock: Clock,
    to_engine: mpsc::Sender<DriverEvent>,
    mut phase: watch::Receiver<Phase>,
) {
    let mut moves = clock.subscribe_jumps();
    let told = async {
        while moves.changed().await.is_ok() {
            if to_engine.send(DriverEvent::Mesh(Input::Tick)).await.is_err() {
                return;
            }
        }
    };
    tokio::select! {
        _ = phase.wait_for(|&phase| phase >= Phase::Stopping) => {}
        () = told => {}
        () = clock.watch_system() => {}
    }
}

/// Runs a scheduled key change before the node writes anything under the old key.
async fn change_key_if_due(mut profile: Profile) -> Result<Profile, StartError> {
    let changing = tokio::task::spawn_blocking(move || {
        profile.change_key_if_due().map(|()| profile).map_err(io::Error::other)
    });
    changing.await.map_err(io::Error::other).flatten().map_err(StartError::System)
}

/// Opens the store, which takes seconds if it has to be migrated. The blocking task owns the
/// profile, so that the lock outlives the migration even if the caller stops waiting.
async fn open_store(
    profile: Profile,
    mut progress: Box<dyn FnMut(MigrationProgress) + Send>,
) -> Result<(Store, Profile), StartError> {
    let opening = tokio::task::spawn_blocking(move || {
        profile.open_store(&mut progress).map(|store| (store, profile))
    });
    let opened = opening.await.map_err(|error| StartError::System(io::Error::other(error)))?;
    Ok(opened?)
}

/// The result of the engine thread, with the still-locked profile.
type EngineExit = (Profile, Result<(), StoreError>);

/// Starts the engine thread. The receiver gets its result after the store is closed.
fn start_engine(
    store: Store,
    profile: Profile,
    config: MeshConfig,
    context: EngineContext,
) -> Result<oneshot::Receiver<EngineExit>, StartError> {
    let engine = EventLoop::new(store, profile, config, context)?;
    let (ended, engine_ended) = oneshot::channel();
    std::thread::Builder::new()
        .name("engine".to_owned())
        .spawn(move || {
            let _nobody_waits = ended.send(engine.run());
        })
        .map_err(StartError::System)?;
    Ok(engine_ended)
}

/// Coordinates a node's shutdown.
struct Supervisor {
    handle: Handle,
    links: Option<Arc<Links>>,
    gone: mpsc::Receiver<()>,
    relays_gone: Option<mpsc::Receiver<()>>,
    helpers: Vec<JoinHandle<()>>,
}

impl Supervisor {
    async fn run(mut self, engine_ended: oneshot::Receiver<EngineExit>) -> Result<(), NodeError> {
        let (profile, outcome) = match engine_ended.await {
            Ok((profile, outcome)) => (Some(profile), outcome.map_err(NodeError::Store)),
            Err(_) => (None, Err(NodeError::Crashed)),
        };
        self.handle.stop();
        self.handle.shared.transfers.stop().await;
        let outlet = self.links.as_ref().map(|links| Arc::clone(links.egress()));
        if let Some(links) = self.links.take() {
            links.close();
        }
        if tokio::time::timeout(LINKS_CLOSE_TIMEOUT, self.gone.recv()).await.is_err() {
            tracing::debug!("some links did not close cleanly");
        }
        // Relay connections have their own timeout and began closing before the links.
        if let Some(relays_gone) = &mut self.relays_gone
            && tokio::time::timeout(RELAYS_CLOSE_TIMEOUT, relays_gone.recv()).await.is_err()
        {
            tracing::debug!("some relay connections did not close cleanly");
        }
        if let Some(outlet) = outlet {
            outlet.stop_tor().await;
        }
        let shared = &self.handle.shared;
        // Having no subscribers is not an error.
        let _heard_by = shared.events.send(EventLine { at: unix_now(), event: NodeEvent::Stopped });
        shared.phase.send_replace(Phase::Stopped);
        for helper in self.helpers {
            if helper.await.is_err() {
                tracing::error!("a task of the node panicked: please report it");
            }
        }
        // Everything has stopped, so release the profile lock.
        drop(profile);
        outcome
    }
}

const fn port(settings: &Settings) -> Port {
    match settings.network.tcp_port {
        Some(port) => Port::Exactly(port),
        None => Port::Usual,
    }
}
