//! Passes changes of the host's network on to Tor, and then to the holders of connections.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::sleep;
use tortalk_discovery::networks::Connectivity;
use tortalk_tor::state::NetworkState;

use super::Egress;

/// The time for addresses and routes to settle, since one change comes as several notifications.
const SETTLE: Duration = Duration::from_millis(500);
/// The minimum pause after a change, which bounds the reconnects that a flapping link causes.
const HOLD_OFF: Duration = Duration::from_secs(1);

impl Egress {
    /// Acts on each change of the host's path to the internet, until discovery stops.
    pub async fn follow_connectivity(&self, mut connectivity: watch::Receiver<Connectivity>) {
        while connectivity.changed().await.is_ok() {
            sleep(SETTLE).await;
            let is_online = connectivity.borrow_and_update().is_online;
            tracing::info!(is_online, "the network has changed");
            // Tor goes first, or the new connections would use its old circuits.
            if let Some(tor) = self.current_tor() {
                let network = if is_online { NetworkState::Online } else { NetworkState::Offline };
                tor.network_changed(network).await;
            }
            self.network_changes.send_replace(());
            sleep(HOLD_OFF).await;
        }
    }

    /// Subscribes to changes of the network, after which open connections may be silently broken.
    pub(crate) fn network_changes(&self) -> watch::Receiver<()> {
        self.network_changes.subscribe()
    }
}
