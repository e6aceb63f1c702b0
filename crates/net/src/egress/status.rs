//! Applies the requested Safety state and publishes the actual one.

use std::future::pending;
use std::io;
use std::pin::Pin;
use std::sync::Arc;

use tokio::sync::watch;
use tortalk_api::protocol::NetworkLine;
use tortalk_discovery::networks::Network;
use tortalk_keys::relay::Authority;
use tortalk_tor::socks::Destination;
use tortalk_tor::state::State;

use super::{Egress, SafetyPhase};
use crate::safety::{DesiredSafety, SafetyStatus};

impl Egress {
    /// Applies the user's requests until the engine stops.
    pub async fn serve(
        self: Arc<Self>,
        mut wanted: watch::Receiver<DesiredSafety>,
        show: watch::Sender<SafetyStatus>,
    ) {
        let (mut safety, mut tor) = (self.safety(), self.tor_status.subscribe());
        let (mut routes, mut networks) = (self.routes.subscribe(), self.networks());
        let mut last_error = self.last_error.subscribe();
        let mut on = wanted.borrow().on;
        let mut switching: Pin<Box<dyn Future<Output = ()> + Send + '_>> = Box::pin(pending());
        let mut did_tor_work = false;
        loop {
            // An error from before Tor worked says nothing about the relay.
            let works = matches!(tor.borrow().state, State::Working { .. });
            if !core::mem::replace(&mut did_tor_work, works) && works {
                self.last_error.send_replace(None);
            }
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
                        self.last_error.send_replace(None);
                        // Cancel the previous switch, which may still be closing connections.
                        switching = Box::pin(self.switch(now));
                    }
                }
                () = &mut switching => switching = Box::pin(pending()),
                Ok(()) = safety.changed() => {}
                Ok(()) = tor.changed() => {}
                Ok(()) = routes.changed() => {}
                Ok(()) = last_error.changed() => {}
                Ok(()) = networks.changed() => {}
            }
        }
    }

    /// Subscribes to a counter that increases whenever all Tor connections must restart.
    pub(crate) fn circuits(&self) -> watch::Receiver<u64> {
        self.circuits.subscribe()
    }

    fn publish_status(&self, show: &watch::Sender<SafetyStatus>) {
        let routes = self.routes.borrow();
        let tor = self.tor_status.borrow();
        show.send_if_modified(|shown| {
            let now = SafetyStatus {
                on: *self.safety.borrow() == SafetyPhase::On,
                tor: tor.state.clone(),
                onion_service: tor.service,
                networks: self.networks.borrow().clone(),
                relays: routes.connected(),
                last_error: self.last_error.borrow().as_ref().map(|(_, line)| line.clone()),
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

    /// Records a failed connection through Tor to a relay, which was dialled as `to`. Dials to
    /// peers are left out, because a peer that is offline is not an error.
    pub(super) fn record_relay_error(
        &self,
        relay: &Authority,
        to: &Destination,
        error: &io::Error,
    ) {
        let error = Some((relay.clone(), format!("relay {}:{}: {error}", to.host, to.port)));
        self.last_error.send_if_modified(|known| core::mem::replace(known, error.clone()) != error);
    }

    /// Drops the last error if it is about this relay, which has connected or is not used any more.
    pub fn clear_relay_error(&self, relay: &Authority) {
        self.last_error.send_if_modified(|known| known.take_if(|(of, _)| of == relay).is_some());
    }
}
