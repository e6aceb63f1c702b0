//! Data loss at a relay.

use tortalk_model::entropy::Entropy as _;
use tortalk_model::{Epoch, UnixMillis};
use tortalk_relay_memory::MemoryBackend;

use super::{Relay, StoreOp};
use crate::device::internal_error;
use crate::plan::RelayLoss;
use crate::violation::CheckResult;

/// Log of store operations. Data loss is simulated by replaying a prefix of it.
#[derive(Default)]
pub(super) struct OpLog {
    entries: Vec<Entry>,
}

struct Entry {
    /// The true time; `clock` is the relay's time.
    at: UnixMillis,
    clock: UnixMillis,
    deed: StoreOp,
}

impl OpLog {
    pub(super) fn push(&mut self, at: UnixMillis, clock: UnixMillis, deed: StoreOp) {
        self.entries.push(Entry { at, clock, deed });
    }
}

impl Relay {
    /// Applies a data loss and drops all connections.
    pub(crate) fn lose(&mut self, what: RelayLoss, now: UnixMillis) -> CheckResult {
        let kept = match what {
            RelayLoss::All => 0,
            RelayLoss::Last(count) => self.past.entries.len().saturating_sub(count),
            RelayLoss::Since(ms) => {
                let copied = now.0.saturating_sub(ms);
                self.past.entries.partition_point(|done| done.at.0 <= copied)
            }
        };
        // Start a new epoch, unless the relay is unaware of the loss.
        if !matches!(what, RelayLoss::Last(_)) {
            self.epoch = Epoch::from_bytes(self.dice.bytes());
        }
        self.past.entries.truncate(kept);
        self.backend = MemoryBackend::new(self.epoch);
        self.registered.clear();
        self.calls.clear();
        for done in core::mem::take(&mut self.past.entries) {
            self.execute(done.clock, &done.deed).map_err(|e| internal_error(&e))?;
            self.past.entries.push(done);
        }
        Ok(())
    }
}
