//! Garbage collection of the store.

use tortalk_model::limits::EXPIRY_TOLERANCE;
use tortalk_model::limits::relay::CARD_LIFE;

use super::{ACKNOWLEDGED_REMEMBERED, Batch};
use crate::store::StoreError;

/// Maximum number of rows per sweep.
pub(super) const SWEPT_MAX: usize = 1_024;

/// Indicates whether a sweep has left work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sweep {
    /// Nothing is due.
    Done,
    /// Another sweep would find more.
    More,
}

impl Batch<'_> {
    /// Deletes a bounded amount of data that is acknowledged, expired or no longer owned.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    pub fn sweep(&mut self) -> Result<Sweep, StoreError> {
        self.flush()?;
        let mut done = self.group.sweep_acknowledged(ACKNOWLEDGED_REMEMBERED, SWEPT_MAX)?;
        // req: RLY-55
        let before = self.now.saturating_sub(EXPIRY_TOLERANCE);
        let expired = self.group.take_expired(before, SWEPT_MAX)?;
        done = done.max(expired.len());
        for row in expired {
            let mailbox = self.load(row.mailbox)?;
            if row.seq <= mailbox.cursor {
                continue;
            }
            let Some(class) = row.class else {
                mailbox.purged = mailbox.purged.saturating_sub(1);
                continue;
            };
            let held = mailbox.held_mut(class);
            held.count = held.count.saturating_sub(1);
            held.bytes = held.bytes.saturating_sub(row.cost);
            self.update_share(row.mailbox);
            self.waiting -= 1;
            self.release(row.cost);
        }
        let before = self.now.saturating_sub(CARD_LIFE);
        done = done.max(self.group.sweep_cards(before, SWEPT_MAX)?);
        self.flush()?;
        // req: RLY-57
        for id in self.group.lapsed(self.now, SWEPT_MAX / 8)? {
            let next = self.load(id)?.next_seq;
            // req: RLY-36
            self.totals.first_seq = self.totals.first_seq.max(next);
            self.totals.mailboxes = self.totals.mailboxes.saturating_sub(1);
            self.group.remove(id)?;
            if let Some(shares) = &mut self.shares {
                shares.forget(id);
            }
            self.mailboxes.remove(&id);
            self.ids.retain(|_, known| *known != Some(id));
            done = done.max(1);
        }
        self.has_swept |= done > 0;
        Ok(if done >= SWEPT_MAX / 8 { Sweep::More } else { Sweep::Done })
    }
}
