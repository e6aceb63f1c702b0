//! Watches for a captive portal while one of the user's relays cannot be reached.

use std::collections::BTreeMap;
use std::future::pending;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;
use tortalk_keys::relay::Authority;
use tortalk_mesh::relay_io::RelayDown;

use super::RelayContext;
use crate::egress::Portal;

/// The interval between probes while a portal answers them.
const PROBE_INTERVAL: Duration = Duration::from_secs(2);
/// Maximum relays whose portal is recorded. A user has far fewer.
const RELAYS_MAX: usize = 64;

/// The portals that currently answer in place of the user's relays.
#[derive(Debug, Default)]
pub(crate) struct Portals {
    found: Mutex<BTreeMap<Authority, Portal>>,
    gone: Notify,
}

impl Portals {
    pub(super) fn get(&self, relay: &Authority) -> Option<Portal> {
        self.lock().get(relay).cloned()
    }

    /// Records that no portal is in front of `relay`. If one was, all relays are retried.
    pub(super) fn clear(&self, relay: &Authority) {
        if self.lock().remove(relay).is_some() {
            self.gone.notify_waiters();
        }
    }

    fn record(&self, relay: &Authority, portal: Portal) {
        let mut found = self.lock();
        if found.len() < RELAYS_MAX || found.contains_key(relay) {
            found.insert(relay.clone(), portal);
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Authority, Portal>> {
        self.found.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl RelayContext {
    /// Waits until the user has logged in to a captive portal; stays pending if there is none. Only
    /// the host of one of the user's `own` relays is probed, after a direct attempt that failed.
    pub(super) async fn portal_passed(&self, relay: &Authority, own: bool, why: RelayDown) {
        let gone = self.portals.gone.notified();
        let probing = async {
            // A server that proves another key is a relay, not a portal.
            if own && why != RelayDown::OtherKey {
                while let Some(portal) = self.dialler.find_portal(relay).await {
                    self.portals.record(relay, portal);
                    tokio::time::sleep(PROBE_INTERVAL).await;
                }
            }
            self.portals.clear(relay);
            pending().await
        };
        tokio::select! {
            () = gone => {}
            () = probing => {}
        }
    }
}
