//! Message lifecycle: sending (`sending`, `ahead`), acknowledgements in transit (`at_peers`,
//! `at_relays`), `receipts`, gaps in incoming messages (`chains`), and scheduling of undelivered
//! messages (`next`, `retry`).

mod ahead;
mod at_peers;
mod at_relays;
mod chains;
mod next;
mod receipts;
mod retry;
mod sending;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{IdentityKey, MessageId, MonoMillis, UnixMillis};

use ahead::Ahead;
use next::Considering;
use receipts::Receipts;

/// In-memory message state that supplements the store.
pub(crate) struct Messages {
    /// Contacts whose chains may have gaps.
    with_gaps: BTreeSet<IdentityKey>,
    ahead: Ahead,
    receipts: Receipts,
    /// When each message was last resealed for a carrier's clock.
    sealed_for_clock: BTreeMap<MessageId, MonoMillis>,
    next_due: Option<UnixMillis>,
    considering: Considering,
}

impl Messages {
    pub(crate) fn begin(
        contacts: impl Iterator<Item = IdentityKey>,
        next_due: Option<UnixMillis>,
    ) -> Self {
        Self {
            with_gaps: contacts.collect(),
            ahead: Ahead::default(),
            receipts: Receipts::default(),
            sealed_for_clock: BTreeMap::new(),
            next_due,
            considering: Considering::default(),
        }
    }

    /// Drops the pending receipts for a contact.
    pub(crate) fn forget_receipts(&mut self, to: &IdentityKey) {
        self.receipts.forget(to);
    }

    /// Returns when the next timed retry is due.
    pub(crate) const fn next_due(&self) -> Option<UnixMillis> {
        self.next_due
    }

    /// Returns true if no message is waiting to be re-evaluated.
    pub(crate) fn is_considered(&self) -> bool {
        self.considering.is_over()
    }
}
