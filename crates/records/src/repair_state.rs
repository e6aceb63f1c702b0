//! Stored state for regaining contact after a restore, a key change or the loss of a relay.

use core::fmt;

/// The repair state of one contact (spec/contacts.md, section 8). Most contacts have the default.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct RepairState {
    /// Their verified contact cards with earlier mailboxes, newest first. A restored backup
    /// publishes its card in the drop of one of them.
    pub former_cards: Vec<Vec<u8>>,
    /// True while our pending request goes to their intro mailbox although we hold their card.
    pub reintroducing: bool,
    /// True if this profile was restored and their drop has not been read since. Their key may have
    /// been stolen after the backup was made.
    pub unchecked: bool,
    /// True if their identity was revoked by its own key, so their recovery key may still name a
    /// successor.
    pub disowned: bool,
}

impl fmt::Debug for RepairState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Omit the cards, which hold contact-only secrets.
        f.debug_struct("RepairState")
            .field("former_cards", &self.former_cards.len())
            .field("reintroducing", &self.reintroducing)
            .field("unchecked", &self.unchecked)
            .field("disowned", &self.disowned)
            .finish()
    }
}
