//! Follows interfaces and the networks that they are on.

use std::io;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::AbortHandle;
use tokio::time::Instant;
use tortalk_settings::TrustedNetwork;

use super::interfaces::{self, Interface, InterfaceChoice, Usable};
use super::networks::{self, Changes, Networks};

/// How often the system is asked where it does not tell of changes.
const LOOK_EVERY: Duration = Duration::from_secs(2);
/// How often it is asked where it does: nothing should be left to find then.
const LOOK_AGAIN: Duration = Duration::from_secs(30);
/// The shortest time between two looks because of what it tells: others on a network can make
/// it tell much.
const PAUSE: Duration = Duration::from_millis(50);

/// Follows the usable interfaces as they come and go. An answer of the system takes
/// microseconds.
#[derive(Debug)]
pub(crate) struct InterfaceWatch {
    networks: Networks,
    task: AbortHandle,
}

impl InterfaceWatch {
    /// Looks once now and then goes on. `safety` says whether Safety's rules hold, from the
    /// moment on at which it is being switched on.
    ///
    /// # Panics
    /// Outside a tokio runtime with timers and sockets.
    pub(crate) fn start(
        choice: InterfaceChoice,
        mut safety: watch::Receiver<bool>,
        trusted: &[TrustedNetwork],
    ) -> Self {
        // Before the first look: what changes after it is told.
        let changes = Changes::start()
            .inspect_err(
                |error| tracing::debug!(%error, "network change notifications are unavailable"),
            )
            .ok();
        let networks = Networks::new(*safety.borrow_and_update(), trusted);
        let now = look(&networks, &choice).unwrap_or_default();
        if let InterfaceChoice::Named(names) = &choice {
            for name in names.iter().filter(|name| !now.iter().any(|i| i.name == **name)) {
                tracing::warn!(interface = %name, "the chosen interface is not up");
            }
        }
        let task = tokio::spawn(follow(networks.clone(), choice, safety, changes)).abort_handle();
        Self { networks, task }
    }

    /// The usable interfaces, now and after each change.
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
async fn follow(
    networks: Networks,
    choice: InterfaceChoice,
    mut safety: watch::Receiver<bool>,
    mut changes: Option<Changes>,
) {
    let mut looked = Instant::now();
    loop {
        let next = looked + if changes.is_some() { LOOK_AGAIN } else { LOOK_EVERY };
        tokio::select! {
            () = tokio::time::sleep_until(next) => {}
            told = told(changes.as_mut(), looked + PAUSE) => {
                if let Err(error) = told {
                    tracing::debug!(%error, "network change notifications have stopped");
                    changes = None;
                }
            }
            Ok(()) = safety.changed() => {
                networks.be_safe(*safety.borrow_and_update());
                continue;
            }
        }
        if let Err(error) = look(&networks, &choice) {
            tracing::debug!(%error, "cannot list the network interfaces");
        }
        looked = Instant::now();
    }
}

/// Returns when the system tells of a change, and not before a time.
async fn told(changes: Option<&mut Changes>, not_before: Instant) -> io::Result<()> {
    let Some(changes) = changes else { return std::future::pending().await };
    tokio::time::sleep_until(not_before).await;
    changes.next().await
}

/// Asks the system. Returns the chosen interfaces.
fn look(networks: &Networks, choice: &InterfaceChoice) -> io::Result<Vec<Interface>> {
    let chosen = interfaces::all().map(|all| -> Vec<Interface> {
        all.into_iter().filter(|interface| choice.includes(interface)).collect()
    });
    // After the addresses: they are never newer than what is known of their network.
    let attached = chosen.as_ref().ok().and_then(|chosen| {
        let indices = chosen.iter().map(|interface| interface.index).collect();
        networks::look(&indices)
            .inspect_err(|error| tracing::debug!(%error, "cannot list the gateways"))
            .ok()
    });
    // Where the system does not answer, what was known stays: sockets are not closed for a
    // hiccup. With Safety on they are.
    networks.see(chosen.as_ref().ok().cloned(), attached);
    chosen
}

#[cfg(test)]
mod tests;
