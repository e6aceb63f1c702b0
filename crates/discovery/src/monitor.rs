//! Monitors interfaces and the networks they are attached to.

use std::io;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::AbortHandle;
use tokio::time::Instant;
use tortalk_settings::TrustedNetwork;

use super::interfaces::{self, Interface, InterfaceChoice, Usable};
use super::networks::{self, Changes, Networks};

/// The polling interval without change notifications from the OS.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The fallback polling interval with notifications. It should find nothing new.
const FALLBACK_POLL_INTERVAL: Duration = Duration::from_secs(30);
/// The minimum interval between scans triggered by notifications, because other hosts on the
/// network can provoke many.
const MIN_SCAN_INTERVAL: Duration = Duration::from_millis(50);

/// Tracks the usable interfaces. Querying the OS takes microseconds.
#[derive(Debug)]
pub(crate) struct InterfaceWatch {
    networks: Networks,
    task: AbortHandle,
}

impl InterfaceWatch {
    /// Scans once, then keeps monitoring. `safety` is true from the moment Safety starts being
    /// switched on.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime with timers and sockets.
    pub(crate) fn start(
        choice: InterfaceChoice,
        mut safety: watch::Receiver<bool>,
        trusted: &[TrustedNetwork],
    ) -> Self {
        // Subscribe before the first scan, so that no change is missed.
        let changes = Changes::start()
            .inspect_err(
                |error| tracing::debug!(%error, "network change notifications are unavailable"),
            )
            .ok();
        let networks = Networks::new(*safety.borrow_and_update(), trusted);
        let now = scan_interfaces(&networks, &choice).unwrap_or_default();
        if let InterfaceChoice::Named(names) = &choice {
            for name in names.iter().filter(|name| !now.iter().any(|i| i.name == **name)) {
                tracing::warn!(interface = %name, "the chosen interface is not up");
            }
        }
        let task = tokio::spawn(monitor_interfaces(networks.clone(), choice, safety, changes))
            .abort_handle();
        Self { networks, task }
    }

    /// Subscribes to the usable interfaces.
    pub(crate) fn subscribe(&self) -> watch::Receiver<Usable> {
        self.networks.usable()
    }

    /// The networks that these interfaces are on.
    pub(crate) const fn networks(&self) -> &Networks {
        &self.networks
    }
}

impl Drop for InterfaceWatch {
    fn drop(&mut self) {
        self.task.abort();
    }
}

// req: TOR-14
async fn monitor_interfaces(
    networks: Networks,
    choice: InterfaceChoice,
    mut safety: watch::Receiver<bool>,
    mut changes: Option<Changes>,
) {
    let mut looked = Instant::now();
    loop {
        let next = looked + if changes.is_some() { FALLBACK_POLL_INTERVAL } else { POLL_INTERVAL };
        tokio::select! {
            () = tokio::time::sleep_until(next) => {}
            told = next_change(changes.as_mut(), looked + MIN_SCAN_INTERVAL) => {
                if let Err(error) = told {
                    tracing::debug!(%error, "network change notifications have stopped");
                    changes = None;
                }
            }
            Ok(()) = safety.changed() => {
                networks.set_safety(*safety.borrow_and_update());
                continue;
            }
        }
        if let Err(error) = scan_interfaces(&networks, &choice) {
            tracing::debug!(%error, "cannot list the network interfaces");
        }
        looked = Instant::now();
    }
}

/// Waits for a change notification from the OS, but at least until `not_before`.
async fn next_change(changes: Option<&mut Changes>, not_before: Instant) -> io::Result<()> {
    let Some(changes) = changes else { return std::future::pending().await };
    tokio::time::sleep_until(not_before).await;
    changes.next().await
}

/// Queries the OS and returns the chosen interfaces.
pub(crate) fn scan_interfaces(
    networks: &Networks,
    choice: &InterfaceChoice,
) -> io::Result<Vec<Interface>> {
    let all = interfaces::all();
    // Read after the addresses, so that the network data is never older than they are.
    let attached = all.as_ref().ok().and_then(|all| {
        let indices = all.iter().map(|interface| interface.index).collect();
        let attached = networks::query_networks(&indices)
            .inspect_err(|error| tracing::debug!(%error, "cannot list the gateways"))
            .ok()?;
        networks.update_uplinks(all, &attached);
        Some(attached)
    });
    let chosen = all.map(|all| -> Vec<Interface> {
        all.into_iter().filter(|interface| choice.includes(interface)).collect()
    });
    // If the query fails, keep the previous state, so that a transient error does not close
    // sockets. With Safety on they are closed.
    networks.update(chosen.as_ref().ok().cloned(), attached);
    chosen
}

#[cfg(test)]
mod tests;
