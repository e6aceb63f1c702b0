//! Applies the requested Safety state and publishes the actual one.

use std::collections::BTreeMap;
use std::future::pending;
use std::pin::Pin;
use std::sync::Arc;

use tokio::sync::watch;
use tortalk_api::protocol::{NetworkLine, Way};
use tortalk_discovery::networks::Network;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_tor::socks::ConnectError;

use super::{Egress, Route, SafetyPhase};
use crate::safety::{DesiredSafety, SafetyStatus};

/// Maximum relays whose route is recorded. A user has far fewer.
const RELAYS_MAX: usize = 64;

/// The recorded relay routes and the last connection error.
#[derive(Debug, Default)]
pub(super) struct ConnectionLog {
    relays: BTreeMap<Authority, Way>,
    last_error: Option<String>,
}

impl Egress {
    /// Applies the user's requests until the engine stops.
    pub async fn serve(
        self: Arc<Self>,
        mut wanted: watch::Receiver<DesiredSafety>,
        show: watch::Sender<SafetyStatus>,
    ) {
        let (mut safety, mut tor) = (self.safety(), self.tor_status.subscribe());
        let (mut notes, mut networks) = (self.notes.subscribe(), self.networks());
        let mut on = wanted.borrow().on;
        let mut switching: Pin<Box<dyn Future<Output = ()> + Send + '_>> = Box::pin(pending());
        loop {
            self.publish_status(&show);
            tokio::select! {
                changed = wanted.changed() => {
                    if changed.is_err() {
                        return;
                    }
                    let DesiredSafety { on: now, circuits } = *wanted.borrow_and_update();
                    let are_new = self.circuits.send_if_modified(|known| {
                        core::mem::replace(known, circuits) != circuits
                    });
                    // A repeated request for Safety may mean that the user has fixed what blocked
                    // Tor.
                    if now && !are_new && let Some(tor) = self.current_tor() {
                        tor.retry_now();
                    }
                    if core::mem::replace(&mut on, now) != now {
                        // Cancel the previous switch, which may still be closing connections.
                        switching = Box::pin(self.switch(now));
                    }
                }
                () = &mut switching => switching = Box::pin(pending()),
                Ok(()) = safety.changed() => {}
                Ok(()) = tor.changed() => {}
                Ok(()) = notes.changed() => {}
                Ok(()) = networks.changed() => {}
            }
        }
    }

    /// Subscribes to a counter that increases whenever all Tor connections must restart.
    pub(crate) fn circuits(&self) -> watch::Receiver<u64> {
        self.circuits.subscribe()
    }

    fn publish_status(&self, show: &watch::Sender<SafetyStatus>) {
        let notes = self.notes.borrow();
        let tor = self.tor_status.borrow();
        show.send_if_modified(|shown| {
            let now = SafetyStatus {
                on: *self.safety.borrow() == SafetyPhase::On,
                tor: tor.state.clone(),
                onion_service: tor.service,
                networks: self.networks.borrow().clone(),
                relays: notes.relays.clone(),
                last_error: notes.last_error.clone(),
            };
            let changed = *shown != now;
            *shown = now;
            changed
        });
    }

    /// Records the networks this host is attached to.
    pub fn record_networks(&self, networks: &[Network]) {
        let networks: Vec<_> = networks.iter().map(NetworkLine::from).collect();
        self.networks.send_if_modified(|known| {
            let changed = *known != networks;
            *known = networks;
            changed
        });
    }

    /// Subscribes to the networks this host is attached to.
    pub(crate) fn networks(&self) -> watch::Receiver<Vec<NetworkLine>> {
        self.networks.subscribe()
    }

    /// Records the route by which a relay was reached.
    pub(super) fn record_route(&self, relay: &Authority, route: Route) {
        let way = match (route, relay.host()) {
            (Route::Tor, RelayHost::Onion(_)) => Way::Onion,
            (Route::Tor, RelayHost::Name(_)) => Way::Tor,
            _ if self.is_local_host(relay) => Way::Network,
            _ => Way::Direct,
        };
        self.notes.send_if_modified(|notes| {
            if notes.relays.len() >= RELAYS_MAX && !notes.relays.contains_key(relay) {
                return false;
            }
            notes.relays.insert(relay.clone(), way) != Some(way)
        });
    }

    /// Records a failed connection through Tor.
    pub(super) fn record_error(&self, error: &ConnectError) {
        let line = Some(error.to_string());
        self.notes.send_if_modified(|notes| {
            let changed = notes.last_error != line;
            notes.last_error = line;
            changed
        });
    }
}
