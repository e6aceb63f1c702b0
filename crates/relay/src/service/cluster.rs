//! Applies the changes that other processes make to a shared store.

use std::sync::{Arc, Mutex, PoisonError};

use tortalk_model::Epoch;

use super::shutdown::ShutdownSignal;
use crate::health::Readiness;
use crate::hub::Hub;
use crate::metrics::{Metrics, set};
use crate::store::Event;
use crate::writer::RemoteChanges;

/// The state that events change. It does not include the writer, which it would keep alive.
pub(super) struct Follower {
    pub(super) epoch: Mutex<Epoch>,
    pub(super) shutdown: ShutdownSignal,
    pub(super) hub: Arc<Hub>,
    pub(super) metrics: Arc<Metrics>,
    pub(super) remote_changes: Arc<RemoteChanges>,
}

impl Follower {
    pub(super) fn epoch(&self) -> Epoch {
        *self.epoch.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn on_event(&self, event: Event) {
        match event {
            Event::Changed { key, id, claim, bytes } => {
                self.hub.supersede(&key, claim);
                self.hub.wake([&key]);
                self.remote_changes
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .insert(id, bytes);
            }
            Event::Totals(totals, waiting) => {
                set(&self.metrics.held_bytes, totals.bytes);
                set(&self.metrics.mailboxes, totals.mailboxes);
                set(&self.metrics.waiting, waiting);
            }
            Event::Lost => {
                tracing::warn!("lost the database: ending all streams");
                self.metrics.health.set(Readiness::Unreachable);
                self.shutdown.end_open_streams();
            }
            Event::Ready(epoch) => {
                let mut current = self.epoch.lock().unwrap_or_else(PoisonError::into_inner);
                // req: RLY-92
                if std::mem::replace(&mut *current, epoch) == epoch {
                    tracing::info!("reconnected to the database");
                } else {
                    tracing::warn!("reconnected to the database, which has a new epoch");
                    self.shutdown.end_open_streams();
                }
            }
        }
    }
}
