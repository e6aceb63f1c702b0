//! Handles a profile that was restored from a backup or copied from another host.

use std::sync::Arc;

use tortalk_api::protocol::Elsewhere;
use tortalk_mesh::Input;
use tortalk_store::{Store, StoreError};

use crate::{Batch, Driver, Engine};

/// Converts the evidence of another copy to its control protocol type.
pub(crate) const fn elsewhere_to_protocol(how: tortalk_mesh::CloneEvidence) -> Elsewhere {
    match how {
        tortalk_mesh::CloneEvidence::Link => Elsewhere::Link,
        tortalk_mesh::CloneEvidence::Relay => Elsewhere::Relay,
        tortalk_mesh::CloneEvidence::Card => Elsewhere::Card,
    }
}

/// Progress of the recovery after a profile was restored or copied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RestoreState {
    /// There is no sign that the profile is a copy.
    No,
    /// The profile is a copy, and its store still has the original's id.
    Found,
    /// The store has a new id, but the state machine has not been notified.
    Renewed,
    /// Recovery is complete. It runs at most once per run, because a repeated claim may come from a
    /// malicious peer or from another copy doing the same.
    Done,
}

impl RestoreState {
    /// Checks if the profile's location has changed.
    pub(crate) fn detect(store: &Store, location: Option<Vec<u8>>) -> Result<Self, StoreError> {
        Ok(match (store.location()?, location) {
            (Some(known), Some(place)) if known != place => Self::Found,
            _ => Self::No,
        })
    }
}

impl<D: Driver> Engine<D> {
    /// Gives a copied store a new id, in its own transaction before any other.
    pub(crate) fn renew_store(&mut self, batch: &Batch<D>) -> Result<(), StoreError> {
        if self.restore_state == RestoreState::Found && !batch.open {
            tracing::info!(
                "this profile was restored or copied: asking contacts for missing messages"
            );
            self.core.store.renew_id()?;
            self.reload_keyring();
            self.restore_state = RestoreState::Renewed;
        }
        Ok(())
    }

    /// Runs the state machine's recovery and records the profile's location in one transaction, so
    /// that a restart repeats either both or neither.
    pub(crate) fn apply_restore(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if self.restore_state == RestoreState::Renewed {
            self.unlink_after_restore(batch)?;
            self.step(batch, Input::Copied(Arc::clone(&self.core.keyring)))?;
            self.with_groups(batch, |groups, host| groups.start_as_copy(host))?;
        }
        let Some(place) =
            self.driver.location().filter(|_| self.restore_state != RestoreState::Found)
        else {
            return Ok(());
        };
        if self.core.store.location()?.as_ref() != Some(&place) {
            if !batch.open {
                self.core.store.begin()?;
                batch.open = true;
            }
            self.core.store.put_location(&place)?;
        }
        Ok(())
    }

    /// Marks the recovery as committed.
    pub(crate) fn finish_restore(&mut self) {
        if self.restore_state == RestoreState::Renewed {
            self.restore_state = RestoreState::Done;
        }
    }

    /// Starts recovery if peers have newer state for this profile, which proves that it is an
    /// outdated copy.
    pub(crate) fn check_outdated_copy(&mut self) -> Result<(), StoreError> {
        if self.restore_state != RestoreState::No
            || !self.core.mesh.is_older_copy()
            || self.is_broken()
        {
            return Ok(());
        }
        self.restore_state = RestoreState::Found;
        self.run_batch_with(None)
    }
}
