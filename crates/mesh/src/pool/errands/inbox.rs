//! What the answers to the fetches of one mailbox have brought.
//!
//! None of it is stored. The answers stay in the pool, and are read again after a restart.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_errands::ListedId;
use tortalk_model::limits::pool::WRAPPER_LIFE;
use tortalk_model::{EnvelopeId, MonoMillis, Now, UnixMillis};

/// A relay can answer with any number of envelopes.
const RECEIVED_MAX: usize = 1024;
/// This many ids fit the smallest wrapper.
const SHORT_LIST: usize = 96;
/// Each fetch takes room in every pool, so a few new ids wait this long for one.
const LIST_AFTER: Duration = Duration::from_secs(4 * 3600);
/// More ids than this wait only for an hour.
const FEW_IDS: usize = 32;
/// Sealing keys last four weeks, so a drop's card may be this old.
const DROP_AGE_MAX: Duration = Duration::from_secs(7 * 24 * 3600);

#[derive(Default)]
pub(crate) struct Inbox {
    /// When each envelope came, and whether a fetch has listed it since.
    received: BTreeMap<ListedId, (MonoMillis, bool)>,
    /// The sequence of the card in the drop, and when the relay said so.
    drop: Option<(u64, MonoMillis)>,
}

impl Inbox {
    /// Notes an envelope that this commit makes durable, or that will never be usable.
    // req: ERD-19
    pub(crate) fn on_envelope(&mut self, id: EnvelopeId, now: MonoMillis) {
        if self.received.len() >= RECEIVED_MAX {
            self.received.pop_first();
        }
        self.received.insert(id.into(), (now, false));
    }

    /// Answers come in any order, so the highest sequence counts while its answer can be current.
    /// Returns true for the first answer.
    pub(crate) fn on_registration(&mut self, drop_seq: u64, now: MonoMillis) -> bool {
        let is_first = self.drop.is_none();
        if self.drop.is_none_or(|(seq, at)| seq <= drop_seq || now.since(at) > WRAPPER_LIFE) {
            self.drop = Some((drop_seq, now));
        }
        is_first
    }

    pub(super) fn is_drop_outdated(&self, own_seq: u64, now: Now) -> bool {
        let is_old = |seq| UnixMillis(seq).saturating_add(DROP_AGE_MAX) < now.wall;
        self.drop.is_none_or(|(seq, _)| seq < own_seq && is_old(seq))
    }

    /// Returns true if a fetch of this age has to be replaced.
    pub(super) fn needs_new_list(&self, age: Duration) -> bool {
        match self.received.values().filter(|(_, is_listed)| !is_listed).count() {
            0 => false,
            1..=FEW_IDS => age >= LIST_AFTER,
            _ => !age.is_zero(),
        }
    }

    /// Returns the ids for a new fetch: the new ones, and in the room that is left those of earlier
    /// fetches, which may have been lost.
    pub(super) fn list(&mut self, now: MonoMillis) -> Vec<ListedId> {
        self.received.retain(|_, (at, is_listed)| !*is_listed || now.since(*at) < WRAPPER_LIFE);
        let mut all = Vec::from_iter(self.received.iter_mut());
        all.sort_by_key(|(_, (at, is_listed))| (*is_listed, core::cmp::Reverse(*at)));
        let new = all.iter().filter(|(_, (_, is_listed))| !is_listed).count();
        all.truncate(new.clamp(SHORT_LIST, tortalk_model::limits::errands::LISTED_IDS_MAX));
        let list = |(id, (_, is_listed)): (&ListedId, &mut (MonoMillis, bool))| {
            *is_listed = true;
            *id
        };
        all.into_iter().map(list).collect()
    }
}
