//! Tracks, across restarts, how long each seed has been due for erasure.
//!
//! Erasure is irreversible even if the wall clock was wrong, so a seed is erased only after it has
//! been due for 24 hours of uptime. Uptime is time in which a process has the profile open,
//! measured on the monotonic clock. Each check adds the time since the previous one, capped at five
//! minutes to exclude suspend. A check at which the seed is not due subtracts an hour.
//!
//! A program that is opened for minutes a day would need months for that. So 20 minutes suffice if
//! the seed has been due at every check for three days. A daily key of groups needs 5 minutes.
//!
//! The counters are stored in a file in `keys/`. It is written when a counter starts, ends or has
//! grown by an hour, at each check of its first 20 minutes, and at shutdown. A crash loses at most
//! an hour and never adds time.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_mesh::Published;
use tortalk_model::limits::groups::DAILY_KEY_DUE;
use tortalk_model::limits::{SEALING_SEED_DUE, SEALING_SEED_LOOK};
use tortalk_model::{KeyId, MonoMillis, Now, UnixMillis};

use super::sealing::StoredKey;

/// Maximum counters in the file, which must stay small.
pub(crate) const PERSISTED_MAX: usize = 200;
/// The amount subtracted by a check at which a seed is not due. Setting the clock back once a day
/// therefore cannot preserve a seed.
const NOT_DUE_PENALTY: Duration = Duration::from_secs(3600);
/// A counter is persisted after growing by this much.
const PERSIST_INTERVAL: Duration = Duration::from_secs(3600);

/// The uptime that suffices once a seed has been due for [`VISITS_SPAN`].
const VISITS_UPTIME: Duration = Duration::from_secs(20 * 60);
const VISITS_SPAN: Duration = Duration::from_secs(3 * 24 * 3600);

pub(crate) type DueTimes = BTreeMap<KeyId, Due>;

/// The time for which a seed has been due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Due {
    pub(crate) ran: Duration,
    /// The earliest wall time in the unbroken series of checks at which it was due.
    pub(crate) since: UnixMillis,
}

impl Due {
    pub(crate) const NEVER: UnixMillis = UnixMillis(u64::MAX);
}

/// The current counters and their last persisted values.
#[derive(Debug, Default)]
pub(crate) struct ExpiryTimers {
    counts: DueTimes,
    persisted: DueTimes,
    last_check: Option<MonoMillis>,
}

impl ExpiryTimers {
    /// Resumes from the counters of an earlier run.
    pub(crate) fn resume(noted: DueTimes) -> Self {
        Self { counts: noted.clone(), persisted: noted, last_check: None }
    }

    /// Updates the counters for the current time.
    pub(crate) fn update(&mut self, sealing: &[StoredKey], now: Now) {
        let before = self.last_check.replace(now.mono);
        let ran = before.map_or(Duration::ZERO, |before| now.mono.since(before));
        // req: SEA-48
        let ran = ran.min(SEALING_SEED_LOOK);
        let due = sealing.iter().filter_map(|key| {
            let count = self.counts.get(&key.key_id).copied();
            let count = if key.is_over(now.wall) {
                count.map_or(Due { ran: Duration::ZERO, since: now.wall }, |due| Due {
                    ran: due.ran.saturating_add(ran),
                    since: due.since.min(now.wall),
                })
            } else {
                // req: SEA-47
                Due { ran: count?.ran.checked_sub(NOT_DUE_PENALTY)?, since: Due::NEVER }
            };
            Some((key.key_id, count))
        });
        self.counts = due.collect();
    }

    /// Returns true if this seed has been due long enough to be erased.
    pub(crate) fn is_expired(&self, key: &StoredKey, now: UnixMillis) -> bool {
        let Some(count) = self.counts.get(&key.key_id) else { return false };
        // What a wrong clock costs here is sent again (GKY-13).
        // req: GKY-02, GKY-03
        if key.published == Published::InPackets {
            return count.ran >= DAILY_KEY_DUE;
        }
        // req: SEA-57
        if count.ran >= VISITS_UPTIME && now >= count.since.saturating_add(VISITS_SPAN) {
            return true;
        }
        // req: SEA-43
        if count.ran < SEALING_SEED_DUE {
            return false;
        }
        true
    }

    pub(crate) fn forget(&mut self, key_id: KeyId) {
        self.counts.remove(&key_id);
    }

    /// Returns the counters if they should be persisted now.
    pub(crate) fn to_persist(&self, when: PersistPolicy) -> Option<DueTimes> {
        let counts: DueTimes =
            self.counts.iter().take(PERSISTED_MAX).map(|(key, count)| (*key, *count)).collect();
        let has_changed = !counts.keys().eq(self.persisted.keys());
        let has_grown = counts.iter().any(|(key, count)| {
            self.persisted.get(key).is_none_or(|noted| {
                let has_moved = count.since != noted.since;
                let (count, noted) = (&count.ran, &noted.ran);
                has_moved
                    || count < noted
                    || (count > noted && *noted < VISITS_UPTIME)
                    || *count >= noted.saturating_add(PERSIST_INTERVAL)
                    || (*count >= SEALING_SEED_DUE && *noted < SEALING_SEED_DUE)
            })
        });
        let ends = when == PersistPolicy::Shutdown && counts != self.persisted;
        (has_changed || has_grown || ends).then_some(counts)
    }

    pub(crate) fn persisted(&mut self, counts: DueTimes) {
        self.persisted = counts;
    }
}

/// The policy for persisting counters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PersistPolicy {
    /// Only after a significant change.
    Periodic,
    /// After any change.
    Shutdown,
}
