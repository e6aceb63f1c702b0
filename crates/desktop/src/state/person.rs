//! Contacts and nearby peers, as the UI sees them.

use std::sync::Arc;

use tortalk_node::control::protocol::{ContactLine, MessageLine, NearbyLine};

/// A user's identity, as a string of digits.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PersonId(Arc<str>);

impl PersonId {
    /// Wraps the digits of an identity.
    pub fn new(identity: &str) -> Self {
        Self(identity.into())
    }

    /// Returns the digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Default for PersonId {
    fn default() -> Self {
        Self::new("")
    }
}

/// A contact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Person {
    /// The contact's identity.
    pub id: PersonId,
    /// The local display name.
    pub name: String,
    /// True if everything from this contact is rejected.
    pub blocked: bool,
    /// True if the safety numbers were compared.
    pub verified: bool,
    /// True if the contact replaced their key after a loss or theft, and the safety numbers have
    /// not been compared since.
    pub moved: bool,
    /// The identity that the contact replaced, while `moved` is true.
    pub previous_id: Option<PersonId>,
    /// True if the contact has accepted us too.
    pub has_card: bool,
    /// Number of relays through which the contact is reachable.
    pub relays: usize,
    /// True if currently linked.
    pub linked: bool,
    /// Number of unread messages.
    pub unread: u64,
    /// Number of messages still missing although later ones have arrived.
    pub missing: u64,
    /// The time at which the contact was added.
    pub added_at: u64,
    /// The newest message of the conversation.
    pub last: Option<Box<MessageLine>>,
}

impl Person {
    /// False if their card names no relay. Without a card, their invite may name one.
    pub const fn may_have_relays(&self) -> bool {
        self.relays > 0 || !self.has_card
    }

    /// Converts the node's contact line, which does not include `last`.
    pub fn from_line(line: &ContactLine, last: Option<Box<MessageLine>>) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.name.clone(),
            blocked: line.standing == "blocked",
            verified: line.verified,
            moved: line.identity_before.is_some(),
            previous_id: line.identity_before.as_deref().map(PersonId::new),
            has_card: line.has_card,
            relays: line.relays,
            linked: line.linked,
            unread: line.unread,
            missing: line.missing,
            added_at: line.added_at,
            last,
        }
    }

    /// True if the contact is blocked.
    pub const fn is_blocked(&self) -> bool {
        self.blocked
    }

    /// True if the contact is linked and has accepted us, so that a message arrives immediately.
    pub const fn is_online(&self) -> bool {
        self.linked && self.has_card
    }

    /// Returns the sort key for the chat list.
    pub(super) fn sort_key(&self) -> u64 {
        self.last.as_ref().map_or(self.added_at, |last| last.stored_at)
    }
}

/// A linked peer that is not a contact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NearbyPeer {
    /// The contact's identity.
    pub id: PersonId,
    /// The peer's self-chosen name; empty until it is known.
    pub name: String,
    /// True if the peer has already accepted us.
    pub wants_contact: bool,
}

impl NearbyPeer {
    /// Converts the node's nearby line.
    pub fn from_line(line: &NearbyLine) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.own_name.clone().unwrap_or_default(),
            wants_contact: line.wants_contact,
        }
    }
}
