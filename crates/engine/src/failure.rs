//! Handling of store failures.

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{ErrorKind, RequestError};
use tortalk_sqlite::SqliteError;
use tortalk_store::StoreError;
use tortalk_wire::ByeReason;

use crate::{Batch, Driver, Engine, Responder as _};

impl<D: Driver> Engine<D> {
    /// Rolls back a batch that the store failed to commit.
    ///
    /// # Errors
    ///
    /// Returns the error if it is fatal.
    pub(crate) fn fail(&mut self, batch: Batch<D>, error: StoreError) -> Result<(), StoreError> {
        // The connection may be in any state. All that matters is that nothing of the batch
        // persists.
        if batch.open && self.core.store.rollback().is_err() {
            tracing::debug!("no transaction to roll back");
        }
        let line = error.to_string();
        let refusal = store_failed(&error);
        let commands = batch.commands.into_values().map(|(_, responder)| responder);
        let deferred = batch.deferred.into_iter().map(|(_, responder)| responder);
        let call = batch.call.map(|(_, responder)| responder);
        for responder in commands.chain(deferred).chain(batch.confirmations).chain(call) {
            responder.respond(Err(refusal.clone()));
        }
        for (error, responder) in batch.refused {
            responder.respond(Err(error));
        }
        // Unacknowledged peers will resend, to a state machine rebuilt from the store.
        // req: GSP-02
        self.reset_connections(ByeReason::Unspecified);
        self.core.contacts = None;
        self.transfers.roll_back();
        (self.core.appearances, self.unread_mentions) = Default::default();
        // Queries must not show what was rolled back. If this fails, so do they.
        if let Ok(devices) =
            crate::devices::DeviceState::load(&self.core.store, self.core.mesh.me())
        {
            self.core.devices = devices;
        }
        if let Ok(groups) =
            crate::groups::load(&self.core.store, &self.core.keyring, &self.core.devices)
        {
            self.core.groups = groups;
        }
        if self.core.state.store_failed(&line, self.driver.now().mono) {
            tracing::error!("{line}");
            self.emit(NodeEvent::StoreFailed { message: line });
        }
        if is_fatal(&error) { Err(error) } else { Ok(()) }
    }
}

/// Builds the error for a request that could not be stored.
pub(crate) fn store_failed(error: &StoreError) -> RequestError {
    RequestError::new(ErrorKind::StoreFailed, format!("nothing was saved: {error}"))
}

/// Returns true if retrying cannot fix the error.
pub(crate) const fn is_fatal(error: &StoreError) -> bool {
    matches!(error, StoreError::Damaged { .. } | StoreError::Fault(SqliteError::Damaged))
}
