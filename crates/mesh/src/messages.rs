//! A message's life: `sending` (and `ahead` of it), what is answered on its way (`at_peers`,
//! `at_relays`), `receipts`; what did not come (`chains`), and what is done next for what did not
//! arrive (`next`, `retry`).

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

/// What is remembered of messages beside those in the store.
pub(crate) struct Messages {
    /// Contacts of whose chains something may be missing.
    with_gaps: BTreeSet<IdentityKey>,
    ahead: Ahead,
    receipts: Receipts,
    /// When messages were last sealed again for a carrier's clock.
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

    /// Nothing is confirmed to them any more.
    pub(crate) fn forget_receipts(&mut self, to: &IdentityKey) {
        self.receipts.forget(to);
    }

    /// When something is to be done for a message by time alone.
    pub(crate) const fn next_due(&self) -> Option<UnixMillis> {
        self.next_due
    }

    /// Whether everything that was to be considered has been.
    pub(crate) fn is_considered(&self) -> bool {
        self.considering.is_over()
    }
}
