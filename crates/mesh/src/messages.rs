//! Message lifecycle: sending (`sending`, `chaining`, `key_chains`, `sealing`, `precompute`),
//! acknowledgements in transit (`peer_acks`, `relay_acks`), `receipts`, gaps in incoming messages
//! (`chains`), answers to resend requests (`resending`), scheduling of undelivered messages
//! (`scheduler`, `retry`), and the user's `actions`, `deleting`, `timers` and picture (`avatars`).

mod actions;
mod avatars;
mod chaining;
mod chains;
mod deleting;
mod destination;
mod devices;
mod files;
mod key_chains;
mod partings;
mod peer_acks;
mod permissions;
mod precompute;
mod receipts;
mod relay_acks;
mod resending;
mod resigning;
mod retry;
mod scheduler;
mod sealing;
mod sending;
mod timers;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{IdentityKey, MessageId, MonoMillis, UnixMillis};

use crate::store_read::Read;
use avatars::Avatars;
use key_chains::KeyChainWork;
use precompute::Precomputed;
use receipts::Receipts;
use scheduler::ReviewQueue;

pub use actions::changeable_until;
pub use files::FilePeer;
pub use permissions::MessageAction;
pub(crate) use resigning::body_for_successor;
use timers::Timers;

/// In-memory message state that supplements the store.
pub(crate) struct Messages {
    /// Contacts whose chains may have gaps.
    with_gaps: BTreeSet<IdentityKey>,
    precomputed: Precomputed,
    receipts: Receipts,
    /// When each message was last resealed for a carrier's clock.
    sealed_for_clock: BTreeMap<MessageId, MonoMillis>,
    next_due: Option<UnixMillis>,
    review_queue: ReviewQueue,
    pub(crate) timers: Timers,
    pub(crate) avatars: Avatars,
    pub(crate) key_chains: KeyChainWork,
}

impl Messages {
    pub(crate) fn load<R: Read>(
        store: &R,
        contacts: BTreeSet<IdentityKey>,
    ) -> Result<Self, R::Error> {
        Ok(Self {
            avatars: Avatars::load(store, &contacts)?,
            key_chains: KeyChainWork::default(),
            with_gaps: contacts,
            precomputed: Precomputed::default(),
            receipts: Receipts::default(),
            sealed_for_clock: BTreeMap::new(),
            next_due: store.next_due()?,
            review_queue: ReviewQueue::default(),
            timers: Timers::load(store)?,
        })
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
    pub(crate) fn is_review_done(&self) -> bool {
        self.review_queue.is_empty() && self.avatars.is_done()
    }
}
