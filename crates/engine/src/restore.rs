//! A profile that is a copy of one that was at work: put back from a backup, or brought
//! here from another machine.

use std::sync::Arc;

use tortalk_api::protocol::Elsewhere;
use tortalk_mesh::Input;
use tortalk_store::{Store, StoreError};

use crate::{Batch, Driver, Engine};

/// How another copy has shown itself, for whoever listens.
pub(crate) const fn shown(how: tortalk_mesh::Elsewhere) -> Elsewhere {
    match how {
        tortalk_mesh::Elsewhere::Link => Elsewhere::Link,
        tortalk_mesh::Elsewhere::Relay => Elsewhere::Relay,
        tortalk_mesh::Elsewhere::Card => Elsewhere::Card,
    }
}

/// How far the engine is with what there is to do because the profile is a copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Copied {
    /// Nothing says that it is one.
    No,
    /// It is, and its store has the id of the other one still.
    Found,
    /// The store has an id of its own; the machine does not know of it.
    Renewed,
    /// All is done. Once in a run is enough: whoever says so again may be a liar, or
    /// another copy that does the same.
    Done,
}

impl Copied {
    /// Looks whether the profile lies where it did.
    pub(crate) fn look(store: &Store, location: Option<Vec<u8>>) -> Result<Self, StoreError> {
        Ok(match (store.place()?, location) {
            (Some(known), Some(place)) if known != place => Self::Found,
            _ => Self::No,
        })
    }
}

impl<D: Driver> Engine<D> {
    /// Gives the store of a copy an id of its own, in a transaction before all others.
    pub(crate) fn renew_store(&mut self, batch: &Batch<D>) -> Result<(), StoreError> {
        if self.copied == Copied::Found && !batch.open {
            tracing::info!(
                "this profile was restored or copied: asking contacts for missing messages"
            );
            self.core.store.renew_id()?;
            self.reload_keyring();
            self.copied = Copied::Renewed;
        }
        Ok(())
    }

    /// Has the machine do what a copy does, and notes where the profile lies, in one
    /// transaction: a start after a crash does both again, and a later one neither.
    pub(crate) fn settle_in(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if self.copied == Copied::Renewed {
            self.step(batch, Input::Copied(Arc::clone(&self.core.keyring)))?;
        }
        let Some(place) = self.driver.location().filter(|_| self.copied != Copied::Found) else {
            return Ok(());
        };
        if self.core.store.place()?.as_ref() != Some(&place) {
            if !batch.open {
                self.core.store.begin()?;
                batch.open = true;
            }
            self.core.store.put_place(&place)?;
        }
        Ok(())
    }

    /// What the machine was told of the copy is durable.
    pub(crate) fn has_settled_in(&mut self) {
        if self.copied == Copied::Renewed {
            self.copied = Copied::Done;
        }
    }

    /// Others may know more of this profile than it does itself: then it is an older
    /// copy, however it came here.
    pub(crate) fn look_after_copies(&mut self) -> Result<(), StoreError> {
        if self.copied != Copied::No || !self.core.mesh.is_older_copy() || self.is_broken() {
            return Ok(());
        }
        self.copied = Copied::Found;
        self.batch(None)
    }
}
