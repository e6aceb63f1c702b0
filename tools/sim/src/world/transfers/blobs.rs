//! A model of the relays' blob service.

use std::collections::BTreeSet;

use tortalk_engine::files::scheduler::Failure;
use tortalk_model::RelayKey;

use super::Task;
use crate::time::{DAY, MINUTE, Moment, SECOND};
use crate::world::World;

/// The lifetime that a sender asks for.
const LIFETIME_MS: u64 = 14 * DAY;
/// The lifetimes that a relay grants. The short ones make blobs expire within a run.
const GRANTED_MS: [u64; 4] = [30 * SECOND, 2 * MINUTE, LIFETIME_MS, LIFETIME_MS];

pub(super) struct Blob {
    relay: RelayKey,
    drop_token: [u8; 32],
    pub(super) pieces: BTreeSet<u32>,
    pub(super) expires: Moment,
}

impl World {
    /// Deletes the blobs of a relay that has lost its data.
    pub(in crate::world) fn lose_blobs(&mut self, relay: usize) {
        let key = self.relays[relay].key();
        self.transfers.blobs.retain(|_, blob| blob.relay != key);
    }

    /// Returns a relay's number if the task can reach it.
    pub(super) fn reach_relay(&self, task: &Task, key: RelayKey) -> Result<usize, Failure> {
        let relay = self.relays.iter().position(|relay| relay.key() == key && relay.is_up);
        self.devices[task.device].network().and(relay).ok_or(Failure::Unreachable)
    }

    /// Returns a blob unless it is missing or has expired.
    pub(super) fn blob(&mut self, id: &[u8; 32]) -> Option<&mut Blob> {
        self.transfers.blobs.get_mut(id).filter(|blob| self.now < blob.expires)
    }

    /// Creates the blob for a task's file unless it exists, and returns its id.
    pub(super) fn open_blob(&mut self, task: &Task, relay: RelayKey) -> [u8; 32] {
        let id = task.job.write_token(&relay);
        if self.blob(&id).is_none() {
            let granted = *self.net.pick(&GRANTED_MS);
            let expires = self.now + if self.transfers.is_calm { LIFETIME_MS } else { granted };
            let (drop_token, pieces) = (task.job.drop_token(&relay), BTreeSet::new());
            self.transfers.blobs.insert(id, Blob { relay, drop_token, pieces, expires });
        }
        id
    }

    pub(super) fn drop_blob(&mut self, task: &Task, relay: RelayKey) -> Result<(), Failure> {
        self.reach_relay(task, relay)?;
        let token = task.job.drop_token(&relay);
        self.transfers.blobs.retain(|_, blob| (blob.relay, blob.drop_token) != (relay, token));
        Ok(())
    }
}
