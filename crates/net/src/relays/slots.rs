//! How many connections through Tor there may be to relays of others.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;
use tortalk_model::limits::relay::TOR_CONNECTIONS_MAX;

/// So often those that do nothing are asked for their place.
const ASK_EVERY: Duration = Duration::from_secs(1);

/// A connection's place, for as long as it is held.
#[derive(Debug)]
pub(super) struct Place(#[expect(dead_code, reason = "held, not read")] OwnedSemaphorePermit);

/// The places of one node.
#[derive(Debug)]
pub(crate) struct Places {
    free: Arc<Semaphore>,
    wanted: Notify,
}

impl Default for Places {
    fn default() -> Self {
        Self { free: Arc::new(Semaphore::new(TOR_CONNECTIONS_MAX)), wanted: Notify::new() }
    }
}

impl Places {
    /// Waits for a place, and has somebody who does nothing with theirs give it up.
    pub(super) async fn take(&self) -> Place {
        loop {
            // req: TOR-19
            let taking = timeout(ASK_EVERY, Arc::clone(&self.free).acquire_owned());
            if self.free.available_permits() == 0 {
                self.wanted.notify_one();
            }
            if let Ok(Ok(place)) = taking.await {
                return Place(place);
            }
        }
    }

    /// Ends when somebody waits for a place.
    pub(super) async fn wanted(&self) {
        self.wanted.notified().await;
    }
}
