//! The effects of a fetch that an uplink brings (spec/errands.md, section 2).

use tortalk_model::MailboxKey;

use super::{Batch, Proof, Registered};
use crate::rules::errand::Position;
use crate::rules::quota::Class;
use crate::store::{Row, StoreError};

impl Batch<'_> {
    /// Registers the mailbox of a fetch. An existing one keeps its origin and its stream, since
    /// anybody can replay an errand.
    // req: ERD-11
    pub(crate) fn admit_fetch(&mut self, proof: &Proof) -> Result<Registered, StoreError> {
        match self.renew(&proof.mailbox, proof.deposit_key.clone())? {
            Registered::NoPlace => Ok(self.admit(proof)?.registered),
            renewed => Ok(renewed),
        }
    }

    /// Deletes the listed ones among a mailbox's oldest envelopes. Returns the sequence numbers of
    /// the others that are stamped.
    ///
    /// # Errors
    ///
    /// As [`Batch::new`].
    // req: ERD-12
    pub fn fetch(&mut self, key: &MailboxKey, oldest: &[Position]) -> Result<Vec<u64>, StoreError> {
        let Some(id) = self.find(key)? else { return Ok(Vec::new()) };
        // The cursor passes only listed envelopes, and saves a tombstone for each.
        if let Some(last) = oldest.iter().take_while(|at| at.is_listed).last() {
            self.acknowledge(key, last.seq)?;
        }
        let cursor = self.mailbox(id).cursor;
        let rest = &oldest[oldest.partition_point(|at| at.seq <= cursor)..];
        let Some(last) = rest.last() else { return Ok(Vec::new()) };
        // One query usually does. The mailbox's counters would not: a stranger can purge an
        // envelope after it was read.
        let are_stamped = self.group.sums(id, cursor, last.seq)?.stamped.count == rest.len() as u64;
        let mut copied = Vec::new();
        for &Position { seq, is_listed } in rest {
            if !is_listed && are_stamped {
                copied.push(seq);
                continue;
            }
            let sums = self.group.sums(id, seq - 1, seq)?;
            let (class, cost) = match (sums.stamped.count, sums.strangers.count) {
                (0, 0) => continue,
                (0, _) => (Class::Stranger, sums.strangers.bytes),
                _ => (Class::Stamped, sums.stamped.bytes),
            };
            if is_listed {
                self.delete(Row { mailbox: id, seq, class: Some(class), cost })?;
            } else if class == Class::Stamped {
                // Anybody who knows a mailbox could otherwise fill the pools of its owner's town.
                // req: ERD-13
                copied.push(seq);
            }
        }
        Ok(copied)
    }
}
