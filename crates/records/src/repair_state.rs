//! Stored state for regaining contact after a restore, a key change or the loss of a relay.

use core::fmt;

use tortalk_model::{KeyId, MailboxKey, MessageId};
use tortalk_seal::ResendRequest;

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
    /// Their last resend request, until they confirm the answer. Resent messages have no retries
    /// of their own, because they already have receipts.
    pub open_resend: Option<ResendRequest>,
    /// The end of that answer; `None` while we have no key to seal it to.
    pub last_resent: Option<ResentMessage>,
    /// Their messages whose receipts wait for a valid key, oldest first and at most 255.
    pub owed_receipts: Vec<MessageId>,
}

/// A message that was resent on request, with the destination of its envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ResentMessage {
    /// The id that the recipient's receipt will name.
    pub message_id: MessageId,
    /// The envelope's mailbox.
    pub mailbox: MailboxKey,
    /// The key to which the envelope is sealed.
    pub key_id: KeyId,
}

impl ResentMessage {
    /// Creates the record.
    pub const fn new(message_id: MessageId, mailbox: MailboxKey, key_id: KeyId) -> Self {
        Self { message_id, mailbox, key_id }
    }
}

impl fmt::Debug for RepairState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Omit the cards, which hold contact-only secrets.
        f.debug_struct("RepairState")
            .field("former_cards", &self.former_cards.len())
            .field("reintroducing", &self.reintroducing)
            .field("unchecked", &self.unchecked)
            .field("disowned", &self.disowned)
            .field("open_resend", &self.open_resend)
            .finish_non_exhaustive()
    }
}
