//! When the store fails.

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{ErrorKind, RequestError};
use tortalk_sqlite::StoreFault;
use tortalk_store::StoreError;
use tortalk_wire::ByeReason;

use crate::{Batch, Driver, Engine, Responder as _};

impl<D: Driver> Engine<D> {
    /// Takes back everything of a batch that the store did not take.
    ///
    /// # Errors
    /// Hands the fault on when there is no point in trying again.
    pub(crate) fn fail(&mut self, batch: Batch<D>, error: StoreError) -> Result<(), StoreError> {
        // The connection may be in any state; what counts is that nothing of the
        // batch stays.
        if batch.open && self.core.store.rollback().is_err() {
            tracing::debug!("no transaction to roll back");
        }
        let line = error.to_string();
        let refusal = store_failed(&error);
        let commands = batch.commands.into_values().map(|(_, responder)| responder);
        let deferred = batch.deferred.into_iter().map(|(_, responder)| responder);
        for responder in commands.chain(deferred) {
            responder.respond(Err(refusal.clone()));
        }
        for (error, responder) in batch.refused {
            responder.respond(Err(error));
        }
        // Peers that get no answer hand over again, to a machine that knows no
        // more than the store.
        // req: GSP-02
        self.lose_links(ByeReason::Unspecified);
        self.core.contacts = None;
        if self.core.state.store_failed(&line, self.driver.now().mono) {
            tracing::error!("{line}");
            self.tell(NodeEvent::StoreFailed { message: line });
        }
        if is_beyond_use(&error) { Err(error) } else { Ok(()) }
    }
}

/// What somebody is told whose request the store did not take.
pub(crate) fn store_failed(error: &StoreError) -> RequestError {
    RequestError::new(ErrorKind::StoreFailed, format!("nothing was saved: {error}"))
}

/// Whether no pause will mend it.
pub(crate) const fn is_beyond_use(error: &StoreError) -> bool {
    matches!(error, StoreError::Damaged { .. } | StoreError::Fault(StoreFault::Damaged))
}
