//! The parts of the storage interface that matter only if several processes share a store.

use tortalk_model::{EnvelopeId, Epoch, MailboxKey, PurgeHash};

use super::{MailboxId, Totals};

/// The data that a group will read. A remote store fetches all of it in one round trip, and locks
/// the mailboxes in an order that cannot deadlock. A group may still read other data.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Wants {
    /// The mailboxes.
    pub mailboxes: Vec<MailboxKey>,
    /// The envelopes that will be checked for duplicates.
    pub envelopes: Vec<(EnvelopeId, PurgeHash)>,
    /// The acknowledgements, each with its mailbox, which must also be in `mailboxes`.
    pub acknowledgements: Vec<(MailboxKey, u64)>,
    /// The hashes of purge keys.
    pub purge_hashes: Vec<PurgeHash>,
}

/// A change that this process's writer did not make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Event {
    /// Another process has changed a mailbox whose owner authenticated here.
    Changed {
        /// The mailbox.
        key: MailboxKey,
        /// Its id.
        id: MailboxId,
        /// The number of its owner's latest proof ([`Group::claim`](super::Group::claim)).
        claim: u64,
        /// Its size, or `None` if that proof was made at another process.
        bytes: Option<u64>,
    },
    /// The current totals, and the number of waiting envelopes.
    Totals(Totals, u64),
    /// The store is unreachable, so other events may be missed.
    Lost,
    /// The store is reachable and has this epoch.
    Ready(Epoch),
}

/// Receives [`Event`]s. It must not block.
pub type EventSink = Box<dyn Fn(Event) + Send + Sync>;
