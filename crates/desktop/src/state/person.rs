//! People, as the window knows them.

use std::sync::Arc;

use tortalk_node::control::protocol::{ContactLine, MessageLine, NearbyLine};

/// Who somebody is: the digits of their identity.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PersonId(Arc<str>);

impl PersonId {
    /// From the digits of an identity.
    pub fn new(identity: &str) -> Self {
        Self(identity.into())
    }

    /// The digits.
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
    /// Who.
    pub id: PersonId,
    /// What the user calls them.
    pub name: String,
    /// Nothing of theirs comes in.
    pub blocked: bool,
    /// The numbers were compared.
    pub verified: bool,
    /// They have another key since their device was lost or stolen, and nobody has compared
    /// the numbers since.
    pub moved: bool,
    /// They have accepted us too.
    pub has_card: bool,
    /// Relays that they can be reached through.
    pub relays: usize,
    /// Linked right now.
    pub here: bool,
    /// Messages of theirs that were not seen.
    pub unread: u64,
    /// Messages of theirs that have not come, though later ones have.
    pub missing: u64,
    /// When they were added.
    pub added_at: u64,
    /// The newest message of the conversation.
    pub last: Option<Box<MessageLine>>,
}

impl Person {
    /// As the node says it; `last` is not in there.
    pub fn from_line(line: &ContactLine, last: Option<Box<MessageLine>>) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.name.clone(),
            blocked: line.standing == "blocked",
            verified: line.verified,
            moved: line.identity_before.is_some(),
            has_card: line.has_card,
            relays: line.relays,
            here: line.linked,
            unread: line.unread,
            missing: line.missing,
            added_at: line.added_at,
            last,
        }
    }

    /// Whether nothing of theirs comes in.
    pub const fn is_blocked(&self) -> bool {
        self.blocked
    }

    /// Whether they are linked and have accepted us, so that a message reaches them at once.
    pub const fn is_online(&self) -> bool {
        self.here && self.has_card
    }

    /// What their place in the list goes by.
    pub(super) fn order(&self) -> u64 {
        self.last.as_ref().map_or(self.added_at, |last| last.stored_at)
    }
}

/// Somebody who is linked and no contact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Near {
    /// Who.
    pub id: PersonId,
    /// What they call themselves; empty until it is known.
    pub name: String,
    /// They have accepted us already.
    pub wants_contact: bool,
}

impl Near {
    /// As the node says it.
    pub fn from_line(line: &NearbyLine) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.own_name.clone().unwrap_or_default(),
            wants_contact: line.wants_contact,
        }
    }
}
