//! Limits the files that move at once, so that large ones cannot hold up all small ones.

use std::collections::BTreeMap;

use tortalk_files::Role;
use tortalk_model::IdentityKey;

use super::TransferId;
use super::task::Next;
use crate::files::FileJob;

/// Files per contact and direction that move at once. One place is reserved for a small file.
const FILES_AT_ONCE: usize = 4;
const SMALL_BYTES_MAX: u64 = 16 * 1024 * 1024;

#[derive(Default)]
pub(super) struct Slots(BTreeMap<(IdentityKey, bool), Queue>);

/// The jobs of one contact and direction, oldest first, each with true if its file is small.
#[derive(Default)]
pub(super) struct Queue {
    running: BTreeMap<TransferId, bool>,
    waiting: BTreeMap<TransferId, bool>,
}

impl Slots {
    pub(super) fn of(&mut self, job: &FileJob) -> &mut Queue {
        self.0.entry((job.party, job.record.role == Role::Sender)).or_default()
    }
}

impl Queue {
    pub(super) fn remove(&mut self, id: TransferId) {
        self.running.remove(&id);
        self.waiting.remove(&id);
    }

    pub(super) fn insert(&mut self, id: TransferId, job: &FileJob, next: Next) {
        match next {
            Next::Running(_) => self.running.insert(id, is_small(job)),
            Next::Queued => self.waiting.insert(id, is_small(job)),
            Next::Idle(_) => None,
        };
    }

    pub(super) fn has_room_for(&self, job: &FileJob) -> bool {
        self.has_room(is_small(job))
    }

    /// Returns the first waiting job that can start.
    pub(super) fn next(&self) -> Option<TransferId> {
        let fits_any = self.has_room(true).then(|| self.has_room(false))?;
        self.waiting.iter().find(|(_, is_small)| fits_any || **is_small).map(|(id, _)| *id)
    }

    fn has_room(&self, is_small: bool) -> bool {
        let has_small = is_small || self.running.values().any(|is_small| *is_small);
        self.running.len() + usize::from(!has_small) < FILES_AT_ONCE
    }
}

fn is_small(job: &FileJob) -> bool {
    job.record.layout.size() <= SMALL_BYTES_MAX
}
