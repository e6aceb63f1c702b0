//! Fair-share accounting of storage, by the origin of each mailbox's owner.
//!
//! Origins are kept only in memory and are never written to disk. They are therefore known only for
//! mailboxes whose owners have connected since the relay started. All other mailboxes share one
//! pool.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::limits::ENVELOPE_BYTES_MAX;

use crate::rules::config::Quotas;
use crate::rules::origin::{Origin, onion_share};
use crate::store::MailboxId;

/// The bytes and number of mailboxes per origin.
///
/// There is at most one entry per mailbox, and one per origin that has a mailbox.
#[derive(Debug, Default)]
pub struct Shares {
    mailboxes: BTreeMap<MailboxId, MailboxUsage>,
    origins: BTreeMap<Origin, OriginUsage>,
    /// Total bytes in all tracked mailboxes.
    bytes: u64,
    /// Bytes in mailboxes whose owners connected over the relay's onion service.
    onion_bytes: u64,
}

/// A mailbox's origin and size.
#[derive(Debug, Clone, Copy)]
struct MailboxUsage {
    origin: Origin,
    bytes: u64,
}

#[derive(Debug, Clone, Copy, Default)]
struct OriginUsage {
    mailboxes: u64,
    bytes: u64,
}

impl Shares {
    /// Records another process's change of a mailbox's size, or that its owner has moved there.
    pub(crate) fn observe(&mut self, mailbox: MailboxId, bytes: Option<u64>) {
        if let Some(&MailboxUsage { origin, .. }) = self.mailboxes.get(&mailbox) {
            self.set(mailbox, bytes.map(|bytes| MailboxUsage { origin, bytes }));
        }
    }

    /// Lists the mailboxes whose share has no room for the largest envelope.
    pub(crate) fn over_share(&self, quotas: &Quotas) -> Vec<MailboxId> {
        let is_full = |origin: &Origin| !self.fits(*origin, ENVELOPE_BYTES_MAX as u64, quotas);
        let full: BTreeSet<Origin> = self.origins.keys().copied().filter(is_full).collect();
        if full.is_empty() {
            return Vec::new();
        }
        let mailboxes = self.mailboxes.iter().filter(|(_, usage)| full.contains(&usage.origin));
        mailboxes.map(|(id, _)| *id).collect()
    }

    /// True if this mailbox's share has room for `cost` more bytes. `held` is the total of all
    /// mailboxes.
    fn has_room(&self, mailbox: MailboxId, cost: u64, held: u64, quotas: &Quotas) -> bool {
        let Some(counted) = self.mailboxes.get(&mailbox) else {
            let unknown = held.saturating_sub(self.bytes);
            // req: RLY-80
            if unknown + cost > onion_share(quotas.total_bytes) {
                return false;
            }
            return true;
        };
        self.fits(counted.origin, cost, quotas)
    }

    /// True if this origin's share has room for `cost` more bytes.
    fn fits(&self, origin: Origin, cost: u64, quotas: &Quotas) -> bool {
        if origin == Origin::Shared {
            return true;
        }
        let is_onion = matches!(origin, Origin::Circuit(_));
        // req: RLY-73
        if is_onion && self.onion_bytes + cost > onion_share(quotas.total_bytes) {
            return false;
        }
        // req: RLY-79
        if self.usage(origin).bytes + cost > quotas.source_bytes() {
            return false;
        }
        true
    }

    /// True if this origin may have one more mailbox.
    fn has_slot(&self, origin: Origin, quotas: &Quotas) -> bool {
        let has_part = self.usage(origin).mailboxes >= quotas.source_mailboxes();
        // req: RLY-81
        if has_part && origin != Origin::Shared {
            return false;
        }
        true
    }

    fn usage(&self, origin: Origin) -> OriginUsage {
        self.origins.get(&origin).copied().unwrap_or_default()
    }

    /// Sets a mailbox's entry and returns the previous one.
    fn set(&mut self, mailbox: MailboxId, counted: Option<MailboxUsage>) -> Option<MailboxUsage> {
        let before = match counted {
            Some(counted) => self.mailboxes.insert(mailbox, counted),
            None => self.mailboxes.remove(&mailbox),
        };
        if let Some(MailboxUsage { origin, bytes }) = before {
            self.bytes -= bytes;
            if matches!(origin, Origin::Circuit(_)) {
                self.onion_bytes -= bytes;
            }
            let sum = self.origins.entry(origin).or_default();
            sum.mailboxes -= 1;
            sum.bytes -= bytes;
            if sum.mailboxes == 0 {
                self.origins.remove(&origin);
            }
        }
        if let Some(MailboxUsage { origin, bytes }) = counted {
            self.bytes += bytes;
            if matches!(origin, Origin::Circuit(_)) {
                self.onion_bytes += bytes;
            }
            let sum = self.origins.entry(origin).or_default();
            sum.mailboxes += 1;
            sum.bytes += bytes;
        }
        before
    }
}

/// A transaction's changes to the shares, rolled back on drop unless committed.
pub(super) struct Ledger<'s> {
    shares: &'s mut Shares,
    undo_log: Vec<(MailboxId, Option<MailboxUsage>)>,
}

impl<'s> Ledger<'s> {
    pub(super) const fn new(shares: &'s mut Shares) -> Self {
        Self { shares, undo_log: Vec::new() }
    }

    /// As [`Shares::has_room`].
    pub(super) fn has_room(&self, id: MailboxId, cost: u64, held: u64, quotas: &Quotas) -> bool {
        self.shares.has_room(id, cost, held, quotas)
    }

    /// Returns the origin towards whose share a mailbox counts, if it is known.
    pub(super) fn origin_of(&self, mailbox: MailboxId) -> Option<Origin> {
        self.shares.mailboxes.get(&mailbox).map(|counted| counted.origin)
    }

    /// As [`Shares::has_slot`].
    pub(super) fn has_slot(&self, origin: Origin, quotas: &Quotas) -> bool {
        self.shares.has_slot(origin, quotas)
    }

    /// Moves a mailbox to the origin from which its owner has authenticated. If that share has no
    /// room, the mailbox stays where it is. Otherwise a client that filled one share could empty it
    /// into another.
    pub(super) fn record_origin(
        &mut self,
        mailbox: MailboxId,
        origin: Origin,
        bytes: u64,
        quotas: &Quotas,
    ) {
        let known = self.shares.mailboxes.get(&mailbox);
        if known.is_some_and(|counted| counted.origin == origin) {
            return;
        }
        if self.shares.fits(origin, bytes, quotas) && self.shares.has_slot(origin, quotas) {
            self.set(mailbox, Some(MailboxUsage { origin, bytes }));
        }
    }

    /// Updates a mailbox's size.
    pub(super) fn set_bytes(&mut self, mailbox: MailboxId, bytes: u64) {
        if let Some(&MailboxUsage { origin, .. }) = self.shares.mailboxes.get(&mailbox) {
            self.set(mailbox, Some(MailboxUsage { origin, bytes }));
        }
    }

    /// Removes a deleted mailbox.
    pub(super) fn forget(&mut self, mailbox: MailboxId) {
        self.set(mailbox, None);
    }

    /// Keeps the changes, once the transaction is durable.
    pub(super) fn commit(mut self) {
        self.undo_log.clear();
    }

    fn set(&mut self, mailbox: MailboxId, counted: Option<MailboxUsage>) {
        let before = self.shares.set(mailbox, counted);
        self.undo_log.push((mailbox, before));
    }
}

impl Drop for Ledger<'_> {
    fn drop(&mut self) {
        while let Some((mailbox, before)) = self.undo_log.pop() {
            self.shares.set(mailbox, before);
        }
    }
}
