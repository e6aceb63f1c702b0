//! Supervises a Tor for as long as a handle exists.

use std::convert::Infallible;
use std::env;
use std::fs;
use std::future;
use std::mem::discriminant;
use std::net::{Ipv4Addr, SocketAddr, SocketAddrV4};
use std::path::Path;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{self, Instant};
use tortalk_model::Backoff;

use crate::check::{self, NotTor};
use crate::control::{Control, Events, TorOwnership};
use crate::private::bridges::{BridgeError, Bridges};
use crate::private::folder::{Folder, FolderError, Ports};
use crate::private::program::Programs;
use crate::private::{PrivateTor, explain};
use crate::service::{PublicService, Service, ServiceState};
use crate::session::{Session, SessionEnd, Tor, listeners};
use crate::state::{Missing, NetworkState, StallReason, State, TorInstance};
use crate::{Options, PortAddress, version};

/// Tor's own SOCKS port, and that of Tor Browser.
const SOCKS_PORTS: [u16; 2] = [9050, 9150];
/// The corresponding control ports.
const CONTROL_PORTS: [u16; 2] = [9051, 9151];
/// The control socket of Debian's Tor, accessible to its group.
const CONTROL_SOCKET: &str = "/run/tor/control";
/// The SOCKS listener that Whonix's control port filter reports in place of the real ones.
const FILTER_LISTENER: PortAddress =
    PortAddress::Tcp(SocketAddr::V4(SocketAddrV4::new(Ipv4Addr::LOCALHOST, 9150)));
/// Set on systems where only the system's Tor can reach the network, such as Whonix.
const SKIP_LAUNCH: &str = "TOR_SKIP_LAUNCH";

/// The maximum wait for an exiting Tor to release its directory, and the polling interval.
const IN_USE_MAX: Duration = Duration::from_secs(6);
const IN_USE_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The maximum wait for the Tor of a killed process, which looks for its owner every 15 s.
const ORPHAN_MAX: Duration = Duration::from_secs(20);

/// Timeouts and intervals.
#[derive(Debug, Clone)]
pub(crate) struct Timeouts {
    /// The timeout for a control port reply.
    pub(crate) reply: Duration,
    /// The initial and the maximum retry backoff. It doubles on each attempt.
    pub(crate) backoff: [Duration; 2],
    /// The tick interval of a session.
    pub(crate) step: Duration,
    /// After this long without progress, the user is shown Tor's last message, or that it is
    /// unknown if Tor works.
    pub(crate) stalled: Duration,
    /// The interval at which a private Tor without progress is told to retry.
    pub(crate) nudge: Duration,
    /// After this long without progress, a private Tor is restarted.
    pub(crate) stuck: Duration,
}

impl Timeouts {
    pub(crate) const DEFAULT: Self = Self {
        reply: Duration::from_secs(30),
        backoff: [Duration::from_secs(1), Duration::from_secs(60)],
        step: Duration::from_secs(1),
        stalled: Duration::from_secs(120),
        nudge: Duration::from_secs(60),
        stuck: Duration::from_secs(600),
    };
}

/// The host's Tor environment.
#[derive(Debug, Clone)]
pub(crate) struct System {
    pub(crate) programs: Programs,
    /// True if a private Tor could reach the network.
    pub(crate) may_start: bool,
    /// The kind of ports a private Tor uses.
    pub(crate) ports: Ports,
    /// Candidate SOCKS ports of a running Tor, in the order tried.
    pub(crate) socks: Vec<PortAddress>,
    /// Candidate control ports.
    pub(crate) control: Vec<PortAddress>,
}

impl System {
    pub(crate) fn new() -> Self {
        let on_loopback = |port| PortAddress::Tcp(SocketAddr::from((Ipv4Addr::LOCALHOST, port)));
        let mut control: Vec<_> = CONTROL_PORTS.map(on_loopback).into();
        if cfg!(unix) {
            control.insert(0, PortAddress::Unix(CONTROL_SOCKET.into()));
        }
        Self {
            programs: Programs::of_system(),
            may_start: env::var_os(SKIP_LAUNCH).is_none_or(|value| value != "1") && !is_tails(),
            ports: if cfg!(unix) { Ports::Unix } else { Ports::Loopback },
            socks: SOCKS_PORTS.map(on_loopback).into(),
            control,
        }
    }

    /// The reason to report if no private Tor can be started and none is running.
    pub(crate) const fn missing(&self) -> Missing {
        if self.may_start { Missing::NotInstalled } else { Missing::SystemTorNotRunning }
    }
}

/// Locks the directory, waiting briefly. After Tor is switched off and on again, the old process
/// may still be exiting.
async fn acquire_when_free(root: &Path, ports: Ports) -> Result<Folder, FolderError> {
    let began = Instant::now();
    loop {
        match Folder::acquire(root, ports) {
            Err(FolderError::InUse(_)) if began.elapsed() < IN_USE_MAX => {}
            Err(FolderError::Orphaned(_)) if began.elapsed() < ORPHAN_MAX => {}
            other => return other,
        }
        time::sleep(IN_USE_POLL_INTERVAL).await;
    }
}

/// Verifies that a SOCKS port belongs to Tor.
pub(crate) async fn check_socks(socks: &PortAddress) -> Result<(), Missing> {
    check::is_tor(socks).await.map_err(|error| match error {
        NotTor::Closed(_) => Missing::NotRunning { socks: socks.clone() },
        _ => Missing::NotTor { socks: socks.clone() },
    })
}

/// Returns true if a filter has replaced the `listed` SOCKS ports. A system with such a filter has
/// one Tor, behind all the usual ports. Tor Browser's own Tor lists the same address, but it
/// answers every query.
async fn hides_listeners(control: &Control, listed: &str) -> bool {
    listeners(listed) == [FILTER_LISTENER]
        && control.info("process/pid").await.is_err_and(|error| error.is_filtered())
}

fn is_tails() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| matches!(line, "ID=tails" | "ID=\"tails\""))
}

/// The endpoints through which Tor is reached.
#[derive(Debug, Clone)]
pub(crate) enum TorEndpoints {
    /// Still being determined.
    Pending,
    /// Through these ports.
    Available {
        socks: PortAddress,
        /// `None` if this process has no access to the control port.
        control: Option<Control>,
    },
    /// No Tor is available.
    Unavailable,
}

/// A request from a handle to the supervisor.
#[derive(Debug)]
pub(crate) enum TorRequest {
    /// The SOCKS port was unreachable.
    NotReached,
    /// A stream is taking long to open.
    SlowStream,
    /// A stream was established.
    Connected,
    /// Retry now, after a network change, a suspend or the user's request.
    Retry,
    /// The host's path to the internet has changed. The sender is dropped once that is handled.
    NetworkChanged(NetworkState, oneshot::Sender<()>),
    /// Add the onion service again.
    Announce,
    /// Check if others can find the onion service.
    Find(oneshot::Sender<bool>),
}

/// The state published to handles.
#[derive(Debug)]
pub(crate) struct StatusPublisher {
    pub(crate) state: watch::Sender<State>,
    pub(crate) service: watch::Sender<ServiceState>,
    pub(crate) public: watch::Sender<Vec<[u8; 32]>>,
    pub(crate) endpoints: watch::Sender<TorEndpoints>,
}

impl StatusPublisher {
    pub(crate) fn state(&self, state: State) {
        set(&self.state, state);
    }

    pub(crate) fn service(&self, state: ServiceState) {
        set(&self.service, state);
    }

    pub(crate) fn endpoints(&self, way: TorEndpoints) {
        self.endpoints.send_if_modified(|now| {
            // A new control connection is always preceded by another state, so comparing SOCKS
            // ports suffices.
            let is_new = match (&*now, &way) {
                (
                    TorEndpoints::Available { socks: now, .. },
                    TorEndpoints::Available { socks, .. },
                ) => now != socks,
                _ => discriminant(now) != discriminant(&way),
            };
            *now = way;
            is_new
        });
    }
}

fn set<T: PartialEq>(channel: &watch::Sender<T>, value: T) {
    channel.send_if_modified(|now| {
        let is_new = *now != value;
        *now = value;
        is_new
    });
}

/// The inputs from handles.
#[derive(Debug)]
pub(crate) struct HandleInputs {
    pub(crate) service: watch::Receiver<Option<Service>>,
    pub(crate) public: watch::Receiver<Vec<PublicService>>,
    pub(crate) requests: mpsc::Receiver<TorRequest>,
}

/// The task behind every handle.
pub(crate) struct TorSupervisor {
    pub(crate) options: Options,
    pub(crate) system: System,
    pub(crate) timeouts: Timeouts,
    pub(crate) status: StatusPublisher,
    pub(crate) inputs: HandleInputs,
}

/// The result of an attempt to obtain a Tor.
enum AttemptOutcome {
    /// No Tor is available.
    Unavailable(Missing),
    /// Blocked until something changes. Shown to users as starting.
    HeldUp(StallReason),
    /// A Tor was in use and has ended.
    Ended,
}

impl TorSupervisor {
    /// Supervises Tor until `ended` is set or the last handle is dropped.
    pub(crate) async fn run(mut self, mut ended: watch::Receiver<bool>) {
        let mut private = None;
        tokio::select! {
            biased;
            // An error means that the last handle was dropped.
            _ = ended.wait_for(|ended| *ended) => {}
            never = self.retry_loop(&mut private) => match never {},
        }
        self.status.endpoints(TorEndpoints::Unavailable);
        self.status.service(ServiceState::None);
        if let Some(private) = private {
            private.stop().await;
        }
        self.status.state(State::Off);
    }

    async fn retry_loop(&mut self, private: &mut Option<PrivateTor>) -> Infallible {
        let [first, longest] = self.timeouts.backoff;
        let mut failures = 0;
        loop {
            let tried = self.try_once(private).await;
            if let Some(private) = private.take() {
                // req: TOR-32
                private.stop().await;
            }
            if matches!(*self.status.state.borrow(), State::Working { .. }) {
                failures = 0;
            }
            let (state, way) = match tried {
                AttemptOutcome::Unavailable(missing) => {
                    (State::Missing(missing), TorEndpoints::Unavailable)
                }
                AttemptOutcome::HeldUp(held_up) => (
                    State::Starting { percent: 0, held_up: Some(held_up) },
                    TorEndpoints::Unavailable,
                ),
                AttemptOutcome::Ended => {
                    (State::Starting { percent: 0, held_up: None }, TorEndpoints::Pending)
                }
            };
            self.status.endpoints(way);
            self.status.state(state);
            self.back_off(Backoff::new(first, longest).nth(failures)).await;
            failures = failures.saturating_add(1);
        }
    }

    /// Sleeps for the backoff, unless a handle requests a retry or the user installs Tor.
    async fn back_off(&mut self, wait: Duration) {
        let programs = &self.system.programs;
        let awaits_program = *self.status.state.borrow() == State::Missing(Missing::NotInstalled)
            && programs.tor().is_none();
        let mut poll = time::interval(self.timeouts.step);
        let until = time::sleep(wait);
        tokio::pin!(until);
        loop {
            tokio::select! {
                () = &mut until => return,
                _ = poll.tick(), if awaits_program => {
                    if programs.tor().is_some() {
                        return;
                    }
                }
                wish = self.inputs.requests.recv() => match wish {
                    Some(TorRequest::Retry | TorRequest::NetworkChanged(..)) => return,
                    // Dropping a lookup request tells its sender that there is no answer.
                    Some(_) => {}
                    None => future::pending().await,
                }
            }
        }
    }

    /// Finds or starts a Tor, in the order of spec/tor.md, section 5.1, and supervises it until it
    /// ends.
    async fn try_once(&mut self, private: &mut Option<PrivateTor>) -> AttemptOutcome {
        // req: TOR-64
        if let Some(said) = self.options.conflict(&self.system) {
            return AttemptOutcome::Unavailable(Missing::Settings { said });
        }
        if let (Some(named), None) = (self.options.socks.clone(), &self.options.kept) {
            return match self.use_running(&named).await {
                Ok(()) => AttemptOutcome::Ended,
                Err(missing) => AttemptOutcome::Unavailable(missing),
            };
        }
        if self.options.folder.as_os_str().is_empty() {
            return AttemptOutcome::Unavailable(self.system.missing());
        }
        let mut missing = match self.run_private(private).await {
            Ok(tried) => return tried,
            Err(missing) => missing,
        };
        if let Some(private) = private.take() {
            private.stop().await;
        }
        // With bridges or a persistent service configured, do not fall back to a Tor without them.
        let needs_private = self.options.entry_setting().is_some() || self.options.kept.is_some();
        if !needs_private || !self.system.may_start {
            for socks in self.system.socks.clone() {
                match self.use_running(&socks).await {
                    Ok(()) => return AttemptOutcome::Ended,
                    Err(too_old @ Missing::TooOld { .. }) => missing = too_old,
                    Err(_) => {}
                }
            }
        }
        AttemptOutcome::Unavailable(missing)
    }

    /// Starts and supervises a private Tor. An error means that another Tor may be tried.
    async fn run_private(
        &mut self,
        slot: &mut Option<PrivateTor>,
    ) -> Result<AttemptOutcome, Missing> {
        let program = self.system.programs.tor().filter(|_| self.system.may_start);
        let program = program.ok_or_else(|| self.system.missing())?;
        let program = self.system.programs.prefer_newer(program).await;
        let Options { bridges, transports, folder, kept, .. } = &self.options;
        let mut bridges = match Bridges::new(bridges, transports, &self.system.programs) {
            Ok(bridges) => bridges,
            Err(BridgeError::NoProgram { name }) => {
                return Ok(AttemptOutcome::HeldUp(StallReason::Transport { name }));
            }
            Err(error) => {
                return Ok(AttemptOutcome::Unavailable(Missing::Settings {
                    said: error.to_string(),
                }));
            }
        };
        let folder = match acquire_when_free(folder, self.system.ports).await {
            Ok(folder) => folder,
            Err(FolderError::InUse(_)) => {
                return Ok(AttemptOutcome::Unavailable(Missing::FolderInUse));
            }
            Err(error) => {
                return Ok(AttemptOutcome::Unavailable(Missing::DoesNotStart {
                    said: error.to_string(),
                }));
            }
        };
        self.status.state(State::Starting { percent: 0, held_up: None });
        let private = match PrivateTor::start(&program, folder, &mut bridges, kept.as_ref()) {
            Ok(private) => slot.insert(private),
            Err(error) => return Err(explain(&program, error).await),
        };
        let port = match private.control(self.timeouts.reply).await {
            Ok(port) => port,
            Err(error) => return Err(explain(&program, error).await),
        };
        version::check_running(&port.0).await?;
        let kept = kept.as_ref().and_then(|kept| private.name_of(kept));
        let tor = Tor::Private { bridges: &bridges, kept };
        let session = Session::new(tor, port, &self.status, &self.timeouts);
        if session.run(&mut self.inputs).await == SessionEnd::Stuck {
            tracing::info!("Tor has stalled; restarting it");
        }
        Ok(AttemptOutcome::Ended)
    }

    /// Uses the running Tor at this port until it goes away.
    async fn use_running(&mut self, socks: &PortAddress) -> Result<(), Missing> {
        self.is_tor(socks).await?;
        if let Some(port) = self.control_of(socks).await {
            version::check_running(&port.0).await?;
            let tor = Tor::Running { socks: socks.clone() };
            let session = Session::new(tor, port, &self.status, &self.timeouts);
            session.run(&mut self.inputs).await;
            return Ok(());
        }
        self.status.state(State::Starting { percent: 0, held_up: None });
        self.status.endpoints(TorEndpoints::Available { socks: socks.clone(), control: None });
        let unproved = time::sleep(self.timeouts.stalled);
        tokio::pin!(unproved);
        let mut is_awaited = true;
        loop {
            let wish = tokio::select! {
                wish = self.inputs.requests.recv() => wish,
                () = &mut unproved, if is_awaited => {
                    is_awaited = false;
                    let held_up = Some(StallReason::Unproved { socks: socks.clone() });
                    self.status.state(State::Starting { percent: 0, held_up });
                    continue;
                }
            };
            match wish {
                // req: TOR-26
                Some(TorRequest::Connected) => {
                    is_awaited = false;
                    self.status.state(State::Working {
                        which: TorInstance::Running { socks: socks.clone(), control: false },
                    });
                }
                Some(TorRequest::NotReached | TorRequest::Retry) => {
                    // req: TOR-27
                    if self.is_tor(socks).await.is_err() {
                        return Ok(());
                    }
                }
                // req: TOR-68
                Some(TorRequest::NetworkChanged(network, _done)) => {
                    is_awaited = network == NetworkState::Online;
                    unproved.as_mut().reset(Instant::now() + self.timeouts.stalled);
                    let held_up = (!is_awaited).then_some(StallReason::NoNetwork);
                    self.status.state(State::Starting { percent: 0, held_up });
                }
                Some(TorRequest::Announce | TorRequest::Find(_) | TorRequest::SlowStream) => {}
                None => future::pending().await,
            }
        }
    }

    async fn is_tor(&self, socks: &PortAddress) -> Result<(), Missing> {
        // req: TOR-23
        if !self.options.near.allows(socks) {
            let said = format!(
                "{socks} is neither on this computer nor on a trusted network: trust that network \
                 with `tortalk safety trust INTERFACE`, or change `tor_socks` in settings.toml and \
                 restart torTalk"
            );
            return Err(Missing::Settings { said });
        }
        check_socks(socks).await
    }

    /// Connects to the control port of the Tor with this SOCKS port, if it grants access.
    async fn control_of(&self, socks: &PortAddress) -> Option<(Control, Events)> {
        let named = self.options.control.as_ref();
        let ports = named.map_or(&self.system.control[..], std::slice::from_ref);
        for port in ports.iter().filter(|port| self.options.near.allows(port)) {
            match Control::open(port, TorOwnership::Shared, None, self.timeouts.reply).await {
                Ok((control, events)) => {
                    // Trust a configured pair of ports, since port forwarding may change the
                    // address.
                    let has = control.info("net/listeners/socks").await.unwrap_or_default();
                    if named.is_some()
                        || listeners(&has).iter().any(|known| known.is_reachable_at(socks))
                        || self.system.socks.contains(socks)
                            && hides_listeners(&control, &has).await
                    {
                        return Some((control, events));
                    }
                }
                Err(error) => tracing::debug!(%port, %error, "control port unavailable"),
            }
        }
        None
    }
}
