//! The seam between who switches Safety and who brings it about.
//!
//! ```text
//! user ─► engine ── Wanted ──► whoever opens connections
//! user ◄─ engine ◄── Shown ───┘
//! ```
//!
//! The engine writes into the settings what the user wants, then says it in [`Wanted`].
//! How it stands is said in [`Shown`] alone: what is wanted is not yet so.

use std::collections::BTreeMap;

use tokio::sync::watch;
use tortalk_api::protocol::{NetworkLine, Way};
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_settings::Settings;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::State;

/// What the user wants.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Wanted {
    /// Whether Safety is to be on.
    pub on: bool,
    /// One more each time that every connection through Tor is to begin anew (TOR-58).
    pub circuits: u64,
}

/// How it stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shown {
    /// Every connection is closed that TOR-01 forbids, and none can begin.
    pub on: bool,
    /// The state of Tor.
    pub tor: State,
    /// The state of this node's onion service.
    pub onion_service: ServiceState,
    /// The networks that this machine is on.
    pub networks: Vec<NetworkLine>,
    /// The way that the last connection with a relay took.
    pub relays: BTreeMap<Authority, Way>,
    /// What went wrong last, one line.
    pub last_error: Option<String>,
}

impl Shown {
    /// A node that was started with Safety so.
    pub const fn since_start(on: bool) -> Self {
        Self {
            on,
            tor: State::Off,
            onion_service: ServiceState::None,
            networks: Vec::new(),
            relays: BTreeMap::new(),
            last_error: None,
        }
    }

    /// The way to a relay: that of its last connection, or the one it would take.
    pub fn way_to(&self, relay: &Authority) -> Way {
        let would = || match relay.host() {
            RelayHost::Onion(_) => Way::Onion,
            RelayHost::Name(name) if crate::relays::is_loopback(name) => Way::Network,
            RelayHost::Name(_) if self.on => Way::Tor,
            RelayHost::Name(_) => Way::Direct,
        };
        self.relays.get(relay).copied().unwrap_or_else(would)
    }
}

/// The engine's end.
#[derive(Debug)]
pub struct Switch {
    wanted: watch::Sender<Wanted>,
    /// `None` where no connection is ever made: what is wanted is so.
    shown: Option<watch::Receiver<Shown>>,
}

impl Switch {
    /// For a node without a network.
    pub fn alone(settings: &Settings) -> Self {
        Self { wanted: wanted(settings).0, shown: None }
    }

    /// For a node that connects, with the ends of who opens its connections.
    pub fn new(settings: &Settings) -> (Self, watch::Receiver<Wanted>, watch::Sender<Shown>) {
        let (wanted, follow) = wanted(settings);
        let (show, shown) = watch::channel(Shown::since_start(settings.server.safety_mode));
        (Self { wanted, shown: Some(shown) }, follow, show)
    }

    /// The requested state.
    pub fn wanted(&self) -> Wanted {
        self.wanted.borrow().clone()
    }

    /// Says what is wanted from now on. Returns whether that needs no new start.
    pub fn want(&self, change: impl FnOnce(&mut Wanted)) -> bool {
        self.wanted.send_modify(change);
        self.shown.is_none() || self.wanted.receiver_count() > 0
    }

    /// Whether no connection is ever made.
    pub const fn is_alone(&self) -> bool {
        self.shown.is_none()
    }

    /// How it stands.
    pub fn shown(&self) -> Shown {
        match &self.shown {
            Some(shown) => shown.borrow().clone(),
            None => Shown::since_start(self.wanted.borrow().on),
        }
    }

    /// Whether it stands otherwise than when this was asked last.
    pub fn has_moved(&mut self) -> bool {
        let Some(shown) = &mut self.shown else { return false };
        let moved = shown.has_changed().unwrap_or(false);
        if moved {
            shown.mark_unchanged();
        }
        moved
    }

    /// Ready when [`Switch::has_moved`] would say yes.
    pub async fn moves(&mut self) {
        if let Some(shown) = &mut self.shown
            && shown.changed().await.is_ok()
        {
            return shown.mark_changed();
        }
        std::future::pending().await
    }
}

fn wanted(settings: &Settings) -> (watch::Sender<Wanted>, watch::Receiver<Wanted>) {
    watch::channel(Wanted { on: settings.server.safety_mode, circuits: 0 })
}
