//! Daily allowances per contact. They are kept in memory, and start again with the node.

use std::collections::BTreeMap;
use std::time::Duration;

use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_records::{Attachment, SEALED_PIECE_BYTES};

const MIB: u64 = 1024 * 1024;
const DAY: Duration = Duration::from_secs(24 * 3600);
/// Maximum bytes that are fetched automatically from one contact per day.
pub const AUTO_BYTES_PER_DAY: u64 = 256 * MIB;
/// Maximum bytes that are sent inline to one contact per day. The rest of their quota for messages
/// (GSP-52) is left for texts.
pub const INLINE_BYTES_PER_DAY: u64 = 24 * MIB;

/// The largest files that are fetched without a request from the user.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct AutoDownload {
    /// The limit in bytes for a picture, and while the sender is linked on the local network.
    pub local_bytes: u64,
    /// The limit on any other route.
    pub remote_bytes: u64,
}

impl AutoDownload {
    /// Fetches nothing automatically.
    pub const OFF: Self = Self { local_bytes: 0, remote_bytes: 0 };
}

impl Default for AutoDownload {
    fn default() -> Self {
        Self { local_bytes: 16 * MIB, remote_bytes: MIB }
    }
}

/// The bytes used per contact, in periods of a day from the first use.
pub struct DailyBudget {
    limit: u64,
    used: BTreeMap<IdentityKey, (MonoMillis, u64)>,
}

impl DailyBudget {
    /// Creates a budget of `limit` bytes per contact and day.
    pub const fn new(limit: u64) -> Self {
        Self { limit, used: BTreeMap::new() }
    }

    /// Charges `bytes` and returns true, unless they would exceed the limit.
    pub fn take(&mut self, party: IdentityKey, bytes: u64, now: MonoMillis) -> bool {
        let (since, used) = self.used.entry(party).or_insert((now, 0));
        if now.since(*since) >= DAY {
            (*since, *used) = (now, 0);
        }
        let fits = *used + bytes <= self.limit;
        if fits {
            *used += bytes;
        }
        fits
    }
}

/// Returns the space that a whole file takes in the profile.
pub(super) fn sealed_bytes(record: &Attachment) -> u64 {
    u64::from(record.layout.pieces()) * SEALED_PIECE_BYTES as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_contact_has_its_own_allowance_per_day() {
        let [ann, bob] = [1, 2].map(|byte| IdentityKey::from_bytes([byte; 32]));
        let (mut budget, start) = (DailyBudget::new(10), MonoMillis(5));
        let taken = [(ann, 6), (ann, 5), (ann, 4), (ann, 1), (bob, 10)];
        let taken = taken.map(|(party, bytes)| budget.take(party, bytes, start));
        assert_eq!(taken, [true, false, true, false, true]);
        assert!(budget.take(ann, 10, start + DAY));
    }
}
