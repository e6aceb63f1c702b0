//! The interface between the engine, which switches Safety, and the egress, which enforces it.
//!
//! ```text
//! user ─► engine ── desired state ──► egress
//! user ◄─ engine ◄── actual state ────┘
//! ```
//!
//! The engine writes the user's choice to the settings, then publishes it in [`DesiredSafety`].
//! Only [`SafetyStatus`] reports the actual state, which may lag behind.

use std::collections::BTreeMap;

use tokio::sync::watch;
use tortalk_api::protocol::{NetworkLine, Way};
use tortalk_keys::relay::Authority;
use tortalk_settings::Settings;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::State;

/// The desired state of Safety.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DesiredSafety {
    /// True if Safety should be on.
    pub on: bool,
    /// Incremented whenever all Tor connections must restart (TOR-58).
    pub circuits: u64,
}

/// The actual state of Safety.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SafetyStatus {
    /// True if all connections that TOR-01 forbids are closed and none can be opened.
    pub on: bool,
    /// The state of Tor.
    pub tor: State,
    /// The state of this node's onion service.
    pub onion_service: ServiceState,
    /// The networks this host is attached to.
    pub networks: Vec<NetworkLine>,
    /// The route to each relay that has an open connection.
    pub relays: BTreeMap<Authority, Way>,
    /// The most recent error, as one line.
    pub last_error: Option<String>,
}

impl SafetyStatus {
    /// Returns the state of a node that was started with Safety on or off.
    pub const fn initial(on: bool) -> Self {
        Self {
            on,
            tor: State::Off,
            onion_service: ServiceState::None,
            networks: Vec::new(),
            relays: BTreeMap::new(),
            last_error: None,
        }
    }

    /// Returns the route of the open connections to a relay, or else the one that its address
    /// implies. [`crate::egress::Egress::planned_route`] also considers the trusted networks.
    pub fn route_to(&self, relay: &Authority) -> Way {
        let planned = || crate::egress::default_route(relay, self.on);
        self.relays.get(relay).copied().unwrap_or_else(planned)
    }
}

/// The engine's end of the interface.
#[derive(Debug)]
pub struct SafetySwitch {
    desired: watch::Sender<DesiredSafety>,
    /// `None` for a node without a network, where the desired state is the actual state.
    status: Option<watch::Receiver<SafetyStatus>>,
}

impl SafetySwitch {
    /// Creates the switch for a node without a network.
    pub fn offline(settings: &Settings) -> Self {
        Self { desired: desired_channel(settings).0, status: None }
    }

    /// Creates the switch for a networked node, with the channel ends for the egress.
    pub fn new(
        settings: &Settings,
    ) -> (Self, watch::Receiver<DesiredSafety>, watch::Sender<SafetyStatus>) {
        let (wanted, follow) = desired_channel(settings);
        let (show, shown) = watch::channel(SafetyStatus::initial(settings.server.safety_mode));
        (Self { desired: wanted, status: Some(shown) }, follow, show)
    }

    /// The requested state.
    pub fn desired(&self) -> DesiredSafety {
        self.desired.borrow().clone()
    }

    /// Updates the desired state. Returns true if it takes effect without a restart.
    pub fn update_desired(&self, change: impl FnOnce(&mut DesiredSafety)) -> bool {
        self.desired.send_modify(change);
        self.status.is_none() || self.desired.receiver_count() > 0
    }

    /// Returns true if the node has no network.
    pub const fn is_offline(&self) -> bool {
        self.status.is_none()
    }

    /// Returns the actual state.
    pub fn status(&self) -> SafetyStatus {
        match &self.status {
            Some(shown) => shown.borrow().clone(),
            None => SafetyStatus::initial(self.desired.borrow().on),
        }
    }

    /// Returns true if the actual state has changed since the last call.
    pub fn take_changed(&mut self) -> bool {
        let Some(shown) = &mut self.status else { return false };
        let moved = shown.has_changed().unwrap_or(false);
        if moved {
            shown.mark_unchanged();
        }
        moved
    }

    /// Waits until [`SafetySwitch::take_changed`] would return true.
    pub async fn changed(&mut self) {
        if let Some(shown) = &mut self.status
            && shown.changed().await.is_ok()
        {
            return shown.mark_changed();
        }
        std::future::pending().await
    }
}

fn desired_channel(
    settings: &Settings,
) -> (watch::Sender<DesiredSafety>, watch::Receiver<DesiredSafety>) {
    watch::channel(DesiredSafety { on: settings.server.safety_mode, circuits: 0 })
}
