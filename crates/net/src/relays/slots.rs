//! Limits concurrent Tor connections to other users' relays.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;
use tortalk_model::limits::relay::TOR_CONNECTIONS_MAX;

/// The interval at which idle connections are asked to release their slot.
const RECLAIM_INTERVAL: Duration = Duration::from_secs(1);

/// A connection slot, released on drop.
#[derive(Debug)]
pub(super) struct TorSlot(#[expect(dead_code, reason = "held, not read")] OwnedSemaphorePermit);

/// A node's connection slots.
#[derive(Debug)]
pub(crate) struct TorSlots {
    free: Arc<Semaphore>,
    wanted: Notify,
}

impl Default for TorSlots {
    fn default() -> Self {
        Self { free: Arc::new(Semaphore::new(TOR_CONNECTIONS_MAX)), wanted: Notify::new() }
    }
}

impl TorSlots {
    /// Waits for a slot, asking an idle connection to release its own.
    pub(super) async fn acquire(&self) -> TorSlot {
        loop {
            // req: TOR-19
            let taking = timeout(RECLAIM_INTERVAL, Arc::clone(&self.free).acquire_owned());
            if self.free.available_permits() == 0 {
                self.wanted.notify_one();
            }
            if let Ok(Ok(place)) = taking.await {
                return TorSlot(place);
            }
        }
    }

    /// Waits until another task needs a slot.
    pub(super) async fn wanted(&self) {
        self.wanted.notified().await;
    }
}
