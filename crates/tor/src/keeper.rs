//! Keeps a Tor there, for as long as somebody has a handle on it.

use std::convert::Infallible;
use std::env;
use std::fs;
use std::future;
use std::mem::discriminant;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{self, Instant};
use tortalk_model::Backoff;

use crate::check::{self, NotTor};
use crate::control::{Control, Events, Whose};
use crate::private::bridges::{BridgeError, Bridges};
use crate::private::folder::{Folder, FolderError, Ports};
use crate::private::program::Programs;
use crate::private::{Private, StartError};
use crate::service::{Service, ServiceState};
use crate::session::{Over, Session, Tor, listeners};
use crate::state::{HeldUp, Missing, State, Which};
use crate::{Options, PortAddress};

/// Tor's own SOCKS port, and that of Tor Browser.
const SOCKS_PORTS: [u16; 2] = [9050, 9150];
/// The control ports that go with them.
const CONTROL_PORTS: [u16; 2] = [9051, 9151];
/// Where Debian's Tor has one that its group can open.
const CONTROL_SOCKET: &str = "/run/tor/control";
/// Set where the system has a Tor that alone gets out, such as on Whonix.
const SKIP_LAUNCH: &str = "TOR_SKIP_LAUNCH";

/// For how long a Tor that ends may still be in its folder, and how often it is looked for.
const IN_USE_MAX: Duration = Duration::from_secs(6);
const LOOK_AGAIN: Duration = Duration::from_millis(50);

/// How long things may take.
#[derive(Debug, Clone)]
pub(crate) struct Times {
    /// An answer on the control port.
    pub(crate) answer: Duration,
    /// The first wait before another try, and the longest: each is twice the last.
    pub(crate) again: [Duration; 2],
    /// The step in which a session counts time.
    pub(crate) step: Duration,
    /// After so long without progress a person is told what Tor said last, or that nothing
    /// shows whether it works.
    pub(crate) stalled: Duration,
    /// After so long without progress a private Tor is told to try anew, again and again.
    pub(crate) nudge: Duration,
    /// After so long without progress a private Tor is started anew.
    pub(crate) stuck: Duration,
}

impl Times {
    pub(crate) const USUAL: Self = Self {
        answer: Duration::from_secs(30),
        again: [Duration::from_secs(1), Duration::from_secs(60)],
        step: Duration::from_secs(1),
        stalled: Duration::from_secs(120),
        nudge: Duration::from_secs(60),
        stuck: Duration::from_secs(600),
    };
}

/// What this machine has.
#[derive(Debug, Clone)]
pub(crate) struct System {
    pub(crate) programs: Programs,
    /// Whether a Tor of this program's own would get out.
    pub(crate) may_start: bool,
    /// What a private Tor has for its ports.
    pub(crate) ports: Ports,
    /// Where a Tor that runs may have its SOCKS port, in the order in which they are tried.
    pub(crate) socks: Vec<PortAddress>,
    /// And its control port.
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
}

/// Takes the folder. Somebody who switched Tor off and on again has one there that is just ending.
async fn take_when_free(root: &Path, ports: Ports) -> Result<Folder, FolderError> {
    let given_up = Instant::now() + IN_USE_MAX;
    loop {
        match Folder::take(root, ports) {
            Err(FolderError::InUse(_)) if Instant::now() < given_up => {
                time::sleep(LOOK_AGAIN).await;
            }
            other => return other,
        }
    }
}

fn is_tails() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| matches!(line, "ID=tails" | "ID=\"tails\""))
}

/// How Tor is reached.
#[derive(Debug, Clone)]
pub(crate) enum Way {
    /// That is being found out.
    Looking,
    /// Through these ports.
    Here {
        socks: PortAddress,
        /// `None` where Tor does not let this program in.
        control: Option<Control>,
    },
    /// There is none.
    Nowhere,
}

/// What somebody with a handle asks for.
#[derive(Debug)]
pub(crate) enum Wish {
    /// The SOCKS port was not reached.
    NotReached,
    /// A stream came about.
    Connected,
    /// The network is another one, or the machine slept, or a person wants it.
    LookAgain,
    /// The service is to be added again.
    Announce,
    /// Is the service found by others?
    Find(oneshot::Sender<bool>),
}

/// What is shown to those with a handle.
#[derive(Debug)]
pub(crate) struct Board {
    pub(crate) state: watch::Sender<State>,
    pub(crate) service: watch::Sender<ServiceState>,
    pub(crate) way: watch::Sender<Way>,
}

impl Board {
    pub(crate) fn state(&self, state: State) {
        set(&self.state, state);
    }

    pub(crate) fn service(&self, state: ServiceState) {
        set(&self.service, state);
    }

    pub(crate) fn way(&self, way: Way) {
        self.way.send_if_modified(|now| {
            // Between two control connections there is always another way, or none.
            let is_new = match (&*now, &way) {
                (Way::Here { socks: now, .. }, Way::Here { socks, .. }) => now != socks,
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

/// What those with a handle want.
#[derive(Debug)]
pub(crate) struct Wishes {
    pub(crate) service: watch::Receiver<Option<Service>>,
    pub(crate) asked: mpsc::Receiver<Wish>,
}

/// The task behind every handle.
pub(crate) struct Keeper {
    pub(crate) options: Options,
    pub(crate) system: System,
    pub(crate) times: Times,
    pub(crate) board: Board,
    pub(crate) wishes: Wishes,
}

/// How a try to have a Tor went.
enum Try {
    /// There is none.
    None(Missing),
    /// There is none before something changes: it is starting, as people see it.
    HeldUp(HeldUp),
    /// There was one.
    Was,
}

impl Keeper {
    /// Keeps a Tor there until `ended` says so, or until nobody has a handle any more.
    pub(crate) async fn keep(mut self, mut ended: watch::Receiver<bool>) {
        let mut private = None;
        tokio::select! {
            biased;
            // An error says that the last handle is gone.
            _ = ended.wait_for(|ended| *ended) => {}
            never = self.forever(&mut private) => match never {},
        }
        self.board.way(Way::Nowhere);
        self.board.service(ServiceState::None);
        if let Some(private) = private {
            private.end().await;
        }
        self.board.state(State::Off);
    }

    async fn forever(&mut self, private: &mut Option<Private>) -> Infallible {
        let [first, longest] = self.times.again;
        let mut failures = 0;
        loop {
            let tried = self.try_once(private).await;
            if let Some(private) = private.take() {
                // req: TOR-32
                private.end().await;
            }
            if matches!(*self.board.state.borrow(), State::Working { .. }) {
                failures = 0;
            }
            let (state, way) = match tried {
                Try::None(missing) => (State::Missing(missing), Way::Nowhere),
                Try::HeldUp(held_up) => {
                    (State::Starting { percent: 0, held_up: Some(held_up) }, Way::Nowhere)
                }
                Try::Was => (State::Starting { percent: 0, held_up: None }, Way::Looking),
            };
            self.board.way(way);
            self.board.state(state);
            self.rest(Backoff::new(first, longest).nth(failures)).await;
            failures = failures.saturating_add(1);
        }
    }

    /// Waits, but not when somebody says that it is worth a try.
    async fn rest(&mut self, wait: Duration) {
        let until = time::sleep(wait);
        tokio::pin!(until);
        loop {
            tokio::select! {
                () = &mut until => return,
                wish = self.wishes.asked.recv() => match wish {
                    Some(Wish::LookAgain) => return,
                    // Who asks whether the service is found hears that nobody answers.
                    Some(_) => {}
                    None => future::pending().await,
                }
            }
        }
    }

    /// Finds or starts a Tor, in the order of spec/tor.md, section 5.1, and sees to it for as
    /// long as it is there.
    async fn try_once(&mut self, private: &mut Option<Private>) -> Try {
        // req: TOR-64
        if let Some(said) = self.options.conflict(&self.system) {
            return Try::None(Missing::Settings { said });
        }
        if let (Some(named), None) = (self.options.socks.clone(), &self.options.kept) {
            return match self.running(&named).await {
                Ok(()) => Try::Was,
                Err(missing) => Try::None(missing),
            };
        }
        if self.options.folder.as_os_str().is_empty() {
            return Try::None(Missing::NotInstalled);
        }
        let missing = match self.private(private).await {
            Ok(tried) => return tried,
            Err(missing) => missing,
        };
        if let Some(private) = private.take() {
            private.end().await;
        }
        // Who wants bridges, or a service that is kept, wants no Tor without.
        let needs_private = self.options.entry_setting().is_some() || self.options.kept.is_some();
        if !needs_private || !self.system.may_start {
            for socks in self.system.socks.clone() {
                if self.running(&socks).await.is_ok() {
                    return Try::Was;
                }
            }
        }
        Try::None(missing)
    }

    /// Starts a Tor and sees to it. An error says that another one may be tried.
    async fn private(&mut self, slot: &mut Option<Private>) -> Result<Try, Missing> {
        let program = self.system.programs.tor().filter(|_| self.system.may_start);
        let program = program.ok_or(Missing::NotInstalled)?;
        let Options { bridges, transports, folder, kept, .. } = &self.options;
        let mut bridges = match Bridges::new(bridges, transports, &self.system.programs) {
            Ok(bridges) => bridges,
            Err(BridgeError::NoProgram { name }) => {
                return Ok(Try::HeldUp(HeldUp::Transport { name }));
            }
            Err(error) => return Ok(Try::None(Missing::Settings { said: error.to_string() })),
        };
        let folder = match take_when_free(folder, self.system.ports).await {
            Ok(folder) => folder,
            Err(FolderError::InUse(_)) => return Ok(Try::None(Missing::FolderInUse)),
            Err(error) => {
                return Ok(Try::None(Missing::DoesNotStart { said: error.to_string() }));
            }
        };
        self.board.state(State::Starting { percent: 0, held_up: None });
        let does_not_start = |error: StartError| Missing::DoesNotStart { said: error.to_string() };
        let private = Private::start(&program, folder, &mut bridges, kept.as_ref());
        let private = slot.insert(private.map_err(does_not_start)?);
        let port = private.control(self.times.answer).await.map_err(does_not_start)?;
        let kept = kept.as_ref().and_then(|kept| private.name_of(kept));
        let tor = Tor::Private { bridges: &bridges, kept };
        let session = Session::new(tor, port, &self.board, &self.times);
        if session.run(&mut self.wishes).await == Over::Stuck {
            tracing::info!("Tor has stalled; restarting it");
        }
        Ok(Try::Was)
    }

    /// Uses the Tor behind this port for as long as it is there.
    async fn running(&mut self, socks: &PortAddress) -> Result<(), Missing> {
        self.is_tor(socks).await?;
        if let Some(port) = self.control_of(socks).await {
            let tor = Tor::Running { socks: socks.clone() };
            let session = Session::new(tor, port, &self.board, &self.times);
            session.run(&mut self.wishes).await;
            return Ok(());
        }
        self.board.state(State::Starting { percent: 0, held_up: None });
        self.board.way(Way::Here { socks: socks.clone(), control: None });
        let unproved = time::sleep(self.times.stalled);
        tokio::pin!(unproved);
        let mut is_awaited = true;
        loop {
            let wish = tokio::select! {
                wish = self.wishes.asked.recv() => wish,
                () = &mut unproved, if is_awaited => {
                    is_awaited = false;
                    let held_up = Some(HeldUp::Unproved { socks: socks.clone() });
                    self.board.state(State::Starting { percent: 0, held_up });
                    continue;
                }
            };
            match wish {
                // req: TOR-26
                Some(Wish::Connected) => {
                    is_awaited = false;
                    self.board.state(State::Working {
                        which: Which::Running { socks: socks.clone(), control: false },
                    });
                }
                Some(Wish::NotReached | Wish::LookAgain) => {
                    // req: TOR-27
                    if self.is_tor(socks).await.is_err() {
                        return Ok(());
                    }
                }
                Some(Wish::Announce | Wish::Find(_)) => {}
                None => future::pending().await,
            }
        }
    }

    async fn is_tor(&self, socks: &PortAddress) -> Result<(), Missing> {
        // req: TOR-23
        if !self.options.near.has(socks) {
            let said = format!(
                "{socks} is neither on this computer nor on a trusted network: trust that network \
                 with `tortalk safety trust INTERFACE`, or change `tor_socks` in settings.toml and \
                 restart torTalk"
            );
            return Err(Missing::Settings { said });
        }
        check::is_tor(socks).await.map_err(|error| match error {
            NotTor::Closed(_) => Missing::NotRunning { socks: socks.clone() },
            _ => Missing::NotTor { socks: socks.clone() },
        })
    }

    /// The control port of the Tor whose SOCKS port this is, if it lets this program in.
    async fn control_of(&self, socks: &PortAddress) -> Option<(Control, Events)> {
        let named = self.options.control.as_ref();
        let ports = named.map_or(&self.system.control[..], std::slice::from_ref);
        for port in ports.iter().filter(|port| self.options.near.has(port)) {
            match Control::open(port, Whose::Others, None, self.times.answer).await {
                Ok((control, events)) => {
                    // What people name belongs together, though a port before it may have
                    // another address.
                    let has = control.info("net/listeners/socks").await.unwrap_or_default();
                    if named.is_some() || listeners(&has).iter().any(|known| known.leads_to(socks))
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
